/* standalone.c -- This file diagnoses the servers that run without cluster mode (findings.h). */
#include "sim/analysis/diagnosis/causes/findings.h"

static Hosts list_standalone(const Survey *survey, const uint64_t *hosts)
{
    Hosts servers = {0};
    for (uint32_t host = 0; host < survey->input->state.hosts.count; host++) {
        const HostState *state = input_host(survey->input, (HostId)host);
        bool is_server = state->status != PROCESS_NEVER && state->status != PROCESS_ABSENT;
        if (is_server && !state_in_cluster(state) && (!hosts || bitset_has(hosts, host)))
            array_push(NULL, &servers, (HostId)host);
    }
    return servers;
}

static void add_no_cluster_mode(Findings *findings, const Hosts *servers, const char *result)
{
    Cause *cause = findings_add(findings, CAUSE_NO_CLUSTER_MODE, LASTS | DECISIVE, NULL,
                                "%s %s not in cluster mode (`cluster-enabled no`), so %s.",
                                words_hosts(findings->survey, servers).chars,
                                VERB(servers, "is", "are"), result);
    for (uint32_t i = 0; i < servers->count; i++)
        array_push(NULL, &cause->hosts, servers->items[i]);
}

void find_standalone(Findings *findings, const uint64_t *hosts)
{
    Hosts servers = list_standalone(findings->survey, hosts);
    if (servers.count > 0 && findings->survey->assigned < SLOT_COUNT)
        add_no_cluster_mode(findings, &servers,
                            VERB(&servers, "it cannot join", "they cannot join"));
    array_deinit(NULL, &servers);
}

static bool is_cut_from_a_client(const Survey *survey, HostId server, HostId *client)
{
    for (*client = 0; *client < survey->input->state.hosts.count; ++*client) {
        if (input_host(survey->input, *client)->status == PROCESS_NEVER &&
            !survey_stays_connected(survey, *client, server, PORT_CLIENTS))
            return true;
    }
    return false;
}

/* Adds a cause and returns true if requests to this running server fail. */
static bool find_server_fault(Findings *findings, HostId server)
{
    const Survey *survey = findings->survey;
    const ServerCondition *condition = &survey->input->details[server].server;
    Words name = words_host(survey, server);
    HostId client;
    Cause *cause;
    if (is_cut_from_a_client(survey, server, &client)) {
        cause = findings_add(findings, CAUSE_CLIENT_CUT_OFF, LASTS | DECISIVE, NULL,
                             "The client %s cannot reach %s.", words_host(survey, client).chars,
                             name.chars);
    } else if (condition->is_out_of_memory) {
        cause = findings_add(
            findings, CAUSE_MEMORY_FULL, LASTS | DECISIVE, NULL,
            "%s has reached `maxmemory` and can evict no key, so it refuses writes.", name.chars);
    } else if (condition->has_disk_error) {
        cause = findings_add(
            findings, CAUSE_DISK_FULL, LASTS | DECISIVE, NULL,
            "The disk of %s is full. It cannot persist writes, so it refuses them.", name.chars);
    } else {
        return false;
    }
    array_push(NULL, &cause->hosts, server);
    return true;
}

void diagnose_standalone(Findings *findings, const uint64_t *hosts)
{
    const Survey *survey = findings->survey;
    Diagnosis *out = findings->out;
    Hosts servers = list_standalone(survey, hosts), failing = {0}, down = {0};
    uint64_t all[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < servers.count; i++) {
        HostId server = servers.items[i];
        bool is_starting = survey->input->details[server].is_starting;
        bool is_down = !is_starting && input_host(survey->input, server)->status != PROCESS_RUNNING;
        bitset_add(all, server);
        if (is_down || is_starting || find_server_fault(findings, server))
            array_push(NULL, &failing, server);
        if (is_down) array_push(NULL, &down, server);
    }
    find_downtimes(findings, all, all);
    if (down.count > 0) add_no_cluster_mode(findings, &down, "no other server takes over");
    if (servers.count == 0)
        findings_add(findings, CAUSE_NO_SERVERS, LASTS | DECISIVE, NULL,
                     "No server has been started.");

    out->impact = down.count == servers.count ? IMPACT_DOWN
                  : failing.count > 0         ? IMPACT_DEGRADED
                                              : IMPACT_NONE;
    if (out->impact == IMPACT_DEGRADED)
        text_append(&out->clients, "Requests to %s fail.", words_hosts(survey, &failing).chars);
    else
        text_append(&out->clients, "Every request %s.",
                    out->impact == IMPACT_DOWN ? "fails" : "succeeds");
    if (out->causes.count == 0) {
        text_append(&out->forecast, "%s healthy.",
                    VERB(&servers, "The server is", "The servers are"));
    } else if (out->needs_repair) {
        out->outlook = OUTLOOK_STAYS;
        text_append(&out->forecast, "This will not change by itself.");
    } else {
        out->outlook = OUTLOOK_RECOVERS;
        out->recovers_in = SIM_SEC;
        text_append(&out->forecast, "This will pass by itself.");
    }
    array_deinit(NULL, &servers);
    array_deinit(NULL, &failing);
    array_deinit(NULL, &down);
}
