/* operation_card.c -- the whole plan of an operation in steps: a box for each step that counts, the time to
 * go, and three buttons. It stands on the card; beside the words of a script it takes the right half. */
#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/panels/card/card.h"
#include "viz/scene/procedure.h"
#include "viz/scene/shard.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PADDING       24.0f
#define PADDING_SMALL 16.0f
#define HEAD          44.0f /* of the full card, above the boxes */
#define HEAD_SMALL    26.0f
#define BOX_HEIGHT    22.0f
#define BOX_SMALL     9.0f
#define BUTTON        34.0f
#define BUTTON_SMALL  24.0f
#define BUTTON_GAP    8.0f
#define PITCH_LEAST   5.0f /* narrower boxes stand in several rows */
#define ROWS_MAX      3u
#define LABEL_GAP     10.0f

/* ---- where ---- */

/* Has the script said something lately that this small card must show first? */
static bool has_news(const Model *model, const UiState *ui)
{
    TraceRecord record;
    uint64_t seq = model->state.say_seq, fast = 1000;
    if (seq == 0 || seq > trace_count(model->trace)) return false;
    if (ui->speed_permille > 1000) fast = (uint64_t)ui->speed_permille;
    trace_get(model->trace, seq, &record);
    return ui->is_reading || model->time - record.time < WORDS_STAY * fast / 1000;
}

bool procedure_card_rect(const Model *model, const UiState *ui, const Layout *layout, Rect *rect)
{
    CardQuestion question;
    const ProcedureModel *procedure = procedure_shown(model, ui);
    if (!procedure || ui->question_open) return false;
    bool tells = card_question(model, ui, &question) && question.is_told;
    if (tells && question.since > procedure->seq) return false;
    *rect = layout->card;
    if (!layout->full) return !has_news(model, ui);
    if (model->state.say_seq > model->state.step_seq) /* this step has words */
        rect_take_left(rect, layout->card.w * QUESTION_FROM);
    return true;
}

/* ---- buttons ---- */

static HostId host_of_step(const Model *model)
{
    const ProcedureModel *procedure = &model->procedure;
    if (procedure->now >= procedure->steps.count) return HOST_NONE;
    HostId host = procedure->steps.items[procedure->now].host;
    return host < model->state.hosts.count ? host : HOST_NONE;
}

/* Only a run that is live can be changed, and only an operation that is not done. */
static uint32_t buttons(const Model *model, const UiState *ui,
                        ProcedureButton out[PROCEDURE_BUTTONS])
{
    const ProcedureModel *procedure = &model->procedure;
    const size_t size = sizeof(out[0].title);
    if (!ui->live || procedure->done) return 0;
    if (procedure->ended) {
        out[0].act = PROCEDURE_AGAIN;
        snprintf(out[0].title, size, "Resume");
        return 1;
    }
    bool stands = procedure_stands(model);
    out[0].act = stands ? PROCEDURE_GO : PROCEDURE_STOP;
    snprintf(out[0].title, size, stands ? "Resume" : "Stop after this step");
    HostId host = host_of_step(model);
    bool is_restart = procedure->now < procedure->steps.count &&
                      procedure->steps.items[procedure->now].kind == STEP_RESTART;
    if (!stands && is_restart) snprintf(out[0].title, size, "Stop after this node");
    out[1].act = PROCEDURE_KILL;
    snprintf(out[1].title, size, "Kill the operator");
    if (host == HOST_NONE) return 2;
    out[2] = out[1];
    bool is_down = model->state.hosts.items[host].status == PROCESS_DEAD;
    out[1].act = is_down ? PROCEDURE_START_NODE : PROCEDURE_KILL_NODE;
    out[1].host = host;
    snprintf(out[1].title, size, is_down ? "Start %s" : "Kill %s now",
             model->state.hosts.items[host].name);
    return 3;
}

uint32_t procedure_buttons(const Model *model, const UiState *ui, const Layout *layout,
                           ProcedureButton out[PROCEDURE_BUTTONS])
{
    Rect rect;
    if (!procedure_card_rect(model, ui, layout, &rect)) return 0;
    return buttons(model, ui, out);
}

/* Equal columns, so that the mouse finds them without a font. */
static Rect button_rect(const Layout *layout, Rect card, uint32_t index)
{
    float high = layout->full ? BUTTON : BUTTON_SMALL;
    Rect row = rect_inset(card, layout->full ? PADDING : PADDING_SMALL, layout->full ? 13 : 8);
    row = rect_take_bottom(&row, high);
    return rect_column(row, index, PROCEDURE_BUTTONS, BUTTON_GAP);
}

