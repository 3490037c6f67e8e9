/* list.h -- A List stores the value of a Redis list as a ring buffer of byte strings, so that both ends and any index
 * are reached in constant time. */
#ifndef STORE_LIST_H
#define STORE_LIST_H

#include "sim/store/value.h"

#define LIST_NODE_BYTES 8192 /* quicklist node size for the default list-max-listpack-size (-2) */

typedef enum ListEnd { LIST_HEAD, LIST_TAIL } ListEnd;

List *list_create(Mem *mem);
List *list_copy(const List *list, Mem *mem); /* the copy keeps the OBJECT ENCODING */
void list_destroy(List *list, Mem *mem);
uint32_t list_count(const List *list);
uint64_t list_bytes(const List *list);
uint64_t list_packed_bytes(const List *list);       /* the size of the elements in a listpack */
ListLimit list_limit_of(int64_t max_listpack_size); /* decodes list-max-listpack-size */
/* Call after a change. A list becomes a quicklist when it outgrows one listpack, and a listpack again at half that. */
void list_update_encoding(List *list, ListLimit limit);
bool list_is_large(const List *list);
Slice list_at(const List *list, uint32_t index);
void list_push(List *list, ListEnd end, Slice bytes, Mem *mem);
/* Removes the element at one end of a non-empty list. The caller frees the result. */
Blob list_pop(List *list, ListEnd end);
void list_set(List *list, uint32_t index, Slice bytes, Mem *mem);
/* Inserts an element before `index`. An index equal to the count appends it. */
void list_insert(List *list, uint32_t index, Slice bytes, Mem *mem);
/* Moves `count` elements, one by one, from this end to the other. */
void list_rotate(List *list, ListEnd from, uint32_t count);
void list_trim(List *list, uint32_t first, uint32_t count, Mem *mem); /* keeps only this range */

#endif
