/* question.c -- draws a lesson's multiple-choice question: its context, choices, votes of a class, and result. */
#include "viz/screens/lesson/parts.h"

#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CHOICE_HEIGHT 56.0f
#define CHOICE_GAP    12.0f
#define CHOICE_INDENT 56.0f /* px from the left edge of an answer's button to its text */
#define CHOICES_WIDTH 1060.0f
#define CHOICES_TOP   646.0f /* y of the top of the last row of answer buttons */

/* --- reading --- */

static uint32_t split_lines(TraceText text, TraceText lines[CHOICES_MAX])
{
    uint32_t count = 0;
    while (count < CHOICES_MAX && text.size > 0) {
        const char *end = memchr(text.chars, '\n', text.size);
        uint32_t size = end ? (uint32_t)(end - text.chars) : text.size, used = size + (end != NULL);
        lines[count++] = (TraceText){text.chars, size};
        text = (TraceText){text.chars + used, text.size - used};
    }
    return count;
}

LessonQuestion lesson_question(const RunIndex *index, uint64_t seq)
{
    const RecordLists *lists = &index->records;
    TraceRecord record;
    trace_get(lists->trace, seq, &record);
    LessonQuestion question = {.text = record.u.PREDICT.question};
    question.count = split_lines(record.u.PREDICT.choices, question.choices);
    Records reasons = records_between(lists, TRACE_REASONS, seq, UINT64_MAX);
    if (records_take_first(&reasons, &record) && record.u.REASONS.question == seq)
        split_lines(record.u.REASONS.reasons, question.reasons);
    Records outcomes = records_between(lists, TRACE_OUTCOME, seq, UINT64_MAX);
    while (records_take_first(&outcomes, &record)) {
        const TraceOUTCOME *outcome = &record.u.OUTCOME;
        if (outcome->question == seq && outcome->known && outcome->answer <= question.count)
            question.answer = outcome->answer;
    }
    return question;
}

Prediction lesson_prediction(const LessonScreen *screen, uint64_t question)
{
    for (uint32_t i = 0; i < screen->predictions.count; i++) {
        if (screen->predictions.items[i].question == question) return screen->predictions.items[i];
    }
    return (Prediction){.question = question};
}

Prediction *lesson_edit_prediction(LessonScreen *screen, uint64_t question)
{
    for (uint32_t i = 0; i < screen->predictions.count; i++) {
        if (screen->predictions.items[i].question == question) return &screen->predictions.items[i];
    }
    array_push(NULL, &screen->predictions, (Prediction){.question = question});
    return &screen->predictions.items[screen->predictions.count - 1];
}

/* --- choices --- */

typedef struct Card {
    LessonScreen *screen;
    LessonQuestion question;
    Prediction prediction;
    bool is_open, has_verdict;
} Card;

static Prose choice_prose(const Card *card, float width)
{
    return (Prose){24, 30, width, FONT_SANS_MEDIUM, card->screen->surface.page.colors.text};
}

/* Returns the width that a choice needs to fit on one line. */
static float choice_width(const Card *card, uint32_t index)
{
    return ceilf(prose_width(&card->screen->surface,
                             choice_prose(card, CHOICES_WIDTH - CHOICE_INDENT - 20),
                             card->question.choices[index])) +
           CHOICE_INDENT + 20;
}

/* Places the choices in rows from the left, and widens them to fill each row. Returns the top of the first row. */
static float place_choices(const Card *card, float row, Rect rects[CHOICES_MAX])
{
    uint32_t count = card->question.count;
    float y = 0;
    for (uint32_t first = 0, end; first < count; first = end) {
        float used = -CHOICE_GAP, x = MARGIN;
        for (end = first; end < count; end++) {
            rects[end].w = choice_width(card, end);
            if (end > first && used + CHOICE_GAP + rects[end].w > row) break;
            used += CHOICE_GAP + rects[end].w;
        }
        Prose prose = choice_prose(card, CHOICES_WIDTH - CHOICE_INDENT - 20);
        uint32_t lines = prose_lines(&card->screen->surface, prose, card->question.choices[first]);
        float height = CHOICE_HEIGHT + prose.line * fmaxf((float)lines - 1, 0);
        for (uint32_t i = first; i < end; i++) {
            float width = floorf(rects[i].w + (row - used) / (float)(end - first));
            rects[i] = (Rect){x, y, width, height};
            x += width + CHOICE_GAP;
        }
        y += height + CHOICE_GAP;
    }
    float top = CHOICES_TOP + CHOICE_HEIGHT + CHOICE_GAP - y;
    for (uint32_t i = 0; i < count; i++) rects[i].y += top;
    return top;
}

/* Draws a short label across the lower edge of an answer's button. */
static void draw_note(Diagram *page, Rect choice, Color color, const char *text)
{
    TextStyle style = {.size = 18, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .color = color};
    Point at = {rect_right(choice) - 18, rect_bottom(choice) + 2};
    float width = diagram_text_width(page, style, text);
    draw_rect(&page->list, (Rect){at.x - width - 8, at.y - 11, width + 16, 22}, 6,
              page->colors.stage, STROKE_NONE);
    diagram_text(page, at, style, text);
}

