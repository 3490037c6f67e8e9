/* test_trace_reports.c -- sets of nodes, and one record for several failure reports against a record for each
 * (docs/reference/trace.md §4 and §8). */
#include "sim/trace/report_change.h"

#include "sim/analysis/export/jsonl.h"
#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_trace_reports_suite(void);

#define NODES 150 /* a set of them takes three 64-bit words */
#define WORDS BITSET_WORDS(NODES_MAX)

/* clang-format off */
#define RECORD(NAME, who, ...) (TraceRecord){.host = (who), .type = TRACE_##NAME, .u.NAME = {__VA_ARGS__}}
/* clang-format on */

static TraceText bytes_of(const Text *text)
{
    return (TraceText){text_chars(text), text->size};
}

/* --- sets --- */

static void sets_of_any_density_are_read_back(void)
{
    Rng rng = rng_derive(1, "sets", 0);
    for (uint32_t round = 0; round < 300; round++) {
        uint64_t words[WORDS] = {0};
        uint32_t nodes = round % 10 == 0 ? NODES_MAX : 1 + rng_below(&rng, 300);
        uint32_t gap = 1 + rng_below(&rng, round % 2 ? 4 : 200),
                 run = 1 + rng_below(&rng, 1 + round % 90);
        for (uint32_t at = rng_below(&rng, nodes); at < nodes; at += rng_below(&rng, gap)) {
            for (uint32_t left = 1 + rng_below(&rng, run); left > 0 && at < nodes; left--)
                bitset_add(words, at++);
        }
        Text bytes = {0};
        NodeSet set;
        nodeset_encode(words, WORDS, &bytes);

        CU_ASSERT_TRUE(nodeset_decode(bytes_of(&bytes), nodes, &set));
        uint32_t wrong = 0, highest = 0;
        for (uint32_t node = 0; node < NODES_MAX; node++) {
            wrong += nodeset_has(&set, (NodeId)node) != bitset_has(words, node);
            if (bitset_has(words, node)) highest = node;
        }
        CU_ASSERT_EQUAL(wrong, 0);
        CU_ASSERT_TRUE(bytes.size <= 4 + nodes / 8);
        CU_ASSERT_FALSE(nodeset_decode(bytes_of(&bytes), highest, &set));
        text_deinit(&bytes);
    }
}

static void malformed_sets_are_refused(void)
{
    static const TraceText rows[] = {
        {"\x02", 1},             /* a run without its length */
        {"\x01\x00", 2},         /* the mark of a bitmap after a run */
        {"\x81", 1},             /* it ends inside a number */
        {"\x00\x00", 2},         /* a bitmap without bytes */
        {"\x00\x00\x01\x00", 4}, /* its last byte is 0 */
        {"\x00\xFF\x7F\x01", 4}, /* it begins beyond all nodes */
        {"\x02\xFF\x7F", 3},     /* a run ends beyond all nodes */
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        NodeSet set;
        CU_ASSERT_FALSE(nodeset_decode(rows[i], NODES_MAX, &set));
    }
}

/* --- records --- */

typedef struct Run {
    Trace *trace;
    TraceState state;
} Run;

static uint64_t append(Run *run, TraceRecord record)
{
    record.time = run->state.time + (record.type == TRACE_SUSPECTED ? SIM_MS : 0);
    record.seq = trace_append(run->trace, &record);
    CU_ASSERT_TRUE(state_apply(&run->state, &record, NULL));
    return record.seq;
}

/* Starts a trace with NODES hosts, of which only the first runs a process. */
static void begin(Run *run)
{
    TraceHeader header = {.level = 1};
    run->trace = trace_create(NULL, &header);
    state_init(&run->state, NULL);
    for (uint16_t i = 0; i < NODES; i++) {
        char name[8], id[NODE_ID_SIZE + 1];
        snprintf(name, sizeof(name), "n%u", i + 1u);
        snprintf(id, sizeof(id), "%040u", i);
        append(run, RECORD(HOST_ADDED, i, .name = trace_text(name)));
        append(run, RECORD(NODE_DEFINED, i, .node = i, .id = trace_text(id)));
    }
    append(run, RECORD(PROCESS_STARTED, 0, .node = 0));
}

static void end(Run *run)
{
    state_deinit(&run->state);
    trace_destroy(run->trace);
}

static TraceRecord change_of(bool added, const uint64_t *peers, const uint64_t *reporters,
                             Text *bytes)
{
    text_clear(&bytes[0]);
    text_clear(&bytes[1]);
    nodeset_encode(peers, BITSET_WORDS(NODES), &bytes[0]);
    nodeset_encode(reporters, BITSET_WORDS(NODES), &bytes[1]);
    return RECORD(REPORTS_CHANGED, 0, .added = added, .peers = bytes_of(&bytes[0]),
                  .reporters = bytes_of(&bytes[1]));
}

