/* test_exam_screen.c -- the exam in the window: what clicks and keys do, and that the picture does not tell the truth
 * (viz/screens/exam, viz/screens/exam/control/exam.c). */
#include "viz/app/app.h"

#include "viz/screens/exam/control/exam.h"
#include "viz/screens/exam/facts.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_exam_screen_suite(void);

static void open_desk(ExamScreen *desk, uint64_t seed, ExamRules rules)
{
    CommandLine line = {.values[OPTION_RULES] = {.given = true, .number = rules}};
    Options options = {.line = &line, .app.source.seed = seed};
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_open(desk, &options, &err));
    exam_screen_resize(desk, 1280, 720);
}

static SimTime replayed_to; /* the end of the run that the last event has opened, or 0 */

/* Shows the desk on a shell, and passes it one event. */
static void give(ExamScreen *desk, Input input)
{
    ExamPlayer player = {*desk, NULL, NULL};
    Shell shell = {
        .metrics = draw_metrics_plain(), .window = {0, 0, desk->width, desk->height}, .scale = 1};
    exam_push(&player, &shell);
    shell_frame(&shell);
    shell_input(&shell, &input);
    CU_ASSERT_FALSE(shell.wants_quit);
    replayed_to =
        player.replay && run_is_shown(player.replay) ? source_end(&player.replay->source) : 0;
    *desk = player.desk;
    player.desk.types_name = false; /* or closing would store an unfinished name in this copy */
    shell_deinit(&shell);
}

static void show(ExamScreen *desk)
{
    TextMetrics metrics = draw_metrics_plain();
    exam_screen_frame(desk, &metrics);
}

static void click(ExamScreen *desk, uint32_t action, int64_t argument)
{
    show(desk);
    const Hit *hit = hit_find(&desk->surface.hits, action, argument);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    Input input = {.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = rect_center(hit->rect)};
    give(desk, input);
}

static void press(ExamScreen *desk, uint32_t key)
{
    Input input = {.kind = INPUT_KEY, .key = key};
    give(desk, input);
}

static void type(ExamScreen *desk, const char *text)
{
    for (; *text; text++) {
        Input input = {.kind = INPUT_TEXT, .key = (uint32_t)*text, .text = {*text}};
        if (*text == '\n') press(desk, KEY_RETURN);
        else give(desk, input);
    }
}

/* The same lines as those of the exam in a terminal: slotscope grade marks both. */
static void the_window_records_what_is_done(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);
    click(&desk, EXAM_SCREEN_LOOK, EXAM_NODES);
    press(&desk, KEY_TAB); /* n2 */
    type(&desk, "1");
    click(&desk, EXAM_SCREEN_DRAFT, 1);
    click(&desk, EXAM_SCREEN_CAUSE, 1);
    click(&desk, EXAM_SCREEN_SCRIPT, 0);
    type(&desk, "c.n5:plug_in()\nc.n6:plugin()");
    for (int i = 0; i < 4; i++) press(&desk, KEY_BACKSPACE);
    type(&desk, "_in()");
    click(&desk, EXAM_SCREEN_TRY, 0);
    CU_ASSERT_FALSE(exam_is_over(desk.session.exam));
    click(&desk, EXAM_SCREEN_REPAIR, 0); /* asks */
    CU_ASSERT_FALSE(exam_is_over(desk.session.exam));
    click(&desk, EXAM_SCREEN_CONFIRM, 0);
    CU_ASSERT_TRUE(exam_is_over(desk.session.exam));

    CU_ASSERT_STRING_EQUAL(
        text_chars(&desk.record),
        "seed 107\nnodes n1\ninfo n2\ncause 2\ntry\nc.n5:plug_in()\nc.n6:plug_in()\n.\n"
        "repair\nc.n5:plug_in()\nc.n6:plug_in()\n.\n");
    CU_ASSERT_TRUE(exam_points(desk.session.exam) > 90);
    show(&desk);
    exam_screen_close(&desk);
}

