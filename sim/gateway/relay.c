/* relay.c -- see relay.h. */
#include "sim/gateway/relay.h"

#include "sim/gateway/exec_reply.h"
#include "sim/world/external/gate.h"
#include "sim/world/external/gate_peer.h"

typedef enum ItemKind { ITEM_BYTES, ITEM_REQUEST, ITEM_FINISH } ItemKind;

struct RelayItem {
    RelayItem *next;
    ItemKind kind;
    SplitCommand command; /* which command this queued input is, if it is one request */
    Text bytes;
    uint64_t requests; /* how many requests for the node end within this queued input */
    Slices words;      /* the arguments, if this queued input is one request */
    Text scratch;
    bool follows_multi; /* the request came after a MULTI, so it may belong to a transaction */
    bool has_begun;     /* a SLOTSCOPE has passed its ACL check, or an EXEC was sent to the node */
    bool is_done;       /* the gateway's own reply to this request is complete */
    uint32_t position; /* in a transaction: how many commands the node had queued before this one */
    ControlCall call;
    Reply reply;
};

static Slice slice_of_text(const Text *text)
{
    return (Slice){text_chars(text), text->size};
}

/* --- items --- */

static void append_item(RelayItems *items, RelayItem *item)
{
    item->next = NULL;
    *(items->last ? &items->last->next : &items->first) = item;
    items->last = item;
    items->count++;
}

static RelayItem *push_item(Relay *relay, ItemKind kind, Slice bytes, uint64_t requests)
{
    RelayItem *item = mem_alloc(NULL, sizeof(*item));
    *item = (RelayItem){.kind = kind, .requests = requests, .reply.protocol = 2};
    if (bytes.size > 0) text_append_bytes(&item->bytes, bytes.chars, bytes.size);
    append_item(&relay->queue, item);
    relay->queued_bytes += sizeof(*item) + bytes.size;
    return item;
}

static void remove_first(RelayItems *items)
{
    RelayItem *item = items->first;
    items->first = item->next;
    if (!items->first) items->last = NULL;
    items->count--;
    text_deinit(&item->bytes);
    text_deinit(&item->scratch);
    array_deinit(NULL, &item->words);
    reply_deinit(&item->reply);
    mem_free(NULL, item, sizeof(*item));
}

static void clear_queue(Relay *relay)
{
    while (relay->queue.first) remove_first(&relay->queue);
    relay->scanned = NULL;
    relay->queued_bytes = 0;
}

static void end_transaction(Relay *relay)
{
    while (relay->transaction.first) remove_first(&relay->transaction);
    relay->is_aborted = false;
}

/* --- the two streams --- */

static void pass_now(Relay *relay, Slice bytes, uint64_t requests)
{
    relay->passed += bytes.size;
    relay->sink->pass(relay->state, bytes, requests);
}

static void pass(Relay *relay, Slice bytes, uint64_t requests)
{
    if (relay->unsent_login.size > 0) {
        pass_now(relay, slice_of_text(&relay->unsent_login), 1);
        text_deinit(&relay->unsent_login);
        relay->drop_lines++;
    }
    pass_now(relay, bytes, requests);
}

static void send(Relay *relay, Slice bytes)
{
    if (bytes.size > 0) relay->sink->send(relay->state, bytes);
}

static void forward(Relay *relay, Slice bytes)
{
    relay->forwarded += bytes.size;
    while (relay->drop_lines > 0 && bytes.size > 0) {
        relay->drop_lines -= bytes.chars[0] == '\n';
        bytes = (Slice){bytes.chars + 1, bytes.size - 1};
    }
    send(relay, bytes);
}

void relay_give(Relay *relay, Slice bytes)
{
    uint64_t room = relay->has_limit ? relay->limit - relay->forwarded : bytes.size;
    uint32_t size = room < bytes.size ? (uint32_t)room : bytes.size;
    forward(relay, (Slice){bytes.chars, size});
    if (size < bytes.size) text_append_bytes(&relay->held, bytes.chars + size, bytes.size - size);
}

static void set_limit(Relay *relay, bool has_limit, uint64_t limit)
{
    Text held = relay->held;
    relay->held = (Text){0};
    relay->has_limit = has_limit;
    relay->limit = limit;
    relay_give(relay, slice_of_text(&held));
    text_deinit(&held);
}

/* --- the node --- */

static GatePeer peer_of(const Relay *relay)
{
    return sim_gate_peer(relay->control->sim, relay->host, relay->conn);
}