int scene_procedure_at(const Model *model, const UiState *ui, const Layout *layout, Point at)
{
    ProcedureButton all[PROCEDURE_BUTTONS];
    Rect card;
    uint32_t count = procedure_buttons(model, ui, layout, all);
    if (count == 0 || !procedure_card_rect(model, ui, layout, &card)) return 0;
    for (uint32_t i = 0; i < count; i++) {
        if (rect_contains(button_rect(layout, card, i), at)) return (int)i + 1;
    }
    return 0;
}

static const char *short_title(const ProcedureButton *button)
{
    switch (button->act) {
    case PROCEDURE_STOP: return "Stop after it";
    case PROCEDURE_KILL: return "Kill operator";
    case PROCEDURE_KILL_NODE: return "Kill the node";
    case PROCEDURE_START_NODE: return "Start the node";
    case PROCEDURE_GO:
    case PROCEDURE_AGAIN: break;
    }
    return "Resume";
}

static void draw_buttons(const Ui *draw, const Model *model, const UiState *ui,
                         const Layout *layout, Rect card)
{
    ProcedureButton all[PROCEDURE_BUTTONS];
    uint32_t count = buttons(model, ui, all);
    static const TypeRole roles[] = {TYPE_TITLE, TYPE_BODY_STRONG, TYPE_LABEL};
    for (uint32_t i = 0; i < count; i++) {
        Rect rect = button_rect(layout, card, i);
        Action action = {ACTION_PROCEDURE, (int64_t)i + 1};
        control_choice(draw, rect, i + 1, "", CONTROL_NORMAL, action);
        Rect words = rect;
        rect_take_left(&words, 28);
        const char *title = all[i].title;
        TypeRole role = label_role_for(draw, roles, ARRAY_LENGTH(roles), words.w - 10, title);
        if (label_width(draw, role, title) > words.w - 4) title = short_title(&all[i]);
        label_in(draw, words, ALIGN_LEFT, 2, role, draw->theme->text, title);
    }
    if (count != 1) return;
    Rect rest = button_rect(layout, card, 1);
    rest.w = rect_right(card) - PADDING - rest.x;
    label_in(draw, rest, ALIGN_LEFT, 8, TYPE_BODY, draw->theme->text2,
             "checks, and runs the remaining steps");
}

/* ---- the row of boxes ---- */

typedef struct BoxRow {
    Rect rect;
    uint32_t count, rows, in_row;
    float pitch, gap, height;
} BoxRow;

static BoxRow row_of(Rect rect, uint32_t count)
{
    BoxRow row = {.rect = rect, .count = count, .rows = 1};
    while (row.rows < ROWS_MAX && rect.w * (float)row.rows < PITCH_LEAST * (float)count) row.rows++;
    row.in_row = (count + row.rows - 1) / row.rows;
    row.pitch = rect.w / (float)row.in_row;
    row.gap = row.pitch >= 12 ? 4 : row.pitch >= 6 ? 2 : 1;
    row.height = (rect.h + 2) / (float)row.rows - 2;
    return row;
}

static Rect box_rect(const BoxRow *row, uint32_t index)
{
    float x = row->rect.x + row->pitch * (float)(index % row->in_row);
    float y = row->rect.y + (row->height + 2) * (float)(index / row->in_row);
    return (Rect){x, y, fmaxf(1, row->pitch - row->gap), row->height};
}

static void draw_boxes(const Ui *draw, const ProcedureModel *procedure, const BoxRow *row)
{
    const Theme *theme = draw->theme;
    uint32_t index = 0, now = procedure->now;
    /* What prepares a step that counts belongs to it: a replica takes over before a primary restarts. */
    while (now < procedure->steps.count && !procedure_counts(procedure, now)) now++;
    for (uint32_t i = 0; i < procedure->steps.count; i++) {
        if (!procedure_counts(procedure, i)) continue;
        Rect box = box_rect(row, index++);
        float radius = fminf(4, fminf(box.w, box.h) / 4);
        bool is_now = i == now, is_done = i < procedure->now;
        if (is_now && procedure->ended) {
            draw_rect(draw->list, box, radius, COLOR_NONE, stroke_solid(theme->text, 1.75f));
        } else if (is_now || is_done) {
            draw_rect(draw->list, box, radius, is_now ? theme->invert : theme->text2, STROKE_NONE);
        } else if (row->pitch < 6) {
            draw_rect(draw->list, box, 0, theme->line, STROKE_NONE);
        } else {
            draw_rect(draw->list, box, radius, theme->stage, stroke_solid(theme->line2, 1));
        }
    }
}

