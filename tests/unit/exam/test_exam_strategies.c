/* test_exam_strategies.c -- under version 2 of the exam's rules, a student who inspects passes; one who guesses fails.
 *
 * THOROUGH=1 plays seeds 1 to 100, and prints how many each strategy passes. */
#include "lua/classroom/exam/causes.h"
#include "lua/classroom/exam/debriefing.h"
#include "lua/classroom/exam/session.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdarg.h>
#include <stdio.h>

void test_exam_strategies_suite(void);

#define SEEDS             100u
#define BLIND_PERCENT_MAX 3u
#define ROW_SIZE          128

static Session begin(uint64_t seed)
{
    Error err;
    Session session = {.exam = exam_create(seed, EXAM_RULES_2, &err)};
    CU_ASSERT_PTR_NOT_NULL_FATAL(session.exam);
    return session;
}

/* Ends the exam, frees the session, and returns the points. */
static uint32_t finish(Session *session)
{
    exam_give_up(session->exam);
    uint32_t points = exam_points(session->exam);
    exam_destroy(session->exam);
    session_deinit(session);
    return points;
}

__attribute__((format(printf, 2, 3))) static bool type(Session *session, const char *format, ...)
{
    char line[1024];
    Text out = {0};
    Error err;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(line, sizeof(line), format, arguments);
    va_end(arguments);
    bool ok = session_line(session, line, &out, &err);
    text_deinit(&out);
    return ok;
}

/* --- a student who reads only the replies, and applies the remedies of the course --- */

/* Runs an inspection command of the exam on a node (1 is n1), and returns the reply. */
static const char *inspect(Session *session, const char *what, int node)
{
    CU_ASSERT_TRUE_FATAL(type(session, "%s n%d", what, node));
    return text_chars(&session->looks.items[session->looks.count - 1].reply);
}

static const char *copy_row(const char *list, int node, char row[ROW_SIZE])
{
    for (int i = 0; i < node; i++) list += strcspn(list, "\n") + 1;
    snprintf(row, ROW_SIZE, "%.*s", (int)strcspn(list, "\n"), list);
    return row;
}

/* The first node whose row of CLUSTER NODES has this text; 0: none. */
static int node_with(const char *list, const char *text)
{
    char row[ROW_SIZE];
    for (int node = 1; node <= EXAM_HOSTS; node++) {
        if (strstr(copy_row(list, node, row), text)) return node;
    }
    return 0;
}

static int replica_of(const char *list, int primary)
{
    return node_with(list, (const char[]){' ', 'n', (char)('0' + primary), '\0'});
}

static bool answer(Session *session, const char *cause, int node, const char *remedy)
{
    return type(session, "cause %s n%d", cause, node) &&
           type(session, "repair local n = c.n%d %s", node, remedy);
}

static bool solve_failed_primary(Session *session, const char *list, int primary)
{
    if (node_with(list, "slave,fail?"))
        return answer(session, "partition", node_with(list, "myself"), "n:plug_in()");
    const char *info = inspect(session, "info", primary);
    if (strstr(info, "refused")) return answer(session, "crashed", primary, "n:restart()");
    if (strstr(info, "no reply")) return answer(session, "frozen", primary, "n:thaw()");
    if (strstr(info, "role:master")) return answer(session, "partition", primary, "n:plug_in()");
    int replica = replica_of(list, primary);
    if (node_with(list, "nofailover") == replica)
        return answer(session, "no-failover", replica, "n:failover { force = true }");
    return strstr(inspect(session, "log", replica), "without enough votes") &&
           answer(session, "bus-port", replica,
                  "n:firewall { bus = 'open' } n:failover { force = true }");
}

