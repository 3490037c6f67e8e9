/* timeline.c -- draws the night as a line of time: the errors, the inspections and the repairs; see screen.h. */
#include "viz/screens/exam/screen.h"

#include "viz/ui/axis.h"

#include <math.h>

#define NAMES     140.0F /* the room for the names of the lanes */
#define TICK_ROOM 80.0F

static float place_of(Rect lane, SimTime time)
{
    return axis_position(
        &(Axis){.from = (double)EXAM_NIGHT, .to = (double)EXAM_MORNING, .step = 1, .area = lane},
        (double)time);
}

/* Returns when the clients' errors ended, or the exam's deadline if they never did; during the exam, the time now. */
static SimTime errors_end(const Session *session)
{
    const ExamOutcome *outcome = exam_outcome(session->exam);
    if (!exam_is_over(session->exam)) return exam_now(session->exam);
    if (!outcome->is_served) return EXAM_MORNING;
    if (session->repairs.count == 0) return exam_now(session->exam);
    return session->repairs.items[session->repairs.count - 1].time + outcome->after;
}

static void draw_ticks(Diagram *page, Rect lanes, float label_y)
{
    SimSpan step =
        axis_time_step((EXAM_MORNING - EXAM_NIGHT) / (SimSpan)fmaxf(lanes.w / TICK_ROOM, 1));
    TextStyle style = {.size = TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .color = page->colors.text3};
    for (SimTime time = EXAM_NIGHT; time <= EXAM_MORNING; time += step) {
        Text clock = {0};
        float x = place_of(lanes, time);
        exam_clock_text(time, &clock);
        diagram_label(page, (Point){x, label_y}, style, "%.5s", text_chars(&clock));
        draw_line(&page->list, (Point){x, lanes.y}, (Point){x, rect_bottom(lanes)},
                  stroke_solid(page->colors.line, 1));
        text_deinit(&clock);
    }
}

/* Takes a lane from the top of *lanes, draws its name, and returns its inside. */
static Rect take_lane(Diagram *page, Rect *lanes, float height, const char *name)
{
    Rect lane = rect_take_top(lanes, height);
    diagram_text(page, (Point){lane.x - NAMES, rect_center(lane).y},
                 (TextStyle){.size = TEXT_SIZE_DENSE, .color = page->colors.text2}, name);
    return rect_inset(lane, 0, 4);
}

static void draw_moment(Diagram *page, Rect lane, SimTime time)
{
    draw_rect(&page->list, (Rect){place_of(lane, time) - 2, lane.y, 4, lane.h}, 1,
              page->colors.text, STROKE_NONE);
}

void exam_screen_draw_night(const ExamScreen *desk, Diagram *page, Rect rect)
{
    const Session *session = &desk->session;
    float height = rect.h / 4 - 1;
    rect_take_left(&rect, NAMES);
    rect_take_right(&rect, TICK_ROOM / 3);
    Rect labels = rect_take_top(&rect, height);
    draw_ticks(page, rect, rect_center(labels).y);
    Rect lane = take_lane(page, &rect, height, "Failed requests");
    lane.w = place_of(lane, errors_end(session)) - lane.x;
    draw_rect(&page->list, lane, 2, page->colors.danger, STROKE_NONE);
    lane = take_lane(page, &rect, height, "Inspections");
    for (uint32_t i = 0; i < session->looks.count; i++)
        draw_moment(page, lane, session->looks.items[i].time);
    lane = take_lane(page, &rect, height, "Repairs");
    for (uint32_t i = 0; i < session->repairs.count; i++)
        draw_moment(page, lane, session->repairs.items[i].time);
}
