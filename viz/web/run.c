/* run.c -- what the run screen adds to lesson.c in a browser: its stage, time bar, side panel and setup. */
#include "viz/web/web.h"

#include "viz/app/learner.h"
#include "viz/figures/input/areas.h"
#include "viz/panels/dock/dock.h"
#include "viz/screens/run/parts.h"

#include <math.h>
#include <string.h>

#define STAGE_SCALE_MIN 0.65F
#define WIDE_RATIO      1.5F

/* Lays the figure out for a canvas of this size, in CSS px, and returns its scale. */
EXPORT float page_fit_stage(float width, float height)
{
    Rect area = RUN_PHONE_AREA, frame = figure_frame(area);
    float scale = fminf(width / frame.w, fmaxf(height / frame.h, STAGE_SCALE_MIN));
    /* A wide canvas has the window's width, unless that would make the text smaller than it is there. */
    if (width > height * WIDE_RATIO)
        scale = fminf(scale, fmaxf(width / figure_frame(FIGURE_AREA).w, 1));
    area.w = fminf(area.w + roundf(width / scale) - frame.w, FIGURE_AREA.w);
    area.h = fmaxf(area.h + roundf(height / scale) - frame.h, FIGURE_TERMINAL_ROW.h);
    lesson_set_bare(web_app(), area);
    return scale;
}

/* Adds the label and start time of each episode, as text that a screen reader reads for the time bar. */
static void add_chapters(cJSON *object, const RunScreen *screen)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    Text text = {0};
    for (uint32_t i = 0; i < count; i++) {
        text_append(&text, "%s at %.1f s. ", episodes[i].label,
                    (double)episodes[i].begin.time / 1e9);
        if (screen->hidden_after > 0 && episodes[i].record == screen->hidden_after) break;
    }
    cJSON_AddStringToObject(object, "chapters", text_chars(&text));
    text_deinit(&text);
}

/* Adds the tabs of the side panel, and either the open tab's `items`, or else the `caption` of its canvas. */
static void add_panel(cJSON *panel, App *app)
{
    const RunScreen *screen = &app->run.screen;
    const ShardPalette *palette = &app->lesson.screen.surface.page.palette;
    Content tabs = {0}, content = {0};
    Text caption = {0};
    details_add_tabs(screen, &tabs);
    web_add_items(panel, "tabs", &tabs, NULL, NULL);
    if (details_content(screen, &content))
        web_add_items(panel, "items", &content, &app->model, palette);
    else dock_caption(&(Scene){.model = &app->model, .ui = &app->ui}, &caption);
    cJSON_AddStringToObject(panel, "name", details_tab_name(app->ui.dock));
    cJSON_AddStringToObject(panel, "caption", text_chars(&caption));
    cJSON_AddNumberToObject(panel, "first", app->ui.dock_first);
    text_deinit(&caption);
    content_deinit(&content);
    content_deinit(&tabs);
}

/* Adds the centre of the button that the window would draw on the stage, such as Heal on the wall. */
static void add_anchor(cJSON *run, RunScreen *screen)
{
    HitList *hits = &screen->surface->hits;
    uint32_t count = hits->items.count;
    uint32_t drawn = screen->surface->page.list.items.count;
    if (!screen->is_frozen) stage_buttons_draw(screen);
    screen->surface->page.list.items.count = drawn; /* the page has an HTML button instead */
    if (hits->items.count == count) return;
    const Hit *button = &hits->items.items[count];
    cJSON *anchor = cJSON_AddObjectToObject(run, "anchor");
    cJSON_AddNumberToObject(anchor, "action", button->action);
    cJSON_AddNumberToObject(anchor, "x", (double)rect_center(button->rect).x);
    cJSON_AddNumberToObject(anchor, "y", (double)rect_center(button->rect).y);
    hits->items.count = count;
}

