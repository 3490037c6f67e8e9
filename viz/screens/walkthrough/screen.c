/* screen.c -- lays out the walkthrough screen, and draws its header and its buttons; see screen.h. */
#include "viz/screens/walkthrough/parts.h"

#include "viz/figures/cluster/figure.h"
#include "viz/figures/input/areas.h"

#define PHONE             ((Rect){0, 0, 390, 664})
#define FIGURE_HEIGHT_MIN 420.0F /* with less height, the figure is scaled down */
#define END_HEIGHT_MIN    360.0F /* the same for the end card, whose caption has less width */
#define PLAY_LABEL        "Play with this cluster"

typedef struct WalkLayout {
    bool is_phone;
    Rect header, figure, caption, bar, choices, buttons;
    Point play;
} WalkLayout;

static const KeyHelp keys[] = {
    {"Space", "Pause or play"},
    {"Right; Left", "Next or previous step; also Page Down and Page Up"},
    {"Home; End; Return", "First step; end card; replay this step"},
    {"Click, +; -", "Zoom in, or follow a moving slot; return"},
    {"Click, Tab", "Select a node"},
    {NULL, NULL},
    {"T; Esc; Shift+T", "Type in the terminal; leave it; close it"},
    {"Z", "Undo your last change"},
    {"V", "The dashboard at this moment, and back"},
    {"B; M", "Blank screen; motion on or off"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

const Episode *walk_screen_episode(const WalkScreen *screen)
{
    uint32_t count;
    return &episodes_list(screen->episodes, &count)[screen->steps.items[screen->step].episode];
}

const SlotWalk *walk_screen_slot(const WalkScreen *screen)
{
    const SlotWalk *slot = &screen->steps.items[screen->step].slot;
    if (screen->followed.count > 0) return &screen->followed;
    return slot->count > 0 && (screen->ui->paused || !screen->ui->is_served) ? slot : NULL;
}

static bool is_end(const WalkScreen *screen)
{
    return walk_screen_episode(screen)->kind == EPISODE_END;
}

/* --- layout --- */

static WalkLayout wide_layout(const WalkScreen *screen)
{
    bool has_buttons = !screen->lesson->is_export;
    float buttons = !has_buttons ? 0 : is_end(screen) ? 420.0F : 204.0F;
    float play = has_buttons ? 60 : 0;
    return (WalkLayout){
        .header = {MARGIN, 12, CONTENT_WIDTH, 32},
        .figure = {MARGIN, 60, screen->live->has_terminal ? FIGURE_TERMINAL.w : CONTENT_WIDTH, 452},
        .caption = {MARGIN, 525, CONTENT_WIDTH - buttons, 91},
        .bar = {MARGIN + play, 622, CONTENT_WIDTH + 8 - play, 90},
        .choices = {MARGIN, 622, CONTENT_WIDTH, 80},
        .buttons = {MARGIN, 542, CONTENT_WIDTH, BUTTON_HEIGHT},
        .play = {63, 654}};
}

static WalkLayout phone_layout(const WalkScreen *screen)
{
    Rect room = rect_inset(screen->grid, 16, 6);
    WalkLayout layout = {.is_phone = true, .figure = WALK_PHONE_AREA};
    layout.header = rect_take_top(&room, 28);
    layout.buttons = rect_take_bottom(&room, 46);
    layout.bar = layout.choices = rect_take_bottom(&room, screen->ui->question_open ? 170 : 38);
    layout.caption = rect_inset(rect_take_bottom(&room, 92), 0, 4);
    layout.figure.h = rect_bottom(room) - 10 - layout.figure.y;
    layout.play = (Point){38, rect_center(layout.buttons).y};
    return layout;
}

/* --- the header --- */

static void describe_clock(const WalkScreen *screen, char *text, size_t size)
{
    const WalkStep *step = &screen->steps.items[screen->step];
    bool is_short = step->end.time - step->begin.time < SIM_SEC / 2 && !is_end(screen);
    snprintf(text, size, "%.*f s",
             (is_short || walk_screen_slot(screen)) && screen->grid.w > PHONE.w ? 3 : 1,
             (double)screen->lesson->source.model->time / 1e9);
}

static FigureText describe_speed(const WalkScreen *screen)
{
    FigureText text = {""};
    double speed = screen->speed;
    if (screen->status) return figure_text(trace_text(screen->status));
    if (screen->ui->paused || screen->ui->question_open) return text;
    if (screen->ui->is_served) return (FigureText){"live"};
    if (speed > 1.05)
        snprintf(text.chars, sizeof(text.chars), "%.*f\xC3\x97 speed", speed < 10, speed);
    else if (speed > 0.95) return (FigureText){"real time"};
    else if (speed > 0)
        snprintf(text.chars, sizeof(text.chars), "slow motion, 1/%.*f", speed > 0.1, 1 / speed);
    return text;
}

static const char *zoom_title(const WalkScreen *screen)
{
    return screen->followed.count > 0 ? "One slot"
                                      : cluster_zoom_title(&screen->live->figure.still);
}

/* Draws a text at the right end of *row, and shortens *row by the text and a gap. Returns the text's rect. */
static Rect take_label(Diagram *page, Rect *row, TextStyle style, const char *text)
{
    Rect rect = rect_take_right(row, diagram_text_width(page, style, text));
    diagram_label(page, (Point){rect.x, rect_center(rect).y}, style, "%s", text);
    rect_take_right(row, 18);
    return rect;
}

static void take_key(LessonScreen *lesson, Rect *row, TextStyle style, KeyHelp key, uint32_t action)
{
    Rect label = take_label(&lesson->page, row, style, key.action);
    keycap_draw(lesson, (Point){label.x - 24, rect_center(label).y}, key.keys, COLOR_NONE);
    hit_add(&lesson->hits, (Rect){label.x - 40, label.y, label.w + 40, label.h}, action, 0);
    rect_take_right(row, 50);
}

static void draw_header(WalkScreen *screen, const WalkLayout *layout)
{
    LessonScreen *lesson = screen->lesson;
    Diagram *page = &lesson->page;
    Rect row = layout->header;
    TextStyle style = {.size = layout->is_phone ? TEXT_SIZE_DENSE : TEXT_SIZE_SMALL,
                       .color = page->colors.text3};
    char text[32];
    snprintf(text, sizeof(text), "Beat %u", screen->step + 1);
    if (lesson->is_export) take_label(page, &row, style, text);
    else if (!layout->is_phone)
        take_key(lesson, &row, style, (KeyHelp){"V", "Dashboard"}, LESSON_DASHBOARD);
    if (!lesson->is_export && !layout->is_phone)
        take_key(lesson, &row, style, (KeyHelp){"T", "Terminal"}, LIVE_TOGGLE_TERMINAL);
    describe_clock(screen, text, sizeof(text));
    take_label(page, &row, (TextStyle){.size = style.size, .is_mono = true}, text);
    if (!layout->is_phone) take_label(page, &row, style, describe_speed(screen).chars);
    if (zoom_title(screen))
        take_key(lesson, &row, (TextStyle){.size = style.size, .weight = WEIGHT_SEMIBOLD},
                 (KeyHelp){"-", zoom_title(screen)}, WALK_ZOOM_OUT);
    style.color = page->colors.text2;
    style.width = row.w;
    if (row.w > 80)
        diagram_label(page, (Point){row.x, rect_center(row).y}, style, "%s",
                      lesson_screen_title(lesson).chars);
}

/* --- buttons --- */

static void draw_play_button(WalkScreen *screen, Point at)
{
    Diagram *page = &screen->lesson->page;
    Point triangle[] = {{at.x - 6, at.y - 10}, {at.x + 11, at.y}, {at.x - 6, at.y + 10}};
    if (screen->lesson->is_export) return;
    button_draw(screen->lesson, (Rect){at.x - 22, at.y - 22, 44, 44}, BUTTON_OUTLINED, "",
                (LessonAction)WALK_TOGGLE_PAUSE);
    if (screen->ui->paused) draw_polygon(&page->list, triangle, 3, page->colors.text, STROKE_NONE);
    for (int i = 0; i < 2 && !screen->ui->paused; i++)
        draw_rect(&page->list, (Rect){at.x - 7 + 9 * (float)i, at.y - 8, 5, 16}, 1,
                  page->colors.text, STROKE_NONE);
}

static const char *next_label(const WalkScreen *screen)
{
    return screen->ui->question_open ? "Skip" : "Next";
}

/* Draws the episode's label and the step number, because the narrow time bar of a phone has no labels. */
static void draw_position(WalkScreen *screen, Rect row)
{
    Diagram *page = &screen->lesson->page;
    const char *label = walk_screen_episode(screen)->label;
    TextStyle style = {.size = TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD};
    rect_take_left(&row, 52);
    Point at = {row.x, rect_center(row).y};
    if (diagram_text_width(page, style, label) < row.w - 2) {
        diagram_label(page, (Point){at.x, at.y - 11}, style, "%s", label);
        at.y += 11;
    }
    style.color = page->colors.text2;
    diagram_label(page, at, style, "%u of %u", screen->step + 1, screen->steps.count);
}

static void draw_buttons(WalkScreen *screen, const WalkLayout *layout)
{
    LessonScreen *lesson = screen->lesson;
    Rect row = layout->buttons;
    if (is_end(screen)) {
        button_draw(lesson, rect_take_right(&row, 274), BUTTON_FILLED, PLAY_LABEL, LESSON_PLAY);
        rect_take_right(&row, 12);
        if (!layout->is_phone)
            button_draw(lesson, rect_take_right(&row, 120), BUTTON_OUTLINED, "Replay",
                        (LessonAction)WALK_REPLAY);
        return;
    }
    button_draw(lesson, rect_take_right(&row, layout->is_phone ? 108 : 128), BUTTON_FILLED,
                next_label(screen), LESSON_NEXT);
    rect_take_right(&row, 12);
    if (screen->step > 0)
        button_draw(lesson, rect_take_right(&row, row.h), BUTTON_OUTLINED, "", LESSON_BACK);
    if (layout->is_phone) draw_position(screen, row);
}

/* --- the screen --- */

static void begin_page(WalkScreen *screen, const ShardPalette *palette)
{
    diagram_begin(&screen->lesson->page, screen->lesson->source.metrics, palette);
    screen->lesson->page.is_dense = true;
}

static void draw_parts(WalkScreen *screen, const WalkLayout *layout)
{
    LessonScreen *lesson = screen->lesson;
    Rect room = layout->figure;
    room.h = fmaxf(room.h + layout->caption.h - walk_caption_height(screen, layout->caption), 0);
    Rect area = walk_figure_draw(
        screen, (Rect){room.x, room.y, room.w,
                       fmaxf(room.h, is_end(screen) ? END_HEIGHT_MIN : FIGURE_HEIGHT_MIN)});
    lesson->to_room = transform_fit(figure_frame(area), figure_frame(room));
    if (screen->live->has_terminal)
        screen->live->terminal_area =
            (Rect){LIVE_TERMINAL_AREA.x, room.y, LIVE_TERMINAL_AREA.w, room.h};
    begin_page(screen, &screen->live->figure.still.palette);
    draw_header(screen, layout);
    walk_caption_draw(screen, layout->caption);
    draw_buttons(screen, layout);
    if (screen->ui->question_open) {
        walk_choices_draw(screen, layout->choices);
        return;
    }
    draw_play_button(screen, layout->play);
    time_bar_draw(screen, layout->bar);
}

static Rect grid_of(const LessonScreen *lesson, Rect window)
{
    if (lesson_screen_is_bare(lesson)) return window;
    if (window.h <= window.w || lesson->shows_keys) return LESSON_GRID;
    return (Rect){0, 0, PHONE.w, fmaxf(PHONE.h, PHONE.w * window.h / window.w)};
}

void walk_screen_frame(DrawList *list, WalkScreen *screen, float width, float height)
{
    LessonScreen *lesson = screen->lesson;
    Rect window = {0, 0, width, height};
    screen->grid = grid_of(lesson, window);
    screen->to_window = transform_fit(screen->grid, window);
    hit_clear(&lesson->hits);
    draw_clear(&lesson->figure);
    walk_caption_read(screen);
    begin_page(screen, &(ShardPalette){.theme = theme_get(lesson->source.theme)});
    if (lesson_screen_is_bare(lesson)) {
        lesson->to_room =
            transform_fit(figure_frame(walk_figure_draw(screen, lesson->bare_area)), window);
        begin_page(screen, &screen->live->figure.still.palette);
    } else if (lesson->shows_keys) {
        key_list_draw(lesson, keys, ARRAY_LENGTH(keys), FOR_ANY);
    } else {
        WalkLayout layout = height > width ? phone_layout(screen) : wide_layout(screen);
        draw_parts(screen, &layout);
    }
    diagram_finish(&lesson->page);
    draw_rect(list, window, 0, lesson->page.colors.stage, STROKE_NONE);
    draw_copy(list, &lesson->figure, 0, lesson->figure.items.count,
              walk_screen_figure_transform(screen), 1);
    draw_copy(list, &lesson->page.list, 0, lesson->page.list.items.count, screen->to_window, 1);
    for (uint32_t i = 0; i < lesson->hits.items.count; i++)
        lesson->hits.items.items[i].rect =
            transform_rect(screen->to_window, lesson->hits.items.items[i].rect);
}

Transform walk_screen_figure_transform(const WalkScreen *screen)
{
    Transform to_room = screen->lesson->to_room;
    return (Transform){to_room.scale * screen->to_window.scale,
                       transform_point(screen->to_window, to_room.offset)};
}

void walk_screen_content(WalkScreen *screen, Content *content)
{
    uint32_t zoom;
    FigureText speed = describe_speed(screen);
    int used = snprintf(content->clock, sizeof(content->clock), "%.40s%s", speed.chars,
                        speed.chars[0] ? " \xC2\xB7 " : "");
    describe_clock(screen, content->clock + used, sizeof(content->clock) - (size_t)used);
    content->state = zoom_title(screen);
    walk_caption_content(screen, content);
    if (is_end(screen)) walk_end_content(screen, content);
    else time_bar_content(screen, content);
    live_terminal_content(screen->live, content);
    if (screen->can_undo) content_add_button(content, "Undo", WALK_UNDO, 0);
    if (zoom_title(screen)) content_add_button(content, "Zoom out", WALK_ZOOM_OUT, 0);
    else if (cluster_zoom_default(&screen->live->figure.still, &zoom))
        content_add_button(content, "Zoom in", WALK_ZOOM_IN, 0);
    if (screen->step > 0) content_add_button(content, "Back", LESSON_BACK, 0)->kind = CONTENT_BACK;
    ContentItem *next = is_end(screen)
                            ? content_add_button(content, PLAY_LABEL, LESSON_PLAY, 0)
                            : content_add_button(content, next_label(screen), LESSON_NEXT, 0);
    next->kind = CONTENT_NEXT;
    next->mark = CONTENT_PRIMARY;
}

void walk_screen_deinit(WalkScreen *screen)
{
    episodes_destroy(screen->episodes);
    array_deinit(NULL, &screen->steps);
    array_deinit(NULL, &screen->chapters);
    caption_deinit(&screen->caption);
    text_deinit(&screen->note);
}