/* Inspects a shard, and submits its diagnosis and repair. Returns false if nothing is wrong with the shard. */
static bool solve_shard(Session *session, const char *list, int primary)
{
    char row[ROW_SIZE], remedy[ROW_SIZE];
    const char *last_range = strrchr(copy_row(list, primary, row), ' ');
    if (last_range && last_range[-1] != ' ') {
        snprintf(remedy, sizeof(remedy), "n:call 'CLUSTER ADDSLOTS %ld'",
                 strtol(last_range, NULL, 10) - 1);
        if (last_range[1] != '[') return answer(session, "unassigned", primary, remedy);
    }
    const char *info = inspect(session, "info", primary);
    int replica = replica_of(list, primary);
    if (strstr(info, "no reply"))
        return answer(session, "client-port", primary, "n:firewall { client = 'open' }");
    if (strstr(info, "NOREPLICAS") && strstr(inspect(session, "log", replica), "AUTH"))
        return answer(session, "password", replica, "n:call 'CONFIG SET masterauth \"\"'");
    if (strstr(info, "TRYAGAIN") && strstr(inspect(session, "nodes", primary), "->-"))
        return answer(session, "open-slot", primary, "c:fix()");
    const char *key =
        strstr(info, "OOM") ? strstr(inspect(session, "log", primary), "report:") : NULL;
    if (!key) return false;
    snprintf(remedy, sizeof(remedy), "n:call 'DEL %.*s'", (int)strcspn(key, ","), key);
    return answer(session, "memory", primary, remedy);
}

static bool solve(Session *session)
{
    char row[ROW_SIZE];
    const char *list = "";
    for (int node = 1; !strstr(list, "myself"); node++) list = inspect(session, "nodes", node);
    int failed = node_with(list, "master,fail");
    if (failed) return solve_failed_primary(session, list, failed);
    for (int node = 1; node <= EXAM_HOSTS; node++) {
        if (strstr(copy_row(list, node, row), "master") && solve_shard(session, list, node))
            return true;
    }
    return false;
}

/* Without THOROUGH, only the first seed of each cause is played. */
static void inspections_lead_to_a_pass(void)
{
    uint32_t seen[EXAM_CAUSES] = {0}, passed = 0, lowest = EXAM_MOST;
    for (uint32_t seed = 1; seed <= SEEDS; seed++) {
        if (seen[exam_choice_of_seed(seed) / EXAM_HOSTS]++ >= test_depth(1, SEEDS)) continue;
        Session session = begin(seed);

        CU_ASSERT_TRUE(solve(&session));

        CU_ASSERT_EQUAL(exam_outcome(session.exam)->needless, 0);
        uint32_t points = finish(&session);
        if (points < EXAM_PASS) fprintf(stderr, "seed %u: %u points\n", seed, points);
        passed += points >= EXAM_PASS;
        if (points < lowest) lowest = points;
    }
    CU_ASSERT_EQUAL(passed, test_depth(EXAM_CAUSES, SEEDS));
    CU_ASSERT_TRUE(lowest >= 85);
    if (test_depth(false, true))
        printf("inspections: %u passed, with at least %u points\n", passed, lowest);
}

/* --- other repairs --- */

#define ON_ALL(action) "for _, each in ipairs(c.nodes) do " action " end "
#define CONFIGURE_ALL(setting)                                                                     \
    ON_ALL("each:call 'CONFIG SET " setting "' each:call 'CONFIG REWRITE'")

