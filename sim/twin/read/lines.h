/* lines.h -- lines of CLUSTER NODES and nodes.conf, of versions 3.0 to 9.x, and words in them.
 *
 * Versions differ in the address: ip:port, ip:port@bus-port, then a host name behind a comma, then
 * further fields with names (shard-id=, tls-port=, availability-zone=). */
#ifndef TWIN_LINES_H
#define TWIN_LINES_H

#include "sim/twin/twin.h"

#define LINE_FIELDS 8 /* before the slots */

typedef ARRAY_OF(Slice) Words;

/* The words between blanks; what is left over of quotes and marks at their ends is taken away. */
void line_split(Slice line, Words *words);
/* The node ID that this word is or ends with, as "12:1f3a..."; false when there is none. */
bool line_id(Slice word, Slice *id);
/* Where the record of a node begins: an ID with an address behind it. `count` when nowhere. */
uint32_t line_node_start(const Words *words);
/* Whether a word can be a part of such a record behind its address. */
bool line_is_part(Slice word);

/* Reads a record from its ID on. Open slots go to *moves. False and *err, a sentence without the
 * place. */
bool line_read_node(const Slice *words, uint32_t count, TwinNode *node, Twin *twin, Error *err);
/* "10.0.0.1:6379@16379,host,..." into the fields of a node. */
bool line_read_address(Slice word, TwinNode *node, Error *err);
/* "0-5460", "7" */
bool line_read_slots(Slice word, uint64_t *slots, Error *err);
/* A copy with its NUL, cut when it is too long. */
void line_copy(Slice word, char *out, uint32_t capacity);

#endif
