/* keys_at_risk.c -- This file counts the keys that only copies have which clients do not see (lost_keys.h).
 *
 * A host *serves* a slot if clients find the slot's keys there, or would after the failover or restart of a primary
 * that is down. A tracked key in a slot that its host does not serve is tracked on a serving host from then on, or is
 * at risk if none has it. A periodic count visits only the keys that can have changed since the one before
 * (sim/store/provenance/key_review.h), unless Sim.long_way is set. */
#include "sim/world/observe/lost_keys.h"

#include <string.h>

#include "sim/base/hash/hash.h"
#include "sim/cluster/table/openslots.h"
#include "sim/store/types/dict.h"
#include "sim/trace/record.h"
#include "sim/world/observe/copies.h"
#include "sim/world/world.h"

/* To bound the cost of counts, each is paid for by virtual time: this much for each host, and PAUSE_PER_KEY for each
 * key that it covers. After a fault, counts may run ahead of that by CREDIT, and by CREDIT_COUNTS times the last. */
#define PAUSE_PER_HOST (200 * SIM_US)
#define CREDIT         SIM_SEC
#define CREDIT_COUNTS  4
/* A key that expires within this time does not settle, because its expiry would make a count visit all keys. */
#define SETTLED_TTL_MS 10000U

typedef enum CountKind { COUNT_AFTER_EVENT, COUNT_PERIODIC } CountKind;

typedef struct Claim {
    uint64_t epoch;
    const uint64_t *claimed;
    WordSpan span; /* the words of `claimed`, and later of `served`, that are not zero */
    HostId
        primary; /* for a replica that could replace a primary that is down: that primary; else HOST_NONE */
    bool is_running; /* the host is a primary with its data in memory */
    uint64_t served[SLOT_WORDS_ALL];
} Claim;

typedef struct RiskCount {
    Sim *sim;
    Claim *claims; /* by host */
    uint64_t read_count;
    KeyIds counted;
    KeyReview *review;
    Dict *names; /* the keys to visit in memories; NULL for all */
    /* The host that is being counted, and the other memories that serve some of its slots. */
    HostId host;
    ARRAY_OF(HostId) servers;
    TraceKEYS_AT_RISK risk;
} RiskCount;

void keys_at_risk_note_record(Sim *sim, const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_PEER_SLOTS:
        if (record->u.PEER_SLOTS.peer != world_host(sim, record->host)->identity) return;
        break;
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED:
    case TRACE_ROLE_CHANGED:
    case TRACE_IDENTIFIED:
    case TRACE_REPL_SYNCED:
    case TRACE_PROCESS_EXITED: break;
    default: return;
    }
    sim->observer.keys.has_changed = true;
}

/* --- who serves a slot --- */

/* A primary claims its own slots. A replica claims those of its primary, if that is down. */
static void read_claim(const Sim *sim, const Host *host, Claim *claim)
{
    const Host *primary = copies_primary_of(sim, host);
    SlotsId slots = SLOTS_EMPTY;
    claim->primary = HOST_NONE;
    if (!primary) {
        slots = copies_own_slots(host);
        claim->epoch = slots == SLOTS_EMPTY ? 0 : copies_own_epoch(host);
        claim->is_running = copies_has_memory(host);
    } else if (copies_has_memory(host)) {
        NodeId node = host->node->peers[host->node->self].primary;
        if (!copies_has_memory(primary)) {
            slots = host->node->peers[node].slots;
            claim->epoch = host->node->peers[node].epoch;
            claim->primary = (HostId)(primary - sim->hosts.items);
        }
    }
    claim->claimed = bitpool_words(sim->slots, slots);
    if (!host->config.cluster_enabled) memset(claim->served, 0xff, sizeof(claim->served));
    else if (slots != SLOTS_EMPTY) claim->span = bitset_span(claim->claimed, SLOT_WORDS_ALL);
    for (uint32_t i = claim->span.first; i < claim->span.end; i++)
        claim->served[i] = claim->claimed[i];
}

static bool overlap(const uint64_t *first, const uint64_t *second, WordSpan span)
{
    for (uint32_t i = span.first; i < span.end; i++)
        if (first[i] & second[i]) return true;
    return false;
}

