/* test_heat.c -- which slots get the requests: keys in command lines, and the slot map. */
#include "sim/commands/command.h"
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/scene/request.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_heat_suite(void);

static bool is_word(TraceText word, const char *wanted)
{
    return word.size == strlen(wanted) && memcmp(word.chars, wanted, word.size) == 0;
}

/* The view has no table of commands; what it knows agrees with the one that servers have. */
static void keys_are_found_where_commands_have_them(void)
{
    for (uint32_t i = 0; i < command_count(); i++) {
        const CommandRow *row = command_at(i);
        char line[80];
        snprintf(line, sizeof(line), "%s a1 a2 a3 a4", row->name);
        if (row->flags & CF_MOVABLE || command_sub(row, 0) || strchr(row->name, '|')) continue;
        if (row->flags & CF_SHARDED) continue; /* a channel has a slot, too */
        TraceText key = request_key(trace_text(line));
        char wanted[16] = "";
        if (row->first > 0) snprintf(wanted, sizeof(wanted), "a%d", row->first);
        if (!is_word(key, wanted)) CU_FAIL(row->name);
    }
    CU_ASSERT_TRUE(is_word(request_key(trace_text("ZUNION 2 a b")), "a"));
    CU_ASSERT_TRUE(is_word(request_key(trace_text("migrate 10.0.0.3 6379 key 0 1000")), "key"));
    CU_ASSERT_TRUE(is_word(request_key(trace_text("GET \"two words\" x")), "two words"));
    CU_ASSERT_EQUAL(request_slot(trace_text("SET hello two")), 866);
    CU_ASSERT_EQUAL(request_slot(trace_text("WAIT 1 500")), -1);
    CU_ASSERT_EQUAL(request_slot(trace_text("")), -1);
    CU_ASSERT_EQUAL(request_slot(trace_text("GET")), -1);
}

/* Returns the colour in which the Slots tab has drawn a slot. */
static Color cell_of(const Bench *bench, int slot)
{
    const DrawList *list = &bench->app.run.screen.canvas.surface.page.list;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind == DRAW_CELLS) return list->colors.items[item->first + (uint32_t)slot];
    }
    return COLOR_NONE;
}

/* ---- the map by requests a second ---- */

static const char busy[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "c:client { name = 'shop', rate = 1500, keys = 'cart:{1..3000}',\n"
    "  hot = { keys = 1, share = '40%' }, mix = { set = 1, get = 1 } }\n"
    "wait '5s'\n";

/* What a slot got in the third second, read off the records. */
static uint32_t requests_of(const Trace *trace, int slot)
{
    uint32_t count = 0;
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.time < 2 * SIM_SEC || record.time >= 3 * SIM_SEC) continue;
        if (record.type == TRACE_WRITE_ENDED)
            count += request_key_slot(record.u.WRITE_ENDED.key) == slot;
        if (record.type == TRACE_READ_ENDED)
            count += request_key_slot(record.u.READ_ENDED.key) == slot;
    }
    return count;
}

static void much_heat_is_listed_with_the_key_that_makes_it(void)
{
    Bench bench;
    char words[80];
    int slot = request_key_slot(trace_text("cart:1"));
    bench_open_at(&bench, busy, 3 * SIM_SEC + 400 * SIM_MS);
    run_show_panel(&bench.app, DOCK_SLOTS);
    frame(&bench);
    const DrawList *list = &bench.app.list;
    snprintf(words, sizeof(words), "\"Slot %d: %u/s cart:1\"", slot,
             requests_of(bench.app.source.trace, slot));
    CU_ASSERT_EQUAL(draw_occurs(list, words), 1);
    CU_ASSERT_NOT_EQUAL(cell_of(&bench, slot), cell_of(&bench, slot + 1));

    click(&bench, draw_text_at(list, "Owners"), BUTTON_LEFT);
    CU_ASSERT_EQUAL(draw_occurs(list, words), 0);
    CU_ASSERT_EQUAL(cell_of(&bench, slot), cell_of(&bench, slot + 1));
    click(&bench, draw_text_at(list, "Requests"), BUTTON_LEFT);
    CU_ASSERT_EQUAL(draw_occurs(list, words), 1);
    bench_close(&bench);
}

/* With few requests the map stays as it is: it shows the owners. */
static void little_heat_changes_nothing(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, replicas = 0, formed = true }\n"
                  "c:client { rate = 50 } wait '5s'\n",
                  3 * SIM_SEC);
    run_show_panel(&bench.app, DOCK_SLOTS);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "/s "), 0);
    CU_ASSERT_EQUAL(cell_of(&bench, 0), theme_get(THEME_DARK)->shard[0]);
    bench_close(&bench);
}

void test_heat_suite(void)
{
    CU_pSuite suite = CU_add_suite("scene: heat of slots", NULL, NULL);
    CU_ADD_TEST(suite, keys_are_found_where_commands_have_them);
    CU_ADD_TEST(suite, much_heat_is_listed_with_the_key_that_makes_it);
    CU_ADD_TEST(suite, little_heat_changes_nothing);
}
