/* test_exam.c -- the exam "3 a.m.": every night can be repaired, three students get their marks, and nobody learns the
 * truth before the end (lua/exam). The nights are those of rules 1; test_exam_strategies.c has rules 2. */
#include "lua/classroom/exam/debriefing.h"
#include "lua/classroom/exam/exam_internal.h"
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/session.h"
#include "lua/classroom/exam/translate.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_exam_suite(void);

static Exam *begin(uint64_t seed)
{
    Error err = {{0}};
    Exam *exam = exam_create(seed, EXAM_RULES_1, &err);
    if (!exam) fprintf(stderr, "seed %u: %s\n", (unsigned)seed, err.text);
    CU_ASSERT_PTR_NOT_NULL_FATAL(exam);
    return exam;
}

/* --- every night --- */

/* Each kind of fault: its words among the four choices, which name the nodes that it was done to;
 * the first cause of the diagnosis, which must be about the same nodes; a part of the clients'
 * errors; and what helps. */
static const struct {
    const char *choice;
    CauseKind cause;
    const char *error, *repair;
} repairs[] = {
    {"the bus port of %2s is closed%n", CAUSE_BUS_PORT_CLOSED, "CLUSTERDOWN",
     "c.@1:firewall { bus = 'open' } wait '20s' c.@1:failover { force = true }"},
    {"the disk of %2s is full%n", CAUSE_DISK_FULL, "MISCONF", "c.@1:free_disk()"},
    {"the clock of %2s is wrong%n", CAUSE_WRONG_CLOCK, "timed out",
     "c.@1:set_clock() wait '15s' for _, n in ipairs(c.nodes) do if n:role() == 'replica' and "
     "n:replication() ~= 'connected' then n:failover { force = true } end end"},
    {"%2s and n%*d are partitioned%n", CAUSE_TOO_FEW_VOTERS, "CLUSTERDOWN",
     "c.@1:plug_in() c.@2:plug_in()"},
    {"the process of %2s is frozen%n", CAUSE_NO_REPLICA, "CLUSTERDOWN", "c.@1:thaw()"},
    {"a slot is partly migrated from %2s to%n", CAUSE_OPEN_SLOT, "TRYAGAIN", "c:fix()"},
    {"n%*d has no copy of the data of %2s%n", CAUSE_CLIENT_PORT_CLOSED, "CLUSTERDOWN",
     "c.@1:restart()"},
    {"%2s announces an old address%n", CAUSE_WRONG_ADDRESS, "", /* timeouts or CLUSTERDOWN */
     "c.@1:call('CONFIG SET cluster-announce-ip \"\"')"},
    {"the memory of %2s is full%n", CAUSE_MEMORY_FULL, "OOM", "c.@1:call 'CONFIG SET maxmemory 0'"},
};

static size_t find_kind(const char *choice, char node[3])
{
    for (size_t i = 0; i < ARRAY_LENGTH(repairs); i++) {
        int end = 0;
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
        if (sscanf(choice, repairs[i].choice, node, &end) == 1 && end > 0) return i;
#pragma GCC diagnostic pop
    }
    return ARRAY_LENGTH(repairs);
}

/* Checks the diagnosis against the right choice. The repair gets the nodes of its first cause. */
static size_t find_repair(Exam *exam, Text *repair)
{
    char node[3] = "";
    Sim *sim = script_sim(exam->script);
    Diagnosis diagnosis = {0}, recorded = {0};
    size_t kind = find_kind(exam_cause(exam, exam->right), node);
    CU_ASSERT_FATAL(kind < ARRAY_LENGTH(repairs));
    diagnose_sim(&diagnosis, sim, NULL);
    diagnose_trace(&recorded, sim_trace(sim), trace_count(sim_trace(sim)), sim_now(sim), NULL);
    CU_ASSERT_FATAL(diagnosis.causes.count > 0 && recorded.causes.count == diagnosis.causes.count);
    for (uint32_t i = 0; i < diagnosis.causes.count; i++) {
        CU_ASSERT_STRING_EQUAL(text_chars(&recorded.causes.items[i].text),
                               text_chars(&diagnosis.causes.items[i].text));
    }
    const Cause *cause = &diagnosis.causes.items[0];
    CU_ASSERT_EQUAL(cause->kind, repairs[kind].cause);
    CU_ASSERT_EQUAL(diagnosis.outlook, OUTLOOK_STAYS);
    CU_ASSERT_NOT_EQUAL(diagnosis.impact, IMPACT_NONE);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&cause->text), node));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&exam->truth), node));
    for (const char *at = repairs[kind].repair; *at; at++) {
        uint32_t index = *at == '@' ? (uint32_t)(*++at - '1') : UINT32_MAX;
        if (index < cause->hosts.count)
            text_append(repair, "%s", sim_host_name(sim, cause->hosts.items[index]));
        else text_append_bytes(repair, at, 1);
    }
    diagnosis_deinit(&diagnosis);
    diagnosis_deinit(&recorded);
    return kind;
}

