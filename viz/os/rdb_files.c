/* rdb_files.c -- see rdb_files.h. */
#include "viz/os/rdb_files.h"

#include "sim/base/keyslot.h"
#include "sim/rdb/rdb_file.h"
#include "sim/world/external/import.h"
#include "viz/os/files.h"
#include "viz/os/report.h"

#include <inttypes.h>

/* --- one file --- */

static HostId first_node(const Sim *sim)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (!sim_host_is_client(sim, (HostId)i) &&
            sim_host_status(sim, (HostId)i) == PROCESS_RUNNING)
            return (HostId)i;
    return HOST_NONE;
}

static void warn_of_losses(const ImportLosses *losses, const char *path, Text *warnings)
{
    uint64_t skipped = losses->skipped.count, hashes = losses->timeless_hashes;
    if (skipped > 0)
        text_append(warnings,
                    "warning: --rdb %s: skipped %" PRIu64 " %s whose type is not simulated%s %s\n",
                    path, skipped, skipped == 1 ? "key" : "keys",
                    skipped == 1 ? ":" : ", beginning with", losses->skipped.first);
    if (hashes > 0)
        text_append(warnings,
                    "warning: --rdb %s: the fields of %" PRIu64
                    " %s lost their expiry, which the nodes' release does not have: "
                    "use a profile such as redis-7.4 or valkey-9.0 to keep it\n",
                    path, hashes, hashes == 1 ? "hash" : "hashes");
}

static bool load_file(Sim *sim, const char *path, const ByteWriter *contents, Text *warnings,
                      Error *err)
{
    Error why = {};
    Command command = {.kind = CMD_IMPORT,
                       .host = first_node(sim),
                       .text = {(const char *)contents->bytes, (uint32_t)contents->size}};
    if (command.host == HOST_NONE)
        return error_set(err, "--rdb %s: no node is running at the start of the scenario", path);
    if (!sim_submit(sim, &command, nullptr, &why))
        return error_set(err, "--rdb %s: %s", path, why.text);
    warn_of_losses(import_losses(sim), path, warnings);
    return true;
}

static bool add_slot(void *slots, const RdbKey *key, Error *err)
{
    (void)err;
    bitset_add(slots, keyslot_of(key->name.chars, key->name.size));
    return true;
}

static bool skip_library(void *slots, Slice source, Error *err)
{
    (void)slots, (void)source, (void)err;
    return true;
}

static bool find_slots(const char *path, const ByteWriter *contents, uint64_t *slots, Error *err)
{
    Error why = {};
    RdbAbout about = {};
    RdbReader reader = {.take_key = add_slot, .take_library = skip_library, .state = slots};
    Mem *mem = mem_create();
    bool ok = rdb_file_read((Slice){(const char *)contents->bytes, (uint32_t)contents->size},
                            &reader, &about, mem, &why);
    mem_destroy(mem);
    return ok || error_set(err, "--rdb %s: %s", path, why.text);
}

/* --- all files --- */

bool rdb_files_read(RdbFiles *files, const char *const *paths, uint32_t count, Error *err)
{
    *files = (RdbFiles){.paths = paths};
    for (uint32_t i = 0; i < count; i++) {
        array_push(nullptr, &files->contents,
                   (ByteWriter){.mem = mem_create()}); /* for its huge pages */
        ByteWriter *contents = &files->contents.items[i];
        if (!file_read(paths[i], TRACE_SIZE_MAX, contents, err) ||
            !find_slots(paths[i], contents, files->slots, err))
            return false;
    }
    return true;
}

bool rdb_files_load(RdbFiles *files, Sim *sim, Error *err)
{
    Text warnings = {};
    bool ok = true;
    for (uint32_t i = 0; ok && i < files->contents.count; i++)
        ok = load_file(sim, files->paths[i], &files->contents.items[i], &warnings, err);
    if (!files->has_warned) report_print(stderr, "%s", text_chars(&warnings));
    files->has_warned = true;
    text_deinit(&warnings);
    return ok;
}

void rdb_files_deinit(RdbFiles *files)
{
    for (uint32_t i = 0; i < files->contents.count; i++) mem_destroy(files->contents.items[i].mem);
    array_deinit(nullptr, &files->contents);
}
