/* core_node.c -- the part of `core` about hosts, faults and beliefs. Hosts are numbers here; names
 * are in lua/api. */
#include "lua/host/host.h"

#include "sim/world/external/gate.h"
#include "sim/base/bitset.h"
#include "sim/config/conffile.h"
#include "sim/config/ports.h"
#include "sim/server/server.h"
#include "sim/world/observe/logs.h"
#include "sim/world/query/details.h"

#include <string.h>

HostId host_check_host(lua_State *L, int arg)
{
    lua_Integer host = luaL_checkinteger(L, arg);
    luaL_argcheck(L, host >= 0 && host < (lua_Integer)sim_host_count(host_of(L)->sim), arg,
                  "no such host");
    return (HostId)host;
}

/* Copies a name that must fit; a longer one is the script's mistake. */
static void check_name(lua_State *L, int arg, char *name, size_t capacity, const char *what)
{
    const char *chars = luaL_checkstring(L, arg);
    if (strlen(chars) >= capacity)
        host_error(L, "%s \"%s\" is too long; the limit is %d bytes", what, chars,
                   (int)capacity - 1);
    memcpy(name, chars, strlen(chars) + 1);
}

/* The release whose directives apply under the profile that argument `arg` names; without one, that of the run. */
static bool find_release(lua_State *L, int arg, Release *release, Error *err)
{
    Rules rules = sim_rules(host_of(L)->sim);
    Error unknown = {{0}};
    if (!lua_isnoneornil(L, arg) &&
        !rules_of_name(luaL_checkstring(L, arg), host_of(L)->edition, &rules, &unknown)) {
        error_set(err, "profile: %s", unknown.text);
        return false;
    }
    *release = rules_commands(&rules);
    return true;
}

/* core.directive(name, value, profile or nil) -> nil, or what is wrong with it */
static int l_directive(lua_State *L)
{
    Error err = {{0}};
    Release release;
    if (find_release(L, 3, &release, &err) &&
        config_check(release, luaL_checkstring(L, 1), luaL_checkstring(L, 2), &err))
        return 0;
    lua_pushstring(L, err.text);
    return 1;
}

