/* persist.h -- what a server does for its data to be on a disk: snapshots (RDB) and the append-only
 * file (redis-server 7.0: rdb.c, aof.c, server.c serverCron; protocol.md §2.8).
 *
 *   persist.c       writing: the append-only file, children that save and rewrite, the cron
 *   diskerror.c     what follows when the disk is full
 *   persist_load.c  reading at the start, and whether the keys fit the slots (§2.7)
 *   copyload.c      a replica loads the copy of its primary
 *   shutdown.c      SHUTDOWN, which waits for replicas and saves
 *   persist_cmd.c   SAVE, BGSAVE, BGREWRITEAOF, LASTSAVE, INFO persistence
 *
 * Simplified: a child that saves dies with its server. */
#ifndef SERVER_PERSIST_H
#define SERVER_PERSIST_H

#include "sim/base/resp/resp.h"
#include "sim/cluster/node.h"
#include "sim/repl/disk.h"

typedef struct Server Server;
typedef struct Request Request;

/* How long reading and writing take; docs/reference/fidelity.md. One core of an ordinary machine reads or
 * writes some 100 MB of an RDB a second and executes some 40 MB of an append-only file. */
#define PERSIST_BYTE      ((SimSpan)10) /* a byte of an RDB, written or read */
#define PERSIST_KEY       (1 * SIM_US)  /* and each key of it */
#define PERSIST_TAIL_BYTE ((SimSpan)25) /* a byte of commands, read and executed */

typedef enum AofState { AOF_OFF, AOF_ON, AOF_WAIT_REWRITE } AofState;
typedef enum ChildKind { CHILD_NONE, CHILD_RDB, CHILD_AOF } ChildKind;

/* The child process that writes a snapshot: the data as of the fork. */
typedef struct SavedKeys {
    uint32_t saved, skipped; /* skipped: they await a trim */
} SavedKeys;

typedef struct Child {
    ChildKind kind;
    SimTime done; /* its file is complete then; the server notices at its next tick */
    bool fails;   /* the disk is full: there will be no file */
    uint64_t started_ms;
    DiskRdb snapshot; /* `exists` until it has become a file */
    uint64_t dirty;   /* RDB: changes before the fork */
    uint32_t tail;    /* AOF: bytes of commands before the fork */
    SavedKeys keys;
} Child;

typedef struct Persist {
    uint64_t dirty;        /* changes since the last snapshot */
    uint64_t initial_keys; /* that are in no snapshot yet; save points count them as changes */
    uint64_t last_save_ms; /* Unix ms */
    Child child;
    bool save_scheduled, rewrite_scheduled;
    AofState aof;
    Text buffer; /* commands executed and not yet written */
    Text first;  /* WAIT_REWRITE: written commands that no file has yet */
    uint64_t last_fsync_s, postponed_s;
    SimTime fsync_done;    /* a background fsync runs until then */
    uint32_t fsync_target; /* and makes so many bytes of the tail safe */
    uint64_t fsync_data;
    Lineage fsync_lineage, write_back_lineage,
        first_lineage;        /* as of fsync_target, write_back_size, `first` */
    uint64_t fsync_offset;    /* the replication offset that it covers */
    uint64_t safe_offset;     /* that the file has on the disk, for WAITAOF */
    bool has_new_fsync;       /* that has changed in this turn: waiting clients need another one */
    uint64_t base_size;       /* of the whole append-only file after the last rewrite or start */
    uint64_t write_back_ms;   /* when the kernel last wrote old pages back ... */
    uint32_t write_back_size; /* ... and what it will have written next time */
    bool is_loading;
    SimTime load_begin;
    SimSpan load_span;
    SimSpan waits;                                  /* for the disk, before the end of this turn */
    bool save_failed, rewrite_failed, write_failed; /* the last one of each kind */
    uint64_t last_try_s;                            /* the last child that saves was started */
    uint32_t rewrite_failures;                      /* one after the other */
    uint64_t next_rewrite_s, rewrite_delay_s;       /* after three of them */
    uint64_t shutdown_ms; /* SHUTDOWN waits for replicas until then (Unix ms); 0 none */
    uint32_t shutdown_flags;
    bool has_sigterm;
    /* for INFO */
    uint64_t copied; /* for the last child, as it ended */
    uint64_t saves, rewrites, delayed_fsyncs, keys_loaded, keys_expired, load_bytes;
    int64_t last_save_s, last_rewrite_s; /* how long they took; -1 none */
} Persist;

