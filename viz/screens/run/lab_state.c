/* lab_state.c -- reads the progress of a lab from the LAB records of its trace; see lab_state.h. */
#include "viz/screens/run/lab_state.h"

#include "sim/base/slice.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"

static bool equals(TraceText text, const char *word)
{
    return trace_text_equal(text, trace_text(word));
}

TraceText lab_state_row(const LabState *state, uint64_t record, const char *name, uint32_t index)
{
    TraceRecord found;
    PictureRow row;
    if (record == 0) return trace_text("");
    trace_get(state->trace, record, &found);
    for (uint32_t i = 0; picture_row(found.u.LAB.rows, i, &row); i++) {
        if (row.count >= 2 && equals(row.cells[0], name) && index-- == 0) return row.cells[1];
    }
    return trace_text("");
}

uint32_t lab_state_row_count(const LabState *state, uint64_t record, const char *name)
{
    uint32_t count = 0;
    while (lab_state_row(state, record, name, count).size > 0) count++;
    return count;
}

static uint64_t number_of(const LabState *state, uint64_t record, const char *name)
{
    TraceText text = lab_state_row(state, record, name, 0);
    int64_t number;
    return slice_integer((Slice){text.chars, text.size}, &number) && number > 0 ? (uint64_t)number
                                                                                : 0;
}

static void enter(LabState *state, LabPhase phase, uint64_t verdict)
{
    state->phase = phase;
    state->verdict = verdict;
    state->waits_until = 0;
}

static void apply(LabState *state, const TraceRecord *record)
{
    TraceText kind = record->u.LAB.kind;
    uint64_t seq = state->last = record->seq;
    if (equals(kind, "begin")) {
        uint32_t count = lab_state_row_count(state, seq, "goal");
        state->begin = seq;
        state->goal_count = count < LAB_GOALS_MAX ? count : LAB_GOALS_MAX;
    } else if (equals(kind, "goal")) {
        uint64_t index = number_of(state, seq, "number") - 1;
        if (index < state->goal_count) state->goal = (uint32_t)index;
        state->start = seq;
    } else if (equals(kind, "task")) {
        state->task = seq;
        enter(state, LAB_WORKING, 0);
    } else if (equals(kind, "met")) {
        state->met_at[state->goal] = record->time;
        enter(state, LAB_MET, seq);
    }
    if (equals(kind, "hints")) state->hints = seq;
    if (equals(kind, "feedback")) state->verdict = seq;
    if (equals(kind, "wait")) state->waits_until = number_of(state, seq, "until");
    if (equals(kind, "prepare")) enter(state, LAB_PREPARING, 0);
    if (equals(kind, "failed")) enter(state, LAB_FAILED, seq);
    if (equals(kind, "end")) enter(state, LAB_ENDED, 0);
}

void lab_state_update(LabState *state, const RecordLists *records)
{
    Records added = records_between(records, TRACE_LAB, state->last, UINT64_MAX);
    TraceRecord record;
    state->trace = records->trace;
    while (records_take_first(&added, &record)) apply(state, &record);
}

bool lab_state_wants_evidence(const LabState *state)
{
    return state->phase == LAB_WORKING && lab_state_row_count(state, state->task, "evidence") > 0;
}

bool lab_state_is_concealed(const LabState *state)
{
    return (state->phase == LAB_WORKING || state->phase == LAB_FAILED) &&
           lab_state_row_count(state, state->task, "concealed") > 0;
}
