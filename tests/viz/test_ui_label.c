/* test_ui_label.c -- roles of type, cutting with an ellipsis, digits that do not jitter. */
#include "tests/viz/draw_expect.h"
#include "viz/ui/label.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_ui_label_suite(void);

/* View tokens §3: the smallest on screen is 11 px, on the projector at scale 1.5 16 device px. */
static void type_is_never_too_small(void)
{
    for (int role = 0; role < TYPE_ROLE_COUNT; role++) {
        TypeStyle lone = type_style((TypeRole)role, false);
        TypeStyle projector = type_style((TypeRole)role, true);
        CU_ASSERT_TRUE(lone.size >= 11);
        CU_ASSERT_TRUE(lone.line > lone.size);
        CU_ASSERT_TRUE(projector.size * 1.5f > 15.9f);
        CU_ASSERT_TRUE(projector.line > projector.size);
        CU_ASSERT_EQUAL(projector.face, lone.face);
    }
}

static void type_bold_is_heavier_or_the_same(void)
{
    CU_ASSERT_EQUAL(type_bold(FONT_SANS), FONT_SANS_SEMIBOLD);
    CU_ASSERT_EQUAL(type_bold(FONT_SANS_BOLD), FONT_SANS_BOLD);
    CU_ASSERT_EQUAL(type_bold(FONT_MONO), FONT_MONO_SEMIBOLD);
}

/* Mono at 10 px is 6 px a character in the plain metrics, the ellipsis too. */
static void label_fit_cuts_where_it_must(void)
{
    static const struct {
        const char *chars;
        float width;
        const char *want;
        bool fits;
    } rows[] = {
        {"primary", 42, "primary", true}, {"primary", 41.9f, "prima…", false},
        {"primary", 12, "p…", false},     {"primary", 6, "…", false},
        {"primary", 5, "", false},        {"n1 and n2", 36, "n1…", false},
        {"n1 and n2", 24, "n1…", false},  {"first, second", 42, "first…", false},
        {"αβγδε", 24, "αβγ…", false},     {"", 0, "", true},
    };
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char got[64];
        bool fits =
            label_fit(&metrics, FONT_MONO, 10, rows[i].chars, rows[i].width, got, sizeof(got));
        bool is_right = strcmp(got, rows[i].want) == 0 && fits == rows[i].fits;
        if (!is_right)
            printf("\n  \"%s\" in %g px: \"%s\"", rows[i].chars, (double)rows[i].width, got);
        CU_ASSERT_TRUE(is_right);
    }
}

static void label_fit_respects_a_small_buffer(void)
{
    TextMetrics metrics = draw_metrics_plain();
    char got[8]; /* four bytes of text, three of ellipsis, the NUL */

    bool fits = label_fit(&metrics, FONT_MONO, 10, "primary node", 1000, got, sizeof(got));

    CU_ASSERT_FALSE(fits);
    CU_ASSERT_STRING_EQUAL(got, "prim…");
}

void test_ui_label_suite(void)
{
    CU_pSuite suite = CU_add_suite("ui: labels", NULL, NULL);
    CU_ADD_TEST(suite, type_is_never_too_small);
    CU_ADD_TEST(suite, type_bold_is_heavier_or_the_same);
    CU_ADD_TEST(suite, label_fit_cuts_where_it_must);
    CU_ADD_TEST(suite, label_fit_respects_a_small_buffer);
}
