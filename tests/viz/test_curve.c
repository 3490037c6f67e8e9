/* test_curve.c -- the point of no return as a picture: steps in words, keys, and the run without its fault. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/app/overview.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

void test_curve_suite(void);

static const char one_dies[] =
    "local c = cluster { primaries = setting('primaries', 3), replicas = 2, node_timeout = '2s',\n"
    "                    formed = true }\n"
    "c:client { name = 'shop', rate = 20 }\n"
    "wait '4s'\n"
    "c.n1:kill()\n"
    "wait '500ms'\n"
    "c.n4:freeze()\n"
    "wait '10s'\n"
    "c.n4:thaw()\n"
    "wait '2s'\n";

typedef struct Folder {
    char path[64];
    uint64_t death, rest, won; /* records */
    SimTime won_at;
} Folder;

static void write_file(const Folder *folder, const char *name, const void *bytes, size_t size)
{
    char path[120];
    snprintf(path, sizeof(path), "%s/%s", folder->path, name);
    FILE *file = fopen(path, "wb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    fwrite(bytes, 1, size, file);
    fclose(file);
}

/* The first record of that type. */
static uint64_t find(const Trace *trace, TraceType type, SimTime *time)
{
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.type != type) continue;
        *time = record.time;
        return seq;
    }
    CU_FAIL("no such record");
    return 0;
}

/* A real run with a curve that is made up: 20, 60 and 95 of 100, then all. */
static void make_folder_of(Folder *folder, const char *script, TraceType second_fault,
                           const char *json)
{
    Bench bench;
    ByteWriter bytes = {0};
    SimTime time;
    char made[1200];
    *folder = (Folder){.path = "/tmp/slotscope-curve-XXXXXX"};
    CU_ASSERT_PTR_NOT_NULL_FATAL(mkdtemp(folder->path));
    bench_open_at(&bench, script, 16 * SIM_SEC);
    const Trace *trace = bench.app.source.trace;
    folder->death = find(trace, TRACE_PROCESS_EXITED, &time);
    folder->rest = find(trace, second_fault, &time);
    folder->won = find(trace, TRACE_ELECTION_WON, &folder->won_at);
    trace_write(trace, &bytes);
    write_file(folder, "run.trace", bytes.bytes, bytes.size);
    double won = (double)folder->won_at / 1e9;
    snprintf(
        made, sizeof(made),
        "{\"format\":\"slotscope-odds\",\"version\":1,\"scenario\":\"one-dies.lua\","
        "\"seed\":\"3\",\"when\":\"lost > 0\",\"holds\":true,\"runs\":100,\"moments\":["
        "{\"at\":0,\"hits\":19},{\"at\":2,\"hits\":21},{\"at\":3.9,\"hits\":20},"
        "{\"at\":4,\"hits\":60},{\"at\":4.4,\"hits\":61},{\"at\":4.5,\"hits\":95},"
        "{\"at\":5,\"hits\":94},{\"at\":%.9f,\"hits\":100},{\"at\":16,\"hits\":100}],"
        "\"steps\":[{\"after\":3.9,\"at\":4,\"record\":%llu},"
        "{\"after\":4.4,\"at\":4.5,\"record\":%llu},{\"after\":5,\"at\":%.9f,\"record\":%llu}]}",
        won, (unsigned long long)folder->death, (unsigned long long)folder->rest, won,
        (unsigned long long)folder->won);
    if (!json) json = made;
    write_file(folder, "odds.json", json, strlen(json));
    bytes_deinit(&bytes);
    bench_close(&bench);
}

static void make_folder(Folder *folder, const char *json)
{
    make_folder_of(folder, one_dies, TRACE_PROCESS_FROZEN, json);
}

static void remove_folder(const Folder *folder)
{
    static const char *const names[] = {"odds.json", "run.trace"};
    char path[120];
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        snprintf(path, sizeof(path), "%s/%s", folder->path, names[i]);
        unlink(path);
    }
    rmdir(folder->path);
}

static Shell shell;

