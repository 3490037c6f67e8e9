/* test_figure_terminal.c -- the figure beside the terminal, after real commands. */
#include "sim/analysis/metrics/impact.h"
#include "tests/support/script_run.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/legible.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/input/terminal.h"
#include "viz/screens/run/parts.h"
#include "viz/terminal/terminal.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_figure_terminal_suite(void);

#define TALL_AREA ((Rect){40, 68, 448, FIGURE_TALL_PHONE})
#define LOW_AREA  ((Rect){40, 68, 448, FIGURE_ROW_LIMIT})

/* Lua helpers for the scripts. Each call of mark() records a moment at which the test draws the figure. */
#define HELPERS                                                                                    \
    "local function mark() report('mark', 1) end "                                                 \
    "local function cli(line) terminal('redis-cli ' .. line) mark() end "
#define LOCAL "ip = '127.0.0.1', port = 7000, node_timeout = '2s'"
#define CLUSTER                                                                                    \
    HELPERS "local c = cluster { primaries = 3, replicas = 1, formed = true, " LOCAL " } wait "    \
            "'3s' "

/* The options of a goal stay in force until the next one. */
#define MET_GOAL(options)                                                                          \
    " goal { 'See n4.', hints = { 'A.', 'B.' }, solution = '', why = 'C.', check = function() "    \
    "return true end, " options " } "
#define GOAL(options) "lab { 'One', 'Two' }" MET_GOAL(options)
#define LAST_GOAL     MET_GOAL("")

typedef struct Play {
    ScriptRun run;
    Model model;
    RunIndex index;
    TextMetrics metrics;
    TerminalModel *terminal;
    RunScreen live;
    Records marks;
} Play;

static void play_open(Play *play, const char *source)
{
    *play = (Play){script_run_whole(source, 1), .metrics = draw_metrics_plain(),
                   .terminal = terminal_create()};
    const Trace *trace = sim_trace(script_sim(play->run.script));
    model_init(&play->model, trace);
    run_index_update(&play->index, trace);
    play->marks = records_between(&play->index.records, TRACE_REPORT, 0, UINT64_MAX);
    live_figure_begin(&play->live.figure, &play->model, 0);
    play->live.figure.terminal = play->terminal;
    play->live.figure.pointed = HOST_NONE;
    play->live.is_still = true;
}

static void play_close(Play *play)
{
    live_figure_deinit(&play->live.figure);
    terminal_destroy(play->terminal);
    run_index_deinit(&play->index);
    model_deinit(&play->model);
    script_run_close(&play->run);
}

static const Diagram *draw(Play *play, Rect area)
{
    DrawList list = {0};
    MotionSource source = {&play->model, &play->index, .metrics = &play->metrics, .area = area};
    const Diagram *still = &play->live.figure.still;
    FigureInput input = live_figure_input(&play->live.figure, &source, area);
    live_figure_show(&list, &play->live.figure, &source, &input, play->live.is_still);
    draw_deinit(&list);
    Legible frame = {"terminal", &still->list, &play->metrics, .size_least = TEXT_SIZE_DENSE};
    CU_ASSERT_EQUAL(legible_small(&frame) + legible_cut(&frame) + legible_covered(&frame), 0);
    Rect room = rect_inset(figure_frame(area), -1, -1);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        Rect box = still->objects.items[i].bounds;
        CU_ASSERT(rect_contains(room, (Point){box.x, box.y}) &&
                  rect_contains(room, (Point){rect_right(box), rect_bottom(box)}));
    }
    return still;
}

/* Draws and checks the figure at the script's next mark() in all areas, and returns the largest still. */
static const Diagram *next(Play *play)
{
    TraceRecord mark;
    CU_ASSERT_TRUE_FATAL(records_take_first(&play->marks, &mark));
    model_seek_record(&play->model, mark.seq);
    terminal_update(play->terminal, &play->model, &play->index.records, (TerminalOptions){0});
    draw(play, FIGURE_TERMINAL_ROW);
    draw(play, LOW_AREA);
    draw(play, TALL_AREA);
    draw(play, FIGURE_TERMINAL_PHONE);
    return draw(play, FIGURE_TERMINAL);
}

static bool has_label(const Diagram *still, HostId host, const char *text)
{
    return diagram_find(still, OBJECT_LABEL, host, text) != NULL;
}

static bool has_pill(const Diagram *still, const char *text)
{
    return diagram_find(still, OBJECT_PILL, HOST_NONE, text) != NULL;
}

