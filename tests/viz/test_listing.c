/* test_listing.c -- the scenario that the script panel writes: it reads well, and repeats the run.
 *
 * LISTING_FIRST=7 LISTING_RUNS=1 repeats one random series of actions, and prints its scenario. */
#include "tests/viz/live_bench.h"

#include "lua/host/lab.h"
#include "lua/host/replay_block.h"
#include "sim/analysis/export/jsonl.h"
#include "sim/base/rng.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"
#include "viz/app/listing.h"
#include "viz/screens/run/control/terminal.h"

#include <CUnit/CUnit.h>
#include <cjson/cJSON.h>

#include <glob.h>

void test_listing_suite(void);

#define FREE_PLAY "scenarios/drills/free-play.lua"

static Bench bench;
static App *const app = &bench.app;
static ScriptPanel *const panel = &bench.app.run.screen.script;

static void open_free_play(const char *path, const ScriptSetting *settings, uint32_t count)
{
    AppOptions options = {.source = {.seed = 1, .setting_count = count}};
    Error err = {{0}};
    for (uint32_t i = 0; i < count; i++) options.source.settings[i] = settings[i];
    bench = (Bench){.log = tmpfile()};
    CU_ASSERT_TRUE_FATAL(app_open(app, path, &options, &err));
    app_resize(app, 1280, 720, 1);
    app_present(app, 0);
    while (app->run.opens_free_play) run_pass_time(app, 0, NULL);
    CU_ASSERT(app->source.status == SCRIPT_FINISHED && app->run.screen.is_endless);
    frame(&bench);
}

static const char *listing(void)
{
    frame(&bench);
    listing_write(app);
    return text_chars(&panel->text);
}

/* --- comparing two runs --- */

/* The records of a run as JSON lines, without narration and the text of commands. Those shift the numbers of all later
 * records, so fields that refer to a record are renumbered. Network faults are numbered in their order. */
typedef struct Transcript {
    ExportSink sink;
    SimTime end;
    Text lines;
    ARRAY_OF(uint32_t) numbers; /* by seq */
    ARRAY_OF(double) rules;
    uint32_t count;
} Transcript;

static double number_in(const cJSON *field)
{
    return cJSON_IsString(field) ? strtod(field->valuestring, NULL) : field->valuedouble;
}

static void renumber(Transcript *self, cJSON *record)
{
    static const char *const references[] = {"cause", "operation"};
    for (size_t i = 0; i < ARRAY_LENGTH(references); i++) {
        const cJSON *field = cJSON_GetObjectItem(record, references[i]);
        if (field && number_in(field) < self->numbers.count)
            cJSON_ReplaceItemInObject(
                record, references[i],
                cJSON_CreateNumber(self->numbers.items[(uint32_t)number_in(field)]));
    }
    cJSON *rule = cJSON_GetObjectItem(record, "rule");
    uint32_t index = 0;
    if (!cJSON_IsNumber(rule)) return;
    while (index < self->rules.count && self->rules.items[index] != rule->valuedouble) index++;
    if (index == self->rules.count) array_push(NULL, &self->rules, rule->valuedouble);
    cJSON_SetNumberValue(rule, index);
}

static bool is_left_out(const cJSON *record)
{
    const char *type = cJSON_GetStringValue(cJSON_GetObjectItem(record, "type"));
    const char *kind = cJSON_GetStringValue(cJSON_GetObjectItem(record, "kind"));
    bool is_setup = type && app->run.screen.setup[0] &&
                    (strcmp(type, "TITLE") == 0 || strcmp(type, "EXPECT") == 0 ||
                     strcmp(type, "RULES_SET") == 0);
    return !type || strcmp(type, "COMMAND") == 0 || is_setup ||
           (strcmp(type, "TERMINAL") == 0 && strcmp(kind, "action") == 0);
}

static bool take_lines(ExportSink *sink, const char *chars, size_t size)
{
    Transcript *self = (Transcript *)sink;
    for (const char *at = chars; at < chars + size; at = strchr(at, '\n') + 1) {
        cJSON *record = cJSON_ParseWithLength(at, (size_t)(strchr(at, '\n') - at));
        bool is_kept = !is_left_out(record) &&
                       cJSON_GetObjectItem(record, "time")->valuedouble <= (double)self->end;
        array_push(NULL, &self->numbers, is_kept ? ++self->count : 0);
        if (is_kept) {
            cJSON_DeleteItemFromObject(record, "seq");
            renumber(self, record);
            char *line = cJSON_PrintUnformatted(record);
            text_append(&self->lines, "%s\n", line);
            cJSON_free(line);
        }
        cJSON_Delete(record);
    }
    return true;
}

