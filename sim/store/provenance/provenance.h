/* provenance.h -- which writes each copy of the data contains, for the count of discarded writes
 * (sim/world/observe/observe.h) and the ledger of real clients (sim/world/audit/audit.h).
 *
 * The values of real clients are neither unique nor always strings, so their writes cannot be found by value. Instead
 * all writes of a run are numbered, and form a tree: a server appends to its branch, and starts a new one when it
 * writes to data that came from elsewhere. A Lineage is a position in that tree. It accompanies every copy of the data:
 * keyspaces, replication messages and files. A copy contains exactly the writes between its position and the root.
 *
 * Each key has a list of its writes. Writes that no existing copy tells apart are merged, so the list stays short.
 * Nothing here changes the run.
 *
 *   provenance.c          records writes
 *   provenance_compact.c  merges them
 *   provenance_judge.c    finds those that some copies lack
 *   provenance_losses.c   counts them for all keys (provenance_losses.h) */
#ifndef STORE_PROVENANCE_H
#define STORE_PROVENANCE_H

#include "sim/store/keyspace.h"

#define LINEAGE_WRITE_BITS 42 /* the number of the last write; above it, that of its branch */
#define PROGRAM_NONE       0  /* the writer is no real client */

typedef enum WriteFlag {
    WRITE_CREATES = 1,  /* the key did not exist before */
    WRITE_REMOVES = 2,  /* it does not exist afterwards */
    WRITE_REPLACES = 4, /* the result does not depend on the old value: SET, DEL */
    WRITE_DROPS = 8,    /* the server has given the key up: it migrated, or its slot did */
    WRITE_IMPORTS = 16, /* the key has migrated here */
    WRITE_COPIED = 32   /* a value that lacks the write was stored in another key */
} WriteFlag;

/* Successive writes of one program to one key. */
typedef struct WriteRun {
    Lineage last;
    uint64_t first; /* the number of the first write */
    SimTime first_time, last_time;
    union {
        uint64_t expire_ms; /* of the key afterwards */
        Lineage source;     /* WRITE_IMPORTS: the data that the key was taken from */
    };
    uint64_t acked;       /* writes whose reply has reached the client */
    uint64_t discarded;   /* of those: counted by provenance_count_losses */
    uint32_t unacked;     /* writes whose reply has not */
    uint32_t unconfirmed; /* of `acked`: the next WAIT of the client has not confirmed them */
    uint32_t digest;      /* of the short string that the last write has set; else 0 */
    uint8_t program, flags;
    bool is_missing; /* at the last such count, or since its execution */
} WriteRun;

typedef struct KeyHistory {
    struct KeyHistory *next;
    WriteRun *runs; /* the oldest first */
    uint32_t count, capacity;
    uint64_t
        replaced; /* the number of the last write that has replaced the value and cannot be lost */
    Lineage exported; /* the data from which the key was last sent to another server */
    uint64_t request; /* that has changed it last */
    uint32_t id, hash, database, size;
    uint32_t open; /* 1 + its place in Provenance.open; 0: the present command has not changed it */
    uint16_t slot;
    HostId server;  /* without cluster mode; else HOST_NONE */
    uint8_t rounds; /* of compaction that it still takes part in */
    char name[];
} KeyHistory;

typedef struct Branch {
    Lineage parent, tip;
    Lineage dropped; /* its last WRITE_DROPS; 0: none */
    HostId host;
} Branch;

typedef struct OpenWrite {
    KeyHistory *history;
    const Key *key; /* NULL: the command has removed it */
    bool creates;
} OpenWrite;

struct Provenance {
    Mem *mem;
    const SimTime *now;
    uint64_t write_count, compacted_count, request_count;
    ARRAY_OF(Branch) branches; /* the first one is the root, without writes */
    KeyHistory **table;
    uint32_t places, key_count, last_id;
    ARRAY_OF(OpenWrite) open;
    ARRAY_OF(KeyHistory *) changed; /* those with `rounds` */
};

