/* core.c -- the functions that lua/api is written on: time, story, calls. They check, convert
 * and submit; what a scenario may say and the text of its errors is decided there. */
#include "lua/host/host.h"

#include "sim/base/hash/hash.h"
#include "sim/base/keyslot.h"
#include "sim/cluster/effect.h"
#include "sim/config/rule.h"
#include "sim/plan/create_steps.h"
#include "sim/plan/plan.h"
#include "sim/trace/record.h"

#include <ctype.h>
#include <string.h>

void host_set_integer(lua_State *L, const char *name, uint64_t value)
{
    lua_pushinteger(L, (lua_Integer)value);
    lua_setfield(L, -2, name);
}

void host_set_text(lua_State *L, const char *name, const char *text)
{
    lua_pushstring(L, text);
    lua_setfield(L, -2, name);
}

SimSpan host_check_span(lua_State *L, int arg)
{
    lua_Integer span = luaL_checkinteger(L, arg);
    luaL_argcheck(L, span >= 0, arg, "a duration cannot be negative");
    return (SimSpan)span;
}

/* Is the word in this line, before a comment? */
static bool has_word(const char *line, size_t size, const char *word)
{
    size_t length = strlen(word);
    char quote = '\0';
    for (size_t i = 0; i + length <= size; i++) {
        if (quote && line[i] == quote && line[i - 1] != '\\') quote = '\0';
        else if (!quote && (line[i] == '"' || line[i] == '\'')) quote = line[i];
        if (!quote && line[i] == '-' && line[i + 1] == '-') return false;
        bool begins = i == 0 || !(isalnum((unsigned char)line[i - 1]) || line[i - 1] == '_');
        char next = i + length < size ? line[i + length] : ' ';
        bool ends = !(isalnum((unsigned char)next) || next == '_');
        if (begins && ends && memcmp(line + i, word, length) == 0) return true;
    }
    return false;
}

/* core.returns(function) -> false when no line of it says return: it gives nothing, whatever happens */
static int l_returns(lua_State *L)
{
    lua_Debug about;
    const Script *script = host_of(L);
    luaL_checktype(L, 1, LUA_TFUNCTION);
    lua_settop(L, 1);
    lua_getinfo(L, ">S", &about);
    bool found = strcmp(about.short_src, script->chunk) != 0;
    const char *line = text_chars(&script->source);
    for (int number = 1; !found && number <= about.lastlinedefined && *line != '\0'; number++) {
        size_t size = strcspn(line, "\n");
        found = number >= about.linedefined && has_word(line, size, "return");
        line += size + (line[size] != '\0');
    }
    lua_pushboolean(L, found);
    return 1;
}

/* core.now() -> ns since the start of the run */
static int l_now(lua_State *L)
{
    lua_pushinteger(L, (lua_Integer)sim_now(host_of(L)->sim));
    return 1;
}

/* core.parse(text) -> ns, or nil and a sentence */
static int l_parse(lua_State *L)
{
    SimSpan span;
    Error err = {{0}};
    if (!text_parse_span(luaL_checkstring(L, 1), &span, &err)) {
        lua_pushnil(L);
        lua_pushstring(L, err.text);
        return 2;
    }
    lua_pushinteger(L, (lua_Integer)span);
    return 1;
}

/* core.span_text(ns) -> "1.234 s" */
static int l_span_text(lua_State *L)
{
    Text *text = host_scratch(L);
    text_append_span(text, host_check_span(L, 1));
    lua_pushstring(L, text_chars(text));
    return 1;
}

/* core.hash_of(key) -> the CRC16 of the part that is hashed */
static int l_hash_of(lua_State *L)
{
    size_t size;
    const char *key = luaL_checklstring(L, 1, &size);
    KeyPart part = keyslot_part(key, (uint32_t)size);
    lua_pushinteger(L, keyslot_crc16(key + part.start, part.size));
    return 1;
}

/* core.slot_of(key) -> slot, the part that is hashed */
static int l_slot_of(lua_State *L)
{
    size_t size;
    const char *key = luaL_checklstring(L, 1, &size);
    luaL_argcheck(L, size <= UINT32_MAX, 1, "the key is too long");
    KeyPart part = keyslot_part(key, (uint32_t)size);
    lua_pushinteger(L, keyslot_of(key, (uint32_t)size));
    lua_pushlstring(L, key + part.start, part.size);
    return 2;
}

/* core.fail(text): an error at the line of the user's script */
static int l_fail(lua_State *L)
{
    return host_error(L, "%s", luaL_checkstring(L, 1));
}

