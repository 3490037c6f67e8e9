/* repl_pause.c -- holds back the replication stream at a replica during CLIENT PAUSE. */
#include "sim/repl/repl_pause.h"

#include "sim/base/bytes.h"
#include "sim/repl/repl_state.h"

void repl_pause_stream(Repl *repl, StreamPause pause)
{
    repl->stream_pause = pause;
}

static bool is_paused(const Repl *repl, const NodeEnv *env)
{
    return repl->stream_pause.until_ms > env->now_ms;
}

void paused_drop(Repl *repl, Mem *mem)
{
    for (uint32_t i = 0; i < repl->paused_stream.count; i++)
        blob_free(mem, &repl->paused_stream.items[i].content);
    array_deinit(mem, &repl->paused_stream);
}

void paused_go_on(Repl *repl, NodeEnv *env)
{
    if (repl->paused_stream.count == 0 || is_paused(repl, env)) return;
    for (uint32_t i = 0; i < repl->paused_stream.count; i++)
        follow_on_stream(repl, &repl->paused_stream.items[i], env);
    paused_drop(repl, env->mem);
    repl_note_changes(repl, env);
}

void paused_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env)
{
    paused_go_on(repl, env);
    bool waits =
        is_paused(repl, env) && (repl->paused_stream.count > 0 || repl->stream_pause.is_total ||
                                 stream_has_commands(msg->content));
    if (!waits) {
        follow_on_stream(repl, msg, env);
        return;
    }
    ReplMsg kept = *msg;
    kept.content = blob_copy(env->mem, blob_slice(msg->content));
    array_push(env->mem, &repl->paused_stream, kept);
}
