/* test_sentences.c -- This suite checks every caption of many runs against the simulator's own state.
 *
 * Each line must consist of texts of sentences.def and forms.def whose predicates hold (claim.h). The fixed part must
 * print every text except labels. SENTENCES_FIRST and SENTENCES_RUNS select random runs instead, and SENTENCES_STORY
 * the stories with that text in their actions. With SENTENCES_SHOW, the captions are printed. */
#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>

#include "sim/analysis/episodes/harm.h"
#include "sim/base/rng.h"
#include "sim/trace/file/file.h"
#include "tests/sentences/claim.h"
#include "tests/support/depth.h"
#include "tests/support/real_client.h"
#include "tests/support/stories.h"

void test_sentences_suite(void);

#define LIVE_MOMENTS                                                                               \
    6U /* at random times; each episode has one more, shortly after its beginning */

typedef enum CaptionUse { USE_LIVE, USE_STORY, USE_LABEL, USE_OBSTACLE } CaptionUse;

/* A caption, and the periods that its parts are about. */
typedef struct Shown {
    CaptionUse use;
    uint32_t episode;
    Moment at, begin;
    Moment events_end;             /* the end of the period of the first sentence */
    const RecordedCause *obstacle; /* for USE_OBSTACLE */
    bool is_narration, has_picture;
    HostMask subjects;
    Text event, effect;
    Text reasons; /* what a diagnosis reads from the records about the subjects */
} Shown;
typedef ARRAY_OF(Shown) ShownList;

static uint64_t checked_captions;

/* --- the captions of a run --- */

static Moment end_of_instant(const Trace *trace, SimTime time)
{
    return (Moment){trace_last_at(trace, time), time};
}

static int compare_moments(const void *a, const void *b)
{
    return moment_is_after(*(const Moment *)a, *(const Moment *)b) -
           moment_is_after(*(const Moment *)b, *(const Moment *)a);
}

static int compare_shown(const void *a, const void *b)
{
    const Shown *first = a, *second = b;
    int order = compare_moments(&first->at, &second->at);
    return order != 0 ? order : (int)first->use - (int)second->use;
}

static void add_live(const Trace *trace, const Episodes *episodes, SimTime time, ShownList *list)
{
    Moment at = end_of_instant(trace, time);
    if (time <= trace_end(trace))
        array_push(NULL, list,
                   ((Shown){.at = at, .begin = episodes_begin_at(episodes, at), .events_end = at}));
}

/* A verdict can rest on an obstacle that no caption has printed, so the first of each form is checked by itself. */
static void add_obstacles(const Episodes *episodes, ShownList *list)
{
    bool is_added[RECORDED_COUNT] = {[RECORDED_NONE] = true};
    for (uint32_t i = 0; i < episodes->harms.count; i++) {
        const Harm *harm = &episodes->harms.items[i];
        Shown shown = {USE_OBSTACLE, .at = harm->at, .begin = harm->at,
                       .obstacle = &harm->obstacle};
        if (!is_added[harm->obstacle.form]) array_push(NULL, list, shown);
        is_added[harm->obstacle.form] = true;
    }
}

/* A dense plan has each episode in the story, beside a picture, and live at its ends and middle. Others are samples. */
static void plan_captions(const Trace *trace, const Episodes *episodes, bool is_dense, Rng *rng,
                          ShownList *list)
{
    uint32_t count;
    const Episode *all = episodes_list(episodes, &count);
    for (uint32_t i = 0; i < LIVE_MOMENTS; i++)
        add_live(trace, episodes, rng_below64(rng, trace_end(trace) + 1), list);
    for (uint32_t i = 0; i < count; i++) {
        const Episode *episode = &all[i];
        bool is_merged = moment_is_after(episodes_begin_at(episodes, episode->end), episode->begin);
        Shown shown = {.use = USE_STORY,
                       .episode = i,
                       .at = episode->shown,
                       .begin = episode->begin,
                       .events_end = is_merged || episode->kind == EPISODE_HANDOVER
                                         ? episode->end
                                         : episode->shown};
        Shown slide = shown;
        slide.has_picture = true;
        if (episode->kind == EPISODE_MIGRATION) shown.events_end = episode->end;
        array_push(NULL, list, shown);
        if (is_dense) array_push(NULL, list, slide);
        if (episode->kind == EPISODE_END) break;
        for (uint32_t half = 0; half <= 2 && is_dense; half++)
            add_live(trace, episodes,
                     episode->begin.time + (episode->end.time - episode->begin.time) * half / 2,
                     list);
        add_live(trace, episodes,
                 episode->begin.time + rng_below64(rng, 2) * rng_below64(rng, 300 * SIM_MS), list);
        shown = (Shown){.use = USE_LABEL,
                        .at = episode->end,
                        .begin = episode->begin,
                        .events_end = episode->end};
        text_append(&shown.event, "%s", episode->label);
        array_push(NULL, list, shown);
    }
    add_obstacles(episodes, list);
    qsort(list->items, list->count, sizeof(Shown), compare_shown);
}

