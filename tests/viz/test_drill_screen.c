/* test_drill_screen.c -- the outcome of a drill: causes become weak places, the worst first; the picture has
 * everything in its place. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/app/overview.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_drill_screen_suite(void);

/* `shards` with a replica each, in three zones; the replica of the first one does not run. */
static void make_cluster(DrillCluster *cluster, uint32_t shards)
{
    static const char *const zones[] = {"a", "b", "c"};
    *cluster = (DrillCluster){.shards = shards};
    for (uint32_t i = 0; i < 2 * shards; i++) {
        DrillNode node = {.shard = i % shards, .is_primary = i < shards, .runs = i != shards};
        snprintf(node.name, sizeof(node.name), "n%u", i + 1);
        snprintf(node.zone, sizeof(node.zone), "%s", zones[(i % shards + i / shards) % 3]);
        if (i < shards) node.slots = 16384 / shards;
        array_push(NULL, &cluster->nodes, node);
    }
}

typedef struct Outcome {
    const char *fault, *causes; /* causes "": it was survived */
    double without;
} Outcome;

static void add_runs(const SweepPlan *plan, SweepResults *results, const Outcome *outcomes,
                     size_t count)
{
    for (uint32_t i = 0; i < plan->groups.count; i++) {
        const char *fault = plan->groups.items[i].items[0].value;
        Outcome outcome = {fault, "", 3};
        for (size_t k = 0; k < count; k++)
            if (strcmp(outcomes[k].fault, fault) == 0) outcome = outcomes[k];
        bool held = outcome.causes[0] == '\0';
        for (uint32_t seed = 1; seed <= 2; seed++) {
            char line[500];
            snprintf(
                line, sizeof(line),
                "{\"set\":{\"fault\":\"%s\"},\"seed\":\"%u\",\"end\":\"%s\",\"why\":\"\",\"at\":%u,"
                "\"reports\":{"
                "\"without service\":%.1f,\"back\":\"%s\",\"slots lost\":%u,\"causes\":\"%s\"}}",
                fault, seed, held || seed == 1 ? "held" : "failed", 10 + seed, outcome.without,
                held || seed == 1 ? "yes" : "no", held ? 0 : 546, seed == 1 ? "" : outcome.causes);
            CU_ASSERT_TRUE(results_add(results, line, plan->groups.items, plan->groups.count));
        }
    }
}

static const Outcome weak[] = {{"zone a", "zone n4; alone n1 n7", 60},
                               {"n1", "alone n1 n7", 60},
                               {"n2", "open 866 n2 n3", 60},
                               {"n1 n2", "alone n1 n7; open 866 n2 n3", 60},
                               {"n3 n9", "shard n3", 60},
                               {"n5 n11", "shard n5", 60}};

static void open_made_up(DrillScreen *board, uint32_t shards, const Outcome *outcomes, size_t count)
{
    DrillCluster cluster;
    SweepPlan plan;
    SweepResults results = {0};
    uint32_t kinds;
    Error err = {{0}};
    make_cluster(&cluster, shards);
    plan_init(&plan, "twin.lua");
    plan.first = 1;
    plan.last = 2;
    CU_ASSERT_TRUE(drill_read_kinds(shards > 50 ? "zones,nodes" : NULL, &kinds, &err));
    drill_plan(&cluster, kinds, &plan);
    add_runs(&plan, &results, outcomes, count);
    drill_screen_open(board, &plan, &results, &cluster);
    board->drill.cluster = &board->cluster;
}

static void causes_become_places(void)
{
    DrillScreen board;
    open_made_up(&board, 6, weak, ARRAY_LENGTH(weak));
    const Drill *drill = &board.drill;
    CU_ASSERT_EQUAL_FATAL(drill->places.count, 4);
    CU_ASSERT_EQUAL(drill->weak, 3);
    CU_ASSERT_EQUAL(drill->places.items[0].kind, PLACE_ZONE);
    CU_ASSERT_EQUAL(drill->places.items[1].kind, PLACE_ALONE);
    CU_ASSERT_EQUAL(drill->places.items[2].kind, PLACE_OPEN);
    CU_ASSERT_EQUAL(drill->places.items[3].kind, PLACE_SHARD);
    CU_ASSERT_EQUAL(drill->places.items[3].faults, 2); /* both shards are one kind of failure */
    CU_ASSERT_EQUAL(drill->places.items[1].faults, 3);
    /* One node is the plainest example, and the seed is that of the run that failed. */
    const DrillFault *example = &drill->faults.items[drill->places.items[1].fault];
    CU_ASSERT_EQUAL(example->kind, DRILL_NODES);
    CU_ASSERT_EQUAL(example->example.seed, 2);
    CU_ASSERT_DOUBLE_EQUAL(example->example.at, 12, 0.001);
    CU_ASSERT_EQUAL(drill->rows[DRILL_NODES].tried, 11); /* n7 is dead already */
    CU_ASSERT_EQUAL(drill->rows[DRILL_NODES].survived, 9);
    CU_ASSERT_EQUAL(drill->rows[DRILL_PAIRS].tried, 55);
    CU_ASSERT_EQUAL(drill->rows[DRILL_PAIRS].survived, 52);
    Text text = {0};
    place_what(drill, &drill->places.items[1], &text);
    CU_ASSERT_STRING_EQUAL(
        text_chars(&text),
        "If n1 crashes, 546 slots have no owner. Its replica n7 is not running.");
    text_deinit(&text);
    drill_screen_close(&board);
}

