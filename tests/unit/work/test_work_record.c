/* test_work_record.c -- editions, actions, the rules for points, and damaged files (lua/classroom/work). */
#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/hand_in.h"
#include "lua/classroom/work/score.h"

#include <CUnit/CUnit.h>

void test_work_record_suite(void);

static void an_edition_ignores_the_encoding(void)
{
    const RunSetting settings[] = {{"b", "2"}, {"a", "1"}, {"b", "2"}};
    WorkRecord plain, windows, changed;
    work_init(&plain, "own/a.lua", slice_of("x()\ny()\n"), 1, settings, 2);
    work_init(&windows, "a.lua", slice_of("\xef\xbb\xbfx()\r\ny()"), 1, settings + 1, 2);
    work_init(&changed, "a.lua", slice_of("x()\nz()\n"), 1, settings, 1);
    CU_ASSERT_STRING_EQUAL(text_chars(&plain.scenario), "a");
    CU_ASSERT(work_same_edition(&plain, &windows) && work_same_options(&plain, &windows));
    CU_ASSERT(!work_same_edition(&plain, &changed) && !work_same_options(&plain, &changed));
    work_deinit(&plain);
    work_deinit(&windows);
    work_deinit(&changed);
}

/* Checks the mark after the actions in `letters`: r is a right answer, w a wrong one, and s shows the solution. */
static void expect_mark(WorkQuestionKind kind, const char *letters, WorkState state, uint32_t tries)
{
    static const WorkEntryKind answers[] = {WORK_PREDICTION, WORK_TRY, WORK_ANSWER, WORK_CARD};
    WorkQuestion question = {.kind = kind, .number = 1, .maximum = 1, .answer = 2};
    WorkEntryKind solution = kind == WORK_ASKS_PREDICTION ? WORK_OUTCOME : WORK_SOLUTION;
    WorkRecord record = {0};
    for (const char *at = letters; *at; at++)
        work_append(&record, (WorkEntry){.kind = *at == 's' ? solution : answers[kind],
                                         .number = 1,
                                         .choice = *at == 'r' ? 2 : 1,
                                         .points = *at == 'r'});
    WorkMark mark = work_mark(&record, &question);
    WorkSummary score = work_score(&record, &(WorkQuestions){.list = {&question, 1, 1}});
    CU_ASSERT(mark.state == state && mark.tries == tries);
    CU_ASSERT(score.points == (state == WORK_RIGHT) && score.maximum == 1);
    CU_ASSERT(score.is_done == (state != WORK_OPEN));
    work_deinit(&record);
}

static void first_answers_and_any_win_count(void)
{
    for (WorkQuestionKind kind = WORK_ASKS_PREDICTION; kind <= WORK_ASKS_CARD; kind++) {
        expect_mark(kind, "s", WORK_OPEN, 0);
        expect_mark(kind, "sr", WORK_LATE, 0);
        expect_mark(kind, "rws", WORK_RIGHT, 1);
        expect_mark(kind, "wsr", WORK_WRONG, 1);
        expect_mark(kind, "wrw", kind == WORK_ASKS_TRY ? WORK_RIGHT : WORK_WRONG, 2);
    }
}

static void actions_are_data(void)
{
    WorkRecord record = {0};
    WorkActions actions = {0};
    Command command = {0};
    work_add_line(&record, 1,
                  "terminal(\"get \\\"a\\\"\\n\\009\", { background = true, node = \"n2\" })");
    work_add_line(&record, 2, "lab.solve()");
    CU_ASSERT(!work_add_goal(&record, 1, 0, 3));
    CU_ASSERT(work_rewind(&record, 1) && !work_rewind(&record, 1));
    CU_ASSERT(work_add_goal(&record, 1, 0, 3) && !work_add_goal(&record, 1, 0, 4));
    work_add_line(&record, 4, "lab.evidence(\"a\") lab.solve()");
    work_add_command(&record, 5, &(Command){.kind = CMD_SLOW, .host = 2, .u.permille = 300});
    work_actions(&record, record.entries.count, &actions);
    CU_ASSERT_FATAL(actions.count == 3);
    CU_ASSERT(actions.items[0]->kind == WORK_TYPED && actions.items[1]->kind == WORK_LUA);
    CU_ASSERT_STRING_EQUAL(actions.items[0]->text, "get \"a\"\n\t");
    CU_ASSERT_STRING_EQUAL(actions.items[0]->node, "n2");
    CU_ASSERT(work_action_command(actions.items[2], &command));
    CU_ASSERT(command.kind == CMD_SLOW && command.host == 2 && command.u.permille == 300);
    array_deinit(NULL, &actions);
    work_deinit(&record);
}

static void damage_never_gives_other_work(void)
{
    WorkRecord record;
    Text json = {0};
    work_init(&record, "a.lua", slice_of("x()"), UINT64_MAX, &(RunSetting){"T", "5s"}, 1);
    work_add_once(&record, (WorkEntry){.kind = WORK_CARD, .number = 2, .part = 3, .choice = 2});
    work_append(&record,
                (WorkEntry){.kind = WORK_TYPED, .time = 12345, .text = "get \xff", .node = "n1"});
    hand_in_write("Mia", &record, 1, &json);
    for (uint32_t at = 0; at < json.size; at++) {
        HandIn file;
        char kept = json.chars[at];
        json.chars[at] = (char)(kept ^ 1);
        if (hand_in_read(&file, json.chars, NULL) == HAND_IN_OK)
            CU_ASSERT(work_continues(&file.records.items[0], &record) &&
                      work_same_edition(&file.records.items[0], &record) &&
                      work_same_options(&file.records.items[0], &record));
        hand_in_deinit(&file);
        json.chars[at] = '\0';
        CU_ASSERT((hand_in_read(&file, json.chars, NULL) == HAND_IN_OK) == (at + 1 == json.size));
        hand_in_deinit(&file);
        json.chars[at] = kept;
    }
    text_deinit(&json);
    work_deinit(&record);
}

static void file_names_are_safe(void)
{
    Text name = {0};
    hand_in_file_name("../Mia  Müller<", "Week 1: slots", &name);
    CU_ASSERT_STRING_EQUAL(name.chars, "Mia-Müller-Week-1-slots.slotscope.json");
    text_clear(&name);
    hand_in_file_name("..", "", &name);
    CU_ASSERT_STRING_EQUAL(name.chars, "student-work.slotscope.json");
    text_deinit(&name);
}

void test_work_record_suite(void)
{
    CU_pSuite suite = CU_add_suite("work record", NULL, NULL);
    CU_add_test(suite, "an edition ignores the encoding", an_edition_ignores_the_encoding);
    CU_add_test(suite, "first answers and any win count", first_answers_and_any_win_count);
    CU_add_test(suite, "actions are data", actions_are_data);
    CU_add_test(suite, "damage never gives other work", damage_never_gives_other_work);
    CU_add_test(suite, "file names are safe", file_names_are_safe);
}
