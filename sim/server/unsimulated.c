/* unsimulated.c -- the error replies for commands and options that real servers have but the simulator lacks. */
#include "sim/server/unsimulated.h"

#include "sim/base/text/scan.h"
#include "sim/server/server_internal.h"

void unsimulated_command(Request *request)
{
    reply_error(&request->client->reply, "ERR Slotscope does not simulate '%s'",
                request->row->name);
}

/* These commands are later than the releases on which the command tables were measured, so they have no rows there. */
static const struct {
    const char *redis, *valkey, *names;
} later[] = {
    {"8.8", NULL,
     "arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget "
     "armset arnext arop arring arscan arseek arset xnack"},
    {"8.8", "9.2", "increx"},
    {"8.10", NULL, "backup blmovem himport lmovem sdiffcard sunioncard"},
    {"8.12", NULL,
     "bitconvert bitrangeintarray bitroarop bless bzmove saddex sexpire sexpireat sexpiretime "
     "spersist spexpire spexpireat spexpiretime spttl sttl zmove zmovemember"},
    {NULL, "9.2",
     "phdel phget phgetall phmget phmset phpathcount phpathdel phpathexists phpathscan phprefixes "
     "phscan phset"},
};

bool unsimulated_name(Request *request)
{
    Slice name = request->argv[0];
    for (size_t i = 0; i < ARRAY_LENGTH(later); i++) {
        if (!scan_is_one_of(name, later[i].names) ||
            !rules_have_option(request->env->rules, later[i].redis, later[i].valkey))
            continue;
        reply_error(&request->client->reply, "ERR Slotscope does not simulate '%.*s'",
                    (int)name.size, name.chars);
        return true;
    }
    return false;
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
    {COMMAND_GEOSEARCH, 2, NULL, "9.0", {"bypolygon"}},
    {COMMAND_GEOSEARCHSTORE, 3, NULL, "9.0", {"bypolygon"}},
    {COMMAND_XADD, 2, "8.2", NULL, {"acked", "delref", "keepref"}},
    {COMMAND_XADD, 2, "8.6", NULL, {"idmp", "idmpauto"}},
    {COMMAND_XREADGROUP, 4, "8.4", NULL, {"claim"}},
    {COMMAND_XTRIM, 2, "8.2", NULL, {"acked", "delref", "keepref"}},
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
        if (!rules_have_option(request->env->rules, options[i].redis, options[i].valkey)) continue;
        const char *word = find_option(request, options[i].first, options[i].words);
        if (!word) continue;
        reply_error(&request->client->reply,
                    "ERR Slotscope does not simulate the option '%s' of '%s'", word,
                    request->row->name);
        return true;
    }
    return false;
}
