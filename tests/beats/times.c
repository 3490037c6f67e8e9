/* times.c -- how long a lesson takes, for the teaching plan; see checks.h. */
#include "tests/beats/checks.h"

#include "tests/support/content_plain.h"

#include <stdio.h>

#define TURN_MS 20u

typedef struct Length {
    uint32_t ms, words;
} Length;

/* Plays the present beat to its end, and counts the words on the screen then. */
static void play(App *app, Length *length)
{
    LessonScreen *screen = &app->lesson.screen;
    Text text = {0};
    turn_complete(app);
    for (; !lesson_screen_has_ended(screen); length->ms += TURN_MS)
        lesson_screen_pass_time(screen, TURN_MS);
    Content content = {0};
    lesson_screen_content(screen, &content);
    content_append_plain(&content, &text);
    content_deinit(&content);
    for (uint32_t i = 0; i < text.size; i++)
        length->words += text.chars[i] == ' ' || text.chars[i] == '\n';
    text_deinit(&text);
}

void print_times(Checker *checker)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    Length length = {0};
    Text places = {0};
    uint32_t predictions = 0, turns = 0, answers = 0;
    app_frame(app, checker->metrics);
    for (uint32_t beat = 0; beat <= screen->beats.count; beat++) {
        lesson_go_to(app, beat);
        if (beat < screen->beats.count && lesson_screen_shot(screen).is_open) {
            predictions++;
            lesson_answer(app, 1);
        }
        if (lesson_screen_has_turn(screen)) {
            const Turn *turn = &screen->turn.turn;
            turns += turn->kind < TURN_EXERCISE;
            answers += turn->kind == TURN_EXERCISE ? 1 : turn->cards.count;
            text_append(&places, " %u", beat + 1);
            turn_act(app, TURN_SOLVE, 0);
        }
        play(app, &length);
    }
    printf("%s: %u beats, %u s of motion, %u words, %u predictions, %u turns, %u answers; the "
           "learner acts at:%s\n",
           text_file_name(checker->file), screen->beats.count, (length.ms + 500) / 1000,
           length.words, predictions, turns, answers, text_chars(&places));
    text_deinit(&places);
}
