/* ledger.h -- A Ledger finds the acknowledged writes that a run has lost in the end, and the *window* through which
 * each was lost: one of the cases in which the protocol permits a loss (protocol.md §10.5).
 *
 *     Ledger *ledger = ledger_create(50 * SIM_MS);
 *     ledger_read(ledger, trace);                      every WRITE_ENDED of the run so far
 *     for (i...) ledger_set_final(ledger, i, ...)      what the owners of the slots hold now
 *     ledger_judge(ledger, trace);
 *
 * Every write has a unique value. A write is lost if the final value of its key is older: the write of that value had
 * ended before this one was sent. The ledger then follows the lost write through the records, tracking which nodes
 * certainly have it and which node owns the slot. The write was lost at the step at which the slot went to a node that
 * does not certainly have it, and the kind of that step gives the window. A loss that no window explains is
 * LOSS_FINDING, a defect of the simulator or of the protocol. */
#ifndef ANALYSIS_CHECK_LEDGER_H
#define ANALYSIS_CHECK_LEDGER_H

#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"

typedef enum LossWindow {
    LOSS_FINDING, /* none of the cases in which the protocol permits a loss explains this one */
    LOSS_ASYNC, /* case 1 of §10.5: the primary died before the write had reached the promoted replica */
    LOSS_MINORITY, /* case 2 of §10.5: a primary that was cut off acknowledged the write */
    LOSS_OVERLAP, /* case 3 of §10.5: a cut-off primary acknowledged the write after a failover had replaced it */
    LOSS_RETURN, /* case 4 of §10.5: a returning primary, unaware of its failover, acknowledged the write */
    LOSS_RESUMED, /* case 5 of §10.5: a primary that had been stopped and resumed acknowledged the write */
    LOSS_FORCED,      /* case 6 of §10.5: a failover with FORCE or TAKEOVER lost the write */
    LOSS_TWO_OWNERS,  /* case 7 of §10.5: another owner with a higher epoch took the slot */
    LOSS_EMPTY_START, /* case 8 of §10.5: the primary restarted without its data */
    LOSS_RANK,        /* case 9 of §10.5: a replica was promoted that was behind another one */
    LOSS_MIGRATION,   /* case 10 of §10.5: the target of a migration died, or refused the keys */
    LOSS_UNREADABLE, /* case 11 of §10.5: the promoted replica was emptied by a full sync that it could not load */
    LOSS_WINDOWS
} LossWindow;

const char *loss_word(LossWindow window); /* its short name, such as "minority" */

typedef struct LostWrite {
    uint32_t key; /* the index of the key in the ledger */
    uint64_t value;
    uint32_t number;   /* the write's position among its client's acknowledged writes, from 1 */
    HostId client, by; /* the client that wrote, and the node that acknowledged */
    SimTime sent, acked;
    LossWindow window;
    SimTime step; /* when the slot went to a node that lacks the write */
    HostId to;    /* the slot's new owner; HOST_NONE if the old one stayed but lost its data */
    HostId from;  /* the owner of the slot before the write was lost */
} LostWrite;

typedef struct Ledger Ledger; /* finds the acknowledged writes that a run has lost */

/* Creates a ledger. `margin` is the time after its acknowledgement by which a write has certainly reached every replica
 * with an undisturbed connection to the primary. It must exceed one round trip. */
Ledger *ledger_create(SimSpan margin);
void ledger_destroy(Ledger *ledger);
/* Counts only the writes of the clients in this bit set, such as those of one of several clusters. Call it before the
 * first ledger_read. */
void ledger_limit(Ledger *ledger, const uint64_t *clients);
/* Reads the writes in the records that the ledger has not read yet. */
void ledger_read(Ledger *ledger, const Trace *trace);
uint32_t ledger_key_count(const Ledger *ledger);
const char *ledger_key(const Ledger *ledger, uint32_t key);
/* Sets the value that the owner of the key's slot has now. `exists` is false if the key or the owner is missing. */
void ledger_set_final(Ledger *ledger, uint32_t key, uint16_t slot, bool exists, uint64_t value);
void ledger_judge(Ledger *ledger, const Trace *trace);

uint64_t ledger_acked(const Ledger *ledger);
uint32_t ledger_lost_count(const Ledger *ledger);
const LostWrite *ledger_lost(const Ledger *ledger, uint32_t index); /* sorted by acknowledgement */

/* Finds out why each of `writes`, which are known to be lost, was lost. It is for real clients, whose values are not
 * unique. `writes` must be sorted by `acked`, with `by`, `sent` and `acked` set, and with the slot in `key`. */
void ledger_explain(const Trace *trace, SimSpan margin, LostWrite *writes, uint32_t count);

#endif
