/* layer.c -- see layer.h. */
#include "sim/twin/layer.h"

#include "sim/base/text/scan.h"
#include "sim/config/conffile.h"
#include "sim/twin/zones.h"

#define INCLUDES_MAX 64 /* included files per configuration; the limit stops a cycle of includes */

/* These directives are not copied to the twin: they would hide nodes from a scenario's clients, or disclose names. */
static const char client_names[] =
    "cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port "
    "cluster-announce-client-tls-port cluster-announce-human-nodename "
    "replica-announce-ip replica-announce-port";

typedef struct Parse {
    Twin *twin;
    ValuePool *pool;
    Layer *layer;
    Text accepted; /* the valid directives so far, as the text of one redis.conf */
    uint32_t includes;
} Parse;

/* --- values --- */

uint32_t layer_value_add(ValuePool *pool, const char *text)
{
    for (uint32_t i = 0; i < pool->count; i++) {
        if (strcmp(text_chars(&pool->items[i]), text) == 0) return i + 1;
    }
    Text copy = {0};
    text_append(&copy, "%s", text);
    array_push(NULL, pool, copy);
    return pool->count;
}

const char *layer_value_text(const ValuePool *pool, uint32_t value)
{
    return text_chars(&pool->items[value - 1]);
}

uint32_t layer_value_default(ValuePool *pool, uint32_t setting, Release release)
{
    return layer_value_add(pool, setting_nearest(setting, release)->value);
}

/* Appends the value of a redis.conf line as CONFIG GET reports it: sizes in bytes, and keywords in lower case. */
static void append_value(const Setting *setting, const char *line, Text *out)
{
    ConfLine parsed;
    Slice text = slice_of(line);
    uint64_t size;
    if (!conf_next(&text, &parsed)) return;
    if (setting->kind == SETTING_MEMORY && config_read_size(parsed.value, &size)) {
        text_append(out, "%llu", (unsigned long long)size);
        return;
    }
    for (const char *at = parsed.value; *at != '\0'; at++) {
        bool is_upper = setting->kind != SETTING_TEXT && scan_is_in(*at, SCAN_UPPER);
        text_append(out, "%c", *at + (is_upper ? 'a' - 'A' : 0));
    }
}

/* --- lines --- */

static bool is_accepted(const char *line, Release release, ConfProblem *problem)
{
    NodeConfig config = config_default_of(release);
    return conf_read(&config, slice_of(line), problem);
}

static void cite_refused(Parse *parse, const TwinDirective *directive, const char *line,
                         const ConfProblem *problem)
{
    Text topic = {0};
    ConfProblem ignored;
    const char *name = setting_at(directive->setting)->name;
    bool is_valid = false;
    for (Family other = 0; other < FAMILY_COUNT; other++)
        is_valid =
            is_valid || is_accepted(line, profile_row(profile_of_family(other))->release, &ignored);
    /* The parser's error message repeats the directive's value, so it is shown only if the value is a single word. */
    bool is_short = strchr(line, ' ') == strrchr(line, ' ');
    /* If the real server is newer than the simulated one, a keyword that the parser refuses can be valid. */
    SettingKind kind = setting_at(directive->setting)->kind;
    bool is_newer = parse->twin->has_newer_server && (kind == SETTING_BOOL || kind == SETTING_ENUM);
    if (is_valid)
        text_append(&topic, "directives or values that the profile %s does not have",
                    release_label(parse->layer->release).chars);
    else if (is_newer) text_append(&topic, NEWER_TOPIC);
    else if (is_short)
        text_append(&topic, "an invalid line: " TWIN_PRIVATE("%s"), problem->advice.text);
    else text_append(&topic, "invalid lines, with which a server would not start");
    account_cite(parse->twin, TWIN_UNUSED, directive->place, text_chars(&topic),
                 is_valid || is_newer || !is_short ? name : NULL);
    text_deinit(&topic);
}

/* Returns whether repeated lines of this directive add to its value instead of replacing it. */
static bool accumulates(const char *name)
{
    return scan_is_one_of(slice_of(name), "save client-output-buffer-limit");
}

static void accept(Parse *parse, uint32_t index, const char *line, const char *value)
{
    Layer *layer = parse->layer;
    const TwinDirective *directives = parse->twin->directives.items;
    uint32_t setting = directives[index].setting;
    bool overrides =
        layer->values[setting] != VALUE_NONE && !accumulates(setting_at(setting)->name);
    uint32_t added = layer_value_add(parse->pool, value);
    for (uint32_t i = 0; overrides && added != layer->values[setting] && i < layer->lines.count;
         i++) {
        LayerLine *old = &layer->lines.items[i];
        if (directives[old->directive].setting == setting) old->is_overridden = true;
    }
    layer->values[setting] = added;
    array_push(NULL, &layer->lines, (LayerLine){.directive = index});
    if (layer->source != SOURCE_FILE && strcmp(setting_at(setting)->name, "save") == 0)
        /* CONFIG GET lists all save points, so clear the earlier ones */
        text_append(&parse->accepted, "save \"\"\n");
    text_append(&parse->accepted, "%s\n", line);
}

