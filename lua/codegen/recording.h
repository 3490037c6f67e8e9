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
    SimTime ended;       /* when a call was answered or abandoned; SIM_TIME_MAX if never */
    uint32_t given;      /* the number that sim_submit assigned */
    bool is_error;       /* a call got an error reply, or no reply */
    bool is_empty;       /* a call got an empty array */
    bool is_told;        /* the scenario already covers this command */
} Outcome;

typedef enum Answer { ANSWER_NONE, ANSWER_FINE, ANSWER_ERROR, ANSWER_ELSEWHERE } Answer;

typedef struct Asked {   /* a request of a real client */
    SimTime time, ended; /* ended: when the reply came; SIM_TIME_MAX if none did */
    uint32_t command;    /* the index of the command that carried its last byte */
    uint32_t conn;
    bool is_told;  /* the scenario already covers this request */
    Answer answer; /* ANSWER_ELSEWHERE is MOVED or ASK */
    Request request;
} Asked;

/* A connection of a real client; Recording.callers is indexed by its number. */
typedef struct Caller {
    HostId host;
    Text unread;       /* the beginning of a request */
    Text unread_reply; /* the beginning of a reply */
    /* Its oldest request without a reply, as an index of Recording.asked. */
    uint32_t first;
    bool is_lost; /* the client does not speak RESP */
    bool moves_slots;
    bool has_state; /* its requests depend on the state of the connection, as after MULTI */
    /* The request that gave the password, as an index of Recording.asked plus 1. */
    uint32_t password;
    bool is_open; /* the scenario has opened the connection */
} Caller;

typedef struct Identity { /* from `time` on, the host has this node ID */
    SimTime time;
    HostId host;
    char id[NODE_ID_SIZE];
} Identity;

typedef struct Recording {
    const Trace *recorded;
    TraceState state;           /* at the end of the run */
    bool has_diverged;          /* the run had to be simulated again, and came out differently */
    ARRAY_OF(Outcome) outcomes; /* by command */
    uint64_t replicas[BITSET_WORDS_HOSTS]; /* hosts that were replicas before the first failover */
    ARRAY_OF(Identity) identities;
    ARRAY_OF(Asked) asked;
    ARRAY_OF(Caller) callers;
    uint32_t asked_sent; /* the number of `asked` that resimulate.c has sent */
    Text words;          /* the arguments of all requests (request.h) */
} Recording;

/* Reads a trace. Returns false and sets *err if one of its commands cannot be decoded. */
bool recording_read(Recording *recording, const Trace *recorded, const ScriptEngine *scripts,
                    Error *err);
void recording_deinit(Recording *recording);
/* Decodes command `index`. Its strings are valid until the next call with the same `texts`. */
void recording_command(const Recording *recording, uint32_t index, Command *command, Text *texts);
/* Returns the host that had this node ID at `time`, or HOST_NONE. */
HostId recording_host_with_id(const Recording *recording, Slice id, SimTime time);

/* --- the steps of recording_read --- */

bool recording_is_call(CommandKind kind);
bool recording_opens_connection(CommandKind kind);
bool recording_uses_connection(CommandKind kind); /* true if Command.u.number is a connection */
/* Sets Outcome.given of the commands that open a connection. */
void recording_number_connections(Recording *recording);
/* Sets the ends of calls from the records of `trace`. commands[call] is the call's command plus 1. */
void recording_read_calls(Recording *recording, const Trace *trace, const uint32_t *commands,
                          uint32_t count);
void recording_read_replicas(Recording *recording, const Trace *trace);
bool recording_resimulate(Recording *recording, const ScriptEngine *scripts, Error *err);

#endif
