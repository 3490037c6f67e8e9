/* turns.c -- the checks of a knob, a challenge or an exercise; see checks.h. */
#include "tests/beats/checks.h"

#include "sim/base/rng.h"
#include "viz/ui/rect.h"

/* Checks that no text overflows the card to the right or at the bottom. */
static void check_card(Checker *checker)
{
    const Diagram *page = &checker->app->lesson.screen.surface.page;
    const DiagramObject *card = diagram_find(page, OBJECT_SHAPE, HOST_NONE, "card");
    for (uint32_t i = 0; card && i < page->objects.count; i++) {
        Rect bounds = page->objects.items[i].bounds;
        if (page->objects.items[i].count > 0 && rect_meets(bounds, card->bounds) &&
            (rect_bottom(bounds) > rect_bottom(card->bounds) + 1 ||
             rect_right(bounds) > rect_right(card->bounds) + 1))
            report(checker, "a text does not fit the card; shorten it");
    }
}

/* Checks each scene of the learner's turn, from the current scene to the last. */
static void check_scenes(Checker *checker, const char *state, bool with_motion)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    turn_complete(app);
    for (bool has_ended = false; !has_ended; lesson_screen_pass_time(screen, 0)) {
        for (uint32_t area = 0; use_area(checker, area); area++) {
            check_frame(checker, state);
            check_card(checker);
            if (surface_is_bare(&screen->surface) && screen->turn.curve.objects.count > 0)
                check_texts(checker, &screen->turn.curve.list,
                            figure_frame(screen->surface.bare_area), TEXT_SIZE_SMALL);
            check_figure(checker, with_motion);
        }
        has_ended = lesson_screen_has_ended(screen);
    }
    checker->state = state;
    if (screen->turn.turn.kind != TURN_EXERCISE && screen->turn.message.size > 0)
        report(checker, "%s", screen->turn.message.chars);
}

static void check_cases(Checker *checker, bool plays)
{
    App *app = checker->app;
    const Turn *turn = &app->lesson.screen.turn.turn;
    for (uint32_t card = 0; card < turn->cards.count; card++) {
        if (!plays && turn->can_play && card > 0) return;
        if (card > 0) turn_act(app, TURN_GO_TO_CARD, card);
        check_scenes(checker, ", an open case", false);
        turn_act(app, TURN_PICK, (card + (uint32_t)checker->seed) % turn->choices.count);
        check_scenes(checker, ", an answered case", false);
        if (turn->cards.items[card].reason.size == 0)
            report(checker, "case %u has no reason", card + 1);
        if (!turn->can_play) continue;
        turn_act(app, TURN_REPLAY, 0);
        check_scenes(checker, ", a played case", plays);
    }
}

/* Checks a random try. With seeds 1 and 2, a knob gets its last and its first choice instead. */
static void check_other_try(Checker *checker)
{
    App *app = checker->app;
    const Turn *turn = &app->lesson.screen.turn.turn;
    Rng rng = rng_derive(checker->seed, "try", app->lesson.screen.beat);
    uint32_t count = turn->choices.count;
    if (count == 0) return;
    if (turn->kind == TURN_CHALLENGE) {
        turn_act(app, TURN_RETRY, 0);
        for (uint32_t i = 0; i < turn->limit || !app->lesson.screen.turn.moves[0]; i++)
            turn_act(app, TURN_PICK, rng_below(&rng, count));
        check_scenes(checker, ", with moves", false);
        turn_act(app, TURN_SUBMIT, 0);
    } else {
        turn_act(app, TURN_PICK,
                 checker->seed > 2    ? rng_below(&rng, count)
                 : checker->seed == 1 ? count - 1
                                      : 0);
    }
    if (app->lesson.screen.turn.needs_forecast) {
        check_scenes(checker, ", the forecast", false);
        turn_act(app, TURN_FORECAST, rng_below(&rng, turn->forecast_count));
    }
    check_scenes(checker, ", another try", false);
}

void check_turn(Checker *checker, bool is_first_theme)
{
    App *app = checker->app;
    const Turn *turn = &app->lesson.screen.turn.turn;
    if (turn->kind == TURN_CARDS) {
        check_cases(checker, is_first_theme && checker->seed == 1);
        return;
    }
    check_scenes(checker, "", is_first_theme);
    /* A try runs the lesson again, and the other themes differ only in their colours. */
    if (!is_first_theme && turn->kind != TURN_EXERCISE) return;
    turn_act(app, TURN_SOLVE, 0);
    check_scenes(checker, ", the solution", true);
    if (turn->kind == TURN_EXERCISE && turn->hint.size == 0 && turn->solution.size > 0)
        report(checker, "the exercise needs `why` as one text, or cards");
    check_other_try(checker);
}
