/* test_tabs.c -- the tabs Messages and Events, and messages that are dropped or delayed by hand. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/scene/message.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_tabs_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
#define CRASH "c:client { rate = 20 } wait '1s' c.n1:kill() wait '15s'\n"
#define END   (16 * SIM_SEC)

static bool shows(const Bench *bench, const char *text)
{
    return draw_occurs(&bench->app.list, text) > 0;
}

static void click_text(Bench *bench, const char *text)
{
    click(bench, draw_text_at(&bench->app.list, text), BUTTON_LEFT);
}

static void finish_search(Bench *bench)
{
    while (tabs_are_busy(&bench->app)) frame(bench);
}

static void click_hit(Bench *bench, ViewAction action, int64_t argument)
{
    HitList hits = bench->app.lesson.screen.surface.hits;
    Point at = {-1, -1};
    for (uint32_t i = 0; i < hits.items.count; i++) {
        const Hit *top = hit_at(&hits, rect_center(hits.items.items[i].rect));
        if (top && top->action == action && top->argument == argument)
            at = rect_center(hits.items.items[i].rect);
    }
    CU_ASSERT_TRUE_FATAL(at.x >= 0);
    click(bench, at, BUTTON_LEFT);
}

static void turn_wheel(Bench *bench, float notches)
{
    const RunScreen *screen = &bench->app.run.screen;
    Point at = transform_point(screen->to_window, rect_center(screen->panel));
    app_input(&bench->app, &(Input){.kind = INPUT_WHEEL, .at = at, .by = {0, notches}});
    frame(bench);
}

/* Returns the first record of this type after `after` (for MSG_SENT, of this kind). Its seq is 0 if there is none. */
static TraceRecord first_of(const Bench *bench, TraceType type, MsgKind kind, uint64_t after)
{
    const Trace *trace = bench->app.source.trace;
    for (uint64_t seq = after + 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == type && (type != TRACE_MSG_SENT || record.u.MSG_SENT.kind == kind))
            return record;
    }
    return (TraceRecord){0};
}

static TraceRecord first_vote(const Bench *bench)
{
    return first_of(bench, TRACE_MSG_SENT, MSG_AUTH_ACK, 0);
}

static void filter_by(Bench *bench, const char *filter)
{
    act(bench, DOCK_ACTION_TAB, DOCK_EVENTS);
    click_on(bench, DOCK_ACTION_FILTER, 0);
    press_with(bench, 'u', MODIFIER_CTRL);
    type(bench, filter);
    finish_search(bench);
}

static uint32_t matches(const Bench *bench)
{
    return bench->app.tabs.ui.events.search.found.count;
}

/* --- the sequence --- */

static void sequence_shows_the_messages_of_the_selected_nodes(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    TraceRecord vote = first_vote(&bench);
    const SequenceUi *sequence = &bench.app.tabs.ui.sequence;
    go(&bench, vote.time);

    click_text(&bench, "Details");
    click_hit(&bench, DOCK_ACTION_TAB, DOCK_SEQUENCE);
    CU_ASSERT_TRUE(shows(&bench, "Select a node to see its messages"));

    click_hit(&bench, DOCK_ACTION_HOST, vote.u.MSG_SENT.to);
    CU_ASSERT_TRUE(host_list_has(&sequence->lanes, vote.host));

    click_hit(&bench, DOCK_ACTION_HOST, vote.host);
    CU_ASSERT_EQUAL(sequence->lanes.count, 2);
    click_hit(&bench, DOCK_ACTION_MESSAGE, (int64_t)vote.seq);
    CU_ASSERT_EQUAL(bench.app.ui.chosen_message, vote.seq);
    CU_ASSERT_EQUAL(bench.app.time, vote.time);

    click(&bench, place(&bench, vote.host), BUTTON_LEFT);
    CU_ASSERT_EQUAL(sequence->selected.count, 1);
    bench_close(&bench);
}

