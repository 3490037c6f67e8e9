/* command.c -- the table of commands: look-up, arity, and which arguments are keys. */
#include "sim/commands/command.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <string.h>

#define BY_STORE(function)  function
#define BY_SERVER(function) NULL
#define BY_SUBCOMMANDS      NULL
const CommandRow command_rows[] = {
#define COMMAND(NAME, name, arity, flags, first, last, step, group, categories, function)          \
    {name, arity, flags, first, last, step, group, categories, function},
#define SUBCOMMAND(name, arity, flags, first, last, step, categories, function)                    \
    {name, arity, flags, first, last, step, "", categories, function},
#include "sim/commands/all_commands.def"
};
#define ROW_COUNT ((uint32_t)ARRAY_LENGTH(command_rows))

const CommandRow *command_at(uint32_t index)
{
    for (uint32_t i = 0; i < COMMAND_COUNT; i++)
        if (!(command_rows[i].flags & CF_NEWER) && index-- == 0) return &command_rows[i];
    return NULL;
}

uint32_t command_count(void)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < COMMAND_COUNT; i++) count += !(command_rows[i].flags & CF_NEWER);
    return count;
}

/* Does a row's name come before this word, which ends with '\0', or with '|' before that of a sub-command? */
static bool comes_before(const char *name, Slice word, char last)
{
    for (uint32_t i = 0; i < word.size; i++) {
        char c = word.chars[i];
        if (c >= 'A' && c <= 'Z') c = (char)(c + ('a' - 'A'));
        if (name[i] == '\0') return true; /* the word may contain this byte too */
        if (name[i] != c) return (unsigned char)name[i] < (unsigned char)c;
    }
    return name[word.size] < last;
}

/* The first row from `first` on, up to `end`, that does not; they are in the order of their names. */
static const CommandRow *search(uint32_t first, uint32_t end, Slice word, char last)
{
    uint32_t at;
    array_search(at, first, end, comes_before(command_rows[at].name, word, last));
    return &command_rows[at];
}

static const CommandRow *find_row(Slice name)
{
    const CommandRow *row = search(0, COMMAND_COUNT, name, '\0');
    return slice_is(name, row->name) ? row : NULL;
}

const CommandRow *command_find_any(Slice name)
{
    const CommandRow *row = find_row(name);
    if (row) return row;
    row = search(COMMAND_COUNT, ROW_COUNT, name, '\0');
    return row < command_rows + ROW_COUNT && slice_is(name, row->name) ? row : NULL;
}

const CommandRow *command_find(Slice name)
{
    const CommandRow *row = command_find_any(name);
    return row && !(row->flags & CF_NEWER) ? row : NULL;
}

uint32_t command_container_size(const char *name)
{
    return (uint32_t)strcspn(name, "|");
}

/* "config|get" is one of "config". */
static bool is_sub_of(const CommandRow *row, Slice container)
{
    return row < command_rows + ROW_COUNT &&
           strncmp(row->name, container.chars, container.size) == 0 &&
           row->name[container.size] == '|';
}

const CommandRow *command_sub_any(const CommandRow *container, uint32_t index)
{
    Slice name = slice_of(container->name);
    const CommandRow *row = search(COMMAND_COUNT, ROW_COUNT, name, '|') + index;
    return is_sub_of(row, name) ? row : NULL;
}

const CommandRow *command_sub(const CommandRow *container, uint32_t index)
{
    const CommandRow *row;
    for (uint32_t i = 0; (row = command_sub_any(container, i)) != NULL; i++)
        if (!(row->flags & CF_NEWER) && index-- == 0) return row;
    return NULL;
}

const CommandRow *command_resolve(const Slice *argv, uint32_t argc)
{
    const CommandRow *row = find_row(argv[0]), *sub;
    if (!row || argc == 1 || row->first > 0) return row; /* a container has no keys itself */
    sub = command_sub_any(row, 0);
    if (!sub) return row;
    Slice name = slice_of(row->name);
    for (; is_sub_of(sub, name); sub++) {
        if (slice_is(argv[1], sub->name + name.size + 1)) return sub;
    }
    return NULL;
}

bool command_arity_ok(const CommandRow *row, uint32_t argc)
{
    return row->arity >= 0 ? argc == (uint32_t)row->arity : argc >= (uint32_t)-row->arity;
}

/* --- keys --- */

/* The arguments `first`.. of which there are as many as argument `at` says (numkeys). */
static bool add_counted(const Slice *argv, uint32_t argc, uint32_t at, KeyPositions *out, Mem *mem)
{
    int64_t count;
    if (at >= argc || !slice_integer(argv[at], &count)) return false;
    if (count < 1 || count > (int64_t)argc - at - 1) return false;
    for (uint32_t i = 0; i < (uint32_t)count; i++) array_push(mem, out, at + 1 + i);
    return true;
}

/* MSETEX numkeys key value ... */
static bool add_pairs(const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    int64_t count;
    if (argc < 2 || !slice_integer(argv[1], &count)) return false;
    if (count < 1 || count > (argc - 1) / 2) return false;
    for (uint32_t i = 0; i < (uint32_t)count; i++) array_push(mem, out, 2 + 2 * i);
    return true;
}

/* SORT key ... [STORE key]: the last STORE counts; words of options that take some are no options
 * (sortGetKeys). */
