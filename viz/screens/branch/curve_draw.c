/* curve_draw.c -- the picture of a curve (curve.h): the share by time with its band, the steps, and the run itself
 * below, all on one scale. */
#include "viz/screens/branch/curve.h"

#include "viz/scene/panel.h"
#include "viz/screens/branch/curve_lanes.h"
#include "viz/ui/axis.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"
#include "viz/ui/rich.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define HEADER      56.0f
#define LEFT        160.0f
#define FULL_MARGIN 24.0f
#define TIMELINE    152.0f
#define CARDS       0.237f /* of the height */
#define TITLE       70.0f  /* over the curve */
#define CARD_PART   0.55f
#define STEP_ROW    44.0f
#define STEPS_TOLD  5u /* with words on the curve */

#define SMALL_HEADER   48.0f
#define SMALL_LEFT     82.0f
#define SMALL_MARGIN   16.0f
#define SMALL_TIMELINE 69.0f
#define SMALL_CARD     84.0f
#define SMALL_TITLE    26.0f

typedef struct CurveLayout { /* where everything stands */
    Rect chart, sentence, steps, timeline;
    float left, right;
} CurveLayout;

typedef struct CurvePage {
    const Curve *curve;
    Ui ui;
    CurveLayout at;
    Plot plot;
    ARRAY_OF(Rect) taken; /* no word goes there */
} CurvePage;

static CurveLayout divide(const Curve *curve)
{
    float w = curve->width, h = curve->height;
    bool small = curve->projector;
    float margin = small ? SMALL_MARGIN : FULL_MARGIN, line = small ? SMALL_TIMELINE : TIMELINE;
    CurveLayout at = {.left = small ? SMALL_LEFT : LEFT, .right = w - margin};
    float header = small ? SMALL_HEADER : HEADER, title = small ? SMALL_TITLE : TITLE;
    float cards = small ? SMALL_CARD : h * CARDS;
    at.timeline = (Rect){0, h - line, w, line};
    Rect below = {margin, at.timeline.y - cards - 12, w - 2 * margin, cards};
    at.chart = (Rect){at.left, header + title, at.right - at.left,
                      below.y - header - title - (small ? 14 : 28)};
    at.sentence = below;
    if (small) return at;
    at.sentence.w = below.w * CARD_PART;
    at.steps = (Rect){rect_right(at.sentence) + 16, below.y, below.w - at.sentence.w - 16, below.h};
    return at;
}

static float y_of(const CurvePage *sheet, double share)
{
    return rect_bottom(sheet->at.chart) - (float)share * sheet->at.chart.h;
}

/* --- header --- */

static void draw_header(const CurvePage *sheet)
{
    const Curve *curve = sheet->curve;
    const Ui *ui = &sheet->ui;
    char runs[64], moments[64], seed[40], when[280];
    bool small = curve->projector;
    snprintf(when, sizeof(when), "%s%s", curve->file.when,
             curve->file.holds ? "" : " (not in this run)");
    snprintf(runs, sizeof(runs), "%u, with different seeds", curve->file.odds.runs);
    snprintf(moments, sizeof(moments), "%u", curve->file.odds.moments.count);
    const HeaderField fields[] = {{"Point of no return of", curve->file.scenario, 0.24f},
                                  {"Outcome", when, small ? 0.34f : 0.22f},
                                  {"Runs per moment", runs, small ? 0.4f : 0.2f},
                                  {"Moments sampled", moments, 0.2f}};
    float x = small ? SMALL_MARGIN : FULL_MARGIN, room = curve->width - 2 * x;
    float header = small ? SMALL_HEADER : HEADER;
    draw_rect(ui->list, (Rect){0, 0, curve->width, header}, 0, ui->theme->panel, STROKE_NONE);
    label_header(ui, (Rect){x, 0, room, header}, fields, small ? 3 : 4);
    if (small) return;
    snprintf(seed, sizeof(seed), "%" PRIu64, curve->file.seed);
    label_draw(ui, (Point){curve->width - FULL_MARGIN, 22}, ALIGN_RIGHT, TYPE_LABEL,
               ui->theme->text3, "Seed");
    label_draw(ui, (Point){curve->width - FULL_MARGIN, 43}, ALIGN_RIGHT, TYPE_TABLE,
               ui->theme->text3, seed);
}

