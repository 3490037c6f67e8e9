/* test_letters.c -- texts in the scripts of the world, laid out without any font: where they are cut
 * and wrapped, which way they run. In plain metrics a mono letter of TYPE_TABLE is 7.5 px wide, a
 * Chinese one 12.5. */
#include "tests/viz/draw_expect.h"
#include "viz/draw/letters.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_letters_suite(void);

#define WIDE 12.5f

static bool is_same(const char *row, const char *got, const char *want)
{
    bool same = strcmp(got, want) == 0;
    if (!same) printf("\n  \"%s\":\n    got  %s\n    want %s", row, got, want);
    return same;
}

/* Characters in between '|'; where a line may begin, '/' instead. */
static void characters_keep_their_marks(void)
{
    static const struct {
        const char *chars, *want;
    } rows[] = {
        {"n1 ok", "n|1| /o|k"},
        {"узел", "у|з|е|л"},
        {"e\xCC\x81t", "e\xCC\x81|t"}, /* an accent of its own */
        {"节点n1死了。", "节/点/n|1/死/了|。"},
        {"「主」", "「|主|」"},
        {"ショート", "シ|ョ|ー/ト"},
        {"เมื่อ", "เ|มื่|อ"},
        {"हिंदी", "हिं|दी"},
        {"שָׁלוֹם", "שָׁ|ל|וֹ|ם"},
        {"👨‍👩‍👧👍🏽", "👨‍👩‍👧/👍🏽"},
        {"🇫🇷🇩🇪", "🇫🇷/🇩🇪"},
        {"❤️!", "❤️|!"},
        {"a\xE8\x8A", "a|\xE8|\x8A"}, /* a character that was cut */
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t count = (uint32_t)strlen(rows[i].chars);
        uint8_t marks[64];
        Text got = {0};

        letters_mark(rows[i].chars, count, marks);

        for (uint32_t k = 0; k < count; k++) {
            if (k > 0 && marks[k] != 0) text_append(&got, marks[k] & LETTER_BREAKS ? "/" : "|");
            text_append(&got, "%c", rows[i].chars[k]);
        }
        CU_ASSERT_TRUE(is_same(rows[i].chars, text_chars(&got), rows[i].want));
        text_deinit(&got);
    }
}

