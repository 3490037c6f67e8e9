/* predicates_clients.c -- This file has the predicates of the sentences on requests, slots and outages (claim.h). */
#include "tests/sentences/claim.h"

#include <stdlib.h>

#define LATE SIM_SEC /* docs/reference/metrics.md defines this limit, and the outage */

#define EACH_REQUEST(request, claim)                                                               \
    const LoggedRequest *request = (claim)->log->requests.items;                                   \
    (request) && (request) < (claim)->log->requests.items + (claim)->log->requests.count;          \
    (request)++

static bool is_affected(const LoggedRequest *request)
{
    return request->has_failed || request->ended.last.time - request->begun >= LATE;
}

/* --- the slots at one moment --- */

static HostMask working_clients(const Claim *claim)
{
    HostMask clients = 0;
    for (EACH_HOST(host, claim->now.clients))
        clients |= claim->now.hosts[host]->is_working ? mask_of(host) : 0;
    return clients;
}

/* Returns the places from which slots are judged: the working clients or else the nodes, if possible those that have a
 * majority. */
static HostMask find_places(const Claim *claim)
{
    HostMask places = working_clients(claim);
    for (EACH_HOST(host, places ? 0 : cluster_running(&claim->now)))
        places |= cluster_has_majority(&claim->now, host) ? mask_of(host) : 0;
    return places ? places : claim->now.nodes;
}

static bool is_percent(PrintedCount percent, uint32_t slots)
{
    uint64_t rounded = (slots * 100 + SLOT_COUNT / 2) / SLOT_COUNT;
    if (slots > 0 && slots < SLOT_COUNT) rounded = rounded < 1 ? 1 : rounded > 99 ? 99 : rounded;
    return slots > 0 && count_is(percent, rounded);
}

/* A slot that is "not served" fails reads too. Whether a request to a slot outside its map succeeds depends on the node
 * that the client happens to ask. */
static bool is_unserved_at(const Claim *claim, HostId place, Access access)
{
    UnservedSample slots = cluster_unserved(&claim->now, place, access);
    return (count_is(claim->text.n, slots.count) && is_percent(claim->text.k, slots.count)) ||
           (count_is(claim->text.n, slots.count + slots.unmapped) &&
            is_percent(claim->text.k, slots.count + slots.unmapped));
}

/* The share is that of the named clients, or else of all. Without clients, it is that beside some node. */
static bool has_share(const Claim *claim, Access access)
{
    PrintedHosts named;
    HostMask places = 0, clients = working_clients(claim);
    for (EACH_HOST(place, find_places(claim)))
        places |= is_unserved_at(claim, place, access) ? mask_of(place) : 0;
    return claim_read_clients(claim, &named) && claim_names(claim, &named, 0, places) &&
           (named.is_given || (clients & ~places) == 0);
}

/* clang-format off */
SENTENCE_HOLDS(FOR_CLIENTS)  { return who_is_among(claim, claim->now.clients); }
SENTENCE_HOLDS(UNSERVED)     { return has_share(claim, ACCESS_WRITE) && has_share(claim, ACCESS_READ); }
SENTENCE_HOLDS(UNWRITABLE)   { return has_share(claim, ACCESS_WRITE); }
SENTENCE_HOLDS(UNSERVED_LEAST) { return has_share(claim, ACCESS_READ); }
SENTENCE_HOLDS(UNSERVED_FEW) { return has_share(claim, ACCESS_WRITE); }
SENTENCE_HOLDS(REFUSED_FEW)  { return sentence_holds_UNSERVED(claim); }
/* clang-format on */

/* Further slots are open, and fail only for keys that their source lacks. */
SENTENCE_HOLDS(REFUSED_LEAST)
{
    for (EACH_HOST(place, find_places(claim)))
        if (cluster_unserved(&claim->now, place, ACCESS_READ).count >= claim->text.n.value &&
            cluster_unserved(&claim->now, place, ACCESS_WRITE).count > claim->text.n.value)
            return true;
    return false;
}

SENTENCE_HOLDS(NONE_SERVED)
{
    claim->text.k = (PrintedCount){.is_given = true, .value = 100};
    return sentence_holds_UNSERVED(claim);
}

