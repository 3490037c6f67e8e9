/* test_claims.c -- every sentence of the view about votes, agreement, reach, majorities, owners and
 * writers is true: it is read from the frame's draw list and worked out again (facts.h).
 *
 * Every lesson is looked at on the run screen and in the figures that only lessons choose, at each keyframe and right
 * after each record that can change such a sentence. CLAIMS_SEEDS=N tries N seeds, CLAIMS_FIRST=K begins at
 * seed K, and CLAIMS_LARGE=1 adds clusters of 300 and 1,000 nodes. A new sentence of that kind gets
 * a row in claims.c; a row whose sentence never occurs fails, so none can fall asleep. */
#include "sim/trace/record.h"
#include "tests/support/depth.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/claims.h"
#include "viz/figures/motion/figures.h"
#include "viz/scene/panel.h"
#include "viz/text/narrate.h"

#include <CUnit/CUnit.h>

#include <ctype.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_claims_suite(void);

#define SEEDS         test_depth(1, 2)
#define STRIDE        4  /* of the other seeds only every fourth moment is looked at */
#define BELIEF_STRIDE 3  /* every third moment is seen as a node believes, too */
#define SHOWN_MAX     20 /* false sentences that are printed */
#define ROWS_MAX      128

typedef struct Claims {
    const char *path;
    uint64_t seed, looks, read, wrong;
    uint64_t seen[2][ROWS_MAX]; /* by table: truth, belief */
    App app;
    Reading reading;
    ARRAY_OF(SimTime) moments; /* to look at */
} Claims;

static void complain(Claims *claims, const char *sentence, const char *why)
{
    if (claims->wrong++ >= SHOWN_MAX) return;
    printf("\n  %s, seed %d, %.6f s, %.0f wide: \"%s\" %s", claims->path, (int)claims->seed,
           (double)claims->app.time / 1e9, (double)claims->app.ui.width, sentence, why);
}

static void read_sentence(Claims *claims, const char *chars, size_t size)
{
    char sentence[CLAIM_WORDS_SIZE];
    bool is_true;
    snprintf(sentence, sizeof(sentence), "%.*s", (int)size, chars);
    int row = reading_judge(&claims->reading, sentence, &is_true);
    if (row < 0) return;
    claims->seen[claims->reading.observer != HOST_NONE][row]++;
    claims->read++;
    if (!is_true) complain(claims, sentence, "is false");
}

/* A sentence that is cut off says nothing. */
static void read_list(Claims *claims, const DrawList *list)
{
    reading_begin(&claims->reading);
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT) continue;
        char text[400];
        snprintf(text, sizeof(text), "%.*s", (int)item->count, list->chars.items + item->first);
        if (strstr(text, "…")) continue;
        for (char *at = text; at;) {
            char *end = strstr(at, "; ");
            read_sentence(claims, at, end ? (size_t)(end - at) : strlen(at));
            at = end ? end + 2 : NULL;
        }
    }
}

/* Reads the stage and the open tab. The caption has its own tests, in tests/sentences. */
static void read_frame(Claims *claims)
{
    const App *app = &claims->app;
    claims->reading.is_slots_tab = false;
    read_list(claims, &app_still(app)->list);
    claims->reading.is_slots_tab = app->ui.dock == DOCK_SLOTS;
    if (!app->ui.has_panel) return;
    Content content = {0};
    if (details_content(&app->run.screen, &content)) reading_begin(&claims->reading);
    else read_list(claims, &app->run.screen.canvas.surface.page.list);
    for (uint32_t i = 0; i < content.items.count; i++)
        read_sentence(claims, text_chars(&content.items.items[i].text),
                      content.items.items[i].text.size);
    content_deinit(&content);
}

/* --- the moments --- */

