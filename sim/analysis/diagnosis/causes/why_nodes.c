/* why_nodes.c -- This file finds the causes in processes, clocks, replication and membership (findings.h). */
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/base/text/count.h"

#include "sim/base/text/duration.h"
#include "sim/base/text/redact.h"

#define CLOCK_TOLERANCE_MS 1000

/* --- processes --- */

typedef enum Downtime {
    DOWN_NOT,
    DOWN_CRASHED,
    DOWN_POWER,
    DOWN_ERROR,
    DOWN_UNREADABLE_RDB,
    DOWN_FROZEN,
    DOWN_STARTING,
    DOWN_COUNT
} Downtime;

static Downtime downtime_of(const Survey *survey, HostId host)
{
    const HostDetails *details = &survey->input->details[host];
    ProcessStatus status = input_host(survey->input, host)->status;
    if (status == PROCESS_IS_FROZEN) return DOWN_FROZEN;
    if (details->is_starting) return DOWN_STARTING;
    if (status == PROCESS_RUNNING) return DOWN_NOT;
    if (details->has_no_power) return DOWN_POWER;
    if (details->unreadable_rdb > 0) return DOWN_UNREADABLE_RDB;
    return details->ended_badly ? DOWN_ERROR : DOWN_CRASHED;
}

/* Appends the RDB versions that have made these hosts exit, as in " of RDB version 12 or 13". */
static void append_rdb_versions(const DiagnosisInput *input, const Hosts *hosts, Text *out)
{
    bool is_named[UINT8_MAX + 1] = {true}; /* 0 is no version */
    const char *separator = " of RDB version";
    for (uint32_t i = 0; i < hosts->count; i++) {
        uint8_t version = input->details[hosts->items[i]].unreadable_rdb;
        if (is_named[version]) continue;
        is_named[version] = true;
        text_append(out, "%s %u", separator, version);
        separator = " or";
    }
}

static void add_downtime(Findings *findings, Downtime downtime, const Hosts *hosts,
                         bool is_decisive)
{
    static const struct {
        CauseKind kind;
        const char *one, *many;
    } rows[DOWN_COUNT] = {
        [DOWN_CRASHED] = {CAUSE_CRASHED, "is down: its process is not running",
                          "are down: their processes are not running"},
        [DOWN_POWER] = {CAUSE_CRASHED, "is down: its machine has lost power",
                        "are down: their machines have lost power"},
        [DOWN_ERROR] = {CAUSE_CRASHED, "is down: its process has exited with an error",
                        "are down: their processes have exited with errors"},
        [DOWN_UNREADABLE_RDB] = {CAUSE_CRASHED, "is down: its server cannot read its data file",
                                 "are down: their servers cannot read their data files"},
        [DOWN_FROZEN] = {CAUSE_FROZEN, "is frozen: it accepts connections, but answers nothing",
                         "are frozen: they accept connections, but answer nothing"},
        [DOWN_STARTING] = {CAUSE_STARTING, "is starting", "are starting"},
    };
    unsigned weight = (downtime == DOWN_STARTING ? PASSES : LASTS) | (is_decisive ? DECISIVE : 0);
    Cause *cause = findings_add(findings, rows[downtime].kind, weight, NULL, "%s %s",
                                words_hosts(findings->survey, hosts).chars,
                                VERB(hosts, rows[downtime].one, rows[downtime].many));
    append_rdb_versions(findings->survey->input, hosts, &cause->text);
    text_append(&cause->text, ".");
    for (uint32_t i = 0; i < hosts->count; i++) array_push(NULL, &cause->hosts, hosts->items[i]);
}

void find_downtimes(Findings *findings, const uint64_t *hosts, const uint64_t *needed)
{
    const Survey *survey = findings->survey;
    for (uint32_t downtime = DOWN_CRASHED; downtime < DOWN_COUNT; downtime++) {
        Hosts down = {0};
        bool is_decisive = false;
        for (uint32_t host = 0; host < survey->input->state.hosts.count; host++) {
            if (!bitset_has(hosts, host) || downtime_of(survey, (HostId)host) != downtime) continue;
            array_push(NULL, &down, (HostId)host);
            is_decisive |= bitset_has(needed, host);
            /* The forecast counts a machine that is still booting as down, so a predicted outage is uncertain. */
            findings->is_uncertain |=
                survey->input->details[host].starts_in > 0 && !survey->majority_serves;
        }
        if (down.count > 0) add_downtime(findings, (Downtime)downtime, &down, is_decisive);
        array_deinit(NULL, &down);
    }
}

