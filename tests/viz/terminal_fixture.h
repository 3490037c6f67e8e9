/* terminal_fixture.h -- A TerminalFixture is a run with the model of its terminal, for tests that need no window. In
 * all texts, <1> stands for the ID of n1, and so on. */
#ifndef TESTS_TERMINAL_FIXTURE_H
#define TESTS_TERMINAL_FIXTURE_H

#include "tests/support/script_run.h"
#include "viz/scene/run_index.h"
#include "viz/terminal/terminal.h"

#define FORMED_CLUSTER "c = cluster { primaries = 3, replicas = 1, formed = true } wait '1s' "

typedef struct TerminalFixture {
    ScriptRun run;
    Model model;
    RunIndex index;
    TerminalModel *terminal;
    TerminalOptions options;
    Text expanded, result; /* buffers for the returned strings, valid until the next call */
} TerminalFixture;

TerminalFixture *term_open(const char *source);
void term_close(TerminalFixture *fixture);
void term_seek(TerminalFixture *fixture, uint64_t seq);
/* term_record appends a TERMINAL record, and term_enter runs a line in the interpreter. Both then seek to the end. */
void term_record(TerminalFixture *fixture, const char *kind, const char *text);
void term_enter(TerminalFixture *fixture, const char *line);

const char *term_expand(TerminalFixture *fixture, const char *text);
/* Returns all rows as text. Badges are [n1] and (n4), an abridged ID is #, and a fold begins with + or, if open, -. */
const char *term_rows(TerminalFixture *fixture);
const char *term_explanation(TerminalFixture *fixture, uint32_t row);
uint32_t term_row_count(const TerminalFixture *fixture);
void term_expect(const char *got, const char *want);

#endif
