/* script.c -- life of a Script: its memory, its source, and how mistakes become sentences. */
#include "lua/eval/redis_script.h"
#include "lua/host/host.h"
#include "lua/host/script_restart.h"
#include "lua/syntax/hints.h"
#include "lua/syntax/runtime_errors.h"
#include "lua/syntax/tokens.h"
#include "sim/analysis/drill/drill_run.h"
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/twin/settings.h"
#include "sim/world/query/terminal.h"
#include "sim/world/slices.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

Script *host_of(lua_State *L)
{
    return *(Script **)lua_getextraspace(L);
}

/* Lua's memory, with a limit that holds while the script runs (outside it Lua must not fail: nobody
 * would catch it). Large blocks count as steps too, so that a loop which only copies texts ends. */
static void *allocate(void *state, void *block, size_t old_size, size_t new_size)
{
    Script *script = state;
    size_t old = block ? old_size : 0;
    if (new_size == 0) {
        script->memory -= old;
        pool_free(&script->pool, block, old);
        return NULL;
    }
    if (script->is_inside && new_size > old && script->memory - old + new_size > MEMORY_MAX) {
        script->steps += script->memory / BYTES_A_STEP; /* Lua collects all garbage now */
        script->has_refused_memory = true;
        return NULL;
    }
    if (new_size > 1024) script->steps += new_size / BYTES_A_STEP;
    script->memory = script->memory - old + new_size;
    return pool_resize(&script->pool, block, old, new_size);
}

/* --- mistakes --- */

bool host_frame(lua_State *L, lua_Debug *where)
{
    for (int level = 0; lua_getstack(L, level, where); level++) {
        lua_getinfo(L, "Sl", where);
        if (where->currentline > 0 && strncmp(where->source, "@lua/api/", 9) != 0) return true;
    }
    return false;
}

int host_line(lua_State *L)
{
    lua_Debug where;
    return host_frame(L, &where) ? where.currentline : 0;
}

int host_caller_line(lua_State *L)
{
    const Script *script = host_of(L);
    int line = host_line(L);
    return line > 0 || L == script->L ? line : script->tasks.items[script->current].line;
}

int host_error(lua_State *L, const char *format, ...)
{
    char text[sizeof(Error)];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof(text), format, args);
    va_end(args);
    int line = host_line(L);
    if (line > 0) lua_pushfstring(L, "%s:%d: %s", host_of(L)->chunk, line, text);
    else lua_pushstring(L, text);
    return lua_error(L);
}

void host_fail(Script *script, int line, const char *format, ...)
{
    char text[sizeof(script->error.text)];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof(text), format, args);
    va_end(args);
    for (char *at = text; *at; at++) {
        if ((unsigned char)*at < ' ') *at = ' '; /* one sentence, one line */
    }
    script->failed = true;
    if (script->options.is_strict) script->replay.is_pending = false;
    script->failed_at = script->sim ? sim_now(script->sim) : 0;
    Text explained = {0};
    runtime_error_explain((Slice){text_chars(&script->source), script->source.size}, line, text,
                          &explained);
    if (line > 0)
        error_set(&script->error, "%s:%d: %s", script->name, line, text_chars(&explained));
    else error_set(&script->error, "%s: %s", script->name, text_chars(&explained));
    text_deinit(&explained);
}

SimTime script_failed_at(const Script *script)
{
    return script->failed ? script->failed_at : SIM_TIME_NEVER;
}

Text *host_scratch(lua_State *L)
{
    Text *scratch = &host_of(L)->scratch;
    text_clear(scratch);
    return scratch;
}

Slice host_text(lua_State *L, int arg)
{
    size_t size;
    const char *chars = luaL_optlstring(L, arg, "", &size);
    luaL_argcheck(L, size <= UINT32_MAX, arg, "the string is too long");
    return (Slice){chars, (uint32_t)size};
}

static bool is_typed(lua_State *L, const Command *command)
{
    const Script *script = host_of(L);
    return L != script->L && script->current < script->tasks.count &&
           script->tasks.items[script->current].kind == TASK_TERMINAL &&
           command->kind != CMD_NOTE && command->text2.size == 0;
}

