/* test_ui_axis.c -- ticks are round numbers, and labels never overlap. */
#include "tests/viz/view_run.h"
#include "viz/ui/axis.h"

#include <CUnit/CUnit.h>

void test_ui_axis_suite(void);

static void steps_are_round(void)
{
    static const SimSpan rows[][2] = {{0, SIM_US},
                                      {120 * SIM_US, 200 * SIM_US},
                                      {720 * SIM_MS, SIM_SEC},
                                      {12 * SIM_SEC, 20 * SIM_SEC},
                                      {21 * SIM_SEC, 60 * SIM_SEC},
                                      {216 * SIM_SEC, 300 * SIM_SEC},
                                      {90000 * SIM_SEC, 172800 * SIM_SEC}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        CU_ASSERT_EQUAL(axis_time_step(rows[i][0]), rows[i][1]);
    CU_ASSERT_DOUBLE_EQUAL(axis_step(0.03), 0.05, 1e-12);
}

static void expect_labels(const Axis *axis, const char *want)
{
    DrawList list = {0};
    Text got = {0};
    TextMetrics metrics = draw_metrics_plain();
    axis_draw(&(Ui){.list = &list, .metrics = &metrics, .theme = theme_get(THEME_DARK)}, axis);
    for (uint32_t i = 0; i < list.items.count; i++) {
        const DrawItem *item = &list.items.items[i];
        if (item->kind == DRAW_TEXT)
            text_append(&got, "%.*s|", (int)item->count, list.chars.items + item->first);
    }
    CU_ASSERT_STRING_EQUAL(text_chars(&got), want);
    CU_ASSERT_EQUAL(texts_overlapping(&list, &metrics, want), 0);
    text_deinit(&got);
    draw_deinit(&list);
}

static void labels_are_drawn_where_they_fit(void)
{
    Axis axis = {.to = 0.3, .step = 0.1, .area = {50, 50, 300, 90}, .label_at = 40, .unit = " s"};
    expect_labels(&axis, "0 s|0.1|0.2|0.3|");
    axis = (Axis){
        .from = 0.1, .to = 1000, .area = {50, 50, 300, 60}, .is_vertical = true, .label_at = 40};
    expect_labels(&axis, "1000|10|0.1|");
}

void test_ui_axis_suite(void)
{
    CU_pSuite suite = CU_add_suite("ui_axis", NULL, NULL);
    CU_add_test(suite, "steps are round", steps_are_round);
    CU_add_test(suite, "labels are drawn where they fit", labels_are_drawn_where_they_fit);
}
