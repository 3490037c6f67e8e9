/* zones.h -- This module assigns nodes to zones (data centres or racks). If the input names none, it guesses them from
 * the differences in host names and addresses. Operators put a replica in another zone than its primary, so the
 * grouping that best separates replicas from their primaries wins. */
#ifndef TWIN_ZONES_H
#define TWIN_ZONES_H

#include "sim/twin/twin.h"

#define ZONES_GUESSED_MAX 12

/* Assigns each node to the zone that the input names, or else to a guessed one, and reports which to the user. */
void zones_settle(Twin *twin);
/* Returns whether the text matches a glob pattern in which * stands for any characters. */
bool zones_match(const char *pattern, const char *text);

#endif