/* Removes the slots that a primary with a higher epoch claims. A running primary yields only to one that runs too. */
static void yield_to_rivals(const RiskCount *count, HostId host)
{
    Claim *claim = &count->claims[host];
    for (uint32_t i = 0; i < count->sim->hosts.count; i++) {
        const Claim *rival = &count->claims[i];
        if (rival->epoch <= claim->epoch || rival->primary != HOST_NONE || i == claim->primary ||
            (claim->is_running && !rival->is_running) || rival->span.end <= claim->span.first ||
            rival->span.first >= claim->span.end ||
            !overlap(claim->served, rival->claimed, claim->span) ||
            !copies_are_related(count->sim, host, (HostId)i))
            continue;
        for (uint32_t k = claim->span.first; k < claim->span.end; k++)
            claim->served[k] &= ~rival->claimed[k];
        count->sim->observer.keys.is_volatile |= claim->is_running;
    }
}

static void resolve_claims(const RiskCount *count)
{
    uint64_t seen[SLOT_WORDS_ALL] = {0}, contested[SLOT_WORDS_ALL] = {0};
    for (uint32_t i = 0; i < count->sim->hosts.count; i++)
        bitset_add_set(seen, contested, count->claims[i].claimed, count->claims[i].span);
    for (uint32_t i = 0; i < count->sim->hosts.count; i++)
        if (overlap(contested, count->claims[i].claimed, count->claims[i].span))
            yield_to_rivals(count, (HostId)i);
}

/* The target of a migration serves the slot if the owner sends clients there with ASK, or if no owner is running. */
static void add_migration_targets(const RiskCount *count)
{
    const Sim *sim = count->sim;
    uint64_t owned[SLOT_WORDS_ALL] = {0};
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Claim *claim = &count->claims[i];
        for (uint32_t k = claim->span.first; claim->is_running && k < claim->span.end; k++)
            owned[k] |= claim->served[k];
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Node *node = sim->hosts.items[i].node;
        for (uint32_t k = 0; count->claims[i].is_running && k < node->open_slots.count; k++) {
            const OpenSlot *open = &node->open_slots.items[k];
            if (open->importing && !bitset_has(owned, open->slot))
                bitset_add(count->claims[i].served, open->slot);
            HostId number = open->importing ? HOST_NONE : sim_node_host(sim, open->node);
            if (number == HOST_NONE || !bitset_has(count->claims[i].served, open->slot)) continue;
            const Host *target = &sim->hosts.items[number];
            if (!copies_has_memory(target) ||
                (count->claims[number].is_running &&
                 openslots_peer(target->node, open->slot, true) != NODE_NONE))
                bitset_add(count->claims[number].served, open->slot);
        }
    }
}

/* The running replicas of a primary that is down will replace it, so they serve its slots and its files do not. */
static void prefer_replicas(const RiskCount *count)
{
    uint32_t host_count = count->sim->hosts.count;
    uint64_t replaced[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < host_count; i++) {
        Claim *claim = &count->claims[i];
        if (claim->primary == HOST_NONE || count->claims[claim->primary].is_running) continue;
        bitset_add(replaced, claim->primary);
        for (uint32_t k = 0; k < SLOT_WORDS_ALL; k++)
            claim->served[k] |= count->claims[claim->primary].served[k];
    }
    for (uint32_t i = 0; i < host_count; i++) {
        Claim *claim = &count->claims[i];
        if (bitset_has(replaced, i)) memset(claim->served, 0, sizeof(claim->served));
        claim->span = bitset_span(claim->served, SLOT_WORDS_ALL);
    }
}

/* --- the keys of one host --- */

static void find_servers(RiskCount *count, const uint64_t *slots)
{
    array_clear(&count->servers);
    for (uint32_t i = 0; i < count->sim->hosts.count; i++) {
        const Claim *claim = &count->claims[i];
        if (overlap(claim->served, slots, claim->span) &&
            copies_has_memory(&count->sim->hosts.items[i]) &&
            copies_are_related(count->sim, count->host, (HostId)i))
            array_push(NULL, &count->servers, (HostId)i);
    }
}