/* Reads the view of one node. */
static void look_as_node(Claims *claims, HostId observer)
{
    TextMetrics metrics = draw_metrics_plain();
    App *app = &claims->app;
    HostId selected = app->ui.selected;
    app->ui.selected = claims->reading.observer = observer;
    app->ui.lens = LENS_NODE;
    app->ui.has_panel = false;
    app_frame(app, &metrics);
    read_frame(claims);
    app->ui.selected = selected;
    app->ui.lens = LENS_TRUTH;
    claims->reading.observer = HOST_NONE;
}

/* Reads a figure as a lesson would show it at this moment, in each of its areas by turns. */
static void look_at_figure(Claims *claims, FigureKind kind, const char *options)
{
    const Rect areas[] = {FIGURE_AREA, FIGURE_NARROW, FIGURE_PORTRAIT};
    TextMetrics metrics = draw_metrics_plain();
    Diagram still = {0};
    FigureInput input = {.model = &claims->app.model,
                         .index = &claims->app.index,
                         .kind = kind,
                         .rows = trace_text(options),
                         .area = areas[claims->looks % ARRAY_LENGTH(areas)]};
    figure_input_follow(&input, input.model->state.step_seq);
    figure_draw(&still, &input, &metrics, THEME_DARK);
    claims->reading.is_slots_tab = false;
    read_list(claims, &still.list);
    diagram_deinit(&still);
}

static void look(Claims *claims, SimTime time)
{
    static const DockTab tabs[] = {DOCK_SLOTS, DOCK_AGREEMENT};
    TextMetrics metrics = draw_metrics_plain();
    App *app = &claims->app;
    play_jump(app, time);
    facts_read(&claims->reading.facts, app->source.trace, &app->model.state);
    app->ui.dock = tabs[claims->looks / BELIEF_STRIDE % ARRAY_LENGTH(tabs)];
    for (int has_panel = 0; has_panel < 2; has_panel++) {
        app->ui.has_panel = has_panel;
        app_frame(app, &metrics);
        read_frame(claims);
    }
    if (panel_has_few_nodes(&app->model)) {
        look_at_figure(claims, FIGURE_ELECTION, "");
        look_at_figure(claims, FIGURE_CLUSTER, "show\tepochs\n");
        look_at_figure(claims, FIGURE_GOSSIP, "show\tmesh\n");
    }
    HostId observer = (HostId)(claims->looks / BELIEF_STRIDE % app->model.hosts.count);
    if (claims->looks % BELIEF_STRIDE == 0 && fact_is_node(&claims->reading.facts, observer))
        look_as_node(claims, observer);
}

/* After these records a sentence may have to change. */
static bool is_news(const TraceRecord *record)
{
    static const TraceType types[] = {
        TRACE_PROCESS_STARTED,  TRACE_PROCESS_EXITED, TRACE_PROCESS_FROZEN,
        TRACE_PROCESS_THAWED,   TRACE_NET_RULE_ADDED, TRACE_FIREWALL_ADDED,
        TRACE_NET_RULE_REMOVED, TRACE_SELF_STATE,     TRACE_SUSPECTED,
        TRACE_FAILED,           TRACE_CLEARED,        TRACE_ELECTION_STARTED,
        TRACE_VOTE_GRANTED,     TRACE_ELECTION_WON,   TRACE_ROLE_CHANGED,
        TRACE_SLOTS_MOVED,      TRACE_SLOT_OPENED,    TRACE_SLOT_KEYS,
        TRACE_SLOT_CLOSED,      TRACE_STEP,           TRACE_SAY};
    for (size_t i = 0; i < sizeof(types) / sizeof(*types); i++) {
        if (record->type == types[i]) return true;
    }
    return false;
}

/* Goes through the records once. */
static void plan_looks(Claims *claims)
{
    const Trace *trace = claims->app.source.trace;
    TraceRecord record;
    SimTime last = SIM_TIME_NEVER;
    uint32_t keyframe = 0;
    array_clear(&claims->moments);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        bool is_keyframe = false;
        for (; keyframe < trace_keyframe_count(trace); keyframe++) {
            if (trace_keyframe_seq(trace, keyframe) > seq) break;
            is_keyframe = true;
        }
        if (record.time == last || !(is_keyframe || is_news(&record))) continue;
        last = record.time;
        array_push(NULL, &claims->moments, last);
    }
}

