/* repair.c -- the script, what it came to on copies, and the points (screen.h). */
#include "viz/screens/exam/screen.h"

#include "viz/screens/exam/facts.h"
#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>
#include <string.h>

#define LINE 20.0f

/* --- the script --- */

static void draw_code(const ExamScreen *desk, const Ui *ui, uint32_t number, Point at, float width)
{
    const Theme *theme = ui->theme;
    const EditLine *line = &desk->editor.lines.items[number];
    TypeStyle style = type_style(TYPE_TABLE, false);
    bool is_comment = strncmp(line->chars + strspn(line->chars, " "), "--", 2) == 0;
    label_drawf(ui, (Point){at.x + 22, at.y}, ALIGN_RIGHT, TYPE_TABLE, theme->text3, "%u",
                number + 1);
    draw_text(ui->list, (Point){at.x + 38, at.y}, ALIGN_LEFT, style.face, style.size,
              is_comment ? theme->text2 : theme->text, line->chars);
    if (!desk->types || number != desk->editor.at) return;
    Text before = {0};
    text_append_bytes(&before, line->chars, line->cursor);
    float x = at.x + 38 + text_width(ui->metrics, style.face, style.size, text_chars(&before));
    if (x > at.x + width - 4) x = at.x + width - 4;
    ui->list->caret = (Rect){x, at.y - 13, 1.5f, 17};
    draw_rect(ui->list, ui->list->caret, 0, theme->text, STROKE_NONE);
    text_deinit(&before);
}

static void draw_editor(ExamScreen *desk, const Ui *ui, Rect rect)
{
    const Theme *theme = ui->theme;
    uint32_t room = rect.h > 12 + LINE ? (uint32_t)((rect.h - 12) / LINE) : 1;
    uint32_t first = desk->editor.at >= room ? desk->editor.at - room + 1 : 0;
    bool is_empty = desk->editor.lines.count == 1 && desk->editor.lines.items[0].size == 0;
    desk->lines = (Rect){rect.x, rect.y + 6 - (float)first * LINE, rect.w, rect.h};
    draw_rect(ui->list, rect, 7, theme->well,
              stroke_solid(desk->types ? theme->text3 : theme->line2, 1));
    ui_hit(ui, rect, (Action){EXAM_SCREEN_SCRIPT, 0});
    draw_clip(ui->list, rect);
    for (uint32_t i = first; i < desk->editor.lines.count && i < first + room; i++)
        draw_code(desk, ui, i, (Point){rect.x + 6, desk->lines.y + (float)i * LINE + 14},
                  rect.w - 12);
    if (is_empty && !desk->types) {
        for (uint32_t i = 0; i < room && (i == 0 || exam_example(desk->session.exam, i - 1)); i++)
            label_cut(ui, (Point){rect.x + 44, rect.y + 20 + (float)i * LINE}, rect.w - 60,
                      TYPE_TABLE, theme->text3,
                      i > 0 ? exam_example(desk->session.exam, i - 1)
                            : "Click here and write your repair, for example:");
    }
    draw_unclip(ui->list);
}

/* In a mono face all letters are as wide as a zero. */
void exam_screen_place_cursor(ExamScreen *desk, Point at)
{
    TextMetrics plain = draw_metrics_plain();
    TypeStyle style = type_style(TYPE_TABLE, false);
    float letter = text_width(&plain, style.face, style.size, "0");
    float line = (at.y - desk->lines.y) / LINE, column = (at.x - desk->lines.x - 44) / letter;
    editor_place(&desk->editor, line < 0 ? 0 : (uint32_t)line,
                 column < 0 ? 0 : (uint32_t)(column + 0.5f));
}

/* --- what tries came to --- */

