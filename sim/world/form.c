/* form.c -- CMD_FORM: hosts that never ran start as one cluster that has run for a long time.
 *
 * The state is the one that `redis-cli --cluster create` leads to once all nodes agree and every
 * replica is in sync (protocol.md §9.11). Starting from ready-made nodes.conf files would not do:
 * what costs in a join is not the knowledge but a connection from each node to each other one, with
 * its greetings. Here the connections begin open, and everything happens in one instant.
 *
 * The plan is a text (form_plan.h). One that describes a real cluster also says which nodes are dead,
 * what the others believe of them, which slots are half-moved, and how many keys there are. Dead nodes
 * start, learn what all know, and die in the same instant: so their disk has a nodes.conf. */
#include "sim/base/text/format.h"
#include "sim/base/keyslot.h"
#include "sim/config/rule.h"
#include "sim/server/persistence/persist.h"
#include "sim/store/footprint.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/form_plan.h"
#include "sim/world/key_slices.h"
#include "sim/world/routes.h"
#include "sim/world/slices.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SLICE_PAIRS 4000U /* of members, that one slice handles */
#define YEAR_MS     (UINT64_C(365) * 24 * 3600 * 1000)
#define SLICE_NAMES 100U /* few, because the first key of a node allocates its tables */

/* Who follows whom, so that a key gets to all replicas: chains of indexes, which end with count. */
typedef struct Followers {
    uint32_t *first, *next; /* first: by primary; next: by replica */
    uint32_t count;
} Followers;

/* How the placeholders of one DataRange share its slots, keys and memory. */
typedef struct Spread {
    uint32_t count, added; /* its placeholders; equal before a node's first one */
    uint32_t slots, expiring;
    uint32_t used; /* how many of its slots get placeholders; 0 for as many as possible */
    uint32_t rank; /* how many of its slots precede Filling.slot */
    uint64_t keys;
    uint64_t memory; /* without the tables that the simulated server counts by itself */
} Spread;

/* How far the keys are added. FormNode.keys counts those that a node still lacks. */
typedef struct Filling {
    Followers followers;
    uint16_t owner[SLOT_COUNT]; /* UINT16_MAX: the slot gets no keys */
    uint64_t plain_count;       /* of names without a tag to try */
    uint32_t tried;
    uint32_t *tags;            /* NULL until one is needed */
    uint32_t index, slot, lap; /* of the next key with a tag */
    uint32_t range, number;    /* how many ranges and placeholders the node `index` has begun */
    Spread spread;             /* of the last of those ranges */
} Filling;

/* A CMD_FORM in progress. Each phase is carried out for all members before the next begins. */
typedef struct Forming {
    FormPlan plan;
    FormedMember *members;
    LinkId *links;   /* [i * count + k]: the end at i of the connection that i has opened to k */
    uint64_t record; /* CLUSTER_FORMED */
    uint32_t step;   /* the next one: phase * count + member */
    FormKeys keys;
    Filling filling;
} Forming;

typedef void FormPhase(Sim *sim, Forming *forming, uint32_t index);

/* --- checks --- */

static bool check_host(const Sim *sim, HostId number, Error *err)
{
    if (number >= sim->hosts.count) {
        return error_set(err, "host number %u does not exist; there are %u", number,
                         sim->hosts.count);
    }
    const Host *host = &sim->hosts.items[number];
    bool has_files = host->nodes_is_new || host->conf_is_new || host->disk_trouble;
    if (host->is_client || host->process > 0 || has_files) {
        return error_set(err, "%s cannot start in a formed cluster: only a new node can",
                         host->name);
    }
    return host->config.cluster_enabled ||
           error_set(err, "%s cannot be in a cluster: it has cluster-enabled no", host->name);
}