static Text transcript_of(const Trace *trace, SimTime end)
{
    Transcript transcript = {.sink.write = take_lines, .end = end};
    CU_ASSERT(export_jsonl(trace, &transcript.sink, &(Error){{0}}));
    array_deinit(NULL, &transcript.numbers);
    array_deinit(NULL, &transcript.rules);
    return transcript.lines;
}

/* Runs the scenario of the panel as `slotscope run` does, and compares it with the run on the screen. */
static bool is_repeated(void)
{
    ScriptOptions options = {.seed = 1};
    ScriptRun saved = {0};
    bool is_running = app->source.status == SCRIPT_RUNNING;
    frame(&bench);
    CU_ASSERT(listing_export(app, &saved.err));
    /* A script ends amid the events of its last moment. The window and the saved scenario both go on from there. */
    if (!is_running && !app->run.screen.is_endless && source_end(&app->source) < app->run.run_until)
        source_run(&app->source, source_end(&app->source) + 1);
    Slice text = slice_of(text_chars(&panel->text));
    replay_block_seed(text, NULL, 0, &options.seed);
    saved.script = runner_open(app->source.name, text, RUN_RECORDED, options, &saved.err);
    bool is_same =
        saved.script && runner_is_ok(runner_advance_to(
                            saved.script, is_running ? source_end(&app->source) : SIM_TIME_MAX,
                            &saved.err)) == (app->source.status != SCRIPT_FAILED);
    if (!is_same) printf("\n%s\n", saved.err.text);
    if (is_same) {
        SimTime end = source_end(&app->source);
        Text played = transcript_of(app->source.trace, end);
        Text again = transcript_of(sim_trace(script_sim(saved.script)), end);
        uint32_t at = 0, line = 0;
        for (; at < played.size && played.chars[at] == again.chars[at]; at++)
            line = played.chars[at] == '\n' ? at + 1 : line;
        is_same = played.size > 0 && at == played.size && at == again.size;
        if (!is_same)
            printf("\nplayed: %.500s\nsaved: %.500s\n", played.chars + line, again.chars + line);
        text_deinit(&played);
        text_deinit(&again);
    }
    if (!is_same || getenv("LISTING_FIRST")) printf("%s\n", listing());
    script_run_close(&saved);
    return is_same;
}

/* --- random series --- */

static void type_a_command(Rng *rng)
{
    static const char *const lines[] = {"redis-cli -c -h n2 set \"a b\" 'x\\y'",
                                        "redis-cli -h n3 cluster nodes | grep myself",
                                        "redis-cli -h n5 cluster failover takeover",
                                        "redis-cli --cluster check n2:6379",
                                        "redis-cli -h n2",
                                        "get cart:mia",
                                        "blpop stock:none 0",
                                        "exit",
                                        "^C",
                                        "sleep 1",
                                        "pkill -9 -f 10.0.0.3:6379",
                                        "redis-cli -h n1 debug sleep 0.3",
                                        "echo one\necho two"};
    app_terminal_submit(app, lines[rng_below(rng, ARRAY_LENGTH(lines))]);
}

static void cut_at_random(Rng *rng)
{
    act(&bench, RUN_CUT_MODE, 0);
    for (uint32_t i = 0; i < 3; i++)
        act(&bench, RUN_SELECT, (int64_t)rng_below(rng, app->model.hosts.count));
    if (rng_below(rng, 3) == 0) act(&bench, RUN_CUT_ONE_WAY, 0);
    act(&bench, RUN_CUT, 0);
    cut_clear(&app->run.screen.cut);
}

static void drop_a_message(Rng *rng)
{
    const ProtocolLayer *layer = &app->run.screen.protocol;
    if (layer->messages.count == 0) return;
    app->ui.chosen_message =
        layer->messages.items[rng_below(rng, layer->messages.count)].transit.seq;
    act(&bench, RUN_MESSAGE_FAULT, (int64_t)(rng_below(rng, 2) * SIM_SEC));
}