static bool is_narration(const Episodes *episodes, Moment begin)
{
    uint32_t count;
    const Episode *all = episodes_list(episodes, &count);
    for (uint32_t i = 0; i < count; i++)
        if (compare_moments(&all[i].begin, &begin) == 0)
            return all[i].kind == EPISODE_SAY || all[i].kind == EPISODE_QUESTION;
    return false;
}

static void append_cause(const RecordedCause *cause, const TraceState *state, Text *out)
{
    Text text = {0};
    if (cause->form == RECORDED_NONE) return;
    recorded_append(cause, state, &text);
    if (out->size > 0) text_append(out, " ");
    printed_strip(text_chars(&text), out);
    text_deinit(&text);
}

/* `explain` prints the answers to these questions, which captions leave out or shorten. */
static void write_reasons(const Episodes *episodes, const TraceState *state,
                          const HostBits *subjects, Text *out)
{
    static const CauseQuestion questions[] = {WHY_NOT_FAILED, WHY_REFUSING, WHY_ELECTING,
                                              WHY_VOTE_REFUSED, WHY_DATA_MISSING};
    CauseQuery query = recorded_query(state, episodes->facts);
    recorded_set_subjects(&query, subjects);
    for (size_t i = 0; i < ARRAY_LENGTH(questions); i++) {
        RecordedCause cause = recorded_find(&query, questions[i]);
        append_cause(&cause, state, out);
    }
}

static void write_captions(const Trace *trace, Episodes *episodes, ShownList *list)
{
    TraceState state;
    Caption caption = {0};
    state_init(&state, NULL);
    for (Shown *shown = list->items; shown < list->items + list->count; shown++) {
        if (shown->use == USE_LABEL) continue;
        trace_state_advance(trace, shown->at.seq, &state);
        if (shown->use == USE_OBSTACLE) {
            append_cause(shown->obstacle, &state, &shown->effect);
            continue;
        }
        caption.has_picture = shown->has_picture;
        if (shown->use == USE_LIVE) episodes_caption_at(episodes, &state, shown->at.time, &caption);
        else episodes_caption_of(episodes, shown->episode, &state, &caption);
        shown->is_narration = is_narration(episodes, shown->begin);
        shown->subjects = caption.named.words[0];
        printed_strip(text_chars(&caption.event), &shown->event);
        printed_strip(text_chars(&caption.effect), &shown->effect);
        if (shown->subjects) write_reasons(episodes, &state, &caption.named, &shown->reasons);
    }
    caption_deinit(&caption);
    state_deinit(&state);
}

/* --- the check --- */

/* Returns the time of the simulator's last sample, if it has taken one for this tenth of a second or the last. */
static SimTime last_sample(const RunLog *log, Moment end)
{
    const Moment *samples = log->sample_times.items;
    uint32_t at;
    array_search(at, 0, log->sample_times.count,
                 samples[at].time < end.time ||
                     (samples[at].time == end.time && samples[at].seq <= end.seq));
    return at > 0 && samples[at - 1].time + 2 * SAMPLE_SPACING > end.time ? samples[at - 1].time
                                                                          : end.time;
}

/* Waits are measured at the simulator's last sample, or exactly. If the period ends within an event, the state may be
 * that before or after it. */
static bool check_part(const RunLog *log, const Shown *shown, const Text *part, Moment end,
                       uint64_t obstacles)
{
    static const char *const uses[] = {"live", "story", "label", "obstacle"};
    if (part->size == 0) return true;
    Claim scope = {
        .log = log, .begin = shown->begin, .end = end, .is_first_line = part == &shown->event};
    scope.subjects = shown->subjects;
    scope.shown = shown->at;
    scope.lag = shown->use == USE_LIVE && part != &shown->reasons ? EPISODES_DELAY : 0;
    scope.obstacles = obstacles;
    scope.first = cluster_before(log, shown->begin);
    Text why = {0};
    bool holds = false;
    for (uint32_t variant = 0; variant < 4 && !holds; variant++) {
        scope.now = cluster_at(log, end, variant < 2);
        if (variant % 2 == 0) scope.now.sampled = last_sample(log, end);
        holds = shown->use == USE_LABEL
                    ? sentences_label_holds(&scope, text_chars(part))
                    : sentences_hold(&scope, text_chars(part), variant == 0 ? &why : NULL);
    }
    if (holds && sentences_has_forecast(text_chars(part)))
        text_append(&why, "a forecast: %s", text_chars(part));
    else if (holds) text_clear(&why);
    else if (why.size == 0) text_append(&why, "false: %s", text_chars(part));
    if (why.size > 0)
        printf("\n  %s, %.3f s to %.3f s, %s", uses[shown->use], (double)shown->begin.time / 1e9,
               (double)end.time / 1e9, text_chars(&why));
    holds = why.size == 0;
    text_deinit(&why);
    return holds;
}

