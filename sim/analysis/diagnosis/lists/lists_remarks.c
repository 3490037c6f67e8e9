/* lists_remarks.c -- This file says what a diagnosis of pasted node lists assumes, and what they cannot show. */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/base/text/duration.h"

#include <stdarg.h>
#include <string.h>

Text *remarks_add(Remarks *remarks, const char *id, const char *format, ...)
{
    array_push(NULL, remarks, (Remark){.id = id});
    Text *text = &remarks->items[remarks->count - 1].text;
    va_list args;
    va_start(args, format);
    text_vappend(text, format, args);
    va_end(args);
    return text;
}

/* Appends text from the user's input, escaped so that it does not act as markup. */
static void append_literal(Text *out, Slice text)
{
    for (uint32_t i = 0; i < text.size; i++) {
        char character = text.chars[i];
        if (character == '*' || character == '`' || character == '\\') text_append(out, "\\");
        text_append(out, "%c", character == NAME_MARK ? '?' : character);
    }
}

void lists_append_line(const Twin *twin, uint32_t file, uint32_t line, Text *out)
{
    text_append(out, "line %u of ", line);
    append_literal(out, slice_of(text_chars(&twin->files.items[file])));
}

void lists_append_place(const Lists *lists, const TwinView *view, Text *out)
{
    text_append(out, "the list at ");
    lists_append_line(lists->twin, view->file,
                      view->rows.count > 0 ? view->rows.items[0].line : view->line, out);
}

void lists_append_source(const Survey *survey, const NodeList *list, Text *out)
{
    if (list->is_anonymous) lists_append_place(survey->input->lists, list->view, out);
    else text_append(out, "%s", NAME(survey, list->reporter));
}

/* --- the sources --- */

static void note_sources(const Survey *survey, Remarks *limits)
{
    const Lists *lists = survey->input->lists;
    const NodeList *first = &lists->items.items[0];
    Nodes unheard = {0};
    for (EACH_NODE(node, &survey->members)) {
        const NodeList *own = lists->nodes[node].own;
        if (survey->nodes[node].runs && (!own || own->is_anonymous))
            array_push(NULL, &unheard, node);
    }
    if (first->view == &lists->merged) {
        remarks_add(limits, "format",
                    "The input has no epochs or link states, and can omit failed nodes and open "
                    "slots. Its lists are merged, not compared. `CLUSTER NODES` shows more.");
    } else if (!list_has_links(first)) {
        remarks_add(
            limits, "format",
            "A `nodes.conf` shows the table when it was last saved, not whether any node "
            "runs. Nodes without a failure flag are taken to run. `CLUSTER NODES` shows more.");
    }
    if (lists->twin->missing_nodes > 0)
        remarks_add(
            limits, "complete",
            "The input lacks %llu of the nodes that `cluster_known_nodes` counts: lines are "
            "missing, or this format omits nodes. No repair is offered without them.",
            (unsigned long long)lists->twin->missing_nodes);
    if (unheard.count > 0) {
        remarks_add(limits, "missing-lists",
                    "The input has no list of %s; %s taken to agree with the nodes that reach %s. "
                    "Open slots, forgotten nodes and faults between other nodes show only in the "
                    "lists of those nodes.",
                    LIST(survey, &unheard), VERB(&unheard, "it is", "they are"),
                    VERB(&unheard, "it", "them"));
    }
    for (EACH_VIEW(view, lists->twin)) {
        if (view->rows.count == 0 || lists_use(lists, view)) continue;
        if (lists_have_newer(lists, view)) {
            Text *text = remarks_add(limits, "unused", "A later list of the same node replaces ");
            lists_append_place(lists, view, text);
            text_append(text, ".");
            continue;
        }
        Text *text = remarks_add(limits, "unused", "Only %s are read from ",
                                 view->is_partial ? "open slots, failure flags and differences"
                                                  : "failure flags");
        lists_append_place(lists, view, text);
        text_append(text, ", because %s.",
                    view->is_partial ? "its command has filtered it"
                                     : "the input has a newer or more detailed list");
    }
    array_deinit(NULL, &unheard);
}

/* Adds a remark if the node lists were printed at very different times, judging by their ping times. The list of a node
 * that reaches no other node is skipped, since its ping times have stopped. */
