/* function_tell.c -- what FUNCTION tells: LIST and STATS, and KILL; and the payload of DUMP. */
#include "sim/base/assert.h"
#include "sim/rdb/rdb.h"
#include "sim/server/scripting/scripting_internal.h"
#include "sim/store/glob.h"

/* --- LIST --- */

static void reply_function(Reply *reply, const Function *function)
{
    uint32_t count = 0, flag;
    reply_map(reply, 3);
    reply_bulk_text(reply, "name");
    reply_bulk(reply, blob_slice(function->name));
    reply_bulk_text(reply, "description");
    if (function->has_description) reply_bulk(reply, blob_slice(function->description));
    else reply_null(reply);
    reply_bulk_text(reply, "flags");
    for (uint32_t i = 0; scripting_flag_name(i, &flag); i++) count += (function->flags & flag) != 0;
    reply_set(reply, count);
    for (uint32_t i = 0; scripting_flag_name(i, &flag); i++) {
        if (function->flags & flag) reply_status(reply, scripting_flag_name(i, &flag));
    }
}

static void reply_library(Request *request, uint32_t index, bool with_code)
{
    Reply *reply = &request->client->reply;
    const Library *library = &request->server->scripting->libraries.items[index];
    reply_map(reply, with_code ? 4 : 3);
    reply_bulk_text(reply, "library_name");
    reply_bulk(reply, blob_slice(library->name));
    reply_bulk_text(reply, "engine");
    reply_bulk_text(reply, "LUA");
    reply_bulk_text(reply, "functions");
    reply_array(reply, library->functions.count);
    for (uint32_t i = 0; i < library->functions.count; i++)
        reply_function(reply, &library->functions.items[i]);
    if (!with_code) return;
    reply_bulk_text(reply, "library_code");
    reply_bulk(reply, keyspace_library(request->server->parts.keys, index));
}

static void append_lower(Text *out, Slice text)
{
    for (uint32_t i = 0; i < text.size; i++) {
        char c = text.chars[i];
        if (c >= 'A' && c <= 'Z') c = (char)(c + ('a' - 'A'));
        text_append_bytes(out, &c, 1);
    }
}

static bool matches_any_case(Slice pattern, Slice name, Mem *mem)
{
    Text texts[2] = {{.mem = mem}, {.mem = mem}};
    append_lower(&texts[0], pattern);
    append_lower(&texts[1], name);
    bool same = glob_matches((Slice){text_chars(&texts[0]), texts[0].size},
                             (Slice){text_chars(&texts[1]), texts[1].size});
    text_deinit(&texts[0]);
    text_deinit(&texts[1]);
    return same;
}

/* In the order they were loaded; redis-server's order is that of its hash table. */
void function_list(Request *request)
{
    if (!function_ready(request)) return;
    bool with_code = false, has_pattern = false;
    Slice pattern = {0};
    Reply *reply = &request->client->reply;
    for (uint32_t i = 2; i < request->argc; i++) {
        Slice word = request->argv[i];
        if (!with_code && slice_is(word, "withcode")) {
            with_code = true;
        } else if (!has_pattern && slice_is(word, "libraryname")) {
            if (i + 1 == request->argc) {
                reply_error(reply, "ERR library name argument was not given");
                return;
            }
            pattern = request->argv[++i];
            has_pattern = true;
        } else {
            reply_error(reply, "ERR Unknown argument %.*s", (int)word.size, word.chars);
            return;
        }
    }
    const Scripting *scripting = request->server->scripting;
    uint32_t mark = reply_mark(reply), count = 0;
    for (uint32_t i = 0; i < scripting->libraries.count; i++) {
        Slice name = blob_slice(scripting->libraries.items[i].name);
        if (has_pattern && !matches_any_case(pattern, name, request->server->mem)) continue;
        reply_library(request, i, with_code);
        count++;
    }
    reply_array_at(reply, mark, count);
}

/* --- STATS, KILL --- */

static void reply_run(Request *request)
{
    Reply *reply = &request->client->reply;
    const Run *run = &request->server->scripting->run;
    reply_map(reply, 3);
    reply_bulk_text(reply, "name");
    reply_bulk(reply, blob_slice(run->name));
    reply_bulk_text(reply, "command");
    reply_array(reply, run->command.words.count);
    for (uint32_t i = 0; i < run->command.words.count; i++)
        reply_bulk(reply, run->command.words.items[i]);
    reply_bulk_text(reply, "duration_ms");
    reply_integer(reply, (int64_t)((request->env->now - run->started) / SIM_MS));
}

void function_stats(Request *request)
{
    if (!function_ready(request)) return;
    Reply *reply = &request->client->reply;
    const Scripting *scripting = request->server->scripting;
    uint32_t functions = 0;
    if (scripting->run.active && scripting->run.kind == SCRIPT_EVAL) {
        reply_error(reply, "%s", scripting_busy_text(request->server));
        return;
    }
    for (uint32_t i = 0; i < scripting->libraries.count; i++)
        functions += scripting->libraries.items[i].functions.count;
    reply_map(reply, 2);
    reply_bulk_text(reply, "running_script");
    if (scripting->run.active) reply_run(request);
    else reply_null(reply);
    reply_bulk_text(reply, "engines");
    reply_map(reply, 1);
    reply_bulk_text(reply, "LUA");
    reply_map(reply, 2);
    reply_bulk_text(reply, "libraries_count");
    reply_integer(reply, scripting->libraries.count);
    reply_bulk_text(reply, "functions_count");
    reply_integer(reply, functions);
}

void function_kill(Request *request)
{
    scripting_kill(request, SCRIPT_FUNCTION);
}

/* --- the payload of DUMP: as in an RDB, a library is an opcode and its source --- */

void function_payload_write(const Keyspace *keys, uint8_t version, ByteWriter *out)
{
    size_t start = out->size;
    rdb_put_libraries(keys, out);
    rdb_seal(out, start, version);
}

bool function_payload_next(ByteReader *in, Blob *source, Text *error, Mem *mem)
{
    Text scratch = {.mem = mem};
    if (bytes_get_u8(in) != RDB_LIBRARY) {
        text_append(error, "given type is not a function");
        return false;
    }
    Slice string = rdb_get_string(in, &scratch);
    if (in->failed) text_append(error, "failed loading the given functions payload");
    else *source = blob_copy(mem, string);
    text_deinit(&scratch);
    return !in->failed;
}
