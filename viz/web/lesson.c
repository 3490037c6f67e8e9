/* lesson.c -- a lesson or the run screen in a browser. The C code draws only the figure, and describes the texts and
 * controls as JSON, which viz/web/player/lesson.ts turns into HTML. */
#include "viz/web/web.h"

#include "viz/screens/run/control/requests.h"
#include "viz/figures/input/areas.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/lesson/settings_strip.h"
#include "viz/screens/run/control/lab.h"

#include <math.h>

#define FIGURE_SCALE_MIN 0.7F     /* least scale beside the terminal: 20 px text must keep 14 px */
#define BEAT_LAST        1000000u /* as in player/address.ts */
#define SHAPE_START      6u       /* as in player/figure.ts */
#define START_AREA       ((Rect){FIGURE_AREA.x, FIGURE_AREA.y, 500, 388})

/* --- beats --- */

/* Returns the number of the beat shown, from 1; the end card counts as one more beat, and free play has only one.
 * Returns 0 while a run plays by itself, because only a time can name its moment. */
EXPORT uint32_t page_beat(void)
{
    const App *app = web_app();
    bool is_live = app->lab || app->run.screen.is_endless || app->run.opens_free_play;
    return app_shows(app, &lesson_screen_kind) || is_live ? lesson_position(app) + 1 : 0;
}

/* Shows a lesson's beat (from 1) or its closing page; its last beat if the number is too large, except for
 * BEAT_LAST. A run without beats opens on the run screen instead, at that step. Returns the number of the lesson's
 * beats that are known so far, or 0 if the beat exists and a warning about looking ahead is shown instead. */
EXPORT uint32_t page_show_beat(uint32_t beat)
{
    App *app = web_app();
    const LessonScreen *screen = &app->lesson.screen;
    if (beat == BEAT_LAST && (!lesson_is_available(app) || lab_is_available(app))) beat = 1;
    if (!lesson_show(app, beat - 1)) {
        if (!run_is_shown(app)) app_present(app, 0);
        if (page_beat() == 0 && beat > 1) run_go_to(app, beat - 1, true);
        else if (page_beat() == 0) run_play_step(app, 0);
    } else if (screen->beats.count > 0 && beat > screen->beats.count + 1 && beat != BEAT_LAST &&
               !screen->failure) {
        look_ahead_follow_link(app, screen->beats.count - 1);
    }
    web_restart_clock();
    return screen->warning.chars[0] && beat <= screen->beats.count ? 0 : screen->beats.count;
}

/* Like page_show_beat, but for a click on the progress bar, which is a move of the learner and no link. */
EXPORT void page_choose_beat(uint32_t beat)
{
    App *app = web_app();
    if (!app_shows(app, &lesson_screen_kind) || app->lab) page_show_beat(beat);
    else if (look_ahead_move(app, beat - 1)) web_restart_clock();
}

EXPORT bool page_hides_messages(void)
{
    return web_shell()->hides_messages;
}

EXPORT void page_hide_messages(void)
{
    web_shell()->hides_messages = true;
}

EXPORT void page_set_still(bool is_still)
{
    web_shell()->is_still = is_still;
}

EXPORT LessonRequest page_take_request(void)
{
    LessonPlayer *lesson = &web_app()->lesson;
    LessonRequest request = lesson->request;
    lesson->request = REQUEST_NOTHING;
    return request;
}

/* --- the figure --- */

