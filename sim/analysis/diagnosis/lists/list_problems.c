/* list_problems.c -- This file reports the errors in pasted text that its node lists do not explain. */
#include "sim/analysis/diagnosis/lists/list_problems.h"

#include "sim/twin/address.h"

#include <string.h>

#define PLACES_SHOWN 3

NodeId list_problems_node(const Lists *lists, const TwinProblem *problem)
{
    const Twin *twin = lists->twin;
    uint32_t found = problem->id[0] ? twin_find(twin, problem->id) : TWIN_NO_NODE;
    if (problem->place.view != TWIN_NO_VIEW) found = twin->views.items[problem->place.view].node;
    for (NodeId node = 0; found == TWIN_NO_NODE && node < lists->node_count; node++) {
        if (twin_node_is_at(&twin->nodes.items[node], problem->address.chars)) found = node;
    }
    return found == TWIN_NO_NODE ? NODE_NONE : (NodeId)found;
}

bool list_problems_has(const Lists *lists, TwinProblemKind kind, NodeId node)
{
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (problem->kind == kind && problem->end_line == 0 &&
            list_problems_node(lists, problem) == node)
            return true;
    }
    return false;
}

/* --- whether the node lists explain a problem --- */

/* Valkey also replies NOREPLICAS to SETSLOT, which is the only source of it if no node has min-replicas-to-write. */
static TwinProblemKind kind_of(const Lists *lists, const TwinProblem *problem)
{
    if (problem->kind != PROBLEM_NOREPLICAS || !lists ||
        lists->twin->release.product != PRODUCT_VALKEY ||
        !twin_has_directive(lists->twin, "min-replicas-to-write"))
        return problem->kind;
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists->input.details[node].config.min_replicas_to_write > 0) return problem->kind;
    }
    return PROBLEM_SETSLOT_UNACKNOWLEDGED;
}

/* Returns the kind of cause that an error or log line in the pasted text proves without further evidence. */
static CauseKind cause_of(TwinProblemKind kind)
{
    static const struct {
        TwinProblemKind problem;
        CauseKind cause;
    } rows[] = {{PROBLEM_ALONE, CAUSE_NOT_MET},
                {PROBLEM_SLOTS_UNASSIGNED, CAUSE_UNCOVERED_SLOTS},
                {PROBLEM_SLOTS_FAILING, CAUSE_UNREACHABLE},
                {PROBLEM_NODE_FAILED, CAUSE_UNREACHABLE},
                {PROBLEM_FLAGGED, CAUSE_UNREACHABLE},
                {PROBLEM_PARTIAL_LIST, CAUSE_UNKNOWN},
                {PROBLEM_UNKNOWN_PRIMARY, CAUSE_UNREACHABLE},
                {PROBLEM_MEMORY_FULL, CAUSE_MEMORY_FULL},
                {PROBLEM_PAUSED, CAUSE_WRITES_PAUSED},
                {PROBLEM_REPLICA_PAUSED, CAUSE_WRITES_PAUSED},
                {PROBLEM_OOM, CAUSE_MEMORY_FULL},
                {PROBLEM_TARGET_FULL, CAUSE_MEMORY_FULL},
                {PROBLEM_AOF_FAILED, CAUSE_DISK_FULL},
                {PROBLEM_SAVE_FAILED, CAUSE_DISK_FULL},
                {PROBLEM_MISCONF, CAUSE_DISK_FULL},
                {PROBLEM_MINORITY, CAUSE_MINORITY_SIDE},
                {PROBLEM_STALE_REPLICA, CAUSE_STALE_REPLICA},
                {PROBLEM_MASTERAUTH, CAUSE_WRONG_MASTERAUTH},
                {PROBLEM_LINK_DOWN, CAUSE_REPLICA_DISCONNECTED},
                {PROBLEM_NO_CLUSTER_MODE, CAUSE_NO_CLUSTER_MODE},
                {PROBLEM_OPEN_SLOTS, CAUSE_OPEN_SLOT},
                {PROBLEM_NOREPLICAS, CAUSE_MIN_REPLICAS},
                {PROBLEM_ATOMIC_MIGRATION, CAUSE_ATOMIC_MIGRATION},
                {PROBLEM_JOB_FAILED, CAUSE_OPERATION_FAILED},
                {PROBLEM_RESHARD, CAUSE_UNKNOWN},
                {PROBLEM_BUSY, CAUSE_BUSY}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].problem == kind) return rows[i].cause;
    }
    return twin_problem_ends_operation(kind) ? CAUSE_OPERATION_FAILED : CAUSE_REPORTED_ERROR;
}

