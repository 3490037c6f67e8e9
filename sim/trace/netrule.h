/* netrule.h -- a fault of the network as the trace tells it: a cut, a bad link, a firewall. */
#ifndef TRACE_NETRULE_H
#define TRACE_NETRULE_H

#include "sim/base/error.h"
#include "sim/trace/trace.h"

typedef struct NetRuleState {
    uint32_t rule;
    bool oneway, cut;
    ServerPort port; /* not PORT_ANY: a firewall before the hosts of `to`, and nothing else */
    bool only_new;   /* the firewall lets connections live that stand */
    uint32_t loss_ppm;
    SimSpan latency, jitter;
    uint64_t bytes_per_s;
    uint64_t from[BITSET_WORDS_HOSTS], to[BITSET_WORDS_HOSTS]; /* a firewall: all bits of `from` for
                                                                  everybody, also who comes later */
} NetRuleState;

/* Does the record begin a fault? */
bool rule_begins(const TraceRecord *record);

/* The fault that such a record begins; false and *err when its hosts are not ranges. */
bool rule_read(const TraceRecord *record, NetRuleState *rule, Error *err);

#define RULE_LOSS_OF_ALL_PPM 1000000

/* Nothing passes: a cut, or a link that loses every packet. */
static inline bool rule_cuts(const NetRuleState *rule)
{
    return rule->cut || rule->loss_ppm >= RULE_LOSS_OF_ALL_PPM;
}

/* Does it drop all packets from `from` to `to`? */
bool rule_cuts_path(const NetRuleState *rule, HostId from, HostId to);
bool rules_cut_path(const NetRuleState *rules, uint32_t count, HostId from, HostId to);

/* Nothing passes, or nothing to one port. What only hinders new connections does not count: those that
 * stand may carry everything. */
static inline bool rule_stops(const NetRuleState *rule)
{
    return rule_cuts(rule) || (rule->port != PORT_ANY && !rule->only_new);
}

/* A firewall that holds for whoever comes. */
bool rule_is_for_all(const NetRuleState *rule);

/* Do firewalls drop what `from` sends to that port of `to`? */
bool rules_close_port(const NetRuleState *rules, uint32_t count, HostId from, HostId to,
                      ServerPort port);
/* Do firewalls leave two nodes no connection of the cluster bus? One that either opens is enough. */
bool rules_close_bus(const NetRuleState *rules, uint32_t count, HostId a, HostId b);

#endif
