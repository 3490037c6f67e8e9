/* admin_setslot.c -- CLUSTER SETSLOT (§9.1, §9.2, §9.7).
 *
 * With the rule setslot-replicated (§13.5) the replicas carry it out first: setslot.c of the server asks
 * admin_setslot_allows, and gives the command to them. A replica does not check again who owns the slot. */
#include "sim/cluster/admin/admin_call.h"
#include "sim/cluster/election.h"
#include "sim/cluster/epoch.h"
#include "sim/cluster/link.h"
#include "sim/cluster/log/logevent.h"
#include "sim/cluster/table/openslots.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/slots.h"
#include "sim/config/rule.h"

#define TIMEOUT_MS 2000 /* for the replicas */

typedef enum SetSlotForm { FORM_MIGRATING, FORM_IMPORTING, FORM_STABLE, FORM_NODE } SetSlotForm;

typedef struct SetSlot {
    SetSlotForm form;
    uint32_t slot;
    NodeId node; /* not of STABLE */
    uint64_t timeout_ms;
} SetSlot;

/* Keys in one slot. Simplified: without a keyspace (NodeFacts.slot_keys) every single slot counts
 * as empty, so that resharding can be practised. */
static uint32_t keys_in_slot(const AdminCall *call, uint32_t slot)
{
    const uint32_t *keys = call->env->facts->slot_keys;
    return keys ? keys[slot] : 0;
}

/* --- what is asked for --- */

/* The node of MIGRATING and IMPORTING. */
static bool find_target(AdminCall *call, NodeId *node)
{
    PeerRef ref = admin_find(call, call->argv[4]);
    if (ref & PEER_HANDSHAKE) {
        admin_error(call, "I don't know about node %.*s", (int)call->argv[4].size,
                    call->argv[4].chars);
        return false;
    }
    if (call->self->peers[ref].flags & FLAG_REPLICA) {
        admin_error(call, "Target node is not a master");
        return false;
    }
    if (ref == call->self->self && rule_on(call->env->rules, RULE_SETSLOT_NOT_TO_SELF)) {
        admin_error(call, "Target node is myself");
        return false;
    }
    *node = ref;
    return true;
}

static bool check_open(AdminCall *call, SetSlot *request)
{
    bool is_mine = call->self->owner[request->slot] == call->self->self;
    if (request->form == FORM_MIGRATING && !is_mine && node_is_primary(call->self)) {
        admin_error(call, "I'm not the owner of hash slot %u", request->slot);
        return false;
    }
    if (request->form == FORM_IMPORTING && is_mine) {
        admin_error(call, "I'm already the owner of hash slot %u", request->slot);
        return false;
    }
    return find_target(call, &request->node);
}

static bool check_node(AdminCall *call, SetSlot *request)
{
    const Node *self = call->self;
    NodeId me = self->self;
    if (!admin_find_node(call, call->argv[4], &request->node)) return false;
    if (self->peers[request->node].flags & FLAG_REPLICA) {
        admin_error(call, "Target node is not a master");
        return false;
    }
    bool leaves_me = self->owner[request->slot] == me && request->node != me;
    if (leaves_me && keys_in_slot(call, request->slot) > 0) {
        admin_error(call,
                    "Can't assign hashslot %u to a different node while I still hold keys for this "
                    "hash slot.",
                    request->slot);
        return false;
    }
    return true;
}

/* In 7.0 the number of arguments is fixed. Valkey passes over words that it does not know. */
static bool read_form(const AdminCall *call, SetSlotForm *form, uint32_t *used)
{
    static const struct {
        const char *word;
        uint32_t argc;
    } rows[] = {
        [FORM_MIGRATING] = {"migrating", 5},
        [FORM_IMPORTING] = {"importing", 5},
        [FORM_STABLE] = {"stable", 4},
        [FORM_NODE] = {"node", 5},
    };
    bool takes_more = rule_on(call->env->rules, RULE_SETSLOT_REPLICATED);
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (!slice_is(call->argv[3], rows[i].word)) continue;
        *form = (SetSlotForm)i;
        *used = rows[i].argc;
        return call->argc == *used || (takes_more && call->argc > *used);
    }
    return false;
}

