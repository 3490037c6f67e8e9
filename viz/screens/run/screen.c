/* screen.c -- lays out the run screen, and draws its header and its transport; see screen.h. */
#include "viz/screens/run/parts.h"

#include "viz/figures/input/areas.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/screens/run/lab.h"

#define PHONE           ((Rect){0, 0, 390, 664})
#define PHONE_WIDTH_MAX 480.0F
#define ROW             32.0F /* the height of a row of small buttons */
#define STAGE_TOP       58.0F
#define STAGE_BOTTOM    520.0F
#define PANEL_GAP       24.0F /* includes the margin of the figure's background */

typedef void ControlList(const RunScreen *screen, Content *content);

typedef struct RunLayout {
    bool is_phone;
    Rect header, panels, figure, actions, caption, steps, bar;
    Rect speed; /* this and the play button only in an upright window */
    Point play;
} RunLayout;

const Episode *run_screen_episode(const RunScreen *screen)
{
    uint32_t count;
    return &episodes_list(screen->episodes, &count)[screen->steps.items[screen->step].episode];
}

const SlotWalk *run_screen_slot(const RunScreen *screen)
{
    if (screen->lab) return NULL;
    const SlotWalk *slot = &screen->steps.items[screen->step].slot;
    bool is_live = screen->is_endless || screen->ui->is_served;
    if (screen->followed.count > 0) return &screen->followed;
    return slot->count > 0 && (screen->is_slide || !is_live) ? slot : NULL;
}

bool run_screen_is_end(const RunScreen *screen)
{
    return !screen->lab && run_screen_episode(screen)->kind == EPISODE_END;
}

bool run_screen_is_upright(const RunScreen *screen)
{
    /* On a phone, a long caption can leave a page a stage that is wider than tall. */
    return screen->grid.h > screen->grid.w || screen->grid.w < PHONE_WIDTH_MAX;
}

bool run_screen_has_terminal(const RunScreen *screen)
{
    return screen->ui->has_panel && screen->ui->dock == DOCK_CONSOLE;
}

/* --- layout --- */

static float step_button_width(RunScreen *screen, const ContentItem *item, float height)
{
    if (item->action == LESSON_BACK) return height;
    return button_width(screen->surface, text_chars(&item->text), (ViewAction)item->action);
}

/* Returns the width that the caption leaves to the buttons for the steps. */
static float steps_width(RunScreen *screen)
{
    Content content = {0};
    float width = 0;
    if (!screen->surface->is_export) controls_add_steps(screen, &content);
    for (uint32_t i = 0; i < content.items.count; i++)
        width += step_button_width(screen, &content.items.items[i], BUTTON_HEIGHT) + 16;
    content_deinit(&content);
    return width;
}

static RunLayout wide_layout(RunScreen *screen)
{
    bool has_buttons = !screen->surface->is_export;
    float left = has_buttons ? 244 : MARGIN;
    Rect stage = {MARGIN, STAGE_TOP, CONTENT_WIDTH, STAGE_BOTTOM - STAGE_TOP};
    /* The buttons also run below the side panel, so that they keep their places when it opens. */
    Rect actions = rect_take_bottom(&stage, has_buttons ? ROW : 0);
    if (screen->ui->has_panel) {
        float width = details_width(screen);
        screen->panel = (Rect){rect_right(stage) + FIGURE_BLEED - width, stage.y - 8, width,
                               stage.h + (has_buttons ? 5.0F : 8.0F)};
        stage.w = screen->panel.x - PANEL_GAP - stage.x;
    }
    stage.h -= 10;
    return (RunLayout){.header = {MARGIN, 10, CONTENT_WIDTH + 8, ROW + 2},
                       .figure = stage,
                       .actions = rect_inset(actions, -8, 0),
                       .caption = {MARGIN, 525, CONTENT_WIDTH - steps_width(screen), 91},
                       .steps = {MARGIN, 542, CONTENT_WIDTH, BUTTON_HEIGHT},
                       .bar = {left, 622, MARGIN + CONTENT_WIDTH + 8 - left, 90}};
}

