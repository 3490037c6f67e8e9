/* test_lesson_api.c -- beat, backstage, figure, takeaway, why and about: their records and their errors. */
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_lesson_api_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, formed = true } local shop = client { name = 'shop' }\n"
#define ASK "predict { '?', choices = { 'a', 'b' }, answer = 2 }\n"

/* Compares the type names of the script's narration records with `expected`. An OUTCOME not yet known is left out. */
static void expect_story(const char *source, const char *expected)
{
    Text story = {0};
    ScriptRun run = script_run_whole(source, 1);
    const Trace *trace = sim_trace(script_sim(run.script));
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        bool is_story = (record.type >= TRACE_TITLE && record.type <= TRACE_PREDICT) ||
                        (record.type >= TRACE_BEAT && record.type <= TRACE_TAKEAWAY) ||
                        (record.type == TRACE_OUTCOME && record.u.OUTCOME.known);
        if (is_story)
            text_append(&story, "%s%s", story.size > 0 ? " " : "",
                        trace_type_name((TraceType)record.type));
    }
    if (strcmp(text_chars(&story), expected) != 0)
        fprintf(stderr, "%s\n%s\n", source, text_chars(&story));
    CU_ASSERT_STRING_EQUAL(text_chars(&story), expected);
    text_deinit(&story);
    script_run_close(&run);
}

static bool text_is(TraceText text, const char *expected)
{
    return slice_equal((Slice){text.chars, text.size}, slice_of(expected));
}

static void a_verdict_comes_when_the_motion_of_its_question_ends(void)
{
    expect_story("beat 'a' " ASK "say 'x' beat 'b'",
                 "BACKSTAGE BEAT SAY PREDICT SAY OUTCOME BEAT SAY");
    expect_story("beat 'a' " ASK ASK, "BACKSTAGE BEAT SAY PREDICT OUTCOME PREDICT OUTCOME");
    expect_story(ASK "figure { 'cluster' } beat 'a'", "BACKSTAGE PREDICT OUTCOME FIGURE BEAT SAY");
    expect_story(ASK "step 's' beat 'a'", "BACKSTAGE PREDICT OUTCOME STEP BEAT SAY");
    expect_story(ASK "backstage(function() end) beat 'a'",
                 "BACKSTAGE PREDICT OUTCOME BACKSTAGE BEAT SAY");
    expect_story("local q = " ASK "beat 'a' q:reveal() beat 'b'",
                 "BACKSTAGE PREDICT BEAT SAY OUTCOME BEAT SAY");
}

static void only_the_built_in_beat_makes_a_lesson(void)
{
    static const char *const own[] = {
        "function beat(text) say(text) end beat 'a'",
        "local function beat(text) say(text) end beat 'a'",
        "local beat = say beat 'a'",
        "local x, beat = 1, say beat 'a'",
        "beat = say beat 'a'",
        "local function f(beat) beat 'a' end f(say)",
        "for _, beat in ipairs { say } do beat 'a' end",
        "_ENV.beat = say beat 'a'",
        "local t = { beat = say } t.beat 'a'",
        "say 'a' -- beat 'b'",
        "say \"beat 'a'\"",
        "function figure(t) say(t[1]) end figure { 'a' }",
        "backstage, takeaway, about = 1, 2, say about 'a'",
    };
    for (size_t i = 0; i < ARRAY_LENGTH(own); i++) expect_story(own[i], "SAY");
    expect_story("say 'a' local b = beat b 'a'", "SAY BACKSTAGE BEAT SAY");

    ScriptRun lesson = script_run_whole("beat 'a' beat('%d', 1) -- beat 'c'\n" ASK, 1);
    ScriptRun plain = script_run_whole(ASK, 1);
    CU_ASSERT(script_has_beats(lesson.script) && !script_has_beats(plain.script));
    CU_ASSERT_EQUAL(script_beat_estimate(lesson.script), 3);
    script_run_close(&lesson);
    script_run_close(&plain);
}

