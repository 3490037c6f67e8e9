/* serve.h -- This header connects the files of `slotscope serve`, which runs a simulated cluster behind real ports.
 * serve.c calls the other files in the order of the sections below. */
#ifndef CLI_SERVE_H
#define CLI_SERVE_H

#include "sim/analysis/report/chaos_outcome.h"
#include "sim/gateway/free_ports.h"
#include "sim/gateway/gateway.h"
#include "viz/cli/cli.h"
#include "viz/cli/serve/log_files.h"
#include "viz/os/launch.h"
#include "viz/os/output.h"
#include "viz/text/narrate.h"

/* What the command line asks for, with its defaults applied. */
typedef struct ServePlan {
    bool has_file;
    bool is_generated; /* the options describe a formed cluster; there is no scenario file */
    uint64_t seed;     /* --chaos without --seed picks one */
    const char *const *command; /* the words after `--` */
    uint32_t command_count;     /* 0: there is no command */
    bool has_chaos;
    uint32_t chaos_kinds; /* lua/host/script_chaos.h */
    bool has_free_ports;
    bool has_control;
    uint16_t control_port; /* 0 selects any free port */
    uint32_t bind_ip;
    uint32_t node_ip;      /* the address of the nodes in the simulation */
    const char *node_name; /* --announce with a name; else NULL */
    const char *host;      /* where clients connect */
} ServePlan;

typedef struct ServeOutcome {
    bool has_started; /* the cluster became ready */
    bool has_command;
    int command_status; /* 0 if the command was never started */
    int status;         /* the exit status of this program */
    Error problem;      /* why the scenario or the start failed; "" if neither did */
} ServeOutcome;

typedef struct ServeScenario {
    Text path; /* "" if the options describe the cluster */
    bool is_over;
    Error error; /* the error that ended the scenario, if any */
    bool has_printed_error;
    uint32_t warnings_printed;
    Text idle_settings; /* the directives without effect, as last printed */
} ServeScenario;

typedef struct ServeControl ServeControl; /* opaque; serve_control.c */
typedef struct ServeReport ServeReport;   /* opaque; serve_report.c */

typedef struct Serving {
    const CommandLine *line;
    ServePlan plan;
    Text reproduce; /* the command line, with its seed */
    Launch *launch;
    FreePorts *free_ports;
    ServeScenario scenario;
    Script *script;
    Gateway *gateway;
    uint16_t control_port; /* the port that is actually in use; 0 if none */
    FILE *out;             /* stdout, or stderr if there is a command */
    Printer printer;       /* serve_flush writes it to `out` */
    Narrator *narrator;
    OutFile record, ready_file;
    LogFiles logs;
    ServeControl *control;
    ServeReport *report;
    ServeOutcome outcome;
} Serving;

void serve_flush(Serving *serving);

/* --- serve_plan.c: the options --- */

/* Fills *plan from the options. Returns false and sets *err for an invalid value or combination. */
bool serve_plan(const CommandLine *line, ServePlan *plan, Error *err);
void serve_command_line(const CommandLine *line, uint64_t seed, Text *out);

/* --- serve_scenario.c: the script and its verdict --- */

/* Creates the script and runs it until its first wait. */
bool serve_scenario_start(Serving *serving, Error *err);
void serve_scenario_run(void *serving, SimTime until); /* for GatewayConfig.run */
/* Prints the scenario's new warnings, and its error if it has one. */
void serve_scenario_warn(Serving *serving);
/* Prints the directives that have no effect, if there are new ones. */
void serve_scenario_print_idle(Serving *serving);
/* After the command or Ctrl-C: checks the remaining expectations, and completes serving->outcome. */
void serve_scenario_judge(Serving *serving);

/* --- serve_ready.c: when clients may start, and the addresses for them --- */

bool serve_ready_open(Serving *serving, Error *err);
/* Sets *is_ready to whether clients may start. Returns false and sets *err if the cluster will never be ready, or if
 * `seconds` of waiting exceed the timeout. */
bool serve_ready_check(const Serving *serving, double seconds, bool *is_ready, Error *err);
/* Writes the ready file and the ready line, and sets the command's variables. */
bool serve_ready_publish(Serving *serving, Error *err);

/* --- serve_control.c: SLOTSCOPE, the control port and --chaos --- */

void serve_control_configure(Serving *serving, GatewayConfig *config);
void serve_control_begin(Serving *serving); /* just before the command starts */
bool serve_control_turn(Serving *serving, Error *err);
void serve_control_end(Serving *serving);   /* after the command, or Ctrl-C */
void serve_control_judge(Serving *serving); /* records in serving->outcome if the cluster failed */
void serve_control_close(Serving *serving); /* also if it was never opened */
/* NULL without --chaos; complete after serve_control_end. */
const ChaosOutcome *serve_control_outcome(const Serving *serving);

/* --- serve_report.c: the report on the clients --- */

bool serve_report_open(Serving *serving, Error *err); /* before the script exists */
void serve_report_end(Serving *serving);              /* after the command, or Ctrl-C */
/* Writes the report. With --fail-on-loss, it may turn serving->outcome into a failure. */
bool serve_report_write(Serving *serving, Error *err);
void serve_report_close(Serving *serving); /* also if it was never opened */

#endif
