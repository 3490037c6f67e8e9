/* gossip_brief.h -- These functions are fast paths for writing and reading a gossip section.
 *
 * The rules are in gossip.c (protocol.md §3.5, §3.9). With NodeEnv.long_way the fast paths are off; test_long_way and
 * test_cron compare whole runs with and without them.
 *
 * Brief sections: an entry about a healthy node holds only the node and the second of its last pong, 4 bytes instead of
 * 8. A receiver needs the flags only if it does not know the node or suspects it, and then finds them in the sender's
 * row of flags (BriefEntry). With 700 nodes, this makes a message a sixth cheaper.
 *
 * A receiver that knows the node as healthy compares one word (Derived.heard). A receiver that holds failure reports
 * uses gossip_batch.c.
 *
 * PFAIL records: in a partition there are hundreds. Their entries are written once, and messages share them until a
 * flag or a pong time changes. */
#ifndef CLUSTER_GOSSIP_BRIEF_H
#define CLUSTER_GOSSIP_BRIEF_H

#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/config/rule.h"

/* --- shared with gossip.c --- */

/* The values that apply to all entries of one gossip section. */
typedef struct Section {
    NodeId sender; /* NODE_NONE: not in the table */
    bool reports;  /* the sender may report failures, which requires a primary (§5.2) */
    /* The entries can withdraw the sender's reports, and trigger a count of the reports. */
    bool counts;
    bool introduces;    /* unknown nodes in it are added to the table (§4.4) */
    NodeMs pong_max;    /* later pong times are ignored; 0 if the rule is off and all are ignored */
    int32_t second_max; /* pong_max in the units of Derived.heard, for the fast paths */
    const AddrRow *addr_row; /* Msg.addr_row */
} Section;

/* Processes one entry by the full rules. */
void gossip_take_entry(Node *self, const GossipEntry *entry, const Section *section, NodeEnv *env);

static inline GossipEntry gossip_about(const Node *self, NodeId node)
{
    return (GossipEntry){
        .node = node,
        .flags = self->derived.traits[node] & TRAIT_FLAGS,
        .pong_s = peer_pong_s(self, node),
    };
}

#define GOSSIP_TRIES 3 /* random draws allowed for each wanted entry */

/* Returns a value that no element of out->stamps has, and grows that array to `count` identities. A section marks the
 * nodes that it names with this value. */
uint8_t gossip_stamp(EffectList *out, uint32_t count);

/* --- the fast paths --- */

/* gossip_fill_quickly writes the random entries of a section (§3.5 step 2) and returns their number. It returns
 * GOSSIP_LONG_WAY if it has done nothing; the caller must then apply the full rules. */
#define GOSSIP_LONG_WAY UINT32_MAX
uint32_t gossip_fill_quickly(Node *self, Msg *msg, uint32_t wanted, NodeId receiver, NodeEnv *env);
/* Writes the entries about these nodes, in the brief form if possible. */
void gossip_write(const Node *self, Msg *msg, const NodeId *nodes, uint32_t count,
                  const NodeEnv *env);
/* Appends the PFAIL records (§3.5 step 3), at most `wanted`, to the `count` entries so far. Returns their number. */
uint32_t gossip_add_pfails(Node *self, Msg *msg, uint32_t count, uint32_t wanted,
                           const NodeEnv *env);

#define GOSSIP_SHARED_MIN 8 /* fewer PFAIL entries are copied, since they fit into a cache line */

/* Returns true if this many PFAIL entries are shared between messages, instead of being copied into each. */
static inline bool gossip_shares(uint32_t pfails, const NodeEnv *env)
{
    return pfails >= GOSSIP_SHARED_MIN && !env->long_way;
}

/* Returns false if it is certain that the section withdraws no report. */
static inline bool gossip_may_withdraw(const Node *self, const Section *section)
{
    return section->counts && failure_may_have_reported(self, section->sender);
}

void gossip_take_quickly(Node *self, const Msg *msg, Section *section, NodeEnv *env);
/* Processes the entries from `first` on (gossip_batch.c). Requires a trace level below 2 and
 * failure_batch_is_possible. */
void gossip_take_batch(Node *self, const Msg *msg, uint32_t first, const Section *section,
                       NodeEnv *env);

#endif
