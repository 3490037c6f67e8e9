/* why_list_writes.c -- This file finds in INFO and the configuration why a real primary refuses or pauses writes. */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/duration.h"

void find_failed_persistence(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    bool is_snapshot = survey_details(survey, node)->server.has_save_error;
    findings_add(findings, CAUSE_DISK_FULL,
                 LASTS | (survey->nodes[node].refuses & REFUSES_DISK ? DECISIVE : 0), NODES(node),
                 "%s could not write its %s, as on a full or read-only disk; its log gives the "
                 "reason. It refuses writes%s.",
                 NAME(survey, node), is_snapshot ? "last snapshot" : "append-only file",
                 is_snapshot ? ", unless `save` or `stop-writes-on-bgsave-error` is off" : "");
}

void find_reported_pause(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    const ServerCondition *server = &survey_details(survey, node)->server;
    Slice value;
    bool is_by_client = lists_field_is(lists, node, "paused_reason", "client_pause");
    bool is_exiting = lists_field_is(lists, node, "paused_reason", "shutdown_in_progress") ||
                      lists_field(lists, node, "shutdown_in_milliseconds", &value);
    const char *reason = "";
    if (is_exiting) reason = " because it is shutting down";
    else if (is_by_client) reason = " because of `CLIENT PAUSE`";
    else if (lists_field_is(lists, node, "paused_reason", "failover_in_progress"))
        reason = " for a manual failover";
    else if (lists_field_is(lists, node, "paused_reason", "slot_migration_in_progress"))
        reason = " for the end of an atomic migration";
    Cause *cause = findings_add(findings, CAUSE_WRITES_PAUSED, DECISIVE, NODES(node),
                                "%s has paused all %s%s.", NAME(survey, node),
                                server->pause == PAUSE_ALL ? "requests" : "writes", reason);
    if (is_exiting || server->pause_ends_in == 0) findings->is_uncertain = true;
    else
        text_append(&cause->text, " The pause ends within %s%s.",
                    duration_text(server->pause_ends_in, DURATION_ESTIMATE).chars,
                    is_by_client ? ", or with `CLIENT UNPAUSE`" : "");
}

void find_missing_replicas(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[node];
    /* The outlook is uncertain if a primary refuses writes only because its replicas lag: they may catch up. */
    findings->is_uncertain |= member->is_primary && member->refuses & REFUSES_REPLICAS &&
                              !(member->will_refuse & REFUSES_REPLICAS) &&
                              survey_state(survey, node)->observed.condition & CONDITION_NOREPLICAS;
    if (member->primary == NODE_NONE || survey->nodes[member->primary].successor != NODE_NONE ||
        !(member->will_refuse & REFUSES_REPLICAS))
        return;
    findings_add(
        findings, CAUSE_MIN_REPLICAS, LASTS, NODES(node),
        "If %s is promoted, it will refuse writes (`NOREPLICAS`): it will have %s%s working "
        "%s, and `min-replicas-to-write` is %u.",
        NAME(survey, node), member->good_replicas > 0 ? "only " : "",
        member->good_replicas > 0 ? words_number(member->good_replicas).chars : "no",
        member->good_replicas > 1 ? "replicas" : "replica",
        survey_details(survey, node)->config.min_replicas_to_write);
}
