/* narrate_internal.h -- This header defines the inside of a Narrator (narrate.h), which the narrate*.c files share. */
#ifndef TEXT_NARRATE_INTERNAL_H
#define TEXT_NARRATE_INTERNAL_H

#include "sim/analysis/facts/failovers.h"
#include "sim/analysis/facts/migrations.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "viz/text/narrate.h"
#include "viz/text/phrase.h"
#include "sim/trace/fault.h"

/* The kinds of paragraph in the output. An empty line separates blocks of different kinds. */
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
    NarratorAsk *ask;    /* NULL if the user is not asked */
    void *context;
    ARRAY_OF(ReaderChoice) choices;
    ARRAY_OF(uint64_t) takeaways; /* the TAKEAWAY records, which are printed at the end */
    SimTime feedback_at;          /* when a lab last gave feedback */
} LessonNarration;

typedef struct TerminalNarration {
    Text prompt, line;      /* the last prompt, and the output line that is not complete yet */
    Text continued;         /* the earlier lines of a command that is typed over several lines */
    bool is_note, is_error; /* the current output is Slotscope's own note, or an error */
    bool has_password;      /* the last input has a password, which an error may repeat */
    bool repeats_input;     /* the output echoes the typed command, and thus any password in it */
    bool is_calling;        /* a typed command is running; do not narrate its requests too */
} TerminalNarration;

typedef ARRAY_OF(Line *) Lines;
#define LINE_BUCKETS 4093U

struct Narrator {
    const Trace *trace;
    Printer *printer;
    TraceState state; /* the cluster's state just before the record that is being read */
    FaultList faults;
    Migrations migrations;
    Lines lines; /* unprinted lines, oldest first; later events may join them */
    Lines of_kind[LINE_KIND_COUNT], of_sum[LINE_BUCKETS]; /* two indexes of those */
    uint64_t line_count;
    ARRAY_OF(uint16_t) known; /* by host: how many nodes its process knows */
    ARRAY_OF(uint16_t) votes; /* by host: the number of failover votes that it last counted */
    /* The number of running nodes; the sum over all nodes of how many nodes each knows; and the number of nodes when
     * the narration last said that all know each other. */
    uint32_t running, known_total, announced;
    bool has_formed;     /* the script has created a ready-made cluster (a CLUSTER_FORMED record) */
    SimTime formed_at;   /* the time of the last CLUSTER_FORMED record */
    SimTime quiet_until; /* no line of narration is ready to print before this time; 0 if unknown */
    uint64_t question;   /* the PREDICT record whose answer is still to be printed, or 0 */
    SimTime asked;       /* when the question that still awaits its answer was asked */
    bool is_held; /* the open question's answer is not printed until an OUTCOME record reveals it */
    NarratorListener *listener; /* NULL if the events are printed */
    void *listener_context;
    bool is_story_only;
    ARRAY_OF(FailoverRequest) requests; /* by host: its last CLUSTER FAILOVER */
    BlockKind block;
    TerminalNarration terminal;
    LessonNarration lesson; /* used only when the run is a lesson */
};

/* Adds a line of narration about the record's host, or merges it into a similar line that is not printed yet. The
 * narrator takes ownership of `line`. line->peer may be NODE_NONE. */
void narrator_add(Narrator *narrator, const TraceRecord *record, Line *line);
/* Closes a line, so that no later event is merged into it. */
void narrator_close_line(Narrator *narrator, Line *line);
/* Stops later events from being merged into the unprinted lines of narration of this kind about the node `peer`. */
void narrator_close(Narrator *narrator, LineKind kind, NodeId peer);
/* Prints all lines that were waiting for more events to merge. */
void narrator_flush(Narrator *narrator);

/* Returns the unprinted lines among which are all of this kind about `peer`. */
const Lines *narrator_lines_about(const Narrator *narrator, LineKind kind, NodeId peer);
/* Returns true if a possible cause of the event in `line` is among the unprinted lines between `earlier` and it. */
bool narrator_has_cause(const Narrator *narrator, const Line *line, const Line *earlier);
/* Returns true if an unprinted line after `earlier` is a barrier for this kind. */
bool narrator_has_barrier(const Narrator *narrator, LineKind kind, const Line *earlier);
/* Returns true if `line`, such as a crash, could be the cause of any event of `kind`, which must then stay after it. */
bool narrator_is_barrier(const Line *line, LineKind kind);

/* Adds the lines for a record about processes, operators, the network or the cluster (narrate_events.c). */
void narrator_event(Narrator *narrator, const TraceRecord *record);
/* Adds the lines for a record of the cluster protocol, such as a suspicion or a vote (narrate_cluster.c). */
void narrator_cluster(Narrator *narrator, const TraceRecord *record);

/* Allocates an empty line of narration. */
Line *narrator_line(LineKind kind);
void narrator_add_peer(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                       const char *word);
void narrator_add_number(Narrator *narrator, const TraceRecord *record, LineKind kind, NodeId peer,
                         uint64_t number);
/* Returns the state of the record's host before the record. */
const HostState *narrator_host(const Narrator *narrator, const TraceRecord *record);
/* Appends the role of the record's host, such as " (primary of 5461 slots)" or " (replica of n1)". */
void narrator_append_role(const Narrator *narrator, const TraceRecord *record, Text *out);
/* Returns true if the record is a server's error about its redis.conf. This is printed even when events are omitted. */
bool narrator_refuses_conf(const TraceRecord *record);
/* Prints a record of the script, such as a step or narration. Returns false for any other record (narrate_script.c). */
bool narrator_story(Narrator *narrator, const TraceRecord *record);
/* Prints the answer to the script's last question, unless it was already printed or must wait for an OUTCOME record. */
void narrator_answer(Narrator *narrator);

/* Returns line `number` of a text, counted from 1; empty if there is none. */
TraceText narrator_line_at(TraceText lines, uint32_t number);
/* Returns the script's reason (`why`) for one choice of the PREDICT record `question`; empty if there is none. */
TraceText narrator_reason(const Narrator *narrator, uint64_t question, uint32_t choice);

/* Prints a LAB record (narrate_lab.c). */
void narrator_lab(Narrator *narrator, const TraceRecord *record);
/* Prints a record of a lesson. Returns true if the record needs no further narration (narrate_lesson.c). */
bool narrator_lesson(Narrator *narrator, const TraceRecord *record);
/* Prints the takeaways at the end of a lesson. */
void narrator_end_lesson(Narrator *narrator);

/* Prints a record of the terminal. Returns true if the record needs no further narration (narrate_terminal.c). */
bool narrator_terminal(Narrator *narrator, const TraceRecord *record);
void narrator_end_terminal_line(Narrator *narrator);

/* Begins a paragraph of the output, after an empty line if the previous paragraph was of another kind. */
void narrator_begin(Narrator *narrator, BlockKind block);
/* Prints the text after its time, such as "19.460". */
void narrator_timed(Narrator *narrator, SimTime time, const char *text, Style style);

#endif
