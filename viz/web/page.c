/* page.c -- the view in a browser: what viz/web/player calls of it.
 *
 * All of the simulator, the script host and the view's logic is the same as in slotscope-view. The
 * player (viz/web/player) paints the draw list, measures texts, and turns what a person does into
 * Input. Texts go in and out as UTF-8 bytes. */
#include "viz/web/web.h"

#include "viz/screens/run/control/requests.h"
#include "viz/app/learner.h"
#include "viz/app/listing.h"

#include "sim/base/bytes.h"
#include "sim/trace/trace.h"

#include <stdlib.h>
#include <string.h>

/* viz/web/player/painter.ts reads the draw list in place. */
#define IS_AT(field, word)                                                                         \
    static_assert(offsetof(DrawItem, field) == 4 * (word), "painter.ts knows where " #field " i"   \
                                                           "s")
IS_AT(rect, 1);
IS_AT(radius, 5);
IS_AT(fill, 8);
IS_AT(stroke.color, 9);
IS_AT(stroke.dash, 11);
IS_AT(stroke.round_caps, 14);
IS_AT(pattern, 15);
IS_AT(face, 18);
IS_AT(first, 21);
IS_AT(columns, 23);
IS_AT(shade, 25);
static_assert(sizeof(DrawItem) == 4 * 26, "painter.ts knows the size of an item");

#define BUSY_MS_MAX 8000 /* for which a script with a watchdog may block the page */

static App own;
static bool is_open, has_watchdog;
static Error problem;
static AppOptions options;
static Text setting_texts;
static struct {
    bool is_set, is_paused;
    SimTime time;
    Text request; /* as page_request returns it */
} linked;         /* the moment that a link names, until the run can seek it */

static uint64_t milliseconds(void *state)
{
    (void)state;
    return (uint64_t)emscripten_get_now();
}

/* How wide the player's font makes a text; proportional to the size. */
EM_JS(float, js_text_width, (int face, float size, const char *chars, int count),
      { return Module.textWidth(face, size, chars, count); });

static float text_width_of(void *state, FontFace face, float size, const char *chars,
                           uint32_t count)
{
    (void)state;
    return js_text_width((int)face, size, chars, (int)count);
}

/* For how long the browser has been waiting since this was first asked. */
EM_JS(double, js_busy_ms, (void), {
    if (!Module.busySince) {
        Module.busySince = performance.now();
        queueMicrotask(function() { Module.busySince = 0; });
    }
    return performance.now() - Module.busySince;
});

static const char *watchdog(void)
{
    if (js_busy_ms() < BUSY_MS_MAX) return NULL;
    return "the script has blocked the page for too long; use fewer nodes or shorter loops, or run "
           "it with `slotscope run`";
}

App *web_app(void)
{
    return web_folder_run() ? web_folder_run() : &own;
}

Shell *web_shell(void)
{
    return &own.own_shell;
}

TextMetrics web_metrics(void)
{
    return (TextMetrics){.state = &own, .width = text_width_of}; /* `state` identifies them */
}

void web_restart_clock(void)
{
    wall_start(&web_shell()->wall, web_app());
}

/* --- opening --- */

/* Before page_open. `settings` are lines of name=value, as --set takes them. Unless the user has chosen the seed,
 * a saved scenario plays its own. */
EXPORT void page_set_options(uint32_t seed_low, uint32_t seed_high, const char *settings,
                             bool is_seed_chosen)
{
    options = (AppOptions){.source.seed = (uint64_t)seed_high << 32 | seed_low};
    options.source.is_default_seed = !is_seed_chosen;
    text_clear(&setting_texts);
    text_append(&setting_texts, "%s", settings);
    char *at = setting_texts.size > 0 ? (char *)(uintptr_t)text_chars(&setting_texts) : NULL;
    while (at && *at != '\0' && options.source.setting_count < SCRIPT_SETTINGS_MAX) {
        char *end = strchr(at, '\n'), *equals = strchr(at, '=');
        if (end) *end = '\0';
        if (equals && (!end || equals < end)) {
            *equals = '\0';
            options.source.settings[options.source.setting_count++] =
                (ScriptSetting){at, equals + 1};
        }
        at = end ? end + 1 : NULL;
    }
}