/* In these scripts, n is the faulty node, and `other` is the other node of its shard. */
static const struct {
    uint32_t seed;
    const char *script;
} other_repairs[] = {
    {4, "n:call 'CONFIG SET cluster-replica-no-failover no'"},
    {16, CONFIGURE_ALL("maxmemory 100mb")},
    {7, CONFIGURE_ALL("masterauth \"\"")},
    {4,
     "n:failover { force = true } wait '5s' " ON_ALL("if each:role() then each:forget(other) end")},
    {1, "other:failover { force = true }"},
    {1, ON_ALL("each:firewall { client = 'open' }")},
    {10, ON_ALL("each:firewall { bus = 'open' }") "n:failover { force = true }"},
    {10, "n:firewall { bus = 'open' } wait '70s' n:failover { force = true }"},
    {10, "n:firewall { bus = 'open' } n:failover { takeover = true }"},
    {10, "n:firewall { bus = 'open' } " CONFIGURE_ALL("cluster-replica-validity-factor 0")},
    {21, "n:plug_in() n:restart()"},
    {21, "n:plug_in() n:meet(c.n2)"},
    {8, "other:restart() n:restart()"},
    {5, "n:restart()"},
    {4, "n:failover { takeover = true }"},
    {4, CONFIGURE_ALL("cluster-replica-no-failover no")},
    {7, "n:restart()"},
    {7, "other:call 'CONFIG SET min-replicas-to-write 0'"},
    {7, CONFIGURE_ALL("min-replicas-to-write 0")},
    {2,
     "local slot, id = n:call('CLUSTER NODES'):match '(%d+)%->%-(%x+)' local to for i, each in "
     "ipairs(c.nodes) do if each:call 'CLUSTER MYID' == id then to = i end end n:call('MIGRATE', "
     "'10.0.0.' .. to, 6379, '', 0, 5000, 'KEYS', table.unpack(n:call('CLUSTER', 'GETKEYSINSLOT', "
     "slot, 9999))) c.nodes[to]:setslot(tonumber(slot), 'node', c.nodes[to]) " ON_ALL(
         "each:call('CLUSTER', 'SETSLOT', slot, 'NODE', id)")},
    {3, "c:fix()"},
    {3, "local slot = tonumber(n:call('CLUSTER NODES'):match '%d%-(%d+) %d') + 1 " ON_ALL(
            "each:setslot(slot, 'node', n)")},
    {16, "n:call 'CONFIG SET maxmemory 0'"},
    {16, "n:call('UNLINK', n:call('KEYS report:*')[1])"},
};

static void other_repairs_pass_too(void)
{
    for (uint32_t i = 0; i < test_depth(5, ARRAY_LENGTH(other_repairs)); i++) {
        char script[900];
        uint32_t choice = exam_choice_of_seed(other_repairs[i].seed);
        int node = (int)(choice % EXAM_HOSTS) + 1, other = 0;
        Session session = begin(other_repairs[i].seed);
        const char *list = "";
        for (int asked = 1; !strstr(list, "myself"); asked++)
            list = inspect(&session, "nodes", asked);
        for (int each = 1; each <= EXAM_HOSTS; each++) {
            if (replica_of(list, each) == node || replica_of(list, node) == each) other = each;
        }
        inspect(&session, "log", node);
        snprintf(script, sizeof(script), "local other = c.n%d %s", other, other_repairs[i].script);

        CU_ASSERT_TRUE(answer(&session, exam_causes[choice / EXAM_HOSTS].word, node, script));

        ExamOutcome outcome = *exam_outcome(session.exam);
        uint32_t points = finish(&session);
        bool ok =
            outcome.is_served && outcome.needless == 0 && !outcome.trouble.text[0] && points >= 70;
        if (!ok) fprintf(stderr, "%s: %u points %s\n", script, points, outcome.trouble.text);
        CU_ASSERT_TRUE(ok);
    }
}

/* --- blind strategies --- */

#define STOCK_REMEDIES                                                                             \
    "for _, n in ipairs(c.nodes) do n:firewall { bus = 'open', client = 'open' } n:plug_in() "     \
    "n:thaw() "                                                                                    \
    "if not n:role() then n:restart() end n:call 'CONFIG SET maxmemory 0 masterauth \"\"' end "    \
    "wait '70s' "                                                                                  \
    "for _, n in ipairs(c.nodes) do if n:role() == 'replica' and n:replication() ~= 'connected' "  \
    "then "                                                                                        \
    "n:failover { force = true } end end c:fix()"

static bool diagnose(Session *session, uint32_t choice)
{
    return type(session, "cause %s n%u", exam_causes[choice / EXAM_HOSTS].word,
                choice % EXAM_HOSTS + 1);
}

