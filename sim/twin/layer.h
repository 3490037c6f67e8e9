/* layer.h -- the values that one configuration file, or one node's replies, give to the simulated directives.
 * The lines are read by the parser of the nodes; those that it refuses, or that have no effect, go to the account. */
#ifndef TWIN_LAYER_H
#define TWIN_LAYER_H

#include "sim/config/settings.h"
#include "sim/twin/settings.h"

#define VALUE_NONE 0

/* All values of a twin, each once, so that a value is a number. */
typedef ARRAY_OF(Text) ValuePool;

/* A line that set a value. */
typedef struct LayerLine {
    uint32_t directive; /* index in Twin.directives */
    bool is_overridden; /* by a later line of the layer */
} LayerLine;

typedef struct Layer {
    uint32_t node; /* TWIN_NO_NODE: it is not known whose configuration this is */
    SettingSource source;
    Profile profile;
    uint32_t values[SETTINGS_MAX]; /* by index in settings.def */
    ARRAY_OF(LayerLine) lines;
} Layer;

uint32_t layer_value_add(ValuePool *pool, const char *text);
const char *layer_value_text(const ValuePool *pool, uint32_t value);
uint32_t layer_value_default(ValuePool *pool, uint32_t setting, Profile profile);

/* The file among the inputs that an `include` names, from file number `from` on; the number of files if
 * there is none. */
uint32_t layer_find_included(const Twin *twin, const TwinDirective *include, uint32_t from);
/* Reads the directives of layer->source among those from `first` to `end`, and the files that they include. */
void layer_read(Twin *twin, uint32_t first, uint32_t end, ValuePool *pool, Layer *layer);

#endif
