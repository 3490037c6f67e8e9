/* turn_card.c -- draws a learner's task in a panel beside the figure: a challenge's moves or an exercise's
 * questions. */
#include "viz/screens/lesson/parts.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CARD           ((Rect){800, 72, 440, 500})
#define PADDING        18.0f
#define HEADING_HEIGHT 44.0f
#define FOOTER_HEIGHT  46.0f
#define OPTION_HEIGHT  60.0f /* the greatest height of the button of a move or answer */
#define OPTION_GAP     6.0f
#define ONE_COLUMN_MAX 8u

/* Draws the task's panel and its heading, sets *footer, and returns the area between heading and footer. */
static Rect begin_card(LessonScreen *screen, const char *heading, Rect *footer)
{
    Diagram *page = &screen->surface.page;
    Rect room = rect_inset(CARD, PADDING, PADDING - 4);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "card");
    draw_rect(&page->list, CARD, 16, page->colors.panel, stroke_solid(page->colors.line, 1.5f));
    diagram_text(page, (Point){room.x, rect_center(rect_take_top(&room, HEADING_HEIGHT)).y - 2},
                 (TextStyle){.size = 24, .weight = WEIGHT_BOLD, .on = page->colors.panel}, heading);
    *footer = rect_take_bottom(&room, FOOTER_HEIGHT);
    rect_take_bottom(&room, 10);
    return room;
}

/* Draws a paragraph at the top of *room, in smaller type if it would not fit. */
static void add_paragraph(LessonScreen *screen, Rect *room, Color color, TraceText text)
{
    Prose prose = {22, 30, room->w, FONT_SANS_MEDIUM, color};
    if (text.size == 0) return;
    if ((float)prose_lines(&screen->surface, prose, text) * prose.line > room->h)
        prose = (Prose){TEXT_SIZE_SMALL, 25, prose.width, prose.face, color};
    prose_draw(&screen->surface, prose, (Point){room->x, room->y}, text);
    rect_take_top(
        room, fminf((float)prose_lines(&screen->surface, prose, text) * prose.line + 14, room->h));
}

static void add_buttons(LessonScreen *screen, Rect footer, const char *left, int64_t left_argument,
                        const char *right, int64_t right_argument)
{
    if (left)
        turn_button(screen, rect_column(footer, 0, 2, 10), BUTTON_OUTLINED, left, left_argument);
    if (right)
        turn_button(screen, rect_column(footer, 1, 2, 10), BUTTON_FILLED, right, right_argument);
}

/* Returns the rectangle of button `index` of `count`, which fill `room` in one or two columns. */
static Rect option_rect(uint32_t count, Rect room, uint32_t index)
{
    uint32_t columns = count > ONE_COLUMN_MAX ? 2 : 1;
    uint32_t rows = (count + columns - 1) / columns;
    float step = floorf(fminf((room.h + OPTION_GAP) / (float)rows, OPTION_HEIGHT + OPTION_GAP));
    Rect rect = rect_column(room, index / rows, columns, OPTION_GAP);
    return (Rect){rect.x, room.y + step * (float)(index % rows), rect.w, step - OPTION_GAP};
}

/* --- a challenge --- */

/* Draws a move of a challenge. A move that has been picked shows its position among the picked moves. */
void move_draw(LessonScreen *screen, Rect rect, uint32_t index)
{
    Diagram *page = &screen->surface.page;
    const TurnScreen *turn = &screen->turn;
    const char *picked = strchr(turn->moves, 'a' + (int)index);
    TraceText label = turn->turn.choices.items[index].label;
    bool is_played = turn_is_playing(screen) && trace_text_equal(turn_caption(screen), label);
    Point badge = {rect.x + 21, rect_center(rect).y};
    Prose prose = {TEXT_SIZE_SMALL, 23, rect.w - 46, FONT_SANS_MEDIUM, page->colors.text};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "move");
    draw_rect(&page->list, rect, 10, page->colors.raised,
              stroke_solid(picked ? page->colors.text : page->colors.ghost, is_played ? 5 : 2));
    draw_disc(&page->list, badge, picked ? 14 : 10, picked ? page->colors.text : COLOR_NONE,
              picked ? STROKE_NONE : stroke_solid(page->colors.text3, 2));
    if (picked)
        diagram_text(page, badge,
                     (TextStyle){.size = TEXT_SIZE_SMALL,
                                 .weight = WEIGHT_BOLD,
                                 .align = ALIGN_CENTER,
                                 .color = page->colors.ink,
                                 .on = page->colors.text},
                     count_text((uint64_t)(picked - turn->moves) + 1).chars);
    float height = (float)prose_lines(&screen->surface, prose, label) * prose.line;
    prose_draw(&screen->surface, prose, (Point){rect.x + 42, badge.y - height / 2}, label);
    if (turn->verdict == 0)
        hit_add(&screen->surface.hits, rect, LESSON_TURN, TURN_ARGUMENT(TURN_PICK, index));
}

