/* drill_words.c -- weak places in words for people, on the command line and in the view (drill.h). */
#include "sim/analysis/drill/drill.h"

#include "sim/analysis/drill/drill_during.h"
#include "sim/base/text/scan.h"

#include <string.h>

static const char *name_of(const Drill *drill, uint32_t node)
{
    return node == DRILL_NONE ? "a node" : drill->cluster->nodes.items[node].name;
}

static const char *zone_of(const Drill *drill, uint32_t node)
{
    return node == DRILL_NONE ? "?" : drill->cluster->nodes.items[node].zone;
}

static const char *machine_of(const Drill *drill, uint32_t node)
{
    return node == DRILL_NONE ? "?" : drill->cluster->nodes.items[node].machine;
}

void drill_fault_text(const Drill *drill, const DrillFault *fault, Text *out)
{
    uint32_t first = fault->nodes[0], second = fault->nodes[1];
    if (first == DRILL_NONE) text_append(out, "%s", drill_kind_title(fault->kind));
    else if (fault->kind == DRILL_ZONES) text_append(out, "Zone %s is lost", zone_of(drill, first));
    else if (fault->kind == DRILL_MACHINES)
        text_append(out, "Machine %s is lost", machine_of(drill, first));
    else if (second == DRILL_NONE) text_append(out, "%s crashes", name_of(drill, first));
    else text_append(out, "%s and %s crash at once", name_of(drill, first), name_of(drill, second));
}

void drill_verdict_text(const Drill *drill, Text *out)
{
    uint32_t failed = 0;
    for (uint32_t i = 0; i < drill->faults.count; i++) failed += drill->faults.items[i].failed > 0;
    if (drill->cluster->state == DRILL_DOWN)
        text_append(out, "The cluster is down before any failure, so none was tried.");
    else if (!drill->is_finished) text_append(out, "Incomplete: the drill has not finished.");
    else if (failed > 0 && drill->cluster->is_during) during_failure_text(drill, out);
    else if (failed > 0)
        text_append(out, "The cluster does not survive %u of %u failures.", failed,
                    drill->total.tried);
    else if (drill->verdict == VERDICT_FAILS)
        text_append(out, "Some requests fail before any failure.");
    else if (drill->broken > 0) text_append(out, "Incomplete: some runs have no result.");
    else if (drill->cluster->unknown.count > 0)
        text_append(out, "Incomplete: no run has failed, but it is unknown whether the data %s.",
                    strcmp(drill->cluster->unknown.items[0].id, "fit") == 0 ? "fits"
                                                                            : "is persisted");
    else if (drill->verdict == VERDICT_INCOMPLETE)
        text_append(out, "Incomplete: the scenario has another cluster, which was not tested.");
    else text_append(out, "The cluster survives the failures that were tried.");
    if (drill->cluster->is_release_assumed)
        text_append(out, " This assumes %s; add the output of INFO to be sure.",
                    drill->cluster->releases);
}

static bool is_of_machine(const Drill *drill, const WeakPlace *place)
{
    return drill->faults.items[place->fault].kind == DRILL_MACHINES;
}

/* The main finding of the check before the first failure, which sees only the first seed. */
static const char *main_finding(const Drill *drill)
{
    const DrillCluster *cluster = drill->cluster;
    return cluster->state >= DRILL_DEGRADED && cluster->findings.count > 0
               ? cluster->findings.items[0].text
               : "With some seeds, the scenario ends with slots that are not served.";
}

/* "zone c", "n6 and n7", or what else was played. */
static void append_fault(const Drill *drill, const WeakPlace *place, Text *out)
{
    const DrillFault *fault = &drill->faults.items[place->fault];
    if (fault->kind == DRILL_ZONES) text_append(out, "zone %s", zone_of(drill, fault->nodes[0]));
    else if (fault->kind == DRILL_MACHINES)
        text_append(out, "machine %s", machine_of(drill, fault->nodes[0]));
    else if (fault->nodes[0] == DRILL_NONE) text_append(out, "the cluster");
    else if (fault->nodes[1] == DRILL_NONE) text_append(out, "%s", name_of(drill, fault->nodes[0]));
    else
        text_append(out, "%s and %s", name_of(drill, fault->nodes[0]),
                    name_of(drill, fault->nodes[1]));
}

