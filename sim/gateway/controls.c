/* controls.c -- This file connects the two sources of SLOTSCOPE requests, the relays of clients (relay.h) and the
 * control port, to the gateway. */
#include "sim/gateway/gateway_internal.h"

#include "sim/world/audit/audit.h"

/* Executes a SLOTSCOPE request. A request that starts a node fails if the node's real port cannot be opened. */
static bool obey(void *state, const Slices *words, int64_t *ticket, Reply *reply)
{
    Gateway *gateway = state;
    Error err = {{0}};
    if (*ticket == 0) sim_audit_note_control(gateway->sim);
    bool is_done = gateway->config.obey(gateway->config.state, words, ticket, reply);
    if (!ports_follow(gateway, &err) && is_done && reply->errors == 0) {
        text_clear(&reply->out);
        reply_error(reply, "ERR %s", err.text);
    }
    return is_done;
}

bool controls_open(Gateway *gateway, Error *err)
{
    const GatewayConfig *config = &gateway->config;
    gateway->control = (Control){gateway->sim, gateway, obey};
    if (!config->has_control_port) return true;
    gateway->control_port = control_port_open(&gateway->loop, &gateway->control, config->address,
                                              config->control_port, err);
    return gateway->control_port != NULL;
}

void controls_close(Gateway *gateway)
{
    control_port_close(gateway->control_port);
}

uint16_t gateway_control_port(const Gateway *gateway)
{
    return gateway->control_port ? control_port_number(gateway->control_port) : 0;
}

bool gateway_has_had_client(const Gateway *gateway)
{
    return gateway->has_had_client;
}

void controls_watch(Client *client)
{
    bool is_waiting = !client->is_closing && relay_is_waiting(&client->relay);
    if (is_waiting == client->is_controlling) return;
    client->is_controlling = is_waiting;
    Client **link = &client->gateway->controlling;
    while (*link && *link != client) link = &(*link)->next_controlling;
    *link = is_waiting ? client : client->next_controlling;
    client->next_controlling = NULL;
}

void controls_turn(Gateway *gateway)
{
    for (Client *client = gateway->controlling, *next; client; client = next) {
        next = client->next_controlling;
        relay_advance(&client->relay);
        controls_watch(client);
    }
    if (gateway->control_port) control_port_turn(gateway->control_port);
}
