/* narrate_script.c -- what the script says: title, chapters, the narrator, questions, results. */
#include "viz/text/narrate_internal.h"

#include "sim/base/resp/resp.h"
#include "sim/base/text/redact.h"
#include "sim/base/text/scan.h"
#include "sim/trace/record.h"

#include <inttypes.h>
#include <string.h>

/* The answer to a question is told where the view shows it: by the script's OUTCOME; without one at
 * the next step that begins later, before the next question, or at the end. */

static void set_text(Text *out, TraceText text)
{
    text_append_bytes(out, text.chars, text.size);
}

static void tell_title(Narrator *narrator, const TraceTITLE *title)
{
    Text text = {0};
    set_text(&text, title->text);
    narrator_begin(narrator, BLOCK_TITLE);
    printer_title(narrator->printer, text_chars(&text));
    text_deinit(&text);
}

static void tell_step(Narrator *narrator, const TraceSTEP *step, SimTime now)
{
    Text text = {0};
    set_text(&text, step->text);
    if (now > narrator->asked) narrator_answer(narrator); /* else it opens what is asked */
    narrator_begin(narrator, BLOCK_STEP);
    printer_rule(narrator->printer, text_chars(&text));
    text_deinit(&text);
}

/* Redacts what node:cli shows: a prompt with a request, and then the reply, which may quote that request. */
static void redact_exchange(Text *out, Slice text)
{
    uint32_t end = scan_until(text, 0, "\n"), start = scan_find(text, 0, "> ") + 2;
    if (start > end) start = end; /* a node list has no prompt */
    Slice request = {text.chars + start, end - start}, reply = scan_from(text, end);
    text_append_bytes(out, text.chars, start);
    redact_request(out, request);
    if (slice_equal(request, (Slice){out->chars + start, out->size - start}))
        text_append_bytes(out, reply.chars, reply.size);
    else redact_message(out, reply);
}

static void tell_say(Narrator *narrator, const TraceSAY *say)
{
    Text text = {0};
    narrator_begin(narrator, BLOCK_SAY);
    if (resp_cli_is_shown((Slice){say->text.chars, say->text.size})) {
        redact_exchange(&text, (Slice){say->text.chars, say->text.size});
        printer_verbatim(narrator->printer, text.chars, text.size);
    } else {
        set_text(&text, say->text);
        printer_prose(narrator->printer, "", STYLE_PLAIN, text_chars(&text), STYLE_PLAIN);
    }
    text_deinit(&text);
}

TraceText narrator_line_at(TraceText lines, uint32_t number)
{
    for (uint32_t i = 1;; i++) {
        const char *stop = lines.size > 0 ? memchr(lines.chars, '\n', lines.size) : NULL;
        uint32_t size = stop ? (uint32_t)(stop - lines.chars) : lines.size;
        if (i == number) return (TraceText){lines.chars, size};
        if (!stop) return (TraceText){"", 0};
        lines = (TraceText){stop + 1, lines.size - size - 1};
    }
}

TraceText narrator_reason(const Narrator *narrator, uint64_t question, uint32_t choice)
{
    TraceRecord record = {0};
    if (question < trace_count(narrator->trace)) trace_get(narrator->trace, question + 1, &record);
    if (record.type != TRACE_REASONS) return trace_text("");
    return narrator_line_at(record.u.REASONS.reasons, choice);
}

static void tell_choice(Narrator *narrator, const char *before, uint32_t number, TraceText choice)
{
    Text text = {0}, first = {0};
    set_text(&text, choice);
    text_append(&first, "%s%c) ", before, (char)('a' + (number - 1) % 26));
    printer_prose(narrator->printer, text_chars(&first), STYLE_PLAIN, text_chars(&text),
                  STYLE_PLAIN);
    text_deinit(&text);
    text_deinit(&first);
}

