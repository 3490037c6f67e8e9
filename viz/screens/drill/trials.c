/* trials.c -- what was tried, kind by kind, and every pair of nodes (screen.h). */
#include "viz/screens/drill/screen.h"

#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define ROW           42.0f
#define INFERRED_FADE 0.3f

/* --- the table --- */

/* "1 of 3", and behind it what is so after the repair. */
static void write_survived(const DrillScreen *board, uint32_t kind, char *out, size_t size)
{
    const DrillRow *row = &board->drill.rows[kind], *better = &board->repaired.rows[kind];
    if (board->has_repaired && better->tried > 0)
        snprintf(out, size, "%u \xE2\x86\x92 %u of %u", row->survived, better->survived,
                 better->tried);
    else snprintf(out, size, "%u of %u", row->survived, row->tried);
}

static void draw_row(const DrillScreen *board, const Ui *ui, uint32_t kind, Rect rect)
{
    const DrillRow *row = &board->drill.rows[kind];
    const Theme *theme = ui->theme;
    bool all = row->survived == row->tried, chosen = board->kind == (int)kind;
    char words[40];
    float y = rect.y + rect.h / 2 + 5;
    if (chosen) draw_rect(ui->list, rect, 6, theme->raised, STROKE_NONE);
    ui_hit(ui, rect, (Action){DRILL_SCREEN_ROW, kind});
    icon_draw(ui->list, all ? ICON_CHECK : ICON_WARNING, (Point){rect.x + 18, y - 5}, 15,
              all ? theme->text2 : theme->danger_text);
    label_cut(ui, (Point){rect.x + 36, y}, rect.w * 0.32f, TYPE_VALUE, theme->text,
              drill_kind_title((DrillKind)kind));
    Rect bar = {rect.x + rect.w * 0.41f, y - 10, rect.w * 0.15f, 10};
    if (row->inferred > 0) {
        bar.y -= 7;
        snprintf(words, sizeof(words), "%u inferred", row->inferred);
        label_cut(ui, (Point){bar.x, y + 8}, bar.w, TYPE_LABEL, theme->text3, words);
    }
    float part = (float)row->survived / (float)row->tried;
    draw_rect(ui->list, bar, 2, all ? theme->text2 : theme->danger, STROKE_NONE);
    if (!all)
        draw_rect(ui->list, (Rect){bar.x, bar.y, bar.w * part, bar.h}, 2, theme->text2,
                  STROKE_NONE);
    write_survived(board, kind, words, sizeof(words));
    label_draw(ui, (Point){rect.x + rect.w * 0.71f, y}, ALIGN_RIGHT, TYPE_VALUE_MONO, theme->text,
               words);
    snprintf(words, sizeof(words), "%s%.1f s", row->impact.is_open ? ">" : "", row->impact.outage);
    label_draw(ui, (Point){rect.x + rect.w * 0.85f, y}, ALIGN_RIGHT, TYPE_VALUE_MONO,
               row->survived ? theme->text2 : theme->danger_text, row->survived ? words : "never");
    uint32_t shown = 0;
    for (uint32_t i = drill_screen_card_count(board); i-- > 0;) {
        if (!(board->drill.places.items[i].kinds >> kind & 1)) continue;
        drill_screen_number(ui, (Point){rect_right(rect) - 18 - 25 * (float)shown++, y - 5}, 11, i);
    }
}

/* "Not tried, or only in part: zones, power" */
static void draw_untried(const DrillScreen *board, const Ui *ui, Point at, float width)
{
    const DrillNotes *untried = &board->cluster.untried;
    Text text = {0};
    for (uint32_t i = 0; i < untried->count; i++)
        text_append(&text, "%s%s", i == 0 ? "Not tried, or only in part: " : ", ",
                    untried->items[i].id);
    if (text.size > 0) label_cut(ui, at, width, TYPE_LABEL, ui->theme->text2, text_chars(&text));
    text_deinit(&text);
}

void drill_screen_draw_tried(const DrillScreen *board, const Ui *ui)
{
    Rect rest = board->tried;
    ui_panel(ui, rest);
    rest = rect_inset(rest, 16, 10);
    Rect head = rect_take_top(&rest, 34);
    static const char *const titles[] = {"survived", "max recovery", "weak place"};
    static const float ends[] = {0.71f, 0.85f, 1.0f};
    label_draw(ui, (Point){head.x + 8, head.y + 22}, ALIGN_LEFT, TYPE_TITLE, ui->theme->text,
               "Faults tested");
    for (size_t i = 0; i < ARRAY_LENGTH(titles); i++)
        label_draw(ui, (Point){head.x + head.w * ends[i] - (i == 2 ? 8 : 0), head.y + 22},
                   ALIGN_RIGHT, TYPE_LABEL, ui->theme->text3, titles[i]);
    ui_divider_h(ui, head.x, head.y + 33, head.w);
    uint32_t rows = 0;
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) rows += board->drill.rows[kind].tried > 0;
    float high = fminf(ROW, (rest.h - 44) / (float)(rows > 0 ? rows : 1));
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        if (board->drill.rows[kind].tried > 0)
            draw_row(board, ui, kind, rect_take_top(&rest, high));
    draw_untried(board, ui, (Point){head.x + 8, rect_bottom(board->tried) - 35}, head.w - 16);
    label_cut(ui, (Point){head.x + 8, rect_bottom(board->tried) - 16}, head.w - 16, TYPE_LABEL,
              ui->theme->text3,
              "Click: open a failed run at the fault   C: copy the command   F10: theme");
}

