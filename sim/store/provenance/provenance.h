/* provenance.h -- This module tracks which writes each copy of the data contains. The count of discarded writes
 * (sim/world/observe/observe.h) and the audit of real clients (sim/world/audit/audit.h) depend on it. It does not
 * affect the simulation.
 *
 * The values of real clients are neither unique nor always strings, so their writes cannot be found by value. Instead,
 * all writes of a run are numbered, and form a tree: a server appends to its own branch, and starts a new branch when
 * it writes to data that came from elsewhere. A Lineage is a position in that tree. It accompanies every copy of the
 * data: keyspaces, replication messages and files. A copy contains exactly the writes between its position and the
 * root.
 *
 * Each key has a list of its writes (KeyHistory). Writes that every existing copy either has or lacks together are
 * merged, so the list stays short. */
#ifndef STORE_PROVENANCE_H
#define STORE_PROVENANCE_H

#include "sim/store/keyspace.h"
#include "sim/store/provenance/key_review.h"

/* The ID of a write has its sequence number in this many low bits, and above them its branch in the tree of writes. */
#define LINEAGE_WRITE_BITS 42
#define PROGRAM_NONE       0 /* stands for "no real client program" as the author of a write */

typedef enum WriteFlag {
    WRITE_CREATES = 1,  /* the write created the key */
    WRITE_REMOVES = 2,  /* the write removed the key */
    WRITE_REPLACES = 4, /* the result does not depend on the old value: SET, DEL */
    WRITE_DROPS = 8,    /* the server has dropped the key, because the key or its slot has moved */
    WRITE_IMPORTS = 16, /* the key has migrated here */
    WRITE_COPIED = 32   /* this write was lost, and the key was then copied to another key */
} WriteFlag;

/* A series of successive writes by one client program to one key. */
typedef struct WriteRun {
    Lineage last;
    uint64_t first; /* the number of the first write */
    SimTime first_time, last_time;
    union {
        uint64_t expire_ms; /* the key's expiry after the last write */
        Lineage source;     /* for a migrated key: which writes the source server had then */
    };
    uint64_t acked; /* writes whose reply has reached the client */
    /* The number of acknowledged writes that have already been counted as lost, so that none counts twice. */
    uint64_t discarded;
    uint32_t unacked;     /* writes whose reply has not reached the client */
    uint32_t unconfirmed; /* acknowledged writes that the client's next WAIT failed to confirm */
    uint32_t digest; /* a hash of the value, if the last write set a short string; otherwise 0 */
    uint8_t program, flags;
    /* These writes were absent from the data that clients see when losses were last counted, or never were in it. */
    bool is_missing;
    bool is_at_risk; /* at the last count of losses, only outdated copies had these writes */
} WriteRun;

typedef struct KeyHistory {
    struct KeyHistory *next;
    WriteRun *runs; /* the key's writes, oldest first */
    uint32_t count, capacity;
    /* The number of the key's last overwrite or deletion that cannot be lost. Losing earlier writes is harmless. */
    uint64_t replaced;
    Lineage exported; /* which writes the source server had when the key last migrated, or 0 */
    uint64_t request; /* the number of the request that changed the key last */
    uint32_t id, hash, database, size;
    /* 1 + the key's index in the list of keys that the current command has changed; 0 if it is not in that list. */
    uint32_t open;
    uint32_t unsettled; /* 1 + the key's index in Provenance.unsettled; 0 if it is not there */
    uint16_t slot;
    HostId server;  /* the key's server if cluster mode is off; otherwise HOST_NONE */
    uint8_t rounds; /* how many more passes that merge old writes will visit this key */
    char name[];
} KeyHistory;

typedef struct Branch {
    Lineage parent, tip;
    Lineage dropped;          /* the branch's last write that dropped a key (WRITE_DROPS), or 0 */
    uint64_t settled_at_risk; /* the branch's writes at risk to settled keys */
    HostId host;
} Branch;

typedef struct OpenWrite {
    KeyHistory *history;
    const Key *key; /* NULL if the command has removed the key */
    bool creates;
} OpenWrite;

struct Provenance {
    Mem *mem;
    const SimTime *now;
    uint64_t write_count, compacted_count, request_count;
    ARRAY_OF(Branch) branches; /* the branches of the tree of writes; the first is the empty root */
    KeyHistory **table;
    uint32_t places, key_count, last_id;
    ARRAY_OF(OpenWrite) open;
    ARRAY_OF(KeyHistory *) changed; /* recently written keys, whose writes await merging */
    /* A key is *settled* if another count of losses would give the same result for it, unless a copy of the data gains
     * or loses one of the first `settled_count` writes. If that number is 0, the next count visits all keys. */
    uint64_t settled_count;
    uint64_t counted_count;           /* the number of writes at the last count of losses */
    uint64_t settled_hash;            /* which of the first `settled_count` writes the copies had */
    ARRAY_OF(KeyHistory *) unsettled; /* an entry is NULL if its key was forgotten */
    KeyReview review;
};

