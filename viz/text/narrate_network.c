/* narrate_network.c -- faults of the network and their end, as lines. */
#include "sim/trace/record.h"
#include "viz/text/narrate_inside.h"

#include <inttypes.h>
#include <string.h>

static void append_parts(Text *out, uint32_t ppm)
{
    text_append(out, "%" PRIu32, ppm / 10000);
    if (ppm % 10000 > 0) text_append(out, ".%04" PRIu32, ppm % 10000);
    text_append(out, " %%");
}

static void append_quality(const NetRuleState *rule, Text *out)
{
    const char *separator = ": ";
    if (rule->latency > 0) {
        text_append(out, "%slatency +", separator);
        text_append_span(out, rule->latency);
        separator = ", ";
    }
    if (rule->jitter > 0) {
        text_append(out, "%sjitter +", separator);
        text_append_span(out, rule->jitter);
        separator = ", ";
    }
    if (rule->loss_ppm > 0) {
        text_append(out, "%sloss ", separator);
        append_parts(out, rule->loss_ppm);
        separator = ", ";
    }
    if (rule->bytes_per_s > 0)
        text_append(out, "%sat most %" PRIu64 " bytes a second", separator, rule->bytes_per_s);
}

/* The hosts on one side of a fault, and what stands before and behind them. */
static void append_side(const Narrator *narrator, const char *before, const uint64_t *hosts,
                        const char *behind, Text *out)
{
    text_append(out, "%s", before);
    phrase_hosts(&narrator->state, hosts, out);
    text_append(out, "%s", behind);
}

/* "the bus port of n1", with `behind` and for whom: " for n2" */
static void append_port(const Narrator *narrator, const NetRuleState *rule, const char *behind,
                        Text *out)
{
    const char *before = rule->port == PORT_BUS ? "the bus port of " : "the client port of ";
    append_side(narrator, before, rule->to, behind, out);
    if (!rule_is_for_all(rule)) append_side(narrator, " for ", rule->from, "", out);
}

static void tell_rule_added(Narrator *narrator, const TraceRecord *record)
{
    NetRuleState rule;
    Line *line = narrator_line(LINE_NETWORK);
    if (!rule_read(record, &rule, NULL)) memset(&rule, 0, sizeof(rule));
    narrator_flush(narrator);
    if (rule.port != PORT_ANY) {
        text_append(&line->word, "a firewall closes ");
        append_port(narrator, &rule, "", &line->word);
        if (rule.only_new) text_append(&line->word, "; connections that stand go on");
    } else if (rule.cut && !rule.oneway) {
        append_side(narrator, "the network is cut: ", rule.from, " on one side, ", &line->word);
        append_side(narrator, "", rule.to, " on the other", &line->word);
    } else if (rule.cut) {
        append_side(narrator, "nothing that is sent by ", rule.from, " reaches ", &line->word);
        append_side(narrator, "", rule.to, " any more", &line->word);
    } else {
        append_side(narrator, "the path from ", rule.from, rule.oneway ? " to " : " to and from ",
                    &line->word);
        append_side(narrator, "", rule.to, " changes", &line->word);
        append_quality(&rule, &line->word);
    }
    narrator_add(narrator, record, line);
}

static void tell_rule_removed(Narrator *narrator, const TraceRecord *record)
{
    narrator_flush(narrator);
    for (uint32_t i = 0; i < narrator->state.rules.count; i++) {
        const NetRuleState *rule = &narrator->state.rules.items[i];
        if (rule->rule != record->u.NET_RULE_REMOVED.rule) continue;
        Line *line = narrator_line(LINE_NETWORK);
        if (rule->port != PORT_ANY) {
            append_port(narrator, rule, " is open again", &line->word);
            narrator_add(narrator, record, line);
            continue;
        }
        const char *between = rule->oneway ? " to " : " to and from ";
        if (rule->cut) between = rule->oneway ? " can send to " : " can talk with ";
        append_side(narrator, rule->cut ? "the network heals: " : "the path from ", rule->from,
                    between, &line->word);
        append_side(narrator, "", rule->to, rule->cut ? " again" : " is as before", &line->word);
        narrator_add(narrator, record, line);
    }
}

bool narrator_network(Narrator *narrator, const TraceRecord *record)
{
    if (rule_begins(record)) tell_rule_added(narrator, record);
    else if (record->type == TRACE_NET_RULE_REMOVED) tell_rule_removed(narrator, record);
    else return false;
    return true;
}
