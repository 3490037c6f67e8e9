/* terminal_fixture.c -- keeps a run with the model of its terminal, for tests without a window (terminal_fixture.h). */
#include "tests/viz/terminal_fixture.h"

#include "sim/base/text/quote.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void term_seek(TerminalFixture *fixture, uint64_t seq)
{
    run_index_update(&fixture->index, fixture->model.trace);
    model_seek_record(&fixture->model, seq);
    terminal_update(fixture->terminal, &fixture->model, &fixture->index.records, fixture->options);
}

TerminalFixture *term_open(const char *source)
{
    TerminalFixture *fixture = mem_alloc(NULL, sizeof(*fixture));
    fixture->run = script_run_whole(source, 1);
    fixture->terminal = terminal_create();
    model_init(&fixture->model, sim_trace(script_sim(fixture->run.script)));
    term_seek(fixture, trace_count(fixture->model.trace));
    return fixture;
}

void term_close(TerminalFixture *fixture)
{
    terminal_destroy(fixture->terminal);
    run_index_deinit(&fixture->index);
    model_deinit(&fixture->model);
    script_run_close(&fixture->run);
    text_deinit(&fixture->expanded);
    text_deinit(&fixture->result);
    mem_free(NULL, fixture, sizeof(*fixture));
}

const char *term_expand(TerminalFixture *fixture, const char *text)
{
    const TraceState *state = &fixture->model.state;
    text_clear(&fixture->expanded);
    while (*text != '\0') {
        bool is_id = text[0] == '<' && text[1] >= '1' && text[1] <= '9' && text[2] == '>';
        if (is_id)
            text_append_bytes(&fixture->expanded,
                              state->nodes.items[state->hosts.items[text[1] - '1'].node].id,
                              NODE_ID_SIZE);
        else text_append_bytes(&fixture->expanded, text, 1);
        text += is_id ? 3 : 1;
    }
    return text_chars(&fixture->expanded);
}

void term_record(TerminalFixture *fixture, const char *kind, const char *text)
{
    Error err;
    Command command = {.kind = CMD_NOTE,
                       .host = HOST_NONE,
                       .text = slice_of(kind),
                       .text2 = slice_of(term_expand(fixture, text))};
    command.u.note.type = TRACE_TERMINAL;
    CU_ASSERT_TRUE_FATAL(script_submit(fixture->run.script, &command, NULL, &err));
    term_seek(fixture, trace_count(fixture->model.trace));
}

void term_enter(TerminalFixture *fixture, const char *line)
{
    Script *script = fixture->run.script;
    Error err;
    Text lua = {0};
    text_append(&lua, "terminal(");
    quote_lua(&lua, slice_of(term_expand(fixture, line)));
    text_append(&lua, ", { background = true })");
    CU_ASSERT_TRUE_FATAL(script_do(script, text_chars(&lua), &err));
    text_deinit(&lua);
    for (int i = 0; i == 0 || terminal_status(fixture->terminal).is_running; i++) {
        CU_ASSERT_TRUE_FATAL(i < 600 &&
                             script_run(script, sim_now(script_sim(script)) + 100 * SIM_MS, &err) !=
                                 SCRIPT_FAILED);
        term_seek(fixture, trace_count(fixture->model.trace));
    }
}

static void append_badge(TerminalFixture *fixture, TerminalBadge badge)
{
    text_append(&fixture->result, badge.is_replica ? "(%s)" : "[%s]",
                fixture->model.state.hosts.items[badge.host].name);
}

static void append_spans(TerminalFixture *fixture, const StyledText *text)
{
    for (uint32_t i = 0; i < text->spans.count; i++) {
        const TerminalSpan *span = &text->spans.items[i];
        if (span->style == TERMINAL_BADGE) append_badge(fixture, span->badge);
        else if (span->full_size == NODE_ID_SIZE && span->size < NODE_ID_SIZE)
            text_append(&fixture->result, "#");
        else text_append_bytes(&fixture->result, text->shown.chars + span->first, span->size);
    }
}

uint32_t term_row_count(const TerminalFixture *fixture)
{
    return terminal_status(fixture->terminal).row_count;
}

const char *term_rows(TerminalFixture *fixture)
{
    TerminalRow row = {0};
    text_clear(&fixture->result);
    for (uint32_t i = 0; i < term_row_count(fixture); i++) {
        terminal_row(fixture->terminal, i, &row);
        if (row.kind >= TERMINAL_ROW_FOLDED)
            text_append(&fixture->result, row.kind == TERMINAL_ROW_FOLDED ? "+" : "-");
        if (row.badge.host != HOST_NONE) append_badge(fixture, row.badge);
        append_spans(fixture, &row.text);
        text_append(&fixture->result, "\n");
    }
    terminal_text_deinit(&row.text);
    return text_chars(&fixture->result);
}

const char *term_explanation(TerminalFixture *fixture, uint32_t row)
{
    TerminalExplanation explanation = {0};
    text_clear(&fixture->result);
    if (terminal_explain(fixture->terminal, row, &explanation))
        append_spans(fixture, &explanation.text);
    terminal_text_deinit(&explanation.text);
    return text_chars(&fixture->result);
}

void term_expect(const char *got, const char *want)
{
    if (strcmp(got, want) != 0) printf("\n  got:  %.2000s\n  want: %.2000s\n", got, want);
    CU_ASSERT_STRING_EQUAL(got, want);
}
