/* settings.h -- This module collects the configuration directives of the input, and decides which each node of the twin
 * gets.
 *
 * settings_read.c classifies directives by name while the texts are read, and discards secrets without storing them.
 * settings.c passes the others through the simulator's parser (sim/config/conffile.h), once the versions are known. */
#ifndef TWIN_SETTINGS_H
#define TWIN_SETTINGS_H

#include "sim/twin/account.h"

/* Where a directive was read. For one node, CONFIG GET overrides INFO, which overrides redis.conf. */
typedef enum SettingSource { SOURCE_FILE, SOURCE_INFO, SOURCE_REPLY, SOURCE_COUNT } SettingSource;

#define DIRECTIVE_INCLUDE UINT32_MAX
#define NEWER_TOPIC       "directives or values of newer servers, which are not simulated"

struct TwinDirective {
    uint32_t setting; /* index in settings.def, or DIRECTIVE_INCLUDE */
    uint32_t view;
    SettingSource source;
    TwinPlace place;
    uint32_t line; /* where its text, or the path to include, starts in Twin.directive_lines */
};

/* Returns whether any version of Redis or Valkey has a configuration directive of this name. */
bool settings_knows(Slice name);
bool settings_is_secret(Slice name);
/* Adds a line of a configuration file. The line must begin with the name of a known directive. */
void settings_add_line(Twin *twin, uint32_t view, TwinPlace place, Slice line);
/* Adds a known directive, given as its name and its unquoted value. */
void settings_add_pair(Twin *twin, uint32_t view, SettingSource source, TwinPlace place, Slice name,
                       Slice value);
bool settings_has(const Twin *twin, uint32_t view, SettingSource source, Slice name);

/* Decides which directives each node gets, and stores them in twin->settings. twin_finish calls it. */
void settings_settle(Twin *twin);

#endif