typedef struct WriteRef {
    uint64_t number;
    uint32_t hash, key;  /* KeyHistory.hash and .id */
    KeyHistory *history; /* this and the place in it are valid until the next compaction */
    uint32_t run;
    uint8_t program;
} WriteRef;
typedef ARRAY_OF(WriteRef) WriteRefs;

/* The command whose changes are committed. */
typedef struct Writer {
    uint8_t program;
    bool replaces, imports;
    bool exports;     /* its changes go on to the target of an atomic slot migration */
    uint64_t request; /* a request counts as one write of each key */
    WriteRefs *refs;  /* receives the writes that count; may be NULL */
} Writer;

static inline uint64_t lineage_write(Lineage lineage)
{
    return lineage & ((UINT64_C(1) << LINEAGE_WRITE_BITS) - 1);
}

static inline uint32_t lineage_branch(Lineage lineage)
{
    return (uint32_t)(lineage >> LINEAGE_WRITE_BITS);
}

/* It is freed with its Mem. */
Provenance *provenance_create(Mem *mem, const SimTime *now);
bool provenance_contains(const Provenance *provenance, Lineage copy, Lineage write);
HostId provenance_writer(const Provenance *provenance, Lineage write);
uint32_t provenance_digest(const Key *key); /* WriteRun.digest */

/* The functions below need a keyspace whose origin has a Provenance. */

/* Starts to load what a write to this key will need; it changes no result. */
void provenance_prefetch(const Provenance *provenance, Slice name);
/* The present command changes the key; provenance_commit or provenance_discard follows. */
typedef enum OpenStep { OPEN_ADDED, OPEN_CHANGED, OPEN_REMOVED } OpenStep;
void provenance_open(Keyspace *keys, const Key *key, OpenStep step);
void provenance_commit(Keyspace *keys, const Writer *writer);
void provenance_discard(Provenance *provenance);
/* The server removes the key on its own account: `change` says why. */
void provenance_remove(Keyspace *keys, const Key *key, KeyChange change);
/* The key is sent to another server. This one needs no Provenance. */
void provenance_export(Keyspace *keys, const Key *key);
/* A client is about to store the value of this key in another one, where lost writes will still show. */
void provenance_copy(Keyspace *keys, Slice name, uint64_t now_ms);
/* A client has deleted this key, or all keys of these slots (NULL: of all), whether they existed or not. */
void provenance_delete(Keyspace *keys, Slice name);
void provenance_flush(Keyspace *keys, const uint64_t *slots, bool all_databases);

/* NULL if the key has been forgotten. */
const KeyHistory *provenance_find_key(const Provenance *provenance, WriteRef ref);
/* The run that has this write; NULL if the write can no longer be lost. */
WriteRun *provenance_find(const Provenance *provenance, WriteRef ref);
/* The last run of a key in this copy that has a write of the program without a reply; NULL. */
WriteRun *provenance_find_unacked(const Provenance *provenance, Lineage copy, Slice name,
                                  uint8_t program);

/* --- provenance_compact.c --- */

bool provenance_wants_compaction(const Provenance *provenance);
/* `copies` must have the lineage of every copy that exists in the run. */
void provenance_compact(Provenance *provenance, const Lineages *copies);

/* --- provenance_judge.c --- */

typedef enum WriteFate {
    FATE_KEPT,
    FATE_OBSOLETE, /* missing, but the key was replaced later, or would be gone anyway */
    FATE_LOST
} WriteFate;

/* What some copies of the data hold of one key. */
typedef struct Holding {
    const Lineages *copies; /* a write is kept if any of them contains it */
    const Key *key;         /* NULL: none has the key */
    uint64_t now_ms;
} Holding;

/* Has the key migrated to another server with this write? */
bool provenance_is_exported(const Provenance *provenance, const KeyHistory *history, Lineage write);
/* Sets one WriteFate for each run of the key. */
void provenance_judge(const Provenance *provenance, const KeyHistory *history,
                      const Holding *holding, uint8_t *fates);

#endif