/* The slots fail with the clients' maps, but the owners serve every slot to them. */
SENTENCE_HOLDS(MISROUTED_FEW)
{
    if (!has_share(claim, ACCESS_WRITE)) return false;
    for (EACH_HOST(client, working_clients(claim)))
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
            if (cluster_best_request(&claim->now, client, (uint16_t)slot, ACCESS_WRITE) !=
                RESULT_SERVED)
                return false;
    return working_clients(claim) != 0;
}

FORM_HOLDS(UNREACHED)
{
    HostId from = claim->text.who.order[0];
    HostMask reached = cluster_linked(&claim->now, from) & claim->now.hosts[from]->open_port;
    return mask_count(claim->text.who.named) == 1 &&
           other_is_among(claim, claim->now.nodes & ~reached);
}

/* Each named primary fails a write to a slot that it claims, even if the request comes from its own host. */
SENTENCE_HOLDS(NO_WRITES)
{
    HostMask failing = 0;
    for (EACH_HOST(host, claim->now.nodes))
        for (uint32_t slot = 0; slot < SLOT_COUNT && !(failing & mask_of(host)); slot++) {
            HostId at = host;
            if (sample_claims(&claim->now, claim->now.hosts[host], (uint16_t)slot) &&
                cluster_request(&claim->now, host, (uint16_t)slot, ACCESS_WRITE, &at) !=
                    RESULT_SERVED &&
                at == host)
                failing |= mask_of(host);
        }
    return who_is_among(claim, failing);
}

/* Every working client is served or, without any, a client beside some node. */
static bool are_slots_served(const Claim *claim)
{
    bool needs_all = working_clients(claim) != 0;
    for (HostMask places = find_places(claim); places; places &= places - 1)
        if ((cluster_unserved(&claim->now, mask_next(places, 0), ACCESS_WRITE).count == 0) !=
            needs_all)
            return !needs_all;
    return needs_all;
}

FORM_HOLDS(STALE_MAP)
{
    static const char *const results[RESULT_COUNT] = {
        [RESULT_SERVED] = "",
        [RESULT_PAUSED] = "has paused its clients",
        [RESULT_NO_REPLY] = "does not reply",
        [RESULT_UNREACHABLE] = "is unreachable",
        [RESULT_REFUSED] = "is down",
        [RESULT_NO_OWNER] = "finds no owner of the slot",
        [RESULT_CLUSTERDOWN] = "replies CLUSTERDOWN",
        [RESULT_OOM] = "replies OOM to writes",
        [RESULT_MISCONF] = "replies MISCONF to writes",
        [RESULT_NOREPLICAS] = "replies NOREPLICAS to writes",
        [RESULT_LOADING] = "is loading its data",
        [RESULT_BUSY] = "is busy with a script"};
    HostId client = claim->text.who.order[0], owners[SLOT_COUNT];
    if (mask_count(claim->text.who.named & working_clients(claim)) != 1) return false;
    const SampledMap *map = claim->now.hosts[client]->map;
    cluster_owners(&claim->now, owners);
    for (uint32_t slot = 0; slot < SLOT_COUNT;
         slot = bitset_next(map->edges, SLOT_COUNT, slot + 1)) {
        HostId at = map->hosts[slot];
        if (mask_of(at) != claim->text.other.named || at == owners[slot]) continue;
        RequestResult result =
            cluster_request(&claim->now, client, (uint16_t)slot, ACCESS_WRITE, &at);
        if (at == map->hosts[slot] && text_is(claim->text.text, "%s", results[result])) return true;
    }
    return false;
}

/* --- outages --- */

/* A part of an outage. */
typedef struct Piece {
    SimTime from, to;
} Piece;
typedef ARRAY_OF(Piece) Pieces;

static int compare_ends(const void *a, const void *b)
{
    const LoggedRequest *first = a, *second = b;
    if (first->ended.last.time != second->ended.last.time)
        return first->ended.last.time < second->ended.last.time ? -1 : 1;
    return first->begun < second->begun ? -1 : first->begun > second->begun;
}

static int compare_pieces(const void *a, const void *b)
{
    const Piece *first = a, *second = b;
    return first->from < second->from ? -1 : first->from > second->from;
}

