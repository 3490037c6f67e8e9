/* test_paragraph.c -- how long texts of figures are wrapped and shortened. */
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/input/input.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_paragraph_suite(void);

#define CHINESE "每个键都属于一个哈希槽而每个槽都由一个主节点负责处理所有的读写请求"

static void lines_break_at_spaces_and_between_wide_characters(void)
{
    static const char *const texts[] = {"every key belongs to one slot of one primary", CHINESE};
    Diagram diagram = {};
    TextMetrics metrics = draw_metrics_plain();
    diagram_begin(&diagram, &metrics, &(ShardPalette){.theme = theme_get(THEME_DARK)});
    for (size_t i = 0; i < ARRAY_LENGTH(texts); i++) {
        TextStyle style = {.size = 20};
        style.width = diagram_text_width(&diagram, style, texts[i]) * 0.7F;
        Paragraph paragraph = paragraph_wrap(&diagram, style, texts[i]);
        CU_ASSERT_EQUAL(paragraph.count, 2);
        CU_ASSERT_FALSE(paragraph.is_clipped);
        CU_ASSERT_EQUAL(strlen(paragraph.lines[0]) + strlen(paragraph.lines[1]) + (i == 0),
                        strlen(texts[i]));
    }
    diagram_deinit(&diagram);
}

static void a_shortened_label_ends_in_an_ellipsis(void)
{
    CU_ASSERT_STRING_EQUAL(figure_text(trace_text(CHINESE)).chars,
                           "每个键都属于一个哈希槽而每个槽都由一个主节点…");
    CU_ASSERT_STRING_EQUAL(figure_text(trace_text("哈希槽")).chars, "哈希槽");
}

void test_paragraph_suite(void)
{
    CU_pSuite suite = CU_add_suite("paragraph", nullptr, nullptr);
    CU_ADD_TEST(suite, lines_break_at_spaces_and_between_wide_characters);
    CU_ADD_TEST(suite, a_shortened_label_ends_in_an_ellipsis);
}
