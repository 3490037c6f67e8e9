/* gateway.c -- see gateway.h. */
#include "sim/gateway/gateway.h"

#include "sim/base/array.h"
#include "sim/gateway/account.h"
#include "sim/gateway/control.h"
#include "sim/gateway/split.h"
#include "sim/trace/record.h"
#include "sim/world/gate.h"
#include "sim/world/logs.h"

#include <string.h>
#include <uv.h>

#define AHEAD     (5 * SIM_MS) /* of the wall, at most */
#define STEP      (50 * SIM_US)
#define READ_SIZE (256 * 1024)
#define BACKLOG   511
/* A few bytes can ask for very much: COMMAND gets 170 KB. So a client's requests are handed on in portions,
 * which grow as long as their answers are small. */
#define PORTION_FIRST 8u
#define PORTION_MOST  200u        /* others want their turn */
#define SEND_BUFFER   (256 << 10) /* the kernel's: it would keep megabytes for who never reads */
#define ANSWER_LARGE  ((size_t)1 << 20)
#define UNREAD_MOST                                                                                \
    ((size_t)128 << 10) /* bytes that a client has not read: nothing more is taken from it ... */
#define UNREAD_AGAIN (UNREAD_MOST / 4) /* ... until so few are left */

typedef struct Listener { /* of one host */
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
} Listener;

typedef struct Client {
    uv_tcp_t tcp;
    Gateway *gateway;
    HostId host;
    uint32_t conn;  /* of the run; 0: it is over there */
    uint32_t place; /* in Gateway.clients */
    Split split;
    Text input;       /* that is not handed on yet, ... */
    uint32_t done;    /* ... behind so many bytes that are */
    uint32_t portion; /* requests to hand on at once */
    size_t answered;  /* bytes that came for it since the last portion */
    bool is_hungry;   /* it stands in Gateway.hungry */
    bool is_paused;   /* it does not read what it gets */
    bool has_finished, is_closing;
    bool is_orphan; /* its server has died */
    Caller caller;
    uint64_t asked; /* requests that the account knows of */
} Client;

struct Gateway {
    uv_loop_t loop;
    uv_timer_t timer;
    Sim *sim;
    GatewayConfig config;
    struct sockaddr_in address;
    ARRAY_OF(Listener *) listeners; /* by HostId; NULL: a client machine */
    ARRAY_OF(Client *) clients;
    ARRAY_OF(Client *) hungry;  /* who have sent more than a portion */
    ARRAY_OF(Client *) by_conn; /* by number of the connection, which is given once */
    uint64_t began;             /* ns of uv_hrtime at virtual time 0 */
    uint64_t paused;            /* since then; 0: it is not */
    bool is_current;            /* the run was brought to the present in this turn */
    bool is_owed;               /* clients wait for replies */
    bool has_begun;             /* its first nodes listen */
    Account *account;           /* NULL: nobody wants to see who the clients are */
    char bytes[READ_SIZE];
};

/* --- time --- */

static SimTime wall_time(const Gateway *gateway)
{
    return (gateway->paused > 0 ? gateway->paused : uv_hrtime()) - gateway->began;
}

void gateway_pause(Gateway *gateway, bool paused)
{
    uint64_t now = uv_hrtime();
    if (paused == (gateway->paused > 0)) return;
    if (!paused) gateway->began += now - gateway->paused;
    gateway->paused = paused ? now : 0;
}

static void run_to(Gateway *gateway, SimTime time)
{
    if (time > sim_now(gateway->sim)) gateway->config.run(gateway->config.state, time);
}

/* Until somebody gets an answer, if somebody waits for one. */
static void run_on(Gateway *gateway)
{
    Sim *sim = gateway->sim;
    SimTime now = wall_time(gateway);
    run_to(gateway, now);
    while (gateway->is_owed && gateway->paused == 0 && !sim_gate_has_news(sim) &&
           sim_now(sim) < now + AHEAD)
        run_to(gateway, sim_now(sim) + STEP);
    if (sim_gate_has_news(sim)) gateway->is_owed = false;
}

/* ms until there is something to do, if no client comes. */
static uint32_t wait_for(const Gateway *gateway, uint32_t most)
{
    SimTime next = sim_next_time(gateway->sim), now = wall_time(gateway);
    if (gateway->paused > 0) return most;
    if (gateway->is_owed) return most > 0;
    if (next <= now) return 0;
    SimSpan wait = (next - now + SIM_MS - 1) / SIM_MS;
    return wait < most ? (uint32_t)wait : most;
}

