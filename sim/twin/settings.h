/* settings.h -- This module collects the configuration directives of the input, and decides which each node of the twin
 * gets.
 *
 * settings_read.c classifies directives by name while the texts are read, and discards secrets without storing them.
 * settings.c passes the others through the simulator's parser (sim/config/conffile.h), once the profiles are known. */
#ifndef TWIN_SETTINGS_H
#define TWIN_SETTINGS_H

#include "sim/twin/account.h"

/* For one node, a later source overrides an earlier one. */
typedef enum SettingSource { SOURCE_FILE, SOURCE_INFO, SOURCE_REPLY, SOURCE_COUNT } SettingSource;

#define DIRECTIVE_INCLUDE UINT32_MAX
#define NEWER_TOPIC       "directives or values of newer servers, which are not simulated"

struct TwinDirective {
    uint32_t setting; /* index in settings.def, or DIRECTIVE_INCLUDE */
    uint32_t view;
    SettingSource source;
    TwinPlace place;
    uint32_t
        line; /* offset in Twin.directive_lines: a line of a redis.conf, or the path to include */
};

/* Whether some version has a directive of this name. */
bool settings_knows(Slice name);
bool settings_is_secret(Slice name);
/* Adds a line of a configuration file. The line must begin with the name of a known directive. */
void settings_add_line(Twin *twin, uint32_t view, TwinPlace place, Slice line);
/* Adds a known directive, given as its name and its unquoted value. */
void settings_add_pair(Twin *twin, uint32_t view, SettingSource source, TwinPlace place, Slice name,
                       Slice value);
bool settings_has(const Twin *twin, uint32_t view, SettingSource source, Slice name);

/* For twin_finish: fills twin->settings. */
void settings_settle(Twin *twin);

#endif
