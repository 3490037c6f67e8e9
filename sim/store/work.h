/* work.h -- A Work counts what commands do on elements, so that a command on a large value takes longer. It is the
 * variable part of the service time (sim/server/cost/cost.h). work.def lists the kinds of work and their costs.
 *
 * Every keyspace has a Work. Commands and the keyspace add to it, and the server converts it to time with work_take.
 * The counts are integers, and depend only on the data. */
#ifndef STORE_WORK_H
#define STORE_WORK_H

#include "sim/base/time.h"
#include "sim/store/value.h"

typedef enum WorkKind {
#define WORK(KIND, ns, what) WORK_##KIND,
#include "sim/store/work.def"
#undef WORK
    WORK_KINDS
} WorkKind;

typedef struct Work {
    uint64_t counts[WORK_KINDS];
    bool any;            /* at least one of the work counters is not 0 */
    uint64_t long_bytes; /* the total of work_add_bytes, which work_take does not reset */
} Work;

static inline void work_add(Work *work, WorkKind kind, uint64_t count)
{
    work->counts[kind] += count;
    work->any |= count > 0;
}

/* Counts the bytes of `count` elements that a command hashes, compares or copies, beyond what the cost of an element
 * includes. Only a script pays for them (script_call), because it can repeat a command without a pause. */
void work_add_bytes(Work *work, uint64_t size, uint64_t count);

/* Charges the CPU time for reading `count` elements of the value in sequence. */
void work_read(Work *work, const Value *value, uint64_t count);
/* Charges the CPU time for a reply of `texts` bulk strings. `is_loose`: they come from a hashtable or skiplist. */
void work_reply(Work *work, uint64_t texts, bool is_loose);
/* Charges the CPU time for creating all elements of the value, as a command that stores a new value does. */
void work_build(Work *work, const Value *value);
/* Charges the CPU time for building a temporary value of `count` elements for a reply, and for freeing it. */
void work_temporary(Work *work, uint64_t count);
/* Charges the CPU time for freeing all elements of the value. */
void work_free(Work *work, const Value *value);
/* Charges the CPU time for adding or removing one element of the value. */
void work_change(Work *work, const Value *value);
/* Charges the CPU time for visiting `count` keys of a database that has `total` keys. */
void work_walk_keys(Work *work, uint64_t count, uint64_t total);
void work_sort(Work *work, uint64_t count); /* charges the CPU time to sort `count` elements */
/* Charges the CPU time for `times` searches for a position in a sorted set. */
void work_search(Work *work, const Value *zset, uint64_t times);

/* Returns the CPU time of all counted work, and resets the counts. */
SimSpan work_take(Work *work);

#endif
