/* draw.c -- the header, the two stages, and below each who serves the slots now. */
#include "viz/screens/branch/screen.h"

#include "sim/trace/record.h"
#include "viz/figures/motion/figures.h"
#include "viz/screens/run/live_figure.h"
#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define SIDE 34.0f /* of the number of a future */

/* --- header --- */

static float draw_pair(const Ui *ui, Point at, float width, const char *label, const char *value)
{
    label_cut(ui, at, width - 16, TYPE_LABEL, ui->theme->text3, label);
    label_cut(ui, (Point){at.x, at.y + (ui->projector ? 19 : LABEL_GAP_HEADER)}, width - 16,
              TYPE_VALUE, ui->theme->text, value);
    return at.x + width;
}

static float draw_clock(const BranchScreen *futures, const Ui *ui, Point at)
{
    char digits[40];
    panel_time(futures->time, 3, digits, sizeof(digits));
    label_draw(ui, at, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, "Virtual time");
    label_clock(ui, (Point){at.x, at.y + (ui->projector ? 20 : 22)}, digits, "");
    return at.x + label_width(ui, TYPE_CLOCK, "9999.999") + 40;
}

static float draw_speed(const BranchScreen *futures, const Ui *ui, Point at, float header)
{
    char speed[24];
    float side = header < 56 ? 28 : 32;
    bool stands = futures->ui.paused;
    Rect button = {at.x, (header - side) / 2, side, side};
    control_icon_button(ui, button, stands ? ICON_PLAY : ICON_PAUSE, CONTROL_NORMAL,
                        (Action){BRANCH_SCREEN_PAUSE, 0});
    panel_speed(futures->ui.speed_permille, speed, sizeof(speed));
    label_draw(ui, (Point){at.x + side + 12, at.y}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3,
               stands ? "Paused" : "Speed");
    label_draw(ui, (Point){at.x + side + 12, at.y + (ui->projector ? 19 : LABEL_GAP_HEADER)},
               ALIGN_LEFT, TYPE_HEADER_MONO, ui->theme->text, speed);
    return at.x + side + 12 + label_width(ui, TYPE_HEADER_MONO, "×1/1000") + 24;
}

/* "n3 dies (killed), in future 2"; where that has no room, only when and where. */
static void draw_difference(const BranchScreen *futures, const Ui *ui, Point at, float width)
{
    uint32_t count = futures->differences.count, index = futures->difference;
    char label[40] = "Simulating branch 2";
    Text words = {0};
    if (!futures->is_whole) {
        draw_pair(ui, at, width, label, futures->progress);
        return;
    }
    if (index == 0) snprintf(label, sizeof(label), "First difference");
    else snprintf(label, sizeof(label), "Difference %u of %u", index + 1, count);
    if (count == 0) {
        draw_pair(ui, at, width, label, "none");
        return;
    }
    const BranchDifference *difference = &futures->differences.items[index];
    branch_screen_difference_words(futures, index, &words);
    text_append(&words, ", in branch %u", difference->side + 1);
    if (label_width(ui, TYPE_VALUE, text_chars(&words)) > width - 16) {
        text_clear(&words);
        text_append(&words, "at %.3f s, in branch %u", (double)difference->time / 1e9,
                    difference->side + 1);
    }
    draw_pair(ui, at, width, label, text_chars(&words));
    text_deinit(&words);
}

static void draw_lens(const BranchScreen *futures, const Ui *ui, float right, float header)
{
    const UiState *state = &futures->ui;
    const Model *model = &futures->sides[0].model;
    const char *titles[] = {"Truth",
                            state->lens == LENS_NODE ? panel_host(model, state->selected) : "Node"};
    float width = control_segments_width(ui, titles, 2);
    float y = (header - CONTROL_SEGMENTS_HEIGHT) / 2;
    control_segments(ui, (Point){right - width, y}, titles, 2, state->lens == LENS_NODE,
                     BRANCH_SCREEN_LENS);
}

/* The title that its script has said, else the name of the file. */
static void write_name(const BranchScreen *futures, char *out, size_t size)
{
    const Model *model = &futures->sides[0].model;
    TraceRecord record;
    snprintf(out, size, "Two branches of %s", futures->name);
    if (model->state.title_seq == 0) return;
    trace_get(model->trace, model->state.title_seq, &record);
    TraceText title = record.u.TITLE.text;
    snprintf(out, size, "Two branches of %.*s", (int)title.size, title.chars);
}

/* The whole change stands over its stage: what has no room here is no question with a cut end. */
static const char *question_in(const BranchScreen *futures, const Ui *ui, float width)
{
    bool fits = label_width(ui, TYPE_VALUE, futures->question) <= width - 16;
    return fits ? futures->question : "What if?";
}

