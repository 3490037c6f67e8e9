/* lanes.c -- what lasted from one time to another: no service, faults, operations (plot_inside.h). */
#include "viz/screens/plot/plot_inside.h"

#include "sim/analysis/facts/outages.h"
#include "viz/ui/label.h"

#include <stdio.h>

#define LANES_MAX 16u

/* One run alone has a lane for each; of several, each has one for the most important. */
typedef struct Lane {
    uint32_t run;
    bool has_gaps;                      /* without service */
    bool has[ANNOTATION_OPERATION + 1]; /* which marks */
    const char *name;
} Lane;

/* Any that is shown? */
static bool has_marks(const Page *page, uint32_t run, AnnotationKind kind)
{
    uint32_t count;
    const Annotation *marks = metrics_annotations(page->plot->runs[run].measure, &count);
    for (uint32_t i = 0; i < count; i++)
        if (marks[i].kind == kind && marks[i].to >= page->from) return true;
    return false;
}

static uint32_t find_lanes(const Page *page, Lane *lanes)
{
    const Plot *plot = page->plot;
    uint32_t count = 0;
    bool several = plot->run_count > 1;
    for (uint32_t run = 0; several && run < plot->run_count; run++) {
        bool faults =
            has_marks(page, run, ANNOTATION_FAULT) || has_marks(page, run, ANNOTATION_FAILOVER);
        lanes[count++] = (Lane){.run = run, .has_gaps = true, .has = {faults, faults, !faults}};
    }
    if (several) return count;
    lanes[count++] = (Lane){.has_gaps = true, .name = "Outage"};
    lanes[count++] =
        (Lane){.has = {[ANNOTATION_FAULT] = true, [ANNOTATION_FAILOVER] = true}, .name = "Nodes"};
    if (has_marks(page, 0, ANNOTATION_OPERATION))
        lanes[count++] = (Lane){.has = {[ANNOTATION_OPERATION] = true}, .name = "Operations"};
    return count;
}

static float lane_height(const Page *page)
{
    return page->plot->projector ? 24 : 34;
}

/* Lanes of several runs have one heading. */
static float heading_height(const Page *page)
{
    return page->plot->run_count == 1 ? 0 : page->plot->projector ? 16 : 22;
}

float lanes_height(const Page *page)
{
    Lane lanes[LANES_MAX];
    return heading_height(page) + (float)find_lanes(page, lanes) * lane_height(page);
}

/* --- bars --- */

static bool place(const Page *page, SimTime from, SimTime to, float *x, float *w)
{
    if (to <= page->from || from >= page->to) return false;
    *x = page_x(page, from > page->from ? from : page->from);
    *w = page_x(page, to < page->to ? to : page->to) - *x;
    if (*w < 1.5f) *w = 1.5f; /* short is not nothing */
    return true;
}

static void draw_delay(const Page *page, Stretch delay, Rect rect)
{
    static const char *const forms[] = {"late replies, no failures", "late replies", "late"};
    const Ui *ui = page->ui;
    if (!place(page, delay.from, delay.to, &rect.x, &rect.w)) return;
    draw_rect(ui->list, rect_inset(rect, 1, 2), 0, ui->theme->panel, STROKE_NONE);
    for (size_t i = 0; i < ARRAY_LENGTH(forms); i++) {
        if (label_width(ui, TYPE_LABEL, forms[i]) + 8 > rect.w) continue;
        label_draw(ui, (Point){rect_center(rect).x, label_middle(ui, rect, TYPE_LABEL)},
                   ALIGN_CENTER, TYPE_LABEL, ui->theme->danger_text, forms[i]);
        break;
    }
}

/* An outage lasts while any request is overdue. It is hollow where those succeed, and none fails. */
static void draw_delays(const Page *page, Stretch outage, Rect rect)
{
    Stretches delays = {0};
    for (uint32_t i = 0; i < page->rows[0].count; i++) {
        const MetricsRow *row = &page->rows[0].items[i];
        SimTime end = row->from + page->span;
        if (row->from >= outage.from && end <= outage.to && row->failed == 0 &&
            row->operations > 0 && row->p99 >= OVERDUE)
            stretches_add(&delays, row->from, end);
    }
    for (uint32_t i = 0; i < delays.count; i++) draw_delay(page, delays.items[i], rect);
    array_deinit(NULL, &delays);
}

static void draw_gaps(const Page *page, uint32_t run, Rect rect)
{
    Stretches gaps = {0};
    const PlotRun *of = &page->plot->runs[run];
    metrics_gaps(of->measure, of->kind, of->number, &gaps);
    for (uint32_t i = 0; i < gaps.count; i++) {
        float x, w;
        if (!place(page, gaps.items[i].from, gaps.items[i].to, &x, &w)) continue;
        draw_rect(page->ui->list, (Rect){x, rect.y, w, rect.h}, 0, page->ui->theme->danger,
                  STROKE_NONE);
        if (page->plot->run_count == 1) draw_delays(page, gaps.items[i], rect);
    }
    array_deinit(NULL, &gaps);
}

