/* test_scripts_drawn.c -- pictures of texts in the scripts of the world, with the fonts of this
 * machine: letters join, words of both directions stand in order, and without any other font
 * than our own nothing fails.
 *
 * The program that paints is slotscope-view, beside this one. Two pictures are compared byte for
 * byte: U+202D makes letters stand in the order in which they are written, so that a text whose
 * order is known can be written in another way. Where the program or a font is missing, the test
 * reports a skip. */
#include "tests/support/skip.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_scripts_drawn_suite(void);

#define AS_WRITTEN "\xE2\x80\xAD" /* U+202D */
#define NOT_JOINED "\xE2\x80\x8C" /* U+200C */

typedef struct Studio {
    char folder[64], program[256];
} Studio;

/* Links the files of Inter and JetBrains Mono into the folder `own`, for FONTS_OWN. */
static void link_own_fonts(const Studio *studio)
{
    char command[300];
    snprintf(command, sizeof(command),
             "cd '%s' && mkdir own && for family in Inter 'JetBrains Mono'; do "
             "for weight in regular medium semibold bold; do "
             "ln -sf \"$(fc-match -f '%%{file}' \"$family:$weight\")\" own; done; done",
             studio->folder);
    CU_ASSERT_EQUAL(system(command), 0);
}

static bool studio_open(Studio *studio)
{
    ssize_t size = readlink("/proc/self/exe", studio->program, sizeof(studio->program) - 32);
    if (size <= 0) {
        test_skip("pictures of text", "/proc is missing");
        return false;
    }
    studio->program[size] = '\0';
    char *name = strrchr(studio->program, '/');
    snprintf(name, 32, "/slotscope-view");
    if (access(studio->program, X_OK) != 0) {
        test_skip("pictures of text", "slotscope-view is missing");
        return false;
    }
    snprintf(studio->folder, sizeof(studio->folder), "/tmp/slotscope-test-XXXXXX");
    CU_ASSERT_PTR_NOT_NULL_FATAL(mkdtemp(studio->folder));
    link_own_fonts(studio);
    return true;
}

static void studio_close(const Studio *studio)
{
    char command[96];
    snprintf(command, sizeof(command), "rm -r '%s'", studio->folder);
    CU_ASSERT_EQUAL(system(command), 0);
}

static void write_file(const Studio *studio, const char *name, const char *before,
                       const char *words, const char *after)
{
    char path[96];
    snprintf(path, sizeof(path), "%s/%s", studio->folder, name);
    FILE *file = fopen(path, "w");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    fprintf(file, "%s%s%s", before, words, after);
    fclose(file);
}

typedef enum Fonts { FONTS_OF_MACHINE, FONTS_OWN } Fonts;

/* Paints a moment of a scenario into the folder. */
static void paint(const Studio *studio, const char *name, const char *scenario, const char *moment,
                  Fonts fonts)
{
    char command[600], variable[96] = "";
    write_file(studio, "own.conf", "<fontconfig><dir prefix='relative'>own</dir><cachedir>",
               studio->folder, "</cachedir></fontconfig>");
    if (fonts == FONTS_OWN)
        snprintf(variable, sizeof(variable), "FONTCONFIG_FILE='%s/own.conf'", studio->folder);
    snprintf(command, sizeof(command),
             "%s '%s' --render '%s' --at %s --size 1280x720 -o '%s/%s' >'%s/said' 2>&1", variable,
             studio->program, scenario, moment, studio->folder, name, studio->folder);
    CU_ASSERT_EQUAL(system(command), 0);
}

/* Paints a scenario with that title. */
static void paint_title(const Studio *studio, const char *name, const char *title, Fonts fonts)
{
    char path[96];
    write_file(studio, "title.lua", "title \"", title,
               "\"\ncluster { primaries = 1 }\nwait \"1s\"\n");
    snprintf(path, sizeof(path), "%s/title.lua", studio->folder);
    paint(studio, name, path, "1ms", fonts);
}

static bool is_same(const Studio *studio, const char *one, const char *other)
{
    char command[200];
    snprintf(command, sizeof(command), "cmp -s '%s/%s' '%s/%s'", studio->folder, one,
             studio->folder, other);
    return system(command) == 0;
}