/* core.directives() -> list of the names of redis.conf directives */
static int l_directives(lua_State *L)
{
    lua_newtable(L);
    for (uint32_t i = 0; i < config_count(); i++) {
        lua_pushstring(L, config_name(i));
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    return 1;
}

/* The trace follows every ping of a small cluster; a large one or a lab is recorded at level 1 unless asked
 * otherwise. */
static void choose_level(Script *script, lua_Integer expected)
{
    if (script->has_hosts) return;
    script->defaults_to_level_1 = expected > 24 || script->is_lab;
    if (script->options.has_level) return;
    sim_set_level(script->sim, script->defaults_to_level_1 ? 1 : 2);
    sim_tell_lag(script->sim);
}

/* An IPv4 address as a number, or any address as a text. */
static AddrState check_ip(lua_State *L, int index)
{
    AddrState addr = {0};
    if (lua_type(L, index) != LUA_TSTRING) addr.ip = (uint32_t)luaL_checkinteger(L, index);
    else
        luaL_argcheck(L, addr_set_ip(&addr, host_text(L, index)) != IP_INVALID, index,
                      "no address");
    return addr;
}

/* core.parse_ip(text) -> "ipv4", "ipv6" or "name", and the text as servers print it; nil for anything else */
static int l_parse_ip(lua_State *L)
{
    static const char *const kinds[] = {[IP_V4] = "ipv4", [IP_V6] = "ipv6", [IP_NAME] = "name"};
    IpText text;
    IpKind kind = ip_parse(host_text(L, 1), &text);
    if (kind == IP_INVALID) return 0;
    lua_pushstring(L, kinds[kind]);
    lua_pushstring(L, text.chars);
    return 2;
}

/* core.look_up(address or name, port) -> the host that accepts clients there, or nil */
static int l_look_up(lua_State *L)
{
    HostId host = sim_host_at(host_of(L)->sim, host_text(L, 1), (uint16_t)luaL_checkinteger(L, 2));
    if (host == HOST_NONE) return 0;
    lua_pushinteger(L, host);
    return 1;
}

/* core.main_port(redis.conf) -> the port that the cluster uses, if the file has a TLS port; else nil */
static int l_main_port(lua_State *L)
{
    ConfPorts ports = ports_read(host_text(L, 1));
    if ((!ports.is_tls && ports.other == 0) || ports.main == 0) return 0;
    lua_pushinteger(L, ports.main);
    return 1;
}

/* The ports that are given, else those of its redis.conf. */
static void choose_ports(lua_State *L, Command *command)
{
    uint16_t port = ports_read(command->text).main;
    uint16_t bus_port = conf_port(command->text, "cluster-port");
    port = (uint16_t)luaL_optinteger(L, 4, port);
    if (bus_port == 0 && port > UINT16_MAX - 10000)
        host_error(L, "port %d is too high: the bus port (port + 10000) exceeds 65535", (int)port);
    command->u.add.port = port;
    command->u.add.bus_port = (uint16_t)luaL_optinteger(L, 7, bus_port ? bus_port : port + 10000);
}

/* core.conf_ports(host, text) -> { port =, bus_port = }: those that a redis.conf changes */
static int l_conf_ports(lua_State *L)
{
    uint16_t old_port;
    Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1);
    size_t size;
    const char *chars = luaL_checklstring(L, 2, &size);
    Slice conf = {chars, (uint32_t)size};
    ConfPorts ports = ports_read(conf);
    uint16_t port = ports.is_set ? ports.main : 0, bus_port = conf_port(conf, "cluster-port");
    sim_host_ip(sim, host, &old_port);
    lua_createtable(L, 0, 2);
    if (port != 0 && port != old_port) host_set_integer(L, "port", port);
    if (bus_port != 0 && bus_port != sim_host_bus_port(sim, host))
        host_set_integer(L, "bus_port", bus_port);
    return 1;
}

/* Reads the configuration file as the host's version does. */
static bool read_config(lua_State *L, Command *command, Error *err)
{
    Release release;
    if (!find_release(L, 8, &release, err)) return false;
    command->u.add.config = config_default_of(release);
    if (!config_read(&command->u.add.config, lua_tostring(L, 5), err)) return false;
    conf_change_version(&command->u.add.config, release_of_family(FAMILY_REDIS_7), command->text);
    return server_check_conf(command->text, release_family(release), err);
}

/* core.host_add(name, zone, ip, port or nil, conf text, how many hosts are coming, bus port or nil,
 * profile or nil) -> host number and port; nil and a sentence */
static int l_host_add(lua_State *L)
{
    Error err = {{0}};
    Script *script = host_of(L);
    Command command = {.kind = CMD_HOST_ADD, .host = HOST_NONE};
    check_name(L, 1, command.u.add.name, sizeof(command.u.add.name), "the name");
    check_name(L, 2, command.u.add.zone, sizeof(command.u.add.zone), "the zone");
    AddrState machine = check_ip(L, 3);
    command.u.add.ip = machine.ip;
    command.u.add.ip_name = machine.name;
    choose_level(script, luaL_optinteger(L, 6, 1));
    command.text = host_varied_conf(L, 5);
    choose_ports(L, &command);
    script->has_hosts = true;
    host_note_profile(script, luaL_optstring(L, 8, script->profile));
    uint32_t number;
    if (!read_config(L, &command, &err) || !host_try(L, &command, &number, &err)) {
        lua_pushnil(L);
        lua_pushstring(L, err.text);
        return 2;
    }
    lua_pushinteger(L, number);
    lua_pushinteger(L, command.u.add.port);
    return host_return_costly(L, 2);
}