void place_title(const Drill *drill, const WeakPlace *place, Text *out)
{
    const char *first = name_of(drill, place->nodes[0]), *second = name_of(drill, place->nodes[1]);
    switch (place->kind) {
    case PLACE_UNDISTURBED:
    case PLACE_OUTAGE:
    case PLACE_LOSS:
    case PLACE_LONG:
    case PLACE_LEFT_OPEN: during_title(place, out); break;
    case PLACE_EVICTION: text_append(out, "Keys are evicted"); break;
    case PLACE_CLIENT: text_append(out, "A client does not recover"); break;
    case PLACE_DOWN:
        text_append(out, "%s down before any failure",
                    drill->cluster->state == DRILL_DOWN ? "The cluster is" : "Some slots are");
        break;
    case PLACE_DEGRADED: text_append(out, "The cluster is degraded before any failure"); break;
    case PLACE_EXPECT: text_append(out, "An expectation of the scenario fails"); break;
    case PLACE_REFUSES: text_append(out, "Requests to %s fail after a failure", first); break;
    case PLACE_MACHINE:
        text_append(out, "%s and its replicas are on machine %s", first,
                    machine_of(drill, place->nodes[0]));
        break;
    case PLACE_MAJORITY:
        text_append(out, "%u of %u primaries are %s ",
                    drill_count_voters(drill->cluster, &drill->faults.items[place->fault]),
                    drill_count_voters(drill->cluster, NULL),
                    is_of_machine(drill, place) ? "on" : "in");
        append_fault(drill, place, out);
        break;
    case PLACE_ZONE:
        text_append(out, "%s and its replicas are in zone %s", first,
                    zone_of(drill, place->nodes[0]));
        break;
    case PLACE_ALONE: text_append(out, "%s has no working replica", first); break;
    case PLACE_OPEN: text_append(out, "Slot %u is partly migrated", place->slot); break;
    case PLACE_STUCK: text_append(out, "%s does not take over from %s", second, first); break;
    case PLACE_KEYS: text_append(out, "The replica of %s is missing keys", first); break;
    case PLACE_WRITES: text_append(out, "Acknowledged writes are lost"); break;
    case PLACE_OPERATOR: text_append(out, "The operation fails"); break;
    case PLACE_ADDRESSES: text_append(out, "Nodes with new addresses cannot reconnect"); break;
    case PLACE_ELECTION: text_append(out, "A lost election prolongs the outage"); break;
    case PLACE_OTHER: text_append(out, "The cluster does not recover in time"); break;
    case PLACE_UNSAVED: text_append(out, "The newest keys are not persisted"); break;
    case PLACE_SHARD: text_append(out, "A primary and all its replicas crash"); break;
    case PLACE_HALF: text_append(out, "A majority of the primaries crashes"); break;
    case PLACE_KINDS: break;
    }
}

static void append_loss(const WeakPlace *place, Text *out)
{
    text_append(out, "%u slots have no owner", place->slots);
    if (place->keys > 0) text_append(out, " and %u keys are lost", place->keys);
    text_append(out, ".");
    if (place->refused > 0) text_append(out, " The other nodes then reject requests too.");
}

