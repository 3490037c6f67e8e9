/* netrule.h -- A NetRuleState is a network fault as the trace records it: a cut, a degraded link or a firewall. These
 * functions let readers of a trace decide which hosts reach each other, without a simulator. */
#ifndef TRACE_NETRULE_H
#define TRACE_NETRULE_H

#include "sim/base/error.h"
#include "sim/trace/trace.h"

typedef struct NetRuleState {
    uint32_t rule;
    bool oneway, cut;
    /* the port that a firewall closes on the hosts in `to`; PORT_ANY: no firewall */
    ServerPort port;
    bool only_new; /* the firewall blocks only new connections */
    /* The rule stands for a degraded link between two zones. Its properties replace the normal ones instead of adding
     * to them, `rule` numbers the pair of zones, and only the TraceState of a diagnosis lists it. */
    bool is_zone_link;
    uint32_t loss_ppm;
    SimSpan latency, jitter;
    uint64_t bytes_per_s;
    /* Bit sets of hosts. A firewall against all senders, including hosts added later, has every bit of `from` set. */
    uint64_t from[BITSET_WORDS_HOSTS], to[BITSET_WORDS_HOSTS];
} NetRuleState;

/* Returns whether the record adds a network rule. */
bool rule_begins(const TraceRecord *record);

/* Reads the rule that a record adds, or the link of a ZONE_LINK_SET. Returns false and sets *err if its sets of hosts
 * are not valid ranges. */
[[nodiscard]] bool rule_read(const TraceRecord *record, NetRuleState *rule, Error *err);

#define RULE_LOSS_OF_ALL_PPM 1000000

/* Returns whether the rule drops all packets: it is a cut, or has a loss of 100%. */
static inline bool rule_cuts(const NetRuleState *rule)
{
    return rule->cut || rule->loss_ppm >= RULE_LOSS_OF_ALL_PPM;
}

/* Returns whether the rule drops all packets from `from` to `to`. */
bool rule_cuts_path(const NetRuleState *rule, HostId from, HostId to);
bool rules_cut_path(const NetRuleState *rules, uint32_t count, HostId from, HostId to);

/* Returns whether the rule drops all packets, or all packets to one port. A firewall that blocks only new connections
 * does not count, because the established ones may carry all traffic. */
static inline bool rule_stops(const NetRuleState *rule)
{
    return rule_cuts(rule) || (rule->port != PORT_ANY && !rule->only_new);
}

/* Returns whether the rule is a firewall that applies to every sender. */
bool rule_is_for_all(const NetRuleState *rule);

/* Returns whether a firewall among the rules drops the packets that host `from` sends to `port` of host `to`. */
bool rules_close_port(const NetRuleState *rules, uint32_t count, HostId from, HostId to,
                      ServerPort port);
/* Returns whether firewalls prevent every bus connection between two nodes, whichever of them opens it. */
bool rules_close_bus(const NetRuleState *rules, uint32_t count, HostId a, HostId b);

#endif