static void find_processes(Findings *findings)
{
    const Survey *survey = findings->survey;
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0}, needed[BITSET_WORDS_HOSTS] = {0};
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (member->is_replaced) continue;
        bitset_add(hosts, member->host);
        if (member->owned > 0 || survey->voters.count == 0 || survey->witness == NODE_NONE ||
            bitset_has(findings->involved, node))
            bitset_add(needed, member->host);
    }
    if (survey->input->lists) find_silent_nodes(findings, needed);
    else find_downtimes(findings, hosts, needed);
}

static void find_machine(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const HostState *state = survey_state(survey, node);
    uint32_t off_ms = (uint32_t)(state->clock_ms < 0 ? -state->clock_ms : state->clock_ms);
    if (off_ms >= CLOCK_TOLERANCE_MS) {
        findings_add(findings, CAUSE_WRONG_CLOCK, LASTS | findings_weight(findings, NODES(node)),
                     NODES(node),
                     "The clock of %s is %s %s. A node measures all timeouts by its clock.",
                     NAME(survey, node), duration_text(off_ms * SIM_MS, DURATION_ELAPSED).chars,
                     state->clock_ms < 0 ? "behind" : "ahead");
    }
    if (state->slow_permille >= 2000) {
        findings_add(findings, CAUSE_SLOW_NODE, LASTS, NODES(node),
                     "%s runs %u times slower than normal.", NAME(survey, node),
                     state->slow_permille / 1000);
    }
    if (state->disk_factor > 0) {
        findings_add(findings, CAUSE_SLOW_DISK, LASTS, NODES(node),
                     "The disk of %s is %u times slower than normal. A node answers nothing while "
                     "it waits for its disk.",
                     NAME(survey, node), state->disk_factor);
    }
}

/* --- replication --- */

void findings_add_sub_replica(Findings *findings, NodeId replica)
{
    const Survey *survey = findings->survey;
    NodeId primary = survey->nodes[replica].primary;
    findings_add(findings, CAUSE_REPLICA_DISCONNECTED, LASTS, NODES(replica, primary),
                 "%s replicates %s, which is a replica itself. It cannot take over any slots.",
                 NAME(survey, replica), NAME(survey, primary));
}

/* Returns whether the node will keep replicating another replica. Only a change of roles or slots makes it leave such a
 * chain (protocol.md §6.10), so it stays once its table is up to date. */
static bool stays_sub_replica(const Survey *survey, NodeId replica)
{
    NodeId middle = survey->nodes[replica].primary, top = survey->nodes[middle].primary;
    if (top == NODE_NONE || survey->nodes[middle].is_replaced) return false;
    if (survey_belief(survey, replica, middle)->primary != top) return false;
    for (EACH_NODE(node, &survey->voters)) {
        if (survey_belief(survey, replica, node)->slots != survey->nodes[node].slots) return false;
    }
    return true;
}

static void add_syncing(Findings *findings, NodeId replica, NodeId primary)
{
    const Survey *survey = findings->survey;
    uint32_t keys = survey_details(survey, replica)->unique_keys;
    Cause *cause = findings_add(findings, CAUSE_REPLICA_SYNCING, PASSES, NODES(replica, primary),
                                "%s is synchronizing with its primary %s%s.", NAME(survey, replica),
                                NAME(survey, primary), keys > 0 ? ", which restarted empty" : "");
    if (keys == 0) return;
    text_append(&cause->text, " That erases the %s key%s on %s, unless %s takes over first.",
                count_text(keys).chars, keys == 1 ? "" : "s", NAME(survey, replica),
                NAME(survey, replica));
    findings->loses_keys = true;
}