/* Returns the diagnosis that is right most often in SEEDS seeds from `first` on. *count is how often. */
static uint32_t best_guess(uint64_t first, uint32_t *count)
{
    uint32_t counts[EXAM_CHOICES] = {0}, best = 0;
    for (uint64_t seed = first; seed < first + SEEDS; seed++) {
        uint32_t choice = exam_choice_of_seed(seed);
        if (++counts[choice] > counts[best]) best = choice;
    }
    *count = counts[best];
    return best;
}

static void no_guess_is_often_right(void)
{
    for (uint64_t first = 0; first < 10000; first += 97) {
        uint32_t count;
        best_guess(first, &count);
        CU_ASSERT_TRUE(count <= BLIND_PERCENT_MAX);
    }
}

/* Appends all that a student can read at no cost, and the repair that the debriefing offers. */
static void observe(uint64_t seed, Text *shown, Text *remedy)
{
    Error err;
    Debriefing debriefing;
    Session session = begin(seed);
    session_greet(&session, shown);
    (void)session_line(&session, "help", shown, &err);
    session_points(session.exam, shown);
    CU_ASSERT_FALSE(type(&session, "try c:fix()"));
    exam_give_up(session.exam);
    debriefing_init(&debriefing, session.exam);
    CU_ASSERT_TRUE(debriefing.outcome.is_served && debriefing.outcome.needless == 0);
    text_append(remedy, "%s", text_chars(&debriefing.script));
    debriefing_deinit(&debriefing);
    finish(&session);
}

/* Submits `count` diagnoses from `first` on, and then the repair. */
static bool passes(uint64_t seed, uint32_t first, uint32_t count, const char *repair)
{
    Session session = begin(seed);
    for (uint32_t i = 0; i < count; i++) CU_ASSERT_EQUAL(diagnose(&session, first + i), i == 0);
    CU_ASSERT_TRUE(type(&session, "repair %s", repair));
    CU_ASSERT_TRUE(exam_outcome(session.exam)->is_served);
    return finish(&session) >= EXAM_PASS;
}

/* Without inspections, every seed looks the same, so no guess beats the best fixed guess. The guessers are even given
 * the right repair. */
static void blind_strategies_fail(void)
{
    Text first_shown = {0};
    uint32_t seeds = test_depth(2, SEEDS), count, best = best_guess(1, &count);
    uint32_t stock = 0, guessed = 0, repeated = 0;
    for (uint32_t seed = 1; seed <= seeds; seed++) {
        Text shown = {0}, remedy = {0};
        observe(seed, &shown, &remedy);
        if (seed == 1) text_append(&first_shown, "%s", text_chars(&shown));
        CU_ASSERT_STRING_EQUAL(text_chars(&shown), text_chars(&first_shown));
        stock += passes(seed, best, 1, STOCK_REMEDIES);
        guessed += passes(seed, best, 1, text_chars(&remedy));
        repeated += passes(seed, 0, EXAM_CHOICES, text_chars(&remedy));
        text_deinit(&shown);
        text_deinit(&remedy);
    }
    uint32_t limit = seeds * BLIND_PERCENT_MAX / 100;
    CU_ASSERT_TRUE(stock <= limit && guessed <= limit && repeated <= limit);
    if (seeds == SEEDS)
        printf("passed: stock remedies %u, best guess %u, repeated diagnoses %u\n", stock, guessed,
               repeated);
    text_deinit(&first_shown);
}

/* --- prices and lessons --- */

/* In seed 5, n4 is frozen, and the machine of n3 is off. */
static void only_actions_on_healthy_nodes_cost_more(void)
{
    uint32_t count;
    Session session = begin(5);

    answer(&session, "frozen", 4,
           "n:thaw() c.n3:restart() c.n1:call 'PING' c.n1:thaw() c.n2:call 'SAVE'");

    CU_ASSERT_EQUAL(exam_item(session.exam, EXAM_NEEDLESS, &count), -30);
    CU_ASSERT_EQUAL(finish(&session), 100 - 2 - 4 * 2 - 30 + 10);
}

