/* test_episodes.c -- the episodes of a run: their order, their wording, and that a caption depends on no later record.
 * tests/sentences checks that their sentences are true. */
#include "sim/analysis/episodes/episodes.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "tests/support/depth.h"
#include "tests/support/stories.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void test_episodes_suite(void);

#define MOMENTS 40U

static Episodes *episodes_of(const Trace *trace)
{
    Episodes *episodes = episodes_create(trace);
    episodes_update(episodes, (Moment){trace_count(trace), trace_end(trace)}, true);
    return episodes;
}

/* Narration cannot nest its markup: it prints the asterisks of an emphasised name that stands in bold text. */
static void append_without_markup(const char *text, Text *out)
{
    bool is_bold = false;
    for (const char *at = text; *at; at++) {
        if (*at != '*') {
            text_append_bytes(out, at, 1);
        } else if (at[1] == '*') {
            is_bold = !is_bold;
            at++;
        } else {
            CU_ASSERT_FALSE(is_bold);
        }
    }
    CU_ASSERT_FALSE(is_bold);
}

/* One line for each episode, without markup. */
static void append_story(const Trace *trace, Episodes *episodes, Text *out)
{
    TraceState state;
    Caption caption = {0};
    uint32_t count;
    const Episode *list = episodes_list(episodes, &count);
    state_init(&state, NULL);
    for (uint32_t i = 0; i < count; i++) {
        trace_state_advance(trace, list[i].shown.seq, &state);
        episodes_caption_of(episodes, i, &state, &caption);
        CU_ASSERT_TRUE(caption.event.size > 0 && list[i].label[0] != '\0');
        text_append(&caption.event, " %s\n", text_chars(&caption.effect));
        append_without_markup(text_chars(&caption.event), out);
    }
    caption_deinit(&caption);
    state_deinit(&state);
}

/* --- sentences --- */

static bool has_phrases(const char *story, const char *phrases)
{
    const char *rest = story;
    for (char part[160]; *phrases; phrases += strlen(part) + (phrases[strlen(part)] == '|')) {
        snprintf(part, sizeof(part), "%.*s", (int)strcspn(phrases, "|"), phrases);
        if (*part == '!' ? !strstr(story, part + 1) : (rest = strstr(rest, part)) != NULL) continue;
        printf("\n  wrong: %s", part);
        return false;
    }
    return true;
}

static void check_story(const StoryCase *row, const char *prelude)
{
    Text story = {0};
    ScriptRun run = stories_play(row, prelude);
    const Trace *trace = sim_trace(script_sim(run.script));
    Episodes *episodes = episodes_of(trace);
    append_story(trace, episodes, &story);
    if (!has_phrases(text_chars(&story), row->phrases)) {
        printf("\n%s %s\n%s", prelude, row->actions, text_chars(&story));
        CU_FAIL("the story does not have its phrases");
    }
    episodes_destroy(episodes);
    script_run_close(&run);
    text_deinit(&story);
}

static void stories_have_their_phrases(void)
{
    for (uint32_t i = 0; i < stories_count(); i++) check_story(stories_at(i), "");
}

static void check_reason(const char *prelude, const char *actions, const char *reason,
                         bool is_given)
{
    char phrase[80];
    snprintf(phrase, sizeof(phrase), "%s%s", is_given ? "" : "!", reason);
    check_story(&(StoryCase){"", actions, phrase, false}, prelude);
}

