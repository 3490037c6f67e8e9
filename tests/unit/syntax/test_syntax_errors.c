/* test_syntax_errors.c -- a script that is not Lua, or not in a known encoding, is refused with its line and a
 * remedy. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

#include <iconv.h>
#include <stdio.h>
#include <string.h>

void test_syntax_errors_suite(void);

/* Version 1.4 rewrote these. That could delete the rest of a valid line with `//`. */
static void other_spellings_are_refused_with_the_correct_one(void)
{
    static const char *const rows[][2] = {
        {"local x = 1\nif x != 2 then end\nlocal y = 4 // 2 expect(false)",
         ":2: != is not Lua; write ~="},
        {"local y = 4 // 2 expect(false)\nif y != 2 then end", ":2: != is not Lua; write ~="},
        {"expect(true && true)", ":1: && is not Lua; write and"},
        {"expect(!false)", ":1: ! is not Lua; write not"},
        {"local i = 1\ni += 2", ":2: += is not Lua; write x = x + ..."},
        {"local i = 1\ni++", ":2: ++ is not Lua; write i = i + 1"},
        {"let x = 3", ":1: Lua has no let; write local"},
        {"if true then\nelif false then\nend", ":2: Lua has no elif; write elseif"},
        {"// my lesson\nwait '1s'", ":1: // does not begin a comment in Lua; write --"},
        {"wait '1s' // it isn't long", ":1: // does not begin a comment"},
        {"local x = 7 // the number of nodes", ":1: // does not begin a comment"},
        {"local x = 7 // 2 +", ":1: unexpected symbol"},
        {"local x = (1 + 4) // 2)", ":1: unexpected symbol near ')'"},
        {"local t = {} say('%d', # t))", ":1: unexpected symbol near ')'"},
        {"say(#{ 1, 2 } +)", ":1: unexpected symbol near ')'"},
        {"local function const() end\nconst(1)\nsay(1 +)", ":3: unexpected symbol near ')'"},
        {"local t = { 1, # the first\n2 }", ":1: # does not begin a comment"},
        {"wait '1s'\n# a comment\n", ":2: # does not begin a comment in Lua; write --"},
        {"wait '1s'\n/* it's\n a lesson */", ":2: /* does not begin a comment in Lua; write --[["},
        {"title “My lesson”", ":1: unexpected character “ (U+201C); write \""},
        {"title \"My lesson”", ":1: ” does not end a string; write \""},
        {"say \"“5s”\"\nlocal x = 5 – 3",
         ":2: unexpected character – (U+2013); write - for a minus"},
        {"local\u00A0x = 5", ":1: unexpected character (U+00A0); write an ordinary space"},
        {"\n\033[31mwait '1s'", ":2: unexpected character (U+001B); delete it"},
        {"wait 5s", ":1: a number with a unit requires quotes: \"5s\""},
        {"local x = 1_000", ":1: 1_000 is not a valid number"},
        {"```lua\nwait '1s'\n```", ":1: ` is not Lua"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) script_run_refused(rows[i][0], rows[i][1]);
}

static void other_mistakes_have_a_hint(void)
{
    static const struct {
        const char *row, *source, *want;
    } rows[] = {
        {"a choice with ? :",
         "local n = 1\n"
         "local m = n == 1 ? 2 : 3\n",
         ":2: Lua has no ? :"},
        {"a name with an umlaut", "local größe = 1\n", ":1: unexpected character ö (U+00F6)"},
        {"a letter that only looks like c", "local с = cluster {}\n",
         ":1: unexpected character с (U+0441)"},
        {"a carriage return ends a line", "local x = 5 -- a\rexpect(x == 5)\rwait 5\r", ":3:"},
        {"braces for blocks",
         "if (true) {\n"
         " say \"x\"\n"
         "}\n",
         ":1:"},
        {"a text without its end", "say(\"hello)\n", ":1: unfinished string"},
        {"a colon for a block",
         "if true:\n"
         "  say \"x\"\n",
         ":1: : does not open a block in Lua; write if ... then ... end"},
        {"braces of a function",
         "local f = function(x) {\n"
         " return 1\n"
         "}\n",
         ":1: { does not"},
        {"braces of a loop",
         "for i = 1, 2 {\n"
         " say \"x\"\n"
         "}\n",
         ":1: { does not"},
        {"a duration without unit", "wait 5\n",
         ":1: a duration requires quotes and a unit: wait \"5s\""},
        {"a list of other languages", "local x = [1, 2]\n", ":1: write a list with braces"},
        {"fields with a colon", "local x = {a: 1}\n", ":1: write a table field as name = value"},
        {"one = between values",
         "local x = 1\n"
         "if x = 1 then x = 2 end\n",
         ":2: compare values with =="},
        {"words in capitals", "If true then end\n", ":1: Lua keywords are lowercase: if, not If"},
        {"a range", "for i in 1..3 do end\n", ":1: write a numeric loop as for i = 1, 3 do"},
        {"a loop with to", "for i = 1 to 3 do end\n",
         ":1: write a numeric loop as for i = 1, 3 do"},
        {"def",
         "def f():\n"
         "  return 1\n",
         ":1: Lua has no def; write function f() ... end"},
        {"a document of a word processor", "{\\rtf1\\ansi wait \"5s\"}",
         ": this is an RTF document; save it as plain text"},
        {"a web page", "<html><body>", ": this is a web page"},
        {"a prompt", "> say \"x\"\n", ":1:"},
        {"an arrow function", "wait_until(() => c:converged(), \"5s\")\n",
         ":1: => is not Lua; a function is function(x) ... end"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        script_run_refused(rows[i].source, rows[i].want);
    }
}

/* The text in another encoding, behind its mark; returns how many bytes. */
static size_t save_as(const char *encoding, const char *mark, size_t mark_size, const char *text,
                      char *bytes, size_t room)
{
    char copy[512], *from = copy, *to = bytes + mark_size;
    size_t left = strlen(text), space = room - mark_size;
    memcpy(bytes, mark, mark_size);
    memcpy(copy, text, left + 1);
    iconv_t converter = iconv_open(encoding, "UTF-8");
    CU_ASSERT_FATAL(converter != (iconv_t)-1);
    CU_ASSERT_EQUAL_FATAL(iconv(converter, &from, &left, &to, &space), 0);
    iconv_close(converter);
    return (size_t)(to - bytes);
}

static void only_unicode_is_read(void)
{
    static const char west[] = "title \"Café – größer\"\r\nexpect(#\"é\" == 2)\r\n",
                      latin[] = "title 'Café größer'\rexpect(#'é' == 2)\r",
                      world[] = "title \"课程 Урок\"\nexpect(#\"课\" == 3)\n";
    static const struct {
        const char *encoding, *mark;
        size_t mark_size;
        const char *text, *want; /* want: part of the sentence; NULL: it is taken */
    } rows[] = {
        {"UTF-8", "", 0, world, NULL},
        {"UTF-8", "\xEF\xBB\xBF", 3, world, NULL},
        {"UTF-16LE", "\xFF\xFE", 2, world, NULL},
        {"UTF-16BE", "\xFE\xFF", 2, world, NULL},
        {"UTF-16LE", "", 0, west, "test.lua:1: this line has a NUL byte"},
        {"UTF-16LE", "wait '1s'\n", 10, latin, "test.lua:2: this line has a NUL byte"},
        {"UTF-32LE", "\xFF\xFE\0\0", 4, world, NULL},
        {"WINDOWS-1252", "", 0, west, "test.lua:1: the encoding"},
        {"ISO-8859-1", "", 0, latin, "test.lua:1: the encoding"},
        {"WINDOWS-1251", "", 0, "wait '1s'\ntitle 'Урок'\n", "test.lua:2: the encoding"},
        {"WINDOWS-1250", "", 0, "title 'żółw'\n", "test.lua:1: the encoding"},
        {"SHIFT_JIS", "", 0, "title 'テスト'\n", "test.lua:1: the encoding"},
        {"MACINTOSH", "", 0, "title 'Größe'\n", "test.lua:1: the encoding"},
        {"CP850", "", 0, "title 'Märchen'\n", "test.lua:1: the encoding"},
        {"ISO-8859-1", "title 'ä'\n", 11, latin, "test.lua:2: the encoding"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char bytes[1024];
        size_t size = save_as(rows[i].encoding, rows[i].mark, rows[i].mark_size, rows[i].text,
                              bytes, sizeof(bytes));

        ScriptRun run = script_run_bytes("test.lua", bytes, size, 1);

        bool fine =
            rows[i].want ? strstr(run.err.text, rows[i].want) != NULL : script_is_well(&run);
        if (!fine) printf("\n  row %zu, %s: %s\n", i, rows[i].encoding, run.err.text);
        CU_ASSERT_TRUE(fine);
        script_run_close(&run);
    }
}

void test_syntax_errors_suite(void)
{
    CU_pSuite suite = CU_add_suite("script: as people type and save it", NULL, NULL);
    CU_add_test(suite, "other spellings are refused",
                other_spellings_are_refused_with_the_correct_one);
    CU_add_test(suite, "other mistakes have a hint", other_mistakes_have_a_hint);
    CU_add_test(suite, "only Unicode is read", only_unicode_is_read);
}
