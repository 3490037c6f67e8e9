/* repl_msg.c -- messages of replication under way, by number; their words and sizes on the wire. */
#include "sim/repl/repl_state.h"

#include "sim/base/idpool.h"

struct ReplPool {
    Mem *mem;
    ARRAY_OF(ReplMsg) msgs;
    IdPool ids;
    uint32_t live;
};

ReplPool *replpool_create(Mem *mem)
{
    ReplPool *pool = mem_alloc(mem, sizeof(*pool));
    pool->mem = mem;
    return pool;
}

ReplMsgId replmsg_new(ReplPool *pool, const ReplMsg *msg)
{
    ReplMsgId id = idpool_take(&pool->ids);
    array_reserve(pool->mem, &pool->msgs, id + 1);
    if (id >= pool->msgs.count) pool->msgs.count = id + 1;
    pool->msgs.items[id] = *msg;
    pool->live++;
    return id;
}

const ReplMsg *replmsg_at(const ReplPool *pool, ReplMsgId id)
{
    SIM_ASSERT(id < pool->msgs.count);
    SIM_ASSERT(pool->msgs.items[id].kind < REPLMSG_KIND_COUNT);
    return &pool->msgs.items[id];
}

void replmsg_free(ReplPool *pool, ReplMsgId id)
{
    SIM_ASSERT(id < pool->msgs.count);
    SIM_ASSERT(pool->msgs.items[id].kind < REPLMSG_KIND_COUNT); /* not freed before */
    SIM_ASSERT(pool->live > 0);
    pool->msgs.items[id].kind = REPLMSG_KIND_COUNT;
    blob_free(pool->mem, &pool->msgs.items[id].content);
    pool->live--;
    idpool_give(&pool->ids, id, pool->mem);
}

void replpool_list_copies(const ReplPool *pool, Lineages *copies)
{
    for (uint32_t i = 0; i < pool->msgs.count; i++) {
        const ReplMsg *msg = &pool->msgs.items[i];
        if (msg->kind == REPLMSG_STREAM || msg->kind == REPLMSG_RDB)
            array_push(NULL, copies, msg->lineage);
    }
}

void replmsg_list_contents(const ReplMsg *msg, ReplContents *contents)
{
    if (msg->kind == REPLMSG_STREAM) stream_list_commands(msg->content, contents);
    if (msg->kind == REPLMSG_RDB) array_push(NULL, &contents->images, blob_slice(msg->content));
}

/* Without the digits of an offset; 0: depends on the content. */
static const uint32_t WIRE_BYTES[REPLMSG_KIND_COUNT] = {
    [REPLMSG_PING] = 14,        [REPLMSG_PONG] = 7,
    [REPLMSG_CONF] = 112, /* listening-port, then capa eof psync2 */
    [REPLMSG_CONF_OK] = 10,     [REPLMSG_PSYNC] = 70,
    [REPLMSG_CONTINUE] = 52,    [REPLMSG_FULLRESYNC] = 55,
    [REPLMSG_NOLINK] = 62,      [REPLMSG_NEWLINE] = 1,
    [REPLMSG_RDB] = 0,          [REPLMSG_STREAM] = 0,
    [REPLMSG_ACK] = 36,         [REPLMSG_NOAUTH] = 34,
    [REPLMSG_USE_CHANNEL] = 18,
};

uint32_t replmsg_clamp(uint64_t bytes)
{
    return bytes > UINT32_MAX ? UINT32_MAX : (uint32_t)bytes;
}

uint32_t replmsg_wire_bytes(const ReplMsg *msg)
{
    SIM_ASSERT(msg->kind < REPLMSG_KIND_COUNT);
    SIM_ASSERT(WIRE_BYTES[msg->kind] > 0);
    bool has_offset =
        msg->kind == REPLMSG_PSYNC || msg->kind == REPLMSG_FULLRESYNC || msg->kind == REPLMSG_ACK;
    uint32_t digits = 0;
    for (uint64_t left = msg->offset; has_offset && (left > 0 || digits == 0); left /= 10) digits++;
    bool has_password = msg->kind == REPLMSG_CONF && msg->content.size > 0;
    return WIRE_BYTES[msg->kind] + digits + (has_password ? 25 + msg->content.size : 0);
}
