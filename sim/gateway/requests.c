/* requests.c -- This file reads from clients, and passes their requests to the simulator.
 *
 * A few bytes can ask for much: COMMAND returns 170 KB. So requests are passed on in portions, which grow while their
 * replies are small. A client with more than a portion waits in Gateway.waiting, and is not read until its node has
 * caught up. That never depends on whether the client reads: redis-server keeps reading, too, and many clients write a
 * whole pipeline before they read. */
#include "sim/gateway/gateway_internal.h"

#include "sim/world/audit/audit.h"

#include <string.h>

#define PORTION_FIRST 8u
#define PORTION_MAX   200u /* limit on one client's batch of requests, for fairness */
#define REPLIES_LARGE ((size_t)1 << 20)
/* When the unsent replies of all clients reach this size, clients with unsent replies get no more requests executed. */
#define BACKLOG_TOTAL_MAX ((uint64_t)384 << 20)
#define STORED_MAX        (1u << 30) /* per client: the default of client-query-buffer-limit */

/* --- passing requests on --- */

/* Submits bytes from a client to the simulator, with the name of the client's program if that has changed. */
static void submit_bytes(Client *client, Slice bytes)
{
    Error err;
    const char *program = client->caller.greeting.name;
    Command command = {
        .kind = CMD_GATE_SEND, .host = HOST_NONE, .u.number = client->conn, .text = bytes};
    if (strcmp(program, client->program) != 0) {
        memcpy(client->program, program, sizeof(client->program));
        command.text2 = slice_of(program);
    }
    (void)sim_submit(client->gateway->sim, &command, NULL,
                     &err); /* the connection may have ended */
}

static void pass(void *state, Slice bytes, uint64_t requests)
{
    Client *client = state;
    client->gateway->is_owed = true;
    account_ask(client->gateway->account, &client->caller, bytes, requests);
    if (client->conn > 0) submit_bytes(client, bytes);
    /* The node has just died. Count the request for the report on real clients, even if its connection has ended. */
    if (sim_gate_port(client->gateway->sim, client->host) == GATE_PORT_CLOSED)
        sim_audit_note_late_request(client->gateway->sim, client->host, client->program);
}

/* Passes a half-close to the node: the client has shut down its side, and can still read. */
static void pass_end(void *state)
{
    const Client *client = state;
    if (client->conn > 0)
        gateway_submit(client->gateway, CMD_GATE_FINISH, HOST_NONE, client->conn, (Slice){NULL, 0});
}

static void send_bytes(void *state, Slice bytes)
{
    replies_send(state, bytes);
}

static bool is_congested(void *state)
{
    return ((const Client *)state)->backlog.size > REPLIES_LARGE;
}

static const RelaySink relay_sink = {pass, pass_end, send_bytes, is_congested};

static void refuse_excess(Client *client)
{
    gateway_say(client->gateway,
                "a real client is disconnected: more than 1 GiB of its requests are waiting");
    connections_close(client);
}

/* Returns how many requests to pass to the node in the next batch: fewer after large replies, otherwise more. */
static uint32_t next_portion(const Client *client)
{
    uint32_t portion = client->portion;
    if (portion == 0) return PORTION_FIRST;
    if (client->answered > REPLIES_LARGE) return portion < 4 ? 1 : portion / 4;
    return portion < PORTION_MAX / 2 ? portion * 2 : PORTION_MAX;
}

/* Forwards one batch of the requests in `bytes`; returns the bytes taken. Sets *is_all if no whole request is left. */
static uint32_t hand_on(Client *client, Slice bytes, bool *is_all)
{
    uint64_t before = client->relay.split.requests;
    client->portion = next_portion(client);
    client->answered = 0;
    uint32_t size = relay_take(&client->relay, bytes, client->portion);
    if (client->relay.queued_bytes > STORED_MAX) refuse_excess(client);
    controls_watch(client);
    *is_all = size == bytes.size || client->relay.split.requests - before < client->portion;
    return size;
}

