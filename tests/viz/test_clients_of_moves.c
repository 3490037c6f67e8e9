/* test_clients_of_moves.c -- what a class sees of the clients while slots move, on every screen and with
 * few, many and very many nodes: who asks whom, and what a client knows of the moves. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"

#include "viz/ui/rect.h"
#include "viz/ui/type.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_clients_of_moves_suite(void);

static const struct {
    int width, height;
} screens[] = {{1920, 1080}, {1280, 720}, {1024, 768}};

/* Three zones or none: with zones a few nodes are lifted out, too. */
static const struct {
    const char *primaries, *zones;
} clusters[] = {{"3", "1"}, {"3", "3"}, {"30", "1"}, {"30", "3"}, {"100", "1"}};

#define CLUSTER                                                                                    \
    "local zones = setting('zones', 1)\n"                                                          \
    "local c = cluster { primaries = setting('primaries', 3), replicas = 1,\n"                     \
    "  node_timeout = '5s', formed = true, zones = zones > 1 and zones or nil }\n"

static const char one_slot[] =
    CLUSTER "for i = 1, 12 do c:owner(1179):call('SET', '{cart58}:' .. i, i .. ' apples') end\n"
            "c:client { name = 'cart', rate = 20, keys = '{cart58}:{1..12}', mix = { get = 1 } }\n"
            "node { name = 'late' }\n"
            "wait '1s'\n"
            "c:move_slot(1179, c.n2, { pace = '500ms', pipeline = 1 })\n";

static const char many_slots_move[] =
    CLUSTER "for i = 1, 500 do c:owner(slot_of('user:' .. i)):call('SET', 'user:' .. i, 'x') end\n"
            "c:client { name = 'shop', rate = 500, keys = 'user:{1..500}', refresh = false }\n"
            "wait '1s'\n"
            "c:reshard { slots = 400, to = c.n2, pace = '4ms' }\n";

static void open_with(App *app, const char *script, size_t cluster, SimTime until)
{
    AppOptions options = {.source.seed = 1, .source.setting_count = 2};
    options.source.settings[0] = (ScriptSetting){"primaries", clusters[cluster].primaries};
    options.source.settings[1] = (ScriptSetting){"zones", clusters[cluster].zones};
    Error err = {{0}};
    memset(app, 0, sizeof(*app));
    CU_ASSERT_TRUE_FATAL(source_open_script(&app->source, "moves.lua", script, strlen(script),
                                            &options.source, &err));
    app_start(app, &options);
    source_reach(&app->source, until);
    app->ui.paused = true;
}

static void show(App *app, size_t screen, SimTime time)
{
    TextMetrics metrics = draw_metrics_plain();
    int width = screens[screen].width, height = screens[screen].height;
    app_resize(app, width, height, app_natural_scale(width, height));
    play_jump(app, time);
    app->ui.message[0] = '\0';
    app_frame(app, &metrics);
}

/* Draws the moment on a screen, and checks that all words can be read. */
static void look(App *app, size_t cluster, size_t screen, SimTime time)
{
    char row[80];
    TextMetrics metrics = draw_metrics_plain();
    show(app, screen, time);
    snprintf(row, sizeof(row), "%s primaries in %s zones, %dx%d", clusters[cluster].primaries,
             clusters[cluster].zones, screens[screen].width, screens[screen].height);
    Layout layout = app_layout(app);
    Legible frame = {.row = row, .list = &app->list, .metrics = &metrics};
    frame.size_least = type_least(app->ui.projector && app->ui.scale >= 1.25f);
    frame.may_cut = layout.timeline;
    CU_ASSERT_EQUAL(legible_small(&frame), 0);
    CU_ASSERT_EQUAL(legible_cut(&frame), 0);
    CU_ASSERT_EQUAL(legible_covered(&frame), 0);
}

/* When the first client was sent on by ASK, and has its answer. */
static SimTime first_answer(App *app)
{
    const RunIndex *index = &app->index;
    for (uint32_t i = 0; i < index->redirects.count; i++) {
        if (index->redirects.items[i].ask) return index->redirects.items[i].time + 3 * SIM_SEC;
    }
    CU_FAIL_FATAL("nobody was redirected");
    return 0;
}

static uint32_t texts_of(const App *app, const char *words)
{
    char text[80];
    snprintf(text, sizeof(text), "\"%s", words);
    return draw_occurs(&app->list, text);
}

