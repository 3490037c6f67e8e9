/* netrule.c -- see netrule.h. */
#include "sim/trace/netrule.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/text/text.h"
#include "sim/trace/record.h"

#include <string.h>

/* Host ranges such as "0-2,5". */
static bool read_hosts(TraceText text, uint64_t *words, Error *err)
{
    Text chars = {0};
    text_append_bytes(&chars, text.chars, text.size);
    bool read = strlen(text_chars(&chars)) == text.size ||
                error_set(err, "the list of hosts contains a zero byte");
    read = read && text_parse_ranges(text_chars(&chars), words, HOSTS_MAX, err);
    text_deinit(&chars);
    return read;
}

bool rule_begins(const TraceRecord *record)
{
    return record->type == TRACE_NET_RULE_ADDED || record->type == TRACE_FIREWALL_ADDED;
}

bool rule_read(const TraceRecord *record, NetRuleState *rule, Error *err)
{
    if (record->type == TRACE_ZONE_LINK_SET) {
        const TraceZONE_LINK_SET *link = &record->u.ZONE_LINK_SET;
        *rule = (NetRuleState){.rule = link->link,
                               .is_zone_link = true,
                               .loss_ppm = link->loss_ppm,
                               .latency = link->latency,
                               .jitter = link->jitter,
                               .bytes_per_s = link->bytes_per_s};
        return read_hosts(link->from, rule->from, err) && read_hosts(link->to, rule->to, err);
    }
    SIM_ASSERT(rule_begins(record));
    if (record->type == TRACE_FIREWALL_ADDED) {
        const TraceFIREWALL_ADDED *wall = &record->u.FIREWALL_ADDED;
        *rule = (NetRuleState){.rule = wall->rule,
                               .port = wall->bus ? PORT_BUS : PORT_CLIENTS,
                               .only_new = wall->only_new};
        return read_hosts(wall->from, rule->from, err) && read_hosts(wall->to, rule->to, err);
    }
    const TraceNET_RULE_ADDED *added = &record->u.NET_RULE_ADDED;
    *rule = (NetRuleState){
        .rule = added->rule,
        .oneway = added->oneway,
        .cut = added->cut,
        .loss_ppm = added->loss_ppm,
        .latency = added->latency,
        .jitter = added->jitter,
        .bytes_per_s = added->bytes_per_s,
    };
    return read_hosts(added->from, rule->from, err) && read_hosts(added->to, rule->to, err);
}

bool rule_is_for_all(const NetRuleState *rule)
{
    return bitset_count(rule->from, BITSET_WORDS_HOSTS) == HOSTS_MAX;
}

bool rule_cuts_path(const NetRuleState *rule, HostId from, HostId to)
{
    if (!rule_cuts(rule) || from == to) return false;
    return (bitset_has(rule->from, from) && bitset_has(rule->to, to)) ||
           (!rule->oneway && bitset_has(rule->from, to) && bitset_has(rule->to, from));
}

bool rules_cut_path(const NetRuleState *rules, uint32_t count, HostId from, HostId to)
{
    for (uint32_t i = 0; i < count; i++)
        if (rule_cuts_path(&rules[i], from, to)) return true;
    return false;
}

bool rules_close_port(const NetRuleState *rules, uint32_t count, HostId from, HostId to,
                      ServerPort port)
{
    for (uint32_t i = 0; i < count; i++) {
        if (rules[i].port != port || rules[i].only_new || from == to) continue;
        if (bitset_has(rules[i].from, from) && bitset_has(rules[i].to, to)) return true;
    }
    return false;
}

bool rules_close_bus(const NetRuleState *rules, uint32_t count, HostId a, HostId b)
{
    return rules_close_port(rules, count, a, b, PORT_BUS) &&
           rules_close_port(rules, count, b, a, PORT_BUS);
}