/* core.real_place(number of a node) -> where real clients reach it: { ip, port, bus_port }; nil: nobody does */
static int l_real_place(lua_State *L)
{
    const ScriptOptions *options = &host_of(L)->options;
    lua_Integer number = luaL_checkinteger(L, 1), port = options->real_port + number - 1;
    Error err = {{0}};
    if (options->real_port == 0 && !options->pick_port) return 0;
    if (options->pick_port)
        port = options->pick_port(options->pick_port_state, (uint32_t)number, &err);
    if (port == 0) return host_error(L, "%s", err.text);
    if (port > UINT16_MAX - 10000)
        return host_error(
            L, "port %d is too high for a node: the bus port (port + 10000) exceeds 65535",
            (int)port);
    lua_createtable(L, 0, 3);
    host_set_integer(L, "ip", options->real_ip);
    host_set_integer(L, "port", (uint64_t)port);
    host_set_integer(L, "bus_port", (uint64_t)port + 10000);
    return 1;
}

/* core.real_name() -> the host name that nodes announce to real clients, or nil */
static int l_real_name(lua_State *L)
{
    lua_pushstring(L, host_of(L)->options.real_name);
    return 1;
}

/* core.has_real_clients() -> whether the run is served on real ports */
static int l_has_real_clients(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->options.real_ip != 0);
    return 1;
}

/* core.client_add(name, zone, ip, program) -> host number of the machine; nil and a sentence. With a program, the
 * machine stands for its real clients; "" is all programs. */
static int l_client_add(lua_State *L)
{
    Error err = {{0}};
    uint32_t number;
    Command command = {.kind = CMD_CLIENT_ADD, .host = HOST_NONE};
    check_name(L, 1, command.u.add.name, sizeof(command.u.add.name), "the name");
    check_name(L, 2, command.u.add.zone, sizeof(command.u.add.zone), "the zone");
    command.u.add.ip = (uint32_t)luaL_checkinteger(L, 3);
    if (!lua_isnoneornil(L, 4)) {
        command.text = slice_of(luaL_checkstring(L, 4));
        command.text2 = slice_of(GATE_EXTERNAL);
        host_of(L)->has_real_machine = true;
    }
    if (!host_try(L, &command, &number, &err)) {
        lua_pushnil(L);
        lua_pushstring(L, err.text);
        return 2;
    }
    lua_pushinteger(L, number);
    return 1;
}

/* nil, or why the simulator refused: lua/api decides whose mistake that is. */
static int submit_or_say(lua_State *L, const Command *command)
{
    Error err = {{0}};
    if (host_try(L, command, NULL, &err)) return 0;
    lua_pushstring(L, err.text);
    return 1;
}

/* core.process(what, host) -> nil, or why not and whether the host is booting: start, kill, power_off, wipe,
 * freeze, thaw, terminate, delete_data */
static int l_process(lua_State *L)
{
    static const char *const words[] = {"start", "kill",      "power_off",   "wipe", "freeze",
                                        "thaw",  "terminate", "delete_data", NULL};
    static const CommandKind kinds[] = {CMD_START,  CMD_KILL, CMD_KILL,      CMD_WIPE,
                                        CMD_FREEZE, CMD_THAW, CMD_TERMINATE, CMD_DELETE_DATA};
    int what = luaL_checkoption(L, 1, NULL, words);
    Command command = {.kind = kinds[what], .host = host_check_host(L, 2)};
    command.u.power = what == 2;
    if (submit_or_say(L, &command) == 0) return host_return_costly(L, 0);
    lua_pushboolean(L, sim_host_is_booting(host_of(L)->sim, command.host));
    return 2;
}

/* core.skips_restart(host) -> whether this branch omits the restart, because it is or undoes an omitted fault */
static int l_skips_restart(lua_State *L)
{
    lua_pushboolean(L, host_skips_restart(host_of(L), host_check_host(L, 1)));
    return 1;
}

