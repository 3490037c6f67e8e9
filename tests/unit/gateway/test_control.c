/* test_control.c -- requests to the gateway, and the line of Lua that each becomes (docs/howto/gateway.md). */
#include "sim/gateway/control.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_control_suite(void);

typedef struct Row {
    const char *words[5];
    const char *line; /* of Lua; or a part of the refusal */
    bool is_refused;
} Row;

static Slices slices_of(const char *const *words, Slice *items)
{
    uint32_t count = 0;
    while (count < 5 && words[count]) {
        items[count] = slice_of(words[count]);
        count++;
    }
    return (Slices){.items = items, .count = count};
}

#define N1 "\"n1\""
#define N2 "\"n2\""
#define A  "\"a\""

static void requests_become_lua(void)
{
    static const Row rows[] = {
        {{"SLOTSCOPE", "KILL", "n1", "n2"},
         "for _, node in ipairs({ find(" N1 "), find(" N2 ") }) do node:kill() end",
         false},
        {{"slotscope", "heal"}, "heal()", false},
        {{"SLOTSCOPE", "SAY", "a"}, "say(\"%s\", " A ")", false},
        {{"SLOTSCOPE", "SAY", "\") error(\"\n"}, "say(\"%s\", \"\\\") error(\\\"\\n\")", false},
        {{"SLOTSCOPE", "ADDNODE"}, "node { conf = \"\" }", false},
        {{"SLOTSCOPE", "ADDNODE", "7100"}, "node { real_port = 7100, conf = \"\" }", false},
        {{"SLOTSCOPE", "ADDNODE", "7100", "a", "a"},
         "node { real_port = 7100, conf = " A " .. \"\\n\" .. " A " .. \"\\n\" .. \"\" }",
         false},
        {{"SLOTSCOPE", "ADDNODE", "a"}, "node { conf = " A " .. \"\\n\" .. \"\" }", false},
        {{"SLOTSCOPE"}, "ADDNODE, NODES, SAY text", true},
        {{"SLOTSCOPE", "KILL"}, "node names", true},
        {{"SLOTSCOPE", "HEAL", "n1"}, "no arguments", true},
        {{"SLOTSCOPE", "SAY", "a", "a"}, "quote the text", true},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Slice items[5];
        Slices words = slices_of(rows[i].words, items);
        Text line = {0};
        Error err = {{0}};
        bool done = control_line(&words, &line, &err);
        CU_ASSERT_EQUAL(done, !rows[i].is_refused);
        if (rows[i].is_refused) CU_ASSERT_PTR_NOT_NULL(strstr(err.text, rows[i].line));
        if (!rows[i].is_refused) CU_ASSERT_STRING_EQUAL(text_chars(&line), rows[i].line);
        text_deinit(&line);
    }
}

void test_control_suite(void)
{
    CU_pSuite suite = CU_add_suite("requests to the gateway", NULL, NULL);
    CU_ADD_TEST(suite, requests_become_lua);
}
