/* test_request.c -- the request that the user tries on a copy of a run, and those of the walkthrough of a reshard. */
#include "tests/viz/live_bench.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/draw/letters.h"
#include "viz/screens/run/control/requests.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_request_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, keys = 9000, node_timeout = '1s' } "
#define SHOP      "local shop = c:client { name = 'shop', rate = 20, keys = 'order:{1..50}' } "
#define RESHARD   "wait '200ms' c:reshard { slots = 40, from = c.n1, to = c.n2 } wait '300ms'"
#define REDIS_NOW "profile 'redis-8.12' "
#define FAILOVER  CLUSTER SHOP "wait '500ms' c.n1:kill() wait '4s'"
#define PARTITION CLUSTER SHOP "wait '500ms' isolate { c.n1, shop } wait '3s' heal() wait '1s'"

constexpr uint32_t WORDS_MAX = 110;

static Bench bench;
static App *const app = &bench.app;
static RunScreen *const screen = &bench.app.run.screen;

static void open_whole(const char *script)
{
    bench_open(&bench, script);
    app_resize(app, 1280, 720, 1);
    run_complete(app);
}

static const DiagramObject *find_pill(const char *start)
{
    const Diagram *still = app_still(app);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_PILL && strncmp(object->name, start, strlen(start)) == 0)
            return object;
    }
    return nullptr;
}

static bool describes(const char *words)
{
    Text text = {};
    description_write(&app_still(app)->description, " ", &text);
    bool has = strstr(text_chars(&text), words) != nullptr;
    if (!has) printf("\n  no \"%s\" in: %s", words, text_chars(&text));
    text_deinit(&text);
    return has;
}

static void try_at(SimTime time, bool is_write, const char *key)
{
    run_seek(app, time);
    request_input_set(app, is_write, key);
    frame(&bench);
}

static uint32_t count_words(const DrawList *list, uint32_t first, uint32_t count)
{
    uint32_t words = 0;
    for (const DrawItem *item = list->items.items + first; count-- > 0; item++)
        if (item->kind == DRAW_TEXT) words += letters_count_words(list->chars.items + item->first);
    return words;
}

/* No label or client covers another one or a node of the path. As in tests/beats/screen.c, the names on nodes and the
 * labels of messages do not count as words. */
static void check_frame(void)
{
    const Diagram *still = app_still(app);
    uint32_t words = count_words(&app->list, 0, app->list.items.count);
    for (const DiagramObject *object = still->objects.items;
         object < still->objects.items + still->objects.count; object++)
        if (object->kind == OBJECT_PILL || object->kind == OBJECT_NODE)
            words -= count_words(&still->list, object->first, object->count);
    CU_ASSERT(words <= WORDS_MAX);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *pill = &still->objects.items[i];
        if (pill->kind != OBJECT_PILL && pill->kind != OBJECT_CLIENT) continue;
        Rect bounds = transform_rect(run_screen_figure_transform(screen), pill->bounds);
        CU_ASSERT(bounds.x >= 0 && rect_right(bounds) <= app->ui.width);
        for (uint32_t k = pill->first; k < pill->first + pill->count; k++)
            CU_ASSERT(still->list.items.items[k].kind != DRAW_TEXT ||
                      still->list.items.items[k].size >= 18);
        for (uint32_t k = 0; k < still->objects.count; k++) {
            const DiagramObject *other = &still->objects.items[k];
            bool counts =
                other->kind == OBJECT_PILL || (other->kind == OBJECT_NODE && other->in_focus);
            CU_ASSERT(k == i || !counts ||
                      !rect_meets(rect_inset(pill->bounds, 2, 2), other->bounds));
        }
    }
}

/* --- against a request in the run itself --- */

/* Runs the scenario anew, and sends the command in it. The trace from *first on has what the client records anyway. */
static void send_in_run(Source *source, const char *script, SimTime time, const char *line,
                        uint64_t *first)
{
    Error err = {};
    uint32_t call;
    CU_ASSERT_FATAL(source_open_script(source, "try.lua", script, strlen(script),
                                       &(SourceOptions){.seed = 3}, &err));
    source_run(source, time);
    Sim *sim = script_sim(source->script);
    Command command = {.kind = CMD_WORKLOAD_STOP, .host = HOST_NONE, .u.number = 1};
    CU_ASSERT_FATAL(sim_submit(sim, &command, nullptr, &err));
    *first = trace_count(source->trace) + 1;
    command.kind = CMD_CLIENT_CALL;
    command.text = slice_of(line);
    CU_ASSERT_FATAL(sim_submit(sim, &command, &call, &err));
    while (sim_call_status(sim, call, nullptr) == CALL_PENDING &&
           sim_run_to_notice(sim, time + REQUEST_SPAN_MAX))
        continue;
}