static bool check_role(const Sim *sim, const FormPlan *plan, const FormNode *node, Error *err)
{
    const char *name = sim->hosts.items[node->host].name;
    if (formplan_node(plan, node->host) != node)
        return error_set(err, "%s is in the plan of the cluster twice", name);
    const FormNode *primary = node->is_replica ? formplan_node(plan, node->follows) : NULL;
    if (node->is_replica && (!primary || primary->is_replica))
        return error_set(err, "%s replicates a node that is not a primary of the plan", name);
    for (uint32_t i = 0; node->has_id && i < sim->directory.nodes.count; i++) {
        if (memcmp(sim->directory.nodes.items[i].id, node->id, NODE_ID_SIZE) == 0)
            return error_set(err, "%s cannot have the ID %.40s: another node of this run has it",
                             name, node->id);
    }
    for (uint32_t i = 0; i < node->ranges.count; i++) {
        const DataRange *range = &node->ranges.items[i];
        if (bitset_next(node->slots, SLOT_COUNT, range->first) > range->last)
            return error_set(err, "%s cannot have keys in slots %u to %u: it owns none of them",
                             name, range->first, range->last);
    }
    bool has_slots = bitset_count(node->slots, BITSET_WORDS(SLOT_COUNT)) > 0;
    return node->keys == 0 || has_slots ||
           error_set(err, "%s cannot have keys: it has no slots", name);
}

static bool check_moves(const Sim *sim, const FormPlan *plan, Error *err)
{
    for (uint32_t i = 0; i < plan->moves.count; i++) {
        const FormMove *move = &plan->moves.items[i];
        const FormNode *node = formplan_node(plan, move->host);
        const char *name = sim->hosts.items[move->host].name;
        if (!formplan_node(plan, move->other) || move->other == move->host)
            return error_set(err, "%s moves slot %u to or from a node that is not in the plan",
                             name, move->slot);
        if (bitset_has(node->slots, move->slot) == move->importing)
            return error_set(err, "%s cannot %s slot %u: it %s it", name,
                             move->importing ? "import" : "migrate", move->slot,
                             move->importing ? "owns" : "does not own");
    }
    return true;
}

static bool check_plan(const Sim *sim, const FormPlan *plan, Error *err)
{
    uint64_t given[BITSET_WORDS(SLOT_COUNT)] = {0};
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        const FormNode *node = &plan->nodes.items[i];
        if (!check_host(sim, node->host, err) || !check_role(sim, plan, node, err)) return false;
        for (uint32_t w = 0; w < BITSET_WORDS(SLOT_COUNT); w++) {
            uint64_t twice = given[w] & node->slots[w];
            if (twice)
                return error_set(err, "slot %u is given twice",
                                 w * 64 + bitset_next(&twice, 64, 0));
            given[w] |= node->slots[w];
        }
    }
    return check_moves(sim, plan, err);
}

bool allow_form(Sim *sim, const Command *command, Error *err)
{
    FormPlan plan = {0};
    bool is_fine = formplan_read(command->text, &plan, err) && check_plan(sim, &plan, err);
    formplan_deinit(&plan);
    return is_fine;
}

/* --- carrying out --- */

static uint32_t index_of(const FormPlan *plan, HostId host)
{
    return (uint32_t)(formplan_node(plan, host) - plan->nodes.items);
}

/* All identities exist before the first table of nodes is made, so that no table has to grow. */
static void name_member(Sim *sim, Forming *forming, uint32_t index)
{
    const FormNode *node = &forming->plan.nodes.items[index];
    FormedMember *member = &forming->members[index];
    NodeId identity = node->has_id ? world_name_identity(sim, node->host, node->id)
                                   : world_new_identity(sim, node->host);
    Host *host = world_host(sim, node->host);
    host->identity = identity;
    host->overhead =
        (node->is_replica ? formplan_node(&forming->plan, node->follows) : node)->real.overhead;
    *member = (FormedMember){.node = identity,
                             .addr = host->told,
                             .epoch = node->epoch,
                             .slots = bitpool_intern(sim->slots, node->slots),
                             .primary = FORMED_PRIMARY,
                             .flags = node->marks,
                             .seen = host->told};
    if (node->is_replica) member->primary = index_of(&forming->plan, node->follows);
    if (node->is_elsewhere) member->seen = node->seen.ip ? world_addr(sim, node->seen) : ADDR_NONE;
}

