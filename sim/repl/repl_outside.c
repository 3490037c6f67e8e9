/* repl_outside.c -- replicas that are no nodes of the run: real redis-servers and redis-cli, which follow as clients do
 * (SYNC, PSYNC). The server sends them the stream as bytes; here it is kept, pinged and written out for them. */
#include "sim/repl/repl_state.h"

#include <stdio.h>
#include <string.h>

/* What a piece without commands can be: a PING of the primary, or writes that have only a length (repl_feed). */
static const char ping[] = "*1\r\n$4\r\nPING\r\n";
#define LENGTH_MOST (1u << 20) /* of them that are sent as empty lines */

void repl_set_outside(Repl *repl, uint32_t count, uint64_t sent, NodeEnv *env)
{
    if (count > 0 && !repl->has_backlog) primary_begin_history(repl, env);
    if (repl->outside > 0 && count == 0) repl->no_replicas_since_s = repl_now_s(env);
    repl->outside = count;
    repl->outside_sent = sent;
}

bool repl_take_outside_dropped(Repl *repl)
{
    bool dropped = repl->outside_dropped;
    repl->outside_dropped = false;
    return dropped;
}

void repl_outside_synced(Repl *repl)
{
    repl->stats.full++;
    repl->is_selected = false;
}

static bool read_id(Slice text, ReplHistory *id)
{
    char digits[REPL_ID_SIZE + 1] = {0};
    *id = (ReplHistory){{0}};
    if (text.size != REPL_ID_SIZE) return false;
    memcpy(digits, text.chars, REPL_ID_SIZE);
    for (uint32_t i = 0; i < ARRAY_LENGTH(id->words); i++) {
        unsigned word;
        if (sscanf(digits + (size_t)8 * i, "%8x", &word) != 1) return false;
        id->words[i] = word;
    }
    return true;
}

bool repl_outside_continues(Repl *repl, Slice id, uint64_t offset)
{
    ReplHistory history;
    bool can = read_id(id, &history) && primary_can_continue(repl, &history, offset);
    if (can) repl->stats.partial_ok++;
    else if (!slice_is(id, "?")) repl->stats.partial_err++;
    return can;
}

static bool append_length(uint64_t size, Text *out)
{
    if (size == REPL_PING_BYTES) {
        text_append_bytes(out, ping, REPL_PING_BYTES);
        return true;
    }
    if (size > LENGTH_MOST) return false;
    memset(text_room(out, (uint32_t)size), '\n', (size_t)size);
    text_wrote(out, (uint32_t)size);
    return true;
}

bool repl_append_stream(const Repl *repl, uint64_t from, Text *out)
{
    StreamCursor cursor = stream_seek(repl, from);
    StreamPiece piece;
    if (from == repl->offset) return true;
    for (uint64_t reached = from; stream_next(repl, &cursor, &piece); reached = cursor.offset) {
        if (cursor.offset - piece.size != reached) return false;
        if (piece.commands.size > 0)
            text_append_bytes(out, piece.commands.chars, piece.commands.size);
        else if (!append_length(piece.size, out)) return false;
    }
    return true;
}
