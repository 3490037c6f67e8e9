/* move.c -- slots by hand: chosen in the map by mouse or keys, and given to a node. What moves them is
 * redis-cli's reshard, a process of the script; its Lua line is printed. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/scene/choice.h"

void move_choose(App *app, uint16_t from, uint16_t to)
{
    app->ui.has_choice = true;
    app->ui.choice_from = from;
    app->ui.choice_to = to;
    app->dirty = true;
}

void move_choose_none(App *app)
{
    app->ui.has_choice = app->ui.choosing = app->ui.carrying = false;
    app->dirty = true;
}

/* Whoever has only walked to a slot means that one. */
static bool has_slots(App *app)
{
    if (!app->ui.has_choice && app->ui.slot_by_key && app->ui.hovered_slot >= 0)
        move_choose(app, (uint16_t)app->ui.hovered_slot, (uint16_t)app->ui.hovered_slot);
    if (!app->ui.has_choice) app_message(app, "Select slots first: drag over the slot map.");
    return app->ui.has_choice;
}

void move_to(App *app, HostId host)
{
    ScriptMove move = {.to = host};
    Text why = {0}, line = {0};
    if (!has_slots(app)) return;
    choice_slots(&app->ui, &move.first, &move.last);
    if (host >= app->model.state.hosts.count) {
        app_message(app, "Select a node first: click it or press Tab.");
    } else if (app->source.script && !choice_fits(&app->model, &app->ui, host, &why)) {
        app_message(app, "%s", text_chars(&why));
    } else if (hand_stand_here(app)) {
        uint64_t seq = trace_count(app->source.trace);
        script_move_lua(app->source.script, &move, &line);
        if (hand_do(app, text_chars(&line))) {
            app->move_seq = seq;
            move_choose_none(app);
        }
    }
    text_deinit(&why);
    text_deinit(&line);
}

/* "*** Please fix ..." -> "Please fix ..." */
static int without_stars(TraceText *text)
{
    while (text->size > 0 && (*text->chars == '*' || *text->chars == ' ')) {
        text->chars++;
        text->size--;
    }
    return (int)text->size;
}

void move_watch(App *app)
{
    TraceRecord record;
    while (app->move_seq > 0 && app->move_seq < app->model.state.seq) {
        trace_get(app->source.trace, ++app->move_seq, &record);
        if (record.type != TRACE_OPERATION_ENDED) continue;
        TraceText why = record.u.OPERATION_ENDED.why;
        app->move_seq = 0;
        if (record.u.OPERATION_ENDED.done) return;
        int size = without_stars(&why);
        app_message(app, "redis-cli has stopped: %.*s.", size, why.chars);
    }
}
