/* card.c -- the card under the stage: what the script says. question.c draws what it asks.
 *
 * Full form: narration at the left, the question with its numbered choices at the right. Small
 * form: either, never both. Without a script's words it shows the sentence of the episode
 * (view tokens §5). */
#include "viz/panels/card/card.h"

#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/procedure.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>
#include <string.h>

#define PADDING       24.0f
#define PADDING_SMALL 16.0f
#define LONG_MARGIN   8.0f

static uint64_t last_before(const Model *model, uint64_t seq, TraceRecord *record)
{
    if (seq == 0 || seq > trace_count(model->trace)) return 0;
    trace_get(model->trace, seq, record);
    return seq;
}

/* --- the narration --- */

/* What the card tells: words and the step that they belong to. */
typedef struct Told {
    uint64_t step_seq, say_seq; /* 0: none */
    uint32_t step;              /* its number, 1..; 0 not known */
} Told;

/* A step may begin before its first words: until then the last ones stay a while, under the heading
 * of their own step. */
static Told what_is_told(const Model *model, const UiState *ui)
{
    TraceRecord step;
    const IndexEntries *steps = ui->index ? &ui->index->steps : NULL;
    Told told = {model->state.step_seq, model->state.say_seq, 0};
    if (told.say_seq < told.step_seq) {
        last_before(model, told.step_seq, &step);
        bool stays = told.say_seq != 0 && model->time - step.time < WORDS_STAY;
        uint32_t before = steps ? array_until(steps, told.say_seq) : 0;
        if (!stays) told.say_seq = 0;
        else told.step_seq = before > 0 ? steps->items[before - 1].seq : 0;
    }
    if (steps && told.step_seq != 0) told.step = array_until(steps, told.step_seq);
    return told;
}

static void card_sentence(const Model *model, const UiState *ui, Text *out)
{
    TraceRecord record;
    if (last_before(model, what_is_told(model, ui).say_seq, &record))
        markup_narration(model, record.u.SAY.text, out);
}

/* "Step 5: the vote" */
static void step_title(const Model *model, const Told *told, Text *out)
{
    TraceRecord record;
    if (!last_before(model, told->step_seq, &record)) return;
    TraceText text = record.u.STEP.text;
    if (told->step > 0) text_append(out, "Step %u: ", told->step);
    text_append_bytes(out, text.chars, text.size);
}

/* The largest type in which the words fit into `lines` lines of narration. */
static RichStyle fit_style(const Ui *draw, float width, float height, const char *words)
{
    static const TypeRole roles[] = {TYPE_NARRATION, TYPE_QUESTION, TYPE_BODY};
    RichStyle style = {.color = draw->theme->text2, .bold_color = draw->theme->text};
    for (uint32_t i = 0; i < ARRAY_LENGTH(roles); i++) {
        style.role = roles[i];
        float line = type_style(roles[i], draw->projector).line;
        style.lines_max = (uint32_t)(height / line + 0.05f);
        if (rich_height(draw, width, &(RichStyle){.role = roles[i]}, words) <= height + 1) break;
    }
    return style;
}

static bool fits(const Ui *draw, float width, float height, const char *words)
{
    return rich_height(draw, width, &(RichStyle){.role = TYPE_BODY}, words) <= height + 1;
}

/* The heading of the step, its words, and how far the lesson has come. Very long words take the room
 * of the others, too: they can be read whole. */
static void draw_narration(const Ui *draw, const Model *model, const UiState *ui, Rect rect,
                           bool full)
{
    Text title = {0}, words = {0};
    Told told = what_is_told(model, ui);
    step_title(model, &told, &title);
    card_sentence(model, ui, &words);
    if (words.size == 0 && title.size == 0 && ui->caption && !ui->question_open)
        text_append(&words, "%s", ui->caption);
    float pad = full ? PADDING : PADDING_SMALL;
    float left = rect.x + pad, width = rect.w - 2 * pad;
    float height = full ? 80 : rect.h - 32;
    bool is_long = !fits(draw, width, height, text_chars(&words));
    bool has_title = title.size > 0 && !is_long;
    float y = rect.y + (full ? 32 : 22), top = y + (full ? 9 : 6) - (has_title ? 0 : 14);
    if (is_long) {
        top = rect.y + LONG_MARGIN;
        height = rect.h - 2 * LONG_MARGIN;
    }
    RichStyle style = fit_style(draw, width, height, text_chars(&words));
    if (has_title)
        label_cut(draw, (Point){left, y}, width, TYPE_LABEL, draw->theme->text3,
                  text_chars(&title));
    rich_draw(draw, (Rect){left, top, width, height}, &style, text_chars(&words));
    if (full && told.step > 0 && !is_long) {
        uint32_t total = ui->steps_total > told.step ? ui->steps_total : told.step;
        control_steps(draw, (Point){left, rect_bottom(rect) - 19}, told.step, total);
    }
    text_deinit(&title);
    text_deinit(&words);
}

void scene_card(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics)
{
    Ui draw = panel_ui_with_hits(list, NULL, ui, metrics);
    HitList hits = {0};
    CardQuestion question;
    Rect rect = layout->card;
    draw.hits = &hits; /* so that buttons light up under the mouse */
    bool asks = card_question(model, ui, &question);
    Rect plan;
    bool has_plan = procedure_card_rect(model, ui, layout, &plan);
    ui_card(&draw, rect);
    if (has_plan) {
        Rect left = {rect.x, rect.y, plan.x - rect.x, rect.h};
        if (left.w > 0) draw_narration(&draw, model, ui, left, true);
        if (left.w > 0) ui_divider_v(&draw, plan.x, rect.y + 19, rect.h - 38);
        procedure_draw_card(&draw, model, ui, layout, plan);
    } else if (!layout->full) {
        /* Whatever came last: the question, its answer or a sentence. */
        if (asks && (question.is_open || model->state.say_seq < question.since))
            question_draw(&draw, &question, ui, layout);
        else draw_narration(&draw, model, ui, rect, false);
    } else {
        Rect left = rect;
        if (asks) left.w = rect.w * QUESTION_FROM;
        draw_narration(&draw, model, ui, left, true);
        if (asks) {
            ui_divider_v(&draw, rect_right(left), rect.y + 19, rect.h - 38);
            question_draw(&draw, &question, ui, layout);
        }
    }
    hit_deinit(&hits);
}