static void open_curve(Overview *overview, const Folder *folder, ThemeName theme)
{
    Error err = {{0}};
    shell = (Shell){
        .theme = theme, .metrics = draw_metrics_plain(), .window = {0, 0, 1920, 1080}, .scale = 1};
    CU_ASSERT_TRUE_FATAL(overview_open(overview, folder->path, &shell, &err));
}

static void close_curve(Overview *overview)
{
    overview_close(overview);
    shell_deinit(&shell);
}

/* Presses a key, and returns the run that is then open, or NULL. */
static App *press_at(Overview *overview, uint32_t key)
{
    shell_input(&shell, &(Input){.kind = INPUT_KEY, .key = key});
    return overview->run;
}

static void steps_have_words_and_keys(void)
{
    Folder folder;
    Overview overview;
    make_folder(&folder, NULL);
    CU_ASSERT_TRUE(overview_is_folder(folder.path));
    open_curve(&overview, &folder, THEME_DARK);
    const Curve *curve = &overview.curve;
    CU_ASSERT_EQUAL_FATAL(curve->steps.count, 3);
    CU_ASSERT_STRING_EQUAL(curve_chosen(curve)->what, "n1 is killed (kill -9)");
    CU_ASSERT_PTR_NOT_NULL(curve_chosen(curve)->injection.fault);
    CU_ASSERT_EQUAL(curve_chosen(curve)->from, 20);
    CU_ASSERT_EQUAL(curve_chosen(curve)->to, 60);

    press_at(&overview, KEY_RIGHT);
    CU_ASSERT_STRING_EQUAL(curve_chosen(curve)->what, "n4 freezes (SIGSTOP)");
    press_at(&overview, KEY_RIGHT);
    CU_ASSERT_EQUAL(curve_chosen(curve)->time, folder.won_at);
    CU_ASSERT_PTR_NULL(press_at(&overview, '2')); /* no fault */
    CU_ASSERT_PTR_NOT_NULL(
        strstr(overview.page.surface.banner.title.text, "not an injected fault"));
    press_at(&overview, KEY_RIGHT);
    CU_ASSERT_EQUAL(curve_chosen(curve)->time, 4 * SIM_SEC);
    press_at(&overview, KEY_LEFT);
    CU_ASSERT_EQUAL(curve_chosen(curve)->time, folder.won_at);
    CU_ASSERT_PTR_NULL(press_at(&overview, '3'));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&shell.copied), "slotscope shrink"));
    CU_ASSERT_PTR_NOT_NULL(press_at(&overview, '1'));
    CU_ASSERT_PTR_NULL(press_at(&overview, KEY_ESCAPE));
    close_curve(&overview);
    remove_folder(&folder);
}

/* 1 opens the run shortly before the step; 2 has beside it the one without the fault. */
static void the_run_goes_on_without_its_fault(void)
{
    Folder folder;
    Overview overview;
    make_folder(&folder, NULL);
    open_curve(&overview, &folder, THEME_DARK);
    CU_ASSERT_PTR_NOT_NULL_FATAL(press_at(&overview, '1'));
    while (run_is_busy(overview.run)) run_pass_time(overview.run, 100, NULL);
    CU_ASSERT_EQUAL(overview.run->time, 3500 * SIM_MS);
    CU_ASSERT_PTR_NULL(overview.run->branches);
    shell_return_to(&shell, &overview);

    CU_ASSERT_PTR_NOT_NULL_FATAL(press_at(&overview, '2'));
    CU_ASSERT_PTR_NOT_NULL_FATAL(overview.run->branches);
    while (branch_works(overview.run)) branch_work(overview.run);
    const Branch *sides = overview.run->branches->picture.sides;
    CU_ASSERT_EQUAL(sides[0].last.state.hosts.items[0].status, PROCESS_DEAD);
    CU_ASSERT_EQUAL(sides[1].last.state.hosts.items[0].status, PROCESS_RUNNING);
    CU_ASSERT_EQUAL(sides[1].last.time, 16 * SIM_SEC);
    shell_return_to(&shell, &overview);

    press_at(&overview, KEY_RIGHT); /* n4 stands still; its thaw must not break the script */
    CU_ASSERT_PTR_NOT_NULL_FATAL(press_at(&overview, '2'));
    while (branch_works(overview.run)) branch_work(overview.run);
    branch_screen_seek(&overview.run->branches->picture, 5 * SIM_SEC);
    sides = overview.run->branches->picture.sides;
    CU_ASSERT_EQUAL(sides[0].model.state.hosts.items[3].status, PROCESS_IS_FROZEN);
    CU_ASSERT_EQUAL(sides[1].model.state.hosts.items[3].status, PROCESS_RUNNING);
    CU_ASSERT_TRUE(overview.run->branches->runs[1].source.status != SCRIPT_FAILED);
    shell_return_to(&shell, &overview);
    close_curve(&overview);
    remove_folder(&folder);
}