static bool has_node_in_state_fail(const Lists *lists)
{
    for (NodeId node = 0; node < lists->node_count; node++) {
        if (lists_runs(lists, node) && input_host(&lists->input, node)->state != STATE_OK)
            return true;
    }
    return false;
}

/* Returns whether the address with this error gave a node list later in the file, as in a retry after NOAUTH. */
static bool has_later_list(const Lists *lists, const TwinProblem *problem)
{
    for (EACH_LIST(list, lists)) {
        const TwinView *view = list->view;
        if (view->file == problem->place.file && view->line > problem->place.first &&
            problem->address.chars[0] &&
            strcmp(twin_endpoint(slice_of(view->address)).chars, problem->address.chars) == 0)
            return true;
    }
    return false;
}

/* Returns whether an address that is in no node list is certainly not a second address of a running node. That holds if
 * every running node has printed its own list, or if the nodes were queried at the IPs that the lists show. */
static bool is_foreign_address(const Lists *lists, const char *address)
{
    TwinNode asked = {0};
    bool has_all = true, is_direct = false;
    if (!list_has_links(&lists->items.items[0]) || !twin_view_address(address, &asked))
        return false;
    for (NodeId node = 0; node < lists->node_count; node++) {
        const NodeList *own = lists->nodes[node].own;
        has_all &= !lists_runs(lists, node) || (own && !own->is_anonymous);
        is_direct |= own && twin_node_is_at(&lists->twin->nodes.items[node], own->view->address) &&
                     ip_is_loopback(lists->twin->nodes.items[node].ip) == ip_is_loopback(asked.ip);
    }
    IpKind kind = twin_ip_kind(&asked);
    return has_all || (is_direct && (kind == IP_V4 || kind == IP_V6));
}

/* Returns whether the problem is a failed connection to a node that is in no node list any more, as when an operator
 * queries the same addresses again after CLUSTER FORGET. */
static bool is_about_removed_node(const Lists *lists, const TwinProblem *problem)
{
    return problem->kind == PROBLEM_NO_CONNECTION && problem->is_probe &&
           list_problems_node(lists, problem) == NODE_NONE &&
           is_foreign_address(lists, problem->address.chars);
}

static bool is_silence_explained(const Lists *lists, const TwinProblem *problem, NodeId node)
{
    const Diagnosis *diagnosis = &lists->out->diagnosis;
    if (node != NODE_NONE) return !lists_runs(lists, node) || lists->nodes[node].is_at_prompt;
    if (is_about_removed_node(lists, problem)) return true;
    return !problem->address.chars[0] && diagnosis->impact != IMPACT_NONE &&
           diagnosis_has(diagnosis, CAUSE_UNREACHABLE);
}

/* A cause that the node lists show accounts for an error, whichever node the error names. */
static const struct {
    TwinProblemKind problem;
    CauseKind cause;
} EXPLANATIONS[] = {{PROBLEM_LOOPBACK, CAUSE_WRONG_ADDRESS},
                    {PROBLEM_LOOPBACK, CAUSE_OLD_OWN_ADDRESS},
                    {PROBLEM_LOOPBACK, CAUSE_MIXED_RELEASES},
                    {PROBLEM_UNREAD_ADDRESS, CAUSE_MIXED_RELEASES},
                    {PROBLEM_UNKNOWN_PRIMARY, CAUSE_UNREACHABLE},
                    {PROBLEM_NOT_EMPTY, CAUSE_SEPARATE_CLUSTERS},
                    {PROBLEM_NOT_EMPTY, CAUSE_FORGOTTEN},
                    {PROBLEM_OPEN_SLOTS, CAUSE_IMPORT_BLOCKED},
                    {PROBLEM_OPEN_SLOTS, CAUSE_REPLICA_OPEN_SLOT},
                    {PROBLEM_SETSLOT_UNACKNOWLEDGED, CAUSE_MIN_REPLICAS}};