/* --- the curve --- */

/* Between two steps the share is one; where it drifts without a jump, each moment has its own. */
typedef struct Level {
    uint32_t first, last; /* moments */
    double share;
} Level;

static bool begins_step(const Odds *odds, uint32_t moment)
{
    for (uint32_t i = 0; i < odds->steps.count; i++)
        if (odds->steps.items[i].at == moment) return true;
    return false;
}

static bool is_level(const Odds *odds, const Level *level)
{
    double low, high;
    odds_band((uint32_t)lround(level->share * odds->runs), odds->runs, &low, &high);
    for (uint32_t i = level->first; i <= level->last; i++) {
        double share = (double)odds->moments.items[i].hits / odds->runs;
        if (share < low - 0.03 || share > high + 0.03) return false;
    }
    return true;
}

static void take(CurvePage *sheet, Rect rect)
{
    array_push(NULL, &sheet->taken, rect);
}

/* A line between two heights, with some room round it. */
static void take_line(CurvePage *sheet, float x, float a, float b)
{
    take(sheet, (Rect){x - 4, fminf(a, b), 8, fabsf(a - b)});
}

static void draw_level(CurvePage *sheet, const Level *level, SimTime until, float *last_y)
{
    const Odds *odds = &sheet->curve->file.odds;
    const Theme *theme = sheet->ui.theme;
    double low, high;
    float from = plot_x(&sheet->plot, odds->moments.items[level->first].time);
    float to = plot_x(&sheet->plot, until), y = y_of(sheet, level->share);
    odds_band((uint32_t)lround(level->share * odds->runs), odds->runs, &low, &high);
    Rect band = {from, y_of(sheet, high), to - from, y_of(sheet, low) - y_of(sheet, high)};
    draw_rect(sheet->ui.list, band, 0, color_alpha(theme->ghost, 0.55f), STROKE_NONE);
    take(sheet, band);
    if (*last_y >= 0) take_line(sheet, from, *last_y, y);
    if (*last_y >= 0)
        draw_line(sheet->ui.list, (Point){from, *last_y}, (Point){from, y},
                  stroke_solid(theme->text, 1.75f));
    draw_line(sheet->ui.list, (Point){from, y}, (Point){to, y}, stroke_solid(theme->text, 1.75f));
    *last_y = y;
}

static void draw_curve_line(CurvePage *sheet)
{
    const Odds *odds = &sheet->curve->file.odds;
    uint32_t count = odds->moments.count;
    float last_y = -1;
    for (uint32_t first = 0, next; first < count; first = next) {
        Level level = {.first = first};
        uint64_t sum = 0;
        for (next = first; next < count && (next == first || !begins_step(odds, next)); next++)
            sum += odds->moments.items[next].hits;
        level.last = next - 1;
        level.share = (double)sum / (next - first) / odds->runs;
        if (!is_level(odds, &level)) { /* a drift: moment by moment */
            next = first + 1;
            level.last = first;
            level.share = (double)odds->moments.items[first].hits / odds->runs;
        }
        SimTime until = next < count ? odds->moments.items[next].time : sheet->curve->end;
        draw_level(sheet, &level, until, &last_y);
    }
    for (uint32_t i = 0; i < count; i++) {
        Point dot = {plot_x(&sheet->plot, odds->moments.items[i].time),
                     y_of(sheet, (double)odds->moments.items[i].hits / odds->runs)};
        draw_disc(sheet->ui.list, dot, 2.2f, sheet->ui.theme->text2, STROKE_NONE);
    }
}

/* --- steps on the curve --- */

