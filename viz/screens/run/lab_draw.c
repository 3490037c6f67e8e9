/* lab_draw.c -- lays out the content of a goal; see lab.h.
 *
 * Feedback and hints answer what was typed, so they stand below the prompt, and take their room from the terminal. */
#include "viz/screens/run/lab.h"

#include "viz/screens/lesson/parts.h"
#include "viz/scene/markup.h"
#include "viz/screens/run/parts.h"
#include "viz/ui/rect.h"

#include <math.h>

#define PANEL             ((Rect){508, 70, 732, 474})
#define STRIP_Y           576.0f
#define MARK_RADIUS       11.0f
#define MARK_WIDTH        32.0f
#define LINK_MIN          20.0f /* least gap between two goals in the row of goals */
#define TASK              ((Rect){MARGIN, 604, 860, 100})
#define BUTTONS           ((Rect){916, 656, 324, 46})
#define LAST_BUTTON_WIDTH 144.0f
#define GAP               8.0f
#define PADDING           10.0f
#define NOTE_MARGIN       50.0f
#define INSERT_WIDTH      108.0f

/* --- the strip of goals --- */

static void draw_mark(Diagram *page, Point at, ContentMark mark)
{
    const Theme *colors = &page->colors;
    bool is_present = mark == CONTENT_CHOSEN;
    if (mark == CONTENT_RIGHT) symbol_success(page, at, MARK_RADIUS);
    else if (mark == CONTENT_WRONG) symbol_error(page, at, MARK_RADIUS);
    else
        draw_disc(&page->list, at, MARK_RADIUS - 1, COLOR_NONE,
                  stroke_solid(is_present ? colors->text : colors->text3, 2));
    if (is_present) draw_disc(&page->list, at, 4, colors->text, STROKE_NONE);
}

static TextStyle goal_style(const LessonScreen *lesson, uint32_t goal)
{
    const Theme *colors = &lesson->surface.page.colors;
    if (goal == lesson->beat) return (TextStyle){TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD};
    return (TextStyle){TEXT_SIZE_SMALL,
                       .color = goal < lesson->beat ? colors->text2 : colors->text3};
}

/* Draws the row of goals. If their names do not fit, only the present goal is named. */
static void draw_strip(LessonScreen *lesson, const ContentItem *goals, uint32_t count)
{
    Diagram *page = &lesson->surface.page;
    float widths[LAB_GOALS_MAX], spare = CONTENT_WIDTH, x = MARGIN,
                                 links = fmaxf((float)count - 1, 1);
    for (uint32_t i = 0; i < count; i++) {
        widths[i] = diagram_text_width(page, goal_style(lesson, i), text_chars(&goals[i].text));
        spare -= MARK_WIDTH + widths[i];
    }
    bool is_crowded = spare < links * LINK_MIN;
    for (uint32_t i = 0; is_crowded && i < count; i++) {
        if (i == lesson->beat) continue;
        spare += widths[i];
        widths[i] = 0;
    }
    float link = fminf(spare / links, 160);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = text_chars(&goals[i].text);
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, name);
        if (i > 0 && link > 2 * LINK_MIN)
            draw_line(&page->list, (Point){x - link + 12, STRIP_Y}, (Point){x - 12, STRIP_Y},
                      stroke_solid(page->colors.line2, 2));
        draw_mark(page, (Point){x + MARK_RADIUS, STRIP_Y}, goals[i].mark);
        if (widths[i] > 0)
            diagram_text(page, (Point){x + MARK_WIDTH, STRIP_Y}, goal_style(lesson, i), name);
        x += MARK_WIDTH + widths[i] + link;
    }
}

/* --- notes --- */

static void draw_symbol(LessonScreen *lesson, const ContentItem *item, Point at)
{
    Diagram *page = &lesson->surface.page;
    if (item->mark != CONTENT_UNMARKED) draw_mark(page, at, item->mark);
    else if (item->kind == CONTENT_NOTE) draw_mark(page, at, CONTENT_CHOSEN);
    else
        keycap_draw(&lesson->surface, at,
                    item->kind == CONTENT_HINT ? count_text(item->number).chars : "!",
                    page->colors.panel);
}

static void draw_insert_button(LessonScreen *lesson, Rect note)
{
    Rect button = {rect_right(note) - INSERT_WIDTH, rect_center(note).y - 20,
                   INSERT_WIDTH - PADDING, 40};
    hit_add(&lesson->surface.hits, note, LAB_ACTION_USE_HINT, 0);
    button_draw(&lesson->surface, button, BUTTON_OUTLINED, "Insert", LAB_ACTION_USE_HINT);
}