/* Returns true if a serving memory has the key, which is then tracked there. Otherwise it counts the key. */
static bool is_seen(RiskCount *count, const RemovedKey *key, bool is_stranded)
{
    for (uint32_t i = 0; i < count->servers.count; i++) {
        HostId server = count->servers.items[i];
        if (bitset_has(count->claims[server].served, key->slot) &&
            lost_keys_track_on(count->sim, server, key))
            return true;
    }
    KeyObserver *observer = &count->sim->observer.keys;
    count->read_count++;
    observer->is_volatile = true;
    if (!lost_keys_is_expected(count->sim, count->host, key) ||
        !key_ids_add(&count->counted, key->id))
        return false;
    observer->is_timed |= key->expire_ms != 0;
    uint64_t keys = 1 + (uint64_t)key->more_keys;
    count->risk.count += keys;
    count->risk.stranded += is_stranded ? keys : 0;
    return false;
}

static void count_key(RiskCount *count, const Keyspace *keys, Key *key)
{
    if (key->tracking == TRACKING_NONE) return;
    const Claim *claim = &count->claims[count->host];
    bool is_stranded = claim->is_running && !bitset_has(claim->claimed, key->slot);
    uint64_t before = count->risk.count;
    RemovedKey description = {.name = {key->name, key->size},
                              .id = keyspace_key_id(keys, key),
                              .expire_ms = key->expire_ms,
                              .last_write = UINT64_MAX,
                              .more_keys = (uint32_t)value_represented(&key->value).more_keys,
                              .database = keyspace_number(keys),
                              .slot = key->slot,
                              .tracking = key->tracking};
    key->risk = 0;
    if (is_seen(count, &description, is_stranded)) key->tracking = TRACKING_NONE;
    else if (count->review->names && count->risk.count == before + 1 &&
             !key_is_expired(key, lost_keys_now_ms(count->sim, count->host) + SETTLED_TTL_MS) &&
             lost_keys_stays_expected(count->sim, &description))
        settled_keys_add(&keyspace_origin(keys)->tracker->settled, key, is_stranded);
    else
        key_review_add(count->review, description.database, key->slot,
                       blob_slice(description.name));
}

static void count_slot(RiskCount *count, const Host *host, uint16_t slot)
{
    bool has_tracked = false;
    for (const Keyspace *keys = host->keys; keys; keys = keyspace_next_database(keys)) {
        for (Key *key = keyspace_first_of_slot(keys, slot); key; key = key->slot_next) {
            count_key(count, keys, key);
            has_tracked |= key->tracking != TRACKING_NONE;
        }
    }
    if (!has_tracked) bitset_remove(host->tracker->tracked_slots, slot);
}

/* Iterates over the host's keys that the review lists, in the slots that the host does not serve. */
static Key *next_listed(const RiskCount *count, const Host *host, uint32_t *at)
{
    for (const DictEntry *entry; host->keys && (entry = dict_next(count->names, at));) {
        Key *key = keyspace_find(host->keys, blob_slice(entry->field));
        if (key && bitset_has(host->tracker->settled.slots, key->slot)) return key;
    }
    return NULL;
}

static void count_listed(RiskCount *count, const Host *host)
{
    SettledKeys *settled = &host->tracker->settled;
    Key *key;
    for (uint32_t at = 0; (key = next_listed(count, host, &at));) settled_keys_remove(settled, key);
    count->read_count += settled->count;
    count->risk.count += settled->count;
    count->risk.stranded += settled->stranded;
    count->sim->observer.keys.is_volatile |= settled->count > 0;
    count->sim->observer.keys.is_timed |= settled->expiring > 0;
    for (uint32_t at = 0; (key = next_listed(count, host, &at));) count_key(count, host->keys, key);
}

/* Finds the slots in which the host can have keys at risk in memory, and their servers. False if there are none. */
static bool find_unserved(RiskCount *count, const Host *host, uint64_t *slots)
{
    uint64_t any = 0;
    for (uint32_t i = 0; host->tracker->has_tracked && i < SLOT_WORDS_ALL; i++) {
        slots[i] = host->tracker->tracked_slots[i] & ~count->claims[count->host].served[i];
        any |= slots[i];
    }
    if (any != 0) find_servers(count, slots);
    return any != 0;
}

static void count_memory(RiskCount *count, const Host *host)
{
    uint64_t slots[SLOT_WORDS_ALL];
    if (!find_unserved(count, host, slots)) return;
    if (count->names) count_listed(count, host);
    else
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(slots, SLOT_COUNT, slot + 1))
            count_slot(count, host, (uint16_t)slot);
}

