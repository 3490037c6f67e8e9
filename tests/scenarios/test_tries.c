/* test_tries.c -- the knobs, challenges and cards of the course can be won, lost and played.
 *
 * Each solution must win, blind strategies must lose, and random tries must reach a verdict.
 * tests/scenarios/tries has a file for each lesson and incident,
 * whose lines are: name, value, "won" or "lost", and a phrase of the verdict, with tabs
 * between them. TRIES_SEEDS=20 tries more seeds. */
#include "tests/support/script_run.h"

#include "lua/host/try.h"
#include "sim/base/rng.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/narration/turn.h"
#include "tests/support/depth.h"
#include "tests/support/files.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_tries_suite(void);

typedef struct Lesson {
    const char *name;
    uint32_t seed;
    const Script *script;
    TraceText listed; /* the lesson's file in tests/scenarios/tries */
    uint32_t listed_played, losses;
    uint32_t number; /* of the present turn */
    Turn turn;
} Lesson;

static uint32_t number_from(const char *variable, uint32_t usual)
{
    const char *value = getenv(variable);
    return value ? (uint32_t)strtoul(value, NULL, 10) : usual;
}

/* `want` is "won", "lost", or "" for either. */
static void play(const Lesson *lesson, TraceText value, TraceText want, TraceText phrase)
{
    Text given = {0}, sentence = {0}, part = {0};
    Error err = {{0}};
    bool has_won = false;
    text_append_bytes(&given, value.chars, value.size);
    text_append_bytes(&part, phrase.chars, phrase.size);
    bool ok = script_try(lesson->script, script_try_of(lesson->number, text_chars(&given)),
                         &has_won, &sentence, &err);
    ok = ok && (want.size == 0 || trace_text_equal(want, trace_text(has_won ? "won" : "lost"))) &&
         strstr(text_chars(&sentence), text_chars(&part));
    if (!ok)
        fprintf(stderr, "  %s, seed %u, %.*s=%s: %s: %s%s\n", lesson->name, lesson->seed,
                (int)lesson->turn.name.size, lesson->turn.name.chars, text_chars(&given),
                has_won ? "won" : "lost", text_chars(&sentence), err.text);
    CU_ASSERT_TRUE(ok);
    text_deinit(&given);
    text_deinit(&sentence);
    text_deinit(&part);
}

static void play_listed(Lesson *lesson)
{
    PictureRow row;
    for (uint32_t i = 0; picture_row(lesson->listed, i, &row); i++) {
        if (row.count != 4 || !trace_text_equal(row.cells[0], lesson->turn.name)) continue;
        play(lesson, row.cells[1], row.cells[2], row.cells[3]);
        lesson->listed_played++;
        lesson->losses += trace_text_equal(row.cells[2], trace_text("lost"));
    }
}

static void random_value(const Turn *turn, Rng *rng, Text *value)
{
    static const char *const texts[] = {"x", "{}", "{a}{b}", "*n1* `%s` \\", "ID FIELD", "Zoë 茶"};
    uint32_t count = turn->choices.count;
    if (turn->kind == TURN_TEXT) {
        text_append(value, "%s", texts[rng_below(rng, ARRAY_LENGTH(texts))]);
    } else if (turn->kind == TURN_CARDS) {
        text_append(value, "%u", 1 + rng_below(rng, turn->cards.count));
    } else {
        uint32_t length = turn->kind == TURN_CHALLENGE ? 1 + rng_below(rng, turn->limit) : 1;
        while (value->size < length) {
            TraceText choice = turn->choices.items[rng_below(rng, count)].value;
            if (!strchr(text_chars(value), choice.chars[0]))
                text_append_bytes(value, choice.chars, choice.size);
        }
    }
}

static void expect_of_turn(const Lesson *lesson, bool holds, const char *otherwise)
{
    if (!holds)
        fprintf(stderr, "  %s, %.*s: %s\n", lesson->name, (int)lesson->turn.name.size,
                lesson->turn.name.chars, otherwise);
    CU_ASSERT_TRUE(holds);
}