/* --- the pairs --- */

static bool has_weak_place(const DrillScreen *board, const DrillFault *fault)
{
    for (uint32_t i = 0; i < fault->places.count; i++)
        if (fault->places.items[i] < board->drill.weak) return true;
    return false;
}

/* An inferred result is fainter than one that was played. */
static Color color_of(const DrillScreen *board, const Ui *ui, uint32_t number)
{
    const Theme *theme = ui->theme;
    if (number == DRILL_NONE) return theme->raised;
    const DrillFault *fault = &board->drill.faults.items[number];
    if (fault->failed == 0 && !fault_is_survived(fault)) return theme->raised;
    Color color = fault->failed == 0             ? theme->line2
                  : has_weak_place(board, fault) ? theme->danger_text
                                                 : theme->text2;
    return fault->is_inferred ? color_mix(color, theme->panel, INFERRED_FADE) : color;
}

/* Column by node, row by the other one. */
static void draw_cells_of(const DrillScreen *board, const Ui *ui)
{
    uint32_t count = board->cluster.nodes.count, side = count - 1;
    Color *colors = mem_alloc(NULL, (size_t)side * side * sizeof(*colors));
    for (uint32_t row = 1; row < count; row++) {
        for (uint32_t column = 0; column < side; column++)
            colors[(row - 1) * side + column] =
                column < row ? color_of(board, ui, drill_screen_find_pair(board, column, row))
                             : ui->theme->panel;
    }
    draw_cells(ui->list, (Point){board->cells.x, board->cells.y}, (uint16_t)side, (uint16_t)side,
               board->cell, colors, board->cell >= 4 ? 1 : 0, ui->theme->panel);
    mem_free(NULL, colors, (size_t)side * side * sizeof(*colors));
    ui_hit(ui, board->cells, (Action){DRILL_SCREEN_PAIRS, 0});
}

static bool has_kind(const DrillScreen *board, const DrillFault *fault, PlaceKind kind)
{
    for (uint32_t i = 0; i < fault->places.count; i++)
        if (board->drill.places.items[fault->places.items[i]].kind == kind) return true;
    return false;
}

/* Why pairs are not survived: how many belong to weak places, how many to none. */
static float tell_pairs(const DrillScreen *board, const Ui *ui, Rect rect)
{
    const DrillRow *row = &board->drill.rows[DRILL_PAIRS];
    const Theme *theme = ui->theme;
    char words[160];
    uint32_t counts[3] = {0};
    for (uint32_t i = 0; i < board->drill.faults.count; i++) {
        const DrillFault *fault = &board->drill.faults.items[i];
        if (fault->kind != DRILL_PAIRS || fault->failed == 0) continue;
        counts[has_weak_place(board, fault) ? 0 : has_kind(board, fault, PLACE_HALF) ? 2 : 1]++;
    }
    snprintf(words, sizeof(words), "%u of %u pairs cause an outage", row->tried - row->survived,
             row->tried);
    float y = rect.y + 16;
    label_cut(ui, (Point){rect.x, y}, rect.w, TYPE_VALUE, theme->text, words);
    const char *lines[] = {"involve a weak place", "are a primary and all its replicas",
                           "are a majority of the primaries"};
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++) {
        if (counts[i] == 0) continue;
        y += 28;
        snprintf(words, sizeof(words), "%u", counts[i]);
        label_draw(ui, (Point){rect.x + 46, y}, ALIGN_RIGHT, TYPE_VALUE_MONO, theme->text, words);
        label_cut(ui, (Point){rect.x + 58, y}, rect.w - 58, TYPE_BODY, theme->text2, lines[i]);
    }
    if (counts[1] > 0) {
        RichStyle style = {
            .role = TYPE_BODY, .color = theme->text3, .bold_color = theme->text3, .lines_max = 3};
        snprintf(words, sizeof(words),
                 "No cluster survives that. One more replica per primary (%u nodes) makes it rare.",
                 board->cluster.shards);
        y += 14 + rich_draw(ui, (Rect){rect.x, y + 14, rect.w, 60}, &style, words);
    }
    return y;
}

