/* redirect.c -- the decision table of protocol.md §9.4; rows are cited by number. */
#include "sim/server/redirect.h"

#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/table/openslots.h"

#include <string.h>

/* What a look at all keys says. */
typedef struct Keys {
    bool any, crossing, several; /* several: distinct ones */
    uint16_t slot;
    Slice first;
    NodeId owner;
    NodeId migrating_to, importing_from; /* NODE_NONE */
    uint32_t missing, present;
} Keys;

bool redirect_is_importing(const Node *self, uint16_t slot)
{
    return openslots_peer(self, slot, true) != NODE_NONE;
}

NodeId redirect_read_owner(const Node *self, bool follows_chain)
{
    return follows_chain ? node_top_primary(self) : node_owner_here(self);
}

/* Do the marks of open slots count? For a replica that knows them, only when it may answer reads. */
static bool marks_count(const Node *self, const RedirectQuery *query)
{
    return node_is_primary(self) || !query->knows_open || query->readonly;
}

/* The owner of the slots that I serve: myself or my primary. */
static bool serves(const Node *self, const RedirectQuery *query, NodeId owner)
{
    return owner == self->self ||
           (query->knows_open && redirect_read_owner(self, query->follows_chain) == owner);
}

static void take_first(const Node *self, const RedirectQuery *query, Slice key, Keys *found)
{
    found->any = true;
    found->first = key;
    found->slot = keyslot_of(key.size ? key.chars : "", key.size);
    found->owner = self->owner[found->slot];
    found->migrating_to = NODE_NONE;
    found->importing_from = NODE_NONE;
    if (found->owner == NODE_NONE || !marks_count(self, query)) return;
    if (serves(self, query, found->owner))
        found->migrating_to = openslots_peer(self, found->slot, false);
    if (found->migrating_to == NODE_NONE)
        found->importing_from = openslots_peer(self, found->slot, true);
}

/* Presence is tested without touching or expiring: a logically expired key counts as missing. */
static void count_presence(const Keyspace *keys, uint64_t now_ms, Slice name, Keys *found)
{
    const Key *key = keys ? keyspace_find(keys, name) : NULL;
    if (key && !key_is_expired(key, now_ms)) found->present++;
    else found->missing++;
}

/* Looks at the keys of one command; `sharded`: they are channels, whose presence nobody counts.
 * False: the first key's slot has no owner, or keys cross slots. */
static bool scan_command(const Node *self, const Keyspace *keys, uint64_t now_ms,
                         const RedirectQuery *query, const RedirectCommand *command, bool sharded,
                         Keys *found, Mem *mem)
{
    KeyPositions at = {0};
    bool fine = true;
    command_keys(command->row, command->argv, command->argc, &at, mem);
    for (uint32_t i = 0; i < at.count && fine; i++) {
        Slice key = command->argv[at.items[i]];
        if (!found->any) {
            take_first(self, query, key, found);
            fine = found->owner != NODE_NONE || query->crossslot_first;
        } else if (!slice_equal(key, found->first)) {
            found->crossing = keyslot_of(key.size ? key.chars : "", key.size) != found->slot;
            found->several = true;
            fine = !found->crossing;
        }
        bool is_open =
            fine && (found->migrating_to != NODE_NONE || found->importing_from != NODE_NONE);
        if (is_open && !sharded) count_presence(keys, now_ms, key, found);
    }
    array_deinit(mem, &at);
    return fine;
}

/* The database in which the commands after this one run. A SELECT that will fail changes nothing. */
static const Keyspace *keys_after(const Keyspace *keys, const RedirectCommand *command,
                                  const Keyspace *any, int64_t *selected)
{
    int64_t number = 0;
    if (!command_is(command->row, COMMAND_SELECT) || !slice_integer(command->argv[1], &number) ||
        number < 0 || number >= keyspace_database_count(any))
        return keys;
    *selected = number;
    return keyspace_find_database(any, (uint32_t)number);
}

/* An open slot refuses these: the key in the other database may have migrated already. */
static bool crosses_databases(const RedirectCommand *command, int64_t selected)
{
    int64_t number = 0;
    if (command_is(command->row, COMMAND_MOVE)) return true;
    if (!command_is(command->row, COMMAND_COPY) || command->argc < 5) return false;
    if (!slice_is(command->argv[3], "db")) return false;
    return !slice_integer(command->argv[4], &number) || number != selected;
}

static RedirectAnswer answer(Redirect what, const Keys *found, NodeId node)
{
    return (RedirectAnswer){.what = what, .slot = found->slot, .node = node};
}

/* Rows 5 to 7: what the state of the cluster forbids. */
static Redirect state_forbids(const Node *self, uint32_t flags)
{
    if (self->state == STATE_OK) return REDIRECT_LOCAL;
    if (flags & CF_SHARDED) {
        return self->cfg.allow_pubsubshard_when_down ? REDIRECT_LOCAL : REDIRECT_DOWN;
    }
    if (!self->cfg.allow_reads_when_down) return REDIRECT_DOWN;
    return flags & CF_WRITE ? REDIRECT_DOWN_READS : REDIRECT_LOCAL;
}

