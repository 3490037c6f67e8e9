/* test_key_tables.c -- checks the tables of keys of all screens, and the manual page that is generated from them. */
#include "tests/viz/app_bench.h"

#include "viz/screens/exam/control/exam.h"
#include "viz/app/overview.h"
#include "viz/screens/start/control/start.h"
#include "viz/os/files.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

#define MANUAL     "docs/reference/keys.md"
#define TABLE_HEAD "| Key | Action |\n|---|---|\n"

void test_key_tables_suite(void);

/* The first RUN_SCREENS of them show a running cluster. */
#define RUN_SCREENS 5U
static const ScreenKind *const screens[] = {
    &run_screen_kind,    &menu_screen_kind,  &lesson_screen_kind,  &lab_screen_kind,
    &branch_screen_kind, &start_screen_kind, &what_if_screen_kind, &sweep_screen_kind,
    &drill_screen_kind,  &odds_screen_kind,  &exam_screen_kind};

/* --- the tables --- */

static uint32_t count_in_table(const Binding *table, uint32_t key)
{
    uint32_t count = 0;
    for (const Binding *row = table; row->action; row++) {
        for (uint32_t i = 0; i < BINDING_KEYS; i++)
            count += row->keys[i] == key ||
                     (row->keys[i] == KEY_DIGITS && key >= '0' && key <= '9') ||
                     (row->keys[i] == KEY_LETTERS && key >= 'a' && key <= 'j');
    }
    return count;
}

static void check_meanings(const ScreenKind *screen, uint32_t key)
{
    uint32_t count = count_in_table(shell_keys, key);
    for (const Binding *const *table = screen->keys; *table; table++)
        count += count_in_table(*table, key);
    if (count > 1) printf("\n  %s: key %#x has %u meanings", screen->title, key, count);
    CU_ASSERT_TRUE(count <= 1);
}

static void no_key_has_two_meanings(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(screens); i++) {
        CU_ASSERT_PTR_NULL_FATAL(screens[i]->keys[BINDING_TABLES - 1]);
        for (uint32_t key = 1; key < KEY_PASTE; key = key == 127 ? KEY_FIRST : key + 1) {
            check_meanings(screens[i], key);
            check_meanings(screens[i], key | KEY_SHIFT);
            check_meanings(screens[i], key | KEY_CTRL);
        }
    }
}

static void check_fault_key(const ScreenKind *screen, const Binding *fault)
{
    Binding found;
    if (binding_find(screen->keys, fault->keys[0], &found))
        CU_ASSERT_STRING_EQUAL(found.help, fault->help);
    for (const Binding *const *table = screen->keys; *table; table++) {
        for (const Binding *row = *table; row->action; row++) {
            if (strcmp(row->help, fault->help) == 0)
                CU_ASSERT_EQUAL(memcmp(row->keys, fault->keys, sizeof(row->keys)), 0);
        }
    }
}

/* A key for a fault means nothing else where a cluster runs, and a fault has no other key there. */
static void fault_keys_are_the_same_everywhere(void)
{
    for (const Binding *fault = fault_keys; fault->action; fault++) {
        for (uint32_t i = 0; i < RUN_SCREENS; i++) check_fault_key(screens[i], fault);
    }
}

/* --- the manual --- */

static void append_section(const char **rest, const char *title, const Binding *const *tables,
                           Text *out)
{
    char heading[64];
    snprintf(heading, sizeof(heading), "\n## %s\n", title);
    const char *section = strstr(*rest, heading);
    SIM_ASSERT(section);
    const char *table = strstr(section, TABLE_HEAD);
    SIM_ASSERT(table);
    table += strlen(TABLE_HEAD);
    text_append_bytes(out, *rest, (uint32_t)(table - *rest));
    shell_append_keys(tables, out);
    while (*table == '|') table = strchr(table, '\n') + 1;
    *rest = table;
}

