/* compare.h -- These functions make up build/compare, which sends the same random requests to real redis-servers and to
 * virtual nodes, and reports where the replies or the data differ. Other comparisons with real servers also use them,
 * to start a server and talk to it. */
#ifndef REAL_REPLIES_COMPARE_H
#define REAL_REPLIES_COMPARE_H

#include "sim/base/resp/resp.h"
#include "sim/base/rng.h"
#include "sim/world/sim.h"

#define PAIR_NODES   2
#define NAMES_MAX    8
#define ADDRESS_SIZE 16

/* --- grammar.c --- */

/* How the replies to a request are compared. A character in the grammar's line selects it. */
typedef enum Likeness {
    LIKE_EXACT,
    LIKE_UNORDERED, /* '~': an array whose elements come in any order */
    LIKE_PAIRS,     /* '%': pairs in any order */
    LIKE_SCAN,      /* '=': a cursor and an array in any order */
    LIKE_KIND       /* '?': only the kind of the reply, or the whole error */
} Likeness;

typedef ARRAY_OF(Likeness) Likenesses;

typedef struct Pattern {
    Likeness like;
    bool steady; /* marked '!': its requests are never damaged on purpose */
    char *text;
} Pattern;

typedef struct Grammar {
    ARRAY_OF(Pattern) patterns;
    uint32_t nodes; /* 1, or 2 with a line "nodes 2" */
    char *source;
} Grammar;

/* Reads a file of patterns: a line each, empty ones and those that begin with '#' are skipped.
 *   [a|b c]  nothing, or one of these      (a|b)  one of these      {a}  one to three times
 *   @k @s @l @h @S @z  a key: any, or mostly one that holds a string, list, hash, set, sorted set
 *   @0 an empty word  @F the key of a float  @y a key of a sorted set whose scores are all 0
 *   @v value  @m member  @i integer  @I small integer  @f float  @d short decimal  @p pattern
 *   @b score bound  @x lexicographic bound  @t seconds far away  @T milliseconds far away  @n slot
 *   @A @B the ID of that node  @u an unknown ID  @C @D "ip port" of the nodes
 *   @a a key of slot 3300 (node A's)  @c a key of slot 7365 (node A's), @e of slot 12182 (B's)
 *   @L a script in Lua  @X a key of a stream  @E ID of an entry  @G end of an interval of them
 * A line "profiles redis-8 valkey-9" limits the patterns below it to these versions, so a
 * grammar can be empty for `profile`. */
bool grammar_read(Grammar *grammar, const char *path, const char *profile);
void grammar_free(Grammar *grammar);

typedef struct Request {
    const Pattern *pattern;
    Slices words;
    Text bytes; /* what the words point into */
} Request;

/* Generates a request from a random pattern. `wrong` in a million requests are damaged on purpose. */
void grammar_request(const Grammar *grammar, Rng *rng, uint32_t wrong, Request *request);
void request_free(Request *request);

/* --- wire.c --- */

/* A client's connection on loopback. */
typedef struct Wire {
    int socket; /* -1: not connected */
    Text input;
} Wire;

#define WIRE_CLOSED ((Wire){.socket = -1})

bool wire_open(Wire *wire, const char *ip, uint16_t port);
void wire_close(Wire *wire);
/* Sends one request, and stores the bytes of one reply. Returns false if the connection ended or five seconds
 * passed. */
bool wire_ask(Wire *wire, const Slices *words, Text *reply);
/* wire_send sends a request without waiting for its reply. wire_glance copies what has arrived so far, and returns
 * false if the connection ended without a reply. */
bool wire_send(Wire *wire, const Slices *words);
bool wire_take(Wire *wire, Text *reply); /* waits for one reply, as wire_ask does */
bool wire_glance(Wire *wire, Text *reply);

/* --- scripts.c --- */

void scripts_write(Rng *rng, Text *out); /* appends one random Lua script for EVAL */

/* --- real.c --- */

typedef struct Real Real;
/* Starts redis-server with cluster-enabled yes in a new directory. On failure, prints an error and returns NULL. */
Real *real_start(void);
void real_stop(Real *real);
/* Sends a request on the connection that real_start opened, and waits for the reply. */
bool real_ask(Real *real, const Slices *words, Text *reply);
/* Sets the first port for the real servers that this program starts. By default, its process ID decides. */
void real_choose_ports(uint16_t first);
/* Chooses the version of the servers that start from now on: Debian's for redis-7.0, and otherwise the program in
 * $REDIS or $VALKEY, which make sets. On failure, prints an error and returns false. */
