/* request.h -- These functions extract the words, the key and the slot of a client's command. The view needs them
 * because a trace stores commands as lines of text. */
#ifndef SCENE_REQUEST_H
#define SCENE_REQUEST_H

#include "sim/trace/trace.h"

/* Returns word `number` (0 is the command name) without quotes; its size is 0 if there is no such word. */
TraceText request_word(TraceText line, uint32_t number);
/* Compares a word with `name`, ignoring case. `name` must be in lower case. */
bool request_is_word(TraceText word, const char *name);
/* Returns the command's first key; its size is 0 if the command has no key. */
TraceText request_key(TraceText line);
/* Returns the slot of the command's first key, or -1 if it has no key. */
int request_slot(TraceText line);
int request_key_slot(TraceText key); /* -1 for an empty key */

#endif