/* core.form(plan) -> nil, or why not: new hosts start as one cluster (sim/world/form.c) */
static int l_form(lua_State *L)
{
    Command command = {.kind = CMD_FORM, .host = HOST_NONE, .text = host_text(L, 1)};
    int results = submit_or_say(L, &command);
    return results > 0 ? results : host_return_costly(L, 0);
}

/* core.write("nodes" | "conf", host, text) -> nil, or why not */
static int l_write(lua_State *L)
{
    static const char *const words[] = {"nodes", "conf", NULL};
    static const CommandKind kinds[] = {CMD_WRITE_NODES, CMD_WRITE_CONF};
    int what = luaL_checkoption(L, 1, NULL, words);
    Command command = {.kind = kinds[what], .host = host_check_host(L, 2)};
    command.text = command.kind == CMD_WRITE_CONF ? host_varied_conf(L, 3) : host_text(L, 3);
    return submit_or_say(L, &command);
}

/* core.slow(host, permille) */
static int l_slow(lua_State *L)
{
    Command command = {.kind = CMD_SLOW, .host = host_check_host(L, 1)};
    command.u.permille = (uint32_t)luaL_checkinteger(L, 2);
    host_submit(L, &command);
    return 0;
}

/* core.fill_disk(host, full) */
static int l_fill_disk(lua_State *L)
{
    Command command = {.kind = CMD_DISK_FULL, .host = host_check_host(L, 1)};
    command.u.number = lua_toboolean(L, 2) ? 1 : 0;
    host_submit(L, &command);
    return 0;
}

/* core.slow_disk(host, factor) */
static int l_slow_disk(lua_State *L)
{
    Command command = {.kind = CMD_DISK_SLOW, .host = host_check_host(L, 1)};
    command.u.number = (uint32_t)luaL_checkinteger(L, 2);
    host_submit(L, &command);
    return 0;
}

/* core.set_clock(host, behind, span) -> nil, or why not */
static int l_set_clock(lua_State *L)
{
    Command command = {.kind = CMD_CLOCK, .host = host_check_host(L, 1)};
    command.u.clock.behind = lua_toboolean(L, 2);
    command.u.clock.by = (SimSpan)luaL_checkinteger(L, 3);
    return submit_or_say(L, &command);
}

/* core.message_fault(from, to, kind, after, skip, delay) -> nil, or why not */
static int l_message_fault(lua_State *L)
{
    Command command = {.kind = CMD_MESSAGE_FAULT, .host = host_check_host(L, 1)};
    MessageFault *fault = &command.u.message;
    const char *kind = luaL_checkstring(L, 3);
    while (fault->kind < MSG_COUNT && strcmp(msg_word(fault->kind), kind) != 0) fault->kind++;
    fault->to = host_check_host(L, 2);
    fault->after = (SimTime)luaL_checkinteger(L, 4);
    fault->skip = (uint32_t)luaL_checkinteger(L, 5);
    fault->delay = (SimSpan)luaL_checkinteger(L, 6);
    return submit_or_say(L, &command);
}

/* core.drop_reply(host, program, count, only writes) -> nil, or why not */
static int l_drop_reply(lua_State *L)
{
    Command command = {.kind = CMD_DROP_REPLY, .host = host_check_host(L, 1)};
    if (lua_toboolean(L, 4)) command.text2 = slice_of(GATE_WRITES_ONLY);
    command.text = slice_of(luaL_checkstring(L, 2));
    command.u.number = (uint32_t)luaL_checkinteger(L, 3);
    return submit_or_say(L, &command);
}

/* core.set_machine(host, core_permille, cores, memory, bytes_per_s, boot_time, price,
 * fork_time, fsync_time) -> nil, or why not */