/* The chosen step is thick, and leads down to the same moment of the run. */
static void draw_chosen(CurvePage *sheet)
{
    const CurveStep *step = curve_chosen(sheet->curve);
    const Theme *theme = sheet->ui.theme;
    if (!step) return;
    float x = plot_x(&sheet->plot, step->time);
    float from = y_of(sheet, step->from / 100.0), to = y_of(sheet, step->to / 100.0);
    float end = sheet->curve->projector ? sheet->at.sentence.y : sheet->at.timeline.y;
    draw_line(sheet->ui.list, (Point){x, fmaxf(from, to)}, (Point){x, end},
              stroke_dashed(theme->text, 1.25f, 3, 3));
    draw_line(sheet->ui.list, (Point){x, from}, (Point){x, to}, stroke_solid(theme->text, 6));
    take_line(sheet, x, fminf(from, to), end);
}

static bool is_free(const CurvePage *sheet, Rect rect)
{
    Rect chart = sheet->at.chart;
    if (rect.x < chart.x || rect_right(rect) > rect_right(chart) || rect.y < chart.y - 16 ||
        rect_bottom(rect) > rect_bottom(chart))
        return false;
    return !rect_meets_any(rect, sheet->taken.items, sheet->taken.count);
}

/* Beside the step, as high as there is room; on the side of the larger part of the chart, else on the other one. */
static bool find_room(const CurvePage *sheet, float x, float gap, float wide, float high,
                      Rect *room)
{
    Rect chart = sheet->at.chart;
    bool is_right = x < chart.x + chart.w / 2;
    for (int turn = 0; turn < 2; turn++, is_right = !is_right) {
        for (float y = chart.y + 6; y + high <= rect_bottom(chart); y += 6) {
            *room = (Rect){is_right ? x + gap : x - gap - wide, y, wide, high};
            if (is_free(sheet, *room)) return true;
        }
    }
    return false;
}

/* The chosen one, in large type. */
static void draw_large(CurvePage *sheet, const CurveStep *step)
{
    const Ui *ui = &sheet->ui;
    const Theme *theme = ui->theme;
    char share[40], when[48], what[160];
    bool small = sheet->curve->projector;
    float x = plot_x(&sheet->plot, step->time), most = sheet->at.chart.w * 0.42f;
    Rect room;
    snprintf(share, sizeof(share), "%u%% \xE2\x86\x92 %u%%", step->from, step->to);
    snprintf(when, sizeof(when), "point of no return: %.3f s", (double)step->time / 1e9);
    TypeStyle style = type_style(TYPE_STAGE_TITLE, ui->projector);
    label_fit(ui->metrics, style.face, style.size, step->what, most, what, sizeof(what));
    float wide = fmaxf(label_width(ui, TYPE_LEDGER, share), label_width(ui, TYPE_TITLE, when));
    wide = fmaxf(wide, label_width(ui, TYPE_STAGE_TITLE, what));
    if (!find_room(sheet, x, 18, wide, small ? 76 : 96, &room)) return;
    bool is_left = room.x < x;
    TextAlign align = is_left ? ALIGN_RIGHT : ALIGN_LEFT;
    Point at = {is_left ? rect_right(room) : room.x, room.y + 16};
    draw_rect(ui->list, room, 0, theme->stage, STROKE_NONE); /* no line of the grid under words */
    label_draw(ui, at, align, TYPE_TITLE, theme->text, when);
    at.y += small ? 31 : 40;
    label_draw(ui, at, align, TYPE_LEDGER, theme->text, share);
    at.y += small ? 22 : 30;
    label_draw(ui, at, align, TYPE_STAGE_TITLE, theme->text, what);
    take(sheet, room);
}

