/* test_keyboard.c -- the same keys on the keyboards of different countries. */
#include "tests/viz/app_bench.h"

#include "viz/app/shell/bindings.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_keyboard_suite(void);

/* What is typed counts, not the key: `[` is AltGr and 8 on a German keyboard, `5` is Shift on a
 * French one. */
static void keys_are_read_as_text_on_every_keyboard(void)
{
    static const struct {
        const char *text;
        uint32_t key, modifiers;
        bool is_positional;
        uint32_t want, want_modifiers;
    } rows[] = {
        {"[", '8', MODIFIER_ALT, false, '[', 0},
        {"]", ']', 0, false, ']', 0},
        {"+", '=', MODIFIER_SHIFT, false, '+', 0},
        {"+", '+', 0, false, '+', 0},
        {"D", 'd', MODIFIER_SHIFT, false, 'd', MODIFIER_SHIFT},
        {"?", '/', MODIFIER_SHIFT, false, KEY_F1, 0},
        {"5", '(', MODIFIER_SHIFT, false, '5', 0},
        {",", '.', 0, true, '.', 0},
        {"1", '1', 0, true, '1', 0},
        {"k", 'k', 0, false, 'k', 0},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench typed, pressed;
        Text a = {0}, b = {0};
        Input text = {.kind = INPUT_TEXT, .key = rows[i].key, .modifiers = rows[i].modifiers};
        text.is_positional = rows[i].is_positional;
        strcpy(text.text, rows[i].text);
        bench_open(&typed, bench_lesson);
        bench_open(&pressed, bench_lesson);
        go(&typed, 5 * SIM_SEC);
        go(&pressed, 5 * SIM_SEC);
        typed.app.ui.selected = pressed.app.ui.selected = 1;

        app_input(&typed.app, &text);
        frame(&typed);
        press_with(&pressed, rows[i].want, rows[i].want_modifiers);

        draw_dump(&typed.app.list, &a);
        draw_dump(&pressed.app.list, &b);
        CU_ASSERT_STRING_EQUAL(text_chars(&a), text_chars(&b));
        CU_ASSERT_STRING_EQUAL(said(&typed), said(&pressed));
        text_deinit(&a);
        text_deinit(&b);
        bench_close(&typed);
        bench_close(&pressed);
    }
}

static void altgr_8_goes_to_the_last_interesting_event(void)
{
    Bench bench;
    Input text = {.kind = INPUT_TEXT, .key = '8', .modifiers = MODIFIER_ALT, .text = "["};
    bench_open_at(&bench, bench_lesson, 5 * SIM_SEC);
    SimTime before = bench.app.time;

    app_input(&bench.app, &text);

    CU_ASSERT_TRUE(bench.app.time < before);
    bench_close(&bench);
}

void test_keyboard_suite(void)
{
    CU_pSuite suite = CU_add_suite("keyboards", NULL, NULL);
    CU_add_test(suite, "read as text", keys_are_read_as_text_on_every_keyboard);
    CU_add_test(suite, "AltGr", altgr_8_goes_to_the_last_interesting_event);
}