static void find_sync(Findings *findings, NodeId replica)
{
    const Survey *survey = findings->survey;
    NodeId primary = survey->nodes[replica].primary;
    const Nodes *pair = NODES(replica, primary);
    unsigned weight = LASTS | findings_weight(findings, NODES(replica));
    const ServerCondition *own = &survey_details(survey, replica)->server;
    if (own->masterauth == password_hash(slice_of(PASSWORD_LINK_DOWN))) {
        findings_add(
            findings, CAUSE_REPLICA_DISCONNECTED, weight, pair,
            "%s has no link to its primary %s, as on the real cluster, whose log gives the reason.",
            NAME(survey, replica), NAME(survey, primary));
    } else if (survey->nodes[primary].has_process &&
               own->masterauth != survey_details(survey, primary)->server.password) {
        bool is_linked = survey_state(survey, replica)->repl == REPL_CONNECTED;
        findings_add(findings, CAUSE_WRONG_MASTERAUTH, is_linked ? LASTS : weight, pair,
                     "%s %s: its `masterauth` is not the password of %s.", NAME(survey, replica),
                     is_linked ? "could not reconnect" : "cannot replicate", NAME(survey, primary));
    }
    if (!survey->input->lists && stays_sub_replica(survey, replica))
        findings_add_sub_replica(findings, replica);
    SyncProblem problem = survey_sync_problem(survey, replica, primary);
    switch (problem) {
    case SYNC_PRIMARY_DOWN:
    case SYNC_PASSWORD: break;
    case SYNC_WORKS:
        if (survey_state(survey, replica)->repl != REPL_CONNECTED)
            add_syncing(findings, replica, primary);
        else if (survey_state(survey, replica)->observed.condition & CONDITION_LINK_STALLED)
            findings_add(findings, CAUSE_REPLICA_SYNCING, PASSES, pair,
                         "The replication link between %s and its primary %s is stalled until TCP "
                         "retransmits what a network fault has dropped. TCP doubles its delay "
                         "after each failed attempt, so this can last as long as the fault did.",
                         NAME(survey, replica), NAME(survey, primary));
        break;
    case SYNC_NO_PATH:
    case SYNC_DISK:
    case SYNC_OLD_ADDRESS:
        if (survey->nodes[replica].side != survey->nodes[primary].side) break;
        findings_add(findings, CAUSE_REPLICA_DISCONNECTED, weight, pair,
                     problem == SYNC_OLD_ADDRESS
                         ? "%s still tries to replicate from the old address of its primary %s."
                         : "%s cannot replicate from its primary %s, so its data is getting older.",
                     NAME(survey, replica), NAME(survey, primary));
        break;
    case SYNC_VERSION:
        findings_add(findings, CAUSE_INCOMPATIBLE_REPLICA, weight, pair,
                     "%s cannot replicate: its version cannot read the data format of %s.",
                     NAME(survey, replica), NAME(survey, primary));
        break;
    }
}

static void find_replicating_primary(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    NodeId source = survey_state(survey, node)->repl_primary;
    if (survey->input->lists || source == NODE_NONE || survey->nodes[node].slots != SLOTS_EMPTY)
        return;
    findings_add(
        findings, CAUSE_REPLICA_DISCONNECTED, LASTS, NODES(node, source),
        "%s replicates %s, but announces itself as a primary. It cannot take over any slots.",
        NAME(survey, node), NAME(survey, source));
}

/* Returns whether the primary may have taken over from a node that is now down or cut off. A node with epoch 0 does not
 * count: it is most likely new, and has never had slots. */
static bool may_have_replaced_any(const Survey *survey, NodeId primary)
{
    for (EACH_NODE(node, &survey->members)) {
        bool is_new =
            survey->nodes[node].epoch == 0 && survey_state(survey, primary)->auth_epoch == 0;
        if (!is_new && survey_may_have_replaced(survey, primary, node)) return true;
    }
    return false;
}

static void find_lost_replica(Findings *findings, NodeId primary)
{
    const Survey *survey = findings->survey;
    Nodes named = {0};
    uint32_t left = 0;
    array_push(NULL, &named, primary);
    for (EACH_REPLICA(replica, survey, primary)) {
        if (survey_is_on_main_side(survey, replica)) left++;
        else array_push(NULL, &named, replica);
    }
    Nodes lost = {.items = named.items + 1, .count = named.count - 1};
    if (lost.count > 0) {
        findings_add(findings, CAUSE_LOST_REPLICA, LASTS, &named, "%s has lost its %s %s.%s",
                     NAME(survey, primary), VERB(&lost, "replica", "replicas"), LIST(survey, &lost),
                     left == 0 ? " If it crashes now, no node can take over." : "");
    } else if (left == 0 && may_have_replaced_any(survey, primary)) {
        findings_add(findings, CAUSE_LOST_REPLICA, LASTS, &named,
                     "%s has no replica. If it crashes now, no node can take over.",
                     NAME(survey, primary));
    }
    array_deinit(NULL, &named);
}