static void connect_member(Sim *sim, Forming *forming, uint32_t index)
{
    uint32_t count = forming->plan.nodes.count;
    const FormNode *nodes = forming->plan.nodes.items;
    if (index == 0) net_reserve(sim->net, count * count);
    for (uint32_t k = 0; k < count; k++) {
        LinkId *link = &forming->links[(size_t)index * count + k];
        *link = LINK_NONE;
        if (index == k || nodes[index].is_dead || nodes[k].is_dead) continue;
        *link = effects_adopt(sim, nodes[index].host, nodes[k].host, LINK_BUS);
    }
}

typedef ARRAY_OF(OpenSlot) Moves;

/* The slots that a member moves at this moment. */
static void list_moves(const FormPlan *plan, const FormedMember *members, uint32_t me, Moves *moves)
{
    array_clear(moves);
    for (uint32_t i = 0; i < plan->moves.count; i++) {
        const FormMove *move = &plan->moves.items[i];
        if (move->host != plan->nodes.items[me].host) continue;
        OpenSlot open = {move->slot, members[index_of(plan, move->other)].node, move->importing};
        array_push(NULL, moves, open);
    }
}

static void start_member(Sim *sim, Forming *forming, uint32_t index)
{
    const FormPlan *plan = &forming->plan;
    uint32_t count = plan->nodes.count;
    const FormNode *nodes = plan->nodes.items;
    if (index == 0) {
        TraceRecord record = {.type = TRACE_CLUSTER_FORMED};
        record.u.CLUSTER_FORMED.nodes = count;
        forming->record = world_note(sim, HOST_NONE, &record);
    }
    LinkId *inbound = mem_alloc(NULL, count * sizeof(LinkId));
    Moves moves = {0};
    for (uint32_t k = 0; k < count; k++) {
        LinkId link = forming->links[(size_t)k * count + index];
        inbound[k] = link == LINK_NONE ? LINK_NONE : link ^ 1;
    }
    list_moves(plan, forming->members, index, &moves);
    FormedCluster cluster = {.members = forming->members,
                             .count = count,
                             .first = index ? world_host(sim, nodes[0].host)->node : NULL,
                             .me = index,
                             .outbound = &forming->links[(size_t)index * count],
                             .inbound = inbound,
                             .epoch = plan->epoch,
                             .moves = moves.items,
                             .move_count = moves.count};
    sim->cause = forming->record;
    process_start_formed(sim, nodes[index].host, &cluster);
    array_deinit(NULL, &moves);
    mem_free(NULL, inbound, count * sizeof(LinkId));
}

static void follow(Sim *sim, const FormNode *node)
{
    NodeFacts facts;
    Host *replica = world_host(sim, node->host), *primary = world_host(sim, node->follows);
    AddrId addr = routes_replication_addr(sim, replica, primary->told);
    bool is_reachable = !sim->needs_routes ||
                        routes_find(sim, node->host, &sim->addrs.items[addr], LINK_REPL).listens;
    /* Otherwise it tries to connect at its next tick, as after a restart. */
    if (!is_reachable && replica->ports.is_tls != replica->ports.replicates_in_tls) return;
    LinkId link = effects_adopt(sim, node->host, node->follows, LINK_REPL);
    primary->quiet = false;
    NodeEnv env = process_env(sim, replica, &facts);
    sim->cause = 0;
    repl_adopt(primary->repl, link ^ 1, replica->repl, link, primary->identity, addr, &env);
    effects_carry_out(sim, node->host);
}

/* --- keys --- */

