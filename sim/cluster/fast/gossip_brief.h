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
    NodeId sender; /* the node that sent the gossip; NODE_NONE if the receiver does not know it */
    bool reports;  /* the sender's failure reports are accepted, since it is a primary (§5.2) */
    /* The entries can withdraw the sender's failure reports, and make the receiver check the quorum for FAIL. */
    bool counts;
    bool introduces;    /* the receiver adds unknown nodes that the gossip names (§4.4) */
    NodeMs pong_max;    /* gossiped pong times after this are ignored; 0 to ignore all */
    int32_t second_max; /* the latest accepted pong time, in seconds since Derived.heard_base_s */
    const AddrRow *addr_row; /* the addresses the sender knows; NULL if the run's defaults */
} Section;

/* Processes one gossip entry by the rules of the protocol, without any fast path. */
void gossip_take_entry(Node *self, const GossipEntry *entry, const Section *section, NodeEnv *env);

static inline GossipEntry gossip_about(const Node *self, NodeId node)
{
    return (GossipEntry){
        .node = node,
        .flags = self->derived.traits[node] & TRAIT_FLAGS,
        .pong_s = peer_pong_s(self, node),
    };
}

#define GOSSIP_TRIES 3 /* random draws of a peer allowed for each wanted gossip entry */

/* Starts a gossip section, and returns a new serial number for it. Storing that in out->stamps[node] marks a node as
 * already named, so that the section names none twice. Grows that array to `count` nodes. */
uint8_t gossip_stamp(EffectList *out, uint32_t count);

/* --- the fast paths --- */

/* gossip_fill_quickly writes the random entries of a gossip section (§3.5 step 2) and returns their number. It returns
 * this value if it has done nothing; the caller must then write them without the fast path. */
#define GOSSIP_LONG_WAY UINT32_MAX
uint32_t gossip_fill_quickly(Node *self, Msg *msg, uint32_t wanted, NodeId receiver, NodeEnv *env);
/* Writes the gossip entries about `nodes` into msg, if possible in the brief form: only the node and its pong time. */
void gossip_write(const Node *self, Msg *msg, const NodeId *nodes, uint32_t count,
                  const NodeEnv *env);
/* Adds entries about at most `wanted` PFAIL peers to msg, which has `count` so far (§3.5 step 3). Returns how many. */
uint32_t gossip_add_pfails(Node *self, Msg *msg, uint32_t count, uint32_t wanted,
                           const NodeEnv *env);

/* Messages share one copy of this many or more gossip entries about PFAIL nodes. Fewer fit into a cache line. */
#define GOSSIP_SHARED_MIN 8

/* Returns true if this many PFAIL entries are shared between messages, instead of being copied into each. */
static inline bool gossip_shares(uint32_t pfails, const NodeEnv *env)
{
    return pfails >= GOSSIP_SHARED_MIN && !env->long_way;
}

/* Returns false if it is certain that this gossip section withdraws none of its sender's failure reports. */
static inline bool gossip_may_withdraw(const Node *self, const Section *section)
{
    return section->counts && failure_may_have_reported(self, section->sender);
}

void gossip_take_quickly(Node *self, const Msg *msg, Section *section, NodeEnv *env);
/* A fast path that processes a message's gossip entries from index `first` on, and applies all changes to the sender's
 * failure reports at once. Requires a trace level below 2, and that failure_batch_is_possible returns true. */
void gossip_take_batch(Node *self, const Msg *msg, uint32_t first, const Section *section,
                       NodeEnv *env);

#endif
