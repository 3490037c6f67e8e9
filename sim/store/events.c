/* events.c -- keyspace notifications, as long as nobody has published them. */
#include "sim/store/events.h"

#include "sim/base/assert.h"

#include <string.h>

static const char letters[] = "g$lshzxetdnKEm"; /* by bit */

uint32_t events_read(Slice word)
{
    uint32_t wanted = 0;
    for (uint32_t i = 0; i < word.size; i++) {
        const char *at = word.chars[i] ? strchr(letters, word.chars[i]) : NULL;
        if (word.chars[i] == 'A') wanted |= EVENT_ALL;
        else if (at) wanted |= 1u << (at - letters);
    }
    return wanted;
}

/* keyspaceEventsFlagsToString: "A" hides an "n", too. */
void events_append_letters(uint32_t wanted, Text *out)
{
    bool all = (wanted & EVENT_ALL) == EVENT_ALL;
    if (all) text_append(out, "A");
    for (uint32_t i = 0; letters[i]; i++) {
        uint32_t bit = 1u << i;
        if (wanted & bit && !(all && bit <= EVENT_NEW)) text_append(out, "%c", letters[i]);
    }
}

EventClass events_class_of(ValueType type)
{
    switch (type) {
    case VALUE_NONE: return EVENT_GENERIC;
    case VALUE_STRING: return EVENT_STRING;
    case VALUE_LIST: return EVENT_LIST;
    case VALUE_SET: return EVENT_SET;
    case VALUE_ZSET: return EVENT_ZSET;
    case VALUE_HASH: return EVENT_HASH;
    case VALUE_STREAM: return EVENT_STREAM;
    }
    SIM_ASSERT(type <= VALUE_STREAM);
    return EVENT_GENERIC;
}

void events_tell(KeyEvents *events, uint32_t database, EventClass class, const char *name,
                 Slice key, EventTimes times, Mem *mem)
{
    if (!(events->wanted & class)) return;
    if (times == EVENT_ONCE && events->told.count > 0) {
        const KeyEvent *last = &events->told.items[events->told.count - 1];
        if (strcmp(last->name, name) == 0 && slice_equal(blob_slice(last->key), key)) return;
    }
    KeyEvent event = {name, blob_copy(mem, key), database};
    array_push(mem, &events->told, event);
}

void events_deinit(KeyEvents *events, Mem *mem)
{
    for (uint32_t i = 0; i < events->told.count; i++) blob_free(mem, &events->told.items[i].key);
    array_deinit(mem, &events->told);
}
