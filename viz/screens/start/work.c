/* work.c -- draws the learner's points for each scenario on the start screen, and the form that hands them in. */
#include "viz/screens/start/screen.h"

#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/rect.h"

#define LIST    ((Rect){40, 96, 1200, 320})
#define PANEL   ((Rect){40, 428, 1200, 200})
#define SUMMARY ((Rect){64, 484, 756, 132})
#define ROWS    10U
#define COLUMNS 3U

static Rect cell_of(uint32_t index, uint32_t count)
{
    Rect rect = rect_column(LIST, index / ROWS, count > 2 * ROWS ? COLUMNS : 2, 32);
    rect.h /= ROWS;
    rect.y += rect.h * (float)(index % ROWS);
    return rect;
}

static void draw_row(Diagram *diagram, Rect rect, const StartWork *work)
{
    Point mark = {rect.x + 12, rect_center(rect).y};
    TextStyle title = {TEXT_SIZE_SMALL, .width = rect.w - 120};
    TextStyle points = {TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
    diagram_object(diagram, OBJECT_FLAG, HOST_NONE, work->is_done ? "done" : "unfinished");
    if (work->is_done) symbol_success(diagram, mark, 10);
    else draw_disc(&diagram->list, mark, 9, COLOR_NONE, stroke_solid(diagram->colors.text3, 2));
    diagram_label(diagram, (Point){rect.x + 34, mark.y}, title, "%s", work->title.chars);
    if (work->maximum > 0)
        diagram_label(diagram, (Point){rect_right(rect), mark.y}, points, "%u of %u", work->points,
                      work->maximum);
}

static void draw_panel(StartScreen *screen)
{
    Diagram *diagram = &screen->diagram;
    const Theme *colors = &diagram->colors;
    StartWork total = {0};
    uint32_t done = 0;
    char points[40];
    for (uint32_t i = 0; i < screen->work.count; i++) {
        total.points += screen->work.items[i].points;
        total.maximum += screen->work.items[i].maximum;
        done += screen->work.items[i].is_done;
    }
    work_card_points(points, sizeof(points), total.points, total.maximum);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "work");
    draw_rect(&diagram->list, PANEL, 16, colors->panel, stroke_solid(colors->line, 1.5F));
    diagram_label(diagram, (Point){SUMMARY.x, PANEL.y + 32},
                  (TextStyle){24, .weight = WEIGHT_BOLD, .on = colors->panel}, "%s", points);
    if (hand_in_form_draw(diagram, start_screen_form(screen), START_FORM, SUMMARY)) return;
    diagram_label(diagram, (Point){SUMMARY.x, SUMMARY.y + 22},
                  (TextStyle){.color = colors->text2, .on = colors->panel},
                  "%u of %u done. Unfinished work is handed in too.", done, screen->work.count);
}

void start_screen_draw_work(StartScreen *screen)
{
    Diagram *diagram = &screen->diagram;
    uint32_t count = screen->work.count;
    uint32_t shown = count > ROWS * COLUMNS ? ROWS * COLUMNS - 1 : count;
    Rect next = cell_of(shown % (ROWS * COLUMNS), count);
    Point at = {next.x, rect_center(next).y};
    TextStyle note = {TEXT_SIZE_SMALL, .color = diagram->colors.text2};
    for (uint32_t i = 0; i < shown; i++)
        draw_row(diagram, cell_of(i, count), &screen->work.items[i]);
    if (shown < count) diagram_label(diagram, at, note, "and %u more", count - shown);
    if (count > 0) draw_panel(screen);
    else
        diagram_label(diagram, at, note,
                      "There is no work yet. Answer a question of a lesson, or begin a lab.");
}