static void add_sort(const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    uint32_t store = 0;
    array_push(mem, out, 1u);
    for (uint32_t i = 2; i < argc; i++) {
        if (slice_is(argv[i], "limit")) i += 2;
        else if (slice_is(argv[i], "get") || slice_is(argv[i], "by")) i++;
        else if (slice_is(argv[i], "store") && i + 1 < argc) store = i + 1;
    }
    if (store) array_push(mem, out, store);
}

/* The third argument, or those after KEYS when it is empty (migrateGetKeys). */
static void add_migrate(const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    uint32_t first = 3, end = 4;
    for (uint32_t i = 6; i < argc; i++) {
        if (slice_is(argv[i], "auth")) i++;
        else if (slice_is(argv[i], "auth2")) i += 2;
        else if (slice_is(argv[i], "keys")) {
            first = i + 1;
            end = argv[3].size > 0 ? first : argc; /* both: the command refuses them */
            break;
        }
    }
    for (uint32_t i = first; i < end; i++) array_push(mem, out, i);
}

/* GEORADIUS: the source, and what follows STORE or STOREDIST (georadiusGetKeys: the last counts).
 */
static void add_stored(const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    uint32_t stored = 0;
    array_push(mem, out, 1u);
    for (uint32_t i = 5; i + 1 < argc; i++) {
        if (slice_is(argv[i], "store") || slice_is(argv[i], "storedist")) stored = ++i;
    }
    if (stored > 0) array_push(mem, out, stored);
}

/* XREAD: the first half of what follows STREAMS. There are no keys behind a word that is no option, and none when a
 * word is left over (xreadGetKeys). */
static bool add_streams(const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    uint32_t at = 1;
    for (; at < argc && !slice_is(argv[at], "streams"); at++) {
        if (slice_is(argv[at], "group")) at += 2;
        else if (slice_is(argv[at], "block") || slice_is(argv[at], "count")) at++;
        else if (!slice_is(argv[at], "noack")) return false;
    }
    if (at + 1 >= argc || (argc - at - 1) % 2 == 1) return false;
    for (uint32_t i = 0; i < (argc - at - 1) / 2; i++) array_push(mem, out, at + 1 + i);
    return true;
}

static bool add_movable(CommandId id, const Slice *argv, uint32_t argc, KeyPositions *out, Mem *mem)
{
    switch ((int)id) {
    case COMMAND_BLMPOP:
    case COMMAND_BZMPOP:
    case COMMAND_EVAL:
    case COMMAND_EVALSHA:
    case COMMAND_EVALSHA_RO:
    case COMMAND_EVAL_RO:
    case COMMAND_FCALL:
    case COMMAND_FCALL_RO: return add_counted(argv, argc, 2, out, mem);
    case COMMAND_LMPOP:
    case COMMAND_ZMPOP:
    case COMMAND_SDIFFCARD:
    case COMMAND_SINTERCARD:
    case COMMAND_SUNIONCARD:
    case COMMAND_ZINTERCARD:
    case COMMAND_ZDIFF:
    case COMMAND_ZINTER:
    case COMMAND_ZUNION: return add_counted(argv, argc, 1, out, mem);
    case COMMAND_ZDIFFSTORE:
    case COMMAND_ZINTERSTORE:
    case COMMAND_ZUNIONSTORE:
        if (!add_counted(argv, argc, 2, out, mem)) return false;
        array_push(mem, out, 1u); /* last: the sources' slots are looked at first */
        return true;
    case COMMAND_MIGRATE: add_migrate(argv, argc, out, mem); return true;
    case COMMAND_MSETEX: return add_pairs(argv, argc, out, mem);
    case COMMAND_SORT: add_sort(argv, argc, out, mem); return true;
    case COMMAND_SORT_RO: array_push(mem, out, 1u); return true;
    case COMMAND_GEORADIUS:
    case COMMAND_GEORADIUSBYMEMBER: add_stored(argv, argc, out, mem); return true;
    case COMMAND_XREAD:
    case COMMAND_XREADGROUP: return add_streams(argv, argc, out, mem);
    default: break;
    }
    SIM_ASSERT(id == COMMAND_COUNT); /* a movable row without a case */
    return false;
}

bool command_keys(const CommandRow *row, const Slice *argv, uint32_t argc, KeyPositions *out,
                  Mem *mem)
{
    array_clear(out);
    if (row->flags & CF_MOVABLE)
        return add_movable((CommandId)(row - command_rows), argv, argc, out, mem);
    if (row->first == 0) return true;
    int last = row->last >= 0 ? row->last : (int)argc + row->last;
    for (int i = row->first; i <= last && i < (int)argc; i += row->step) {
        array_push(mem, out, (uint32_t)i);
    }
    return true;
}

uint32_t command_key_count(const CommandRow *row, const Slice *argv, uint32_t argc, Mem *mem)
{
    if (!(row->flags & CF_MOVABLE) && row->first == row->last)
        return row->first > 0 && (uint32_t)row->first < argc;
    KeyPositions keys = {0};
    command_keys(row, argv, argc, &keys, mem);
    uint32_t count = keys.count;
    array_deinit(mem, &keys);
    return count;
}

bool command_has_keys(const CommandRow *row)
{
    if (row->flags & CF_SHARDED) return false;              /* channels are no keys */
    if (command_is(row, COMMAND_CLUSTERSCAN)) return false; /* its cursor is only routed like one */
    return row->first > 0 || (row->flags & CF_MOVABLE);
}
