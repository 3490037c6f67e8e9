/* hit.c -- see hit.h. */
#include "viz/ui/hit.h"

#include "sim/base/assert.h"
#include "viz/ui/rect.h"

#include <stddef.h>

void hit_clear(HitList *list)
{
    array_clear(&list->items);
}

void hit_deinit(HitList *list)
{
    array_deinit(NULL, &list->items);
}

void hit_add(HitList *list, Rect rect, uint32_t action, int64_t argument)
{
    SIM_ASSERT(action != HIT_NONE);
    array_push(NULL, &list->items, (Hit){.rect = rect, .action = action, .argument = argument});
}

const Hit *hit_at(const HitList *list, Point at)
{
    for (uint32_t i = list->items.count; i-- > 0;) {
        if (rect_contains(list->items.items[i].rect, at)) return &list->items.items[i];
    }
    return NULL;
}

const Hit *hit_find(const HitList *list, uint32_t action, int64_t argument)
{
    for (uint32_t i = list->items.count; i-- > 0;) {
        const Hit *hit = &list->items.items[i];
        if (hit->action == action && hit->argument == argument) return hit;
    }
    return NULL;
}
