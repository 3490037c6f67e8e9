/* failover.c -- primaries are killed, stopped, cut off and told to hand over as in the measurements, and every phase is
 * compared. The fields have the names of the measured files. */
#include "sim/trace/record.h"
#include "tests/real/fidelity/fidelity.h"
#include "tests/real/fidelity/trial.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* --- one primary dies or stands still --- */

static bool fail_and_return(Trial *trial, bool is_stopped)
{
    Fixture *fixture = &trial->fixture;
    Series *series = &trial->series;
    HostId victim = trial->primaries[0];
    uint16_t slot = trial_slot_of(trial, victim);
    if (is_stopped) fixture_command(fixture, CMD_FREEZE, victim);
    else fixture_kill(fixture, victim, false);
    if (!trial_await_heir(trial, victim, slot)) return false;
    series_note(series, "agree_all_poll", trial_ms(trial, sim_now(fixture->sim)));
    /* The primaries of Valkey do not log a suspicion, so it was polled. */
    trial_note_first(trial, series->is_valkey ? "suspect_first_poll" : "pfail_first_log",
                     TRACE_SUSPECTED, HOST_NONE);
    series_note(
        series, "fail_majority_masters_log",
        fmax(trial_fail_ms(trial, trial->primaries[1]), trial_fail_ms(trial, trial->primaries[2])));
    trial_note_first(trial, "election_start_log", TRACE_ELECTION_STARTED, HOST_NONE);
    trial_note_first(trial, "won_log", TRACE_ELECTION_WON, HOST_NONE);

    fixture_run(fixture, SIM_SEC);
    trial_begin(trial);
    fixture_command(fixture, is_stopped ? CMD_THAW : CMD_START, victim);
    return trial_await_replica(trial, victim, "back_reconf_replica_log");
}

static bool kill_one(Trial *trial)
{
    return fail_and_return(trial, false);
}

static bool stop_one(Trial *trial)
{
    return fail_and_return(trial, true);
}

void fidelity_failover(FidelityReport *report, const char *file, uint32_t seeds)
{
    Trial trial = {.series = series_open(file, "runs"),
                   .has_quick_ack = strstr(file, "quickack") != NULL};
    bool is_valkey = trial.series.is_valkey;
    /* The one exception. Its twin without delayed ACK measures the same time, 94 ms later, and is tested in full
     * (docs/reference/fidelity.md). */
    bool is_exception = strcmp(file, "valkey9/failover_kill_3x1_nt2000") == 0;
    Verdict suspicion = is_exception ? VERDICT_MEDIAN : VERDICT_TIMES;
    const Figure figures[] = {
        {"first PFAIL", is_valkey ? "suspect_first_poll" : "pfail_first_log", suspicion},
        {"FAIL at majority", "fail_majority_masters_log", VERDICT_TIMES},
        {"election start", "election_start_log", VERDICT_TIMES},
        {"election won", "won_log", VERDICT_TIMES},
        {"all agree", "agree_all_poll", VERDICT_TIMES},
        {"back as replica", "back_reconf_replica_log", VERDICT_MEDIAN},
    };
    trial_play(&trial, strstr(file, "stop") ? stop_one : kill_one, seeds, figures,
               ARRAY_LENGTH(figures), report);
}

/* --- two primaries die together --- */

static bool kill_two(Trial *trial)
{
    Fixture *fixture = &trial->fixture;
    const HostId *victims = trial->primaries;
    uint16_t slots[2] = {trial_slot_of(trial, victims[0]), trial_slot_of(trial, victims[1])};
    TraceRecord first, second;
    for (int i = 0; i < 2; i++) fixture_kill(fixture, victims[i], false);
    if (!trial_await_heir(trial, victims[0], slots[0]) ||
        !trial_await_heir(trial, victims[1], slots[1]))
        return false;
    watch_first(fixture, trial->mark, TRACE_ELECTION_WON, HOST_NONE, &first);
    watch_first(fixture, first.seq, TRACE_ELECTION_WON, HOST_NONE, &second);
    series_note(&trial->series, "fail_first_log", trial_fail_ms(trial, HOST_NONE));
    series_note(&trial->series, "won_first_log", trial_ms(trial, first.time));
    series_note(&trial->series, "won_second_log", trial_ms(trial, second.time));
    series_note(&trial->series, "won_gap_ms",
                trial_ms(trial, second.time) - trial_ms(trial, first.time));
    series_note(&trial->series, "election_starts",
                watch_count(fixture, trial->mark, TRACE_ELECTION_STARTED, HOST_NONE));
    fixture_run(fixture, SIM_SEC);
    for (int i = 0; i < 2; i++) fixture_command(fixture, CMD_START, victims[i]);
    fixture_run(fixture, SIM_SEC);
    return true;
}