static int l_set_machine(lua_State *L)
{
    Command command = {.kind = CMD_MACHINE, .host = host_check_host(L, 1)};
    command.u.machine = (Machine){.core_permille = (uint32_t)luaL_checkinteger(L, 2),
                                  .cores = (uint16_t)luaL_checkinteger(L, 3),
                                  .memory = (uint64_t)luaL_checkinteger(L, 4),
                                  .bytes_per_s = (uint64_t)luaL_checkinteger(L, 5),
                                  .boot_time = (SimSpan)luaL_checkinteger(L, 6),
                                  .price = (uint64_t)luaL_checkinteger(L, 7),
                                  .fork_time = (SimSpan)luaL_checkinteger(L, 8),
                                  .fsync_time = (SimSpan)luaL_checkinteger(L, 9)};
    return submit_or_say(L, &command);
}

/* core.machine(host) -> core_permille, cores, memory, bytes_per_s, boot_time, price; what it has cost
 * so far, whether it costs now, whether it still boots, fork_time, fsync_time */
static int l_machine(lua_State *L)
{
    MachineState state = sim_machine(host_of(L)->sim, host_check_host(L, 1));
    const Machine *machine = &state.machine;
    const uint64_t numbers[] = {
        machine->core_permille, machine->cores, machine->memory, machine->bytes_per_s,
        machine->boot_time,     machine->price, state.spent};
    for (uint32_t i = 0; i < ARRAY_LENGTH(numbers); i++)
        lua_pushinteger(L, (lua_Integer)numbers[i]);
    lua_pushboolean(L, state.runs);
    lua_pushboolean(L, state.boots);
    lua_pushinteger(L, (lua_Integer)machine->fork_time);
    lua_pushinteger(L, (lua_Integer)machine->fsync_time);
    return ARRAY_LENGTH(numbers) + 4;
}

/* core.move(host, ip, port, bus port or 0) -> nil, or why not: where its process listens from the next
 * start on */
static int l_move(lua_State *L)
{
    Command command = {.kind = CMD_MOVE, .host = host_check_host(L, 1)};
    command.u.addr = check_ip(L, 2);
    command.u.addr.port = (uint16_t)luaL_checkinteger(L, 3);
    command.u.addr.bus_port = (uint16_t)luaL_checkinteger(L, 4);
    return submit_or_say(L, &command);
}

/* core.publish(host, ip as text, port, bus port, hairpin) -> nil, or why not */
static int l_publish(lua_State *L)
{
    Command command = {.kind = CMD_PUBLISH, .host = host_check_host(L, 1)};
    AddrState addr = {.port = (uint16_t)luaL_checkinteger(L, 3),
                      .bus_port = (uint16_t)luaL_checkinteger(L, 4)};
    if (addr_set_ip(&addr, slice_of(luaL_checkstring(L, 2))) == IP_NAME) addr.ip = 0;
    command.u.published.addr = addr;
    command.u.published.hairpin = lua_toboolean(L, 5) != 0;
    return submit_or_say(L, &command);
}

/* core.feed(host, bytes) -> nil, or why not */
static int l_feed(lua_State *L)
{
    Command command = {.kind = CMD_FEED, .host = host_check_host(L, 1)};
    command.u.bytes = (uint64_t)luaL_checkinteger(L, 2);
    return submit_or_say(L, &command);
}

/* --- network --- */

static NetProfile check_profile(lua_State *L, int arg)
{
    return (NetProfile){.latency = host_check_span(L, arg),
                        .jitter = host_check_span(L, arg + 1),
                        .bytes_per_s = (uint64_t)luaL_checkinteger(L, arg + 2),
                        .loss_ppm = (uint32_t)luaL_checkinteger(L, arg + 3)};
}

/* core.net_profile(latency, jitter, bytes per s, loss ppm) */
static int l_net_profile(lua_State *L)
{
    Command command = {.kind = CMD_NET_PROFILE, .host = HOST_NONE};
    command.u.profile = check_profile(L, 1);
    host_submit(L, &command);
    return 0;
}

/* core.zone_profile(zone, zone, latency, jitter, bytes per s, loss ppm) */
static int l_zone_profile(lua_State *L)
{
    Command command = {.kind = CMD_ZONE_PROFILE, .host = HOST_NONE};
    check_name(L, 1, command.u.zone.a, sizeof(command.u.zone.a), "the zone");
    check_name(L, 2, command.u.zone.b, sizeof(command.u.zone.b), "the zone");
    command.u.zone.profile = check_profile(L, 3);
    host_submit(L, &command);
    return 0;
}

