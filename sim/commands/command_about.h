/* command_about.h -- These functions supply what COMMAND INFO reports beyond a command's row: key specifications
 * (key_specs.def), tips (tips.def) and ACL categories. */
#ifndef COMMANDS_COMMAND_ABOUT_H
#define COMMANDS_COMMAND_ABOUT_H

#include "sim/commands/command.h"

typedef enum KeyBegin { KEY_BEGIN_UNKNOWN, KEY_BEGIN_INDEX, KEY_BEGIN_KEYWORD } KeyBegin;
typedef enum KeyFind { KEY_FIND_UNKNOWN, KEY_FIND_RANGE, KEY_FIND_KEYNUM } KeyFind;

typedef struct KeySpec {
    const char *command, *flags; /* `flags` is a list such as "RO access" */
    KeyBegin begin;
    const char *keyword;
    int position; /* INDEX: the first key; KEYWORD: where the search starts, from the end if negative */
    KeyFind find;
    int a, b, c; /* RANGE: last key, step, limit; KEYNUM: index of the count, first key, step */
} KeySpec;

/* Returns the command's key specification at `index`, or NULL past the last one. */
const KeySpec *command_key_spec(const CommandRow *row, uint32_t index);

typedef struct SpecifiedKey {
    uint32_t position; /* in argv */
    const char *flags;
} SpecifiedKey;

typedef ARRAY_OF(SpecifiedKey) SpecifiedKeys;

/* Appends the keys of a request in the order of its key specifications. Returns false if the specifications are
 * incomplete or the arguments are invalid; command_keys may still find the keys. */
bool command_specified_keys(const CommandRow *row, const Slice *argv, uint32_t argc,
                            SpecifiedKeys *out, Mem *mem);
const char *command_tips(const CommandRow *row); /* separated by spaces; "" if none */
/* Is the command in this ACL category, by its row or by its flags (Redis: setImplicitACLCategories)? */
bool command_in_category(const CommandRow *row, const char *category);
/* Returns the ACL category at `index` in the order of COMMAND INFO, or NULL past the last one. */
const char *command_category(uint32_t index);

#endif
