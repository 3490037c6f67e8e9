/* terminal_bench.c -- types into the window's terminal in tests, and reads its panel (terminal_bench.h). */
#include "tests/viz/terminal_bench.h"

#include "tests/viz/draw_expect.h"

void enter_line(Bench *bench, const char *line)
{
    type(bench, line);
    press(bench, KEY_RETURN);
}

void press_control(Bench *bench, uint32_t key)
{
    press_with(bench, key, MODIFIER_CTRL);
}

const char *typed_line(const Bench *bench)
{
    return bench->app.terminal->line.chars;
}

const char *node_id_of(const Bench *bench, HostId host)
{
    Sim *sim = script_sim(bench->app.source.script);
    return sim_node_id(sim, sim_host_node(sim, host));
}

const char *shown_prompt(Bench *bench)
{
    return app_terminal_status(&bench->app).prompt;
}

uint32_t panel_count(const Bench *bench, const char *part)
{
    return draw_occurs(&bench->app.terminal->panel.page.list, part);
}

Point panel_text_at(const Bench *bench, const char *start)
{
    const AppTerminal *terminal = bench->app.terminal;
    return transform_point(terminal->to_window, draw_text_at(&terminal->panel.page.list, start));
}