static void sequence_steps_through_its_messages(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    TraceRecord vote = first_vote(&bench);
    TraceRecord request = first_of(&bench, TRACE_MSG_SENT, MSG_AUTH_REQUEST, 0);
    run_seek_record(&bench.app, vote.seq);
    act(&bench, DOCK_ACTION_TAB, DOCK_SEQUENCE);
    click_hit(&bench, DOCK_ACTION_HOST, vote.host);
    click_hit(&bench, DOCK_ACTION_HOST, vote.u.MSG_SENT.to);
    click_text(&bench, "Hide routine");
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"PING\""), 0);

    click_text(&bench, "Earlier");
    CU_ASSERT_EQUAL(bench.app.time, request.time);
    turn_wheel(&bench, -1);
    CU_ASSERT_EQUAL(bench.app.model.state.seq, vote.seq);
    bench_close(&bench);
}

static void sequence_shows_requests_of_clients(void)
{
    Bench bench;
    bench_open_at(&bench,
                  CLUSTER "local shop = c:client { rate = 0 } wait '1s'\n"
                          "shop:call 'SET milk 7' wait '1s'",
                  2 * SIM_SEC);
    act(&bench, DOCK_ACTION_TAB, DOCK_SEQUENCE);
    click_hit(&bench, DOCK_ACTION_HOST, 6);
    CU_ASSERT_TRUE(shows(&bench, "\"SET milk 7\""));
    CU_ASSERT_TRUE(shows(&bench, "\"OK\""));
    bench_close(&bench);
}

static void check_legible(Bench *bench, int width, int height, DockTab tab)
{
    App *app = &bench->app;
    app_resize(app, width, height, app_natural_scale(width, height));
    act(bench, DOCK_ACTION_TAB, tab);
    const RunScreen *screen = &app->run.screen;
    float to_device = screen->canvas.to_grid.scale * screen->to_window.scale * app->shell->scale;
    Legible legible = {.row = details_tab_name(tab),
                       .list = &app->run.screen.canvas.surface.page.list,
                       .metrics = &app->metrics,
                       .size_least = 14 / to_device};
    CU_ASSERT_EQUAL(legible_small(&legible), 0);
    CU_ASSERT_EQUAL(legible_cut(&legible), 0);
    CU_ASSERT_EQUAL(legible_covered(&legible), 0);
}

static void tabs_are_legible_throughout_a_failover(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    TraceRecord vote = first_vote(&bench);
    for (uint32_t i = 0; i < 14; i++) {
        go(&bench, i % 2 ? vote.time : i * SIM_SEC / 2);
        bench.app.ui.selected = (HostId)(i / 2);
        bench.app.ui.chosen_message = i % 2 ? vote.seq : 0;
        for (DockTab tab = DOCK_SEQUENCE; tab <= DOCK_LOG; tab++) {
            check_legible(&bench, 1920, 1080, tab);
            check_legible(&bench, 1280, 720, tab);
        }
    }
    bench_close(&bench);
}

static void the_log_follows_the_cursor_and_a_change_of_the_past(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    bench.app.ui.selected = 1;
    act(&bench, DOCK_ACTION_TAB, DOCK_LOG);
    finish_search(&bench);
    CU_ASSERT_TRUE(shows(&bench, "Failover auth granted to"));
    CU_ASSERT_TRUE(shows(&bench, "[n1]"));

    go(&bench, SIM_SEC / 2);
    CU_ASSERT_TRUE(shows(&bench, "Ready to accept connections"));
    CU_ASSERT_FALSE(shows(&bench, "Failover auth granted to"));

    type(&bench, "k");
    finish_command(&bench);
    go(&bench, END);
    finish_search(&bench);
    CU_ASSERT_TRUE(shows(&bench, "Ready to accept connections"));
    CU_ASSERT_FALSE(shows(&bench, "Failover auth granted to"));
    bench_close(&bench);
}

