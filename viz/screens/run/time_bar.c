/* time_bar.c -- draws the run screen's time bar: a section ("chapter") for each episode, a chart of the requests below
 * the chapters, and the totals of the requests. */
#include "viz/screens/run/parts.h"

#include "sim/trace/record.h"
#include "viz/scene/real.h"

#define WIDE_BAR           640.0F
#define TOTALS_WIDTH       164.0F
#define CONTINUATION_WIDTH 110.0F
#define BARE_WIDTH         16.0F
#define NUMBER_WIDTH       30.0F
/* A tab of the time bar shows only its episode's number if the tabs before it push it further right than this, in
 * px. */
#define SHIFT_MAX    30.0F
#define PADDING      6.0F
#define GAP          3.0F
#define COUNT_PERIOD ((SimSpan)100 * SIM_MS)

static const TextStyle label_style = {.size = TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD};

/* The labels that the time bar uses for an episode whose own label does not fit. */
static const char *const short_labels[] = {
    [EPISODE_START] = "Start",       [EPISODE_FAULT] = "Fault",
    [EPISODE_DETECTION] = "Detect",  [EPISODE_OUTAGE] = "Outage",
    [EPISODE_FAILOVER] = "Failover", [EPISODE_HANDOVER] = "Planned",
    [EPISODE_RECOVERY] = "Served",   [EPISODE_JOIN] = "Nodes",
    [EPISODE_MIGRATION] = "Slots",   [EPISODE_HEALING] = "Return",
    [EPISODE_LOSS] = "Loss",         [EPISODE_SAY] = "Note",
    [EPISODE_QUESTION] = "Quiz",     [EPISODE_END] = "End"};

/* --- layout --- */

static float tab_width(const RunScreen *screen, const char *label)
{
    return ceilf(diagram_text_width(&screen->surface->page, label_style, label)) + 2 * PADDING;
}

static float weight_of(const Chapter *chapter)
{
    return sqrtf((float)(chapter->span.to - chapter->span.from));
}

/* Gets the two lines of text that label the chart of requests at its left, such as the names of its clients. */
static void name_rows(const RunScreen *screen, FigureText names[STRIP_ROWS_MAX])
{
    StripRow rows[STRIP_ROWS_MAX] = {{.name = "no"}, {.name = "requests"}};
    bool is_single = strip_rows(screen->source->index->measure, rows) == 1;
    char owner[OBJECT_TEXT_SIZE + 4];
    snprintf(owner, sizeof(owner), "of %s", rows[0].name);
    names[0] = figure_text(trace_text(is_single ? "requests" : rows[0].name));
    names[1] = figure_text(trace_text(is_single ? owner : rows[1].name));
}

static float names_width(const RunScreen *screen)
{
    FigureText names[STRIP_ROWS_MAX];
    name_rows(screen, names);
    return fminf(fmaxf(tab_width(screen, names[0].chars), tab_width(screen, names[1].chars)), 120);
}

/* Fills screen->chapters with a section of the time bar for each episode. Returns the sum of their minimum widths. */
static float list_chapters(RunScreen *screen, bool is_wide)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    float used = 0;
    /* While the picture of free play is a frame behind the simulation, the next chapter must not appear early. */
    bool is_trailing = screen->is_endless && !screen->ui->paused &&
                       screen->ui->known_to <= screen->source->model->time + RUN_TRAIL_MAX;
    array_clear(&screen->chapters);
    for (uint32_t i = 0; i < count; i++) {
        Chapter chapter = {.width =
                               is_wide ? tab_width(screen, episodes[i].label) + GAP : BARE_WIDTH,
                           .span = {episodes[i].begin.time, episodes[i].end.time}};
        bool is_last = screen->hidden_after > 0 && episodes[i].record == screen->hidden_after;
        is_last |= is_trailing && i == screen->steps.items[screen->step].episode;
        if (i + 1 < count && !(is_trailing && is_last))
            chapter.span.to = is_last ? chapter.span.from : episodes[i + 1].begin.time;
        array_push(NULL, &screen->chapters, chapter);
        used += chapter.width;
        if (is_last) break;
    }
    return used;
}

/* In an endless run, the oldest consequences give up their labels before any action, failover or loss. Returns the
 * new total. */
