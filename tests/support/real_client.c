/* real_client.c -- acts as a real client of a simulator, without sockets (real_client.h). */
#include "tests/support/real_client.h"

#include "sim/base/assert.h"
#include "sim/trace/record.h"
#include "sim/world/external/gate.h"

FixtureConfig real_config(uint64_t seed, uint32_t replicas)
{
    FixtureConfig config = fixture_config(seed, 3, replicas, 1000);
    Error err;
    config.formed = true;
    config.sim.skips_keyframes = true;
    bool is_set = config_set(&config.node, "save", "", &err);
    SIM_ASSERT(is_set);
    return config;
}

Fixture real_open(const FixtureConfig *config)
{
    Fixture fixture = fixture_open(config);
    sim_gate_listen(fixture.sim, true);
    sim_audit_begin(fixture.sim);
    fixture_run(&fixture, 100 * SIM_MS);
    return fixture;
}

uint32_t real_connect(Fixture *fixture, HostId host)
{
    return fixture_submit(fixture, &(Command){.kind = CMD_GATE_OPEN,
                                              .host = host,
                                              .u.number = 50000,
                                              .text = slice_of(GATE_EXTERNAL)});
}

void real_send(Fixture *fixture, uint32_t conn, const char *lines)
{
    fixture_submit(fixture, &(Command){.kind = CMD_GATE_SEND,
                                       .host = HOST_NONE,
                                       .u.number = conn,
                                       .text = slice_of(lines),
                                       .text2 = slice_of("app")});
}

void real_receive(Fixture *fixture, uint32_t conn, SimSpan span, Text *out)
{
    GateNews news;
    fixture_run(fixture, span);
    while (sim_gate_next(fixture->sim, &news))
        if (out && news.conn == conn) text_append_bytes(out, news.bytes.chars, news.bytes.size);
}

void real_close(Fixture *fixture, uint32_t conn)
{
    fixture_submit(fixture,
                   &(Command){.kind = CMD_GATE_CLOSE, .host = HOST_NONE, .u.number = conn});
}

void real_talk(Fixture *fixture, HostId host, const char *lines, Text *out)
{
    uint32_t conn = real_connect(fixture, host);
    real_send(fixture, conn, lines);
    real_receive(fixture, conn, 2 * SIM_MS, out);
    real_close(fixture, conn);
}

uint64_t real_discarded(const Fixture *fixture)
{
    const Trace *trace = sim_trace(fixture->sim);
    uint64_t count = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_WRITES_DISCARDED) count += record.u.WRITES_DISCARDED.count;
    }
    return count;
}

const ReportedClient *real_report(Fixture *fixture, ClientReport *report)
{
    sim_audit_flush(fixture->sim);
    client_report_init(report, fixture->sim, &(RunOutcome){.reproduce = "", .problem = ""});
    SIM_ASSERT(report->clients.count == 1);
    return &report->clients.items[0];
}
