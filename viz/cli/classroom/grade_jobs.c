/* grade_jobs.c -- grades each submission in a process of its own, so that none can stop the others (grade.h).
 *
 * The limits are CPU time and address space. There is none on elapsed time, which depends on the machine's load. */
#include "viz/cli/classroom/grade.h"
#include "viz/os/interrupt.h"
#include "viz/os/pool.h"
#include "viz/os/progress.h"

#include <math.h>
#include <string.h>

#define MEMORY_MIB 512 /* the memory limit of one grading process; an exam needs about 20 MiB */
#define JOBS_MAX   8   /* the most parallel processes, so that they fit into a laptop's memory */
#define REFUSAL '!' /* begins a process's output if that is an error and not a student's report */

typedef struct Batch {
    const GradeJobs *jobs;
    uint32_t done;
    Error refusal;
    Progress progress;
} Batch;

static void work(void *state, uint32_t task, Text *result)
{
    Error err = {{0}};
    const GradeJobs *jobs = ((Batch *)state)->jobs;
    GradeReport *paper = &jobs->papers[task];
    pool_limit_task(jobs->cpu_seconds(jobs->state, task), (size_t)MEMORY_MIB << 20);
    if (paper->is_ungraded || jobs->grade(jobs->state, task, paper, &err))
        grade_report_pack(paper, result);
    else text_append(result, "%c%s", REFUSAL, err.text);
}

static void take(void *state, uint32_t task, PoolEnd end, int signal, const char *result)
{
    Batch *batch = state;
    GradeReport *paper = &batch->jobs->papers[task];
    batch->done++;
    if (result[0] == REFUSAL) {
        error_set(&batch->refusal, "%s", result + 1);
        return;
    }
    if (end == POOL_DONE && grade_report_unpack(paper, result)) return;
    paper->is_ungraded = true;
    if (signal == SIGXCPU)
        grade_report_add_error(
            paper, "not graded: it exceeded the CPU time limit; look for an infinite loop");
    else if (signal == 0) grade_report_add_error(paper, "not graded: it exceeded the memory limit");
    else
        grade_report_add_error(paper, "not graded: its process ended with signal %d (%s)", signal,
                               strsignal(signal));
}

static void tick(void *state)
{
    Batch *batch = state;
    progress_count(&batch->progress, batch->done, batch->jobs->count, "submissions", "");
}

bool grade_jobs_run(const GradeJobs *jobs, Error *err)
{
    Batch batch = {.jobs = jobs, .progress = progress_begin()};
    uint32_t cores = cli_jobs(0);
    Pool pool = {.jobs = cores > JOBS_MAX ? JOBS_MAX : cores,
                 .count = jobs->count,
                 .limit = HUGE_VAL,
                 .state = &batch,
                 .work = work,
                 .take = take,
                 .tick = tick,
                 .stop = &interrupt_signal,
                 .is_isolated = true};
    interrupt_catch();
    bool ok = pool_run(&pool, err);
    progress_clear(&batch.progress);
    if (!ok) return false;
    if (interrupt_signal) return error_set(err, "interrupted; no grades were written");
    if (batch.refusal.text[0]) return error_set(err, "%s", batch.refusal.text);
    return batch.done == jobs->count ||
           error_set(err, "a process ended early; no grades were written");
}