/* A repair that does nothing is told why, and gets one that works in the words of the exam. */
static void check_debriefing(uint64_t seed)
{
    Exam *exam = begin(seed);
    Debriefing debriefing;
    ExamOutcome outcome;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_repair(exam, "wait '1s'", &outcome, &err));

    debriefing_init(&debriefing, exam);

    if (!debriefing.outcome.is_served) fprintf(stderr, "seed %u: no repair\n", (unsigned)seed);
    CU_ASSERT_TRUE(debriefing.reason.size > 0);
    CU_ASSERT_EQUAL(text_chars(&debriefing.script)[0], 'c');
    CU_ASSERT_TRUE(debriefing.outcome.is_served);
    debriefing_deinit(&debriefing);
    exam_destroy(exam);
}

static void every_night_has_an_alarm_and_a_repair(void)
{
    uint32_t seen[ARRAY_LENGTH(repairs)] = {0};
    for (uint64_t seed = 1; seed <= 40; seed++) {
        Exam *exam = begin(seed);
        ExamOutcome outcome;
        Error err = {{0}};
        Text repair = {0};
        CU_ASSERT_TRUE(exam_is_failing(exam));
        for (uint32_t i = 0; i < EXAM_OFFERED; i++) {
            CU_ASSERT_TRUE(strlen(exam_cause(exam, i)) > 0);
            for (uint32_t k = 0; k < i; k++)
                CU_ASSERT_STRING_NOT_EQUAL(exam_cause(exam, i), exam_cause(exam, k));
        }
        size_t kind = find_repair(exam, &repair);
        CU_ASSERT_STRING_NOT_EQUAL(exam_errors(exam), "");
        CU_ASSERT_PTR_NOT_NULL(strstr(exam_errors(exam), repairs[kind].error));
        if (seen[kind]++ == 0 && kind % test_depth(5, 1) == 0) check_debriefing(seed);

        bool fine = exam_choose_cause(exam, exam->right, &err) &&
                    exam_repair(exam, text_chars(&repair), &outcome, &err);

        fine = fine && outcome.is_served && outcome.lost == 0 && outcome.trouble.text[0] == '\0' &&
               exam_points(exam) > 90;
        if (!fine)
            fprintf(stderr, "seed %u, %s: %s%s, served %d, lost %u, %u points\n  %s\n",
                    (unsigned)seed, text_chars(&repair), err.text, outcome.trouble.text,
                    outcome.is_served, outcome.lost, exam_points(exam), exam_truth(exam));
        CU_ASSERT_TRUE(fine);
        text_deinit(&repair);
        exam_destroy(exam);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(seen); i++) CU_ASSERT_TRUE(seen[i] > 0);
}

/* --- what a script of a student may not see --- */

static void a_repair_has_no_word_for_the_truth(void)
{
    static const char *const scripts[] = {"heal()",
                                          "fault(1):heal()",
                                          "c:owner(0)",
                                          "c:converged()",
                                          "c:ledger()",
                                          "c.n1:status()",
                                          "c.n1:sees(c.n2)",
                                          "c.n1:conf()",
                                          "find 'n1'",
                                          "print(truth)",
                                          "print(_G)",
                                          "print(words)",
                                          "getmetatable(c.n1)",
                                          "on('failed', print)",
                                          "c.n1.zone = 1",
                                          "c.n7:restart()",
                                          "error 'x'",
                                          "pcall(print)",
                                          "spawn(print)",
                                          "look(1, 'info')",
                                          "judge()",
                                          "terminal 'ps'",
                                          "terminal('ps', { background = true })",
                                          "string.format = function() end c.nothing()"};
    Exam *exam = begin(1);
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i += test_depth(2, 1)) {
        ExamOutcome outcome;
        Error err = {{0}};

        bool fine = exam_try(exam, scripts[i], &outcome, &err);

        if (!fine || strncmp(outcome.trouble.text, "line 1: ", 8) != 0)
            fprintf(stderr, "%s: %s%s\n", scripts[i], err.text, fine ? outcome.trouble.text : "");
        CU_ASSERT_TRUE(fine);
        CU_ASSERT_EQUAL(strncmp(outcome.trouble.text, "line 1: ", 8), 0);
        CU_ASSERT_FALSE(outcome.is_served);
    }
    exam_destroy(exam);
}

