/* writer.h -- A ScriptWriter holds a scenario while it is generated, as lines that each have a time. The files of
 * lua/codegen share it, and each writes the lines for one kind of command. */
#ifndef CODEGEN_WRITER_H
#define CODEGEN_WRITER_H

#include "lua/codegen/recording.h"
#include "sim/base/bitset.h"

typedef struct WriterLine {
    SimTime time;
    SimTime ended;      /* when the line's call returns; SIM_TIME_MAX if it never does */
    uint32_t at, size;  /* in ScriptWriter.text; the text may have several lines */
    bool is_asked;      /* a request of a real client, so a few milliseconds do not matter */
    bool is_plain_call; /* a single call on a connection, which may become part of a loop */
    uint32_t slot_at;   /* the offset of the slot number in the line; 0 if it has none */
} WriterLine;

typedef struct WriterFault { /* a network fault, written as fault(1), fault(2), ... */
    uint32_t id;             /* in the trace */
    bool is_healed;
} WriterFault;

typedef struct WriterCluster { /* a cluster, written as c, c2, c3, ... */
    HostId first;
    uint32_t count;
} WriterCluster;

typedef struct WriterMove { /* the address that a host has from its next start on */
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
    SimTime now;                               /* the time of the command that is being written */
    Text text;
    ARRAY_OF(WriterLine) lines;
    ARRAY_OF(WriterFault) faults;
    ARRAY_OF(WriterMove) moves;
    uint32_t nodes, machines; /* the hosts so far, without and with client machines */
    ARRAY_OF(WriterCluster) clusters;
    uint32_t next_asked; /* the first request that has not been written yet */
    uint32_t quiet;      /* omitted requests that were mere queries, such as PING */
    uint32_t elsewhere;  /* omitted requests that were answered with MOVED or ASK */
    uint32_t refused;    /* omitted requests that got another error */
    bool has_moves;      /* slots that real clients have moved are written as c:reshard */
    bool is_summed;      /* the requests of applications are written as one workload */
    bool by_clock;       /* the run had real clients, so lines wait for absolute times */
    bool reveals;        /* the script reveals answers itself, with question:reveal() */
    bool is_lesson;      /* the run has beats */
    bool has_expect;     /* an expect was written, of which the trace has only the result */
    /* Network profiles that will be written as options of the next cluster. */
    NetProfile link;
    bool has_link;
    ARRAY_OF(uint32_t) zone_links;  /* the indexes of their commands */
    ARRAY_OF(WriterZone) zones;     /* of all nodes so far */
    ARRAY_OF(uint32_t) typed_conns; /* open connections of the terminal */
    Text migrate_words; /* the last MIGRATE of an operation without its keys, as Lua arguments */
    HostId migrate_target;
} ScriptWriter;

/* Begins a line at this time. Its text is whatever is appended to writer->text until writer_end. */
void writer_begin(ScriptWriter *writer, SimTime time, SimTime ended);
void writer_end(ScriptWriter *writer);

/* Appends an expression, such as "c", for the cluster that was created with this node. */
void writer_cluster(const ScriptWriter *writer, HostId host, Text *out);

/* Sets ScriptWriter.reveals and is_lesson from the recorded notes. */
void narration_plan(ScriptWriter *writer);
/* Finds the connections of real clients that have a password or other state, which the scenario must keep. */
void external_plan(ScriptWriter *writer);
/* Decides whether real clients have moved so many slots that their requests are written as c:reshard. */
void moves_plan(ScriptWriter *writer);
void emit_moves(ScriptWriter *writer); /* call it when the names of all nodes are known */
/* Decides whether real clients have sent so many data requests that they are written as one workload. */
void traffic_plan(ScriptWriter *writer);
/* Writes the workload that traffic_plan has chosen. Call this after all other lines are written. */
void emit_traffic(ScriptWriter *writer);

/* Each of these writes the lines for command `index`. It may also cover later commands, and sets their
 * Outcome.is_told. */
void emit_nodes(ScriptWriter *writer, uint32_t index);
void emit_zone_link(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_client(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_note(ScriptWriter *writer, uint32_t index, const Command *command);
/* Appends the option table of c:client, without its closing brace. */
void line_workload(const ScriptWriter *writer, HostId node, const char *name, Slice keys,
                   const WorkloadConfig *config, Text *text);
void line_picture(const ScriptWriter *writer, const Command *command, Text *text);
/* Appends the lesson call, such as beat or figure, that has produced this note. */
void line_lesson(ScriptWriter *writer, uint32_t index, const Command *command);
/* If the command after `index` is a note of this TraceType: decodes it, and marks it as written. */
bool narration_take_next(ScriptWriter *writer, uint32_t index, uint32_t type, Command *next,
                         Text *texts);
/* Returns true if a line in the terminal has caused this command. The command is then not written. */
bool typed_skips(ScriptWriter *writer, uint32_t index, const Command *command);
/* Writes a TERMINAL note as a call of `terminal`. */
void emit_typed(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_external(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* Writes a CONN_CALL of the form `CLUSTER subcommand slot ...`. Returns false for any other command. */
bool emit_slot_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* Appends the Lua function move_keys, if the lines of emit_slot_call use it. */
void slot_calls_define(const ScriptWriter *writer, Text *out);
/* Appends `c:reshard { slots = "100-199", to = c.n4`, or for one slot `c:move_slot(100, c.n4`. Options can follow. */
void line_reshard(const ScriptWriter *writer, HostId member, uint32_t first, uint32_t last,
                  HostId to, Text *text);
void emit_operation(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_command(ScriptWriter *writer, uint32_t index);
/* Appends `call "SET foo bar"`. A line with a node ID is written word by word, with :id() in place of the ID, because
 * another seed gives other IDs. */
void line_call(const ScriptWriter *writer, Slice line, Text *text);
/* Returns the host that has this node ID at ScriptWriter.now, or HOST_NONE. */
HostId writer_host_with_id(const ScriptWriter *writer, Slice id);

#endif