static const AclUsers *users_of(const Relay *relay)
{
    return sim_gate_users(relay->control->sim, relay->host);
}

static bool is_frozen(const Relay *relay)
{
    return sim_host_status(relay->control->sim, relay->host) == PROCESS_IS_FROZEN;
}

static bool has_executed_all(const Relay *relay, const GatePeer *peer)
{
    return peer->is_known && peer->is_idle && peer->bytes_in == relay->passed;
}

static void set_user(Relay *relay, const AclUser *user)
{
    text_clear(&relay->user);
    if (user) text_append_bytes(&relay->user, user->name.chars, user->name.size);
}

static void follow_peer(Relay *relay, const GatePeer *peer)
{
    if (!peer->is_known) return;
    relay->protocol = peer->protocol;
    if (!relay->has_own_login) set_user(relay, peer->user);
}

/* Returns true if the gateway can send its own reply now without breaking the order: all earlier requests are answered,
 * and no message from the node is half forwarded. Holds back the node's later output, such as pushes. */
static bool reach_turn(Relay *relay, const GatePeer *peer)
{
    if (relay->has_limit) return relay->forwarded == relay->limit;
    if (!peer->is_known) /* the node has not yet accepted the connection, or has closed it */
        return relay->passed == relay->settled &&
               sim_gate_is_powered(relay->control->sim, relay->conn);
    if (!has_executed_all(relay, peer)) return false;
    relay->settled = relay->passed;
    if (relay->unsent_login.size == 0 && !relay->scanned) relay->has_own_login = false;
    set_limit(relay, true, peer->bytes_out);
    return relay->forwarded == relay->limit;
}

/* --- SLOTSCOPE --- */

static bool permit(Relay *relay, RelayItem *item)
{
    const AclUsers *users = users_of(relay);
    const AclUser *user = users ? acl_find(users, slice_of_text(&relay->user)) : NULL;
    if (relay->user.size == 0) user = NULL;
    item->reply.protocol = relay->protocol;
    item->has_begun = control_permits(user, &item->words, &item->reply);
    item->is_done = !item->has_begun;
    return item->has_begun;
}

static bool obey(Relay *relay, RelayItem *item)
{
    if (!item->is_done && (item->has_begun || permit(relay, item)))
        item->is_done = control_call(relay->control, &item->call, &item->words, &item->reply);
    return item->is_done;
}

static void join_transaction(Relay *relay, RelayItem *item, const GatePeer *peer)
{
    if (!permit(relay, item)) {
        relay->is_aborted = true;
        send(relay, slice_of_text(&item->reply.out));
        return;
    }
    RelayItem *queued = mem_alloc(NULL, sizeof(*queued)); /* takes over the item's buffers */
    *queued = *item;
    queued->position = peer->queued;
    *item = (RelayItem){.next = item->next};
    append_item(&relay->transaction, queued);
    send(relay, slice_of("+QUEUED\r\n"));
}

static bool answer_control(Relay *relay, RelayItem *item)
{
    GatePeer peer = peer_of(relay);
    if (relay->sink->is_congested(relay->state) || !reach_turn(relay, &peer)) return false;
    follow_peer(relay, &peer);
    bool is_done = true;
    if (peer.in_multi && !item->has_begun && !item->is_done) {
        join_transaction(relay, item, &peer);
    } else {
        is_done = obey(relay, item);
        if (is_done && !peer.is_muted && !peer.skips_reply)
            send(relay, slice_of_text(&item->reply.out));
        /* CLIENT REPLY SKIP applied to SLOTSCOPE, which the node never saw. Make it skip a PING's reply instead. */
        if (is_done && peer.skips_reply) pass(relay, slice_of("*1\r\n$4\r\nPING\r\n"), 1);
    }
    set_limit(relay, false, 0);
    return is_done;
}

/* --- transactions --- */

/* Executes the SLOTSCOPE requests of the transaction. Returns false while one of them is still running. */
static bool obey_transaction(Relay *relay)
{
    for (RelayItem *item = relay->transaction.first; item; item = item->next) {
        if (!obey(relay, item)) return false;
    }
    return true;
}

static void send_exec_reply(Relay *relay, ExecReply *exec)
{
    Text out = {0};
    if (relay->is_aborted) {
        exec_reply_abort(exec, &out);
    } else {
        exec_reply_begin(exec, relay->transaction.count, &out);
        for (RelayItem *item = relay->transaction.first; item && exec->has_run; item = item->next) {
            exec_reply_insert(exec, item->position, slice_of_text(&item->reply.out), &out);
        }
    }
    exec_reply_end(exec, &out);
    relay->forwarded += relay->held.size;
    send(relay, slice_of_text(&out));
    text_deinit(&out);
    text_deinit(&relay->held);
}

