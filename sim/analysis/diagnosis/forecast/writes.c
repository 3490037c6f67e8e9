/* writes.c -- This file predicts whether replicas can synchronize, and why primaries refuse writes (survey.h;
 * protocol.md §10.2, §10.4, §10.6). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"

#define MIGRATION_DELAY                                                                            \
    (6 * SIM_SEC) /* the time until a spare replica migrates to a primary that has none (§8.3) */

/* --- replication --- */

SyncProblem survey_sync_problem(const Survey *survey, NodeId replica, NodeId primary)
{
    if (primary == NODE_NONE || !survey->nodes[primary].runs) return SYNC_PRIMARY_DOWN;
    HostId from = survey->nodes[replica].host, to = survey->nodes[primary].host;
    const HostDetails *own = survey_details(survey, replica),
                      *other = survey_details(survey, primary);
    const HostState *state = survey_state(survey, replica);
    bool follows = state->repl_primary == primary;
    if (follows && state->repl == REPL_CONNECTED)
        return survey_stays_connected(survey, from, to, PORT_CLIENTS) ? SYNC_WORKS : SYNC_NO_PATH;
    if (!survey_can_connect(survey, from, to, PORT_CLIENTS) ||
        !survey_finds_announced(survey, from, to, PORT_CLIENTS))
        return SYNC_NO_PATH;
    if (!survey->nodes[replica].has_process || !survey->nodes[primary].has_process)
        return SYNC_WORKS;
    /* A replica keeps using its primary's old address until a ping from the primary changes its table (§4.5). */
    AddrId listed = survey_belief(survey, replica, primary)->addr;
    AddrId used = own->primary_addr != ADDR_NONE ? own->primary_addr : listed;
    if (follows && survey_route(survey, from, used, PORT_CLIENTS) != to &&
        (listed != used || !matrix_has(&survey->links, primary, replica)))
        return SYNC_OLD_ADDRESS;
    if (own->server.masterauth != other->server.password) return SYNC_PASSWORD;
    uint8_t version = rdb_version_of(&own->rules);
    if (!rdb_version_reads(version, rdb_version_for(&other->rules, version))) return SYNC_VERSION;
    return state->disk_full ? SYNC_DISK : SYNC_WORKS;
}

/* --- refused writes --- */

static bool has_spare_replica(const Survey *survey)
{
    for (EACH_NODE(primary, &survey->voters)) {
        uint32_t working = 0;
        const HostDetails *details = NULL;
        for (EACH_REPLICA(replica, survey, primary)) {
            if (!survey_is_on_main_side(survey, replica) ||
                replica == survey->nodes[primary].successor)
                continue;
            working++;
            details = survey_details(survey, replica);
        }
        if (working >= 2 && working > details->config.migration_barrier &&
            details->config.allow_replica_migration &&
            rule_on(&details->rules, RULE_REPLICA_MIGRATION))
            return true;
    }
    return false;
}

static void count_replicas(Survey *survey, NodeId node, NodeId old)
{
    Member *member = &survey->nodes[node];
    const NodeConfig *config = &survey_details(survey, node)->config;
    uint32_t connected = 0, attached = 0;
    for (EACH_NODE(other, &survey->members)) {
        const Member *replica = &survey->nodes[other];
        bool is_demoted = replica->slots != SLOTS_EMPTY &&
                          survey_future_owner(survey, other, replica->slots) == node;
        if (other == node || (replica->primary != old && replica->primary != node && !is_demoted))
            continue;
        attached += survey_is_on_main_side(survey, other);
        if (!replica->runs || survey_sync_problem(survey, other, node) != SYNC_WORKS) continue;
        if (replica->primary != node && !survey_learns_of(survey, other, node, is_demoted))
            continue;
        member->good_replicas++;
        connected +=
            replica->primary == node && survey_state(survey, other)->repl == REPL_CONNECTED;
    }
    SimSpan synced_in = (config->repl_diskless_delay_s + 1) * SIM_SEC +
                        (node == old ? 0 : survey->nodes[old].replaced_in);
    if (attached == 0 && has_spare_replica(survey)) {
        member->good_replicas++;
        synced_in += MIGRATION_DELAY + survey_timeout(survey, node);
    }
    bool lacks_replicas = survey_state(survey, node)->observed.condition & CONDITION_NOREPLICAS;
    /* A primary counts a replica that is cut off until `min-replicas-max-lag` has passed. */
    bool is_recorded = survey->input->has_conditions && node == old;
    if (lacks_replicas || (!is_recorded && connected < config->min_replicas_to_write)) {
        member->refuses |= REFUSES_REPLICAS;
        member->serves_in = span_max(member->serves_in, synced_in);
    }
    if (member->good_replicas < config->min_replicas_to_write)
        member->will_refuse |= REFUSES_REPLICAS;
}

void survey_find_refusals(Survey *survey, NodeId node, NodeId old)
{
    Member *member = &survey->nodes[node];
    const HostDetails *details = survey_details(survey, node);
    bool is_full = survey_state(survey, node)->disk_full;
    if (details->server.is_out_of_memory) member->refuses |= REFUSES_MEMORY;
    if (details->server.has_save_error || (is_full && details->server.has_disk_error))
        member->refuses |= REFUSES_DISK;
    member->will_refuse = member->refuses;
    /* The append-only file accepts writes until its last block is full, so on a full disk the refusal comes later. */
    if (is_full && details->config.appendonly) member->will_refuse |= REFUSES_DISK;
    if (details->config.min_replicas_to_write > 0 && details->config.min_replicas_max_lag_s > 0)
        count_replicas(survey, node, old);
}