void branch_screen_draw_header(BranchScreen *futures, const Ui *ui,
                               const BranchScreenLayout *layout)
{
    char past[32], seed[40], name[160];
    float w = layout->header.w, h = layout->header.h;
    Point at = {layout->panels[0].x, layout->is_full ? 22 : 18};
    draw_rect(ui->list, layout->header, 0, ui->theme->panel, STROKE_NONE);
    ui_divider_h(ui, 0, h - 1, w);
    if (!layout->is_full) {
        at.x = draw_pair(ui, at, w * 0.34f, "Two branches", question_in(futures, ui, w * 0.34f));
        at.x = draw_clock(futures, ui, at);
        at.x = draw_speed(futures, ui, at, h);
        draw_difference(futures, ui, at, w - at.x);
        return;
    }
    float seed_width = 150;
    write_name(futures, name, sizeof(name));
    at.x = draw_pair(ui, at, w * 0.19f, name, question_in(futures, ui, w * 0.19f));
    at.x = draw_clock(futures, ui, at);
    at.x = draw_speed(futures, ui, at, h);
    draw_lens(futures, ui, layout->panels[0].x + layout->panels[0].w, h);
    at.x = layout->panels[1].x;
    panel_time(futures->fork, 3, past, sizeof(past));
    strncat(past, " s", sizeof(past) - strlen(past) - 1);
    at.x = draw_pair(ui, at, 150, "Forked at", past);
    draw_difference(futures, ui, at, w - 24 - seed_width - at.x);
    snprintf(seed, sizeof(seed), "%" PRIu64 ", the same for both",
             trace_header(futures->sides[0].trace)->seed);
    label_draw(ui, (Point){w - 24, 22}, ALIGN_RIGHT, TYPE_LABEL, ui->theme->text3, "Seed");
    label_draw(ui, (Point){w - 24, 43}, ALIGN_RIGHT, TYPE_LABEL, ui->theme->text3, seed);
}

/* --- the name of a future, and an election in it --- */

static void draw_number(const Ui *ui, Rect square, uint32_t side)
{
    char digit[4];
    const Theme *theme = ui->theme;
    snprintf(digit, sizeof(digit), "%u", side + 1);
    draw_rect(ui->list, square, 5, side == 0 ? theme->invert : COLOR_NONE,
              side == 0 ? STROKE_NONE : stroke_solid(theme->text, 1.5f));
    label_in(ui, square, ALIGN_CENTER, 0, TYPE_TITLE, side == 0 ? theme->ink : theme->text, digit);
}

static void draw_head(const BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout,
                      uint32_t i)
{
    const Branch *side = &futures->sides[i];
    Rect panel = layout->panels[i];
    float margin = layout->is_full ? 18 : 10, size = layout->is_full ? SIDE : 26;
    draw_number(
        ui, (Rect){panel.x + margin, panel.y + margin - (layout->is_full ? 0 : 2), size, size}, i);
    float x = panel.x + margin + size + 12;
    float right = rect_right(panel) - margin;
    label_cut(ui, (Point){x, panel.y + (layout->is_full ? 32 : 20)}, right - x - 8, TYPE_TITLE,
              ui->theme->text, side->title);
    label_cut(ui, (Point){x, panel.y + (layout->is_full ? 51 : 36)}, right - x - 8, TYPE_BODY,
              ui->theme->text2, side->under);
}

/* --- both sides --- */

static void draw_figure(Branch *side, const Ui *ui, const UiState *state, Rect stage)
{
    FigureFit fit = figure_fit_dense(stage, ui->projector);
    HostId observer = live_figure_observer(&side->model, state);
    FigureInput input = {.model = &side->model,
                         .index = &side->index,
                         .kind = FIGURE_CLUSTER,
                         .rows = trace_text("show\tservice\nhide\toperator\n"),
                         .area = fit.area};
    figure_input_follow(&input, side->model.state.seq);
    figure_input_prepare(&input);
    ShardPalette palette = shard_palette(&side->model, state);
    Model *seen = observer == HOST_NONE ? NULL : live_figure_observe(&input, observer);
    figure_draw_with(&side->still, &input, ui->metrics, &palette);
    model_seen_destroy(seen);
    figure_fit_draw(ui->list, &side->still, fit);
    hit_clear(&side->hosts);
    live_figure_mark(ui->list, &side->hosts, &side->still, state, fit.transform);
}

void branch_screen_draw_sides(BranchScreen *futures, const Ui *ui, const BranchScreenLayout *layout)
{
    for (uint32_t i = 0; i < 2; i++) {
        Branch *side = &futures->sides[i];
        Rect panel = layout->panels[i];
        UiState state = futures->ui;
        state.index = &side->index;
        state.mouse_gone = true;
        if (state.hovered != HOST_NONE) state.selected = state.hovered; /* marked on both sides */
        if (state.selected >= side->model.state.hosts.count) state.selected = HOST_NONE;
        model_look_at(&side->model, state.selected);
        draw_figure(side, ui, &state, layout->stages[i]);
        draw_head(futures, ui, layout, i);
        Color edge = futures->chosen == i ? ui->theme->ghost : ui->theme->line;
        draw_rect(ui->list, panel, 10, COLOR_NONE, stroke_solid(edge, 1));
        ui_hit(ui, panel, (Action){BRANCH_SCREEN_SIDE, i});
    }
}
