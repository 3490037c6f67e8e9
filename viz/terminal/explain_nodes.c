/* explain_nodes.c -- explains a line of CLUSTER NODES: who replied, the listed node's role, and anything unusual. */
#include "viz/terminal/sentence.h"

#define REMARKS_MAX 8

typedef struct Remarks {
    const char *patterns[REMARKS_MAX];
    uint32_t count;
} Remarks;

static Remarks remarks_on(const Model *model, const ListedNode *listed)
{
    uint16_t flags = listed->node.flags;
    HostId host = listed->badge.host;
    const struct {
        bool applies;
        const char *pattern;
    } rows[REMARKS_MAX] = {
        {(flags & FLAG_PFAIL) != 0, "is only suspected to be down (`fail?`)"},
        {(flags & FLAG_FAIL) != 0, "was declared down by a majority (`fail`)"},
        {(flags & FLAG_NOFAILOVER) != 0, "never takes over by itself (`nofailover`)"},
        {(flags & FLAG_NOADDR) != 0, "has no known address (`noaddr`)"},
        {!listed->is_connected && !(flags & (FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR)),
         "has no link from @s (`disconnected`)"},
        {host != HOST_NONE &&
             !slice_equal(terminal_host_id(model, host), slice_of(listed->node.id)),
         "has a different ID now"},
        {listed->open_count > 0, listed->open.importing ? "is importing slot @v from @o (`-<-`)"
                                                        : "is migrating slot @v to @o (`->-`)"},
        {listed->open_count > 1, "has @c more open slot@p"},
    };
    Remarks remarks = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].applies) remarks.patterns[remarks.count++] = rows[i].pattern;
    }
    return remarks;
}

static void set_other(LineSentence *sentence, const char *id)
{
    HostId host = terminal_host_with_id(sentence->terminal->model, slice_of(id));
    sentence->other = terminal_primary_badge(sentence->terminal, sentence->block, host);
    if (host == sentence->speaker.host) sentence->speaker = sentence->other;
}

/* Appends a listed node's role to the explanation. To save room, it omits IDs and epochs if there are `remarks`. */
static void say_role(LineSentence *sentence, const ListedNode *listed, const Remarks *remarks)
{
    const TwinNode *node = &listed->node;
    const char *epoch = NULL;
    if (node->flags & FLAG_PRIMARY) {
        sentence->count = listed->slot_count;
        terminal_say(sentence, listed->slot_count > 0 ? "a primary (`master`) of @c slot@p"
                                                      : "a primary (`master`) without slots");
        epoch = ", at epoch @c";
    } else if (!(node->flags & FLAG_REPLICA)) {
        terminal_say(sentence, node->flags == 0 ? "one whose role it does not know yet (`noflags`)"
                                                : "one whose role it does not know yet");
    } else if (node->primary[0] == '\0') {
        terminal_say(sentence, "a replica (`slave`) of an unknown primary");
    } else if (remarks->count > 0 && sentence->other.host != HOST_NONE) {
        terminal_say(sentence, "a replica (`slave`) of @o");
    } else {
        terminal_say(sentence, "a replica (`slave`) of ");
        terminal_add_short_id(slice_of(node->primary), TERMINAL_OUTPUT, sentence->text);
        if (sentence->other.host != HOST_NONE) epoch = ", which is @o at epoch @c";
    }
    sentence->count = node->epoch;
    if (epoch && remarks->count == 0) terminal_say(sentence, epoch);
}

static void say_remarks(LineSentence *sentence, const ListedNode *listed, const Remarks *remarks)
{
    Text slot = {0};
    if (listed->open_count > 0) {
        text_append(&slot, "%u", listed->open.slot);
        sentence->value = slice_of(text_chars(&slot));
        sentence->count = listed->open_count - 1;
        set_other(sentence, listed->open.other);
    }
    for (uint32_t i = 0; i < remarks->count; i++) {
        if (i == 0)
            terminal_say(sentence, sentence->node.host == HOST_NONE ? "; that node " : "; @n ");
        else terminal_say(sentence, i + 1 < remarks->count ? ", " : " and ");
        terminal_say(sentence, remarks->patterns[i]);
    }
    sentence->value = slice_of("");
    text_deinit(&slot);
}

void terminal_explain_node(LineSentence *sentence)
{
    ListedNode listed;
    if (!terminal_listed_node(sentence->terminal, sentence->block, sentence->line, &listed)) return;
    sentence->node = listed.badge;
    if (listed.node.flags & FLAG_HANDSHAKE) {
        terminal_say(sentence,
                     "@s waits for the first reply of @n (`handshake`), so this ID is temporary.");
        return;
    }
    Remarks remarks = remarks_on(sentence->terminal->model, &listed);
    set_other(sentence, listed.node.primary);
    terminal_say(sentence, listed.node.flags & FLAG_MYSELF ? "@n sees itself (`myself`) as "
                                                           : "@s sees @n as ");
    say_role(sentence, &listed, &remarks);
    say_remarks(sentence, &listed, &remarks);
    terminal_say(sentence, ".");
}
