/* serve_assignment.c -- `slotscope serve` for a scenario that grades its program. It prints only the verdicts. */
#include "viz/cli/serve/serve.h"

#include <string.h>
#include <unistd.h>

#define TURN_MS 10

bool serve_assignment_open(Serving *serving, Error *err)
{
    const char *junit = serving->line->values[OPTION_JUNIT].text;
    serving->out = junit && strcmp(junit, "-") == 0 ? stderr : stdout;
    AssignmentConfig config = {
        serving->plan.command, serving->plan.command_count,
        serving->plan.host,    serving->out,
        cli_width(),           .has_colour = cli_wants_colour() && isatty(fileno(serving->out))};
    serving->assignment = assignment_create(&config, err);
    return serving->assignment && (!junit || outfile_open(&serving->verdicts, junit, err));
}

int serve_assignment_run(Serving *serving)
{
    const ServeScenario *scenario = &serving->scenario;
    Error problem = {{0}}, err = {{0}};
    while (!scenario->is_over && !interrupt_signal &&
           gateway_turn(serving->gateway, TURN_MS, &problem))
        if (!assignment_turn(serving->assignment, serving->script, &problem)) break;
    if (scenario->error.text[0]) problem = scenario->error;
    else if (interrupt_signal) error_set(&problem, "interrupted before all stages were graded");
    else if (!problem.text[0]) (void)cli_check_settings(serving->script, RUN_FINISHED, &problem);
    int status = assignment_finish(serving->assignment, serving->script, problem.text);
    if (problem.text[0]) cli_refuse("%s", problem.text);
    if (serving->verdicts.stream) {
        Text junit = {0};
        assignment_write_junit(serving->assignment, &junit);
        if (!outfile_write(&serving->verdicts, junit.chars, junit.size, &err))
            status = cli_refuse("%s", err.text);
        text_deinit(&junit);
    }
    return interrupt_signal ? 128 + interrupt_signal : status;
}