typedef struct Seen {
    uint32_t asks, moves, failures, changes;
} Seen;

static void compare_end(const TraceRecord *record, SimTime time, Seen *seen)
{
    const RequestPath *path = screen->request.path;
    const RequestHop *last = &path->hops[path->hop_count - 1];
    FigureText reply = figure_text(record->u.REQUEST_ENDED.reply);
    ClientEnd end = client_end_of_reply(record->u.REQUEST_ENDED.reply);
    char words[160];
    CU_ASSERT_EQUAL(path->took, record->time - time);
    CU_ASSERT_EQUAL(request_succeeds(path), end == CLIENT_OK);
    seen->failures += end != CLIENT_OK;
    seen->changes += path->has_changed;
    if (end == CLIENT_OK) CU_ASSERT_EQUAL(last->node, record->u.REQUEST_ENDED.to);
    if (end != CLIENT_OK || (path->has_changed && run_screen_close_up(screen))) return;
    snprintf(words, sizeof(words), "%s replies \"%s", app->model.state.hosts.items[last->node].name,
             reply.chars[0] == '_' ? "(nil)" : reply.chars + 1);
    CU_ASSERT(describes(words));
}

static void compare(const char *script, SimTime time, bool is_write, const char *key, Seen *seen)
{
    Source source;
    uint64_t first;
    char line[80];
    try_at(time, is_write, key);
    const RequestPath *path = screen->request.path;
    CU_ASSERT_FATAL(path && !path->is_estimate && path->hop_count > 0);
    check_frame();
    snprintf(line, sizeof(line), is_write ? "SET %s " REQUEST_VALUE : "GET %s", key);
    send_in_run(&source, script, time, line, &first);
    uint32_t redirects = 0, drawn = 0;
    for (uint64_t seq = first; seq <= trace_count(source.trace); seq++) {
        TraceRecord record;
        trace_get(source.trace, seq, &record);
        if (record.type == TRACE_REQUEST_SENT)
            CU_ASSERT_EQUAL(path->hops[0].node, record.u.REQUEST_SENT.to);
        if (record.type == TRACE_REQUEST_ENDED) compare_end(&record, time, seen);
        if (record.type != TRACE_REDIRECTED || record.u.REDIRECTED.slot != path->slot) continue;
        const HostState *hosts = app->model.state.hosts.items;
        redirects++;
        *(record.u.REDIRECTED.ask ? &seen->asks : &seen->moves) += 1;
        snprintf(line, sizeof(line), "%s replies \"%s %u %s", hosts[record.u.REDIRECTED.by].name,
                 record.u.REDIRECTED.ask ? "ASK" : "MOVED", path->slot,
                 hosts[record.u.REDIRECTED.to].name);
        CU_ASSERT((path->has_changed && run_screen_close_up(screen)) || describes(line));
    }
    for (uint32_t i = 0; i < path->hop_count; i++)
        drawn += path->hops[i].redirect_to != HOST_NONE ? path->hops[i].count : 0;
    CU_ASSERT_EQUAL(drawn, redirects);
    source_close(&source);
}

/* Half of the requests in a reshard aim at the slot that is moving, which chance would seldom meet. */
static void paths_equal_those_of_requests_in_the_run(void)
{
    static const char *const scripts[] = {CLUSTER SHOP RESHARD, REDIS_NOW CLUSTER SHOP RESHARD,
                                          "profile 'valkey-9.2' " CLUSTER SHOP RESHARD, FAILOVER,
                                          PARTITION};
    Rng rng = rng_derive(1, "requests", 0);
    Seen seen = {};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        open_whole(scripts[i]);
        uint64_t hash = trace_hash(app->source.trace);
        const SlotMigration *migration = migrations_last(&app->index.facts->migrations, UINT64_MAX);
        for (uint32_t k = 0; k < 60; k++) {
            SimTime time = 10 * SIM_MS + rng_below64(&rng, source_end(&app->source) - 20 * SIM_MS);
            uint16_t slot = (uint16_t)rng_below(&rng, k % 2 ? SLOT_COUNT : 40);
            char key[REQUEST_KEY_SIZE];
            if (migration && k % 2 == 0) {
                const MovedSlot *move =
                    &migration->moves.items[rng_below(&rng, migration->moves.count)];
                time = move->time - SIM_MS / 2 + rng_below64(&rng, SIM_MS);
                if (migration->atomic.count == 0) slot = (uint16_t)(move - migration->moves.items);
            }
            request_name_key(nullptr, HOST_NONE, slot, key);
            compare(scripts[i], time, rng_below(&rng, 2), key, &seen);
        }
        CU_ASSERT_EQUAL(trace_hash(app->source.trace), hash);
        bench_close(&bench);
    }
    CU_ASSERT(seen.asks >= 5 && seen.moves >= 20 && seen.failures >= 20 && seen.changes >= 5);
}

