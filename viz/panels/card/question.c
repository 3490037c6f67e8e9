/* question.c -- what the card asks: the question, its numbered choices and, later, what came true.
 *
 * All choices can be read whole: they stand in one row when their words fit, else in more rows, and
 * the small card grows for them. Places depend on the number of letters and not on a font, so that
 * the mouse finds them without one. */
#include "viz/panels/card/card.h"

#include "sim/trace/record.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>
#include <string.h>

#define PADDING          24.0f
#define PADDING_SMALL    16.0f
#define LETTER_WIDTH     7.0f  /* of a choice, on average */
#define NUMBER_WIDTH     30.0f /* before its words */
#define VERDICT_WIDTH    26.0f /* behind them */
#define HANDS_WIDTH      34.0f
#define SMALL_WORDS      42.0f /* two lines of the question */
#define SMALL_ROW        28.0f
#define SMALL_ROW_SINGLE 38.0f

/* --- what is asked --- */

static uint32_t read_choices(TraceText text, CardQuestion *question)
{
    for (uint32_t i = 0; i < text.size && question->count < CHOICES_MAX; question->count++) {
        uint32_t end = i;
        while (end < text.size && text.chars[end] != '\n') end++;
        snprintf(question->choices[question->count], CHOICE_SIZE, "%.*s", (int)(end - i),
                 text.chars + i);
        i = end + 1;
    }
    return question->count;
}

bool card_question(const Model *model, const UiState *ui, CardQuestion *question)
{
    TraceRecord record;
    uint64_t now = model->state.seq;
    const IndexQuestion *found = ui->index ? run_index_question(ui->index, now) : NULL;
    memset(question, 0, sizeof(*question));
    if (!found || found->seq > trace_count(model->trace)) return false;
    trace_get(model->trace, found->seq, &record);
    if (record.type != TRACE_PREDICT) return false;
    TraceText text = record.u.PREDICT.question;
    snprintf(question->words, sizeof(question->words), "%.*s", (int)text.size, text.chars);
    question->is_open = ui->question_open;
    question->is_told = !ui->question_open && found->told && found->told <= now;
    question->since = question->is_told ? found->told : found->seq;
    question->answer = found->answer;
    if (ui->at_end && !ui->question_open && !found->is_held) question->is_told = true;
    return read_choices(record.u.PREDICT.choices, question) > 0;
}

/* --- where the choices stand --- */

static Rect question_rect(const Layout *layout)
{
    Rect rect = layout->card;
    if (!layout->full) return rect_inset(rect, PADDING_SMALL, 0);
    float left = rect.x + rect.w * QUESTION_FROM + PADDING;
    return (Rect){left, rect.y, rect_right(rect) - PADDING - left, rect.h};
}

/* The fewest rows in which the words of every choice fit. */
static uint32_t choice_rows(const CardQuestion *question, const UiState *ui, float width)
{
    float around = NUMBER_WIDTH + VERDICT_WIDTH + (ui->hands ? HANDS_WIDTH : 0);
    size_t longest = 0;
    for (uint32_t i = 0; i < question->count; i++) {
        size_t size = strlen(question->choices[i]);
        if (size > longest) longest = size;
    }
    for (uint32_t rows = 1; rows < question->count; rows++) {
        uint32_t columns = (question->count + rows - 1) / rows;
        if ((float)longest * LETTER_WIDTH + around <= width / (float)columns - 8) return rows;
    }
    return question->count;
}

/* Height of one choice, and the gap between two rows. */
static float row_height(const Layout *layout, uint32_t rows, float *gap)
{
    *gap = rows == 1 ? 10 : rows <= 3 ? 4 : 2;
    if (!layout->full) return rows == 1 ? SMALL_ROW_SINGLE : SMALL_ROW;
    return rows == 1 ? 36 : rows == 2 ? 30 : rows == 3 ? 25 : rows == 4 ? 20 : 16;
}

