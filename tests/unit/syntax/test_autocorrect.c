/* test_autocorrect.c -- scripts as people type, paste and save them: each does what its author meant, or
 * one sentence names the line and the remedy. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

#include <iconv.h>
#include <stdio.h>
#include <string.h>

void test_autocorrect_suite(void);

static void what_is_plain_is_taken(void)
{
    static const struct {
        const char *row, *source;
    } rows[] = {{"curly quotes", "title “My lesson”\n"
                                 "expect(“a” == \"a\" and ‘b’ == 'b', “it’s \"fine\"”)\n"},
                {"quotes of German", "local x = „5s“\n"
                                     "expect(x == \"5s\")"},
                {"quotes of French", "local x = « 5s »\n"
                                     "expect(x == \"5s\")"},
                {"a curly quote closes a plain one", "local x = \"5s”\n"
                                                     "expect(x == \"5s\")"},
                {"and only that one", "local x, y = \"5s”, \"a\"\n"
                                      "expect(x == \"5s\" and y == \"a\")"},
                {"quotes inside a text stay", "local x = \"“5s”\" .. 'don’t'\n"
                                              "expect(#x == 15, \"%d\", #x)"},
                {"also when the rest is mended",
                 "local x = \"“5s”\"\n"
                 "if #x != 8 then fail() end expect(x == \"“5s”\")"},
                {"an en dash is a minus", "local x = 5 – 3\n"
                                          "expect(x == 2)"},
                {"before a value, too", "local x = –3\n"
                                        "expect(x == 0-3 and math.abs(−4) == 4)"},
                {"a dash begins a comment", "local x = 5\n"
                                            "– the first of many things\n"
                                            "expect(x == 5) – it is so\n"
                                            "—— more\n"
                                            "–– more still\n"
                                            "— em too is fine\n"
                                            "expect(true) -– and this"},
                {"a long comment", "—[[ a\n"
                                   " b ]]\n"
                                   "expect(true)"},
                {"blanks of every width", "local\u00A0x\u2003=\u202F5\u200B\n"
                                          "expect(x ==\u3000 5)"},
                {"operators of C", "local a, b = 1, true\n"
                                   "expect(a != 2 && !(a == 3) || false, \"x\")\n"
                                   "expect(a <> 2 and a === 1 and a !== 2)"},
                {"assignments with an operator",
                 "local a, t = 1, {n = 5, 7}\n"
                 "a += 1\n"
                 "a *= 2 + 1\n"
                 "t.n -= 2 - 1; t[1] /= 7\n"
                 "if a == 6 then a += (a == 6) and 4 or 2 end\n"
                 "expect(a == 10 and t.n == 4 and t[1] == 1, \"%s %s %s\", a, t.n, t[1])\n"
                 "local s = \"a\"; s ..= \"b\" expect(s == \"ab\")"},
                {"steps", "local i = 1\n"
                          "i++\n"
                          "++i\n"
                          "i++;\n"
                          "i--\n"
                          "for k = 1, 2 do i++ end\n"
                          "expect(i == 5, \"%d\", i)\n"
                          "i-- ;\n"
                          "i--\n"
                          "expect(i == 3, \"%d\", i)"},
                {"comments with slashes", "// my lesson\n"
                                          "local x = 7 // 2\n"
                                          "expect(x == 3) // it isn't 3.5\n"
                                          "if x then // yes\n"
                                          "  x = 4 // 2\n"
                                          "end\n"
                                          "expect(x == 2) // \"quoted\n"},
                {"else if with one end", "local x = 3\n"
                                         "if x == 1 then\n"
                                         " x = 0\n"
                                         "else if x == 3 then\n"
                                         " x = 9\n"
                                         "end\n"
                                         "expect(x == 9)"},
                {"and with two, as Lua has it", "local x = 3\n"
                                                "if x == 1 then\n"
                                                " x = 0\n"
                                                "else if x == 3 then\n"
                                                " x = 9\n"
                                                "end end\n"
                                                "expect(x == 9)"},
                {"elif", "local x = 3\n"
                         "if x == 1 then x = 0\n"
                         "elif x == 3 then x = 9\n"
                         "end\n"
                         "expect(x == 9)"},
                {"let, const, var", "let x = 3\n"
                                    "const y = 4\n"
                                    "var z := 5\n"
                                    "expect(x + y + z == 12)"},
                {"a duration without quotes", "wait 5s\n"
                                              "expect(now() == duration \"5s\")"},
                {"backticks", "say(`hello \"you\"`)\n"
                              "expect(true)"},
                {"wide letters", "local x＝（１＋２）；expect（x == 3）"},
                {"signs of mathematics", "local x = 3 × 4 ÷ 2\n"
                                         "expect(x ≥ 6 and x ≤ 6 and x ≠ 7)"},
                {"a power", "expect(2 ** 3 == 8)\n"
                            "if 1 != 1 then end"},
                {"a line separator", "local x = 1\u2028expect(x == 1)\u2028"},
                {"the marks around a copied script", "```lua\n"
                                                     "expect(true)\n"
                                                     "```\n"},
                {"signs of a web page", "expect(1 &lt; 2 &amp;&amp;&nbsp;3 &gt; 2)\n"},
                {"a share without quotes", "local t = {loss = 5%, 10 % 3}\n"
                                           "expect(t.loss == \"5%\" and t[1] == 1)\n"},
                {"digits in groups", "expect(1_000 + 1 == 1001)\n"},
                {"colours of a terminal", "\033[31mexpect\033[0m(true)\n"},
                {"comments in a table", "local t = {\n"
                                        "  # first\n"
                                        "  1, # one\n"
                                        "  2, – two\n"
                                        "}\n"
                                        "expect(#t == 2 and 1 != 2)\n"},
                {"a table before do", "for _, x in ipairs {\n"
                                      " 1, 2 } do\n"
                                      " expect(x != 0) end"},
                {"comments with a hash", "# my lesson\n"
                                         "# it's mine\n"
                                         "local t = {1, 2} # two\n"
                                         "local n = #t # how many\n"
                                         "expect(n == 2)\n"
                                         "if n != 2 then end"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = script_run_text(rows[i].source, 1);

        if (!script_is_well(&run)) printf("\n  %s: %s\n", rows[i].row, run.err.text);
        CU_ASSERT_TRUE(script_is_well(&run));
        script_run_close(&run);
    }
}

static void what_is_unclear_is_told(void)
{
    static const struct {
        const char *row, *source, *want;
    } rows[] = {
        {"a dash that can be both",
         "local x = 5\n"
         "local y = x — x\n",
         ":2: the dash"},
        {"a step inside an expression",
         "local i = 1\n"
         "local j = i++ + 2",
         ":2: ++ is not Lua"},
        {"comments of C keep the lines",
         "/* a lesson\n"
         "   it's \"mine */\n"
         "expect(true)\n"
         "local y = 1 /* here */ + 2\n"
         "expect(y == 3)\n"
         "local c = clustr {}",
         ":6:"},
        {"a decimal comma", "wait 1,5s\n", ":1: 1,5s is not a valid number"},
        {"a template",
         "local n = 1\n"
         "say(`n is ${n}`)\n",
         ":2: `${...}` is not Lua"},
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
        {"the same with a curly quote", "say(“hello)\n", ":1: the string opened by “"},
        {"an apostrophe alone", "local x = don’t\n", ":1: the string opened by ’"},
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
    memcpy(copy, text, left);
    iconv_t converter = iconv_open(encoding, "UTF-8");
    CU_ASSERT_FATAL(converter != (iconv_t)-1);
    CU_ASSERT_EQUAL_FATAL(iconv(converter, &from, &left, &to, &space), 0);
    iconv_close(converter);
    return (size_t)(to - bytes);
}