/* `make golden` rewrites the first table of each screen's section. */
static void manual_has_the_tables(void)
{
    Text want = {0};
    Error err = {{0}};
    ByteWriter file = {0};
    CU_ASSERT_TRUE_FATAL(file_load(MANUAL, UINT16_MAX, &file, &err));
    const char *manual = (const char *)file.bytes;
    const char *rest = manual, *mode = getenv("GOLDEN");
    append_section(&rest, "Every screen", (const Binding *[]){shell_keys, NULL}, &want);
    for (size_t i = 0; i < ARRAY_LENGTH(screens); i++)
        append_section(&rest, screens[i]->title, screens[i]->keys, &want);
    text_append(&want, "%s", rest);
    bool is_written =
        mode && strcmp(mode, "write") == 0 && file_write(MANUAL, want.chars, want.size, &err);
    CU_ASSERT_TRUE(is_written || strcmp(manual, text_chars(&want)) == 0);
    bytes_deinit(&file);
    text_deinit(&want);
}

/* --- mouse and keyboard --- */

static void send(Shell *shell, Input input)
{
    shell_input(shell, &input);
    shell_frame(shell);
}

static void click_area(Shell *shell, const Hit *hit)
{
    SIM_ASSERT(hit);
    Point at = rect_center(hit->rect);
    send(shell, (Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = at, .from = at});
}

/* A screen that draws nothing, and records what the shell passes to it. */
typedef struct Probe {
    DrawList list;
    Hit acted;
    int notches;
} Probe;

static void probe_frame(void *self, Shell *shell)
{
    Probe *probe = self;
    draw_clear(&probe->list);
    shell->drawn = (ScreenFrame){&probe->list, NULL, (Rect){0, 0, 16, 52}};
}

static bool probe_input(void *self, Shell *shell, const Input *input)
{
    (void)shell;
    ((Probe *)self)->notches += input->notches;
    return false;
}

static void probe_act(void *self, Shell *shell, Hit hit)
{
    (void)shell;
    ((Probe *)self)->acted = hit;
}

static void probe_open(Probe *probe, ScreenKind *kind, Shell *shell)
{
    *probe = (Probe){0};
    *shell = (Shell){.window = {0, 0, 1280, 720}, .has_buttons = true};
    shell->metrics = draw_metrics_plain();
    kind->frame = probe_frame;
    kind->input = probe_input;
    kind->act = probe_act;
    shell_push(shell, kind, probe, NULL);
    shell_frame(shell);
}

/* A digit or a letter of the exam chooses something that is drawn with it, and can be clicked there. */
static void every_key_has_a_way_by_mouse(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(screens); i++) {
        Probe probe;
        Shell shell;
        ScreenKind kind = {.title = screens[i]->title};
        memcpy((void *)kind.keys, (const void *)screens[i]->keys, sizeof(kind.keys));
        probe_open(&probe, &kind, &shell);
        for (const Binding *const *table = kind.keys; *table; table++) {
            for (const Binding *row = *table; row->action; row++) {
                if (row->keys[0] == KEY_NONE || row->keys[0] == KEY_DIGITS ||
                    row->keys[0] == KEY_LETTERS || row->action >= SHELL_BACK)
                    continue;
                click_area(&shell, hit_find(&shell.hits, SHELL_KEYS, 0));
                click_area(&shell, hit_find(&shell.hits, row->action, row->argument));
                CU_ASSERT_TRUE(probe.acted.action == row->action &&
                               probe.acted.argument == row->argument);
            }
        }
        shell_deinit(&shell);
        draw_deinit(&probe.list);
    }
}

/* Checks that F6 reaches each clickable area of the frame, and marks their actions in `seen`. Tab selects the hosts,
 * and the arrows move along the time bar. */