static void the_curve_can_be_read(void)
{
    static const struct {
        float width, height;
    } screens[] = {{1920, 1080}, {1600, 900}, {1280, 720}};
    Folder folder;
    Overview overview;
    make_folder(&folder, NULL);
    open_curve(&overview, &folder, THEME_LIGHT);
    for (size_t i = 0; i < ARRAY_LENGTH(screens); i++) {
        for (int step = 0; step < 3; step++) {
            char row[60];
            shell.window = (Rect){0, 0, screens[i].width, screens[i].height};
            const DrawList *list = shell_frame(&shell);
            snprintf(row, sizeof(row), "curve %.0f, step %d", (double)screens[i].width, step);
            Legible frame = {
                .row = row, .list = list, .metrics = &shell.metrics, .size_least = TEXT_SIZE_DENSE};
            CU_ASSERT_EQUAL(legible_small(&frame), 0);
            CU_ASSERT_EQUAL(legible_cut(&frame), 0);
            CU_ASSERT_EQUAL(legible_covered(&frame), 0);
            CU_ASSERT_EQUAL(draw_occurs(list, "The probability of the outcome"), 1);
            press_at(&overview, KEY_RIGHT);
        }
    }
    close_curve(&overview);
    remove_folder(&folder);
}

static void other_files_are_refused(void)
{
    static const char *const wrong[] = {
        "",
        "[]",
        "{}",
        "{\"format\":\"slotscope-odds\",\"version\":1}",
        "{\"format\":\"slotscope-odds\",\"version\":1,\"runs\":10,\"moments\":[],\"steps\":[]}",
        "{\"format\":\"slotscope-odds\",\"version\":1,\"runs\":10,\"moments\":[{\"at\":1,\"hits\":"
        "11}],"
        "\"steps\":[]}",
        "{\"format\":\"slotscope-odds\",\"version\":1,\"runs\":10,\"moments\":[{\"at\":1,\"hits\":"
        "1},"
        "{\"at\":1,\"hits\":1}],\"steps\":[]}",
        "{\"format\":\"slotscope-odds\",\"version\":1,\"runs\":10,\"moments\":[{\"at\":1,\"hits\":"
        "1}],"
        "\"steps\":[{\"after\":0,\"at\":1,\"record\":1}]}",
        "{\"format\":\"slotscope-odds\",\"version\":2,\"runs\":10,\"moments\":[{\"at\":1,\"hits\":"
        "1}],"
        "\"steps\":[]}"};
    OddsFile file;
    Error err = {{0}};
    for (size_t i = 0; i < ARRAY_LENGTH(wrong); i++)
        CU_ASSERT_FALSE(odds_file_read(&file, wrong[i], &err));
}

/* No step, and a share that only drifts: no line is drawn through it as if it were one level. */
static void a_curve_without_steps_says_so(void)
{
    static const char drift[] =
        "{\"format\":\"slotscope-odds\",\"version\":1,\"scenario\":\"x.lua\",\"seed\":\"1\","
        "\"when\":\"lost\",\"holds\":false,\"runs\":10,\"moments\":[{\"at\":0,\"hits\":0},"
        "{\"at\":5,\"hits\":4},{\"at\":10,\"hits\":8}],\"steps\":[]}";
    Folder folder;
    Overview overview;
    make_folder(&folder, drift);
    open_curve(&overview, &folder, THEME_DARK);
    const DrawList *list = shell_frame(&shell);
    CU_ASSERT_EQUAL(draw_occurs(list, "No single moment decided the outcome"), 1);
    CU_ASSERT_PTR_NULL(press_at(&overview, '1'));
    CU_ASSERT_PTR_NULL(press_at(&overview, '2'));
    CU_ASSERT_PTR_NULL(press_at(&overview, KEY_RETURN));
    close_curve(&overview);
    remove_folder(&folder);
}

