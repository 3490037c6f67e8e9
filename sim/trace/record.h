/* record.h -- This header generates the types of trace records and their fields from trace_events.def.
 *
 * Every file that includes this header is rebuilt when a record type is added. Headers include trace.h instead, which
 * declares TraceRecord without its fields. */
#ifndef TRACE_RECORD_H
#define TRACE_RECORD_H

#include "sim/trace/trace.h"

typedef enum TraceType {
#define TRACE_EVENT(NAME, level, fields) TRACE_##NAME,
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
    TRACE_TYPE_COUNT
} TraceType;

/* The C type for each kind of field that a row of trace_events.def can name in F(kind, name). */
#define TRACE_KIND_ADDR          AddrId
#define TRACE_KIND_HOST          HostId
#define TRACE_KIND_NODE          NodeId
#define TRACE_KIND_SLOTS         SlotsId
#define TRACE_KIND_BOOL          bool
#define TRACE_KIND_U8            uint8_t
#define TRACE_KIND_U16           uint16_t
#define TRACE_KIND_U32           uint32_t
#define TRACE_KIND_U64           uint64_t
#define TRACE_KIND_EPOCH         uint64_t
#define TRACE_KIND_FLAGS         uint16_t /* node flags, as in protocol.md §2.2 */
#define TRACE_KIND_TIME          SimTime
#define TRACE_KIND_SPAN          SimSpan
#define TRACE_KIND_TEXT          TraceText
#define TRACE_KIND_ENUM_EXIT     ExitReason
#define TRACE_KIND_ENUM_MSG      MsgKind
#define TRACE_KIND_ENUM_LOST     LostReason
#define TRACE_KIND_ENUM_STATE    ClusterState
#define TRACE_KIND_ENUM_REPL     ReplState
#define TRACE_KIND_ENUM_LINK     PeerLink
#define TRACE_KIND_ENUM_CLEAR    ClearReason
#define TRACE_KIND_ENUM_ELECT    ElectRefusal
#define TRACE_KIND_ENUM_VOTE     VoteVerdict
#define TRACE_KIND_ENUM_ROLE     RoleReason
#define TRACE_KIND_ENUM_HANGUP   HangupReason
#define TRACE_KIND_ENUM_WRITE    WriteEnd
#define TRACE_KIND_ENUM_PICTURE  PictureKind
#define TRACE_KIND_ENUM_ATOMIC   AtomicStep
#define TRACE_KIND_ENUM_FIGURE   FigureKind
#define TRACE_KIND_ENUM_KEY      KeyChange
#define TRACE_KIND_ENUM_DECISION Decision
#define TRACE_KIND_ENUM_REASON   ReasonId
#define TRACE_KIND_ENUM_READ     ReadEnd

/* One struct for the fields of each record type, such as TraceHOST_ADDED. The dummy member keeps a struct without
 * fields valid C. */
#define F(kind, name) TRACE_KIND_##kind name;
/* NOLINTBEGIN(bugprone-macro-parentheses): `fields` is a list of declarations */
#define TRACE_EVENT(NAME, level, fields)                                                           \
    typedef struct Trace##NAME {                                                                   \
        fields char unused_;                                                                       \
    } Trace##NAME;
/* NOLINTEND(bugprone-macro-parentheses) */
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
#undef F

struct TraceRecord {
    SimTime time;
    uint64_t seq;   /* set by trace_append */
    uint64_t cause; /* seq of the record that caused this one; 0 if none */
    HostId host; /* the host that acts or whose belief changes; HOST_NONE for the run as a whole */
    uint16_t type; /* a TraceType */
    union {
#define TRACE_EVENT(NAME, level, fields) Trace##NAME NAME;
#include "sim/trace/trace_events.def"
#undef TRACE_EVENT
    } u;
};

static inline bool trace_type_is_observation(uint32_t type)
{
    return (type >= TRACE_SERVER_CONDITION && type <= TRACE_RESTARTED_EMPTY) ||
           (type >= TRACE_REASON_CHANGED && type <= TRACE_KEYS_LOST);
}

/* Returns the default trace level of a record type, from trace_events.def. */
int trace_type_level(TraceType type);
const char *trace_type_name(TraceType type); /* such as "HOST_ADDED" */
/* Returns the stable identifier for the record's field `reason`, or NULL if it has no such field. */
const char *record_reason_id(const TraceRecord *record);

#endif
