/* turn_content.c -- lists the goal, the controls and the result of a learner's task for the browser; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include <string.h>

static ContentItem *add_command(Content *content, const char *label, TurnCommand command,
                                uint32_t index)
{
    return content_add_button(content, label, LESSON_TURN, TURN_ARGUMENT(command, index));
}

static ContentItem *add_choice(Content *content, ContentKind kind, const Turn *turn, uint32_t index)
{
    ContentItem *item = content_add(content, kind, turn->choices.items[index].label);
    item->action = LESSON_TURN;
    item->argument = TURN_ARGUMENT(TURN_PICK, index);
    item->number = index + 1;
    return item;
}

static void add_result(LessonScreen *screen, Content *content)
{
    controls_result(screen, &content_add(content, CONTENT_TEXT, trace_text(""))->text);
    const TurnScreen *turn = &screen->turn;
    for (uint32_t i = 0; turn->needs_forecast && i < turn->turn.forecast_count; i++) {
        ContentItem *item = content_add(content, CONTENT_CHOICE, turn->turn.forecasts[i]);
        item->action = LESSON_TURN;
        item->argument = TURN_ARGUMENT(TURN_FORECAST, i);
        item->number = i + 1;
    }
}

static void add_knob(const TurnScreen *turn, Content *content)
{
    const Turn *knob = &turn->turn;
    if (knob->kind == TURN_MENU) {
        for (uint32_t i = 0; i < knob->choices.count; i++)
            add_choice(content, CONTENT_CHOICE, knob, i)->mark =
                i == turn->choice ? CONTENT_CHOSEN : CONTENT_UNMARKED;
    } else if (knob->kind == TURN_TEXT) {
        text_append(&content_add(content, CONTENT_FIELD, knob->label)->value, "%s",
                    turn->field.chars);
    } else if (turn->choice < knob->choices.count) {
        ContentItem *slider = content_add(content, CONTENT_SLIDER, knob->label);
        TraceText value = knob->choices.items[turn->choice].label;
        text_append_bytes(&slider->value, value.chars, value.size);
        slider->argument = turn->choice;
        slider->number = knob->choices.count;
    }
    add_command(content, TURN_SOLVE_LABEL, TURN_SOLVE, 0);
}

static void add_exercise(const TurnScreen *turn, Content *content)
{
    text_append(&content_add(content, CONTENT_FIELD, trace_text("Your answer"))->value, "%s",
                turn->field.chars);
    add_command(content, TURN_CHECK_LABEL, TURN_SUBMIT, 0)->mark = CONTENT_PRIMARY;
    add_command(content, TURN_ANSWER_LABEL, TURN_SOLVE, 0);
}

/* Adds the moves and buttons of a challenge. Once a try has begun, only the picked moves are listed, in their order. */
static void add_challenge(LessonScreen *screen, Content *content)
{
    const TurnScreen *turn = &screen->turn;
    bool has_try =
        turn->verdict > 0 || turn->is_working || turn->message.size > 0 || turn->needs_forecast;
    const char *retry = turn->needs_forecast ? TURN_CHANGE_LABEL : TURN_RETRY_LABEL;
    /* As buttons, the moves would look like further forecasts. */
    ContentItem *recalled = turn->needs_forecast
                                ? content_add(content, CONTENT_NOTE, trace_text("Your moves: "))
                                : NULL;
    for (uint32_t place = 0; has_try && turn->moves[place]; place++) {
        uint32_t index = turn_find_choice(&turn->turn, (TraceText){&turn->moves[place], 1});
        if (index == UINT32_MAX) continue;
        if (recalled) {
            TraceText label = turn->turn.choices.items[index].label;
            text_append(&recalled->text, "%s%.*s", place ? "; " : "", (int)label.size, label.chars);
            continue;
        }
        ContentItem *move = add_choice(content, CONTENT_MOVE, &turn->turn, index);
        move->number = place + 1;
        move->mark = CONTENT_CHOSEN;
        move->action = 0;
    }
    for (uint32_t i = 0; !has_try && i < turn->turn.choices.count; i++) {
        const char *picked = strchr(turn->moves, 'a' + (int)i);
        ContentItem *move = add_choice(content, CONTENT_MOVE, &turn->turn, i);
        move->number = picked ? (uint32_t)(picked - turn->moves) + 1 : 0;
        move->mark = picked ? CONTENT_CHOSEN : CONTENT_UNMARKED;
    }
    ContentItem *button = has_try ? add_command(content, retry, TURN_RETRY, 0)
                                  : add_command(content, TURN_RUN_LABEL, TURN_SUBMIT, 0);
    if (!turn_is_done(screen) && !turn->needs_forecast && !turn_is_playing(screen))
        button->mark = CONTENT_PRIMARY;
    if (turn->is_working || (!has_try && !turn->moves[0])) button->action = 0;
    add_command(content, TURN_SOLVE_LABEL, TURN_SOLVE, 0);
}

static void add_case(LessonScreen *screen, Content *content)
{
    const TurnScreen *turn = &screen->turn;
    bool is_answered = turn->answers[turn->card] > 0;
    turn_append_case(&turn->turn, turn->card,
                     &content_add(content, CONTENT_NOTE, trace_text(""))->text);
    add_result(screen, content);
    for (uint32_t i = 0; !is_answered && i < turn->turn.choices.count; i++)
        add_choice(content, CONTENT_CHOICE, &turn->turn, i);
    if (is_answered && turn->turn.can_play)
        add_command(content, turn->is_working ? TURN_WORKING_TEXT : TURN_PLAY_LABEL, TURN_REPLAY,
                    0);
}

bool turn_can_repeat(LessonScreen *screen)
{
    const TurnScreen *turn = &screen->turn;
    TryVerdict verdict;
    return lesson_screen_has_turn(screen) && turn->turn.kind != TURN_CHALLENGE &&
           turn->turn.forecast_count > 0 && turn->tries > 0 && !turn->needs_forecast &&
           turn_verdict(screen, &verdict) && !verdict.has_won;
}

void turn_content(LessonScreen *screen, Content *content)
{
    const TurnScreen *turn = &screen->turn;
    TurnKind kind = turn->turn.kind;
    content->is_long = turn_has_card(screen);
    content_add(content, CONTENT_QUESTION, turn->turn.goal);
    if (kind == TURN_CARDS) {
        add_case(screen, content);
    } else if (kind == TURN_CHALLENGE) {
        add_result(screen, content);
        add_challenge(screen, content);
    } else {
        if (kind == TURN_EXERCISE) add_exercise(turn, content);
        else add_knob(turn, content);
        add_result(screen, content);
        if (turn_can_repeat(screen)) add_command(content, TURN_RETRY_LABEL, TURN_RETRY, 0);
    }
    bool is_done = turn_is_done(screen);
    content_add_navigation(screen, content, "Next", is_done);
}