static bool shows(ExamScreen *desk, const char *words)
{
    Text dump = {0};
    show(desk);
    draw_dump(&desk->list, &dump);
    bool found = strstr(text_chars(&dump), words) != NULL;
    text_deinit(&dump);
    return found;
}

/* Nights with different faults begin with the same picture, but for the alarm and the words of the causes. */
static void the_picture_tells_nothing_before_the_end(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);
    exam_screen_resize(&desk, 1920, 1080);
    CU_ASSERT_FALSE(shows(&desk, "must agree on FAIL"));
    CU_ASSERT_FALSE(shows(&desk, "What was broken"));
    uint32_t items = desk.list.items.count;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        ExamScreen other;
        open_desk(&other, seed, EXAM_RULES_1);
        exam_screen_resize(&other, 1920, 1080);
        show(&other);
        CU_ASSERT_EQUAL(other.list.items.count, items);
        exam_screen_close(&other);
    }
    exam_give_up(desk.session.exam);
    CU_ASSERT_TRUE(shows(&desk, "must agree on FAIL"));
    exam_screen_close(&desk);
}

static void describe_all(ExamScreen *desk, Text *out)
{
    for (ExamPart part = 0; part < EXAM_PART_COUNT; part++) {
        Content content = {0};
        exam_parts[part].describe(desk, &content);
        for (uint32_t i = 0; i < content.items.count && part != EXAM_PART_HEADER; i++) {
            const ContentItem *item = &content.items.items[i];
            text_append(out, "%d %d %d %s|%s\n", (int)item->kind, (int)item->mark, item->action,
                        text_chars(&item->text), text_chars(&item->value));
        }
        content_deinit(&content);
    }
}

/* Only the header, which has the seed, may differ before the first inspection. */
static void all_faults_begin_with_the_same_content(void)
{
    Text first = {0};
    for (uint64_t seed = 1; seed <= 5; seed++) {
        ExamScreen desk;
        Text text = {0};
        open_desk(&desk, seed, EXAM_RULES_2);
        describe_all(&desk, seed == 1 ? &first : &text);
        if (seed > 1) CU_ASSERT_STRING_EQUAL(text_chars(&text), text_chars(&first));
        text_deinit(&text);
        exam_screen_close(&desk);
    }
    text_deinit(&first);
}

static void a_long_list_shows_its_end_and_can_be_turned(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);
    type(&desk, "\n-- opening");
    for (int i = 0; i < 30; i++) type(&desk, "\n--");
    click(&desk, EXAM_SCREEN_TRY, 0);
    CU_ASSERT_TRUE(shows(&desk, "Errors never end") && !shows(&desk, "Trial 1"));

    click(&desk, EXAM_SCREEN_TURN, EXAM_PART_RESULTS);

    CU_ASSERT_TRUE(shows(&desk, "Trial 1") && shows(&desk, "-- opening"));
    exam_screen_close(&desk);
}

/* What was paid for can be read again. */
static void an_earlier_reply_is_free(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);
    click(&desk, EXAM_SCREEN_LOOK, EXAM_INFO);
    click(&desk, EXAM_SCREEN_LOOK, EXAM_LOG);
    uint32_t points = exam_points(desk.session.exam);
    CU_ASSERT_FALSE(shows(&desk, "role:slave"));
    click(&desk, EXAM_SCREEN_READ, EXAM_INFO);
    CU_ASSERT_TRUE(shows(&desk, "role:slave"));
    CU_ASSERT_EQUAL(exam_points(desk.session.exam), points);
    exam_screen_close(&desk);
}

static void draw_at_every_size(ExamScreen *desk)
{
    for (uint32_t height = 1; height <= 1000; height += 21) {
        exam_screen_resize(desk, height % 2 ? 1280 : (float)(2 * height), (float)height);
        show(desk);
        CU_ASSERT_TRUE(desk->list.items.count > 0);
    }
    exam_screen_resize(desk, 1280, 720);
}

