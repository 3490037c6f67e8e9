/* ledger_internal.h -- This header defines the inside of a Ledger. It is shared by ledger.c, which finds the lost
 * writes, and ledger_judge.c, which finds their causes. */
#ifndef ANALYSIS_CHECK_LEDGER_INTERNAL_H
#define ANALYSIS_CHECK_LEDGER_INTERNAL_H

#include "sim/analysis/check/ledger.h"
#include "sim/base/bitset.h"

/* The summary of all writes to one key. If the key may have lost one, ledger_judge reads them from the trace again. */
typedef struct LedgerKey {
    Text name;
    uint16_t slot;
    bool exists;
    uint64_t value;
    bool has_acked;
    uint64_t acked_value; /* of the last acknowledged write */
    SimTime acked_sent;   /* the latest time at which an acknowledged write was sent */
    /* The following fields are used during ledger_judge. */
    bool is_doubtful;    /* the key may have lost a write */
    bool has_final;      /* the write of the final value was found */
    SimTime final_ended; /* when the write of the final value ended */
} LedgerKey;

typedef struct Lost {
    LostWrite write;
    uint64_t seq; /* the record of its acknowledgement */
} Lost;

struct Ledger {
    Mem *mem;
    SimSpan margin;
    uint64_t next; /* record to read next */
    uint64_t acked;
    bool is_limited; /* only the writes of the bit set `clients` count */
    uint64_t clients[BITSET_WORDS_HOSTS];
    ARRAY_OF(LedgerKey) keys;
    uint32_t *table; /* hash table by name, for lookup only: 1 + index in `keys`, or 0 if free */
    uint32_t table_size;
    ARRAY_OF(Lost) lost;
};

/* Finds the LossWindow of each lost write (ledger_judge.c). */
void ledger_classify(Ledger *ledger, const Trace *trace);

#endif
