/* settings.h -- These functions describe every directive of every server version: its name, form, limits and default,
 * and whether it is simulated (settings.def). With them, a real configuration can be validated even where it has no
 * effect.
 *
 * A directive is identified by the index of its SETTING row. The indices of VARIANT rows identify nothing: setting_in()
 * returns NULL for them. */
#ifndef CONFIG_SETTINGS_H
#define CONFIG_SETTINGS_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/config/rules.h"

#include <stdint.h>

#define SETTING_IMMUTABLE 1   /* CONFIG SET cannot change the directive */
#define SETTING_PROTECTED 2   /* CONFIG SET needs enable-protected-configs */
#define SETTING_WORDS     4   /* the value has several words in redis.conf: bind, save, ... */
#define SETTING_HIDDEN    8   /* CONFIG GET shows the directive only for its exact name */
#define SETTINGS_MAX      384 /* an upper bound on the number of rows in settings.def */

typedef enum SettingKind {
    SETTING_BOOL,
    SETTING_NUMBER,
    SETTING_MEMORY,
    SETTING_OCTAL,
    SETTING_ENUM,
    SETTING_TEXT
} SettingKind;

/* Whether the simulator obeys a directive, ignores it, or refuses it. settings.def explains each value. */
typedef enum SettingStatus {
    SETTING_SIMULATED,
    SETTING_NO_EFFECT,
    SETTING_HARMLESS,
    SETTING_REFUSED,
    SETTING_VARIANT
} SettingStatus;

typedef struct Setting {
    const char *name, *old_name; /* old_name is the directive's alias; "" if it has none */
    SettingStatus status;
    SettingKind kind;
    uint16_t versions; /* the releases that have this definition, as bits (settings.c) */
    uint8_t flags;
    int64_t min;
    uint64_t max;
    const char *words; /* the allowed values of a SETTING_ENUM, such as "no, always, everysec" */
    const char *value; /* the default value, as text */
} Setting;

uint32_t setting_count(void);
const Setting *setting_at(uint32_t index);
/* The directive as a version defines it; NULL if the version does not have it. */
const Setting *setting_in(uint32_t index, Release release);
/* Returns a directive's definition for a server with these rules, or NULL if the server lacks it. A server also has a
 * directive of another version if the rule for that directive's feature is switched on. */
const Setting *setting_under(uint32_t index, const Rules *rules);
/* Returns the directive's definition for checking a redis.conf; NULL if neither `release` nor any rule enables it. */
const Setting *setting_in_file(uint32_t index, Release release);
/* Returns a directive's definition in `release`, or else in the first version that has the directive. */
const Setting *setting_nearest(uint32_t index, Release release);

/* Returns the index of the SETTING row with this name, which must exist. */
uint32_t setting_index(const char *name);
/* Finds a directive by its name or alias in any version, ignoring case. Returns false if there is none. */
bool setting_find(Slice name, uint32_t *index);
bool setting_is_named(const Setting *setting, Slice name); /* `setting` may be NULL */

/* Checks the form and the limits of a value. If it is invalid, returns false and sets *err to redis-server's
 * message. */
[[nodiscard]] bool setting_check(const Setting *setting, const char *text, Error *err);
/* Returns false if the value asks for a feature that is not simulated, such as RDMA. */
bool setting_is_possible(uint32_t index, const char *text);

#endif