static void requests_do_not_change_free_play(void)
{
    uint64_t hashes[2];
    for (int tries = 0; tries < 2; tries++) {
        live_bench_open_key_by_key(&bench);
        bench_play(&bench, 500);
        bench_command(&bench, RUN_CRASH, 0);
        for (int i = 0; i < 8; i++) {
            source_run(&app->source, (SimTime)(6 + i) * SIM_SEC);
            run_read_to(app, (Moment){trace_count(app->source.trace), source_end(&app->source)});
            if (tries) try_at(SIM_TIME_MAX, true, "cart:mia");
            CU_ASSERT(!tries || !screen->request.path->is_estimate);
        }
        hashes[tries] = trace_hash(app->source.trace);
        bench_close(&bench);
    }
    CU_ASSERT_EQUAL(hashes[0], hashes[1]);
}

/* --- single cases --- */

static void a_promotion_during_the_retries_is_in_the_picture(void)
{
    open_whole(FAILOVER);
    const Promotion *promotion =
        failovers_last(&app->index.facts->failovers, UINT64_MAX, HOST_NONE);
    try_at(promotion->time - 150 * SIM_MS, false, "key:4");
    HostId winner = screen->request.path->promoted;
    CU_ASSERT_FATAL(winner < app->model.hosts.count && !app->model.hosts.items[winner].is_primary);
    CU_ASSERT_EQUAL(diagram_find(app_still(app), OBJECT_NODE, winner, nullptr)->state,
                    NODE_OWNS_SLOTS);
    CU_ASSERT(find_pill("refused, ") && find_pill("value:4") && bench_says(&bench, "the promoted"));
    press(&bench, KEY_ESCAPE);
    frame(&bench);
    CU_ASSERT_EQUAL(diagram_find(app_still(app), OBJECT_NODE, winner, nullptr)->state,
                    NODE_REPLICATES);
    bench_close(&bench);
}

static void the_button_finds_the_write_that_a_minority_accepts(void)
{
    open_whole(PARTITION);
    app->ui.paused = true;
    run_seek(app, 700 * SIM_MS);
    live_bench_click(&bench, RUN_REQUEST, 0);
    frame(&bench);
    CU_ASSERT(find_pill("SET") && find_pill("OK") && bench_says(&bench, "no replica receives"));
    type(&bench, "/a *`b");
    CU_ASSERT(bench_says(&bench, "a *`b is in slot"));
    press(&bench, KEY_RETURN);
    type(&bench, "o");
    frame(&bench);
    CU_ASSERT_PTR_NOT_NULL(find_pill("GET a *`b"));
    type(&bench, " ");
    frame(&bench);
    CU_ASSERT(!screen->request.is_open && !find_pill("GET"));
    bench_close(&bench);
}

static void a_click_on_the_bar_tries_its_slot_and_can_follow_it(void)
{
    open_whole(CLUSTER SHOP "c:reshard { slots = 900, from = c.n1, to = c.n3 } wait '1s'");
    run_go_to(app, screen->steps.count - 2, true);
    frame(&bench);
    SimTime before = app->time;
    const DiagramObject *range = diagram_find(app_still(app), OBJECT_RANGE, 2, nullptr);
    click(&bench, transform_point(run_screen_figure_transform(screen), rect_center(range->bounds)),
          BUTTON_LEFT);
    CU_ASSERT_FATAL(screen->request.path != nullptr);
    CU_ASSERT(screen->request.path->slot > 430 && screen->request.path->slot < 470);
    live_bench_click(&bench, RUN_REQUEST_FOLLOW, 0);
    static const char *const pills[] = {"SETSLOT", "SETSLOT", "MIGRATE", "ASK", "SETSLOT", "MOVED"};
    for (size_t i = 0; i < ARRAY_LENGTH(pills); i++) {
        frame(&bench);
        CU_ASSERT(run_screen_slot(screen) && find_pill(pills[i]));
        press(&bench, KEY_RIGHT);
    }
    CU_ASSERT(!run_screen_slot(screen) && app->time == before);
    bench_close(&bench);
}

static void check_walkthrough(const char *script, const char *const *pills, bool has_keys)
{
    uint32_t step = 0;
    open_whole(script);
    while (screen->steps.items[step].slot.count == 0) step++;
    for (run_go_to(app, step, true); *pills; pills++, press(&bench, KEY_RIGHT)) {
        frame(&bench);
        check_frame();
        CU_ASSERT_FATAL(run_screen_slot(screen) != nullptr);
        if (!find_pill(*pills)) printf("\n  no %s in %s", *pills, script);
        CU_ASSERT(find_pill(*pills) && !live_bench_draws(&bench, "not counted"));
        CU_ASSERT(!screen->request.path || !screen->request.path->is_estimate);
        CU_ASSERT(!has_keys ||
                  diagram_find(app_still(app), OBJECT_KEY, HOST_NONE, nullptr)->name[0]);
    }
    CU_ASSERT_PTR_NULL(run_screen_slot(screen));
    bench_close(&bench);
}

