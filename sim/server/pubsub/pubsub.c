/* pubsub.c -- channels, patterns and sharded channels (protocol.md §1.8; redis-server 7.0:
 * pubsub.c).
 *
 * A message goes to the subscribers of this node and, over the bus, to every node with a link, or
 * for a sharded channel to the nodes of the shard. The reply of PUBLISH counts this node's
 * receivers. */
#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/link.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"
#include "sim/store/glob.h"

typedef enum ChannelKind { CHANNEL_PLAIN, CHANNEL_PATTERN, CHANNEL_SHARD } ChannelKind;

static Blobs *list_of(Client *client, ChannelKind kind)
{
    return kind == CHANNEL_PLAIN     ? &client->channels
           : kind == CHANNEL_PATTERN ? &client->patterns
                                     : &client->shard_channels;
}

static bool find(const Blobs *list, Slice name, uint32_t *index)
{
    for (*index = 0; *index < list->count; (*index)++) {
        if (slice_equal(blob_slice(list->items[*index]), name)) return true;
    }
    return false;
}

/* "subscribe" channel count: the count of a sharded subscription is apart from the others'. */
static void tell(Client *client, Reply *reply, ChannelKind kind, const char *what,
                 const Slice *name)
{
    uint32_t count = kind == CHANNEL_SHARD ? client->shard_channels.count
                                           : client->channels.count + client->patterns.count;
    reply_push(reply, 3);
    reply_bulk_text(reply, what);
    if (name) reply_bulk(reply, *name);
    else reply_null(reply);
    reply_integer(reply, count);
}

/* --- subscribing --- */

static uint16_t slot_of(Slice channel)
{
    return keyslot_of(channel.size ? channel.chars : "", channel.size);
}

static ShardSlot shard_slot_now(const Node *node, uint16_t slot)
{
    return (ShardSlot){slot, node->owner[slot], node_owner_here(node), !node_is_primary(node)};
}

/* From now on pubsub_check_slots looks at the slot of this sharded channel. */
static void watch_slot(Server *server, Slice channel)
{
    const Node *node = server->parts.node;
    uint16_t slot = slot_of(channel);
    for (uint32_t i = 0; i < server->shard_slots.count; i++) {
        if (server->shard_slots.items[i].slot == slot) return;
    }
    array_push(server->mem, &server->shard_slots, shard_slot_now(node, slot));
}

static void subscribe(Request *request, ChannelKind kind, const char *what)
{
    Blobs *list = list_of(request->client, kind);
    for (uint32_t i = 1; i < request->argc; i++) {
        uint32_t index;
        if (!find(list, request->argv[i], &index)) {
            array_push(request->server->mem, list,
                       blob_copy(request->server->mem, request->argv[i]));
        }
        if (kind == CHANNEL_SHARD) watch_slot(request->server, request->argv[i]);
        tell(request->client, &request->client->reply, kind, what, &request->argv[i]);
    }
}

static void remove_channel(Blobs *list, uint32_t index, Mem *mem)
{
    blob_free(mem, &list->items[index]);
    array_remove(list, index);
}

static void unsubscribe_all(Request *request, ChannelKind kind, const char *what)
{
    Blobs *list = list_of(request->client, kind);
    if (list->count == 0) tell(request->client, &request->client->reply, kind, what, NULL);
    while (list->count > 0) {
        Blob name = list->items[0];
        array_remove(list, 0);
        Slice slice = blob_slice(name);
        tell(request->client, &request->client->reply, kind, what, &slice);
        blob_free(request->server->mem, &name);
    }
}

static void unsubscribe(Request *request, ChannelKind kind, const char *what)
{
    Blobs *list = list_of(request->client, kind);
    if (request->argc == 1) {
        unsubscribe_all(request, kind, what);
        return;
    }
    for (uint32_t i = 1; i < request->argc; i++) {
        uint32_t index;
        if (find(list, request->argv[i], &index)) remove_channel(list, index, request->server->mem);
        tell(request->client, &request->client->reply, kind, what, &request->argv[i]);
    }
}

void do_subscribe(Request *request)
{
    subscribe(request, CHANNEL_PLAIN, "subscribe");
}

void do_psubscribe(Request *request)
{
    subscribe(request, CHANNEL_PATTERN, "psubscribe");
}

