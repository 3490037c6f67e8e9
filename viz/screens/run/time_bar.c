/* time_bar.c -- draws the run screen's time bar: the requests on a linear axis, a tick for each step, and the names of
 * the actions that fit. */
#include "viz/screens/run/parts.h"

#include "sim/trace/record.h"
#include "viz/draw/letters.h"

#define WIDE_BAR     560.0F
#define LABEL_HEIGHT 28.0F
#define AXIS_HEIGHT  26.0F
#define NAME_WIDTH   92.0F
#define WORDS_MAX    8 /* in the names of the actions */
#define HORIZON      ((SimSpan)30 * SIM_SEC)

/* --- the axis --- */

/* Returns the number of episodes that may be shown. Those after an unanswered question would reveal its answer. */
static uint32_t count_shown(const RunScreen *screen, SimTime *until)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    SimTime now = screen->source->model->time;
    *until = episodes[count - 1].end.time;
    /* While the picture of free play is just behind the simulation, the next step must not appear early. */
    if (screen->is_endless && *until <= now + RUN_TRAIL_MAX) {
        *until = now;
        return screen->steps.items[screen->step].episode + 1;
    }
    for (uint32_t i = 0; i < count && screen->hidden_after > 0; i++) {
        if (episodes[i].record != screen->hidden_after) continue;
        *until = episodes[i].begin.time;
        return i + 1;
    }
    return count;
}

/* Until the end of the run is known, the axis doubles whenever it is full, so that its marks seldom move. */
static Stretch span_of(const Episode *episodes, uint32_t count, SimTime until)
{
    SimTime from = episodes[0].begin.time;
    SimSpan length = HORIZON;
    if (episodes[count - 1].kind == EPISODE_END && until > from) return (Stretch){from, until};
    while (from + length < until) length *= 2;
    return (Stretch){from, from + length};
}

static float x_of(const RunScreen *screen, SimTime time)
{
    float part =
        (float)clock_since(time, screen->span.from) / (float)(screen->span.to - screen->span.from);
    return roundf(screen->axis.x + screen->axis.w * fminf(part, 1));
}

SimTime time_bar_time_at(const RunScreen *screen, float x)
{
    float part = fminf(fmaxf((x - screen->axis.x) / fmaxf(screen->axis.w, 1), 0), 1);
    return screen->span.from +
           (SimSpan)((double)part * (double)(screen->span.to - screen->span.from));
}

/* --- requests --- */

/* A column of the chart spans many requests, so the chart is divided at each step. */
static void draw_requests(RunScreen *screen, SimTime until)
{
    Diagram *page = &screen->surface->page;
    const WalkStep *steps = screen->steps.items;
    Rect axis = screen->axis;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "requests");
    draw_rect(&page->list, axis, 3, page->colors.raised, STROKE_NONE);
    for (uint32_t i = 0; i < screen->steps.count && steps[i].begin.time < until; i++) {
        bool is_last = i + 1 == screen->steps.count || steps[i + 1].begin.time > until;
        Stretch span = {steps[i].begin.time, is_last ? until : steps[i + 1].begin.time};
        float x = x_of(screen, span.from), width = x_of(screen, span.to) - x;
        if (width > 0 && requests_client_count(screen->source->index->measure) > 0)
            strip_draw(page, screen->source, span, (Rect){x, axis.y, width, axis.h});
        draw_rect(&page->list, (Rect){x - 1, rect_bottom(axis), 2, 5}, 0, page->colors.text3,
                  STROKE_NONE);
    }
}

void time_bar_draw_cursor(Surface *surface, Rect rect, float x)
{
    Diagram *page = &surface->page;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "cursor");
    draw_rect(&page->list, (Rect){x, rect.y, rect_right(rect) - x, rect.h}, 0,
              color_alpha(page->colors.stage, 0.5F), STROKE_NONE);
    draw_rect(&page->list, (Rect){x - 2, rect.y - 3, 4, rect.h + 5}, 2, page->colors.text,
              stroke_solid(page->colors.stage, 1));
    draw_disc(&page->list, (Point){x, rect_center(rect).y}, 6, page->colors.text, STROKE_NONE);
    hit_add(&surface->hits, rect_inset(rect, -6, -3), RUN_SCRUB, 0);
}