bool host_try(lua_State *L, const Command *command, uint32_t *number, Error *err)
{
    host_charge(L, COMMAND_STEPS + command->text.size);
    Script *script = host_of(L);
    Command typed;
    if (command->kind != CMD_NOTE) host_close_seed(L);
    host_date_lines(L, command);
    if (is_typed(L, command)) {
        typed = *command;
        typed.text2 = slice_of(COMMAND_TYPED);
        command = &typed;
    }
    if (script->by_hand) return script_submit(script, command, number, err);
    if (host_omits_command(L, command)) return true;
    if (host_skips_fault(script, command)) return host_submit_instead(script, command, number, err);
    if ((command->kind != CMD_FORM && command->kind != CMD_KILL) || !host_can_suspend(L))
        return sim_submit(script->sim, command, number, err);
    sim_begin_slice(script->sim, script->slice_last_work); /* host_return_costly awaits the rest */
    bool is_accepted = sim_submit(script->sim, command, number, err);
    sim_end_slice(script->sim);
    return is_accepted;
}

uint32_t host_submit(lua_State *L, const Command *command)
{
    Error err = {{0}};
    uint32_t number = 0;
    if (!host_try(L, command, &number, &err)) host_error(L, "%s", err.text);
    return number;
}

/* Lua aborts after this; it can only happen by a mistake of ours. */
static int panic(lua_State *L)
{
    fprintf(stderr, "slotscope: Lua failed outside a script: %s\n", lua_tostring(L, -1));
    return 0;
}

/* --- the source --- */

static bool is_name_letter(char c)
{
    return c == '_' || (c >= '0' && c <= '9') || ((c | 32) >= 'a' && (c | 32) <= 'z');
}

/* The name in a line "local shop = cluster {", or "shop = cluster{"; false for any other line. */
static bool read_cluster_name(const char *line, const char *end, char *name, size_t capacity)
{
    while (line < end && (*line == ' ' || *line == '\t')) line++;
    if (end - line > 6 && memcmp(line, "local ", 6) == 0) line += 6;
    while (line < end && *line == ' ') line++;
    const char *start = line;
    while (line < end && is_name_letter(*line)) line++;
    size_t size = (size_t)(line - start);
    while (line < end && *line == ' ') line++;
    if (size == 0 || size >= capacity || line == end || *line++ != '=') return false;
    while (line < end && *line == ' ') line++;
    if (end - line < 8 || memcmp(line, "cluster", 7) != 0 || is_name_letter(line[7])) return false;
    memcpy(name, start, size);
    name[size] = '\0';
    return true;
}

/* The script's own word for its first cluster, for the lines that gestures print. */
static void find_cluster_name(Script *script, const char *source, const char *end)
{
    while (source < end) {
        const char *stop = memchr(source, '\n', (size_t)(end - source));
        if (!stop) stop = end;
        if (read_cluster_name(source, stop, script->cluster_name, sizeof(script->cluster_name)))
            return;
        source = stop + 1;
    }
}

/* Whether somewhere in the source a question's answer is revealed: "q:reveal()". */
static bool has_reveal(const char *source, const char *end)
{
    static const char word[] = "reveal";
    const size_t size = sizeof(word) - 1;
    for (const char *at = source; (size_t)(end - at) > size; at++) {
        if ((*at == ':' || *at == '.') && memcmp(at + 1, word, size) == 0) return true;
    }
    return false;
}

static bool is_compiled(const char *bytes, size_t size)
{
    const size_t mark = sizeof(LUA_SIGNATURE) - 1;
    return size >= mark && memcmp(bytes, LUA_SIGNATURE, mark) == 0;
}

/* Compiles the text; what it leaves on the stack is the function or Lua's message. */
static int compile(Script *script, const char *chunk, const Text *source)
{
    script->is_inside = true;
    int status = luaL_loadbufferx(script->L, text_chars(source), source->size, chunk, "t");
    script->is_inside = false;
    return status;
}

