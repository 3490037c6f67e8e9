/* screen.c -- lays out the run screen, and draws its header and its transport; see screen.h. */
#include "viz/screens/run/parts.h"

#include "viz/figures/input/areas.h"
#include "viz/panels/pictures/pictures.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/screens/run/lab.h"

#define PHONE           ((Rect){0, 0, 390, 664})
#define PHONE_WIDTH_MAX 480.0F
#define GRID_WIDTH_MAX  1720.0F
#define STEP_BUTTON     46.0F /* the height of Back and Next */
#define NEXT_WIDTH      136.0F
#define PANEL_GAP       24.0F /* includes the margin of the figure's background */

typedef void ControlList(const RunScreen *screen, Content *content);

typedef struct RunLayout {
    bool is_phone;
    Rect title, buttons; /* one row, except on a phone */
    Rect figure, caption, bar, steps;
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

const SlotWalk *run_screen_close_up(const RunScreen *screen)
{
    const SlotWalk *slot = run_screen_slot(screen);
    const RequestPath *path = screen->request.is_open ? screen->request.path : NULL;
    return slot && (!path || slot_walk_shows(slot, screen->source->model, path)) ? slot : NULL;
}

bool run_screen_offers_request(const RunScreen *screen)
{
    const Model *model = screen->source->model;
    return !screen->lab && !screen->is_paused_lab && !screen->is_loading &&
           !screen->ui->question_open && !run_screen_is_end(screen) && model->shards.count > 0 &&
           (screen->is_endless || !picture_hides_nodes(model, screen->ui));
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

/* Whatever height the window has beyond 16:9 goes to the stage. */
static RunLayout wide_layout(RunScreen *screen)
{
    Rect room = rect_inset(screen->grid, 24, 0);
    RunLayout layout = {.title = rect_inset(rect_take_top(&room, 52), 16, 9)};
    layout.bar =
        rect_take_bottom(&room, screen->hides_time_bar && !screen->ui->question_open ? 8 : 68);
    layout.steps = rect_inset(layout.bar, 0, (layout.bar.h - STEP_BUTTON) / 2);
    layout.caption = rect_inset(rect_take_bottom(&room, 108), 8, 3);
    if (screen->ui->has_panel) {
        screen->panel = rect_take_right(&room, details_width(screen));
        rect_take_right(&room, PANEL_GAP - FIGURE_BLEED);
    }
    layout.figure = rect_inset(room, FIGURE_BLEED, 8);
    return layout;
}

/* In an upright window, the side panel is a sheet below the stage. */
static RunLayout phone_layout(RunScreen *screen)
{
    bool has_buttons = !screen->surface->is_export;
    Rect room = rect_inset(screen->grid, 8, 4);
    RunLayout layout = {.is_phone = true};
    layout.title = rect_inset(rect_take_top(&room, screen->setup[0] ? RUN_BUTTON : 26), 20, 0);
    layout.buttons = rect_inset(rect_take_top(&room, has_buttons ? RUN_BUTTON + 2 : 4), 0, 2);
    layout.steps = rect_take_bottom(&room, has_buttons ? STEP_BUTTON + 2 : 0);
    layout.bar = rect_inset(rect_take_bottom(&room, screen->ui->question_open ? 170 : 33), 8, 0);
    layout.caption = rect_inset(rect_take_bottom(&room, 94), 8, 1);
    if (screen->ui->has_panel)
        screen->panel = rect_inset(rect_take_bottom(&room, room.h * 0.6F), 0, 4);
    layout.figure = rect_inset(room, FIGURE_BLEED, 8);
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

/* The state of the file, or else the script's step, follows the title, or stands below it if the row is too short. */
static void draw_titles(RunScreen *screen, Rect row, bool is_phone)
{
    Diagram *page = &screen->surface->page;
    FigureText step = controls_state(screen);
    const char *title = screen->title.chars, *second = screen->file[0] ? screen->file : step.chars;
    TextStyle style = {is_phone ? RUN_TEXT_MIN : TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD};
    Rect upper = {row.x, row.y - 11, row.w, row.h};
    bool fits =
        diagram_text_width(page, style, title) + diagram_text_width(page, style, second) + 16 <
        row.w;
    bool is_stacked = !fits && second[0] && !is_phone && !screen->setup[0];
    if (!fits) style.size -= 2;
    if (is_stacked) row.y += 11;
    take_label(page, is_stacked ? &upper : &row, style, title);
    draw_row(screen, controls_add_setup, &row, ALIGN_LEFT);
    take_label(page, &row, (TextStyle){style.size, .color = page->colors.text2}, second);
}

/* The buttons take their room first, so that no text can move them. */
static void draw_header(RunScreen *screen, RunLayout *layout)
{
    Diagram *page = &screen->surface->page;
    Rect *row = &layout->title, *buttons = layout->is_phone ? &layout->buttons : row;
    TextStyle style = {layout->is_phone ? RUN_TEXT_MIN : TEXT_SIZE_SMALL, .align = ALIGN_RIGHT,
                       .color = page->colors.text2};
    char beat[32];
    snprintf(beat, sizeof(beat), "Beat %u", screen->step + 1);
    if (screen->surface->is_export) take_label(page, row, style, beat);
    if (screen->surface->is_export)
        take_label(page, row, (TextStyle){style.size, .is_mono = true, .align = ALIGN_RIGHT},
                   controls_clock(screen).chars);
    if (screen->surface->is_export && screen->speed > 0 && screen->speed < 0.8)
        take_label(page, row, style, "slow motion");
    if (screen->request.is_open) {
        draw_row(screen, controls_add_request, buttons, ALIGN_RIGHT);
        take_label(page, row, (TextStyle){style.size, .weight = WEIGHT_SEMIBOLD}, "One request");
        take_label(page, row, (TextStyle){style.size, .color = page->colors.text2},
                   controls_state(screen).chars);
        return;
    }
    draw_row(screen, controls_add_panels, buttons, ALIGN_RIGHT);
    rect_take_right(buttons, 16);
    draw_row(screen, controls_add_actions, buttons, layout->is_phone ? ALIGN_LEFT : ALIGN_RIGHT);

    draw_titles(screen, *row, layout->is_phone);
}

static void draw_play_and_speed(Surface *surface, const UiState *ui, const char *label, Point at,
                                Rect speed)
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
    controls_add_speed(ui, label, &content);
    content_draw_row(surface, &content, &speed, ALIGN_LEFT);
    content_deinit(&content);
}

void run_transport_draw(Surface *surface, const UiState *ui, const char *clock, const char *speed,
                        float bottom)
{
    draw_play_and_speed(surface, ui, speed, (Point){48, bottom - 34},
                        (Rect){78, bottom - 40, 220, RUN_BUTTON});
    diagram_label(&surface->page, (Point){90, bottom - 54},
                  (TextStyle){TEXT_SIZE_SMALL, .is_mono = true}, "%s", clock);
}

/* Draws the buttons for the steps at the right of *row, and removes their room from it. */
static void draw_steps(RunScreen *screen, Rect *row)
{
    Content content = {0};
    if (!screen->surface->is_export) controls_add_steps(screen, &content);
    for (uint32_t i = content.items.count; i-- > 0;) {
        const ContentItem *item = &content.items.items[i];
        ViewAction action = item->action ? (ViewAction)item->action : RUN_NOTHING;
        const char *label = action == LESSON_BACK ? "" : text_chars(&item->text);
        float width = fmaxf(button_width(screen->surface, label, action) - 24, NEXT_WIDTH);
        Rect rect = rect_take_right(row, action == LESSON_BACK ? row->h : width);
        if (item->kind == CONTENT_BUTTON)
            content_draw_button(screen->surface, item, rect_inset(rect, 8, 6));
        else
            button_draw(screen->surface, rect,
                        item->kind == CONTENT_NEXT ? BUTTON_FILLED : BUTTON_OUTLINED, label,
                        action);
        rect_take_right(row, 8);
    }
    content_deinit(&content);
}

/* The clock waits while the user chooses a cut or an answer, so the buttons for that replace the time bar. */
static void draw_transport(RunScreen *screen, RunLayout *layout)
{
    Surface *surface = screen->surface;
    Rect *row = &layout->steps, bar = layout->bar;
    if (screen->cut.is_choosing) {
        Content content = {0};
        controls_add_cut(screen, &content);
        content_draw_column(surface, &content, 0,
                            layout->is_phone ? (Rect){bar.x, bar.y, bar.w, bar.h + row->h}
                                             : rect_inset(*row, 8, 0));
        content_deinit(&content);
        return;
    }
    draw_steps(screen, row);
    if (!layout->is_phone) bar.w = row->w - 8;
    if (screen->ui->question_open) {
        run_choices_draw(screen, rect_inset(bar, 0, 2));
        return;
    }
    if (!layout->is_phone) rect_take_left(&bar, surface->is_export ? 8 : 240);
    Rect context = {bar.x, bar.y - 4, bar.w, 30};
    draw_row(screen, controls_add_context, layout->is_phone ? &bar : &context, ALIGN_RIGHT);
    if (!screen->hides_time_bar) time_bar_draw(screen, bar, fmaxf(bar.w - context.w, 0));
    if (surface->is_export) return;
    if (layout->is_phone) {
        Point play = rect_center(rect_take_left(row, 48));
        draw_play_and_speed(surface, screen->ui, controls_speed(screen).chars, play,
                            rect_take_bottom(row, 30));
        diagram_label(&surface->page, (Point){row->x + 12, rect_center(*row).y},
                      (TextStyle){TEXT_SIZE_DENSE, .is_mono = true}, "%s",
                      controls_clock(screen).chars);
    } else {
        run_transport_draw(surface, screen->ui, controls_clock(screen).chars,
                           controls_speed(screen).chars, screen->grid.h);
    }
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
    float more = run_caption_height(screen, layout.caption) - layout.caption.h;
    layout.figure.h = fmaxf(layout.figure.h - more, 0);
    screen->panel.h = fmaxf(screen->panel.h - more, 0);
    Rect above = rect_inset(layout.figure, -8, -4);
    rect_take_top(&layout.figure, fminf(banner_height(screen->surface, above.w), layout.figure.h));
    draw_stage(screen, layout.figure);
    banner_draw(screen->surface, above);
    stage_buttons_draw(screen);
    draw_header(screen, &layout);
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
    run_protocol_draw(screen);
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
    if (screen->lab) return LESSON_GRID;
    Rect least = window.h > window.w ? PHONE : LESSON_GRID;
    float scale = transform_fit(least, window).scale;
    return (Rect){0, 0, fminf(roundf(window.w / scale), GRID_WIDTH_MAX), roundf(window.h / scale)};
}

static void copy_page(DrawList *list, const RunScreen *screen)
{
    const Diagram *page = &screen->surface->page;
    uint32_t copied = 0;
    for (uint32_t i = 0; i < page->objects.count && screen->fading > 0; i++) {
        const DiagramObject *button = &page->objects.items[i];
        if (button->kind != OBJECT_SHAPE || button->state != SHAPE_BUTTON) continue;
        draw_copy(list, &page->list, copied, button->first - copied, screen->to_window, 1);
        draw_copy(list, &page->list, button->first, button->count, screen->to_window,
                  1 - screen->fading);
        copied = button->first + button->count;
    }
    draw_copy(list, &page->list, copied, page->list.items.count - copied, screen->to_window, 1);
}

void run_screen_frame(DrawList *list, RunScreen *screen, float width, float height)
{
    Surface *surface = screen->surface;
    Rect window = {0, 0, width, height};
    surface->source = screen->request.later ? screen->request.later : screen->source;
    surface->stage = &screen->figure.still;
    hit_clear(&surface->hits);
    if (!screen->is_frozen) screen->grid = grid_of(screen, window);
    screen->to_window = transform_fit(screen->grid, window);
    if (!screen->is_frozen) draw_all(screen, window);
    Transform figure = run_screen_figure_transform(screen);
    for (uint32_t i = 0; i < surface->hits.items.count; i++)
        surface->hits.items.items[i].rect =
            transform_rect(screen->to_window, surface->hits.items.items[i].rect);
    draw_rect(list, window, 0, surface->page.colors.stage, STROKE_NONE);
    draw_copy_figure(list, &surface->figure, figure);
    if (!screen->is_frozen && !surface->is_export)
        live_figure_mark(list, &surface->hits, &screen->figure.still, screen->ui, figure);
    if (!screen->is_frozen && !surface->is_export) run_end_mark(list, screen, figure);
    if (!screen->is_frozen && screen->ui->paused && !surface->is_export &&
        !cut_is_active(&screen->cut))
        mark_messages(list, screen, figure);
    copy_page(list, screen);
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
    snprintf(content->clock, sizeof(content->clock), "%.60s%s%.20s", screen->status,
             screen->status[0] ? " · " : "", controls_clock(screen).chars);
    content->state = controls_state(screen);
    run_caption_content(screen, content);
    protocol_content(&screen->protocol, content);
    if (run_screen_is_end(screen)) run_end_content(screen, content);
    controls_add_actions(screen, content);
    if (screen->request.is_open) controls_add_request(screen, content);
    controls_add_context(screen, content);
    if (screen->cut.is_choosing) controls_add_cut(screen, content);
    controls_add_speed(screen->ui, controls_speed(screen).chars, content);
    controls_add_setup(screen, content);
    controls_add_panels(screen, content);
    controls_add_steps(screen, content);
}

void run_screen_deinit(RunScreen *screen)
{
    episodes_destroy(screen->episodes);
    array_deinit(NULL, &screen->steps);
    array_deinit(NULL, &screen->own_failures);
    caption_deinit(&screen->step_caption.words);
    state_deinit(&screen->step_caption.search.state);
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
    surface_deinit(&screen->canvas.surface);
}