static void draw_moves(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    uint32_t count = turn->turn.choices.count;
    char heading[OBJECT_TEXT_SIZE];
    Rect footer;
    if (turn->is_working) snprintf(heading, sizeof(heading), TURN_WORKING_TEXT);
    else if (turn->is_solution) snprintf(heading, sizeof(heading), "A solution");
    else if (turn->verdict > 0) snprintf(heading, sizeof(heading), "Try %u", turn->tries);
    else snprintf(heading, sizeof(heading), "%s", moves_instruction(&turn->turn).chars);
    Rect room = begin_card(screen, heading, &footer);
    for (uint32_t i = 0; i < count; i++) move_draw(screen, option_rect(count, room, i), i);
    if (turn->verdict > 0 || turn->is_working) return;
    add_buttons(screen, footer, TURN_SOLVE_LABEL, TURN_SOLVE, NULL, 0);
    turn_button(screen, rect_column(footer, 1, 2, 10),
                turn->moves[0] ? BUTTON_FILLED : BUTTON_DISABLED, TURN_RUN_LABEL, TURN_SUBMIT);
}

/* Lists the moves that the learner has picked in a challenge at the bottom of `room`, if they fit. */
static void recall_moves(LessonScreen *screen, Rect room)
{
    const TurnScreen *turn = &screen->turn;
    Prose prose = {TEXT_SIZE_SMALL, 26, room.w, FONT_SANS_MEDIUM,
                   screen->surface.page.colors.text2};
    Text text = {0};
    for (uint32_t i = 0; turn->moves[i]; i++) {
        uint32_t index = turn_find_choice(&turn->turn, (TraceText){&turn->moves[i], 1});
        TraceText label =
            index == UINT32_MAX ? trace_text("") : turn->turn.choices.items[index].label;
        text_append(&text, "%s%u. %.*s", i > 0 ? "\n" : "", i + 1, (int)label.size, label.chars);
    }
    float height =
        (float)prose_lines(&screen->surface, prose, trace_text(text_chars(&text))) * prose.line;
    if (height <= room.h)
        prose_draw(&screen->surface, prose, (Point){room.x, rect_bottom(room) - height},
                   trace_text(text_chars(&text)));
    text_deinit(&text);
}

static void draw_forecasts(LessonScreen *screen)
{
    const Turn *turn = &screen->turn.turn;
    Rect footer, room = begin_card(screen, "Your forecast", &footer);
    add_paragraph(screen, &room, screen->surface.page.colors.text, turn->question);
    Rect options = rect_take_top(&room, fminf(room.h, 50 * (float)turn->forecast_count));
    for (uint32_t i = 0; i < turn->forecast_count; i++)
        forecast_draw(screen, option_rect(turn->forecast_count, options, i), i);
    recall_moves(screen, room);
    add_buttons(screen, footer, TURN_CHANGE_LABEL, TURN_RETRY, NULL, 0);
}

void challenge_card_draw(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    const Theme *colors = &screen->surface.page.colors;
    TryVerdict verdict = {trace_text(text_chars(&turn->message)), false};
    char heading[64] = "A solution";
    Rect footer;
    if (turn->message.size == 0 && !turn_verdict(screen, &verdict)) {
        if (turn->needs_forecast) draw_forecasts(screen);
        else draw_moves(screen);
        return;
    }
    if (!turn->is_solution)
        snprintf(heading, sizeof(heading), "Try %u: %s", turn->tries,
                 !verdict.has_won     ? "not yet"
                 : turn->is_forfeited ? "works, but no point"
                                      : "goal reached");
    Rect room = begin_card(screen, heading, &footer);
    if (verdict.has_won)
        symbol_success(&screen->surface.page, (Point){rect_right(room) - 15, room.y - 24}, 15);
    add_paragraph(screen, &room, colors->text, verdict.text);
    if (!verdict.has_won && turn->turn.hint.size > 0) {
        Text hint = {0};
        text_append(&hint, "Hint: %.*s", (int)turn->turn.hint.size, turn->turn.hint.chars);
        add_paragraph(screen, &room, colors->text2, trace_text(hint.chars));
        text_deinit(&hint);
    }
    recall_moves(screen, room);
    add_buttons(screen, footer, verdict.has_won ? "Watch again" : TURN_SOLVE_LABEL,
                verdict.has_won ? TURN_REPLAY : TURN_SOLVE, TURN_RETRY_LABEL, TURN_RETRY);
}