static void draw_tries(const ExamScreen *desk, const Ui *ui, Rect rest)
{
    const Theme *theme = ui->theme;
    Rect head = rect_take_top(&rest, 24);
    static const char *const titles[] = {"lost writes", "errors end after", "actions"};
    static const float ends[] = {0.62f, 0.86f, 1};
    label_draw(ui, (Point){head.x, head.y + 16}, ALIGN_LEFT, TYPE_BODY_STRONG, theme->text,
               "Results");
    for (size_t i = 0; i < ARRAY_LENGTH(titles); i++)
        label_draw(ui, (Point){head.x + head.w * ends[i], head.y + 16}, ALIGN_RIGHT, TYPE_LABEL,
                   theme->text3, titles[i]);
    uint32_t count = desk->session.repairs.count, room = (uint32_t)(rest.h / 24);
    for (uint32_t i = count > room ? count - room : 0; i < count; i++) {
        const SessionRepair *repair = &desk->session.repairs.items[i];
        const ExamOutcome *outcome = &repair->outcome;
        Rect row = rect_take_top(&rest, 24);
        char words[40];
        Text script = {0};
        for (const char *at = text_chars(&repair->script); *at; at++)
            text_append(&script, "%c", *at == '\n' ? ' ' : *at);
        float y = row.y + 17;
        ui_divider_h(ui, row.x, row.y, row.w);
        snprintf(words, sizeof(words), repair->is_real ? "applied" : "trial %u", i + 1);
        label_draw(ui, (Point){row.x, y}, ALIGN_LEFT, TYPE_BODY_STRONG, theme->text, words);
        label_cut(ui, (Point){row.x + 64, y}, row.w * 0.36f - 40, TYPE_TABLE, theme->text2,
                  outcome->trouble.text[0] ? outcome->trouble.text : text_chars(&script));
        label_drawf(ui, (Point){row.x + row.w * ends[0], y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
                    outcome->lost > 0 ? theme->danger_text : theme->text, "%u", outcome->lost);
        if (outcome->is_served)
            snprintf(words, sizeof(words), "%u s", (unsigned)(outcome->after / SIM_SEC));
        else snprintf(words, sizeof(words), "never");
        label_draw(ui, (Point){row.x + row.w * ends[1], y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
                   outcome->is_served ? theme->text : theme->danger_text, words);
        label_drawf(ui, (Point){row.x + row.w, y}, ALIGN_RIGHT, TYPE_VALUE_MONO, theme->text, "%u",
                    outcome->actions);
        text_deinit(&script);
    }
}

void exam_screen_draw_script(ExamScreen *desk, const Ui *ui)
{
    const Theme *theme = ui->theme;
    bool is_over = exam_is_over(desk->session.exam);
    ui_panel(ui, desk->script);
    Rect rest = rect_inset(desk->script, 16, 10);
    Rect head = rect_take_top(&rest, 28);
    label_draw(ui, (Point){head.x, head.y + 18}, ALIGN_LEFT, TYPE_TITLE, theme->text,
               "Your repair");
    label_cut(ui, (Point){head.x + 92, head.y + 18}, head.w - 92, TYPE_BODY,
              desk->message.text[0] ? theme->danger_text : theme->text2,
              desk->message.text[0] ? desk->message.text
                                    : "Lua, or commands of Redis for the selected node");
    Rect tries = rect_take_bottom(&rest, desk->small ? 74 : 124);
    Rect buttons = rect_take_bottom(&rest, 52);
    draw_editor(desk, ui, rest);
    buttons = rect_inset(buttons, 0, 8);
    Rect left = rect_take_left(&buttons, buttons.w * 0.34f),
         right = rect_take_right(&buttons, buttons.w * 0.56f);
    char price[40];
    snprintf(price, sizeof(price), "-%u points", EXAM_PRICE_TRY);
    control_button(ui, left, "Try it on a copy", is_over ? CONTROL_DISABLED : CONTROL_NORMAL,
                   (Action){EXAM_SCREEN_TRY, 0});
    label_in(ui, buttons, ALIGN_LEFT, 12, TYPE_BODY, theme->text2, price);
    control_button(ui, right, desk->asks ? "Confirm and finish" : "Apply the repair",
                   is_over ? CONTROL_DISABLED : CONTROL_CHOSEN, (Action){EXAM_SCREEN_REPAIR, 0});
    draw_tries(desk, ui, tries);
}

/* --- points --- */

void exam_screen_draw_points(const ExamScreen *desk, const Ui *ui)
{
    const Theme *theme = ui->theme;
    const Exam *exam = desk->session.exam;
    uint32_t points = exam_points(exam), shown = 0;
    ui_panel(ui, desk->points);
    Rect rest = rect_inset(desk->points, 16, 10);
    Rect left = rect_take_left(&rest, rest.w * 0.25f);
    label_draw(ui, (Point){left.x, left.y + 18}, ALIGN_LEFT, TYPE_TITLE, theme->text, "Points");
    char digits[8];
    snprintf(digits, sizeof(digits), "%u", points);
    draw_text(ui->list, (Point){left.x, left.y + 76}, ALIGN_LEFT, FONT_MONO_SEMIBOLD, 54,
              theme->text, digits);
    label_drawf(ui, (Point){left.x, left.y + 104}, ALIGN_LEFT, TYPE_BODY, theme->text2,
                exam_is_over(exam) ? "of %d" : "of %d left", EXAM_MOST);
    if (!exam_is_over(exam))
        label_drawf(ui, (Point){left.x, left.y + 124}, ALIGN_LEFT, TYPE_BODY, theme->text2,
                    "%d to pass", EXAM_PASS);
    else
        control_lamp(ui, (Point){left.x, left.y + 126}, points >= EXAM_PASS,
                     points >= EXAM_PASS ? "passed" : "failed");
    float high = rest.h / (float)EXAM_ITEMS;
    for (ExamItem item = 0; item < EXAM_ITEMS; item++) {
        uint32_t count;
        int value = exam_item(exam, item, &count);
        Text words = {0};
        if (item >= EXAM_NEEDLESS && count == 0) continue;
        exam_item_text(exam, item, &words);
        Rect row = {rest.x, rest.y + (float)shown++ * high, rest.w, high};
        float y = row.y + high / 2 + 5;
        Rect bar = {row.x + row.w * 0.42f, y - 9, row.w * 0.42f, 8};
        float part = (float)(value < 0 ? -value : value) / 50;
        label_cut(ui, (Point){row.x, y}, row.w * 0.41f, TYPE_BODY_STRONG,
                  count > 0 ? theme->text : theme->text3, text_chars(&words));
        draw_rect(ui->list, bar, 2, theme->well, STROKE_NONE);
        bar.w *= part > 1 ? 1 : part;
        if (value != 0) draw_rect(ui->list, bar, 2, theme->text2, STROKE_NONE);
        if (item == EXAM_CAUSE && !exam_is_over(exam))
            label_draw(ui, (Point){rect_right(row), y}, ALIGN_RIGHT, TYPE_VALUE_MONO, theme->text2,
                       "?");
        else
            label_drawf(ui, (Point){rect_right(row), y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
                        value != 0 ? theme->text : theme->text3, value > 0 ? "+%d" : "%d", value);
        text_deinit(&words);
    }
}
