/* paths.c -- This file finds out which connections the addresses, cuts and firewalls allow (survey.h). */
#include "sim/analysis/diagnosis/forecast/survey.h"

static void add_pairs(Matrix *matrix, const uint64_t *from, const uint64_t *to)
{
    for (uint32_t host = 0; host < matrix->rows; host++) {
        if (!bitset_has(from, host)) continue;
        uint64_t *row = matrix_row(matrix, host);
        for (uint32_t i = 0; i < matrix->words; i++) row[i] |= to[i];
        bitset_remove(row, host);
    }
}

static uint16_t port_of(const AddrState *addr, ServerPort port)
{
    return port == PORT_BUS ? addr->bus_port : addr->port;
}

static bool listens_at(const Survey *survey, HostId host, const AddrState *at, ServerPort port)
{
    const HostState *state = input_host(survey->input, host);
    const AddrState *own = &survey->input->state.addrs.items[state->addr];
    bool has_port = port_of(own, port) == port_of(at, port) ||
                    (port == PORT_CLIENTS && at->port != 0 && at->port == own->other_port);
    if (state->status == PROCESS_NEVER || !has_port) return false;
    /* A host name, as opposed to an IP, resolves to the host that announces that name. */
    return addr_same_ip(addr_is_name(at) ? &survey->input->details[host].announced : own, at);
}

static HostId *find_listeners(const Survey *survey, ServerPort port)
{
    const TraceState *state = &survey->input->state;
    HostId *listener = mem_alloc(NULL, state->addrs.count * sizeof(HostId));
    for (uint32_t addr = 0; addr < state->addrs.count; addr++) {
        listener[addr] = HOST_NONE;
        for (uint32_t host = 0; addr != ADDR_NONE && host < state->hosts.count; host++) {
            if (listens_at(survey, (HostId)host, &state->addrs.items[addr], port))
                listener[addr] = (HostId)host;
        }
    }
    return listener;
}

/* Finds the listening hosts, cuts and firewalls. A one-way cut counts as full, as TCP needs both directions. */
void survey_find_paths(Survey *survey)
{
    const TraceState *state = &survey->input->state;
    survey->cut = matrix_create(state->hosts.count);
    for (uint32_t port = PORT_CLIENTS; port < PORT_COUNT; port++) {
        survey->listener[port] = find_listeners(survey, (ServerPort)port);
        survey->closed[port] = matrix_create(state->hosts.count);
        survey->dropped[port] = matrix_create(state->hosts.count);
    }
    for (EACH_ITEM(NetRuleState, rule, &state->rules)) {
        if (rule_cuts(rule)) {
            add_pairs(&survey->cut, rule->from, rule->to);
            add_pairs(&survey->cut, rule->to, rule->from);
        }
        if (rule->port == PORT_ANY) continue;
        for (uint32_t w = 0; rule->port == PORT_CLIENTS && w < BITSET_WORDS_HOSTS; w++)
            survey->closed_to_all[w] |= rule_is_for_all(rule) ? rule->to[w] : 0;
        add_pairs(&survey->closed[rule->port], rule->from, rule->to);
        if (!rule->only_new) add_pairs(&survey->dropped[rule->port], rule->from, rule->to);
    }
}

/* Returns the host that a connection to the address reaches through any port mappings (NAT), or HOST_NONE. `direct` is
 * the host that listens at the address itself. */
static HostId route_to(const Survey *survey, HostId from, const AddrState *at, ServerPort port,
                       HostId direct)
{
    const PublishedHosts *published = &survey->input->published;
    Route route = {.to = HOST_NONE};
    if (published->count == 0) return direct;
    uint32_t ip = at->ip;
    for (EACH_ITEM(Published, row, published)) {
        const AddrState *announced = &survey->input->details[row->host].announced;
        if (addr_same_ip(addr_is_name(at) ? announced : &row->addr, at)) ip = row->addr.ip;
    }
    if (published_route(published, from, ip, port_of(at, port), port, &route))
        return route.listens && !route.is_lost ? route.to : HOST_NONE;
    return direct == HOST_NONE || published_apart(published, from, direct) ? HOST_NONE : direct;
}

HostId survey_route(const Survey *survey, HostId from, AddrId addr, ServerPort port)
{
    if (addr == ADDR_NONE) return HOST_NONE;
    const AddrState *at = &survey->input->state.addrs.items[addr];
    return route_to(survey, from, at, port, survey->listener[port][addr]);
}

bool survey_finds_announced(const Survey *survey, HostId from, HostId to, ServerPort port)
{
    const AddrState *at = &survey->input->details[to].announced;
    return route_to(survey, from, at, port, listens_at(survey, to, at, port) ? to : HOST_NONE) ==
           to;
}

bool survey_can_connect(const Survey *survey, HostId from, HostId to, ServerPort port)
{
    return !matrix_has(&survey->cut, from, to) && !matrix_has(&survey->closed[port], from, to);
}

bool survey_stays_connected(const Survey *survey, HostId from, HostId to, ServerPort port)
{
    return !matrix_has(&survey->cut, from, to) && !matrix_has(&survey->dropped[port], from, to);
}
