/* acl_databases.c -- the databases that a user of Valkey may use: alldbs, resetdbs and db=1,2 (acl.h). */
#include "sim/commands/command_about.h"
#include "sim/commands/newer.h"
#include "sim/server/acl/acl.h"

#include <inttypes.h>
#include <string.h>

/* --- rules --- */

bool acl_is_database_rule(Slice word)
{
    return slice_is(word, "alldbs") || slice_is(word, "resetdbs") ||
           (word.size >= 3 && slice_is((Slice){word.chars, 3}, "db="));
}

static bool lists(const AclUser *user, int64_t database)
{
    for (uint32_t i = 0; i < user->databases.count; i++) {
        if (user->databases.items[i] == database) return true;
    }
    return false;
}

static bool add_database(AclUser *user, Slice digits, Error *err, Mem *mem)
{
    int64_t number = 0;
    if (!slice_integer(digits, &number)) return error_set(err, "Syntax error");
    if (number < 0 || number > INT32_MAX)
        return error_set(err, "The provided database ID is out of range");
    if (lists(user, number)) return true;
    array_push(mem, &user->databases, 0);
    uint32_t *items = user->databases.items;
    uint32_t at = user->databases.count - 1;
    for (; at > 0 && items[at - 1] > number; at--) items[at] = items[at - 1];
    items[at] = (uint32_t)number;
    return true;
}

bool acl_set_databases(AclUser *user, Slice word, Error *err, Mem *mem)
{
    array_clear(&user->databases);
    user->has_database_list = !slice_is(word, "alldbs");
    if (word.chars[2] != '=') return true;
    uint32_t begin = 3;
    for (uint32_t end = begin; end <= word.size; end++) {
        if (end < word.size && word.chars[end] != ',') continue;
        if (!add_database(user, (Slice){word.chars + begin, end - begin}, err, mem)) return false;
        begin = end + 1;
    }
    return true;
}

void acl_describe_databases(const AclUser *user, const char *if_none, Text *out)
{
    if (!user->has_database_list) text_append(out, "alldbs");
    else if (user->databases.count == 0) text_append(out, "%s", if_none);
    for (uint32_t i = 0; i < user->databases.count; i++)
        text_append(out, "%s%" PRIu32, i == 0 ? "db=" : ",", user->databases.items[i]);
}

/* --- commands --- */

/* Is the user allowed to access the database numbered `word`? True for an invalid number, which the command rejects. */
static bool may_name(const AclUser *user, Slice word, AclDatabase current)
{
    int64_t number = 0;
    bool exists = slice_integer(word, &number) && number >= 0 && number < current.count;
    return !exists || lists(user, number);
}

static bool uses_all(const CommandRow *row)
{
    return command_is(row, COMMAND_FLUSHALL) || strcmp(row->name, "cluster|migrateslots") == 0 ||
           strcmp(row->name, "cluster|cancelslotmigrations") == 0;
}

static bool uses_keys(const AclUser *user, const CommandRow *row)
{
    CommandRow defined = newer_definition(user->version, row);
    return command_has_keys(row) || command_in_category(&defined, "keyspace") ||
           command_in_category(&defined, "read") || command_in_category(&defined, "write");
}

/* As in Valkey 9.1, SELECT, SWAPDB, MOVE and COPY need no permission for the client's current database. */
bool acl_allows_databases(const AclUser *user, const CommandRow *row, const Slice *argv,
                          uint32_t argc, AclDatabase current, uint32_t *at)
{
    *at = command_is(row, COMMAND_MOVE) ? 2 : 0;
    if (!user->has_database_list) return true;
    if (command_is(row, COMMAND_SELECT) || command_is(row, COMMAND_SWAPDB)) *at = 1;
    if (command_is(row, COMMAND_SWAPDB) && may_name(user, argv[1], current)) *at = 2;
    if (*at != 0) return may_name(user, argv[*at], current);
    if (command_is(row, COMMAND_COPY))
        return argc < 5 || !slice_is(argv[3], "db") || may_name(user, argv[4], current);
    if (!uses_all(row)) return !uses_keys(user, row) || lists(user, current.number);
    return user->databases.count >= current.count &&
           user->databases.items[current.count - 1] == current.count - 1;
}