static bool describes(const Play *play, const char *part)
{
    Text text = {0};
    description_write(&play->live.figure.still.description, " ", &text);
    bool has_part = strstr(text_chars(&text), part) != NULL;
    text_deinit(&text);
    return has_part;
}

/* The host of the node at which the first arrow ends. */
static HostId first_target(const Diagram *still)
{
    const DiagramObject *arrow = diagram_find(still, OBJECT_ARROW, HOST_NONE, NULL);
    for (uint32_t i = 0; arrow && i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        Point end = still->paths.items[arrow->path_first + arrow->path_count - 1];
        if (object->kind == OBJECT_NODE && rect_contains(rect_inset(object->bounds, -5, -5), end))
            return object->host;
    }
    return HOST_NONE;
}

static void a_command_leads_from_any_node_to_the_owner(void)
{
    static const char *const keys[] = {"b", "c", "a"}, *const moves[] = {"MOVED n1", "MOVED n2",
                                                                         "MOVED n3"};
    Play play;
    play_open(&play, CLUSTER "for port = 7000, 7005 do for _, key in ipairs { 'b', 'c', 'a' } do "
                             "cli(('-c -p %d set %s %d'):format(port, key, port)) end end "
                             "terminal 'redis-cli -p 7002 del a' wait '1s' mark()");
    for (HostId host = 0; host < 6; host++) {
        for (HostId owner = 0; owner < 3; owner++) {
            const Diagram *still = next(&play);
            CU_ASSERT_EQUAL(first_target(still), host);
            CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), host == owner ? 2 : 4);
            CU_ASSERT_EQUAL(has_pill(still, moves[owner]), host != owner);
            CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_KEY, owner, keys[owner]));
            if (host < 3) CU_ASSERT_EQUAL(first_target(draw(&play, LOW_AREA)), host);
        }
    }
    CU_ASSERT_PTR_NULL(diagram_find(next(&play), OBJECT_KEY, HOST_NONE, "a"));
    play_close(&play);
}

static void messages_appear_in_turn_and_stay(void)
{
    Play play;
    play_open(&play, CLUSTER "mark() cli '-c -p 7000 set a 1' wait '6s' mark()");
    LiveFigure *figure = &play.live.figure;
    next(&play);
    play.live.is_still = false;
    const Diagram *still = next(&play);
    for (uint32_t shown = 0; shown <= 4; shown++) {
        CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), shown);
        CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY) > 0, shown == 4);
        CU_ASSERT(figure->elapsed < figure->change_ms);
        figure->elapsed = figure->change_ms;
        draw(&play, FIGURE_TERMINAL);
    }
    CU_ASSERT_EQUAL(figure->elapsed, figure->change_ms);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_PILL), 4);
    play_close(&play);
}

static void only_a_reply_has_an_arrow_back(void)
{
    static const char *const ends[] = {"CROSSSLOT", "connection refused", "no reply yet"};
    Play play;
    play_open(&play, CLUSTER
              "cli '-p 7000 mset b 1 c 2' c.n2:kill() cli '-p 7001 ping' "
              "terminal('redis-cli -p 7000 blpop b 0', { background = true }) wait '1s' mark()");
    for (size_t i = 0; i < ARRAY_LENGTH(ends); i++) {
        const Diagram *still = next(&play);
        CU_ASSERT(has_pill(still, ends[i]));
        CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), i == 0 ? 2 : 1);
    }
    play_close(&play);
}

static void a_node_shows_how_far_it_has_joined(void)
{
    Play play;
    play_open(
        &play, HELPERS
        "local c = cluster { primaries = 4, " LOCAL " } wait '1s' mark() "
        "cli '--cluster create 127.0.0.1:7000 127.0.0.1:7001 127.0.0.1:7002 --cluster-yes' "
        "terminal 'redis-cli --cluster add-node 127.0.0.1:7003 127.0.0.1:7000' wait '4s' mark() "
        "cli('--cluster del-node 127.0.0.1:7000 ' .. c.n4:id()) "
        "c.n2:kill() c.n3:kill() mark() c.n1:kill() mark()");
    CU_ASSERT(still_has_text(next(&play), "do not know each other"));
    CU_ASSERT(has_label(next(&play), 3, "not joined"));
    CU_ASSERT(has_label(next(&play), 3, "no slots"));
    CU_ASSERT(has_label(next(&play), 3, "removed"));
    CU_ASSERT(has_label(draw(&play, FIGURE_TERMINAL_ROW), 3, "7003"));
    CU_ASSERT_FALSE(has_label(next(&play), 0, "forgotten"));
    CU_ASSERT(has_label(next(&play), 0, "down"));
    CU_ASSERT_FALSE(still_has_text(&play.live.figure.still, "Empty nodes"));
    play_close(&play);
}

