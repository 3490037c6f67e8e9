/* list.c -- a list of bytes: a ring that grows at both ends. */
#include "sim/store/types/list.h"

#include "sim/base/assert.h"
#include "sim/store/types/listpack.h"

#include <string.h>

struct List {
    Blob *items;
    uint32_t capacity; /* a power of two, or 0 */
    uint32_t head;     /* place of the first */
    uint32_t count;
    bool is_large;
    uint64_t bytes, packed_bytes;
};

static void count_added(List *list, Slice bytes)
{
    list->bytes += bytes.size;
    list->packed_bytes += listpack_word_size(bytes);
}

static void count_removed(List *list, Blob blob)
{
    list->bytes -= blob.size;
    list->packed_bytes -= listpack_word_size(blob_slice(blob));
}

static uint32_t place_of(const List *list, uint32_t index)
{
    return (list->head + index) & (list->capacity - 1);
}

List *list_create(Mem *mem)
{
    return mem_alloc(mem, sizeof(List));
}

List *list_copy(const List *list, Mem *mem)
{
    List *copy = list_create(mem);
    for (uint32_t i = 0; i < list->count; i++) list_push(copy, LIST_TAIL, list_at(list, i), mem);
    copy->is_large = list->is_large;
    return copy;
}

void list_destroy(List *list, Mem *mem)
{
    if (!list) return;
    for (uint32_t i = 0; i < list->count; i++) blob_free(mem, &list->items[place_of(list, i)]);
    mem_free(mem, list->items, list->capacity * sizeof(Blob));
    mem_free(mem, list, sizeof(*list));
}

uint32_t list_count(const List *list)
{
    return list->count;
}

uint64_t list_bytes(const List *list)
{
    return list->bytes;
}

uint64_t list_packed_bytes(const List *list)
{
    return list->packed_bytes;
}

/* A number of elements, or -1 to -5 for 4 to 64 KiB. */
ListLimit list_limit_of(int64_t max_listpack_size)
{
    ListLimit limit = {LIST_NODE_BYTES, UINT32_MAX};
    if (max_listpack_size >= 0)
        limit.count = max_listpack_size > 0 ? (uint32_t)max_listpack_size : 1;
    else limit.bytes = 2048U << (max_listpack_size < -5 ? 5 : -max_listpack_size);
    return limit;
}

void list_update_encoding(List *list, ListLimit limit)
{
    uint64_t size = list->packed_bytes + LISTPACK_FRAME;
    bool is_half =
        limit.count == UINT32_MAX ? size <= limit.bytes / 2 : list->count <= limit.count / 2;
    if (size > limit.bytes || list->count > limit.count) list->is_large = true;
    else if (is_half) list->is_large = false;
}

bool list_is_large(const List *list)
{
    return list->is_large;
}

Slice list_at(const List *list, uint32_t index)
{
    SIM_ASSERT(index < list->count);
    return blob_slice(list->items[place_of(list, index)]);
}

static void grow(List *list, Mem *mem)
{
    uint32_t capacity = list->capacity ? 2 * list->capacity : 8;
    Blob *items = mem_alloc(mem, capacity * sizeof(Blob));
    for (uint32_t i = 0; i < list->count; i++) items[i] = list->items[place_of(list, i)];
    mem_free(mem, list->items, list->capacity * sizeof(Blob));
    list->items = items;
    list->capacity = capacity;
    list->head = 0;
}

void list_push(List *list, ListEnd end, Slice bytes, Mem *mem)
{
    Blob copy = blob_copy(mem, bytes);
    if (list->count == list->capacity) grow(list, mem);
    if (end == LIST_HEAD) list->head = (list->head + list->capacity - 1) & (list->capacity - 1);
    list->items[place_of(list, end == LIST_HEAD ? 0 : list->count)] = copy;
    list->count++;
    count_added(list, bytes);
}

Blob list_pop(List *list, ListEnd end)
{
    SIM_ASSERT(list->count > 0);
    Blob blob = list->items[place_of(list, end == LIST_HEAD ? 0 : list->count - 1)];
    if (end == LIST_HEAD) list->head = (list->head + 1) & (list->capacity - 1);
    list->count--;
    count_removed(list, blob);
    return blob;
}

void list_set(List *list, uint32_t index, Slice bytes, Mem *mem)
{
    SIM_ASSERT(index < list->count);
    Blob *item = &list->items[place_of(list, index)];
    Blob old = *item;
    count_removed(list, old);
    count_added(list, bytes);
    *item = blob_copy(mem, bytes); /* first the copy: bytes may lie in the old one */
    blob_free(mem, &old);
}

void list_insert(List *list, uint32_t index, Slice bytes, Mem *mem)
{
    SIM_ASSERT(index <= list->count);
    list_rotate(list, LIST_HEAD, index);
    list_push(list, LIST_HEAD, bytes, mem);
    list_rotate(list, LIST_TAIL, index);
}

void list_rotate(List *list, ListEnd from, uint32_t count)
{
    SIM_ASSERT(count <= list->count);
    for (uint32_t i = 0; i < count; i++) {
        if (from == LIST_HEAD) {
            list->items[place_of(list, list->count)] = list->items[list->head];
            list->head = place_of(list, 1);
        } else {
            list->head = place_of(list, list->capacity - 1);
            list->items[list->head] = list->items[place_of(list, list->count)];
        }
    }
}

void list_trim(List *list, uint32_t first, uint32_t count, Mem *mem)
{
    SIM_ASSERT(first <= list->count && count <= list->count - first);
    for (uint32_t i = 0; i < first; i++) {
        Blob blob = list_pop(list, LIST_HEAD);
        blob_free(mem, &blob);
    }
    while (list->count > count) {
        Blob blob = list_pop(list, LIST_TAIL);
        blob_free(mem, &blob);
    }
}
