/* copyload.c -- a replica loads the copy that its primary has sent (protocol.md §10.2; redis-server 7.0:
 * readSyncBulkPayload, rdbLoadProgressCallback).
 *
 * The process does nothing else meanwhile. But each time it has read loading-process-events-interval-bytes, it looks at
 * its clients, who get -LOADING, and at the cluster bus. Timers wait for the end. */
#include "sim/base/assert.h"
#include "sim/rdb/image.h"
#include "sim/server/persistence/persist.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotstates.h"

#define INTERVAL_BYTES ((uint64_t)2 << 20) /* the default */

static ReplLoad load_of(Slice word)
{
    if (slice_is(word, "disabled")) return REPL_LOAD_FILE;
    if (slice_is(word, "on-empty-db")) return REPL_LOAD_WHEN_EMPTY;
    return slice_is(word, "swapdb") ? REPL_LOAD_ASIDE : REPL_LOAD_FLUSH;
}

void copyload_on_config(Server *server)
{
    repl_set_load(server->parts.repl, load_of(configure_kept(server, "repl-diskless-load")));
    bool has_channel = configure_has(server, "repl-rdb-channel", "yes") ||
                       configure_has(server, "dual-channel-replication-enabled", "yes");
    repl_set_channel(server->parts.repl, has_channel,
                     configure_number(server, "replica-full-sync-buffer-limit", 0));
    uint64_t delay_us = configure_number(server, "rdb-key-save-delay", 0);
    repl_set_save_delay(server->parts.repl, (uint32_t)delay_us);
}

/* So often it looks up before it has read `bytes`; 0: not at all. */
static uint64_t looks_within(const Server *server, uint64_t bytes)
{
    uint64_t interval =
        configure_number(server, "loading-process-events-interval-bytes", INTERVAL_BYTES);
    return interval > 0 ? bytes / interval : 0;
}

static void end_loading(Server *server, NodeEnv *env)
{
    server->persist.is_loading = false;
    server->copy_slice = 0;
    repl_load_copy(server->parts.repl, env);
    (void)databases_check_loaded(server, env);
    slotstates_after_sync(server, env);
}

static SimSpan copy_span(const Server *server, Slice image, uint64_t data)
{
    if (repl_loading(server->parts.repl) != REPL_LOADS_NOTHING) return 0; /* loaded as it came */
    return persist_image_span(server, image, data);
}

Slice server_instant_copy(const Server *server)
{
    Slice image;
    uint64_t data;
    if (server->copy_slice > 0 || !repl_copy(server->parts.repl, &image, &data)) return (Slice){0};
    bool is_instant = looks_within(server, image_real_size(image) + data) == 0 ||
                      copy_span(server, image, data) == 0;
    return is_instant ? image : (Slice){0};
}

SimSpan server_take_copy(Server *server, NodeEnv *env)
{
    Slice image;
    uint64_t data;
    Persist *persist = &server->persist;
    if (server->copy_slice > 0 || !repl_copy(server->parts.repl, &image, &data)) return 0;
    SimSpan span = copy_span(server, image, data);
    uint64_t bytes = image_real_size(image) + data, looks = looks_within(server, bytes);
    if (persist->child.kind == CHILD_RDB)
        persist_stop_child(server); /* its file would be the older one */
    if (looks == 0 || span == 0) {
        repl_load_copy(server->parts.repl, env);
        (void)databases_check_loaded(server, env);
        slotstates_after_sync(server, env);
        return span;
    }
    persist->is_loading = true;
    persist->load_begin = env->now;
    persist->load_span = span;
    persist->load_bytes = bytes;
    server->copy_left = span;
    server->copy_slice = span / (looks + 1) + 1;
    return 0;
}

bool server_loads_copy(const Server *server)
{
    return server->copy_slice > 0;
}

Slice server_due_copy(const Server *server)
{
    Slice image;
    uint64_t data;
    bool is_due = server_loads_copy(server) && server->copy_left == 0;
    return is_due && repl_copy(server->parts.repl, &image, &data) ? image : (Slice){0};
}

SimSpan server_continue_copy(Server *server, NodeEnv *env)
{
    Slice image;
    uint64_t data;
    SimSpan slice = server->copy_slice;
    SIM_ASSERT(slice > 0);
    /* News of the bus may have made it the replica of another, or a primary. */
    bool is_wanted = repl_copy(server->parts.repl, &image, &data);
    if (!is_wanted || server->copy_left == 0) {
        end_loading(server, env);
        return 0;
    }
    if (slice > server->copy_left) slice = server->copy_left;
    server->copy_left -= slice;
    return slice;
}