/* Handles EXEC for a transaction with SLOTSCOPE requests. They run after the node's commands, and their replies are
 * inserted into the reply to EXEC. Returns false while it has to wait. */
static bool answer_exec(Relay *relay, RelayItem *item)
{
    GatePeer peer = peer_of(relay);
    if (!item->has_begun) {
        if (!reach_turn(relay, &peer)) return false;
        Slice discard = slice_of("*1\r\n$7\r\nDISCARD\r\n");
        set_limit(relay, true, relay->forwarded);
        pass(relay, relay->is_aborted ? discard : slice_of_text(&item->bytes), 1);
        item->has_begun = true;
        return false;
    }
    if (!item->is_done) {
        bool has_all = relay->forwarded + relay->held.size == peer.bytes_out;
        ExecReply exec = exec_reply_find(slice_of_text(&relay->held));
        item->is_done = exec.is_found || (has_executed_all(relay, &peer) && has_all);
        if (!item->is_done) return false;
    }
    bool has_run = exec_reply_find(slice_of_text(&relay->held)).has_run;
    if (has_run && !obey_transaction(relay)) return false;
    ExecReply exec = exec_reply_find(slice_of_text(&relay->held));
    send_exec_reply(relay, &exec);
    set_limit(relay, false, 0);
    end_transaction(relay);
    return true;
}

/* --- a frozen node --- */

/* Logs the client in for AUTH or HELLO before the node has executed it. Returns false if the credentials are wrong. */
static bool log_in(Relay *relay, const RelayItem *item)
{
    ControlLogin login;
    const AclUser *user =
        control_read_login(&item->words, &login) ? control_log_in(users_of(relay), &login) : NULL;
    if (!user) return false;
    set_user(relay, user);
    relay->has_own_login = true;
    return true;
}

/* Answers AUTH for a frozen node, because redis-cli and the libraries send nothing else before that reply. The node
 * gets the AUTH together with the next request that is passed to it. */
static bool answer_auth(Relay *relay, RelayItem *item)
{
    ControlLogin login;
    GatePeer peer = peer_of(relay);
    bool is_plain = !peer.receives_pushes && !peer.is_muted && !peer.skips_reply;
    bool is_idle = peer.is_known
                       ? has_executed_all(relay, &peer) && peer.bytes_out == relay->forwarded
                       : relay->passed == 0;
    if (item->command != SPLIT_AUTH || item->follows_multi || !is_plain || !is_idle) return false;
    if (!control_read_login(&item->words, &login)) return false;
    if (!login.names_user && control_anonymous(users_of(relay))) {
        reply_error(&item->reply, CONTROL_NO_PASSWORD);
    } else if (log_in(relay, item)) {
        reply_status(&item->reply, "OK");
        text_clear(&relay->unsent_login);
        text_append_bytes(&relay->unsent_login, item->bytes.chars, item->bytes.size);
    } else {
        reply_error(&item->reply, CONTROL_WRONGPASS);
    }
    send(relay, slice_of_text(&item->reply.out));
    return true;
}

static bool is_login(const RelayItem *item)
{
    return item->kind == ITEM_REQUEST &&
           (item->command == SPLIT_AUTH || item->command == SPLIT_HELLO);
}

/* Executes the queued SLOTSCOPE requests of a frozen node out of order, because one may be the THAW that resumes it. */
static void obey_early(Relay *relay)
{
    RelayItem *item = relay->scanned ? relay->scanned->next : relay->queue.first;
    for (; item && is_frozen(relay); relay->scanned = item, item = item->next) {
        GatePeer peer = peer_of(relay);
        follow_peer(relay, &peer);
        if (is_login(item) && !item->follows_multi) log_in(relay, item);
        bool is_control = item->kind == ITEM_REQUEST && item->command == SPLIT_SLOTSCOPE;
        if (is_control && !item->follows_multi && !obey(relay, item)) return;
    }
}

/* --- the queue --- */

static bool has_transaction(const Relay *relay)
{
    return relay->transaction.count > 0 || relay->is_aborted;
}