float scene_card_more(const Model *model, const UiState *ui)
{
    UiState plain = *ui;
    CardQuestion question;
    plain.card_more = 0;
    Layout layout = scene_layout(&plain, SCENE_LANES);
    if (layout.full || !card_question(model, ui, &question)) return 0;
    if (!question.is_open && model->state.say_seq >= question.since) return 0;
    uint32_t rows = choice_rows(&question, ui, question_rect(&layout).w);
    float gap, height = row_height(&layout, rows, &gap);
    float wanted = SMALL_WORDS + 16 + (float)rows * (height + gap);
    return rows > 1 && wanted > layout.card.h ? wanted - layout.card.h : 0;
}

static Rect choice_rect(const CardQuestion *question, const UiState *ui, const Layout *layout,
                        uint32_t index)
{
    Rect area = question_rect(layout);
    float gap;
    uint32_t rows = choice_rows(question, ui, area.w);
    uint32_t columns = (question->count + rows - 1) / rows;
    float height = row_height(layout, rows, &gap);
    float bottom = rect_bottom(area) - (layout->full && rows == 1 ? 19 : 8);
    float top = bottom - (float)rows * height - (float)(rows - 1) * gap;
    Rect row = {area.x, top + (float)(index / columns) * (height + gap), area.w, height};
    return rect_column(row, index % columns, columns, 8);
}

int scene_choice_at(const Model *model, const UiState *ui, const Layout *layout, Point at)
{
    CardQuestion question;
    if (!ui->question_open || !card_question(model, ui, &question)) return 0;
    for (uint32_t i = 0; i < question.count; i++) {
        if (rect_contains(choice_rect(&question, ui, layout, i), at)) return (int)i + 1;
    }
    return 0;
}

/* --- drawing --- */

/* The verdict on a choice: its sign at the button's right, so that it is not told by colour. */
static void draw_verdict(const Ui *draw, Rect rect, bool right, bool chosen)
{
    const Theme *theme = draw->theme;
    Color ink = chosen ? theme->ink : right ? theme->text : theme->danger_text;
    Point at = {rect_right(rect) - 14, rect.y + rect.h / 2};
    icon_draw(draw->list, right ? ICON_CHECK : ICON_CROSS, at, 11, ink);
}

/* How many hands went up for it; a line under the number that is being typed. */
static void draw_hands(const Ui *draw, Rect rect, const UiState *ui, uint32_t index, Color ink)
{
    char count[8];
    if (!ui->hands) return;
    bool typing = ui->hands_at == (int)index + 1;
    snprintf(count, sizeof(count), typing && ui->hands[index] == 0 ? "_" : "%u", ui->hands[index]);
    Rect place = {rect_right(rect) - VERDICT_WIDTH - HANDS_WIDTH, rect.y, HANDS_WIDTH, rect.h};
    if (typing)
        draw_line(draw->list, (Point){place.x + 6, rect_bottom(rect) - 4},
                  (Point){rect_right(place), rect_bottom(rect) - 4}, stroke_solid(ink, 2));
    label_in(draw, place, ALIGN_RIGHT, 2, TYPE_TABLE, ink, count);
}

static void draw_choice(const Ui *draw, Rect rect, const CardQuestion *question, const UiState *ui,
                        uint32_t index)
{
    const Theme *theme = draw->theme;
    int number = (int)index + 1;
    bool chosen = !question->is_open && ui->prediction == number;
    bool told = question->is_told && !ui->question_void, right = question->answer == number;
    ControlState state = chosen                                 ? CONTROL_CHOSEN
                         : question->is_open || (told && right) ? CONTROL_NORMAL
                                                                : CONTROL_DISABLED;
    Action action = question->is_open ? (Action){ACTION_CHOICE, number} : ACTION_NONE;
    Color ink = chosen ? theme->ink : state == CONTROL_DISABLED ? theme->text3 : theme->text;
    float behind = (told && (right || chosen) ? VERDICT_WIDTH : 6) +
                   (ui->hands ? HANDS_WIDTH + VERDICT_WIDTH : 0);
    Rect words = {rect.x + NUMBER_WIDTH, rect.y, rect.w - NUMBER_WIDTH - behind, rect.h};
    const char *title = question->choices[index];
    control_choice(draw, rect, index + 1, "", state, action);
    if (label_width(draw, TYPE_TITLE, title) <= words.w) {
        label_in(draw, words, ALIGN_LEFT, 0, TYPE_TITLE, ink, title);
    } else {
        RichStyle style = {.role = TYPE_LABEL, .color = ink, .bold_color = ink, .lines_max = 2};
        float height = rich_height(draw, words.w, &style, title);
        words.y += (rect.h - height) / 2;
        rich_draw(draw, words, &style, title);
    }
    draw_hands(draw, rect, ui, index, ink);
    if (told && (right || chosen)) draw_verdict(draw, rect, right, chosen);
}