static Followers list_followers(const FormPlan *plan)
{
    uint32_t count = plan->nodes.count;
    Followers list = {mem_alloc(NULL, count * sizeof(uint32_t)),
                      mem_alloc(NULL, count * sizeof(uint32_t)), count};
    for (uint32_t i = 0; i < count; i++) list.first[i] = list.next[i] = count;
    for (uint32_t i = 0; i < count; i++) {
        if (!plan->nodes.items[i].is_replica) continue;
        uint32_t primary = index_of(plan, plan->nodes.items[i].follows);
        list.next[i] = list.first[primary];
        list.first[primary] = i;
    }
    return list;
}

static void free_followers(Followers *list)
{
    mem_free(NULL, list->first, list->count * sizeof(uint32_t));
    mem_free(NULL, list->next, list->count * sizeof(uint32_t));
}

typedef struct InitialKey {
    Slice name, value;
    uint64_t expire_ms;
} InitialKey;

static void put_key(Sim *sim, Host *host, const InitialKey *initial, KeyTracking tracking)
{
    Key *key = keyspace_add(host->keys, initial->name);
    key->value = (Value){.type = VALUE_STRING, .u.string = blob_copy(sim->mem, initial->value)};
    if (initial->expire_ms > 0) keyspace_set_expiry(host->keys, key, initial->expire_ms);
    keyspace_touch(host->keys, key);
    keyspace_track(host->keys, key, tracking);
    host->quiet = false;
}

/* A key of primary `index`, and of its replicas. */
static void put_in_shard(Sim *sim, const FormPlan *plan, const Followers *followers, uint32_t index,
                         const InitialKey *initial)
{
    put_key(sim, world_host(sim, plan->nodes.items[index].host), initial, TRACKING_PRELOADED);
    for (uint32_t i = followers->first[index]; i < followers->count; i = followers->next[i])
        put_key(sim, world_host(sim, plan->nodes.items[i].host), initial, TRACKING_NONE);
}

static void add_key(Sim *sim, const FormPlan *plan, const Followers *followers, uint32_t index,
                    const Text *name, uint32_t number)
{
    char text[24];
    Slice value = {text, (uint32_t)format_into(text, sizeof(text), "value:%" PRIu32, number)};
    put_in_shard(sim, plan, followers, index,
                 &(InitialKey){{text_chars(name), name->size}, value, 0});
}

static void prefetch_key(Sim *sim, const FormPlan *plan, const Followers *followers, uint32_t index,
                         const Text *name)
{
    Slice words = {text_chars(name), name->size};
    keyspace_prefetch(world_host(sim, plan->nodes.items[index].host)->keys, words);
    for (uint32_t i = followers->first[index]; i < followers->count; i = followers->next[i])
        keyspace_prefetch(world_host(sim, plan->nodes.items[i].host)->keys, words);
}

/* Grows the tables that the next key of primary `index` would find full. False if the slice ends first. */
static bool make_room(Sim *sim, const FormPlan *plan, const Followers *followers, uint32_t index)
{
    if (!sim->slice.is_on) return true;
    bool has_room =
        keyspace_grow_ahead(world_host(sim, plan->nodes.items[index].host)->keys, SLICE_KEYS);
    for (uint32_t i = followers->first[index]; has_room && i < followers->count;
         i = followers->next[i])
        has_room =
            keyspace_grow_ahead(world_host(sim, plan->nodes.items[i].host)->keys, SLICE_KEYS);
    return has_room;
}

/* Could one of the next two keys of this node make a large table grow within a slice? */
static bool is_nearly_full(Sim *sim, const FormNode *node)
{
    const Keyspace *keys = world_host(sim, node->host)->keys;
    return sim->slice.is_on && keyspace_count(keys) > SLICE_KEYS &&
           keyspace_count(keys) + 1 >= keyspace_places(keys);
}

/* A key that is named and prefetched, and is added after the next one is. */
typedef struct NextKey {
    Text name;
    uint32_t index;  /* of its primary */
    uint32_t number; /* 0: there is no key */
} NextKey;

