/* work_card.c -- draws the panel "Your work", and notices about stored work; see work_card.h and parts.h. */
#include "viz/screens/lesson/work_card.h"

#include "viz/screens/lesson/parts.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define INSET       24.0F
#define ROW_HEIGHT  44.0F
#define MARKS_LEFT  232.0F
#define MARK_PITCH  30.0F
#define MARKS_SHOWN 9U
#define STATUS_LEFT 504.0F
#define DIVIDER     844.0F

void work_card_points(char *text, size_t size, uint32_t points, uint32_t maximum)
{
    snprintf(text, size, "%u of %u point%s", points, maximum, maximum == 1 ? "" : "s");
}

float work_button_draw(LessonScreen *screen, Point right, const char *label, uint32_t command)
{
    Diagram *page = &screen->surface.page;
    TextStyle style = {TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    float width = diagram_text_width(page, style, label) + 36;
    Rect rect = {right.x - width, right.y - 17, width, 34};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, label);
    draw_rect(&page->list, rect, rect.h / 2, page->colors.stage,
              stroke_solid(page->colors.text3, 1.5F));
    diagram_text(page, rect_center(rect), style, label);
    hit_add(&screen->surface.hits, rect, LESSON_WORK, command);
    return rect.x;
}

/* Draws a symbol (right, wrong or unanswered) for each of the learner's tasks in one row of the results panel. */
static void draw_marks(Diagram *page, const CardRow *row, float y)
{
    bool is_dense = row->mark_count > MARKS_SHOWN;
    uint32_t columns = CARD_MARKS_MAX / 2;
    float scale = is_dense ? 0.72F : 1;
    Stroke dashed = stroke_dashed(page->colors.text2, 2, 4, 4);
    if (row->mark_count > columns) y -= 10;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "marks");
    for (uint32_t i = 0; i < row->mark_count; i++) {
        Point at = {MARKS_LEFT + (float)(i % columns) * MARK_PITCH * scale,
                    i < columns ? y : y + 20};
        if (row->marks[i] == CARD_MARK_RIGHT) symbol_success(page, at, 12 * scale);
        else if (row->marks[i] == CARD_MARK_WRONG) symbol_error(page, at, 12 * scale);
        else draw_disc(&page->list, at, 11 * scale, COLOR_NONE, dashed);
    }
}

static void draw_row(LessonScreen *screen, uint32_t index, float y)
{
    Diagram *page = &screen->surface.page;
    const CardRow *row = &screen->work->rows[index];
    TextStyle style = {.on = page->colors.panel};
    diagram_label(page, (Point){MARGIN + INSET, y}, style, "%s", row->label);
    draw_marks(page, row, y);
    if (row->is_open) style.weight = WEIGHT_BOLD;
    else style.color = page->colors.text2;
    diagram_label(page, (Point){STATUS_LEFT, y}, style, "%s", row->status);
    if (row->is_open)
        work_button_draw(screen, (Point){DIVIDER - INSET, y}, CARD_FINISH, CARD_FINISH_ROW + index);
}

static void draw_title(LessonScreen *screen, float y)
{
    Diagram *page = &screen->surface.page;
    const WorkCard *card = screen->work;
    TextStyle title = {24, .weight = WEIGHT_BOLD, .on = page->colors.panel};
    TextStyle note = {TEXT_SIZE_SMALL, .color = page->colors.text3, .on = title.on};
    diagram_label(page, (Point){MARGIN + INSET, y}, title, CARD_TITLE);
    diagram_label(page, (Point){MARKS_LEFT - 12, y + 1}, note, "%s", card->storage);
    diagram_label(page, (Point){STATUS_LEFT, y}, title, "%s", card->points);
}

void work_card_draw(LessonScreen *screen, float top)
{
    Diagram *page = &screen->surface.page;
    const WorkCard *card = screen->work;
    Rect panel = {MARGIN, top, CONTENT_WIDTH, WORK_CARD_HEIGHT};
    Rect rows = {MARGIN + INSET, top + 56, DIVIDER - MARGIN - 2 * INSET,
                 CARD_ROWS_MAX * ROW_HEIGHT};
    Point form = {DIVIDER + 28, top + 18};
    Stroke line = stroke_solid(page->colors.line, 1.5F);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "work");
    draw_rect(&page->list, panel, 16, page->colors.panel, line);
    if (card->can_hand_in)
        draw_line(&page->list, (Point){DIVIDER, top + 20},
                  (Point){DIVIDER, rect_bottom(panel) - 20}, line);
    draw_title(screen, top + 32);
    if (card->can_hand_in) {
        hit_add(&screen->surface.hits, FORM_FIELD(form), LESSON_WORK, CARD_FOCUS_NAME);
        hit_add(&screen->surface.hits, FORM_BUTTON(form), LESSON_WORK, CARD_SUBMIT);
        if (hand_in_form_draw(page, &card->form, form, rows)) return;
    }
    for (uint32_t i = 0; i < card->row_count; i++)
        draw_row(screen, i, rows.y + ((float)i + 0.5F) * ROW_HEIGHT);
}

/* --- notices --- */

/* Returns the label of the restart button beside a message about the learner's saved answers. Returns NULL on the
 * lesson's closing page and in free play, which have that button elsewhere. */
static const char *notice_button(const LessonScreen *screen)
{
    return screen->beat < screen->beats.count ? screen->work->again_label : NULL;
}

bool work_notice_draw(LessonScreen *screen, Point left, float right)
{
    Diagram *page = &screen->surface.page;
    bool warns = screen->warning.chars[0] != '\0';
    if (!warns && (!screen->work || !screen->work->notice)) return false;
    TextStyle style = {TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD};
    const char *button = warns ? NULL : notice_button(screen);
    if (warns) style.color = page->colors.danger_text;
    if (button) right = work_button_draw(screen, (Point){right, left.y}, button, CARD_START_AGAIN);
    style.width = right - left.x;
    diagram_label(page, left, style, "%s", warns ? screen->warning.chars : screen->work->notice);
    return true;
}

void work_notice_content(const LessonScreen *screen, Content *content)
{
    if (screen->warning.chars[0]) {
        content_add(content, CONTENT_WARNING, trace_text(screen->warning.chars));
        return;
    }
    if (!screen->work || !screen->work->notice) return;
    content_add(content, CONTENT_NOTE, trace_text(screen->work->notice));
    if (notice_button(screen))
        content_add_button(content, notice_button(screen), LESSON_WORK, CARD_START_AGAIN);
}