#define LONG_RUN 300000 /* records; of such a lesson one seed is looked at */
/* About so many moments of one run, unless CLAIMS_SEEDS wants them all. */
#define LOOKS_MAX test_depth(120, 1500)

/* A run to look at. */
typedef struct Run {
    const char *path, *primaries; /* NULL: as many as the script wants */
    uint32_t stride;              /* from one moment to the next that is looked at; 0: all */
} Run;

/* Returns how many records the run has. */
static uint64_t look_at_run(Claims *claims, const Run *run, uint64_t seed)
{
    AppOptions options = {.source.seed = seed};
    Error err = {{0}};
    if (run->primaries)
        options.source.settings[options.source.setting_count++] =
            (ScriptSetting){"primaries", run->primaries};
    claims->path = run->path;
    claims->seed = seed;
    memset(&claims->app, 0, sizeof(claims->app));
    CU_ASSERT_TRUE_FATAL(app_open(&claims->app, run->path, &options, &err));
    Source *source = &claims->app.source;
    while (source->status == SCRIPT_RUNNING) source_run(source, source_end(source) + 10 * SIM_SEC);
    app_resize(&claims->app, 1920, 1080, 1);
    run_open(&claims->app);
    run_complete(&claims->app);
    claims->app.shell->is_still = true;
    plan_looks(claims);
    uint32_t stride = run->stride ? run->stride : 1;
    /* thousands of slots that move are thousands of moments that look alike */
    if (!getenv("CLAIMS_SEEDS")) stride += claims->moments.count / LOOKS_MAX;
    for (uint32_t i = (uint32_t)(seed % stride); i < claims->moments.count;
         i += stride, claims->looks++)
        look(claims, claims->moments.items[i]);
    uint64_t records = trace_count(source->trace);
    facts_free(&claims->reading.facts);
    app_close(&claims->app);
    return records;
}

static void claims_end(Claims *claims)
{
    array_deinit(NULL, &claims->moments);
    if (getenv("CLAIMS_SEEDS"))
        printf("\n  %d sentences at %d moments", (int)claims->read, (int)claims->looks);
    CU_ASSERT_EQUAL(claims->wrong, 0);
}

static uint64_t setting(const char *name, uint64_t normal)
{
    const char *value = getenv(name);
    return value ? strtoull(value, NULL, 10) : normal;
}

static void expect_all_said(const uint64_t *seen, const ClaimRow *rows, uint32_t count)
{
    if (test_selects_scenario()) return; /* one lesson says a part of them */
    for (uint32_t i = 0; i < count; i++) {
        if (seen[i] > 0 || rows[i].is_rare) continue;
        printf("\n  never said: %s", rows[i].pattern);
        CU_FAIL("a sentence that this test reads does not occur any more");
    }
}

