/* test_trace_reasons.c -- the field `reason` of a record has an identifier (record_reason_id). */
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_trace_reasons_suite(void);

static const char *const fields_of[] = {
#define F(kind, name)                    "`" #name "`"
#define TRACE_EVENT(NAME, level, fields) fields "",
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
#undef F
};

static void exactly_the_records_with_a_reason_have_an_identifier(void)
{
    for (uint32_t type = 0; type < TRACE_TYPE_COUNT; type++)
        CU_ASSERT_EQUAL(record_reason_id(&(TraceRecord){.type = (uint16_t)type}) != NULL,
                        strstr(fields_of[type], "`reason`") != NULL);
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

void test_trace_reasons_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: identifiers of reasons", NULL, NULL);
    CU_ADD_TEST(suite, exactly_the_records_with_a_reason_have_an_identifier);
    CU_ADD_TEST(suite, a_refused_vote_has_one_identifier_in_both_lists);
}
