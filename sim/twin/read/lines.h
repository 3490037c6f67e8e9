/* lines.h -- These functions parse one line of CLUSTER NODES or nodes.conf, in the formats of versions 3.0 to 9.x. The
 * parsers of other node lists reuse them for IDs, addresses and slots.
 *
 * Versions differ in the address: ip:port, ip:port@bus-port, then a host name after a comma, then
 * further fields with names (shard-id=, tls-port=, availability-zone=). */
#ifndef TWIN_LINES_H
#define TWIN_LINES_H

#include "sim/twin/twin.h"

#define LINE_FIELDS 8 /* the fields of a CLUSTER NODES line before its slots */

typedef ARRAY_OF(Slice) Words;

/* Splits a line at blanks, and strips leftover quotes and markup from the ends of each word. */
void line_split(Slice line, Words *words);
/* Sets *id to the node ID that the word is or ends with, as in "12:1f3a...". Returns false if there is none. */
bool line_id(Slice word, Slice *id);
/* Returns the index of the first node ID that is followed by an address, or words->count if there is none. */
uint32_t line_node_start(const Words *words);
/* Returns whether the word can be one of the fields that follow the address in a line of CLUSTER NODES. */
bool line_is_part(Slice word);

/* Parses a node line that starts at its ID, and adds its open slots to twin->moves. On failure it returns false and
 * sets *err, without the file and line. */
[[nodiscard]] bool line_read_node(const Slice *words, uint32_t count, TwinNode *node, Twin *twin,
                                  Error *err);
/* Parses an address such as "10.0.0.1:6379@16379,host,..." into the fields of a node. */
[[nodiscard]] bool line_read_address(Slice word, TwinNode *node, Error *err);
/* Adds a range such as "0-5460", or a single slot, to the bit set `slots`. */
[[nodiscard]] bool line_read_slots(Slice word, uint64_t *slots, Error *err);
/* Copies the word as a NUL-terminated string, truncated to fit `capacity`. */
void line_copy(Slice word, char *out, uint32_t capacity);

#endif