void host_check_group(lua_State *L, int arg, uint64_t *words)
{
    luaL_checktype(L, arg, LUA_TTABLE);
    lua_Integer count = luaL_len(L, arg);
    for (lua_Integer i = 1; i <= count; i++) {
        lua_rawgeti(L, arg, i);
        bitset_add(words, host_check_host(L, lua_gettop(L)));
        lua_pop(L, 1);
    }
}

bool host_check_cluster(lua_State *L, int arg, uint64_t *words)
{
    if (lua_isnoneornil(L, arg)) return false;
    memset(words, 0, BITSET_WORDS_HOSTS * sizeof(*words));
    host_check_group(L, arg, words);
    sim_add_acquainted(host_of(L)->sim, words);
    return true;
}

/* core.rule_add(id, {from}, {to}, oneway, cut, latency, jitter, bytes per s, loss ppm) */
static int l_rule_add(lua_State *L)
{
    Command command = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    NetProfile profile = check_profile(L, 6);
    command.u.rule = (NetRule){.id = (uint32_t)luaL_checkinteger(L, 1),
                               .oneway = lua_toboolean(L, 4) != 0,
                               .cut = lua_toboolean(L, 5) != 0,
                               .latency = profile.latency,
                               .jitter = profile.jitter,
                               .bytes_per_s = profile.bytes_per_s,
                               .loss_ppm = profile.loss_ppm};
    host_check_group(L, 2, command.u.rule.from);
    host_check_group(L, 3, command.u.rule.to);
    host_submit(L, &command);
    return 0;
}

/* core.firewall_add(id, {from} or nil for everybody, {to}, bus, only new) */
static int l_firewall_add(lua_State *L)
{
    Command command = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    command.u.rule = (NetRule){.id = (uint32_t)luaL_checkinteger(L, 1),
                               .port = lua_toboolean(L, 4) ? PORT_BUS : PORT_CLIENTS,
                               .only_new = lua_toboolean(L, 5) != 0};
    if (lua_isnil(L, 2)) memset(command.u.rule.from, 0xFF, sizeof(command.u.rule.from));
    else host_check_group(L, 2, command.u.rule.from);
    host_check_group(L, 3, command.u.rule.to);
    host_submit(L, &command);
    return 0;
}

/* core.rule_remove(id) -> nil, or why not */
static int l_rule_remove(lua_State *L)
{
    Command command = {.kind = CMD_RULE_REMOVE, .host = HOST_NONE};
    command.u.rule.id = (uint32_t)luaL_checkinteger(L, 1);
    return submit_or_say(L, &command);
}

/* --- reading --- */

/* core.ended_badly(host) -> whether its process has exited with an error, and the RDB version of the data file that it
 * could not read, or 0 */
static int l_ended_badly(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1);
    lua_pushboolean(L, sim_host_ended_badly(sim, host));
    lua_pushinteger(L, sim_host_unreadable_rdb(sim, host));
    return 2;
}

static int l_status(lua_State *L)
{
    static const char *const words[] = {"absent", "running", "frozen", "dead"};
    lua_pushstring(L, words[sim_host_status(host_of(L)->sim, host_check_host(L, 1))]);
    return 1;
}

/* core.ip(host) -> its address as a number, its port, its bus port, its second port for clients or 0 */
static int l_ip(lua_State *L)
{
    AddrState addr = sim_host_addr(host_of(L)->sim, host_check_host(L, 1));
    lua_pushinteger(L, addr.ip);
    lua_pushinteger(L, addr.port);
    lua_pushinteger(L, addr.bus_port);
    lua_pushinteger(L, addr.other_port);
    return 4;
}

