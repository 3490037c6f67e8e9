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
    bool is_asked;      /* the line sends a real client's request, so its time need not be exact */
    bool is_plain_call; /* the line is one request on a connection, so a loop can absorb it */
    uint32_t slot_at;   /* the offset of the slot number in the line; 0 if it has none */
} WriterLine;

typedef struct WriterFault { /* a network fault, written as fault(1), fault(2), ... */
    uint32_t id;             /* the fault's ID in the trace */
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
    uint64_t members[BITSET_WORDS(HOSTS_MAX)]; /* the hosts of the first cluster, named `c` */
    SimTime now;                               /* the time of the command that is being written */
    Text text;
    ARRAY_OF(WriterLine) lines;
    ARRAY_OF(WriterFault) faults;
    ARRAY_OF(WriterMove) moves;
    /* How many servers were added so far, and how many hosts of any kind. */
    uint32_t nodes, machines;
    ARRAY_OF(WriterCluster) clusters;
    uint32_t next_asked; /* the index of the first real client's request that is not written yet */
    uint32_t quiet;      /* the number of omitted requests that change nothing, such as PING */
    uint32_t elsewhere;  /* the number of omitted requests that were answered with MOVED or ASK */
    uint32_t refused; /* the number of omitted requests that got an error other than MOVED or ASK */
    bool has_moves;   /* slots that real clients have moved are written as c:reshard */
    bool is_summed;   /* the requests of applications are written as one workload */
    bool by_clock;    /* the run had real clients, so the generated lines wait for absolute times */
    bool reveals;     /* the script reveals answers itself, with question:reveal() */
    bool is_lesson;   /* the run has beats */
    bool has_expect;  /* an expect() was written; the trace has its result but not its condition */
    /* The latency and loss of links, kept until they are written as an option of the next cluster. */
    NetProfile link;
    bool has_link;
    ARRAY_OF(uint32_t) zone_links;  /* the indexes of commands that set up links between zones */
    ARRAY_OF(WriterZone) zones;     /* the zone of each node that was added so far */
    ARRAY_OF(uint32_t) typed_conns; /* open connections of the terminal */
    Text migrate_words; /* the arguments of the latest slot's MIGRATE, without keys, as Lua text */
    HostId migrate_target;
} ScriptWriter;

/* Begins a line at this time. Its text is whatever is appended to writer->text until writer_end. */
void writer_begin(ScriptWriter *writer, SimTime time, SimTime ended);
void writer_end(ScriptWriter *writer);

/* Appends an expression, such as "c", for the cluster that was created with this node. */
void writer_cluster(const ScriptWriter *writer, HostId host, Text *out);

/* Finds out from the recorded narration whether the run is a lesson, and whether its script reveals answers itself. */
void narration_plan(ScriptWriter *writer);
/* Finds the connections of real clients that have a password or other state, which the scenario must keep. */
void external_plan(ScriptWriter *writer);
/* Decides whether real clients have moved so many slots that their requests are written as c:reshard. */
void moves_plan(ScriptWriter *writer);
/* Writes the slots that real clients moved as c:reshard. Call it once the names of all nodes are known. */
void emit_moves(ScriptWriter *writer);
/* Decides whether real clients have sent so many data requests that they are written as one workload. */
void traffic_plan(ScriptWriter *writer);
/* Writes real clients' data requests as one workload, if traffic_plan chose so. Call it after all other lines. */
void emit_traffic(ScriptWriter *writer);

/* Each of these writes the Lua for recorded command `index`, and sets Outcome.is_told of later ones that it covers. */
void emit_nodes(ScriptWriter *writer, uint32_t index);
void emit_zone_link(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_client(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_note(ScriptWriter *writer, uint32_t index, const Command *command);
/* Appends the options of a workload as the table argument of c:client, without its closing brace. */
void line_workload(const ScriptWriter *writer, HostId node, const char *name, Slice keys,
                   const WorkloadConfig *config, Text *text);
void line_picture(const ScriptWriter *writer, const Command *command, Text *text);
/* Appends the Lua call of a lesson, such as `beat` or `figure`, that produced this narration command (CMD_NOTE). */
void line_lesson(ScriptWriter *writer, uint32_t index, const Command *command);
/* If the command after `index` writes narration of this TraceType, decodes it, marks it written and returns true. */
bool narration_take_next(ScriptWriter *writer, uint32_t index, uint32_t type, Command *next,
                         Text *texts);
/* Returns true if a line in the terminal has caused this command. The command is then not written. */
bool typed_skips(ScriptWriter *writer, uint32_t index, const Command *command);
/* Writes a line that was typed in the terminal as a call of the Lua function `terminal`. */
void emit_typed(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_external(ScriptWriter *writer, uint32_t index, const Command *command);
void emit_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* Writes the Lua line for a request of the form `CLUSTER subcommand slot ...`. Returns false for any other command. */
bool emit_slot_call(ScriptWriter *writer, uint32_t index, const Command *command);
/* Appends the definition of the Lua helper move_keys, if the generated scenario uses it to move a slot's keys. */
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
