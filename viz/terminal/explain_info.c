/* explain_info.c -- the sentences for the fields of CLUSTER INFO and INFO that an operator reads first. */
#include "sim/base/text/scan.h"
#include "viz/terminal/sentence.h"

#include <stdio.h>

/* The explanations of the fields of INFO and CLUSTER INFO. The first row with a matching name and value applies. */
static const struct {
    const char *name;
    const char *value; /* the field's value that this row explains; NULL: any count; "": anything */
    const char *pattern;
} fields[] = {
    {"cluster_state", "ok", "@s considers the cluster up; this says nothing about replicas."},
    {"cluster_state", "fail",
     "@s considers the cluster down: a slot has no working primary, or this node lacks steady "
     "contact with a majority."},
    {"cluster_slots_assigned", NULL, "@s knows an owner for @c of the 16,384 slots."},
    {"cluster_slots_ok", NULL, "@s counts @c slot@p whose owner it does not suspect."},
    {"cluster_slots_pfail", NULL, "@s counts @c slot@p whose owner is only suspected (`fail?`)."},
    {"cluster_slots_fail", NULL, "@s counts @c slot@p whose owner was declared down (`fail`)."},
    {"cluster_known_nodes", "1", "@s knows only itself."},
    {"cluster_known_nodes", NULL, "@s knows @c nodes, including itself and any that are down."},
    {"cluster_size", "0", "@s knows no primary with slots."},
    {"cluster_size", "1", "@s knows one primary with slots, which is the only voter."},
    {"cluster_size", NULL,
     "@s knows @c primaries with slots; an election needs a majority of them."},
    {"cluster_current_epoch", NULL,
     "The highest epoch that @s has seen is @c; each election raises it."},
    {"cluster_my_epoch", NULL,
     "The shard of @s has epoch @c; of two claims to a slot, the higher epoch wins."},
    {"cluster_enabled", "1", "@s runs in cluster mode."},
    {"cluster_enabled", "0", "@s runs without cluster mode."},
    {"role", "master", "@s is a primary (`master`)."},
    {"role", "slave", "@s is a replica (`slave`)."},
    {"connected_slaves", "0", "No replica is connected to @s."},
    {"connected_slaves", NULL, "@s has @c connected replica@p."},
    {"master_host", "", "@s expects its primary at `@v`."},
    {"master_port", NULL, "@s expects its primary on port @v."},
    {"master_link_status", "up",
     "@s has copied the data of its primary, and considers the link up."},
    {"master_link_status", "down",
     "@s receives no writes from its primary; its log has the reason."},
    {"master_last_io_seconds_ago", "-1", "@s has no working link to its primary."},
    {"master_last_io_seconds_ago", NULL, "@s last heard from its primary @c second@p ago."},
    {"master_link_down_since_seconds", "-1", "@s has not yet had a working link to its primary."},
    {"master_link_down_since_seconds", NULL, "@s lost the link to its primary @c second@p ago."},
    {"master_sync_in_progress", "0", "@s is not receiving a full copy."},
    {"master_sync_in_progress", "1", "@s is receiving a full copy from its primary."},
    {"slave_repl_offset", NULL, "@s has applied the replication stream up to byte @c."},
    {"master_repl_offset", NULL,
     "@s has the replication stream up to byte @c; a replica with less is behind."},
    {"master_replid", "", "This names the replication stream of @s; it is not a node ID."},
    {"repl_backlog_size", NULL,
     "@s can keep about @c bytes of the stream for replicas that reconnect."},
};

/* Returns the value after `prefix` in a list such as "ip=10.0.0.4,port=6379,state=online". */
static Slice part_of(Slice list, const char *prefix)
{
    Slice rest = scan_from(list, scan_find(list, 0, prefix) + (uint32_t)strlen(prefix));
    return (Slice){rest.chars, scan_until(rest, 0, ",")};
}

static bool read_count(LineSentence *sentence, Slice text)
{
    int64_t number;
    if (!slice_integer(text, &number) || number < 0) return false;
    sentence->count = (uint64_t)number;
    return true;
}

static void explain_replica(LineSentence *sentence)
{
    Slice ip = part_of(sentence->value, "ip="), port = part_of(sentence->value, "port=");
    AddrText address;
    if (!read_count(sentence, part_of(sentence->value, "offset="))) return;
    snprintf(address.chars, sizeof(address.chars), "%.*s:%.*s", (int)ip.size, ip.chars,
             (int)port.size, port.chars);
    sentence->other =
        terminal_primary_badge(sentence->terminal, sentence->block, sentence->speaker.host);
    sentence->node =
        (TerminalBadge){terminal_host_at(sentence->terminal->model, slice_of(address.chars)),
                        sentence->other.shard, true};
    if (slice_is(part_of(sentence->value, "state="), "online"))
        terminal_say(sentence, "@n replicates @o, and has confirmed the stream up to byte @c.");
    else terminal_say(sentence, "@n is connected to @o, but does not have a full copy yet.");
}

void terminal_explain_field(LineSentence *sentence)
{
    Slice name = {sentence->line.chars, scan_until(sentence->line, 0, ":")};
    sentence->value = scan_from(sentence->line, name.size + 1);
    if (scan_starts(name, "slave") &&
        scan_is_all(scan_from(name, sizeof("slave") - 1), SCAN_DIGITS)) {
        explain_replica(sentence);
        return;
    }
    if (slice_is(name, "role")) sentence->speaker.is_replica = slice_is(sentence->value, "slave");
    bool is_count = read_count(sentence, sentence->value);
    for (size_t i = 0; i < ARRAY_LENGTH(fields); i++) {
        const char *value = fields[i].value;
        bool matches = value ? value[0] == '\0' || slice_is(sentence->value, value) : is_count;
        if (!matches || !slice_is(name, fields[i].name)) continue;
        terminal_say(sentence, fields[i].pattern);
        return;
    }
}
