/* rank_tree.h -- A RankTree is a sequence of items of one size, in which an item is found, inserted or removed by its
 * rank in logarithmic time. It stores the order of a sorted set, and the nodes and pending entries of a stream.
 *
 * It is a B-tree whose nodes count their items, and a short sequence is a single array. Nodes are freed when they are
 * empty, but never merged. An all-zero tree is empty. Items may move at every change. */
#ifndef STORE_RANK_TREE_H
#define STORE_RANK_TREE_H

#include "sim/base/mem.h"

#include <stdint.h>

typedef struct RankTree {
    void *cells;    /* the items if `height` is 0, and otherwise subtrees that are not empty */
    uint32_t count; /* the number of items, including those in subtrees */
    uint32_t cell_count, cell_capacity;
    uint16_t cell_size, height;
} RankTree;

void rank_tree_deinit(RankTree *tree, Mem *mem);
void *rank_tree_at(const RankTree *tree, uint32_t rank);
/* Inserts a copy of the item before `rank`, and returns the copy. A rank equal to the count appends it. */
void *rank_tree_insert(RankTree *tree, uint32_t rank, const void *item, uint16_t size, Mem *mem);
void rank_tree_remove(RankTree *tree, uint32_t rank, Mem *mem);

/* Counts the items for which `is_before` is true. They must precede all others. */
typedef bool RankTest(const void *item, const void *key);
uint32_t rank_tree_search(const RankTree *tree, RankTest *is_before, const void *key);

#endif
