/* slotstates.c -- saves and restores, with the data, the slots opened by SETSLOT and unfinished atomic imports. Each
 * saved entry begins with a number: RECORD_IMPORT (Valkey), RECORD_TASK (Redis), or for an open slot twice the slot,
 * plus 1 if it is importing. */
#include "sim/server/migration/slotstates.h"

#include "sim/cluster/table/openslots.h"
#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

enum { RECORD_IMPORT = 2 * SLOT_COUNT, RECORD_TASK };

static void put_imports(const Server *server, ByteWriter *out)
{
    const SlotMoves *moves = &server->slotmoves;
    for (uint32_t i = 0; moves->open > 0 && i < moves->items.count; i++) {
        const SlotMove *move = moves->items.items[i];
        if (!move->is_import || !slotmove_is_open(move)) continue;
        bytes_put_varint(out, RECORD_IMPORT);
        bytes_put_text(out, move->name, NODE_ID_SIZE);
        bytes_put_text(out, text_chars(&move->ranges), move->ranges.size);
    }
    const SlotTask *task = server->slottasks.active;
    if (!task || !task->is_import || task->state == TASK_NONE || task->state == TASK_FAILED) return;
    bytes_put_varint(out, RECORD_TASK);
    bytes_put_text(out, text_chars(&task->ranges), task->ranges.size);
}

void slotstates_save(Server *server)
{
    const Node *node = server->parts.node;
    ByteWriter out = {.mem = server->mem};
    for (uint32_t i = 0; i < node->open_slots.count; i++) {
        const OpenSlot *open = &node->open_slots.items[i];
        bytes_put_varint(&out, (uint64_t)open->slot << 1 | open->importing);
        bytes_put_varint(&out, open->node);
    }
    put_imports(server, &out);
    Slice bytes = {(const char *)out.bytes, (uint32_t)out.size};
    if (!slice_equal(bytes, keyspace_open_slots(server->parts.keys)))
        keyspace_set_open_slots(server->parts.keys, bytes);
    bytes_deinit(&out);
}

static Slice get_text(ByteReader *in)
{
    uint32_t size = (uint32_t)bytes_get_varint(in);
    Slice text = {(const char *)in->bytes + in->at, size};
    in->at += size;
    return text;
}

typedef enum Origin { FROM_FILE, FROM_PRIMARY } Origin;

static void load(Server *server, Origin origin, NodeEnv *env)
{
    Node *node = server->parts.node;
    /* Read from a copy, because restoring the slot migrations below overwrites the keyspace's saved state of them. */
    Blob saved = blob_copy(server->mem, keyspace_open_slots(server->parts.keys));
    ByteReader in = {.bytes = (const uint8_t *)saved.chars, .size = saved.size};
    bool adopts = origin == FROM_PRIMARY && rule_on(env->rules, RULE_SETSLOT_REPLICATED) &&
                  !node_is_primary(node);
    slottrim_cancel(server, env); /* unlike Valkey, Redis keeps its migrations after a load */
    slotmove_clear(server, env);
    while (in.at < in.size) {
        uint64_t record = bytes_get_varint(&in);
        if (record == RECORD_IMPORT) {
            Slice name = get_text(&in);
            slotmove_track(server, name, get_text(&in), env);
        } else if (record == RECORD_TASK) {
            Slice ranges = get_text(&in);
            if (origin == FROM_PRIMARY) slottask_track_import(server, ranges);
        } else {
            NodeId peer = (NodeId)bytes_get_varint(&in);
            /* If a migrating or importing slot names an unknown node, Valkey adds it, without address or role. */
            if (adopts && !peer_known(node, peer)) peer_add(node, peer, ADDR_NONE, 0, env);
            if (adopts) openslots_open(node, (uint32_t)(record >> 1), peer, record & 1, env);
        }
    }
    if (adopts) node->before_sleep |= SLEEP_SAVE;
    blob_free(server->mem, &saved);
    slotkeys_hide(server);
}

void slotstates_after_file(Server *server, NodeEnv *env)
{
    load(server, FROM_FILE, env);
}

void slotstates_after_sync(Server *server, NodeEnv *env)
{
    load(server, FROM_PRIMARY, env);
}
