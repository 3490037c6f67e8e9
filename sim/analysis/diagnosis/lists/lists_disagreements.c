/* lists_disagreements.c -- This file reports where the node lists of different nodes contradict each other. */
#include "sim/analysis/diagnosis/lists/lists.h"

#include <inttypes.h>
#include <string.h>

#define SOURCES_SHOWN 3
#define NO_OPINION    UINT64_MAX

/* One question on which node lists may disagree, such as a node's role, with each list's answer coded as a number. */
typedef struct Comparison {
    const Survey *survey;
    const Lists *lists;
    uint64_t *answers; /* the answer of each node list, or NO_OPINION */
} Comparison;

typedef enum Subject {
    SUBJECT_ROLE,
    SUBJECT_EPOCH,
    SUBJECT_ADDRESS,
    SUBJECT_MEMBERSHIP,
    SUBJECT_FLAGS,
    SUBJECT_OWNER
} Subject;

enum { REACHABLE, UNANSWERED, SUSPECTED, FAILED, WITHOUT_ADDRESS };

static void append_answer(const Survey *survey, Subject subject, uint64_t answer, Text *out)
{
    static const char *const labels[] = {[REACHABLE] = "working",
                                         [UNANSWERED] = "unreachable",
                                         [SUSPECTED] = "`fail?`",
                                         [FAILED] = "`fail`",
                                         [WITHOUT_ADDRESS] = "`noaddr`"};
    switch (subject) {
    case SUBJECT_ROLE:
        if (answer == NODE_NONE) text_append(out, "a primary");
        else text_append(out, "a replica of %s", NAME(survey, (NodeId)answer));
        break;
    case SUBJECT_EPOCH: text_append(out, "at epoch %" PRIu64, answer); break;
    case SUBJECT_ADDRESS: {
        const AddrState *addr = lists_addr(survey->input->lists, (AddrId)answer);
        text_append(out, "at `%s@%u`", addr_text(addr).chars, addr->bus_port);
        break;
    }
    case SUBJECT_MEMBERSHIP: text_append(out, "%s", answer ? "a member" : "unknown"); break;
    case SUBJECT_FLAGS: text_append(out, "%s", labels[answer]); break;
    case SUBJECT_OWNER:
        text_append(out, "%s", answer == NODE_NONE ? "missing" : NAME(survey, (NodeId)answer));
        break;
    }
}

static bool is_disputed(const Comparison *comparison)
{
    uint64_t first = NO_OPINION;
    for (uint32_t i = 0; i < comparison->lists->items.count; i++) {
        uint64_t answer = comparison->answers[i];
        if (first == NO_OPINION) first = answer;
        if (answer != NO_OPINION && answer != first) return true;
    }
    return false;
}

/* Appends the names of the node lists that give `answer` to a compared question, and marks them as already named. */
static void take_sources(const Comparison *comparison, uint64_t answer, Text *out)
{
    const Lists *lists = comparison->lists;
    uint32_t count = 0, at = 0;
    for (uint32_t i = 0; i < lists->items.count; i++) count += comparison->answers[i] == answer;
    uint32_t shown = count <= SOURCES_SHOWN ? count : SOURCES_SHOWN - 1;
    for (uint32_t i = 0; i < lists->items.count; i++) {
        if (comparison->answers[i] != answer) continue;
        comparison->answers[i] = NO_OPINION;
        if (++at > shown) continue;
        text_append(out, "%s", at == 1 ? "" : at == count ? " and " : ", ");
        lists_append_source(comparison->survey, &lists->items.items[i], out);
    }
    if (shown < count) text_append(out, " and %u more", count - shown);
}

/* Appends what each node list says, as in " `fail` according to *n2* and *n3*; working according to *n4*." */
static void append_answers(const Comparison *comparison, Subject subject, Text *out)
{
    const char *joint = " ";
    for (uint32_t i = 0; i < comparison->lists->items.count; i++) {
        if (comparison->answers[i] == NO_OPINION) continue;
        text_append(out, "%s", joint);
        append_answer(comparison->survey, subject, comparison->answers[i], out);
        text_append(out, " according to ");
        take_sources(comparison, comparison->answers[i], out);
        joint = "; ";
    }
    text_append(out, ".");
}

/* --- about a node --- */

/* Returns what an entry of a node list says about its node. The role is its primary, or NODE_NONE if it is one. Not
 * compared are the role of a replica whose primary is "-", and an epoch without slots, which has no effect. */
static uint64_t read_answer(const Lists *lists, Subject subject, const ListEntry *entry)
{
    const Belief *belief = &entry->belief;
    if (subject == SUBJECT_MEMBERSHIP) return entry->row != NULL;
    if (!entry->row) return NO_OPINION;
    if (subject == SUBJECT_EPOCH) return belief->slots == SLOTS_EMPTY ? NO_OPINION : belief->epoch;
    if (subject == SUBJECT_ADDRESS)
        return lists_has_ip(lists, belief->addr) ? belief->addr : NO_OPINION;
    if (subject == SUBJECT_ROLE) {
        if (belief->flags & FLAG_PRIMARY) return NODE_NONE;
        return belief->primary == NODE_NONE ? NO_OPINION : belief->primary;
    }
    if (belief->flags & FLAG_NOADDR) return WITHOUT_ADDRESS;
    if (belief->flags & FLAG_FAIL) return FAILED;
    if (belief->flags & FLAG_PFAIL) return SUSPECTED;
    return entry->contact == CONTACT_ANSWERS ? REACHABLE : UNANSWERED;
}

