/* shrink.h -- These functions propose edits that reduce a scenario: one statement less, fewer nodes, a shorter wait.
 * `slotscope shrink` tries the edits, and keeps those after which the scenario still fails. Nothing here runs a script,
 * so an edit may produce an invalid one, which is rejected when it is tried. */
#ifndef SHRINK_SHRINK_H
#define SHRINK_SHRINK_H

#include "lua/host/script.h"
#include "sim/base/array.h"

/* An edit replaces the bytes from `from` to `to` of the source by `put`. */
typedef struct ShrinkEdit {
    uint32_t from, to;
    Text put;
} ShrinkEdit;
typedef ARRAY_OF(ShrinkEdit) ShrinkEdits;

void shrink_apply(const Text *text, const ShrinkEdit *change, Text *out);
void shrink_clear(ShrinkEdits *changes);
void shrink_deinit(ShrinkEdits *changes);

/* Writes the source without comments, and with each top-level statement on a new line. */
void shrink_tidy(const Text *text, Text *out);
/* Writes the source with each call of nemesis replaced by the faults that it chose until `end`. Returns false if a call
 * is not found in the source. */
bool shrink_drawn(const Text *text, const ScriptFault *faults, uint32_t count, SimTime end,
                  Text *out);
/* Writes the source without its faults and its profile. This control scenario must not fail in the same way. */
void shrink_calm(const Text *text, Text *out);
/* Writes the source without `profile { }`. Returns false if it has none. */
bool shrink_by_rules(const Text *text, Text *out);
/* Writes the source without its expects. Those of a recorded run have fixed results, whatever happens. */
void shrink_unasked(const Text *text, Text *out);
/* Writes the source without one fault; `number` counts from 0 for the last. Returns false if there is no such fault. */
bool shrink_without_fault(const Text *text, uint32_t number, Text *out);

/* Each of the functions below appends its candidate edits to `changes`, the most promising first. */

/* Replaces c:create() by the option formed = true of the cluster. */
void shrink_formed(const Text *text, ShrinkEdits *changes);
/* Removes `count` adjacent statements. */
void shrink_without(const Text *text, uint32_t count, ShrinkEdits *changes);
/* Removes nodes. The remaining ones take over their roles. */
void shrink_nodes(const Text *text, ShrinkEdits *changes);
/* Makes concurrent tasks sequential. */
void shrink_straight(const Text *text, ShrinkEdits *changes);
/* Replaces a statement by its inner block. */
void shrink_hoisted(const Text *text, ShrinkEdits *changes);
/* Removes one entry of a table, such as one node from the side of a partition. */
void shrink_lists(const Text *text, ShrinkEdits *changes);
/* Replaces a fault by one more node in a cut. */
void shrink_merged(const Text *text, ShrinkEdits *changes);
/* Removes a fault, and changes the length of a wait. */
void shrink_shifted(const Text *text, ShrinkEdits *changes);
/* Shortens the durations and reduces the numbers in waits, faults and clients. */
void shrink_values(const Text *text, ShrinkEdits *changes);

#endif