/* --- membership --- */

static void find_handshakes(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const HostState *state = survey_state(survey, node);
    for (EACH_ITEM(HandshakeState, handshake, &state->handshakes)) {
        if (survey_handshake_partner(survey, node, handshake) != NODE_NONE) continue;
        if (survey->input->lists && find_returning_handshake(findings, node, handshake)) continue;
        HostId host = survey_route(survey, survey->nodes[node].host, handshake->addr, PORT_BUS);
        const AddrState *addr = &survey->input->state.addrs.items[handshake->addr];
        Cause *cause = findings_add(
            findings, CAUSE_STUCK_HANDSHAKE, PASSES, NODES(node),
            "%s %s its handshake with %s. It gives up after the node timeout.", NAME(survey, node),
            survey->input->lists ? "has not completed" : "gets no answer to",
            host == HOST_NONE ? addr_text(addr).chars : words_host(survey, host).chars);
        if (host != HOST_NONE) array_push(NULL, &cause->hosts, host);
    }
}

static void find_forgotten(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    bool is_forgotten = false;
    for (EACH_NODE(other, &survey->members)) {
        if (other == node || !survey->nodes[other].runs || !survey->nodes[other].has_process)
            continue;
        if (survey_belief(survey, other, node)->known) return;
        is_forgotten |= survey_belief(survey, node, other)->known &&
                        !matrix_has(&survey->links, other, node) &&
                        matrix_has(&survey->links, node, other);
    }
    if (!is_forgotten) return;
    unsigned weight =
        survey->nodes[node].owned > 0 ? DECISIVE : findings_weight(findings, NODES(node));
    findings_add(findings, CAUSE_FORGOTTEN, LASTS | weight, NODES(node),
                 "The other nodes have forgotten %s, but it still runs and lists them.",
                 NAME(survey, node));
}

void findings_add_outsiders(Findings *findings)
{
    const Survey *survey = findings->survey;
    const Nodes *outside = &survey->outsiders;
    if (outside->count == 0 || survey->witness == NODE_NONE) return;
    findings_add(findings, CAUSE_NOT_MET, LASTS | (survey->assigned < SLOT_COUNT ? DECISIVE : 0),
                 outside, "%s %s not met %s. Nodes form a cluster only after `CLUSTER MEET`.",
                 LIST(survey, outside), VERB(outside, "has", "have"),
                 NAME(survey, survey->witness));
}

static void add_absent(Findings *findings, NodeId node)
{
    const Survey *survey = findings->survey;
    const Member *member = &survey->nodes[node];
    unsigned weight =
        LASTS | findings_weight(findings, NODES(node)) | (member->owned > 0 ? DECISIVE : 0);
    Cause *cause = findings_add(findings, CAUSE_ABSENT_NODE, weight, NULL,
                                "The `nodes.conf` of %s lists %s, which no host of this run has.",
                                words_host(survey, member->host).chars, NAME(survey, node));
    array_push(NULL, &cause->hosts, member->host);
}

void find_node_causes(Findings *findings)
{
    const Survey *survey = findings->survey;
    find_processes(findings);
    if (!survey->input->lists && survey->assigned < SLOT_COUNT) findings_add_outsiders(findings);
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (survey->input->state.nodes.items[node].origin == NODE_ABSENT) {
            add_absent(findings, node);
        } else if (member->is_replaced) {
            findings_add(findings, CAUSE_NEW_IDENTITY,
                         LASTS | findings_weight(findings, NODES(node)) |
                             (member->owned > 0 ? DECISIVE : 0),
                         NODES(node),
                         "%s has a new node ID, as after the loss of its `nodes.conf`. The others "
                         "still list the old one.",
                         NAME(survey, node));
        }
        if (!member->runs || !member->has_process) continue;
        find_machine(findings, node);
        find_handshakes(findings, node);
        find_forgotten(findings, node);
        if (member->primary != NODE_NONE) find_sync(findings, node);
        if (member->is_primary) find_replicating_primary(findings, node);
    }
    for (EACH_NODE(node, &survey->outsiders)) find_handshakes(findings, node);
    for (EACH_NODE(node, &survey->voters)) {
        if (!survey->nodes[node].is_lost) find_lost_replica(findings, node);
    }
}