/* For each slot the smallest number that is hashed to it: a tag for keys of that slot. */
static uint32_t *list_tags(void)
{
    uint32_t *tags = mem_alloc(NULL, SLOT_COUNT * sizeof(*tags));
    uint64_t found[BITSET_WORDS(SLOT_COUNT)] = {0};
    char digits[12];
    for (uint32_t number = 0, left = SLOT_COUNT; left > 0; number++) {
        int size = snprintf(digits, sizeof(digits), "%" PRIu32, number);
        uint16_t slot = keyslot_of(digits, (uint32_t)size);
        if (bitset_has(found, slot)) continue;
        bitset_add(found, slot);
        tags[slot] = number;
        left--;
    }
    return tags;
}

static void begin_filling(const FormPlan *plan, Filling *filling)
{
    uint64_t total = 0;
    filling->followers = list_followers(plan);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) filling->owner[slot] = UINT16_MAX;
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        const FormNode *node = &plan->nodes.items[i];
        if (node->real.keys > 0) continue;
        total += node->keys;
        for (uint32_t slot = 0;
             node->keys > 0 && (slot = bitset_next(node->slots, SLOT_COUNT, slot)) < SLOT_COUNT;
             slot++)
            filling->owner[slot] = (uint16_t)i;
    }
    filling->plain_count = total + total / 8;
}

/* "key:1", "key:2", ...: each goes to the owner of its slot, as if clients had written them. Tries at most `left`
 * names; true if none remains. */
static bool fill_plain(Sim *sim, FormPlan *plan, Filling *filling, uint32_t left)
{
    const Followers *followers = &filling->followers;
    Text name = {0};
    NextKey next = {0};
    for (; left > 0 && filling->tried < filling->plain_count; left--) {
        text_clear(&name);
        text_append(&name, "key:%" PRIu32, ++filling->tried);
        uint16_t i = filling->owner[keyslot_of(text_chars(&name), name.size)];
        if (i == UINT16_MAX || plan->nodes.items[i].keys == 0) continue;
        if (next.number > 0 ? is_nearly_full(sim, &plan->nodes.items[i])
                            : !make_room(sim, plan, followers, i)) {
            filling->tried--; /* the next slice begins with this name */
            break;
        }
        prefetch_key(sim, plan, followers, i, &name);
        if (next.number > 0) add_key(sim, plan, followers, next.index, &next.name, next.number);
        Text spare = next.name;
        next = (NextKey){name, i, filling->tried};
        name = spare;
        plan->nodes.items[i].keys--;
    }
    if (next.number > 0) add_key(sim, plan, followers, next.index, &next.name, next.number);
    text_deinit(&next.name);
    text_deinit(&name);
    return filling->tried == filling->plain_count;
}

/* Returns share number `index` of `count` nearly equal shares, which add up to `total`. */
static uint64_t share_of(uint64_t total, uint64_t index, uint64_t count)
{
    return total * (index + 1) / count - total * index / count;
}

/* How many of `count` placeholders expire. It is rounded up, so that a volatile policy finds one to evict. */
static uint32_t count_expiring(const DataSize *real, uint32_t count)
{
    return (uint32_t)((real->expiring * count + real->keys - 1) / real->keys);
}

static void begin_spread(const Host *host, const FormPlan *plan, Filling *filling)
{
    const FormNode *node = &plan->nodes.items[filling->index];
    DataRange range;
    Spread spread = {.count = formplan_range(plan, node, filling->range++, &range)};
    for (uint32_t slot = range.first; slot <= range.last; slot++)
        spread.slots += bitset_has(node->slots, slot);
    spread.keys = range.keys;
    spread.expiring = count_expiring(&node->real, spread.count);
    TableUse use = {spread.count < spread.slots ? spread.count : spread.slots, spread.expiring,
                    rules_have_slot_histograms(&host->rules)};
    uint64_t tables = footprint_of_tables(host->config.version, use);
    uint64_t least = range.keys * PLACEHOLDER_MEMORY_MIN;
    /* Real keys share slots by chance, and so need fewer tables than evenly spread ones. */
    while (rule_on(&host->rules, RULE_OWN_SLOT_TABLES) && use.slots > 1 &&
           tables + least > range.memory) {
        spread.used = --use.slots;
        tables = footprint_of_tables(host->config.version, use);
    }
    spread.memory = range.memory > tables + least ? range.memory - tables : least;
    filling->spread = spread;
    filling->slot = bitset_next(node->slots, SLOT_COUNT, range.first);
}