/* --- commands of the run --- */

/* Something comes from a client. */
static void catch_up(Gateway *gateway)
{
    if (!gateway->is_current) run_to(gateway, wall_time(gateway));
    gateway->is_current = gateway->is_owed = true;
}

/* A connection that has ended meanwhile refuses, which is as good. */
static uint32_t submit(Gateway *gateway, CommandKind kind, HostId host, uint32_t number, Slice text)
{
    Error err;
    uint32_t given = 0;
    Command command = {.kind = kind, .host = host, .u.number = number, .text = text};
    sim_submit(gateway->sim, &command, &given, &err);
    return given;
}

/* --- ends --- */

static void on_closed(uv_handle_t *handle)
{
    Client *client = handle->data;
    text_deinit(&client->input);
    mem_free(NULL, client, sizeof(*client));
}

static void forget_conn(Client *client)
{
    if (client->conn > 0) client->gateway->by_conn.items[client->conn] = NULL;
    client->conn = 0;
}

static void drop(Client *client, bool by_reset)
{
    Gateway *gateway = client->gateway;
    if (client->is_closing) return;
    client->is_closing = true;
    for (uint32_t i = gateway->hungry.count; client->is_hungry && i-- > 0;)
        if (gateway->hungry.items[i] == client) array_remove(&gateway->hungry, i);
    if (client->conn > 0)
        submit(gateway, CMD_GATE_CLOSE, HOST_NONE, client->conn, (Slice){NULL, 0});
    if (gateway->account) account_close(gateway->account, &client->caller, client->is_orphan);
    forget_conn(client);
    Client *last = gateway->clients.items[--gateway->clients.count];
    last->place = client->place;
    gateway->clients.items[client->place] = last;
    if (!by_reset || uv_tcp_close_reset(&client->tcp, on_closed) != 0)
        uv_close((uv_handle_t *)&client->tcp, on_closed);
}

static void on_shut_down(uv_shutdown_t *request, int status)
{
    Client *client = request->handle->data;
    (void)status;
    mem_free(NULL, request, sizeof(*request));
    drop(client, false);
}

/* The server has closed, or its kernel for it: what is under way still goes out. Only when the process died
 * with requests unread, the kernel resets the connection. A reset costs the client replies that it has got and
 * not read yet, so a job queue would not know what was done. */
static void end(Client *client, bool unread)
{
    ProcessStatus status = sim_host_status(client->gateway->sim, client->host);
    forget_conn(client);
    if (client->is_closing) return;
    uv_read_stop((uv_stream_t *)&client->tcp);
    client->is_orphan = status != PROCESS_RUNNING && status != PROCESS_IS_FROZEN;
    if (client->is_orphan && (unread || client->is_hungry)) {
        drop(client, true);
        return;
    }
    uv_shutdown_t *request = mem_alloc(NULL, sizeof(*request));
    if (uv_shutdown(request, (uv_stream_t *)&client->tcp, on_shut_down) == 0) return;
    mem_free(NULL, request, sizeof(*request));
    drop(client, false);
}

/* --- to the client --- */

typedef struct Sending {
    uv_write_t write;
    uint32_t size; /* bytes behind it */
} Sending;

static void read_on(Client *client);

static void on_sent(uv_write_t *write, int status)
{
    uv_stream_t *stream = write->handle; /* `write` ends here */
    Client *client = stream->data;
    Sending *sending = (Sending *)write;
    mem_free(NULL, sending, sizeof(*sending) + sending->size);
    if (status < 0) {
        drop(client, false);
        return;
    }
    bool may_read = client->is_paused && uv_stream_get_write_queue_size(stream) < UNREAD_AGAIN;
    if (may_read && !client->is_closing) read_on(client);
}