/* Below the first box of each shard its name, as far as there is room; that of the one under way always. */
static void draw_shards(const Ui *draw, const Model *model, const UiState *ui, const BoxRow *row)
{
    const ProcedureModel *procedure = &model->procedure;
    ShardPalette palette = shard_palette(model, ui);
    float free_from = row->rect.x, y = rect_bottom(row->rect) + 17;
    uint32_t index = 0;
    uint16_t shard = SHARD_NONE, now = SHARD_NONE;
    if (row->rows > 1 || !procedure_restarts(procedure)) return;
    if (procedure->now < procedure->steps.count) now = procedure->steps.items[procedure->now].shard;
    float now_x = -1, now_wide = 0;
    for (uint32_t turn = 0; turn < 2; turn++, index = 0, shard = SHARD_NONE) {
        for (uint32_t i = 0; i < procedure->steps.count; i++) {
            if (!procedure_counts(procedure, i)) continue;
            const ProcedureStep *step = &procedure->steps.items[i];
            float x = box_rect(row, index++).x;
            if (step->shard == shard || step->shard == SHARD_NONE) continue;
            shard = step->shard;
            if ((shard == now) != (turn == 0)) continue;
            char name[SHARD_NAME_SIZE], words[24];
            shard_name(&palette, shard, name);
            snprintf(words, sizeof(words), "shard %s", name);
            TypeRole role = turn == 0 ? TYPE_BODY_STRONG : TYPE_LABEL;
            float wide = label_width(draw, role, words);
            bool meets_now = turn == 1 && x < now_x + now_wide + LABEL_GAP &&
                             x + wide + LABEL_GAP > now_x && now_wide > 0;
            bool has_room = x >= free_from && x + wide <= rect_right(row->rect) && !meets_now;
            if (turn == 0) { /* it may begin further left */
                x = fminf(x, rect_right(row->rect) - wide);
                now_x = x, now_wide = wide;
            } else if (!has_room) {
                continue;
            } else {
                free_from = x + wide + LABEL_GAP;
            }
            label_draw(draw, (Point){x, y}, ALIGN_LEFT, role,
                       turn == 0 ? draw->theme->text : draw->theme->text3, words);
        }
    }
}

/* ---- all ---- */

static void head_words(const Model *model, Text *out)
{
    const ProcedureModel *procedure = &model->procedure;
    ProcedureCount count = procedure_count(procedure);
    text_append(out, "%u of %u done", count.done, count.all);
    if (procedure->ended || !procedure->is_left_known || procedure->left == 0) return;
    text_append(out, ", %s left", duration_text(procedure->left, DURATION_ESTIMATE).chars);
}

/* The small card has no boxes of the stage above it: it says what is waited for. */
static void draw_small_line(const Ui *draw, const Model *model, Rect line)
{
    Text words = {0};
    if (procedure_waits(model, &words).then_stops) text_append(&words, "; then it stops");
    bool waits = words.size > 0;
    if (!waits) procedure_why(model, &words);
    RichStyle style = {.role = TYPE_BODY,
                       .color = draw->theme->text2,
                       .bold_color = draw->theme->text,
                       .lines_max = 1};
    Text sentence = {0};
    if (words.size > 0)
        text_append(&sentence, waits ? "waiting until %s" : "stopped: %s", text_chars(&words));
    if (sentence.size > 0) rich_draw(draw, line, &style, text_chars(&sentence));
    text_deinit(&words);
    text_deinit(&sentence);
}

void procedure_draw_card(const Ui *draw, const Model *model, const UiState *ui,
                         const Layout *layout, Rect card)
{
    const Theme *theme = draw->theme;
    const ProcedureModel *procedure = &model->procedure;
    bool is_full = layout->full;
    Rect inside = rect_inset(card, is_full ? PADDING : PADDING_SMALL, is_full ? 13 : 4);
    Rect head = rect_take_top(&inside, is_full ? HEAD - 13 : HEAD_SMALL);
    Text words = {0};
    head_words(model, &words);
    label_in(draw, head, ALIGN_LEFT, 0, TYPE_BODY, theme->text3, "Plan");
    label_in(draw, head, ALIGN_RIGHT, 0, is_full ? TYPE_TITLE : TYPE_BODY_STRONG, theme->text,
             text_chars(&words));
    text_deinit(&words);
    Rect boxes = rect_take_top(&inside, is_full ? BOX_HEIGHT : BOX_SMALL);
    BoxRow row = row_of(boxes, procedure_count(procedure).all);
    draw_boxes(draw, procedure, &row);
    if (is_full) draw_shards(draw, model, ui, &row);
    else draw_small_line(draw, model, (Rect){inside.x, inside.y + 3, inside.w, 18});
    draw_buttons(draw, model, ui, layout, card);
}