static bool is_explained(const Lists *lists, const TwinProblem *problem)
{
    const Diagnosis *diagnosis = &lists->out->diagnosis;
    TwinProblemKind kind = kind_of(lists, problem);
    NodeId node = list_problems_node(lists, problem);
    bool has_fault = !diagnosis_is_healthy(diagnosis);
    if (problem->pod.name[0] && lists_pod_is_unrelated(lists, &problem->pod)) return true;
    if (kind == PROBLEM_NO_CONNECTION) return is_silence_explained(lists, problem, node);
    if (kind == PROBLEM_PARTIAL_LIST) return true;
    if (kind == PROBLEM_FLAGGED && node != NODE_NONE)
        return (lists_flags(lists, node) & (FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR)) != 0;
    if (kind == PROBLEM_ACCESS) return has_later_list(lists, problem);
    if (kind == PROBLEM_STATE_FAIL || kind == PROBLEM_WENT_DOWN || kind == PROBLEM_CLUSTERDOWN ||
        kind == PROBLEM_BUS_SILENT)
        return has_fault && has_node_in_state_fail(lists);
    if (kind == PROBLEM_SLOTS_UNASSIGNED || kind == PROBLEM_SLOTS_FAILING ||
        kind == PROBLEM_NOT_COVERED || kind == PROBLEM_ALONE)
        return has_fault &&
               (has_node_in_state_fail(lists) || diagnosis_has(diagnosis, CAUSE_UNCOVERED_SLOTS) ||
                (diagnosis->impact != IMPACT_NONE && diagnosis_has(diagnosis, CAUSE_UNREACHABLE)) ||
                (node != NODE_NONE && lists->nodes[node].own));
    /* Any fault found explains a known replica's broken link; an unknown one's needs a node or link that is down. */
    if (kind == PROBLEM_LINK_DOWN)
        return node != NODE_NONE ? has_fault
                                 : diagnosis_has(diagnosis, CAUSE_UNREACHABLE) ||
                                       diagnosis_has(diagnosis, CAUSE_REPLICA_DISCONNECTED);
    if (kind == PROBLEM_DISAGREEMENT) return lists->out->disagreements.count > 0 && has_fault;
    if (kind == PROBLEM_RESHARD)
        return lists_count_hidden_keys(lists) || diagnosis->needs_repair ||
               diagnosis_has(diagnosis, CAUSE_ATOMIC_MIGRATION);
    for (size_t i = 0; i < ARRAY_LENGTH(EXPLANATIONS); i++) {
        if (EXPLANATIONS[i].problem == kind && diagnosis_has(diagnosis, EXPLANATIONS[i].cause))
            return true;
    }
    return diagnosis_find_about(diagnosis, cause_of(kind), node) != NULL;
}

/* --- causes and remarks --- */

/* Appends where the input shows an error, as in "line 3 of a.txt (10.0.0.1:6379)". */
static void append_place(const Twin *twin, const TwinProblem *problem, Text *out)
{
    if (problem->place.view != TWIN_NO_VIEW) text_append(out, "the output from ");
    lists_append_line(twin, problem->place.file, problem->place.first, out);
    if (problem->id[0]) text_append(out, " (node %.8s)", problem->id);
    else if (problem->address.chars[0]) text_append(out, " (%s)", problem->address.chars);
}

/* Builds a cause from the pasted errors of this kind that `lists` (may be NULL) does not explain; no text if none. */
static Cause describe_kind(const Twin *twin, const Lists *lists, TwinProblemKind kind)
{
    Cause cause = {.kind = cause_of(kind)};
    uint64_t named[BITSET_WORDS(TWIN_NODES_MAX)] = {0};
    uint32_t count = 0;
    for (EACH_PROBLEM(problem, twin)) {
        if (kind_of(lists, problem) != kind || problem->end_line != 0 ||
            (lists && is_explained(lists, problem)))
            continue;
        NodeId node = lists ? list_problems_node(lists, problem) : NODE_NONE;
        if (node != NODE_NONE && !bitset_has(named, node)) {
            bitset_add(named, node);
            array_push(NULL, &cause.hosts, node);
        }
        if (++count > PLACES_SHOWN) continue;
        if (count == 1) text_append(&cause.text, "%s", twin_problem_meaning(kind));
        text_append(&cause.text, count == 1 ? " See " : ", ");
        append_place(twin, problem, &cause.text);
    }
    if (count > PLACES_SHOWN) text_append(&cause.text, " and %u more", count - PLACES_SHOWN);
    if (count > 0) text_append(&cause.text, ".");
    return cause;
}