/* In an upright window, the side panel is a sheet below the stage. */
static RunLayout phone_layout(RunScreen *screen)
{
    bool has_buttons = !screen->surface->is_export;
    Rect room = rect_inset(screen->grid, 16, 6);
    RunLayout layout = {.is_phone = true, .figure = RUN_PHONE_AREA};
    layout.header = rect_inset(rect_take_top(&room, screen->setup[0] ? ROW : 28), 12, 0);
    /* One slot's migration and the end card need the whole height to stay legible. */
    bool is_tall = (run_screen_slot(screen) || run_screen_is_end(screen)) && !screen->ui->has_panel;
    layout.panels = rect_take_top(&room, has_buttons && !is_tall ? ROW : 0);
    layout.steps = layout.speed = rect_take_bottom(&room, 46);
    layout.bar = rect_take_bottom(&room, screen->ui->question_open ? 170 : 38);
    layout.caption = rect_inset(rect_take_bottom(&room, 92), 0, 4);
    if (screen->ui->has_panel)
        screen->panel = rect_inset(rect_take_bottom(&room, room.h * 0.6F), -8, 4);
    layout.actions =
        rect_take_bottom(&room, has_buttons && (!is_tall || screen->followed.count > 0) ? ROW : 0);
    layout.figure.y = room.y + 12;
    layout.figure.h = rect_bottom(room) - 10 - layout.figure.y;
    layout.play = (Point){38, rect_center(layout.steps).y};
    layout.speed = (Rect){68, layout.play.y - ROW / 2, 146, ROW};
    return layout;
}

/* --- the parts --- */

static void draw_row(RunScreen *screen, ControlList *list, Rect *row, TextAlign align)
{
    Content content = {0};
    if (!screen->surface->is_export && row->h > 0) list(screen, &content);
    content_draw_row(screen->surface, &content, row, align);
    content_deinit(&content);
}

/* Draws a text at one end of *row, as far as it fits, and shortens *row by the text and a gap. */
static void take_label(Diagram *page, Rect *row, TextStyle style, const char *text)
{
    style.width = row->w;
    float width = diagram_text_width(page, style, text), y = rect_center(*row).y;
    bool is_right = style.align == ALIGN_RIGHT;
    if (!text[0] || row->w < 60) return;
    diagram_label(page, (Point){is_right ? rect_right(*row) : row->x, y}, style, "%s", text);
    (is_right ? rect_take_right : rect_take_left)(row, width + 16);
}

static void draw_header(RunScreen *screen, RunLayout *layout)
{
    Surface *surface = screen->surface;
    Diagram *page = &surface->page;
    Rect *row = &layout->header, *panels = layout->is_phone ? &layout->panels : row;
    TextStyle style = {.size = layout->is_phone ? TEXT_SIZE_DENSE : TEXT_SIZE_SMALL,
                       .align = ALIGN_RIGHT,
                       .color = page->colors.text3};
    char beat[32];
    snprintf(beat, sizeof(beat), "Beat %u", screen->step + 1);
    if (surface->is_export) take_label(page, row, style, beat);
    if (surface->is_export || (layout->is_phone && panels->h > 0))
        take_label(page, surface->is_export ? row : panels,
                   (TextStyle){style.size, .is_mono = true,
                               .align = surface->is_export ? ALIGN_RIGHT : ALIGN_LEFT},
                   controls_clock(screen).chars);
    if (surface->is_export && !layout->is_phone)
        take_label(page, row, style, controls_status(screen).chars);
    draw_row(screen, controls_add_panels, panels, ALIGN_RIGHT);
    style.align = ALIGN_LEFT;
    take_label(page, row, (TextStyle){style.size, .weight = WEIGHT_SEMIBOLD}, screen->title.chars);
    draw_row(screen, controls_add_setup, row, ALIGN_LEFT);
    take_label(page, row, style, screen->is_paused_lesson ? "Lesson paused" : "");
    take_label(page, row, style, screen->file);
    style.color = page->colors.text2;
    take_label(page, row, style, controls_step_title(screen).chars);
}

static void draw_play_and_speed(Surface *surface, const UiState *ui, Point at, Rect speed)
{
    Diagram *page = &surface->page;
    Content content = {0};
    Point triangle[] = {{at.x - 6, at.y - 10}, {at.x + 11, at.y}, {at.x - 6, at.y + 10}};
    button_draw(surface, (Rect){at.x - 22, at.y - 22, 44, 44}, BUTTON_OUTLINED, "",
                RUN_TOGGLE_PAUSE);
    if (ui->paused) draw_polygon(&page->list, triangle, 3, page->colors.text, STROKE_NONE);
    for (int i = 0; i < 2 && !ui->paused; i++)
        draw_rect(&page->list, (Rect){at.x - 7 + 9 * (float)i, at.y - 8, 5, 16}, 1,
                  page->colors.text, STROKE_NONE);
    controls_add_speed(ui, &content);
    content_draw_row(surface, &content, &speed, ALIGN_LEFT);
    content_deinit(&content);
}

void run_transport_draw(Surface *surface, const UiState *ui, const char *clock)
{
    draw_play_and_speed(surface, ui, (Point){54, 664}, (Rect){88, 664, 156, ROW});
    diagram_label(&surface->page, (Point){92, 640}, (TextStyle){.is_mono = true}, "%s", clock);
}