/* A syntax error quotes a token of its line, which in a redis.conf may be a password. */
static void fail_syntax(Script *script, const Text *source, int line, const char *message)
{
    Slice rest = {text_chars(source), source->size};
    for (int i = 1; i < line; i++) rest = scan_from(rest, scan_until(rest, 0, "\n") + 1);
    rest = scan_from(rest, scan_over(rest, 0, " \t#"));
    Slice name = {rest.chars, scan_until(rest, 0, " \t:")};
    if (line > 0 && settings_is_secret(name) &&
        scan_at(rest, scan_over(rest, name.size, ":"), " \t") &&
        !scan_starts(scan_from(rest, scan_over(rest, name.size, " \t")), "= "))
        host_fail(script, line,
                  "%.*s is a directive of redis.conf, not Lua; a scenario takes it as cluster { "
                  "conf = [[...]] }",
                  (int)name.size, name.chars);
    else host_fail(script, line, "%s", message);
}

/* Lua's message on top, "x.lua:3: '=' expected near 'foo'": the place comes first, whatever the
 * name looks like. */
static void tell_mistake(Script *script, int status, const Text *source)
{
    const char *text = lua_tostring(script->L, -1);
    const char *place = strstr(text, ".lua:");
    place = place ? place + 5 : strchr(text, ':') ? strchr(text, ':') + 1 : text;
    int line = atoi(place);
    const char *sentence = line > 0 ? strchr(place, ':') : NULL;
    SourceProblem better;
    if (status == LUA_ERRMEM) {
        host_fail(script, 0, "the scenario exceeds the memory limit");
    } else if (sentence &&
               hints_find((Slice){text_chars(source), source->size}, line, sentence, &better)) {
        fail_syntax(script, source, better.line, better.what.text);
    } else if (sentence) {
        fail_syntax(script, source, line, sentence + 2);
    } else if (strstr(text, "binary chunk")) {
        host_fail(script, 0, "this is a compiled Lua chunk; a scenario must be source text");
    } else {
        host_fail(script, 0, "an expression or a block is nested too deeply");
    }
}

/* A first line "#!..." is passed over. */
bool host_compile(Script *script, const char *chunk, Slice bytes, Text *source)
{
    SourceProblem problem = {0};
    if (bytes.size > SOURCE_MAX) {
        host_fail(script, 0, "the scenario exceeds the size limit of %d MiB (%u bytes)",
                  SOURCE_MAX >> 20, bytes.size);
        return false;
    }
    if (is_compiled(bytes.chars, bytes.size)) text_append_bytes(source, bytes.chars, bytes.size);
    else if (!source_text_read(bytes, source, &problem)) {
        host_fail(script, problem.line, "%s", problem.what.text);
        return false;
    }
    if (source->size > 0 && source->chars[0] == '#')
        memset(source->chars, ' ', strcspn(source->chars, "\n"));
    int status = compile(script, chunk, source);
    if (status != LUA_OK) tell_mistake(script, status, source);
    return status == LUA_OK;
}

static void load(Script *script, const char *bytes, size_t size)
{
    char chunk[sizeof(script->name) + 1];
    Text source = {0};
    uint32_t most = size > UINT32_MAX ? UINT32_MAX : (uint32_t)size;
    snprintf(chunk, sizeof(chunk), "@%s", text_file_name(script->name));
    if (host_compile(script, chunk, (Slice){bytes, most}, &source)) {
        lua_Debug where;
        lua_pushvalue(script->L, -1);
        lua_getinfo(script->L, ">S", &where);
        memcpy(script->chunk, where.short_src, sizeof(script->chunk));
        find_cluster_name(script, text_chars(&source), text_chars(&source) + source.size);
        script->reveals = has_reveal(text_chars(&source), text_chars(&source) + source.size);
        script->source = source;
        source = (Text){0};
        host_begin_lesson(script);
        host_spawn(script, script->L, 0, TASK_MAIN, 0);
    }
    text_deinit(&source);
}

/* --- life --- */

/* `slotscope run --profile valkey-9.1` gives the setting `profile`. Other values belong to the scenario alone, but one
 * that looks like a version is a slip. */
