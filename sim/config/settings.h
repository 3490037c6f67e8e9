/* settings.h -- every directive of every version: name, form, limits, default, and whether it is
 * simulated (settings.def).
 *
 * A directive is identified by the index of its SETTING row. The indices of VARIANT rows identify
 * nothing: setting_in() returns NULL for them. */
#ifndef CONFIG_SETTINGS_H
#define CONFIG_SETTINGS_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/config/rules.h"

#include <stdbool.h>
#include <stdint.h>

#define SETTING_IMMUTABLE 1   /* not by CONFIG SET */
#define SETTING_PROTECTED 2   /* not by CONFIG SET without enable-protected-configs */
#define SETTING_WORDS     4   /* several words in redis.conf: bind, save, ... */
#define SETTING_HIDDEN    8   /* CONFIG GET tells it only by its whole name */
#define SETTINGS_MAX      384 /* rows */

typedef enum SettingKind {
    SETTING_BOOL,
    SETTING_NUMBER,
    SETTING_MEMORY,
    SETTING_OCTAL,
    SETTING_ENUM,
    SETTING_TEXT
} SettingKind;

/* Described in settings.def. */
typedef enum SettingStatus {
    SETTING_SIMULATED,
    SETTING_NO_EFFECT,
    SETTING_HARMLESS,
    SETTING_REFUSED,
    SETTING_VARIANT
} SettingStatus;

typedef struct Setting {
    const char *name, *old_name; /* old_name "" when there is none */
    SettingStatus status;
    SettingKind kind;
    uint8_t versions; /* a bit for each Profile */
    uint8_t flags;
    int64_t min;
    uint64_t max;
    const char *words; /* of an ENUM: "ip, hostname, unknown-endpoint" */
    const char *value; /* default */
} Setting;

uint32_t setting_count(void);
const Setting *setting_at(uint32_t index);
/* The directive as a version defines it; NULL if the version does not have it. */
const Setting *setting_in(uint32_t index, Profile version);
/* The same for a node that may have single rules of other versions, with their directives. */
const Setting *setting_under(uint32_t index, const Rules *rules);
/* The same for configuration files, which may contain the directives of all such rules. */
const Setting *setting_in_file(uint32_t index, Profile version);
/* The definition in `version`, or else in the first version that has the directive. */
const Setting *setting_nearest(uint32_t index, Profile version);

/* By the name of a SETTING row, which must exist. A binary search. */
uint32_t setting_index(const char *name);
/* By any name that it has in any version, in any case; false when there is none. */
bool setting_find(Slice name, uint32_t *index);
bool setting_is_named(const Setting *setting, Slice name); /* `setting` may be NULL */

/* Has the text the form and lies it within the limits; *err in the words of redis-server. */
bool setting_check(const Setting *setting, const char *text, Error *err);
/* False if the value asks for a feature that is not simulated, such as RDMA. */
bool setting_is_possible(uint32_t index, const char *text);

#endif
