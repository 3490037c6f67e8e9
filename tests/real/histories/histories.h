/* histories.h -- stories of a small cluster, played by virtual nodes and by real redis-servers.
 *
 * A story is a text: a header, then a step a line. What a step did is told by the lines below it,
 * which begin with two blanks; a story without them has not been played yet.
 *
 *     about scenarios/...           for people
 *     story 17                      the seed: identities, random numbers
 *     profile valkey-9.1            the version of all nodes; redis-7.0 without this line
 *     nodes 3 2                     primaries and replicas: A B C, then D E
 *     empty 1                       so many of the primaries, from A on, begin without slots
 *     conf appendonly yes           a line of everybody's redis.conf
 *     grain 30 75                   see "fill"; 1 1 without this line
 *     begin                         the first step: all have started
 *       took 2150 +12               ms until everything was at rest, and from then to the next step
 *       A sees A primary 1 0-5460, ...    only what has changed since the step before
 *     A SET {a}s 5 ; A WAIT 1 500   what node A is asked, twice
 *       = +OK                       the replies
 *       = :1
 *     A waiting BLPOP {a}l 0        another client asks; "A is" tells what becomes of it
 *     A subscriber SUBSCRIBE news   a third client; "A is" lists all that it receives
 *     A fill {f}x 3000000           a hash with so many fields; a virtual node has one for 30 of them,
 *                                   and is 75 times as slow: 30, and 2.5 for the machine that played it
 *     B kill                        start kill stop continue: what happens to the process
 *     B start empty                 without nodes.conf and data, and so with a new ID
 *     B start elsewhere             at an address that nobody had before
 *     B closes its bus              what other nodes send to its bus port vanishes; "B opens its bus"
 *     pause 200                     ms in which nothing is asked
 *
 * Of a key whose name ends with x only the type is told.
 *
 *   history.c    the text
 *   side.c     what both sides have in common: connections, steps
 *   rest.c     what a cluster at rest looks like, as a text
 *   migrations.c  the atomic slot migrations that a node lists
 *   virtual.c  the side of the virtual nodes
 *   follow.c   virtual nodes do what the story tells: `make test` plays the recorded ones
 *   real/      the side of the real servers, and both side by side: `make stories` */
#ifndef REAL_HISTORIES_HISTORIES_H
#define REAL_HISTORIES_HISTORIES_H

#include "tests/real/replies/compare.h"
#include "tests/support/fixture.h"

#define STORY_NODES_MAX 6
#define STORY_TIMEOUT   1000 /* cluster-node-timeout, ms */

/* --- history.c --- */

typedef struct Step {
    char *acts;
    bool played; /* the rest is filled in */
    uint32_t took_ms, lag_ms;
    char *replies; /* a line each */
    char *state;   /* the whole of rest.c */
} Step;

typedef struct Story {
    uint64_t seed;
    char name[64]; /* of its file; empty: its seed */
    char profile[PROFILE_NAME_SIZE];
    uint32_t primaries, replicas, empty, grain, slowness;
    Text about;
    Text conf; /* lines of redis.conf */
    ARRAY_OF(Step) steps;
} Story;

/* False with a sentence on stderr. */
bool story_read(Story *story, const char *path);
void story_write(const Story *story, Text *out);
void story_add(Story *story, const char *acts);
/* What was seen when the step was played. */
void step_record(Step *step, uint32_t took_ms, const Text *replies, const Text *state);
/* The same steps, not played; `without` is left out (no such index: all). */
Story story_copy(const Story *story, uint32_t without);
void story_keep_first(Story *story, uint32_t count); /* keeps so many steps */
void story_deinit(Story *story);
/* The first slot of a primary when the story begins; its last is before that of the next one. */
uint32_t story_first_slot(const Story *story, uint32_t primary);
/* The nodes.conf of this node, for a side that calls the nodes so. */
void story_nodes_conf(const Story *story, const Names *names, uint32_t node, Text *out);
/* The 40 digits by which a node is known on both sides when the story begins. */
void story_id(const Story *story, uint32_t node, char *id);

/* --- side.c --- */

typedef enum Line { LINE_STEPS, LINE_LOOK, LINE_WAITING, LINE_SUBSCRIBER, LINE_COUNT } Line;
typedef enum Deed {
    DEED_START,
    DEED_KILL,
    DEED_STOP,
    DEED_CONTINUE,
    DEED_MOVE,
    DEED_WIPE,
    DEED_CLOSE,
    DEED_OPEN,
    DEED_COUNT
} Deed;

static inline bool deed_starts(Deed deed)
{
    return deed == DEED_START || deed == DEED_MOVE || deed == DEED_WIPE;
}

#define OLD_NAMES_MAX 32

typedef struct OldName {
    char id[64];
    char label[8];
} OldName;