/* Before page_open: whether the script is ended if it blocks the page. */
EXPORT void page_set_watchdog(bool is_on)
{
    has_watchdog = is_on;
}

/* A scenario or a trace. False: page_problem() says why, and what was open stays. No screen is
 * shown until page_show_beat or page_reach. */
EXPORT bool page_open(const char *name, const char *bytes, uint32_t size)
{
    static App next;
    problem = (Error){{0}};
    memset(&next, 0, sizeof(next));
    options.source.watchdog = has_watchdog ? watchdog : NULL;
    bool is_trace = memchr(bytes, '\0', size) != NULL;
    if (is_trace
            ? !source_open_trace(&next.source, name, bytes, size, &problem)
            : !source_open_script(&next.source, name, bytes, size, &options.source, &problem)) {
        source_close(&next.source);
        return false;
    }
    Shell shell = own.own_shell;
    next.lesson.screen.surface.bare_area = own.lesson.screen.surface.bare_area;
    if (is_open) app_close(&own);
    memcpy(&own, &next, sizeof(own));
    options.theme = shell.theme;
    app_start(&own, &options);
    own.shell->is_still = shell.is_still;
    own.shell->hides_messages = shell.hides_messages;
    own.shell->window = shell.window;
    own.shell->metrics = own.metrics = web_metrics();
    own.shell->wall = (Wall){.milliseconds = milliseconds, .spare_ms = 10};
    web_restart_clock();
    linked.is_set = false;
    is_open = true;
    return true;
}

/* Why the last page_open failed; "" if it did not. */
EXPORT const char *page_problem(void)
{
    return problem.text;
}

/* The state of the script, for the editor: the `text` of the script panel unless that is the script itself, the `times`
 * of its lines, its running `line`, the number of interactive `changes`, and its `failure` with the time `failedAt`. */
EXPORT const char *page_script(void)
{
    App *app = web_app();
    const Source *source = &app->source;
    const ScriptPanel *panel = &app->run.screen.script;
    bool has_failed = source->status == SCRIPT_FAILED;
    bool has_times = app_shows(app, &run_screen_kind) && app->run.screen.hidden_after == 0;
    cJSON *json = cJSON_CreateObject(), *times = cJSON_AddArrayToObject(json, "times");
    SimTime failed_at = has_failed ? script_failed_at(source->script) : 0;
    if (!app->run.pending.action) listing_write(app);
    for (uint32_t i = 0; has_times && i < panel->lines.count; i++) {
        SimTime time = panel->lines.items[i].time;
        cJSON_AddItemToArray(times, time == SIM_TIME_NEVER
                                        ? cJSON_CreateNull()
                                        : cJSON_CreateNumber((double)time / 1e9));
    }
    if (panel->has_actions) cJSON_AddStringToObject(json, "text", text_chars(&panel->text));
    cJSON_AddBoolToObject(json, "isFreePlay", free_play_is_source(source));
    cJSON_AddNumberToObject(json, "line",
                            has_failed && app->time >= failed_at ? 0 : panel->running);
    cJSON_AddNumberToObject(json, "changes", source->by_hand.count);
    cJSON_AddStringToObject(json, "failure", has_failed ? source->failure.text : "");
    cJSON_AddNumberToObject(json, "failedAt", (double)failed_at / 1e9);
    return web_json(json);
}

/* --- time --- */

/* Free play must first have begun, and have restored the saved actions. */
static void seek_linked_moment(void)
{
    App *app = web_app();
    if (!linked.is_set || app->run.opens_free_play || learner_is_replaying(app)) return;
    linked.is_set = false;
    if (!app_shows(app, &run_screen_kind)) return;
    app->ui.paused = linked.is_paused;
    run_reach(app, linked.time);
}

