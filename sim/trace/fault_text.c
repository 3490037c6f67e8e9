/* fault_text.c -- the label and the sentence of each fault; see fault.h. */
#include "sim/base/text/duration.h"
#include "sim/trace/fault.h"
#include "sim/trace/names.h"
#include "sim/trace/record.h"

#include <inttypes.h>

static const struct {
    const char *label, *one, *several;
} EXITS[EXIT_COUNT] = {
    [EXIT_KILLED] = {"killed", "is killed (kill -9)", "are killed (kill -9)"},
    [EXIT_POWER] = {"lost power", "loses power", "lose power"},
    [EXIT_SHUTDOWN] = {"shut down", "shuts down", "shut down"},
    [EXIT_REFUSED] = {"failed to start", "fails to start", "fail to start"},
    [EXIT_FAILED] = {"exited with an error", "exits with an error", "exit with an error"},
};

/* Appends value / unit as a decimal without trailing zeros. `unit` is a power of ten. */
static void append_decimal(uint64_t value, uint32_t unit, Text *out)
{
    text_append(out, "%" PRIu64 "%s", value / unit, value % unit > 0 ? "." : "");
    for (value %= unit; value > 0; value %= unit) {
        unit /= 10;
        text_append(out, "%" PRIu64, value / unit);
    }
}

/* --- the network --- */

void fault_link_quality(const NetRuleState *rule, NameStyle style, Text *out)
{
    Text parts[4] = {{0}};
    const char *plus = rule->is_zone_link ? "" : "+";
    if (rule->loss_ppm > 0) {
        text_append(&parts[0], "loss ");
        append_decimal(rule->loss_ppm, 10000, &parts[0]);
        text_append(&parts[0], "%%");
    }
    if (rule->latency > 0)
        text_append(&parts[1], "latency %s%s", plus,
                    duration_text(rule->latency, DURATION_EXACT).chars);
    if (rule->jitter > 0)
        text_append(&parts[2], "jitter %s%s", plus,
                    duration_text(rule->jitter, DURATION_EXACT).chars);
    if (rule->bytes_per_s > 0) {
        text_append(&parts[3], "bandwidth ");
        append_decimal(rule->bytes_per_s, 1000, &parts[3]);
        text_append(&parts[3], " kB/s");
    }
    uint32_t start = out->size;
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        bool is_first = out->size == start;
        if (parts[i].size > 0 && (is_first || style == NAMES_SENTENCE))
            text_append(out, "%s%s", is_first ? "" : ", ", text_chars(&parts[i]));
        text_deinit(&parts[i]);
    }
    if (out->size == start) text_append(out, "no effect");
}

/* Appends `pattern`, replacing F and T with the network rule's two sides, P with its port, Q with its loss or delay. */
static void append_rule(const char *pattern, const NetRuleState *rule, const TraceState *state,
                        NameStyle style, Text *out)
{
    for (const char *at = pattern; *at != '\0'; at++) {
        if (*at == 'F' || *at == 'T')
            names_of_hosts(state, *at == 'F' ? rule->from : rule->to, style, out);
        else if (*at == 'P') text_append(out, "%s port", rule->port == PORT_BUS ? "bus" : "client");
        else if (*at == 'Q') fault_link_quality(rule, style, out);
        else text_append_bytes(out, at, 1);
    }
}

typedef struct RulePatterns {
    const char *label, *added, *removed;
} RulePatterns;

static RulePatterns patterns_of(const NetRuleState *rule)
{
    const char *closed = rule->only_new ? "P closed to new connections: T" : "P closed: T";
    if (rule->port != PORT_ANY && rule_is_for_all(rule))
        return (RulePatterns){closed, "a firewall closes the P of T", "the P of T is open again"};
    if (rule->port != PORT_ANY)
        return (RulePatterns){closed, "a firewall closes the P of T for F",
                              "the P of T is open again for F"};
    if (rule->cut && rule->oneway)
        return (RulePatterns){"one-way cut: F → T",
                              "the network is cut one way: no packet from F reaches T",
                              "the network heals: F can send to T again"};
    if (rule->cut)
        return (RulePatterns){"cut: F | T", "the network is cut: F on one side, T on the other",
                              "the network heals: F can reach T again"};
    if (rule->oneway)
        return (RulePatterns){"Q: F → T", "the link from F to T degrades: Q",
                              "the link from F to T is restored"};
    return (RulePatterns){"Q: F | T", "the link from F to T degrades in both directions: Q",
                          "the link from F to T is restored in both directions"};
}

static const char *name_of(const TraceState *state, HostId host)
{
    return host < state->hosts.count ? state->hosts.items[host].name : "?";
}

static void append_message_sentence(const TraceRecord *record, const TraceState *state, Text *out)
{
    const TraceMSG_FAULT *fault = &record->u.MSG_FAULT;
    text_append(out, "the network %s one %s from %s to %s", fault->delay > 0 ? "delays" : "drops",
                msg_word(fault->kind), name_of(state, record->host), name_of(state, fault->to));
    if (fault->delay == 0) text_append(out, " and resets its connection");
    else text_append(out, " by %s", duration_text(fault->delay, DURATION_EXACT).chars);
}

