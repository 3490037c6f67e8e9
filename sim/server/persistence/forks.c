/* forks.c -- what it costs a server that a child process has its pages (persist.h; redis-server 7.0:
 * redisFork; Linux: copy-on-write).
 *
 * fork() itself stops the process: keyspace.h, Forks. As long as the child lives, the kernel copies
 * each page of 4 KiB before it is written. Measured: a SET of a random key writes to 2.4 of them. The
 * more are copied already, the fewer are new. */
#include "sim/server/server_internal.h"

#define PAGE 4096

void forks_note(Server *server, const NodeEnv *env)
{
    const Forks *forks = keyspace_forks(server->parts.keys);
    if (forks->count == server->forks_noted) return;
    server->forks_noted = forks->count;
    server->dirty_at_fork = server->persist.dirty;
    slowlog_note_event(server, LATENCY_FORK, env->now, forks->latest);
}

uint64_t forks_copied(const Server *server)
{
    uint64_t dirty = server->persist.dirty, before = server->dirty_at_fork;
    if (!persist_has_child(server) || dirty <= before) return 0;
    uint64_t written = (dirty - before) * 12 / 5, pages = memory_data(server) / PAGE;
    return pages * written / (pages + written) * PAGE;
}