/* Adds the next placeholder of the node `filling->index`. They are spread evenly over the slots of their range, not by
 * chance, so that any part of it has its exact share of the memory. */
static void add_placeholder(Sim *sim, const FormPlan *plan, Filling *filling, Text *name)
{
    const FormNode *node = &plan->nodes.items[filling->index];
    const Host *host = world_host(sim, node->host);
    Spread *spread = &filling->spread;
    if (spread->added == spread->count) begin_spread(host, plan, filling);
    uint64_t index = spread->added++;
    uint64_t places = spread->used > 0 ? spread->used : spread->count;
    for (; spread->rank < index * places / spread->count * spread->slots / places; spread->rank++)
        filling->slot = bitset_next(node->slots, SLOT_COUNT, filling->slot + 1);
    Text value = {0};
    placeholder_append(share_of(spread->keys, index, spread->count),
                       share_of(spread->memory, index, spread->count), &value);
    text_append(name, "key:{%" PRIu32 "}:%" PRIu32, filling->tags[filling->slot],
                ++filling->number);
    InitialKey initial = {{text_chars(name), name->size}, {text_chars(&value), value.size}, 0};
    if (share_of(spread->expiring, index, spread->count) > 0)
        initial.expire_ms = server_unix_ms(clock_unix_base_ms(sim, host), sim->now) + YEAR_MS;
    put_in_shard(sim, plan, &filling->followers, filling->index, &initial);
    text_deinit(&value);
}

/* Adds the next key of the node `filling->index`, in the slot after that of its last one. */
static void add_tagged(Sim *sim, const FormPlan *plan, Filling *filling, Text *name)
{
    const FormNode *node = &plan->nodes.items[filling->index];
    uint32_t slot = bitset_next(node->slots, SLOT_COUNT, filling->slot);
    if (slot >= SLOT_COUNT) {
        slot = bitset_next(node->slots, SLOT_COUNT, 0);
        filling->lap++;
    }
    uint32_t number = filling->lap + 2;
    text_append(name, "key:{%" PRIu32 "}:%" PRIu32, filling->tags[slot], number);
    add_key(sim, plan, &filling->followers, filling->index, name, number);
    filling->slot = slot + 1;
}

/* Like fill_plain, for keys with a hash tag, such as "key:{5}:2": the placeholders, and the keys that a node still
 * lacks because it has more per slot than the others. */
static bool fill_tagged(Sim *sim, FormPlan *plan, Filling *filling, uint32_t left)
{
    Text name = {0};
    while (left > 0 && filling->index < plan->nodes.count) {
        FormNode *node = &plan->nodes.items[filling->index];
        if (node->keys == 0) {
            filling->index++;
            filling->slot = filling->lap = filling->range = filling->number = 0;
            filling->spread = (Spread){0};
            continue;
        }
        if (!make_room(sim, plan, &filling->followers, filling->index)) break;
        if (!filling->tags) filling->tags = list_tags();
        text_clear(&name);
        if (node->real.keys > 0) add_placeholder(sim, plan, filling, &name);
        else add_tagged(sim, plan, filling, &name);
        node->keys--;
        left--;
    }
    text_deinit(&name);
    return filling->index == plan->nodes.count;
}

/* False if the slice ends first. */
static bool fill_keys(Sim *sim, Forming *forming)
{
    uint32_t most = sim->slice.is_on ? SLICE_NAMES : UINT32_MAX;
    return fill_plain(sim, &forming->plan, &forming->filling, most) &&
           fill_tagged(sim, &forming->plan, &forming->filling, most);
}

/* --- phases --- */

