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

/* --- the requests of a period --- */

typedef struct Tally {
    uint64_t served, late, failed, redirects; /* `served` excludes the late ones */
    SimSpan slowest;
} Tally;

/* One event can end several requests and begin an episode between them. So a count has two bounds, which differ only by
 * the requests of those events. The period excludes its end. */
typedef struct Bounds {
    Tally least, most;
} Bounds;

static bool is_within(const Claim *claim, Moment first, Moment last)
{
    return last.time >= claim->begin.time && !moment_is_after(claim->begin, last) &&
           moment_is_after(claim->end, first);
}

static Tally tally(const Claim *claim, HostMask clients, bool is_least)
{
    Tally sum = {0};
    for (EACH_REQUEST(request, claim)) {
        Stamp at = request->ended;
        if (!(clients & mask_of(request->client)) ||
            !is_within(claim, is_least ? at.last : at.first, is_least ? at.first : at.last))
            continue;
        SimSpan took = at.last.time - request->begun;
        ++*(request->has_failed ? &sum.failed : took >= LATE ? &sum.late : &sum.served);
        if (!request->has_failed && took > sum.slowest) sum.slowest = took;
    }
    for (EACH_HOST(client, clients))
        for (const HostSample *after = claim->now.hosts[client]; after->before;
             after = after->before)
            if (is_within(claim, is_least ? after->at.last : after->at.first,
                          is_least ? after->at.first : after->at.last))
                sum.redirects += after->redirects - after->before->redirects;
    return sum;
}

typedef bool ClientsTest(const Claim *claim, HostMask clients);

/* Tries each set of clients that the text can stand for: all of them if it names none. */
static bool for_printed_clients(const Claim *claim, const PrintedHosts *printed, ClientsTest *test)
{
    HostMask all = claim->now.clients;
    if (!printed->is_given) return test(claim, all);
    for (HostMask clients = all; clients; clients = (clients - 1) & all)
        if (claim_names(claim, printed, clients, clients) && test(claim, clients)) return true;
    return false;
}

static bool measures(const Claim *claim, ClientsTest *test)
{
    PrintedHosts clients;
    return time_is(claim->text.t, claim->end.time - claim->begin.time, 0) &&
           claim_read_clients(claim, &clients) && for_printed_clients(claim, &clients, test);
}

static Bounds bounds_of(const Claim *claim, HostMask clients)
{
    return (Bounds){tally(claim, clients, true), tally(claim, clients, false)};
}

static bool none_failed(const Claim *claim, HostMask clients)
{
    Bounds bounds = bounds_of(claim, clients);
    const Tally *least = &bounds.least, *most = &bounds.most;
    PrintedTime slowest = claim->text.u;
    return least->failed == 0 &&
           count_is_within(claim->text.m, least->served + least->late, most->served + most->late) &&
           count_is_within(claim->text.n, least->redirects, most->redirects) &&
           (!slowest.is_given ||
            (least->slowest <= slowest.most && most->slowest >= slowest.least));
}

/* {n} of the {m} requests have failed or were late, as selected. A share that is neither none nor all is printed as 1%
 * to 99%. */
static bool has_share(const Claim *claim, HostMask clients, bool counts_failed, bool counts_late)
{
    Bounds bounds = bounds_of(claim, clients);
    const Tally *least = &bounds.least, *most = &bounds.most;
    const Printed *text = &claim->text;
    PrintedCount all = text->m.is_given ? text->m : text->n;
    if (all.value == 0) return false;
    return count_is_within(text->n, counts_failed * least->failed + counts_late * least->late,
                           counts_failed * most->failed + counts_late * most->late) &&
           count_is_within(all, least->served + least->late + least->failed,
                           most->served + most->late + most->failed);
}

SENTENCE_HOLDS(SHARE)
{
    const Printed *counts = claim->previous ? &claim->previous->text : NULL;
    return counts && counts->m.value > 0 &&
           count_is(claim->text.n,
                    (200 * counts->n.value + counts->m.value) / (2 * counts->m.value)) &&
           (claim->text.n.value < 100 || counts->n.value == counts->m.value);
}

static bool none_served(const Claim *claim, HostMask clients)
{
    Tally least = tally(claim, clients, true);
    return least.served + least.late == 0;
}

static bool are_waiting(const Claim *claim, HostMask clients)
{
    SimTime time = claim->now.sampled;
    uint64_t least = 0, most = 0;
    for (EACH_REQUEST(request, claim)) {
        if (!(clients & mask_of(request->client)) || request->begun + WAITING_MIN > time) continue;
        least += request->ended.last.time > time;
        most += request->ended.last.time >= time;
    }
    return count_is_within(claim->text.n, least, most);
}

