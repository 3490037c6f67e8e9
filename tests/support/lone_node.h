/* lone_node.h -- A LoneNode is one cluster node without a network, so that a test can check one rule at a time: it
 * fills in the node's table directly, and reads the effects.
 *
 * Identity i has the ID "00ii000...", so that IDs are ordered like numbers. The node itself is LONE_SELF, in the
 * middle, and its clock starts at LONE_START_MS. The trace level is 2; links are connected unless a test closes
 * them. */
#ifndef SUPPORT_LONE_NODE_H
#define SUPPORT_LONE_NODE_H

#include "sim/cluster/admin/admin.h"
#include "sim/cluster/node.h"
#include "sim/trace/record.h"

#define LONE_NODES    16
#define LONE_SELF     5
#define LONE_START_MS (NODE_CLOCK_BASE_MS + 1000000u)

typedef struct LoneNode {
    Directory directory;
    MsgPool *msgs;
    BitPool *slots;
    EffectList out;
    Rng rng;
    Rules rules;
    NodeFacts facts;
    AddrState addrs[LONE_NODES + 8];
    uint32_t addr_count;
    NodeConfig config; /* the initial configuration; the node timeout is 2000 ms */
    NodeEnv env;
    Node *node;
    Text reply;
    uint32_t slot_keys[SLOT_COUNT];
} LoneNode;

LoneNode *lone_create(void);
/* Creates a replica of node 6. Nodes 7 and 8 are the other primaries, and the current epoch is 3. */
LoneNode *lone_create_replica(void);
void lone_destroy(LoneNode *lone);

void lone_wait(LoneNode *lone, uint32_t ms);
/* These set the table entries of other nodes. Slots are given as ranges, "" for none. */
void lone_primary(LoneNode *lone, NodeId node, uint64_t epoch, const char *ranges);
void lone_replica(LoneNode *lone, NodeId node, NodeId primary, uint64_t offset);
void lone_flag(LoneNode *lone, NodeId node, uint16_t flags, bool on);
/* These set the node's own role and epochs. */
void lone_be_primary(LoneNode *lone, uint64_t epoch, const char *ranges);
void lone_be_replica(LoneNode *lone, NodeId primary);
void lone_epochs(LoneNode *lone, uint64_t current, uint64_t last_vote);

SlotsId lone_slots(LoneNode *lone, const char *ranges);
/* Returns the slots that the table lists for `node`, as ranges; "" for none. Valid until the next call. */
const char *lone_ranges(LoneNode *lone, NodeId node);
/* Returns the header that `sender` would write, judging by its table entry. The message belongs to the caller. */
Msg lone_msg(LoneNode *lone, MsgKind kind, NodeId sender);

/* Discards the node's effects and trace records. The functions below inspect those produced since. */
void lone_clear(LoneNode *lone);
uint32_t lone_effects(const LoneNode *lone, EffectKind kind);
const Effect *lone_effect(const LoneNode *lone, EffectKind kind); /* the last one, or NULL */
uint32_t lone_notes(const LoneNode *lone, TraceType type);
const TraceRecord *lone_note(const LoneNode *lone, TraceType type); /* the last one, or NULL */
uint32_t lone_sent(const LoneNode *lone, MsgKind kind);
const Msg *lone_message(const LoneNode *lone, MsgKind kind); /* the last one sent, or NULL */
bool lone_sent_to(const LoneNode *lone, MsgKind kind, NodeId node);

/* Executes a CLUSTER command, and returns the reply. Spaces separate the words; "#5" stands for the ID of node 5. */
const char *lone_command(LoneNode *lone, const char *line);

/* Returns whether the array of slot owners, the slot sets of the peers, and the slot counts agree. */
bool lone_is_consistent(const LoneNode *lone);

/* CU_ASSERT that prints row, got and want. */
#define EXPECT_EQ_IN(row, got, want)                                                               \
    expect_equal((row), #got, (uint64_t)(got), (uint64_t)(want), __FILE__, __LINE__)
#define EXPECT_TEXT_IN(row, got, want) expect_text((row), (got), (want), __FILE__, __LINE__)
void expect_equal(const char *row, const char *what, uint64_t got, uint64_t want, const char *file,
                  int line);
void expect_text(const char *row, const char *got, const char *want, const char *file, int line);

#endif
