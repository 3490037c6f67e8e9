/* read_migrations.c -- This file parses the jobs that CLUSTER MIGRATION STATUS of Redis and CLUSTER GETSLOTMIGRATIONS
 * of Valkey list (reading.h). A job is a map, which redis-cli prints with one line for each name and each value, or in
 * RESP3 with one line for both. */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"

static const char FIELDS[] =
    "id name slots slot_ranges source dest source_node target_node operation state last_error "
    "message retries create_time start_time end_time last_update_time last_ack_time "
    "write_pause_ms phase snapshot_progress_perc cow_size remaining_repl_size";

typedef struct Job {
    Slice operation, state;
    int64_t created;
} Job;

/* Returns the text without numbering, type and quotes: `state` for `11) "state"`, and `5` for `(integer) 5`. */
static Slice bare(Slice text)
{
    if (scan_has(text, "\"")) {
        text = scan_from(text, scan_until(text, 0, "\"") + 1);
        text.size = scan_until(text, 0, "\"");
    } else if (scan_has(text, "(integer) ")) {
        text = scan_from(text, scan_find(text, 0, "(integer) ") + 10);
    }
    return text;
}

/* Parses the job that begins at line `at`, and returns the line after it. Returns `at` if no job begins there. */
static uint32_t read_job(const Paste *paste, uint32_t at, Job *job)
{
    *job = (Job){};
    uint32_t end = at;
    for (;;) {
        Slice line = paste_line(paste, end), name = bare(line);
        if (!scan_is_one_of(name, FIELDS) || scan_is_one_of(name, "id name") != (end == at)) break;
        Slice value = scan_from(line, scan_find(line, 0, " => "));
        end++;
        /* An empty value is a blank line, which pasting can drop. */
        if (value.size == 0 && !scan_is_one_of(bare(paste_line(paste, end)), FIELDS))
            value = paste_line(paste, end++);
        if (slice_is(name, "operation")) job->operation = bare(value);
        if (slice_is(name, "state")) job->state = bare(value);
        if (slice_is(name, "create_time") && !slice_integer(bare(value), &job->created))
            job->created = 0;
    }
    return job->operation.size > 0 && job->state.size > 0 ? end : at;
}

bool reading_migrations(Reading *reading)
{
    Job job, latest = {};
    uint32_t at = reading->at, count = reading->paste.lines.count;
    for (uint32_t end; (end = read_job(&reading->paste, at, &job)) > at; at = end) {
        if (job.created >= latest.created) latest = job;
        if (!scan_is_one_of(job.state,
                            "completed success failed canceled cancelled occurring-on-primary"))
            reading_add_problem(reading, PROBLEM_ATOMIC_MIGRATION);
    }
    if (at == reading->at) return false;
    if (slice_is(latest.state, "failed")) reading_add_problem(reading, PROBLEM_JOB_FAILED);
    uint32_t last = (at < count ? at : count) - 1;
    account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, last),
                            "atomic migrations", nullptr);
    reading->at = last;
    reading->is_understood = true;
    return true;
}
