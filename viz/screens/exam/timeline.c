/* timeline.c -- the night as a line of time: errors, looks, tries, and in the end what happened (screen.h). */
#include "viz/screens/exam/screen.h"

#include "viz/screens/exam/facts.h"
#include "viz/ui/axis.h"
#include "viz/ui/label.h"

#include <string.h>

#include <stdio.h>

#define NAMES 130.0f                  /* px for the names of the rows */
#define FIRST ((SimTime)60 * SIM_SEC) /* 02:58 */

static float place_of(Rect lane, SimTime time)
{
    return axis_position(
        &(Axis){.from = (double)FIRST, .to = (double)EXAM_MORNING, .step = 1, .area = lane},
        (double)time);
}

/* "03:02", of a time since FIRST. */
static void format_clock(double time, double step, char *out, size_t size)
{
    Text clock = {0};
    (void)step;
    exam_clock_text(FIRST + (SimTime)time, &clock);
    snprintf(out, size, "%.5s", text_chars(&clock));
    text_deinit(&clock);
}

static void draw_truth(const ExamScreen *desk, const Ui *ui, Rect lane)
{
    const Theme *theme = ui->theme;
    Rect night = {place_of(lane, EXAM_NIGHT), lane.y + 2, 0, lane.h - 4};
    night.w = rect_right(lane) - night.x;
    if (!exam_is_over(desk->session.exam)) {
        draw_pattern(ui->list, (Rect){lane.x, lane.y + 2, lane.w, lane.h - 4}, 3, PATTERN_HATCH,
                     theme->line2, 7, 1);
        label_draw(ui, (Point){lane.x + 8, lane.y + lane.h / 2 + 4}, ALIGN_LEFT, TYPE_LABEL,
                   theme->text2, "hidden until the end of the exam");
        return;
    }
    draw_rect(ui->list, night, 3, theme->raised, STROKE_NONE);
    label_cut(ui, (Point){night.x + 8, lane.y + lane.h / 2 + 4}, night.w - 16, TYPE_LABEL,
              theme->text, exam_truth(desk->session.exam));
}

static void draw_errors(const ExamScreen *desk, const Ui *ui, Rect lane)
{
    Rect bar = {place_of(lane, EXAM_NIGHT), lane.y + 3, 0, lane.h - 6};
    bar.w = place_of(lane, exam_errors_end(desk)) - bar.x;
    draw_rect(ui->list, bar, 2, ui->theme->danger, STROKE_NONE);
}

/* The node that was asked; where its name has no room, a dot. */
static void draw_looks(const ExamScreen *desk, const Ui *ui, Rect lane)
{
    float y = lane.y + lane.h / 2;
    for (uint32_t i = 0; i < desk->session.looks.count; i++) {
        const SessionLook *look = &desk->session.looks.items[i];
        Point at = {place_of(lane, look->time), y};
        if (desk->small) draw_disc(ui->list, at, 3.5f, ui->theme->text, STROKE_NONE);
        else
            label_drawf(ui, (Point){at.x, y + 4}, ALIGN_CENTER, TYPE_BODY_STRONG, ui->theme->text,
                        "n%u", look->host + 1);
    }
}

static void draw_tries(const ExamScreen *desk, const Ui *ui, Rect lane)
{
    const Theme *theme = ui->theme;
    float free = 0;
    for (uint32_t i = 0; i < desk->session.repairs.count; i++) {
        const SessionRepair *repair = &desk->session.repairs.items[i];
        float x = place_of(lane, repair->time);
        if (x < free) x = free; /* several at one moment stand side by side */
        Rect box = {x - 8, lane.y + 2, 16, lane.h - 4};
        draw_rect(ui->list, box, 3, repair->is_real ? theme->invert : theme->raised, STROKE_NONE);
        Text number = {0};
        text_append(&number, "%u", i + 1);
        label_in(ui, box, ALIGN_CENTER, 0, TYPE_LABEL, repair->is_real ? theme->ink : theme->text,
                 text_chars(&number));
        text_deinit(&number);
        free = x + 19;
    }
}

void exam_screen_draw_night(const ExamScreen *desk, const Ui *ui)
{
    static const char *const names[] = {"Failed requests", "Inspections", "Trial repairs", "Cause"};
    static void (*const draw[])(const ExamScreen *, const Ui *, Rect) = {draw_errors, draw_looks,
                                                                         draw_tries, draw_truth};
    const Theme *theme = ui->theme;
    Rect all = desk->night;
    ui_divider_h(ui, 0, all.y, all.w);
    Rect lanes = {all.x + NAMES, all.y + 24, all.w - NAMES - 40, all.h - 30};
    float high = lanes.h / (float)ARRAY_LENGTH(names);
    axis_draw(ui, &(Axis){.to = (double)(EXAM_MORNING - FIRST),
                          .step = desk->small ? 240e9 : 120e9,
                          .area = lanes,
                          .label_at = all.y + 16,
                          .format = format_clock});
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        Rect lane = {lanes.x, lanes.y + (float)i * high, lanes.w, high};
        label_draw(ui, (Point){desk->nodes.x, lane.y + high / 2 + 4}, ALIGN_LEFT, TYPE_LABEL,
                   theme->text2, names[i]);
        draw[i](desk, ui, lane);
    }
    float now = place_of(lanes, exam_now(desk->session.exam));
    draw_line(ui->list, (Point){now, all.y + 20}, (Point){now, rect_bottom(lanes)},
              stroke_solid(theme->text, 1.5f));
}
