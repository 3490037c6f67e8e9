/* claim.c -- This file compares the values of a sentence with the logged ones, and searches its period (claim.h). */
#include "tests/sentences/claim.h"

#include <stdarg.h>
#include <stdio.h>

/* --- values --- */

HostMask claim_select(const PrintedHosts *printed, HostMask hosts)
{
    bool is_counted = !printed->is_given || printed->nodes > 0 || printed->clients > 0;
    return is_counted ? hosts : hosts & (printed->named | printed->zones);
}

static bool is_counted_rightly(HostMask must, HostMask may, uint32_t count)
{
    return (must & ~may) == 0 && mask_count(must) <= count && count <= mask_count(may);
}

/* "The 9 primaries" are those in the table of a running node. "These 9" are among the subjects of the first line. */
static bool has_total(const Claim *claim, const PrintedHosts *hosts)
{
    HostMask subjects = claim->subjects & claim->now.nodes ? claim->subjects : claim->now.nodes;
    if (hosts->nodes >= hosts->total) return false;
    if (hosts->is_of_these) return hosts->total <= mask_count(subjects & claim->roles[hosts->noun]);
    for (EACH_HOST(host, cluster_running(&claim->now)))
        if (mask_count(claim->now.hosts[host]->table.voters) == hosts->total)
            return hosts->noun == NOUN_PRIMARY;
    return false;
}

bool claim_names(const Claim *claim, const PrintedHosts *hosts, HostMask must, HostMask may)
{
    if (!hosts->is_given) return may != 0;
    if (hosts->total > 0 && !has_total(claim, hosts)) return false;
    if (may == 0 || (hosts->zones && !(hosts->zones & may))) return false;
    HostMask clients = claim->now.clients, listed = hosts->named | hosts->zones;
    HostMask fitting = may & claim->roles[hosts->noun];
    bool needs_all = hosts->zones || hosts->is_all || hosts->is_rest;
    HostMask members =
        needs_all ? cluster_members(&claim->first) & cluster_members(&claim->now) : 0;
    if ((hosts->named | (hosts->zones & members)) & ~(fitting | (may & clients))) return false;
    if (!is_counted_rightly(must & ~listed & ~clients, fitting & ~listed, hosts->nodes) ||
        !is_counted_rightly(must & ~listed & clients, may & ~listed & clients, hosts->clients))
        return false;
    const PrintedHosts *who = &claim->text.who;
    uint32_t named = mask_count((who->named | who->zones) & members) + who->nodes;
    if ((hosts->is_all || hosts->is_rest) &&
        hosts->nodes + (hosts->is_rest ? named : 0) < mask_count(members))
        return false;
    HostMask primaries = claim_select(hosts, may) & claim->roles[NOUN_PRIMARY];
    uint32_t least =
        hosts->zones || must == may ? mask_count(primaries & ~claim->roles[NOUN_OLD_PRIMARY]) : 0;
    return hosts->primaries == 0 ||
           (least <= hosts->primaries && hosts->primaries <= mask_count(primaries));
}

bool count_is_within(PrintedCount count, uint64_t least, uint64_t most)
{
    if (count.is_given) return least <= count.value && count.value <= most;
    if (count.number == NUMBER_SINGULAR) return least <= 1 && most >= 1;
    return count.number == NUMBER_UNKNOWN || most != 1 || least == 0;
}