/* The right cause is removed, but the replica does not take over by itself. */
static void a_failed_repair_is_explained_and_replayed(void)
{
    ExamScreen desk;
    open_desk(&desk, 3, EXAM_RULES_1);
    CU_ASSERT_TRUE(shows(&desk, "CLUSTERDOWN"));
    type(&desk, "1r"); /* before the end, R begins a repair */
    press(&desk, KEY_BACKSPACE);
    press(&desk, KEY_ESCAPE);
    type(&desk, "ab");
    draw_at_every_size(&desk);
    CU_ASSERT_FALSE(desk.wants_replay);
    CU_ASSERT_EQUAL(exam_chosen(desk.session.exam), EXAM_CHOICES);
    type(&desk, "b\nc.n4:firewall { bus = 'open' }\nPING");
    click(&desk, EXAM_SCREEN_REPAIR, 0);
    click(&desk, EXAM_SCREEN_CONFIRM, 0);

    CU_ASSERT_STRING_EQUAL(text_chars(&desk.record),
                           "seed 3\ninfo n1\ncause 2\nrepair\nc.n4:firewall { bus = 'open' }\n"
                           "c.n1:call \"PING\"\n.\n");
    draw_at_every_size(&desk);
    CU_ASSERT_TRUE(shows(&desk, "FAILOVER"));
    click(&desk, EXAM_SCREEN_REPLAY, 0);
    CU_ASSERT_TRUE(replayed_to > EXAM_ARRIVAL + 60 * SIM_SEC);
    exam_screen_close(&desk);
}

/* In a record, the dot would end the script early. */
static void a_line_with_a_dot_costs_nothing(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);
    uint32_t points = exam_points(desk.session.exam);
    click(&desk, EXAM_SCREEN_SCRIPT, 0);
    type(&desk, "c.n5:plug_in()\n.");

    click(&desk, EXAM_SCREEN_TRY, 0);

    CU_ASSERT_STRING_EQUAL(desk.message.text, "line 2 has only a dot; remove it");
    CU_ASSERT_EQUAL(exam_points(desk.session.exam), points);
    exam_screen_close(&desk);
}

/* In seed 17, n3 migrates a slot, which makes the longest line of CLUSTER NODES. */
static void a_named_student_selects_cause_and_node(void)
{
    ExamScreen desk;
    open_desk(&desk, 17, EXAM_RULES_2);
    CU_ASSERT_FALSE(shows(&desk, "TRYAGAIN"));
    type(&desk, "nMia Berg\n");
    click(&desk, EXAM_SCREEN_NODE, 2);
    click(&desk, EXAM_SCREEN_LOOK, EXAM_NODES);
    CU_ASSERT_TRUE(shows(&desk, "10923-16383 [15500->-n2]"));
    type(&desk, "\nc:fix()");
    click(&desk, EXAM_SCREEN_TRY, 0);
    click(&desk, EXAM_SCREEN_REPAIR, 0);
    CU_ASSERT_FALSE(desk.asks);

    click(&desk, EXAM_SCREEN_DRAFT, 7);
    CU_ASSERT_FALSE(shows(&desk, "Submit:"));
    click(&desk, EXAM_SCREEN_BLAME, 2);
    draw_at_every_size(&desk);
    click(&desk, EXAM_SCREEN_CAUSE, 7 * EXAM_HOSTS + 2);
    CU_ASSERT_TRUE(shows(&desk, "TRYAGAIN"));
    click(&desk, EXAM_SCREEN_REPAIR, 0);
    click(&desk, EXAM_SCREEN_CONFIRM, 0);

    CU_ASSERT_STRING_EQUAL(text_chars(&desk.record),
                           "seed 17 rules 2 attempt 1\nname Mia Berg\nnodes n3\n"
                           "cause open-slot n3\nrepair\nc:fix()\n.\n");
    CU_ASSERT_TRUE(shows(&desk, "passed") && shows(&desk, "taught"));
    exam_screen_close(&desk);
}

