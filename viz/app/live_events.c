/* live_events.c -- see live_events.h. */
#include "viz/app/live_events.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/app/app.h"

#include <string.h>

static const char *name_of(const App *app, HostId host)
{
    return app->model.state.hosts.items[host].name;
}

static Records records_after(const App *app, TraceType type, uint64_t after)
{
    return records_between(&app->index.records, (int)type, after, app->model.state.seq);
}

static Text *begin_report(App *app)
{
    app->live.last_action = 0;
    text_clear(&app->live.screen.event);
    return &app->live.screen.event;
}

/* Returns the record that started the host's current process, or 0 if that was before record `after`. */
static uint64_t started_after(const App *app, HostId host, uint64_t after)
{
    return records_last_of(records_after(app, TRACE_PROCESS_STARTED, after), host).seq;
}

static const char *state_at_restart(const App *app, HostId host)
{
    Records changes = records_after(app, TRACE_KEY_CHANGED, started_after(app, host, 0));
    TraceRecord record;
    while (records_take_first(&changes, &record)) {
        if (record.host == host && record.u.KEY_CHANGED.change == KEY_LOADED)
            return "with old data";
    }
    return "empty";
}

static void report_lost_key(App *app, TraceText key, uint64_t after)
{
    const WatchedIndex *watched = &app->index.watched;
    uint64_t now = app->model.state.seq;
    KeyState last;
    if (!watched_is_lost(watched, key, now, &last)) return;
    if (last.change == KEY_SYNCED && last.seq > after &&
        watched_state(watched, key, last.from, now).change == KEY_CRASHED)
        text_append(begin_report(app), "*%s* restarted %s, and *%s* copied it. Keys are lost.",
                    name_of(app, last.from), state_at_restart(app, last.from),
                    name_of(app, last.host));
    else if (last.change == KEY_CRASHED && started_after(app, last.host, after) > 0)
        text_append(begin_report(app), "*%s* restarted %s. Keys are lost.", name_of(app, last.host),
                    state_at_restart(app, last.host));
}

static void report_lost_keys(App *app, uint64_t after)
{
    const Text *rows = &app->live.screen.figure.rows;
    PictureRow row;
    for (uint32_t i = 0; picture_row((TraceText){text_chars(rows), rows->size}, i, &row); i++) {
        if (strcmp(figure_text(row.cells[0]).chars, "key") == 0)
            report_lost_key(app, row.cells[1], after);
    }
}

static void report_migrations(App *app, uint64_t after)
{
    Records changes = records_after(app, TRACE_ROLE_CHANGED, after);
    TraceRecord record;
    while (records_take_first(&changes, &record)) {
        if (record.u.ROLE_CHANGED.reason != ROLE_MIGRATION) continue;
        HostId primary = app->model.state.nodes.items[record.u.ROLE_CHANGED.primary].host;
        text_append(begin_report(app),
                    "The spare replica *%s* migrated to *%s*, which had no working replica.",
                    name_of(app, record.host), name_of(app, primary));
    }
}

void live_report_events(App *app, uint64_t after)
{
    report_migrations(app, after);
    report_lost_keys(app, after);
}