static void note_time_span(const Survey *survey, Remarks *limits)
{
    const Lists *lists = survey->input->lists;
    uint64_t first_ms = UINT64_MAX, last_ms = 0;
    for (EACH_LIST(list, lists)) {
        uint32_t reached = 0;
        for (NodeId node = 0; node < lists->node_count; node++) reached += list_reaches(list, node);
        if (reached < 2 || list->newest_ms == 0 || !list_has_links(list)) continue;
        first_ms = span_min(first_ms, list->newest_ms);
        last_ms = span_max(last_ms, list->newest_ms);
    }
    if (last_ms == 0 || last_ms - first_ms <= span_max(survey_timeout(survey, 0) / SIM_MS, 5000))
        return;
    remarks_add(
        limits, "times",
        "By their ping times, the lists were taken %llu s apart, or the clocks differ. They "
        "are read as one moment, so a change in between can look like a network fault.",
        (unsigned long long)((last_ms - first_ms) / 1000));
}

/* --- what the state leaves open --- */

static void note_silence(const Survey *survey, const Diagnosis *diagnosis, Remarks *limits)
{
    const Lists *lists = survey->input->lists;
    Nodes silent = {0};
    for (EACH_NODE(node, &survey->voters)) {
        if (!survey->nodes[node].runs && !lists->nodes[node].is_replaced &&
            !lists->nodes[node].has_moved)
            array_push(NULL, &silent, node);
    }
    if (silent.count >= survey->quorum) {
        remarks_add(limits, "minority-view",
                    "`fail?` seen from a minority is not a crash. %s may be running behind a "
                    "partition, and serving clients there. Try `CLUSTER NODES` on %s before any "
                    "`TAKEOVER`, and add the output.",
                    LIST(survey, &silent), VERB(&silent, "it", "them"));
    } else if (diagnosis_has(diagnosis, CAUSE_UNREACHABLE) && !lists_doubt_silence(lists)) {
        remarks_add(
            limits, "silent-nodes",
            "A node that no list reaches is taken to be down. If it answers `CLUSTER NODES`, "
            "add the output: the cause is then in the network or its address.");
    }
    array_deinit(NULL, &silent);
}

static bool has_any_link(const Survey *survey)
{
    return bitset_count(survey->links.bits, survey->links.rows * survey->links.words) > 0;
}

static void note_addresses(const Survey *survey, const Diagnosis *diagnosis, Remarks *limits)
{
    const Lists *lists = survey->input->lists;
    Nodes moved = {0}, guessed = {0}, unknown = {0};
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        if (listed->is_at_prompt) array_push(NULL, &moved, node);
        if (listed->has_guessed_bus_port) array_push(NULL, &guessed, node);
        if (listed->source && !lists_has_ip(lists, survey_state(survey, node)->addr))
            array_push(NULL, &unknown, node);
    }
    if (moved.count > 0)
        remarks_add(limits, "address",
                    "The %s of %s %s taken from the prompt%s, which differs from the lists.",
                    VERB(&moved, "address", "addresses"), LIST(survey, &moved),
                    VERB(&moved, "is", "are"), lists->uses_pods ? " or the table of pods" : "");
    if (guessed.count > 0)
        remarks_add(limits, "address",
                    "The real bus port of %s is taken to follow the pattern of the other nodes. "
                    "Check it with `CONFIG GET cluster-port`.",
                    LIST(survey, &guessed));
    if (unknown.count > 0)
        remarks_add(limits, "address",
                    "The input has no IP for %s. Commands have `ADDRESS` in its place.",
                    LIST(survey, &unknown));
    if (survey->members.count > 2 && !has_any_link(survey) &&
        !diagnosis_has(diagnosis, CAUSE_STALE_ADDRESSES))
        remarks_add(limits, "address",
                    "No node reaches another one. That is also how closed bus ports look, or a "
                    "restart of all nodes with new IPs. To check the latter, add the lists of "
                    "several nodes, each below a prompt with its present IP, or the output of "
                    "`kubectl get pods -o wide`.");
    if (lists->twin->pods.count > 0 && !lists->uses_pods)
        remarks_add(
            limits, "unused",
            "Not used: the table of pods, because the nodes reach each other at other addresses");
    array_deinit(NULL, &moved);
    array_deinit(NULL, &guessed);
    array_deinit(NULL, &unknown);
}