/* The client asks the source, gets ASK, asks the target with ASKING, and gets the value. */
static void question_is_told_on_every_screen(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(clusters); i++) {
        App app;
        open_with(&app, one_slot, i, 12 * SIM_SEC);
        look(&app, i, 0, SIM_SEC); /* the index knows the whole run */
        SimTime time = first_answer(&app);
        for (size_t k = 0; k < ARRAY_LENGTH(screens); k++) {
            look(&app, i, k, time);
            CU_ASSERT_TRUE(texts_of(&app, k ? "GET :" : "GET {cart58}:") >= 1);
            CU_ASSERT_TRUE(texts_of(&app, k ? "ASK n2\"" : "ASK n2: one request\"") == 1);
            CU_ASSERT_TRUE(texts_of(&app, "ASKING") == 1);
            CU_ASSERT_TRUE(draw_occurs(&app.list, " apples\"") >= 1);
        }
        app_close(&app);
    }
}

/* Each client stands below the two nodes, and does not move while a slot does. */
static void client_stays_below_the_nodes(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(clusters); i++) {
        App app;
        open_with(&app, one_slot, i, 12 * SIM_SEC);
        for (size_t k = 0; k < ARRAY_LENGTH(screens); k++) {
            show(&app, k, SIM_SEC / 2);
            uint32_t client = app.model.state.hosts.count - 2; /* then came a node */
            float before = app.plan.places.items[client].at.y;
            look(&app, i, k, 8 * SIM_SEC);
            const HostPlace *places = app.plan.places.items;
            CU_ASSERT_EQUAL(app.model.migration.target, 1);
            CU_ASSERT_DOUBLE_EQUAL(places[client].at.y, before, 0.5);
            CU_ASSERT_TRUE(places[client].at.y > places[1].at.y + places[1].radius);
            CU_ASSERT_TRUE(places[client].at.y >
                           places[app.model.migration.source].at.y + places[1].radius);
        }
        app_close(&app);
    }
}

/* The number on the stage is counted here from the client's own map. */
static uint32_t known_moves(const App *app, HostId client)
{
    const OperationModel *operation = &app->model.operation;
    const ClientMap *map = &app->model.state.hosts.items[client].client_map;
    uint32_t known = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool has_moved = operation->moved_slots[slot / 64] >> (slot % 64) & 1;
        known += has_moved && clientmap_host(map, (uint16_t)slot) == 1;
    }
    return known;
}

static void client_says_how_many_moves_it_knows(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(clusters); i++) {
        App app;
        open_with(&app, many_slots_move, i, 12 * SIM_SEC);
        for (size_t k = 0; k < ARRAY_LENGTH(screens); k++) {
            char known[40], of[40], sent[40];
            look(&app, i, k, 10 * SIM_SEC);
            HostId client = (HostId)(app.model.state.hosts.count - 1);
            uint32_t moved = app.model.operation.moved, knows = known_moves(&app, client);
            CU_ASSERT_TRUE(moved > 5 && knows < moved);
            snprintf(known, sizeof(known), k ? "%u of %u " : "%u\"", knows, moved);
            snprintf(of, sizeof(of), "of %u moves known\"", moved);
            CU_ASSERT_TRUE(texts_of(&app, known) >= 1);
            if (k == 0) CU_ASSERT_EQUAL(texts_of(&app, of), 1);

            uint32_t redirects = 0; /* MOVED in the second before */
            for (uint32_t r = 0; r < app.index.redirects.count; r++) {
                const Redirect *redirect = &app.index.redirects.items[r];
                bool is_then = redirect->time >= 9 * SIM_SEC && redirect->time < 10 * SIM_SEC;
                redirects += is_then && !redirect->ask;
            }
            snprintf(sent, sizeof(sent), "%u MOVED", redirects);
            CU_ASSERT_EQUAL(texts_of(&app, sent), 1);
        }
        app_close(&app);
    }
}

void test_clients_of_moves_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: clients while slots move", NULL, NULL);
    CU_add_test(suite, "a question is told", question_is_told_on_every_screen);
    CU_add_test(suite, "a client stays where it is", client_stays_below_the_nodes);
    CU_add_test(suite, "what a client knows", client_says_how_many_moves_it_knows);
}