void fidelity_double_failure(FidelityReport *report, const char *file, uint32_t seeds)
{
    static const Figure figures[] = {
        {"first FAIL", "fail_first_log", VERDICT_TIMES},
        {"first election won", "won_first_log", VERDICT_TIMES},
        {"second election won", "won_second_log", VERDICT_TIMES},
        {"between both", "won_gap_ms", VERDICT_MEDIAN},
        {"elections begun", "election_starts", VERDICT_EQUAL},
    };
    Trial trial = {.series = series_open(file, "runs")};
    trial_play(&trial, kill_two, seeds, figures, ARRAY_LENGTH(figures), report);
}

/* --- two replicas, one behind --- */

static void note_delay(Trial *trial, const char *key, HostId replica)
{
    TraceRecord record;
    bool waits =
        watch_first(&trial->fixture, trial->mark, TRACE_ELECTION_DELAYED, replica, &record);
    if (waits)
        series_note(&trial->series, key, (double)record.u.ELECTION_DELAYED.delay / (double)SIM_MS);
}

static bool kill_with_one_behind(Trial *trial)
{
    Fixture *fixture = &trial->fixture;
    HostId victim = trial->primaries[0], behind = trial_replica_of(trial, victim, HOST_NONE),
           ahead = trial_replica_of(trial, victim, behind);
    uint16_t slot = trial_slot_of(trial, victim);
    Command feed = {.kind = CMD_FEED, .host = victim, .u.bytes = 4145};
    fixture_submit(fixture, &feed); /* no replica has offset 0 */
    fixture_run(fixture, 100 * SIM_MS);
    uint32_t cut = fixture_fault(fixture, 1u << victim, 1u << behind, (NetRule){.cut = true});
    fixture_submit(fixture, &feed);
    fixture_run(fixture, 1200 * SIM_MS); /* the replicas have heard of each other's offsets */
    trial_begin(trial);
    fixture_kill(fixture, victim, true);
    if (!trial_await_heir(trial, victim, slot)) return false;
    note_delay(trial, "delay_up_to_date", ahead);
    note_delay(trial, "delay_behind", behind);
    double won = trial_note_first(trial, "won_log", TRACE_ELECTION_WON, HOST_NONE);
    series_note(&trial->series, "won_after_fail_ms", won - trial_fail_ms(trial, HOST_NONE));
    series_note(&trial->series, "up_to_date_wins", sim_owner(fixture->sim, slot) == ahead);
    fixture_heal(fixture, cut);
    fixture_command(fixture, CMD_START, victim);
    fixture_run(fixture, 3 * SIM_SEC);
    return true;
}

void fidelity_rank(FidelityReport *report, const char *file, uint32_t seeds)
{
    static const Figure figures[] = {
        {"delay of the better replica", "delay_up_to_date", VERDICT_TIMES},
        {"delay of the other one", "delay_behind", VERDICT_TIMES},
        {"from FAIL to the new primary", "won_after_fail_ms", VERDICT_MEDIAN},
        {"the better replica wins", "up_to_date_wins", VERDICT_SHARE},
    };
    Trial trial = {.series = series_open(file, "runs")};
    trial_play(&trial, kill_with_one_behind, seeds, figures, ARRAY_LENGTH(figures), report);
}

/* --- a primary is cut off --- */