/* Counts the keys of a list, except those in the slots `served`, which may be NULL. */
static void count_list(RiskCount *count, RemovedKeys *keys, const uint64_t *served)
{
    if (keys->count == 0) return;
    uint64_t slots[SLOT_WORDS_ALL] = {0};
    uint32_t kept = 0;
    for (uint32_t i = 0; i < keys->count; i++) bitset_add(slots, keys->items[i].slot);
    find_servers(count, slots);
    for (uint32_t i = 0; i < keys->count; i++) {
        RemovedKey *key = &keys->items[i];
        if ((served && bitset_has(served, key->slot)) || !is_seen(count, key, false))
            keys->items[kept++] = *key;
        else blob_free(count->sim->mem, &key->name);
    }
    keys->count = kept;
}

static void count_host(RiskCount *count, HostId number)
{
    Host *host = world_host(count->sim, number);
    KeyTracker *tracker = host->tracker;
    count->host = number;
    count->risk = (TraceKEYS_AT_RISK){0};
    count_memory(count, host);
    uint64_t in_memory = count->risk.count;
    count_list(count, &tracker->saved,
               copies_has_memory(host) ? NULL : count->claims[number].served);
    /* A deletion that is on its way to the disk leaves a key that only a loss of power can bring back. */
    bool is_deleting =
        copies_has_memory(host) && (tracker->awaited_fsync > 0 || tracker->awaited_write > 0);
    uint64_t stored = is_deleting ? in_memory : count->risk.count;
    if (tracker->has_transit) count_list(count, &tracker->pending, NULL);
    count->risk.in_transit = count->risk.count - stored;
    count->sim->observer.keys.is_timed |= tracker->has_transit;
    if (count->risk.count == host->observed.keys_at_risk &&
        count->risk.stranded == host->observed.stranded_keys &&
        count->risk.in_transit == host->observed.keys_in_transit)
        return;
    host->observed.keys_at_risk = count->risk.count;
    host->observed.stranded_keys = count->risk.stranded;
    host->observed.keys_in_transit = count->risk.in_transit;
    world_note(count->sim, number,
               &(TraceRecord){.type = TRACE_KEYS_AT_RISK, .u.KEYS_AT_RISK = count->risk});
}

/* --- which keys to visit --- */

/* Adds the slots in which keys are or can come to be at risk to `slots`, and returns a hash of who serves them. */
static uint64_t hash_claims(RiskCount *count, uint64_t *slots)
{
    uint64_t hash = HASH_START, unserved[SLOT_WORDS_ALL];
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (count->host = 0; count->host < count->sim->hosts.count; count->host++) {
        const Host *host = world_host(count->sim, count->host);
        const Claim *claim = &count->claims[count->host];
        if (!host->tracker || !find_unserved(count, host, unserved)) continue;
        for (uint32_t i = 0; i < SLOT_WORDS_ALL; i++)
            slots[i] |= unserved[i] | (claim->claimed[i] & ~claim->served[i]);
        hash = hash_u64(hash_u64(hash, count->host), claim->is_running);
        hash = hash_bytes(hash, claim->claimed, sizeof(claim->served));
        array_push(NULL, &count->servers, count->host);
        for (uint32_t i = 0; i < count->servers.count; i++) {
            HostId server = count->servers.items[i];
            hash = hash_bytes(hash_u64(hash, server), count->claims[server].served,
                              sizeof(claim->served));
        }
    }
    return hash_bytes(hash, slots, sizeof(unserved));
}

/* A key counts once, so its copies in memories must be visited together with those in files or in transit. */
static void review_list(KeyReview *review, const RemovedKeys *keys)
{
    for (uint32_t i = 0; review->names && i < keys->count; i++)
        key_review_add(review, keys->items[i].database, keys->items[i].slot,
                       blob_slice(keys->items[i].name));
}