typedef struct Side Side;
typedef struct SideKind {
    bool (*open)(Side *side, uint32_t node, Line line);
    bool (*ask)(Side *side, uint32_t node, Line line, const Slices *words, Text *reply);
    /* A request whose replies may come late, and all that has come; false: the connection ended. */
    bool (*send)(Side *side, uint32_t node, Line line, const Slices *words);
    bool (*glance)(Side *side, uint32_t node, Line line, Text *replies);
    void (*deed)(Side *side, uint32_t node, Deed deed);
    bool (*runs)(Side *side, uint32_t node);
    void (*wait)(Side *side, uint32_t ms);
} SideKind;

struct Side {
    const SideKind *kind;
    uint32_t nodes;
    uint32_t grain; /* of its large keys; 1: they have all fields */
    uint32_t moves; /* so many addresses were given up */
    Names names;
    OldName old[OLD_NAMES_MAX]; /* identities that CLUSTER RESET HARD or an empty disk has ended */
    uint32_t old_count;
    bool open[STORY_NODES_MAX][LINE_COUNT];
    bool stopped[STORY_NODES_MAX], closed[STORY_NODES_MAX];
    bool sent[STORY_NODES_MAX]
             [LINE_COUNT];       /* a blocked client or a subscriber has sent a request */
    const char *list_migrations; /* the request for that; NULL until one has begun */
    uint32_t jitter_ms;          /* the longest random delay before an act */
    Rng jitter;
};

/* Asks, after connecting if need be; false: no answer. */
bool side_ask(Side *side, uint32_t node, Line line, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
const Text *side_reply(void); /* of the last question */
/* Does what a step says; the replies, a line each. */
void side_play(Side *side, const char *acts, Text *replies);

/* --- rest.c --- */

typedef enum Look { LOOK_SHORT, LOOK_WHOLE } Look; /* short: without the values of keys */
/* Three lines a node: what it sees of the cluster, what it is, what keys it has. */
void rest_read(Side *side, Look look, Text *out);
/* Lines of `now` that `before` does not have. */
void rest_changes(const char *before, const char *now, const char *indent, Text *out);
/* `before` with these lines in place of those of the same kind. */
void rest_apply(const char *before, const char *changes, Text *out);

/* --- migrations.c --- */

/* If this request begins an atomic migration, the request that lists them; otherwise NULL. */
const char *migrations_listed_by(const char *request);
/* Appends the slots, direction and state of each migration that the node lists. */
void migrations_append(Side *side, uint32_t node, Text *out);

/* --- virtual.c --- */

/* What a blocked client or a subscriber has received. */
typedef struct Received {
    char bytes[2048];
    uint32_t size;
    bool ended;
} Received;

/* It owns nothing but its Sim: a copy of it and a SimImage are a snapshot. */
typedef struct Virtual {
    Side side; /* first: a Virtual is a Side */
    Fixture fixture;
    uint32_t connections[STORY_NODES_MAX][LINE_COUNT];
    Received received[STORY_NODES_MAX][LINE_COUNT];
    uint32_t firewalls[STORY_NODES_MAX];
} Virtual;

/* The cluster of a story, all processes just started. `chance` gives other random numbers. */
void virtual_open(Virtual *cluster, const Story *story, uint64_t chance);
void virtual_close(Virtual *cluster);
/* From now on acts and packets are delayed by up to so much, as on a busy machine. */
void virtual_set_jitter(Virtual *cluster, uint32_t ms);
void virtual_logs(const Virtual *cluster, Text *out); /* each line after its node, in lower case */
/* Runs until the state is worth reading again, and returns the ms that passed: until a node changes
 * its view of the cluster, or else for about as long as the state has been the same (`quiet_ms`). */
uint32_t virtual_run_to_change(Virtual *cluster, uint32_t quiet_ms);
/* How long from now nothing changes any more, ms; found out on a copy of the run. */
uint32_t virtual_rest_ms(Virtual *cluster);

/* --- follow.c --- */

typedef struct Checkpoint {
    SimImage *image;
    Virtual cluster;
} Checkpoint;

/* Virtual nodes that can return to the beginning of each step. */
typedef struct Follower {
    Virtual cluster;
    ARRAY_OF(Checkpoint) checkpoints; /* by step */
    uint32_t attempts;
    Text logs; /* of the run whose difference the last search reported */
} Follower;

void follower_open(Follower *follower, const Story *story);
void follower_close(Follower *follower);
void follower_begin_step(Follower *follower); /* takes the checkpoint of the next step */
/* The step that was begun last did not end as recorded. Goes back one or several steps, and plays
 * up to step `count` with other random numbers and small delays, at most `attempts` times. True when
 * all steps ended as recorded: what the real servers did is one of the things that can happen.
 * Otherwise `why` has a difference of the furthest step that was reached. */
bool follower_search(Follower *follower, const Story *story, uint32_t count, uint32_t attempts,
                     Text *why);
/* Plays a whole recorded story, with such a search after a difference. */
bool follow(const Story *story, uint32_t attempts, Text *why);
/* The first lines that differ, one below the other. */
void tell_difference(const char *real, const char *ours, Text *out);

#endif
