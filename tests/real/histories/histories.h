/* histories.h -- This module plays stories of a small cluster on two sides, virtual nodes and real redis-servers, to
 * find where they differ. `make stories` plays both sides; `make test` plays recorded stories on virtual nodes.
 *
 * A story is a text file: a header, then one step per line. The results of a step are in the lines below it,
 * which begin with two blanks; a story without them has not been played yet.
 *
 *     about scenarios/...           a comment
 *     story 17                      the seed: identities, random numbers
 *     profile valkey-9.1            the version of all nodes; redis-7.0 without this line
 *     nodes 3 2                     primaries and replicas: A B C, then D E
 *     empty 1                       this many of the primaries, from A on, begin without slots
 *     conf appendonly yes           a line of every node's redis.conf
 *     grain 30 75                   see "fill"; 1 1 without this line
 *     begin                         the first step: all have started
 *       took 2150 +12               ms until everything was at rest, and from then to the next step
 *       A sees A primary 1 0-5460, ...    only what has changed since the step before
 *     A SET {a}s 5 ; A WAIT 1 500   two requests to node A
 *       = +OK                       the replies
 *       = :1
 *     A waiting BLPOP {a}l 0        another client asks; the line "A is" shows its result
 *     A subscriber SUBSCRIBE news   a third client; "A is" lists all that it receives
 *     A fill {f}x 3000000           a hash with this many fields; a virtual node stores one in 30 of them,
 *                                   and is 75 times as slow: 30, and 2.5 for the machine that played it
 *     B kill                        start kill stop continue: what happens to the process
 *     B start empty                 without nodes.conf and data, and so with a new ID
 *     B start elsewhere             at an address that no node had before
 *     B closes its bus              what other nodes send to its bus port vanishes; "B opens its bus"
 *     pause 200                     ms without requests
 *
 * Of a key whose name ends with x only the type is recorded. */
#ifndef REAL_HISTORIES_HISTORIES_H
#define REAL_HISTORIES_HISTORIES_H

#include "tests/real/replies/compare.h"
#include "tests/support/fixture.h"

#define STORY_NODES_MAX 6
#define STORY_TIMEOUT   1000 /* cluster-node-timeout, ms */

/* --- history.c --- */

typedef struct Step {
    char *acts;
    bool played; /* the fields below hold the step's results */
    uint32_t took_ms, lag_ms;
    char *replies; /* one line for each reply */
    char *state;   /* the whole state after the step, as rest_read writes it */
} Step;

typedef struct Story {
    uint64_t seed;
    char name[64]; /* of the story's file; if empty, the seed names the story */
    char profile[RELEASE_TEXT_SIZE];
    uint32_t primaries, replicas, empty, grain, slowness;
    Text about;
    Text conf; /* lines of redis.conf */
    ARRAY_OF(Step) steps;
} Story;

/* Reads a story file. On failure, prints an error and returns false. */
bool story_read(Story *story, const char *path);
void story_write(const Story *story, Text *out);
void story_add(Story *story, const char *acts);
/* Stores the results of a played step. */
void step_record(Step *step, uint32_t took_ms, const Text *replies, const Text *state);
/* Copies the story without its results, and without the step at index `without`, if there is such a step. */
Story story_copy(const Story *story, uint32_t without);
void story_keep_first(Story *story, uint32_t count); /* drops all later steps */
void story_deinit(Story *story);
Rules story_rules(const Story *story); /* those of its profile */
/* Returns the first slot that a primary owns when the story begins. Its range ends where the next primary's begins. */
uint32_t story_first_slot(const Story *story, uint32_t primary);
/* Writes the node's initial nodes.conf, with the IDs and addresses in `names`. */
void story_nodes_conf(const Story *story, const Names *names, uint32_t node, Text *out);
/* Writes the 40-digit ID that the node has on both sides when the story begins. */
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
    /* `send` does not wait for a reply. `glance` gets all that has arrived; false means that the connection ended. */
    bool (*send)(Side *side, uint32_t node, Line line, const Slices *words);
    bool (*glance)(Side *side, uint32_t node, Line line, Text *replies);
    void (*deed)(Side *side, uint32_t node, Deed deed);
    bool (*runs)(Side *side, uint32_t node);
    void (*wait)(Side *side, uint32_t ms);
} SideKind;