/* Plays tries that need no thought, which must lose. They have no forecast, so they must miss the goal itself. */
static void play_blindly(const Lesson *lesson)
{
    static const char moves[TURN_MOVES_MAX + 1] = "abcdefghijkl";
    const Turn *turn = &lesson->turn;
    TraceText lost = trace_text("lost"), any = trace_text("");
    bool answers_differ = turn->kind != TURN_CARDS;
    if (turn->kind == TURN_SLIDER || turn->kind == TURN_MENU)
        play(lesson, turn->choices.items[0].value, lost, any);
    if (turn->kind == TURN_SLIDER)
        play(lesson, turn->choices.items[turn->choices.count - 1].value, lost, any);
    for (uint32_t count = 0; turn->kind == TURN_CHALLENGE && count <= turn->limit; count++)
        play(lesson, (TraceText){moves, count}, lost, any);
    for (uint32_t i = 1; i < turn->cards.count; i++)
        answers_differ |=
            !trace_text_equal(turn->cards.items[i].answer, turn->cards.items[0].answer);
    expect_of_turn(lesson, answers_differ, "all cards have the same answer");
}

static void play_turn(Lesson *lesson)
{
    const Turn *turn = &lesson->turn;
    TraceText any = trace_text("");
    Rng rng = rng_derive(lesson->seed, "tries", lesson->number);
    play_blindly(lesson);
    if (turn->kind == TURN_EXERCISE || (turn->kind == TURN_CARDS && !turn->can_play)) return;
    if (turn->kind != TURN_CARDS) play(lesson, turn->solution, trace_text("won"), any);
    play_listed(lesson);
    for (uint32_t i = 0; i < test_depth(1, 4); i++) {
        Text value = {0};
        random_value(turn, &rng, &value);
        play(lesson, (TraceText){value.chars, value.size}, any, any);
        text_deinit(&value);
    }
}

static uint32_t count_lines(TraceText text)
{
    PictureRow row;
    uint32_t count = 0;
    for (uint32_t i = 0; picture_row(text, i, &row); i++) count += row.cells[0].size > 0;
    return count;
}

static void play_lesson(const char *path, void *state)
{
    (void)state;
    if (test_skips_scenario(path)) return;
    const char *name = text_file_name(path);
    char tries[256];
    size_t size = 0;
    snprintf(tries, sizeof(tries), "tests/scenarios/tries/%.*s.txt", (int)strlen(name) - 4, name);
    char *listed = script_read_file(tries, &size);
    if (!listed) fprintf(stderr, "  %s is missing\n", tries);
    CU_ASSERT_PTR_NOT_NULL(listed);
    uint32_t seeds = number_from("TRIES_SEEDS", test_depth(1, 2));
    for (uint32_t seed = 1; listed && seed <= seeds; seed++) {
        ScriptRun run = script_run_file(path, seed, NULL, 0);
        Lesson lesson = {name, seed, run.script, {listed, (uint32_t)size}, .number = 0};
        TraceRecord record;
        uint32_t knobs = 0;
        CU_ASSERT_EQUAL_FATAL(run.status, SCRIPT_FINISHED);
        while (script_find_record(&run, TRACE_TURN, ++lesson.number, &record)) {
            turn_read(&lesson.turn, sim_trace(script_sim(run.script)), record.seq);
            play_turn(&lesson);
            if (lesson.turn.kind > TURN_TEXT) continue;
            CU_ASSERT_FATAL(script_find_record(&run, TRACE_VERDICT, ++knobs, &record));
            expect_of_turn(&lesson, !record.u.VERDICT.won, "its start wins");
        }
        bool is_complete = lesson.losses > 0 && lesson.listed_played == count_lines(lesson.listed);
        if (!is_complete) fprintf(stderr, "  %s: a line names no turn, or no try loses\n", tries);
        CU_ASSERT_TRUE(is_complete);
        turn_deinit(&lesson.turn);
        script_run_close(&run);
    }
    free(listed);
}

static void solutions_win_and_wrong_tries_lose(void)
{
    CU_ASSERT_TRUE(files_each("scenarios/lessons", ".lua", play_lesson, NULL) > 0);
    CU_ASSERT_TRUE(files_each("scenarios/incidents", ".lua", play_lesson, NULL) > 0);
}

void test_tries_suite(void)
{
    CU_pSuite suite = CU_add_suite("tries", NULL, NULL);
    CU_add_test(suite, "solutions win, and wrong tries lose", solutions_win_and_wrong_tries_lose);
}