static bool check_caption(const RunLog *log, const Shown *shown, uint64_t *obstacles)
{
    if (getenv("SENTENCES_SHOW") && shown->use == USE_STORY)
        printf("\n%7.3f %s\n%7.3f   %s", (double)shown->begin.time / 1e9, text_chars(&shown->event),
               (double)shown->at.time / 1e9, text_chars(&shown->effect));
    bool holds =
        shown->is_narration || check_part(log, shown, &shown->event, shown->events_end, *obstacles);
    holds &= check_part(log, shown, &shown->effect, shown->at, *obstacles);
    holds &= check_part(log, shown, &shown->reasons, shown->at, *obstacles);
    if (holds && shown->obstacle) *obstacles |= UINT64_C(1) << shown->obstacle->form;
    checked_captions += shown->use < USE_LABEL;
    return holds;
}

static bool is_about_data(const Text *text)
{
    static const char *const words[] = {" lost",       "at risk", "acknowledged",
                                        "writes that", "not see", "copy in"};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++)
        if (strstr(text_chars(text), words[i])) return true;
    return false;
}

/* Counting all keys is slow, so it is done only for the captions that need it. */
static void list_data_moments(const ShownList *list, Moments *moments)
{
    for (const Shown *shown = list->items; shown < list->items + list->count; shown++) {
        if (is_about_data(&shown->event)) array_push(NULL, moments, shown->events_end);
        if (is_about_data(&shown->effect) || is_about_data(&shown->reasons))
            array_push(NULL, moments, shown->at);
    }
    if (moments->count > 0) qsort(moments->items, moments->count, sizeof(Moment), compare_moments);
}

static bool check_run(const Sim *sim, bool is_dense)
{
    const Trace *trace = sim_trace(sim);
    Episodes *episodes = episodes_create(trace);
    Rng rng = rng_derive(trace_header(trace)->seed, "moments", 0);
    ShownList list = {0};
    Moments moments = {0};
    uint64_t obstacles = 0;
    bool holds = true;
    episodes_update(episodes, (Moment){trace_count(trace), trace_end(trace)}, true);
    plan_captions(trace, episodes, is_dense, &rng, &list);
    write_captions(trace, episodes, &list);
    list_data_moments(&list, &moments);
    RunLog *log = runlog_create(sim, &moments);
    for (Shown *shown = list.items; shown < list.items + list.count; shown++) {
        holds &= check_caption(log, shown, &obstacles);
        text_deinit(&shown->event);
        text_deinit(&shown->effect);
        text_deinit(&shown->reasons);
    }
    runlog_destroy(log);
    episodes_destroy(episodes);
    array_deinit(NULL, &list);
    array_deinit(NULL, &moments);
    CU_ASSERT_TRUE(holds);
    return holds;
}

/* --- the runs --- */

static void stories_print_only_true_sentences(void)
{
    const char *only = getenv("SENTENCES_STORY");
    for (uint32_t i = 0; i < stories_count(); i++) {
        const StoryCase *story = stories_at(i);
        if (only ? !strstr(story->actions, only) : !story->is_example && test_depth(true, false))
            continue;
        ScriptRun run = stories_play(story, "");
        if (!check_run(script_sim(run.script), true))
            printf("\nin the story { %s } %s\n", story->options ? story->options : "",
                   story->actions);
        script_run_close(&run);
    }
}

static void check_real_client(const char *program)
{
    FixtureConfig config = real_config(1, 0);
    Fixture fixture = real_open(&config);
    uint32_t conn = real_connect(&fixture, 0);
    for (uint32_t i = 0; i < 40; i++) {
        if (i == 10 || i == 35)
            fixture_submit(&fixture,
                           &(Command){.kind = i == 10 ? CMD_FREEZE : CMD_THAW, .host = 0});
        fixture_submit(&fixture, &(Command){.kind = CMD_GATE_SEND,
                                            .host = HOST_NONE,
                                            .u.number = conn,
                                            .text = slice_of("GET {b}\n"),
                                            .text2 = slice_of(program)});
        real_receive(&fixture, conn, 50 * SIM_MS, NULL);
    }
    fixture_run(&fixture, 2 * SIM_SEC);
    check_run(fixture.sim, true);
    fixture_close(&fixture);
}

