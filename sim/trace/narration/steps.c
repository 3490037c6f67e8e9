/* steps.c -- see steps.h. */
#include "sim/trace/narration/steps.h"

#include "sim/base/array.h"
#include "sim/base/keyslot.h"
#include "sim/base/text/scan.h"
#include "sim/trace/narration/picture.h"

#include <string.h>

#define OLD_OPERATION_PAUSED "somebody lets it go on" /* OPERATION_PAUSED in older traces */
/* Older traces have the error of a target within that of MIGRATE. */
#define TARGET_ERROR "Target instance replied with error: "

StepWait steps_read_wait(TraceText waits)
{
    Slice text = {waits.chars, waits.size};
    StepWait wait = {.condition = waits,
                     .is_paused =
                         slice_is(text, OPERATION_PAUSED) || slice_is(text, OLD_OPERATION_PAUSED),
                     .then_stops = scan_ends(text, OPERATION_STOPS)};
    if (wait.then_stops) wait.condition.size -= (uint32_t)strlen(OPERATION_STOPS);
    return wait;
}

/* Returns what follows the first `separator` in the text, which is empty if there is none. */
static Slice after(Slice text, const char *separator)
{
    uint32_t at = scan_find(text, 0, separator);
    return scan_from(text, at < text.size ? at + (uint32_t)strlen(separator) : text.size);
}

static uint32_t leading_slot(Slice text)
{
    return scan_at(text, 0, SCAN_DIGITS) ? (uint32_t)scan_number_at(text, 0, SLOT_COUNT)
                                         : SLOT_COUNT;
}

StepFailure steps_read_failure(TraceText why)
{
    static const char setslot[] = "CLUSTER SETSLOT";
    StepFailure failure = {.slot = SLOT_COUNT, .brief_size = why.size};
    Slice text = {why.chars, why.size};
    Slice reply = after(text, OPERATION_REPLY_BEGIN);
    bool is_answered = reply.size > 0;
    Slice command =
        is_answered ? after(reply, OPERATION_REPLY_END) : after(text, OPERATION_NO_REPLY);
    if (!is_answered) failure.brief_size -= command.size - scan_find(command, 0, " (");
    if (command.size > 0) {
        Slice sender = {
            text.chars,
            scan_find(text, 0, is_answered ? OPERATION_REPLY_BEGIN : OPERATION_NO_REPLY)};
        while (scan_has(sender, " ")) sender = after(sender, " ");
        failure.node = sender;
        failure.command = scan_trim((Slice){command.chars, scan_until(command, 0, "(;")}, " ");
        Slice error = scan_has(reply, TARGET_ERROR) ? after(reply, TARGET_ERROR) : reply;
        failure.error = (Slice){error.chars, scan_over(error, 0, SCAN_UPPER)};
    }
    if (!scan_starts(command, setslot)) return failure;
    Slice arguments = scan_trim(after(command, setslot), " ");
    failure.slot = leading_slot(arguments);
    if (is_answered && scan_starts(reply, "NOREPLICAS"))
        failure.kind = STEP_FAILURE_SETSLOT_NO_REPLICAS;
    if (!is_answered && scan_starts(after(arguments, " "), "NODE "))
        failure.kind = STEP_FAILURE_NODE_UNANSWERED;
    return failure;
}

uint32_t steps_count(TraceText steps)
{
    uint32_t count = 0;
    PictureRow row;
    while (picture_row(steps, count, &row)) count++;
    return count;
}

static HostId host_of(const PictureRow *row, uint32_t cell)
{
    TraceText text = cell < row->count ? row->cells[cell] : (TraceText){"", 0};
    if (text.size == 0 || text.chars[0] < '0' || text.chars[0] > '9') return HOST_NONE;
    return (HostId)picture_number(row, cell, HOSTS_MAX - 1);
}

static StepKind kind_of(TraceText word)
{
    static const char *const words[] = {[STEP_OTHER] = "",          [STEP_RESTART] = "restart",
                                        [STEP_PROMOTE] = "promote", [STEP_ADD] = "add",
                                        [STEP_FOLLOW] = "follow",   [STEP_MOVE] = "move",
                                        [STEP_REMOVE] = "remove"};
    for (uint32_t kind = STEP_RESTART; kind <= STEP_REMOVE; kind++) {
        if (word.size == strlen(words[kind]) && memcmp(word.chars, words[kind], word.size) == 0)
            return (StepKind)kind;
    }
    return STEP_OTHER;
}

bool steps_at(TraceText steps, uint32_t number, OperationStep *step)
{
    PictureRow row;
    if (number == 0 || !picture_row(steps, number - 1, &row)) return false;
    *step = (OperationStep){.kind = kind_of(row.cells[0]),
                            .host = host_of(&row, 1),
                            .other = host_of(&row, 2),
                            .words = row.cells[0]};
    if (step->kind == STEP_MOVE) step->slots = (uint32_t)picture_number(&row, 3, 16384);
    return true;
}

bool steps_is_of_redis_cli(TraceText name)
{
    static const char *const names[] = {"create",   "reshard",  "rebalance", "move_slot",
                                        "add_node", "del_node", "fix"};
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++)
        if (trace_text_equal(name, trace_text(names[i]))) return true;
    return false;
}
