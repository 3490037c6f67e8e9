/* repl_aside.c -- a replica that loads a copy as it comes, without a file (repl-diskless-load; protocol.md §10.2).
 *
 * With `swapdb`, the old data stays until all is there, and comes back if the connection breaks. When the copy belongs
 * to the same history, clients may read the old data meanwhile (async_loading).
 * With `flush-before-load` or `flushdb`, the old data is deleted when the first bytes arrive.
 * Simplified: the process is not held by that, and its timers run on. */
#include "sim/repl/repl_state.h"

void repl_set_load(Repl *repl, ReplLoad load)
{
    repl->load = load;
}

ReplLoading repl_loading(const Repl *repl)
{
    return repl->state == REPL_SYNC ? repl->loading : REPL_LOADS_NOTHING;
}

bool repl_loaded_from_file(const Repl *repl)
{
    return repl->has_loaded_file;
}

void aside_begin(Repl *repl, NodeEnv *env)
{
    bool is_empty = repl->data == 0 && (!repl->keys || keyspace_total_count(repl->keys) == 0);
    if (repl->loading != REPL_LOADS_NOTHING) return;
    if (repl->load == REPL_LOAD_ASIDE) {
        bool same = repl_same_id(&repl->id, &repl->sync_id);
        repl->loading = same ? REPL_LOADS_ASIDE : REPL_LOADS;
    } else if (repl->load == REPL_LOAD_WHEN_EMPTY && is_empty) {
        repl->loading = REPL_LOADS;
        follow_attach_anew(repl, env);
    } else if (repl->load == REPL_LOAD_FLUSH) {
        repl->loading = REPL_LOADS;
        follow_attach_anew(repl, env);
        repl_flush(repl);
        primary_drop_backlog(repl);
    }
}
