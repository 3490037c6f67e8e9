/* debriefing.c -- the card at the end of the exam: the cause, why a repair has failed, and a better one (screen.h). */
#include "viz/screens/exam/screen.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <string.h>

bool exam_screen_has_advice(const ExamScreen *desk)
{
    if (desk->is_debriefed && exam_rules(desk->session.exam) == EXAM_RULES_2) return true;
    return desk->debriefing.reason.size > 0 || desk->debriefing.script.size > 0;
}

/* Appends a script with each line as a code span, so that none of it is read as markup. */
static void append_code(Text *out, const char *script)
{
    text_append(out, "`");
    for (; *script; script++) {
        if (*script == '\n') text_append(out, "`\n`");
        else text_append(out, strchr("`\\", *script) ? "\\%c" : "%c", *script);
    }
    text_append(out, "`");
}

static void append_debriefing(const ExamScreen *desk, Text *out)
{
    const Exam *exam = desk->session.exam;
    const Debriefing *debriefing = &desk->debriefing;
    text_append(out, "%s", exam_truth(exam));
    if (exam_chosen(exam) < EXAM_CHOICES)
        text_append(out, " Your diagnosis: %s.", exam_cause(exam, exam_chosen(exam)));
    if (exam_rules(exam) == EXAM_RULES_2) text_append(out, "\n\n");
    exam_answer_text(exam, out);
    if (debriefing->reason.size > 0)
        text_append(out, "\n\n*Why the errors continue:* %s", text_chars(&debriefing->reason));
    if (debriefing->script.size == 0) return;
    text_append(out, "\n\n*A repair that would have worked:*\n");
    append_code(out, text_chars(&debriefing->script));
    text_append(out, "\n");
    debriefing_outcome_text(debriefing, out);
}

void exam_screen_draw_debriefing(const ExamScreen *desk, const Ui *ui)
{
    const Theme *theme = ui->theme;
    RichStyle style = {.role = TYPE_QUESTION, .color = theme->text, .bold_color = theme->text};
    Text words = {0};
    Rect card = desk->causes;
    if (exam_screen_has_advice(desk)) {
        card.h = rect_bottom(card) - desk->reply.y;
        card.y = desk->reply.y;
    }
    ui_card(ui, card);
    Rect rest = rect_inset(card, 16, 8);
    Rect head = rect_take_top(&rest, 32);
    label_draw(ui, (Point){head.x, head.y + 20}, ALIGN_LEFT, TYPE_STAGE_TITLE, theme->text,
               "What was broken");
    control_button(ui, rect_inset(rect_take_right(&head, 190), 0, 2), "Replay the night (R)",
                   CONTROL_NORMAL, (Action){EXAM_SCREEN_REPLAY, 0});
    append_debriefing(desk, &words);
    if (rich_height(ui, rest.w, &style, text_chars(&words)) > rest.h) style.role = TYPE_BODY;
    draw_clip(ui->list, card);
    rich_draw(ui, rest, &style, text_chars(&words));
    draw_unclip(ui->list);
    text_deinit(&words);
}