/* Performs a random row of a menu, as far as that row changes the cluster. */
static void choose_from_a_menu(Rng *rng)
{
    static const MenuKind kinds[] = {MENU_NODE, MENU_NODE, MENU_NODE_MORE, MENU_MOVE, MENU_CLUSTER};
    MenuKind kind = kinds[rng_below(rng, ARRAY_LENGTH(kinds))];
    app_select(app, (HostId)rng_below(rng, app->model.hosts.count));
    menu_open(app, kind);
    const Content *rows = &app->menu.content;
    ContentItem row = rows->items.count > 0 ? rows->items.items[rng_below(rng, rows->items.count)]
                                            : (ContentItem){0};
    menu_close(app);
    if (row.action == RUN_BRANCH || row.action == RUN_CUT_MODE || row.action == RUN_VIEW ||
        row.action == RUN_MOVE_MENU || row.action == RUN_NODE_MENU ||
        row.action == RUN_MOVE_AMOUNT || row.action == 0)
        return;
    act(&bench, (uint32_t)row.action, row.argument);
    if (row.action != RUN_ADD_NOTE) return;
    type(&bench, "a \"note\" with 100% of *signs*");
    press(&bench, KEY_RETURN);
}

static void act_at_random(Rng *rng)
{
    SimSpan played = source_end(&app->source) - app->run.origin.time;
    switch (rng_below(rng, 12)) {
    case 0: bench_undo(&bench); break;
    case 1: run_seek(app, app->run.origin.time + rng_below(rng, 1000) * (played / 1000)); break;
    case 2:
    case 3: type_a_command(rng); break;
    case 4: cut_at_random(rng); break;
    case 5: drop_a_message(rng); break;
    case 6: act(&bench, RUN_HEAL, 0); break;
    default: choose_from_a_menu(rng); break;
    }
    finish_command(&bench);
}

static void play_a_series(uint32_t seed)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    static const int64_t speeds[] = {0, 1000, 5000, 5000, 100};
    static const ScriptSetting others[] = {
        {"primaries", "3"}, {"replicas", "0"}, {"zones", "3"},    {"primaries", "6"},
        {"start", "empty"}, {"replicas", "2"}, {"primaries", "1"}};
    ScriptSetting settings[] = {{"profile", profiles[seed % 3]},
                                {"node_timeout", seed % 2 ? "1s" : "5s"},
                                others[seed % ARRAY_LENGTH(others)]};
    Rng rng = rng_derive(seed, "listing", 0);
    open_free_play(seed % 23 ? FREE_PLAY : "scenarios/drills/empty-nodes.lua", settings,
                   seed % 23 ? ARRAY_LENGTH(settings) : 0);
    listing();
    uint32_t setup = panel->lines.count;
    for (uint32_t count = 1; count <= 10; count++) {
        app->ui.speed_permille = speeds[rng_below(&rng, ARRAY_LENGTH(speeds))];
        app->ui.paused = rng_below(&rng, 5) == 0;
        for (uint64_t i = rng_below(&rng, 12); i > 0; i--) run_pass_time(app, 67, NULL);
        frame(&bench);
        act_at_random(&rng);
        listing();
        CU_ASSERT(panel->lines.count <=
                  setup + 2 * count + 1); /* the last line is the final wait */
    }
    bool is_same = is_repeated();
    if (!is_same) printf("LISTING_FIRST=%u LISTING_RUNS=1\n", seed);
    CU_ASSERT(is_same);
    bench_close(&bench);
}

static void random_actions_in_free_play_are_repeated(void)
{
    const char *first = getenv("LISTING_FIRST"), *runs = getenv("LISTING_RUNS");
    uint32_t seed = first ? (uint32_t)strtoul(first, NULL, 10) : 1;
    for (uint32_t count = runs ? (uint32_t)strtoul(runs, NULL, 10) : test_depth(24, 300); count > 0;
         count--)
        play_a_series(seed++);
}

/* Shows a later moment. It stops early where the script ends, and after a fixed amount of work in a busy run. */
static void advance(SimSpan span)
{
    Source *source = &app->source;
    SimTime time = app->time + span;
    ScriptStatus before = source->status;
    uint64_t most = sim_event_count(script_sim(source->script)) + 10000;
    while (source_end(source) < time && source->status == before &&
           sim_event_count(script_sim(source->script)) < most)
        (before == SCRIPT_RUNNING ? source_run_script : source_run)(source,
                                                                    source_end(source) + SIM_MS);
    go(&bench, source_end(source) < time ? source_end(source) : time);
}

