/* settings.h -- the directives of the input, and which of them each node of the twin gets.
 *
 * settings_read.c sorts directives by name while the texts are read. Secrets end there: they are never stored.
 * settings.c passes the others through the parser of the nodes (sim/config/conffile.h), once the profiles are known. */
#ifndef TWIN_SETTINGS_H
#define TWIN_SETTINGS_H

#include "sim/twin/account.h"

/* For one node, a later source overrides an earlier one. */
typedef enum SettingSource { SOURCE_FILE, SOURCE_INFO, SOURCE_REPLY, SOURCE_COUNT } SettingSource;

#define DIRECTIVE_INCLUDE UINT32_MAX
#define NEWER_TOPIC       "directives or values of newer servers, which are not simulated"

struct TwinDirective {
    uint32_t setting; /* index in settings.def; DIRECTIVE_INCLUDE */
    uint32_t view;
    SettingSource source;
    TwinPlace place;
    uint32_t
        line; /* offset in Twin.directive_lines: a line of a redis.conf, or the path to include */
};

/* Whether some version has a directive of this name. */
bool settings_knows(Slice name);
bool settings_is_secret(Slice name);
/* Adds a line of a file that begins with a known name. */
void settings_add_line(Twin *twin, uint32_t view, TwinPlace place, Slice line);
/* Adds a known name with its unquoted value. */
void settings_add_pair(Twin *twin, uint32_t view, SettingSource source, TwinPlace place, Slice name,
                       Slice value);
bool settings_has(const Twin *twin, uint32_t view, SettingSource source, Slice name);

/* For twin_finish: fills twin->settings. */
void settings_settle(Twin *twin);

#endif
