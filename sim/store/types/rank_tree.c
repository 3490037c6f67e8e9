/* rank_tree.c -- This file implements a sequence as a B-tree whose nodes count their items (rank_tree.h). */
#include "sim/store/types/rank_tree.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <string.h>

#define CELLS_MAX 32U

static void *cell_at(const RankTree *tree, uint32_t index)
{
    return (char *)tree->cells + (size_t)index * tree->cell_size;
}

void rank_tree_deinit(RankTree *tree, Mem *mem)
{
    for (uint32_t i = 0; tree->height > 0 && i < tree->cell_count; i++)
        rank_tree_deinit(cell_at(tree, i), mem);
    mem_free(mem, tree->cells, (size_t)tree->cell_capacity * tree->cell_size);
    *tree = (RankTree){0};
}

/* Returns the index of the subtree that has this rank, or else of the last one, and makes *rank relative to it. */
static uint32_t find_subtree(const RankTree *tree, uint32_t *rank)
{
    const RankTree *subtrees = tree->cells;
    uint32_t index = 0;
    for (; index + 1 < tree->cell_count && *rank >= subtrees[index].count; index++)
        *rank -= subtrees[index].count;
    return index;
}

void *rank_tree_at(const RankTree *tree, uint32_t rank)
{
    SIM_ASSERT(rank < tree->count);
    while (tree->height > 0) tree = cell_at(tree, find_subtree(tree, &rank));
    return cell_at(tree, rank);
}

static const void *first_item(const RankTree *tree)
{
    while (tree->height > 0) tree = tree->cells;
    return tree->cells;
}

uint32_t rank_tree_search(const RankTree *tree, RankTest *is_before, const void *key)
{
    uint32_t rank = 0, at;
    while (tree->height > 0) {
        const RankTree *subtrees = tree->cells;
        array_search(at, 1, tree->cell_count, is_before(first_item(&subtrees[at]), key));
        for (tree = subtrees; tree < &subtrees[at - 1]; tree++) rank += tree->count;
    }
    array_search(at, 0, tree->cell_count, is_before(cell_at(tree, at), key));
    return rank + at;
}

static void *insert_cell(RankTree *tree, uint32_t index, const void *cell, uint16_t size, Mem *mem)
{
    tree->cell_size = size;
    if (tree->cell_count == tree->cell_capacity)
        tree->cells =
            array_grow(mem, tree->cells, &tree->cell_capacity, tree->cell_count + 1, size);
    memmove(cell_at(tree, index + 1), cell_at(tree, index),
            (size_t)(tree->cell_count - index) * size);
    tree->cell_count++;
    return memcpy(cell_at(tree, index), cell, size);
}

/* Moves the second half of a full subtree to a new subtree after it. */
static void split_subtree(RankTree *tree, uint32_t index, Mem *mem)
{
    RankTree *full = cell_at(tree, index), half = {.height = full->height};
    for (uint32_t i = CELLS_MAX / 2; i < CELLS_MAX; i++) {
        const void *cell =
            insert_cell(&half, half.cell_count, cell_at(full, i), full->cell_size, mem);
        half.count += half.height > 0 ? ((const RankTree *)cell)->count : 1;
    }
    full->cell_count -= half.cell_count;
    full->count -= half.count;
    insert_cell(tree, index + 1, &half, sizeof(half), mem);
}

/* Full nodes are split on the way down, so that a parent always has room for another subtree. */
void *rank_tree_insert(RankTree *tree, uint32_t rank, const void *item, uint16_t size, Mem *mem)
{
    SIM_ASSERT(rank <= tree->count);
    if (tree->cell_count == CELLS_MAX) {
        RankTree root = {.count = tree->count, .height = (uint16_t)(tree->height + 1)};
        insert_cell(&root, 0, tree, sizeof(*tree), mem);
        *tree = root;
    }
    while (tree->height > 0) {
        uint32_t inner_rank = rank, index = find_subtree(tree, &inner_rank);
        RankTree *subtree = cell_at(tree, index);
        if (subtree->cell_count == CELLS_MAX) {
            split_subtree(tree, index, mem);
            continue;
        }
        tree->count++;
        tree = subtree;
        rank = inner_rank;
    }
    tree->count++;
    return insert_cell(tree, rank, item, size, mem);
}

void rank_tree_remove(RankTree *tree, uint32_t rank, Mem *mem)
{
    SIM_ASSERT(rank < tree->count);
    uint32_t index = rank;
    tree->count--;
    if (tree->height > 0) {
        index = find_subtree(tree, &rank);
        RankTree *subtree = cell_at(tree, index);
        rank_tree_remove(subtree, rank, mem);
        if (subtree->count > 0) return;
    }
    array_remove_at(tree->cells, &tree->cell_count, index, tree->cell_size);
    if (tree->count == 0) rank_tree_deinit(tree, mem);
}