static bool look_same(const Studio *studio, const char *one, const char *other)
{
    paint_title(studio, "one.png", one, FONTS_OF_MACHINE);
    paint_title(studio, "other.png", other, FONTS_OF_MACHINE);
    return is_same(studio, "one.png", "other.png");
}

/* Without a font for it each letter is a box with its number; with one it looks otherwise. */
static bool has_font(const Studio *studio, const char *letters)
{
    paint_title(studio, "font.png", letters, FONTS_OF_MACHINE);
    paint_title(studio, "own.png", letters, FONTS_OWN);
    bool has = !is_same(studio, "font.png", "own.png");
    if (!has) test_skip(letters, "no font has these letters");
    return has;
}

static void letters_stand_as_they_are_read(void)
{
    static const struct {
        const char *letters, *title, *same; /* `same`: written in the order of the picture */
    } rows[] = {
        {"א", "אבג", AS_WRITTEN "גבא"},
        {"א", "atאבגnow", AS_WRITTEN "atגבאnow"}, /* a space is as wide as in the font beside it */
        {"א", "אב12גד", AS_WRITTEN "דג12בא"},
        {"א", "אב (גד)", AS_WRITTEN "(דג) בא"},
        {"节", "节点", AS_WRITTEN "节点"},
    };
    Studio studio;
    if (!studio_open(&studio)) return;
    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        if (!has_font(&studio, rows[i].letters)) continue;
        bool same = look_same(&studio, rows[i].title, rows[i].same);
        if (!same) printf("\n  %s", rows[i].title);
        CU_ASSERT_TRUE(same);
    }
    studio_close(&studio);
}

static void letters_join(void)
{
    static const struct {
        const char *letters, *joined, *apart;
    } rows[] = {
        {"ب", "ببب", "ب" NOT_JOINED "ب" NOT_JOINED "ب"},
        {"क", "क्ष", "क्" NOT_JOINED "ष"},
        {"👩", "👨‍👩‍👧", "👨👩👧"},
        {"🇫", "🇫🇷", "🇫" NOT_JOINED "🇷"},
    };
    Studio studio;
    if (!studio_open(&studio)) return;
    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
        if (!has_font(&studio, rows[i].letters)) continue;
        bool same = look_same(&studio, rows[i].joined, rows[i].apart);
        if (same) printf("\n  %s", rows[i].joined);
        CU_ASSERT_FALSE(same);
    }
    studio_close(&studio);
}

/* Our own fonts draw these, whatever fonts the machine has. */
static void own_letters_need_no_other_font(void)
{
    static const char *const titles[] = {"Failover", "Отказ → ✓", "Ελληνικά", "Česky, Türkçe"};
    Studio studio;
    if (!studio_open(&studio)) return;
    for (size_t i = 0; i < sizeof(titles) / sizeof(*titles); i++) {
        paint_title(&studio, "font.png", titles[i], FONTS_OF_MACHINE);
        paint_title(&studio, "own.png", titles[i], FONTS_OWN);
        CU_ASSERT_TRUE(is_same(&studio, "font.png", "own.png"));
    }
    studio_close(&studio);
}

/* Names, story, question: the whole frame, with and without other fonts. */
static void a_story_has_letters_everywhere(void)
{
    static const char story[] = "tests/scenarios/scripts/good/story_of_the_world.lua";
    static const char *const moments[] = {"3.5", "4.5", "end"};
    Studio studio;
    if (!studio_open(&studio)) return;
    bool has_chinese = has_font(&studio, "节");
    for (size_t i = 0; i < sizeof(moments) / sizeof(*moments); i++) {
        paint(&studio, "font.png", story, moments[i], FONTS_OF_MACHINE);
        paint(&studio, "own.png", story, moments[i], FONTS_OWN);
        CU_ASSERT_EQUAL(is_same(&studio, "font.png", "own.png"), !has_chinese);
    }
    studio_close(&studio);
}

void test_scripts_drawn_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: pictures of all scripts", NULL, NULL);
    CU_ADD_TEST(suite, letters_stand_as_they_are_read);
    CU_ADD_TEST(suite, letters_join);
    CU_ADD_TEST(suite, a_story_has_letters_everywhere);
    CU_ADD_TEST(suite, own_letters_need_no_other_font);
}
