/* slotkeys.h -- the keys of whole slots on their way to another server, while clients go on writing.
 *
 * Both kinds of atomic slot migration use it: slotmove.h (Valkey) and slottask.h (Redis). They differ in who begins,
 * what the two sides say to each other, and how it ends.
 *
 * The source has a SlotCopy for each migration: the keys as they were when its child process began, and each change
 * since. The keys leave in pieces. The other side answers every piece, and then the next one leaves, as the windows of
 * TCP have it: so neither side stands still meanwhile. */
#ifndef SERVER_SLOTKEYS_H
#define SERVER_SLOTKEYS_H

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/cluster/node.h"
#include "sim/store/keyspace.h"

typedef struct CommandRow CommandRow;
typedef struct Server Server;

#define SLOTKEYS_PIECE_BYTES (16 * 1024) /* what a server reads at once */

typedef struct SlotCopy {
    Text keys;                 /* as commands */
    ARRAY_OF(uint32_t) pieces; /* where each piece of them ends */
    uint32_t sent, read;       /* pieces */
    ARRAY_OF(SimTime) sent_at; /* by piece */
    SimSpan quickest;          /* answer to a piece */
    SimTime began, read_at;
    SimSpan
        key_delay; /* rdb-key-save-delay: the child sends each key by itself, so much after the one before */
    bool
        is_buffered; /* ... unless it fills a buffer of SLOTKEYS_PIECE_BYTES first, as that of Valkey does */
    Text changes;         /* since it began, and not sent yet */
    uint32_t selected;    /* the database that the last SELECT has chosen */
    uint32_t restore_max; /* keycommands_append */
} SlotCopy;

typedef struct SlotPiece {
    Slice bytes;   /* until the next call */
    SimSpan delay; /* it leaves so much later */
    bool is_last;
} SlotPiece;

void slotkeys_init(SlotCopy *copy, Mem *mem);
void slotkeys_deinit(SlotCopy *copy, Mem *mem);
/* The child begins: it has the keys of these slots as they are now. */
void slotkeys_begin(Server *server, SlotCopy *copy, const uint64_t *slots, SimTime now);
#define SLOTKEYS_AHEAD 8 /* pieces that leave at the start */
/* The next piece to send; false: all are on their way. */
bool slotkeys_next(SlotCopy *copy, SimTime now, SlotPiece *piece);
/* The other side has read a piece; returns how many may leave now. */
uint32_t slotkeys_on_read(SlotCopy *copy, SimTime now);
/* When the child has written all, from now on, as far as that can be told; 0: not yet. The sockets take the last part
 * from it, before the other side reads that. */
SimTime slotkeys_child_ends(const SlotCopy *copy, SimTime now);
/* When the child stops writing if the other side reads no more: it has written all, or the sockets are full. */
typedef struct ChildStop {
    SimTime time;
    bool is_blocked;
} ChildStop;
ChildStop slotkeys_child_stops(const SlotCopy *copy);

/* The slot of a command's first key; SLOT_COUNT: it has none. */
uint32_t slotkeys_slot_of(const Server *server, const CommandRow *row, const Slice *argv,
                          uint32_t argc);
/* What was propagated: changes to slots that go are for their new owners, too. */
void slotkeys_feed(Server *server, const Text *stream, NodeEnv *env);
typedef struct SlotChange {
    Slice bytes;   /* the command */
    uint32_t slot; /* SLOT_COUNT: it has no keys */
    uint32_t database;
    const char *flush; /* "FLUSHALL" or "FLUSHDB"; NULL */
} SlotChange;
void slotkeys_add_change(SlotCopy *copy, const SlotChange *change);

/* Deletes the keys of these slots, for replicas, too. */
void slotkeys_drop(Server *server, const uint64_t *slots, NodeEnv *env);
/* Clients do not see the keys of slots that are being imported. */
void slotkeys_hide(Server *server);
/* Adds the slots of "0-99 200-200" to a set. */
void slotkeys_add_ranges(Slice ranges, uint64_t *slots);
void slotkeys_append_ranges(const uint64_t *slots, Text *out); /* the reverse; `out` is empty */
uint32_t slotkeys_count(const Server *server, const uint64_t *slots); /* their keys */
/* Ends the pause before slots change hands. */
void slotkeys_unpause(Server *server);
/* The slots belong to this primary from now on, with a new epoch and without a vote. */
void slotkeys_take_over(Server *server, const uint64_t *slots, NodeEnv *env);
/* A child process sends keys. */
bool slotkeys_has_child(const Server *server);
/* Slots are on their way from here. */
bool slotkeys_leave(const Server *server);

#endif