typedef struct OutageSearch {
    ClusterSample cluster;
    ARRAY_OF(const LoggedRequest *)
    unserved; /* the failed requests whose slots are still not served */
    SimTime failed_at;
    bool has_succeeded;
    Pieces *pieces;
} OutageSearch;

static bool is_served(const ClusterSample *cluster, const LoggedRequest *request)
{
    return cluster_best_request(cluster, request->client, request->slot,
                                request->is_read ? ACCESS_READ : ACCESS_WRITE) == RESULT_SERVED;
}

static void await_service(OutageSearch *self, const Claim *claim, Moment until)
{
    while (self->cluster.next < claim->now.next &&
           !moment_is_after(claim->log->samples.items[self->cluster.next]->at.last, until)) {
        cluster_step(&self->cluster);
        if (self->unserved.count == 0) continue;
        while (self->unserved.count > 0 &&
               is_served(&self->cluster, self->unserved.items[self->unserved.count - 1]))
            self->unserved.count--;
        if (self->unserved.count > 0) continue;
        array_push(NULL, self->pieces, ((Piece){self->failed_at, self->cluster.time}));
        self->has_succeeded = true;
    }
    self->cluster.time = self->cluster.sampled = until.time;
}

static void take_request(OutageSearch *self, const LoggedRequest *request)
{
    SimTime end = request->ended.last.time;
    if (is_affected(request)) array_push(NULL, self->pieces, ((Piece){request->begun, end}));
    self->has_succeeded |= !request->has_failed;
    if (!request->has_failed) return;
    if (self->failed_at > 0 && (self->unserved.count > 0 || !self->has_succeeded ||
                                request->begun < self->failed_at + LATE))
        array_push(NULL, self->pieces, ((Piece){self->failed_at, end}));
    self->failed_at = end;
    self->has_succeeded = false;
    if (!is_served(&self->cluster, request)) array_push(NULL, &self->unserved, request);
}

/* Appends the parts of the client's outages up to the end of the period. Returns the time since which a request or its
 * slot has been waiting for service, or SIM_TIME_NEVER. */
static SimTime find_pieces(const Claim *claim, HostId client, Pieces *pieces)
{
    ARRAY_OF(LoggedRequest) ended = {0};
    OutageSearch search = {.cluster.log = claim->log, .pieces = pieces};
    SimTime open = SIM_TIME_NEVER;
    for (EACH_REQUEST(request, claim)) {
        if (request->client != client) continue;
        if (!moment_is_after(request->ended.first, claim->end)) array_push(NULL, &ended, *request);
        else if (request->begun + LATE <= claim->end.time && request->begun < open)
            open = request->begun;
    }
    if (ended.count > 0) qsort(ended.items, ended.count, sizeof(*ended.items), compare_ends);
    for (uint32_t i = 0; i < ended.count; i++) {
        await_service(&search, claim, ended.items[i].ended.last);
        take_request(&search, &ended.items[i]);
    }
    await_service(&search, claim, claim->end);
    if (search.unserved.count > 0 && search.failed_at < open) open = search.failed_at;
    array_deinit(NULL, &search.unserved);
    array_deinit(NULL, &ended);
    return open;
}

/* Replaces *outages with the union of the pieces. */
static void unite(Pieces *pieces, Pieces *outages)
{
    array_clear(outages);
    if (pieces->count > 0) qsort(pieces->items, pieces->count, sizeof(Piece), compare_pieces);
    for (uint32_t i = 0; i < pieces->count; i++) {
        Piece piece = pieces->items[i],
              *last = outages->count > 0 ? &outages->items[outages->count - 1] : NULL;
        if (!last || piece.from > last->to) array_push(NULL, outages, piece);
        else if (piece.to > last->to) last->to = piece.to;
    }
}

/* Each client has had an affected request, and after that one in the period that was served in time. */
VERB_HOLDS(SERVED)
{
    SimTime affected[LOGGED_HOSTS];
    HostMask clients = 0;
    memset(affected, 0xFF, sizeof(affected));
    for (EACH_REQUEST(request, claim))
        if (is_affected(request) && request->ended.last.time < affected[request->client])
            affected[request->client] = request->ended.last.time;
    for (EACH_REQUEST(request, claim))
        if (!is_affected(request) && claim_covers(claim, request->ended) &&
            affected[request->client] <= request->ended.last.time)
            clients |= mask_of(request->client);
    claim->last_event = claim->end.time;
    return who_is_among(claim, clients);
}

