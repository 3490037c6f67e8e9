/* view.c -- see view.h. */
#include "sim/twin/view.h"

#include "sim/twin/lines.h"

#include <string.h>

TwinRow *twin_view_add(TwinView *view, const TwinNode *node, Slice address)
{
    TwinRow row = {.node = TWIN_NO_NODE,
                   .line = node->line,
                   .flags = node->flags,
                   .is_connected = !twin_is_dead(node),
                   .epoch = node->epoch,
                   .first_range = view->ranges.count};
    memcpy(row.id, node->id, sizeof(row.id));
    memcpy(row.primary, node->primary, sizeof(row.primary));
    line_copy(address, row.address, sizeof(row.address));
    row.address[strcspn(row.address, ",")] = '\0';
    for (uint32_t first = bitset_next(node->slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(node->slots, SLOT_COUNT, first);
        array_push(NULL, &view->ranges, (TwinRange){(uint16_t)first, (uint16_t)(end - 1)});
        row.range_count++;
        first = end < SLOT_COUNT ? bitset_next(node->slots, SLOT_COUNT, end) : end;
    }
    array_push(NULL, &view->rows, row);
    return &view->rows.items[view->rows.count - 1];
}

void twin_row_slots(const TwinView *view, const TwinRow *row, uint64_t *slots)
{
    memset(slots, 0, BITSET_WORDS(SLOT_COUNT) * sizeof(*slots));
    for (uint32_t i = 0; i < row->range_count; i++) {
        TwinRange range = view->ranges.items[row->first_range + i];
        bitset_add_range(slots, range.first, (uint32_t)range.last + 1);
    }
}

bool twin_view_field(const TwinView *view, const char *name, Slice *value)
{
    size_t size = strlen(name);
    for (const char *at = text_chars(&view->fields); *at != '\0'; at += strcspn(at, "\n") + 1) {
        if (strncmp(at, name, size) != 0 || at[size] != ':') continue;
        *value = (Slice){at + size + 1, (uint32_t)strcspn(at + size + 1, "\n")};
        return true;
    }
    return false;
}

void twin_view_deinit(TwinView *view)
{
    array_deinit(NULL, &view->rows);
    array_deinit(NULL, &view->ranges);
    array_deinit(NULL, &view->moves);
    text_deinit(&view->fields);
}

/* By the line of `myself`, by the prompt, or by a port that only one node has. */
static uint32_t find_reporter(const Twin *twin, const TwinView *view)
{
    uint32_t found = view->id[0] ? twin_find(twin, view->id) : TWIN_NO_NODE, count = 0;
    if (found != TWIN_NO_NODE) return found;
    for (uint32_t i = 0; view->address[0] && i < twin->nodes.count; i++) {
        if (twin_node_is_at(&twin->nodes.items[i], view->address)) return i;
    }
    for (uint32_t i = 0; view->port && i < twin->nodes.count; i++) {
        if (twin->nodes.items[i].port != view->port) continue;
        found = i;
        count++;
    }
    return count == 1 ? found : TWIN_NO_NODE;
}

void twin_views_resolve(Twin *twin)
{
    for (uint32_t v = 0; v < twin->views.count; v++) {
        TwinView *view = &twin->views.items[v];
        view->node = find_reporter(twin, view);
        for (uint32_t i = 0; i < view->rows.count; i++)
            view->rows.items[i].node = twin_find(twin, view->rows.items[i].id);
    }
}