/* core.nearest(word, {names}) -> name or nil */
static int l_nearest(lua_State *L)
{
    const char *names[256];
    uint32_t count = 0;
    const char *word = luaL_checkstring(L, 1);
    luaL_checktype(L, 2, LUA_TTABLE);
    lua_Integer length = luaL_len(L, 2);
    luaL_checkstack(L, 260, NULL);
    for (lua_Integer i = 1; i <= length && count < 256; i++) {
        lua_rawgeti(L, 2, i);
        if (lua_type(L, -1) == LUA_TSTRING) names[count++] = lua_tostring(L, -1);
    }
    const char *nearest = text_nearest(word, names, count);
    if (nearest) lua_pushstring(L, nearest);
    else lua_pushnil(L);
    return 1;
}

SimTime host_time_after(lua_State *L, SimSpan span)
{
    SimTime now = sim_now(host_of(L)->sim);
    if (span > NODE_RUN_MAX - now) host_error(L, "the run would exceed 48 days of virtual time");
    return now + span;
}

SimTime host_wake_time(lua_State *L)
{
    return host_time_after(L, host_check_span(L, 1));
}

/* core.sleep(ns), core.pause(ns): until then; pause also ends when something happens */
static int l_sleep(lua_State *L)
{
    return host_wait(L, WAIT_TIME, host_wake_time(L), 0);
}

static int l_pause(lua_State *L)
{
    return host_wait(L, WAIT_NOTICE, host_wake_time(L), 0);
}

/* core.running() -> the number of the process that runs, as long as it does */
static int l_running(lua_State *L)
{
    lua_pushinteger(L, host_of(L)->current);
    return 1;
}

/* core.spawn(background, fn, ...) */
static int l_spawn(lua_State *L)
{
    TaskKind kind = lua_toboolean(L, 1) ? TASK_BACKGROUND : TASK_SPAWNED;
    luaL_checktype(L, 2, LUA_TFUNCTION);
    if (lua_gettop(L) - 2 > ARGUMENTS_MAX)
        return host_error(L, "spawn passes at most %d arguments to its function", ARGUMENTS_MAX);
    if (host_spawn(host_of(L), L, lua_gettop(L) - 2, kind, host_caller_line(L))) return 0;
    return host_error(L, "more than %d concurrent tasks", TASKS_MAX);
}

/* core.note(type name, number, text, text2, question, known) -> the number of its record */
static int l_note(lua_State *L)
{
    static const struct {
        const char *name;
        TraceType type;
    } kinds[] = {
        {"title", TRACE_TITLE},       {"step", TRACE_STEP},       {"say", TRACE_SAY},
        {"predict", TRACE_PREDICT},   {"expect", TRACE_EXPECT},   {"predicted", TRACE_PREDICTED},
        {"report", TRACE_REPORT},     {"outcome", TRACE_OUTCOME}, {"picture", TRACE_PICTURE},
        {"pace", TRACE_PACE},         {"beat", TRACE_BEAT},       {"backstage", TRACE_BACKSTAGE},
        {"figure", TRACE_FIGURE},     {"reasons", TRACE_REASONS}, {"turn", TRACE_TURN},
        {"scene", TRACE_SCENE},       {"verdict", TRACE_VERDICT}, {"takeaway", TRACE_TAKEAWAY},
        {"terminal", TRACE_TERMINAL}, {"lab", TRACE_LAB}};
    const char *name = luaL_checkstring(L, 1);
    Command command = {.kind = CMD_NOTE, .host = HOST_NONE};
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (strcmp(kinds[i].name, name) == 0) command.u.note.type = kinds[i].type;
    }
    host_note_settings(L, command.u.note.type);
    if (command.u.note.type == TRACE_BEAT || command.u.note.type == TRACE_PREDICT)
        host_visit_line(L, trace_count(sim_trace(host_of(L)->sim)) + 1);
    command.u.note.number = (uint8_t)luaL_checkinteger(L, 2);
    command.text = host_text(L, 3);
    command.text2 = host_text(L, 4);
    command.u.note.question = (uint32_t)luaL_optinteger(L, 5, 0);
    command.u.note.known = lua_toboolean(L, 6) != 0;
    if (command.u.note.type == TRACE_SAY) host_note_said(host_of(L), command.text.chars);
    lua_pushinteger(L, host_submit(L, &command));
    return 1;
}