/* clang-format off */
static bool some_failed(const Claim *claim, HostMask clients)   { return has_share(claim, clients, true, false); }
static bool some_late(const Claim *claim, HostMask clients)     { return has_share(claim, clients, false, true); }
static bool some_affected(const Claim *claim, HostMask clients) { return has_share(claim, clients, true, true); }

SENTENCE_HOLDS(OF_CLIENTS)       { return who_is_among(claim, claim->now.clients); }
SENTENCE_HOLDS(NONE_FAILED)      { return measures(claim, none_failed); }
SENTENCE_HOLDS(NONE_FAILED_SLOW) { return measures(claim, none_failed); }
SENTENCE_HOLDS(REDIRECTED)       { return measures(claim, none_failed); }
SENTENCE_HOLDS(SERVED_SOME)      { return measures(claim, none_failed); }
SENTENCE_HOLDS(SOME_FAILED)      { return measures(claim, some_failed); }
SENTENCE_HOLDS(ALL_FAILED)       { return measures(claim, some_failed); }
SENTENCE_HOLDS(SOME_LATE)        { return measures(claim, some_late); }
SENTENCE_HOLDS(SOME_FAILED_LATE) { return measures(claim, some_affected); }
SENTENCE_HOLDS(SERVED_NONE)      { return measures(claim, none_served); }
SENTENCE_HOLDS(OTHERS_SERVED)    { return for_printed_clients(claim, &claim->text.who, none_failed); }
SENTENCE_HOLDS(WAITING)          { return measures(claim, are_waiting); }
/* clang-format on */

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

/* Whether a write to a slot outside its map succeeds depends on the node that the client happens to ask. */
static bool is_unserved_at(const Claim *claim, HostId place, bool is_paused)
{
    UnservedSlots slots = cluster_unserved(&claim->now, place, ACCESS_WRITE);
    if (is_paused) return is_percent(claim->text.k, slots.paused);
    return (count_is(claim->text.n, slots.count) && is_percent(claim->text.k, slots.count)) ||
           (count_is(claim->text.n, slots.count + slots.unmapped) &&
            is_percent(claim->text.k, slots.count + slots.unmapped));
}

static bool is_unserved_somewhere(const Claim *claim, bool is_paused)
{
    for (HostMask places = find_places(claim); places; places &= places - 1)
        if (is_unserved_at(claim, mask_next(places, 0), is_paused)) return true;
    return false;
}

/* clang-format off */
SENTENCE_HOLDS(UNSERVED)     { return is_unserved_somewhere(claim, false); }
SENTENCE_HOLDS(UNSERVED_FEW) { return is_unserved_somewhere(claim, false); }
SENTENCE_HOLDS(PAUSED)       { return is_unserved_somewhere(claim, true); }
/* clang-format on */

SENTENCE_HOLDS(UNSERVED_FOR)
{
    HostMask clients = 0;
    for (EACH_HOST(client, working_clients(claim)))
        clients |= is_unserved_at(claim, client, false) ? mask_of(client) : 0;
    return who_is_among(claim, clients);
}

SENTENCE_HOLDS(UNREADABLE)
{
    for (EACH_HOST(client, claim->text.who.named))
        if (cluster_unserved(&claim->now, client, ACCESS_READ).count !=
            cluster_unserved(&claim->now, client, ACCESS_WRITE).count)
            return false;
    return sentence_holds_UNSERVED_FOR(claim);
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

SENTENCE_HOLDS(CLIENT_CUT_OFF)
{
    HostMask majority = 0, clients = 0;
    for (EACH_HOST(host, cluster_running(&claim->now))) {
        /* A node that is joining may know only one primary, which is then a majority of its table. */
        const HostSample *node = claim->now.hosts[host];
        bool is_member = node->slot_count > 0 || !node->is_primary;
        majority |= is_member && cluster_has_majority(&claim->now, host) ? mask_of(host) : 0;
    }
    for (EACH_HOST(client, working_clients(claim)))
        clients |= cluster_linked(&claim->now, client) & majority ? 0 : mask_of(client);
    return majority != 0 && who_is_among(claim, clients);
}

/* Every working client is served or, without any, a client beside some node. */
SENTENCE_HOLDS(SLOTS_SERVED)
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

/* A part of an outage, which is known from the time `known` on. */
typedef struct Piece {
    SimTime from, to, known;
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
        array_push(NULL, self->pieces,
                   ((Piece){self->failed_at, self->cluster.time, self->cluster.time}));
        self->has_succeeded = true;
    }
    self->cluster.time = self->cluster.sampled = until.time;
}

