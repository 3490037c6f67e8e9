/* assignment.c -- see assignment.h. */
#include "viz/assignment/assignment.h"

#include "lua/syntax/beats.h"
#include "viz/assignment/program.h"
#include "viz/assignment/stages.h"
#include "viz/os/files.h"

#include <sys/stat.h>
#include <time.h>

/* In a window, a request follows a new sentence and the previous request after these times. */
#define READING_SPAN (3 * SIM_SEC)
#define REQUEST_GAP  (150 * SIM_MS)
/* After the end of its input, the program gets a second to exit by itself. */
#define EXIT_POLLS   200
#define EXIT_POLL_NS 5000000L

enum { STATUS_PASSED, STATUS_FAILED, STATUS_NOT_GRADED };

struct Assignment {
    AssignmentConfig config;
    Program program;
    Stages stages;
    Printer printer;
    SimTime sent_at; /* of the last request */
    bool has_started;
};

bool assignment_is_scenario(const char *path)
{
    ByteWriter source = {0};
    Error ignored;
    struct stat file; /* a pipe can be read only once */
    bool asks = stat(path, &file) == 0 && S_ISREG(file.st_mode) &&
                file_read_scenario(path, &source, &ignored) &&
                beats_has_asks((Slice){(const char *)source.bytes, (uint32_t)source.size});
    bytes_deinit(&source);
    return asks;
}

Assignment *assignment_create(const AssignmentConfig *config, Error *err)
{
    Launch *launch = launch_prepare(config->command, config->command_count, LAUNCH_PIPED, err);
    if (!launch) return NULL;
    Assignment *self = mem_alloc(NULL, sizeof(*self));
    self->config = *config;
    self->program.launch = launch;
    self->printer = (Printer){.width = config->width, .colour = config->has_colour};
    return self;
}

void assignment_destroy(Assignment *self)
{
    if (!self) return;
    launch_finish(self->program.launch);
    text_deinit(&self->program.output);
    stages_deinit(&self->stages);
    text_deinit(&self->printer.out);
    mem_free(NULL, self, sizeof(*self));
}

bool assignment_refuse_control(void *state, const Slices *words, int64_t *ticket, Reply *reply)
{
    (void)state;
    (void)words;
    (void)ticket;
    reply_error(reply, "ERR SLOTSCOPE is not available in an assignment");
    return true;
}

/* --- the run --- */

static void flush_verdicts(Assignment *self)
{
    if (self->printer.out.size == 0) return;
    fputs(self->printer.out.chars, self->config.out);
    fflush(self->config.out);
    text_clear(&self->printer.out);
}

static void start_program(Assignment *self, const Sim *sim)
{
    Text nodes = {0};
    for (uint32_t host = 0; host < sim_host_count(sim); host++) {
        uint16_t port;
        if (sim_host_is_client(sim, (HostId)host)) continue;
        sim_host_ip(sim, (HostId)host, &port);
        text_append(&nodes, "%s%s:%u", nodes.size > 0 ? "," : "", self->config.host, port);
    }
    launch_set(self->program.launch, "SLOTSCOPE_NODES", text_chars(&nodes));
    launch_start(self->program.launch);
    self->has_started = true;
    text_deinit(&nodes);
}

static bool may_send(const Assignment *self, SimTime now)
{
    return !self->config.is_watched ||
           (now >= self->stages.said_at + READING_SPAN && now >= self->sent_at + REQUEST_GAP);
}

bool assignment_turn(Assignment *self, Script *script, Error *problem)
{
    const Sim *sim = script_sim(script);
    ProgramExchange *exchange = script_exchange(script);
    stages_read(&self->stages, sim_trace(sim), &self->printer);
    flush_verdicts(self);
    if (exchange->state == EXCHANGE_SENT) program_receive(&self->program, exchange, sim_now(sim));
    if (launch_has_failed(self->program.launch))
        return error_set(problem, "the program could not be started; check the command after --");
    if (exchange->state != EXCHANGE_REQUESTED || !may_send(self, sim_now(sim))) return true;
    if (!self->has_started) start_program(self, sim);
    program_send(&self->program, exchange, sim_now(sim));
    self->sent_at = sim_now(sim);
    return true;
}

/* --- the end --- */

static void end_program(Assignment *self)
{
    Launch *launch = self->program.launch;
    int status;
    launch_close_input(launch);
    for (int i = 0; self->has_started && i < EXIT_POLLS && !launch_poll(launch, &status); i++)
        nanosleep(&(struct timespec){.tv_nsec = EXIT_POLL_NS}, NULL);
    launch_finish(launch);
    self->program.launch = NULL;
}

int assignment_finish(Assignment *self, Script *script, const char *problem)
{
    const uint32_t *counts = self->stages.results.counts;
    end_program(self);
    stages_finish(&self->stages, sim_trace(script_sim(script)), problem, &self->printer);
    uint32_t run = counts[JUNIT_PASSED] + counts[JUNIT_FAILED];
    uint32_t all = run + counts[JUNIT_SKIPPED];
    if (!problem[0])
        text_append(&self->printer.out, "\n%u of %u stage%s passed.\n", counts[JUNIT_PASSED], all,
                    all == 1 ? "" : "s");
    flush_verdicts(self);
    if (problem[0]) return STATUS_NOT_GRADED;
    return counts[JUNIT_FAILED] > 0 || run == 0 ? STATUS_FAILED : STATUS_PASSED;
}

void assignment_write_junit(const Assignment *self, Text *out)
{
    junit_write(&self->stages.results, "slotscope serve", out);
}