/* core.id(host) -> node ID, or nil before the first start */
static int l_id(lua_State *L)
{
    Sim *sim = host_of(L)->sim;
    NodeId node = sim_host_node(sim, host_check_host(L, 1));
    if (node == NODE_NONE) return 0;
    lua_pushstring(L, sim_node_id(sim, node));
    return 1;
}

static void set_bool(lua_State *L, const char *name, bool value)
{
    lua_pushboolean(L, value);
    lua_setfield(L, -2, name);
}

/* core.belief(host, other host) -> table, or nil when it does not run or does not know it */
static int l_belief(lua_State *L)
{
    Belief belief;
    Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1), other = host_check_host(L, 2);
    if (!sim_belief(sim, host, sim_host_node(sim, other), &belief)) return 0;
    lua_createtable(L, 0, 10);
    set_bool(L, "primary", (belief.flags & FLAG_PRIMARY) != 0);
    set_bool(L, "pfail", (belief.flags & FLAG_PFAIL) != 0);
    set_bool(L, "fail", (belief.flags & FLAG_FAIL) != 0);
    set_bool(L, "connected", belief.up || host == other);
    host_set_integer(L, "epoch", belief.epoch);
    host_set_integer(L, "slots", sim_slot_count(sim, belief.slots));
    host_set_integer(L, "offset", belief.offset);
    if (belief.primary != NODE_NONE)
        host_set_integer(L, "follows", sim_node_host(sim, belief.primary));
    return 1;
}

/* core.connected(host, other host): has it a connection of its own to the other? */
static int l_connected(lua_State *L)
{
    Belief belief;
    Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1), other = host_check_host(L, 2);
    bool known = sim_belief(sim, host, sim_host_node(sim, other), &belief);
    lua_pushboolean(L, known && belief.up);
    return 1;
}

/* core.bus_bytes() -> bytes of all messages of the cluster bus so far */
static int l_bus_bytes(lua_State *L)
{
    lua_pushinteger(L, (lua_Integer)sim_bus_bytes(host_of(L)->sim));
    return 1;
}

static uint16_t check_slot(lua_State *L, int arg)
{
    lua_Integer slot = luaL_checkinteger(L, arg);
    luaL_argcheck(L, slot >= 0 && slot < SLOT_COUNT, arg,
                  "a slot must be an integer from 0 to 16383");
    return (uint16_t)slot;
}

/* core.owner(slot), core.owner_among(slot, hosts) -> host or nil, of all or of the cluster of these hosts. They have
 * two names because the second also reads whom the nodes know (lua/api/base/readers.lua).
 * core.owner_seen(host, slot) -> host or nil */
static int l_owner(lua_State *L)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    bool is_one = host_check_cluster(L, 2, hosts);
    HostId owner = sim_owner_among(host_of(L)->sim, check_slot(L, 1), is_one ? hosts : NULL);
    if (owner == HOST_NONE) return 0;
    lua_pushinteger(L, owner);
    return 1;
}

static int l_owner_seen(lua_State *L)
{
    Sim *sim = host_of(L)->sim;
    NodeId node = sim_owner_seen(sim, host_check_host(L, 1), check_slot(L, 2));
    if (node == NODE_NONE) return 0;
    lua_pushinteger(L, sim_node_host(sim, node));
    return 1;
}

/* core.is_unclaimed(host, slot) -> whether it has the slot's not-claiming bit */
static int l_is_unclaimed(lua_State *L)
{
    lua_pushboolean(L, sim_is_unclaimed(host_of(L)->sim, host_check_host(L, 1), check_slot(L, 2)));
    return 1;
}

/* core.known(host) -> how many nodes it knows; 0 while it shakes hands with one */
static int l_known(lua_State *L)
{
    lua_pushinteger(L, sim_known(host_of(L)->sim, host_check_host(L, 1)));
    return 1;
}

/* core.ready(host) -> does it serve again? */
static int l_ready(lua_State *L)
{
    lua_pushboolean(L, sim_is_ready(host_of(L)->sim, host_check_host(L, 1)));
    return 1;
}

