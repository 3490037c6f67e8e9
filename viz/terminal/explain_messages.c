/* explain_messages.c -- the sentences for lines of a server's log and of redis-cli --cluster. */
#include "sim/base/text/scan.h"
#include "viz/terminal/sentence.h"

#define NO_SUCH_ID "No such node ID "

/* The explanation (`pattern`) of a message that contains `words`; the first match in a table applies. In the pattern,
 * @n and @o are the first two nodes in the message, and @v is what follows `words`, up to a blank or a full stop. */
typedef struct MessageSentence {
    const char *words, *pattern;
} MessageSentence;

static const MessageSentence log_messages[] = {
    {"No cluster configuration found", "@s started without a nodes.conf, so it chose a new ID."},
    {"Node configuration loaded", "@s started, and read its ID, role and slots from nodes.conf."},
    {"Ready to accept connections", "@s has finished starting."},
    {"Cluster state changed: ok", "@s accepts commands with keys from here on."},
    {"Cluster state changed: fail", "@s considers the cluster down (`CLUSTERDOWN`) from here on."},
    {" possibly failing", "@s has had no reply from @n for the node timeout (`fail?`)."},
    {" as failing (quorum", "A majority of the primaries suspect @n, so @s declares it failed."},
    {"FAIL message received", "@n has announced that a majority of the primaries cannot reach @o."},
    {"Clear FAIL state", "@n replies again, so @s removes its flag `fail`."},
    {"Start of election delayed for ",
     "@s plans its election in @v ms; a replica with less data waits longer."},
    {"Starting a failover election for epoch ",
     "@s asks the primaries for their votes in epoch @v."},
    {"Failover auth granted", "@s votes for @n. A primary has one vote in each epoch."},
    {"Failover auth denied", "@s does not vote for @n."},
    {"Waiting for votes", "@s has asked for votes, but lacks a majority of the primaries."},
    {"Failover attempt expired", "@s did not get a majority in time."},
    {"Failover election won", "A majority of the primaries has voted for @s, which is promoted."},
    {" after successful failover",
     "@s takes the epoch of its election, so its claim to the slots beats the old one."},
    {"Forced failover user request",
     "@s got `FAILOVER FORCE`: it skips its primary, not the vote."},
    {"Taking over the ", "@s got `FAILOVER TAKEOVER`, and promotes itself without a vote."},
    {"Manual failover timed out", "@s has abandoned the manual failover."},
    {"Configuration change detected",
     "@n has taken the last slots of this shard, so @s replicates it."},
    {"Connecting to ", "@s opens its replication link."},
    {"Reconnecting to ", "@s opens its replication link again."},
    {"REPLICA sync started", "@s begins an attempt to synchronize; no data has arrived yet."},
    {"connect for SYNC fired", "The TCP connection from @s to its primary is open."},
    {" replied to PING", "@s can reach its primary; the login comes next."},
    {"without any password configured",
     "@s sends the password in its setting `masterauth`, but its primary has no password."},
    {"Unable to AUTH",
     "The primary rejects the login that @s takes from its setting `masterauth`."},
    {"Error condition on socket for SYNC", "@s cannot connect to its primary."},
    {"Connection with replica", "A replica no longer receives the writes of @s."},
    {"Connection with ", "@s no longer receives the writes of its primary."},
    {"Trying a partial resynchronization", "@s asks only for the writes that it has missed."},
    {"Successful partial resynchronization", "@s keeps its data, and gets the missed writes."},
    {"Full resync from", "@s will replace all its data with a copy from its primary."},
    {"sync: Finished with success", "@s has loaded the copy, and now receives every write."},
    {NULL, ""},
};

static const MessageSentence tool_messages[] = {
    {"All nodes agree about slots", "The nodes that the tool has reached name the same owners."},
    {"Nodes don't agree", "The nodes name different owners; after a change, check again shortly."},
    {"[OK] All 16384 slots covered", "Every slot has an owner; this says nothing about replicas."},
    {"Not all 16384 slots are covered", "Some slots have no owner that the tool can reach."},
    {" has slots in migrating state ", "@n is the source of an unfinished migration of slot @v."},
    {" has slots in importing state ", "@n is the target of an unfinished migration of slot @v."},
    {"The following slots are open", "The keys of an open slot may be divided between two nodes."},
    {NO_SUCH_ID, "The node at the given address does not list this ID, or has forgotten it."},
    {"No such master ", "The option needs the ID of a primary, not its name or port."},
    {" is not known or not a ",
     "The tool needs the ID of a primary; a click on a node inserts it."},
    {"Sending CLUSTER FORGET messages", "Each node has its own list of members, so each is asked."},
    {" CLUSTER MEET ", "`MEET` introduces two nodes; gossip then introduces the others."},
    {NULL, ""},
};

/* Returns the host that a word names. A log names nodes by their IDs, and redis-cli --cluster by their addresses. */
static HostId host_named(const LineSentence *sentence, Slice word)
{
    const Model *model = sentence->terminal->model;
    if (sentence->block->kind != BLOCK_LOG) return terminal_host_at(model, word);
    word.size = scan_over(word, 0, SCAN_ALNUM);
    return word.size == NODE_ID_SIZE ? terminal_host_with_id(model, word) : HOST_NONE;
}

static void find_nodes(LineSentence *sentence)
{
    for (Slice rest = sentence->line; rest.size > 0 && sentence->other.host == HOST_NONE;) {
        Slice word = {rest.chars, scan_until(rest, 0, " ")};
        HostId host = host_named(sentence, word);
        TerminalBadge *next = sentence->node.host == HOST_NONE ? &sentence->node : &sentence->other;
        if (host != HOST_NONE) *next = terminal_badge(sentence->terminal, host);
        rest = scan_from(rest, word.size + 1);
    }
}

void terminal_explain_message(LineSentence *sentence)
{
    Slice line = sentence->line;
    const MessageSentence *row = sentence->block->kind == BLOCK_LOG ? log_messages : tool_messages;
    while (row->words && scan_find(line, 0, row->words) >= line.size) row++;
    if (!row->words) return;

    Slice rest = scan_from(line, scan_find(line, 0, row->words) + (uint32_t)strlen(row->words));
    sentence->value = (Slice){rest.chars, scan_until(rest, 0, " .")};
    sentence->value.size -= scan_ends(sentence->value, ",");
    find_nodes(sentence);
    bool is_short = strcmp(row->words, NO_SUCH_ID) == 0 && sentence->value.size != NODE_ID_SIZE;
    terminal_say(sentence, is_short ? TERMINAL_ID_ADVICE : row->pattern);
}
