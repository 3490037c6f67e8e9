/* slotmove_words.h -- arguments that the commands of atomic slot migration share (slotmove.h). */
#ifndef SERVER_SLOTMOVE_WORDS_H
#define SERVER_SLOTMOVE_WORDS_H

#include "sim/server/server_internal.h"

/* Reads "a b [a b ...]" from word *at on; false after an error reply. `ranges` gets "a-b a-b".
 * `owner`, if it is wanted, gets the one owner of all these slots; several owners are an error. */
bool slotmove_read_ranges(const Request *request, uint32_t *at, uint64_t *slots, Text *ranges,
                          NodeId *owner);
/* Either side: is it a primary, without slots that SETSLOT has marked? False after an error reply. */
bool slotmove_may_begin(const Request *request);
/* A node that this one knows by its ID; NODE_NONE. */
NodeId slotmove_find_node(const Server *server, Slice id, const NodeEnv *env);

#endif