static void draw_hands(const Card *card, uint32_t index, Rect rect)
{
    Diagram *page = &card->screen->surface.page;
    uint32_t hands = card->prediction.hands[index], most = 1;
    char text[32];
    for (uint32_t i = 0; i < card->question.count; i++) {
        if (card->prediction.hands[i] > most) most = card->prediction.hands[i];
    }
    draw_rect(&page->list,
              (Rect){rect.x + 10, rect.y + 4, (rect.w - 20) * (float)hands / (float)most, 5}, 2,
              page->colors.text3, STROKE_NONE);
    if (card->screen->hands_at == index + 1) snprintf(text, sizeof(text), "hands: %u_", hands);
    else snprintf(text, sizeof(text), "%u hand%s", hands, hands == 1 ? "" : "s");
    draw_note(page, rect, page->colors.text, text);
}

static ContentMark mark_of(const Card *card, uint32_t index)
{
    int number = (int)index + 1;
    if (card->has_verdict && card->question.answer == number) return CONTENT_RIGHT;
    if (card->prediction.choice != number) return CONTENT_UNMARKED;
    return card->has_verdict ? CONTENT_WRONG : CONTENT_CHOSEN;
}

static void draw_choice(const Card *card, uint32_t index, Rect rect)
{
    LessonScreen *screen = card->screen;
    Diagram *page = &screen->surface.page;
    const Theme *colors = &page->colors;
    int number = (int)index + 1;
    bool is_chosen = card->prediction.choice == number;
    bool is_right = mark_of(card, index) == CONTENT_RIGHT;
    bool is_wrong = mark_of(card, index) == CONTENT_WRONG;
    bool is_marked = is_chosen || screen->hands_at == index + 1;
    Color fill = is_right ? colors->text : card->is_open ? colors->raised : colors->stage;
    Color edge = is_wrong                ? colors->danger_text
                 : is_marked || is_right ? colors->text
                                         : colors->ghost;
    Point symbol = {rect.x + 30, rect.y + CHOICE_HEIGHT / 2};
    char digit[] = {(char)('0' + number), '\0'};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, digit)->state = is_right;
    draw_rect(&page->list, rect, 12, fill, stroke_solid(edge, is_marked ? 3 : 2));
    if (is_right) symbol_tick(page, symbol, 9, colors->ink, 3);
    else if (is_wrong) symbol_cross(page, symbol, 8, colors->danger_text, 3);
    else keycap_draw(&screen->surface, symbol, digit, fill);

    Prose prose = choice_prose(card, rect.w - CHOICE_INDENT - 12);
    prose.color = is_right                     ? colors->ink
                  : card->is_open || is_chosen ? colors->text
                                               : colors->text2;
    prose_draw(&screen->surface, prose, (Point){rect.x + CHOICE_INDENT, symbol.y - prose.line / 2},
               card->question.choices[index]);
    if (card->prediction.has_hands) draw_hands(card, index, rect);
    else if (is_chosen)
        draw_note(page, rect, is_wrong ? colors->danger_text : colors->text, "your answer");
    if (card->is_open) hit_add(&screen->surface.hits, rect, LESSON_CHOOSE, number);
}

/* --- text --- */

static void write_verdict(const Card *card, Text *text)
{
    int choice = card->prediction.choice, answer = card->question.answer;
    if (choice > (int)card->question.count) choice = CHOICE_SKIPPED;
    if (answer == 0) text_append(text, "**None of these happened in this run.**");
    else if (choice > 0) text_append(text, choice == answer ? "**Correct.** " : "**Not quite.** ");
    if (answer == 0) return;
    TraceText reason = card->question.reasons[(choice > 0 ? choice : answer) - 1];
    if (reason.size > 0) text_append_bytes(text, reason.chars, reason.size);
    else if (choice != answer) text_append(text, "The answer is number %d.", answer);
}

/* Returns the previous beat's sentence as context for a question; empty if the script has changed the setup since. */
static TraceText premise_of(const LessonScreen *screen)
{
    TraceRecord record;
    const Beat *before = screen->beat > 0 ? &screen->beats.items[screen->beat - 1] : NULL;
    if (!before || before->kind != BEAT_SENTENCE) return (TraceText){"", 0};
    const RecordLists *records = &screen->source.index->records;
    if (records_between(records, TRACE_STEP, before->begin.seq, before[1].question).count > 0 &&
        records_between(records, TRACE_BACKSTAGE, before->begin.seq, before[1].question).count > 0)
        return (TraceText){"", 0};
    trace_get(screen->source.model->trace, before->begin.seq, &record);
    return record.u.SAY.text;
}

/* Draws a question or its result (`text`), ending at y = `bottom`, and its context (`above`) in smaller type over it.
 * The context is omitted above a result of several lines. Returns the y of the top. */
