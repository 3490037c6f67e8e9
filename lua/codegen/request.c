/* request.c -- see request.h. */
#include "lua/codegen/request.h"

#include "sim/base/text/scan.h"

#include <string.h>

/* Commands without keys that leave everything as it is. */
static const char *const quiet[] = {
    "ping",
    "echo",
    "info",
    "command",
    "dbsize",
    "time",
    "lastsave",
    "role",
    "lolwut",
    "hello",
    "quit",
    "readonly",
    "readwrite",
    "select",
    "reset",
    "monitor",
    "wait",
    "subscribe",
    "psubscribe",
    "ssubscribe",
    "unsubscribe",
    "punsubscribe",
    "sunsubscribe",
    "keys",
    "scan",
    "randomkey",
    "cluster|nodes",
    "cluster|slots",
    "cluster|shards",
    "cluster|info",
    "cluster|myid",
    "cluster|links",
    "cluster|keyslot",
    "cluster|countkeysinslot",
    "cluster|getkeysinslot",
    "cluster|replicas",
    "cluster|slaves",
    "cluster|help",
    "cluster|count-failure-reports",
    "config|get",
    "config|help",
    "script|exists",
    "script|help",
    "function|list",
    "function|dump",
    "function|stats",
    "function|help",
    "acl|whoami",
    "acl|list",
    "acl|users",
    "acl|getuser",
    "acl|cat",
    "acl|genpass",
    "acl|dryrun",
    "acl|log",
    "acl|help",
};

/* What counts on its own connection only. */
static const char *const own[] = {"multi", "exec", "discard", "watch", "unwatch", "asking", "auth"};

/* Whole containers of questions: "client|setname", "latency|doctor". */
static const char *const quiet_containers[] = {"client|", "latency|", "slowlog|", "memory|",
                                               "pubsub|", "command|", "module|"};

static bool is_among(const char *name, const char *const *names, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strcmp(name, names[i]) == 0) return true;
    return false;
}

static bool is_quiet(const char *name)
{
    if (strcmp(name, "client|pause") == 0 || strcmp(name, "client|unpause") == 0) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(quiet_containers); i++)
        if (strncmp(name, quiet_containers[i], strlen(quiet_containers[i])) == 0) return true;
    return is_among(name, quiet, ARRAY_LENGTH(quiet));
}

/* EVAL and PUBLISH are what applications do, with keys and without. */
static bool is_of_applications(const CommandRow *row)
{
    return command_has_keys(row) || (row->flags & (CF_MOVABLE | CF_MAY_REPLICATE));
}

#define EMPTY_DUMP 10u /* bytes of a payload without a library */

static Matter matter_of(const CommandRow *row, const Slice *argv, uint32_t argc)
{
    if (!row || !command_arity_ok(row, argc)) return MATTER_NOTHING;
    if (is_among(row->name, own, ARRAY_LENGTH(own))) return MATTER_STATE;
    if (strcmp(row->name, "hello") == 0 && argc > 2 && slice_is(argv[2], "auth"))
        return MATTER_STATE;
    if (is_quiet(row->name)) return MATTER_NOTHING;
    /* redis-cli --cluster add-node sends the functions of the cluster, and mostly there are none. */
    if (strcmp(row->name, "function|restore") == 0 && argv[2].size <= EMPTY_DUMP)
        return MATTER_NOTHING;
    bool is_server = strcmp(row->group, "server") == 0 || strcmp(row->name, "migrate") == 0;
    if (!is_server && is_of_applications(row)) return MATTER_DATA;
    return MATTER_SERVERS;
}

#define LONGEST 2000u /* bytes of a word that are kept */

static void keep_words(const Slice *argv, uint32_t argc, Text *words)
{
    for (uint32_t i = 0; i < argc; i++) {
        uint32_t size = argv[i].size < LONGEST ? argv[i].size : LONGEST;
        text_append(words, "%u %u ", argv[i].size, size);
        text_append_bytes(words, argv[i].chars, size);
    }
}

Slice request_take_word(const Text *words, uint32_t *at, uint32_t *whole)
{
    uint32_t sizes[2];
    for (int i = 0; i < 2; i++) {
        uint64_t size;
        scan_number((Slice){words->chars, words->size}, at, UINT32_MAX, &size);
        sizes[i] = (uint32_t)size;
        ++*at;
    }
    Slice word = {words->chars + *at, sizes[1]};
    *whole = sizes[0];
    *at += sizes[1];
    return word;
}

static void find_key(const Slice *argv, uint32_t argc, Text *words, Request *request)
{
    KeyPositions keys = {0};
    if (command_keys(request->row, argv, argc, &keys, NULL) && keys.count > 0) {
        Slice key = argv[keys.items[0]];
        request->key = words->size;
        request->key_size = key.size < LONGEST ? key.size : LONGEST;
        text_append_bytes(words, key.chars, request->key_size);
    }
    array_deinit(NULL, &keys);
}

void request_read(const Slice *argv, uint32_t argc, Text *words, Request *request)
{
    *request = (Request){.row = command_resolve(argv, argc)};
    request->matter = matter_of(request->row, argv, argc);
    if (request->matter == MATTER_DATA) find_key(argv, argc, words, request);
    if (request->row && strcmp(request->row->name, "set") == 0 && argc > 2)
        request->value_size = argv[2].size;
    request->words = words->size;
    if (request->matter != MATTER_NOTHING) keep_words(argv, argc, words);
    request->size = words->size - request->words;
}
