/* shrink.h -- smaller texts of a scenario: one statement less, fewer nodes, a shorter wait. `slotscope shrink` tries
 * them, and keeps what still fails. Nothing here runs a script: a text that makes no sense is refused when it is tried.
 *
 *   shrink.c        whole statements, and the faults of a nemesis
 *   shrink_parts.c  what is inside them: nodes, sides, times, numbers */
#ifndef SHRINK_SHRINK_H
#define SHRINK_SHRINK_H

#include "lua/host/script.h"
#include "sim/base/array.h"

/* What stands instead of some bytes of the text. */
typedef struct ShrinkEdit {
    uint32_t from, to;
    Text put;
} ShrinkEdit;
typedef ARRAY_OF(ShrinkEdit) ShrinkEdits;

void shrink_apply(const Text *text, const ShrinkEdit *change, Text *out);
void shrink_clear(ShrinkEdits *changes);
void shrink_deinit(ShrinkEdits *changes);

/* Without comments, and with a line for each statement. */
void shrink_tidy(const Text *text, Text *out);
/* With the faults that a nemesis has drawn until `end`, in the place of its call. False: it is not in the text. */
bool shrink_drawn(const Text *text, const ScriptFault *faults, uint32_t count, SimTime end,
                  Text *out);
/* Without all faults, and with the rules of Redis: what must not fail in the same way. */
void shrink_calm(const Text *text, Text *out);
/* Without profile { }; false: it has none. */
bool shrink_by_rules(const Text *text, Text *out);
/* Without expects: those of a recorded run hold or fail as they did, whatever happens. */
void shrink_unasked(const Text *text, Text *out);
/* Without one fault, counted from the last one, 0; false: it has not so many. */
bool shrink_without_fault(const Text *text, uint32_t number, Text *out);

/* Each appends the changes that it knows, the best first. */
void shrink_formed(const Text *text,
                   ShrinkEdits *changes); /* the cluster has run for a long time */
void shrink_without(const Text *text, uint32_t count,
                    ShrinkEdits *changes); /* so many statements in a row */
void shrink_nodes(
    const Text *text,
    ShrinkEdits *changes); /* fewer nodes; those that are left take over their parts */
void shrink_straight(const Text *text,
                     ShrinkEdits *changes); /* one line after the other, not side by side */
void shrink_hoisted(const Text *text,
                    ShrinkEdits *changes); /* a block in the place of the statement around it */
void shrink_lists(const Text *text, ShrinkEdits *changes); /* without one entry of a table */
void shrink_merged(const Text *text,
                   ShrinkEdits *changes); /* a cut with one node more does what another fault did */
void shrink_shifted(
    const Text *text,
    ShrinkEdits *changes); /* without a fault, and with another time for the next ones */
void shrink_values(const Text *text, ShrinkEdits *changes); /* shorter times, smaller numbers */

#endif