/* Changes a part of a row or of a column of `held`, by [reporter][peer]: in `together` with one record, in `apart`
 * with a record for each report. */
static void change_some(Run *together, Run *apart, bool held[NODES][NODES], Rng *rng)
{
    uint64_t peers[WORDS] = {0}, reporters[WORDS] = {0};
    bool added = rng_below(rng, 3) > 0, is_row = rng_below(rng, 2) == 0;
    NodeId fixed = (NodeId)(rng_below(rng, 10) * 16);
    NodeId limit = (NodeId)(1 + rng_below(rng, NODES));
    uint32_t count = 0;
    uint64_t cause = append(apart, RECORD(SUSPECTED, 0, .peer = 1));
    for (NodeId i = 0; i < limit; i++) {
        Report report = is_row ? (Report){i, fixed} : (Report){fixed, i};
        if (held[report.reporter][report.peer] == added || rng_below(rng, 3) == 0) continue;
        held[report.reporter][report.peer] = added;
        bitset_add(peers, report.peer);
        bitset_add(reporters, report.reporter);
        append(apart, report_change_single(&(TraceRecord){.cause = cause}, added, report));
        count++;
    }
    Text bytes[2] = {{0}};
    TraceRecord record = change_of(added, peers, reporters, bytes);
    record.cause = append(together, RECORD(SUSPECTED, 0, .peer = 1));
    if (count > 0) append(together, record);
    text_deinit(&bytes[0]);
    text_deinit(&bytes[1]);
}

static void make_runs(Run *together, Run *apart, bool held[NODES][NODES])
{
    Rng rng = rng_derive(2, "reports", 0);
    begin(together);
    begin(apart);
    for (uint32_t i = 0; i < 120; i++) change_some(together, apart, held, &rng);
}

static uint32_t count_wrong(const ReportMatrix *reports, bool held[NODES][NODES])
{
    uint32_t wrong = 0, total = 0;
    NodeSet subjects;
    reports_subjects(reports, &subjects);
    for (NodeId peer = 0; peer < NODES; peer++) {
        uint32_t count = 0;
        for (NodeId reporter = 0; reporter < NODES; reporter++) {
            wrong += reports_has(reports, (Report){peer, reporter}) != held[reporter][peer];
            count += held[reporter][peer];
        }
        wrong += reports_count_about(reports, peer) != count;
        wrong += nodeset_has(&subjects, peer) != (count > 0);
        total += count;
    }
    return wrong + (reports->count != total);
}

static void one_record_folds_as_its_reports_do(void)
{
    bool held[NODES][NODES] = {{false}};
    Run together, apart;
    TraceState decoded;
    make_runs(&together, &apart, held);
    state_init(&decoded, NULL);

    trace_add_keyframe(together.trace, &together.state);
    trace_get_keyframe(together.trace, 0, &decoded);

    CU_ASSERT_TRUE(together.state.hosts.items[0].reports.count > 500);
    CU_ASSERT_EQUAL(count_wrong(&together.state.hosts.items[0].reports, held), 0);
    CU_ASSERT_EQUAL(count_wrong(&apart.state.hosts.items[0].reports, held), 0);
    CU_ASSERT_EQUAL(count_wrong(&decoded.hosts.items[0].reports, held), 0);
    state_deinit(&decoded);
    end(&together);
    end(&apart);
}

typedef struct TextSink {
    ExportSink sink;
    Text text;
} TextSink;

static bool take(ExportSink *sink, const char *chars, size_t size)
{
    text_append_bytes(&((TextSink *)sink)->text, chars, (uint32_t)size);
    return true;
}

static void json_lines_are_those_of_single_records(void)
{
    bool held[NODES][NODES] = {{false}};
    Run runs[2];
    TextSink sinks[2] = {{.sink = {take}}, {.sink = {take}}};
    make_runs(&runs[0], &runs[1], held);
    for (uint32_t i = 0; i < 2; i++) {
        uint64_t seq =
            append(&runs[i], RECORD(OPERATION_BEGUN, HOST_NONE, .name = trace_text("fix")));
        append(&runs[i], RECORD(OPERATION_ENDED, HOST_NONE, .operation = (uint32_t)seq));
        CU_ASSERT_TRUE(export_jsonl(runs[i].trace, &sinks[i].sink, NULL));
    }

    CU_ASSERT_TRUE(trace_count(runs[0].trace) * 2 < trace_count(runs[1].trace));
    CU_ASSERT_STRING_EQUAL(text_chars(&sinks[0].text), text_chars(&sinks[1].text));
    for (uint32_t i = 0; i < 2; i++) {
        text_deinit(&sinks[i].text);
        end(&runs[i]);
    }
}