static void every_weak_place_is_kept(void)
{
    enum { SHARDS = 80 };
    char faults[SHARDS][8], causes[SHARDS][16];
    Outcome outcomes[SHARDS];
    for (uint32_t i = 0; i < SHARDS; i++) {
        snprintf(faults[i], sizeof(faults[i]), "n%u", i + 1);
        snprintf(causes[i], sizeof(causes[i]), "alone n%u", i + 1);
        outcomes[i] = (Outcome){faults[i], causes[i], 60};
    }
    DrillScreen board;
    open_made_up(&board, SHARDS, outcomes, SHARDS);
    CU_ASSERT_EQUAL(board.drill.weak, SHARDS);
    CU_ASSERT_EQUAL(board.drill.verdict, VERDICT_FAILS);
    drill_screen_close(&board);
}

static void cluster_survives_its_file(void)
{
    DrillCluster cluster, again;
    Text text = {0}, twice = {0};
    Error err = {{0}};
    make_cluster(&cluster, 6);
    cluster_write(&cluster, &text);
    CU_ASSERT_TRUE_FATAL(cluster_read(&again, text_chars(&text), &err));
    cluster_write(&again, &twice);
    CU_ASSERT_STRING_EQUAL(text_chars(&text), text_chars(&twice));
    CU_ASSERT_EQUAL(again.shards, 6);
    cluster_deinit(&again);
    static const char *const broken[] = {
        "", "[]", "{\"nodes\":[]}", "{\"nodes\":[{\"name\":\"n1\"}]}",
        "{\"nodes\":[{\"name\":\"n1\",\"zone\":\"\",\"shard\":7,\"slots\":1,\"keys\":0}]}"};
    for (size_t i = 0; i < ARRAY_LENGTH(broken); i++)
        CU_ASSERT_FALSE(cluster_read(&again, broken[i], &err));
    cluster_deinit(&cluster);
    text_deinit(&text);
    text_deinit(&twice);
}

static const Point windows[] = {{1920, 1080}, {1600, 900}, {853, 480}, {390, 664}};

static void draw(DrillScreen *board, ResultsPage *page, const TextMetrics *metrics, Point window)
{
    results_page_begin(page, metrics, THEME_DARK, (Rect){0, 0, window.x, window.y});
    drill_screen_frame(board, (DrillStage){0}, page);
    results_page_finish(page);
}

static void everything_has_its_place(void)
{
    TextMetrics metrics = draw_metrics_plain();
    ResultsPage page = {0};
    static const uint32_t sizes[] = {3, 6, 30, 300};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        DrillScreen board;
        open_made_up(&board, sizes[i], weak, sizes[i] >= 6 ? ARRAY_LENGTH(weak) : 0);
        for (size_t k = 0; k < ARRAY_LENGTH(windows); k++) {
            draw(&board, &page, &metrics, windows[k]);
            uint32_t outside = 0, touching = 0;
            for (uint32_t n = 0; n < board.nodes.count; n++) {
                Point at = board.nodes.items[n];
                outside += !rect_contains(rect_inset(board.map, board.radius, board.radius), at);
                for (uint32_t m = 0; m < n; m++) {
                    float x = board.nodes.items[m].x - at.x, y = board.nodes.items[m].y - at.y;
                    touching += x * x + y * y < 4 * board.radius * board.radius;
                }
            }
            CU_ASSERT_EQUAL(outside, 0);
            CU_ASSERT_EQUAL(touching, 0);
            CU_ASSERT_FALSE(rect_meets(board.map, page.column));
            CU_ASSERT_FALSE(board.cell > 0 && rect_meets(board.map, board.cells));
            Legible frame = {.row = "a drill", .metrics = &metrics, .size_least = TEXT_SIZE_DENSE};
            frame.list = &page.figure.list;
            CU_ASSERT_EQUAL(legible_small(&frame), 0);
            frame.list = &page.surface.page.list;
            CU_ASSERT_EQUAL(legible_small(&frame), 0);
        }
        drill_screen_close(&board);
    }
    results_page_deinit(&page);
}

