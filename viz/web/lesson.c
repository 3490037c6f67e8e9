/* lesson.c -- lesson mode in a browser. The C code draws only the figure, and describes the texts and controls as JSON,
 * which viz/web/player/lesson.ts turns into HTML. */
#include "viz/web/web.h"

#include "viz/app/lab.h"
#include "viz/figures/input/areas.h"
#include "viz/screens/lesson/settings_strip.h"

#include <math.h>

#define FIGURE_SCALE_MIN 0.7F /* least scale beside the terminal: 20 px text must keep 14 px */

/* --- beats --- */

/* Returns the number of the beat shown, from 1; the end card counts as one more beat. Returns 0 in the dashboard. */
EXPORT uint32_t page_beat(void)
{
    const LessonPlayer *lesson = &web_app()->lesson;
    const RunPlayer *walk = &web_app()->run;
    if (run_is_shown(web_app()))
        return walk->wanted > 0 && walk->wants_final ? walk->wanted : walk->screen.step + 1;
    return lesson->is_shown ? lesson_position(web_app()) + 1 : 0;
}

/* Shows a lesson's beat (from 1) or its closing page; the first beat if the number is too large. A run without beats
 * opens as free play or as a walkthrough instead. Returns the number of the lesson's beats that are known so far. */
EXPORT uint32_t page_show_beat(uint32_t beat)
{
    App *app = web_app();
    const LessonScreen *screen = &app->lesson.screen;
    if (app->live.is_open && !app->run.screen.has_lesson && !app->run.is_open && !app->lab) {
        if (!app->lesson.is_shown) lesson_toggle_dashboard(app);
    } else if (!lesson_show(app, beat - 1) && !live_open_free_play(app, true) && run_open(app)) {
        if (beat > 1) run_go_to(app, beat - 1, true);
        else run_play_step(app, 0);
    } else if (screen->beats.count > 0 && beat > screen->beats.count + 1 && !screen->failure) {
        lesson_go_to(app, 0);
    }
    web_restart_clock();
    return screen->beats.count;
}

EXPORT void page_show_dashboard(void)
{
    App *app = web_app();
    if (!app->lesson.is_shown) return;
    lesson_toggle_dashboard(app);
    app->ui.message[0] = '\0';
}

/* Returns true if a lab is hiding the cluster's true state, which the dashboard would give away. */
EXPORT bool page_conceals(void)
{
    return lab_conceals(web_app());
}

/* Returns the name of the view to which the user can switch from the dashboard, as of the dashboard's last frame. */
EXPORT const char *page_other_view(void)
{
    return web_app()->ui.other_view;
}

/* Switches from the dashboard to the same moment in the walkthrough, or to that moment's beat in a lesson. */
EXPORT void page_leave_dashboard(void)
{
    App *app = web_app();
    if (app->branches) branch_close(app);
    if (!app->lesson.is_shown) lesson_toggle_dashboard(app);
    web_restart_clock();
}

EXPORT void page_set_still(bool is_still)
{
    web_app()->lesson.is_still = is_still;
}

/* Marks the lesson as part of a course website; call it after page_open. `next_title` is "" in the last lesson. */
EXPORT void page_set_course(const char *next_title)
{
    CoursePlace *place = &web_app()->lesson.screen.course;
    place->has_list = true;
    snprintf(place->next_title, sizeof(place->next_title), "%s", next_title);
}

EXPORT LessonRequest page_take_request(void)
{
    LessonPlayer *lesson = &web_app()->lesson;
    LessonRequest request = lesson->request;
    lesson->request = REQUEST_NOTHING;
    return request;
}

/* --- the figure --- */

/* Returns the figure's area for a layout: `shape` 0 is wide, 1 narrow, 2 portrait, and 3 a walkthrough on a phone. */
static Rect area_of(uint32_t shape)
{
    if (shape == 3) return RUN_PHONE_AREA;
    return shape == 0 ? FIGURE_AREA : shape == 1 ? FIGURE_NARROW : FIGURE_PORTRAIT;
}

/* Returns the rect that a canvas must show for a figure of this Shape (figure.ts): its area and a margin. */
EXPORT const Rect *page_figure_frame(uint32_t shape)
{
    static Rect frame;
    frame = figure_frame(area_of(shape));
    return &frame;
}

EXPORT void page_set_shape(uint32_t shape)
{
    lesson_set_bare(web_app(), area_of(shape));
}

/* Chooses the tallest layout of the figure beside the terminal whose text is still legible in a canvas of this size, in
 * CSS px. Returns the figure's scale. */
EXPORT float page_fit_beside_terminal(float width, float height)
{
    App *app = web_app();
    LiveFigure *figure = &app->run.screen.figure;
    const float heights[] = {FIGURE_TERMINAL.h, FIGURE_TALL_PHONE, FIGURE_TERMINAL_PHONE.h,
                             FIGURE_ROW_LIMIT, FIGURE_TERMINAL_ROW.h};
    Rect area = FIGURE_TERMINAL, frame = figure_frame(area);
    float margin = frame.h - area.h;
    for (size_t i = 0; i < ARRAY_LENGTH(heights); i++) {
        area.h = heights[i];
        if (height >= (area.h + margin) * FIGURE_SCALE_MIN) break;
    }
    float scale = fminf(width / frame.w, height / (area.h + margin));
    area.w = fminf(area.w + roundf(width / scale) - frame.w, FIGURE_NARROW.w);
    if (area.h != app->lesson.screen.bare_area.h) { /* switch to the new height without animation */
        array_clear(&figure->still.objects);
        figure->elapsed = figure->change_ms;
    }
    lesson_set_bare(app, area);
    return scale;
}

