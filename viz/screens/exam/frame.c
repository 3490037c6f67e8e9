/* frame.c -- the whole picture of the exam (screen.h): where everything is, the clock and the alarm. */
#include "viz/screens/exam/screen.h"

#include "viz/screens/exam/facts.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#define HEADER          55.0f
#define MATRIX_WIDTH    330.0f
#define REPLY_WIDTH_MIN 640.0f /* for CLUSTER NODES */
#define GAP             8.0f

void exam_screen_resize(ExamScreen *desk, float width, float height)
{
    bool small = width < 1600 || height < 900;
    float side = small ? 12 : 24;
    desk->width = width;
    desk->height = height;
    desk->small = small;
    Rect all = {0, HEADER, width, height > HEADER ? height - HEADER : 0};
    desk->night = rect_take_bottom(&all, small ? 100 : 168);
    all = rect_inset(all, side, 0);
    Rect right = rect_take_right(&all, all.w * 0.44f);
    rect_take_right(&all, 12);
    rect_take_top(&right, GAP);
    desk->points = rect_take_bottom(&right, small ? 186 : 262);
    rect_take_bottom(&right, GAP);
    desk->script = right;
    rect_take_bottom(&desk->points, GAP);
    rect_take_top(&all, small ? 58 : 88); /* the clock */
    desk->nodes = rect_take_top(&all, small ? 132 : 208);
    rect_take_top(&all, GAP);
    desk->causes = rect_take_bottom(&all, small ? 142 : 160);
    rect_take_bottom(&desk->causes, GAP);
    rect_take_bottom(&all, GAP);
    bool has_matrix = !small && all.w >= MATRIX_WIDTH + REPLY_WIDTH_MIN;
    desk->matrix = has_matrix ? rect_take_left(&all, MATRIX_WIDTH) : (Rect){0};
    if (has_matrix) rect_take_left(&all, GAP);
    desk->reply = all;
    desk->dirty = true;
}

static void draw_name(const ExamScreen *desk, const Ui *ui, Rect field)
{
    const Theme *theme = ui->theme;
    const char *name = desk->types_name ? desk->name.chars : text_chars(&desk->session.name);
    draw_rect(ui->list, field, 7, theme->well,
              stroke_solid(desk->types_name ? theme->text3 : theme->line2, 1));
    ui_hit(ui, field, (Action){EXAM_SCREEN_NAME, 0});
    label_in(ui, field, ALIGN_LEFT, 10, TYPE_BODY, *name ? theme->text : theme->text3,
             *name ? name : "Your name (N)");
    if (!desk->types_name) return;
    float x = field.x + fminf(10 + label_width(ui, TYPE_BODY, name), field.w - 6);
    ui->list->caret = (Rect){x, field.y + 7, 1.5f, field.h - 14};
    draw_rect(ui->list, ui->list->caret, 0, theme->text, STROKE_NONE);
}

static void draw_header(const ExamScreen *desk, const Ui *ui)
{
    const Exam *exam = desk->session.exam;
    Text left = {0}, seed = {0};
    text_append(&left, "%u min", exam_minutes_left(desk));
    text_append(&seed, "%" PRIu64, exam_seed(exam));
    if (exam_rules(exam) == EXAM_RULES_2) text_append(&seed, ", attempt %" PRIu64, desk->attempt);
    const HeaderField fields[] = {{"Exam", "3 a.m.", 0.12f},
                                  {"Time left", text_chars(&left), 0.1f},
                                  {"Seed", text_chars(&seed), 0.2f},
                                  {"Rule", "You see only what is reported.", 0.34f}};
    float x = desk->small ? 16 : 24;
    label_header(ui, (Rect){x, 0, desk->width - 2 * x, HEADER + 1}, fields, ARRAY_LENGTH(fields));
    draw_name(desk, ui, (Rect){desk->width * 0.78f - x, 12, desk->width * 0.22f, 31});
    text_deinit(&left);
    text_deinit(&seed);
}

/* The last errors of the clients, below the alarm. */
static void draw_errors(const ExamScreen *desk, const Ui *ui, Point at)
{
    Text line = {0};
    for (const char *rest = exam_errors(desk->session.exam); *rest != '\0';) {
        size_t size = strcspn(rest, "\n");
        text_append(&line, "%s%.*s", line.size > 0 ? "; " : "Client error: ", (int)size, rest);
        rest += size + 1;
    }
    label_cut(ui, at, rect_right(desk->nodes) - at.x, TYPE_BODY, ui->theme->danger_text,
              text_chars(&line));
    text_deinit(&line);
}

static void draw_clock(const ExamScreen *desk, const Ui *ui)
{
    const Exam *exam = desk->session.exam;
    const Theme *theme = ui->theme;
    Text clock = {0}, alarm = {0};
    float size = desk->small ? 38 : 58, x = desk->nodes.x,
          y = desk->nodes.y - (desk->small ? 16 : 24);
    bool is_failing = exam_is_failing(exam);
    uint32_t minutes;
    exam_alarm_text(exam, &alarm);
    exam_item(exam, EXAM_MINUTES, &minutes);
    exam_clock_text(exam_now(exam), &clock);
    draw_text(ui->list, (Point){x, y}, ALIGN_LEFT, FONT_MONO_SEMIBOLD, size, theme->text,
              text_chars(&clock));
    x += text_width(ui->metrics, FONT_MONO_SEMIBOLD, size, text_chars(&clock)) + 46;
    icon_draw(ui->list, is_failing ? ICON_WARNING : ICON_CHECK, (Point){x - 14, y - size * 0.42f},
              20, is_failing ? theme->danger_text : theme->text2);
    Point at = {x + 6, y - size * 0.42f};
    float width = label_draw(ui, at, ALIGN_LEFT, TYPE_STAGE_TITLE, theme->text, text_chars(&alarm));
    if (is_failing) {
        label_drawf(ui, (Point){at.x + width + 10, at.y}, ALIGN_LEFT, TYPE_BODY, theme->text2,
                    "for %u min", minutes);
        draw_errors(desk, ui, (Point){at.x, at.y + 21});
    } else {
        label_drawf(ui, (Point){at.x, at.y + 21}, ALIGN_LEFT, TYPE_BODY, theme->text2,
                    "The errors lasted for %u min.", minutes);
    }
    text_deinit(&clock);
    text_deinit(&alarm);
}

void exam_screen_frame(ExamScreen *desk, const TextMetrics *metrics)
{
    bool is_over = exam_is_over(desk->session.exam);
    exam_screen_debrief(desk);
    Ui ui = {.list = &desk->list,
             .hits = &desk->hits,
             .metrics = metrics,
             .theme = theme_get(desk->theme),
             .mouse = desk->mouse};
    ui_begin_frame(&ui, desk->width, desk->height);
    draw_header(desk, &ui);
    draw_clock(desk, &ui);
    exam_screen_draw_nodes(desk, &ui);
    if (!exam_screen_has_advice(desk)) {
        if (desk->matrix.w > 0) exam_screen_draw_matrix(desk, &ui);
        exam_screen_draw_reply(desk, &ui);
    }
    if (is_over) exam_screen_draw_debriefing(desk, &ui);
    else exam_screen_draw_causes(desk, &ui);
    exam_screen_draw_script(desk, &ui);
    exam_screen_draw_points(desk, &ui);
    exam_screen_draw_night(desk, &ui);
    desk->dirty = false;
}