static void mouse_and_keys_choose(void)
{
    DrillScreen board;
    ResultsPage page = {0};
    Text command = {0};
    TextMetrics metrics = draw_metrics_plain();
    open_made_up(&board, 6, weak, ARRAY_LENGTH(weak));
    draw(&board, &page, &metrics, windows[0]);
    drill_screen_step(&board, 1);
    CU_ASSERT_TRUE(drill_screen_selects(&board, DRILL_SCREEN_PLACE, 1));
    drill_screen_command(&board, &command);
    CU_ASSERT_STRING_EQUAL(text_chars(&command), "slotscope run twin.lua --seed 2 --set fault=n1");
    /* The square of n3 and n9: column 2, and row 8 of those that begin with the second node. */
    Point at = {board.cells.x + 2.5f * board.cell, board.cells.y + 7.5f * board.cell};
    board.selection = (DrillSelection){DRILL_SCREEN_FAULT, drill_screen_pair_at(&board, at)};
    text_clear(&command);
    drill_screen_command(&board, &command);
    CU_ASSERT_STRING_EQUAL(text_chars(&command),
                           "slotscope run twin.lua --seed 2 --set 'fault=n3 n9'");
    CU_ASSERT_TRUE(drill_screen_is_marked(&board, 2));
    CU_ASSERT_TRUE(drill_screen_is_marked(&board, 8));
    CU_ASSERT_FALSE(drill_screen_is_marked(&board, 3));
    text_deinit(&command);
    results_page_deinit(&page);
    drill_screen_close(&board);
}

/* --- a drill during an operation, in a window of 1280 x 720 --- */

#define DURING "tests/viz/folders/during"

typedef struct Window {
    Shell shell;
    Overview overview;
} Window;

static void settle(Window *window)
{
    while (drill_advance_stage(&window->overview)) continue;
    shell_frame(&window->shell);
}

static void open_window(Window *window, const char *folder)
{
    Error err = {{0}};
    window->shell = (Shell){.metrics = draw_metrics_plain(), .window = {0, 0, 853, 480}};
    CU_ASSERT_TRUE_FATAL(overview_open(&window->overview, folder, &window->shell, &err));
    settle(window);
}

static void send_input(Window *window, Input input)
{
    shell_input(&window->shell, &input);
    settle(window);
}

static void close_window(Window *window)
{
    overview_close(&window->overview);
    shell_deinit(&window->shell);
}

static void undisturbed_run_is_no_fault(void)
{
    static Window window;
    open_window(&window, DURING);
    CU_ASSERT_EQUAL(window.overview.board.drill.faults.count, 4);
    CU_ASSERT_STRING_EQUAL(window.overview.page.content.state.chars, "3 faults, 2 seeds each");
    close_window(&window);
}

static void stage_shows_the_selected_run(void)
{
    static Window window;
    open_window(&window, DURING);
    const Overview *overview = &window.overview;
    const Diagram *figure = &overview->page.figure;
    CU_ASSERT_EQUAL(draw_occurs(&figure->list, "refused by n2"), 1); /* the first finding */
    for (uint32_t i = 0; i < 4 + overview->board.drill.places.count; i++) {
        const char *fault = drill_screen_example(&overview->board)->fault;
        uint32_t crashed = 0;
        for (uint32_t k = 0; k < figure->objects.count; k++) {
            const DiagramObject *node = &figure->objects.items[k];
            if (node->kind != OBJECT_NODE || !(node->state & NODE_STATE_DOWN)) continue;
            CU_ASSERT_EQUAL(strncmp(fault, node->name, strcspn(fault, " ")), 0);
            crashed++;
        }
        CU_ASSERT_EQUAL(crashed, fault[0] == 'n');
        CU_ASSERT_PTR_NOT_NULL(diagram_find(figure, OBJECT_RANGE, HOST_NONE, NULL));
        send_input(&window, (Input){.kind = INPUT_KEY, .key = KEY_RIGHT});
    }
    close_window(&window);
}