static void a_small_window_opens_the_tabs_with_the_mouse(void)
{
    Bench bench;
    bench_open(&bench, CLUSTER CRASH);
    app_resize(&bench.app, 1280, 720, 1.5f);
    go(&bench, 2 * SIM_SEC);
    click_text(&bench, "Details");
    click_text(&bench, "Events");
    CU_ASSERT_TRUE(tabs_is_shown(&bench.app, DOCK_EVENTS));
    bench_close(&bench);
}

static void details_has_one_width_and_one_row_of_tabs(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, 2 * SIM_SEC);
    click_text(&bench, "Details");
    float width = bench.app.run.screen.panel.w, y = draw_text_at(&bench.app.list, "Node").y;
    for (uint32_t i = 0; details_tab_at(i) != DOCK_COUNT; i++) {
        if (details_tab_at(i) == DOCK_TABLE) continue;
        click_hit(&bench, DOCK_ACTION_TAB, details_tab_at(i));
        CU_ASSERT(tabs_is_shown(&bench.app, details_tab_at(i)));
        CU_ASSERT_DOUBLE_EQUAL(bench.app.run.screen.panel.w, width, 0);
        CU_ASSERT_DOUBLE_EQUAL(draw_text_at(&bench.app.list, "Commands").y, y, 0);
    }
    bench_close(&bench);
}

static long metric(const Bench *bench, const char *name)
{
    Content content = {0};
    long value = -1;
    details_content(&bench->app.run.screen, &content);
    for (uint32_t i = 0; i < content.items.count; i++) {
        const ContentItem *item = &content.items.items[i];
        if (strcmp(text_chars(&item->text), name) == 0)
            value = strtol(text_chars(&item->value), NULL, 10);
    }
    content_deinit(&content);
    return value;
}

static void metrics_count_requests_and_show_a_loss_at_its_moment(void)
{
    Bench bench;
    bench_open_at(&bench,
                  CLUSTER "local shop = c:client { rate = 20 } wait '1s'\n"
                          "isolate { c.n1, shop } wait '8s' heal() wait '15s'",
                  24 * SIM_SEC);
    act(&bench, DOCK_ACTION_TAB, DOCK_METRICS);
    const Discards *discards = &bench.app.index.facts->discards;
    long lost = metric(&bench, "Discarded writes");
    SimTime time = 9 * SIM_SEC;
    CU_ASSERT_FATAL(lost > 0);
    while (discards_within(discards, HOST_NONE, (Stretch){0, time}) == 0) time += 100 * SIM_US;

    go(&bench, time);
    CU_ASSERT_EQUAL(metric(&bench, "Discarded writes"), lost);
    CU_ASSERT_EQUAL(metric(&bench, "Writes at risk"), 0);
    go(&bench, 2 * SIM_SEC);
    CU_ASSERT(metric(&bench, "Served requests") > 10 && metric(&bench, "Waiting requests") > 0);
    CU_ASSERT_EQUAL(metric(&bench, "Failed requests"), 0);
    bench_close(&bench);
}

/* --- the event list --- */

static void the_filter_takes_letters_and_selects_events(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    act(&bench, DOCK_ACTION_TAB, DOCK_EVENTS);
    click_text(&bench, "Filter, such as");
    bench.app.ui.selected = 1;

    type(&bench, "KILL q");
    CU_ASSERT_FALSE(bench.app.shell->wants_quit);
    CU_ASSERT_STRING_EQUAL(said(&bench), "");
    finish_search(&bench);
    CU_ASSERT_TRUE(shows(&bench, "No event matches"));

    filter_by(&bench, "KILL n1");
    CU_ASSERT_EQUAL(matches(&bench), 1);
    filter_by(&bench, "votes for epoch");
    CU_ASSERT_EQUAL(matches(&bench), 2);
    filter_by(&bench, "votes for epoch -n2");
    CU_ASSERT_EQUAL(matches(&bench), 1);
    filter_by(&bench, "suspects n");
    CU_ASSERT_TRUE(matches(&bench) > 0);

    press(&bench, KEY_ESCAPE);
    type(&bench, "k");
    finish_command(&bench);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c.n2:kill()"));
    bench_close(&bench);
}