static void take_request(OutageSearch *self, const LoggedRequest *request)
{
    SimTime end = request->ended.last.time;
    if (is_affected(request)) array_push(NULL, self->pieces, ((Piece){request->begun, end, end}));
    self->has_succeeded |= !request->has_failed;
    if (!request->has_failed) return;
    if (self->failed_at > 0 && (self->unserved.count > 0 || !self->has_succeeded ||
                                request->begun < self->failed_at + LATE))
        array_push(NULL, self->pieces, ((Piece){self->failed_at, end, end}));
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

/* Replaces *outages with the union of the pieces that are known at `time`. */
static void unite(Pieces *pieces, SimTime time, Pieces *outages)
{
    array_clear(outages);
    if (pieces->count > 0) qsort(pieces->items, pieces->count, sizeof(Piece), compare_pieces);
    for (uint32_t i = 0; i < pieces->count; i++) {
        Piece piece = pieces->items[i],
              *last = outages->count > 0 ? &outages->items[outages->count - 1] : NULL;
        if (piece.known > time) continue;
        if (!last || piece.from > last->to) array_push(NULL, outages, piece);
        else if (piece.to > last->to) last->to = piece.to;
    }
}

/* Which of the printed values a client's outages stay within, and which they reach. */
enum { FITS = 1, REACHES_COUNT = 2, REACHES_SPAN = 4, REACHES_END = 8, REACHES_ALL = 15 };

static uint32_t compare_outages(const Claim *claim, const Pieces *outages)
{
    const Printed *text = &claim->text;
    uint32_t result = 0;
    uint64_t most = text->n.is_given ? text->n.value : 1;
    SimSpan total = 0;
    SimTime end = outages->count > 0 ? outages->items[outages->count - 1].to : 0;
    /* A full sentence without a time says that the outage has ended with the beginning of the episode. */
    if (text->t.is_given && !text->u.is_given && !text->n.is_given && text->who.items == 1 &&
        (end + SAMPLE_SPACING < claim->begin.time || end > claim->begin.time + SAMPLE_SPACING))
        return 0;
    for (uint32_t count = 1; count <= most && count <= outages->count; count++) {
        total +=
            outages->items[outages->count - count].to - outages->items[outages->count - count].from;
        if ((text->t.is_given && total > text->t.most) || (text->u.is_given && end > text->u.most))
            break;
        result |= FITS | (count == most ? REACHES_COUNT : 0) |
                  (time_is(text->t, total, 0) ? REACHES_SPAN : 0) |
                  (time_is(text->u, end, 0) ? REACHES_END : 0);
    }
    return result;
}

/* A later failure can extend an outage that was reported as ended. So the outages are tried as they were known at each
 * request that was served in time, if they have changed since the last one. */
static uint32_t compare_recoveries(const Claim *claim, HostId client)
{
    Pieces pieces = {0}, outages = {0};
    uint32_t result = 0, tried = 0;
    find_pieces(claim, client, &pieces);
    for (EACH_REQUEST(request, claim)) {
        if (request->client != client || is_affected(request) ||
            !claim_covers(claim, request->ended))
            continue;
        uint32_t known = 0;
        for (uint32_t i = 0; i < pieces.count; i++)
            known += pieces.items[i].known <= request->ended.last.time;
        if (known == tried) continue;
        tried = known;
        unite(&pieces, request->ended.last.time, &outages);
        result |= compare_outages(claim, &outages);
        if (result == REACHES_ALL) break;
    }
    array_deinit(NULL, &pieces);
    array_deinit(NULL, &outages);
    return result;
}

static bool are_served_again(const Claim *claim, HostMask clients)
{
    uint32_t reached = 0;
    for (EACH_HOST(client, clients)) {
        uint32_t result = compare_recoveries(claim, client);
        if (!(result & FITS) && claim->text.who.is_given) return false;
        reached |= result;
    }
    return reached == REACHES_ALL;
}

VERB_HOLDS(SERVED)
{
    claim->last_event = claim->end.time;
    return for_printed_clients(claim, &claim->text.who, are_served_again);
}

/* clang-format off */
SENTENCE_HOLDS(SERVED_SINCE) { return verb_holds_SERVED(claim); }
SENTENCE_HOLDS(SERVED_OFTEN) { return verb_holds_SERVED(claim); }
/* clang-format on */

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
    return !sentence_holds_SLOTS_SERVED(claim);
}

/* This is for the label; the sentence is that of a cause. */
VERB_HOLDS(CAUSE)
{
    return claim_at_some_time(claim, has_trouble);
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
        if (open != SIM_TIME_NEVER) array_push(NULL, &pieces, ((Piece){open, claim->end.time, 0}));
    }
    unite(&pieces, claim->end.time, &outages);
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
