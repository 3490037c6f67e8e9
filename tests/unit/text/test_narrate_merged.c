/* test_narrate_merged.c -- the sentences of the log, read back and compared with the records. */
#include "lua/host/script.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/trace/fault.h"
#include "sim/trace/record.h"
#include "tests/support/depth.h"
#include "viz/text/narrate.h"

#include <CUnit/CUnit.h>
#include <ctype.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_narrate_merged_suite(void);

#define NODES         8u /* few enough that lists are seldom shortened; n1 is host 0 and node 0 */
#define MERGED_WITHIN (6 * SIM_SEC)
#define LIST          "(n[0-9][-n0-9, ad]*)"

typedef enum Kind {
    SUSPECTS,
    MARKS,
    HEARS,
    GOES_DOWN,
    ASKS,
    VOTES,
    WINS,
    PROMOTED,
    FOLLOWS,
    SYNCS,
    KIND_COUNT
} Kind;

/* An event of the trace, or what a sentence says. Sets have a bit for each node. */
typedef struct Statement {
    Kind kind;
    SimTime time;
    uint32_t hosts, peers; /* no peers: 0 */
    uint32_t pairs;        /* of a sentence: for how many pairs it claims to hold; 0: for all */
} Statement;

typedef ARRAY_OF(Statement) Statements;

/* The patterns of the log's sentences. The first group of a pattern matches the hosts, and the second the peers. */
static const struct {
    Kind kind;
    const char *pattern;
} sentences[] = {
    {SUSPECTS, "^" LIST " suspects? " LIST},
    {MARKS, "^" LIST " ha.* marks? " LIST " as FAIL"},
    {MARKS, "^(enough) reports .* mark " LIST " as FAIL"},
    {HEARS, "^" LIST " learn.* that " LIST " (is|are) FAIL"},
    {GOES_DOWN, "ok -> fail at " LIST},
    {ASKS, "^" LIST " requests? votes"},
    {VOTES, "^" LIST " votes? for " LIST},
    {WINS, "^" LIST " win"},
    {PROMOTED, "^" LIST " [a-z]+ promoted"},
    {FOLLOWS, "^" LIST " become.* of " LIST},
    {FOLLOWS, "[:;] " LIST " of " LIST},
    {SYNCS, "^" LIST " [a-z]+ in sync with " LIST},
    {SYNCS, "[:;] " LIST " with " LIST},
};

typedef struct Log {
    regex_t patterns[ARRAY_LENGTH(sentences)];
    Statements said, events;
    Text text;
    Script *script;
    bool is_shortened; /* some sentence has an abridged list of nodes */
} Log;

/* --- reading --- */

static uint32_t read_list(const char *text, regmatch_t match)
{
    uint32_t set = 0, last = 0;
    for (regoff_t i = match.rm_so; i < match.rm_eo; i++) {
        if (text[i] != 'n' || !isdigit((unsigned char)text[i + 1])) continue;
        uint32_t node = (uint32_t)strtoul(text + i + 1, NULL, 10) - 1;
        uint32_t first = i > 0 && text[i - 1] == '-' ? last : node;
        for (uint32_t k = first; k <= node && k < NODES; k++) set |= 1u << k;
        last = node;
    }
    return set;
}

static void read_sentence(void *context, SimTime time, const char *text, Style style)
{
    Log *log = context;
    const char *share = strstr(text, ", in ");
    regmatch_t match[3];
    text_append(&log->text, "%s%s\n", style == STYLE_BAD ? "! " : "", text);
    log->is_shortened |= strstr(text, "...)") && !strstr(text, "network");
    for (size_t i = 0; i < ARRAY_LENGTH(sentences) && !strstr(text, "collisions"); i++) {
        for (const char *at = text; regexec(&log->patterns[i], at, 3, match, 0) == 0;
             at += match[0].rm_eo) {
            Statement said = {sentences[i].kind, time, read_list(at, match[1]),
                              read_list(at, match[2]),
                              share ? (uint32_t)strtoul(share + strlen(", in "), NULL, 10) : 0};
            if (said.hosts == 0) { /* the sentence names no hosts */
                said.hosts = UINT32_MAX;
                said.pairs = (uint32_t)__builtin_popcount(said.peers);
            }
            array_push(NULL, &log->said, said);
        }
    }
}

static Kind kind_of(const TraceRecord *record, NodeId *peer)
{
    switch (record->type) {
    case TRACE_SUSPECTED: *peer = record->u.SUSPECTED.peer; return SUSPECTS;
    case TRACE_FAILED: *peer = record->u.FAILED.peer; return MARKS;
    case TRACE_FAIL_HEARD: *peer = record->u.FAIL_HEARD.peer; return HEARS;
    case TRACE_VOTE_GRANTED: *peer = record->u.VOTE_GRANTED.candidate; return VOTES;
    case TRACE_REPL_SYNCED: *peer = record->u.REPL_SYNCED.primary; return SYNCS;
    case TRACE_ELECTION_STARTED: return ASKS;
    case TRACE_ELECTION_WON: return WINS;
    case TRACE_SELF_STATE: return record->u.SELF_STATE.state == STATE_OK ? KIND_COUNT : GOES_DOWN;
    case TRACE_ROLE_CHANGED:
        *peer = record->u.ROLE_CHANGED.primary;
        return *peer == NODE_NONE ? PROMOTED : FOLLOWS;
    default: return KIND_COUNT;
    }
}

