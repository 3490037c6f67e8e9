/* narrate_internal.h -- the inside of a Narrator, shared by narrate*.c only. */
#ifndef TEXT_NARRATE_INTERNAL_H
#define TEXT_NARRATE_INTERNAL_H

#include "sim/analysis/facts/failovers.h"
#include "sim/analysis/facts/migrations.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "viz/text/narrate.h"
#include "viz/text/phrase.h"
#include "sim/trace/fault.h"

/* Between two different kinds of block stands an empty line. */
typedef enum BlockKind {
    BLOCK_NONE,
    BLOCK_TITLE,
    BLOCK_STEP,
    BLOCK_SAY,
    BLOCK_ASK,
    BLOCK_TERMINAL,
    BLOCK_EVENTS
} BlockKind;

typedef struct ReaderChoice {
    uint64_t question;
    uint32_t choice;
} ReaderChoice;

typedef struct LessonNarration {
    bool is_backstage;
    uint64_t last_shown; /* the last record that was printed as a beat */
    NarratorAsk *ask;    /* NULL: nobody answers */
    void *context;
    ARRAY_OF(ReaderChoice) choices;
    ARRAY_OF(uint64_t) takeaways; /* records, for the end */
    SimTime feedback_at;          /* in a lab */
} LessonNarration;

typedef struct TerminalNarration {
    Text prompt, line;      /* the last prompt, and output that lacks its line feed */
    Text continued;         /* the lines of the command so far */
    bool is_note, is_error; /* the section */
    bool has_password;      /* the last input; an error may repeat it */
    bool repeats_input;     /* so does the output of --cluster call */
    bool is_calling;        /* the transcript already shows the present requests */
} TerminalNarration;

struct Narrator {
    const Trace *trace;
    Printer *printer;
    TraceState state; /* before the record that is being read */
    FaultList faults;
    Migrations migrations;
    ARRAY_OF(Line *) lines;   /* held back, in the order of their times */
    ARRAY_OF(uint64_t) sums;  /* of the same lines: what lines that join have in common */
    ARRAY_OF(uint16_t) known; /* by host: how many nodes its process knows */
    ARRAY_OF(uint16_t) votes; /* by host: what its last VOTE_COUNTED said */
    uint32_t running, known_total, announced; /* of running processes; the last LINE_ALL_KNOWN */
    bool has_formed;                          /* a cluster has started formed ... */
    SimTime formed_at;                        /* ... last at this time */
    SimTime quiet_until;        /* no line can be complete before, unless one is closed */
    uint64_t question;          /* record of the PREDICT whose answer is due; 0 */
    SimTime asked;              /* its time */
    bool is_held;               /* an OUTCOME will tell it */
    NarratorListener *listener; /* NULL: events are printed */
    void *listener_context;
    bool is_story_only;
    ARRAY_OF(FailoverRequest) requests; /* by host: its last CLUSTER FAILOVER */
    BlockKind block;
    TerminalNarration terminal;
    LessonNarration lesson; /* used if Printer.is_lesson */
};

/* narrate.c: a line about `host` (HOST_NONE: nobody); `peer` may be NODE_NONE. Takes over the texts
 * of `line`, which is then in the list or part of another. */
void narrator_add(Narrator *narrator, const TraceRecord *record, Line *line);
/* Nothing joins the line any more. */
void narrator_close_line(Narrator *narrator, Line *line);
/* Closes the lines of that kind about `peer`. */
void narrator_close(Narrator *narrator, LineKind kind, NodeId peer);
/* Writes everything that is held back. */
void narrator_flush(Narrator *narrator);

/* narrate_order.c: whether one of the held lines from index `first` to before `end` can be a cause of
 * `line`, which must then stay behind it. */
bool narrator_has_cause(const Narrator *narrator, const Line *line, uint32_t first, uint32_t end);
/* Whether `line` can be a cause of every event of this kind. */
bool narrator_is_barrier(const Line *line, LineKind kind);

/* narrate_events.c: what the record says of processes, operators, network and cluster, as lines. */
void narrator_event(Narrator *narrator, const TraceRecord *record);
/* narrate_cluster.c: what is left. */
void narrator_cluster(Narrator *narrator, const TraceRecord *record);

/* Lines for these. */
Line *narrator_line(LineKind kind);
void narrator_add_peer(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                       const char *word);
void narrator_add_number(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                         uint64_t number);
/* The host of the record, as it was before. */
const HostState *narrator_host(const Narrator *narrator, const TraceRecord *record);
/* " (primary of 5461 slots)", " (replica of n1)" */
void narrator_append_role(const Narrator *narrator, const TraceRecord *record, Text *out);
/* Does a server say that it cannot read its redis.conf? A mistake, which the story tells as well. */
bool narrator_refuses_conf(const TraceRecord *record);
/* narrate_script.c: what the script says; true when the record was of that sort. */
bool narrator_story(Narrator *narrator, const TraceRecord *record);
/* The answer to the last question, if it is due. */
void narrator_answer(Narrator *narrator);

/* Line `number` (1..) of a text; empty if there is none. */
TraceText narrator_line_at(TraceText lines, uint32_t number);
/* What `why` says of a choice of the PREDICT with this record number; empty if nothing. */
TraceText narrator_reason(const Narrator *narrator, uint64_t question, uint32_t choice);

void narrator_lab(Narrator *narrator, const TraceRecord *record); /* narrate_lab.c: of type LAB */
/* narrate_lesson.c: true when the record needs no further narration. */
bool narrator_lesson(Narrator *narrator, const TraceRecord *record);
/* The takeaways. */
void narrator_end_lesson(Narrator *narrator);

/* narrate_terminal.c: true when the record needs no further narration. */
bool narrator_terminal(Narrator *narrator, const TraceRecord *record);
void narrator_end_terminal_line(Narrator *narrator);

/* Begins a block: an empty line if the one before was of another kind. */
void narrator_begin(Narrator *narrator, BlockKind block);
/* Writes "    19.460  " and the text. */
void narrator_timed(Narrator *narrator, SimTime time, const char *text, Style style);

#endif