void web_add_run(cJSON *object)
{
    App *app = web_app();
    const RunScreen *screen = &app->run.screen;
    if (app->ui.has_panel && !run_screen_has_terminal(screen))
        add_panel(cJSON_AddObjectToObject(object, "panel"), app);
    if (screen->lab) return;
    cJSON *run = cJSON_AddObjectToObject(object, "run");
    add_chapters(run, screen);
    add_anchor(run, &app->run.screen);
    cJSON_AddNumberToObject(run, "step", screen->is_paused_lesson ? 0 : screen->step + 1);
    cJSON_AddBoolToObject(run, "isCutting", screen->cut.is_choosing);
}

/* Draws the open tab of the side panel; call it after page_frame. The rectangle is that of the tab's canvas in the
 * figure's px, of which `scale` make one px of the tab. So a pointer's events on both canvases can go to page_input,
 * and a drag can lead from the slot map to a node. */
EXPORT const DrawList *page_panel(float x, float y, float width, float height, float scale)
{
    RunScreen *screen = &web_app()->run.screen;
    PanelCanvas *canvas = &screen->canvas;
    screen->panel = (Rect){x, y, width, height};
    canvas->to_grid = (Transform){scale, {x, y}};
    if (!screen->is_frozen) details_draw_canvas(screen, width / scale, height / scale);
    for (uint32_t i = 0; i < canvas->surface.hits.items.count; i++) {
        Hit hit = canvas->surface.hits.items.items[i];
        hit_add(&screen->surface->hits, transform_rect(canvas->to_grid, hit.rect), hit.action,
                hit.argument);
    }
    return &canvas->surface.page.list;
}

/* --- the time bar --- */

/* Returns NULL during a replay, when the last picture must stay. */
EXPORT const DrawList *page_time_bar(float width)
{
    RunScreen *screen = &web_app()->run.screen;
    uint32_t hit_count = screen->surface->hits.items.count;
    const DrawList *list = screen->is_frozen ? NULL : time_bar_draw_alone(screen, width);
    screen->surface->hits.items.count = hit_count; /* the bar's areas would cover the figure's */
    return list;
}

/* Returns the virtual time in seconds at `x`, in px of the time bar that was drawn last. */
EXPORT double page_time_at(float x)
{
    return (double)time_bar_time_at(&web_app()->run.screen, x) / 1e9;
}

EXPORT void page_seek(double seconds)
{
    if (web_app()->run.screen.is_frozen) return;
    web_app()->ui.paused = true;
    run_scrub(web_app(), (SimTime)(seconds * 1e9 + 0.5));
}

EXPORT void page_toggle_pause(void)
{
    page_activate(RUN_TOGGLE_PAUSE, 0);
}

/* --- the setup of free play --- */

/* Returns the chosen settings, as free_play_append_settings writes them. */
EXPORT const char *page_setup(void)
{
    static Text settings;
    text_clear(&settings);
    free_play_append_settings(web_app(), &settings);
    return text_chars(&settings);
}

/* Starts free play without the actions that were saved for its settings. */
EXPORT void page_restart_free_play(void)
{
    learner_restart_free_play(web_app());
    web_restart_clock();
}

/* --- the cluster of the start page --- */

EXPORT void page_introduce(void)
{
    free_play_introduce(web_app());
    web_restart_clock();
}

/* Plays free play in real time. */
EXPORT void page_show_cluster(void)
{
    web_app()->ui.speed_permille = 1000;
    app_present(web_app(), 0);
    page_introduce();
}

/* Crashes the node that the user has clicked on the start page. Returns false if there is no such node. */
EXPORT bool page_crash(const char *name)
{
    App *app = web_app();
    if (!app->run.screen.is_endless) return false;
    page_introduce();
    for (uint32_t host = 0; host < app->model.state.hosts.count; host++) {
        const HostState *state = &app->model.state.hosts.items[host];
        if (strcmp(state->name, name) != 0 || !state_runs_node(state)) continue;
        run_command(app, (RunCommand){RUN_CRASH, (HostId)host, 0});
        return true;
    }
    return false;
}