/* Returns the reason why a directive with this value is not copied to the twin, or NULL if it is copied. */
static const char *find_obstacle(const Setting *setting, const char *value, bool is_default)
{
    Slice name = slice_of(setting->name);
    if (slice_is(name, "cluster-enabled") && strcmp(value, "no") == 0)
        return "directives of a server without cluster mode";
    if (scan_is_one_of(name, client_names) && !is_default)
        return "directives that announce further names and addresses";
    if (setting->status != SETTING_SIMULATED && !is_default)
        return "directives that are not simulated";
    return NULL;
}

static void read_directive(Parse *parse, uint32_t index)
{
    Twin *twin = parse->twin;
    const TwinDirective *directive = &twin->directives.items[index];
    const char *line = text_chars(&twin->directive_lines) + directive->line;
    const Setting *setting = setting_nearest(directive->setting, parse->layer->release);
    const Setting *row = setting_at(directive->setting);
    Text value = {0};
    ConfProblem problem;
    append_value(setting, line, &value);
    bool is_default = strcmp(text_chars(&value), setting->value) == 0;
    const char *obstacle = find_obstacle(row, text_chars(&value), is_default);
    bool is_foreign = !setting_in(directive->setting, parse->layer->release);
    if (row->status == SETTING_HARMLESS)
        account_ignore(twin, directive->place,
                       "directives that cannot change a run, such as file names");
    else if (obstacle) account_cite(twin, TWIN_UNUSED, directive->place, obstacle, row->name);
    else if (row->status != SETTING_SIMULATED || (is_foreign && is_default) ||
             (strcmp(row->name, "cluster-enabled") == 0 && strcmp(text_chars(&value), "yes") == 0))
        account_routine(twin, "directives with their default value");
    else if (!is_accepted(line, parse->layer->release, &problem))
        cite_refused(parse, directive, line, &problem);
    else accept(parse, index, line, text_chars(&value));
    text_deinit(&value);
}

/* --- include --- */

static size_t folder_size(const char *path)
{
    return (size_t)(text_file_name(path) - path);
}

static bool is_beside(const char *a, const char *b)
{
    return folder_size(a) == folder_size(b) && strncmp(a, b, folder_size(a)) == 0;
}

/* The path of an `include` is from another machine, so only its file name is compared with the input files. */
uint32_t layer_find_included(const Twin *twin, const TwinDirective *include, uint32_t from)
{
    const char *pattern = text_file_name(text_chars(&twin->directive_lines) + include->line);
    const char *own = text_chars(&twin->files.items[include->place.file]);
    uint32_t found[2] = {twin->files.count, twin->files.count};
    bool has_neighbour = false;
    for (uint32_t file = twin->files.count; file-- > 0;) {
        const char *path = text_chars(&twin->files.items[file]);
        if (file == include->place.file || !zones_match(pattern, text_file_name(path))) continue;
        has_neighbour = has_neighbour || is_beside(own, path);
        if (file >= from) found[is_beside(own, path)] = file;
    }
    return found[has_neighbour];
}

static void read_range(Parse *parse, uint32_t first, uint32_t end);

static void read_included(Parse *parse, const TwinDirective *include)
{
    Twin *twin = parse->twin;
    uint32_t file = layer_find_included(twin, include, 0);
    Text path = {0};
    text_append(&path, TWIN_PRIVATE("%s"), text_chars(&twin->directive_lines) + include->line);
    if (file == twin->files.count)
        account_cite(twin, TWIN_UNUSED, include->place,
                     "included files that are not among the inputs; add them", text_chars(&path));
    else if (parse->includes >= INCLUDES_MAX)
        account_cite(twin, TWIN_UNUSED, include->place, "files that include each other",
                     text_chars(&path));
    else account_cite(twin, TWIN_TAKEN, include->place, "included files", text_chars(&path));
    text_deinit(&path);
    for (; file < twin->files.count && parse->includes < INCLUDES_MAX;
         file = layer_find_included(twin, include, file + 1)) {
        uint32_t first, end;
        const TwinDirective *all = twin->directives.items;
        array_search(first, 0, twin->directives.count, all[first].place.file < file);
        array_search(end, first, twin->directives.count, all[end].place.file == file);
        parse->includes++;
        read_range(parse, first, end);
    }
}

static void read_range(Parse *parse, uint32_t first, uint32_t end)
{
    for (uint32_t i = first; i < end; i++) {
        const TwinDirective *directive = &parse->twin->directives.items[i];
        if (directive->source != parse->layer->source) continue;
        if (directive->setting == DIRECTIVE_INCLUDE) read_included(parse, directive);
        else read_directive(parse, i);
    }
}

void layer_read(Twin *twin, uint32_t first, uint32_t end, ValuePool *pool, Layer *layer)
{
    Parse parse = {.twin = twin, .pool = pool, .layer = layer};
    NodeConfig config = config_default_of(layer->release);
    ConfProblem problem;
    read_range(&parse, first, end);
    /* Each line was valid alone, so parsing them together can fail only because of too many save points. */
    bool is_read = conf_read(&config, slice_of(text_chars(&parse.accepted)), &problem);
    if (!is_read)
        twin_note(twin, TWIN_UNUSED, "all but the last line of save: %s", problem.advice.text);
    for (uint32_t i = 0; is_read && i < config_count(); i++) {
        char value[CONFIG_VALUE_SIZE];
        uint32_t setting = setting_index(config_name(i));
        if (layer->values[setting] == VALUE_NONE) continue;
        config_value_text(&config, i, value, sizeof(value));
        layer->values[setting] = layer_value_add(pool, value);
    }
    text_deinit(&parse.accepted);
}