/* Draws the buttons for the steps from the right. Where they reach the speed, that is left out. */
static void draw_steps(RunScreen *screen, RunLayout *layout)
{
    Content content = {0};
    controls_add_steps(screen, &content);
    for (uint32_t i = content.items.count; i-- > 0;) {
        ViewAction action = (ViewAction)content.items.items[i].action;
        const char *label = action == LESSON_BACK ? "" : text_chars(&content.items.items[i].text);
        float width = step_button_width(screen, &content.items.items[i], layout->steps.h);
        if (layout->is_phone && action == RUN_REPLAY) continue;
        if (layout->is_phone && action == LESSON_NEXT) width -= 24;
        button_draw(screen->surface, rect_take_right(&layout->steps, width),
                    i + 1 == content.items.count ? BUTTON_FILLED : BUTTON_OUTLINED, label, action);
        rect_take_right(&layout->steps, layout->is_phone ? 6 : 12);
    }
    layout->speed.w = fminf(layout->speed.w, rect_right(layout->steps) - layout->speed.x);
    content_deinit(&content);
}

static void draw_transport(RunScreen *screen, RunLayout *layout)
{
    draw_steps(screen, layout);
    if (screen->ui->question_open) {
        run_choices_draw(screen, layout->is_phone
                                     ? layout->bar
                                     : (Rect){MARGIN, layout->bar.y, CONTENT_WIDTH, 80});
        return;
    }
    time_bar_draw(screen, layout->bar);
    if (screen->surface->is_export) return;
    if (layout->is_phone)
        draw_play_and_speed(screen->surface, screen->ui, layout->play, layout->speed);
    else run_transport_draw(screen->surface, screen->ui, controls_clock(screen).chars);
}

/* --- the screen --- */

static void begin_page(RunScreen *screen, const ShardPalette *palette)
{
    diagram_begin(&screen->surface->page, screen->source->metrics, palette);
    screen->surface->page.is_dense = true;
}

static void draw_stage(RunScreen *screen, Rect room)
{
    Rect area = run_figure_draw(screen, room);
    screen->stage = figure_frame(room);
    screen->surface->to_room = transform_fit(figure_frame(area), screen->stage);
    begin_page(screen, &screen->figure.still.palette);
}

static void draw_parts(RunScreen *screen, RunLayout layout)
{
    Diagram *page = &screen->surface->page;
    float more = run_caption_height(screen, layout.caption) - layout.caption.h;
    layout.figure.h = fmaxf(layout.figure.h - more, 0);
    layout.actions.y -= more;
    screen->panel.h = fmaxf(screen->panel.h - more, 0);
    Rect above = rect_inset(layout.figure, -8, -4);
    rect_take_top(&layout.figure, fminf(banner_height(screen->surface, above.w), layout.figure.h));
    draw_stage(screen, layout.figure);
    banner_draw(screen->surface, above);
    draw_header(screen, &layout);
    draw_row(screen, controls_add_views, &layout.actions, ALIGN_LEFT);
    draw_row(screen, controls_add_actions, &layout.actions, ALIGN_RIGHT);
    TextStyle style = {TEXT_SIZE_DENSE, .color = page->colors.text2};
    FigureText status = controls_status(screen);
    if (layout.actions.h > 0 && !screen->is_loading &&
        diagram_text_width(page, style, status.chars) <= layout.actions.w)
        take_label(page, &layout.actions, style, status.chars);
    run_caption_draw(screen, layout.caption);
    draw_transport(screen, &layout);
}

static void draw_all(RunScreen *screen, Rect window)
{
    Surface *surface = screen->surface;
    screen->panel = (Rect){0};
    if (!screen->lab) run_caption_read(screen);
    run_protocol_read(screen);
    begin_page(screen, &(ShardPalette){.theme = theme_get(screen->source->theme)});
    if (surface_is_bare(surface)) {
        draw_stage(screen, surface->bare_area);
        surface->to_room = transform_then(surface->to_room, transform_fit(screen->stage, window));
        screen->stage = window;
    } else if (screen->lab) {
        draw_stage(screen, FIGURE_TERMINAL);
        screen->panel = lab_screen_draw(screen->lab);
        banner_draw(surface, FIGURE_TERMINAL);
    } else {
        draw_parts(screen, window.h > window.w ? phone_layout(screen) : wide_layout(screen));
    }
    if (screen->panel.h > 0 && !run_screen_has_terminal(screen))
        details_draw(screen, screen->panel);
    diagram_finish(&surface->page);
}

/* Says over the last picture how far the replay is. */
static void draw_progress(DrawList *list, RunScreen *screen)
{
    const Theme *theme = theme_get(screen->source->theme);
    Rect stage = transform_rect(screen->to_window, screen->stage);
    Point center = rect_center(stage);
    float size = fminf(TEXT_SIZE_LABEL * screen->to_window.scale, stage.w / 24);
    draw_rect(list, stage, 0, color_alpha(theme->stage, 0.85F), STROKE_NONE);
    draw_text(list, center, ALIGN_CENTER, FONT_SANS_MEDIUM, size, theme->text, screen->status);
}

