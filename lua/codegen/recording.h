/* recording.h -- the commands of a recorded run, with what its records say about each: the number that it was
 * given, when a call was answered, and what clients outside have asked. Shared by the files of lua/codegen.
 *
 *   line.c      one command as a line        cluster.c   nodes that come: cluster { ... }, node { ... }
 *   emit.c      which file tells what        client.c    clients with a workload
 *   narration.c     say, step, predict, ...      picture.c   what is shown beside it
 *   call.c      command lines of a script    operator.c  redis-cli --cluster of a script
 *   request.c   what a request is about      external.c   clients outside, request by request
 *   traffic.c   an application's requests    moves.c     slots that went by the hands of redis-cli
 *   slot_calls.c  commands for one slot      loops.c     repeated lines as loops
 *   like.c      clusters that are like a real one
 *   lesson.c    beat, figure, takeaway, ...    terminal.c  typed lines
 *   recording.c reads commands and records    codegen.c    the whole text, with its waits
 *   connections.c  numbers of connections    resimulate.c  replies that a trace does not store */
#ifndef CODEGEN_RECORDING_H
#define CODEGEN_RECORDING_H

#include "lua/codegen/codegen.h"
#include "lua/codegen/line.h"
#include "lua/codegen/request.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"

typedef struct Outcome { /* of a command */
    SimTime ended;       /* of a call: when it was answered or given up; SIM_TIME_MAX: never */
    uint32_t given;      /* the number that sim_submit gave */
    bool is_error;       /* of a call: the answer was an error, or none came */
    bool is_empty;       /* of a call: the answer was an empty array */
    bool is_told;        /* nothing is left to say of it */
} Outcome;

typedef enum Answer { ANSWER_NONE, ANSWER_FINE, ANSWER_ERROR, ANSWER_ELSEWHERE } Answer;

typedef struct Asked {   /* a request of a client outside */
    SimTime time, ended; /* ended: its answer came; SIM_TIME_MAX: none did */
    uint32_t command;    /* that brought its last byte */
    uint32_t conn;
    bool is_told;  /* nothing is left to say of it */
    Answer answer; /* ELSEWHERE: MOVED or ASK */
    Request request;
} Asked;

typedef struct Caller { /* a connection from outside, by its number */
    HostId host;
    Text unread;       /* the beginning of a request */
    Text unread_reply; /* the beginning of one */
    uint32_t
        first;    /* of its requests the oldest without an answer, as an index of Recording.asked */
    bool is_lost; /* it does not speak the protocol */
    bool moves_slots;
    bool has_state;    /* what it says has a meaning only on this connection */
    uint32_t password; /* the request that gave it, as an index of Recording.asked, plus one */
    bool is_open;      /* in the scenario */
} Caller;

typedef struct Identity { /* a process begins to have it */
    SimTime time;
    HostId host;
    char id[NODE_ID_SIZE];
} Identity;

typedef struct Recording {
    const Trace *recorded;
    TraceState state;           /* at the end of the run */
    bool has_diverged;          /* it had to be simulated again, and was not the same run */
    ARRAY_OF(Outcome) outcomes; /* by command */
    uint64_t replicas[BITSET_WORDS_HOSTS]; /* hosts that were replicas before the first failover */
    ARRAY_OF(Identity) identities;
    ARRAY_OF(Asked) asked;
    ARRAY_OF(Caller) callers;
    uint32_t asked_sent; /* how many of them resimulate.c has sent */
    Text words;          /* of all requests (request.h) */
} Recording;

/* False and *err when the trace holds something that is no command. */
bool recording_read(Recording *recording, const Trace *recorded, const ScriptEngine *scripts,
                    Error *err);
void recording_deinit(Recording *recording);
/* One command. The texts are its until the next call with the same `texts`. */
void recording_command(const Recording *recording, uint32_t index, Command *command, Text *texts);
/* The node that had this ID then; HOST_NONE. */
HostId recording_host_with_id(const Recording *recording, Slice id, SimTime time);

/* --- the steps of recording_read --- */

bool recording_is_call(CommandKind kind);
bool recording_opens_connection(CommandKind kind);
bool recording_uses_connection(CommandKind kind); /* its number is in Command.u.number */
/* Sets Outcome.given of the commands that open a connection. */
void recording_number_connections(Recording *recording);
/* Sets the ends of calls from the records of `trace`. commands[call] is the call's command plus 1. */
void recording_read_calls(Recording *recording, const Trace *trace, const uint32_t *commands,
                          uint32_t count);
void recording_read_replicas(Recording *recording, const Trace *trace);
bool recording_resimulate(Recording *recording, const ScriptEngine *scripts, Error *err);

#endif