/* Over its band, or before the step. */
static void name_step(CurvePage *sheet, const CurveStep *step)
{
    const Ui *ui = &sheet->ui;
    char share[40];
    double low, high;
    uint32_t runs = sheet->curve->file.odds.runs,
             top = step->to > step->from ? step->to : step->from;
    snprintf(share, sizeof(share), "%u%% \xE2\x86\x92 %u%%", step->from, step->to);
    odds_band(top * runs / 100, runs, &low, &high);
    float what = label_width(ui, TYPE_BODY_STRONG, step->what);
    float wide = what + 14 + label_width(ui, TYPE_TABLE, share);
    float x = plot_x(&sheet->plot, step->time), over = y_of(sheet, high) - 30;
    const Rect places[] = {{x, over, wide, 18},
                           {x - wide - 10, over, wide, 18},
                           {x - wide - 10, over + 34, wide, 18},
                           {x + 8, y_of(sheet, low) + 14, wide, 18}};
    for (size_t i = 0; i < ARRAY_LENGTH(places); i++) {
        Rect rect = places[i];
        if (!is_free(sheet, rect)) continue;
        float y = rect.y + 14;
        draw_rect(ui->list, rect, 0, ui->theme->stage, STROKE_NONE);
        label_draw(ui, (Point){rect.x, y}, ALIGN_LEFT, TYPE_BODY_STRONG, ui->theme->text,
                   step->what);
        label_draw(ui, (Point){rect.x + what + 14, y}, ALIGN_LEFT, TYPE_TABLE, ui->theme->text2,
                   share);
        take(sheet, rect);
        return;
    }
}

static void draw_steps_named(CurvePage *sheet)
{
    const Curve *curve = sheet->curve;
    const CurveStep *chosen = curve_chosen(curve);
    if (!chosen) return;
    draw_large(sheet, chosen);
    for (uint32_t i = 0; i < curve->steps.count && i < STEPS_TOLD && !curve->projector; i++)
        if (&curve->steps.items[i] != chosen) name_step(sheet, &curve->steps.items[i]);
}

/* The share at the moment under the mouse. */
static void draw_hover(const CurvePage *sheet)
{
    const Curve *curve = sheet->curve;
    const Odds *odds = &curve->file.odds;
    Point mouse = curve->mouse;
    char first[64], second[80];
    uint32_t at = 0;
    if (!rect_contains(sheet->at.chart, mouse)) return;
    while (at + 1 < odds->moments.count &&
           plot_x(&sheet->plot, odds->moments.items[at + 1].time) <= mouse.x)
        at++;
    snprintf(first, sizeof(first), "%u%% at %.3f s", curve_percent(curve, at),
             (double)odds->moments.items[at].time / 1e9);
    snprintf(second, sizeof(second), "%u of %u runs", odds->moments.items[at].hits, odds->runs);
    Rect bounds = {8, 8, curve->width - 16, curve->height - 16};
    control_hover(&sheet->ui, mouse, bounds, first, second);
}

/* --- the sentence and what can be done --- */

static void write_sentence(const Curve *curve, Text *out)
{
    const CurveStep *step = curve_chosen(curve);
    if (!step) {
        text_append(out, "No single moment decided the outcome: its probability never jumps.");
        return;
    }
    text_append(out, "At %.3f s: *%s*. ", (double)step->time / 1e9, step->what);
    text_append(out, "The probability of the outcome goes from *%u%%* to *%u%%*.", step->from,
                step->to);
    if (step->after[0] && !step->injection.fault) text_append(out, " Cause: %s.", step->after);
}

static void draw_buttons(const CurvePage *sheet, Rect rect)
{
    const CurveStep *step = curve_chosen(sheet->curve);
    char open[48];
    if (!step) return;
    snprintf(open, sizeof(open), "Open at %.3f s", (double)step->time / 1e9);
    const struct {
        const char *title;
        uint32_t action;
        bool can;
    } buttons[] = {{open, CURVE_OPEN, true},
                   {"Branch without it", CURVE_WITHOUT, step->injection.fault != NULL},
                   {"Shrink the run", CURVE_SMALLER, true}};
    Rect all = {rect.x, rect.y, rect.w * 0.76f, rect.h};
    for (uint32_t i = 0; i < 3; i++) {
        ControlState state = !buttons[i].can ? CONTROL_DISABLED
                             : i == 0        ? CONTROL_CHOSEN
                                             : CONTROL_NORMAL;
        control_choice(&sheet->ui, rect_column(all, i, 3, 8), i + 1, buttons[i].title, state,
                       (Action){buttons[i].action, 0});
    }
    label_draw(&sheet->ui, (Point){rect_right(rect), label_middle(&sheet->ui, rect, TYPE_BODY)},
               ALIGN_RIGHT, TYPE_BODY, sheet->ui.theme->text2, "Left, Right: next step");
}