static void any_cluster_shows_the_addressed_and_the_pointed_node(void)
{
    static const uint32_t shapes[][2] = {{3, 0}, {4, 1}, {3, 2}, {6, 1}, {20, 1}};
    for (size_t i = 0; i < ARRAY_LENGTH(shapes); i++) {
        char source[512];
        Play play;
        snprintf(source, sizeof(source),
                 HELPERS "local c = cluster { primaries = %u, replicas = %u, formed = true } "
                         "wait '3s' cli '-c -h 10.0.0.1 get a' isolate(c.n2) mark()",
                 shapes[i][0], shapes[i][1]);
        play_open(&play, source);
        play.live.figure.pointed = (HostId)(shapes[i][0] * (1 + shapes[i][1]) - 1);
        for (uint32_t cuts = 0; cuts < 2; cuts++) {
            const Diagram *still = next(&play);
            CU_ASSERT_EQUAL(first_target(still), 0);
            CU_ASSERT(still_has_text(still, "0.1"));
            CU_ASSERT_EQUAL(still_count(still, OBJECT_PARTITION), cuts);
            CU_ASSERT_PTR_NOT_NULL(
                diagram_find(still, OBJECT_SHAPE, play.live.figure.pointed, FIGURE_POINTED));
        }
        play_close(&play);
    }
}

static void lanes_replace_the_cluster_while_slots_move(void)
{
    Play play;
    char text[64];
    play_open(
        &play, CLUSTER
        "c:client { rate = 50 } wait '1s' "
        "terminal('redis-cli --cluster reshard 127.0.0.1:7000 --cluster-slots 200 --cluster-yes '"
        " .. '--cluster-from all --cluster-to ' .. c.n3:id(), { background = true }) "
        "wait '20ms' mark() wait '5s' mark()");
    const Diagram *still = next(&play);
    uint32_t moved = play.model.hosts.items[2].slot_count - 5461U;
    snprintf(text, sizeof(text), "%u of 200 slots moved", moved);
    CU_ASSERT(moved > 0 && moved < 200);
    CU_ASSERT(has_label(still, HOST_NONE, text));
    CU_ASSERT(still_has_text(still, ", 0 errors, 0 lost"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_NODE), 6);
    CU_ASSERT(still_has_text(still, "slots that will leave"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_SHAPE, HOST_NONE, "moving keys"));
    CU_ASSERT(still_count(still, OBJECT_ARROW) > 3); /* from the client to each node */
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_NODE), 6);
    CU_ASSERT(has_label(still, 2, "5,661 slots"));
    play_close(&play);
}

#define MOVE_LARGE_SLOT                                                                            \
    "for i = 1, 99 do c:set('{06S}' .. i, 'x') end "                                               \
    "c:client { rate = 50, keys = '{06S}{1..99}' } link(c.n1, c.n3, { latency = '50ms' }) "        \
    "terminal('redis-cli --cluster reshard 127.0.0.1:7000 --cluster-slots 200 --cluster-yes '"     \
    " .. '--cluster-from ' .. c.n1:id() .. ' --cluster-to ' .. c.n3:id(), { background = true "    \
    "}) "

static void the_slot_of_a_goal_fills_the_figure_while_it_moves(void)
{
    Play play;
    char text[32];
    OpenSlotModel open = {0};
    play_open(&play, CLUSTER GOAL("keys = { '{06S}1' }") MOVE_LARGE_SLOT
              "wait '800ms' mark() wait '700ms' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(model_slot_is_open(&play.model, 0, 0, &open));
    snprintf(text, sizeof(text), "%u keys", open.source_keys);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_NODE), 2);
    CU_ASSERT(still_has_text(still, text) && still_has_text(still, "its map: 0 on n1"));
    CU_ASSERT(has_pill(still, "ASK 0 n3"));
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_NODE), 6);
    play_close(&play);
}