/* core.operation(news, number, text, slot, from, to, keys, done) -> the number of its record; news
 * is 0 begins, 1 plans, 2 has moved a slot, 3 ends, 4 lists its steps, 5 is at a step (its number in
 * the place of the slot; the text says what it waits for) */
static int l_operation(lua_State *L)
{
    Command command = {.kind = CMD_OPERATION, .host = HOST_NONE, .text = host_text(L, 3)};
    command.u.operation.news = (OperationNews)luaL_checkinteger(L, 1);
    command.u.operation.number = (uint32_t)luaL_checkinteger(L, 2);
    command.u.operation.slot = (uint16_t)luaL_optinteger(L, 4, 0);
    command.u.operation.from = (HostId)luaL_optinteger(L, 5, 0);
    command.u.operation.to = (HostId)luaL_optinteger(L, 6, 0);
    command.u.operation.keys = (uint32_t)luaL_optinteger(L, 7, 0);
    command.u.operation.done = lua_toboolean(L, 8) != 0;
    lua_pushinteger(L, host_submit(L, &command));
    Script *script = host_of(L);
    if (L == script->L) return 1; /* a line given by hand, which is no task */
    Task *task = &script->tasks.items[script->current];
    if (command.u.operation.news == OPERATION_BEGINS) task->operations++;
    if (command.u.operation.news == OPERATION_ENDS) task->operations--;
    return 1;
}

/* core.slot_cost(from, to, slot, pipeline) -> keys, MIGRATEs, bytes, ns at the source, ns at the
 * target, ns of the longest MIGRATE, stored keys */
static int l_slot_cost(lua_State *L)
{
    SlotCost cost;
    sim_slot_cost(host_of(L)->sim, host_check_host(L, 1), host_check_host(L, 2),
                  (uint16_t)luaL_checkinteger(L, 3), (uint32_t)luaL_checkinteger(L, 4), &cost);
    lua_pushinteger(L, (lua_Integer)cost.keys);
    lua_pushinteger(L, (lua_Integer)cost.migrates);
    lua_pushinteger(L, (lua_Integer)cost.bytes);
    lua_pushinteger(L, (lua_Integer)cost.leaving);
    lua_pushinteger(L, (lua_Integer)cost.arriving);
    lua_pushinteger(L, (lua_Integer)cost.longest);
    lua_pushinteger(L, cost.stored);
    lua_pushinteger(L, (lua_Integer)cost.memory);
    return 8;
}

/* core.version(host) -> the profile whose name the node tells in INFO */
static int l_version(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1);
    lua_pushstring(L, profile_name(profile_nearest(rules_release(sim_host_rules(sim, host)))));
    return 1;
}

/* core.is_first_edition() -> whether the run repeats one that was stored with the first edition of the rules */
static int l_is_first_edition(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->edition == RULES_EDITION_FIRST);
    return 1;
}

/* core.replied_before_bus(host) -> see sim_host_replied_before_bus */
static int l_replied_before_bus(lua_State *L)
{
    SimTime time = sim_host_replied_before_bus(host_of(L)->sim, host_check_host(L, 1));
    lua_pushinteger(L, (lua_Integer)time);
    return 1;
}

/* core.has_rule(host or profile or nil, name) -> whether that rule of rules.def is on for the node, or for a new one */
static int l_has_rule(lua_State *L)
{
    const Script *script = host_of(L);
    Rules rules = sim_rules(script->sim);
    if (lua_isinteger(L, 1)) rules = *sim_host_rules(script->sim, host_check_host(L, 1));
    else if (lua_isstring(L, 1))
        (void)rules_of_name(lua_tostring(L, 1), script->edition, &rules,
                            NULL); /* whoever uses the name reports it */
    const char *name = luaL_checkstring(L, 2);
    Rule rule = 0;
    while (rule < RULE_COUNT && strcmp(rule_name(rule), name) != 0) rule++;
    luaL_argcheck(L, rule < RULE_COUNT, 2, "no such rule");
    lua_pushboolean(L, rule_on(&rules, rule));
    return 1;
}

/* core.atomic_way(from, to) -> how these nodes can move slots at once: "source" begins, as with Valkey, or "target",
 * as with Redis; nil: they cannot */
static int l_atomic_way(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    HostId from = host_check_host(L, 1), to = host_check_host(L, 2);
    if (rule_on(sim_host_rules(sim, from), RULE_ATOMIC_SLOT_MIGRATION) &&
        rule_on(sim_host_rules(sim, to), RULE_ATOMIC_SLOT_MIGRATION))
        lua_pushliteral(L, "source");
    else if (rule_on(sim_host_rules(sim, from), RULE_SLOT_IMPORT) &&
             rule_on(sim_host_rules(sim, to), RULE_SLOT_IMPORT))
        lua_pushliteral(L, "target");
    else lua_pushnil(L);
    return 1;
}

