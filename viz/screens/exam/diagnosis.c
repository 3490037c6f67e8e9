/* diagnosis.c -- the card on which the student selects a cause and a node (screen.h). */
#include "viz/screens/exam/screen.h"

#include "lua/classroom/exam/causes.h"
#include "viz/screens/exam/facts.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"

#define GAP 4.0f

/* Draws the button of a cause. Its shortcut key is a letter, because the digit keys inspect nodes. */
static void draw_cause(const ExamScreen *desk, const Ui *ui, uint32_t cause, Rect rect)
{
    const Exam *exam = desk->session.exam;
    const Theme *theme = ui->theme;
    bool is_offered = exam_rules(exam) == EXAM_RULES_1, is_open = exam_chosen(exam) == EXAM_CHOICES;
    bool is_chosen = !is_open && exam_chosen(exam) / exam_hosts_per_cause(exam) == cause;
    ControlState state = is_open ? CONTROL_NORMAL : is_chosen ? CONTROL_CHOSEN : CONTROL_DISABLED;
    Color ink = is_open ? theme->text : is_chosen ? theme->ink : theme->text3;
    char letter[2] = {(char)('A' + cause), '\0'};
    control_button(ui, rect, "", state,
                   (Action){is_offered ? EXAM_SCREEN_CAUSE : EXAM_SCREEN_DRAFT, cause});
    if (is_open && desk->draft == cause)
        draw_rect(ui->list, rect, 7, COLOR_NONE, stroke_solid(ink, 2));
    label_in(ui, rect_take_left(&rect, 24), ALIGN_CENTER, 0, TYPE_TABLE, ink, letter);
    label_in(ui, rect, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ink,
             is_offered ? exam_cause(exam, cause) : exam_causes[cause].word);
}

/* Draws the list of nodes, and the button that submits the selected cause and node. */
static void draw_submission(const ExamScreen *desk, const Ui *ui, Rect row)
{
    static const char *const names[EXAM_HOSTS] = {"n1", "n2", "n3", "n4", "n5", "n6"};
    const Exam *exam = desk->session.exam;
    Text title = {0};
    if (exam_chosen(exam) < EXAM_CHOICES) {
        text_append(&title, "Your diagnosis: %s. It is graded at the end.",
                    exam_cause(exam, exam_chosen(exam)));
        label_in(ui, row, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ui->theme->text, text_chars(&title));
    } else {
        uint32_t choice = desk->draft * EXAM_HOSTS + desk->host;
        bool is_complete = choice < EXAM_CHOICES;
        rect_take_left(&row, GAP + control_segments(ui, (Point){row.x, row.y}, names, EXAM_HOSTS,
                                                    desk->host, EXAM_SCREEN_NODE));
        if (is_complete) text_append(&title, "Submit: %s", exam_cause(exam, choice));
        else text_append(&title, "Select a cause and a node");
        control_button(ui, row, text_chars(&title), is_complete ? CONTROL_CHOSEN : CONTROL_DISABLED,
                       (Action){EXAM_SCREEN_CAUSE, choice});
    }
    text_deinit(&title);
}

void exam_screen_draw_causes(const ExamScreen *desk, const Ui *ui)
{
    const Exam *exam = desk->session.exam;
    const Theme *theme = ui->theme;
    ui_card(ui, desk->causes);
    Rect rest = rect_inset(desk->causes, 16, 8);
    Rect head = rect_take_top(&rest, 28);
    Point right = {rect_right(head), head.y + 18};
    label_draw(ui, (Point){head.x, right.y}, ALIGN_LEFT, TYPE_STAGE_TITLE, theme->text,
               "What is broken?");
    if (desk->letter)
        label_drawf(ui, right, ALIGN_RIGHT, TYPE_BODY_STRONG, theme->text,
                    "Press %c again to submit it", desk->letter);
    else
        label_drawf(ui, right, ALIGN_RIGHT, TYPE_BODY, theme->text2,
                    "correct: +%d   wrong: -%d   one answer", EXAM_CAUSE_RIGHT,
                    exam_wrong_price(exam));
    if (exam_rules(exam) == EXAM_RULES_2)
        draw_submission(desk, ui, rect_take_bottom(&rest, CONTROL_SEGMENTS_HEIGHT));
    uint32_t columns = exam_cause_count(exam) / 2;
    for (uint32_t i = 0; i < exam_cause_count(exam); i++) {
        Rect row = {rest.x, rest.y + (i < columns ? 0 : rest.h / 2), rest.w, rest.h / 2};
        rect_take_bottom(&row, GAP);
        draw_cause(desk, ui, i, rect_column(row, i < columns ? i : i - columns, columns, GAP));
    }
}