static void a_large_slot_shows_its_keys_and_redirects(void)
{
    Play play;
    play_open(&play, CLUSTER MOVE_LARGE_SLOT "wait '800ms' mark() wait '700ms' mark()");
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "keys on n1") && still_has_text(still, " ASK, 0 MOVED"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, HOST_NONE, "moving keys"));
    CU_ASSERT(still_has_text(still, "ASK 0 n3") && still_has_text(still, "ASKING"));
    CU_ASSERT(still_has_text(next(&play), "ASKING") && !still_has_text(still, "keys on n1"));
    play_close(&play);
}

static void the_plan_of_a_reshard_is_drawn_before_its_question(void)
{
#define ASK_TO_RESHARD(tool)                                                                       \
    CLUSTER "terminal('" tool " --cluster reshard 127.0.0.1:7000 --cluster-slots 4000 "            \
            "--cluster-from all --cluster-to ' .. c.n2:id()) mark() terminal 'no' mark()"
    const char *const scripts[] = {(ASK_TO_RESHARD("redis-cli")),
                                   ("profile 'valkey-9.1' " ASK_TO_RESHARD("valkey-cli"))};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        Play play;
        play_open(&play, scripts[i]);
        const Diagram *still = next(&play);
        CU_ASSERT(still_has_text(still, "gives 2,000") && still_has_text(still, "gets 4,000"));
        CU_ASSERT_FALSE(still_has_text(next(&play), "gives"));
        play_close(&play);
    }
}

static void suspicions_are_counted_until_fail(void)
{
    Play play;
    play_open(
        &play,
        CLUSTER GOAL(
            "shows = 'votes'") "cut(c.n1, c.n3) wait_until(function() return c.n3:sees(c.n1).pfail "
                               "end) c.n1:freeze() wait '1ms' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "Suspected by") && still_has_text(still, "2 primaries needed"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_VOTER, 2, NULL));
    play_close(&play);
}

static void the_plan_of_create_is_drawn_until_it_is_answered(void)
{
    Play play;
    play_open(&play,
              HELPERS "cluster { primaries = 6, " LOCAL " } wait '1s' "
                      "local create = '--cluster create 127.0.0.1:{7000..7005}' "
                      "cli(create) terminal 'no' mark() cli(create .. ' --cluster-replicas 1')");
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "6 primaries, 0 replicas") &&
              still_count(still, OBJECT_RANGE) == 6);
    CU_ASSERT_FALSE(still_has_text(next(&play), "The plan"));
    CU_ASSERT(still_has_text(next(&play), "10922") && still_count(still, OBJECT_LINK) == 3);
    play_close(&play);
}

static void a_node_of_unknown_role_stands_in_neither_row(void)
{
    Play play;
    play_open(&play, CLUSTER "mark() cli('-p ' .. c:replicas_of(c.n1)[1].port .. ' role')");
    play.live.figure.revealed_since = play.marks.seqs[0];
    next(&play);
    const Diagram *still = next(&play);
    float top = rect_bottom(diagram_find(still, OBJECT_NODE, 0, NULL)->bounds);
    for (HostId host = 1; host < 6; host++)
        CU_ASSERT(rect_center(diagram_find(still, OBJECT_NODE, host, NULL)->bounds).y > top);
    CU_ASSERT(has_label(still, 1, "role?") && !has_label(still, 0, "role?"));
    play_close(&play);
}

static void the_errors_of_clients_are_those_of_the_whole_run(void)
{
    Play play;
    play_open(&play,
              CLUSTER "c:client { rate = 10 } wait '1s' c:replicas_of(c.n1)[1]:kill() c.n1:kill() "
                      "wait '11s' mark() wait '90s' mark()");
    while (play.marks.count > 0) {
        const Diagram *still = next(&play);
        ClientImpact impact = impact_of(play.index.measure, play.model.time);
        char text[64];
        snprintf(text, sizeof(text), ", %s errors",
                 count_text(impact.failed - impact.pending).chars);
        CU_ASSERT(impact.failed > impact.pending);
        CU_ASSERT(still_has_text(still, text));
    }
    play_close(&play);
}

