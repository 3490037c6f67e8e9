/* repl_stream.c -- the contents of the replication stream: what the backlog keeps, what a message
 * carries. Replicas keep the same pieces as their primary, so that any of them can go on with it.
 */
#include "sim/repl/repl_state.h"

#include <string.h>

#define BLOCK_SIZE     16384 /* a larger piece has a block of its own */
#define PIECE_HEAD_MAX 10    /* a varint */

/* A piece is a varint, twice its size plus 1 if it has commands, followed by those. */
static void write_piece(ByteWriter *out, StreamPiece piece)
{
    if (piece.commands.size > 0) SIM_ASSERT(piece.commands.size == piece.size);
    SIM_ASSERT(piece.size <= UINT64_MAX / 2);
    bytes_put_varint(out, piece.size * 2 + (piece.commands.size > 0));
    bytes_put_raw(out, piece.commands.chars, piece.commands.size);
}

static StreamPiece read_piece(ByteReader *in)
{
    uint64_t head = bytes_get_varint(in), size = head / 2, content = head % 2 ? size : 0;
    SIM_ASSERT(!in->failed && content <= in->size - in->at);
    Slice commands = {(const char *)in->bytes + in->at, (uint32_t)content};
    in->at += commands.size;
    return (StreamPiece){size, commands};
}

bool stream_has_commands(Blob content)
{
    ByteReader in = {.bytes = (const uint8_t *)content.chars, .size = content.size};
    while (in.at < in.size) {
        if (read_piece(&in).commands.size > 0) return true;
    }
    return false;
}

/* The first block grows as it fills, because most backlogs hold only PINGs. */
static StreamBlock *block_for(Repl *repl, uint64_t start, size_t room, Mem *mem)
{
    StreamBlock *last = repl->blocks.count > 0 ? &repl->blocks.items[repl->blocks.count - 1] : NULL;
    if (last && last->end == start && last->pieces.size + room <= BLOCK_SIZE) return last;
    size_t capacity = room > BLOCK_SIZE ? room : last ? BLOCK_SIZE : 0;
    ByteWriter pieces = {.bytes = mem_alloc(mem, capacity), .capacity = capacity, .mem = mem};
    array_push(mem, &repl->blocks,
               (StreamBlock){.start = start, .pieces = pieces, .unsent = start});
    return &repl->blocks.items[repl->blocks.count - 1];
}

void stream_add(Repl *repl, uint64_t size, Slice commands, NodeEnv *env)
{
    uint64_t start = repl->offset - size;
    StreamBlock *block = block_for(repl, start, PIECE_HEAD_MAX + (size_t)commands.size, env->mem);
    if (!repl->has_unsent) {
        block->unsent = start;
        block->unsent_at = block->pieces.size;
    }
    write_piece(&block->pieces, (StreamPiece){size, commands});
    block->end = repl->offset;
}

static void drop_first(Repl *repl, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) bytes_deinit(&repl->blocks.items[i].pieces);
    for (uint32_t i = count; i < repl->blocks.count; i++) {
        repl->blocks.items[i - count] = repl->blocks.items[i];
    }
    repl->blocks.count -= count;
}

/* Of a long backlog many blocks go at once, so that moving the rest costs little. */
void stream_trim(Repl *repl)
{
    uint32_t least = repl->blocks.count / 32, old = least;
    while (old < repl->blocks.count && repl->blocks.items[old].end < repl->backlog_start) old++;
    if (old > least) drop_first(repl, old);
}

void stream_clear(Repl *repl)
{
    drop_first(repl, repl->blocks.count);
}

bool stream_next(const Repl *repl, StreamCursor *cursor, StreamPiece *piece)
{
    if (cursor->block == repl->blocks.count) return false;
    const StreamBlock *block = &repl->blocks.items[cursor->block];
    ByteReader in = {.bytes = block->pieces.bytes, .size = block->pieces.size, .at = cursor->at};
    *piece = read_piece(&in);
    cursor->offset = (cursor->at == 0 ? block->start : cursor->offset) + piece->size;
    cursor->at = in.at < in.size ? in.at : 0;
    cursor->block += cursor->at == 0;
    return true;
}

StreamCursor stream_seek(const Repl *repl, uint64_t from)
{
    uint32_t index, count = repl->blocks.count;
    uint32_t low = count > 0 && repl->blocks.items[count - 1].start <= from ? count - 1 : 0;
    array_search(index, low, count, repl->blocks.items[index].end <= from);
    if (index == count) return (StreamCursor){count, 0, from};
    const StreamBlock *block = &repl->blocks.items[index];
    StreamCursor cursor = {index, 0, block->start};
    if (block->unsent <= from) cursor = (StreamCursor){index, block->unsent_at, block->unsent};
    StreamPiece piece;
    for (StreamCursor next = cursor; stream_next(repl, &next, &piece) && next.offset <= from;)
        cursor = next;
    return cursor;
}

Blob stream_pack(const Repl *repl, uint64_t from, NodeEnv *env)
{
    StreamCursor cursor = stream_seek(repl, from);
    SIM_ASSERT(cursor.offset >= from); /* replicas stand between pieces */
    size_t size = 0;
    for (uint32_t i = cursor.block; i < repl->blocks.count; i++)
        size += repl->blocks.items[i].pieces.size;
    size -= cursor.at;
    SIM_ASSERT(size < UINT32_MAX);
    Blob content = {mem_alloc(env->mem, size), (uint32_t)size};
    char *to = content.chars;
    for (; cursor.block < repl->blocks.count; cursor.block++, cursor.at = 0) {
        const ByteWriter *pieces = &repl->blocks.items[cursor.block].pieces;
        memcpy(to, pieces->bytes + cursor.at, pieces->size - cursor.at);
        to += pieces->size - cursor.at;
    }
    return content;
}

void stream_unpack(Repl *repl, Blob content, NodeEnv *env)
{
    ByteReader in = {.bytes = (const uint8_t *)content.chars, .size = content.size};
    repl->apply.mem = env->mem;
    while (in.at < in.size) {
        StreamPiece piece = read_piece(&in);
        primary_append(repl, piece.size, piece.commands, env);
        text_append_bytes(&repl->apply, piece.commands.chars, piece.commands.size);
    }
}

void stream_list_commands(Blob content, ReplContents *contents)
{
    ByteReader in = {.bytes = (const uint8_t *)content.chars, .size = content.size};
    while (in.at < in.size) {
        Slice commands = read_piece(&in).commands;
        array_push(NULL, &contents->commands, commands);
    }
}

bool repl_next_apply(Repl *repl, Slice *commands)
{
    Text taken = repl->apply;
    text_clear(&repl->applied);
    if (taken.size == 0) return false;
    repl->apply = repl->applied;
    repl->applied = taken;
    *commands = (Slice){text_chars(&taken), taken.size};
    return true;
}
