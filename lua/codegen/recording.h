/* recording.h -- A Recording holds the commands of a recorded run together with their results: the number that each was
 * assigned, when a call was answered, and the requests of real clients. The files of lua/codegen write the scenario
 * from it. */
#ifndef CODEGEN_RECORDING_H
#define CODEGEN_RECORDING_H

#include "lua/codegen/codegen.h"
#include "lua/codegen/line.h"
#include "lua/codegen/request.h"
#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"

typedef struct Outcome { /* the result of one command */
    SimTime ended;       /* when the command's Redis request ended; SIM_TIME_MAX if never */
    uint32_t given;      /* the number of what the command created, such as a host or connection */
    bool is_error;       /* the command's Redis request got an error reply, or no reply */
    bool is_empty;       /* the command's Redis request got an empty array as its reply */
    bool is_told;        /* the command is dealt with, and needs no further line of Lua */
} Outcome;

typedef enum Answer { ANSWER_NONE, ANSWER_FINE, ANSWER_ERROR, ANSWER_ELSEWHERE } Answer;

typedef struct Asked {   /* a request of a real client */
    SimTime time, ended; /* ended: when the reply came; SIM_TIME_MAX if none did */
    uint32_t command; /* the index of the simulator command that carried the request's last byte */
    uint32_t conn;
    bool is_told;  /* the generated scenario already covers this request */
    Answer answer; /* the kind of reply; ANSWER_ELSEWHERE is MOVED or ASK */
    Request request;
} Asked;

/* A connection of a real client; Recording.callers is indexed by its number. */
typedef struct Caller {
    HostId host;
    Text unread;       /* the bytes of a request that is not complete yet */
    Text unread_reply; /* the bytes of a reply that is not complete yet */
    /* The index in Recording.asked from which to search for the connection's oldest unanswered request. */
    uint32_t first;
    bool is_lost; /* the client's bytes are not valid RESP, so they cannot be parsed */
    bool moves_slots;
    bool has_state; /* its requests depend on the state of the connection, as after MULTI */
    /* The request that authenticated this connection, as an index of Recording.asked plus 1; 0 if none did. */
    uint32_t password;
    bool is_open; /* the generated scenario has already opened this connection */
} Caller;

typedef struct Identity { /* from `time` on, the host has this node ID */
    SimTime time;
    HostId host;
    char id[NODE_ID_SIZE];
} Identity;

typedef struct Recording {
    const Trace *recorded;
    TraceState state;  /* the state of the cluster at the end of the recorded run */
    bool has_diverged; /* simulating the commands again did not reproduce the recorded run */
    ARRAY_OF(Outcome) outcomes; /* the result of each command, by its index in the trace */
    uint64_t replicas[BITSET_WORDS_HOSTS]; /* hosts that were replicas before the first failover */
    ARRAY_OF(Identity) identities;
    ARRAY_OF(Asked) asked;
    ARRAY_OF(Caller) callers;
    uint32_t asked_sent; /* how many of the real clients' requests have been simulated again */
    Text words;          /* the arguments of all requests (request.h) */
} Recording;

/* Reads a trace. Returns false and sets *err if one of its commands cannot be decoded. */
[[nodiscard]] bool recording_read(Recording *recording, const Trace *recorded,
                                  const ScriptEngine *scripts, Error *err);
void recording_deinit(Recording *recording);
/* Decodes command `index`. Its strings are valid until the next call with the same `texts`. */
void recording_command(const Recording *recording, uint32_t index, Command *command, Text *texts);
/* Returns the host that had this node ID at `time`, or HOST_NONE. */
HostId recording_host_with_id(const Recording *recording, Slice id, SimTime time);

/* --- the steps of recording_read --- */

bool recording_is_call(CommandKind kind);
bool recording_opens_connection(CommandKind kind);
bool recording_uses_connection(CommandKind kind); /* true if Command.u.number is a connection */
/* Finds the number of the connection that each opening command created, and stores it in Outcome.given. */
void recording_number_connections(Recording *recording);
/* Stores when and how each Redis request of the script ended, according to `trace`. The simulator numbers these
 * requests; commands[n] is the index, plus 1, of the command that sent request n. */
void recording_read_calls(Recording *recording, const Trace *trace, const uint32_t *commands,
                          uint32_t count);
void recording_read_replicas(Recording *recording, const Trace *trace);
[[nodiscard]] bool recording_resimulate(Recording *recording, const ScriptEngine *scripts,
                                        Error *err);

#endif