bool fault_network_sentence(const TraceRecord *record, const TraceState *state, Text *out)
{
    NetRuleState added;
    if (record->type == TRACE_MSG_FAULT) {
        append_message_sentence(record, state, out);
        return true;
    }
    if ((rule_begins(record) || record->type == TRACE_ZONE_LINK_SET) &&
        rule_read(record, &added, NULL)) {
        RulePatterns patterns = patterns_of(&added);
        bool starts = fault_started_by(record) != FAULT_NONE;
        append_rule(starts ? patterns.added : patterns.removed, &added, state, NAMES_SENTENCE, out);
        if (added.only_new) text_append(out, "; established connections stay open");
        return true;
    }
    for (uint32_t i = 0; record->type == TRACE_NET_RULE_REMOVED && i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if (rule->rule != record->u.NET_RULE_REMOVED.rule) continue;
        append_rule(patterns_of(rule).removed, rule, state, NAMES_SENTENCE, out);
        return true;
    }
    return false;
}

/* --- hosts --- */

const char *planned_stop_label(PlannedStop stop)
{
    return stop == PLANNED_RESTART ? "restarts" : "removed";
}

const char *planned_stop_sentence(PlannedStop stop, uint32_t host_count)
{
    if (stop == PLANNED_RESTART)
        return host_count == 1 ? "shuts down for its restart" : "shut down for their restart";
    return host_count == 1 ? "is switched off after its removal"
                           : "are switched off after their removal";
}

bool fault_host_sentence(const TraceRecord *record, uint32_t host_count, Text *out)
{
    bool one = host_count == 1, starts = fault_started_by(record) != FAULT_NONE;
    const char *s = one ? "s" : "", *has = one ? "has" : "have";
    if (record->type == TRACE_PROCESS_EXITED) {
        ExitReason reason = record->u.PROCESS_EXITED.reason;
        text_append(out, "%s", one ? EXITS[reason].one : EXITS[reason].several);
    } else if (record->type == TRACE_PROCESS_FROZEN || record->type == TRACE_PROCESS_THAWED) {
        text_append(out, starts ? "freeze%s (SIGSTOP)" : "resume%s (SIGCONT)", s);
    } else if (record->type == TRACE_PROCESS_SLOWED && starts) {
        text_append(out, "%s slowed by a factor of ", one ? "is" : "are");
        append_decimal(record->u.PROCESS_SLOWED.permille, 1000, out);
    } else if (record->type == TRACE_PROCESS_SLOWED) {
        text_append(out, "run%s at normal speed again", s);
    } else if (record->type == TRACE_DISK_FULL) {
        text_append(out, starts ? "%s a full disk" : "%s free disk space again", has);
    } else if (record->type == TRACE_DISK_SLOWED && starts) {
        text_append(out, "%s a disk that is %" PRIu32 " times slower", has,
                    record->u.DISK_SLOWED.factor);
    } else if (record->type == TRACE_DISK_SLOWED) {
        text_append(out, "%s a disk of normal speed again", has);
    } else if (record->type == TRACE_CLOCK_SET && starts) {
        text_append(out, "%s a clock that is %s %s", has,
                    duration_text(record->u.CLOCK_SET.by, DURATION_EXACT).chars,
                    record->u.CLOCK_SET.behind ? "behind" : "ahead");
    } else if (record->type == TRACE_CLOCK_SET) {
        text_append(out, "%s the correct time again", has);
    } else {
        return false;
    }
    return true;
}

void fault_label(const TraceRecord *record, const TraceState *state, Text *out)
{
    NetRuleState rule;
    const char *host = name_of(state, record->host);
    switch (fault_started_by(record)) {
    case FAULT_NONE: break;
    case FAULT_EXIT:
        text_append(out, "%s %s", host, EXITS[record->u.PROCESS_EXITED.reason].label);
        break;
    case FAULT_FREEZE: text_append(out, "%s frozen", host); break;
    case FAULT_DISK_FULL: text_append(out, "%s disk full", host); break;
    case FAULT_DISK_SLOW:
        text_append(out, "%s disk slowed ×%" PRIu32, host, record->u.DISK_SLOWED.factor);
        break;
    case FAULT_SLOW:
        text_append(out, "%s slowed ×", host);
        append_decimal(record->u.PROCESS_SLOWED.permille, 1000, out);
        break;
    case FAULT_CLOCK:
        text_append(out, "%s clock %c%s", host, record->u.CLOCK_SET.behind ? '-' : '+',
                    duration_text(record->u.CLOCK_SET.by, DURATION_EXACT).chars);
        break;
    case FAULT_MESSAGE:
        text_append(out, "%s %s: %s → %s", msg_word(record->u.MSG_FAULT.kind),
                    record->u.MSG_FAULT.delay > 0 ? "delayed" : "dropped", host,
                    name_of(state, record->u.MSG_FAULT.to));
        break;
    case FAULT_NETWORK:
        if (rule_read(record, &rule, NULL))
            append_rule(patterns_of(&rule).label, &rule, state, NAMES_LABEL, out);
        break;
    }
}