struct Side {
    const SideKind *kind;
    uint32_t nodes;
    uint32_t grain; /* "fill" stores one in `grain` fields of a hash; 1: all of them */
    uint32_t moves; /* how often a node has started at a new address */
    Names names;
    OldName old[OLD_NAMES_MAX]; /* identities that CLUSTER RESET HARD or an empty disk has ended */
    uint32_t old_count;
    bool open[STORY_NODES_MAX][LINE_COUNT];
    bool stopped[STORY_NODES_MAX], closed[STORY_NODES_MAX];
    bool sent[STORY_NODES_MAX]
             [LINE_COUNT];       /* a blocked client or a subscriber has sent a request */
    const char *list_migrations; /* the command to list atomic migrations; NULL until one begins */
    uint32_t jitter_ms;          /* the longest random delay before each action of a step */
    Rng jitter;
};

/* Sends a request and waits for the reply, connecting first if necessary. Returns false if there is no reply. */
bool side_ask(Side *side, uint32_t node, Line line, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
const Text *side_reply(void); /* the reply to the last request */
/* Performs the actions of a step, which " ; " separates, and appends one line for each reply. */
void side_play(Side *side, const char *acts, Text *replies);

/* --- rest.c --- */

typedef enum Look { LOOK_SHORT, LOOK_WHOLE } Look; /* short: without the values of keys */
/* Writes the cluster's state as three lines for each node: its view of the cluster, its own state, and its keys. */
void rest_read(Side *side, Look look, Text *out);
/* Appends the lines of the state `now` that the state `before` does not have. */
void rest_changes(const char *before, const char *now, const char *indent, Text *out);
/* Appends the state `before`, in which each line of `changes` replaces the line of the same node and kind. */
void rest_apply(const char *before, const char *changes, Text *out);

/* --- migrations.c --- */

/* If the request begins an atomic slot migration, returns the command that lists such migrations; otherwise NULL. */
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

/* The side of the virtual nodes. It owns nothing but its Sim, so a copy of it and a SimImage make a snapshot. */
typedef struct Virtual {
    Side side; /* must be first, so that a Side pointer can be cast to a Virtual */
    Fixture fixture;
    uint32_t connections[STORY_NODES_MAX][LINE_COUNT];
    Received received[STORY_NODES_MAX][LINE_COUNT];
    uint32_t firewalls[STORY_NODES_MAX];
} Virtual;

/* Starts the story's cluster on virtual nodes. Different values of `chance` give different random numbers. */
void virtual_open(Virtual *cluster, const Story *story, uint64_t chance);
void virtual_close(Virtual *cluster);
/* Delays all later actions and packets by up to `ms`, as on a busy machine. */
void virtual_set_jitter(Virtual *cluster, uint32_t ms);
void virtual_logs(const Virtual *cluster, Text *out); /* prefixes each line with a, b, ... */
/* Runs until the state is worth reading again, and returns the ms that passed: until a node changes
 * its view of the cluster, or else for about as long as the state has been the same (`quiet_ms`). */
uint32_t virtual_run_to_change(Virtual *cluster, uint32_t quiet_ms);
/* Returns the ms from now until the cluster's state stops changing. It runs ahead, and then restores the simulator. */
uint32_t virtual_rest_ms(Virtual *cluster);

/* --- follow.c --- */

typedef struct Checkpoint {
    SimImage *image;
    Virtual cluster;
} Checkpoint;

/* Virtual nodes that can return to the beginning of each step. */
typedef struct Follower {
    Virtual cluster;
    ARRAY_OF(Checkpoint) checkpoints; /* one for each step */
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
/* Plays a recorded story on virtual nodes, with follower_search after a difference. Returns whether all agrees. */
bool follow(const Story *story, uint32_t attempts, Text *why);
/* Appends the first lines in which the two texts differ, the real line above the simulated one. */
void tell_difference(const char *real, const char *ours, Text *out);

#endif
