/* narrate_terminal.c -- the transcript of the terminal, in whole lines and without typed passwords. */
#include "viz/text/narrate_internal.h"

#include "sim/base/text/redact_typed.h"
#include "sim/trace/record.h"

#include <string.h>

#define CONTINUED_MAX 1024 /* the most bytes kept of a multi-line command; each line rescans them */

static void print_line(Narrator *narrator)
{
    TerminalNarration *terminal = &narrator->terminal;
    Text *line = &terminal->line;
    if (line->size > 0 && line->chars[line->size - 1] == '\r') text_cut(line, line->size - 1);
    if (!narrator->is_story_only || !narrator->lesson.is_backstage) {
        narrator_begin(narrator, BLOCK_TERMINAL);
        if (terminal->is_note) text_append(&narrator->printer->out, "# ");
        printer_verbatim(narrator->printer, text_chars(line), line->size);
    }
    text_clear(line);
}

static void print_output(Narrator *narrator, Slice text)
{
    TerminalNarration *terminal = &narrator->terminal;
    for (uint32_t at = 0; at < text.size;) {
        const char *end = memchr(text.chars + at, '\n', text.size - at);
        Slice part = {text.chars + at, end ? (uint32_t)(end - text.chars) - at : text.size - at};
        if (terminal->has_password && (terminal->is_error || terminal->is_note))
            redact_message(&terminal->line, part);
        else if (terminal->has_password && terminal->repeats_input)
            redact_typed(&terminal->line, slice_of(""), part);
        else text_append_bytes(&terminal->line, part.chars, part.size);
        if (end) print_line(narrator);
        at += part.size + 1;
    }
}

void narrator_end_terminal_line(Narrator *narrator)
{
    if (narrator->terminal.line.size > 0) print_line(narrator);
}

static void print_input(Narrator *narrator, const char *prompt, Slice line)
{
    TerminalNarration *terminal = &narrator->terminal;
    narrator_end_terminal_line(narrator);
    narrator_flush(narrator);
    text_append(&terminal->line, "%s", prompt);
    Text *before = &terminal->continued;
    if (strcmp(prompt, "> ") != 0 || before->size > CONTINUED_MAX) text_clear(before);
    terminal->has_password =
        redact_typed(&terminal->line, (Slice){text_chars(before), before->size}, line);
    while (line.size > 0 && line.chars[line.size - 1] != '\\') line.size--;
    if (line.size > 0) text_append_bytes(before, line.chars, line.size - 1);
    print_line(narrator);
}

static void take_prompt(Narrator *narrator, Slice text)
{
    TerminalNarration *terminal = &narrator->terminal;
    narrator_end_terminal_line(narrator);
    text_clear(&terminal->prompt);
    text_append_bytes(&terminal->prompt, text.chars, text.size);
    terminal->is_note = terminal->is_error = terminal->repeats_input = false;
    if (slice_is(text, "$ ")) terminal->is_calling = false;
}

bool narrator_terminal(Narrator *narrator, const TraceRecord *record)
{
    TerminalNarration *terminal = &narrator->terminal;
    if (record->type == TRACE_CALL_SENT || record->type == TRACE_CALL_REPLIED)
        return terminal->is_calling;
    if (record->type != TRACE_TERMINAL) return false;
    Slice kind = {record->u.TERMINAL.kind.chars, record->u.TERMINAL.kind.size};
    Slice text = {record->u.TERMINAL.text.chars, record->u.TERMINAL.text.size};
    if (slice_is(kind, "prompt")) take_prompt(narrator, text);
    if (slice_is(kind, "input"))
        print_input(narrator, terminal->prompt.size > 0 ? terminal->prompt.chars : "$ ", text);
    if (slice_is(kind, "action")) print_input(narrator, "# As a command: ", text);
    if (slice_is(kind, "output")) print_output(narrator, text);
    if (slice_is(kind, "request") || slice_is(kind, "tool")) terminal->is_calling = true;
    if (slice_is(kind, "tool"))
        terminal->repeats_input = text.size > 5 && memcmp(text.chars, "call\t", 5) == 0;
    if (slice_is(kind, "reply")) terminal->is_calling = false;
    if (slice_is(kind, "section") || slice_is(kind, "interrupt")) {
        terminal->is_note = slice_is(text, "note");
        terminal->is_error = slice_is(text, "error");
    }
    if (slice_is(kind, "interrupt")) print_output(narrator, slice_of("^C\n"));
    return true;
}