static bool choose_profile(Script *script, SimConfig *config, Error *err)
{
    const ScriptOptions *options = &script->options;
    snprintf(script->profile, sizeof(script->profile), "%s", PROFILE_DEFAULT);
    script->edition = options->edition ? options->edition : RULES_EDITION;
    SIM_ASSERT(rules_of_name(PROFILE_DEFAULT, script->edition, &config->rules, NULL));
    for (uint32_t i = 0; i < options->setting_count && i < 64; i++) {
        const ScriptSetting *setting = &options->settings[i];
        if (strcmp(setting->name, "profile") != 0 || !setting->value) continue;
        bool is_meant =
            strncmp(setting->value, "redis", 5) == 0 || strncmp(setting->value, "valkey", 6) == 0;
        if (!is_meant) continue;
        if (!rules_of_name(setting->value, script->edition, &config->rules, err)) return false;
        script->settings_used |= UINT64_C(1) << i;
        script->given_profile = setting->value;
        snprintf(script->profile, sizeof(script->profile), "%s", setting->value);
        host_note_patch(script, setting->value, 0);
    }
    rules_text(config->rules.release, &config->rules, config->profile);
    return true;
}

void host_note_patch(Script *script, const char *profile, int line)
{
    Error note;
    if (release_is_unknown_patch(profile, &note))
        host_warn(script, line, note.text, "a later one can behave differently");
}

void host_note_profile(Script *script, const char *profile)
{
    Release given, running; /* two names can select one release */
    if (script->given_profile && release_find(script->given_profile, &given, NULL) &&
        release_find(profile, &running, NULL) && release_equal(given, running))
        script->has_given_profile = true;
}

const char *script_overridden_profile(const Script *script)
{
    return script->has_hosts && !script->has_given_profile ? script->given_profile : NULL;
}

/* Test harnesses send signals to the process ID in INFO. No system gives out one that is this high. */
static void use_harmless_pids(Sim *sim)
{
    Command command = {.kind = CMD_FIRST_PID, .host = HOST_NONE, .u.number = 5000001};
    SIM_ASSERT(sim_submit(sim, &command, NULL, NULL));
}

/* A script with lua/api and nothing else. Loading it must not depend on the seed, or allocate outside Lua. */
static Script *open_api(const char *name, const ScriptOptions *options, bool is_for_image)
{
    Script *script = mem_alloc(NULL, sizeof(*script));
    snprintf(script->name, sizeof(script->name), "%s", name);
    script->options = script->given_options = *options;
    script->pool.takes_large = is_for_image;
    script->L = lua_newstate(allocate, script);
    SIM_ASSERT(script->L != NULL);
    lua_atpanic(script->L, panic);
    *(Script **)lua_getextraspace(script->L) = script;
    host_count_steps(script->L);   /* lines from the user run on it */
    lua_gc(script->L, LUA_GCSTOP); /* nearly all that is loaded now stays */
    sandbox_open(script->L);
    script->failed = !api_open(script->L, &script->error);
    script->pool.takes_large = false;
    return script;
}

static bool create_sim(Script *script)
{
    const ScriptOptions *options = &script->options;
    SimConfig config = options->unix_ms ? sim_config_real(options->unix_ms) : sim_config_default();
    config.seed = options->seed;
    config.reproduce = options->reproduce;
    config.scripts = redis_script_engine();
    config.skips_keyframes = options->skips_keyframes;
    config.spill = options->spill;
    config.pager = options->pager;
    if (options->has_level) config.trace_level = options->level;
    if (!choose_profile(script, &config, &script->error)) return false;
    snprintf(config.scenario, sizeof(config.scenario), "%s", text_file_name(script->name));
    script->sim = sim_create(&config, &script->error);
    if (!script->sim) return false;
    if (options->tells_lag) sim_tell_lag(script->sim);
    if (options->real_ip != 0) use_harmless_pids(script->sim);
    return true;
}

static void set_seed(Script *script)
{
    script->seed = script->options.seed;
    script->rng = rng_derive(script->seed, "script", 0);
    api_push_require(script->L);
    lua_pushliteral(script->L, "init");
    lua_call(script->L, 1, 1); /* the built-in names */
    lua_pushinteger(script->L, (lua_Integer)script->seed);
    lua_setfield(script->L, -2, "seed");
    lua_pop(script->L, 1);
}

/* Returns the script, or destroys it and returns NULL. */
static Script *begin_run(Script *script, const char *source, size_t size, Error *err)
{
    if (!script->failed && create_sim(script)) {
        set_seed(script);
        load(script, source, size);
    } else script->failed = true;
    lua_gc(script->L, LUA_GCRESTART);
    if (!script->failed) return script;
    *err = script->error;
    script_destroy(script);
    return NULL;
}

