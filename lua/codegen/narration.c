/* narration.c -- what the script has told: title, step, say, predict, expect, report, pace. */
#include "lua/codegen/writer.h"
#include "sim/trace/record.h"

#include <string.h>

static void tell_text(ScriptWriter *writer, const char *word, Slice text)
{
    text_append(&writer->text, "%s ", word);
    quote_lua(&writer->text, text);
}

/* What is known of the end of a question. */
typedef struct QuestionEnd {
    uint8_t answer;   /* that came true; 0: none of the choices */
    bool is_revealed; /* the script told it, not the next step or the end */
} QuestionEnd;

/* Answers that nobody reveals are told before a step of the same moment, or at the end. A lesson
 * reveals all of them. */
static bool is_revealed_at(const ScriptWriter *writer, uint32_t index, SimTime time)
{
    if (writer->is_lesson) return true;
    Text texts = {0};
    bool is_outcome = true, found = false;
    for (uint32_t i = index + 1; i < writer->recording.outcomes.count && is_outcome; i++) {
        Command next;
        recording_command(&writer->recording, i, &next, &texts);
        is_outcome = next.kind == CMD_NOTE && next.u.note.type == TRACE_OUTCOME;
        bool is_step = next.kind == CMD_NOTE && next.u.note.type == TRACE_STEP && next.time == time;
        found = !is_outcome && (writer->reveals || !is_step);
    }
    text_deinit(&texts);
    return found;
}

void narration_plan(ScriptWriter *writer)
{
    Text texts = {0};
    for (uint32_t i = 0; i < writer->recording.outcomes.count && !writer->reveals; i++) {
        Command command;
        recording_command(&writer->recording, i, &command, &texts);
        writer->is_lesson |= command.kind == CMD_NOTE && command.u.note.type == TRACE_BACKSTAGE;
        writer->reveals = command.kind == CMD_NOTE && command.u.note.type == TRACE_OUTCOME &&
                          command.u.note.known && is_revealed_at(writer, i, command.time);
    }
    text_deinit(&texts);
}

static QuestionEnd question_end(const ScriptWriter *writer, uint32_t question)
{
    Text texts = {0};
    QuestionEnd end = {0};
    for (uint32_t i = 0; i < writer->recording.outcomes.count; i++) {
        Command command;
        recording_command(&writer->recording, i, &command, &texts);
        bool is_told = command.kind == CMD_NOTE && command.u.note.type == TRACE_OUTCOME &&
                       command.u.note.question == question && command.u.note.known;
        if (!is_told) continue;
        end.answer = command.u.note.number;
        end.is_revealed = is_revealed_at(writer, i, command.time);
    }
    text_deinit(&texts);
    return end;
}

bool narration_take_next(ScriptWriter *writer, uint32_t index, uint32_t type, Command *next,
                         Text *texts)
{
    if (index + 1 >= writer->recording.outcomes.count) return false;
    recording_command(&writer->recording, index + 1, next, texts);
    if (next->kind != CMD_NOTE || next->u.note.type != type) return false;
    writer->recording.outcomes.items[index + 1].is_told = true;
    return true;
}

/* An option of predict with one string for each line. */
static void append_list(const char *name, Slice lines, Text *text)
{
    text_append(text, ",\n  %s = { ", name);
    for (uint32_t at = 0; at <= lines.size;) {
        const char *start = lines.chars + at;
        const char *end = memchr(start, '\n', lines.size - at);
        uint32_t size = end ? (uint32_t)(end - start) : lines.size - at;
        if (at > 0) text_append(text, ", ");
        quote_lua(text, (Slice){start, size});
        at += size + 1;
    }
    text_append(text, " }");
}

static void tell_predict(ScriptWriter *writer, uint32_t index, const Command *command)
{
    Text *text = &writer->text;
    uint32_t question = writer->recording.outcomes.items[index].given;
    QuestionEnd known = question_end(writer, question);
    if (known.is_revealed) text_append(text, "question%u = ", question);
    text_append(text, "predict { ");
    quote_lua(text, command->text);
    append_list("choices", command->text2, text);
    Text texts = {0};
    Command why;
    if (narration_take_next(writer, index, TRACE_REASONS, &why, &texts))
        append_list("why", why.text, text);
    text_deinit(&texts);
    text_append(text, ", answer = ");
    if (command->u.note.number > 0) {
        text_append(text, "%u }", command->u.note.number);
        return;
    }
    if (known.answer > 0) text_append(text, "function() return %u end }", known.answer);
    else text_append(text, "function() return nil end }");
}

static void tell_expect(ScriptWriter *writer, const Command *command)
{
    if (writer->by_clock) { /* they come at other moments: it may not hold again */
        text_append(&writer->text, "-- expect: ");
        quote_terminal(&writer->text, command->text, TERMINAL_LINE);
        return;
    }
    writer->has_expect = true;
    text_append(&writer->text, "expect(%s, ", command->u.note.number ? "true" : "false");
    quote_lua(&writer->text, command->text);
    text_append(&writer->text, ")");
}

static void tell_report(ScriptWriter *writer, const Command *command)
{
    text_append(&writer->text, "report(");
    quote_lua(&writer->text, command->text);
    text_append(&writer->text, ", ");
    quote_lua(&writer->text, command->text2);
    text_append(&writer->text, ")");
}

static void tell_reveal(ScriptWriter *writer, uint32_t index, const Command *command)
{
    if (!command->u.note.known || !is_revealed_at(writer, index, command->time)) return;
    writer_begin(writer, command->time, command->time);
    text_append(&writer->text, "question%u:reveal()", command->u.note.question);
    writer_end(writer);
}

void emit_note(ScriptWriter *writer, uint32_t index, const Command *command)
{
    TraceType type = command->u.note.type;
    if (type == TRACE_SETTINGS) return;                /* the beats record them again */
    if (type == TRACE_PREDICTED) return;               /* the audience predicts anew */
    if (type == TRACE_BACKSTAGE && index == 0) return; /* every lesson begins with it */
    if (type == TRACE_LAB) return; /* a trace does not store the checks of goals */
    if (type == TRACE_TERMINAL) {
        emit_typed(writer, index, command);
        return;
    }
    if (type == TRACE_OUTCOME) {
        tell_reveal(writer, index, command);
        return;
    }
    writer_begin(writer, command->time, command->time);
    if (type == TRACE_TITLE) tell_text(writer, "title", command->text);
    else if (type == TRACE_STEP) tell_text(writer, "step", command->text);
    else if (type == TRACE_SAY) tell_text(writer, "say", command->text);
    else if (type == TRACE_PREDICT) tell_predict(writer, index, command);
    else if (type == TRACE_EXPECT) tell_expect(writer, command);
    else if (type == TRACE_REPORT) tell_report(writer, command);
    else if (type == TRACE_PACE) text_append(&writer->text, "pace(%u)", command->u.note.number);
    else if (type == TRACE_PICTURE) line_picture(writer, command, &writer->text);
    else line_lesson(writer, index, command);
    writer_end(writer);
}