/* A replica has the data of its dead primary, too. */
static void replicate_member(Sim *sim, Forming *forming, uint32_t index)
{
    const FormNode *node = &forming->plan.nodes.items[index];
    if (node->is_replica) follow(sim, node);
}

static void persist_member(Sim *sim, Forming *forming, uint32_t index)
{
    if (forming->keys == FORM_KEYS_IN_MEMORY) return;
    NodeFacts facts;
    Host *host = world_host(sim, forming->plan.nodes.items[index].host);
    if (!host->server || keyspace_total_count(host->keys) == 0) return;
    NodeEnv env = process_env(sim, host, &facts);
    persist_take_initial_keys(host->server, &env);
}

/* Saves the keys that the next phase of this member will put on its disk. False if the slice ends first. */
static bool save_member(Sim *sim, const Forming *forming, FormPhase *phase, uint32_t index)
{
    const FormNode *node = &forming->plan.nodes.items[index];
    const Host *host = world_host(sim, node->host);
    bool saves = phase == replicate_member
                     ? node->is_replica
                     : phase == persist_member && forming->keys != FORM_KEYS_IN_MEMORY &&
                           host->config.appendonly;
    return !saves || key_slices_save(sim, node->host);
}

static void kill_dead_member(Sim *sim, Forming *forming, uint32_t index)
{
    const FormNode *node = &forming->plan.nodes.items[index];
    if (node->is_dead) process_kill(sim, node->host, false);
}

static void announce_scale_model(Sim *sim, const FormPlan *plan)
{
    Text text = {0};
    text_append(&text, "This cluster is ");
    if (placeholder_describe_model(plan->real_keys, &text)) {
        text_append(&text, ".");
        TraceRecord record = {.type = TRACE_SAY, .u.SAY.text = {text.chars, text.size}};
        sim->story.say = world_note(sim, HOST_NONE, &record);
    }
    text_deinit(&text);
}

void form_release(Sim *sim)
{
    Forming *forming = sim->forming;
    if (!forming) return;
    size_t count = forming->plan.nodes.count;
    mem_free(NULL, forming->links, count * count * sizeof(LinkId));
    mem_free(NULL, forming->members, count * sizeof(FormedMember));
    mem_free(NULL, forming->filling.tags, SLOT_COUNT * sizeof(uint32_t));
    free_followers(&forming->filling.followers);
    formplan_deinit(&forming->plan);
    mem_free(NULL, forming, sizeof(*forming));
    sim->forming = NULL;
}

void form_continue(Sim *sim)
{
    static FormPhase *const phases[] = {name_member,      connect_member, start_member,
                                        replicate_member, persist_member, kill_dead_member};
    Forming *forming = sim->forming;
    SIM_ASSERT(forming);
    uint32_t count = forming->plan.nodes.count;
    uint32_t left = sim->slice.is_on ? SLICE_PAIRS / count + 1 : UINT32_MAX;
    for (; forming->step / count < ARRAY_LENGTH(phases); forming->step++, left--) {
        if (left == 0) return;
        FormPhase *phase = phases[forming->step / count];
        if (phase == replicate_member && !fill_keys(sim, forming)) return;
        if (!save_member(sim, forming, phase, forming->step % count)) return;
        phase(sim, forming, forming->step % count);
        image_progress_clear(&sim->image);
    }
    announce_scale_model(sim, &forming->plan);
    form_release(sim);
}

uint32_t command_form(Sim *sim, const Command *command)
{
    Forming *forming = mem_alloc(NULL, sizeof(*forming));
    Error err;
    bool is_fine = formplan_read(command->text, &forming->plan, &err);
    SIM_ASSERT(is_fine); /* allow_form has read it */

    size_t count = forming->plan.nodes.count;
    forming->keys = (FormKeys)command->u.number;
    forming->members = mem_alloc(NULL, count * sizeof(FormedMember));
    forming->links = mem_alloc(NULL, count * count * sizeof(LinkId));
    begin_filling(&forming->plan, &forming->filling);
    sim->forming = forming;
    form_continue(sim);
    return 0;
}