static void a_real_client_gets_true_sentences(void)
{
    check_real_client("app");
    check_real_client("");
}

/* The first replay has level 0, and the second has no observations. */
static void traces_without_details_get_true_sentences(void)
{
    ScriptRun run = stories_play(&(StoryCase){NULL, "cluster { formed = true }", "", false}, "");
    const Trace *trace = sim_trace(script_sim(run.script));
    for (uint8_t level = 0; level <= 1; level++) {
        SimConfig config = sim_config_of(trace);
        config.trace_level = level;
        config.skips_observations = level == 1;
        Sim *sim = sim_replay(&config, trace, trace_end(trace), NULL);
        check_run(sim, true);
        sim_destroy(sim);
    }
    script_run_close(&run);
}

static uint64_t number_from(const char *name, uint64_t usual)
{
    const char *value = getenv(name);
    return value ? strtoull(value, NULL, 10) : usual;
}

static void random_runs_print_only_true_sentences(void)
{
    uint64_t first = number_from("SENTENCES_FIRST", 1),
             count = number_from("SENTENCES_RUNS", test_depth(20, 1000));
    uint64_t failed = 0;
    for (uint64_t seed = first; seed < first + count; seed++) {
        ScriptRun run = stories_play_random(seed);
        if (!check_run(script_sim(run.script), false) || run.status == SCRIPT_FAILED) {
            printf("\nin SENTENCES_FIRST=%" PRIu64 " SENTENCES_RUNS=1 build/tests test_sentences\n",
                   seed);
            failed++;
        }
        script_run_close(&run);
    }
    if (getenv("SENTENCES_RUNS"))
        printf("\n%" PRIu64 " runs with %" PRIu64 " captions; %" PRIu64 " have a false sentence\n",
               count, checked_captions, failed);
}

/* These random runs have rare states: removed nodes, exits during a migration, winners that lose their slots,
 * concurrent operations on the same slots, faults during a handover, a change just before the end, and a short pause
 * between two waits for a disk. */
static void rare_runs_print_only_true_sentences(void)
{
    static const uint64_t seeds[] = {
        174,    289,    343,    392,    1341,   2585,   2648,   3042,   3066,   3384,
        3733,   3855,   4125,   4491,   4506,   4775,   4967,   10567,  10644,  10660,
        10791,  10849,  10858,  12092,  12188,  12587,  12748,  13186,  13189,  13332,
        13389,  14178,  14444,  14605,  14664,  14809,  14885,  21007,  21623,  22318,
        24827,  40183,  40559,  40785,  40905,  40906,  41277,  41528,  41632,  43119,
        44119,  44269,  44959,  50057,  50954,  52448,  53163,  54643,  54998,  55191,
        55747,  62245,  63010,  63193,  63276,  63581,  64882,  70796,  71409,  71510,
        72198,  72650,  73225,  73300,  90428,  90699,  91426,  101380, 101383, 101633,
        102178, 102930, 103412, 104554, 110800, 110836, 120449, 120452, 121731, 950361};
    for (size_t i = 0; i < ARRAY_LENGTH(seeds); i++) {
        ScriptRun run = stories_play_random(seeds[i]);
        if (!check_run(script_sim(run.script), false))
            printf("\nin the run %" PRIu64 "\n", seeds[i]);
        script_run_close(&run);
    }
}

static void every_sentence_is_printed(void)
{
    CU_ASSERT_EQUAL(sentences_report_unused(), 0);
}

void test_sentences_suite(void)
{
    CU_pSuite suite = CU_add_suite("sentences", NULL, NULL);
    if (!getenv("SENTENCES_RUNS")) CU_ADD_TEST(suite, stories_print_only_true_sentences);
    if (getenv("SENTENCES_STORY")) return;
    if (!getenv("SENTENCES_RUNS")) {
        CU_ADD_TEST(suite, a_real_client_gets_true_sentences);
        CU_ADD_TEST(suite, traces_without_details_get_true_sentences);
        CU_ADD_TEST(suite, rare_runs_print_only_true_sentences);
        CU_ADD_TEST(suite, every_sentence_is_printed);
    }
    CU_ADD_TEST(suite, random_runs_print_only_true_sentences);
}