/* core.text("nodes" | "info" | "conf", host) */
static int l_text(lua_State *L)
{
    static const char *const words[] = {"nodes", "info", "conf", NULL};
    Sim *sim = host_of(L)->sim;
    int what = luaL_checkoption(L, 1, NULL, words);
    HostId host = host_check_host(L, 2);
    Text *text = host_scratch(L);
    if (what == 0) sim_nodes_text(sim, host, text);
    if (what == 1) sim_info_text(sim, host, text);
    if (what == 2) sim_conf_text(sim, host, text);
    host_charge_query(L, text->size, STEPS_MAX / 4 / HOSTS_MAX);
    lua_pushlstring(L, text_chars(text), text->size);
    return 1;
}

/* core.log(host [, lines to skip]) -> its log so far, and the number of all its lines */
static int l_log(lua_State *L)
{
    Error err = {{0}};
    Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1);
    if (!sim_keep_logs(sim, &err))
        return host_error(L, "log: the run cannot be replayed for its logs: %s", err.text);
    const ServerLog *log = sim_host_log(sim, host);
    Slice lines = log ? serverlog_since(log, (uint64_t)luaL_optinteger(L, 2, 0)) : slice_of("");
    host_charge_query(L, lines.size, STEPS_MAX / 4 / HOSTS_MAX);
    lua_pushlstring(L, lines.chars, lines.size);
    lua_pushinteger(L, log ? (lua_Integer)serverlog_count(log) : 0);
    return 2;
}

/* core.first_cluster(handle): the one that lines given by hand call c */
static int l_first_cluster(lua_State *L)
{
    lua_settop(L, 1);
    host_of(L)->cluster = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

/* core.belongs(host, is_member): whether it is c.n1 now, with c the first cluster */
static int l_belongs(lua_State *L)
{
    uint64_t *hosts = host_of(L)->cluster_hosts;
    HostId host = host_check_host(L, 1);
    if (lua_toboolean(L, 2)) bitset_add(hosts, host);
    else bitset_remove(hosts, host);
    return 0;
}

const luaL_Reg core_node_functions[] = {
    {"directive", l_directive},
    {"directives", l_directives},
    {"conf_ports", l_conf_ports},
    {"host_add", l_host_add},
    {"skips_restart", l_skips_restart},
    {"client_add", l_client_add},
    {"process", l_process},
    {"form", l_form},
    {"slow", l_slow},
    {"set_clock", l_set_clock},
    {"message_fault", l_message_fault},
    {"drop_reply", l_drop_reply},
    {"has_real_clients", l_has_real_clients},
    {"fill_disk", l_fill_disk},
    {"slow_disk", l_slow_disk},
    {"set_machine", l_set_machine},
    {"machine", l_machine},
    {"write", l_write},
    {"move", l_move},
    {"publish", l_publish},
    {"feed", l_feed},
    {"net_profile", l_net_profile},
    {"zone_profile", l_zone_profile},
    {"rule_add", l_rule_add},
    {"firewall_add", l_firewall_add},
    {"rule_remove", l_rule_remove},
    {"status", l_status},
    {"ended_badly", l_ended_badly},
    {"ip", l_ip},
    {"parse_ip", l_parse_ip},
    {"look_up", l_look_up},
    {"main_port", l_main_port},
    {"id", l_id},
    {"belief", l_belief},
    {"connected", l_connected},
    {"bus_bytes", l_bus_bytes},
    {"real_place", l_real_place},
    {"real_name", l_real_name},
    {"owner", l_owner},
    {"owner_among", l_owner},
    {"owner_seen", l_owner_seen},
    {"is_unclaimed", l_is_unclaimed},
    {"known", l_known},
    {"ready", l_ready},
    {"text", l_text},
    {"log", l_log},
    {"first_cluster", l_first_cluster},
    {"belongs", l_belongs},
    {NULL, NULL},
};