static void append_effect(const Drill *drill, const WeakPlace *place, Text *out)
{
    const char *first = name_of(drill, place->nodes[0]), *second = name_of(drill, place->nodes[1]);
    switch (place->kind) {
    case PLACE_UNDISTURBED:
    case PLACE_OUTAGE:
    case PLACE_LOSS:
    case PLACE_LONG:
    case PLACE_EVICTION:
    case PLACE_LEFT_OPEN: break;
    case PLACE_DOWN:
    case PLACE_DEGRADED: text_append(out, "%s", main_finding(drill)); break;
    case PLACE_REFUSES:
        drill_fault_text(drill, &drill->faults.items[place->fault], out);
        text_append(out, ", and then %s.", place->words);
        break;
    case PLACE_MACHINE:
        text_append(out, "If machine %s is lost, ", machine_of(drill, place->nodes[0]));
        append_loss(place, out);
        break;
    case PLACE_MAJORITY:
        text_append(out, "If ");
        append_fault(drill, place, out);
        text_append(out,
                    " is lost, the other primaries have no quorum, so no replica is promoted.");
        break;
    case PLACE_ZONE:
        text_append(out, "If zone %s is lost, ", zone_of(drill, place->nodes[0]));
        append_loss(place, out);
        break;
    case PLACE_ALONE:
        text_append(out, "If %s crashes, ", first);
        append_loss(place, out);
        if (place->nodes[1] != DRILL_NONE)
            text_append(out, " Its replica %s is not running.", second);
        break;
    case PLACE_OPEN:
        text_append(out, "Its migration from %s to %s was interrupted. ", first, second);
        if (place->keys > 0)
            text_append(out, "If either crashes, %u keys become unreachable.", place->keys);
        else if (strcmp(place->cause, "open-slot") == 0)
            text_append(out, "If %s crashes, requests for the slot fail.", second);
        else text_append(out, "If %s crashes, %s rejects all requests.", first, second);
        break;
    case PLACE_STUCK:
        text_append(out, "If %s crashes, ", first);
        append_loss(place, out);
        if (place->words[0] != '\0') text_append(out, " Reason: %s.", place->words);
        break;
    case PLACE_KEYS: text_append(out, "When it is promoted, %u keys are lost.", place->keys); break;
    case PLACE_WRITES:
        text_append(out, "Cause: %s. See section 10.5 of the protocol description.", place->words);
        break;
    case PLACE_CLIENT:
    case PLACE_EXPECT:
    case PLACE_OPERATOR: text_append(out, "%s", place->words); break;
    case PLACE_ELECTION:
        text_append(out, "A replica that gets too few votes tries again after four node timeouts.");
        break;
    case PLACE_OTHER: text_append(out, "%s.", place->words); break;
    case PLACE_ADDRESSES:
        text_append(out, "Each nodes.conf has only the old addresses of the other nodes.");
        break;
    case PLACE_UNSAVED:
        text_append(out, "%u keys were written after the last save and are lost.", place->keys);
        break;
    case PLACE_SHARD:
        text_append(out,
                    "No cluster survives this. One more replica per primary makes it less likely.");
        break;
    case PLACE_HALF:
        text_append(
            out, "Without a quorum no replica is promoted. Five primaries tolerate two crashes.");
        break;
    case PLACE_KINDS: break;
    }
}

void place_what(const Drill *drill, const WeakPlace *place, Text *out)
{
    if (drill->cluster->is_during && place->fault != DRILL_NONE) during_what(drill, place, out);
    else append_effect(drill, place, out);
    if (place->kind == PLACE_EVICTION)
        text_append(out, "%u keys are evicted, and %u would be if nothing happened.",
                    place->evicted, place->evicted_anyway);
    if (place->outage > 0 && (place->kind == PLACE_LONG || place->kind == PLACE_REFUSES ||
                              place->kind == PLACE_ELECTION || place->kind == PLACE_OTHER))
        text_append(out, " The outage ends after %.0f s.", place->outage);
}