static void a_concealed_cluster_shows_only_what_was_printed(void)
{
    Play play;
    play_open(
        &play, CLUSTER
        "c.n1:kill() wait '6s' terminal 'redis-cli -p 7001 cluster nodes' mark() "
        "cli '-p 7001 cluster nodes | grep myself' cli '-p 7001 cluster nodes' cli '-p 7000 ping' "
        "c.n1:restart() wait '8s' mark() cli '-p 7000 info replication' "
        "mark() cli '--cluster check 127.0.0.1:7001'");
    play.live.figure.revealed_since = play.marks.seqs[0];
    const Diagram *still = next(&play);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_RANGE) + still_count(still, OBJECT_LINK), 0);
    CU_ASSERT(describes(&play, "n1, n2, n3, n4, n5 and n6 are in an unknown state"));
    CU_ASSERT_FALSE(describes(&play, "down") || describes(&play, "primary") ||
                    describes(&play, "FAIL"));
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 1);
    CU_ASSERT(describes(&play, "n2 is a primary") &&
              describes(&play, "n1, n3, n4, n5 and n6 are in an unknown state"));
    CU_ASSERT(
        describes(&play, "redis-cli sends \"CLUSTER NODES\" to n2. n2 replies to redis-cli."));
    CU_ASSERT(has_label(next(&play), 0, "FAIL"));
    CU_ASSERT_FALSE(describes(&play, "n1 is down") || describes(&play, "link up"));
    for (int restarts = 0; restarts < 2; restarts++) {
        next(&play);
        CU_ASSERT(describes(&play, "n1 is down"));
    }
    next(&play);
    CU_ASSERT(describes(&play, "n1 is a replica"));
    play.live.figure.revealed_since = play.marks.seqs[0];
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 0);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 3);
    CU_ASSERT_FALSE(describes(&play, "unknown state"));
    play_close(&play);
}

static void a_revealed_role_replaces_the_slots_of_the_old_one(void)
{
    Play play;
    play_open(&play,
              CLUSTER "mark() terminal 'redis-cli -p 7000\\nmulti\\ncluster slots\\nexit' mark() "
                      "cli '-p 7000 cluster nodes | grep -n connected' "
                      "local new = c:replicas_of(c.n1)[1] new:failover() wait '2s' "
                      "cli(('-p %d role'):format(new.port)) cli '-p 7000 info replication'");
    play.live.figure.revealed_since = play.marks.seqs[0];
    next(&play);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 0);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 3);
    const Diagram *still = next(&play);
    CU_ASSERT(has_label(still, play.model.holder_host[0], "primary"));
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_RANGE), 2);
    play_close(&play);
}

/* Returns the state in which the key is drawn on this host, or UINT32_MAX if it is not drawn there. */
static uint32_t key_style(const Diagram *still, HostId host, const char *key)
{
    const DiagramObject *card = diagram_find(still, OBJECT_KEY, host, key);
    return card ? card->state : UINT32_MAX;
}

static bool has_pin(const Diagram *still, const char *text)
{
    return diagram_find(still, OBJECT_FLAG, HOST_NONE, text) != NULL;
}

static void all_keys_of_a_command_have_pins_and_copies(void)
{
    Play play;
    play_open(&play, CLUSTER "cli '-p 7001 mset user:zoe 1 cart:zoe 2' "
                             "terminal 'redis-cli -p 7002 mset a{zoe} 1 b{zoe} 2' wait '1s' mark() "
                             "c.n3:kill() mark() c.n3:restart() wait '8s' mark() "
                             "cli('-c -p 7000 get ' .. ('x'):rep(40))");
    const Diagram *still = next(&play);
    CU_ASSERT(has_pin(still, "slot 7633") && has_pin(still, "slot 10358"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY), 0);
    CU_ASSERT_EQUAL(still_count(draw(&play, LOW_AREA), OBJECT_LINK), 3);
    CU_ASSERT(has_pin(next(&play), "slot 14558") && !has_pin(still, "slot 7633"));
    CU_ASSERT_EQUAL(key_style(still, 2, "b{zoe}"), KEY_HIGHLIGHTED);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY), 4);
    CU_ASSERT_EQUAL(key_style(draw(&play, FIGURE_TERMINAL_PHONE), 2, "b{zoe}"), KEY_HIGHLIGHTED);
    CU_ASSERT(still_has_text(still, "2 keys")); /* on the replica */
    CU_ASSERT(still_has_text(draw(&play, FIGURE_TERMINAL_ROW), "slot 14558") &&
              still_has_text(still, "copy"));
    CU_ASSERT_EQUAL(key_style(next(&play), 2, "a{zoe}"), KEY_ABSENT);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY), 4);
    CU_ASSERT_EQUAL(key_style(next(&play), 2, "a{zoe}"), KEY_LOST);
    CU_ASSERT_FALSE(has_pin(next(&play), "slot 14558"));
    play_close(&play);
}