/* Returns the figure's area for a layout: `shape` 0 is wide, 1 narrow, and 2 portrait. */
static Rect area_of(uint32_t shape)
{
    if (shape == SHAPE_START) return START_AREA;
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
    if (area.h !=
        app->lesson.screen.surface.bare_area.h) { /* switch to the new height without animation */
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

bool web_draws_screen(void)
{
    const ScreenKind *kind = shell_top(web_app()->shell).kind;
    return kind && kind != &lesson_screen_kind && kind != &run_screen_kind &&
           kind != &lab_screen_kind && kind != &menu_screen_kind && !web_results();
}

static void add_menu(cJSON *json, const App *app)
{
    cJSON *menu = cJSON_AddObjectToObject(json, "menu");
    cJSON_AddNumberToObject(menu, "kind", app->menu.kind);
    cJSON_AddNumberToObject(menu, "host", app->menu.kind <= MENU_MOVE ? app->ui.selected : -1);
    cJSON_AddBoolToObject(menu, "isForm", app->menu.kind == MENU_SETUP);
    web_add_items(menu, "items", &app->menu.content, NULL, NULL);
}

/* Adds the class's votes for each choice, and the choice (from 1) whose votes are being typed in. */
static void add_hands(cJSON *json, LessonScreen *screen)
{
    uint64_t question = screen->beats.items[screen->beat].question;
    if (question == 0) return;
    Prediction prediction = lesson_prediction(screen, question);
    if (!prediction.has_hands) return;
    cJSON *hands = cJSON_AddObjectToObject(json, "hands"),
          *counts = cJSON_AddArrayToObject(hands, "counts");
    cJSON_AddNumberToObject(hands, "at", screen->hands_at);
    for (uint32_t i = 0; i < CHOICES_MAX; i++)
        cJSON_AddItemToArray(counts, cJSON_CreateNumber(prediction.hands[i]));
}

/* Lends `content` the items of a sweep or drill. The caller frees only its array. */
static void borrow_results(const ResultsPage *page, Content *content)
{
    for (uint32_t i = 0; i < page->content.items.count; i++)
        array_push(NULL, &content->items, page->content.items.items[i]);
    for (uint32_t i = 0; i < page->buttons.items.count; i++)
        array_push(NULL, &content->items, page->buttons.items.items[i]);
}

static const char *describe_results(const ResultsPage *page)
{
    App *app = web_app();
    Content content = {0};
    cJSON *json = cJSON_CreateObject(), *figure = cJSON_AddObjectToObject(json, "figure");
    add_header(json, &app->lesson.screen, false, false);
    cJSON_AddStringToObject(json, "title", text_chars(&page->title));
    cJSON_AddStringToObject(json, "state", "");
    cJSON_AddStringToObject(json, "clock", page->content.state.chars);
    cJSON_AddNumberToObject(json, "beats", 0);
    cJSON_AddNumberToObject(json, "firstBeat", 1);
    cJSON_AddNumberToObject(json, "lastBeat", 0);
    cJSON_AddTrueToObject(json, "isResults");
    cJSON_AddTrueToObject(json, "isLong");
    static const char *const absent[] = {"isDrawn",       "isLab",  "hasTerminal",
                                         "opensTerminal", "isDone", "canSelect"};
    for (size_t i = 0; i < ARRAY_LENGTH(absent); i++) cJSON_AddFalseToObject(json, absent[i]);
    borrow_results(page, &content);
    web_add_items(json, "items", &content, &app->model, &page->surface.page.palette);
    array_deinit(NULL, &content.items);
    web_add_figure(figure, &page->figure, &app->model, page->surface.to_room);
    return web_json(json);
}

/* Returns, as JSON, the texts and controls that accompany the figure of the last frame. */
EXPORT const char *page_lesson(void)
{
    if (web_results()) return describe_results(web_results());
    App *app = web_app();
    LessonScreen *screen = &app->lesson.screen;
    bool is_drawn = web_draws_screen(), is_run = run_is_shown(app) && !is_drawn;
    bool has_beat = !is_run && !is_drawn && screen->beat < screen->beats.count;
    bool is_lab = is_run && app->run.screen.lab;
    Content content = {0};
    cJSON *json = cJSON_CreateObject();
    if (is_run && !is_drawn) work_notice_content(screen, &content);
    if (is_run && web_folder_run()) content_add_button(&content, "Results", WEB_TO_FOLDER, 0);
    if (is_run) run_screen_content(&app->run.screen, &content);
    else if (!is_drawn) lesson_screen_content(screen, &content);
    else if (!web_shows_folder()) content_add_button(&content, "Back", SHELL_BACK, 0);
    if (is_run) web_add_run(json);
    if (menu_is_open(app)) add_menu(json, app);
    web_add_work(json);
    add_header(json, screen, has_beat, is_lab);
    cJSON_AddStringToObject(json, "title", lesson_screen_title(screen).chars);
    cJSON_AddStringToObject(json, "state", content.state.chars);
    cJSON_AddStringToObject(json, "clock", content.clock);
    cJSON_AddNumberToObject(json, "beats", page_beat() > 0 ? lesson_screen_beat_count(screen) : 0);
    cJSON_AddNumberToObject(json, "firstBeat", lesson_screen_first(screen) + 1);
    cJSON_AddNumberToObject(json, "lastBeat", lesson_screen_limit(screen));
    if (has_beat) add_hands(json, screen);
    cJSON_AddBoolToObject(json, "isDrawn", is_drawn);
    cJSON_AddBoolToObject(json, "isLab", is_lab);
    cJSON_AddBoolToObject(json, "hasTerminal", content.has_terminal);
    /* Let the user type while the terminal is opening, except after "Connect": redis-cli would not be running yet. */
    cJSON_AddBoolToObject(json, "opensTerminal",
                          lesson_pause_opens_terminal(app) &&
                              app->pause.pending.action != RUN_CONNECT);
    cJSON_AddBoolToObject(json, "isLong", content.is_long);
    cJSON_AddBoolToObject(json, "canSelect", is_run || lesson_can_pause(app));
    const Model *model = is_run ? &app->model : lesson_screen_source(screen)->model;
    web_add_items(json, "items", &content, model, &screen->surface.page.palette);
    if (has_beat || is_run)
        web_add_figure(cJSON_AddObjectToObject(json, "figure"), app_still(app), model,
                       screen->surface.to_room);
    content_deinit(&content);
    return web_json(json);
}

/* --- input --- */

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
    if (app->run.screen.request.is_open) {
        request_input_set(app, app->run.screen.request.is_write, text);
        return;
    }
    edit_set(&app->lesson.screen.turn.field, text);
    turn_take_text(app);
    app->lesson.screen.turn.focus = FIELD_UNFOCUSED; /* the page's HTML input has the focus */
    app->dirty = true;
}
