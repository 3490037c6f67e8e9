/* command_about.h -- These functions supply what COMMAND INFO reports beyond a command's row: key specifications
 * (key_specs.def), tips (tips.def) and ACL categories. */
#ifndef COMMANDS_COMMAND_ABOUT_H
#define COMMANDS_COMMAND_ABOUT_H

#include "sim/commands/command.h"

typedef enum KeyBegin { KEY_BEGIN_UNKNOWN, KEY_BEGIN_INDEX, KEY_BEGIN_KEYWORD } KeyBegin;
typedef enum KeyFind { KEY_FIND_UNKNOWN, KEY_FIND_RANGE, KEY_FIND_KEYNUM } KeyFind;

typedef struct KeySpec {
    const char *command, *flags; /* `flags` is a list of words such as "RO access" */
    KeyBegin begin;
    const char *keyword;
    /* For KEY_BEGIN_INDEX, the first key's index in argv. For KEY_BEGIN_KEYWORD, where the search for the keyword
     * starts, counted from the end if negative. */
    int position;
    KeyFind find;
    /* For KEY_FIND_RANGE: lastkey, keystep and limit of COMMAND INFO. For KEY_FIND_KEYNUM: keynumidx, firstkey,
     * keystep. */
    int a, b, c;
} KeySpec;

/* Returns the command's key specification at `index`, or NULL past the last one. */
const KeySpec *command_key_spec(const CommandRow *row, uint32_t index);

typedef struct SpecifiedKey {
    uint32_t position; /* the key's index in argv */
    const char *flags;
} SpecifiedKey;

typedef ARRAY_OF(SpecifiedKey) SpecifiedKeys;

/* Appends the keys of a request in the order of its key specifications. Returns false if the specifications are
 * incomplete or the arguments are invalid; command_keys may still find the keys. */
bool command_specified_keys(const CommandRow *row, const Slice *argv, uint32_t argc,
                            SpecifiedKeys *out, Mem *mem);
/* Returns the command's tips for COMMAND INFO, separated by spaces; "" if it has none. */
const char *command_tips(const CommandRow *row);
/* Is the command in this ACL category, explicitly or through its flags (Redis: setImplicitACLCategories)? */
bool command_in_category(const CommandRow *row, const char *category);
/* Returns the ACL category at `index` in the order of COMMAND INFO, or NULL past the last one. */
const char *command_category(uint32_t index);

#endif
