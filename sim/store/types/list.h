/* list.h -- a list of bytes: a ring that grows at both ends. */
#ifndef STORE_LIST_H
#define STORE_LIST_H

#include "sim/store/value.h"

#define LIST_NODE_BYTES 8192 /* list-max-listpack-size -2 */

typedef enum ListEnd { LIST_HEAD, LIST_TAIL } ListEnd;

List *list_create(Mem *mem);
List *list_copy(const List *list, Mem *mem); /* with the same encoding */
void list_destroy(List *list, Mem *mem);
uint32_t list_count(const List *list);
uint64_t list_bytes(const List *list);
uint64_t list_packed_bytes(const List *list);       /* of its elements in a listpack */
ListLimit list_limit_of(int64_t max_listpack_size); /* the value of that directive */
/* After a change: a list becomes large when it outgrows one listpack, until it has shrunk to half of one. */
void list_update_encoding(List *list, ListLimit limit);
bool list_is_large(const List *list);
Slice list_at(const List *list, uint32_t index);
void list_push(List *list, ListEnd end, Slice bytes, Mem *mem);
Blob list_pop(List *list, ListEnd end); /* the caller frees it; the list is not empty */
void list_set(List *list, uint32_t index, Slice bytes, Mem *mem);
/* Before index; count: at the end. */
void list_insert(List *list, uint32_t index, Slice bytes, Mem *mem);
void list_remove(List *list, uint32_t index, Mem *mem);
void list_trim(List *list, uint32_t first, uint32_t count, Mem *mem); /* keeps only these */

#endif