/* A request that was open in the 10 s before the period has failed, or has waited for 1 s. */
SENTENCE_HOLDS(STILL_AFFECTED)
{
    for (EACH_REQUEST(request, claim))
        if (is_affected(request) && request->begun <= claim->begin.time &&
            request->ended.last.time >= clock_since(claim->begin.time, 10 * SIM_SEC))
            return true;
    return false;
}

/* A request has failed although its client could use every slot. */
SENTENCE_HOLDS(CROSS_SLOT)
{
    HostMask clients = 0;
    for (EACH_REQUEST(request, claim)) {
        if (!request->has_failed || clients & mask_of(request->client)) continue;
        ClusterSample then = cluster_at(claim->log, request->ended.last, true);
        if (cluster_unserved(&then, request->client, ACCESS_WRITE).count == 0)
            clients |= mask_of(request->client);
    }
    return who_is_among(claim, clients);
}

FORM_HOLDS(RETRYING)
{
    HostMask clients = 0;
    for (EACH_REQUEST(request, claim))
        if (request->begun + WAITING_MIN <= claim->now.sampled &&
            request->ended.last.time >= claim->now.sampled)
            clients |= mask_of(request->client);
    for (EACH_HOST(client, clients))
        if (cluster_unserved(&claim->now, client, ACCESS_WRITE).count > 0)
            clients &= ~mask_of(client);
    return who_is_among(claim, clients);
}

/* One of its requests is affected in the period, and the last that ended before that one was not. */
VERB_HOLDS(AFFECTED)
{
    HostMask clients = 0;
    for (EACH_REQUEST(request, claim)) {
        const LoggedRequest *last = NULL;
        if (clients & mask_of(request->client) || !claim_covers(claim, request->ended) ||
            !is_affected(request))
            continue;
        for (EACH_REQUEST(earlier, claim))
            if (earlier->client == request->client &&
                earlier->ended.last.time < request->ended.last.time &&
                (!last || earlier->ended.last.time > last->ended.last.time))
                last = earlier;
        if (!last || !is_affected(last)) clients |= mask_of(request->client);
    }
    claim->most = UINT32_MAX;
    claim->last_event = claim->end.time;
    return who_is_among(claim, clients);
}

/* Returns the time from a real client's first request to a node that did not serve until that node served again. */
static SimSpan real_outage_of(const Claim *claim, Slice program)
{
    for (uint32_t i = 0; i < claim->log->inputs.count; i++) {
        const LoggedInput *input = &claim->log->inputs.items[i];
        if (input->command.kind != CMD_GATE_SEND || !text_is(program, "%s", input->text)) continue;
        const HostSample *host = claim->now.hosts[input->command.host], *next = NULL;
        for (; moment_is_after(host->at.last, input->at.last); host = host->before)
            if (host->status == PROCESS_RUNNING && host->is_ok) next = host;
        if (next && (host->status != PROCESS_RUNNING || !host->is_ok))
            return next->at.last.time - input->at.last.time;
    }
    return 0;
}

VERB_HOLDS(PROGRAM)
{
    SimSpan outage = real_outage_of(claim, claim->text.text);
    return outage > 0 && time_is(claim->text.t, outage, 0);
}

SENTENCE_HOLDS(PROGRAM_UNNAMED)
{
    claim->text.text = slice_of("");
    return verb_holds_PROGRAM(claim);
}

static bool has_trouble(Claim *claim)
{
    for (EACH_HOST(host, cluster_select(&claim->now, sample_is_voter))) {
        HostId at = host;
        if (cluster_request(&claim->now, host, 0, ACCESS_WRITE, &at) != RESULT_SERVED ||
            claim->now.hosts[host]->condition & ~CONDITION_READS_WHEN_DOWN)
            return true;
    }
    return !are_slots_served(claim);
}

