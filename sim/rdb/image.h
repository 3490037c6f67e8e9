/* image.h -- An image is a whole keyspace serialized in Slotscope's own format. Simulated nodes use it instead of RDB
 * for full synchronization and on their disks, because it is quick to write and read. Its size is close to that of an
 * uncompressed RDB file. Data that leaves the simulator has the format of redis-server (rdb.h). */
#ifndef RDB_IMAGE_H
#define RDB_IMAGE_H

#include "sim/base/bytes.h"
#include "sim/store/keyspace.h"

/* Writes the keys of all databases with their expiries, and the function libraries. */
void image_save(const Keyspace *keys, ByteWriter *out);
uint64_t image_count(Slice bytes); /* the number of keys in a serialized keyspace */
/* The size and the number of keys of the real file, which include what its placeholders represent. */
uint64_t image_real_size(Slice bytes);
uint64_t image_real_count(Slice bytes);
/* Replaces the contents of `keys` with what image_save wrote. On invalid bytes, returns false and empties `keys`. */
bool image_load(Keyspace *keys, Slice bytes, Mem *mem);
/* Adds to `names` the keys of these slots that image_save wrote, with their expiries but without their values. */
void image_list_keys(Keyspace *names, Slice bytes, const uint64_t *slots);

/* A save or a load whose keys are handled in parts, before the call of image_save or image_load that completes it.
 * Those find it in DataOrigin.progress. All zero if none is in progress. */
struct ImageProgress {
    const Keyspace *keys;
    /* Of a save: */
    ByteWriter out;
    const Keyspace *source; /* the database that is being written; NULL after the last */
    const Key *next;        /* its next key; NULL if the database is not begun */
    KeysAhead ahead;
    uint64_t visits; /* DataOrigin.visits after the last part */
    /* Of a load: */
    ByteReader in;
    Keyspace *target; /* the database that is being filled; NULL while the old keys are deleted */
    uint64_t left;    /* keys */
};

/* Writes at most `most` more keys of the next image_save, and returns true when none is left. That work is discarded if
 * any key is visited before the save, so a wrong guess that a save will follow only costs time. */
bool image_save_ahead(const Keyspace *keys, Mem *mem, uint32_t most);
/* Deletes or adds at most `most` more keys, and returns true when none is left. Nothing may use the keyspace until
 * image_load has been called with the same bytes. */
bool image_load_ahead(Keyspace *keys, Slice bytes, Mem *mem, uint32_t most);
void image_progress_clear(ImageProgress *progress);

#endif
