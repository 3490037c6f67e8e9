/* compare.h -- the same requests to real redis-servers and to virtual nodes, replies compared.
 *
 *   main.c     the run: requests from a grammar, to both, and what differs
 *   real.c     a redis-server process of our own on loopback
 *   wire.c     a client's connection to it
 *   ours.c     virtual nodes, and a connection to each
 *   pair.c     a real and a virtual cluster of the same shape, asked the same
 *   grammar.c  requests from lines of *.grammar
 *   record.c   scripts with recorded replies
 *   scripts.c  random scripts
 *   replies.c  replies made comparable: order, identities, what is random
 *   data.c     the first request after which the data differ */
#ifndef REAL_REPLIES_COMPARE_H
#define REAL_REPLIES_COMPARE_H

#include "sim/base/resp/resp.h"
#include "sim/base/rng.h"
#include "sim/world/sim.h"

#define PAIR_NODES   2
#define NAMES_MAX    8
#define ADDRESS_SIZE 16

/* --- grammar.c --- */

/* How the replies of a line are compared. */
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
    bool steady; /* '!': never made wrong on purpose */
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
 *   @v value  @m member  @i integer  @I small integer  @f float  @d short decimal  @p pattern  @b
 * score bound
 *   @x lexicographic bound  @t seconds far away  @T milliseconds far away  @n slot
 *   @A @B the ID of that node  @u an unknown ID  @C @D "ip port" of the nodes
 *   @a a key of slot 3300 (node A's)  @c a key of slot 7365 (node A's), @e of slot 12182 (B's)
 *   @L a script in Lua  @X a key of a stream  @E ID of an entry  @G end of an interval of them
 * A line "profiles redis-8.6 valkey-9.1" limits the patterns below it to these versions, so a
 * grammar can be empty for `profile`. */
bool grammar_read(Grammar *grammar, const char *path, const char *profile);
void grammar_free(Grammar *grammar);

typedef struct Request {
    const Pattern *pattern;
    Slices words;
    Text bytes; /* what the words point into */
} Request;

/* A request of some pattern; `wrong` of a million are damaged. */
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
/* Sends one request and waits for one reply, whose bytes are `reply`. False: the connection ended,
 * or five seconds passed. */
bool wire_ask(Wire *wire, const Slices *words, Text *reply);
/* A request whose reply may come much later, and what has come so far; false: the connection ended
 * without one. */
bool wire_send(Wire *wire, const Slices *words);
bool wire_take(Wire *wire, Text *reply); /* waits for it, as wire_ask does */
bool wire_glance(Wire *wire, Text *reply);

/* --- scripts.c --- */

void scripts_write(Rng *rng, Text *out); /* one, appended */

/* --- real.c --- */

typedef struct Real Real;
/* Starts redis-server with cluster-enabled yes in a new directory; NULL with a sentence on stderr.
 */
Real *real_start(void);
void real_stop(Real *real);
/* On the connection that real_start opened. */
bool real_ask(Real *real, const Slices *words, Text *reply);
/* The first of the ports that the servers of this program get; otherwise its process number decides. */
void real_choose_ports(uint16_t first);
/* The version of the servers that start from now on: Debian's for redis-7.0, and otherwise the program
 * in REDIS or VALKEY, which make sets. False with a sentence on stderr. */
bool real_choose_profile(const char *profile);
/* The command line tool of that version, which lies beside its server. */
const char *real_cli(void);
const char *real_ip(const Real *real); /* 127.0.0.1, until it moves */
uint16_t real_port(const Real *real);
uint16_t real_bus(const Real *real);
const char *real_version(const Real *real);
uint64_t real_cpu_ns(const Real *real); /* that its main thread has spent on a processor */

/* The same in steps: a server that has a directory (made if `parent` has none) and ports and does
 * not run yet; one that runs with these lines of redis.conf (NULL: with the file that is there). */
Real *real_prepare(const char *parent);
bool real_run(Real *real, const char *conf);
const char *real_directory(const Real *real);
/* Another address of loopback, with the same ports, from the next start on. */
void real_move(Real *real, const char *ip);
void real_wipe(Real *real); /* removes nodes.conf and the data of a server that does not run */
void real_signal(Real *real, int signal);
/* False: it has ended, by itself or by a signal. */
bool real_runs(Real *real);

/* --- ours.c --- */

typedef struct Ours Ours;
Ours *ours_start(uint32_t nodes, const char *profile);
void ours_stop(Ours *ours);
bool ours_ask(Ours *ours, uint32_t node, const Slices *words, Text *reply);
/* The same on a second connection, whose state no request of the first changes. */
bool ours_ask_aside(Ours *ours, uint32_t node, const Slices *words, Text *reply);
void ours_address(const Ours *ours, uint32_t node, char *ip, uint16_t *port);
/* Sends one request on a connection of a simulator and runs until the reply is there, ten seconds
 * at most. */
bool ours_call(Sim *sim, uint32_t connection, const Slices *words, Text *reply);
/* Only sends it: the call's number, for sim_call_status. */
bool ours_send(Sim *sim, uint32_t connection, const Slices *words, uint32_t *call);
/* Virtual time goes on, so that it is no later than the real server's. */
void ours_wait(Ours *ours, uint32_t ms);

/* --- replies.c --- */

/* What the same thing is called on one side. */
typedef struct Names {
    uint32_t nodes;
    char ids[NAMES_MAX][64], ips[NAMES_MAX][ADDRESS_SIZE];
    char ports[NAMES_MAX][8], buses[NAMES_MAX][8];
} Names;

/* The words with "@idA", "@ipB", "@portA", "@busB" as this side calls them. */
void names_translate(const Names *names, const Slices *words, Slices *out);

/* The reply as a text in which the same meaning is the same text: IDs and addresses by letters. */
void reply_comparable(const Text *bytes, Likeness like, const Names *names, Text *out);
/* The reply to EXEC after these requests were queued, each of which has a likeness of its own. */
void reply_comparable_exec(const Text *bytes, Likeness like, const Likenesses *queued,
                           const Names *names, Text *out);

/* --- record.c --- */

/* Records the replies of the real server in a file (tests/support/recorded.h). True when ours are
 * the same. */
bool record_scripts(const char *path);

/* --- pair.c --- */

typedef struct Pair {
    uint32_t nodes;
    Real *real[PAIR_NODES];
    Ours *ours;
    Names real_names, our_names;
    Text real_reply, our_reply;
} Pair;

/* Starts both and lets them come up: all slots to one node, or halves to two. False with a sentence
 * on stderr. */
bool pair_open(Pair *pair, uint32_t nodes, const char *profile);
void pair_close(Pair *pair);
/* Asks node `node` of both; false when one gave no reply. */
bool pair_ask(Pair *pair, uint32_t node, const Slices *words);
/* Time for gossip, on both sides. */
void pair_wait(Pair *pair, uint32_t ms);

/* --- data.c --- */

typedef struct KeyName {
    char *name;
    bool is_random; /* its value is: the time is in it, for example */
} KeyName;

typedef ARRAY_OF(KeyName) KeyNames;

typedef struct Data {
    Pair *pair;
    Wire real[PAIR_NODES];
    KeyNames keys; /* that requests have named */
    Text real_reply, our_reply;
} Data;

/* After pair_open. */
bool data_open(Data *data, Pair *pair);
void data_close(Data *data);
/* After a request with these words: a key that now differs between both sides; NULL: none does. A key that differs
 * after a request with a random result, `is_random`, is not looked at again. */
const char *data_difference(Data *data, const Slices *words, bool is_random);

#endif
