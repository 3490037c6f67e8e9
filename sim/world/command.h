/* command.h -- A Command is one input to a run from outside, such as a line of Lua, a click or a RESP request. All
 * inputs take this form, so that a run can be replayed.
 *
 * A Command is stamped with virtual time and the number of events run before it, and kept in the
 * trace: config + seed + commands = the run (docs/internals/determinism.md). */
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

typedef enum CommandKind { /* commands.def describes each kind */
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

/* As text2 of a CMD_CALL or text of a CMD_CONNECT: the caller is authenticated, whatever the server's password is. */
#define CALL_TRUSTED "trusted"
/* As Command.text of a CMD_CONNECT: connects to the server's second client port (AddrState.other_port). */
#define CALL_OTHER_PORT "other-port"

/* As Command.text of a CMD_GATE_OPEN: the real client has its own place in the network, so faults can reach it
 * (gate.h). As Command.text2 of a CMD_CLIENT_ADD: the machine represents the real clients of the program named in
 * `text`, or all real clients. */
#define GATE_EXTERNAL "external"

/* The progress events of an operation, such as a run of redis-cli --cluster. */
typedef enum OperationNews {
    OPERATION_BEGINS,
    OPERATION_PLANS,
    OPERATION_MOVES,
    OPERATION_ENDS,
    OPERATION_LISTS, /* lists the steps of the operation */
    OPERATION_STEPS, /* advances to one of those steps */
    OPERATION_NEWS_COUNT
} OperationNews;

/* The activity of one external program at one node, as in a TRACE_REAL_CLIENTS record. */
typedef struct RealClients {
    uint32_t connections, answers, moved, ask, errors, lost, waiting;
    SimSpan waits;
} RealClients;

/* Keys and slots stay watched for the rest of the run; heartbeats and load until the next request. */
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
    SimTime after; /* only messages sent at this time or later count */
    uint32_t skip; /* the number of matching messages that pass first */
    SimSpan delay; /* 0 drops the message */
} MessageFault;

typedef struct Command {
    CommandKind kind;
    SimTime time;         /* filled in by sim_submit */
    uint64_t after_event; /* filled in by sim_submit */
    HostId host;          /* HOST_NONE if the command names no host */
    union {
        struct {
            char name[24], zone[24]; /* the hosts whose `zone` is "" share one zone */
            uint32_t ip;
            IpText ip_name; /* if ip is IP_UNNUMBERED (sim/trace/address.h) */
            uint16_t port, bus_port;
            NodeConfig config;
        } add;
        NetProfile profile;
        struct {
            char a[24], b[24];
            NetProfile profile;
        } zone;
        bool power; /* KILL: the machine loses its power, too */
        uint32_t permille;
        NetRule rule;
        struct {
            /* TRACE_TITLE, STEP, SAY, PREDICT, PREDICTED, EXPECT, REPORT, OUTCOME, PICTURE,
             * PACE, or a record of a lesson: BEAT to TAKEAWAY, SCENE or VERDICT. */
            uint32_t type;
            /* EXPECT: held; PREDICT, OUTCOME: answer (1..); PREDICTED: choice; PICTURE, FIGURE: kind;
             * PACE: factor; SCENE: continues; VERDICT: won */
            uint8_t number;
            bool known; /* OUTCOME only: `known` and `question` are as in that record */
            uint32_t question;
        } note;
        /* Command.text has the operation's name, its plan, its steps, what it waits for, or why it ended. */
        struct {
            OperationNews news;
            uint32_t number; /* of the operation; 0 when it begins */
            uint16_t slot;   /* the slot for OPERATION_MOVES; the step number for OPERATION_STEPS */
            HostId from, to;
            uint32_t keys;
            bool done; /* for OPERATION_ENDS */
        } operation;
        uint64_t bytes;
        uint32_t number; /* of a call, a connection, a workload, or the host to connect to */
        struct {
            WorkloadConfig config;
            uint64_t known[BITSET_WORDS_HOSTS]; /* the seed nodes that the client may ask first */
        } workload;
        struct {
            uint32_t conn; /* overlays `number` */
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
        /* Command.text names the program. Command.text2 has three lines: its origin, a sample request, and the
         * reply. */
        RealClients real;
    } u;
    Slice text;  /* CALL: line; NOTE: text (PREDICT: question; REPORT: name). Borrowed. */
    Slice text2; /* PREDICT: choices, one a line; REPORT: value */
} Command;

void command_encode(const Command *command, ByteWriter *out);
/* Decodes a command, reading at most `size` bytes. Its strings point into `texts`, which must outlive it. */
bool command_decode(const uint8_t *bytes, size_t size, Command *command, Text *texts, Error *err);

#endif
