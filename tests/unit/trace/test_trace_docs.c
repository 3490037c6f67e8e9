/* test_trace_docs.c -- docs/reference/trace.md lists every row of the table with its number, level and
 * fields, and the identifiers of all reasons. */
#include "sim/base/array.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_trace_docs_suite(void);

/* The fields of each row as the page writes them, or a dash. */
static const char *const fields_of[] = {
#define F(kind, name)                    "`" #name "`:" #kind " "
#define TRACE_EVENT(NAME, level, fields) fields "",
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
#undef F
};

static char *read_page(const char *path)
{
    FILE *file = fopen(path, "rb");
    if (!file) return NULL;
    enum { PAGE_MAX = 200000 };
    char *page = calloc(1, PAGE_MAX);
    if (page) page[fread(page, 1, PAGE_MAX - 1, file)] = '\0';
    fclose(file);
    return page;
}

/* "| 3 | `SLOTS_DEFINED`* | 0 | `slots`:SLOTS `ranges`:TEXT |" with or without the star. */
static bool page_has_row(const char *page, TraceType type)
{
    bool found = false;
    for (int star = 0; star < 2; star++) {
        Text row = {0};
        const char *fields = fields_of[type];
        text_append(&row, "\n| %u | `%s`%s | %d | %s", (unsigned)type, trace_type_name(type),
                    star ? "*" : "", trace_type_level(type),
                    fields[0] != '\0' ? fields : "\xE2\x80\x93 ");
        text_append(&row, "|");
        if (strstr(page, text_chars(&row)) != NULL) found = true;
        text_deinit(&row);
    }
    return found;
}

static void every_row_of_the_table_is_documented(void)
{
    char *page = read_page("docs/reference/trace.md");
    CU_ASSERT_PTR_NOT_NULL_FATAL(page);
    for (uint32_t type = 0; type < TRACE_TYPE_COUNT; type++) {
        bool found = page_has_row(page, (TraceType)type);
        if (!found) {
            fprintf(stderr, "docs/reference/trace.md has no row \"| %u | `%s` | %d | %s|\"\n",
                    (unsigned)type, trace_type_name((TraceType)type),
                    trace_type_level((TraceType)type), fields_of[type]);
        }
        CU_ASSERT_TRUE(found);
    }
    free(page);
}

static void append_row(Text *table, const TraceRecord *record, bool is_first, const char *text)
{
    text_append(table, "| ");
    if (is_first) text_append(table, "`%s` ", trace_type_name((TraceType)record->type));
    text_append(table, "| `%s` | %s |\n", record_reason_id(record), text);
}

#define APPEND_ROWS(table, TYPE, Enum, COUNT, word)                                                \
    for (int i = 0; i < (COUNT); i++)                                                              \
    append_row(table, &(TraceRecord){.type = TRACE_##TYPE, .u.TYPE.reason = (Enum)i}, i == 0,      \
               word((Enum)i))

static void each_text_of_a_reason_has_a_documented_identifier(void)
{
    char *page = read_page("docs/reference/trace.md");
    Text table = {0};
    CU_ASSERT_PTR_NOT_NULL_FATAL(page);
    text_append(&table, "|---|\n");
    APPEND_ROWS(&table, PROCESS_EXITED, ExitReason, EXIT_COUNT, exit_word);
    APPEND_ROWS(&table, MSG_LOST, LostReason, LOST_COUNT, lost_word);
    APPEND_ROWS(&table, CLEARED, ClearReason, CLEAR_COUNT, clear_word);
    APPEND_ROWS(&table, ELECTION_REFUSED, ElectRefusal, ELECT_COUNT, elect_word);
    APPEND_ROWS(&table, VOTE_REFUSED, VoteVerdict, VOTE_COUNT, vote_word);
    APPEND_ROWS(&table, ROLE_CHANGED, RoleReason, ROLE_COUNT, role_word);
    APPEND_ROWS(&table, CONN_ENDED, HangupReason, HANGUP_COUNT, hangup_word);
    text_append(&table, "\n");

    bool found = strstr(page, text_chars(&table)) != NULL;
    if (!found) fprintf(stderr, "docs/reference/trace.md lacks this:\n%s", text_chars(&table));
    CU_ASSERT_TRUE(found);
    for (uint16_t type = 0; type < TRACE_TYPE_COUNT; type++)
        CU_ASSERT_EQUAL(record_reason_id(&(TraceRecord){.type = type}) != NULL,
                        strstr(fields_of[type], "`reason`") != NULL);
    text_deinit(&table);
    free(page);
}

static void a_refused_vote_has_one_identifier_in_both_lists(void)
{
    for (int i = 0; VOTE_EPOCH_TOO_OLD + i < VOTE_COUNT; i++) {
        TraceRecord record = {.type = TRACE_VOTE_REFUSED,
                              .u.VOTE_REFUSED.reason = (VoteVerdict)(VOTE_EPOCH_TOO_OLD + i)};
        CU_ASSERT_STRING_EQUAL(record_reason_id(&record),
                               reason_word((ReasonId)(REASON_EPOCH_TOO_OLD + i)));
    }
}

/* Checks that column number `column` of the first table after `heading` lists exactly the reasons before `end`. */
static void expect_reasons(const char *path, const char *heading, int column, ReasonId end)
{
    char *page = read_page(path);
    const char *at = page ? strstr(page, heading) : NULL;
    Text listed = {0}, wanted = {0};
    CU_ASSERT_PTR_NOT_NULL_FATAL(at);
    for (int id = REASON_NONE + 1; id < (int)end; id++)
        text_append(&wanted, "`%s`", reason_word((ReasonId)id));
    at = strstr(at, "|---|\n");
    for (int bars = 0; at && *at != '\0' && strncmp(at, "\n\n", 2) != 0; at++) {
        bars = *at == '\n' ? 0 : bars + (*at == '|');
        if (bars == column && !strchr("|, ", *at) && (listed.size > 0 || *at == '`'))
            text_append_bytes(&listed, at, 1);
    }
    if (strcmp(text_chars(&listed), text_chars(&wanted)) != 0)
        fprintf(stderr, "%s lists %s\n", path, text_chars(&listed));
    CU_ASSERT_STRING_EQUAL(text_chars(&listed), text_chars(&wanted));
    text_deinit(&listed);
    text_deinit(&wanted);
    free(page);
}

static void the_recorded_reasons_are_documented(void)
{
    expect_reasons("docs/reference/trace.md", "\n### Reasons\n", 2, REASON_COUNT);
    expect_reasons("docs/reference/lua.md", "\n### `node:reasons()`\n", 3, REASON_FULL_SYNC);
}

void test_trace_docs_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: its page", NULL, NULL);
    CU_add_test(suite, "every row of the table is documented",
                every_row_of_the_table_is_documented);
    CU_ADD_TEST(suite, each_text_of_a_reason_has_a_documented_identifier);
    CU_ADD_TEST(suite, a_refused_vote_has_one_identifier_in_both_lists);
    CU_ADD_TEST(suite, the_recorded_reasons_are_documented);
}