bool real_choose_profile(const char *profile);
/* Returns the command line tool of the chosen server version, which lies beside the server. */
const char *real_cli(void);
const char *real_ip(const Real *real); /* 127.0.0.1, unless real_move changed it */
uint16_t real_port(const Real *real);
uint16_t real_bus(const Real *real);
const char *real_version(const Real *real);
uint64_t real_cpu_ns(const Real *real); /* the CPU time of the server's main thread */

/* These start a server in two steps. real_prepare chooses its ports and makes its directory inside `parent`. real_run
 * starts it with these lines of redis.conf (NULL: with the existing file). */
Real *real_prepare(const char *parent);
bool real_run(Real *real, const char *conf);
const char *real_directory(const Real *real);
/* Gives the server another loopback address, with the same ports, from its next start on. */
void real_move(Real *real, const char *ip);
void real_wipe(Real *real); /* removes nodes.conf and the data of a server that does not run */
void real_signal(Real *real, int signal);
/* Returns false if the server's process has ended, by itself or by a signal. */
bool real_runs(Real *real);

/* --- ours.c --- */

typedef struct Ours Ours;
Ours *ours_start(uint32_t nodes, const char *profile);
void ours_stop(Ours *ours);
bool ours_ask(Ours *ours, uint32_t node, const Slices *words, Text *reply);
/* Asks a virtual node on a second connection, whose state the requests of ours_ask do not change. */
bool ours_ask_aside(Ours *ours, uint32_t node, const Slices *words, Text *reply);
void ours_address(const Ours *ours, uint32_t node, char *ip, uint16_t *port);
/* Sends one request on a connection of a simulator, and runs until the reply arrives, for ten seconds at most. */
bool ours_call(Sim *sim, uint32_t connection, const Slices *words, Text *reply);
/* Sends a request without waiting for the reply. *call is its number, for sim_call_status. */
bool ours_send(Sim *sim, uint32_t connection, const Slices *words, uint32_t *call);
/* Advances virtual time, so that it keeps up with the real server's clock. */
void ours_wait(Ours *ours, uint32_t ms);

/* --- replies.c --- */

/* The IDs, addresses and ports of the nodes on one side of the comparison, real or virtual. */
typedef struct Names {
    uint32_t nodes;
    char ids[NAMES_MAX][64], ips[NAMES_MAX][ADDRESS_SIZE];
    char ports[NAMES_MAX][8], buses[NAMES_MAX][8];
} Names;

/* Copies the words, replacing placeholders such as "@idA", "@ipB", "@portA" and "@busB" by the values in `names`. */
void names_translate(const Names *names, const Slices *words, Slices *out);

/* Formats a reply so that equivalent replies give the same text. Letters of nodes replace their IDs and addresses. */
void reply_comparable(const Text *bytes, Likeness like, const Names *names, Text *out);
/* Like reply_comparable, for the reply to EXEC. `queued` says how to compare the reply to each queued request. */
void reply_comparable_exec(const Text *bytes, Likeness like, const Likenesses *queued,
                           const Names *names, Text *out);

/* --- record.c --- */

/* Records a real server's replies to the scripts of a file (recorded.h). Returns whether virtual nodes agree. */
bool record_scripts(const char *path);

/* --- pair.c --- */

typedef struct Pair {
    uint32_t nodes;
    Real *real[PAIR_NODES];
    Ours *ours;
    Names real_names, our_names;
    Text real_reply, our_reply;
} Pair;

/* Starts a real and a virtual cluster, each with all slots on one node, or half on each of two. On failure, prints an
 * error and returns false. */
bool pair_open(Pair *pair, uint32_t nodes, const char *profile);
void pair_close(Pair *pair);
/* Sends a request to this node of the real and of the virtual cluster. Returns false if either gave no reply. */
bool pair_ask(Pair *pair, uint32_t node, const Slices *words);
/* Lets time pass in the real and in the virtual cluster, for gossip to spread. */
void pair_wait(Pair *pair, uint32_t ms);

/* --- data.c --- */

typedef struct KeyName {
    char *name;
    bool is_random; /* its value is not reproducible, for example because it contains the time */
} KeyName;

typedef ARRAY_OF(KeyName) KeyNames;

typedef struct Data {
    Pair *pair;
    Wire real[PAIR_NODES];
    KeyNames keys; /* that requests have named */
    Text real_reply, our_reply;
} Data;

/* Prepares to compare the keys of the real and the virtual cluster. Call it after pair_open. */
bool data_open(Data *data, Pair *pair);
void data_close(Data *data);
/* Call it after the request `words`. Returns a key that now differs between the real and the virtual cluster, or NULL.
 * A key that differs after a request with a random result (`is_random`) is ignored from then on. */
const char *data_difference(Data *data, const Slices *words, bool is_random);

#endif