static void draw_sentence(const CurvePage *sheet)
{
    const Ui *ui = &sheet->ui;
    bool small = sheet->curve->projector;
    Rect rect = sheet->at.sentence;
    Text words = {0};
    RichStyle style = {.role = small ? TYPE_QUESTION : TYPE_NARRATION,
                       .color = ui->theme->text2,
                       .bold_color = ui->theme->text,
                       .lines_max = 3};
    if (sheet->curve->message[0]) text_append(&words, "%s", sheet->curve->message);
    else write_sentence(sheet->curve, &words);
    if (small) {
        rich_draw(ui, (Rect){rect.x, rect.y + 6, rect.w, rect.h}, &style, text_chars(&words));
        text_deinit(&words);
        return;
    }
    ui_card(ui, rect);
    rect = rect_inset(rect, FULL_MARGIN, 20);
    label_draw(ui, (Point){rect.x, rect.y + 10}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3,
               sheet->curve->message[0] ? "Command" : "Deciding event");
    rich_draw(ui, (Rect){rect.x, rect.y + 24, rect.w, rect.h}, &style, text_chars(&words));
    draw_buttons(sheet, rect_take_bottom(&rect, 42));
    text_deinit(&words);
}

/* --- the list of steps --- */

static void draw_step(const CurvePage *sheet, Rect rect, uint32_t index, uint32_t most)
{
    const Ui *ui = &sheet->ui;
    const Theme *theme = ui->theme;
    const CurveStep *step = &sheet->curve->steps.items[index];
    int size = (int)step->to - (int)step->from;
    bool is_chosen = index == sheet->curve->chosen;
    char words[32];
    float y = label_middle(ui, rect, TYPE_VALUE_MONO);
    ui_divider_h(ui, rect.x, rect.y, rect.w);
    ui_hit(ui, rect, (Action){CURVE_STEP, index});
    snprintf(words, sizeof(words), "%+d", size);
    label_draw(ui, (Point){rect.x + 50, y}, ALIGN_RIGHT, TYPE_VALUE_MONO, theme->text, words);
    Rect bar = {rect.x + 66, rect.y + rect.h / 2 - 6, 140, 12};
    draw_rect(ui->list, bar, 2, theme->well, STROKE_NONE);
    bar.w *= (float)(size < 0 ? -size : size) / (float)(most ? most : 1);
    draw_rect(ui->list, bar, 2, is_chosen ? theme->text : theme->text3, STROKE_NONE);
    snprintf(words, sizeof(words), "%.3f s", (double)step->time / 1e9);
    label_draw(ui, (Point){rect.x + 300, y}, ALIGN_RIGHT, TYPE_TABLE, theme->text2, words);
    float x = rect.x + 320, room = rect_right(rect) - x;
    float wide = label_cut(ui, (Point){x, y}, room, TYPE_BODY_STRONG,
                           is_chosen ? theme->text : theme->text2, step->what);
    if (label_width(ui, TYPE_BODY, step->after) <= room - wide - 24)
        label_draw(ui, (Point){rect_right(rect), y}, ALIGN_RIGHT, TYPE_BODY, theme->text2,
                   step->after);
}