void do_ssubscribe(Request *request)
{
    subscribe(request, CHANNEL_SHARD, "ssubscribe");
}

void do_unsubscribe(Request *request)
{
    unsubscribe(request, CHANNEL_PLAIN, "unsubscribe");
}

void do_punsubscribe(Request *request)
{
    unsubscribe(request, CHANNEL_PATTERN, "punsubscribe");
}

void do_sunsubscribe(Request *request)
{
    unsubscribe(request, CHANNEL_SHARD, "sunsubscribe");
}

void pubsub_leave_all(Server *server, Client *client)
{
    for (int kind = CHANNEL_PLAIN; kind <= CHANNEL_SHARD; kind++) {
        Blobs *list = list_of(client, (ChannelKind)kind);
        while (list->count > 0) remove_channel(list, list->count - 1, server->mem);
    }
}

/* --- publishing --- */

/* Returns the size of the message. */
static uint32_t push_message(Server *server, Client *client, const char *what, const Slice *pattern,
                             Slice channel, Slice message, NodeEnv *env)
{
    Reply push = {.out = {.mem = server->mem}, .protocol = client->protocol};
    reply_push(&push, pattern ? 4 : 3);
    reply_bulk_text(&push, what);
    if (pattern) reply_bulk(&push, *pattern);
    reply_bulk(&push, channel);
    reply_bulk(&push, message);
    uint32_t size = push.out.size;
    server_push(server, client, (Slice){text_chars(&push.out), size}, env);
    reply_deinit(&push);
    return size;
}

/* To the subscribers of this node; returns how many got it (a pattern counts once more). */
static uint32_t deliver(Server *server, bool sharded, Slice channel, Slice message, NodeEnv *env)
{
    uint32_t receivers = 0, index;
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        const Blobs *list = sharded ? &client->shard_channels : &client->channels;
        if (find(list, channel, &index)) {
            uint32_t size = push_message(server, client, sharded ? "smessage" : "message", NULL,
                                         channel, message, env);
            if (sharded) slotusage_add_output(server, slot_of(channel), size);
            receivers++;
        }
        for (uint32_t p = 0; !sharded && p < client->patterns.count; p++) {
            Slice pattern = blob_slice(client->patterns.items[p]);
            if (!glob_matches(pattern, channel)) continue;
            push_message(server, client, "pmessage", &pattern, channel, message, env);
            receivers++;
        }
    }
    return receivers;
}

void server_deliver(Server *server, bool sharded, Slice channel, Slice message, NodeEnv *env)
{
    deliver(server, sharded, channel, message, env);
}

static void publish(Request *request, bool sharded)
{
    Slice channel = request->argv[1], message = request->argv[2];
    uint32_t receivers = deliver(request->server, sharded, channel, message, request->env);
    link_publish(request->server->parts.node, sharded ? MSG_PUBLISHSHARD : MSG_PUBLISH, channel,
                 message, request->env);
    memory_measure_links(request->server, request->env);
    request->server->has_published = true;
    reply_integer(&request->client->reply, receivers);
}

void do_publish(Request *request)
{
    publish(request, false);
}

void do_spublish(Request *request)
{
    publish(request, true);
}

/* --- slots that move away --- */

/* removeChannelsInSlot: the subscribers are told. */
void pubsub_drop_slot(Server *server, uint16_t slot, NodeEnv *env)
{
    for (uint32_t i = 0; i < server->clients.count; i++) {
        Client *client = server->clients.items[i];
        for (uint32_t c = client->shard_channels.count; c-- > 0;) {
            Blob gone = client->shard_channels.items[c];
            Slice name = blob_slice(gone);
            if (slot_of(name) != slot) continue;
            array_remove(&client->shard_channels, c);
            Reply push = {.out = {.mem = server->mem}, .protocol = client->protocol};
            tell(client, &push, CHANNEL_SHARD, "sunsubscribe", &name);
            server_push(server, client, (Slice){text_chars(&push.out), push.out.size}, env);
            reply_deinit(&push);
            blob_free(server->mem, &gone);
        }
    }
}

/* clusterDelSlot. In 7.0, a node drops the channels of a slot that its shard's primary loses, unless the node is no
 * longer a replica by then: a promoted replica keeps them. Newer versions drop them at every change of the owner
 * (§13.1), and later ones when the node starts to replicate a primary that does not own the slot (§13.2). */