static float drop_consequences(RunScreen *screen, float used, float room)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    for (uint32_t i = 0; screen->is_endless && i + 1 < screen->chapters.count && used > room; i++) {
        Chapter *chapter = &screen->chapters.items[i];
        EpisodeKind kind = episodes[i].kind;
        if (kind == EPISODE_FAULT || kind == EPISODE_HEALING || kind == EPISODE_JOIN ||
            kind == EPISODE_MIGRATION || kind == EPISODE_HANDOVER || kind == EPISODE_LOSS ||
            kind == EPISODE_FAILOVER)
            continue;
        used -= chapter->width - BARE_WIDTH;
        chapter->width = BARE_WIDTH;
    }
    return used;
}

/* Narrows the time bar's sections to a short label (with `drops`, a number) until their total width `used` fits `room`.
 * The widest go first; those of faults, losses and free play's failovers count with half their width. Returns the new
 * total. */
static float shorten_labels(RunScreen *screen, float used, float room, bool drops)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    /* Free play is mostly in its last episode, whose whole label would otherwise cover the one before. */
    uint32_t end = screen->chapters.count - (screen->is_endless ? 1 : 0);
    for (int limit = 400; used > room && limit > 0; limit -= 4) {
        for (uint32_t i = end; i-- > 1 && used > room;) {
            Chapter *chapter = &screen->chapters.items[i];
            EpisodeKind kind = episodes[i].kind;
            bool is_failover = screen->is_endless && kind == EPISODE_FAILOVER;
            int factor = kind == EPISODE_FAULT || kind == EPISODE_LOSS || is_failover ? 2 : 1;
            if (chapter->width < (float)(factor * limit)) continue;
            float width = fminf(chapter->width,
                                drops ? NUMBER_WIDTH : tab_width(screen, short_labels[kind]) - 1);
            used -= chapter->width - width;
            chapter->width = width;
        }
    }
    return used;
}

/* An episode's width in the time bar is a factor times the square root of its duration, but at least its minimum width.
 * Returns the factor at which the episodes fill `room`. */
static float find_scale(const RunScreen *screen, float room)
{
    for (float scale = room;;) {
        float rest = room, weights = 0;
        for (uint32_t i = 0; i < screen->chapters.count; i++) {
            const Chapter *chapter = &screen->chapters.items[i];
            if (chapter->width > scale * weight_of(chapter)) rest -= chapter->width;
            else weights += weight_of(chapter);
        }
        if (weights == 0) return 0;
        if (rest / weights >= scale) return scale;
        scale = rest / weights;
    }
}

/* Sets the position and width of each episode in the time bar. These do not depend on the current episode, so that
 * nothing moves while the user drags the time cursor. */
static void place_chapters(RunScreen *screen, Rect room, float used)
{
    used = drop_consequences(screen, used, room.w);
    used = shorten_labels(screen, used, room.w, false);
    used = shorten_labels(screen, used, room.w, true);
    float scale = used < room.w ? find_scale(screen, room.w) : 0;
    for (uint32_t i = 0; i < screen->chapters.count; i++) {
        Chapter *chapter = &screen->chapters.items[i];
        float width = scale == 0 ? chapter->width * room.w / used
                                 : fmaxf(chapter->width, scale * weight_of(chapter));
        chapter->x = roundf(room.x);
        room.x += width;
        chapter->width = fmaxf(roundf(room.x) - chapter->x - GAP, 1);
    }
}

SimTime time_bar_time_at(const RunScreen *screen, float x)
{
    for (uint32_t i = screen->chapters.count; i-- > 0;) {
        const Chapter *chapter = &screen->chapters.items[i];
        if (x < chapter->x) continue;
        double part = (double)fminf((x - chapter->x) / chapter->width, 1);
        return chapter->span.from +
               (SimSpan)(part * (double)(chapter->span.to - chapter->span.from));
    }
    return 0;
}

/* --- chapters --- */

static const Chapter *present_chapter(const RunScreen *screen)
{
    uint32_t index = screen->steps.items[screen->step].episode;
    return &screen->chapters
                .items[index < screen->chapters.count ? index : screen->chapters.count - 1];
}

