/* diff.c -- see diff.h. */
#include "sim/analysis/branch/diff.h"

#include "sim/analysis/branch/ending.h"

#include <string.h>

static bool is_same(const RunNumber *a, const RunNumber *b)
{
    if (!a || !b || (a->text == NULL) != (b->text == NULL)) return false;
    return a->text ? strcmp(a->text, b->text) == 0 : a->value == b->value;
}

static void add_rows(BranchDiff *parting, bool are_reports)
{
    const RunNumbers *first = &parting->first, *second = &parting->second;
    for (uint32_t i = 0; i < first->items.count; i++) {
        const RunNumber *number = &first->items.items[i];
        const RunNumber *other = numbers_find_exact(second, number->name, are_reports);
        BranchDiffRow row = {number->name, number, other, !is_same(number, other)};
        if (number->is_report == are_reports) array_push(NULL, &parting->rows, row);
    }
    for (uint32_t i = 0; i < second->items.count; i++) {
        const RunNumber *number = &second->items.items[i];
        if (number->is_report != are_reports ||
            numbers_find_exact(first, number->name, are_reports))
            continue;
        array_push(NULL, &parting->rows, ((BranchDiffRow){number->name, NULL, number, true}));
    }
}

void diff_read(BranchDiff *parting, const Sim *first, const Sim *second)
{
    *parting = (BranchDiff){0};
    ending_numbers(first, &parting->first);
    ending_numbers(second, &parting->second);
    diff_compare(parting);
}

static void put_first(BranchDiff *parting, uint32_t rank)
{
    for (uint32_t i = 0; i < parting->rows.count; i++) {
        BranchDiffRow row = parting->rows.items[i];
        if (numbers_rank(row.name, (row.first ? row.first : row.second)->is_report) != rank)
            continue;
        memmove(parting->rows.items + 1, parting->rows.items, i * sizeof(row));
        parting->rows.items[0] = row;
    }
}

void diff_compare(BranchDiff *parting)
{
    add_rows(parting, true);
    add_rows(parting, false);
    for (uint32_t rank = NUMBERS_RANK_OTHER; rank-- > 0;) put_first(parting, rank);
}

void diff_deinit(BranchDiff *parting)
{
    numbers_deinit(&parting->first);
    numbers_deinit(&parting->second);
    array_deinit(NULL, &parting->rows);
}
