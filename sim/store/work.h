/* work.h -- the work that commands do while they run, counted: what a service time is made of
 * beside its fixed part (sim/server/cost/cost.h).
 *
 * Every keyspace has a Work. Commands and the keyspace itself add to it; who runs them takes it and
 * lets that much time pass. Counts are whole numbers: they depend on nothing but the data.
 *
 *   work.def   the kinds of work, and what one piece costs */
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
    bool any; /* some count is not 0 */
} Work;

static inline void work_add(Work *work, WorkKind kind, uint64_t count)
{
    work->counts[kind] += count;
    work->any |= count > 0;
}

/* `count` elements of the value, one after the other. */
void work_read(Work *work, const Value *value, uint64_t count);
/* A reply with so many texts, from loose elements or not. */
void work_reply(Work *work, uint64_t texts, bool is_loose);
/* All elements are made, as by a command that stores a new value. */
void work_build(Work *work, const Value *value);
/* A value of so many elements is built for a reply, and freed again. */
void work_temporary(Work *work, uint64_t count);
/* All elements are freed. */
void work_free(Work *work, const Value *value);
/* One element more is made or taken out. */
void work_change(Work *work, const Value *value);
/* A walk visits `count` of `total` keys. */
void work_walk_keys(Work *work, uint64_t count, uint64_t total);
void work_sort(Work *work, uint64_t count); /* so many elements are put in order */
/* The places of `times` new elements are looked for in a sorted set. */
void work_search(Work *work, const Value *zset, uint64_t times);

/* What all of it costs; begins anew. */
SimSpan work_take(Work *work);

#endif