/* The second branch has the kill, and not the fault after it. */
static void every_kind_of_fault_can_be_left_out(void)
{
    static const struct {
        const char *lua;
        TraceType type;
    } rows[] = {
        {"firewall(c.n6, { port = 'bus' })", TRACE_FIREWALL_ADDED},
        {"link(c.n2, c.n6, { loss = '5%' })", TRACE_NET_RULE_ADDED},
        {"c.n6:set_clock { ahead = '1s' }", TRACE_CLOCK_SET},
        {"c.n6:slow(2)", TRACE_PROCESS_SLOWED},
        {"c.n6:fill_disk()", TRACE_DISK_FULL},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Folder folder;
        Overview overview;
        char script[300];
        snprintf(
            script, sizeof(script),
            "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true } "
            "wait '4s' c.n1:kill() wait '500ms' %s wait '12s'",
            rows[i].lua);
        make_folder_of(&folder, script, rows[i].type, NULL);
        open_curve(&overview, &folder, THEME_DARK);

        press_at(&overview, KEY_RIGHT);
        CU_ASSERT_PTR_NOT_NULL_FATAL(press_at(&overview, '2'));
        while (branch_works(overview.run)) branch_work(overview.run);

        for (int side = 0; side < 2; side++) {
            const TraceState *state = &overview.run->branches->picture.sides[side].last.state;
            const HostState *n6 = &state->hosts.items[5];
            bool has_fault = state->rules.count > 0 || n6->clock_ms != 0 ||
                             n6->slow_permille != 1000 || n6->disk_full;
            CU_ASSERT_EQUAL(has_fault, side == 0);
            CU_ASSERT_EQUAL(state->hosts.items[0].status, PROCESS_DEAD);
        }
        shell_return_to(&shell, &overview);
        close_curve(&overview);
        remove_folder(&folder);
    }
}

/* The process exits at its next tick, so the record is later than the command that the branch omits. */
static void a_shutdown_can_be_left_out(void)
{
    static const char script[] =
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true } "
        "wait '4s' c.n1:terminate() wait '500ms' c.n6:slow(2) wait '12s'";
    Folder folder;
    Overview overview;
    make_folder_of(&folder, script, TRACE_PROCESS_SLOWED, NULL);
    open_curve(&overview, &folder, THEME_DARK);

    CU_ASSERT_PTR_NOT_NULL_FATAL(press_at(&overview, '2'));
    while (branch_works(overview.run)) branch_work(overview.run);

    const Branch *sides = overview.run->branches->picture.sides;
    CU_ASSERT_EQUAL(sides[0].last.state.hosts.items[0].status, PROCESS_DEAD);
    CU_ASSERT_EQUAL(sides[1].last.state.hosts.items[0].status, PROCESS_RUNNING);
    shell_return_to(&shell, &overview);
    close_curve(&overview);
    remove_folder(&folder);
}

void test_curve_suite(void)
{
    CU_pSuite suite = CU_add_suite("curve", NULL, NULL);
    CU_add_test(suite, "steps", steps_have_words_and_keys);
    CU_add_test(suite, "without the fault", the_run_goes_on_without_its_fault);
    CU_ADD_TEST(suite, every_kind_of_fault_can_be_left_out);
    CU_ADD_TEST(suite, a_shutdown_can_be_left_out);
    CU_add_test(suite, "readable", the_curve_can_be_read);
    CU_add_test(suite, "other files", other_files_are_refused);
    CU_add_test(suite, "no steps", a_curve_without_steps_says_so);
}