static void double_click(ExamScreen *desk, uint32_t action, int64_t argument)
{
    show(desk);
    const Hit *hit = hit_find(&desk->surface.hits, action, argument);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    Input input = {.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = rect_center(hit->rect)};
    for (input.clicks = 1; input.clicks <= 2; input.clicks++) give(desk, input);
}

static void slips_cost_nothing(void)
{
    ExamScreen desk;
    open_desk(&desk, 107, EXAM_RULES_1);

    double_click(&desk, EXAM_SCREEN_LOOK, EXAM_INFO);
    click(&desk, EXAM_SCREEN_TRY, 0);
    CU_ASSERT_STRING_EQUAL(desk.message.text, "the repair is empty; type a command first");
    double_click(&desk, EXAM_SCREEN_REPAIR, 0);

    CU_ASSERT_TRUE(shows(&desk, "The repair is empty"));
    CU_ASSERT_STRING_EQUAL(text_chars(&desk.record), "seed 107\ninfo n1\n");
    exam_screen_close(&desk);
}

static void a_recorded_empty_trial_keeps_its_cost(void)
{
    ExamScreen desk;
    Error err;
    open_desk(&desk, 107, EXAM_RULES_1);
    uint32_t points = exam_points(desk.session.exam);

    CU_ASSERT_TRUE(exam_play_record(&desk, "seed 107\ntry\n\n.\n", &err));

    CU_ASSERT_EQUAL(exam_points(desk.session.exam), points - EXAM_PRICE_TRY);
    exam_screen_close(&desk);
}

static void a_repair_typed_without_the_focus_is_no_shortcut(void)
{
    static const char *const scripts[] = {"c.n2:thaw()", "redis-cli -h n3 PING", "wait '1s'"};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        ExamScreen desk;
        open_desk(&desk, 7, EXAM_RULES_2);

        type(&desk, scripts[i]);

        CU_ASSERT_STRING_EQUAL(desk.editor.lines.items[0].chars, scripts[i]);
        CU_ASSERT_STRING_EQUAL(text_chars(&desk.record), "seed 7 rules 2 attempt 1\n");
        exam_screen_close(&desk);
    }
}

/* In seed 4, n3 is down, and n4 may not replace it. */
static void nofailover_is_no_failure(void)
{
    ExamScreen desk;
    open_desk(&desk, 4, EXAM_RULES_2);
    type(&desk, "2");
    CU_ASSERT_EQUAL(exam_flag(&desk, 0, 2), '!');
    CU_ASSERT_EQUAL(exam_flag(&desk, 0, 3), '.');
    exam_screen_close(&desk);
}

void test_exam_screen_suite(void)
{
    CU_pSuite suite = CU_add_suite("desk", NULL, NULL);
    CU_add_test(suite, "the window records what is done", the_window_records_what_is_done);
    CU_add_test(suite, "the picture tells nothing before the end",
                the_picture_tells_nothing_before_the_end);
    CU_add_test(suite, "a failed repair is explained and replayed",
                a_failed_repair_is_explained_and_replayed);
    CU_add_test(suite, "a named student selects cause and node",
                a_named_student_selects_cause_and_node);
    CU_add_test(suite, "slips cost nothing", slips_cost_nothing);
    CU_add_test(suite, "a recorded empty trial keeps its cost",
                a_recorded_empty_trial_keeps_its_cost);
    CU_add_test(suite, "a repair typed without the focus is no shortcut",
                a_repair_typed_without_the_focus_is_no_shortcut);
    CU_add_test(suite, "nofailover is no failure", nofailover_is_no_failure);
    CU_add_test(suite, "all faults begin with the same content",
                all_faults_begin_with_the_same_content);
    CU_add_test(suite, "a long list shows its end and can be turned",
                a_long_list_shows_its_end_and_can_be_turned);
    CU_add_test(suite, "an earlier reply is free", an_earlier_reply_is_free);
    CU_add_test(suite, "a line with a dot costs nothing", a_line_with_a_dot_costs_nothing);
}
