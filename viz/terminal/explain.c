/* explain.c -- chooses the sentence that explains a row of the terminal, and contains the sentences for redirects,
 * errors and moving slots. It goes by the recorded kind of the output, so a value that merely looks like an error gets
 * no sentence. The texts that it matches are those of the real programs. */
#include "sim/base/text/scan.h"
#include "viz/terminal/sentence.h"

static const struct {
    const char *start, *pattern;
} errors[] = {
    {"CROSSSLOT ", "The keys are in different slots; keys with the same `{tag}` share one."},
    {"CLUSTERDOWN Hash slot not served", "@s knows no owner for the slot of this key."},
    {"CLUSTERDOWN ", "@s considers the cluster down; `cluster nodes` shows what it knows."},
    {"TRYAGAIN ", "The slot is migrating, and @s does not have all of these keys."},
    {"READONLY ", "@s is a replica, and takes writes only from its primary."},
    {"MASTERDOWN ", "@s has no link to its primary, and is set not to serve stale data."},
    {"NOREPLICAS ", "@s has fewer good replicas than `min-replicas-to-write` requires."},
    {"LOADING ", "@s is still loading its data."},
    {"NOAUTH ", "@s requires a password: use `auth`, or start redis-cli with `-a`."},
    {"WRONGPASS ", "@s does not accept this user and password."},
    {"OOM ", "@s has reached `maxmemory`, and refuses commands that need more."},
    {"MISCONF ", "@s cannot write to its disk, so it refuses writes."},
    {"ERR Unknown node ", "@s knows no node with this ID: it is wrong, new or already forgotten."},
};

/* Returns word `index` of a line, counted from 0, without brackets and a final colon. */
static Slice word_at(Slice line, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++) line = scan_from(line, scan_until(line, 0, " ") + 1);
    line = scan_from(line, scan_starts(line, "["));
    Slice word = {line.chars, scan_until(line, 0, " ]")};
    word.size -= scan_ends(word, ":");
    return word;
}

static TerminalBadge primary_at(const LineSentence *sentence, Slice address)
{
    TerminalBadge badge = terminal_primary_badge(
        sentence->terminal, sentence->block, terminal_host_at(sentence->terminal->model, address));
    /* If the node had no shard when the line was printed, as a migration's empty target, use its present shard. */
    if (badge.shard == SHARD_NONE)
        badge.shard = terminal_badge(sentence->terminal, badge.host).shard;
    return badge;
}

static void set_redirect(LineSentence *sentence, Slice slot, Slice address)
{
    HostId target = sentence->block->target;
    sentence->value = slot;
    sentence->node = target == HOST_NONE
                         ? primary_at(sentence, address)
                         : terminal_primary_badge(sentence->terminal, sentence->block, target);
}

/* Explains a line such as "-> Redirected to slot [10358] located at 127.0.0.1:7001". */
static void explain_redirect(LineSentence *sentence)
{
    TerminalResult result = sentence->block->result;
    set_redirect(sentence, word_at(sentence->line, 4), word_at(sentence->line, 7));
    if (result == TERMINAL_RESULT_MOVED)
        terminal_say(sentence, "@s says that @n owns slot @v (`MOVED`), so redis-cli goes there.");
    else if (result == TERMINAL_RESULT_ASK)
        terminal_say(sentence,
                     "@s is migrating slot @v and lacks the key (`ASK`), so redis-cli asks @n.");
    else terminal_say(sentence, "redis-cli follows a redirect for slot @v to @n.");
}

static void explain_error(LineSentence *sentence)
{
    static const char prefix[] = "(error) ";
    Slice error =
        scan_from(sentence->line, scan_starts(sentence->line, prefix) ? sizeof(prefix) - 1 : 0);
    const char *pattern = "";
    if (scan_starts(error, "MOVED "))
        pattern = "@s says that @n owns slot @v; `redis-cli -c` would go there.";
    else if (scan_starts(error, "ASK "))
        pattern =
            "@s is migrating slot @v and lacks the key; send `asking`, then the command, to @n.";
    if (pattern[0] != '\0') set_redirect(sentence, word_at(error, 1), word_at(error, 2));
    else if (sentence->block->result == TERMINAL_RESULT_REFUSED)
        pattern = "No server listens at the address of @s.";
    else if (sentence->block->result == TERMINAL_RESULT_CLOSED)
        pattern = "The connection to @s ended without a reply.";
    else if (scan_starts(error, "ERR Unknown node ") && word_at(error, 3).size != NODE_ID_SIZE)
        pattern = TERMINAL_ID_ADVICE;
    for (size_t i = 0; i < ARRAY_LENGTH(errors) && pattern[0] == '\0'; i++) {
        if (scan_starts(error, errors[i].start)) pattern = errors[i].pattern;
    }
    terminal_say(sentence, pattern);
}

/* Explains the lines "Moving slot 700 from A to B: .." and "Moving 1365 slots from A to B". */
static void explain_move(LineSentence *sentence)
{
    /* valkey-cli prints a # without a line feed after each slot, so the next line begins with it. Skip it. */
    Slice line = scan_from(sentence->line, scan_starts(sentence->line, "#"));
    int64_t count;
    if (!scan_starts(line, "Moving ") || !slice_is(word_at(line, 5), "to")) return;
    sentence->other = primary_at(sentence, word_at(line, 4));
    sentence->node = primary_at(sentence, word_at(line, 6));
    if (slice_integer(word_at(line, 1), &count)) {
        sentence->count = (uint64_t)count;
        terminal_say(sentence, "The plan moves @c slot@p from @o to @n. Each `#` is a slot.");
    } else {
        sentence->value = word_at(line, 2);
        terminal_say(sentence, "Slot @v moves from @o to @n. A dot appears for each key, if any.");
    }
}

bool terminal_explain(const TerminalModel *terminal, uint32_t index,
                      TerminalExplanation *explanation)
{
    terminal_text_clear(&explanation->text);
    explanation->host = HOST_NONE;
    if (index >= terminal->row_count) return false;
    RowPlace place = terminal_place(terminal, index);
    LineSentence sentence = {.terminal = terminal,
                             .block = place.block,
                             .line = terminal_whole_line(terminal, place.lines.first),
                             .speaker = terminal_badge(terminal, place.block->host),
                             .node = NO_BADGE,
                             .other = NO_BADGE,
                             .text = &explanation->text};
    if (place.is_fold || sentence.line.size == 0) return false;

    BlockKind kind = place.block->kind;
    if (kind == BLOCK_NODES) terminal_explain_node(&sentence);
    else if (kind == BLOCK_INFO || kind == BLOCK_CLUSTER_INFO) terminal_explain_field(&sentence);
    else if (kind == BLOCK_REDIRECT && scan_starts(sentence.line, "-> "))
        explain_redirect(&sentence);
    else if (kind == BLOCK_ERROR || kind == BLOCK_REDIRECT) explain_error(&sentence);
    else if (kind == BLOCK_MOVES) explain_move(&sentence);
    bool is_message = kind == BLOCK_LOG || (place.block->is_from_tool && kind < BLOCK_INPUT);
    if (is_message && explanation->text.shown.size == 0) terminal_explain_message(&sentence);
    if (explanation->text.shown.size == 0) return false;

    explanation->host = sentence.node.host != HOST_NONE || kind == BLOCK_NODES
                            ? sentence.node.host
                            : sentence.speaker.host;
    return true;
}