static void events_are_named_as_at_their_own_time(void)
{
    Bench bench;
    bench_open_at(&bench,
                  CLUSTER "wait '1s' local f = cut(c.n1, c.n2) wait '1s' f:heal()\n"
                          "node { name = 'n10' } wait '1s'",
                  3 * SIM_SEC);
    go(&bench, SIM_MS);
    filter_by(&bench, "heals");
    CU_ASSERT_TRUE(shows(&bench, "the network heals: n1 can reach n2 again"));
    filter_by(&bench, "n10 starts");
    CU_ASSERT_EQUAL(matches(&bench), 1);
    filter_by(&bench, "n1 starts");
    CU_ASSERT_FALSE(shows(&bench, "n10 starts"));
    bench_close(&bench);
}

static void a_click_goes_to_the_event_and_the_list_follows_the_cursor(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    const EventsUi *events = &bench.app.tabs.ui.events;
    filter_by(&bench, "killed");
    click_text(&bench, "n1 is killed");
    CU_ASSERT_EQUAL(bench.app.model.state.seq, first_of(&bench, TRACE_PROCESS_EXITED, 0, 0).seq);
    CU_ASSERT_TRUE(bench.app.ui.paused);

    filter_by(&bench, "");
    Point row = draw_text_at(&bench.app.list, "n1 is killed");
    turn_wheel(&bench, -1);
    CU_ASSERT_TRUE(draw_text_at(&bench.app.list, "n1 is killed").y < row.y);
    go(&bench, END);
    CU_ASSERT_TRUE(shows(&bench, "n1 is killed"));
    click_text(&bench, "Follow the cursor");
    CU_ASSERT_EQUAL(events->top, 0);
    CU_ASSERT_FALSE(shows(&bench, "n1 is killed"));
    bench_close(&bench);
}

static void a_frame_examines_a_bounded_number_of_records(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER "c.n6:kill() c:client { rate = 1000 } wait '8s'", 8 * SIM_SEC);
    const RecordSearch *search = &bench.app.tabs.ui.events.search;
    act(&bench, DOCK_ACTION_TAB, DOCK_EVENTS);
    finish_search(&bench);
    CU_ASSERT_FALSE(shows(&bench, " wrote "));
    click_text(&bench, "Hide routine");
    CU_ASSERT_TRUE(shows(&bench, " wrote "));
    click_on(&bench, DOCK_ACTION_FILTER, 0);
    type(&bench, "killed");
    CU_ASSERT_TRUE(search->to - search->from < 10000);
    CU_ASSERT_TRUE(tabs_are_busy(&bench.app) && shows(&bench, "Searching"));
    finish_search(&bench);
    CU_ASSERT_TRUE(search->to - search->from > 30000);
    CU_ASSERT_TRUE(shows(&bench, "n6 is killed"));
    bench_close(&bench);
}

static void the_running_count_of_writes_at_risk_is_routine(void)
{
    Bench bench;
    bench_open_at(&bench,
                  CLUSTER "local shop = c:client { rate = 100 } wait '1s'\n"
                          "isolate { c.n1, shop } wait '8s' heal() wait '7s'",
                  END);
    filter_by(&bench, "discarded now");
    CU_ASSERT_TRUE(matches(&bench) > 0);
    filter_by(&bench, "at risk now");
    CU_ASSERT_EQUAL(matches(&bench), 0);
    click_text(&bench, "Hide routine");
    finish_search(&bench);
    CU_ASSERT_TRUE(matches(&bench) > 10);
    bench_close(&bench);
}

