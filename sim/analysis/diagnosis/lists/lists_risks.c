/* lists_risks.c -- This file finds doubtful addresses, and single failures that a working cluster would not survive. */
#include "sim/analysis/diagnosis/lists/list_problems.h"

typedef enum Exposure {
    EXPOSURE_NO_REPLICA,
    EXPOSURE_NO_FAILOVER,
    EXPOSURE_ONE_MACHINE,
    EXPOSURE_NONE
} Exposure;

static uint32_t ip_of(const Survey *survey, NodeId node)
{
    return lists_addr(survey->input->lists, survey_state(survey, node)->addr)->ip;
}

static Exposure exposure_of(const Survey *survey, NodeId primary)
{
    Exposure least = EXPOSURE_NO_REPLICA;
    if (survey->nodes[primary].is_lost) return EXPOSURE_NONE;
    for (EACH_REPLICA(replica, survey, primary)) {
        if (!survey_is_on_main_side(survey, replica)) continue;
        Exposure exposure = EXPOSURE_NONE;
        if (survey_details(survey, replica)->config.replica_no_failover == NO_FAILOVER_YES)
            exposure = EXPOSURE_NO_FAILOVER;
        else if (ip_of(survey, replica) == ip_of(survey, primary)) exposure = EXPOSURE_ONE_MACHINE;
        if (exposure > least) least = exposure;
    }
    return least;
}

static void find_exposed(const Survey *survey, Remarks *risks, Exposure exposure)
{
    static const struct {
        const char *id, *text;
    } rows[EXPOSURE_NONE] = {
        [EXPOSURE_NO_REPLICA] = {"no-replica", "no replica"},
        [EXPOSURE_NO_FAILOVER] = {"no-failover", "only replicas with `nofailover`"},
        [EXPOSURE_ONE_MACHINE] = {"one-machine", "no eligible replica on another machine"}};
    const Diagnosis *diagnosis = &survey->input->lists->out->diagnosis;
    Nodes nodes = {0};
    for (EACH_NODE(primary, &survey->voters)) {
        /* A lost replica that the diagnosis already has as a cause is no new risk. */
        if (exposure_of(survey, primary) == exposure &&
            !(exposure == EXPOSURE_NO_REPLICA &&
              diagnosis_find_about(diagnosis, CAUSE_LOST_REPLICA, primary)))
            array_push(NULL, &nodes, primary);
    }
    if (nodes.count > 0) {
        remarks_add(risks, rows[exposure].id, "%s %s %s, so no node takes over if %s fails.",
                    LIST(survey, &nodes), VERB(&nodes, "has", "have"), rows[exposure].text,
                    exposure == EXPOSURE_ONE_MACHINE ? VERB(&nodes, "its machine", "a machine")
                                                     : VERB(&nodes, "it", "one of them"));
    }
    array_deinit(NULL, &nodes);
}

static void find_fragile_majority(const Survey *survey, Remarks *risks)
{
    uint32_t count = survey->voters.count;
    if (count > 0 && count - 1 < survey->quorum) {
        remarks_add(risks, "majority",
                    "With fewer than three primaries, no majority is left to vote if one fails.");
        return;
    }
    for (EACH_NODE(primary, &survey->voters)) {
        Nodes together = {0};
        for (EACH_NODE(other, &survey->voters)) {
            if (ip_of(survey, other) == ip_of(survey, primary)) array_push(NULL, &together, other);
        }
        bool is_fragile = ip_of(survey, primary) != 0 && count - together.count < survey->quorum;
        if (is_fragile) {
            remarks_add(
                risks, "majority",
                "The primaries %s share a machine. If it fails, no majority is left to vote.",
                LIST(survey, &together));
        }
        array_deinit(NULL, &together);
        if (is_fragile) return;
    }
}

/* Warns of nodes whose self-reported address might be unreachable for clients. Proven cases are causes, not risks. */
static void find_doubtful_addresses(const Survey *survey, Remarks *risks, AddressDoubt doubt)
{
    const Lists *lists = survey->input->lists;
    Nodes nodes = {0};
    for (EACH_NODE(node, &survey->members)) {
        if (lists_doubt_own_address(lists, node) == doubt &&
            survey_belief(survey, node, node)->addr == survey_state(survey, node)->addr)
            array_push(NULL, &nodes, node);
    }
    if (nodes.count > 0) {
        NodeId first = nodes.items[0];
        Text *text =
            remarks_add(risks, "own-address", "A node calls itself %s, but ", NAME(survey, first));
        if (doubt == DOUBT_RANGE) text_append(text, "reaches all its peers in another network.");
        else
            text_append(text, "its list was read at %s.",
                        addr_text(lists_addr(lists, lists->nodes[first].prompt)).chars);
        if (nodes.count > 1) text_append(text, " The same holds for %u more.", nodes.count - 1);
        text_append(text, " Clients are sent to the address that a node reports. If they cannot "
                          "reach it, set `cluster-announce-ip`.");
    }
    array_deinit(NULL, &nodes);
}

static void find_missing_masterauth(const Survey *survey, Remarks *risks)
{
    const Lists *lists = survey->input->lists;
    Nodes nodes = {0};
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists->twin->nodes.items[node].lacks_masterauth) array_push(NULL, &nodes, node);
    }
    if (nodes.count > 0)
        remarks_add(
            risks, "no-masterauth",
            "%s %s an empty `masterauth`, although %s shard requires a password. After a failover "
            "or a lost connection, %s cannot replicate.",
            LIST(survey, &nodes), VERB(&nodes, "has", "have"), VERB(&nodes, "its", "each"),
            VERB(&nodes, "it", "they"));
    array_deinit(NULL, &nodes);
}

/* ASK shows that keys have been migrated, but not whether that migration ended well. */
static void find_uncounted_keys(const Survey *survey, Remarks *risks)
{
    const Lists *lists = survey->input->lists;
    Slice value;
    if (!diagnosis_is_healthy(&lists->out->diagnosis) || lists_count_hidden_keys(lists)) return;
    for (EACH_NODE(node, &survey->members)) {
        if (!lists_field(lists, node, "errorstat_ASK", &value)) continue;
        remarks_add(risks, "hidden-keys",
                    "%s has migrated keys (`errorstat_ASK`). If that was interrupted, clients may "
                    "not see some. The loop in docs/howto/explain.md counts them.",
                    NAME(survey, node));
        return;
    }
}

void lists_find_risks(const Survey *survey)
{
    ListDiagnosis *out = survey->input->lists->out;
    for (Exposure exposure = 0; exposure < EXPOSURE_NONE; exposure++)
        find_exposed(survey, &out->risks, exposure);
    find_fragile_majority(survey, &out->risks);
    find_missing_masterauth(survey, &out->risks);
    find_doubtful_addresses(survey, &out->risks, DOUBT_PROMPT);
    find_doubtful_addresses(survey, &out->risks, DOUBT_RANGE);
    find_uncounted_keys(survey, &out->risks);
}
