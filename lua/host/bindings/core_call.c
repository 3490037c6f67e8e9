/* core_call.c -- the part of `core` about clients: connections, command lines, replies as Lua
 * values and as redis-cli prints them. */
#include "lua/host/host.h"

#include "sim/analysis/branch/losses.h"
#include "sim/base/resp/resp_output.h"
#include "sim/world/query/credentials.h"
#include "sim/world/query/databases.h"
#include "sim/world/workload/messages.h"

#include <stdlib.h>
#include <string.h>

#define OUTPUT_MAX       (8U << 20)  /* bytes of a reply that the terminal gets as text */
#define OUTPUT_VALUE_MAX (64U << 10) /* and as a value */

typedef enum ReplyForm { FORM_VALUE, FORM_CLI, FORM_TERMINAL, FORM_PIPE, FORM_COUNT } ReplyForm;

/* --- replies as Lua values: nil inside an array is false, maps are tables by their keys --- */

static void push_value(lua_State *L, const RespValues *values, uint32_t index);

static void push_elements(lua_State *L, const RespValues *values, uint32_t index)
{
    const RespValue *value = &values->items[index];
    uint32_t child = index + 1;
    lua_createtable(L, (int)value->count, 0);
    luaL_checkstack(L, 4, "a reply is nested too deeply");
    for (uint32_t i = 0; i < value->count; i++) {
        push_value(L, values, child);
        child = values->items[child].next;
        if (value->kind == RESP_MAP) {
            push_value(L, values, child);
            child = values->items[child].next;
            lua_rawset(L, -3);
            continue;
        }
        if (lua_isnil(L, -1)) {
            lua_pop(L, 1);
            lua_pushboolean(L, 0);
        }
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
}

static void push_value(lua_State *L, const RespValues *values, uint32_t index)
{
    const RespValue *value = &values->items[index];
    switch (value->kind) {
    case RESP_INTEGER: lua_pushinteger(L, value->integer); break;
    case RESP_BOOL: lua_pushboolean(L, value->integer != 0); break;
    case RESP_NULL: lua_pushnil(L); break;
    case RESP_ARRAY:
    case RESP_MAP:
    case RESP_SET:
    case RESP_PUSH: push_elements(L, values, index); break;
    case RESP_STATUS:
    case RESP_ERROR:
    case RESP_BULK:
    case RESP_DOUBLE:
    case RESP_BIGNUM:
        lua_pushlstring(L, value->text.size ? value->text.chars : "", value->text.size);
    }
}

/* Pushes the value of a reply (nil if it is large), its output, and whether that was cut. */
static void push_output(lua_State *L, RespValues *values, uint32_t size, ReplyForm form)
{
    Text *text = host_scratch(L);
    Slice *root = &values->items[0].text;
    if (root->size > OUTPUT_MAX) root->size = OUTPUT_MAX + 1;
    resp_cli_output(host_text(L, 2), values, form == FORM_PIPE ? RESP_TO_PIPE : RESP_TO_TERMINAL,
                    text);
    if (root->size > OUTPUT_VALUE_MAX) root->size = OUTPUT_VALUE_MAX;
    if (size <= OUTPUT_VALUE_MAX || values->items[0].kind == RESP_ERROR) push_value(L, values, 0);
    else lua_pushnil(L);
    lua_pushlstring(L, text_chars(text), text->size < OUTPUT_MAX ? text->size : OUTPUT_MAX);
    lua_pushboolean(L, text->size > OUTPUT_MAX);
}

/* Pushes "done" or "error" and the reply; returns how many values. */
static int push_reply(lua_State *L, uint32_t call, ReplyForm form)
{
    RespValues values = {0};
    Text text = {0};
    Error err;
    uint32_t used;
    if (resp_read(sim_call_resp(host_of(L)->sim, call), &values, &used, &err, NULL) != RESP_DONE) {
        lua_pushliteral(L, "lost");
        return 1;
    }
    bool is_error = values.items[0].kind == RESP_ERROR;
    int top = lua_gettop(L);
    lua_pushstring(L, is_error && form != FORM_CLI ? "error" : "done");
    if (form == FORM_CLI) {
        resp_cli_reply(lua_tostring(L, 2), &values, &text); /* the arguments of l_call are here */
        lua_pushlstring(L, text_chars(&text), text.size);
    } else if (form == FORM_VALUE) {
        push_value(L, &values, 0);
    } else {
        push_output(L, &values, used, form);
    }
    text_deinit(&text);
    array_deinit(NULL, &values);
    return lua_gettop(L) - top;
}

/* --- calls --- */

static int push_outcome(lua_State *L, uint32_t call, ReplyForm form)
{
    CallStatus result = sim_call_status(host_of(L)->sim, call, NULL);
    if (result == CALL_DONE) return push_reply(L, call, form);
    if (result == CALL_PENDING) {
        Command command = {.kind = CMD_CALL_CANCEL, .host = HOST_NONE};
        command.u.number = call;
        host_submit(L, &command);
        lua_pushliteral(L, "late");
    } else {
        lua_pushstring(L, result == CALL_REFUSED ? "refused" : "lost");
    }
    return 1;
}

static int after_call(lua_State *L, int status, lua_KContext context)
{
    (void)status;
    uint32_t call = (uint32_t)(context / FORM_COUNT);
    int values = push_outcome(L, call, (ReplyForm)(context % FORM_COUNT));
    sim_forget_call(host_of(L)->sim, call);
    return values;
}

static ReplyForm form_of(lua_State *L, int arg)
{
    if (lua_type(L, arg) != LUA_TSTRING) return lua_toboolean(L, arg) ? FORM_CLI : FORM_VALUE;
    return slice_is(host_text(L, arg), "raw") ? FORM_PIPE : FORM_TERMINAL;
}

/* core.call(limit, line, host, connection, cli, trusted, workload): waits for the reply, at most so
 * long; on a connection of its own when that is nil, or by the library of a workload. Returns "done"
 * and the reply, "error" and its text, "refused", "lost" or "late"; with cli true "done" and what
 * redis-cli prints. With cli "terminal" or "raw", the status is followed by the results of push_output. */
static int l_call(lua_State *L)
{
    Script *script = host_of(L);
    Command command = {.kind = CMD_CALL, .host = HOST_NONE, .text = host_text(L, 2)};
    if (!lua_isnoneornil(L, 7)) {
        command.kind = CMD_CLIENT_CALL;
        command.u.number = (uint32_t)luaL_checkinteger(L, 7);
    } else if (lua_isnoneornil(L, 4)) {
        command.host = host_check_host(L, 3);
        if (lua_toboolean(L, 6)) command.text2 = slice_of(CALL_TRUSTED);
    } else {
        command.kind = CMD_CONN_CALL;
        command.u.number = (uint32_t)luaL_checkinteger(L, 4);
    }
    if (!lua_isyieldable(L)) {
        return host_error(L, "cannot wait inside a callback of a library function or a metamethod");
    }
    SimTime limit = host_wake_time(L);
    uint32_t call = host_submit(L, &command);
    Task *task = &script->tasks.items[script->current];
    task->wait = WAIT_CALL;
    task->time = limit;
    task->call = call;
    task->order = ++script->orders;
    lua_KContext context = (lua_KContext)call * FORM_COUNT + (lua_KContext)form_of(L, 5);
    return lua_yieldk(L, 0, context, after_call);
}

/* core.connect(host, client, trusted, to its second port) -> number of a connection;
 * from the host's own machine when
 * there is no client, and then perhaps by somebody who knows the password */
static int l_connect(lua_State *L)
{
    Command command = {.kind = CMD_CONNECT, .host = host_check_host(L, 1)};
    if (lua_toboolean(L, 3)) command.text = slice_of(CALL_TRUSTED);
    if (lua_toboolean(L, 4)) command.text = slice_of(CALL_OTHER_PORT);
    if (!lua_isnoneornil(L, 2)) {
        command.kind = CMD_CLIENT_CONNECT;
        command.u.number = command.host;
        command.host = host_check_host(L, 2);
    }
    lua_pushinteger(L, host_submit(L, &command));
    return 1;
}

/* core.disconnect(connection) */
static int l_disconnect(lua_State *L)
{
    Command command = {.kind = CMD_DISCONNECT, .host = HOST_NONE};
    command.u.number = (uint32_t)luaL_checkinteger(L, 1);
    host_submit(L, &command);
    return 0;
}

/* core.next_message(connection) -> "done", the message as a list, and its time of arrival; "none"; "lost" or "refused"
 * when no more can come; or "overflow", how many were dropped, and the limit in bytes */
static int l_next_message(lua_State *L)
{
    static const char *const words[] = {[RECEIVE_READ] = "done",
                                        [RECEIVE_NONE] = "none",
                                        [RECEIVE_CLOSED] = "lost",
                                        [RECEIVE_REFUSED] = "refused",
                                        [RECEIVE_OVERFLOW] = "overflow"};
    ReceivedMessage message;
    uint32_t conn = (uint32_t)luaL_checkinteger(L, 1), used;
    ReceiveStatus status = sim_next_message(host_of(L)->sim, conn, &message);
    lua_pushstring(L, words[status]);
    if (status == RECEIVE_OVERFLOW) {
        lua_pushinteger(L, message.dropped);
        lua_pushinteger(L, MESSAGES_UNREAD_MAX);
        return 3;
    }
    if (status != RECEIVE_READ) return 1;
    RespValues values = {0};
    Error err;
    RespStatus read = resp_read(message.resp, &values, &used, &err, NULL);
    SIM_ASSERT(read == RESP_DONE); /* it was read when it arrived */
    push_value(L, &values, 0);
    array_deinit(NULL, &values);
    lua_pushinteger(L, (lua_Integer)message.time);
    return 3;
}

/* core.credentials(host, "admin" | "migrate") -> user and password; nil when none are needed, false
 * when they are not known */
static int l_credentials(lua_State *L)
{
    static const char *const purposes[] = {"admin", "migrate", NULL};
    Credentials found = sim_credentials(host_of(L)->sim, host_check_host(L, 1),
                                        (CredentialsPurpose)luaL_checkoption(L, 2, NULL, purposes));
    if (found.status == CREDENTIALS_NOT_NEEDED) return 0;
    if (found.status == CREDENTIALS_UNKNOWN) {
        lua_pushboolean(L, 0);
        return 1;
    }
    lua_pushlstring(L, found.user.chars, found.user.size);
    lua_pushlstring(L, found.password.chars, found.password.size);
    return 2;
}

/* core.databases(host) -> how many databases its server has; 1 while it is down */
static int l_databases(lua_State *L)
{
    lua_pushinteger(L, sim_database_count(host_of(L)->sim, host_check_host(L, 1)));
    return 1;
}

/* core.has_replication_password(replica, primary) -> false when it needs a masterauth and has none */
static int l_has_replication_password(lua_State *L)
{
    lua_pushboolean(L, sim_has_replication_password(host_of(L)->sim, host_check_host(L, 1),
                                                    host_check_host(L, 2)));
    return 1;
}

/* --- the ledger --- */

static void push_lost(lua_State *L, const Ledger *ledger, const LostWrite *lost)
{
    lua_createtable(L, 0, 8);
    lua_pushinteger(L, lost->number);
    lua_setfield(L, -2, "number");
    lua_pushstring(L, ledger_key(ledger, lost->key));
    lua_setfield(L, -2, "key");
    lua_pushinteger(L, (lua_Integer)lost->value);
    lua_setfield(L, -2, "value");
    lua_pushinteger(L, lost->client);
    lua_setfield(L, -2, "client");
    lua_pushinteger(L, lost->by);
    lua_setfield(L, -2, "by");
    lua_pushinteger(L, (lua_Integer)lost->acked);
    lua_setfield(L, -2, "acked");
    lua_pushinteger(L, lost->window);
    lua_setfield(L, -2, "window");
    lua_pushstring(L, loss_word(lost->window));
    lua_setfield(L, -2, "word");
}

/* Scenarios often ask several times at one moment, and each ledger reads the whole trace. */
static const Ledger *judge(Script *script, const LedgerQuery *query)
{
    if (sim_is_unchanged(script->sim, REVISION_OWN, script->ledger_query.revision) &&
        memcmp(query, &script->ledger_query, sizeof(*query)) == 0)
        return script->ledger;
    script->ledger_query = *query;
    ledger_destroy(script->ledger);
    script->ledger = ledger_create(query->margin);
    if (query->is_limited) ledger_limit(script->ledger, query->clients);
    losses_judge(script->ledger, script->sim, query->is_limited ? query->hosts : NULL);
    return script->ledger;
}

/* core.ledger(margin [, hosts, clients]) -> how many writes were acknowledged, and a list of those that
 * are lost; of all clients, or of these, who talk to the cluster of these hosts */
static int l_ledger(lua_State *L)
{
    Script *script = host_of(L);
    LedgerQuery query = {.now = sim_now(script->sim),
                         .events = sim_event_count(script->sim),
                         .records = trace_count(sim_trace(script->sim)),
                         .revision = sim_revision(script->sim, REVISION_OWN),
                         .margin = host_check_span(L, 1)};
    host_charge_query(L, 4 * query.records, STEPS_MAX / 100);
    query.is_limited = host_check_cluster(L, 2, query.hosts);
    if (query.is_limited) host_check_group(L, 3, query.clients);
    const Ledger *ledger = judge(script, &query);
    lua_pushinteger(L, (lua_Integer)ledger_acked(ledger));
    uint32_t count = ledger_lost_count(ledger);
    lua_createtable(L, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        push_lost(L, ledger, ledger_lost(ledger, i));
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    return 2;
}

const luaL_Reg core_call_functions[] = {{"ledger", l_ledger},
                                        {"call", l_call},
                                        {"connect", l_connect},
                                        {"disconnect", l_disconnect},
                                        {"next_message", l_next_message},
                                        {"credentials", l_credentials},
                                        {"databases", l_databases},
                                        {"has_replication_password", l_has_replication_password},
                                        {NULL, NULL}};