static void the_keys_of_a_goal_are_split_stranded_or_stale(void)
{
    Play play;
    play_open(&play, CLUSTER "c.n1:call 'MSET b 1 {b}2 2' " GOAL(
                         "keys = { 'b', '{b}2' }") "c.n2:setslot(3300, 'importing', c.n1) "
                                                   "c.n1:setslot(3300, 'migrating', c.n2) "
                                                   "c.n1:migrate(c.n2, 'b') mark() cli '-p 7000 "
                                                   "cluster setslot 3300 stable' "
                                                   "local r = c:replicas_of(c.n1)[1] r:admin "
                                                   "'CONFIG SET masterauth x' "
                                                   "r:admin 'CLIENT KILL TYPE master' c.n1:call "
                                                   "'SET {b}2 3' wait '1s' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(key_style(still, 1, "b") == KEY_SHOWN && key_style(still, 0, "{b}2") == KEY_SHOWN);
    CU_ASSERT(key_style(still, 0, "b") == UINT32_MAX && has_pin(still, "slot 3300"));
    CU_ASSERT_EQUAL(key_style(next(&play), 1, "b"), KEY_AT_RISK);
    CU_ASSERT_FALSE(describes(&play, "stale"));
    CU_ASSERT(has_label(next(&play), HOST_NONE, "bus link only") &&
              describes(&play, "n5 has the stale value {b}2"));
    play.live.figure.revealed_since = play.model.state.seq;
    CU_ASSERT(still_count(draw(&play, FIGURE_TERMINAL), OBJECT_KEY) == 0 &&
              !has_pin(still, "slot 3300"));
    play_close(&play);
}

static void votes_are_counted_against_the_quorum(void)
{
    Play play;
    play_open(
        &play,
        CLUSTER GOAL(
            "shows = 'votes'") "local r = c:replicas_of(c.n2)[1] c.n1:call 'CONFIG SET "
                               "cluster-replica-no-failover yes' wait '10s' "
                               "c.n2:kill() c.n3:kill() wait '5s' mark() r:call 'CLUSTER FAILOVER "
                               "FORCE' wait '1s' mark() "
                               "r:call 'CLUSTER FAILOVER TAKEOVER' wait '8s' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "1 of 3 primaries, 2 needed"));
    CU_ASSERT(still_has_text(still, "errors") && !still_has_text(still, "refused"));
    CU_ASSERT(has_label(still, 0, "CLUSTERDOWN") && has_label(still, 0, "nofailover"));
    CU_ASSERT(still_has_text(next(&play), "1 vote, 2 needed"));
    CU_ASSERT_FALSE(has_label(still, HOST_NONE, "elected"));
    CU_ASSERT(still_has_text(next(&play), "2 votes, 2 needed") &&
              still_has_text(still, "without a vote"));
    CU_ASSERT(has_label(still, play.model.holder_host[SLOT_COUNT - 1], "elected"));
    play_close(&play);
}

static void a_concealed_cluster_counts_suspects_and_marks_no_cause(void)
{
    Play play;
    play_open(&play, CLUSTER
              "c.n4:call 'CONFIG SET cluster-replica-no-failover yes' c.n2:kill() c.n3:kill() wait "
              "'6s' " GOAL("shows = 'votes'") "mark() cli '-p 7003 cluster nodes'" LAST_GOAL);
    play.live.figure.revealed_since = play.marks.seqs[0];
    next(&play);
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "In reach:") && still_has_text(still, "1 of 3 primaries"));
    CU_ASSERT_FALSE(still_has_text(still, "nofailover"));
    play_close(&play);
}

static void the_tool_makes_every_member_forget_a_node(void)
{
    Play play;
    play_open(&play, CLUSTER GOAL(
                         "shows = 'members'") "mark() cli('-p 7000 cluster forget ' .. c.n4:id()) "
                                              "cli('--cluster call 127.0.0.1:7000 cluster forget ' "
                                              ".. c.n4:id())" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_VOTER), 1 + 5);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_VOTER), 1 + 4);
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_VOTER, 0, NULL));
    CU_ASSERT(still_has_text(still, "bans n4: "));
    CU_ASSERT(still_has_text(next(&play), "listed by no member"));
    CU_ASSERT(still_has_text(still, "ban: "));
    CU_ASSERT(has_label(still, 3, "forgotten") && still_has_text(still, "copies"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_LINK, 3, NULL));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), 5);
    play_close(&play);
}