/* Acts at the start, within and after the script, at round and odd times. Then it closes the run. */
static void check_scenario(const char *name, Slice text, uint32_t seed)
{
    static const char *const profiles[] = {"redis-8.6", "valkey-9.1"};
    AppOptions options = {
        .source = {.seed = seed,
                   .setting_count = seed % 3,
                   .settings = {{"odd name", "a \"b\"\n]]"}, {"profile", profiles[seed % 2]}}}};
    Rng rng = rng_derive(seed, name, 0);
    if (strstr(name, "experiments/")) { /* by default they have up to 2,000 nodes */
        options.source.settings[options.source.setting_count++] = (ScriptSetting){"shards", "15"};
        options.source.settings[options.source.setting_count++] = (ScriptSetting){"crashes", "5"};
    }
    bench = (Bench){.log = tmpfile()};
    CU_ASSERT_FATAL(source_open_script(&app->source, "my.lua", text.chars, text.size,
                                       &options.source, &(Error){{0}}));
    app_start(app, &options);
    app_resize(app, 1280, 720, 1);
    run_open(app);
    bool is_lesson = script_has_beats(app->source.script) || script_is_lab(app->source.script);
    for (uint32_t i = 0; !is_lesson && (i < 8 || (app->source.by_hand.count == 0 && i < 50)); i++) {
        advance(rng_below(&rng, 4) * rng_below(&rng, 900) * SIM_MS);
        play_pass_over(app);
        app->ui.paused = rng_below(&rng, 2) == 0;
        if (app->model.hosts.count > 0) act_at_random(&rng);
    }
    for (uint32_t i = 0; !is_lesson && i < test_depth(2, 20); i++) advance(2 * SIM_SEC);
    listing_update(app);
    bool is_right = is_lesson ? !panel->can_save : app->source.by_hand.count > 0 && is_repeated();
    if (!is_right) printf("\n%s, with LISTING_FIRST=%u LISTING_RUNS=1\n", name, seed);
    CU_ASSERT(is_right);
    bench_close(&bench);
}

static void check_seeds(const char *name, Slice text, uint32_t seed, uint32_t count)
{
    const char *first = getenv("LISTING_FIRST"), *runs = getenv("LISTING_RUNS");
    if (first) seed = (uint32_t)strtoul(first, NULL, 10);
    if (runs) count = (uint32_t)strtoul(runs, NULL, 10);
    while (count-- > 0) check_scenario(name, text, seed++);
}