static void check_focus(Bench *bench, bool *seen)
{
    Shell *shell = bench->app.shell;
    HitList focused = {0};
    frame(bench);
    for (uint32_t i = shell->drawn.hits->items.count; i > 0; i--) {
        press(bench, KEY_F6);
        hit_add(&focused, shell->focus.rect, shell->focus.action, shell->focus.argument);
    }
    for (uint32_t i = 0; i < shell->drawn.hits->items.count; i++) {
        const Hit *hit = &shell->drawn.hits->items.items[i];
        if (hit->action < VIEW_ACTION_COUNT) seen[hit->action] = true;
        if (hit->action != RUN_SELECT && hit->action != RUN_SCRUB && hit->action != RUN_NOTHING)
            CU_ASSERT_PTR_NOT_NULL(hit_find(&focused, hit->action, hit->argument));
    }
    shell->focus = (Hit){0};
    hit_deinit(&focused);
}

static void check_menus(Bench *bench, bool *seen)
{
    check_focus(bench, seen);
    for (HostId host = 0; host < 6; host++) {
        for (MenuKind kind = MENU_NODE; kind <= MENU_SPEED; kind++) {
            app_select(&bench->app, host);
            menu_open(&bench->app, kind);
            check_focus(bench, seen);
            menu_close(&bench->app);
        }
    }
}

static void every_action_has_a_button_that_the_keyboard_reaches(void)
{
    Bench bench;
    bool seen[VIEW_ACTION_COUNT] = {false};
    bench_open(&bench, "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                       "wait '3s'\n"
                       "spawn(function() c:rolling_restart { pause = '1s' } end)\n"
                       "wait '0.2s'\n"
                       "isolate { c.n3 }\n"
                       "wait '2s'\n");
    go(&bench, 2 * SIM_SEC);
    bench.app.ui.has_choice = true;
    bench.app.ui.choice_to = 10;
    check_menus(&bench, seen);
    bench.app.ui.has_choice = false;
    go(&bench, 3300 * SIM_MS);
    check_menus(&bench, seen);
    for (uint32_t i = 0; details_tab_at(i) != DOCK_COUNT; i++) {
        run_show_panel(&bench.app, details_tab_at(i));
        check_focus(&bench, seen);
    }
    bench_close(&bench);
    bench_open(&bench, "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                       "c:reshard { slots = 1, from = c.n1, to = c.n2 }\n"
                       "c.n2:setslot(100, 'importing', c.n1)\n"
                       "wait '2s'\n");
    go(&bench, SIM_SEC);
    check_menus(&bench, seen);
    for (const Binding *action = fault_keys; action->action; action++) {
        if (!seen[action->action]) printf("\n  no button for \"%s\"", action->help);
        CU_ASSERT_TRUE(seen[action->action]);
    }
    bench_close(&bench);
}

static void parts_of_a_notch_add_up(void)
{
    Probe probe;
    Shell shell;
    ScreenKind kind = {0};
    probe_open(&probe, &kind, &shell);
    for (int i = 0; i < 9; i++) send(&shell, (Input){.kind = INPUT_WHEEL, .by = {0, 0.1F}});
    CU_ASSERT_EQUAL(probe.notches, 0);
    send(&shell, (Input){.kind = INPUT_WHEEL, .by = {0, 0.1F}});
    CU_ASSERT_EQUAL(probe.notches, 1);
    send(&shell, (Input){.kind = INPUT_WHEEL, .by = {3, 0}});
    CU_ASSERT_EQUAL(probe.notches, 1);
    send(&shell, (Input){.kind = INPUT_WHEEL, .by = {0, -3}});
    CU_ASSERT_EQUAL(probe.notches, -2);
    shell_deinit(&shell);
    draw_deinit(&probe.list);
}

void test_key_tables_suite(void)
{
    CU_pSuite suite = CU_add_suite("key tables", NULL, NULL);
    CU_ADD_TEST(suite, no_key_has_two_meanings);
    CU_ADD_TEST(suite, fault_keys_are_the_same_everywhere);
    CU_ADD_TEST(suite, manual_has_the_tables);
    CU_ADD_TEST(suite, every_key_has_a_way_by_mouse);
    CU_ADD_TEST(suite, every_action_has_a_button_that_the_keyboard_reaches);
    CU_ADD_TEST(suite, parts_of_a_notch_add_up);
}