bool text_is(Slice text, const char *format, ...)
{
    char expected[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(expected, sizeof(expected), format, arguments);
    va_end(arguments);
    return !text.chars || slice_equal(text, slice_of(expected));
}

/* --- the period --- */

static bool is_replica(const HostSample *host)
{
    return !host->is_primary && host->primary != HOST_NONE;
}

void claim_set_roles(Claim *claim, const ClusterSample *cluster)
{
    const Printed *text = &claim->text;
    bool needs_old = text->who.primaries > 0 || text->who.noun == NOUN_OLD_PRIMARY ||
                     text->other.noun == NOUN_OLD_PRIMARY;
    claim->roles[NOUN_NODE] = cluster->nodes | claim->now.nodes;
    claim->roles[NOUN_PRIMARY] = cluster_select(cluster, sample_is_voter);
    claim->roles[NOUN_REPLICA] = cluster_select(cluster, is_replica);
    claim->roles[NOUN_OLD_PRIMARY] = needs_old ? cluster_replaced(cluster) : 0;
    claim->roles[NOUN_FORMER_PRIMARY] = cluster->nodes & ~claim->roles[NOUN_PRIMARY];
}

/* Applies the samples of the next event, unless that is after the period. */
static bool step_event(const Claim *claim, ClusterSample *cluster)
{
    const RunLog *log = claim->log;
    if (cluster->next >= claim->now.next) return false;
    Stamp at = log->samples.items[cluster->next]->at;
    do cluster_step(cluster);
    while (cluster->next < claim->now.next &&
           memcmp(&log->samples.items[cluster->next]->at, &at, sizeof(at)) == 0);
    return true;
}

bool claim_at_some_time(Claim *claim, Predicate *predicate)
{
    ClusterSample cluster = cluster_at(claim->log, claim->begin, true);
    do {
        Claim trial = *claim;
        trial.now = cluster;
        trial.end.time = cluster.time;
        claim_set_roles(&trial, &cluster);
        if (predicate(&trial)) return true;
    } while (step_event(claim, &cluster));
    return predicate(claim);
}

bool claim_when_shown(Claim *claim, Predicate *predicate)
{
    Claim then = *claim;
    then.end = claim->shown;
    if (claim->shown.time != claim->end.time) then.now = cluster_at(claim->log, then.end, true);
    claim_set_roles(&then, &then.now);
    if (predicate(&then)) return true;
    then.begin = (Moment){UINT64_MAX, clock_since(then.end.time, claim->lag)};
    return claim->lag > 0 && claim_at_some_time(&then, predicate);
}

Changes claim_find(Claim *claim, ChangeTest *test)
{
    static const HostSample *found[1U << 14];
    Changes changes = {.samples.items = found};
    ClusterSample cluster = claim->first;
    HostMask roles[NOUN_COUNT] = {[NOUN_NODE] = claim->now.nodes};
    while (cluster.next < claim->now.next) {
        const HostSample *after = claim->log->samples.items[cluster.next];
        HostMask host = mask_of(after->host);
        if (after->before && after->status != PROCESS_NEVER && test(after->before, after)) {
            changes.hosts |= host;
            claim_set_roles(claim, &cluster);
            /* The roles of the other hosts are needed for {other}. */
            for (uint32_t i = 0; i < NOUN_COUNT; i++)
                roles[i] |=
                    claim->roles[i] & (host | (claim->text.other.is_given ? UINT64_MAX : 0));
            SIM_ASSERT(changes.samples.count < ARRAY_LENGTH(found));
            if (claim_select(&claim->text.who, host)) found[changes.samples.count++] = after;
        }
        cluster_step(&cluster);
    }
    memcpy(claim->roles, roles, sizeof(roles));
    claim->least = claim->most = changes.samples.count;
    if (changes.samples.count == 0) return changes;
    claim->first_event = found[0]->at.last.time;
    claim->last_event = found[changes.samples.count - 1]->at.last.time;
    return changes;
}

const HostSample *claim_find_last(const Claim *claim, HostId host, SimTime until, ChangeTest *test)
{
    for (const HostSample *after = claim->now.hosts[host]; after && after->before;
         after = after->before)
        if (after->at.last.time <= until && test(after->before, after)) return after;
    return NULL;
}

uint64_t claim_count_keys(const Claim *claim, KeyTest *test)
{
    uint64_t most = 0;
    for (uint32_t i = claim->log->censuses.count, counted = 0; i-- > 0;) {
        const KeyCensus *census = &claim->log->censuses.items[i];
        if (census->at.time > claim->end.time || census->at.seq > claim->end.seq) continue;
        if (counted++ > 0 && census->at.time < claim->now.sampled) break;
        uint64_t count = 0;
        for (uint32_t k = 0; k < census->keys.count; k++)
            count += test(claim, &census->keys.items[k]);
        if (count > most) most = count;
    }
    return most;
}

/* --- changes --- */

bool change_is_exit(const HostSample *before, const HostSample *after)
{
    return sample_has_process(before) && !sample_has_process(after);
}

bool change_is_start(const HostSample *before, const HostSample *after)
{
    return !sample_has_process(before) && sample_has_process(after);
}

bool change_is_freeze(const HostSample *before, const HostSample *after)
{
    return before->status == PROCESS_RUNNING && after->status == PROCESS_IS_FROZEN;
}

bool change_is_promotion(const HostSample *before, const HostSample *after)
{
    return sample_has_process(before) && is_replica(before) && after->is_primary &&
           after->table.known & mask_of(before->primary);
}

/* A restarted node can learn its new role in its first turn, so it need not have had a process before. */
bool change_is_demotion(const HostSample *before, const HostSample *after)
{
    return before->is_primary && is_replica(after) && sample_has_process(after);
}

bool change_is_failover_request(const HostSample *before, const HostSample *after)
{
    return is_replica(after) && after->election.mf_end_ms > before->election.mf_end_ms;
}

bool change_is_acceptance(const HostSample *before, const HostSample *after)
{
    return !before->is_ok && after->is_ok;
}

bool change_is_full_sync(const HostSample *before, const HostSample *after)
{
    return after->full_syncs > before->full_syncs;
}

/* --- operations --- */

const LoggedInput *claim_operation(const Claim *claim, uint32_t number, OperationNews kind,
                                   Moment until)
{
    for (uint32_t i = claim->log->inputs.count; i-- > 0;) {
        const LoggedInput *input = &claim->log->inputs.items[i];
        if (input->command.kind == CMD_OPERATION && input->command.u.operation.news == kind &&
            (number == 0 || input->command.u.operation.number == number) &&
            !moment_is_after(input->at.first, until))
            return input;
    }
    return NULL;
}

bool claim_has_steps(const Claim *claim)
{
    const LoggedInput *steps = claim_operation(claim, 0, OPERATION_LISTS, claim->end);
    if (!steps) return false;
    const LoggedInput *end =
        claim_operation(claim, steps->command.u.operation.number, OPERATION_ENDS, claim->end);
    return !end || end->at.last.time >= claim->begin.time;
}
