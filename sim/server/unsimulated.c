/* unsimulated.c -- the error replies for commands and options that real servers have but the simulator lacks. */
#include "sim/server/unsimulated.h"

#include "sim/server/server_internal.h"

void unsimulated_command(Request *request)
{
    reply_error(&request->client->reply, "ERR Slotscope does not simulate '%s'",
                request->row->name);
}

#define OPTIONS_MAX 5

static const struct {
    CommandId command;
    uint32_t first;             /* the index in argv of the first argument that can be an option */
    const char *redis, *valkey; /* the first releases with these options */
    const char *words[OPTIONS_MAX];
} options[] = {
    {COMMAND_BGSAVE, 1, NULL, "8.1", {"cancel"}},
    {COMMAND_BITOP, 1, "8.2", NULL, {"andor", "diff", "diff1", "one"}},
    {COMMAND_EXEC, 1, NULL, "9.2", {"ifeq", "ifne", "nx", "xx"}},
    {COMMAND_GEOSEARCH, 2, NULL, "9.0", {"bypolygon"}},
    {COMMAND_GEOSEARCHSTORE, 3, NULL, "9.0", {"bypolygon"}},
    {COMMAND_MOVE, 3, NULL, "9.2", {"replace"}},
    {COMMAND_XADD, 2, "8.2", NULL, {"acked", "delref", "keepref"}},
    {COMMAND_XADD, 2, "8.6", NULL, {"idmp", "idmpauto"}},
    {COMMAND_XREAD, 1, "8.10", NULL, {"maxcount", "maxsize"}},
    {COMMAND_XREADGROUP, 4, "8.4", NULL, {"claim"}},
    {COMMAND_XREADGROUP, 4, "8.10", NULL, {"maxcount", "maxsize"}},
    {COMMAND_XTRIM, 2, "8.2", NULL, {"acked", "delref", "keepref"}},
    {COMMAND_ZINTER, 3, "8.8", NULL, {"count"}},
    {COMMAND_ZINTERSTORE, 4, "8.8", NULL, {"count"}},
    {COMMAND_ZRANGE, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZRANGEBYLEX, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZRANGEBYSCORE, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZREVRANGE, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZREVRANGEBYLEX, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZREVRANGEBYSCORE, 4, NULL, "9.2", {"xx"}},
    {COMMAND_ZUNION, 3, "8.8", NULL, {"count"}},
    {COMMAND_ZUNIONSTORE, 4, "8.8", NULL, {"count"}},
};

/* Is `word` an option followed by a value? The value is skipped, as it may look like an option or an entry ID. */
static bool takes_value(Slice word)
{
    return slice_is(word, "maxlen") || slice_is(word, "minid") || slice_is(word, "limit") ||
           slice_is(word, "~") || slice_is(word, "=") || slice_is(word, "frommember");
}

/* Do the command's options end before argv[at]? The remaining arguments are keys, fields and values. */
static bool ends_options(const Request *request, uint32_t at)
{
    Slice word = request->argv[at];
    if (command_is(request->row, COMMAND_BITOP)) return at > 1;
    if (command_is(request->row, COMMAND_EXEC)) return at > 1;
    if (command_is(request->row, COMMAND_XREAD) || command_is(request->row, COMMAND_XREADGROUP))
        return slice_is(word, "streams");
    if (!command_is(request->row, COMMAND_XADD) || word.size == 0) return false;
    return word.chars[0] == '*' || (word.chars[0] >= '0' && word.chars[0] <= '9');
}

static const char *find_option(const Request *request, uint32_t first, const char *const *words)
{
    for (uint32_t at = first; at < request->argc; at++) {
        if (at > first && takes_value(request->argv[at - 1])) continue;
        if (ends_options(request, at)) break;
        /* COUNT is a value of AGGREGATE. Elsewhere it may be a key. */
        if (slice_is(request->argv[at], "count") && !slice_is(request->argv[at - 1], "aggregate"))
            continue;
        for (uint32_t i = 0; i < OPTIONS_MAX && words[i]; i++) {
            if (slice_is(request->argv[at], words[i])) return words[i];
        }
    }
    return NULL;
}

bool unsimulated_option(Request *request)
{
    CommandId command = (CommandId)(request->row - command_rows);
    for (uint32_t i = 0; i < ARRAY_LENGTH(options); i++) {
        if (options[i].command != command) continue;
        if (!rules_have_option(request->env->rules, options[i].redis, options[i].valkey)) continue;
        const char *word = find_option(request, options[i].first, options[i].words);
        if (!word) continue;
        reply_error(&request->client->reply,
                    "ERR Slotscope does not simulate the option '%s' of '%s'", word,
                    request->row->name);
        if (command == COMMAND_EXEC && request->client->in_multi)
            client_discard(request->client, request->server->mem);
        return true;
    }
    return false;
}