static void read_events(Log *log)
{
    const Trace *trace = sim_trace(script_sim(log->script));
    bool is_ok[NODES] = {false};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        NodeId peer = NODE_NONE;
        trace_get(trace, seq, &record);
        Kind kind = kind_of(&record, &peer);
        if (kind != KIND_COUNT && (kind != GOES_DOWN || is_ok[record.host]))
            array_push(NULL, &log->events,
                       (Statement){kind, record.time, 1u << record.host,
                                   peer == NODE_NONE ? 0 : 1u << peer, 0});
        if (record.type == TRACE_SELF_STATE) is_ok[record.host] = kind != GOES_DOWN;
        if (record.type == TRACE_PROCESS_STARTED) is_ok[record.host] = false;
    }
}

static void log_open(Log *log, const char *source, uint64_t seed)
{
    Error err = {{0}};
    Printer printer = {.width = PRINTER_WIDTH};
    *log = (Log){.script = script_create("log.lua", source, strlen(source),
                                         &(ScriptOptions){.seed = seed}, &err)};
    bool ok = log->script && script_run(log->script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED;
    if (!ok) printf("\n    %s\n", err.text);
    CU_ASSERT_TRUE_FATAL(ok);
    for (size_t i = 0; i < ARRAY_LENGTH(sentences); i++)
        CU_ASSERT_EQUAL_FATAL(regcomp(&log->patterns[i], sentences[i].pattern, REG_EXTENDED), 0);
    Narrator *narrator = narrator_create(sim_trace(script_sim(log->script)), &printer);
    narrator_pass_events(narrator, read_sentence, log);
    narrator_finish(narrator);
    narrator_destroy(narrator);
    text_deinit(&printer.out);
}

static void log_close(Log *log)
{
    for (size_t i = 0; i < ARRAY_LENGTH(sentences); i++) regfree(&log->patterns[i]);
    array_deinit(NULL, &log->said);
    array_deinit(NULL, &log->events);
    text_deinit(&log->text);
    script_destroy(log->script);
}

/* --- comparing --- */

static bool covers(const Statement *said, const Statement *event)
{
    return said->kind == event->kind && (said->hosts & event->hosts) != 0 &&
           (said->peers & event->peers) == event->peers && said->time <= event->time &&
           event->time <= said->time + MERGED_WITHIN;
}

static bool is_true(const Log *log, const Statement *said)
{
    uint32_t peers[NODES] = {0}, found = 0;
    bool is_whole = true;
    for (uint32_t i = 0; i < log->events.count; i++) {
        const Statement *event = &log->events.items[i];
        if (covers(said, event))
            peers[__builtin_ctz(event->hosts)] |= event->peers ? event->peers : 1;
    }
    for (uint32_t host = 0; host < NODES; host++) {
        uint32_t claimed = said->peers ? said->peers & ~(1u << host) : 1;
        found += (uint32_t)__builtin_popcount(peers[host]);
        if (said->hosts >> host & 1) is_whole = is_whole && peers[host] == claimed;
    }
    if (said->kind == SUSPECTS && (said->hosts & said->peers) != 0) return false;
    return said->pairs > 0 ? found >= said->pairs : is_whole;
}

static bool leads_to(const Statement *cause, const Statement *effect)
{
    bool same_host = cause->hosts == effect->hosts, same_peer = cause->peers == effect->peers;
    switch ((int)effect->kind) {
    case MARKS: return cause->kind == SUSPECTS && same_peer;
    case HEARS: return cause->kind == MARKS && same_peer;
    case GOES_DOWN: return cause->kind <= HEARS && same_host;
    case VOTES: return cause->kind == ASKS && cause->hosts == effect->peers;
    case WINS: return cause->kind == VOTES && cause->peers == effect->hosts;
    case PROMOTED: return (cause->kind == WINS || cause->kind == ASKS) && same_host;
    case FOLLOWS: return cause->kind == PROMOTED && cause->hosts == effect->peers;
    case SYNCS: return cause->kind == FOLLOWS && same_host;
    default: return false;
    }
}

/* Returns whether the event has a sentence, and each of its causes has an earlier sentence. */
static bool is_in_order(const Log *log, uint32_t index)
{
    const Statement *effect = &log->events.items[index];
    uint32_t end = log->said.count;
    while (end > 0 && !covers(&log->said.items[end - 1], effect)) end--;
    for (uint32_t i = 0; i < index; i++) {
        uint32_t at = 0;
        if (!leads_to(&log->events.items[i], effect)) continue;
        while (at < end && !covers(&log->said.items[at], &log->events.items[i])) at++;
        if (at == end) return false;
    }
    return end > 0;
}

static void expect_statement(bool holds, const char *problem, uint32_t seed, const Statement *what)
{
    if (!holds)
        printf("\n    seed %u, %.3f s, kind %d: %s", seed, (double)what->time / 1e9,
               (int)what->kind, problem);
    CU_ASSERT_TRUE(holds);
}

static void merged_lines_agree_with_the_records(void)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    uint32_t merged[KIND_COUNT] = {0}, runs = test_depth(90, 900), compared = 0;
    for (uint32_t seed = 1; seed <= runs; seed++) {
        Text source = {0};
        Log log;
        text_append(&source,
                    "profile '%s'\n"
                    "local c = cluster { primaries = 4, replicas = 1, node_timeout = '2s', formed "
                    "= true }\n"
                    "wait '2s' for _, each in ipairs(c:replicas()) do each:call 'CLUSTER FAILOVER' "
                    "wait '150ms' end\n"
                    "nemesis { kinds = { 'kill', 'freeze', 'cut', 'isolate', 'one_way', 'failover' "
                    "}, every = '%us', heal = '6s' }\n"
                    "wait '40s'",
                    profiles[seed % 3], 1 + seed % 4);
        log_open(&log, text_chars(&source), seed);
        read_events(&log);

        for (uint32_t i = 0; i < log.said.count; i++) {
            const Statement *said = &log.said.items[i];
            merged[said->kind] +=
                __builtin_popcount(said->hosts) > 1 ||
                (i > 0 && said[-1].kind == said->kind && said[-1].time == said->time);
            expect_statement(is_true(&log, said), "false", seed, said);
        }
        for (uint32_t i = 0; i < log.events.count && !log.is_shortened; i++)
            expect_statement(is_in_order(&log, i), "missing or too early", seed,
                             &log.events.items[i]);
        compared += !log.is_shortened;
        log_close(&log);
        text_deinit(&source);
    }
    CU_ASSERT_TRUE(compared * 2 > runs);
    for (int kind = 0; kind < KIND_COUNT; kind++) CU_ASSERT_TRUE(merged[kind] > 0);
}