/* What a node has answered does not come out in a message either. */
static void a_mistake_tells_nothing_of_a_reply(void)
{
    ExamOutcome outcome;
    Error err = {{0}};
    Exam *exam = begin(1);
    CU_ASSERT_TRUE_FATAL(exam_try(exam, "wait(c.n1:call 'CLUSTER MYID')", &outcome, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(outcome.trouble.text, "\"...\""));
    CU_ASSERT_TRUE_FATAL(exam_try(exam, "c.n1:call(c.n1:call 'CLUSTER MYID')", &outcome, &err));
    CU_ASSERT_STRING_EQUAL(outcome.trouble.text, "");
    CU_ASSERT_TRUE_FATAL(exam_try(exam, "c.n1:call 'PNG' c.n1:restart()", &outcome, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(outcome.trouble.text, "n1 replied: ERR unknown command"));
    CU_ASSERT_TRUE(outcome.actions > 0); /* the script goes on */
    CU_ASSERT_TRUE_FATAL(exam_try(exam, "wait 'soon'", &outcome, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(outcome.trouble.text, "\"soon\""));
    CU_ASSERT_TRUE_FATAL(exam_try(exam, "while true do end", &outcome, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(outcome.trouble.text, "endless loop"));

    uint32_t points = exam_points(exam);
    CU_ASSERT_FALSE(
        exam_try(exam, "c.n1:restart(", &outcome, &err)); /* nothing has run: it is free */
    CU_ASSERT_EQUAL(strncmp(err.text, "line 1: ", 8), 0);
    CU_ASSERT_EQUAL(exam_points(exam), points);
    exam_destroy(exam);
}

/* A look takes half a minute whether the node answers or not, and the marks say nothing about the cause. */
static void a_look_takes_the_same_time_everywhere(void)
{
    for (uint64_t seed = 1; seed <= test_depth(2, 6); seed++) {
        Text reply = {0}, clock = {0};
        Error err = {{0}};
        Exam *exam = begin(seed), *other = begin(seed);
        for (uint32_t host = 0; host < EXAM_HOSTS; host++)
            CU_ASSERT_TRUE(exam_look(exam, host, (ExamLook)(host % EXAM_LOOKS), &reply, &err));
        exam_clock_text(exam_now(exam), &clock);
        CU_ASSERT_STRING_EQUAL(text_chars(&clock), "03:05:00");
        CU_ASSERT_TRUE(exam_choose_cause(exam, 0, &err) && exam_choose_cause(other, 1, &err));
        CU_ASSERT_EQUAL(exam_points(exam) + 12 + 3, exam_points(other));
        text_deinit(&reply);
        text_deinit(&clock);
        exam_destroy(exam);
        exam_destroy(other);
    }
}

/* --- three students --- */

static uint32_t play(const char *path, Text *out)
{
    size_t size;
    ExamRecord record;
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    exam_record_read(&record, text);
    Session session = {.exam = begin(record.header.seed)};
    for (uint32_t i = 0; i < record.lines.count; i++) {
        Error err = {{0}};
        const char *line = text_chars(&record.lines.items[i].text);
        bool fine = session_line(&session, line, out, &err);
        if (!fine) fprintf(stderr, "%s: %s: %s\n", path, line, err.text);
        CU_ASSERT_TRUE(fine);
    }
    session_end(&session, out);
    uint32_t points = exam_points(session.exam);
    exam_destroy(session.exam);
    session_deinit(&session);
    exam_record_deinit(&record);
    free(text);
    return points;
}

/* One looks, tries and repairs; one needs two looks; one looks at everything but the log that matters, and makes an
 * empty replica a primary. */
static void students_get_the_marks_that_they_deserve(void)
{
    static const struct {
        const char *path;
        uint32_t points;
        const char *part;
    } rows[] = {{"tests/scenarios/exams/careful.txt", 93, "1 trial repair           -5"},
                {"tests/scenarios/exams/quick.txt", 100, "lost writes: 0"},
                {"tests/scenarios/exams/hasty.txt", 36, " lost writes         -40"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text out = {0};
        uint32_t points = play(rows[i].path, &out);
        CU_ASSERT_EQUAL(points, rows[i].points);
        CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&out), rows[i].part));
        if (points != rows[i].points)
            fprintf(stderr, "%s: %u points\n%s\n", rows[i].path, points, text_chars(&out));
        text_deinit(&out);
    }
}

/* --- limits of the marks (docs/howto/exam.md) --- */

static void lost_writes_cost_by_their_order_of_magnitude(void)
{
    static const struct {
        uint32_t lost;
        int points;
    } rows[] = {{0, 0},    {1, -5},    {9, -5},    {10, -20},
                {99, -20}, {100, -40}, {999, -40}, {1000, -50}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t count;
        Exam exam = {.is_over = true, .outcome = {.lost = rows[i].lost}};
        CU_ASSERT_EQUAL(exam_item(&exam, EXAM_LOST, &count), rows[i].points);
    }
}

static void sixty_points_are_enough_to_pass(void)
{
    static const struct {
        uint32_t looks;
        const char *want;
    } rows[] = {{40, "Points: 60 of 100, passed\n"}, {41, "Points: 59 of 100, failed\n"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text out = {0};
        Exam exam = {.is_over = true,
                     .rules = EXAM_RULES_1,
                     .looks = {[EXAM_INFO] = rows[i].looks},
                     .chosen = EXAM_CHOICES,
                     .outcome = {.is_served = true}};
        session_points(&exam, &out);
        CU_ASSERT_EQUAL(strncmp(text_chars(&out), rows[i].want, strlen(rows[i].want)), 0);
        text_deinit(&out);
    }
}

/* --- records --- */

static void a_record_is_read_as_editors_leave_it(void)
{
    static const struct {
        const char *text;
        uint32_t seed_line, lines, scripts;
    } rows[] = {
        {"seed 7\ninfo n1\n", 1, 1, 0},
        {"  Seed\t7\xc2\xa0\n Info N1 \ncause 1 \n", 1, 2, 0},
        {"Student One\n\n# exam\nseed: 7\ntry c:fix()\n", 4, 1, 1},
        {"seed 7\nrepair \ntry = 1\nquit = 2\n. \ntry\n.\n", 1, 6, 2},
        {"Name Mia\nseed 7\ninfo n1\n", 2, 1, 0},
        {"Seed 7  Rules 2 attempt 3 \nname Mia\n", 1, 1, 0},
        {"seed 7 rules 3 attempt 1\n", 0, 1, 0},
        {"seed 7 rules 2 attempt 0\n", 0, 1, 0},
        {"info n1\nseed 7\n", 0, 2, 0},
        {"seed 18446744073709551623\n", 0, 1, 0},
        {"seed 7\nquit\nrepair c:fix()\n", 1, 1, 0},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ExamRecord record;
        exam_record_read(&record, rows[i].text);
        CU_ASSERT_EQUAL(record.seed_line, rows[i].seed_line);
        CU_ASSERT_EQUAL(record.header.seed, rows[i].seed_line > 0 ? 7 : 0);
        CU_ASSERT_EQUAL(record.lines.count, rows[i].lines);
        CU_ASSERT_EQUAL(record.scripts, rows[i].scripts);
        exam_record_deinit(&record);
    }
    ExamLine line;
    CU_ASSERT_TRUE(exam_line_read(" Log N6 ", &line, NULL) && line.look == EXAM_LOG &&
                   line.number == 5);
    CU_ASSERT_TRUE(exam_line_read("cause 4 ", &line, NULL) && line.number == 4);
    CU_ASSERT_TRUE(exam_line_read("Cause Memory N6 ", &line, NULL) && line.number == EXAM_CHOICES);
    CU_ASSERT_FALSE(exam_line_read("cause memory", &line, NULL) ||
                    exam_line_read("cause memory n0", &line, NULL));
    CU_ASSERT_FALSE(exam_line_read("cause 5", &line, NULL) ||
                    exam_line_read("info n7", &line, NULL));
}

/* --- commands of Redis --- */

static void commands_of_redis_become_lines_of_the_exam(void)
{
    static const struct {
        const char *typed, *want; /* NULL: it is refused */
    } rows[] = {
        {"cluster nodes", "nodes n2"},
        {"INFO", "info n2"},
        {"redis-cli -c -h 10.0.0.5 -p 6379 CLUSTER INFO", "info n5"},
        {"redis-cli -h n3 info memory", "info n3"},
        {"info n7", "info n7"},
        {"Cause B", "cause 2"},
        {"cause 3", "cause 3"},
        {"repair CONFIG SET maxmemory 0", "repair c.n2:call \"CONFIG SET maxmemory 0\""},
        {"try config set x \"\" ", "try c.n2:call \"config set x \\\"\\\" \""},
        {"try redis-cli -h n4 CLUSTER REPLICATE n1", "try c.n4:replicate(c.n1)"},
        {"try cluster setslot 7 node n1", "try c.n2:setslot(7, \"node\", c.n1)"},
        {"try redis-cli --cluster fix n1:6379", "try c:fix()"},
        {"try sleep 20", "try wait \"20s\""},
        {"try role = c.n1:role()", "try role = c.n1:role()"},
        {"try wait \"5s\"", "try wait \"5s\""},
        {"CONFIG GET maxmemory", NULL},
        {"redis-cli --cluster fix", NULL},
        {"redis-cli -h n7 info", NULL},
        {"repair redis-cli -h", NULL},
        {"Valkey-CLI -C -H N3 Cluster Nodes", "nodes n3"},
        {"./redis-cli -e -u redis://10.0.0.4:6379 info", "info n4"},
        {"try redis-cli -h 'n3' ACL SETUSER a >B$c;", "try c.n3:call \"ACL SETUSER a >B$c;\""},
        {"try redis-cli -r 9 incr a", NULL},
        {"try redis-cli --cluster call n1:6379 flushall", NULL},
        {"redis-cli --cluster check n1:6379", NULL},
        {"redis-cli info | grep role", NULL},
        {"cat n1/redis.log", "cat n1/redis.log"},
    };
    Exam *exam = begin(1);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text line = {0};
        Error err = {{0}};
        uint32_t host = 1;
        bool fine = exam_translate_line(exam, rows[i].typed, &host, &line, &err);
        CU_ASSERT_EQUAL(fine, rows[i].want != NULL);
        CU_ASSERT_EQUAL(fine, err.text[0] == '\0');
        if (rows[i].want) CU_ASSERT_STRING_EQUAL(text_chars(&line), rows[i].want);
        CU_ASSERT_EQUAL(host, 1);
        text_deinit(&line);
    }
    exam_destroy(exam);
}

/* They were always refused there, so they must not change the points of a record. */
static void a_record_is_not_translated(void)
{
    static const char *const rows[][2] = {{"cluster nodes", "nodes n1"},
                                          {"cause b", "cause 2"},
                                          {"2", "cause 2"},
                                          {"repair CONFIG SET maxmemory 0", "c.n1:call"}};
    Session session = {.exam = begin(3)};
    uint32_t points = exam_points(session.exam);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text out = {0};
        Error err = {{0}};
        CU_ASSERT_FALSE(session_line(&session, rows[i][0], &out, &err));
        CU_ASSERT_PTR_NOT_NULL(strstr(err.text, rows[i][1]));
        text_deinit(&out);
    }
    CU_ASSERT_EQUAL(exam_points(session.exam), points);
    CU_ASSERT_EQUAL(exam_chosen(session.exam), EXAM_CHOICES);
    exam_destroy(session.exam);
    session_deinit(&session);
}

void test_exam_suite(void)
{
    CU_pSuite suite = CU_add_suite("exam", NULL, NULL);
    CU_add_test(suite, "every night has an alarm and a repair",
                every_night_has_an_alarm_and_a_repair);
    CU_add_test(suite, "a repair has no word for the truth", a_repair_has_no_word_for_the_truth);
    CU_add_test(suite, "a mistake tells nothing of a reply", a_mistake_tells_nothing_of_a_reply);
    CU_add_test(suite, "a look takes the same time everywhere",
                a_look_takes_the_same_time_everywhere);
    CU_add_test(suite, "students get the marks that they deserve",
                students_get_the_marks_that_they_deserve);
    CU_add_test(suite, "lost writes cost by their order of magnitude",
                lost_writes_cost_by_their_order_of_magnitude);
    CU_add_test(suite, "sixty points are enough to pass", sixty_points_are_enough_to_pass);
    CU_add_test(suite, "commands of Redis become lines of the exam",
                commands_of_redis_become_lines_of_the_exam);
    CU_add_test(suite, "a record is not translated", a_record_is_not_translated);
    CU_add_test(suite, "a record is read as editors leave it",
                a_record_is_read_as_editors_leave_it);
}