static bool uses_channels(const CommandRow *row)
{
    return command_is(row, COMMAND_PUBLISH) || command_is(row, COMMAND_SPUBLISH) ||
           command_is(row, COMMAND_SUBSCRIBE) || command_is(row, COMMAND_SSUBSCRIBE) ||
           command_is(row, COMMAND_PSUBSCRIBE);
}

static bool is_migrate(const RedirectQuery *query)
{
    return !query->exec && command_is(query->commands[0].row, COMMAND_MIGRATE);
}

/* Rows 8 to 15: the slot has an owner, all keys are in it, the state allows it. */
static RedirectAnswer decide_slot(const Node *self, const RedirectQuery *query, const Keys *found,
                                  uint32_t flags, bool writes)
{
    bool migrating = found->migrating_to != NODE_NONE,
         importing = found->importing_from != NODE_NONE;
    if ((migrating || importing) && is_migrate(query)) { /* keys move freely in an open slot */
        return answer(REDIRECT_LOCAL, found, self->self);
    }
    if (migrating && found->missing > 0) {
        if (found->present > 0) return answer(REDIRECT_TRYAGAIN, found, self->self);
        /* A mark that names ourselves redirects nobody: processCommand looks at the node first. */
        bool to_self = found->migrating_to == self->self;
        return answer(to_self ? REDIRECT_LOCAL : REDIRECT_ASK, found, found->migrating_to);
    }
    if (importing && (query->asking || flags & CF_ASKING)) {
        bool split = found->several && found->missing > 0;
        return answer(split ? REDIRECT_TRYAGAIN : REDIRECT_LOCAL, found, self->self);
    }
    const Peer *me = &self->peers[self->self];
    bool may_read = query->readonly || flags & CF_SHARDED;
    if (me->flags & FLAG_REPLICA && !writes && may_read &&
        redirect_read_owner(self, query->follows_chain) == found->owner) {
        return answer(REDIRECT_LOCAL, found, self->self);
    }
    if (found->owner == self->self) return answer(REDIRECT_LOCAL, found, self->self);
    return answer(REDIRECT_MOVED, found, found->owner);
}

RedirectAnswer redirect_decide(const Node *self, const Keyspace *keys, uint64_t now_ms,
                               const RedirectQuery *query, Mem *mem)
{
    Keys found = {.owner = NODE_NONE, .migrating_to = NODE_NONE, .importing_from = NODE_NONE};
    uint32_t flags = query->has_pubsub ? CF_SHARDED : 0;
    bool writes = false, crosses = false, ignores_keys = query->has_pubsub && query->checks_at_exec;
    const Keyspace *current = keys;
    int64_t selected = query->has_databases ? keyspace_number(keys) : 0;
    for (uint32_t i = 0; i < query->count; i++) {
        const RedirectCommand *command = &query->commands[i];
        writes |= ((command->row->flags | command->also) & CF_WRITE) != 0;
        /* EXEC's own flags say nothing; channels in it count as keys (getNodeByQuery). */
        if (!query->exec) flags = command->row->flags | command->also;
        /* Redis still looks for the keys before the first command that publishes or subscribes (§13.2). */
        ignores_keys |= query->has_pubsub && uses_channels(command->row);
        bool sharded = ignores_keys || flags & command->row->flags & CF_SHARDED;
        if (query->has_databases) {
            current = keys_after(current, command, keys, &selected);
            crosses |= crosses_databases(command, selected);
        }
        if (scan_command(self, current, now_ms, query, command, sharded, &found, mem)) continue;
        return answer(found.crossing ? REDIRECT_CROSSSLOT : REDIRECT_NOT_SERVED, &found, NODE_NONE);
    }
    if (found.any && found.owner == NODE_NONE)
        return answer(REDIRECT_NOT_SERVED, &found, NODE_NONE);
    if (query->is_queued && query->checks_at_exec) found.missing = 0;
    if (!found.any) return answer(REDIRECT_LOCAL, &found, self->self); /* row 4 */
    if (crosses && (found.migrating_to != NODE_NONE || found.importing_from != NODE_NONE))
        return answer(REDIRECT_TRYAGAIN, &found, self->self);
    Redirect forbidden = state_forbids(self, flags);
    if (forbidden != REDIRECT_LOCAL) return answer(forbidden, &found, NODE_NONE);
    return decide_slot(self, query, &found, flags, writes);
}

void redirect_reply(const RedirectAnswer *given, const char *endpoint, Reply *reply)
{
    switch (given->what) {
    case REDIRECT_LOCAL: break;
    case REDIRECT_NOT_SERVED: reply_error(reply, "CLUSTERDOWN Hash slot not served"); break;
    case REDIRECT_CROSSSLOT:
        reply_error(reply, "CROSSSLOT Keys in request don't hash to the same slot");
        break;
    case REDIRECT_DOWN: reply_error(reply, "CLUSTERDOWN The cluster is down"); break;
    case REDIRECT_DOWN_READS:
        reply_error(reply, "CLUSTERDOWN The cluster is down and only accepts read commands");
        break;
    case REDIRECT_TRYAGAIN:
        reply_error(reply, "TRYAGAIN Multiple keys request during rehashing of slot");
        break;
    case REDIRECT_ASK: reply_error(reply, "ASK %u %s", given->slot, endpoint); break;
    case REDIRECT_MOVED: reply_error(reply, "MOVED %u %s", given->slot, endpoint); break;
    }
}
