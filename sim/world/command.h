/* command.h -- everything that comes into a run from outside: a Lua line, a click, a RESP request.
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

typedef enum CommandKind { /* what each does stands in commands.def */
#define COMMAND(kind, needs, refusal, fields, allow, carry_out, lua) CMD_##kind,
#include "sim/world/commands.def"
#undef COMMAND
                           CMD_KIND_COUNT
} CommandKind;

/* The host that a command names, and the state in which its process must be. */
typedef enum CommandNeeds {
    NEEDS_NOTHING, /* it names none */
    NEEDS_ANY,     /* a node or a client machine */
    NEEDS_NODE,
    NEEDS_DOWN,
    NEEDS_UP, /* it runs, is frozen, or is starting */
    NEEDS_ALIVE,
    NEEDS_RUNNING,
    NEEDS_FROZEN
} CommandNeeds;

/* text2 of a CMD_CALL by somebody who gives the password of the server, if it has one. */
#define CALL_TRUSTED "trusted"
/* text of a CMD_CONNECT to the second port for clients (AddrState.other_port). */
#define CALL_OTHER_PORT "other-port"

/* text of a CMD_GATE_OPEN of a real client, which has a place in the network (gate.h). Also text2 of a CMD_CLIENT_ADD
 * whose machine stands for real clients: those of the program in `text`, or all. */
#define GATE_EXTERNAL "external"

/* What becomes of an operation. */
typedef enum OperationNews {
    OPERATION_BEGINS,
    OPERATION_PLANS,
    OPERATION_MOVES,
    OPERATION_ENDS,
    OPERATION_LISTS, /* its steps */
    OPERATION_STEPS, /* to one of them */
    OPERATION_NEWS_COUNT
} OperationNews;

/* What a program outside does at a node, as TRACE_REAL_CLIENTS has it. */
typedef struct RealClients {
    uint32_t connections, answers, moved, ask, errors, lost, waiting;
    SimSpan waits;
} RealClients;

/* Keys and slots stay watched for the rest of the run; heartbeats and load until the next request. */
typedef struct WatchRequest {
    bool heartbeats, load;
    bool has_slot;
    uint16_t slot;
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* of heartbeats and load; empty: all nodes */
} WatchRequest;

/* Drops or delays one message that the host of the command will send. */
typedef struct MessageFault {
    HostId to;
    MsgKind kind;
    SimTime after; /* only messages sent at this time or later count */
    uint32_t skip; /* so many of them pass first */
    SimSpan delay; /* 0: it is dropped */
} MessageFault;

typedef struct Command {
    CommandKind kind;
    SimTime time;         /* filled in by sim_submit */
    uint64_t after_event; /* filled in by sim_submit */
    HostId host;          /* HOST_NONE where there is none */
    union {
        struct {
            char name[24], zone[24]; /* zone "" is a zone of its own name */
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
            bool known; /* OUTCOME only, as the record has them */
            uint32_t question;
        } note;
        struct { /* text: the name, the plan, the steps, what it waits for, or why it ended */
            OperationNews news;
            uint32_t number; /* of the operation; 0 when it begins */
            uint16_t slot;   /* MOVES: the others, too; STEPS: the number of the step */
            HostId from, to;
            uint32_t keys;
            bool done; /* ENDED */
        } operation;
        uint64_t bytes;
        uint32_t number; /* of a call, a connection, a workload, or the host to connect to */
        struct {
            WorkloadConfig config;
            uint64_t known[BITSET_WORDS_HOSTS]; /* nodes that it may ask first */
        } workload;
        struct {
            uint32_t conn; /* the same as `number` */
            uint64_t bytes;
        } backlog;
        Machine machine;
        AddrState addr;
        struct {
            AddrState addr; /* ports 0: of a client machine */
            bool hairpin;
        } published;
        struct {
            bool behind;
            SimSpan by;
        } clock;
        WatchRequest watch;
        MessageFault message;
        RealClients real; /* text: the program; text2: from, question, reply, a line each */
    } u;
    Slice text;  /* CALL: line; NOTE: text (PREDICT: question; REPORT: name). Borrowed. */
    Slice text2; /* PREDICT: choices, one a line; REPORT: value */
} Command;

void command_encode(const Command *command, ByteWriter *out);
/* Bounded; the texts point into `texts`, which must outlive the command. */
bool command_decode(const uint8_t *bytes, size_t size, Command *command, Text *texts, Error *err);

#endif
