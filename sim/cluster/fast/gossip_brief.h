/* gossip_brief.h -- short ways to write and to read a gossip section.
 *
 * The rules are in gossip.c (protocol.md §3.5, §3.9). With NodeEnv.long_way only these are used,
 * and test_long_way and test_cron compare whole runs.
 *
 * Brief sections: a healthy entry is a node and the second in which it was heard of, 4 bytes
 * instead of 8. Its flags are needed only by a reader who does not know the node or doubts it. That
 * reader finds them in the sender's row of flags (BriefEntry). With 700 nodes this made a message a
 * sixth cheaper.
 *
 * A reader who knows the node as healthy compares one word (Derived.heard). One that holds failure reports uses
 * gossip_batch.c.
 *
 * PFAIL records: in a partition they are hundreds. What is said of them is written once, and shared
 * until their flags or pongs change.
 */
#ifndef CLUSTER_GOSSIP_BRIEF_H
#define CLUSTER_GOSSIP_BRIEF_H

#include "sim/cluster/table/peers.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/config/rule.h"

/* --- shared with gossip.c --- */

/* What holds for all entries of one packet. */
typedef struct Section {
    NodeId sender;      /* NODE_NONE: not in the table */
    bool reports;       /* its word on failures counts: it is a primary (§5.2) */
    bool counts;        /* its entries withdraw its reports, and make this node count the others */
    bool introduces;    /* unknown nodes in it are added to the table (§4.4) */
    NodeMs pong_max;    /* no later pong is believed; 0: none is (the rule is off) */
    int32_t second_max; /* for the short ways: pong_max, as Derived.heard counts */
    const AddrRow *addr_row; /* Msg.addr_row */
} Section;

/* Takes in one entry by the full rules. */
void gossip_take_entry(Node *self, const GossipEntry *entry, const Section *section, NodeEnv *env);

static inline GossipEntry gossip_about(const Node *self, NodeId node)
{
    return (GossipEntry){
        .node = node,
        .flags = self->derived.traits[node] & TRAIT_FLAGS,
        .pong_s = peer_pong_s(self, node),
    };
}

#define GOSSIP_TRIES 3 /* draws for each entry that is wanted */

/* Returns a number that none of out->stamps has: a section stamps the identities that it names.
 * Makes room for `count` of them. */
uint8_t gossip_stamp(EffectList *out, uint32_t count);

/* --- the short ways --- */

/* Writes the random part (§3.5 step 2) and returns the number of entries. GOSSIP_LONG_WAY: it has
 * done nothing, the rules must do it. */
#define GOSSIP_LONG_WAY UINT32_MAX
uint32_t gossip_fill_quickly(Node *self, Msg *msg, uint32_t wanted, NodeId receiver, NodeEnv *env);
/* Writes the entries about these nodes, in the brief form if possible. */
void gossip_write(const Node *self, Msg *msg, const NodeId *nodes, uint32_t count,
                  const NodeEnv *env);
/* Appends the PFAIL records (§3.5 step 3), at most `wanted`, to the `count` entries so far. Returns their number. */
uint32_t gossip_add_pfails(Node *self, Msg *msg, uint32_t count, uint32_t wanted,
                           const NodeEnv *env);

#define GOSSIP_SHARED_MIN 8 /* entries: fewer are copied, since they fit into a cache line */

/* Are so many PFAIL records shared between messages, instead of being copied into each? */
static inline bool gossip_shares(uint32_t pfails, const NodeEnv *env)
{
    return pfails >= GOSSIP_SHARED_MIN && !env->long_way;
}

/* False if it is certain that the section withdraws no report. */
static inline bool gossip_may_withdraw(const Node *self, const Section *section)
{
    return section->counts && failure_may_have_reported(self, section->sender);
}

void gossip_take_quickly(Node *self, const Msg *msg, Section *section, NodeEnv *env);
/* gossip_batch.c: the entries from `first` on. Only below trace level 2, and if failure_batch_is_possible. */
void gossip_take_batch(Node *self, const Msg *msg, uint32_t first, const Section *section,
                       NodeEnv *env);

#endif