static void records_hold_what_the_script_gave(void)
{
    TraceRecord record, question;
    ScriptRun run = script_run_whole(
        CLUSTER
        "figure { 'slots', c.n2, shop, c, keys = { 'a', 'order:{1..9}' }, slot = 7, title = 'T' }\n"
        "beat 'a' takeaway { 'One.', 'Two.', c.n2, 'a', shop }\n"
        "predict { '?', choices = { 'a', 'b' }, answer = 2, why = { 'no', 'yes' } }\n"
        "exercise { 'n', question = 'How many?', answer = 3 }\n"
        "expect(backstage(function() wait '1s' return 5 end) == 5)\n"
        "expect(not pcall(backstage, error)) beat 'after an error'",
        1);
    CU_ASSERT(script_is_well(&run));
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_FIGURE, 1, &record));
    CU_ASSERT_EQUAL(record.u.FIGURE.kind, FIGURE_SLOTS);
    CU_ASSERT(text_is(record.u.FIGURE.rows,
                      "actor\t1\nactor\t3\nactor\t0\nactor\t2\ncluster\t0\nkey\ta\n"
                      "key\torder:{1..9}\nslot\t7\ntitle\tT"));
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_TAKEAWAY, 1, &record));
    CU_ASSERT(
        text_is(record.u.TAKEAWAY.rows, "title\tOne.\ntext\tTwo.\nactor\t1\nobject\ta\nactor\t3"));
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_PREDICT, 1, &question));
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_REASONS, 1, &record));
    CU_ASSERT(record.seq == question.seq + 1 && record.u.REASONS.question == question.seq);
    CU_ASSERT(text_is(record.u.REASONS.reasons, "no\nyes"));
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_TURN, 1, &record));
    CU_ASSERT(text_is(record.u.TURN.rows, "kind\texercise\nname\tn\nnumber\t1\nsolution\t3") &&
              text_is(record.u.TURN.goal, "How many?"));
    script_run_close(&run);
}

static void each_kind_of_figure_has_its_number(void)
{
    for (uint32_t kind = 0; kind < FIGURE_COUNT; kind++) {
        char source[300];
        TraceRecord record;
        snprintf(source, sizeof(source), CLUSTER "figure { '%s', c.n1, c.n2 }",
                 figure_word((FigureKind)kind));
        if (kind == FIGURE_BRANCHES)
            snprintf(source, sizeof(source), CLUSTER "figure { 'cluster' } branch 'A'");
        ScriptRun run = script_run_whole(source, 1);
        CU_ASSERT(
            script_find_record(&run, TRACE_FIGURE, kind == FIGURE_BRANCHES ? 2 : 1, &record) &&
            record.u.FIGURE.kind == kind);
        script_run_close(&run);
    }
}