static void what_lessons_show_is_true(void)
{
    /* Slots move; an operation goes step by step; two candidates ask in one epoch. */
    static const char *const others[] = {
        "tests/viz/scenarios/split-brain.lua",
        "tests/viz/scenarios/slot-migration.lua",
        "tests/viz/scenarios/interrupted-migration.lua",
        "tests/viz/scenarios/no-voter-left.lua",
        "tests/viz/scenarios/no-slots.lua",
        "tests/scenarios/scripts/good/reshard.lua",
        "tests/scenarios/scripts/good/restart_and_scale.lua",
        "tests/scenarios/scripts/narrated/firewall.lua",
        "tests/scenarios/scripts/narrated/double-failure-of-five.lua"};
    static Claims claims = {.reading.observer = HOST_NONE};
    glob_t lessons;
    uint64_t first = setting("CLAIMS_FIRST", 1), count = setting("CLAIMS_SEEDS", SEEDS);
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/lessons/*.lua", 0, NULL, &lessons), 0);
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/incidents/*.lua", GLOB_APPEND, NULL, &lessons), 0);
    bool *is_long = calloc(lessons.gl_pathc, sizeof(*is_long));
    CU_ASSERT_PTR_NOT_NULL_FATAL(is_long);
    for (uint64_t seed = first; seed < first + count; seed++) {
        uint32_t stride = seed > first && !getenv("CLAIMS_SEEDS") ? STRIDE : 1;
        for (size_t i = 0; i < lessons.gl_pathc; i++) {
            if (is_long[i] || test_skips_scenario(lessons.gl_pathv[i])) continue;
            uint64_t records =
                look_at_run(&claims, &(Run){lessons.gl_pathv[i], NULL, stride}, seed);
            is_long[i] = records > LONG_RUN && !getenv("CLAIMS_SEEDS");
        }
        for (size_t i = 0; i < ARRAY_LENGTH(others); i++) {
            if (!test_skips_scenario(others[i]))
                look_at_run(&claims, &(Run){others[i], NULL, stride}, seed);
        }
    }
    free(is_long);
    globfree(&lessons);
    claims_end(&claims);
    expect_all_said(claims.seen[0], claim_rows, claim_row_count);
    expect_all_said(claims.seen[1], belief_rows, belief_row_count);
}

static void what_large_clusters_show_is_true(void)
{
    static const Run runs[] = {{"scenarios/drills/zones-60.lua", NULL, 50},
                               {"scenarios/drills/big-300.lua", NULL, 20},
                               {"scenarios/drills/big-300.lua", "334", 200}};
    static Claims claims = {.reading.observer = HOST_NONE};
    uint32_t count = getenv("CLAIMS_LARGE") ? 3 : 1;
    for (uint32_t i = 0; i < count; i++) look_at_run(&claims, &runs[i], setting("CLAIMS_FIRST", 1));
    claims_end(&claims);
}

/* --- counters --- */

/* Lists the rows of the open tab that have a number, each between two line breaks. */
static void read_numbers(App *app, Text *out)
{
    TextMetrics metrics = draw_metrics_plain();
    Content content = {0};
    app_frame(app, &metrics);
    details_content(&app->run.screen, &content);
    text_clear(out);
    for (uint32_t i = 0; i < content.items.count; i++) {
        const ContentItem *item = &content.items.items[i];
        if (isdigit((unsigned char)*text_chars(&item->value)))
            text_append(out, "\n%s: %s\n", text_chars(&item->text), text_chars(&item->value));
    }
    content_deinit(&content);
}

static void open_silent(App *app, uint8_t level)
{
    static const char script[] = "local c = cluster { primaries = 3, replicas = 1 }\n"
                                 "c:create()\n"
                                 "wait '5s'\n"
                                 "c:client { rate = 500, keys = 'k:{1..100}' }\n"
                                 "wait '5s'\n";
    AppOptions options = {.source = {.seed = 1, .has_level = true, .level = level},
                          .tab = DOCK_METRICS,
                          .has_tab = true};
    Error err = {{0}};
    memset(app, 0, sizeof(*app));
    CU_ASSERT_TRUE_FATAL(source_open_script(&app->source, "silent.lua", script, strlen(script),
                                            &options.source, &err));
    app_start(app, &options);
    run_open(app);
    app_resize(app, 1920, 1080, 1);
    source_run(&app->source, 10 * SIM_SEC);
}

/* A trace of a lower level has fewer messages: each number that it shows must be that of the whole trace. */
static void counters_count_what_was_sent(void)
{
    Text whole = {0}, part = {0};
    for (uint8_t level = 0; level < 2; level++) {
        App all, some;
        uint32_t numbers = 0;
        open_silent(&all, 2);
        open_silent(&some, level);
        for (SimTime time = 0; time < 10 * SIM_SEC; time += 20 * SIM_MS + 100 * SIM_US) {
            play_jump(&all, time);
            play_jump(&some, time);
            read_numbers(&all, &whole);
            read_numbers(&some, &part);
            for (const char *at = text_chars(&part); *at != '\0'; numbers++) {
                char row[160];
                size_t size = strcspn(at + 1, "\n") + 2;
                snprintf(row, sizeof(row), "%.*s", (int)size, at);
                if (!strstr(text_chars(&whole), row)) {
                    printf("\n  level %d, %.3f s:%s", level, (double)time / 1e9, row);
                    CU_FAIL("a counter of messages");
                    time = 10 * SIM_SEC;
                }
                at += size;
            }
        }
        CU_ASSERT(numbers > 0 || level == 0); /* at level 0 there are none to count */
        app_close(&all);
        app_close(&some);
    }
    text_deinit(&whole);
    text_deinit(&part);
}

/* --- the narration of `slotscope run` --- */

/* "9.248  n1 and n3-n6 learn that 1 slot belongs to n2 now (epoch 7)" */
static bool is_told_truly(App *app, const char *line)
{
    static const char *const shares[] = {"$ learn that # slots belong to $ now (epoch #)",
                                         "$ learn that # slot belongs to $ now (epoch #)",
                                         "$ learns that # slots belong to $ now (epoch #)",
                                         "$ learns that # slot belongs to $ now (epoch #)"};
    static const char *const totals[] = {"$ learn that $ serves # slots now (epoch #)",
                                         "$ learn that $ serves # slot now (epoch #)",
                                         "$ learns that $ serves # slots now (epoch #)",
                                         "$ learns that $ serves # slot now (epoch #)"};
    Claim claim;
    Facts facts = {0};
    char *words;
    double seconds = strtod(line, &words);
    while (*words == ' ') words++;
    for (uint32_t i = 0; i < 8; i++) {
        if (!claim_read(words, i < 4 ? shares[i] : totals[i - 4], &claim)) continue;
        play_jump(app, (SimTime)(seconds * 1e9) + SIM_MS);
        facts_read(&facts, app->source.trace, &app->model.state);
        HostId host = fact_host(&facts, claim.word[1]);
        uint32_t count = 0;
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) count += facts.holder[slot] == host;
        facts_free(&facts);
        return i < 4 ? claim.number[0] <= count : claim.number[0] == count;
    }
    return strstr(words, " learn") == NULL || strstr(words, " slot") == NULL;
}