static void wide_letters_take_two_columns(void)
{
    static const struct {
        const char *chars;
        uint32_t columns;
        const char *rest;
    } rows[] = {
        {"GET key", 4, "key"}, {"GET key", 7, ""},
        {"ключ", 3, "ч"},      {"主节点1", 4, "点1"},
        {"主节点1", 5, "点1"}, {"主节点1", 7, ""},
        {"主节", 1, "节"},     {"👍🏽👨‍👩‍👧a", 4, "a"},
        {"มื่อ", 1, "อ"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *chars = rows[i].chars;
        uint32_t size = letters_fit(chars, (uint32_t)strlen(chars), rows[i].columns);
        CU_ASSERT_TRUE(is_same(chars, chars + size, rows[i].rest));
    }
}

static void code_points_are_read_or_refused(void)
{
    static const struct {
        const char *chars;
        uint32_t size, code;
    } rows[] = {
        {"a", 1, 'a'},
        {"é", 2, 0xE9},
        {"节", 3, 0x8282},
        {"😀", 4, 0x1F600},
        {"\xC0\x80", 1, 0xFFFD}, /* longer than it must be */
        {"\xE0\x80\x80", 1, 0xFFFD},
        {"\xED\xA0\x80", 1, 0xFFFD}, /* half of a pair of UTF-16 */
        {"\xF4\x90\x80\x80", 1, 0xFFFD},
        {"\xFF", 1, 0xFFFD},
        {"\x80", 1, 0xFFFD},
        {"\xE8\x8A", 1, 0xFFFD},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        uint32_t code;
        uint32_t size = letter_next(rows[i].chars, (uint32_t)strlen(rows[i].chars), &code);
        CU_ASSERT_EQUAL(size, rows[i].size);
        CU_ASSERT_EQUAL(code, rows[i].code);
    }
}

static void letters_without_their_end_are_left_out(void)
{
    static const struct {
        const char *chars;
        uint32_t whole;
    } rows[] = {{"", 0},
                {"ab", 2},
                {"aб", 3},
                {"a\xD0", 1},
                {"节点", 6},
                {"节\xE7\x82", 3},
                {"节\xE7", 3},
                {"\xF0\x9F\x98", 0},
                {"a\x80", 2}, /* no letter at all: it stays */
                {"a\x80\x80\x80\x80", 5}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *chars = rows[i].chars;
        CU_ASSERT_EQUAL(letters_whole(chars, (uint32_t)strlen(chars)), rows[i].whole);
    }
}

static void texts_have_a_direction(void)
{
    static const struct {
        const char *chars;
        bool is_leftward;
    } rows[] = {
        {"", false},
        {"1 + 2", false},
        {"n1 dies", false},
        {"העקדה", true},
        {"عطل n1", true},
        {"*n1* عطل", true},
        {"`CLUSTER NODES` عطل", true},
        {"*عطل*", true},
        {"مفتاح: slot 15237", false}, /* a name in a label of ours */
        {"*עברית* asks for votes", false},
        {"Step 2: الشرح بالعربية", false},
        {"主节点 العقدة ماتت", false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *chars = rows[i].chars;
        bool got = letters_run_leftward(chars, (uint32_t)strlen(chars));
        if (got != rows[i].is_leftward) printf("\n  \"%s\"", chars);
        CU_ASSERT_EQUAL(got, rows[i].is_leftward);
    }
}

/* The texts as they stand, from left to right: lines separated by '|', runs by '.'. */
static void draw_and_read(const RichStyle *style, float width, const char *chars, Text *out)
{
    UiBench bench;
    bench_init(&bench);
    rich_draw(&bench.ui, (Rect){0, 0, width, 0}, style, chars);
    for (uint32_t i = 0; i < bench.list.items.count; i++) {
        const DrawItem *item = &bench.list.items.items[i];
        bool is_new = i > 0 && item->rect.y != item[-1].rect.y;
        if (i > 0) text_append(out, is_new ? "|" : ".");
        const char *run = bench.list.chars.items + item->first;
        text_append(out, "%s", run);
        float end = item->rect.x + text_width(&bench.metrics, item->face, item->size, run);
        CU_ASSERT_TRUE(item->rect.x > -0.1f && end < width + 0.1f);
    }
    bench_deinit(&bench);
}

static const RichStyle mono_style = {.role = TYPE_TABLE, .color = 0x11, .bold_color = 0x22};

static void paragraphs_wrap_as_their_script_does(void)
{
    static const struct {
        float width;
        const char *chars, *want;
    } rows[] = {
        {4 * WIDE + 0.1f, "当主节点停止响应时", "当主节点|停止响应|时"},
        {4 * WIDE + 0.1f, "主节点死了。好", "主节点死|了。好"},
        {4 * WIDE + 0.1f, "主节点死。好", "主节点|死。好"}, /* no line begins with a full stop */
        {4 * WIDE + 0.1f, "主节点「死」", "主节点|「死」"},
        {4 * WIDE + 0.1f, "主节点 死了", "主节点|死了"},
        {2 * WIDE + 0.1f, "👨‍👩‍👧👍🏽🇫🇷",
         "👨‍👩‍👧👍🏽|🇫🇷"},
        {22.6f, "สวัสดี", "สวัส|ดี"}, /* longer than a line: never before a mark */
        {60.1f, "узел умер", "узел|умер"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text got = {0};
        draw_and_read(&mono_style, rows[i].width, rows[i].chars, &got);
        CU_ASSERT_TRUE(is_same(rows[i].chars, text_chars(&got), rows[i].want));
        text_deinit(&got);
    }
}

/* A paragraph of Chinese is one word, longer than any buffer for words. */
static void long_paragraphs_stay_whole(void)
{
    static const char part[] = "集群中的每个主节点负责一部分哈希槽，";
    Text chars = {0}, got = {0}, joined = {0};
    for (int i = 0; i < 40; i++) text_append(&chars, "%s", part);

    draw_and_read(&mono_style, 30 * WIDE + 0.1f, text_chars(&chars), &got);

    for (const char *c = text_chars(&got); *c != '\0'; c++) {
        if (*c != '|') text_append(&joined, "%c", *c);
        else CU_ASSERT_FALSE(strncmp(c + 1, "，", 3) == 0);
    }
    CU_ASSERT_STRING_EQUAL(text_chars(&joined), text_chars(&chars));
    text_deinit(&chars);
    text_deinit(&got);
    text_deinit(&joined);
}

/* What runs to the left stands so, with its names in between; signs alone get a character that turns
 * them round. */
static void paragraphs_run_both_ways(void)
{
    static const struct {
        const char *chars, *want;
    } rows[] = {
        {"אב *n1* גד", " גד.n1.אב "},
        {"אב (*n1*) גד", ") גד.n1.אב ("},
        {"asks *אב* now", "asks .אב. now"},
        {"at n1 אב *גד* now", "at n1 .גד.אב . now"},
        {"אב *n1*(גד) *n2*", "n2.(גד) .n1.אב "},
        {"אב *n1* *->* גד", " גד.\xE2\x80\xAE ->.n1.אב "},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text got = {0};
        draw_and_read(&mono_style, 500, rows[i].chars, &got);
        CU_ASSERT_TRUE(is_same(rows[i].chars, text_chars(&got), rows[i].want));
        text_deinit(&got);
    }
}

/* A paragraph that runs to the left begins at the right edge. */
static void leftward_paragraphs_begin_right(void)
{
    UiBench bench;
    bench_init(&bench);
    rich_draw(&bench.ui, (Rect){10, 0, 100, 0}, &mono_style, "אבגד\nn1");
    CU_ASSERT_EQUAL_FATAL(bench.list.items.count, 2);
    CU_ASSERT_DOUBLE_EQUAL(bench.list.items.items[0].rect.x, 110 - 4 * 7.5, 0.001);
    CU_ASSERT_DOUBLE_EQUAL(bench.list.items.items[1].rect.x, 10, 0.001);
    bench_deinit(&bench);
}

/* Mono at 10 px: 6 px a letter, 10 px a Chinese one, 6 px the ellipsis. */
static void labels_are_cut_between_characters(void)
{
    static const struct {
        const char *chars;
        float width;
        const char *want;
    } rows[] = {
        {"主节点停止", 50, "主节点停止"},
        {"主节点停止", 49, "主节点停…"},
        {"主节点停止", 36, "主节点…"},
        {"n1 主节点停止", 50, "n1 主节…"}, /* not only behind the space */
        {"👍🏽👨‍👩‍👧👍🏽", 26, "👍🏽👨‍👩‍👧…"},
        {"👨‍👩‍👧👍🏽", 15, "…"},
        {"สวัสดีครับ", 24, "สวัส…"},
        {"שָׁלוֹם", 18, "שָׁל…"},
        {"שָׁלוֹם", 24, "שָׁלוֹם"},
    };
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char got[128];
        label_fit(&metrics, FONT_MONO, 10, rows[i].chars, rows[i].width, got, sizeof(got));
        CU_ASSERT_TRUE(is_same(rows[i].chars, got, rows[i].want));
    }
}

void test_letters_suite(void)
{
    CU_pSuite suite = CU_add_suite("draw: letters of all scripts", NULL, NULL);
    CU_ADD_TEST(suite, characters_keep_their_marks);
    CU_ADD_TEST(suite, wide_letters_take_two_columns);
    CU_ADD_TEST(suite, code_points_are_read_or_refused);
    CU_ADD_TEST(suite, letters_without_their_end_are_left_out);
    CU_ADD_TEST(suite, texts_have_a_direction);
    CU_ADD_TEST(suite, paragraphs_wrap_as_their_script_does);
    CU_ADD_TEST(suite, long_paragraphs_stay_whole);
    CU_ADD_TEST(suite, paragraphs_run_both_ways);
    CU_ADD_TEST(suite, leftward_paragraphs_begin_right);
    CU_ADD_TEST(suite, labels_are_cut_between_characters);
}
