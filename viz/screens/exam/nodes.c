/* nodes.c -- the six nodes with the price of each look, and what they have said (screen.h). */
#include "viz/screens/exam/screen.h"

#include "viz/screens/exam/facts.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>
#include <string.h>

#define SMALLEST_TYPE 9.0f

/* --- a card for each node --- */

static void draw_sign(const ExamScreen *desk, const Ui *ui, uint32_t host, Point center,
                      float radius)
{
    const Theme *theme = ui->theme;
    ExamRole role = exam_role(desk, host);
    char name[8];
    bool is_known = role == EXAM_ROLE_PRIMARY || role == EXAM_ROLE_REPLICA;
    snprintf(name, sizeof(name), is_known ? "n%u" : "?", host + 1);
    if (!is_known)
        draw_disc(ui->list, center, radius, COLOR_NONE, stroke_dashed(theme->text3, 1.5f, 4, 4));
    else if (role == EXAM_ROLE_PRIMARY)
        draw_rect(ui->list, (Rect){center.x - radius, center.y - radius, 2 * radius, 2 * radius}, 5,
                  theme->line2, STROKE_NONE);
    else draw_disc(ui->list, center, radius, COLOR_NONE, stroke_solid(theme->text2, 2));
    label_draw(ui, (Point){center.x, center.y + 5}, ALIGN_CENTER, TYPE_BODY_STRONG,
               is_known ? theme->text : theme->text3, name);
}

static void draw_look(const ExamScreen *desk, const Ui *ui, uint32_t host, ExamLook look, Rect rect)
{
    const Theme *theme = ui->theme;
    bool is_done = exam_screen_last_look(desk, host, look) != NULL,
         is_over = exam_is_over(desk->session.exam);
    Color ink = is_over ? theme->text3 : theme->text;
    char price[8];
    draw_rect(ui->list, rect, 5, is_done ? theme->well : theme->raised,
              ui_is_hovered(ui, rect) && !is_over ? stroke_solid(theme->text3, 1) : STROKE_NONE);
    if (!is_over) ui_hit(ui, rect, (Action){EXAM_SCREEN_LOOK, (int64_t)host * EXAM_LOOKS + look});
    snprintf(price, sizeof(price), "-%u", exam_price(look));
    label_in(ui, rect, ALIGN_LEFT, 8, TYPE_LABEL, ink, exam_look_title(look));
    label_in(ui, rect, ALIGN_RIGHT, 8, TYPE_TABLE, theme->text2, price);
    if (is_done && rect.w > 100)
        icon_draw(ui->list, ICON_CHECK, (Point){rect_right(rect) - 38, rect.y + rect.h / 2}, 10,
                  theme->text2);
}

static void draw_card(const ExamScreen *desk, const Ui *ui, uint32_t host, Rect card)
{
    const Theme *theme = ui->theme;
    const SessionLook *last = exam_screen_last_look(desk, host, EXAM_LOOKS);
    bool is_chosen = host == desk->host;
    Stroke edge = is_chosen ? stroke_solid(theme->invert, 2)
                  : last    ? STROKE_NONE
                            : stroke_dashed(theme->line2, 1, 4, 4);
    draw_rect(ui->list, card, 9, last ? theme->panel : theme->stage, edge);
    ui_hit(ui, card, (Action){EXAM_SCREEN_NODE, host});
    Rect rest = rect_inset(card, 8, 8);
    Rect head = rect_take_top(&rest, desk->small ? 30 : 46);
    float radius = desk->small ? 12 : 16;
    draw_sign(desk, ui, host, (Point){head.x + radius, head.y + radius + 1}, radius);
    float x = head.x + 2 * radius + 8, room = rect_right(head) - x;
    char when[40];
    uint32_t minutes = last ? exam_minutes_since(desk, last) : 0;
    snprintf(when, sizeof(when), minutes > 0 ? "%u min ago" : "just now", minutes);
    ExamRole role = exam_role(desk, host);
    bool is_known = role == EXAM_ROLE_PRIMARY || role == EXAM_ROLE_REPLICA;
    char name[8];
    snprintf(name, sizeof(name), "n%u", host + 1);
    label_cut(ui, (Point){x, head.y + (desk->small ? 18 : 13)}, room, TYPE_BODY_STRONG,
              is_known ? theme->text : theme->text2,
              !is_known                   ? name
              : role == EXAM_ROLE_PRIMARY ? "primary"
                                          : "replica");
    if (!desk->small)
        label_cut(ui, (Point){x, head.y + 29}, room, TYPE_LABEL, theme->text3,
                  is_known ? when : exam_role_text(role));
    for (ExamLook look = 0; look < EXAM_LOOKS; look++) {
        Rect button = rect_take_top(&rest, (rest.h - 4 * (float)(EXAM_LOOKS - 1 - look)) /
                                               (float)(EXAM_LOOKS - look));
        draw_look(desk, ui, host, look, button);
        if (look + 1 < EXAM_LOOKS) rect_take_top(&rest, 4);
    }
}