static void mistakes_are_explained(void)
{
    static const char *const rows[][2] = {
        {"branch 'A'", "call figure where the branch begins"},
        {"branch { 'A', harm = 'a', result = 'b' }", "either harm or result"},
        {"figure { 'cluster' } figure { 'branches', branch 'A', 2 }",
         "the right side must be a result of branch, not 2"},
        {"figure { 'evidence' }", "expects 1 to 4 sources"},
        {"figure { 'evidence', { 'PING' } }", "source 1 must begin with a node or a client"},
        {"figure { 'evidence', { c.n1, 'INFO' } }", "select at most 24 with only or last"},
        {"figure { 'evidence', { c.n1, 'INFO', only = 5 } }",
         "only lists patterns or nodes, not 5"},
        {"figure { 'gossip', c.n1, show = 'connections' }", "list two nodes"},
        {"beat(5)", "beat expects a string, not 5"},
        {"beat ' '", "beat expects a sentence"},
        {"backstage(function() beat 'a' end)", "beat cannot be called inside backstage"},
        {"beat 'a' backstage(function() " ASK " end)", "predict cannot be called inside backstage"},
        {"backstage 'a'", "backstage expects a function"},
        {"picture.key 'foo' beat 'a'", "with beats; use figure { \"slots\""},
        {"figure 'cluster'", "figure expects a table"},
        {"figure { c.n1 }", "figure expects its kind as the first entry"},
        {"figure { 'clustr' }", "did you mean \"cluster\"?"},
        {"figure { 'cluster', 'n1' }", "actor 1 must be a node, a client or a cluster"},
        {"figure { 'cluster', nil, c.n1 }",
         "actor 1 must be a node, a client or a cluster, not nil"},
        {"figure { 'cluster', key = 'a' }", "did you mean \"keys\"?"},
        {"figure { 'cluster', keys = { 'a\\tb' } }", "keys must be one non-empty line"},
        {"figure { 'cluster', keys = { a = 1 } }", "keys must be a string"},
        {"figure { 'cluster', show = 'epoch' }", "did you mean \"epochs\"?"},
        {"figure { 'cluster', show = 'epochs', hide = 'epochs' }", "in both show and hide"},
        {"figure { 'cluster', steps = { 'a', 'b' }, current = 3 }", "two to six steps"},
        {"figure { 'cluster', steps = { 'a' }, current = 1 }", "two to six steps"},
        {"figure { 'migration', c.n1, c.n2, slot = 16384 }",
         "slot must be an integer from 0 to 16383"},
        {"figure { 'migration', c.n1, shop }", "expects at least 2 nodes, not 1"},
        {"figure { 'sequence', c.n1 }", "nodes and clients, not 1"},
        {"for i = 1, 65 do figure { 'cluster', keys = 'k' .. i } end", "at most 64 different keys"},
        {"takeaway { 'a' }", "takeaway expects a title and a sentence"},
        {"takeaway { 'a', 'b', 5 }", "object 1 must be a node"},
        {"for i = 1, 4 do takeaway { 'a', 'b' } end", "at most 3 takeaways"},
        {"predict { '?', choices = { 'a', 'b' }, answer = 1, why = { 'a' } }",
         "one reason for each of the 2 choices, not 1"},
        {"predict { '?', choices = { 'a', 'b' }, answer = 1, why = { 'a', 'b\\n' } }",
         "reason 2 must be one non-empty line"},
        {"about(1, { secnds = 'x' })", "about never writes \"secnds\""},
        {"about(1, { ms = 1 })", "the replacement for \"ms\" must be a string"},
        {"about(nil)", "about expects a duration or a number"},
        {"on('key_changed', print)", "unknown event"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char source[400];
        snprintf(source, sizeof(source), CLUSTER "%s", rows[i][0]);
        script_run_refused(source, rows[i][1]);
    }
}

static void about_rounds_as_a_speaker(void)
{
    ScriptRun run = script_run_whole(
        "for _, row in ipairs { { 0, '0' }, { 71, '71' }, { 429, '430' }, { 56872, '57,000' },\n"
        "  { 170400, '170,000' }, { 999999, '1 million' }, { 2.5e9, '2.5 billion' }, { 0.254, "
        "'0.25' },\n"
        "  { 1.46, '1.5' }, { 7.3, '7' }, { -1234, '-1,200' }, { 0.00123, '0.0012' }, { '0s', '0 "
        "seconds' },\n"
        "  { '42us', '42 microseconds' }, { '870us', '0.9 ms' }, { '7.04ms', '7 ms' }, { "
        "'160.3ms', '160 ms' },\n"
        "  { '998ms', '1 second' }, { '1.4s', '1.4 seconds' }, { '2s', '2 seconds' }, { '60s', '60 "
        "seconds' },\n"
        "  { duration '10min', '10 minutes' }, { '3h', '3 hours' } } do\n"
        "  expect(about(row[1]) == row[2], '%s, not %s', row[2], about(row[1]))\n"
        "end",
        1);
    CU_ASSERT(script_is_well(&run));
    script_run_close(&run);
}

static void about_takes_the_words_of_another_language(void)
{
    ScriptRun run = script_run_whole(
        "local de = { second = 'Sekunde', seconds = 'Sekunden', million = 'Millionen',\n"
        "  ['1 million'] = '1 Million', ['.'] = ',', [','] = '.' }\n"
        "for _, row in ipairs { { '1s', '1 Sekunde' }, { '1.4s', '1,4 Sekunden' }, { '870us', '0,9 "
        "ms' },\n"
        "  { -56872, '-57.000' }, { 1e6, '1 Million' }, { 2.5e6, '2,5 Millionen' } } do\n"
        "  expect(about(row[1], de) == row[2], '%s, not %s', row[2], about(row[1], de))\n"
        "end\n"
        "expect(about('20s', { seconds = '秒', [' '] = '' }) == '20秒')\n"
        "expect(about(7, 'a second result') == '7' and about(7, now()) == '7')",
        1);
    CU_ASSERT(script_is_well(&run));
    script_run_close(&run);
}

/* The first part of lesson 8, translated as docs/howto/lessons.md describes, and a task with a forecast. */
static const char german[] =
    "local about = function(value) return about(value, { second = 'Sekunde', seconds = 'Sekunden', "
    "['.'] = ',' }) end\n"
    "title 'Replikation'\n" CLUSTER "c:scale { replicas = 1, together = false }\n"
    "local lag, to_n1 = duration '1.5s', shop:connect(c.n1)\n"
    "figure { 'sequence', c.n1, shop, c.n4, keys = 'cart:mia' }\n"
    "beat('Wir bremsen die **Verbindung** zwischen *n1* und *n4* auf %s.', about(lag))\n"
    "  link(c.n1, c.n4, { latency = lag })\n"
    "predict { 'Wann hat *n4* den Tee?', name = 'copy', answer = 2,\n"
    "  choices = { 'Mit dem OK', about(lag) .. ' danach' }, why = { 'Die Kopie ist unterwegs.', "
    "'Genau.' } }\n"
    "  to_n1:call 'SET cart:mia 3'\n"
    "beat('%s später stürzt *n1* ab.', about '20s')\n"
    "knob { 'x', 'Finde die Verzögerung.', label = 'Dauer', start = '2s', from = '1s', to = '9s', "
    "solution = '1s',\n"
    "  forecast = { 'Veraltet?', choices = { 'Ja', 'Nein' }, right = 'Gut geschätzt.', wrong = "
    "'Falsch geschätzt.' },\n"
    "  run = function(span) return ('Die Kopie braucht %s.'):format(about(span)), true, { forecast "
    "= 1 } end }\n";

static void a_translated_lesson_gets_no_english_word(void)
{
    static const char *const rows[][2] = {{"1s@a", "1 Sekunde. Gut geschätzt.\n"},
                                          {"2s@b", "2 Sekunden. Falsch geschätzt.\n"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptSetting setting = {"x", rows[i][0]};
        ScriptOptions options = {.seed = 1, .settings = &setting, .setting_count = 1};
        Error err = {{0}};
        Text story = {0}, expected = {0};
        Script *script = script_create("test.lua", german, strlen(german), &options, &err);
        CU_ASSERT_FATAL(script && script_run(script, 3600 * SIM_SEC, &err) != SCRIPT_FAILED);

        const Trace *trace = sim_trace(script_sim(script));
        for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
            TraceRecord record;
            TraceText text = {"", 0};
            trace_get(trace, seq, &record);
            if (record.type == TRACE_SAY) text = record.u.SAY.text;
            if (record.type == TRACE_PREDICT) text = record.u.PREDICT.choices;
            if (record.type == TRACE_VERDICT) text = record.u.VERDICT.text;
            if (text.size > 0) text_append(&story, "%.*s\n", (int)text.size, text.chars);
        }

        text_append(&expected,
                    "Wir bremsen die **Verbindung** zwischen *n1* und *n4* auf 1,5 Sekunden.\n"
                    "Mit dem OK\n1,5 Sekunden danach\n20 Sekunden später stürzt *n1* ab.\n"
                    "Die Kopie braucht %s",
                    rows[i][1]);
        CU_ASSERT_STRING_EQUAL(text_chars(&story), text_chars(&expected));
        text_deinit(&story);
        text_deinit(&expected);
        script_destroy(script);
    }
}

void test_lesson_api_suite(void)
{
    CU_pSuite suite = CU_add_suite("lesson_api", NULL, NULL);
    CU_ADD_TEST(suite, a_verdict_comes_when_the_motion_of_its_question_ends);
    CU_ADD_TEST(suite, only_the_built_in_beat_makes_a_lesson);
    CU_ADD_TEST(suite, records_hold_what_the_script_gave);
    CU_ADD_TEST(suite, each_kind_of_figure_has_its_number);
    CU_ADD_TEST(suite, mistakes_are_explained);
    CU_ADD_TEST(suite, about_rounds_as_a_speaker);
    CU_ADD_TEST(suite, about_takes_the_words_of_another_language);
    CU_ADD_TEST(suite, a_translated_lesson_gets_no_english_word);
}