static void events_reveal_nothing_after_an_open_question(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 20 * SIM_SEC);
    go(&bench, SIM_SEC);
    filter_by(&bench, "Now.");
    CU_ASSERT_EQUAL(matches(&bench), 1);
    filter_by(&bench, "that");
    for (uint32_t i = 0; i < matches(&bench); i++)
        CU_ASSERT_TRUE(bench.app.tabs.ui.events.search.found.items[i] <
                       first_of(&bench, TRACE_PREDICT, 0, 0).seq);
    CU_ASSERT_FALSE(shows(&bench, "It was that"));
    bench_close(&bench);
}

/* --- faults of one message --- */

static void choose_first_vote(Bench *bench)
{
    filter_by(bench, "sends AUTH_ACK");
    click_hit(bench, DOCK_ACTION_EVENT, (int64_t)first_vote(bench).seq);
}

/* Checks that the last line of Lua that the view printed, put at the top of the scenario, gives the same run. */
static void check_reproduction(Bench *bench, const char *rest)
{
    Bench again;
    Text source = {0};
    TraceDifference difference;
    const char *line = said(bench); /* each line is a time, two spaces and the Lua */
    for (const char *gap = line; (gap = strstr(gap, "  ")); gap++) line = gap + 2;
    text_append(&source, "%s%s%s", CLUSTER, line, rest);
    go(bench, END);
    bench_open_at(&again, text_chars(&source), END);
    CU_ASSERT_FALSE(
        trace_difference(bench->app.source.trace, again.app.source.trace, 2, &difference));
    bench_close(&again);
    text_deinit(&source);
}

static void a_dropped_vote_loses_the_election(void)
{
    Bench bench;
    MessageView view;
    bench_open_at(&bench, CLUSTER CRASH, END);
    TraceRecord vote = first_vote(&bench), won = first_of(&bench, TRACE_ELECTION_WON, 0, 0);
    choose_first_vote(&bench);

    click_text(&bench, "Drop");
    finish_command(&bench);

    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "  drop_message { from = c.n"));
    CU_ASSERT_TRUE(shows(&bench, ", dropped"));
    check_reproduction(&bench, CRASH);
    CU_ASSERT_TRUE(message_view(&bench.app.model, vote.seq, &view));
    CU_ASSERT_EQUAL(view.outcome, MESSAGE_LOST);
    CU_ASSERT_TRUE(first_of(&bench, TRACE_ELECTION_WON, 0, 0).time > won.time + 2 * SIM_SEC);

    bench_undo(&bench);
    go(&bench, END);
    CU_ASSERT_EQUAL(first_of(&bench, TRACE_ELECTION_WON, 0, 0).time, won.time);
    bench_close(&bench);
}

static void a_delayed_vote_arrives_so_much_later(void)
{
    Bench bench;
    MessageView view;
    bench_open_at(&bench, CLUSTER CRASH, END);
    TraceRecord vote = first_vote(&bench);
    choose_first_vote(&bench);
    click_on(&bench, DOCK_ACTION_TAB, DOCK_INSPECTOR);

    click_hit(&bench, RUN_MESSAGE_FAULT, SIM_SEC);
    finish_command(&bench);

    check_reproduction(&bench, CRASH);
    CU_ASSERT_TRUE(message_view(&bench.app.model, vote.seq, &view));
    CU_ASSERT_EQUAL(view.outcome, MESSAGE_ARRIVED);
    CU_ASSERT_EQUAL(view.due, vote.u.MSG_SENT.due + SIM_SEC);
    CU_ASSERT_TRUE(view.ended >= view.due);
    bench_close(&bench);
}

