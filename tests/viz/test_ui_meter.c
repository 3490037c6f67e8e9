/* test_ui_meter.c -- tables: geometry that carries meaning. */
#include "tests/viz/draw_expect.h"
#include "viz/ui/table.h"

#include <CUnit/CUnit.h>

void test_ui_meter_suite(void);

static const TableColumn columns[] = {{.title = "id", .width = 60},
                                      {.title = "flags", .width = 0, .is_strong = true},
                                      {.title = "epoch", .width = 50, .align = ALIGN_RIGHT}};
static const TableCell cells[] = {{"5d9e11a7", TABLE_PLAIN}, {"master,fail", TABLE_DANGER},
                                  {"1", TABLE_PLAIN},        {"a08c42f3", TABLE_FAINT},
                                  {NULL, TABLE_PLAIN},       {"2", TABLE_PLAIN}};

static Table small_table(void)
{
    return (Table){.columns = columns,
                   .column_count = 3,
                   .cells = cells,
                   .row_count = 2,
                   .chosen_row = -1,
                   .action = 9};
}

static void table_aligns_colours_and_cuts_its_cells(void)
{
    UiBench bench;
    bench_init(&bench);
    Table table = small_table();

    table_draw(&bench.ui, (Rect){0, 0, 200, 100}, &table);

    /* 60 - 10 px hold six characters of 7.5; the column without a width gets 90. */
    CU_ASSERT_EQUAL(draw_occurs(&bench.list, "text 0 32.8 left mono 12.5 AAB3BFFF \"5d9e1…\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.list, "text 60 32.8 left mono 12.5 FF8A45FF \"master,fa…\""),
                    1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.list, "text 200 32.8 right mono 12.5 AAB3BFFF \"1\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.list, "7D8794FF \"a08c4…\""), 1);
    CU_ASSERT_EQUAL(draw_lines(&bench.list, "text"), 3 + 5);
    bench_deinit(&bench);
}

static void table_shows_only_rows_that_fit(void)
{
    static const struct {
        float height;
        uint32_t first_row, want; /* hits are rows */
        int64_t first_hit;
    } rows[] = {{100, 0, 2, 0}, {40, 0, 1, 0}, {19, 0, 0, -1}, {100, 1, 1, 1}, {100, 5, 0, -1}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        UiBench bench;
        bench_init(&bench);
        Table table = small_table();
        table.first_row = rows[i].first_row;
        table_draw(&bench.ui, (Rect){0, 0, 200, rows[i].height}, &table);
        CU_ASSERT_EQUAL(bench.hits.items.count, rows[i].want);
        if (rows[i].want > 0)
            CU_ASSERT_EQUAL(bench.hits.items.items[0].argument, rows[i].first_hit);
        bench_deinit(&bench);
    }
}

static void table_puts_a_bar_under_the_chosen_row(void)
{
    UiBench bench;
    bench_init(&bench);
    Table table = small_table();
    table.chosen_row = 1;

    table_draw(&bench.ui, (Rect){0, 0, 200, 100}, &table);

    CU_ASSERT_EQUAL(draw_lines(&bench.list, "rect -10 37.5 220 18.5 radius 3 fill 1E242CFF"), 1);
    CU_ASSERT_EQUAL(draw_lines(&bench.list, "rect"), 1);
    bench_deinit(&bench);
}

void test_ui_meter_suite(void)
{
    CU_pSuite suite = CU_add_suite("ui: meters and tables", NULL, NULL);
    CU_ADD_TEST(suite, table_aligns_colours_and_cuts_its_cells);
    CU_ADD_TEST(suite, table_shows_only_rows_that_fit);
    CU_ADD_TEST(suite, table_puts_a_bar_under_the_chosen_row);
}
