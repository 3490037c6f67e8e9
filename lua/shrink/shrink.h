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
/* Writes the source with each call of `nemesis`, which injects random faults, replaced by the faults that it chose
 * until `end`. Returns false if such a call is not found in the source. */
bool shrink_drawn(const Text *text, const ScriptFault *faults, uint32_t count, SimTime end,
                  Text *out);
/* Writes the source without its `profile { }` call, which sets the servers' version rules. False if there is none. */
bool shrink_by_rules(const Text *text, Text *out);
/* Writes the source without its `expect` assertions, which have fixed results in a scenario made from a trace. */
void shrink_unasked(const Text *text, Text *out);

/* Each function below appends to `changes` its candidate edits for shrinking a scenario, the most promising first. */

/* Proposes to replace the call c:create() by the option formed = true, with which a cluster starts already formed. */
void shrink_formed(const Text *text, ShrinkEdits *changes);
/* Proposes edits that each remove `count` adjacent statements. */
void shrink_without(const Text *text, uint32_t count, ShrinkEdits *changes);
/* Proposes edits that each remove one simple statement other than a wait or a check, beginning with the last. */
void shrink_without_action(const Text *text, ShrinkEdits *changes);
/* Proposes edits that make the cluster smaller, with statements about removed nodes rewritten to name kept ones. */
void shrink_nodes(const Text *text, ShrinkEdits *changes);
/* Proposes edits that make the scenario's concurrent tasks sequential. */
void shrink_straight(const Text *text, ShrinkEdits *changes);
/* Proposes edits that each replace a statement, such as a loop, by the block inside it. */
void shrink_hoisted(const Text *text, ShrinkEdits *changes);
/* Proposes edits that each remove one entry of a Lua table, such as one node from the side of a partition. */
void shrink_lists(const Text *text, ShrinkEdits *changes);
/* Proposes edits that each remove a fault, and instead add one more node to a side of an existing network cut. */
void shrink_merged(const Text *text, ShrinkEdits *changes);
/* Proposes edits that each remove a fault and also change the length of one wait. */
void shrink_shifted(const Text *text, ShrinkEdits *changes);
/* Proposes edits that shorten the durations and reduce the numbers in the arguments of calls. */
void shrink_values(const Text *text, ShrinkEdits *changes);

#endif