/* Draws the illustration of one takeaway of the end card, within `width` and `height`. */
EXPORT const DrawList *page_takeaway(uint32_t index, float width, float height)
{
    return end_card_draw_objects(&web_app()->lesson.screen, index, (Rect){0, 0, width, height});
}

/* --- the content --- */

static void add_header(cJSON *json, LessonScreen *screen, bool has_beat, bool is_lab)
{
    static const char *const controls[] = {[MOTION_NO_CONTROL] = "",
                                           [MOTION_PAUSE] = "Pause",
                                           [MOTION_RESUME] = "Resume",
                                           [MOTION_REPLAY] = "Replay"};
    StripChips chips = {0};
    cJSON_AddStringToObject(json, "place", lesson_screen_place(screen).chars);
    cJSON_AddStringToObject(json, "motion",
                            has_beat ? controls[lesson_screen_control(screen)] : "");
    cJSON *settings = cJSON_AddArrayToObject(json, "settings");
    if (has_beat || is_lab) settings_strip_read(screen, &chips);
    for (uint32_t i = 0; i < chips.count; i++) {
        cJSON *chip = cJSON_CreateObject();
        cJSON_AddStringToObject(chip, "text", chips.items[i].text.chars);
        cJSON_AddBoolToObject(chip, "isNew", chips.items[i].is_new);
        cJSON_AddItemToArray(settings, chip);
    }
    array_deinit(NULL, &chips);
}

/* Returns, as JSON, the texts and controls that accompany the figure of the last frame. */
EXPORT const char *page_lesson(void)
{
    App *app = web_app();
    LessonScreen *screen = &app->lesson.screen;
    bool is_walkthrough = run_is_shown(app);
    bool is_live = app->live.is_open,
         has_figure = is_live || is_walkthrough || screen->beat < screen->beats.count;
    bool is_lab = is_live && app->lab;
    ViewAction pending = app->live.pending.action;
    Content content = {0}, menu = {0};
    cJSON *json = cJSON_CreateObject();
    if (is_live) live_screen_content(&app->run.screen, screen, &content);
    else if (is_walkthrough) run_screen_content(&app->run.screen, &content);
    else lesson_screen_content(screen, &content);
    if (is_walkthrough) web_add_chapters(json);
    node_menu_content(&app->menu, &app->model, &menu);
    if (is_walkthrough && run_screen_episode(&app->run.screen)->kind == EPISODE_END)
        app->lesson.has_reached_end = true;
    web_add_work(json);
    add_header(json, screen, has_figure && !is_live && !is_walkthrough, is_lab);
    cJSON_AddStringToObject(json, "title", lesson_screen_title(screen).chars);
    cJSON_AddStringToObject(json, "state", content.state ? content.state : "");
    cJSON_AddStringToObject(json, "clock", content.clock);
    cJSON_AddNumberToObject(json, "beats", lesson_screen_beat_count(screen));
    cJSON_AddBoolToObject(json, "isLive", is_live);
    cJSON_AddBoolToObject(json, "isLab", is_lab);
    cJSON_AddBoolToObject(json, "hasTerminal", content.has_terminal);
    /* Let the user type while the terminal is opening, except after "Connect": redis-cli would not be running yet. */
    cJSON_AddBoolToObject(json, "opensTerminal",
                          live_action_opens_terminal(pending) && pending != RUN_CONNECT);
    cJSON_AddBoolToObject(json, "isLong", content.is_long);
    cJSON_AddBoolToObject(json, "canSelect", is_live || live_can_pause(app));
    cJSON_AddNumberToObject(json, "selected", app->menu.is_open ? app->menu.host : -1);
    const Model *model = lesson_screen_source(screen)->model;
    web_add_items(json, "items", &content, model, &screen->page.palette);
    web_add_items(json, "menu", &menu, model, &screen->page.palette);
    if (has_figure)
        web_add_figure(cJSON_AddObjectToObject(json, "figure"), app_still(app), model,
                       screen->to_room);
    content_deinit(&content);
    content_deinit(&menu);
    return web_json(json);
}

/* --- input --- */

/* Performs the action of a button or other control that the page shows as HTML. Action 0 only closes a node's menu. */
EXPORT void page_activate(int action, int argument)
{
    lesson_activate(web_app(), (Hit){.action = action, .argument = argument});
}

EXPORT void page_control_motion(void)
{
    page_activate(LESSON_MOTION, 0);
}

EXPORT void page_switch_branch(void)
{
    page_activate(LESSON_OTHER_BRANCH, 0);
}

EXPORT void page_select_host(uint32_t host)
{
    page_activate(RUN_SELECT, (int)host);
}

EXPORT void page_slide(uint32_t stop, bool is_released)
{
    turn_act(web_app(), TURN_PICK, stop);
    if (is_released) turn_release_slider(web_app());
    web_app()->dirty = true;
}

EXPORT void page_type(const char *text)
{
    App *app = web_app();
    edit_set(&app->lesson.screen.turn.field, text);
    turn_take_text(app);
    app->lesson.screen.turn.focus = FIELD_UNFOCUSED; /* the page's HTML input has the focus */
    app->dirty = true;
}