static void tell_pair(const DrillScreen *board, const Ui *ui, Rect rect)
{
    if (board->fault == DRILL_NONE || board->drill.faults.items[board->fault].kind != DRILL_PAIRS)
        return;
    const DrillFault *fault = &board->drill.faults.items[board->fault];
    Text text = {0};
    drill_fault_text(&board->drill, fault, &text);
    if (fault->runs == 0) text_append(&text, ": not tested yet");
    else if (fault->failed > 0) text_append(&text, ": not survived");
    else if (fault->broken > 0) text_append(&text, ": no result");
    else text_append(&text, ": recovers in %.1f s", fault->longest);
    if (fault->is_inferred) text_append(&text, " (inferred)");
    label_cut(ui, (Point){rect.x, rect.y}, rect.w, TYPE_BODY_STRONG, ui->theme->text,
              text_chars(&text));
    text_deinit(&text);
}

static void tell_repaired(const DrillScreen *board, const Ui *ui, Point at, float width)
{
    char words[80];
    uint32_t weak = board->repaired.weak;
    if (board->is_repairing)
        snprintf(words, sizeof(words), "After repair: %u runs so far", board->repaired_runs);
    else if (weak == 0 && board->repaired.broken > 0)
        snprintf(words, sizeof(words), "After repair: runs without a result.");
    else if (weak == 0) snprintf(words, sizeof(words), "After repair: no weak place.");
    else
        snprintf(words, sizeof(words), "After repair: %u weak place%s.", weak,
                 weak == 1 ? "" : "s");
    label_cut(ui, at, width, TYPE_VALUE, ui->theme->text, words);
}

static void draw_verdict(const DrillScreen *board, const Ui *ui, Rect rect)
{
    const Drill *drill = &board->drill;
    RichStyle style = {
        .role = TYPE_BODY, .color = ui->theme->text, .bold_color = ui->theme->text, .lines_max = 8};
    Text text = {0};
    drill_undisturbed_text(drill, &text);
    text_append(&text, " ");
    drill_verdict_text(drill, &text);
    for (uint32_t i = drill->weak; i < drill->places.count; i++) {
        text_append(&text, " ");
        place_title(drill, &drill->places.items[i], &text);
        text_append(&text, ". ");
        place_what(drill, &drill->places.items[i], &text);
    }
    rich_draw(ui, (Rect){rect.x, rect.y + 8, rect.w, rect.h - 80}, &style, text_chars(&text));
    text_deinit(&text);
}

static void draw_buttons(const DrillScreen *board, const Ui *ui, Rect rect)
{
    Rect first = {rect.x, rect.y, (rect.w - 8) / 2, 40}, second = first;
    second.x += first.w + 8;
    const char *repair =
        board->is_repairing ? "Testing the repaired twin" : "Repair the twin and retest";
    bool can_repair = board->drill.weak > 0 && !board->is_repairing && !board->has_repaired;
    if (board->has_repaired && !board->is_repairing) repair = "Repaired";
    if (board->cluster.is_during) second = first; /* a repair would come after the operation */
    else
        control_button(ui, first, repair, can_repair ? CONTROL_CHOSEN : CONTROL_DISABLED,
                       (Action){DRILL_SCREEN_REPAIR, 0});
    bool any = drill_screen_chosen(board) != DRILL_NONE;
    control_button(ui, second, "Open the run", any ? CONTROL_NORMAL : CONTROL_DISABLED,
                   (Action){DRILL_SCREEN_OPEN, 0});
    label_cut(ui, (Point){rect.x, rect.y + 58}, rect.w, TYPE_LABEL, ui->theme->text3,
              "The twin is a copy. Your cluster is not changed.");
}

void drill_screen_draw_pairs(const DrillScreen *board, const Ui *ui)
{
    Rect panel = board->pairs;
    bool has_pairs = board->drill.rows[DRILL_PAIRS].tried > 0 && board->cluster.nodes.count > 1 &&
                     board->cell >= 1;
    ui_panel(ui, panel);
    float title =
        label_draw(ui, (Point){panel.x + 24, panel.y + 32}, ALIGN_LEFT, TYPE_TITLE, ui->theme->text,
                   has_pairs                  ? "Two nodes crash together"
                   : board->cluster.is_during ? "Result"
                                              : "Next steps");
    if (has_pairs && board->drill.rows[DRILL_PAIRS].inferred > 0)
        label_cut(ui, (Point){panel.x + 40 + title, panel.y + 32}, panel.w - 64 - title, TYPE_LABEL,
                  ui->theme->text3, "fainter cells are inferred");
    Rect rest = {panel.x + 24, panel.y + 44, panel.w - 48, panel.h - 60};
    if (has_pairs) {
        draw_cells_of(board, ui);
        float left = rect_right(board->cells) + 28;
        rest = (Rect){left, rest.y, rect_right(panel) - left - 24, rest.h};
        float y = tell_pairs(board, ui, rest);
        tell_pair(board, ui, (Rect){rest.x, y + 26, rest.w, 20});
    }
    if (board->cluster.is_during) draw_verdict(board, ui, rest);
    if (board->has_repaired)
        tell_repaired(board, ui, (Point){rest.x, rect_bottom(panel) - 92}, rest.w);
    draw_buttons(board, ui, (Rect){rest.x, rect_bottom(panel) - 78, rest.w, 62});
}
