/* repl_lineage.c -- tracks which writes (a Lineage) the keyspace and the data in transit to replicas contain. */
#include "sim/repl/repl_state.h"

Lineage repl_lineage(const Repl *repl)
{
    return repl->keys ? keyspace_origin(repl->keys)->lineage : 0;
}

void repl_set_lineage(Repl *repl, Lineage lineage)
{
    if (repl->keys) keyspace_origin(repl->keys)->lineage = lineage;
}

void repl_list_copies(const Repl *repl, Lineages *copies)
{
    if (repl->has_copy || repl->is_copy_waiting) array_push(NULL, copies, repl->copy_lineage);
    for (uint32_t i = 0; i < repl->attached.count; i++) {
        const SlowCopy *slow = &repl->attached.items[i].slow;
        if (slow->pieces > 0) array_push(NULL, copies, slow->lineage);
    }
    for (uint32_t i = 0; i < repl->paused_stream.count; i++)
        array_push(NULL, copies, repl->paused_stream.items[i].lineage);
    for (uint32_t i = 0; i < repl->channel.buffer.count; i++)
        array_push(NULL, copies, repl->channel.buffer.items[i].lineage);
    for (uint32_t i = 0; i < repl->wishes.count; i++)
        array_push(NULL, copies, repl->wishes.items[i].msg.lineage);
}

void repl_list_received(const Repl *repl, ReplContents *contents)
{
    array_push(NULL, &contents->images, blob_slice(repl->copy));
    array_push(NULL, &contents->commands, ((Slice){text_chars(&repl->apply), repl->apply.size}));
    for (uint32_t i = 0; i < repl->paused_stream.count; i++)
        stream_list_commands(repl->paused_stream.items[i].content, contents);
    for (uint32_t i = 0; i < repl->channel.buffer.count; i++)
        stream_list_commands(repl->channel.buffer.items[i].content, contents);
}