/* This is for the label; the sentence is that of a cause. */
VERB_HOLDS(CAUSE)
{
    return claim_at_some_time(claim, has_trouble) || sentence_holds_STILL_AFFECTED(claim);
}

/* --- the costs of the whole run --- */

typedef struct Costs {
    SimSpan outage;
    SimTime last_end;
    bool is_open;
    uint64_t failed;
} Costs;

static Costs costs_of(const Claim *claim)
{
    Pieces pieces = {0}, outages = {0};
    Costs costs = {.outage = real_outage_of(claim, (Slice){0})};
    for (EACH_HOST(client, claim->now.clients)) {
        SimTime open = find_pieces(claim, client, &pieces);
        costs.is_open |= open != SIM_TIME_NEVER;
        if (open != SIM_TIME_NEVER) array_push(NULL, &pieces, ((Piece){open, claim->end.time}));
    }
    unite(&pieces, &outages);
    for (uint32_t i = 0; i < outages.count; i++)
        costs.outage += outages.items[i].to - outages.items[i].from;
    costs.last_end = outages.count > 0 ? outages.items[outages.count - 1].to : 0;
    for (EACH_REQUEST(request, claim))
        costs.failed += request->has_failed || (request->ended.last.time == SIM_TIME_NEVER &&
                                                request->begun + LATE <= claim->end.time);
    array_deinit(NULL, &pieces);
    array_deinit(NULL, &outages);
    return costs;
}

SENTENCE_HOLDS(COST_OUTAGE)
{
    Costs costs = costs_of(claim);
    return !costs.is_open && time_is(claim->text.t, costs.outage, 0);
}

/* A series of failures is open too, until a request has succeeded and a second has passed. */
SENTENCE_HOLDS(COST_OPEN)
{
    Costs costs = costs_of(claim);
    bool has_succeeded = false;
    for (EACH_REQUEST(request, claim))
        has_succeeded |= !is_affected(request) && request->ended.last.time > costs.last_end;
    return (costs.is_open || !has_succeeded || costs.last_end + LATE > claim->end.time) &&
           time_is(claim->text.t, costs.outage + claim->end.time - costs.last_end, 0);
}

/* clang-format off */
SENTENCE_HOLDS(COST_NONE)   { return claim->log->requests.count > 0 && costs_of(claim).failed == 0; }
SENTENCE_HOLDS(COST_IDLE)   { return claim->log->requests.count == 0; }
/* clang-format on */

SENTENCE_HOLDS(COST_UNMEASURED)
{
    claim->begin = (Moment){0, 0};
    return sentence_holds_COST_IDLE(claim) && claim_at_some_time(claim, has_trouble);
}

SENTENCE_HOLDS(COST_UNNOTICED)
{
    bool is_longer = claim->text.t.least > costs_of(claim).outage;
    claim->begin = (Moment){0, 0};
    return is_longer && claim_at_some_time(claim, has_trouble);
}

/* Counts the slots for which no owner serves some client machine, or else the node `place`. */
static uint32_t count_refused(const Claim *claim, HostId place, Access access)
{
    HostMask senders = claim->now.clients ? claim->now.clients : mask_of(place);
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool fails = false;
        for (EACH_HOST(sender, senders))
            fails |=
                cluster_best_request(&claim->now, sender, (uint16_t)slot, access) != RESULT_SERVED;
        count += fails;
    }
    return count;
}

static bool has_refused_slots(const Claim *claim, bool fails_reads)
{
    for (EACH_HOST(place, find_places(claim)))
        if (count_is(claim->text.n, count_refused(claim, place, ACCESS_WRITE)) &&
            (count_refused(claim, place, ACCESS_READ) > 0) == fails_reads)
            return true;
    return false;
}

/* clang-format off */
SENTENCE_HOLDS(STILL_UNSERVED)   { return has_refused_slots(claim, true); }
SENTENCE_HOLDS(STILL_UNWRITABLE) { return has_refused_slots(claim, false); }
/* clang-format on */

SENTENCE_HOLDS(STILL_DOWN)
{
    HostId at = claim->text.who.order[0];
    return cluster_request(&claim->now, at, 0, ACCESS_WRITE, &at) == RESULT_CLUSTERDOWN;
}