/* In seed 16, n1 is full, and n2 belongs to another shard. */
static void only_the_faulty_setting_is_free_on_all_nodes(void)
{
    Session session = begin(16);

    answer(&session, "memory", 1,
           "n:call 'CONFIG SET maxmemory 0' c.n2:call 'CONFIG SET maxmemory 0' c.n2:call 'CONFIG "
           "SET hz 20' c.n2:forget(c.n3)");

    CU_ASSERT_EQUAL(exam_outcome(session.exam)->needless, 2);
    finish(&session);
}

static void reading_is_no_action(void)
{
    for (ExamRules rules = EXAM_RULES_1; rules <= EXAM_RULES_2; rules++) {
        Error err;
        Session session = {.exam = exam_create(5, rules, &err)};

        type(&session, "repair for _, line in ipairs { %s, %s, %s } do c.n1:call(line) end",
             "'ROLE', 'config get hz', 'CLUSTER NODES'",
             "'CLIENT LIST', 'SCAN 0', 'CLUSTER LINKS', 'KEYS a', 'MGET a', 'MEMORY USAGE a', "
             "'CLUSTER REPLICAS a', 'SLOWLOG GET'",
             "'DEL list', 'CONFIG SET hz 10', 'CONFIG \"SET\" hz 10', 'EVAL return 0'");

        CU_ASSERT_EQUAL(exam_outcome(session.exam)->actions, rules == EXAM_RULES_1 ? 8 + 4 : 4);
        finish(&session);
    }
}

/* The incident closed-bus-port teaches this symptom. In seed 1, the client port of n3 is closed. */
static void a_closed_client_port_sets_no_flag(void)
{
    Session session = begin(1);

    CU_ASSERT_PTR_NOT_NULL(strstr(inspect(&session, "info", 3), "no reply"));
    const char *list = inspect(&session, "nodes", 1);

    CU_ASSERT_TRUE(strstr(list, "myself") && !strstr(list, "fail"));
    finish(&session);
}

static void every_cause_names_a_part_of_the_course(void)
{
    glob_t files;
    Text course = {0};
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/*/*.lua", 0, NULL, &files), 0);
    for (size_t i = 0, size; i < files.gl_pathc; i++) {
        char *source = script_read_file(files.gl_pathv[i], &size);
        const char *title = strstr(source, "\ntitle ");
        if (title) text_append(&course, "%.*s", (int)strcspn(title + 1, "\n"), title + 1);
        free(source);
    }
    for (uint32_t i = 0; i < EXAM_CAUSES; i++) {
        const char *lesson = exam_causes[i].lesson;
        CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&course), lesson + strcspn(lesson, "\"")));
    }
    text_deinit(&course);
    globfree(&files);
}

void test_exam_strategies_suite(void)
{
    CU_pSuite suite = CU_add_suite("exam strategies", NULL, NULL);
    CU_add_test(suite, "inspections lead to a pass", inspections_lead_to_a_pass);
    CU_add_test(suite, "other repairs pass too", other_repairs_pass_too);
    CU_add_test(suite, "only the faulty setting is free on all nodes",
                only_the_faulty_setting_is_free_on_all_nodes);
    CU_add_test(suite, "reading is no action", reading_is_no_action);
    CU_add_test(suite, "a closed client port sets no flag", a_closed_client_port_sets_no_flag);
    CU_add_test(suite, "no guess is often right", no_guess_is_often_right);
    CU_add_test(suite, "blind strategies fail", blind_strategies_fail);
    CU_add_test(suite, "only actions on healthy nodes cost more",
                only_actions_on_healthy_nodes_cost_more);
    CU_add_test(suite, "every cause names a part of the course",
                every_cause_names_a_part_of_the_course);
}
