/* text.h -- These functions turn recorded replies (JSON) and simulated replies (RESP) into one line of text, without
 * the parts that differ in every run, so that they can be compared. */
#ifndef REAL_REPLAY_TEXT_H
#define REAL_REPLAY_TEXT_H

#include "sim/base/resp/resp.h"
#include "tests/real/replay/replay.h"

/* Formats a recorded reply, such as {"err": ...} or {"array": [...]}. */
void replay_wanted_text(const cJSON *reply, Text *out);
/* Formats the first RESP value in `values`. */
void replay_got_text(const RespValues *values, Text *out);
/* Removes from a reply to `command` what differs in every run. text.c lists these parts, with reasons. */
void replay_normalise(const char *command, const ReplayNames *names, Text *text);
/* Appends a recorded command, with this run's IDs in place of n0..n7 and TASK, and an unknown ID in place of NNN. */
void replay_command(const char *command, const ReplayNames *names, Text *out);

#endif
