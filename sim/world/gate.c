/* gate.c -- see gate.h. */
#include "sim/world/gate.h"

#include "sim/world/carry.h"
#include "sim/world/world.h"

/* --- commands --- */

bool allow_gate_open(Sim *sim, const Command *command, Error *err)
{
    (void)sim;
    return command->u.number <= UINT16_MAX ||
           error_set(err, "%u is not a valid client port", command->u.number);
}

uint32_t command_gate_open(Sim *sim, const Command *command)
{
    uint32_t conn = conns_open(sim, command->host, command->host, CONN_OF_GATE);
    conns_at(sim, conn)->port = (uint16_t)command->u.number;
    return conn;
}

bool allow_gate_conn(Sim *sim, const Command *command, Error *err)
{
    uint32_t number = command->u.number;
    bool is_known = number > 0 && number < sim->conn_place.count;
    if (is_known && conns_at(sim, number)->owner == CONN_OF_GATE) return true;
    return error_set(err, "no external client has connection %u", number);
}

uint32_t command_gate_send(Sim *sim, const Command *command)
{
    Conn *conn = conns_at(sim, command->u.number);
    conn->unread += conns_send(sim, command->u.number, command->text, sim->now);
    return 0;
}

uint32_t command_gate_finish(Sim *sim, const Command *command)
{
    conns_finish(sim, command->u.number, sim->now);
    return 0;
}

uint32_t command_gate_close(Sim *sim, const Command *command)
{
    conns_close(sim, command->u.number, sim->now);
    conns_at(sim, command->u.number)->open = false;
    conns_forget(sim, command->u.number);
    return 0;
}

/* --- what comes for clients --- */

void sim_gate_listen(Sim *sim, bool records)
{
    sim->gate.is_heard = true;
    sim->gate.is_forgotten = !records;
}

void gate_on_news(Sim *sim, uint32_t number, ConnNews news)
{
    Conn *conn = conns_at(sim, number);
    if (news == CONN_UP) return;
    if (news != CONN_BYTES) conn->has_ended = true;
    if (!sim->gate.is_heard) { /* a run that is played again */
        text_clear(&conn->input);
        if (conn->has_ended) conn->open = false;
        return;
    }
    if (conn->has_news) return;
    conn->has_news = true;
    array_push(sim->mem, &sim->gate.news, number);
}

/* What was given out last has been read. */
static void forget_last(Sim *sim)
{
    uint32_t number = sim->gate.last;
    sim->gate.last = 0;
    if (number == 0 || conns_at(sim, number)->number == 0) return;
    Conn *conn = conns_at(sim, number);
    text_clear(&conn->input);
    if (!conn->has_ended) return;
    conn->open = false;
    conns_forget(sim, number);
}

bool sim_gate_next(Sim *sim, GateNews *news)
{
    Gate *gate = &sim->gate;
    forget_last(sim);
    while (gate->head < gate->news.count) {
        uint32_t number = gate->news.items[gate->head++];
        Conn *conn = conns_at(sim, number);
        if (conn->number == 0 || !conn->open) continue; /* the client has gone */
        conn->has_news = false;
        gate->last = number;
        *news = (GateNews){.conn = number,
                           .bytes = {text_chars(&conn->input), conn->input.size},
                           .ended = conn->has_ended,
                           .unread = conn->has_ended && conn->unread > 0};
        return true;
    }
    gate->head = 0;
    array_clear(&gate->news);
    return false;
}

bool sim_gate_has_news(const Sim *sim)
{
    return sim->gate.head < sim->gate.news.count;
}

bool sim_gate_has_read(Sim *sim, uint32_t number)
{
    const Conn *conn = conns_at(sim, number);
    const Host *host = conn->number > 0 ? world_host(sim, conn->to) : NULL;
    if (!host || !host_has_process(host)) return true; /* its end is on the way */
    return conn->unread == 0 && host->busy_until <= sim->now &&
           !server_has_request(host->server, number);
}

SimTime sim_next_time(Sim *sim)
{
    return queue_next_time(sim->queue);
}