/* Makes the messages on the stage clickable, and rings the selected one. */
static void mark_messages(DrawList *list, RunScreen *screen, Transform to_window)
{
    for (uint32_t i = 0; i < screen->protocol.messages.count; i++) {
        const DrawnMessage *message = &screen->protocol.messages.items[i];
        Rect bounds = transform_rect(to_window, rect_inset(message->bounds, -6, -6));
        hit_add(&screen->surface->hits, bounds, RUN_EXAMINE, (int64_t)message->transit.seq);
        if (message->transit.seq == screen->ui->chosen_message)
            draw_rect(list, bounds, bounds.h / 2, COLOR_NONE,
                      stroke_solid(screen->surface->page.colors.text, 2 * to_window.scale));
    }
}

static Rect grid_of(const RunScreen *screen, Rect window)
{
    if (surface_is_bare(screen->surface)) return window;
    if (window.h <= window.w || screen->lab) return LESSON_GRID;
    return (Rect){0, 0, PHONE.w, fmaxf(PHONE.h, PHONE.w * window.h / window.w)};
}

void run_screen_frame(DrawList *list, RunScreen *screen, float width, float height)
{
    Surface *surface = screen->surface;
    Rect window = {0, 0, width, height};
    surface->source = screen->source;
    hit_clear(&surface->hits);
    if (!screen->is_frozen) screen->grid = grid_of(screen, window);
    screen->to_window = transform_fit(screen->grid, window);
    if (!screen->is_frozen) draw_all(screen, window);
    Transform figure = run_screen_figure_transform(screen);
    for (uint32_t i = 0; i < surface->hits.items.count; i++)
        surface->hits.items.items[i].rect =
            transform_rect(screen->to_window, surface->hits.items.items[i].rect);
    draw_rect(list, window, 0, surface->page.colors.stage, STROKE_NONE);
    draw_copy(list, &surface->figure, 0, surface->figure.items.count, figure, 1);
    if (!screen->is_frozen && !surface->is_export)
        live_figure_mark(list, &surface->hits, &screen->figure.still, screen->ui, figure);
    if (!screen->is_frozen && !surface->is_export) run_end_mark(list, screen, figure);
    if (!screen->is_frozen && screen->ui->paused && !surface->is_export &&
        !cut_is_active(&screen->cut))
        mark_messages(list, screen, figure);
    draw_copy(list, &surface->page.list, 0, surface->page.list.items.count, screen->to_window, 1);
    if (screen->is_frozen && screen->status[0]) draw_progress(list, screen);
}

Transform run_screen_figure_transform(const RunScreen *screen)
{
    return transform_then(screen->surface->to_room, screen->to_window);
}

void run_screen_content(RunScreen *screen, Content *content)
{
    content->has_terminal = run_screen_has_terminal(screen);
    banner_content(screen->surface, content);
    if (screen->lab) {
        lab_screen_content(screen->lab, content);
        if (screen->lab->is_preparing) return;
        content_add_button(content, CARD_TITLE, LESSON_WORK, CARD_OPEN);
        if (!lab_state_is_concealed(&screen->lab->state)) controls_add_panels(screen, content);
        return;
    }
    FigureText status = controls_status(screen);
    snprintf(content->clock, sizeof(content->clock), "%.60s%s%.20s", status.chars,
             status.chars[0] ? " · " : "", controls_clock(screen).chars);
    content->state = screen->is_paused_lesson ? figure_text(trace_text("Lesson paused"))
                                              : controls_step_title(screen);
    run_caption_content(screen, content);
    protocol_content(&screen->protocol, content);
    if (run_screen_is_end(screen)) run_end_content(screen, content);
    else time_bar_content(screen, content);
    controls_add_views(screen, content);
    controls_add_actions(screen, content);
    controls_add_speed(screen->ui, content);
    controls_add_setup(screen, content);
    controls_add_panels(screen, content);
    controls_add_steps(screen, content);
}

void run_screen_deinit(RunScreen *screen)
{
    episodes_destroy(screen->episodes);
    array_deinit(NULL, &screen->steps);
    array_deinit(NULL, &screen->chapters);
    caption_deinit(&screen->caption);
    live_figure_deinit(&screen->figure);
    protocol_deinit(&screen->protocol);
    cut_clear(&screen->cut);
    text_deinit(&screen->script.text);
    text_deinit(&screen->script.notice);
    text_deinit(&screen->script.saved);
    text_deinit(&screen->script.refused);
    array_deinit(NULL, &screen->script.lines);
    text_deinit(&screen->note);
    text_deinit(&screen->event);
    text_deinit(&screen->rows);
    draw_deinit(&screen->canvas.list);
    hit_deinit(&screen->canvas.hits);
}
