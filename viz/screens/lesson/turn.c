/* turn.c -- the code that knobs, challenges and exercises share: the state of the learner's try, and the buttons. */
#include "viz/screens/lesson/parts.h"

#include "sim/trace/record.h"

#include <stdio.h>

bool lesson_screen_has_turn(const LessonScreen *screen)
{
    return screen->beat < screen->beats.count &&
           screen->beats.items[screen->beat].kind == BEAT_TURN;
}

/* Returns true if a challenge's moves or an exercise's questions need a panel beside the figure, not one row below. */
bool turn_has_card(LessonScreen *screen)
{
    TurnKind kind = screen->turn.turn.kind;
    return (kind == TURN_CHALLENGE && !controls_fit_moves(screen)) ||
           (kind == TURN_CARDS && !controls_fit_cases(screen));
}

Rect turn_figure_area(LessonScreen *screen)
{
    if (surface_is_bare(&screen->surface)) return screen->surface.bare_area;
    return turn_has_card(screen) ? FIGURE_NARROW : controls_figure_area(screen);
}

bool turn_is_playing(LessonScreen *screen)
{
    return screen->turn.verdict > 0 && !screen->turn.is_held && !lesson_screen_has_ended(screen);
}

bool turn_verdict(LessonScreen *screen, TryVerdict *verdict)
{
    const TurnScreen *turn = &screen->turn;
    TraceRecord record;
    if (turn->verdict == 0 || turn->is_held || turn_is_playing(screen)) return false;
    trace_get(turn->source.model->trace, turn->verdict, &record);
    *verdict = (TryVerdict){record.u.VERDICT.text, record.u.VERDICT.won};
    return true;
}

TraceText turn_caption(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    if (!turn_is_playing(screen) || turn->scene == turn->first) return trace_text("");
    return beat_text(turn->source.model->trace, &turn->beats.items[turn->scene]);
}

FigureText moves_instruction(const Turn *turn)
{
    FigureText text = {"Pick moves, in order"};
    if (turn->label.size > 0) text = figure_text(turn->label);
    else if (turn->limit == 1) text = (FigureText){"Pick one move"};
    else if (turn->limit < turn->choices.count)
        snprintf(text.chars, sizeof(text.chars), "Pick up to %u moves, in order", turn->limit);
    return text;
}

void turn_button(LessonScreen *screen, Rect rect, ButtonKind kind, const char *label,
                 int64_t argument)
{
    button_draw(&screen->surface, rect, kind, label, LESSON_TURN);
    screen->surface.hits.items.items[screen->surface.hits.items.count - 1].argument = argument;
}

void turn_append_case(const Turn *turn, uint32_t card, Text *out)
{
    TraceText text = turn->cards.items[card].text;
    text_append(out, "**%u of %u:** %.*s", card + 1, turn->cards.count, (int)text.size, text.chars);
}

bool turn_is_done(LessonScreen *screen)
{
    TryVerdict verdict;
    const TurnScreen *turn = &screen->turn;
    if (turn->turn.kind == TURN_EXERCISE) return turn->message.size > 0;
    if (turn->turn.kind == TURN_CARDS) return turn->answers[turn->card] > 0;
    return turn_verdict(screen, &verdict) && verdict.has_won;
}

float turn_draw(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    navigation_buttons_draw(screen, turn_is_done(screen));
    if (!turn_has_card(screen)) return controls_draw(screen);
    if (turn->turn.kind == TURN_CHALLENGE) challenge_card_draw(screen);
    else exercise_card_draw(screen);
    TraceText caption = turn_caption(screen);
    return sentence_draw(&screen->surface, caption.size > 0 ? caption : turn->turn.goal);
}

const Diagram *lesson_screen_still(const LessonScreen *screen)
{
    return screen->turn.curve.objects.count > 0 ? &screen->turn.curve : &screen->motion.to;
}

void lesson_screen_drop_turn(LessonScreen *screen)
{
    turn_deinit(&screen->turn.turn);
    array_deinit(NULL, &screen->turn.beats);
    text_deinit(&screen->turn.message);
    array_deinit(NULL, &screen->turn.tried);
    diagram_deinit(&screen->turn.curve);
    screen->turn = (TurnScreen){.verdict = 0};
    screen->surface.source = &screen->source;
}
