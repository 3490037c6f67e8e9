/* new_scenario.c -- copies a template or a scenario to a new file, and sets up the editor; see new_scenario.h. */
#include "viz/os/new_scenario.h"

#include "viz/os/files.h"
#include "viz/os/scenarios.h"
#include "viz/os/wrong_file.h"

#include <string.h>
#include <sys/stat.h>

/* The declarations are in a hidden folder, so that *.lua matches only scenarios. */
#define LIBRARY_FOLDER ".slotscope"

static const char editor_settings[] = "{\n"
                                      "  \"runtime.version\": \"Lua 5.4\",\n"
                                      "  \"workspace.library\": [\"" LIBRARY_FOLDER "\"],\n"
                                      "  \"type.weakNilCheck\": true,\n"
                                      "  \"diagnostics.disable\": [\"need-check-nil\"]\n"
                                      "}\n";

static const uint8_t declarations[] = {
#embed "lua/api/slotscope.d.lua" suffix(, 0)
};
static const uint8_t crash[] = {
#embed "lua/templates/crash.lua" suffix(, 0)
};
static const uint8_t partition[] = {
#embed "lua/templates/partition.lua" suffix(, 0)
};
static const uint8_t reshard[] = {
#embed "lua/templates/reshard.lua" suffix(, 0)
};
static const uint8_t lesson[] = {
#embed "lua/templates/lesson.lua" suffix(, 0)
};

static const ScenarioTemplate templates[] = {
    {"crash", "a primary crashes, and its replica takes over", (const char *)crash},
    {"partition", "a partition cuts off a primary and its client", (const char *)partition},
    {"reshard", "a fourth shard joins while a client writes", (const char *)reshard},
    {"lesson", "a lesson with a figure and a question", (const char *)lesson},
};

const ScenarioTemplate *scenario_template(uint32_t index)
{
    return index < ARRAY_LENGTH(templates) ? &templates[index] : NULL;
}

static const ScenarioTemplate *find_template(const char *name, size_t size)
{
    for (size_t i = 0; i < ARRAY_LENGTH(templates); i++) {
        if (strlen(templates[i].name) == size && strncmp(templates[i].name, name, size) == 0)
            return &templates[i];
    }
    return NULL;
}

/* Also true for a link that leads nowhere. */
static bool is_taken(const char *path)
{
    struct stat about;
    return lstat(path, &about) == 0;
}

/* --- the editor --- */

/* Sets `path` to the name of a file in the scenario's folder, and returns it. */
static const char *beside(const char *scenario, const char *name, Text *path)
{
    text_clear(path);
    text_append(path, "%.*s%s", (int)(text_file_name(scenario) - scenario), scenario, name);
    return text_chars(path);
}

static bool write_declarations(const char *scenario, Error *err)
{
    Text path = {0}, old = {0};
    bool ok = output_make_folder(beside(scenario, LIBRARY_FOLDER, &path), err);
    const char *file = beside(scenario, LIBRARY_FOLDER "/slotscope.d.lua", &path);
    if (ok && !is_taken(file)) ok = file_write(file, declarations, sizeof(declarations) - 1, err);
    else if (ok)
        ok = (file_read_head(file, sizeof(declarations), &old) &&
              strcmp(text_chars(&old), (const char *)declarations) == 0) ||
             error_set(err, "%s is from another version; delete it before the next `slotscope new`",
                       file);
    text_deinit(&path);
    text_deinit(&old);
    return ok;
}

static bool write_settings(const char *scenario, Error *err)
{
    Text path = {0}, old = {0};
    if (!is_taken(beside(scenario, ".luarc.jsonc", &path))) beside(scenario, ".luarc.json", &path);
    const char *file = text_chars(&path);
    bool ok;
    if (!is_taken(file)) ok = file_write(file, editor_settings, strlen(editor_settings), err);
    else
        ok =
            (file_read_head(file, OUTPUT_HEAD_SIZE, &old) &&
             strstr(text_chars(&old), "slotscope")) ||
            error_set(err, "%s exists already; add \"" LIBRARY_FOLDER "\" to its workspace.library",
                      file);
    text_deinit(&path);
    text_deinit(&old);
    return ok;
}

/* --- the scenario --- */

static bool choose_path(const char *file, Text *path, Error *err)
{
    const char *name = text_file_name(file);
    if (strspn(name, ".") == strlen(name) || strcmp(file, "-") == 0)
        return error_set(err, "\"%s\" is not the name of a file; write one such as my.lua", file);
    text_append(path, "%s%s", file, file_is_named_lua(file) ? "" : ".lua");
    return !is_taken(text_chars(path)) ||
           error_set(err, "%s exists already; choose another name", text_chars(path));
}

static bool copy_scenario(NewScenario *created, const char *from, Error *err)
{
    Text path = {0};
    ByteWriter source = {0};
    bool ok = scenario_find(from, &path, NULL) && is_taken(text_chars(&path));
    if (!ok)
        error_set(err,
                  "there is no template or scenario \"%s\"; choose crash, partition, reshard, "
                  "lesson, or a name from `slotscope list`",
                  from);
    ok = ok && wrong_file_check(text_chars(&path), err) &&
         file_read_scenario(text_chars(&path), &source, err) &&
         file_write(text_chars(&created->path), source.bytes, source.size, err);
    text_append(&created->origin, "%s", text_file_name(text_chars(&path)));
    bytes_deinit(&source);
    text_deinit(&path);
    return ok;
}

static bool write_scenario(NewScenario *created, const char *from, Error *err)
{
    const char *path = text_chars(&created->path), *name = text_file_name(path);
    const ScenarioTemplate *chosen = from ? find_template(from, strlen(from))
                                          : find_template(name, strlen(name) - strlen(".lua"));
    if (!chosen && from) return copy_scenario(created, from, err);
    if (!chosen) chosen = &templates[0];
    text_append(&created->origin, "the template %s", chosen->name);
    return file_write(path, chosen->source, strlen(chosen->source), err);
}

bool new_scenario_create(NewScenario *created, const char *file, const char *from, Error *err)
{
    *created = (NewScenario){.path = {0}};
    if (!choose_path(file, &created->path, err) || !write_scenario(created, from, err))
        return false;
    const char *path = text_chars(&created->path);
    if (write_declarations(path, &created->editor_error))
        write_settings(path, &created->editor_error);
    return true;
}

void new_scenario_deinit(NewScenario *created)
{
    text_deinit(&created->path);
    text_deinit(&created->origin);
}
