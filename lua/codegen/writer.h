/* writer.h -- the scenario while it is written: lines, each with its time. Shared by the files of lua/codegen. */
#ifndef CODEGEN_WRITER_H
#define CODEGEN_WRITER_H

#include "lua/codegen/recording.h"
#include "sim/base/bitset.h"

typedef struct WriterLine {
    SimTime time;
    SimTime ended;      /* it lets time pass until then; SIM_TIME_MAX: it never ends */
    uint32_t at, size;  /* in Draft.text; it may be several lines */
    bool is_asked;      /* a client outside asked for it: some milliseconds do not matter */
    bool is_plain_call; /* one line on a connection, which may become part of a loop */
    uint32_t slot_at;   /* where in that line its slot number begins; 0: it has none */
} WriterLine;

typedef struct WriterFault { /* fault(1), fault(2), ... */
    uint32_t id;             /* in the trace */
    bool is_healed;
} WriterFault;

typedef struct WriterCluster { /* c, c2, c3, ... */
    HostId first;
    uint32_t count;
} WriterCluster;

typedef struct WriterMove { /* where a host is from its next start on */
    HostId host;
    AddrState addr;
} WriterMove;

typedef struct WriterZone {
    char name[24];
} WriterZone;

typedef struct ScriptWriter {
    Recording recording;
    LineNames names;
    uint64_t members[BITSET_WORDS(HOSTS_MAX)]; /* of the first cluster, c */
    SimTime now;                               /* of the command that is told */
    Text text;
    ARRAY_OF(WriterLine) lines;
    ARRAY_OF(WriterFault) faults;
    ARRAY_OF(WriterMove) moves;
    uint32_t nodes, machines; /* that exist so far; machines: with clients */
    ARRAY_OF(WriterCluster) clusters;
    uint32_t next_asked; /* the first request that is not told yet */
    uint32_t quiet;      /* requests that are left out: questions, ... */
    uint32_t elsewhere;  /* ... those that were answered with MOVED or ASK, ... */
    uint32_t refused;    /* ... and with another error */
    bool has_moves;      /* slots that clients outside have moved are told by c:reshard */
    bool is_summed;      /* the requests of applications are told as one workload */
    bool by_clock;       /* clients outside were there: lines have times of the run, not waits */
    bool reveals;        /* the script tells answers itself: question:reveal() */
    bool is_lesson;      /* it has beats */
    bool has_expect;     /* the trace knows only whether an expect held */
    /* Qualities of paths that wait for the cluster whose options they are. */
    NetProfile link;
    bool has_link;
    ARRAY_OF(uint32_t) zone_links;  /* commands */
    ARRAY_OF(WriterZone) zones;     /* of all nodes so far */
    ARRAY_OF(uint32_t) typed_conns; /* open connections of the terminal */
    Text migrate_words; /* the last MIGRATE of an operation without its keys, as Lua arguments */
    HostId migrate_target;
} ScriptWriter;

/* Begins a line at this time: what is appended to draft->text until writer_end is its text. */
void writer_begin(ScriptWriter *writer, SimTime time, SimTime ended);
void writer_end(ScriptWriter *writer);

/* "c", of the cluster that was made with this node. */
void writer_cluster(const ScriptWriter *writer, HostId host, Text *out);

/* Whether the script tells answers itself. */
void narration_plan(ScriptWriter *writer);
/* Which of their connections have a state that counts. */
void external_plan(ScriptWriter *writer);
/* Whether clients outside have moved many slots: then their requests are told by c:reshard. */
void moves_plan(ScriptWriter *writer);
void emit_moves(ScriptWriter *writer); /* when the names of all nodes are known */
/* Whether an application was at work: then its requests are told as one workload. */
void traffic_plan(ScriptWriter *writer);
/* That workload, when all other lines are there. */
void emit_traffic(ScriptWriter *writer);

/* Each tells the command, and perhaps some that follow: their outcomes say so. */
void emit_nodes(ScriptWriter *writer, uint32_t index);
void emit_zone_link(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_client(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_note(ScriptWriter *writer, uint32_t index, const Command *command);
/* An option list of c:client, without its closing brace. */
void line_workload(const ScriptWriter *writer, HostId node, const char *name, Slice keys,
                   const WorkloadConfig *config, Text *text);
void line_picture(const ScriptWriter *writer, const Command *command, Text *text);
/* The call of a lesson that has written this note; nothing for other notes. */
void line_lesson(ScriptWriter *writer, uint32_t index, const Command *command);
/* If the command after `index` is a note of this TraceType: decodes it, and marks it as written. */
bool narration_take_next(ScriptWriter *writer, uint32_t index, uint32_t type, Command *next,
                         Text *texts);
/* Whether a typed line has caused this command, which is then not written. */
bool typed_skips(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_typed(ScriptWriter *writer, uint32_t index, const Command *command); /* a TERMINAL note */
void emit_external(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* A CONN_CALL of the form CLUSTER subcommand slot ...; false for any other. */
bool emit_slot_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* The Lua function that those lines need, if any. */
void slot_calls_define(const ScriptWriter *writer, Text *out);
/* "c:reshard { slots = "100-199", to = c.n4", open for more options; of one slot "c:move_slot(100, c.n4" */
void line_reshard(const ScriptWriter *writer, HostId member, uint32_t first, uint32_t last,
                  HostId to, Text *text);
void emit_operation(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_command(ScriptWriter *writer, uint32_t index);
/* "call "SET foo bar"", or the same word by word: IDs of nodes are asked for, because another seed gives others. */
void line_call(const ScriptWriter *writer, Slice line, Text *text);
/* The number of the node that has this ID now; HOST_NONE. */
HostId writer_host_with_id(const ScriptWriter *writer, Slice id);

#endif