static void tell_predict(Narrator *narrator, const TraceRecord *record)
{
    const TracePREDICT *predict = &record->u.PREDICT;
    Text question = {0};
    uint32_t count = 1;
    set_text(&question, predict->question);
    narrator_answer(narrator);
    narrator_begin(narrator, BLOCK_ASK);
    printer_prose(narrator->printer, "Predict: ", STYLE_VOTE, text_chars(&question), STYLE_HEADING);
    for (uint32_t i = 0; i < predict->choices.size; i++) count += predict->choices.chars[i] == '\n';
    for (uint32_t i = 1; i <= count; i++)
        tell_choice(narrator, "    ", i, narrator_line_at(predict->choices, i));
    narrator->question = record->seq;
    narrator->asked = record->time;
    narrator->is_held = false;
    text_deinit(&question);
}

/* The question again, and choice `answer` of it; 0: none came true. */
static void tell_answer(Narrator *narrator, uint64_t question, uint32_t answer)
{
    TraceRecord record;
    Text words = {0};
    trace_get(narrator->trace, question, &record);
    if (narrator->question == question) narrator->question = 0;
    set_text(&words, record.u.PREDICT.question);
    narrator_begin(narrator, BLOCK_ASK);
    printer_prose(narrator->printer, "Answer: ", STYLE_VOTE, text_chars(&words), STYLE_PLAIN);
    if (answer > 0)
        tell_choice(narrator, "    ", answer, narrator_line_at(record.u.PREDICT.choices, answer));
    else
        printer_prose(narrator->printer, "    ", STYLE_PLAIN, "None of these happened.",
                      STYLE_PLAIN);
    text_clear(&words);
    set_text(&words, narrator_reason(narrator, question, answer));
    if (words.size > 0)
        printer_prose(narrator->printer, "       ", STYLE_PLAIN, text_chars(&words), STYLE_PLAIN);
    text_deinit(&words);
}

void narrator_answer(Narrator *narrator)
{
    TraceRecord record;
    if (narrator->question == 0 || narrator->is_held) return;
    trace_get(narrator->trace, narrator->question, &record);
    tell_answer(narrator, narrator->question, record.u.PREDICT.answer);
}

static void tell_outcome(Narrator *narrator, const TraceOUTCOME *outcome)
{
    TraceRecord record = {0};
    if (!outcome->known) {
        narrator->is_held = true;
        return;
    }
    if (outcome->question > 0 && outcome->question <= trace_count(narrator->trace))
        trace_get(narrator->trace, outcome->question, &record);
    if (record.type == TRACE_PREDICT) tell_answer(narrator, outcome->question, outcome->answer);
}

static void tell_expect(Narrator *narrator, const TraceRecord *record)
{
    Text text = {0};
    text_append(&text, record->u.EXPECT.held ? "passed: " : "FAILED: ");
    set_text(&text, record->u.EXPECT.text);
    narrator_timed(narrator, record->time, text_chars(&text),
                   record->u.EXPECT.held ? STYLE_GOOD : STYLE_BAD);
    text_deinit(&text);
}

static void tell_report(Narrator *narrator, const TraceRecord *record)
{
    Text text = {0};
    set_text(&text, record->u.REPORT.name);
    text_append(&text, " = ");
    set_text(&text, record->u.REPORT.value);
    narrator_timed(narrator, record->time, text_chars(&text), STYLE_HEADING);
    text_deinit(&text);
}

bool narrator_story(Narrator *narrator, const TraceRecord *record)
{
    if (narrator_lesson(narrator, record)) return true;
    if (narrator_terminal(narrator, record)) return true;
    bool is_outcome = record->type == TRACE_OUTCOME;
    if ((record->type < TRACE_TITLE || record->type > TRACE_COMMAND) && !is_outcome) return false;
    if (record->type == TRACE_COMMAND) return true;
    narrator_flush(narrator);
    if (record->type == TRACE_TITLE) tell_title(narrator, &record->u.TITLE);
    if (record->type == TRACE_STEP) tell_step(narrator, &record->u.STEP, record->time);
    if (record->type == TRACE_SAY) tell_say(narrator, &record->u.SAY);
    if (record->type == TRACE_PREDICT) tell_predict(narrator, record);
    if (is_outcome) tell_outcome(narrator, &record->u.OUTCOME);
    if (record->type == TRACE_EXPECT) tell_expect(narrator, record);
    if (record->type == TRACE_REPORT) tell_report(narrator, record);
    return true;
}