static void draw_tab(RunScreen *screen, const Episode *episode, Rect rect, bool is_wide,
                     bool is_present)
{
    Diagram *page = &screen->surface->page;
    const Theme *colors = &page->colors;
    uint32_t count;
    CountText number =
        count_text((uint64_t)(episode - episodes_list(screen->episodes, &count)) + 1);
    const char *forms[] = {episode->label, short_labels[episode->kind],
                           screen->is_endless ? "" : number.chars};
    TextStyle style = label_style;
    style.on = is_present ? colors->text : is_wide ? colors->raised : colors->line2;
    style.color = is_present ? colors->ink : colors->text2;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, episode->label);
    draw_rect(&page->list, rect, rect.h / 5, style.on, STROKE_NONE);
    for (size_t i = 0; is_wide && i < ARRAY_LENGTH(forms); i++) {
        float lack = fmaxf(tab_width(screen, forms[i]) - rect.w, 0);
        if (lack > PADDING) continue;
        diagram_text(page, (Point){rect.x + PADDING - lack / 2, rect_center(rect).y}, style,
                     forms[i]);
        break;
    }
}

/* Draws a tab for each episode. The current one gets room for its whole label; the others may shrink to a number,
 * and show their label under the pointer. */
static void draw_tabs(RunScreen *screen, Rect row, bool is_wide)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    const Chapter *present = present_chapter(screen);
    Point mouse = transform_invert(screen->to_window, screen->ui->mouse);
    float front = is_wide ? tab_width(screen, run_screen_episode(screen)->label) : 0, taken = row.x;
    float unit = is_wide ? fminf(screen->is_endless ? BARE_WIDTH : NUMBER_WIDTH,
                                 (row.w - front) / (float)screen->chapters.count)
                         : 0;
    for (uint32_t i = 0, step = 0; i < screen->chapters.count; i++) {
        const Chapter *chapter = &screen->chapters.items[i];
        float least =
            fminf(chapter->width, tab_width(screen, short_labels[episodes[i].kind]) - PADDING);
        if (taken - chapter->x > SHIFT_MAX) least = unit - GAP;
        if (chapter == present) least = front;
        float limit = rect_right(row) - unit * (float)(screen->chapters.count - 1 - i) -
                      (chapter < present ? front + GAP - unit : 0);
        Rect rect = {taken, row.y,
                     fminf(fmaxf(chapter->x + chapter->width - taken, least), limit - taken),
                     row.h};
        if (rect.w <= 0) continue;
        taken = rect_right(rect) + GAP;
        draw_tab(screen, &episodes[i], rect, is_wide, &episodes[i] == run_screen_episode(screen));
        float width = tab_width(screen, episodes[i].label);
        if (is_wide && !screen->ui->mouse_gone && !surface_is_bare(screen->surface) &&
            width > rect.w && rect_contains(rect, mouse))
            draw_tab(
                screen, &episodes[i],
                (Rect){fminf(rect.x, rect_right(row) - width), rect.y - rect.h - 2, width, rect.h},
                true, true);
        while (screen->steps.items[step].episode < i) step++;
        hit_add(&screen->surface->hits, rect, LESSON_GO_TO, step);
    }
}

static void draw_times(RunScreen *screen, Rect row)
{
    Diagram *page = &screen->surface->page;
    TextStyle style = {.size = TEXT_SIZE_DENSE, .color = page->colors.text3};
    float taken = 0;
    for (uint32_t i = 0; i < screen->chapters.count; i++) {
        const Chapter *chapter = &screen->chapters.items[i];
        bool is_close = (i > 0 && chapter->span.from - chapter[-1].span.from < 100 * SIM_MS) ||
                        (i + 1 < screen->chapters.count &&
                         chapter[1].span.from - chapter->span.from < 100 * SIM_MS);
        double parts = is_close ? 100 : 10;
        char text[32];
        snprintf(text, sizeof(text), "%g s",
                 round((double)chapter->span.from / 1e9 * parts) / parts);
        float width = diagram_text_width(page, style, text);
        float x = fminf(chapter->x, rect_right(row) + 4 - width);
        if (x < taken || (i > 0 && chapter->span.from - chapter[-1].span.from < 10 * SIM_MS))
            continue;
        diagram_label(page, (Point){x, rect_center(row).y}, style, "%s", text);
        taken = x + width + 8;
    }
}

/* --- requests --- */