/* Draws feedback or a hint at the bottom of *room. `line` is the command of a hint, as markup, or empty. */
static void draw_note(LessonScreen *lesson, const ContentItem *item, TraceText line, Rect *room)
{
    Diagram *page = &lesson->surface.page;
    const Theme *colors = &page->colors;
    float width = room->w - NOTE_MARGIN - PADDING - (line.size > 0 ? INSERT_WIDTH : 0);
    Prose prose = {TEXT_SIZE_SMALL, 27, width, FONT_SANS_MEDIUM, colors->text};
    Prose code = {TEXT_SIZE_DENSE, 22, width, FONT_MONO, colors->text};
    Color edge = item->mark == CONTENT_RIGHT   ? colors->text
                 : item->mark == CONTENT_WRONG ? colors->danger_text
                                               : colors->line2;
    float height = (float)prose_lines(&lesson->surface, prose, live_text(&item->text)) * prose.line;
    float code_height =
        line.size > 0 ? (float)prose_lines(&lesson->surface, code, line) * code.line : 0;
    Rect rect = rect_take_bottom(room, height + code_height + 2 * PADDING);
    Point at = {rect.x + NOTE_MARGIN, rect.y + PADDING};
    rect_take_bottom(room, GAP);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "note");
    draw_rect(&page->list, rect, 12, colors->panel, stroke_solid(edge, 2));
    draw_symbol(lesson, item, (Point){rect.x + NOTE_MARGIN / 2, at.y + prose.line / 2});
    prose_draw(&lesson->surface, prose, at, live_text(&item->text));
    if (line.size == 0) return;
    prose_draw(&lesson->surface, code, (Point){at.x, at.y + height}, line);
    draw_insert_button(lesson, rect);
}

/* --- the task and its buttons --- */

static void draw_task(LessonScreen *lesson, const ContentItem *item, Color color)
{
    Prose prose = {28, 42, lesson->surface.is_export ? CONTENT_WIDTH : TASK.w, FONT_SANS_MEDIUM,
                   color};
    TraceText text = live_text(&item->text);
    while (prose.size > TEXT_SIZE_SMALL &&
           (float)prose_lines(&lesson->surface, prose, text) * prose.line > TASK.h) {
        prose.size -= 2;
        prose.line = floorf(prose.size * 1.4f);
    }
    prose_draw(&lesson->surface, prose, (Point){TASK.x, TASK.y + 4}, text);
}

/* Draws a lab's button. Each has a fixed place, so that a repeated click cannot hit "Restart goal" by accident. */
static void draw_button(LessonScreen *lesson, const ContentItem *item)
{
    Rect rect = BUTTONS;
    if (item->action == LAB_ACTION_RESTART_GOAL) rect.w -= LAST_BUTTON_WIDTH + PADDING;
    else if (item->action == LAB_ACTION_HINT || item->action == LAB_ACTION_NEXT_GOAL)
        rect = rect_take_right(&rect, LAST_BUTTON_WIDTH);
    else rect.y -= rect.h + GAP;
    ButtonKind kind = !item->action                   ? BUTTON_DISABLED
                      : item->mark == CONTENT_PRIMARY ? BUTTON_FILLED
                                                      : BUTTON_OUTLINED;
    button_draw(&lesson->surface, rect, kind, text_chars(&item->text),
                (ViewAction)(item->action ? item->action : RUN_NOTHING));
}

Rect lab_screen_draw(const LabScreen *lab)
{
    LessonScreen *lesson = lab->lesson;
    const Theme *colors = &lesson->surface.page.colors;
    uint32_t goals = lab->state.goal_count;
    Rect room = PANEL;
    Content content = {0};
    Text line = {0};
    lab_screen_content(lab, &content);
    header_draw_lab(lesson, content.clock,
                    !lab->is_preparing && !lab_state_is_concealed(&lab->state));
    draw_strip(lesson, content.items.items, goals);
    draw_task(lesson, &content.items.items[goals],
              lab->state.phase == LAB_WORKING ? colors->text : colors->text2);
    for (uint32_t i = content.items.count - 1; i > goals; i--) {
        const ContentItem *item = &content.items.items[i];
        if (item->kind == CONTENT_BUTTON || item->kind == CONTENT_NEXT) draw_button(lesson, item);
        else if (item->kind == CONTENT_LINE) markup_escape(text_chars(&item->value), &line);
        else
            draw_note(lesson, item, item->kind == CONTENT_HINT ? live_text(&line) : trace_text(""),
                      &room);
    }
    text_deinit(&line);
    content_deinit(&content);
    return room;
}