static void reasons_omit_disabled_rules(void)
{
    static const struct {
        const char *rule, *actions, *reason;
    } cases[] = {
        {"writable-delay", "c.n1:restart()", "has just started"},
        {"rejoin-delay", "c.n1:kill() c.n2:kill() wait '6s' c.n5:failover { takeover = true }",
         "regained a majority"},
        {"gossip", "c.n1:meet(node {})", "by gossip"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        char disable[80], before[200], after[200];
        snprintf(disable, sizeof(disable), "profile { rules = { ['%s'] = false } }", cases[i].rule);
        snprintf(before, sizeof(before), "%s %s", disable, cases[i].actions);
        snprintf(after, sizeof(after), "%s wait '15s' say 'Later.' wait '1s' %s", cases[i].actions,
                 disable);
        check_reason(disable, cases[i].actions, cases[i].reason, false);
        check_reason("", before, cases[i].reason, false);
        check_reason("", after, cases[i].reason, true);
    }
    check_reason("",
                 "profile { node = c.n1, rules = { ['writable-delay'] = false } } c.n1:restart()",
                 cases[0].reason, false);
}

/* --- captions while a run plays --- */

/* Writes the caption that the window shows `delay` ns after the last record of a type. */
static void write_played(const Trace *trace, TraceType type, int64_t delay, Text *out)
{
    TraceRecord record = {0};
    TraceState state;
    Caption caption = {.has_picture = true};
    Episodes *episodes = episodes_of(trace);
    for (uint64_t seq = trace_count(trace); seq > 0 && record.type != type; seq--)
        trace_get(trace, seq, &record);
    CU_ASSERT_EQUAL(record.type, type);
    SimTime time = (SimTime)((int64_t)record.time + delay);
    state_init(&state, NULL);
    trace_state_advance(trace, trace_last_at(trace, time), &state);
    episodes_caption_around(episodes, (Moment){state.seq, time}, &state, &caption);
    episodes_caption_follow(episodes, &state, time, &caption);
    text_append(&caption.event, " %s", text_chars(&caption.effect));
    append_without_markup(text_chars(&caption.event), out);
    caption_deinit(&caption);
    state_deinit(&state);
    episodes_destroy(episodes);
}

static void a_caption_follows_the_run(void)
{
    static const char crash[] = "c.n1:kill()";
    static const char stale[] =
        "shop:stop() client { name = 'till', rate = 50, policy = 'lettuce' } "
        "wait '1s' c.n1:kill() wait '5s'";
    static const char losses[] = "cut(c.n1, c.n5) cut(c.n2, c.n6) wait '1.5s' c.n1:power_off() "
                                 "wait '500ms' c.n2:power_off()";
    static const char open[] = "c.n2:setslot(1, 'importing', c.n1) c.n1:kill() wait '5s'";
    static const struct {
        const char *actions;
        TraceType type;
        int64_t delay;
        const char *phrases;
    } cases[] = {
        {crash, TRACE_ELECTION_DELAYED, 0,
         "n1 is marked FAIL|n5 stands for election to replace n1"},
        {crash, TRACE_ELECTION_STARTED, 0, "n5 stands for election|takes 2 votes|!waits"},
        {crash, TRACE_ELECTION_WON, SIM_SEC / 4, "n5 wins the election|!old slot map"},
        {stale, TRACE_CLIENT_MAP, -1, "till still has an old slot map"},
        {stale, TRACE_CLIENT_MAP, 0, "!old slot map"},
        {losses, TRACE_WRITES_DISCARDED, -1, "acknowledged writes are lost|!66"},
        {losses, TRACE_WRITES_DISCARDED, 0, "66 acknowledged writes are lost"},
        {open, TRACE_ELECTION_WON, SIM_SEC / 2, "n5 wins the election"},
        {open, TRACE_ELECTION_WON, 7 * SIM_SEC, "n2 still imports slot 1|n2 refuses all|!wins"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        Text caption = {0};
        ScriptRun run = stories_play(&(StoryCase){"", cases[i].actions, "", false}, "");
        write_played(sim_trace(script_sim(run.script)), cases[i].type, cases[i].delay, &caption);
        if (!has_phrases(text_chars(&caption), cases[i].phrases)) {
            printf("\n%s\n%s\n", cases[i].actions, text_chars(&caption));
            CU_FAIL("the caption does not have its phrases");
        }
        script_run_close(&run);
        text_deinit(&caption);
    }
}

/* --- random runs --- */

static bool is_before(Moment a, Moment b)
{
    return a.seq <= b.seq && a.time <= b.time;
}

static void check_list(Episodes *episodes)
{
    uint32_t count;

    const Episode *list = episodes_list(episodes, &count);
    CU_ASSERT_TRUE(count >= 2 && count <= EPISODES_MAX);
    CU_ASSERT_TRUE(list[0].kind == EPISODE_START && list[count - 1].kind == EPISODE_END);
    for (uint32_t i = 0; i + 1 < count; i++) {
        CU_ASSERT_TRUE(is_before(list[i].begin, list[i].shown) &&
                       is_before(list[i].shown, list[i].end));
        CU_ASSERT_TRUE(is_before(list[i].end, list[i + 1].begin));
    }
}

/* Compares the captions of `whole`, which has read the whole trace, with those of `growing`, read up to each moment. */
static void check_moments(const Trace *trace, Episodes *whole, Episodes *growing)
{
    TraceState state;

    Caption late = {0}, early = {0};
    state_init(&state, NULL);

    for (uint32_t i = 1; i <= MOMENTS; i++) {
        SimTime time = trace_end(trace) * i / MOMENTS;
        trace_state_advance(trace, trace_last_at(trace, time), &state);
        episodes_update(growing, (Moment){state.seq, time}, i == MOMENTS);
        episodes_caption_at(growing, &state, time, &early);
        episodes_caption_at(whole, &state, time, &late);
        CU_ASSERT_STRING_EQUAL(text_chars(&early.event), text_chars(&late.event));
        CU_ASSERT_STRING_EQUAL(text_chars(&early.effect), text_chars(&late.effect));
    }
    caption_deinit(&late);
    caption_deinit(&early);

    state_deinit(&state);
}

static void captions_depend_on_no_later_record(void)
{

    for (uint64_t seed = 1; seed <= test_depth(12, 400); seed++) {
        unsigned failures = CU_get_number_of_failures();
        ScriptRun run = stories_play_random(seed);
        const Trace *trace = sim_trace(script_sim(run.script));
        Episodes *whole = episodes_of(trace), *growing = episodes_create(trace);
        Text story = {0}, again = {0};
        append_story(trace, whole, &story);
        check_list(whole);
        check_moments(trace, whole, growing);
        append_story(trace, growing, &again);
        CU_ASSERT_STRING_EQUAL(text_chars(&story), text_chars(&again));
        if (CU_get_number_of_failures() > failures)
            printf("\n  seed %" PRIu64 ":\n%s", seed, text_chars(&story));
        text_deinit(&story);
        text_deinit(&again);
        episodes_destroy(whole);
        episodes_destroy(growing);
        script_run_close(&run);
    }
}

void test_episodes_suite(void)
{
    CU_pSuite suite = CU_add_suite("episodes", NULL, NULL);
    CU_ADD_TEST(suite, stories_have_their_phrases);
    CU_ADD_TEST(suite, reasons_omit_disabled_rules);
    CU_ADD_TEST(suite, a_caption_follows_the_run);
    CU_ADD_TEST(suite, captions_depend_on_no_later_record);
}