static bool is_shown(const Page *page, const Lane *lane, const Annotation *mark, float *x, float *w)
{
    bool is_moment = mark->kind == ANNOTATION_FAILOVER;
    return lane->has[mark->kind] && place(page, mark->from, mark->to + is_moment, x, w);
}

/* All its words, or the name of the node, or nothing: as much as fits before the next mark. */
static void draw_words(const Page *page, const Lane *lane, const Annotation *mark, float x,
                       float end, Rect rect)
{
    const Ui *ui = page->ui;
    const char *words = mark->text;
    Point at = {x + 6, label_middle(ui, rect, TYPE_LABEL)};
    float wide = label_width(ui, TYPE_LABEL, words);
    if (end >= page->right && at.x + wide + 4 > end && mark->from == mark->to)
        at.x = x - 6 - wide; /* a moment at the very end has its words before it */
    else if (at.x + wide + 4 > end) {
        if (mark->host == HOST_NONE) return;
        words = metrics_name(page->plot->runs[lane->run].measure, mark->host);
        if (at.x + label_width(ui, TYPE_LABEL, words) + 4 > end) return;
    }
    label_draw(ui, at, ALIGN_LEFT, TYPE_LABEL, ui->theme->text, words);
}

/* Marks that would lie on each other are one bar that counts them. */
typedef struct Crowd {
    uint32_t first, count; /* those shown, in the order of the run */
    uint32_t faults, planned, takeovers;
    bool restarts; /* all faults are short */
    float x, end;
} Crowd;

#define CROWD_GAP   5.0f
#define CROWD_LEAST 4u

static void add_to_crowd(Crowd *crowd, const Annotation *mark, float x, float w)
{
    crowd->count++;
    crowd->takeovers += mark->kind == ANNOTATION_FAILOVER;
    bool is_fault = mark->kind == ANNOTATION_FAULT && !mark->is_planned;
    crowd->faults += is_fault;
    crowd->planned += mark->is_planned;
    if (is_fault && mark->to - mark->from >= SIM_SEC) crowd->restarts = false;
    if (x + w > crowd->end) crowd->end = x + w;
}

/* The crowd that begins with the mark at `first`, if that is shown. */
static Crowd crowd_at(const Page *page, const Lane *lane, const Annotation *marks, uint32_t count,
                      uint32_t first)
{
    Crowd crowd = {.first = first, .restarts = true};
    float x, w;
    if (!is_shown(page, lane, &marks[first], &x, &w)) return crowd;
    crowd.x = x;
    add_to_crowd(&crowd, &marks[first], x, w);
    for (uint32_t i = first + 1; i < count; i++) {
        if (!is_shown(page, lane, &marks[i], &x, &w)) continue;
        if (x > crowd.end + CROWD_GAP || marks[i].kind == ANNOTATION_OPERATION) break;
        add_to_crowd(&crowd, &marks[i], x, w);
    }
    return crowd;
}

static void draw_bar(const Page *page, Rect rect, AnnotationKind kind)
{
    const Theme *theme = page->ui->theme;
    bool is_plain = theme->name == THEME_CONTRAST; /* its greys are for lines */
    Color fill = kind == ANNOTATION_FAULT ? theme->ghost : theme->line;
    draw_rect(page->ui->list, rect, rect.w < 8 ? 0 : 3, is_plain ? theme->raised : fill,
              is_plain ? stroke_solid(theme->line2, 1) : STROKE_NONE);
}

static void draw_mark(const Page *page, const Annotation *mark, float x, float w, Rect rect)
{
    if (mark->kind != ANNOTATION_FAILOVER) {
        draw_bar(page, (Rect){x, rect.y, w, rect.h}, mark->kind);
        return;
    }
    draw_line(page->ui->list, (Point){x, rect.y}, (Point){x, rect_bottom(rect)},
              stroke_solid(page->ui->theme->text, 2));
}

