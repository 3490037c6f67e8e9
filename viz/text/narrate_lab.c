/* narrate_lab.c -- a lab as prose: its goals, the feedback and the explanations. Hints are left out. */
#include "viz/text/narrate_internal.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"

/* Returns true for the second of two feedback records of a lab at the same time, which is not to be printed. The
 * feedback on a learner's evidence is recorded both before and after the next task. */
static bool repeats_feedback(Narrator *narrator, const TraceRecord *record)
{
    if (!trace_text_equal(record->u.LAB.kind, trace_text("feedback"))) return false;
    bool is_repeated = record->time > 0 && record->time == narrator->lesson.feedback_at;
    narrator->lesson.feedback_at = record->time;
    return is_repeated;
}

void narrator_lab(Narrator *narrator, const TraceRecord *record)
{
    static const struct {
        const char *kind, *label;
        Style style;
    } paragraphs[] = {{"task", "Task: ", STYLE_VOTE},
                      {"feedback", "", STYLE_PLAIN},
                      {"met", "Done: ", STYLE_GOOD},
                      {"failed", "Failed: ", STYLE_BAD}};
    const TraceLAB *lab = &record->u.LAB;
    PictureRow row;
    Text text = {0};
    if (!picture_row(lab->rows, 0, &row) || row.count < 2 || repeats_feedback(narrator, record))
        return;
    bool is_goal = trace_text_equal(lab->kind, trace_text("goal"));
    text_append(&text, "%s%.*s", is_goal ? "Goal " : "", (int)row.cells[1].size,
                row.cells[1].chars);
    if (is_goal) {
        narrator_flush(narrator);
        narrator_begin(narrator, BLOCK_STEP);
        printer_rule(narrator->printer, text_chars(&text));
    }
    for (size_t i = 0; i < ARRAY_LENGTH(paragraphs); i++) {
        if (!trace_text_equal(lab->kind, trace_text(paragraphs[i].kind))) continue;
        narrator_flush(narrator);
        narrator_begin(narrator, BLOCK_SAY);
        printer_prose(narrator->printer, paragraphs[i].label, paragraphs[i].style,
                      text_chars(&text), STYLE_PLAIN);
    }
    text_deinit(&text);
}
