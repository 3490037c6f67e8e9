/* stages.c -- see stages.h. */
#include "viz/assignment/stages.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

#define LABEL_MAX 12U
#define MARGIN    6U /* the width of "pass  " */

/* Prints a line of a failure. If two spaces follow its first word, that word is a label in the margin. */
static void print_row(Printer *printer, const char *line)
{
    char first[LABEL_MAX + 8];
    size_t word = strcspn(line, " "), label = word + strspn(line + word, " ");
    if (label < word + 2 || label > LABEL_MAX) label = 0;
    snprintf(first, sizeof(first), "      %.*s", (int)label, line);
    printer_wrap(printer, first, STYLE_FAINT, line + label, STYLE_PLAIN);
}

static void print_failures(Printer *printer, const char *failures)
{
    Text line = {0};
    for (const char *at = failures; *at; at += line.size + 1) {
        text_clear(&line);
        text_append_bytes(&line, at, (uint32_t)strcspn(at, "\n"));
        print_row(printer, text_chars(&line));
    }
    text_deinit(&line);
}

/* A step without expectations is no stage if it has no name, or only returns to the stage that has failed. */
static bool is_stage(const Stages *self)
{
    return self->has_expectation ||
           (self->name.size > 0 && strcmp(self->name.chars, text_chars(&self->last_failed)) != 0);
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
    if (!is_stage(self) && !problem[0]) {
        text_clear(&self->name);
        return;
    }
    const char *failures = text_chars(&self->failures);
    Text message = {0};
    text_append_bytes(&message, failures, (uint32_t)strcspn(failures, "\n"));
    JunitCase test = {"assignment", self->name.size > 0 ? self->name.chars : "scenario",
                      .details = self->failures.chars, .time = now - self->begin};
    test.result = self->failures.size > 0 ? JUNIT_FAILED
                  : problem[0]            ? JUNIT_ERROR
                  : self->has_expectation ? JUNIT_PASSED
                                          : JUNIT_SKIPPED;
    printer_wrap(printer, looks[test.result].word, looks[test.result].style, test.name,
                 STYLE_PLAIN);
    print_failures(printer, failures);
    test.message = test.result == JUNIT_FAILED  ? text_chars(&message)
                   : test.result == JUNIT_ERROR ? problem
                                                : "the stage was not run";
    junit_add(&self->results, &test);
    text_deinit(&message);
    if (test.result == JUNIT_FAILED) {
        text_clear(&self->last_failed);
        text_append(&self->last_failed, "%s", test.name);
    }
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
    text_deinit(&self->last_failed);
    text_deinit(&self->name);
    text_deinit(&self->failures);
}

/* --- reading the printed verdicts --- */

static void add_details(StageVerdict *verdict, Slice line)
{
    Text *message = &verdict->message;
    text_append(&verdict->details, "%.*s\n", (int)line.size, line.chars);
    if (scan_ends(slice_of(text_chars(message)), ".")) return;
    uint32_t end = scan_find(line, 0, ". ");
    text_append(message, "%s%.*s", message->size > 0 ? " " : "", (int)(end + (end < line.size)),
                line.chars);
}

bool stages_parse(const char *printed, StageVerdicts *verdicts)
{
    for (const char *at = printed; *at; at += *at == '\n') {
        Slice line = {at, (uint32_t)strcspn(at, "\n")}, rest = scan_from(line, MARGIN);
        at += line.size;
        if (line.size == 0) return verdicts->count > 0; /* the summary follows */
        if (scan_starts(line, " ") && verdicts->count > 0) {
            add_details(&verdicts->items[verdicts->count - 1], rest);
            continue;
        }
        StageVerdict verdict = {.has_passed = scan_starts(line, "pass ")};
        rest = scan_from(rest, scan_over(rest, 0, SCAN_DIGITS " "));
        text_append_bytes(&verdict.name, rest.chars, rest.size);
        array_push(NULL, verdicts, verdict);
    }
    return false;
}

void stage_verdicts_deinit(StageVerdicts *verdicts)
{
    for (uint32_t i = 0; i < verdicts->count; i++) {
        text_deinit(&verdicts->items[i].name);
        text_deinit(&verdicts->items[i].details);
        text_deinit(&verdicts->items[i].message);
    }
    array_deinit(NULL, verdicts);
}