/* core.way(from, to) -> ns that a packet needs, on average */
static int l_way(lua_State *L)
{
    lua_pushinteger(
        L, (lua_Integer)sim_way(host_of(L)->sim, host_check_host(L, 1), host_check_host(L, 2)));
    return 1;
}

/* core.reveals(): whether the script tells answers itself, with q:reveal() */
static int l_reveals(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->reveals);
    return 1;
}

/* core.at_end(fn): called once, when every process has ended */
static int l_at_end(lua_State *L)
{
    Script *script = host_of(L);
    luaL_checktype(L, 1, LUA_TFUNCTION);
    lua_settop(L, 1);
    if (script->at_end) luaL_unref(L, LUA_REGISTRYINDEX, script->at_end);
    script->at_end = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

/* core.setting(name) -> the value of --set name=value, or nil */
static int l_setting(lua_State *L)
{
    Script *script = host_of(L);
    const char *name = luaL_checkstring(L, 1);
    if (strcmp(name, "profile") == 0) script->given_profile = NULL;
    for (uint32_t i = 0; i < script->options.setting_count; i++) {
        if (strcmp(script->options.settings[i].name, name) == 0) {
            if (i < 64) script->settings_used |= UINT64_C(1) << i;
            lua_pushstring(L, script->options.settings[i].value);
            return 1;
        }
    }
    SavedSetting *saved = host_saved_setting(script, name);
    if (!saved) return 0;
    saved->is_used = true;
    lua_pushstring(L, saved->setting.value);
    return 1;
}

/* core.reseed(number): from now on the run draws other random numbers, and so does the script */
static int l_reseed(lua_State *L)
{
    Script *script = host_of(L);
    lua_Integer number = luaL_checkinteger(L, 1);
    luaL_argcheck(L, number >= 0 && number <= UINT32_MAX, 1, "out of range");
    Command command = {.kind = CMD_RESEED, .host = HOST_NONE, .u.number = (uint32_t)number};
    host_submit(L, &command);
    script->seed = hash_u64(script->options.seed, (uint64_t)number);
    script->rng = rng_derive(script->seed, "script", 0);
    return 0;
}

/* In the middle of a run it is a command, as every change from outside. */
static bool set_rules(Script *script, HostId host, const Rules *rules, Error *err)
{
    if (sim_host_count(script->sim) == 0) return sim_set_rules(script->sim, rules, err);
    char text[RULES_TEXT_SIZE];
    rules_text(rules->release, rules, text);
    Command command = {.kind = CMD_RULES, .host = host, .text = slice_of(text)};
    return sim_submit(script->sim, &command, NULL, err);
}

/* core.rules(profile or nil, {name = bool} or nil, host or nil): for this node or for all, from now on; nil, or what is
 * wrong */
static int l_rules(lua_State *L)
{
    Script *script = host_of(L);
    Rules rules;
    Error err = {{0}};
    const char *profile = luaL_optstring(L, 1, script->profile);
    HostId host = lua_isnoneornil(L, 3) ? HOST_NONE : host_check_host(L, 3);
    bool ok = rules_of_name(profile, script->edition, &rules, &err);
    if (ok && lua_istable(L, 2)) {
        lua_pushnil(L);
        while (ok && lua_next(L, 2) != 0) {
            ok = rules_set(&rules, lua_tostring(L, -2), lua_toboolean(L, -1) != 0, &err);
            lua_pop(L, 1);
        }
    }
    if (ok) ok = set_rules(script, host, &rules, &err);
    if (ok && profile != script->profile) host_note_patch(script, profile, host_caller_line(L));
    if (ok && host == HOST_NONE && sim_now(script->sim) == 0) script->has_given_profile = false;
    if (ok && script->has_hosts) host_note_profile(script, profile);
    if (ok && host == HOST_NONE && profile != script->profile)
        snprintf(script->profile, sizeof(script->profile), "%s", profile);
    if (ok) return 0;
    lua_pushstring(L, err.text);
    return 1;
}

static uint32_t read_ips(lua_State *L, CreateNode *nodes)
{
    lua_Integer count = luaL_len(L, 1);
    luaL_argcheck(L, count <= HOSTS_MAX, 1, "too many nodes");
    for (lua_Integer i = 0; i < count; i++) {
        lua_rawgeti(L, 1, i + 1);
        nodes[i].ip = (uint32_t)lua_tointeger(L, -1);
        lua_pop(L, 1);
    }
    return (uint32_t)count;
}

static void push_plan(lua_State *L, const CreateNode *nodes, uint32_t count)
{
    lua_createtable(L, (int)count, 0);
    for (lua_Integer i = 0; i < count; i++) {
        lua_createtable(L, 0, 4);
        if (nodes[i].is_primary) {
            lua_pushinteger(L, nodes[i].first_slot);
            lua_setfield(L, -2, "first");
            lua_pushinteger(L, nodes[i].last_slot);
            lua_setfield(L, -2, "last");
        } else if (nodes[i].primary != PLAN_NONE) {
            lua_pushinteger(L, (lua_Integer)nodes[i].primary + 1);
            lua_setfield(L, -2, "primary");
        }
        lua_pushinteger(L, nodes[i].epoch);
        lua_setfield(L, -2, "epoch");
        lua_rawseti(L, -2, i + 1);
    }
}

/* core.plan({ips}, replicas) -> list of {primary = index or nil, first, last, epoch}; nil and a
 * sentence */
static int l_plan(lua_State *L)
{
    CreateNode nodes[HOSTS_MAX] = {{0}};
    Error err = {{0}};
    uint32_t count = read_ips(L, nodes);
    if (!plan_create(nodes, count, (uint32_t)luaL_checkinteger(L, 2), &host_of(L)->rng, &err)) {
        lua_pushnil(L);
        lua_pushstring(L, err.text);
        return 2;
    }
    push_plan(L, nodes, count);
    return 1;
}

/* core.plan_steps({ips}, replicas) -> the first allocation and its Affinity, then the final one and
 * its Affinity */
static int l_plan_steps(lua_State *L)
{
    CreateNode nodes[HOSTS_MAX] = {{0}};
    uint32_t count = read_ips(L, nodes);
    lua_Integer replicas = luaL_checkinteger(L, 2);
    luaL_argcheck(L, replicas >= 0 && replicas < count, 2, "no primary remains");
    plan_allocate(nodes, count, (uint32_t)replicas);
    push_plan(L, nodes, count);
    lua_pushinteger(L, plan_affinity(nodes, count));
    plan_spread(nodes, count, &host_of(L)->rng);
    push_plan(L, nodes, count);
    lua_pushinteger(L, plan_affinity(nodes, count));
    return 4;
}

/* Numbers of a list; they count from 1 in Lua and from 0 in plans. */
static uint32_t read_places(lua_State *L, int arg, uint32_t *places, uint32_t most)
{
    luaL_checktype(L, arg, LUA_TTABLE);
    lua_Integer count = luaL_len(L, arg);
    luaL_argcheck(L, count <= (lua_Integer)most, arg, "too many entries");
    for (lua_Integer i = 0; i < count; i++) {
        lua_rawgeti(L, arg, i + 1);
        places[i] = (uint32_t)(lua_tointeger(L, -1) - 1); /* 0, no owner, becomes PLAN_NONE */
        lua_pop(L, 1);
    }
    return (uint32_t)count;
}

/* {slot, from, to, slot, from, to, ...} */
static int push_moves(lua_State *L, SlotMoves *moves)
{
    lua_createtable(L, (int)(3 * moves->count), 0);
    for (uint32_t i = 0; i < moves->count; i++) {
        const SlotMove *move = &moves->items[i];
        lua_Integer numbers[] = {move->slot, move->from + 1, move->to + 1};
        for (uint32_t k = 0; k < 3; k++) {
            lua_pushinteger(L, numbers[k]);
            lua_rawseti(L, -2, 3 * i + k + 1);
        }
    }
    array_deinit(NULL, moves);
    return 1;
}

/* core.plan_reshard({owner of each slot}, {sources}, target, slots) -> moves */
static int l_plan_reshard(lua_State *L)
{
    uint32_t owner[SLOT_COUNT], sources[HOSTS_MAX];
    SlotMoves moves = {0};
    luaL_argcheck(L, read_places(L, 1, owner, SLOT_COUNT) == SLOT_COUNT, 1, "a slot is missing");
    uint32_t count = read_places(L, 2, sources, HOSTS_MAX);
    uint32_t target = (uint32_t)luaL_checkinteger(L, 3) - 1;
    plan_reshard(owner, sources, count, target, (uint32_t)luaL_checkinteger(L, 4), &moves);
    return push_moves(L, &moves);
}

/* core.plan_rebalance({owner of each slot}, {nodes}, {weights}, threshold) -> moves */
static int l_plan_rebalance(lua_State *L)
{
    uint32_t owner[SLOT_COUNT], places[HOSTS_MAX];
    RebalanceNode nodes[HOSTS_MAX];
    SlotMoves moves = {0};
    luaL_argcheck(L, read_places(L, 1, owner, SLOT_COUNT) == SLOT_COUNT, 1, "a slot is missing");
    uint32_t count = read_places(L, 2, places, HOSTS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        lua_rawgeti(L, 3, (lua_Integer)i + 1);
        nodes[i] = (RebalanceNode){places[i], (float)lua_tonumber(L, -1)};
        lua_pop(L, 1);
    }
    plan_rebalance(owner, nodes, count, (float)luaL_checknumber(L, 4), &moves);
    return push_moves(L, &moves);
}

/* core.meta(value) -> its metatable, protected or not */
static int l_meta(lua_State *L)
{
    if (!lua_getmetatable(L, 1)) lua_pushnil(L);
    return 1;
}

/* core.duration(class, ns) -> { ns = ns } with that metatable */
static int l_duration(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_createtable(L, 0, 1);
    host_set_integer(L, "ns", host_check_span(L, 2));
    lua_pushvalue(L, 1);
    lua_setmetatable(L, -2);
    return 1;
}

/* core.places(format) -> how many values it shows */
static int l_places(lua_State *L)
{
    size_t size;
    const char *format = luaL_checklstring(L, 1, &size);
    lua_pushinteger(L, sandbox_count_places(format, size));
    return 1;
}

/* Hashes of what redis-cli --cluster create compares: node ID and slots of a line. */
static uint64_t hash_chars(uint64_t hash, const char *chars, size_t size)
{
    for (size_t i = 0; i < size; i++)
        hash = (hash ^ (unsigned char)chars[i]) * UINT64_C(0x100000001b3);
    return hash;
}

/* core.signature(CLUSTER NODES text) -> a number that is equal when the same nodes own the same
 * slots, and how many nodes own some: what redis-cli compares. The order of the lines does not
 * count, nor do open slots. */
static int l_signature(lua_State *L)
{
    uint64_t sum = 0;
    lua_Integer count = 0;
    for (const char *line = luaL_checkstring(L, 1); *line;) {
        size_t size = strcspn(line, "\n"), at = 0, id = strcspn(line, " ");
        for (int field = 0; field < 8 && at < size; field++) at += strcspn(line + at, " \n") + 1;
        size_t slots = at < size ? strcspn(line + at, "[\n") : 0;
        while (slots > 0 && line[at + slots - 1] == ' ') slots--;
        if (slots > 0) {
            sum += hash_chars(hash_chars(UINT64_C(0xcbf29ce484222325), line, id), line + at, slots);
            count++;
        }
        line += size + (line[size] == '\n');
    }
    lua_pushinteger(L, (lua_Integer)sum);
    lua_pushinteger(L, count);
    return 2;
}

const luaL_Reg core_functions[] = {
    {"returns", l_returns},
    {"parse", l_parse},
    {"span_text", l_span_text},
    {"hash_of", l_hash_of},
    {"slot_of", l_slot_of},
    {"fail", l_fail},
    {"nearest", l_nearest},
    {"spawn", l_spawn},
    {"running", l_running},
    {"note", l_note},
    {"operation", l_operation},
    {"slot_cost", l_slot_cost},
    {"atomic_way", l_atomic_way},
    {"version", l_version},
    {"has_rule", l_has_rule},
    {"replied_before_bus", l_replied_before_bus},
    {"is_first_edition", l_is_first_edition},
    {"way", l_way},
    {"setting", l_setting},
    {"reseed", l_reseed},
    {"rules", l_rules},
    {"plan", l_plan},
    {"plan_steps", l_plan_steps},
    {"plan_reshard", l_plan_reshard},
    {"plan_rebalance", l_plan_rebalance},
    {"places", l_places},
    {"signature", l_signature},
    {"reveals", l_reveals},
    {"at_end", l_at_end},
    {NULL, NULL},
};

const luaL_Reg core_scalar_functions[] = {
    {"now", l_now},   {"sleep", l_sleep},       {"pause", l_pause},
    {"meta", l_meta}, {"duration", l_duration}, {NULL, NULL},
};