static void who_learns_of_slots_is_told_how_many(void)
{
    static const AppOptions options = {.source.seed = 1};
    Printer printer = {.width = 200};
    App app = {0};
    Error err = {{0}};
    uint32_t lines = 0;
    CU_ASSERT_TRUE_FATAL(
        app_open(&app, "tests/scenarios/scripts/good/reshard.lua", &options, &err));
    source_run(&app.source, 60 * SIM_SEC);
    Narrator *narrator = narrator_create(app.source.trace, &printer);
    narrator_finish(narrator);
    narrator_destroy(narrator);
    for (const char *at = text_chars(&printer.out); *at != '\0'; at += strcspn(at, "\n") + 1) {
        char line[240];
        snprintf(line, sizeof(line), "%.*s", (int)strcspn(at, "\n"), at);
        lines += strstr(line, " learn") != NULL;
        if (is_told_truly(&app, line)) continue;
        printf("\n  %s", line);
        CU_FAIL("the narration");
    }
    CU_ASSERT(lines > 4);
    text_deinit(&printer.out);
    app_close(&app);
}

void test_claims_suite(void)
{
    CU_pSuite suite = CU_add_suite("claims", NULL, NULL);
    CU_add_test(suite, "what lessons show is true", what_lessons_show_is_true);
    if (test_selects_scenario()) return;
    CU_add_test(suite, "what large clusters show is true", what_large_clusters_show_is_true);
    CU_add_test(suite, "counters count what was sent", counters_count_what_was_sent);
    CU_add_test(suite, "who learns of slots is told how many",
                who_learns_of_slots_is_told_how_many);
}
