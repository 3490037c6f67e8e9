/* why_list_migrations.c -- This file finds the migrations of a real cluster that no primary marks in its node list
 * (findings.h). */
#include "sim/analysis/diagnosis/lists/list_problems.h"

static void find_atomic_migration(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes nodes = {};
    for (EACH_NODE(node, &survey->members)) {
        if (list_problems_has(survey->input->lists, PROBLEM_ATOMIC_MIGRATION, node))
            array_push(nullptr, &nodes, node);
    }
    if (nodes.count > 0)
        findings_add(findings, CAUSE_ATOMIC_MIGRATION, PASSES, &nodes,
                     "%s %s part in an atomic migration. It goes on without the tool that started "
                     "it, and other migrations of its slots are refused. %s",
                     LIST(survey, &nodes), VERB(&nodes, "takes", "take"),
                     lists_release(survey->input->lists, nodes.items[0]).product == PRODUCT_VALKEY
                         ? "`CLUSTER CANCELSLOTMIGRATIONS` at the source stops it."
                         : "A failed import is retried until `CLUSTER MIGRATION CANCEL ALL` at the "
                           "target; `CLUSTER MIGRATION STATUS ALL` shows its last error.");
    array_deinit(nullptr, &nodes);
}

static bool is_open(const Survey *survey, uint16_t slot)
{
    for (EACH_NODE(node, &survey->members)) {
        if (survey_open_slot(survey, node, slot, true) ||
            survey_open_slot(survey, node, slot, false))
            return true;
    }
    return false;
}

/* A Valkey replica copies the marks of its primary, so only one that no primary has is a fault of its own. */
static void find_replica_marks(Findings *findings, NodeId replica)
{
    const Survey *survey = findings->survey;
    const Lists *lists = survey->input->lists;
    const NodeList *list = lists->nodes[replica].own;
    NodeId primary = survey->nodes[replica].primary;
    if (!list || list->is_anonymous || primary == NODE_NONE || !lists->nodes[primary].own) return;
    for (EACH_ITEM(TwinMove, move, &list->view->moves)) {
        if (is_open(survey, move->slot)) continue;
        Cause *cause = findings_add(
            findings, CAUSE_REPLICA_OPEN_SLOT, LASTS, NODES(replica, primary),
            "The replica %s marks slot %u as %s, and its primary %s does not. So `valkey-cli` "
            "refuses to reshard, and a failover would open the slot. If new lists still show it, "
            "send `CLUSTER SETSLOT %u STABLE` to the primary.",
            NAME(survey, replica), move->slot, move->importing ? "importing" : "migrating",
            NAME(survey, primary), move->slot);
        cause->slot = move->slot;
    }
}

void find_list_migrations(Findings *findings)
{
    find_atomic_migration(findings);
    for (EACH_NODE(node, &findings->survey->members)) find_replica_marks(findings, node);
}
