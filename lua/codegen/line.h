/* line.h -- one command as the line of Lua that does the same, by its row in sim/world/commands.def.
 *
 * The view prints such lines for what people do by mouse (lua/host/command_to_lua.c), and a recorded run becomes a
 * scenario of them (codegen.h). */
#ifndef CODEGEN_LINE_H
#define CODEGEN_LINE_H

#include "sim/base/text/quote.h"
#include "sim/world/sim.h"

/* Network faults with ids from here on were made by hand and have names of their own: fault1, fault2. Those
 * below are what a script made, and have a number: fault(1). */
#define LINE_INTERACTIVE_FAULTS 1000000

typedef struct LineNames {      /* what the script calls things */
    const Sim *sim;             /* the hosts of a live run, or NULL, ... */
    const TraceState *recorded; /* ... and then those of a recorded one */
    const char *cluster;        /* its first cluster; "" when nobody knows its name */
    const uint64_t *members;    /* the hosts of that: c.n1. Others are find("n7") */
} LineNames;

/* Nothing for a command that no single line can say. */
void line_of_command(const LineNames *names, const Command *command, Text *out);

const char *line_host_name(const LineNames *names, HostId host);
void line_host(const LineNames *names, HostId host, Text *out);
/* "{ c.n1, c.n2 }", or c.n1 when it is alone */
void line_group(const LineNames *names, const uint64_t *hosts, Text *out);
/* A decimal number as it is; any other text as a string. */
void line_number(Slice text, Text *out);
/* "12.5s", exact and with its quotes */
void line_span(SimSpan span, Text *out);
/* "{ latency = "80ms", jitter = "20ms", loss = "1.0000%" }" */
void line_profile(const NetProfile *profile, Text *out);
/* "zone_link("paris", "oslo", { ... })" */
void line_zone_link(const Command *command, Text *out);
/* "{ ip = "10.0.9.1", port = 6379, bus_port = 16380", open for more options */
void line_address(const AddrState *addr, Text *out);
/* "{ core_speed = 2, cores = 8, ... }" */
void line_machine(const Machine *machine, Text *out);

/* "profile { name = "redis-7.0", rules = { ["rank-delay"] = false } }" of what rules_text has written */
void line_rules(const LineNames *names, HostId host, Slice text, Text *out);

#endif
