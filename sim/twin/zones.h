/* zones.h -- which nodes share a zone (a data centre, a rack), guessed from what differs in their
 * host names and addresses. Whoever spreads a cluster puts a replica into another zone than its
 * primary: of all ways to divide the nodes the one counts that shows this best. */
#ifndef TWIN_ZONES_H
#define TWIN_ZONES_H

#include "sim/twin/twin.h"

#define ZONES_GUESSED_MAX 12

/* Uses the zones that the input names, or else guesses. The account says which, and says so if there are none. */
void zones_settle(Twin *twin);
/* Whether a text has this form: * stands for any letters. */
bool zones_match(const char *pattern, const char *text);

#endif
