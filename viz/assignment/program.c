/* program.c -- see program.h. */
#include "viz/assignment/program.h"

#include "sim/base/text/quote.h"
#include "sim/base/text/scan.h"

#include <stdio.h>
#include <string.h>

#define OUTPUT_MAX    65536U /* more is not read, so a program that prints without end is blocked */
#define FLOOD_LINES   50U
#define EXCERPT_BYTES 60U
#define FLUSH_SPAN    (2 * SIM_SEC) /* for a program to end after its input was closed */
#define UTF8_BOM      "\xEF\xBB\xBF"
#define USE_STDERR    "Standard output is only for answers; print all else to standard error."

static void fail(ProgramExchange *exchange, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void fail(ProgramExchange *exchange, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(exchange->text, sizeof(exchange->text), format, arguments);
    va_end(arguments);
    exchange->state = EXCHANGE_FAILED;
}

/* --- the output --- */

typedef struct OutputLines {
    uint32_t count; /* of the complete lines that are not blank */
    Slice first;    /* the first text that is not blank, even if its line is not complete */
} OutputLines;

/* Removes the spaces around a line, which include the CR of CRLF, and a byte order mark. */
static Slice trimmed(Slice line)
{
    return scan_trim(scan_from(line, scan_starts(line, UTF8_BOM) ? sizeof(UTF8_BOM) - 1 : 0),
                     SCAN_SPACES "\f\v");
}

static OutputLines read_output(Program *self)
{
    OutputLines lines = {0};
    launch_read(self->launch, &self->output, OUTPUT_MAX);
    const char *at = text_chars(&self->output), *end = at + self->output.size;
    while (at < end) {
        const char *feed = memchr(at, '\n', (size_t)(end - at));
        Slice line = trimmed((Slice){at, (uint32_t)((feed ? feed : end) - at)});
        if (lines.first.size == 0) lines.first = line;
        lines.count += feed && line.size > 0;
        at = feed ? feed + 1 : end;
    }
    return lines;
}

static bool is_flood(const Program *self, OutputLines lines)
{
    return lines.count >= FLOOD_LINES || self->output.size >= OUTPUT_MAX;
}

static void fail_quoting(ProgramExchange *exchange, const char *before, Slice line,
                         const char *after)
{
    Text excerpt = {0};
    quote_terminal(&excerpt,
                   (Slice){line.chars, line.size < EXCERPT_BYTES ? line.size : EXCERPT_BYTES},
                   TERMINAL_LINE);
    fail(exchange, "%s \"%s%s\"%s", before, text_chars(&excerpt),
         line.size > EXCERPT_BYTES ? "..." : "", after);
    text_deinit(&excerpt);
}

static void fail_flood(ProgramExchange *exchange, OutputLines lines)
{
    fail_quoting(exchange, "Your program floods its output, beginning with", lines.first,
                 ". " USE_STDERR);
}

static void fail_exit(ProgramExchange *exchange, int status)
{
    if (status > LAUNCH_SIGNAL)
        fail(exchange, "Your program crashed or was killed (signal %d) before it answered.",
             status - LAUNCH_SIGNAL);
    else
        fail(exchange,
             "Your program exited with status %d before it answered. It must answer each line "
             "until its input ends.",
             status);
}

/* --- the exchange --- */

void program_send(Program *self, ProgramExchange *exchange, SimTime now)
{
    OutputLines lines = read_output(self);
    if (is_flood(self, lines)) {
        fail_flood(exchange, lines);
    } else if (lines.first.size > 0 && self->has_answered) {
        fail_quoting(exchange, "After its last answer, your program also printed", lines.first,
                     ". " USE_STDERR);
    } else {
        char line[EXCHANGE_TEXT_SIZE + 1];
        snprintf(line, sizeof(line), "%s\n", exchange->text);
        launch_write(self->launch, slice_of(line));
        self->deadline = now + exchange->timeout;
        exchange->state = EXCHANGE_SENT;
    }
}

static void take_answer(Program *self, ProgramExchange *exchange, Slice answer)
{
    if (answer.size >= sizeof(exchange->text) || memchr(answer.chars, '\0', answer.size)) {
        fail_quoting(exchange, "Your program printed", answer,
                     ", which is no line of UTF-8 text under 1,024 bytes.");
        return;
    }
    snprintf(exchange->text, sizeof(exchange->text), "%.*s", (int)answer.size, answer.chars);
    exchange->state = EXCHANGE_ANSWERED;
    self->has_answered = true;
    /* The start of a further line stays, so that the next request finds it. */
    uint32_t end = self->output.size;
    while (self->output.chars[end - 1] != '\n') end--;
    memmove(self->output.chars, self->output.chars + end, self->output.size - end);
    text_cut(&self->output, self->output.size - end);
}

static void fail_silence(ProgramExchange *exchange)
{
    Text span = {0};
    text_append_span(&span, exchange->timeout);
    fail(exchange, "Your program has not answered within %s.", span.chars);
    text_deinit(&span);
}

void program_receive(Program *self, ProgramExchange *exchange, SimTime now)
{
    int status;
    bool has_ended = launch_poll(self->launch, &status); /* first, so that no output is missed */
    OutputLines lines = read_output(self);
    bool is_late = now >= self->deadline;
    if (is_flood(self, lines)) {
        fail_flood(exchange, lines);
    } else if (self->is_input_closed && lines.first.size > 0) {
        fail(exchange, "Your program answered only after its input was closed, so it buffers. Read "
                       "one line at a time, and flush standard output after each answer.");
    } else if (lines.count > 1) {
        fail_quoting(exchange, "Your program printed several lines for one request, first",
                     lines.first, ". " USE_STDERR);
    } else if (lines.count == 1) {
        take_answer(self, exchange, lines.first);
    } else if (has_ended && !self->is_input_closed) {
        fail_exit(exchange, status);
    } else if (is_late && lines.first.size > 0) {
        fail_quoting(exchange, "Your program printed", lines.first, " without a line feed.");
    } else if (is_late && !self->has_answered && !self->is_input_closed) {
        /* A program that buffers its output flushes it when it ends. */
        launch_close_input(self->launch);
        self->is_input_closed = true;
        self->deadline = now + FLUSH_SPAN;
    } else if (is_late || has_ended) {
        fail_silence(exchange);
    }
}