static void a_goal_keeps_earlier_keys_and_its_workload(void)
{
    Play play;
    play_open(&play, CLUSTER "terminal 'redis-cli -p 7002 set a 1' c:client { rate = 20 } " GOAL(
                         "keys = { 'b' }, shows = 'votes'") "mark() cli '-p 7000 ping' c.n1:kill() "
                                                            "wait '1100ms' mark() "
                                                            "terminal 'redis-cli -p 7001 get b' "
                                                            "wait '6s' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(key_style(still, 2, "a") == KEY_SHOWN && !has_pin(still, "slot 15495"));
    CU_ASSERT(diagram_find(still, OBJECT_RANGE, 0, NULL)->bounds.y >
              diagram_find(still, OBJECT_NODE, 0, NULL)->bounds.y);
    const DiagramObject *client = diagram_find(still, OBJECT_CLIENT, 6, NULL);
    float top = client ? client->bounds.y : 0;
    CU_ASSERT(has_pill(next(&play), "PONG") && still_has_text(still, "its map"));
    client = diagram_find(still, OBJECT_CLIENT, 6, NULL);
    CU_ASSERT(client && client->bounds.y == top);
    CU_ASSERT(still_has_text(next(&play), "silent for 1 s"));
    CU_ASSERT(still_has_text(next(&play), "replaced") && !still_has_text(still, "not yet"));
    CU_ASSERT_FALSE(has_pill(still, "MOVED n1"));
    CU_ASSERT_EQUAL(key_style(draw(&play, FIGURE_TERMINAL_PHONE), 2, "a"), KEY_SHOWN);
    CU_ASSERT(still_has_text(draw(&play, FIGURE_TERMINAL_ROW), "2 votes, 2 needed"));
    play_close(&play);
}

static void a_goal_about_all_members_ends_with_their_links(void)
{
    Play play;
    play_open(
        &play, CLUSTER
        "lab { 'One', 'Two' } goal { 'Look.', hints = { 'A.', 'B.' }, solution = '', "
        "why = 'C.', check = function() return true end, shows = 'members' } mark()" LAST_GOAL);
    const DiagramObject *bus = diagram_find(next(&play), OBJECT_SHAPE, HOST_NONE, "bus");
    CU_ASSERT(bus && bus->count == 6 * 5 / 2);
    play_close(&play);
}

static void a_reset_node_is_listed_by_its_old_id(void)
{
    Play play;
    play_open(&play,
              CLUSTER GOAL(
                  "shows = 'members'") "c.n4:call 'CLUSTER RESET HARD' wait '3s' mark()" LAST_GOAL);
    CU_ASSERT_EQUAL(still_count(next(&play), OBJECT_VOTER), 1 + 5);
    play_close(&play);
}

static void processes_and_logs_are_evidence(void)
{
    Play play;
    play_open(&play,
              CLUSTER GOAL("shows = 'votes'") "c.n1:kill() wait '6s' mark() "
                                              "for _, line in ipairs { 'ps | grep 7001', 'ps | "
                                              "grep redis', 'grep granted 7001/redis.log', "
                                              "'redis-server 7000/redis.conf' } do terminal(line) "
                                              "mark() end" LAST_GOAL);
    play.live.figure.revealed_since = play.marks.seqs[0];
    const Diagram *still = next(&play);
    CU_ASSERT_FALSE(still_has_text(still, "vote") || still_has_text(still, "epoch"));
    CU_ASSERT(has_label(next(&play), 1, "running") && !has_label(still, 0, "down"));
    CU_ASSERT(has_label(next(&play), 0, "down"));
    CU_ASSERT(has_label(next(&play), 1, "voted") && !has_label(still, 2, "voted"));
    CU_ASSERT(has_label(next(&play), 0, "running"));
    play_close(&play);
}

static void the_low_path_of_a_key_follows_ask_and_marks_a_stale_copy(void)
{
    Play play;
    play_open(&play, CLUSTER "c.n1:call 'MSET b 1 {b}2 2' c.n2:setslot(3300, 'importing', c.n1) "
                             "c.n1:setslot(3300, 'migrating', c.n2) c.n1:migrate(c.n2, 'b') "
                             "wait '1s' cli '-c -p 7000 get b' "
                             "local r = c:replicas_of(c.n1)[1] r:admin 'CONFIG SET masterauth x' "
                             "r:admin 'CLIENT KILL TYPE master' cli '-p 7000 set {b}2 3'");
    next(&play);
    const Diagram *still = draw(&play, FIGURE_TERMINAL_ROW);
    CU_ASSERT_EQUAL(key_style(still, 1, "b"), KEY_SHOWN);
    CU_ASSERT(still_has_text(still, "copy") && !still_has_text(still, "stale"));
    next(&play);
    CU_ASSERT(still_has_text(draw(&play, FIGURE_TERMINAL_ROW), "stale"));
    play_close(&play);
}

static void a_single_tally_is_that_of_the_node_that_is_still_listed(void)
{
    Play play;
    play_open(&play,
              CLUSTER "lab { 'One', 'Two' } goal { 'Remove n4 and n5.', hints = { 'A.', 'B.' }, "
                      "solution = '', why = 'C.', check = function() return true end, "
                      "shows = 'members' } "
                      "cli('--cluster del-node 127.0.0.1:7000 ' .. c.n4:id())" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "listed by no member"));
    CU_ASSERT_EQUAL(still_count(draw(&play, FIGURE_TERMINAL_ROW), OBJECT_VOTER), 1 + 4);
    CU_ASSERT_FALSE(still_has_text(still, "listed by no member"));
    play_close(&play);
}