static float draw_texts(const Card *card, TraceText above, TraceText text, float bottom)
{
    LessonScreen *screen = card->screen;
    const Theme *colors = &screen->surface.page.colors;
    Prose main = {30, 44, CONTENT_WIDTH, card->has_verdict ? FONT_SANS_MEDIUM : FONT_SANS_SEMIBOLD,
                  colors->text};
    Prose small = {TEXT_SIZE_LABEL, 32, CONTENT_WIDTH, FONT_SANS_MEDIUM, colors->text2};
    main = prose_enlarged(&screen->surface, main);
    uint32_t lines = prose_lines(&screen->surface, main, text);
    float main_top = bottom - (float)lines * main.line, top = main_top;
    if (!card->has_verdict || lines <= 1) {
        if (prose_lines(&screen->surface, small, above) > 1) small.size = TEXT_SIZE_SMALL;
        top -= (float)prose_lines(&screen->surface, small, above) * small.line + 2;
        prose_draw(&screen->surface, small, (Point){MARGIN, top}, above);
    }
    prose_draw(&screen->surface, main, (Point){MARGIN, main_top}, text);
    return top;
}

static Card card_of(LessonScreen *screen, const Beat *beat, bool has_motion_ended)
{
    Card card = {.screen = screen,
                 .question = lesson_question(screen->source.index, beat->question),
                 .prediction = lesson_prediction(screen, beat->question),
                 .is_open = lesson_screen_shot(screen).is_open};
    card.has_verdict =
        !card.is_open && beat->outcome > 0 && (has_motion_ended || beat->kind == BEAT_VERDICT);
    return card;
}

/* Appends the text that replaces an answered question: whether the answer was right or, if that is not known yet and
 * the animation has ended, "Let's find out." */
static void write_response(const Card *card, bool has_motion_ended, Text *text)
{
    if (card->has_verdict) write_verdict(card, text);
    else if (!card->is_open && has_motion_ended) text_append(text, "Let's find out.");
}

void prediction_content(LessonScreen *screen, const Beat *beat, bool has_motion_ended,
                        Content *content)
{
    Card card = card_of(screen, beat, has_motion_ended);
    Text response = {0};
    write_response(&card, has_motion_ended, &response);
    /* Add the context line. In a beat that reveals an earlier question's answer, it is that question, as a note. */
    content_add(content, beat->kind == BEAT_VERDICT ? CONTENT_NOTE : CONTENT_PREMISE,
                response.size > 0 ? card.question.text : premise_of(screen));
    if (response.size > 0) content_add(content, CONTENT_SENTENCE, trace_text(response.chars));
    else content_add(content, CONTENT_QUESTION, card.question.text);
    text_deinit(&response);
    for (uint32_t i = 0; i < card.question.count; i++) {
        ContentItem *item = content_add(content, CONTENT_CHOICE, card.question.choices[i]);
        item->action = card.is_open ? LESSON_CHOOSE : 0;
        item->argument = item->number = i + 1;
        item->mark = mark_of(&card, i);
    }
    if (card.is_open) content_add_button(content, SKIP_LABEL, LESSON_SKIP, 0);
    content_add_navigation(screen, content, "Next", !card.is_open && has_motion_ended);
}

/* Returns the width of a row of answer buttons. It is larger, at the expense of the Next button, if they need it. */
static float row_width(const Card *card)
{
    float used = -CHOICE_GAP, usual = CHOICES_WIDTH - BUTTON_HEIGHT - CHOICE_GAP;
    for (uint32_t i = 0; i < card->question.count; i++) used += CHOICE_GAP + choice_width(card, i);
    return used > usual ? CHOICES_WIDTH : usual;
}

float prediction_draw(LessonScreen *screen, const Beat *beat, bool has_motion_ended)
{
    Card card = card_of(screen, beat, has_motion_ended);
    Rect rects[CHOICES_MAX] = {{0}};
    float row = row_width(&card), bottom = place_choices(&card, row, rects) - 8;
    Text text = {0};
    write_response(&card, has_motion_ended, &text);
    TraceText above = text.size > 0 ? card.question.text : premise_of(screen);
    TraceText main = text.size > 0 ? (TraceText){text.chars, text.size} : card.question.text;
    float top = draw_texts(&card, above, main, bottom);
    text_deinit(&text);

    for (uint32_t i = 0; i < card.question.count; i++) draw_choice(&card, i, rects[i]);
    Rect buttons = {MARGIN + row + CHOICE_GAP, CHOICES_TOP + 2, CONTENT_WIDTH - row - CHOICE_GAP,
                    BUTTON_HEIGHT};
    Rect back = rect_take_left(&buttons, BUTTON_HEIGHT);
    rect_take_left(&buttons, CHOICE_GAP);
    if (lesson_screen_has_back(screen))
        button_draw(&screen->surface, back, BUTTON_OUTLINED, "", LESSON_BACK);
    button_draw(&screen->surface, buttons,
                !card.is_open && has_motion_ended ? BUTTON_FILLED : BUTTON_OUTLINED,
                row < CHOICES_WIDTH ? "Next" : "", LESSON_NEXT);
    return top;
}