void exam_screen_draw_nodes(const ExamScreen *desk, const Ui *ui)
{
    Rect rest = desk->nodes;
    Rect head = rect_take_top(&rest, 26);
    float title = label_draw(ui, (Point){head.x, head.y + 16}, ALIGN_LEFT, TYPE_TITLE,
                             ui->theme->text, "Inspect a node");
    label_draw(ui, (Point){head.x + title + 12, head.y + 16}, ALIGN_LEFT, TYPE_BODY,
               ui->theme->text2, "each inspection costs points and 30 s");
    label_draw(ui, (Point){rect_right(head), head.y + 16}, ALIGN_RIGHT, TYPE_LABEL,
               ui->theme->text3, "Tab: next node   1 2 3: inspect");
    for (uint32_t host = 0; host < EXAM_HOSTS; host++)
        draw_card(desk, ui, host, rect_column(rest, host, EXAM_HOSTS, 8));
}

/* --- who says what of whom --- */

static void draw_belief(const Ui *ui, Rect cell, char belief)
{
    const Theme *theme = ui->theme;
    Color fill = belief == '!' ? theme->danger : belief == '?' ? theme->line2 : theme->raised;
    Color ink = belief == '!' ? theme->danger_ink : theme->text;
    char sign[2] = {belief, '\0'};
    draw_rect(ui->list, cell, 4, fill, STROKE_NONE);
    if (belief == '.') draw_disc(ui->list, rect_center(cell), 1.5f, theme->text2, STROKE_NONE);
    else label_in(ui, cell, ALIGN_CENTER, 2, TYPE_BODY_STRONG, ink, sign);
}

void exam_screen_draw_matrix(const ExamScreen *desk, const Ui *ui)
{
    const Theme *theme = ui->theme;
    Rect panel = desk->matrix;
    ui_panel(ui, panel);
    label_draw(ui, (Point){panel.x + 18, panel.y + 28}, ALIGN_LEFT, TYPE_TITLE, theme->text,
               "Flags reported by each node");
    float pitch = (panel.h - 106) / EXAM_HOSTS, step = (panel.w - 76) / EXAM_HOSTS;
    for (uint32_t row = 0; row < EXAM_HOSTS; row++) {
        char name[8];
        bool has_answered = exam_has_flags(desk, row);
        snprintf(name, sizeof(name), "n%u", row + 1);
        float y = panel.y + 66 + (float)row * pitch;
        label_draw(ui, (Point){panel.x + 66 + (float)row * step + step / 2 - 12, panel.y + 56},
                   ALIGN_CENTER, TYPE_LABEL, theme->text3, name);
        label_draw(ui, (Point){panel.x + 42, y + pitch / 2 + 3}, ALIGN_RIGHT, TYPE_LABEL,
                   has_answered ? theme->text : theme->text3, name);
        for (uint32_t column = 0; column < EXAM_HOSTS; column++) {
            Rect cell = {panel.x + 54 + (float)column * step, y, step - 4, pitch - 4};
            if (row == column) draw_rect(ui->list, cell, 4, theme->well, STROKE_NONE);
            else if (has_answered) draw_belief(ui, cell, exam_flag(desk, row, column));
            else draw_pattern(ui->list, cell, 4, PATTERN_HATCH, theme->line2, 6, 1);
        }
    }
    label_draw(ui, (Point){panel.x + 18, rect_bottom(panel) - 14}, ALIGN_LEFT, TYPE_LABEL,
               theme->text3, "dot: ok   ?: PFAIL   !: FAIL");
}

/* --- what the chosen node has said --- */