static void send_bytes(Client *client, Slice bytes)
{
    uv_stream_t *stream = (uv_stream_t *)&client->tcp;
    if (client->is_closing) return;
    if (uv_stream_get_write_queue_size(stream) == 0) { /* most often the kernel takes all at once */
        uv_buf_t buffer = uv_buf_init((char *)(uintptr_t)bytes.chars, bytes.size);
        int taken = uv_try_write(stream, &buffer, 1);
        if (taken > 0) bytes = (Slice){bytes.chars + taken, bytes.size - (uint32_t)taken};
    }
    if (bytes.size == 0) return;
    Sending *sending = mem_alloc(NULL, sizeof(*sending) + bytes.size);
    char *copy = (char *)(sending + 1);
    sending->size = bytes.size;
    memcpy(copy, bytes.chars, bytes.size);
    uv_buf_t buffer = uv_buf_init(copy, bytes.size);
    if (uv_write(&sending->write, stream, &buffer, 1, on_sent) != 0) {
        mem_free(NULL, sending, sizeof(*sending) + sending->size);
        drop(client, false);
        return;
    }
    if (!client->is_paused && uv_stream_get_write_queue_size(stream) > UNREAD_MOST) {
        client->is_paused = true;
        uv_read_stop(stream);
    }
}

/* --- from the client --- */

static void pass(void *state, Slice bytes)
{
    Client *client = state;
    Account *account = client->gateway->account;
    uint64_t asked = client->split.requests;
    if (account) account_ask(account, &client->caller, bytes, asked - client->asked);
    client->asked = asked;
    if (client->conn > 0) submit(client->gateway, CMD_GATE_SEND, HOST_NONE, client->conn, bytes);
}

static bool follow_processes(Gateway *gateway, Error *err);

static void obey(void *state, const Slices *words)
{
    Client *client = state;
    Gateway *gateway = client->gateway;
    GatewayConfig *config = &gateway->config;
    Reply reply = {.protocol = 2};
    Error err = {{0}};
    if (!control_answer(gateway->sim, words, &reply)) {
        bool done = config->obey(config->state, words, &err) && follow_processes(gateway, &err);
        if (done) reply_status(&reply, "OK");
        else reply_error(&reply, "ERR %s", err.text);
    }
    send_bytes(client, (Slice){text_chars(&reply.out), reply.out.size});
    reply_deinit(&reply);
}

/* How many requests go on at once after the last portion and its answers. */
static uint32_t next_portion(const Client *client)
{
    uint32_t portion = client->portion;
    if (client->answered > ANSWER_LARGE) return portion < 4 ? 1 : portion / 4;
    return portion < PORTION_MOST / 2 ? portion * 2 : PORTION_MOST;
}

/* Hands on the next portion; returns its size. *is_all: no whole request is left. */
static uint32_t hand_on(Client *client, Slice bytes, bool *is_all)
{
    SplitSink sink = {client, pass, obey};
    uint64_t before = client->split.requests;
    client->portion = next_portion(client);
    client->answered = 0;
    uint32_t size = split_take(&client->split, bytes, client->portion, &sink);
    *is_all = size == bytes.size || client->split.requests - before < client->portion;
    return size;
}

/* The same for what it has sent before. */
static bool hand_on_input(Client *client)
{
    bool is_all;
    Text *input = &client->input;
    client->done +=
        hand_on(client, (Slice){input->chars + client->done, input->size - client->done}, &is_all);
    if (!is_all) return false;
    uint32_t left = input->size - client->done; /* the beginning of a request */
    memmove(input->chars, input->chars + client->done, left);
    text_cut(input, left);
    client->done = 0;
    return true;
}

static void take_input(Client *client, Slice bytes)
{
    bool is_all;
    if (client->input.size == 0) {
        uint32_t size = hand_on(client, bytes, &is_all);
        if (size == bytes.size) return;
        text_append_bytes(&client->input, bytes.chars + size, bytes.size - size);
    } else {
        text_append_bytes(&client->input, bytes.chars, bytes.size);
        is_all = hand_on_input(client);
    }
    if (is_all || client->is_closing) return;
    client->is_hungry = true;
    uv_read_stop((uv_stream_t *)&client->tcp);
    array_push(NULL, &client->gateway->hungry, client);
}

/* The next portions of all whose servers have read the last one, unless they do not read what they get. */
static void feed_hungry(Gateway *gateway)
{
    for (uint32_t i = gateway->hungry.count; i-- > 0;) {
        Client *client = gateway->hungry.items[i];
        bool waits = client->is_paused || !sim_gate_has_read(gateway->sim, client->conn);
        if (client->conn > 0 && waits) continue;
        gateway->is_owed = true;
        if (!hand_on_input(client)) continue;
        client->is_hungry = false;
        array_remove(&gateway->hungry, i);
        read_on(client);
    }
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
    catch_up(client->gateway);
    if (size > 0) {
        take_input(client, (Slice){buffer->base, (uint32_t)size});
    } else if (size == UV_EOF && !client->has_finished) { /* it still reads */
        client->has_finished = true;
        uv_read_stop(stream);
        if (client->conn > 0)
            submit(client->gateway, CMD_GATE_FINISH, HOST_NONE, client->conn, (Slice){NULL, 0});
    } else {
        drop(client, false);
    }
}