/* Takes the names that the review has listed, if it is still valid, and starts the list for the next count. */
static void renew_review(RiskCount *count)
{
    Sim *sim = count->sim;
    KeyReview *review = count->review;
    memset(review->slots, 0, sizeof(review->slots));
    uint64_t hash = hash_claims(count, review->slots);
    if (hash != sim->observer.keys.claims_hash) key_review_stop(review);
    sim->observer.keys.claims_hash = hash;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const KeyTracker *tracker = sim->hosts.items[i].tracker;
        if (!tracker) continue;
        if (tracker->settled.expiring > 0 &&
            tracker->settled.expire_ms <= lost_keys_now_ms(sim, (HostId)i))
            key_review_stop(review);
        review_list(review, &tracker->saved);
        review_list(review, &tracker->pending);
    }
    count->names = review->names;
    review->names = dict_create(review->mem);
    for (uint32_t i = 0; !count->names && i < sim->hosts.count; i++) {
        KeyTracker *tracker = sim->hosts.items[i].tracker;
        if (!tracker) continue;
        tracker->settled = (SettledKeys){.expire_ms = UINT64_MAX};
        for (uint32_t k = 0; k < SLOT_WORDS_ALL; k++)
            tracker->settled.slots[k] = ~count->claims[i].served[k];
    }
}

/* --- when to count --- */

/* Returns the number of keys that it covers, without those that are now tracked on a serving host. */
static uint64_t count_hosts(Sim *sim, CountKind kind)
{
    RiskCount count = {.sim = sim, .review = &sim->observer.provenance->review};
    uint32_t host_count = sim->hosts.count;
    bool has_tracked = false;
    for (uint32_t i = 0; i < host_count; i++) {
        const KeyTracker *tracker = sim->hosts.items[i].tracker;
        if (!tracker) continue;
        has_tracked |= tracker->has_tracked;
        count.read_count += lost_keys_check_pending(sim, (HostId)i);
    }
    if (!has_tracked) return 0;
    count.claims = mem_alloc(NULL, host_count * sizeof(Claim));
    for (uint32_t i = 0; i < host_count; i++) count.claims[i].primary = HOST_NONE;
    for (uint32_t i = 0; i < host_count; i++)
        if (sim->hosts.items[i].tracker) read_claim(sim, &sim->hosts.items[i], &count.claims[i]);
    resolve_claims(&count);
    add_migration_targets(&count);
    prefer_replicas(&count);
    if (kind == COUNT_PERIODIC && !sim->long_way) renew_review(&count);
    for (uint32_t i = 0; i < host_count; i++)
        if (sim->hosts.items[i].tracker) count_host(&count, (HostId)i);
    mem_free(NULL, count.claims, host_count * sizeof(Claim));
    array_deinit(NULL, &count.servers);
    dict_destroy(count.names, count.review->mem);
    key_ids_deinit(&count.counted);
    return count.read_count;
}

static void count_now(Sim *sim, CountKind kind)
{
    KeyObserver *observer = &sim->observer.keys;
    observer->is_volatile = observer->is_timed = false;
    observer->last_pause =
        count_hosts(sim, kind) * PAUSE_PER_KEY + sim->hosts.count * PAUSE_PER_HOST;
    observer->paid_until =
        (observer->paid_until > sim->now ? observer->paid_until : sim->now) + observer->last_pause;
    observer->write_count = sim->observer.provenance->write_count;
    observer->has_changed = observer->is_urgent = observer->is_postponed = false;
    if (observer->is_volatile || observer->is_timed) observe_want_sample(sim);
    else key_review_stop(&sim->observer.provenance->review);
}

void keys_at_risk_update(Sim *sim)
{
    KeyObserver *observer = &sim->observer.keys;
    observer->has_changed = false;
    if (!sim->observer.provenance || !trace_has_observations(sim->trace)) return;
    key_review_stop(&sim->observer.provenance->review);
    observer->is_postponed =
        !observer->is_urgent &&
        observer->paid_until > sim->now + CREDIT + CREDIT_COUNTS * observer->last_pause;
    if (observer->is_postponed) observe_want_sample(sim);
    else count_now(sim, COUNT_AFTER_EVENT);
}

void keys_at_risk_sample(Sim *sim)
{
    KeyObserver *observer = &sim->observer.keys;
    if (!trace_has_observations(sim->trace)) return;
    if (observer->is_postponed) keys_at_risk_update(sim);
    if (!observer->is_volatile && !observer->is_timed) return;
    observe_want_sample(sim);
    if (sim->now >= observer->paid_until &&
        (observer->is_timed || observer->write_count != sim->observer.provenance->write_count))
        count_now(sim, COUNT_PERIODIC);
}
