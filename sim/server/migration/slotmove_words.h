/* slotmove_words.h -- These functions parse and check the arguments that the source and the target of Valkey's atomic
 * slot migration both receive (slotmove.h). */
#ifndef SERVER_SLOTMOVE_WORDS_H
#define SERVER_SLOTMOVE_WORDS_H

#include "sim/server/server_internal.h"

/* Parses slot ranges "a b [a b ...]" from argument *at on into `slots`, and as "a-b a-b" into `ranges`. If `owner` is
 * not NULL, it gets the owner of the slots, and several owners are an error. Returns false after an error reply. */
bool slotmove_read_ranges(const Request *request, uint32_t *at, uint64_t *slots, Text *ranges,
                          NodeId *owner);
/* Checks that this node is a primary and has no slots opened by SETSLOT. Returns false after an error reply. */
bool slotmove_may_begin(const Request *request);
/* Returns the known node with this ID, or NODE_NONE. */
NodeId slotmove_find_node(const Server *server, Slice id, const NodeEnv *env);

#endif