static bool read_timeout(AdminCall *call, uint32_t used, uint64_t *timeout_ms)
{
    *timeout_ms = TIMEOUT_MS;
    for (uint32_t i = used; i < call->argc; i++) {
        int64_t value;
        if (!slice_is(call->argv[i], "timeout")) continue;
        if (++i == call->argc) {
            admin_error(call, "Missing timeout value");
            return false;
        }
        if (!slice_integer(call->argv[i], &value)) {
            admin_error(call, "timeout is not an integer or out of range");
            return false;
        }
        if (value < 0) {
            admin_error(call, "timeout is negative");
            return false;
        }
        *timeout_ms = (uint64_t)value;
    }
    return true;
}

/* False after an error reply. */
static bool read(AdminCall *call, SetSlot *request)
{
    uint32_t used;
    if (!node_is_primary(call->self) && !call->obeys) {
        admin_error(call, "Please use SETSLOT only with masters.");
        return false;
    }
    if (!admin_read_slot(call, call->argv[2], &request->slot)) return false;
    if (!read_form(call, &request->form, &used)) {
        admin_error(call,
                    "Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP");
        return false;
    }
    bool fine = true;
    if (request->form == FORM_NODE) fine = check_node(call, request);
    else if (request->form != FORM_STABLE) fine = check_open(call, request);
    return fine && read_timeout(call, used, &request->timeout_ms);
}

bool admin_setslot_allows(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env,
                          uint64_t *timeout_ms)
{
    SetSlot request;
    AdminCall call = {.self = self, .argc = argc, .argv = argv, .reply = reply, .env = env};
    if (!read(&call, &request)) return false;
    *timeout_ms = request.timeout_ms;
    return true;
}

/* --- carrying it out --- */

/* The effects in the order of §9.1: the mark, the slot, the last slot lost, the end of an import. */
static void assign(AdminCall *call, uint32_t slot, NodeId node)
{
    Node *self = call->self;
    NodeEnv *env = call->env;
    NodeId me = node_owner_here(self);
    bool was_mine = self->owner[slot] == me;
    if (keys_in_slot(call, slot) == 0) openslots_close(self, slot, false);
    slots_assign_one(self, slot, node, env);

    bool lost_last = was_mine && node != me && self->peers[me].slot_count == 0;
    if (lost_last && self->cfg.allow_replica_migration) {
        LOG_EVENT(env, LOG_SET_LAST_SLOT, .node = node);
        election_follow(self, node, ROLE_LOST_SLOTS, env);
        self->before_sleep |= SLEEP_SAVE | SLEEP_STATE | SLEEP_FSYNC;
    } else if (lost_last && node_is_primary(self)) {
        LOG_EVENT(env, LOG_NOW_EMPTY, .node = node);
    }
    if (node != me || openslots_peer(self, slot, true) == NODE_NONE) return;
    if (node == self->self && epoch_bump(self, env))
        LOG_EVENT(env, LOG_IMPORT_EPOCH, .numbers = {slot});
    openslots_close(self, slot, true);
    if (node != self->self) return;
    if (rule_on(env->rules, RULE_SETSLOT_REPLICATED)) self->before_sleep |= SLEEP_TELL;
    else link_broadcast_pong(self, PONG_TO_ALL, env);
}

void admin_setslot(AdminCall *call)
{
    static const LogEvent events[] = {[FORM_MIGRATING] = LOG_SET_MIGRATING,
                                      [FORM_IMPORTING] = LOG_SET_IMPORTING,
                                      [FORM_STABLE] = LOG_SET_STABLE,
                                      [FORM_NODE] = LOG_SET_NODE};
    SetSlot request = {.node = NODE_NONE};
    Node *self = call->self;
    if (!read(call, &request)) return;
    LOG_EVENT(call->env, events[request.form], .node = request.node, .numbers = {request.slot});
    switch (request.form) {
    case FORM_MIGRATING:
    case FORM_IMPORTING:
        openslots_open(self, request.slot, request.node, request.form == FORM_IMPORTING, call->env);
        break;
    case FORM_STABLE:
        openslots_close(self, request.slot, false);
        openslots_close(self, request.slot, true);
        break;
    case FORM_NODE: assign(call, request.slot, request.node); break;
    }
    self->before_sleep |= SLEEP_SAVE | SLEEP_STATE;
    admin_ok(call);
}

void admin_setslot_obey(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env)
{
    AdminCall call = {
        .self = self, .argc = argc, .argv = argv, .reply = reply, .env = env, .obeys = true};
    admin_setslot(&call);
}