static void every_way_to_save_a_file_is_read(void)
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
        {"UTF-16LE", "", 0, west, NULL},
        {"UTF-16BE", "", 0, west, NULL},
        {"UTF-32LE", "\xFF\xFE\0\0", 4, world, NULL},
        {"WINDOWS-1252", "", 0, west, NULL},
        {"ISO-8859-1", "", 0, latin, NULL},
        {"WINDOWS-1251", "", 0, "wait '1s'\ntitle 'Урок'\n", "test.lua:2: the encoding"},
        {"WINDOWS-1250", "", 0, "title 'żółw'\n", "test.lua:1: the encoding"},
        {"SHIFT_JIS", "", 0, "title 'テスト'\n", "test.lua:1: the encoding"},
        {"MACINTOSH", "", 0, "title 'Größe'\n", "test.lua:1: the encoding"},
        {"CP850", "", 0, "title 'Märchen'\n", "test.lua:1: the encoding"},
        {"ISO-8859-1", "title 'ä'\n", 11, latin, "test.lua:2: the byte \\xE9 is invalid"},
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

void test_autocorrect_suite(void)
{
    CU_pSuite suite = CU_add_suite("script: as people type and save it", NULL, NULL);
    CU_add_test(suite, "what is plain is taken", what_is_plain_is_taken);
    CU_add_test(suite, "what is unclear is told", what_is_unclear_is_told);
    CU_add_test(suite, "every way to save a file is read", every_way_to_save_a_file_is_read);
}
