/* gateway.c -- the life of a gateway, and its turns (gateway.h). */
#include "sim/gateway/gateway.h"

#include "sim/gateway/gateway_internal.h"
#include "sim/trace/record.h"
#include "sim/world/observe/logs.h"

/* --- commands of the run --- */

uint32_t gateway_submit(Gateway *gateway, CommandKind kind, HostId host, uint32_t number,
                        Slice text)
{
    Error err;
    uint32_t given = 0;
    Command command = {.kind = kind, .host = host, .u.number = number, .text = text};
    (void)sim_submit(gateway->sim, &command, &given, &err); /* a refusal leaves 0 */
    return given;
}

void gateway_say(Gateway *gateway, const char *text)
{
    Error err;
    Command note = {.kind = CMD_NOTE, .host = HOST_NONE, .text = slice_of(text)};
    note.u.note.type = TRACE_SAY;
    (void)sim_submit(gateway->sim, &note, NULL, &err); /* a note is never refused */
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
    bool fine = ports_follow(gateway, err) || gateway->has_begun;
    gateway->has_begun = true;
    if (gateway->config.before_replies) gateway->config.before_replies(gateway->config.state);
    if (!clock_holds_replies(gateway)) replies_deliver(gateway);
    return fine;
}

bool gateway_turn(Gateway *gateway, uint32_t wait_ms, Error *err)
{
    take(gateway, gateway->waiting.count > 0 && wait_ms > 0 ? 1 : clock_wait_ms(gateway, wait_ms));
    requests_feed(gateway);
    clock_run(gateway);
    if (gateway->shows_clients) account_tell(gateway->account);
    bool fine = give(gateway, err);
    controls_turn(gateway);
    return fine;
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
    sim_audit_begin(sim);
    gateway->account = account_create(sim);
    gateway->shows_clients = config->records || config->is_seen;
    clock_start(gateway);
    if (controls_open(gateway, err)) return gateway;
    gateway_destroy(gateway);
    return NULL;
}

void gateway_destroy(Gateway *gateway)
{
    if (!gateway) return;
    while (gateway->clients.count > 0) connections_close(gateway->clients.items[0]);
    connections_close_orphans(gateway);
    ports_close(gateway);
    controls_close(gateway);
    uv_close((uv_handle_t *)&gateway->timer, NULL);
    uv_run(&gateway->loop, UV_RUN_DEFAULT);
    uv_loop_close(&gateway->loop);
    array_deinit(NULL, &gateway->clients);
    array_deinit(NULL, &gateway->by_conn);
    array_deinit(NULL, &gateway->waiting);
    array_deinit(NULL, &gateway->slow);
    account_destroy(gateway->account);
    mem_free(NULL, gateway, sizeof(*gateway));
}