static void read_on(Client *client)
{
    client->is_paused = false;
    if (!client->has_finished && !client->is_hungry)
        uv_read_start((uv_stream_t *)&client->tcp, give_buffer, on_read);
}

/* All zero when it has gone already. */
static struct sockaddr_in peer_of(const uv_tcp_t *tcp)
{
    struct sockaddr_in address = {0};
    int size = sizeof(address);
    uv_tcp_getpeername(tcp, (struct sockaddr *)&address, &size);
    return address;
}

static void on_connection(uv_stream_t *stream, int status)
{
    Listener *listener = stream->data;
    Gateway *gateway = listener->gateway;
    if (status < 0) return;
    Client *client = mem_alloc(NULL, sizeof(*client));
    *client = (Client){.gateway = gateway,
                       .host = listener->host,
                       .portion = PORTION_FIRST / 2,
                       .place = gateway->clients.count};
    uv_tcp_init(&gateway->loop, &client->tcp);
    client->tcp.data = client;
    array_push(NULL, &gateway->clients, client);
    if (gateway->account) account_open(gateway->account, &client->caller, listener->host);
    if (uv_accept(stream, (uv_stream_t *)&client->tcp) != 0) {
        drop(client, false);
        return;
    }
    catch_up(gateway);
    uv_tcp_nodelay(&client->tcp, 1);
    int size = SEND_BUFFER;
    uv_send_buffer_size((uv_handle_t *)&client->tcp, &size);
    struct sockaddr_in peer = peer_of(&client->tcp);
    client->caller.ip = ntohl(peer.sin_addr.s_addr);
    client->conn =
        submit(gateway, CMD_GATE_OPEN, listener->host, ntohs(peer.sin_port), (Slice){NULL, 0});
    while (gateway->by_conn.count <= client->conn) array_push(NULL, &gateway->by_conn, NULL);
    gateway->by_conn.items[client->conn] = client->conn > 0 ? client : NULL;
    read_on(client);
}

/* --- ports --- */

static bool open_port(Listener *listener, Error *err)
{
    Gateway *gateway = listener->gateway;
    struct sockaddr_in at = gateway->address;
    uint16_t port;
    sim_host_ip(gateway->sim, listener->host, &port);
    at.sin_port = htons(port);
    uv_tcp_init(&gateway->loop, &listener->tcp);
    listener->tcp.data = listener;
    int status = uv_tcp_bind(&listener->tcp, (const struct sockaddr *)&at, 0);
    if (status == 0) status = uv_listen((uv_stream_t *)&listener->tcp, BACKLOG, on_connection);
    return status == 0 ||
           error_set(err, "port %u of %s cannot be opened for %s: %s", port,
                     gateway->config.address, sim_host_name(gateway->sim, listener->host),
                     uv_strerror(status));
}

static void on_port_closed(uv_handle_t *handle)
{
    mem_free(NULL, handle->data, sizeof(Listener));
}

static bool follow_process(Gateway *gateway, HostId host, Error *err)
{
    Listener **place = &gateway->listeners.items[host];
    ProcessStatus status = sim_host_status(gateway->sim, host);
    bool runs = status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
    if (runs == (*place != NULL)) return true;
    if (!runs) {
        uv_close((uv_handle_t *)&(*place)->tcp, on_port_closed);
        *place = NULL;
        return true;
    }
    *place = mem_alloc(NULL, sizeof(Listener));
    **place = (Listener){.gateway = gateway, .host = host};
    if (open_port(*place, err)) return true;
    uv_close((uv_handle_t *)&(*place)->tcp, on_port_closed);
    *place = NULL;
    return false;
}

/* As redis-server does when its port is taken. Others go on. */
static void end_process(Gateway *gateway, HostId host, const Error *why)
{
    Command note = {.kind = CMD_NOTE, .host = HOST_NONE, .text = slice_of(why->text)};
    note.u.note.type = TRACE_SAY;
    Error err;
    sim_submit(gateway->sim, &note, NULL, &err);
    sim_submit(gateway->sim, &(Command){.kind = CMD_KILL, .host = host}, NULL, &err);
}

