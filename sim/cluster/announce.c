/* announce.c -- see announce.h. */
#include "sim/cluster/announce.h"

#include "sim/cluster/table/peers.h"
#include "sim/config/rule.h"

bool announce_ip(Slice word, AddrState *addr)
{
    AddrState announced = *addr;
    if (word.size >= IP_BUS_TEXT_SIZE) word.size = IP_BUS_TEXT_SIZE - 1;
    if (addr_set_ip(&announced, word) == IP_INVALID || announced.ip == 0) return false;
    *addr = announced;
    return true;
}

static uint16_t port_or(Slice word, uint16_t port)
{
    int64_t number;
    if (!slice_integer(word, &number) || number <= 0 || number > UINT16_MAX) return port;
    return (uint16_t)number;
}

AddrState announce_addr(AddrState listens, const AnnounceWords *words, const Rules *rules)
{
    AddrState told = listens;
    announce_ip(words->ip, &told);
    if (rule_on(rules, RULE_BOTH_PORTS)) {
        told.port = port_or(words->is_tls ? words->tls_port : words->port, listens.port);
        told.other_port =
            port_or(words->is_tls ? words->port : words->tls_port, listens.other_port);
    } else if (words->is_tls && port_or(words->tls_port, 0) != 0) {
        told.port = port_or(words->tls_port, 0);
        told.other_port = port_or(words->port, 0);
    } else {
        told.port = port_or(words->port, listens.port);
        told.other_port = words->is_tls ? listens.other_port : 0;
    }
    told.bus_port = port_or(words->bus_port, listens.bus_port);
    return told;
}

void announce_change(Node *self, AddrId told, AddrId own, bool knows_ip, NodeEnv *env)
{
    self->addr = told;
    self->knows_ip = knows_ip;
    peer_set_addr(self, self->self, own, env);
}
