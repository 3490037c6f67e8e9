/* serve.h -- This header connects the files of `slotscope serve`, which runs a simulated cluster behind real ports.
 * serve.c calls the other files in the order of the sections below. */
#ifndef CLI_SERVE_H
#define CLI_SERVE_H

#include "sim/analysis/report/chaos_outcome.h"
#include "sim/gateway/free_ports.h"
#include "sim/gateway/gateway.h"
#include "viz/assignment/assignment.h"
#include "viz/cli/cli.h"
#include "viz/cli/serve/log_files.h"
#include "viz/os/launch.h"
#include "viz/os/output.h"
#include "viz/text/narrate.h"

/* What the command line asks for, with its defaults applied. */
typedef struct ServePlan {
    bool has_file;
    bool is_generated; /* there is no scenario file; a ready cluster is built from the options */
    uint64_t seed;     /* from --seed or a saved scenario; with --chaos, the default is random */
    const char *const *command; /* the user's program and its arguments, given after `--` */
    uint32_t command_count;     /* the number of words in `command`; 0 if there is no program */
    bool is_assignment;         /* the scenario grades the program */
    bool has_chaos;
    uint32_t chaos_kinds; /* a bit for each kind of fault (lua/host/script_chaos.h) */
    bool has_free_ports;
    bool has_control;
    uint16_t control_port; /* the value of --control-port; 0 selects any free port */
    uint32_t bind_ip;
    uint32_t node_ip;      /* the address of the nodes in the simulation */
    const char *node_name; /* the value of --announce if it is a host name; else NULL */
    const char *host;      /* the IP address or host name to which clients connect */
} ServePlan;

typedef struct ServeOutcome {
    bool has_started; /* the cluster became ready */
    bool has_command;
    int command_status; /* the exit status of the program after `--`; 0 if it never started */
    int status;         /* the exit status of `slotscope serve` */
    Error problem;      /* why the scenario or the start failed; "" if neither did */
} ServeOutcome;

typedef struct ServeScenario {
    Text path; /* the scenario file; "" if the options describe the cluster */
    bool is_over;
    Error error; /* the error that ended the scenario, if any */
    bool has_printed_error;
    uint32_t warnings_printed;
    Text idle_settings; /* the redis.conf directives that have no effect here, as last printed */
} ServeScenario;

typedef struct ServeControl ServeControl; /* the state of --chaos (serve_control.c) */
typedef struct ServeReport ServeReport;   /* the report's output files (serve_report.c) */

typedef struct Serving {
    const CommandLine *line;
    ServePlan plan;
    Text reproduce; /* the command line, with its seed */
    Launch *launch;
    Assignment *assignment; /* instead of `launch` */
    FreePorts *free_ports;
    ServeScenario scenario;
    Script *script;
    Gateway *gateway;
    uint16_t control_port; /* the control port that is actually in use; 0 if none */
    FILE *out;             /* stdout, or stderr if a program after `--` or a report uses stdout */
    Printer printer;       /* buffers text until serve_flush writes it to `out` */
    Narrator *narrator;
    OutFile record, ready_file, verdicts;
    LogFiles logs;
    ServeControl *control;
    ServeReport *report;
    ServeOutcome outcome;
} Serving;

void serve_flush(Serving *serving);

/* --- serve_plan.c: the options --- */

/* Fills *plan from the options. Returns false and sets *err for an invalid value or combination. */
[[nodiscard]] bool serve_plan(const CommandLine *line, ServePlan *plan, Error *err);
/* Completes *plan once the scenario is found, whose `path` may be "". Returns false and sets *err as above. */
[[nodiscard]] bool serve_plan_scenario(const CommandLine *line, const char *path, ServePlan *plan,
                                       Error *err);
void serve_command_line(const CommandLine *line, uint64_t seed, Text *out);

/* --- serve_scenario.c: the script and its verdict --- */

/* Creates the script and runs it until its first wait. */
[[nodiscard]] bool serve_scenario_start(Serving *serving, Error *err);
void serve_scenario_run(void *serving, SimTime until); /* the gateway's callback to advance time */
/* Prints the scenario's new warnings, and its error if it has one. */
void serve_scenario_warn(Serving *serving);
/* Prints the redis.conf directives that were set but have no effect in the simulator, if their list has changed. */
void serve_scenario_print_idle(Serving *serving);
/* Call after the user's program ends, or Ctrl-C: checks the remaining expectations, and completes serving->outcome. */
void serve_scenario_judge(Serving *serving);

/* --- serve_ready.c: when clients may start, and the addresses for them --- */

[[nodiscard]] bool serve_ready_open(Serving *serving, Error *err);
/* Sets *is_ready to whether clients may start. Returns false and sets *err if the cluster will never be ready, or if
 * `seconds` of waiting exceed the timeout. */
[[nodiscard]] bool serve_ready_check(const Serving *serving, double seconds, bool *is_ready,
                                     Error *err);
/* Announces the nodes' addresses: in --ready-file, in the "ready:" line, and in the user's program's environment. */
[[nodiscard]] bool serve_ready_publish(Serving *serving, Error *err);

/* --- serve_control.c: SLOTSCOPE, the control port and --chaos --- */

void serve_control_configure(Serving *serving, GatewayConfig *config);
void serve_control_begin(Serving *serving); /* sets up --chaos, before the user's program starts */
[[nodiscard]] bool serve_control_turn(Serving *serving, Error *err);
void serve_control_end(Serving *serving);   /* stops --chaos, and repairs its last fault */
void serve_control_judge(Serving *serving); /* may fail the run if --chaos broke the cluster */
void serve_control_close(Serving *serving); /* safe even without serve_control_begin */
/* Returns what --chaos has done to the cluster, or NULL without --chaos. It is complete after serve_control_end. */
const ChaosOutcome *serve_control_outcome(const Serving *serving);

/* --- serve_assignment.c: instead of readiness, --chaos and the report, if the scenario grades the program --- */

[[nodiscard]] bool serve_assignment_open(Serving *serving, Error *err);
int serve_assignment_run(Serving *serving); /* returns the exit status */

/* --- serve_report.c: the report on the clients --- */

[[nodiscard]] bool serve_report_open(Serving *serving,
                                     Error *err); /* opens the files of --json and --junit */
void serve_report_end(Serving *serving);          /* ends the audit of the clients' requests */
/* Writes the report. With --fail-on-loss, it may turn serving->outcome into a failure. */
[[nodiscard]] bool serve_report_write(Serving *serving, Error *err);
void serve_report_close(Serving *serving); /* safe even without serve_report_open */

#endif
