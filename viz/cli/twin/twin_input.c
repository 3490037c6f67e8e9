/* twin_input.c -- see twin_input.h. */
#include "viz/cli/twin/twin_input.h"

#include "lua/syntax/compiles.h"
#include "lua/syntax/source_text.h"
#include "sim/twin/read/lua_text.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"
#include "viz/os/progress.h"
#include "viz/os/wrong_file.h"

#include <string.h>

bool twin_input_recognise(const char *const *paths, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (file_describes_cluster(paths[i])) return true;
    }
    return false;
}

bool twin_input_is_pasted(const char *path, const TwinInput *input)
{
    if (file_is_named_lua(path)) return false;
    if (twin_text_describes_cluster(input->text)) return true;
    bool resembles_scenario = lua_text_resembles_scenario(input->text);
    if (input->text.size > SCRIPT_SIZE_MAX) return !resembles_scenario;
    if (scenario_compiles(input->text)) return false;
    if (resembles_scenario)
        report_print(stderr,
                     "slotscope: %s does not compile, so it is read as pasted text; if it is a "
                     "scenario, `slotscope run` shows its error\n",
                     input->name);
    return true;
}

static bool read_bytes(Twin *twin, const char *name, Slice bytes, Error *err)
{
    Text text = {0};
    SourceProblem problem = {0};
    bool ok = source_text_read_pasted(bytes, &text, &problem) ||
              error_set(err, "%s: %s", name, problem.what.text);
    ok = ok && twin_read(twin, name, (Slice){text_chars(&text), text.size}, err);
    text_deinit(&text);
    return ok;
}

static bool read_file(Twin *twin, const char *path, Error *err)
{
    ByteWriter bytes = {0};
    const char *name = strcmp(path, "-") == 0 ? "standard input" : path;
    bool ok = file_read(path, TWIN_INPUT_SIZE_MAX, &bytes, err) &&
              read_bytes(twin, name, (Slice){(const char *)bytes.bytes, (uint32_t)bytes.size}, err);
    bytes_deinit(&bytes);
    return ok;
}

typedef struct Files {
    Progress progress;
    uint32_t done, count;
} Files;

static void show_progress(void *state, uint32_t done, uint32_t total)
{
    Files *files = state;
    if (files->count > 1) progress_count(&files->progress, files->done, files->count, "files", "");
    else progress_count(&files->progress, done, total, "lines", "");
}

Twin *twin_input_read_texts(const TwinInput *input, Error *err)
{
    Twin *twin = twin_create();
    twin->is_collected = input->is_collected;
    twin->is_live = input->name != NULL;
    Files files = {progress_begin(), .count = input->path_count};
    twin->observe = show_progress;
    twin->observer = &files;
    bool ok = !input->name || read_bytes(twin, input->name, input->text, err);
    for (; ok && files.done < files.count; files.done++)
        ok = read_file(twin, input->paths[files.done], err);
    progress_clear(&files.progress);
    twin->observe = NULL;
    twin->observer = NULL;
    if (ok) return twin;
    twin_destroy(twin);
    return NULL;
}

Twin *twin_input_read(const TwinInput *input, Error *err)
{
    Twin *twin = twin_input_read_texts(input, err);
    if (!twin || !twin_finish(twin, err)) {
        twin_destroy(twin);
        return NULL;
    }
    return twin;
}