static float x_in(const Chapter *chapter, SimTime time)
{
    if (time <= chapter->span.from) return chapter->x;
    if (time >= chapter->span.to) return chapter->x + chapter->width;
    return chapter->x + chapter->width * (float)(time - chapter->span.from) /
                            (float)(chapter->span.to - chapter->span.from);
}

static void draw_row_names(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    TextStyle style = {
        .size = TEXT_SIZE_DENSE, .width = rect.w - PADDING, .color = page->colors.text2};
    FigureText names[STRIP_ROWS_MAX];
    name_rows(screen, names);
    for (uint32_t k = STRIP_ROWS_MAX; k-- > 0;)
        diagram_label(page, (Point){rect.x, k == 0 ? rect.y + 8 : rect_bottom(rect) - 8}, style,
                      "%s", names[k].chars);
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

/* Marks where a migration has ended within its chapter. */
static void draw_migration_ends(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    const Migrations *migrations = &screen->source->index->facts->migrations;
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    for (uint32_t i = 0; i < screen->chapters.count; i++) {
        const Chapter *chapter = &screen->chapters.items[i];
        const SlotMigration *last = migrations_last(migrations, episodes[i].end.seq);
        if (episodes[i].kind != EPISODE_MIGRATION || !last ||
            last->end.time <= chapter->span.from || last->end.time >= chapter->span.to ||
            migration_status(last, episodes[i].end) != MIGRATION_FINISHED)
            continue;
        float x = x_in(chapter, last->end.time), room = chapter->x + chapter->width - x;
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "migration end")->id += i;
        draw_line(&page->list, (Point){x, rect.y}, (Point){x, rect_bottom(rect)},
                  stroke_solid(page->colors.text, 2));
        if (room > 24)
            symbol_tick(page, (Point){x + 13, rect_center(rect).y}, 6, page->colors.text, 2);
    }
}

/* Marks the first failed expectation of each chapter. */
static void draw_failed_expectations(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    uint64_t last = screen->hidden_after > 0 ? screen->hidden_after : UINT64_MAX;
    Records all = records_between(&screen->source->index->records, TRACE_EXPECT, 0, last);
    const Chapter *chapter = screen->chapters.items, *marked = NULL;
    for (TraceRecord record; records_take_first(&all, &record);) {
        while (chapter + 1 < screen->chapters.items + screen->chapters.count &&
               chapter->span.to < record.time)
            chapter++;
        if (record.u.EXPECT.held || chapter == marked) continue;
        marked = chapter;
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "failed expectation");
        symbol_error(page, (Point){x_in(chapter, record.time), rect.y + 8}, 8);
    }
}

static void draw_requests(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    const MotionSource *source = screen->source;
    StripRow rows[STRIP_ROWS_MAX] = {{0}};
    uint32_t clients = strip_rows(source->index->measure, rows);
    uint32_t count = clients > 0 ? clients : 1;
    float height = (rect.h + 2) / (float)count;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "requests");
    for (uint32_t i = 0; i < screen->chapters.count; i++) {
        const Chapter *chapter = &screen->chapters.items[i];
        for (uint32_t k = 0; k < count && chapter->span.to > chapter->span.from; k++)
            strip_draw(page, source, &rows[k], chapter->span,
                       (Rect){chapter->x, rect.y + (float)k * height, chapter->width, height - 2});
    }
    draw_migration_ends(screen, rect);
    time_bar_draw_cursor(screen->surface, rect,
                         x_in(present_chapter(screen), screen->source->model->time));
    draw_failed_expectations(screen, rect);
}

/* Returns the totals of requests. `hanging` is the recorded count that the caption also gives as waiting, or that of
 * real clients, whose waiting requests have no records yet. */
static RequestTotals totals_of(const RunScreen *screen)
{
    const MotionSource *source = screen->source;
    /* The caption counts up to the last whole tenth of a second, and the totals must not be ahead of it. */
    SimTime until = source->model->time;
    if (!run_screen_is_end(screen)) until -= until % COUNT_PERIOD;
    RequestTotals totals = requests_totals(source->index->measure, ALL_CLIENTS, until);
    uint64_t real = 0;
    if (screen->is_endless && screen->chapters.count > 0 && screen->chapters.items[0].span.from > 0)
        totals.served =
            clock_since(totals.served, /* the time bar leaves out the setup of free play */
                        requests_totals(source->index->measure, ALL_CLIENTS,
                                        screen->chapters.items[0].span.from)
                            .served);
    for (uint32_t i = 0; i < real_pairs(screen->ui); i++) {
        RealNow now;
        if (real_now(source->model, screen->ui, i, &now) && now.waits >= WAITING_MIN)
            real += now.waiting;
    }
    totals.hanging = 0;
    for (uint32_t i = 0; i < source->model->state.hosts.count; i++)
        totals.hanging += source->model->state.hosts.items[i].observed.waiting;
    if (real > totals.hanging) totals.hanging = real;
    return totals;
}