/* --- the cases of an exercise --- */

static bool is_correct(const TurnScreen *turn, uint32_t card)
{
    return turn->answers[card] - 1u ==
           turn_find_choice(&turn->turn, turn->turn.cards.items[card].answer);
}

/* Draws a symbol (right, wrong or unanswered) for each question of the exercise, at the right of the heading. */
static void draw_marks(LessonScreen *screen, Rect room)
{
    Diagram *page = &screen->surface.page;
    const TurnScreen *turn = &screen->turn;
    uint32_t count = turn->turn.cards.count;
    float step = fminf(28, 240 / (float)count), radius = step * 0.4f;
    for (uint32_t i = 0; i < count; i++) {
        Point at = {rect_right(room) - step * ((float)(count - i) - 0.5f), room.y - 24};
        Color color = i == turn->card ? page->colors.text : page->colors.text3;
        if (turn->answers[i] == 0)
            draw_disc(&page->list, at, radius - 2, COLOR_NONE, stroke_solid(color, 2));
        else if (is_correct(turn, i)) symbol_success(page, at, radius);
        else symbol_cross(page, at, radius * 0.6f, page->colors.danger_text, 3);
        hit_add(&screen->surface.hits, (Rect){at.x - step / 2, at.y - 18, step, 36}, LESSON_TURN,
                TURN_ARGUMENT(TURN_GO_TO_CARD, i));
    }
}

void exercise_card_result(LessonScreen *screen, Text *out)
{
    const TurnScreen *turn = &screen->turn;
    const TurnCard *card = &turn->turn.cards.items[turn->card];
    uint32_t right = turn_find_choice(&turn->turn, card->answer);
    TryVerdict verdict = {card->reason, false};
    if (turn->answers[turn->card] == 0 || right == UINT32_MAX) return;
    TraceText label = turn->turn.choices.items[right].label;
    text_append(out, "**%s** %.*s%s\n",
                screen->surface.is_export      ? "Answer:"
                : is_correct(turn, turn->card) ? "Correct:"
                                               : "Not quite. The answer is:",
                (int)label.size, label.chars,
                label.size > 0 && label.chars[label.size - 1] == '.' ? "" : ".");
    if (turn->message.size > 0) verdict.text = trace_text(turn->message.chars);
    else turn_verdict(screen, &verdict);
    text_append_bytes(out, verdict.text.chars, verdict.text.size);
}

void exercise_card_draw(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    const Theme *colors = &screen->surface.page.colors;
    uint32_t count = turn->turn.cards.count;
    char heading[32];
    Text result = {0};
    Rect footer;
    snprintf(heading, sizeof(heading), "%u of %u", turn->card + 1, count);
    Rect room = begin_card(screen, heading, &footer);
    draw_marks(screen, room);
    exercise_card_result(screen, &result);
    add_paragraph(screen, &room, result.size > 0 ? colors->text2 : colors->text,
                  turn->turn.cards.items[turn->card].text);
    if (result.size > 0) {
        add_paragraph(screen, &room, colors->text, trace_text(result.chars));
        const char *play = turn->is_working ? TURN_WORKING_TEXT : TURN_PLAY_LABEL;
        add_buttons(screen, footer, turn->turn.can_play ? play : NULL, TURN_REPLAY, NULL, 0);
    }
    room.h = rect_bottom(footer) - room.y;
    for (uint32_t i = 0; i < turn->turn.choices.count && result.size == 0; i++) {
        Rect rect = option_rect(turn->turn.choices.count, room, i);
        option_draw(&screen->surface, rect, turn->turn.choices.items[i].label, 22, false);
        hit_add(&screen->surface.hits, rect, LESSON_TURN, TURN_ARGUMENT(TURN_PICK, i));
    }
    text_deinit(&result);
}