/* Answers a queued piece of the client's input, or passes it to the node. Returns false if it has to wait. */
static bool handle(Relay *relay, RelayItem *item)
{
    if (item->kind == ITEM_FINISH) {
        relay->sink->finish(relay->state);
        return true;
    }
    if (item->kind == ITEM_REQUEST) {
        if (item->command == SPLIT_SLOTSCOPE) return answer_control(relay, item);
        if (item->command == SPLIT_EXEC && has_transaction(relay)) return answer_exec(relay, item);
        if (item->command == SPLIT_DISCARD) end_transaction(relay);
    }
    if (is_login(item) && is_frozen(relay)) {
        if (answer_auth(relay, item)) return true;
        if (!item->follows_multi && !relay->scanned) log_in(relay, item);
    }
    pass(relay, slice_of_text(&item->bytes), item->requests);
    return true;
}

/* Returns true if the client has disconnected while blocked, as in BLPOP. Its further requests are then ignored. */
static bool has_left_blocked(const Relay *relay)
{
    return relay->queue.last->kind == ITEM_FINISH && peer_of(relay).is_blocked;
}

bool relay_is_waiting(const Relay *relay)
{
    return relay->queue.count > 0;
}

void relay_advance(Relay *relay)
{
    while (relay->queue.first) {
        RelayItem *item = relay->queue.first;
        uint64_t size = sizeof(*item) + item->bytes.size;
        if (!handle(relay, item)) break;
        if (relay->scanned == item) relay->scanned = NULL;
        relay->queued_bytes -= size;
        remove_first(&relay->queue);
    }
    if (!relay->queue.first) return;
    obey_early(relay);
    if (!has_left_blocked(relay)) return;
    relay->sink->finish(relay->state);
    clear_queue(relay);
}

/* --- from the client --- */

static uint64_t count_requests(Relay *relay)
{
    uint64_t requests = relay->split.requests - relay->counted;
    relay->counted = relay->split.requests;
    return requests;
}

static void take_bytes(void *state, Slice bytes)
{
    Relay *relay = state;
    if (relay_is_waiting(relay)) push_item(relay, ITEM_BYTES, bytes, count_requests(relay));
    else pass(relay, bytes, count_requests(relay));
}

/* Returns true if the gateway must intercept this request to support SLOTSCOPE. Most go straight to the node. */
static bool wants_request(void *state, SplitCommand command)
{
    Relay *relay = state;
    if (command == SPLIT_MULTI || command == SPLIT_EXEC || command == SPLIT_DISCARD) {
        relay->sent_multi = command == SPLIT_MULTI;
        return command != SPLIT_MULTI && (relay_is_waiting(relay) || has_transaction(relay));
    }
    return command == SPLIT_SLOTSCOPE || relay_is_waiting(relay) || is_frozen(relay);
}

static void take_request(void *state, SplitCommand command, Slice bytes)
{
    Relay *relay = state;
    Error ignored; /* split.c has already validated the request */
    uint32_t used;
    RelayItem *item = push_item(relay, ITEM_REQUEST, bytes, count_requests(relay));
    item->command = command;
    item->follows_multi = relay->sent_multi;
    resp_take_request(slice_of_text(&item->bytes), &item->words, &item->scratch, &used, &ignored,
                      NULL);
}

uint32_t relay_take(Relay *relay, Slice bytes, uint32_t most)
{
    SplitSink sink = {relay, take_bytes, wants_request, take_request};
    return split_take(&relay->split, bytes, most, &sink);
}

void relay_finish(Relay *relay)
{
    if (relay_is_waiting(relay)) push_item(relay, ITEM_FINISH, (Slice){NULL, 0}, 0);
    else relay->sink->finish(relay->state);
}

/* --- life --- */

void relay_init(Relay *relay, const Control *control, const RelaySink *sink, void *state,
                HostId host, uint32_t conn)
{
    *relay = (Relay){.control = control,
                     .sink = sink,
                     .state = state,
                     .host = host,
                     .conn = conn,
                     .protocol = 2};
    /* Only a host with a process gives the connection a default user; the ACL of a dead process does not count. */
    ProcessStatus status = sim_host_status(control->sim, host);
    if (status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN)
        set_user(relay, control_anonymous(users_of(relay)));
    else relay->settled = UINT64_MAX;
}

void relay_end(Relay *relay)
{
    /* Drop the node's withheld reply to EXEC, because the replies to the SLOTSCOPE requests are missing from it. */
    if (has_transaction(relay)) text_clear(&relay->held);
    set_limit(relay, false, 0);
    clear_queue(relay);
}

void relay_deinit(Relay *relay)
{
    clear_queue(relay);
    end_transaction(relay);
    text_deinit(&relay->held);
    text_deinit(&relay->user);
    text_deinit(&relay->unsent_login);
}
