/* table.c -- below the stages: each number of both futures, why they end differently, and what else can be
 * tried. */
#include "viz/screens/branch/screen.h"

#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"
#include "viz/ui/rich.h"

#include <stdio.h>
#include <string.h>

#define ROW         33.0f
#define HEAD        42.0f
#define FIRST_PART  0.55f /* where the numbers end, of the width */
#define SECOND_PART 0.70f
#define BADGE       22.0f
#define BUTTON      40.0f

/* --- the numbers --- */

static void draw_head(const BranchScreen *futures, const Ui *ui, Rect rect)
{
    const Theme *theme = ui->theme;
    char words[80];
    float y = rect.y + 27;
    float x = rect.x +
              label_draw(ui, (Point){rect.x, y}, ALIGN_LEFT, TYPE_TITLE, theme->text, "Comparison");
    snprintf(words, sizeof(words), "from 0 s to %.0f s", (double)futures->end / 1e9);
    label_draw(ui, (Point){x + 14, y}, ALIGN_LEFT, TYPE_BODY, theme->text2, words);
    static const float parts[] = {FIRST_PART, SECOND_PART};
    for (uint32_t i = 0; i < 2; i++) {
        char digit[4];
        Rect badge = {rect.x + rect.w * parts[i] - BADGE, rect.y + 11, BADGE, BADGE};
        snprintf(digit, sizeof(digit), "%u", i + 1);
        draw_rect(ui->list, badge, 4, i == 0 ? theme->invert : COLOR_NONE,
                  i == 0 ? STROKE_NONE : stroke_solid(theme->text, 1.25f));
        label_in(ui, badge, ALIGN_CENTER, 0, TYPE_BODY_STRONG, i == 0 ? theme->ink : theme->text,
                 digit);
    }
}

static void draw_row(const Ui *ui, Rect rect, const BranchRow *row)
{
    const Theme *theme = ui->theme;
    static const float parts[] = {FIRST_PART, SECOND_PART};
    float y = label_middle(ui, rect, TYPE_BODY_STRONG), longest = rect.w * 0.13f;
    Color ink = row->differs ? theme->text : theme->text3;
    ui_divider_h(ui, rect.x, rect.y, rect.w);
    label_cut(ui, (Point){rect.x, y}, rect.w * (FIRST_PART - 0.14f), TYPE_BODY_STRONG, ink,
              row->name);
    for (uint32_t i = 0; i < 2; i++) {
        char value[24];
        bool is_bad = row->is_bad[i] && row->differs;
        float right = rect.x + rect.w * parts[i];
        TypeStyle style = type_style(TYPE_VALUE_MONO, ui->projector);
        label_fit(ui->metrics, style.face, style.size, row->values[i], longest, value,
                  sizeof(value));
        label_draw(ui, (Point){right, y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
                   is_bad ? theme->danger_text : ink, value);
        if (is_bad)
            icon_draw(ui->list, ICON_WARNING, (Point){right + 16, y - 5}, 14, theme->danger_text);
    }
    const char *note = row->differs ? row->note : "the same";
    float x = rect.x + rect.w * SECOND_PART + 34;
    label_cut(ui, (Point){x, y}, rect_right(rect) - x, TYPE_BODY,
              row->differs ? theme->text2 : theme->text3, note);
}

static void draw_numbers(const BranchScreen *futures, const Ui *ui, Rect rect)
{
    Rect head = rect_take_top(&rect, HEAD);
    if (!futures->is_whole) {
        label_draw(ui, (Point){head.x, head.y + 27}, ALIGN_LEFT, TYPE_TITLE, ui->theme->text,
                   "Comparison");
        label_cut(ui, (Point){rect.x, rect.y + 22}, rect.w, TYPE_BODY, ui->theme->text2,
                  "Results appear once both branches are simulated.");
        return;
    }
    draw_head(futures, ui, head);
    uint32_t fits = (uint32_t)(rect.h / ROW), count = futures->rows.count;
    uint32_t first = futures->first_row < count ? futures->first_row : 0;
    if (first + fits > count) first = count > fits ? count - fits : 0;
    bool is_cut = count > fits;
    for (uint32_t i = 0; i < fits && first + i < count; i++) {
        Rect row = {rect.x, rect.y + ROW * (float)i, rect.w, ROW};
        draw_row(ui, row, &futures->rows.items[first + i]);
    }
    if (!is_cut) return;
    char words[48]; /* in the head, where it covers nothing */
    snprintf(words, sizeof(words), "%u\xE2\x80\x93%u of %u, scroll for more", first + 1,
             first + fits, count);
    label_draw(ui, (Point){rect_right(rect), head.y + 27}, ALIGN_RIGHT, TYPE_LABEL,
               ui->theme->text3, words);
}

/* --- why, and what else --- */

static RichStyle prose(const Ui *ui, uint32_t lines)
{
    return (RichStyle){.role = TYPE_NARRATION,
                       .color = ui->theme->text2,
                       .bold_color = ui->theme->text,
                       .lines_max = lines};
}

static const char *reason_title(const BranchScreen *futures)
{
    return futures->is_reason ? "Why the outcomes differ" : "Main difference";
}

static void draw_reason(const BranchScreen *futures, const Ui *ui, Rect rect)
{
    const Theme *theme = ui->theme;
    RichStyle style = prose(ui, 3);
    Rect others = rect_take_bottom(&rect, BUTTON + 74);
    label_draw(ui, (Point){rect.x, rect.y + 27}, ALIGN_LEFT, TYPE_TITLE, theme->text,
               reason_title(futures));
    rich_draw(ui, (Rect){rect.x, rect.y + 40, rect.w, rect.h - 40}, &style,
              futures->is_whole ? futures->reason : futures->progress);
    if (futures->others[0][0]) {
        label_draw(ui, (Point){others.x, others.y + 10}, ALIGN_LEFT, TYPE_TITLE, theme->text,
                   "Try another branch");
        for (uint32_t i = 0; i < BRANCH_SCREEN_OTHERS; i++) {
            Rect row = {others.x, others.y + 22, others.w, BUTTON};
            control_choice(ui, rect_column(row, i, BRANCH_SCREEN_OTHERS, 8), i + 1,
                           futures->others[i], CONTROL_NORMAL, (Action){BRANCH_SCREEN_OTHER, i});
        }
    }
    label_cut(ui, (Point){others.x, rect_bottom(others) - 16}, others.w, TYPE_BODY, theme->text2,
              "F: fork at this moment   Right: next difference   Enter: keep only this branch   "
              "Esc: back");
}

void branch_screen_draw_table(BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout)
{
    if (layout->is_full) {
        ui_panel(ui, layout->below);
        draw_numbers(futures, ui, layout->table);
        ui_divider_v(ui, layout->reason.x - 24, layout->below.y + 24, layout->below.h - 48);
        draw_reason(futures, ui, layout->reason);
        return;
    }
    RichStyle style = prose(ui, 2);
    style.role = TYPE_QUESTION;
    Rect rect = rect_inset(layout->reason, 0, 8);
    rich_draw(ui, rect, &style, futures->is_whole ? futures->reason : futures->progress);
}
