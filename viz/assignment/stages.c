/* stages.c -- see stages.h. */
#include "viz/assignment/stages.h"

#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

#define LABEL_MAX 12U
#define MAIN_ROW  "wrong  " /* the row of a failure that becomes its message in JUnit */

/* Prints a line of a failure. If two spaces follow its first word, that word is a label in the margin. */
static void print_row(Printer *printer, const char *line)
{
    char first[LABEL_MAX + 8];
    size_t word = strcspn(line, " "), label = word + strspn(line + word, " ");
    if (label < word + 2 || label > LABEL_MAX) label = 0;
    snprintf(first, sizeof(first), "      %.*s", (int)label, line);
    printer_wrap(printer, first, STYLE_FAINT, line + label, STYLE_PLAIN);
}

/* Prints the lines of `failures`, and sets *message to the one that says most. */
static void print_failures(Printer *printer, const char *failures, Text *message)
{
    Text line = {0};
    for (const char *at = failures; *at; at += line.size + 1) {
        text_clear(&line);
        text_append_bytes(&line, at, (uint32_t)strcspn(at, "\n"));
        const char *row = text_chars(&line);
        bool is_main = strncmp(row, MAIN_ROW, strlen(MAIN_ROW)) == 0;
        print_row(printer, row);
        if (!is_main && message->size > 0) continue;
        if (is_main) row += strlen(MAIN_ROW);
        text_clear(message);
        text_append(message, "%s", row + strspn(row, " "));
    }
    text_deinit(&line);
}

static void end_stage(Stages *self, SimTime now, const char *problem, Printer *printer)
{
    static const struct {
        const char *word;
        Style style;
    } looks[JUNIT_RESULT_COUNT] = {[JUNIT_PASSED] = {"pass  ", STYLE_GOOD},
                                   [JUNIT_FAILED] = {"FAIL  ", STYLE_BAD},
                                   [JUNIT_ERROR] = {"ERROR ", STYLE_BAD},
                                   [JUNIT_SKIPPED] = {"skip  ", STYLE_FAINT}};
    if (self->name.size == 0 && !self->has_expectation && !problem[0]) return;
    Text message = {0};
    JunitCase test = {"assignment", self->name.size > 0 ? self->name.chars : "scenario",
                      .details = self->failures.chars, .time = now - self->begin};
    test.result = self->failures.size > 0 ? JUNIT_FAILED
                  : problem[0]            ? JUNIT_ERROR
                  : self->has_expectation ? JUNIT_PASSED
                                          : JUNIT_SKIPPED;
    printer_wrap(printer, looks[test.result].word, looks[test.result].style, test.name,
                 STYLE_PLAIN);
    print_failures(printer, text_chars(&self->failures), &message);
    test.message = test.result == JUNIT_FAILED  ? text_chars(&message)
                   : test.result == JUNIT_ERROR ? problem
                                                : "the stage was not run";
    junit_add(&self->results, &test);
    text_deinit(&message);
    text_clear(&self->name);
    text_deinit(&self->failures);
    self->has_expectation = false;
}

void stages_read(Stages *self, const Trace *trace, Printer *printer)
{
    while (self->seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++self->seq, &record);
        if (record.type == TRACE_SAY) self->said_at = record.time;
        if (record.type == TRACE_STEP) {
            end_stage(self, record.time, "", printer);
            text_append_bytes(&self->name, record.u.STEP.text.chars, record.u.STEP.text.size);
            self->begin = record.time;
        }
        if (record.type != TRACE_EXPECT) continue;
        TraceText text = record.u.EXPECT.text;
        self->has_expectation = true;
        if (!record.u.EXPECT.held)
            text_append(&self->failures, "%.*s\n", (int)text.size, text.chars);
    }
}

void stages_finish(Stages *self, const Trace *trace, const char *problem, Printer *printer)
{
    stages_read(self, trace, printer);
    end_stage(self, trace_end(trace), problem, printer);
}

void stages_deinit(Stages *self)
{
    junit_deinit(&self->results);
    text_deinit(&self->name);
    text_deinit(&self->failures);
}
