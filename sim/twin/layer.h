/* layer.h -- A Layer holds the directive values from one source: one configuration file, or the replies of one node.
 * settings.c combines the layers. The lines are checked by the simulator's own parser, and those that it refuses or
 * that have no effect are noted in the twin's report. */
#ifndef TWIN_LAYER_H
#define TWIN_LAYER_H

#include "sim/config/settings.h"
#include "sim/twin/settings.h"

#define VALUE_NONE 0

/* Interns the values of directives, so that a value can be stored and compared as a number. */
typedef ARRAY_OF(Text) ValuePool;

/* A directive of the input that has set a value in one configuration file, or in the replies of one node. */
typedef struct LayerLine {
    uint32_t directive; /* index in Twin.directives */
    bool is_overridden; /* a later line from the same source sets the directive to another value */
} LayerLine;

typedef struct Layer {
    uint32_t node; /* the node with this configuration; TWIN_NO_NODE if unknown */
    SettingSource source;
    Release release;
    /* for each directive of settings.def: the number of its interned value, or VALUE_NONE if it is not set */
    uint32_t values[SETTINGS_MAX];
    ARRAY_OF(LayerLine) lines;
} Layer;

uint32_t layer_value_add(ValuePool *pool, const char *text);
const char *layer_value_text(const ValuePool *pool, uint32_t value);
uint32_t layer_value_default(ValuePool *pool, uint32_t setting, Release release);

/* Returns the first input file, from number `from` on, that an `include` names, or the number of files if there is
 * none. If a matching file is in the folder of the including file, other folders are ignored. */
uint32_t layer_find_included(const Twin *twin, const TwinDirective *include, uint32_t from);
/* Reads the twin's directives `first` to `end` - 1 into *layer, if they are from its source. Follows includes. */
void layer_read(Twin *twin, uint32_t first, uint32_t end, ValuePool *pool, Layer *layer);

#endif