static void try_linked_request(void)
{
    App *app = web_app();
    const RunPlayer *run = &app->run;
    if (linked.request.size == 0 || linked.is_set || run->wants_time || run->target.is_set ||
        run->screen.is_loading)
        return;
    if (app_shows(app, &run_screen_kind))
        request_input_set(app, linked.request.chars[0] == 'S',
                          linked.request.chars + strlen("GET:"));
    text_clear(&linked.request);
}

/* Returns the request that the user is trying, such as "GET:cart:mia", or "". */
EXPORT const char *page_request(void)
{
    static Text text;
    const ShownRequest *request = &web_app()->run.screen.request;
    text_clear(&text);
    if (request->is_open && request->key.size > 0)
        text_append(&text, "%s:%s", request->is_write ? "SET" : "GET", request->key.chars);
    return text_chars(&text);
}

/* Tries such a request at the moment of the preceding page_reach. */
EXPORT void page_link_request(const char *request)
{
    text_clear(&linked.request);
    if (strlen(request) > strlen("GET:")) text_append(&linked.request, "%s", request);
}

/* Shows a moment, in seconds, on the run screen. The run gets there over the next frames. */
EXPORT void page_reach(double seconds, bool is_paused)
{
    App *app = web_app();
    if (app->lab) return; /* a lab that has begun cannot move in time */
    lesson_pause_end(app);
    if (lesson_is_available(app)) run_open(app);
    else if (!run_is_shown(app)) app_present(app, 0);
    linked.is_set = true;
    linked.is_paused = is_paused;
    linked.time = (SimTime)(seconds * 1e9 + 0.5);
    seek_linked_moment();
    web_restart_clock();
}

/* One turn between two pictures, as the window's loop has it (viz/app/loop.c). */
EXPORT void page_turn(void)
{
    seek_linked_moment();
    shell_work(web_shell());
    try_linked_request();
}

EXPORT void page_set_paused(bool is_paused)
{
    App *app = web_app();
    if (app->ui.paused != is_paused) play_pause(app);
}

EXPORT double page_time(void)
{
    return (double)web_app()->time / 1e9;
}

/* How far the run can be shown. */
EXPORT double page_end(void)
{
    App *app = web_app();
    return (double)(run_is_shown(app) ? app->run.read.time : source_end(&app->source)) / 1e9;
}

EXPORT bool page_stands(void)
{
    App *app = web_app();
    return !run_is_shown(app) || app->ui.paused || app->ui.question_open;
}

EXPORT bool page_is_dirty(void)
{
    return shell_is_dirty(web_shell());
}

EXPORT bool page_has_screen(void)
{
    return web_shell()->stack.count > 0;
}

/* Runs a script to its end, and gives the trace as `slotscope run --trace` writes it: *size bytes, until the next
 * call. */
EXPORT const uint8_t *page_trace(uint32_t *size)
{
    App *app = web_app();
    static ByteWriter trace;
    Error failure;
    if (app->source.script) runner_advance_to(app->source.script, SIM_TIME_MAX, &failure);
    trace.size = 0;
    trace_write(app->source.trace, &trace);
    *size = (uint32_t)trace.size;
    return trace.bytes;
}

/* --- the picture --- */

EXPORT void page_resize(int width, int height, float scale)
{
    app_resize(web_app(), width, height, scale);
    web_shell()->is_dirty = true;
}

EXPORT float page_natural_scale(int width, int height)
{
    return app_natural_scale(width, height);
}

/* The draw list: four arrays of {items, count, capacity}: items, points, characters, colours. */
EXPORT const DrawList *page_frame(void)
{
    TextMetrics metrics = web_metrics();
    web_folder_set_bare(own.lesson.screen.surface.bare_area);
    app_frame(web_app(), &metrics);
    return web_shell()->drawn.list;
}

EXPORT uint32_t page_stage_color(void)
{
    return theme_get(web_shell()->theme)->stage;
}

EXPORT uint32_t page_panel_color(void)
{
    return theme_get(web_shell()->theme)->panel;
}

EXPORT ThemeName page_theme(void)
{
    return web_shell()->theme;
}

EXPORT void page_set_theme(ThemeName theme)
{
    web_shell()->theme = theme;
    web_shell()->is_dirty = true;
}
