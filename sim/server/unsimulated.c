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
    Family version;
    uint32_t first; /* the index in argv of the first argument that can be an option */
    const char *words[OPTIONS_MAX];
} options[] = {
    {COMMAND_BGSAVE, FAMILY_VALKEY, 1, {"cancel"}},
    {COMMAND_BITOP, FAMILY_REDIS_8, 1, {"andor", "diff", "diff1", "one"}},
    {COMMAND_GEOSEARCH, FAMILY_VALKEY, 2, {"bypolygon"}},
    {COMMAND_GEOSEARCHSTORE, FAMILY_VALKEY, 3, {"bypolygon"}},
    {COMMAND_XADD, FAMILY_REDIS_8, 2, {"acked", "delref", "idmp", "idmpauto", "keepref"}},
    {COMMAND_XREADGROUP, FAMILY_REDIS_8, 4, {"claim"}},
    {COMMAND_XTRIM, FAMILY_REDIS_8, 2, {"acked", "delref", "keepref"}},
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
    if (command_is(request->row, COMMAND_XREADGROUP)) return slice_is(word, "streams");
    if (!command_is(request->row, COMMAND_XADD) || word.size == 0) return false;
    return word.chars[0] == '*' || (word.chars[0] >= '0' && word.chars[0] <= '9');
}

static const char *find_option(const Request *request, uint32_t first, const char *const *words)
{
    for (uint32_t at = first; at < request->argc; at++) {
        if (at > first && takes_value(request->argv[at - 1])) continue;
        if (ends_options(request, at)) break;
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
        if (options[i].version != rules_family(request->env->rules)) continue;
        const char *word = find_option(request, options[i].first, options[i].words);
        if (!word) continue;
        reply_error(&request->client->reply,
                    "ERR Slotscope does not simulate the option '%s' of '%s'", word,
                    request->row->name);
        return true;
    }
    return false;
}