static void draw_totals(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    RequestTotals totals = totals_of(screen);
    const struct {
        const char *word;
        uint64_t count;
        RangeState state;
        bool is_harm;
    } rows[] = {{"served", totals.served, RANGE_SERVED, false},
                {"waiting", totals.hanging, RANGE_WAITING, totals.hanging > 0},
                {"failed", totals.failed, RANGE_REFUSED, totals.failed > 0}};
    TextStyle style = {.size = TEXT_SIZE_DENSE, .color = page->colors.text3};
    diagram_label(page, (Point){rect.x, rect.y + 8}, style, "All requests");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        float y = rect.y + 31 + 22 * (float)i;
        style.weight = rows[i].is_harm ? WEIGHT_BOLD : WEIGHT_MEDIUM;
        style.color = rows[i].is_harm ? page->colors.danger_text : page->colors.text2;
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "legend");
        symbol_availability(page, (Rect){rect.x, y - 7, 14, 14}, rows[i].state,
                            strip_served_color(page));
        diagram_label(page, (Point){rect.x + 22, y}, style, "%s %s",
                      count_text(rows[i].count).chars, rows[i].word);
    }
}

static bool has_requests(const RunScreen *screen)
{
    return requests_client_count(screen->source->index->measure) > 0;
}

void time_bar_content(const RunScreen *screen, Content *content)
{
    RequestTotals totals = totals_of(screen);
    if (!has_requests(screen)) return;
    text_append(&content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text,
                "Requests: %s served, %s waiting, %s failed.", count_text(totals.served).chars,
                count_text(totals.hanging).chars, count_text(totals.failed).chars);
}

/* --- the bar --- */

static void draw_continuation(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    bool is_live = screen->is_endless || screen->ui->is_served;
    if (is_live) hit_add(&screen->surface->hits, rect, LESSON_GO_TO, -1);
    TextStyle style = {.size = TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .color = page->colors.text3};
    diagram_label(page, rect_center(rect), style, "%s", is_live ? "Present" : "continues");
    draw_rect(&page->list, rect, 4, COLOR_NONE, stroke_dashed(page->colors.line2, 1.5F, 4, 5));
}

void time_bar_draw(RunScreen *screen, Rect rect)
{
    bool is_wide = rect.w >= WIDE_BAR;
    float used = list_chapters(screen, is_wide);
    uint32_t count;
    const Episode *last = &episodes_list(screen->episodes, &count)[screen->chapters.count - 1];
    if (is_wide && has_requests(screen))
        draw_totals(screen, rect_inset(rect_take_right(&rect, TOTALS_WIDTH), 16, 0));
    if (is_wide && last->kind != EPISODE_END)
        draw_continuation(screen, rect_inset(rect_take_right(&rect, CONTINUATION_WIDTH), 6, 28));
    bool has_names = is_wide && metrics_has_operations(screen->source->index->measure);
    Rect names = rect_take_left(&rect, has_names ? names_width(screen) : 0);
    place_chapters(screen, rect, used);
    draw_tabs(screen, rect_take_top(&rect, is_wide ? 25 : 6), is_wide);
    rect_take_top(&rect, GAP);
    Rect strip = rect_take_top(&rect, is_wide ? 34 : 20);
    draw_requests(screen, strip);
    if (has_names) draw_row_names(screen, (Rect){names.x, strip.y, names.w, strip.h});
    if (is_wide) draw_times(screen, rect);
}

const DrawList *time_bar_draw_alone(RunScreen *screen, float width)
{
    Diagram *page = &screen->surface->page;
    diagram_begin(page, page->metrics, &screen->figure.still.palette);
    time_bar_draw(screen, (Rect){6, 2, width - 12, 90});
    return &page->list;
}
