/* ledger_internal.h -- the inside of a Ledger, shared by ledger.c and ledger_judge.c. */
#ifndef ANALYSIS_CHECK_LEDGER_INTERNAL_H
#define ANALYSIS_CHECK_LEDGER_INTERNAL_H

#include "sim/analysis/check/ledger.h"
#include "sim/base/bitset.h"

/* No single write is kept: ledger_judge reads those of a doubtful key from the trace again. */
typedef struct LedgerKey {
    Text name;
    uint16_t slot;
    bool exists;
    uint64_t value;
    bool has_acked;
    uint64_t acked_value; /* of the last acknowledged write */
    SimTime acked_sent;   /* the latest time at which an acknowledged write was sent */
    /* While it is judged: */
    bool is_doubtful;    /* it may have lost a write */
    bool has_final;      /* the write of the final value is known ... */
    SimTime final_ended; /* ... and ended then */
} LedgerKey;

typedef struct Lost {
    LostWrite write;
    uint64_t seq; /* of the record that tells of its acknowledgement */
} Lost;

struct Ledger {
    Mem *mem;
    SimSpan margin;
    uint64_t next; /* record to read next */
    uint64_t acked;
    bool is_limited; /* to the writes of these clients, a bit each */
    uint64_t clients[BITSET_WORDS_HOSTS];
    ARRAY_OF(LedgerKey) keys;
    uint32_t *table; /* by hash of the name: key + 1, 0 free; for finding only */
    uint32_t table_size;
    ARRAY_OF(Lost) lost;
};

/* ledger_judge.c: names the window of each lost write. */
void ledger_classify(Ledger *ledger, const Trace *trace);

#endif