/* Whichever message is chosen, that one is affected and no other. */
static void any_message_can_be_dropped(void)
{
    static const char busy[] = "c:client { rate = 200 } wait '3s'";
    for (uint64_t i = 0; i < 8; i++) {
        Bench bench;
        char source[256];
        snprintf(source, sizeof(source), "%s%s", CLUSTER, busy);
        bench_open_at(&bench, source, 3 * SIM_SEC);
        uint64_t after = trace_last_at(bench.app.source.trace, SIM_SEC) + 53 * i;
        TraceRecord sent = first_of(&bench, TRACE_MSG_SENT, i % 2 ? MSG_REPL : MSG_PONG, after);
        bench.app.ui.chosen_message = sent.seq;

        press(&bench, KEY_DELETE);
        finish_command(&bench);

        go(&bench, 8 * SIM_SEC);
        TraceRecord fault = first_of(&bench, TRACE_MSG_FAULT, 0, 0);
        CU_ASSERT_EQUAL(fault.cause, sent.seq);
        CU_ASSERT_EQUAL(first_of(&bench, TRACE_MSG_FAULT, 0, fault.seq).seq, 0);
        CU_ASSERT_EQUAL(first_of(&bench, TRACE_MSG_LOST, 0, sent.seq).cause, sent.seq);
        CU_ASSERT_TRUE(sim_converged(script_sim(bench.app.source.script), NULL));
        bench_close(&bench);
    }
}

static void the_past_of_a_served_run_is_not_changed(void)
{
    Bench bench;
    bench_open_at(&bench, CLUSTER CRASH, END);
    act(&bench, RUN_MESSAGE_FAULT, 0);
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "Select a message first"));
    bench.app.ui.is_served = true;
    bench.app.ui.chosen_message = first_vote(&bench).seq;
    act(&bench, RUN_MESSAGE_FAULT, 0);
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "The past cannot be changed"));
    CU_ASSERT_EQUAL(bench.app.time, END);
    bench_close(&bench);
}

static void commands_shows_the_elements_of_a_reply(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local shop = cluster { primaries = 3, formed = true }:client { rate = 0 } "
                  "shop:set('{a}1', 'tea') shop:call('MGET', '{a}1', '{a}2') wait '2s'",
                  SIM_SEC);
    run_show_panel(&bench.app, DOCK_COMMANDS);
    frame(&bench);
    CU_ASSERT(shows(&bench, "2 rows: tea, (nil)") && !shows(&bench, "at all"));
    bench_close(&bench);
}

void test_tabs_suite(void)
{
    CU_pSuite suite = CU_add_suite("tabs", NULL, NULL);
    CU_ADD_TEST(suite, sequence_shows_the_messages_of_the_selected_nodes);
    CU_ADD_TEST(suite, sequence_steps_through_its_messages);
    CU_ADD_TEST(suite, sequence_shows_requests_of_clients);
    CU_ADD_TEST(suite, tabs_are_legible_throughout_a_failover);
    CU_ADD_TEST(suite, the_log_follows_the_cursor_and_a_change_of_the_past);
    CU_ADD_TEST(suite, a_small_window_opens_the_tabs_with_the_mouse);
    CU_ADD_TEST(suite, details_has_one_width_and_one_row_of_tabs);
    CU_ADD_TEST(suite, metrics_count_requests_and_show_a_loss_at_its_moment);
    CU_ADD_TEST(suite, the_filter_takes_letters_and_selects_events);
    CU_ADD_TEST(suite, events_are_named_as_at_their_own_time);
    CU_ADD_TEST(suite, a_click_goes_to_the_event_and_the_list_follows_the_cursor);
    CU_ADD_TEST(suite, a_frame_examines_a_bounded_number_of_records);
    CU_ADD_TEST(suite, the_running_count_of_writes_at_risk_is_routine);
    CU_ADD_TEST(suite, events_reveal_nothing_after_an_open_question);
    CU_ADD_TEST(suite, a_dropped_vote_loses_the_election);
    CU_ADD_TEST(suite, a_delayed_vote_arrives_so_much_later);
    CU_ADD_TEST(suite, any_message_can_be_dropped);
    CU_ADD_TEST(suite, commands_shows_the_elements_of_a_reply);
    CU_ADD_TEST(suite, the_past_of_a_served_run_is_not_changed);
}