static void a_walkthrough_stops_at_each_step_of_a_slot(void)
{
    static const char *const by_key[] = {"SETSLOT", "SETSLOT", "MIGRATE", "ASK",
                                         "SETSLOT", "MOVED",   nullptr};
    static const char *const empty[] = {"SETSLOT", "SETSLOT", "ASKING, SET",
                                        "SETSLOT", "MOVED",   nullptr};
    static const char *const atomic[] = {"CLUSTER", "OK", "SET", "CLUSTER", "MOVED", nullptr};
    check_walkthrough(CLUSTER SHOP RESHARD, by_key, true);
    check_walkthrough(CLUSTER RESHARD, by_key, true);
    check_walkthrough("profile 'valkey-8.1' " CLUSTER SHOP RESHARD, by_key, true);
    check_walkthrough("local c = cluster { primaries = 3, formed = true } " RESHARD, empty, false);
    check_walkthrough("local c = cluster { primaries = 3, formed = true } "
                      "c.n1:call 'SET key:361 1' c:reshard { slots = 40, from = c.n1, to = c.n2 }",
                      by_key, true);
    check_walkthrough(REDIS_NOW CLUSTER SHOP RESHARD, atomic, true);
    check_walkthrough(REDIS_NOW CLUSTER RESHARD, atomic, true);
    check_walkthrough("profile 'valkey-9.2' " CLUSTER SHOP
                      "c:reshard { slots = 400, from = c.n1, to = c.n2, atomic = true } wait '1s'",
                      atomic, true);
}

static void a_large_cluster_gets_an_estimate_first(void)
{
    open_whole("cluster { primaries = 301, formed = true } wait '20ms'");
    try_at(10 * SIM_MS, false, "k");
    CU_ASSERT(screen->request.path->is_estimate && bench_says(&bench, "Estimate: k is in slot"));
    HostId estimated = screen->request.path->hops[0].node;
    live_bench_click(&bench, RUN_REQUEST_SIMULATE, 0);
    CU_ASSERT(!screen->request.path->is_estimate && bench_says(&bench, "does not exist"));
    CU_ASSERT_EQUAL(screen->request.path->hops[0].node, estimated);
    bench_close(&bench);
}

static void a_stored_trace_is_simulated_too(void)
{
    char path[] = "/tmp/slotscope-request-XXXXXX";
    open_whole(PARTITION);
    bench_save(&bench, path);
    bench_close(&bench);
    live_bench_open(&bench, path);
    run_open(app);
    run_complete(app);
    try_at(3 * SIM_SEC, true, "key:4");
    CU_ASSERT(!screen->request.path->is_estimate && find_pill("CLUSTERDOWN, "));
    bench_close(&bench);
    CU_ASSERT_EQUAL(remove(path), 0);
}

static void a_question_and_a_lab_offer_no_request(void)
{
    bench_open_at(&bench, bench_lesson, 3 * SIM_SEC);
    app->ui.paused = false;
    while (!app->ui.question_open) bench_play(&bench, 500);
    type(&bench, "o/");
    request_input_set(app, false, "k");
    CU_ASSERT(!screen->request.is_open && !live_bench_offers(&bench, RUN_REQUEST));
    bench_close(&bench);
    live_bench_open(&bench, "scenarios/labs/25-create-and-use.lua");
    app_present(app, 0);
    live_bench_pass(&bench, 2000);
    act(&bench, RUN_REQUEST, 0);
    CU_ASSERT(app->lab && !screen->request.is_open && !live_bench_offers(&bench, RUN_REQUEST));
    bench_close(&bench);
}

void test_request_suite(void)
{
    CU_pSuite suite = CU_add_suite("requests on a copy", nullptr, nullptr);
    CU_ADD_TEST(suite, paths_equal_those_of_requests_in_the_run);
    CU_ADD_TEST(suite, requests_do_not_change_free_play);
    CU_ADD_TEST(suite, a_promotion_during_the_retries_is_in_the_picture);
    CU_ADD_TEST(suite, the_button_finds_the_write_that_a_minority_accepts);
    CU_ADD_TEST(suite, a_click_on_the_bar_tries_its_slot_and_can_follow_it);
    CU_ADD_TEST(suite, a_walkthrough_stops_at_each_step_of_a_slot);
    CU_ADD_TEST(suite, a_large_cluster_gets_an_estimate_first);
    CU_ADD_TEST(suite, a_stored_trace_is_simulated_too);
    CU_ADD_TEST(suite, a_question_and_a_lab_offer_no_request);
}