static bool cut_one_off(Trial *trial)
{
    Fixture *fixture = &trial->fixture;
    HostId victim = trial->primaries[0];
    uint64_t others = ((UINT64_C(1) << fixture->hosts) - 1) & ~(UINT64_C(1) << victim);
    uint32_t cut = fixture_fault(fixture, UINT64_C(1) << victim, others, (NetRule){.cut = true});
    fixture_run(fixture, 4 * trial->series.timeout_ms * SIM_MS);
    double stops = trial_note_first(trial, "minority_state_fail_log", TRACE_SELF_STATE, victim);
    double won = trial_note_first(trial, "won_log", TRACE_ELECTION_WON, HOST_NONE);
    series_note(&trial->series, "fail_first_majority_log", trial_fail_ms(trial, HOST_NONE));
    series_note(&trial->series, "overlap_two_masters_ms", stops - won);
    trial_begin(trial);
    fixture_heal(fixture, cut);
    trial->partitions++;
    if (won > 0) return trial_await_replica(trial, victim, "heal_reconf_replica_ms");
    trial->lost_elections++;
    return true;
}

void fidelity_partition(FidelityReport *report, const char *file, uint32_t seeds)
{
    static const Figure figures[] = {
        {"the old primary refuses writes", "minority_state_fail_log", VERDICT_TIMES},
        {"first FAIL at the majority", "fail_first_majority_log", VERDICT_TIMES},
        {"election won", "won_log", VERDICT_TIMES},
        {"two primaries take writes at once", "overlap_two_masters_ms", VERDICT_SHARE},
        {"a replica after the healing", "heal_reconf_replica_ms", VERDICT_MEDIAN},
    };
    Trial trial = {.series = series_open(file, "runs")};
    char ours[32];
    trial_play(&trial, cut_one_off, seeds, figures, ARRAY_LENGTH(figures), report);
    /* A vote is dropped if the voter's link is being opened again just then, and the retry comes after the healing. */
    snprintf(ours, sizeof(ours), "%u of %u", trial.lost_elections, trial.partitions);
    report_row(report, "no election won within 4 T", "0", ours,
               trial.lost_elections * 1000 <= trial.partitions, "at most 1 in 1,000");
}

/* --- CLUSTER FAILOVER --- */

static bool hand_over(Trial *trial)
{
    Fixture *fixture = &trial->fixture;
    const char *mode = trial->series.runs->string;
    HostId old = trial->primaries[0], heir = trial_replica_of(trial, old, HOST_NONE);
    uint16_t slot = trial_slot_of(trial, old);
    uint64_t epoch = sim_self(fixture->sim, heir)->current_epoch;
    fixture_call(fixture, heir, "CLUSTER FAILOVER %s", strcmp(mode, "plain") == 0 ? "" : mode);
    if (!trial_await_heir(trial, old, slot)) return false;
    series_note(&trial->series, "agree_all_poll", trial_ms(trial, sim_now(fixture->sim)));
    trial_note_first(trial, "won_log", TRACE_ELECTION_WON, heir);
    trial_note_first(trial, "old_master_reconf_log", TRACE_ROLE_CHANGED, old);
    series_note(&trial->series, "epoch_increment",
                (double)(sim_self(fixture->sim, heir)->current_epoch - epoch));
    fixture_run(fixture, SIM_SEC);
    return true;
}

void fidelity_manual_failover(FidelityReport *report, const char *file, uint32_t seeds)
{
    static const char *const modes[] = {"plain", "FORCE", "TAKEOVER"};
    static const Figure figures[] = {
        {"election won", "won_log", VERDICT_MEDIAN},
        {"the old primary is a replica", "old_master_reconf_log", VERDICT_MEDIAN},
        {"all agree", "agree_all_poll", VERDICT_MEDIAN},
        {"new epochs", "epoch_increment", VERDICT_EQUAL},
    };
    for (uint32_t i = 0; i < ARRAY_LENGTH(modes); i++) {
        Trial trial = {.series = series_open(file, modes[i])};
        trial_play(&trial, hand_over, seeds, figures, ARRAY_LENGTH(figures), report);
    }
}