static bool has_failed_operation(const Twin *twin)
{
    for (EACH_PROBLEM(problem, twin)) {
        if (twin_problem_ends_operation(problem->kind) && problem->end_line == 0) return true;
    }
    return false;
}

/* Adds causes for the errors in the pasted text that the diagnosis does not explain. They are collected first and added
 * together, so that one new cause cannot count as explaining another error. */
static void add_causes(ListDiagnosis *out, const Twin *twin, const Lists *lists)
{
    Cause causes[PROBLEM_KIND_COUNT] = {0};
    uint32_t count = 0;
    for (TwinProblemKind kind = 0; kind < PROBLEM_KIND_COUNT; kind++) {
        if (kind == PROBLEM_RESHARD && has_failed_operation(twin)) continue;
        Cause cause = describe_kind(twin, lists, kind);
        if (cause.text.size == 0) continue;
        if (lists && kind == PROBLEM_JOB_FAILED) { /* a server lists it long after it has ended */
            array_push(NULL, &out->risks, (Remark){"failed-migration", cause.text});
            array_deinit(NULL, &cause.hosts);
        } else if (lists && (kind == PROBLEM_MOVED || kind == PROBLEM_CROSSSLOT)) {
            array_push(NULL, &out->limits, (Remark){"client-error", cause.text});
            array_deinit(NULL, &cause.hosts);
        } else {
            causes[count++] = cause;
        }
    }
    for (uint32_t i = 0; i < count; i++) array_push(NULL, &out->diagnosis.causes, causes[i]);
}

static void note_ended_problems(ListDiagnosis *out, const Twin *twin)
{
    bool is_noted[PROBLEM_KIND_COUNT] = {false};
    for (EACH_PROBLEM(problem, twin)) {
        if (problem->span == 0 || problem->end_line == 0 || is_noted[problem->kind]) continue;
        is_noted[problem->kind] = true;
        Text *text =
            remarks_add(&out->limits, "history", "%s See ", twin_problem_meaning(problem->kind));
        append_place(twin, problem, text);
        text_append(text, ". This is taken to have ended at ");
        lists_append_line(twin, problem->end_file, problem->end_line, text);
        text_append(text, ".");
    }
}

static void note_removed_nodes(const Lists *lists)
{
    for (EACH_PROBLEM(problem, lists->twin)) {
        if (!is_about_removed_node(lists, problem)) continue;
        Text *text = remarks_add(&lists->out->limits, "unlisted-address",
                                 "An address that does not answer is in no list, so it is taken to "
                                 "be that of a removed node. See ");
        append_place(lists->twin, problem, text);
        text_append(text, ".");
    }
}

static void note_error_counters(ListDiagnosis *out, const Twin *twin)
{
    static const char *const counters[] = {"errorstat_CLUSTERDOWN", "errorstat_OOM",
                                           "errorstat_MISCONF", "errorstat_NOREPLICAS"};
    Text found = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(counters); i++) {
        Slice value;
        uint32_t view = 0;
        while (view < twin->views.count &&
               !twin_view_field(&twin->views.items[view], counters[i], &value))
            view++;
        if (view < twin->views.count)
            text_append(&found, "%s`%s`", found.size > 0 ? ", " : "", counters[i]);
    }
    if (found.size > 0)
        remarks_add(&out->limits, "history",
                    "`INFO` counts refused requests (%s), but not when they occurred. A counter "
                    "shows a present fault only if it still grows.",
                    text_chars(&found));
    text_deinit(&found);
}

/* --- verdicts --- */