/* Forwards the next batch of the client's buffered requests to its node. Returns true if no whole request is left. */
static bool hand_on_input(Client *client)
{
    bool is_all;
    Text *input = &client->input;
    Slice stored = {text_chars(input) + client->done, input->size - client->done};
    client->done += hand_on(client, stored, &is_all);
    uint32_t left = input->size - client->done;
    if (!is_all && left > client->done) return false;
    if (left > 0) memmove(input->chars, input->chars + client->done, left);
    if (left == 0 && input->capacity > READ_SIZE) text_deinit(input);
    else text_cut(input, left);
    client->done = 0;
    return is_all;
}

static bool is_deferred(const Client *client)
{
    return client->backlog.size > 0 && client->gateway->backlog_size >= BACKLOG_TOTAL_MAX;
}

/* --- reading --- */

static void set_reading(Client *client, bool reads);

static void begin_waiting(Client *client)
{
    if (client->is_closing) return;
    client->is_waiting = true;
    array_push(NULL, &client->gateway->waiting, client);
    set_reading(client, false);
}

static void store(Client *client, Slice bytes)
{
    if (client->input.size - client->done + bytes.size <= STORED_MAX) {
        text_append_bytes(&client->input, bytes.chars, bytes.size);
        return;
    }
    refuse_excess(client);
}

static void take_input(Client *client, Slice bytes)
{
    bool is_all = false;
    if (client->is_waiting) {
        store(client, bytes);
        return;
    }
    if (is_deferred(client)) {
        store(client, bytes);
    } else if (client->input.size == 0) {
        uint32_t size = hand_on(client, bytes, &is_all);
        if (size < bytes.size) store(client, (Slice){bytes.chars + size, bytes.size - size});
    } else {
        store(client, bytes);
        is_all = hand_on_input(client);
    }
    bool is_full = client->conn > 0 && sim_gate_is_full(client->gateway->sim, client->conn);
    if (!is_all || is_full) begin_waiting(client);
}

static void give_buffer(uv_handle_t *handle, size_t wanted, uv_buf_t *buffer)
{
    Client *client = handle->data;
    (void)wanted;
    *buffer = uv_buf_init(client->gateway->bytes, READ_SIZE);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    Client *client = stream->data;
    if (size == 0) return;
    clock_catch_up(client->gateway);
    if (size > 0) {
        take_input(client, (Slice){buffer->base, (uint32_t)size});
    } else if (size == UV_EOF) {
        client->has_finished = true;
        set_reading(client, false);
        if (!client->is_waiting) relay_finish(&client->relay);
    } else {
        connections_close(client);
    }
}

static void set_reading(Client *client, bool reads)
{
    reads = reads && !client->has_finished && !client->is_closing;
    if (reads == client->is_reading) return;
    client->is_reading = reads;
    if (reads) uv_read_start((uv_stream_t *)&client->tcp, give_buffer, on_read);
    else uv_read_stop((uv_stream_t *)&client->tcp);
}

void requests_start(Client *client)
{
    relay_init(&client->relay, &client->gateway->control, &relay_sink, client, client->host,
               client->conn);
    client->gateway->has_had_client = true;
    set_reading(client, true);
}

static void end_waiting(Client *client)
{
    if (client->is_waiting) clients_remove(&client->gateway->waiting, client);
    client->is_waiting = false;
}

void requests_stop(Client *client)
{
    end_waiting(client);
    set_reading(client, false);
}

/* --- clients that wait --- */

static void feed(Client *client)
{
    GateIntake intake =
        client->conn > 0 ? sim_gate_intake(client->gateway->sim, client->conn) : GATE_READY;
    /* Like redis-server, keep reading from a client that is blocked, or held back because of its unsent replies, and
     * free a blocked one as soon as it has disconnected. */
    set_reading(client, intake == GATE_BLOCKED || is_deferred(client));
    bool has_left = intake == GATE_BLOCKED && client->has_finished;
    if (!has_left && (intake != GATE_READY || is_deferred(client))) return;
    client->gateway->is_owed = true;
    if (!has_left && !hand_on_input(client)) return;
    end_waiting(client);
    if (client->has_finished) relay_finish(&client->relay);
    set_reading(client, true);
}

void requests_feed(Gateway *gateway)
{
    for (uint32_t i = gateway->waiting.count; i-- > 0;) feed(gateway->waiting.items[i]);
}