static const char *question_label(const CardQuestion *question, const UiState *ui)
{
    if (ui->hands_at > 0) return "Show of hands: type the count for each choice, then Enter";
    if (question->is_open && ui->is_export) return "Predict";
    if (question->is_open) return "Predict: press a number or click. A: show of hands, Space: skip";
    if (ui->question_void) return "Not graded: you changed the run";
    if (!question->is_told)
        return ui->prediction ? "Prediction recorded" : "The answer comes later";
    if (question->answer == 0) return "None of these happened";
    if (!ui->prediction) return "The answer";
    return ui->prediction == question->answer ? "Correct" : "Incorrect";
}

/* The small card has no line for the label: it begins the question, once there is something to
 * tell. */
static void draw_small_words(const Ui *draw, const CardQuestion *question, const UiState *ui,
                             Rect area, float top)
{
    const Theme *theme = draw->theme;
    char words[sizeof(question->words) + 80];
    bool tells = question->is_told || ui->question_void || ui->hands_at > 0;
    RichStyle style = {.role = TYPE_QUESTION, .color = theme->text, .bold_color = theme->text};
    snprintf(words, sizeof(words), "%s%s%s", tells ? question_label(question, ui) : "",
             tells ? ". " : "", question->words);
    float line = type_style(TYPE_QUESTION, draw->projector).line;
    bool long_words = rich_height(draw, area.w, &style, words) > line + 1;
    if (long_words) style.role = TYPE_BODY;
    float room = top - area.y - 5, body = type_style(TYPE_BODY, draw->projector).line;
    style.lines_max = room >= 3 * body ? (uint32_t)(room / body) : 2;
    rich_draw(draw, (Rect){area.x, area.y + (long_words ? 5 : 13), area.w, 40}, &style, words);
}

static void draw_full_words(const Ui *draw, const CardQuestion *question, const UiState *ui,
                            Rect area, float top)
{
    const Theme *theme = draw->theme;
    RichStyle style = {.role = TYPE_QUESTION, .color = theme->text, .bold_color = theme->text};
    float high = rich_height(draw, area.w, &style, question->words);
    float y = area.y + (top - area.y - 42 > high ? 32 : 20), room = top - y - 6;
    if (high > room) style.role = TYPE_BODY;
    if (rich_height(draw, area.w, &style, question->words) > room) style.role = TYPE_LABEL;
    style.lines_max = (uint32_t)(room / type_style(style.role, draw->projector).line + 0.3f);
    label_draw(draw, (Point){area.x, y}, ALIGN_LEFT, TYPE_LABEL, theme->text3,
               question_label(question, ui));
    rich_draw(draw, (Rect){area.x, y + 4, area.w, room}, &style, question->words);
}

void question_draw(const Ui *draw, const CardQuestion *question, const UiState *ui,
                   const Layout *layout)
{
    Rect area = question_rect(layout);
    float top = choice_rect(question, ui, layout, 0).y;
    if (layout->full) draw_full_words(draw, question, ui, area, top);
    else draw_small_words(draw, question, ui, area, top);
    for (uint32_t i = 0; i < question->count; i++)
        draw_choice(draw, choice_rect(question, ui, layout, i), question, ui, i);
}