static void conclude(ListDiagnosis *out, Impact impact, const char *clients)
{
    Diagnosis *diagnosis = &out->diagnosis;
    diagnosis->impact = impact;
    diagnosis->outlook = OUTLOOK_UNKNOWN;
    text_clear(&diagnosis->clients);
    text_append(&diagnosis->clients, "%s", clients);
    text_clear(&diagnosis->forecast);
    text_append(&diagnosis->forecast, "The input does not show that.");
}

static void conclude_unknown(ListDiagnosis *out, const char *clients)
{
    out->is_unknown = true;
    conclude(out, IMPACT_DEGRADED, clients);
}

void list_problems_review(const Lists *lists)
{
    ListDiagnosis *out = lists->out;
    note_ended_problems(out, lists->twin);
    note_removed_nodes(lists);
    note_error_counters(out, lists->twin);
    uint32_t first = out->diagnosis.causes.count;
    bool has_fault = !diagnosis_is_healthy(&out->diagnosis), concerns_requests = false;
    add_causes(out, lists->twin, lists);
    if (out->diagnosis.causes.count == first) return;
    for (uint32_t i = first; i < out->diagnosis.causes.count; i++) {
        CauseKind kind = out->diagnosis.causes.items[i].kind;
        concerns_requests |= kind != CAUSE_OPERATION_FAILED && kind != CAUSE_UNKNOWN;
    }
    if (!concerns_requests && has_fault) return;
    if (!concerns_requests && lists_count_hidden_keys(lists))
        conclude(out, IMPACT_NONE, "Every slot has a primary that answers, and no key is hidden.");
    else if (!concerns_requests)
        conclude_unknown(out, "The node lists show no fault, but they cannot show whether the "
                              "operation has left keys that clients do not see.");
    else if (out->diagnosis.impact == IMPACT_NONE)
        conclude_unknown(out, "The input does not show whether requests succeed: it has errors "
                              "that its node lists do not explain.");
    else if (out->diagnosis.impact == IMPACT_DEGRADED)
        text_append(
            &out->diagnosis.clients,
            " More may fail, because the input has errors that its node lists do not explain.");
}

static bool reports_state_ok(const Twin *twin)
{
    for (uint32_t i = 0; i < twin->views.count; i++) {
        Slice value;
        if (twin_view_field(&twin->views.items[i], "cluster_state", &value) &&
            slice_is(value, "ok"))
            return true;
    }
    return false;
}

/* Judges the impact only by INFO and CLUSTER INFO, which describe the present. An error message can be of any age. */
void list_problems_diagnose(ListDiagnosis *out, const Twin *twin)
{
    bool is_ok = reports_state_ok(twin);
    note_ended_problems(out, twin);
    note_error_counters(out, twin);
    add_causes(out, twin, NULL);
    if (out->diagnosis.causes.count == 0) {
        Cause cause = {.kind = CAUSE_UNKNOWN};
        text_append(&cause.text,
                    "The input shows no present fault, but it has no node list. Failed replicas, "
                    "open slots and wrong addresses show only there.");
        array_push(NULL, &out->diagnosis.causes, cause);
    }
    if (twin_has_problem(twin, PROBLEM_STATE_FAIL))
        conclude(out, is_ok ? IMPACT_DEGRADED : IMPACT_DOWN,
                 "Requests to a node in `cluster_state:fail` fail (`CLUSTERDOWN`). Other nodes may "
                 "be in another state.");
    else if (twin_has_problem(twin, PROBLEM_SLOTS_FAILING) ||
             twin_has_problem(twin, PROBLEM_SLOTS_UNASSIGNED))
        conclude(out, IMPACT_DEGRADED, "Requests for slots without a working primary fail.");
    else if (twin_has_problem(twin, PROBLEM_MEMORY_FULL) ||
             twin_has_problem(twin, PROBLEM_AOF_FAILED))
        conclude(out, IMPACT_DEGRADED, "Writes to at least one node fail.");
    else if (twin_has_problem(twin, PROBLEM_PAUSED))
        conclude(out, IMPACT_DEGRADED, "Writes to at least one node wait.");
    else if (is_ok)
        conclude_unknown(out, "A node reports `cluster_state:ok`. That alone does not show whether "
                              "requests succeed.");
    else conclude_unknown(out, "The input does not show whether requests succeed now.");
}