static void draw_failed_expectations(RunScreen *screen)
{
    Diagram *page = &screen->surface->page;
    uint64_t last = screen->hidden_after > 0 ? screen->hidden_after : UINT64_MAX;
    Records all = records_between(&screen->source->index->records, TRACE_EXPECT, 0, last);
    float taken = 0;
    for (TraceRecord record; records_take_first(&all, &record);) {
        float x = x_of(screen, record.time);
        if (!run_screen_reports_failure(screen, &record) || x < taken) continue;
        taken = x + 16;
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "failed expectation");
        symbol_error(page, (Point){x, screen->axis.y + 8}, 8);
    }
}

/* --- the names of actions --- */

/* If not all names fit, they are placed in this order. */
typedef enum NameRank { RANK_MAJOR, RANK_OPENING, RANK_MINOR, RANK_UNNAMED } NameRank;

typedef struct ActionNames {
    const Episode *episodes;
    uint32_t episode_count, present;
    Rect row, taken[WORDS_MAX];
    uint32_t count;
    int spare_words;
} ActionNames;

static const TextStyle name_style = {RUN_TEXT_MIN, .weight = WEIGHT_SEMIBOLD};

static bool is_action(EpisodeKind kind)
{
    return kind == EPISODE_FAULT || kind == EPISODE_HEALING || kind == EPISODE_JOIN ||
           kind == EPISODE_MIGRATION || kind == EPISODE_HANDOVER;
}

/* Returns whether the nearest action before (-1) or after (1) an episode is of the same kind. */
static bool is_repeated(const ActionNames *names, uint32_t index, int direction)
{
    const Episode *episodes = names->episodes;
    for (int64_t i = (int64_t)index + direction; i >= 0 && i < names->episode_count; i += direction)
        if (is_action(episodes[i].kind)) return episodes[i].kind == episodes[index].kind;
    return false;
}

/* Faults and both ends of an operation are major, and so is the end of a fault while it is shown. A rolling restart is
 * a series of handovers, and a scale-out opens with a series of joins. */
static NameRank rank_of(const ActionNames *names, uint32_t index)
{
    EpisodeKind kind = names->episodes[index].kind;
    if (!is_action(kind)) return RANK_UNNAMED;
    if (kind == EPISODE_FAULT || kind == EPISODE_MIGRATION) return RANK_MAJOR;
    if (kind == EPISODE_HEALING && index == names->present) return RANK_MAJOR;
    bool is_first = !is_repeated(names, index, -1);
    if (kind == EPISODE_HANDOVER && (is_first || !is_repeated(names, index, 1))) return RANK_MAJOR;
    return kind == EPISODE_JOIN && is_first ? RANK_OPENING : RANK_MINOR;
}

/* A name follows its mark, or stands before it at the end of the row. */
static Rect usual_place(const RunScreen *screen, const ActionNames *names, uint32_t index)
{
    const Episode *episode = &names->episodes[index];
    Rect rect = {x_of(screen, episode->begin.time), names->row.y,
                 diagram_text_width(&screen->surface->page, name_style, episode->label) + 9,
                 names->row.h};
    if (rect_right(rect) > rect_right(names->row)) rect.x -= rect.w;
    return rect;
}

/* Returns whether a name in `rect` would take the place of the next major one. */
static bool covers_major(const RunScreen *screen, const ActionNames *names, uint32_t index,
                         Rect rect)
{
    for (uint32_t i = index + 1; i < names->episode_count; i++)
        if (rank_of(names, i) == RANK_MAJOR) return rect_meets(rect, usual_place(screen, names, i));
    return false;
}

static bool is_free(const ActionNames *names, Rect rect)
{
    return rect.x >= names->row.x && rect_right(rect) <= rect_right(names->row) &&
           !rect_meets_any(rect, names->taken, names->count);
}