void persist_init(Server *server, NodeEnv *env);
void persist_deinit(Server *server);

/* The server of a formed cluster has got its keys without commands. They are now in the append-only file, if it has
 * one, and in the snapshot of the next save point. */
void persist_take_initial_keys(Server *server, NodeEnv *env);

/* Appends, on the plain heap, the lineage of all that is on its way to the disk. */
void persist_list_copies(const Server *server, Lineages *copies);
/* Commands as they are propagated. */
void persist_feed(Server *server, Slice commands);
/* Until then persist_cron finds nothing to do, if nothing else happens; 0: it may at once. */
SimTime persist_quiet_until(const Server *server);
void persist_cron(Server *server, NodeEnv *env);
/* Before the event loop sleeps, and so before replies leave: writes the append-only file. Returns
 * how long the process waits for the disk (appendfsync always). */
SimSpan persist_before_sleep(Server *server, NodeEnv *env);
/* What the kernel and children have done by now: told before a kill, and before anything else. */
void persist_settle(Server *server, SimTime now);
void persist_on_config(Server *server, NodeEnv *env); /* appendonly may have changed */
void persist_on_flushall(Server *server, NodeEnv *env);

/* One child at a time: one of persist.c, or one that sends an RDB to replicas. */
bool persist_has_child(const Server *server);
bool persist_is_saving(const Server *server); /* one that writes an RDB, wherever to */

/* Children and saving in the foreground; the snapshot is of now. */
void persist_start_save(Server *server, NodeEnv *env);
bool persist_start_rewrite(Server *server, NodeEnv *env); /* false: the disk is full */
void persist_stop_child(Server *server);
/* Adds to *span how long it takes; false: the disk is full. */
bool persist_save(Server *server, SimSpan *span, NodeEnv *env);
void persist_flush_all(Server *server, NodeEnv *env); /* append-only file: written and safe */

/* diskerror.c: the disk takes nothing more. Why writes are refused, as an error with its '-'; NULL:
 * they are not. */
const char *diskerror_misconf(const Server *server);
bool diskerror_awaits_save(
    const Server *server); /* refused until a snapshot succeeds, or about to be */
/* Before a write or PING is executed: is it refused? The one who has it from its primary crashes. */
bool diskerror_refuses(Request *request, const char **why);
void diskerror_on_child(Server *server, ChildKind kind, bool failed); /* it has ended */
/* Has the write of the append-only file succeeded? False: the buffer is kept, or the process ends. */
bool diskerror_on_write(Server *server, uint64_t file_size, uint64_t bytes);
bool diskerror_delays_save(const Server *server, uint64_t now_s);
bool diskerror_delays_rewrite(Server *server, uint64_t now_s);

/* Starting: how long it takes to read what the disk has, 0 when there is nothing; then reading it.
 */
SimSpan persist_load_span(const Server *server);
uint64_t persist_load_bytes(const Server *server);
void persist_load(Server *server, NodeEnv *env);
/* False: another version has written the file, and persist_load ends the process. */
bool persist_can_load(const Server *server, const NodeEnv *env);
/* DEBUG RELOAD and LOADAOF: the data set is read again; what that takes. */
SimSpan persist_image_span(const Server *server, Slice image, uint64_t data);
SimSpan persist_rdb_span(const Server *server);
SimSpan persist_aof_span(const Server *server);
void persist_read_rdb(Server *server, NodeEnv *env);
void persist_read_aof(Server *server, NodeEnv *env);

/* Each tick: SHUTDOWN goes on when its replicas have everything, or its time is over. */
void shutdown_cron(Server *server, NodeEnv *env);
bool shutdown_is_waiting(const Server *server);

void persist_info(const Server *server, uint64_t now_ms, SimTime now, Text *out);

#endif
