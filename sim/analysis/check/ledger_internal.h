/* ledger_internal.h -- This header defines the inside of a Ledger. It is shared by ledger.c, which finds the lost
 * writes, and ledger_judge.c, which finds their causes. */
#ifndef ANALYSIS_CHECK_LEDGER_INTERNAL_H
#define ANALYSIS_CHECK_LEDGER_INTERNAL_H

#include "sim/analysis/check/ledger.h"
#include "sim/base/bitset.h"

/* A summary of the writes to one key. The single writes are read from the trace only if one of them might be lost. */
typedef struct LedgerKey {
    Text name;
    uint16_t slot;
    bool exists;
    uint64_t value;
    bool has_acked;
    uint64_t acked_value; /* the value of the key's last acknowledged write */
    SimTime acked_sent;   /* the latest time at which an acknowledged write was sent */
    /* The following fields are used only while ledger_judge looks for lost writes. */
    bool is_doubtful;    /* the key may have lost a write */
    bool has_final;      /* the write that stored the key's final value was found in the trace */
    SimTime final_ended; /* when the write that stored the key's final value ended */
} LedgerKey;

typedef struct Lost {
    LostWrite write;
    uint64_t seq; /* the trace record in which the lost write was acknowledged */
} Lost;

struct Ledger {
    SimSpan margin;
    uint64_t next; /* record to read next */
    uint64_t acked;
    bool is_limited; /* only the writes of the bit set `clients` count */
    uint64_t clients[BITSET_WORDS_HOSTS];
    ARRAY_OF(LedgerKey) keys;
    uint32_t *table; /* hash table of key names: 1 + the index in `keys`, or 0 if free */
    uint32_t table_size;
    ARRAY_OF(Lost) lost;
};

/* Determines for each lost write which of the cases in protocol.md §10.5 explains the loss. */
void ledger_classify(Ledger *ledger, const Trace *trace);

#endif