/* The type shrinks until the longest line fits, since the end of a line is often the evidence. */
static TypeStyle fitting_style(const Ui *ui, const char *words, float width)
{
    TypeStyle style = type_style(TYPE_TABLE, false);
    size_t longest = 0;
    while (*words != '\0') {
        size_t size = strcspn(words, "\n");
        if (size > longest) longest = size;
        words += size + (words[size] == '\n');
    }
    while (style.size > SMALLEST_TYPE &&
           (float)longest * text_width(ui->metrics, style.face, style.size, "0") > width)
        style.size -= 0.5f;
    return style;
}

/* Lines that find no room stand in a second column. Of a log the end counts. */
static void draw_words(const Ui *ui, Rect rest, const char *words, bool is_log)
{
    uint32_t lines = 1;
    for (const char *at = words; *at; at++) lines += *at == '\n';
    float high = rest.h / (float)lines;
    high = high > 20 ? 20 : high < 15.5f ? 15.5f : high;
    uint32_t room = rest.h < high ? 0 : (uint32_t)(rest.h / high + 0.01f),
             skip = is_log && lines > room ? lines - room : 0;
    if (room == 0) return;
    float width = lines > room && !is_log ? rest.w / 2 : rest.w;
    TypeStyle style = fitting_style(ui, words, width);
    for (uint32_t i = 0; i < lines; i++) {
        Text line = {0};
        size_t size = strcspn(words, "\n");
        text_append_bytes(&line, words, (uint32_t)size);
        words += size + (words[size] == '\n');
        if (i >= skip) {
            uint32_t row = (i - skip) % room, column = (i - skip) / room;
            Point at = {rest.x + (float)column * width, rest.y + (float)(row + 1) * high - 4};
            Color ink =
                exam_line_is_bad(text_chars(&line)) ? ui->theme->danger_text : ui->theme->text;
            if (is_log) label_cut(ui, at, width, TYPE_TABLE, ink, text_chars(&line));
            else
                draw_text(ui->list, at, ALIGN_LEFT, style.face, style.size, ink, text_chars(&line));
        }
        text_deinit(&line);
    }
}

/* What the node has said before can be read again: a title for each kind. */
static void draw_kinds(const ExamScreen *desk, const Ui *ui, const SessionLook *shown, Rect head)
{
    float x = rect_right(head);
    for (ExamLook look = EXAM_LOOKS; look-- > 0;) {
        if (!exam_screen_last_look(desk, desk->host, look)) continue;
        float width = label_width(ui, TYPE_BODY_STRONG, exam_look_title(look)) + 20;
        Rect title = {x - width, head.y, width - 4, 22};
        bool is_shown = look == shown->look;
        draw_rect(ui->list, title, 5, is_shown ? ui->theme->line2 : ui->theme->raised, STROKE_NONE);
        ui_hit(ui, title, (Action){EXAM_SCREEN_READ, look});
        label_in(ui, title, ALIGN_CENTER, 2, TYPE_BODY_STRONG,
                 is_shown ? ui->theme->text : ui->theme->text2, exam_look_title(look));
        x -= width;
    }
}

void exam_screen_draw_reply(const ExamScreen *desk, const Ui *ui)
{
    const Theme *theme = ui->theme;
    const SessionLook *look = exam_screen_last_look(desk, desk->host, desk->read);
    ui_panel(ui, desk->reply);
    Rect rest = rect_inset(desk->reply, 16, 10);
    Rect head = rect_take_top(&rest, 28);
    if (!look) {
        label_drawf(ui, (Point){head.x, head.y + 16}, ALIGN_LEFT, TYPE_TITLE, theme->text2,
                    "n%u has not been inspected yet", desk->host + 1);
        Text rules = {0};
        exam_rules_text(desk->session.exam, &rules);
        rich_draw(ui, rest, &(RichStyle){.role = TYPE_BODY, .color = theme->text2},
                  text_chars(&rules));
        text_deinit(&rules);
        return;
    }
    Text title = {0};
    text_append(&title, "n%u at ", desk->host + 1);
    exam_clock_text(look->time, &title);
    if (exam_is_stale(desk, look)) text_append(&title, ", may be stale");
    label_draw(ui, (Point){head.x, head.y + 16}, ALIGN_LEFT, TYPE_TITLE, theme->text,
               text_chars(&title));
    text_deinit(&title);
    draw_kinds(desk, ui, look, head);
    draw_words(ui, rest, text_chars(&look->reply), look->look == EXAM_LOG);
}