/* A name also moves before its mark to leave room for a major one. */
static void draw_name(RunScreen *screen, ActionNames *names, uint32_t step)
{
    Diagram *page = &screen->surface->page;
    uint32_t index = screen->steps.items[step].episode;
    const Episode *episode = &names->episodes[index];
    TextStyle style = name_style;
    style.color = page->colors.text2;
    int words = (int)letters_count_words(episode->label);
    float x = x_of(screen, episode->begin.time);
    Rect rect = usual_place(screen, names, index);
    Rect before = {x - rect.w, rect.y, rect.w, rect.h};
    bool gives_way = rank_of(names, index) < RANK_MINOR && covers_major(screen, names, index, rect);
    if (gives_way && is_free(names, before)) rect = before;
    if (words > names->spare_words || !is_free(names, rect)) return;
    names->taken[names->count++] = rect;
    names->spare_words -= words;
    diagram_label(page, (Point){rect.x + 5, rect.y + 13}, style, "%s", episode->label);
    draw_rect(&page->list, (Rect){x - 1, rect.y + 4, 2, rect.h - 4}, 0, style.color, STROKE_NONE);
    hit_add(&screen->surface->hits, rect, LESSON_GO_TO, step);
}

/* Within a rank, the present step goes first, and the latest before the cursor go before the next ones. */
static void draw_names(RunScreen *screen, Rect row, const Episode *episodes, uint32_t count)
{
    int spare = run_screen_is_end(screen) ? run_end_spare_words(screen) : WORDS_MAX;
    ActionNames names = {episodes, count, screen->steps.items[screen->step].episode, row,
                         .spare_words = spare < WORDS_MAX ? spare : WORDS_MAX};
    for (NameRank rank = RANK_MAJOR; rank < RANK_UNNAMED; rank++) {
        for (uint32_t i = 0; i < screen->steps.count; i++) {
            uint32_t at = i <= screen->step ? screen->step - i : i;
            const WalkStep *step = &screen->steps.items[at];
            if (at > 0 && step->episode < count && step->episode != step[-1].episode &&
                rank_of(&names, step->episode) == rank)
                draw_name(screen, &names, at);
        }
    }
}

/* --- the bar --- */

void time_bar_draw(RunScreen *screen, Rect rect, float reserved)
{
    Diagram *page = &screen->surface->page;
    TextStyle style = {RUN_TEXT_MIN, .color = page->colors.text2};
    bool is_wide = rect.w >= WIDE_BAR;
    SimTime until;
    uint32_t all, count = count_shown(screen, &until);
    const Episode *episodes = episodes_list(screen->episodes, &all);
    Rect name = rect_take_left(&rect, is_wide ? NAME_WIDTH : 0);
    Rect labels = rect_take_top(&rect, is_wide ? LABEL_HEIGHT : 2);
    labels.w -= reserved;
    screen->axis = rect_take_top(&rect, AXIS_HEIGHT);
    screen->span = span_of(episodes, count, until);

    if (is_wide && requests_client_count(screen->source->index->measure) > 0)
        diagram_label(page, (Point){name.x + 4, rect_center(screen->axis).y}, style, "requests");
    if (is_wide && screen->status[0] && !screen->is_loading && !surface_is_bare(screen->surface))
        diagram_label(page, (Point){labels.x, labels.y + 13},
                      (TextStyle){style.size, .width = labels.w}, "%s", screen->status);
    else if (is_wide) draw_names(screen, labels, episodes, count);
    draw_requests(screen, until);
    time_bar_draw_cursor(screen->surface, screen->axis, x_of(screen, screen->source->model->time));
    draw_failed_expectations(screen);
}

const DrawList *time_bar_draw_alone(RunScreen *screen, float width)
{
    Diagram *page = &screen->surface->page;
    diagram_begin(page, page->metrics, &screen->figure.still.palette);
    page->is_dense = true;
    time_bar_draw(screen, (Rect){6, 2, width - 12, LABEL_HEIGHT + AXIS_HEIGHT}, 0);
    return &page->list;
}
