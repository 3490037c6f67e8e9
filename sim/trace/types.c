/* types.c -- what the table says of each type of record: level and name; and the identifiers of reasons. */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/trace/record.h"
#include "sim/trace/trace.h"

#include <string.h>

typedef struct TypeRow {
    const char *name;
    int level;
} TypeRow;

static const TypeRow rows[] = {
#define TRACE_EVENT(NAME, level, fields) {#NAME, level},
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
};

static_assert(ARRAY_LENGTH(rows) == TRACE_TYPE_COUNT, "one row for each type");

int trace_type_level(TraceType type)
{
    SIM_ASSERT(type < TRACE_TYPE_COUNT);
    return rows[type].level;
}

const char *trace_type_name(TraceType type)
{
    return (size_t)type < ARRAY_LENGTH(rows) ? rows[type].name : "?";
}

const char *record_reason_id(const TraceRecord *record)
{
#define REASON_ID(TYPE, VALUES)                                                                    \
    case TRACE_##TYPE: {                                                                           \
        static const char *const ids[] = {VALUES(ENUM_ID)};                                        \
        size_t reason = record->u.TYPE.reason;                                                     \
        return reason < ARRAY_LENGTH(ids) ? ids[reason] : "?";                                     \
    }
    switch (record->type) {
        REASON_ID(PROCESS_EXITED, EXIT_VALUES)
        REASON_ID(MSG_LOST, LOST_VALUES)
        REASON_ID(CLEARED, CLEAR_VALUES)
        REASON_ID(ELECTION_REFUSED, ELECT_VALUES)
        REASON_ID(VOTE_REFUSED, VOTE_VALUES)
        REASON_ID(ROLE_CHANGED, ROLE_VALUES)
        REASON_ID(CONN_ENDED, HANGUP_VALUES)
    default: return NULL;
    }
#undef REASON_ID
}

bool trace_text_equal(TraceText a, TraceText b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.chars, b.chars, a.size) == 0);
}

TraceText trace_text(const char *chars)
{
    size_t size = strlen(chars);
    SIM_ASSERT(size <= TRACE_TEXT_MAX);
    return (TraceText){chars, (uint32_t)size};
}