typedef struct WriteRef {
    uint64_t number;
    uint32_t hash, key;  /* the hash of the key's name, and the ID of the key's history */
    KeyHistory *history; /* this and the index `run` are valid until old writes are merged */
    uint32_t run;
    uint8_t program;
} WriteRef;
typedef ARRAY_OF(WriteRef) WriteRefs;

/* Describes the client command whose changes to keys are being recorded as writes. */
typedef struct Writer {
    uint8_t program;
    bool replaces, imports;
    bool exports;     /* the changes are forwarded to the target of an atomic slot migration */
    uint64_t request; /* the request's number; a request counts as one write per key */
    WriteRefs *refs;  /* collects the writes that the reply will acknowledge; may be NULL */
} Writer;

static inline uint64_t lineage_write(Lineage lineage)
{
    return lineage & ((UINT64_C(1) << LINEAGE_WRITE_BITS) - 1);
}

static inline uint32_t lineage_branch(Lineage lineage)
{
    return (uint32_t)(lineage >> LINEAGE_WRITE_BITS);
}

/* The result has no destructor; it is freed with `mem`. */
Provenance *provenance_create(Mem *mem, const SimTime *now);
bool provenance_contains(const Provenance *provenance, Lineage copy, Lineage write);
HostId provenance_writer(const Provenance *provenance, Lineage write);
uint32_t provenance_digest(const Key *key); /* a hash of a short string value; 0 for other values */

/* Unless stated otherwise, the functions below need a keyspace that records writes (DataOrigin.provenance). */

/* Prefetches the memory that a write to this key will need. It changes no result. */
void provenance_prefetch(const Provenance *provenance, Slice name);
/* How the running command changes a key. provenance_open notes a change; the caller then commits or discards it. */
typedef enum OpenStep { OPEN_ADDED, OPEN_CHANGED, OPEN_REMOVED } OpenStep;
void provenance_open(Keyspace *keys, const Key *key, OpenStep step);
void provenance_commit(Keyspace *keys, const Writer *writer);
void provenance_discard(Provenance *provenance);
/* Records that the server itself, not a client, removes the key. `change` is the reason. */
void provenance_remove(Keyspace *keys, const Key *key, KeyChange change);
/* Records that the key is being sent to another server. Does nothing if the keyspace has no Provenance. */
void provenance_export(Keyspace *keys, const Key *key);
/* Call before a client copies this key's value into another key. Writes to this key that are lost now then stay counted
 * as lost even if it is overwritten later, because the copy lacks them too. */
void provenance_copy(Keyspace *keys, Slice name, uint64_t now_ms);
/* These record that a client has deleted a key, or all keys of `slots` (NULL: every slot), even if they did not
 * exist. */
void provenance_delete(Keyspace *keys, Slice name);
void provenance_flush(Keyspace *keys, const uint64_t *slots, bool all_databases);

/* Returns the recorded writes of the key that `ref` wrote, or NULL if they were forgotten because none can be lost. */
KeyHistory *provenance_find_key(const Provenance *provenance, WriteRef ref);
/* The same for a key by its name. `server` is as in KeyHistory. */
const KeyHistory *provenance_find_name(const Provenance *provenance, HostId server,
                                       uint32_t database, Slice name);
/* Returns the series of writes that contains this write, or NULL if the write can no longer be lost. */
WriteRun *provenance_find(const Provenance *provenance, WriteRef ref);
/* The same for a retry. If its server had stored the same value before, without an acknowledgement, returns that write:
 * a copy that has it has the effect of the request. */
WriteRun *provenance_find_first_attempt(const Provenance *provenance, WriteRef ref);
/* Finds the latest entry for writes to this key that the data `copy` contains and that the client `program` has not had
 * acknowledged. Returns NULL if there is none. */
WriteRun *provenance_find_unacked(const Provenance *provenance, Lineage copy, Slice name,
                                  uint8_t program);

/* --- provenance_losses.c --- */

/* Call before a key's writes are extended, merged or marked as missing, so that the next count visits the key. */
void provenance_unsettle(Provenance *provenance, KeyHistory *history);

/* --- provenance_compact.c --- */

bool provenance_wants_compaction(const Provenance *provenance);
/* Shortens the key histories by merging writes that each copy of the data has or lacks together. `copies` must list
 * every copy that exists in the run. */
void provenance_compact(Provenance *provenance, const Lineages *copies);

/* --- provenance_judge.c --- */

typedef enum WriteFate {
    FATE_KEPT,
    FATE_OBSOLETE, /* the write is missing, but its key was overwritten or is gone anyway */
    FATE_LOST
} WriteFate;

/* The input for finding one key's lost writes: the copies of the data to check, and the key as it exists in them. */
typedef struct Holding {
    const Lineages *copies; /* a write is not lost if any of these copies of the data contains it */
    const Key *key;         /* NULL if no copy has the key */
    uint64_t now_ms;
} Holding;

/* Has the key migrated to another server with a value that includes `write`? */
bool provenance_is_exported(const Provenance *provenance, const KeyHistory *history, Lineage write);
/* Decides for each entry in a key's list of writes whether it is kept, lost, or missing but overwritten anyway. */
void provenance_judge(const Provenance *provenance, const KeyHistory *history,
                      const Holding *holding, uint8_t *fates);

#endif
