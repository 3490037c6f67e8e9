/* command.h -- A Command is one input to a run from outside, such as a line of Lua, a click or a RESP request. All
 * inputs take this form, so that a run can be replayed.
 *
 * A Command is stamped with virtual time and the number of events run before it, and kept in the
 * trace: config + seed + commands = the run (docs/internals/architecture.md). */
#ifndef WORLD_COMMAND_H
#define WORLD_COMMAND_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"
#include "sim/client/workload.h"
#include "sim/config/config.h"
#include "sim/net/net.h"
#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"
#include "sim/world/machine.h"

typedef enum CommandKind { /* one kind for each row of commands.def */
#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua) CMD_##kind,
#include "sim/world/commands.def"
#undef COMMAND
                           CMD_KIND_COUNT
} CommandKind;

/* The host that a command names, and the state in which its process must be. */
typedef enum CommandNeeds {
    NEEDS_NOTHING, /* the command names no host */
    NEEDS_ANY,     /* a node or a client machine */
    NEEDS_NODE,
    NEEDS_DOWN,
    NEEDS_UP, /* the process runs, is frozen, or is starting */
    NEEDS_ALIVE,
    NEEDS_RUNNING,
    NEEDS_FROZEN
} CommandNeeds;

/* If Command.text2 of CMD_CALL or Command.text of CMD_CONNECT has this value, the caller needs no password. */
#define CALL_TRUSTED "trusted"
/* If Command.text of CMD_CONNECT has this value, the server's second client port (TLS or plain) is used. */
#define CALL_OTHER_PORT "other-port"

/* Makes real clients subject to network faults. As the text of CMD_GATE_OPEN, it applies to that connection. As the
 * text2 of CMD_CLIENT_ADD, it makes the new machine stand for the real clients of the program in `text`, or of all. */
#define GATE_EXTERNAL "external"

/* The progress events of an operation, such as a run of redis-cli --cluster. */
typedef enum OperationNews {
    OPERATION_BEGINS,
    OPERATION_PLANS,
    OPERATION_MOVES,
    OPERATION_ENDS,
    OPERATION_LISTS, /* announces the list of steps that the operation will take */
    OPERATION_STEPS, /* the operation advances to one of its announced steps */
    OPERATION_NEWS_COUNT
} OperationNews;

/* The activity of one external program at one node, as in a TRACE_REAL_CLIENTS record. */
typedef struct RealClients {
    uint32_t connections, answers, moved, ask, errors, lost, waiting;
    SimSpan waits;
} RealClients;

/* Selects what the trace records in detail for a figure. A new request replaces the old, but keys and slots add up. */
typedef struct WatchRequest {
    bool heartbeats, load;
    bool has_slot;
    uint16_t slot;
    /* The nodes whose heartbeats and load are watched; empty for all nodes. */
    uint64_t hosts[BITSET_WORDS_HOSTS];
} WatchRequest;

/* Drops or delays one message that the host of the command will send. */
typedef struct MessageFault {
    HostId to;
    MsgKind kind;
    SimTime after; /* the fault ignores messages that are sent before this time */
    uint32_t skip; /* the number of matching messages to let through before the fault applies */
    SimSpan delay; /* 0 drops the message */
} MessageFault;

typedef struct Command {
    CommandKind kind;
    SimTime time;         /* the virtual time of execution; filled in by sim_submit */
    uint64_t after_event; /* the number of events run before it; filled in by sim_submit */
    HostId host;          /* HOST_NONE if the command names no host */
    union {
        struct {
            char name[24], zone[24]; /* the hosts whose `zone` is "" share one zone */
            uint32_t ip;
            IpText ip_name; /* the address as text, if it is IPv6 or a DNS name */
            uint16_t port, bus_port;
            NodeConfig config;
        } add;
        NetProfile profile;
        struct {
            char a[24], b[24];
            NetProfile profile;
        } zone;
        bool power; /* CMD_KILL: the machine also loses its power */
        uint32_t permille;
        NetRule rule;
        struct {
            /* The type of narration record that CMD_NOTE writes, such as TRACE_TITLE, TRACE_SAY or TRACE_BEAT. */
            uint32_t type;
            /* The numeric field of the narration record, by type: EXPECT.held, PREDICT.answer and OUTCOME.answer (from
             * 1), PREDICTED.choice, PICTURE.kind, FIGURE.kind, PACE.factor, SCENE.continues or VERDICT.won. */
            uint8_t number;
            bool known; /* TRACE_OUTCOME: the true answer to the learner's question is known now */
            uint32_t question;
        } note;
        /* For CMD_OPERATION. Command.text has the operation's name, plan, steps, cause of waiting or reason to end. */
        struct {
            OperationNews news;
            uint32_t number; /* identifies the operation; 0 in the event that begins it */
            uint16_t slot;   /* the slot for OPERATION_MOVES; the step number for OPERATION_STEPS */
            HostId from, to;
            uint32_t keys;
            bool done; /* OPERATION_ENDS: the operation has succeeded */
        } operation;
        uint64_t bytes;
        uint32_t number; /* the argument of a command that takes one number, such as a connection */
        struct {
            WorkloadConfig config;
            uint64_t known[BITSET_WORDS_HOSTS]; /* the seed nodes that the client may ask first */
        } workload;
        struct {
            uint32_t conn; /* the connection; read as Command.u.number too */
            uint64_t bytes;
        } backlog;
        Machine machine;
        AddrState addr;
        struct {
            AddrState addr; /* the ports are 0 for a client machine */
            bool hairpin;
        } published;
        struct {
            bool behind;
            SimSpan by;
        } clock;
        WatchRequest watch;
        MessageFault message;
        /* For CMD_REAL_CLIENTS. Command.text names the client program, and Command.text2 has three lines: its origin, a
         * sample request, and the reply. */
        RealClients real;
    } u;
    Slice text;  /* not owned; such as CMD_CALL's line, a question, or a report's name */
    Slice text2; /* a second string: a question's choices (one per line), a report's value etc. */
} Command;

void command_encode(const Command *command, ByteWriter *out);
/* Decodes a command, reading at most `size` bytes. Its strings point into `texts`, which must outlive it. */
[[nodiscard]] bool command_decode(const uint8_t *bytes, size_t size, Command *command, Text *texts,
                                  Error *err);
/* Decodes command `index` of a trace. It clears `texts` first, which invalidates the strings of an earlier command. */
[[nodiscard]] bool command_read(const Trace *trace, uint32_t index, Command *command, Text *texts,
                                Error *err);

#endif