static void draw_list(const CurvePage *sheet)
{
    const Curve *curve = sheet->curve;
    const Ui *ui = &sheet->ui;
    Rect rect = sheet->at.steps;
    if (curve->projector) return;
    ui_panel(ui, rect);
    rect = rect_inset(rect, FULL_MARGIN, 12);
    Rect head = rect_take_top(&rect, 34);
    label_draw(ui, (Point){head.x, head.y + 20}, ALIGN_LEFT, TYPE_TITLE, ui->theme->text,
               "Changes in probability, largest first");
    label_draw(ui, (Point){rect_right(head), head.y + 20}, ALIGN_RIGHT, TYPE_BODY, ui->theme->text2,
               "cause");
    uint32_t fits = (uint32_t)(rect.h / STEP_ROW), count = curve->steps.count, first = 0, most = 0;
    for (uint32_t i = 0; i < count; i++) {
        const CurveStep *step = &curve->steps.items[i];
        uint32_t size = step->to > step->from ? step->to - step->from : step->from - step->to;
        if (size > most) most = size;
    }
    if (fits > 0 && curve->chosen >= fits) first = curve->chosen - fits + 1;
    for (uint32_t i = 0; i < fits && first + i < count; i++)
        draw_step(sheet, (Rect){rect.x, rect.y + STEP_ROW * (float)i, rect.w, STEP_ROW}, first + i,
                  most);
    if (count == 0)
        label_cut(ui, (Point){rect.x, rect.y + 24}, rect.w, TYPE_BODY, ui->theme->text2,
                  "The probability changes gradually or not at all.");
}

/* --- the run --- */

static void draw_run(CurvePage *sheet)
{
    draw_rect(sheet->ui.list, sheet->at.timeline, 0, sheet->ui.theme->panel, STROKE_NONE);
    ui_divider_h(&sheet->ui, 0, sheet->at.timeline.y, sheet->at.timeline.w);
    curve_draw_lanes(&sheet->ui, sheet->curve, &sheet->plot);
}

static void set_plot(CurvePage *sheet)
{
    const Curve *curve = sheet->curve;
    bool small = curve->projector;
    sheet->plot = (Plot){.panel = sheet->at.timeline,
                         .label_left = small ? SMALL_MARGIN : FULL_MARGIN,
                         .left = sheet->at.left,
                         .right = sheet->at.right,
                         .to = curve->end,
                         .top = sheet->at.timeline.y + (small ? 26 : 36),
                         .pitch = small ? 20 : 24,
                         .rows = small ? 2 : CURVE_LANES};
}

void curve_frame(Curve *curve, const TextMetrics *metrics)
{

    CurvePage sheet = {.curve = curve, .at = divide(curve)};
    sheet.ui = (Ui){.list = &curve->list,
                    .hits = &curve->hits,
                    .metrics = metrics,
                    .theme = theme_get(curve->theme),
                    .projector = curve->projector,
                    .mouse = curve->mouse};
    set_plot(&sheet);
    ui_begin_frame(&sheet.ui, curve->width, curve->height);
    draw_header(&sheet);
    if (!curve->projector) {
        label_draw(&sheet.ui, (Point){FULL_MARGIN, HEADER + 30}, ALIGN_LEFT, TYPE_STAGE_TITLE,
                   sheet.ui.theme->text, "Probability of the outcome");
        label_draw(&sheet.ui, (Point){FULL_MARGIN, HEADER + 50}, ALIGN_LEFT, TYPE_BODY,
                   sheet.ui.theme->text2,
                   "share of the runs forked at each moment that reach the outcome; grey band: 95% "
                   "confidence interval");
    }
    axis_draw(&sheet.ui, &(Axis){.to = 100,
                                 .step = curve->projector ? 50 : 25,
                                 .area = sheet.at.chart,
                                 .is_vertical = true,
                                 .label_at = sheet.at.left - 12,
                                 .unit = "%"});
    draw_curve_line(&sheet);
    draw_chosen(&sheet);
    draw_steps_named(&sheet);
    draw_sentence(&sheet);
    draw_list(&sheet);
    draw_run(&sheet);
    draw_hover(&sheet);
    array_deinit(NULL, &sheet.taken);
    curve->dirty = false;
}
