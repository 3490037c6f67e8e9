/* timeline.c -- draws the time bar of two branches: a row for each, on one scale. A row shows the results of the
 * clients' requests, as on the run screen, or without clients the periods in which slots are not served. */
#include "viz/screens/branch/screen.h"

#include "viz/screens/run/parts.h"

#define BAR      ((Rect){360, 628, 880, 56})
#define ROW_GAP  4.0F
#define NAME_GAP 10.0F

static float x_of(const BranchScreen *screen, SimTime time)
{
    SimTime within = time < screen->from ? screen->from : time > screen->end ? screen->end : time;
    return BAR.x + BAR.w * (float)(within - screen->from) / (float)(screen->end - screen->from);
}

SimTime branch_screen_time_at(const BranchScreen *futures, float x)
{
    float part = (transform_invert(futures->to_window, (Point){x, 0}).x - BAR.x) / BAR.w;
    return futures->from +
           (SimSpan)((double)fminf(fmaxf(part, 0), 1) * (double)(futures->end - futures->from));
}

static Rect part_of(const BranchScreen *screen, Rect row, SimTime from, SimTime to)
{
    return (Rect){x_of(screen, from), row.y, x_of(screen, to) - x_of(screen, from), row.h};
}

static void draw_states(BranchScreen *screen, Branch *side, Rect row)
{
    Diagram *page = &screen->surface.page;
    for (uint32_t i = 0; i < side->states.count; i++) {
        const BranchStretch *state = &side->states.items[i];
        Rect rect = part_of(screen, row, state->from, state->to);
        TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_CENTER,
                           .on = state->is_bad ? page->colors.danger : strip_served_color(page)};
        style.color = page->colors.text;
        draw_rect(&page->list, rect, 0, style.on, STROKE_NONE);
        if (diagram_text_width(page, style, state->text) + 2 * NAME_GAP <= rect.w)
            diagram_text(page, rect_center(rect), style, state->text);
    }
}

/* A column of the chart spans many requests, so the chart is divided wherever the service changes. */
static void draw_requests(BranchScreen *screen, Branch *side, Rect row)
{
    MotionSource source = {.model = &side->last, .index = &side->index};
    for (uint32_t i = 0; i <= side->states.count; i++) {
        Stretch span =
            i == 0 ? (Stretch){screen->from, screen->fork}
                   : (Stretch){side->states.items[i - 1].from, side->states.items[i - 1].to};
        if (span.to > span.from)
            strip_draw(&screen->surface.page, &source, span,
                       part_of(screen, row, span.from, span.to));
    }
}

static void draw_row(BranchScreen *screen, uint32_t index, Rect row)
{
    Diagram *page = &screen->surface.page;
    Branch *side = &screen->sides[index];
    bool has_clients = requests_client_count(side->index.measure) > 0;
    diagram_label(page, (Point){row.x - NAME_GAP, rect_center(row).y},
                  (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_RIGHT, .color = page->colors.text2},
                  "%s of %u", has_clients ? "requests" : "slots", index + 1);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "requests");
    draw_rect(&page->list, part_of(screen, row, screen->from, side->known_to), 0,
              page->colors.raised, STROKE_NONE);
    if (screen->is_whole) (has_clients ? draw_requests : draw_states)(screen, side, row);
}

static void draw_times(BranchScreen *screen)
{
    Diagram *page = &screen->surface.page;
    TextStyle style = {TEXT_SIZE_DENSE, .color = page->colors.text3};
    float y = rect_bottom(BAR) + 16, fork = x_of(screen, screen->fork);
    if (fork > BAR.x + 70)
        diagram_label(page, (Point){BAR.x, y}, style, "%.0f s", (double)screen->from / 1e9);
    diagram_label(page, (Point){fork, y}, style, "The change, %.1f s", (double)screen->fork / 1e9);
    style.align = ALIGN_RIGHT;
    diagram_label(page, (Point){rect_right(BAR), y}, style, "%.1f s", (double)screen->end / 1e9);
    draw_line(&page->list, (Point){fork, BAR.y - 4}, (Point){fork, rect_bottom(BAR) + 4},
              stroke_dashed(page->colors.text2, 2, 5, 4));
}

void branch_screen_draw_time(BranchScreen *futures)
{
    Rect rest = BAR;
    draw_row(futures, 0, rect_take_top(&rest, (BAR.h - ROW_GAP) / 2));
    draw_row(futures, 1, rect_take_bottom(&rest, (BAR.h - ROW_GAP) / 2));
    draw_times(futures);
    time_bar_draw_cursor(&futures->surface, BAR, x_of(futures, futures->time));
}