/* Returns what prevents the harm from a diagnosed cause, an error reply or a kind of loss; "" if that is unknown. */
static const char *prevention_of(const char *cause)
{
    static const char *const rows[][2] = {
        {"oom eviction memory-full",
         "The data does not fit. Raise maxmemory, delete data, or keep more primaries."},
        {"noreplicas min-replicas",
         "Give each primary more replicas than min-replicas-to-write, or lower that setting."},
        {"misconf disk-full",
         "Free disk space, or remove the other cause that the node's log gives."},
        {"wrong-address", "Correct the address that the node announces."},
        {"client-port-closed", "Open the client port in the firewall."},
        {"no-failover", "Set cluster-replica-no-failover to no."},
        {"never-synced stale-replica", "Wait until the replica is in sync."},
        {"awaiting-timeout election-retry split-vote", "Lower the node timeout."},
        {"client", "Make the client refresh its slot map, and give it a timeout."},
        {"lag", "Give the replicas enough bandwidth to keep up with their primaries."},
        {"unsaved no-replica starting",
         "Give each primary a replica, and enable the append-only file."}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        if (scan_is_one_of(slice_of(cause), rows[i][0])) return rows[i][1];
    return "";
}

void place_help(const Drill *drill, const WeakPlace *place, Text *out)
{
    const char *first = name_of(drill, place->nodes[0]), *second = name_of(drill, place->nodes[1]);
    switch (place->kind) {
    case PLACE_UNDISTURBED:
    case PLACE_OUTAGE:
    case PLACE_LOSS:
    case PLACE_LONG:
    case PLACE_EVICTION:
    case PLACE_LEFT_OPEN:
    case PLACE_CLIENT:
    case PLACE_REFUSES:
    case PLACE_STUCK:
    case PLACE_OPERATOR:
    case PLACE_OTHER:
        if (!during_help(drill, place, out)) text_append(out, "%s", prevention_of(place->cause));
        break;
    case PLACE_DOWN:
    case PLACE_DEGRADED:
        text_append(out, "Repair it first. If it recovers by itself, let the scenario wait.");
        break;
    case PLACE_MAJORITY:
        text_append(out, "Spread the primaries over three %s.",
                    is_of_machine(drill, place) ? "machines" : "zones");
        break;
    case PLACE_MACHINE: text_append(out, "Move a replica of %s to another machine.", first); break;
    case PLACE_ZONE: text_append(out, "Move a replica of %s to another zone.", first); break;
    case PLACE_ALONE:
        if (place->nodes[1] != DRILL_NONE) text_append(out, "Forget %s. ", second);
        text_append(out, "Give %s a new replica.", first);
        break;
    case PLACE_OPEN:
        text_append(out, "Complete the migration first, with the commands of the diagnosis.");
        break;
    case PLACE_ELECTION: text_append(out, "Lower the node timeout."); break;
    case PLACE_KEYS: text_append(out, "Wait until the replica is in sync."); break;
    case PLACE_WRITES:
        text_append(out, "Use WAIT against failovers, and appendfsync always against restarts.");
        break;
    case PLACE_ADDRESSES:
        text_append(out, "Introduce the nodes to each other at their new addresses.");
        break;
    case PLACE_UNSAVED:
        text_append(out, "Enable the append-only file, then run CONFIG REWRITE.");
        break;
    case PLACE_EXPECT:
    case PLACE_SHARD:
    case PLACE_HALF:
    case PLACE_KINDS: break;
    }
}

void place_command(const Drill *drill, const WeakPlace *place, Text *out)
{
    static const char *const usual[PLACE_KINDS] = {[PLACE_MAJORITY] = "c:spread_zones()",
                                                   [PLACE_ZONE] = "c:spread_zones()",
                                                   [PLACE_ALONE] = "redis-cli --cluster add-node",
                                                   [PLACE_OPEN] = "slotscope explain",
                                                   [PLACE_OUTAGE] = "slotscope explain",
                                                   [PLACE_LEFT_OPEN] = "slotscope explain",
                                                   [PLACE_WRITES] = "WAIT 1 100",
                                                   [PLACE_ADDRESSES] = "CLUSTER MEET <ip> <port>",
                                                   [PLACE_ELECTION] = "cluster-node-timeout",
                                                   [PLACE_UNSAVED] = "CONFIG SET appendonly yes"};
    if (place->kind == PLACE_MAJORITY && is_of_machine(drill, place))
        text_append(out, "CLUSTER FAILOVER");
    else if (place->kind == PLACE_MACHINE)
        text_append(out, "CLUSTER REPLICATE <%s>", name_of(drill, place->nodes[0]));
    else if (place->kind == PLACE_ALONE && place->nodes[1] != DRILL_NONE)
        text_append(out, "CLUSTER FORGET <%s>", name_of(drill, place->nodes[1]));
    else if (usual[place->kind]) text_append(out, "%s", usual[place->kind]);
}
