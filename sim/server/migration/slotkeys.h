/* slotkeys.h -- This module copies the keys of whole slots to another server while clients continue to write. Both
 * kinds of atomic slot migration share it: Valkey's (slotmove.h) and Redis's (slottask.h). They differ in which side
 * starts, in the messages between the sides, and in how the migration ends.
 *
 * The source has a SlotCopy for each migration. It holds the keys as of the fork of the child process, and every later
 * change. The keys are sent in pieces, and each acknowledgement of a piece lets more be sent, as with a TCP window. So
 * neither server is blocked during the transfer. */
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

#define SLOTKEYS_PIECE_BYTES (16 * 1024) /* the most that a server reads from a socket at once */

typedef struct SlotCopy {
    Text keys;                 /* the snapshot, as RESP commands */
    ARRAY_OF(uint32_t) pieces; /* the offset in `keys` at which each chunk of the transfer ends */
    uint32_t sent, read;       /* the number of chunks of the snapshot sent, and acknowledged */
    ARRAY_OF(SimTime) sent_at; /* when each chunk of the snapshot was sent */
    SimSpan quickest; /* the shortest time so far between sending a chunk and its acknowledgement */
    SimTime began, read_at;
    /* rdb-key-save-delay: the child sends the keys one by one, at this interval. */
    SimSpan key_delay;
    bool is_buffered;  /* the child collects SLOTKEYS_PIECE_BYTES before it sends, as in Valkey */
    Text changes;      /* the writes since the snapshot that have not been sent yet */
    uint32_t selected; /* the database that the last SELECT sent to the target has chosen */
    uint32_t restore_max; /* a collection with up to this many elements is sent as one RESTORE */
} SlotCopy;

typedef struct SlotPiece {
    Slice bytes;   /* a chunk of the snapshot; valid until the next call of slotkeys_next */
    SimSpan delay; /* the time until the child process has this chunk ready to send */
    bool is_last;
} SlotPiece;

void slotkeys_init(SlotCopy *copy, Mem *mem);
void slotkeys_deinit(SlotCopy *copy, Mem *mem);
/* Simulates the fork of the child process: takes a snapshot of the keys in these slots. */
void slotkeys_begin(Server *server, SlotCopy *copy, const uint64_t *slots, SimTime now);
#define SLOTKEYS_AHEAD 8 /* the chunks of a snapshot sent before the first acknowledgement */
/* Sets *piece to the next chunk of a slot migration's snapshot. Returns false if all chunks have been sent. */
bool slotkeys_next(SlotCopy *copy, SimTime now, SlotPiece *piece);
/* Records that the target has acknowledged a chunk of the snapshot. Returns how many more chunks may be sent now. */
uint32_t slotkeys_on_read(SlotCopy *copy, SimTime now);
/* Predicts when the child process that sends a migration's snapshot will exit; returns 0 if that is not known yet. It
 * exits before the target has read the last bytes, because the socket buffers take them. */
SimTime slotkeys_child_ends(const SlotCopy *copy, SimTime now);
/* When the child that sends a snapshot stops writing if the target reads no more, and whether full sockets block it. */
typedef struct ChildStop {
    SimTime time;
    bool is_blocked;
} ChildStop;
ChildStop slotkeys_child_stops(const SlotCopy *copy);

/* Returns the slot of a command's first key, or SLOT_COUNT if the command has no keys. */
uint32_t slotkeys_slot_of(const Server *server, const CommandRow *row, const Slice *argv,
                          uint32_t argc);
/* Passes propagated commands to the running migrations, which forward the changes in their slots to the new owner. */
void slotkeys_feed(Server *server, const Text *stream, NodeEnv *env);
typedef struct SlotChange {
    Slice bytes;   /* the command in RESP */
    uint32_t slot; /* SLOT_COUNT if the command has no keys */
    uint32_t database;
    const char *flush; /* "FLUSHALL" or "FLUSHDB"; NULL for other commands */
} SlotChange;
void slotkeys_add_change(SlotCopy *copy, const SlotChange *change);

/* Deletes the keys of these slots, and propagates the deletions to the replicas. */
void slotkeys_drop(Server *server, const uint64_t *slots, NodeEnv *env);
/* Recomputes which slots are hidden from clients, such as those that are being imported. */
void slotkeys_hide(Server *server);
/* Adds the slots in `ranges`, a text such as "0-99 200-200", to the bit set `slots`. */
void slotkeys_add_ranges(Slice ranges, uint64_t *slots);
/* Formats a set of slots as "0-99 200-200". `out` must be empty. */
void slotkeys_append_ranges(const uint64_t *slots, Text *out);
/* The number of keys in these slots. */
uint32_t slotkeys_count(const Server *server, const uint64_t *slots);
/* Ends the write pause that a migration holds while its slots change owner. */
void slotkeys_unpause(Server *server);
/* Makes this primary the owner of the slots, with a new config epoch and without an election. */
void slotkeys_take_over(Server *server, const uint64_t *slots, NodeEnv *env);
/* Is a child process sending the snapshot of a slot migration? */
bool slotkeys_has_child(const Server *server);
/* Is this server the source of a running atomic slot migration? */
bool slotkeys_leave(const Server *server);

#endif