static void compare_nodes(const Comparison *comparison, Subject subject)
{
    static const char *const ids[SUBJECT_OWNER] = {"role", "epoch", "address", "membership",
                                                   "flags"};
    const Lists *lists = comparison->lists;
    for (NodeId node = 0; node < lists->node_count; node++) {
        for (uint32_t i = 0; i < lists->items.count; i++)
            comparison->answers[i] =
                read_answer(lists, subject, &lists->items.items[i].entries[node]);
        if (!is_disputed(comparison)) continue;
        Text *text = remarks_add(&lists->out->disagreements, ids[subject], "%s is",
                                 NAME(comparison->survey, node));
        append_answers(comparison, subject, text);
        if (subject == SUBJECT_EPOCH) lists_append_lowered_epoch(lists, node, text);
    }
}

/* --- about slots --- */

/* Returns each slot's owner according to each node list, at [slot * number of lists + list]. The caller frees it. */
static NodeId *read_owners(const Lists *lists)
{
    uint32_t count = lists->items.count;
    NodeId *owners = mem_alloc(NULL, (size_t)SLOT_COUNT * count * sizeof(*owners));
    for (size_t i = 0; i < (size_t)SLOT_COUNT * count; i++) owners[i] = NODE_NONE;
    for (uint32_t i = 0; i < count; i++) {
        for (NodeId node = 0; node < lists->node_count; node++) {
            const uint64_t *slots =
                input_slots(&lists->input, lists->items.items[i].entries[node].belief.slots);
            for (EACH_SLOT(slot, slots)) owners[(size_t)slot * count + i] = node;
        }
    }
    return owners;
}

static void compare_owners(const Comparison *comparison)
{
    const Lists *lists = comparison->lists;
    size_t count = lists->items.count;
    NodeId *owners = read_owners(lists);
    for (uint32_t first = 0, end = 1; first < SLOT_COUNT; first = end++) {
        const NodeId *row = owners + first * count;
        while (end < SLOT_COUNT && memcmp(row, owners + end * count, count * sizeof(*row)) == 0)
            end++;
        for (size_t i = 0; i < count; i++) comparison->answers[i] = row[i];
        if (!is_disputed(comparison)) continue;
        Remarks *out = &lists->out->disagreements;
        Text *text = end - first == 1
                         ? remarks_add(out, "owner", "The owner of slot %u is", first)
                         : remarks_add(out, "owner", "The owner of slots %u-%u is", first, end - 1);
        append_answers(comparison, SUBJECT_OWNER, text);
    }
    mem_free(NULL, owners, SLOT_COUNT * count * sizeof(*owners));
}

/* Reports the failure flags that appear only in a node list that the diagnosis ignores, such as a nodes.conf. */
static void compare_unused(const Survey *survey, const TwinView *view)
{
    const Lists *lists = survey->input->lists;
    for (EACH_ITEM(TwinRow, row, &view->rows)) {
        if (row->node == TWIN_NO_NODE || !(row->flags & (FLAG_PFAIL | FLAG_FAIL)) ||
            lists_flags(lists, (NodeId)row->node) & (FLAG_PFAIL | FLAG_FAIL))
            continue;
        Text *text = remarks_add(&lists->out->disagreements, "flags", "%s is failing only in ",
                                 NAME(survey, (NodeId)row->node));
        lists_append_place(lists, view, text);
        text_append(text, ".");
    }
}

/* Returns whether a complete node list confirms this row of a filtered list: the same role, and at least its slots. */
static bool is_confirmed(const Lists *lists, const TwinView *view, const TwinRow *row)
{
    uint64_t slots[SLOT_WORDS];
    twin_row_slots(view, row, slots);
    for (EACH_LIST(list, lists)) {
        const ListEntry *entry = &list->entries[row->node];
        const uint64_t *listed = input_slots(&lists->input, entry->belief.slots);
        bool is_same = entry->row && strcmp(entry->row->primary, row->primary) == 0;
        if (is_same && bitset_is_subset(slots, listed, SLOT_WORDS)) return true;
    }
    return false;
}

static void compare_partial(const Survey *survey, const TwinView *view)
{
    const Lists *lists = survey->input->lists;
    for (EACH_ITEM(TwinRow, row, &view->rows)) {
        if (row->node == TWIN_NO_NODE || is_confirmed(lists, view, row)) continue;
        Text *text =
            remarks_add(&lists->out->disagreements, "role",
                        "No whole list shows %s with the role and the slots that it has in ",
                        NAME(survey, (NodeId)row->node));
        lists_append_place(lists, view, text);
        text_append(text, ".");
    }
}

void lists_find_disagreements(const Survey *survey)
{
    const Lists *lists = survey->input->lists;
    size_t size = lists->items.count * sizeof(uint64_t);
    Comparison comparison = {.survey = survey, .lists = lists, .answers = mem_alloc(NULL, size)};
    compare_owners(&comparison);
    for (Subject subject = 0; subject < SUBJECT_OWNER; subject++)
        compare_nodes(&comparison, subject);
    for (EACH_VIEW(view, lists->twin)) {
        if (lists_use(lists, view) || lists_have_newer(lists, view)) continue;
        if (view->is_partial) compare_partial(survey, view);
        compare_unused(survey, view);
    }
    mem_free(NULL, comparison.answers, size);
}
