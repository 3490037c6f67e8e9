/* repl_slow.c -- copies that are not sent at once: the child that writes them waits before each key
 * (rdb-key-save-delay, a setting for tests), so they come in pieces over that time. */
#include "sim/repl/repl_state.h"

void repl_set_save_delay(Repl *repl, uint32_t delay_us)
{
    repl->save_delay_us = delay_us;
}

static void send_next(Repl *repl, Attached *attached, NodeEnv *env)
{
    SlowCopy *slow = &attached->slow;
    uint64_t bytes = slow->bytes / slow->pieces;
    slow->bytes -= bytes;
    slow->pieces--;
    slow->due_ms = env->now_ms + slow->step_ms;
    ReplMsg msg = {.kind = REPLMSG_RDB,
                   .bytes = replmsg_clamp(bytes),
                   .offset = attached->sent,
                   .stream = slow->pieces,
                   .data = slow->data,
                   .lineage = slow->lineage};
    if (slow->pieces == 0) {
        msg.content = slow->image;
        slow->image = (Blob){0};
    }
    repl_send(repl, attached->link, msg, env);
}

void slow_begin(Repl *repl, Attached *attached, SlowCopy copy, uint64_t keys, NodeEnv *env)
{
    if (copy.pieces < 2) copy.pieces = 2;
    uint64_t span_ms = keys * repl->save_delay_us / 1000;
    copy.step_ms = (NodeMs)(span_ms / (copy.pieces - 1));
    slow_drop(attached, env->mem);
    attached->slow = copy;
    send_next(repl, attached, env);
}

void slow_go_on(Repl *repl, NodeEnv *env)
{
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        Attached *attached = &repl->attached.items[i];
        if (attached->slow.pieces > 0 && env->now_ms >= attached->slow.due_ms)
            send_next(repl, attached, env);
    }
}

void slow_drop(Attached *attached, Mem *mem)
{
    blob_free(mem, &attached->slow.image);
    attached->slow = (SlowCopy){0};
}