/* --- single sentences --- */

static bool says(const Log *log, const char *text)
{
    return strstr(text_chars(&log->text), text) != NULL;
}

static void clients_are_not_counted_as_nodes(void)
{
    Log log;
    log_open(&log,
             "local c = cluster { primaries = 9, replicas = 1, zones = { 'a', 'b', 'c' }, formed = "
             "true }\n"
             "local shop = c:client { name = 'shop', zone = 'a' }\n"
             "isolate { c.n2, c.n4, c.n6, c.n8, c.n10, c.n12 }\n"
             "isolate { shop, table.unpack(c:zone 'a') }",
             1);

    CU_ASSERT_TRUE(says(&log, "12 nodes (n1, n3, n5, ...) and shop on the other"));
    CU_ASSERT_TRUE(says(&log, "the 6 nodes of a and shop on one side"));
    log_close(&log);
}

static void a_copy_of_a_wiped_primary_is_bad_news(void)
{
    Log log;
    log_open(&log,
             "local c = cluster { primaries = 3, replicas = 1, keys = 600, formed = true }\n"
             "wait '1s' c.n1:restart { wipe = true } wait '10s'",
             1);

    CU_ASSERT_TRUE(says(&log, "! n5 overwrites its data with that of n1, which has become a new"));
    CU_ASSERT_FALSE(says(&log, "in sync with"));
    log_close(&log);
}

static void planned_stops_are_not_faults(void)
{
    Log log;
    uint32_t count, planned = 0, faults = 0;
    log_open(
        &log,
        "local c = cluster { primaries = 4, replicas = 1, node_timeout = '2s', formed = true }\n"
        "wait '2s' c:scale { primaries = 3 } c:rolling_restart() c.n1:kill()",
        1);
    Metrics *metrics = metrics_create();
    metrics_read(metrics, sim_trace(script_sim(log.script)));
    const Annotation *marks = metrics_annotations(metrics, &count);
    for (uint32_t i = 0; i < count; i++) {
        planned += marks[i].is_planned;
        faults += marks[i].kind == ANNOTATION_FAULT && !marks[i].is_planned;
    }

    CU_ASSERT_EQUAL(planned, 2 + 6);
    CU_ASSERT_EQUAL(faults, 1);
    CU_ASSERT_TRUE(says(&log, "\nn4 is switched off after its removal"));
    CU_ASSERT_TRUE(says(&log, "shuts down for its restart"));
    CU_ASSERT_TRUE(says(&log, "the old primary has no slots left"));
    CU_ASSERT_FALSE(says(&log, "power") || says(&log, "n4 is promoted") ||
                    says(&log, "! cluster state"));
    metrics_destroy(metrics);
    log_close(&log);
}

void test_narrate_merged_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_narrate_merged", NULL, NULL);
    CU_ADD_TEST(suite, merged_lines_agree_with_the_records);
    CU_ADD_TEST(suite, clients_are_not_counted_as_nodes);
    CU_ADD_TEST(suite, a_copy_of_a_wiped_primary_is_bad_news);
    CU_ADD_TEST(suite, planned_stops_are_not_faults);
}