static bool loses_channels(const Node *node, const ShardSlot *before, const Rules *rules)
{
    NodeId owner = node->owner[before->slot], primary = node_owner_here(node);
    bool has_moved = before->owner != NODE_NONE && owner != before->owner;
    bool has_new_primary = primary != before->primary && primary != node->self;
    if (has_new_primary && owner != primary && rule_on(rules, RULE_SHARD_CHANNELS_DROPPED))
        return true;
    if (rule_on(rules, RULE_OWNER_DROPS_CHANNELS)) return has_moved;
    bool is_promoted = before->is_replica && primary == node->self;
    return has_moved && before->owner == before->primary && !is_promoted;
}

void pubsub_check_slots(Server *server, NodeEnv *env)
{
    const Node *node = server->parts.node;
    for (uint32_t i = server->shard_slots.count; i-- > 0;) {
        ShardSlot *watched = &server->shard_slots.items[i];
        uint16_t slot = watched->slot;
        bool is_lost = loses_channels(node, watched, env->rules);
        *watched = shard_slot_now(node, slot);
        if (!is_lost) continue;
        array_remove(&server->shard_slots, i);
        pubsub_drop_slot(server, slot, env);
    }
}

/* --- PUBSUB --- */

static bool is_listed(const Blobs *names, Slice name)
{
    uint32_t index;
    return find(names, name, &index);
}

/* Each name that somebody here subscribes to, once, in the order of the clients; borrowed. */
static void list_names(const Server *server, ChannelKind kind, Blobs *seen)
{
    for (uint32_t i = 0; i < server->clients.count; i++) {
        const Blobs *list = list_of(server->clients.items[i], kind);
        for (uint32_t c = 0; c < list->count; c++) {
            if (!is_listed(seen, blob_slice(list->items[c])))
                array_push(server->mem, seen, list->items[c]);
        }
    }
}

static uint32_t count_names(const Server *server, ChannelKind kind)
{
    Blobs seen = {0};
    list_names(server, kind, &seen);
    uint32_t count = seen.count;
    array_deinit(server->mem, &seen);
    return count;
}

void pubsub_info(const Server *server, Text *out)
{
    text_append(out, "pubsub_channels:%u\r\npubsub_patterns:%u\r\npubsubshard_channels:%u\r\n",
                count_names(server, CHANNEL_PLAIN), count_names(server, CHANNEL_PATTERN),
                count_names(server, CHANNEL_SHARD));
}

static void list_channels(Request *request, ChannelKind kind)
{
    Blobs seen = {0};
    Reply *reply = &request->client->reply;
    uint32_t mark = reply_mark(reply), count = 0;
    list_names(request->server, kind, &seen);
    for (uint32_t i = 0; i < seen.count; i++) {
        Slice name = blob_slice(seen.items[i]);
        if (request->argc > 2 && !glob_matches(request->argv[2], name)) continue;
        reply_bulk(reply, name);
        count++;
    }
    reply_array_at(reply, mark, count);
    array_deinit(request->server->mem, &seen);
}

static uint32_t count_subscribers(const Server *server, bool sharded, Slice name)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < server->clients.count; i++) {
        const Client *client = server->clients.items[i];
        count += is_listed(sharded ? &client->shard_channels : &client->channels, name);
    }
    return count;
}

static void count_each(Request *request, bool sharded)
{
    Reply *reply = &request->client->reply;
    reply_array(reply, 2 * (request->argc - 2));
    for (uint32_t i = 2; i < request->argc; i++) {
        reply_bulk(reply, request->argv[i]);
        reply_integer(reply, count_subscribers(request->server, sharded, request->argv[i]));
    }
}

void pubsub_channels(Request *request)
{
    if (request->argc > 3) reply_wrong_form(request);
    else list_channels(request, CHANNEL_PLAIN);
}

void pubsub_shardchannels(Request *request)
{
    if (request->argc > 3) reply_wrong_form(request);
    else list_channels(request, CHANNEL_SHARD);
}

void pubsub_numsub(Request *request)
{
    count_each(request, false);
}

void pubsub_shardnumsub(Request *request)
{
    count_each(request, true);
}

/* Patterns, each once, whoever subscribes to it. */
void pubsub_numpat(Request *request)
{
    reply_integer(&request->client->reply, count_names(request->server, CHANNEL_PATTERN));
}