Script *script_create(const char *name, const char *source, size_t size,
                      const ScriptOptions *options, Error *err)
{
    return begin_run(open_api(name, options, false), source, size, err);
}

/* Frees everything but the Script itself, its image and the area of its pool. */
static void end_run(Script *script)
{
    lua_close(script->L);
    sim_destroy(script->sim);
    text_deinit(&script->scratch);
    text_deinit(&script->source);
    ledger_destroy(script->ledger);
    diagnosis_deinit(&script->diagnosis);
    host_forget_questions(script);
    check_destroy(script->check);
    for (uint32_t i = 0; i < script->faults.count; i++) {
        text_deinit(&script->faults.items[i].begin);
        text_deinit(&script->faults.items[i].heal);
    }
    array_deinit(NULL, &script->faults);
    array_deinit(NULL, &script->warnings);
    drill_run_destroy(script->drill);
    host_end_measures(script);
    array_deinit(NULL, &script->tasks);
    array_deinit(NULL, &script->visits);
    array_deinit(NULL, &script->dates);
    array_deinit(NULL, &script->handlers);
    array_deinit(NULL, &script->replay.settings);
}

/* What open_api has left. It is restored at the same addresses, so its pointers stay valid. */
typedef struct ScriptImage {
    Script script;
    char area[];
} ScriptImage;

static void save_image(Script *script)
{
    if (script->pool.has_used_heap) return;
    text_deinit(&script->scratch);
    script->image = mem_alloc(NULL, sizeof(ScriptImage) + script->pool.used);
    script->image->script = *script;
    memcpy(script->image->area, script->pool.area, script->pool.used);
}

Script *script_restart(Script *script, const char *source, size_t size, uint64_t seed, Error *err)
{
    if (script->image) {
        end_run(script);
        *script = script->image->script;
        memcpy(script->pool.area, script->image->area, script->pool.used);
    } else {
        Script *old = script;
        script = open_api(old->name, &old->given_options, true);
        script_destroy(old);
        save_image(script);
    }
    script->options.seed = seed;
    return begin_run(script, source, size, err);
}

void script_destroy(Script *script)
{
    if (!script) return;
    end_run(script);
    pool_deinit(&script->pool);
    ScriptImage *image = script->image;
    if (image) mem_free(NULL, image, sizeof(*image) + image->script.pool.used);
    mem_free(NULL, script, sizeof(*script));
}

RulesEdition script_edition(const Script *script)
{
    return script->edition;
}

Sim *script_sim(Script *script)
{
    return script->sim;
}

Slice script_source(const Script *script)
{
    return (Slice){text_chars(&script->source), script->source.size};
}

bool script_has_checks(const Script *script)
{
    static const char *const names[] = {"expect", "invariant", "assert", "error", "_ENV"};
    Tokens tokens = {0};
    bool has_checks = false;
    tokens_cut(script_source(script), &tokens);
    for (uint32_t i = 0; i < tokens.count && !has_checks; i++)
        has_checks = token_is_any(&tokens, i, names, ARRAY_LENGTH(names));
    array_deinit(NULL, &tokens);
    return has_checks;
}

bool script_is_saved_setting(const Script *script, uint32_t index)
{
    return index >= script->options.setting_count;
}

static const SavedSetting *saved_setting_at(const Script *script, uint32_t index)
{
    uint32_t at = index - script->options.setting_count;
    return at < script->replay.settings.count ? &script->replay.settings.items[at] : NULL;
}

bool script_uses_setting(const Script *script, uint32_t index)
{
    if (!script_is_saved_setting(script, index))
        return index >= 64 || (script->settings_used >> index & 1);
    const SavedSetting *saved = saved_setting_at(script, index);
    return saved && saved->is_used;
}

const ScriptSetting *script_setting(const Script *script, uint32_t index)
{
    if (!script_is_saved_setting(script, index)) return &script->options.settings[index];
    const SavedSetting *saved = saved_setting_at(script, index);
    return saved ? &saved->setting : NULL;
}

const char *script_unused_setting(const Script *script)
{
    const ScriptSetting *setting;
    for (uint32_t i = 0; (setting = script_setting(script, i)) != NULL; i++)
        if (setting->value && !script_uses_setting(script, i)) return setting->name;
    return NULL;
}