static uint64_t next_second(void *state)
{
    return *(uint64_t *)state += OVERVIEW_RELOAD_MS;
}

/* The script on the stage has pointers into the plan, which a reload frees. */
static void reload_waits_for_the_stage(void)
{
    static Window window;
    Overview *overview = &window.overview;
    uint64_t now = 0;
    uint32_t slices = 0;
    open_window(&window, DURING);
    window.shell.wall = (Wall){.milliseconds = next_second, .state = &now};
    overview->board.drill.is_finished = false; /* until the folder is read again */
    shell_input(&window.shell, &(Input){.kind = INPUT_KEY, .key = KEY_RIGHT});
    shell_frame(&window.shell);
    for (; overview->stage.app && !overview->stage.is_ready; slices++) {
        CU_ASSERT_FALSE(overview->board.drill.is_finished);
        shell_work(&window.shell);
    }
    CU_ASSERT_TRUE(slices > 1 && overview->board.drill.is_finished);
    CU_ASSERT_EQUAL(window.shell.drawn.hits->items.count, 0);
    close_window(&window);
}

static void wheel_and_keys_reach_every_text(void)
{
    static const Input inputs[] = {{.kind = INPUT_WHEEL, .by = {0, -1}},
                                   {.kind = INPUT_KEY, .key = KEY_DOWN},
                                   {.kind = INPUT_KEY, .key = KEY_PAGE_DOWN}};
    static Window window;
    const ResultsPage *page = &window.overview.page;
    for (size_t i = 0; i < ARRAY_LENGTH(inputs); i++) {
        open_window(&window, DURING);
        uint32_t count = page->content.items.count;
        CU_ASSERT_TRUE(page->first == 0 && page->end < count);
        for (uint32_t k = 0; k < count; k++) {
            uint32_t seen = page->end;
            send_input(&window, inputs[i]);
            CU_ASSERT_TRUE(page->first <= seen);
        }
        CU_ASSERT_EQUAL(page->end, count);
        close_window(&window);
    }
}

static void selection_scrolls_into_view(void)
{
    static Window window;
    open_window(&window, DURING);
    for (int i = 0; i < 20; i++) {
        send_input(&window, (Input){.kind = INPUT_KEY, .key = i < 10 ? KEY_RIGHT : KEY_LEFT});
        DrillSelection selection = window.overview.board.selection;
        CU_ASSERT_PTR_NOT_NULL(
            hit_find(window.shell.drawn.hits, selection.action, selection.index));
    }
    close_window(&window);
}

/* The scenario is read only when a run is opened, so the folder can be exchanged for one without it. */
static void banner_says_why_a_run_does_not_open(void)
{
    static const char *const folders[] = {DURING, "tests/viz/folders/drill",
                                          "tests/viz/folders/sweep"};
    static Window window;
    const Banner *banner = &window.overview.page.surface.banner;
    for (size_t i = 0; i < ARRAY_LENGTH(folders); i++) {
        open_window(&window, folders[i]);
        window.overview.folder = "tests/viz/folders";
        send_input(&window, (Input){.kind = INPUT_KEY, .key = KEY_RETURN});
        CU_ASSERT_PTR_NULL(window.overview.run);
        CU_ASSERT_PTR_NOT_NULL(strstr(banner->detail.text, "scenario.lua"));
        CU_ASSERT_TRUE(draw_occurs(window.shell.drawn.list, "scenario.lua") > 0);
        send_input(&window, (Input){.kind = INPUT_KEY, .key = KEY_ESCAPE});
        CU_ASSERT_STRING_EQUAL(banner->title.text, "");
        close_window(&window);
    }
}

void test_drill_screen_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: a drill and its weak places", NULL, NULL);
    CU_ADD_TEST(suite, causes_become_places);
    CU_ADD_TEST(suite, every_weak_place_is_kept);
    CU_ADD_TEST(suite, cluster_survives_its_file);
    CU_ADD_TEST(suite, everything_has_its_place);
    CU_ADD_TEST(suite, mouse_and_keys_choose);
    CU_ADD_TEST(suite, undisturbed_run_is_no_fault);
    CU_ADD_TEST(suite, stage_shows_the_selected_run);
    CU_ADD_TEST(suite, reload_waits_for_the_stage);
    CU_ADD_TEST(suite, wheel_and_keys_reach_every_text);
    CU_ADD_TEST(suite, selection_scrolls_into_view);
    CU_ADD_TEST(suite, banner_says_why_a_run_does_not_open);
}
