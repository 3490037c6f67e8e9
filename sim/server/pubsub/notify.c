/* notify.c -- keyspace notifications (notify-keyspace-events; redis-server 7.0: notify.c).
 *
 * The keyspaces keep what has happened to their keys (sim/store/events.h); here it becomes messages
 * of the channels __keyspace@0__:key and __keyevent@0__:event. Only subscribers of this node get
 * them: they do not go over the bus. */
#include "sim/server/server_internal.h"

void notify_on_config(Server *server)
{
    uint32_t wanted = events_read(configure_kept(server, "notify-keyspace-events"));
    if (!(wanted & (EVENT_BY_KEY | EVENT_BY_NAME))) wanted = 0; /* no channel is left */
    keyspace_events(server->parts.keys)->wanted = wanted;
}

static void publish(Server *server, const char *kind, uint32_t db, Slice name, Slice message,
                    NodeEnv *env)
{
    Text channel = {.mem = server->mem};
    text_append(&channel, "__%s@%u__:", kind, db);
    text_append_bytes(&channel, name.chars, name.size);
    server_deliver(server, false, (Slice){text_chars(&channel), channel.size}, message, env);
    text_deinit(&channel);
}

static void publish_events(Server *server, KeyEvents *events, NodeEnv *env)
{
    for (uint32_t i = 0; i < events->told.count; i++) {
        KeyEvent *event = &events->told.items[i];
        uint32_t db = event->database;
        Slice key = blob_slice(event->key), name = slice_of(event->name);
        if (events->wanted & EVENT_BY_KEY) publish(server, "keyspace", db, key, name, env);
        if (events->wanted & EVENT_BY_NAME) publish(server, "keyevent", db, name, key, env);
        blob_free(server->mem, &event->key);
    }
    array_clear(&events->told);
}

void notify_publish(Server *server, NodeEnv *env)
{
    tracking_on_changes(server);
    if (keyspace_events(server->parts.keys)->wanted == 0) return;
    publish_events(server, keyspace_events(server->parts.keys), env);
}
