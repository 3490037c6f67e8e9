/* moves.c -- slots that redis-cli --cluster moved from outside: five commands and more for each. Many of them are
 * c:reshard { ... } again; a few stand command by command. */
#include "lua/codegen/writer.h"

#include <string.h>

#define FEW   4u            /* slots */
#define PAUSE (1 * SIM_SEC) /* between two runs of redis-cli */

typedef enum Step { STEP_NONE, STEP_OPENS, STEP_ENDS } Step;

/* CLUSTER SETSLOT slot IMPORTING id */
typedef struct SetSlot {
    Step step;
    uint16_t slot;
    HostId host, named; /* who was told, and whose ID */
    SimTime time;
} SetSlot;

typedef struct Plan {
    uint32_t
        last[SLOT_COUNT]; /* request that gave the slot to a node; 0: none did. Counted from 1 */
    SimTime opened[SLOT_COUNT]; /* when it began to move */
    uint32_t count;
} Plan;

static bool read_set_slot(const ScriptWriter *writer, const Asked *asked, SetSlot *set)
{
    const Request *request = &asked->request;
    uint32_t at = request->words, whole, count = 0;
    Slice words[5];
    int64_t slot;
    *set = (SetSlot){.host = writer->recording.callers.items[asked->conn].host};
    if (!request->row || strcmp(request->row->name, "cluster|setslot") != 0) return false;
    while (count < 5 && at < request->words + request->size)
        words[count++] = request_take_word(&writer->recording.words, &at, &whole);
    if (count < 5 || asked->answer != ANSWER_FINE || !slice_integer(words[2], &slot)) return false;
    if (slot < 0 || slot >= SLOT_COUNT) return false;
    set->slot = (uint16_t)slot;
    set->time = asked->time;
    set->named = recording_host_with_id(&writer->recording, words[4], set->time);
    set->step = slice_is(words[3], "node") ? STEP_ENDS : STEP_OPENS;
    return true;
}

/* --- which slots have gone --- */

static void find_moves(const ScriptWriter *writer, Plan *plan)
{
    SetSlot set;
    for (uint32_t i = 0; i < writer->recording.asked.count; i++) {
        const Asked *asked = &writer->recording.asked.items[i];
        if (!read_set_slot(writer, asked, &set) || set.step != STEP_ENDS) continue;
        plan->count += set.host == set.named;
        plan->last[set.slot] = i + 1;
    }
}

static bool is_migrate(const Asked *asked)
{
    return asked->request.row && strcmp(asked->request.row->name, "migrate") == 0;
}

/* What was sent for a slot that has arrived is told; a half-moved one stays command by command. */
static void mark_told(ScriptWriter *writer, Plan *plan)
{
    SetSlot set;
    for (uint32_t i = 0; i < writer->recording.asked.count; i++) {
        Asked *asked = &writer->recording.asked.items[i];
        Caller *caller = &writer->recording.callers.items[asked->conn];
        if (read_set_slot(writer, asked, &set)) {
            asked->is_told = set.step == STEP_ENDS || plan->last[set.slot] > i;
            caller->moves_slots = caller->moves_slots || asked->is_told;
        } else if (is_migrate(asked)) {
            asked->is_told = caller->moves_slots;
        }
    }
}

/* --- telling --- */

/* A virtual redis-cli needs so long for one slot. It begins earlier than the real one when it would end later: what
 * came after the move shall find the slots at their new place. */
#define SLOT_TIME (1 * SIM_MS)

typedef struct Run { /* of slots, one after the other, to one node */
    uint32_t first, last;
    HostId to;
    SimTime begun, ended;
} Run;

typedef ARRAY_OF(Run) Runs;

/* When the first of these runs begins, so that the last one ends in time; not before what came last. */
static SimTime begin_of(const ScriptWriter *writer, const Run *runs, uint32_t count)
{
    uint32_t slots = 0;
    SimTime before = 0, begun = runs[0].begun, ended = runs[count - 1].ended;
    for (uint32_t i = 0; i < count; i++) slots += runs[i].last - runs[i].first + 1;
    for (uint32_t i = 0; i < writer->lines.count; i++)
        if (writer->lines.items[i].time <= begun && writer->lines.items[i].time > before)
            before = writer->lines.items[i].time;
    SimTime wanted = ended > slots * SLOT_TIME ? ended - slots * SLOT_TIME : 0;
    return wanted >= begun ? begun : wanted > before ? wanted : before;
}

/* In the background: whatever comes next comes at its time. */
static void tell_runs(ScriptWriter *writer, const Run *runs, uint32_t count)
{
    Text *text = &writer->text;
    SimTime begin = begin_of(writer, runs, count);
    HostId member = writer->clusters.count > 0 ? writer->clusters.items[0].first : runs[0].to;
    writer_begin(writer, begin, begin);
    text_append(text, "spawn(function()\n");
    for (uint32_t i = 0; i < count; i++) {
        text_append(text, "  ");
        line_reshard(writer, member, runs[i].first, runs[i].last, runs[i].to, text);
        text_append(text, runs[i].first == runs[i].last ? ")\n" : " }\n");
    }
    text_append(text, "end)");
    writer_end(writer);
}

/* The slots as runs, in the order in which they arrived. */
static void find_runs(const ScriptWriter *writer, Plan *plan, Runs *runs)
{
    SetSlot set;
    for (uint32_t i = 0; i < writer->recording.asked.count; i++) {
        const Asked *asked = &writer->recording.asked.items[i];
        if (!asked->is_told || !read_set_slot(writer, asked, &set)) continue;
        if (set.step == STEP_OPENS) plan->opened[set.slot] = set.time;
        if (set.step != STEP_ENDS || set.host != set.named) continue;
        Run *last = runs->count > 0 ? &runs->items[runs->count - 1] : NULL;
        if (last && set.slot == last->last + 1 && set.named == last->to &&
            set.time < last->ended + PAUSE) {
            last->last = set.slot;
            last->ended = set.time;
            continue;
        }
        SimTime opened = plan->opened[set.slot];
        Run run = {set.slot, set.slot, set.named, opened > 0 ? opened : set.time, set.time};
        array_push(NULL, runs, run);
    }
}

void moves_plan(ScriptWriter *writer)
{
    Plan *plan = mem_alloc(NULL, sizeof(*plan));
    find_moves(writer, plan);
    writer->has_moves = plan->count > FEW;
    if (writer->has_moves) mark_told(writer, plan);
    mem_free(NULL, plan, sizeof(*plan));
}

void emit_moves(ScriptWriter *writer)
{
    if (!writer->has_moves) return;
    Plan *plan = mem_alloc(NULL, sizeof(*plan));
    Runs runs = {0};
    find_runs(writer, plan, &runs);
    for (uint32_t first = 0, end = 0; first < runs.count; first = end) { /* by run of redis-cli */
        for (end = first + 1; end < runs.count; end++)
            if (runs.items[end].begun > runs.items[end - 1].ended + PAUSE) break;
        tell_runs(writer, &runs.items[first], end - first);
    }
    array_deinit(NULL, &runs);
    mem_free(NULL, plan, sizeof(*plan));
}