static void random_actions_in_shipped_scenarios_are_repeated(void)
{
    glob_t found;
    size_t size;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/*/*.lua", 0, NULL, &found), 0);
    for (uint32_t i = 0; i < found.gl_pathc; i++) {
        char *text = script_read_file(found.gl_pathv[i], &size);
        if (!test_skips_scenario(found.gl_pathv[i]))
            check_seeds(found.gl_pathv[i], slice_of(text), i + 1, test_depth(1, 3));
        free(text);
    }
    globfree(&found);
}

static void random_actions_in_awkward_scripts_are_repeated(void)
{
    size_t size;
    uint32_t count = 0;
    char *all = script_read_file("tests/viz/awkward_scripts.txt", &size);
    for (char *name = strstr(all, "\n== "), *next; name; name = next) {
        Text text = {0};
        char *body = strchr(name + 1, '\n');
        next = strstr(body, "\n== ");
        if (next) *next = '\0';
        *body++ = '\0';
        const char *call = strstr(body, "CLUSTER");
        text_append(
            &text,
            "%.*scluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }%s",
            (int)(call - body), body, call + strlen("CLUSTER"));
        check_seeds(name + 4, slice_of(text.chars), ++count, test_depth(1, 20));
        text_deinit(&text);
    }
    CU_ASSERT(count >= 30);
    free(all);
}

static void a_cut_of_real_clients_is_repeated(void)
{
    bench_open(&bench,
               "local c = cluster { primaries = 3, formed = true } real_clients() wait '9s'");
    go(&bench, SIM_SEC);
    act(&bench, RUN_CUT_MODE, 0);
    act(&bench, RUN_SELECT, 0);
    act(&bench, RUN_CUT, 0);
    CU_ASSERT(strstr(listing(), "cut(") != NULL);
    CU_ASSERT(is_repeated());
    bench_close(&bench);
}

/* --- the text --- */

static bool ends_with(const char *text, const char *ending)
{
    bool matches =
        strlen(text) >= strlen(ending) && strcmp(text + strlen(text) - strlen(ending), ending) == 0;
    if (!matches) printf("\n%s\n", text);
    return matches;
}

static void free_play_reads_like_an_example(void)
{
    open_free_play(FREE_PLAY, NULL, 0);
    run_pass_time(app, 1234, NULL);
    go(&bench, app->run.origin.time + 1234 * SIM_MS);
    bench_command(&bench, RUN_ISOLATE, 2);
    go(&bench, app->time + 3055 * SIM_MS);
    bench_command(&bench, RUN_HEAL, HOST_NONE);
    go(&bench, app->time + 420 * SIM_MS);
    bench_command(&bench, RUN_CRASH, 0);
    go(&bench, app->time + 2 * SIM_SEC);

    CU_ASSERT(ends_with(listing(), "wait \"1.3s\"\nisolate { c.n3 }\nwait \"3.1s\"\nheal()\n"
                                   "wait \"500ms\"\nc.n1:kill()\nwait \"2s\"\n"));
    CU_ASSERT_PTR_NULL(strstr(listing(), "setting"));
    CU_ASSERT_EQUAL(panel->running, panel->lines.count);
    CU_ASSERT(is_repeated());
    bench_close(&bench);
}

static const char scripted[] = "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                               "local function pause()\n"
                               "  wait '2s'\n"
                               "end\n"
                               "pause()\n"
                               "c.n1:kill()\n"
                               "for i = 1, 3 do\n"
                               "  pause()\n"
                               "end\n"
                               "expect(c:owner(0) == c.n2, 'n2 owns slot 0')\n";

static void actions_in_a_scenario_are_one_block_above_it(void)
{
    bench_open_at(&bench, scripted, SIM_SEC);
    CU_ASSERT_STRING_EQUAL(listing(), scripted);
    CU_ASSERT(is_repeated()); /* the file has the seed */
    app->ui.paused = true;
    bench_command(&bench, RUN_FREEZE, 5);
    go(&bench, 2 * SIM_SEC);
    app->ui.paused = true;
    bench_command(&bench, RUN_RESTART, 0);
    CU_ASSERT(source_end(&app->source) < 47 * SIM_SEC);
    CU_ASSERT_PTR_NOT_NULL(strstr(listing(), "ends = \"47s\"")); /* before it is simulated */
    run_complete(app);

    static const char block[] =
        "replay {\n  edition = 2,\n  seed = 3,\n  actions = {\n"
        "    { \"1s\", function() find(\"n6\"):freeze() end },\n"
        "    { \"2s\", function() find(\"n1\"):restart() end },\n  },\n  ends = \"47s\",\n};\n";
    CU_ASSERT_NSTRING_EQUAL_FATAL(listing(), block, strlen(block));
    CU_ASSERT_STRING_EQUAL(listing() + strlen(block), scripted);
    CU_ASSERT(is_repeated());
    bench_close(&bench);
}

static void lines_have_their_times_and_a_click_goes_there(void)
{
    bench_open(&bench, scripted);
    run_complete(app);
    type(&bench, "s");
    frame(&bench);
    static const SimTime times[] = {
        0,           SIM_TIME_NEVER, 0,           SIM_TIME_NEVER, 0,
        2 * SIM_SEC, SIM_TIME_NEVER, 2 * SIM_SEC, SIM_TIME_NEVER, 8 * SIM_SEC};
    CU_ASSERT_EQUAL_FATAL(panel->lines.count, ARRAY_LENGTH(times));
    for (uint32_t i = 0; i < ARRAY_LENGTH(times); i++) {
        CU_ASSERT_EQUAL(panel->lines.items[i].time, times[i]);
        CU_ASSERT_EQUAL(panel->lines.items[i].has_failed, i == 9);
    }

    click_on(&bench, DOCK_ACTION_MOMENT, 2 * SIM_SEC);
    frame(&bench);

    CU_ASSERT(app->time == 2 * SIM_SEC && app->ui.paused && status(&bench, 0) != PROCESS_RUNNING);
    CU_ASSERT_EQUAL(panel->running, 3);
    CU_ASSERT(live_bench_draws(&bench, "c.n1:kill()") && live_bench_is_legible(&bench));
    bench_close(&bench);
}

void test_listing_suite(void)
{
    CU_pSuite suite = CU_add_suite("listing", NULL, NULL);
    CU_ADD_TEST(suite, free_play_reads_like_an_example);
    CU_ADD_TEST(suite, actions_in_a_scenario_are_one_block_above_it);
    CU_ADD_TEST(suite, random_actions_in_awkward_scripts_are_repeated);
    CU_ADD_TEST(suite, random_actions_in_shipped_scenarios_are_repeated);
    CU_ADD_TEST(suite, a_cut_of_real_clients_is_repeated);
    CU_ADD_TEST(suite, lines_have_their_times_and_a_click_goes_there);
    CU_ADD_TEST(suite, random_actions_in_free_play_are_repeated);
}