/* False and *err when a port cannot be had. */
static bool follow_processes(Gateway *gateway, Error *err)
{
    bool fine = true;
    while (gateway->listeners.count < sim_host_count(gateway->sim))
        array_push(NULL, &gateway->listeners, NULL);
    for (uint32_t i = 0; i < gateway->listeners.count; i++) {
        if (sim_host_is_client(gateway->sim, (HostId)i) || follow_process(gateway, (HostId)i, err))
            continue;
        fine = false;
        if (gateway->has_begun) end_process(gateway, (HostId)i, err);
    }
    return fine;
}

/* --- turns --- */

static void wake(uv_timer_t *timer)
{
    (void)timer; /* the wait is over */
}

static void take(Gateway *gateway, uint32_t wait_ms)
{
    gateway->is_current = false;
    if (wait_ms > 0) {
        uv_update_time(&gateway->loop);
        /* again and again: one that is due before the wait begins would not end it */
        uv_timer_start(&gateway->timer, wake, wait_ms, wait_ms);
    }
    uv_run(&gateway->loop, wait_ms > 0 ? UV_RUN_ONCE : UV_RUN_NOWAIT);
    uv_timer_stop(&gateway->timer);
}

static bool give(Gateway *gateway, Error *err)
{
    GateNews news;
    bool fine = follow_processes(gateway, err) || gateway->has_begun;
    gateway->has_begun = true;
    if (gateway->config.before_replies) gateway->config.before_replies(gateway->config.state);
    while (sim_gate_next(gateway->sim, &news)) {
        Client *client =
            news.conn < gateway->by_conn.count ? gateway->by_conn.items[news.conn] : NULL;
        if (!client) continue;
        client->answered += news.bytes.size;
        if (gateway->account) account_answer(gateway->account, &client->caller, news.bytes);
        if (news.bytes.size > 0) send_bytes(client, news.bytes);
        if (news.ended) end(client, news.unread);
    }
    return fine;
}

bool gateway_turn(Gateway *gateway, uint32_t wait_ms, Error *err)
{
    take(gateway, gateway->hungry.count > 0 && wait_ms > 0 ? 1 : wait_for(gateway, wait_ms));
    feed_hungry(gateway);
    run_on(gateway);
    if (gateway->account) account_tell(gateway->account);
    return give(gateway, err);
}

/* --- life --- */

Gateway *gateway_create(Sim *sim, const GatewayConfig *config, Error *err)
{
    if (!sim_keep_logs(sim, err)) return NULL;
    Gateway *gateway = mem_alloc(NULL, sizeof(*gateway));
    gateway->sim = sim;
    gateway->config = *config;
    int status = uv_ip4_addr(config->address, 0, &gateway->address);
    if (status != 0) error_set(err, "%s is not an IPv4 address such as 127.0.0.1", config->address);
    if (status == 0 && (status = uv_loop_init(&gateway->loop)) != 0)
        error_set(err, "sockets cannot be created: %s", uv_strerror(status));
    if (status != 0) {
        mem_free(NULL, gateway, sizeof(*gateway));
        return NULL;
    }
    uv_timer_init(&gateway->loop, &gateway->timer);
    sim_gate_listen(sim, config->records);
    if (config->records || config->is_seen) gateway->account = account_create(sim);
    gateway->began = uv_hrtime() - sim_now(sim);
    return gateway;
}

void gateway_destroy(Gateway *gateway)
{
    if (!gateway) return;
    while (gateway->clients.count > 0) drop(gateway->clients.items[0], false);
    for (uint32_t i = 0; i < gateway->listeners.count; i++) {
        Listener *listener = gateway->listeners.items[i];
        if (listener) uv_close((uv_handle_t *)&listener->tcp, on_port_closed);
    }
    uv_close((uv_handle_t *)&gateway->timer, NULL);
    uv_run(&gateway->loop, UV_RUN_DEFAULT);
    uv_loop_close(&gateway->loop);
    array_deinit(NULL, &gateway->listeners);
    array_deinit(NULL, &gateway->clients);
    array_deinit(NULL, &gateway->by_conn);
    array_deinit(NULL, &gateway->hungry);
    account_destroy(gateway->account);
    mem_free(NULL, gateway, sizeof(*gateway));
}