static void note_causes(const Diagnosis *diagnosis, Remarks *limits)
{
    if (diagnosis_has(diagnosis, CAUSE_OPEN_SLOT))
        remarks_add(limits, "open-slot",
                    "A reshard that is still running also has an open slot. Repair it only if a "
                    "later list shows the same slot.");
    if (diagnosis_has(diagnosis, CAUSE_UNCOVERED_SLOTS))
        remarks_add(limits, "complete",
                    "The lists are taken to be complete. A line that was "
                    "not copied looks like slots without an owner.");
    if (diagnosis_has(diagnosis, CAUSE_STUCK_HANDSHAKE) && !has_returning_handshake(diagnosis))
        remarks_add(limits, "handshake",
                    "A handshake that keeps returning comes from gossip: another node still lists "
                    "a removed node at that address, and needs `CLUSTER FORGET`.");
}

/* Adds one remark for each release line in the input that has no profile. */
static void note_releases(const Twin *twin, Remarks *limits)
{
    for (EACH_VIEW(view, twin)) {
        Release release = twin_view_release(view);
        const ProfileRow *row = profile_row(profile_nearest(release));
        bool is_settled = release.major == 0 || release_same_line(release, row->release);
        for (const TwinView *earlier = twin->views.items; earlier < view && !is_settled; earlier++)
            is_settled = release_same_line(twin_view_release(earlier), release);
        if (is_settled) continue;
        release.patch = RELEASE_ANY_PATCH;
        remarks_add(limits, "release",
                    "%s has no profile. The nearest is %s, so its behaviour and its known defects "
                    "may differ.",
                    release_title(release).chars, row->name);
    }
}

static void note_settings(const Survey *survey, Remarks *limits)
{
    const Lists *lists = survey->input->lists;
    const HostDetails *details = survey_details(survey, 0);
    remarks_add(limits, "settings",
                "The diagnosis uses the rules of %s, a node timeout of %s and "
                "`cluster-require-full-coverage %s`.%s",
                release_title(rules_release(&details->rules)).chars,
                duration_text(survey_timeout(survey, 0), DURATION_EXACT).chars,
                details->config.require_full_coverage ? "yes" : "no",
                lists->knows_timeout ? ""
                                     : " Add the output of `INFO` and `CONFIG GET cluster-\\*` if "
                                       "yours differ.");
    if (lists->has_guessed_min_replicas)
        remarks_add(
            limits, "settings",
            "`INFO` shows that `min-replicas-to-write` is set. It is taken to be 1; add the "
            "output of `CONFIG GET min-replicas-\\*` if it is higher.");
    remarks_add(limits, "scope",
                "A node list does not show memory, disks, passwords, replication lag, %s keys, "
                "or whether "
                "clients reach the listed addresses. These are taken to be in order unless `INFO` "
                "or an error in the input shows otherwise.",
                lists_count_hidden_keys(lists) ? "lost" : "lost or hidden");
}

static void note_unused(const Lists *lists, Remarks *limits)
{
    Text notes = {0};
    twin_unread_notes(lists->twin, &notes);
    for (const char *at = text_chars(&notes); *at != '\0';) {
        uint32_t size = (uint32_t)strcspn(at, "\n");
        append_literal(remarks_add(limits, "unused", "Not used: "), (Slice){at, size});
        at += size + (at[size] == '\n');
    }
    text_deinit(&notes);
    for (EACH_VIEW(view, lists->twin)) {
        if (view->node != TWIN_NO_NODE || view->fields.size == 0 || lists->items.count == 1)
            continue;
        remarks_add(limits, "unused",
                    "Not used: the state in `INFO` of nodes that could not be identified; add each "
                    "node's prompt");
        return;
    }
}

void lists_find_remarks(const Survey *survey)
{
    ListDiagnosis *out = survey->input->lists->out;
    note_silence(survey, &out->diagnosis, &out->limits);
    note_addresses(survey, &out->diagnosis, &out->limits);
    note_causes(&out->diagnosis, &out->limits);
    note_time_span(survey, &out->limits);
    note_sources(survey, &out->limits);
    note_releases(survey->input->lists->twin, &out->limits);
    note_settings(survey, &out->limits);
    note_unused(survey->input->lists, &out->limits);
}