static void a_cut_stays_visible_during_a_failover(void)
{
    Play play;
    play_open(&play,
              CLUSTER GOAL(
                  "keys = { 'b' }, shows = 'votes'") "terminal 'redis-cli -p 7000 set b something' "
                                                     "wait '1s' c.n1:kill() wait '6s' cut(c.n5, "
                                                     "c.n6) wait '6s' mark()" LAST_GOAL);
    const Diagram *still = next(&play);
    CU_ASSERT(still_has_text(still, "replaced") && !still_has_text(still, "not yet"));
    const DiagramObject *cut = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "cut"),
                        *key = diagram_find(still, OBJECT_KEY, 4, NULL);
    CU_ASSERT(cut && key && cut->bounds.y >= rect_bottom(key->bounds));
    play_close(&play);
}

void test_figure_terminal_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure: beside the terminal", NULL, NULL);
    CU_ADD_TEST(suite, a_command_leads_from_any_node_to_the_owner);
    CU_ADD_TEST(suite, messages_appear_in_turn_and_stay);
    CU_ADD_TEST(suite, only_a_reply_has_an_arrow_back);
    CU_ADD_TEST(suite, a_node_shows_how_far_it_has_joined);
    CU_ADD_TEST(suite, any_cluster_shows_the_addressed_and_the_pointed_node);
    CU_ADD_TEST(suite, lanes_replace_the_cluster_while_slots_move);
    CU_ADD_TEST(suite, the_slot_of_a_goal_fills_the_figure_while_it_moves);
    CU_ADD_TEST(suite, the_plan_of_a_reshard_is_drawn_before_its_question);
    CU_ADD_TEST(suite, suspicions_are_counted_until_fail);
    CU_ADD_TEST(suite, a_large_slot_shows_its_keys_and_redirects);
    CU_ADD_TEST(suite, the_plan_of_create_is_drawn_until_it_is_answered);
    CU_ADD_TEST(suite, a_node_of_unknown_role_stands_in_neither_row);
    CU_ADD_TEST(suite, the_errors_of_clients_are_those_of_the_whole_run);
    CU_ADD_TEST(suite, a_concealed_cluster_shows_only_what_was_printed);
    CU_ADD_TEST(suite, a_revealed_role_replaces_the_slots_of_the_old_one);
    CU_ADD_TEST(suite, all_keys_of_a_command_have_pins_and_copies);
    CU_ADD_TEST(suite, the_keys_of_a_goal_are_split_stranded_or_stale);
    CU_ADD_TEST(suite, votes_are_counted_against_the_quorum);
    CU_ADD_TEST(suite, a_concealed_cluster_counts_suspects_and_marks_no_cause);
    CU_ADD_TEST(suite, the_tool_makes_every_member_forget_a_node);
    CU_ADD_TEST(suite, a_goal_keeps_earlier_keys_and_its_workload);
    CU_ADD_TEST(suite, a_goal_about_all_members_ends_with_their_links);
    CU_ADD_TEST(suite, a_reset_node_is_listed_by_its_old_id);
    CU_ADD_TEST(suite, processes_and_logs_are_evidence);
    CU_ADD_TEST(suite, the_low_path_of_a_key_follows_ask_and_marks_a_stale_copy);
    CU_ADD_TEST(suite, a_single_tally_is_that_of_the_node_that_is_still_listed);
    CU_ADD_TEST(suite, a_cut_stays_visible_during_a_failover);
}