static void draw_crowd(const Page *page, const Crowd *crowd, float end, Rect rect)
{
    const Ui *ui = page->ui;
    char words[96];
    int size = 0;
    draw_bar(page, (Rect){crowd->x, rect.y, crowd->end - crowd->x, rect.h}, ANNOTATION_FAULT);
    if (crowd->faults > 0)
        size = snprintf(words, sizeof(words), "%u %s%s%s", crowd->faults,
                        crowd->restarts ? "restart" : "fault", crowd->faults == 1 ? "" : "s",
                        crowd->planned + crowd->takeovers > 0 ? ", " : "");
    if (crowd->planned > 0)
        size += snprintf(words + size, sizeof(words) - (size_t)size, "%u planned stop%s%s",
                         crowd->planned, crowd->planned == 1 ? "" : "s",
                         crowd->takeovers > 0 ? ", " : "");
    if (crowd->takeovers > 0)
        snprintf(words + size, sizeof(words) - (size_t)size, "%u failover%s", crowd->takeovers,
                 crowd->takeovers == 1 ? "" : "s");
    Point at = {crowd->x + 6, label_middle(ui, rect, TYPE_LABEL)};
    if (at.x + label_width(ui, TYPE_LABEL, words) + 4 > end)
        snprintf(words, sizeof(words), "%u", crowd->count);
    if (at.x + label_width(ui, TYPE_LABEL, words) + 4 <= end)
        label_draw(ui, at, ALIGN_LEFT, TYPE_LABEL, ui->theme->text, words);
}

static void draw_marks(const Page *page, const Lane *lane, Rect rect)
{
    uint32_t count;
    float x, w, next = page->right;
    const Annotation *marks = metrics_annotations(page->plot->runs[lane->run].measure, &count);
    ARRAY_OF(Crowd) crowds = {0};
    for (uint32_t i = 0; i < count;) {
        Crowd crowd = crowd_at(page, lane, marks, count, i);
        uint32_t left = crowd.count >= CROWD_LEAST ? crowd.count : crowd.count > 0;
        if (left == 1) crowd = (Crowd){.first = i, .count = 1};
        if (left > 0) array_push(NULL, &crowds, crowd);
        for (; i < count && left > 0; i++) left -= is_shown(page, lane, &marks[i], &x, &w);
        i += crowd.count == 0;
    }
    for (uint32_t i = 0; i < crowds.count; i++) {
        const Crowd *crowd = &crowds.items[i];
        if (crowd->count > 1 || !is_shown(page, lane, &marks[crowd->first], &x, &w)) continue;
        draw_mark(page, &marks[crowd->first], x, w, rect);
    }
    for (uint32_t i = crowds.count; i-- > 0;) { /* words lie above all bars */
        const Crowd *crowd = &crowds.items[i];
        if (crowd->count > 1) {
            draw_crowd(page, crowd, next, rect);
            next = crowd->x;
        } else if (is_shown(page, lane, &marks[crowd->first], &x, &w)) {
            draw_words(page, lane, &marks[crowd->first], x, next, rect);
            next = x;
        }
    }
    array_deinit(NULL, &crowds);
}

/* --- names --- */

static void draw_name(const Page *page, const Lane *lane, Rect rect)
{
    const Ui *ui = page->ui;
    char words[32];
    float x = 24, middle = label_middle(ui, rect, TYPE_LABEL);
    SimSpan outage = page->whole[lane->run].outage;
    if (lane->name)
        label_draw(ui, (Point){x, middle}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, lane->name);
    else {
        x = page_sample(page, (Point){x, rect.y + rect.h / 2}, lane->run);
        label_cut(ui, (Point){x, middle}, page->left - x - 64, TYPE_LABEL, ui->theme->text2,
                  page->plot->runs[lane->run].name);
    }
    if (!lane->has_gaps) return;
    snprintf(words, sizeof(words), "%s s", impact_seconds(outage).chars);
    label_draw(ui, (Point){page->left - 10, middle}, ALIGN_RIGHT, TYPE_BODY_STRONG,
               outage > 0 ? ui->theme->danger_text : ui->theme->text, words);
}

void lanes_draw(const Page *page, Rect rect)
{
    Lane lanes[LANES_MAX];
    uint32_t count = find_lanes(page, lanes);
    float height = lane_height(page);
    if (page->plot->run_count > 1)
        label_draw(page->ui, (Point){24, rect.y + 8}, ALIGN_LEFT, TYPE_LABEL,
                   page->ui->theme->text3, "Outage");
    rect.y += heading_height(page);
    for (uint32_t i = 0; i < count; i++) {
        const Lane *lane = &lanes[i];
        Rect row = {page->left, rect.y + height * (float)i + 3, page->right - page->left,
                    height - 6};
        draw_rect(page->ui->list, row, 0, page->ui->theme->panel, STROKE_NONE);
        draw_name(page, lane, row);
        Rect gaps = row;
        if (lane->has_gaps && !lane->name) gaps = rect_take_bottom(&row, 5); /* both in one lane */
        if (!lane->has_gaps || !lane->name) draw_marks(page, lane, row);
        if (lane->has_gaps) draw_gaps(page, lane->run, gaps);
    }
}