static void runs_differ_by_their_reports_and_not_by_their_records(void)
{
    bool held[NODES][NODES] = {{false}};
    const uint64_t peers[WORDS] = {6}, reporter[WORDS] = {8};
    Text bytes[2] = {{0}};
    Run together, apart;
    TraceDifference found;
    make_runs(&together, &apart, held);
    CU_ASSERT_FALSE(trace_difference(together.trace, apart.trace, 1, &found));

    append(&together, RECORD(SUSPECTED, 0, .peer = 1));
    append(&apart, RECORD(SUSPECTED, 0, .peer = 1));
    uint64_t first = append(&together, change_of(true, peers, reporter, bytes));
    uint64_t second = append(&apart, RECORD(REPORT_ADDED, 0, .peer = 1, .reporter = 3));
    append(&apart, RECORD(REPORT_ADDED, 0, .peer = 4, .reporter = 3));

    CU_ASSERT_TRUE(trace_difference(together.trace, apart.trace, 1, &found));
    CU_ASSERT_TRUE(found.first == first && found.second == second);
    text_deinit(&bytes[0]);
    text_deinit(&bytes[1]);
    end(&together);
    end(&apart);
}

static void a_record_that_cannot_follow_changes_nothing(void)
{
    static const struct {
        bool added;
        uint64_t peers[3], reporters[3];
        const char *reason;
    } rows[] = {
        {true, {6}, {12}, "node 3's report on node 2 is already present"},
        {false, {4}, {24}, "node 4's report on node 2 is not present"},
        {false, {4, 1}, {8}, "node 3's report on node 64 is not present"},
        {true, {0}, {8}, "needs a peer and a reporter"},
        {true, {1}, {0, 0, UINT64_C(1) << 63}, "that are defined"},
    };
    Run run;
    Text bytes[2] = {{0}};
    begin(&run);
    append(&run, RECORD(REPORT_ADDED, 0, .peer = 2, .reporter = 3));
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        TraceRecord record = change_of(rows[i].added, rows[i].peers, rows[i].reporters, bytes);
        record.seq = run.state.seq + 1;

        CU_ASSERT_FALSE(state_apply(&run.state, &record, &err));

        CU_ASSERT_PTR_NOT_NULL(strstr(err.text, rows[i].reason));
        CU_ASSERT_EQUAL(run.state.hosts.items[0].reports.count, 1);
    }
    text_deinit(&bytes[0]);
    text_deinit(&bytes[1]);
    end(&run);
}

static void the_sentence_names_the_first_nodes(void)
{
    const uint64_t many[3] = {0x3F0}, two[3] = {2, 1};
    Run run;
    Text bytes[2] = {{0}}, line = {0};
    begin(&run);
    TraceRecord record = change_of(false, two, many, bytes);

    trace_record_text(&record, &run.state, &line);

    CU_ASSERT_STRING_EQUAL(text_chars(&line), "0.000 n1 no longer counts the reports of n5, n6, n7 "
                                              "and 3 others on n2 and n65");
    text_deinit(&line);
    text_deinit(&bytes[0]);
    text_deinit(&bytes[1]);
    end(&run);
}

static void the_list_of_format_1_is_read(void)
{
    static const uint8_t list[] = {3, 5, 2, 0, 9, 70, 2}, twice[] = {2, 5, 2, 0, 2};
    ReportMatrix reports = {0};
    ByteReader reader = {.bytes = list, .size = sizeof(list)};

    reports_decode_list(&reader, NODES, NULL, &reports);

    CU_ASSERT_TRUE(!reader.failed && reports.count == 3);
    CU_ASSERT_TRUE(reports_has(&reports, (Report){5, 2}) && reports_has(&reports, (Report){5, 9}) &&
                   reports_has(&reports, (Report){75, 2}));
    reports_clear(&reports);
    reader = (ByteReader){.bytes = list, .size = sizeof(list)};
    reports_decode_list(&reader, 75, NULL, &reports);
    CU_ASSERT_TRUE(reader.failed);
    reports_clear(&reports);
    reader = (ByteReader){.bytes = twice, .size = sizeof(twice)};
    reports_decode_list(&reader, NODES, NULL, &reports);
    CU_ASSERT_TRUE(reader.failed);
    reports_deinit(NULL, &reports);
}

void test_trace_reports_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: failure reports", NULL, NULL);
    CU_ADD_TEST(suite, sets_of_any_density_are_read_back);
    CU_ADD_TEST(suite, malformed_sets_are_refused);
    CU_ADD_TEST(suite, one_record_folds_as_its_reports_do);
    CU_ADD_TEST(suite, json_lines_are_those_of_single_records);
    CU_ADD_TEST(suite, runs_differ_by_their_reports_and_not_by_their_records);
    CU_ADD_TEST(suite, a_record_that_cannot_follow_changes_nothing);
    CU_ADD_TEST(suite, the_sentence_names_the_first_nodes);
    CU_ADD_TEST(suite, the_list_of_format_1_is_read);
}
