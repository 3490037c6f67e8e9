/* tab_why.c -- keeps the diagnosis of the Why? tab up to date; see tabs.h. Diagnosing a past moment reads the trace
 * from its start, and testing a repair needs a simulation. So both happen between frames, and during playback a
 * diagnosis is repeated only if it is fast. */
#include "viz/app/app.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/hash/hash.h"
#include "viz/scene/beats.h"
#include "viz/scene/panel.h"

#include <string.h>

#define INTERVAL_MS 100u /* the least time between two diagnoses */
/* After a diagnosis that took t ms, the next one waits INTERVAL_MS + IDLE_FACTOR * t. */
#define IDLE_FACTOR 5u
#define SLOW_MS 15u /* if a diagnosis takes longer, the next one waits until playback is paused */
#define STABLE_REPEATS                                                                             \
    3u /* during playback, repairs are tested once the findings have repeated this often */
#define QUICK_RECORDS 300000u /* a replay of up to this many records causes no visible delay */

struct Why {
    Diagnosis diagnosis, tested;
    uint64_t findings; /* a hash of the diagnosis, without its times */
    uint32_t repeats;  /* the number of diagnoses since the findings last changed */
    Moment moment;
    HostId subject;
    uint32_t actions; /* the number of user actions; not every action leaves a record */
    uint64_t caption; /* the first record of the episode that was shown */
    uint64_t due_ms;
};

/* Returns the node whose cluster is diagnosed: the selected one, else the one that the user last acted on. */
static HostId subject_of(const App *app)
{
    const Model *model = &app->model;
    HostId selected = app->ui.selected;
    bool is_node =
        selected < model->hosts.count && model->state.hosts.items[selected].status != PROCESS_NEVER;
    return is_node ? selected : app->run.screen.figure.subject;
}

/* The scope is the drawn nodes of the subject's cluster or, for a standalone subject, all drawn standalone nodes. A
 * node that has not joined a cluster with slots is diagnosed with all others. */
void tab_why_scope(App *app, uint64_t *hosts)
{
    const Model *model = &app->model;
    const HostState *states = model->state.hosts.items;
    HostId subject = subject_of(app);
    bool has_slots = false, is_known = subject < model->hosts.count;
    lesson_pause_hosts(app, hosts);
    for (uint32_t host = 0; is_known && host < model->hosts.count; host++)
        has_slots |= model->hosts.items[host].slot_count > 0 &&
                     model->hosts.items[host].cluster == model->hosts.items[subject].cluster;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        bool is_apart = is_known && (state_in_cluster(&states[subject])
                                         ? has_slots && model->hosts.items[host].cluster !=
                                                            model->hosts.items[subject].cluster
                                         : state_in_cluster(&states[host]));
        if (is_apart || states[host].status == PROCESS_NEVER) bitset_remove(hosts, host);
    }
}

static uint64_t hash_findings(const Diagnosis *diagnosis, uint32_t changes)
{
    uint64_t hash =
        hash_u64(hash_u64(hash_u64(HASH_START, changes), diagnosis->impact), diagnosis->outlook);
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        hash = hash_u64(hash, cause->kind);
        for (uint32_t k = 0; k < cause->hosts.count; k++)
            hash = hash_u64(hash, cause->hosts.items[k]);
    }
    return hash;
}

/* Returns the events that a branch for the outlook may simulate between two frames; 0 if the run allows none. */
static uint64_t branch_budget(const App *app)
{
    return panel_has_few_nodes(&app->model) && !app->ui.is_served ? BRANCH_BUDGET_QUICK : 0;
}

/* Returns the live simulator if the view shows the latest moment, or plays just behind it; otherwise NULL. */
static Sim *present_sim(const App *app)
{
    bool is_present = run_is_at_present(app) ||
                      (run_foresight(app) > 0 && source_end(&app->source) <= run_foresight(app));
    return app->source.script && is_present ? script_sim(app->source.script) : NULL;
}

static bool is_current(const App *app)
{
    const Why *why = app->tabs.why;
    return why && why->moment.seq == app->model.state.seq && why->moment.time == app->time &&
           why->subject == subject_of(app) && why->actions == app->source.by_hand.count;
}

static bool is_small(const App *app)
{
    return panel_has_few_nodes(&app->model) &&
           (present_sim(app) || app->model.state.seq <= QUICK_RECORDS);
}

static void read_diagnosis(App *app, Diagnosis *diagnosis, Sim *sim, const uint64_t *scope)
{
    if (sim) diagnose_ahead(diagnosis, sim, scope, branch_budget(app));
    else diagnose_trace(diagnosis, app->source.trace, app->model.state.seq, app->time, scope);
}

static void diagnose(App *app)
{
    Tabs *tabs = &app->tabs;
    uint64_t scope[BITSET_WORDS_HOSTS];
    if (!tabs->why) tabs->why = mem_alloc(NULL, sizeof(*tabs->why));
    Why *why = tabs->why;
    why->moment = (Moment){app->model.state.seq, app->time};
    why->subject = subject_of(app);
    why->caption = app->run.episode_begin;
    why->actions = app->source.by_hand.count;
    tab_why_scope(app, scope);
    read_diagnosis(app, &why->diagnosis, present_sim(app), scope);
    tabs->ui.why.diagnosis = &why->diagnosis;
    tabs->ui.why.tested = &why->tested;
    /* During playback, the repairs stay as long as the findings do, so that their buttons can be clicked. */
    uint64_t findings = hash_findings(&why->diagnosis, why->actions);
    why->repeats = findings == why->findings && !app->ui.paused ? why->repeats + 1 : 0;
    why->findings = findings;
    if (why->repeats > 0) return;
    tabs->ui.why.repairs = !diagnosis_wants_repair(&why->diagnosis) ? REPAIRS_NOT_NEEDED
                           : app->ui.is_served                      ? REPAIRS_PENDING
                                                                    : REPAIRS_ON_REQUEST;
}

/* While real clients are served, or if a trace cannot be replayed, the repairs are only suggested. */
static void test_repairs(App *app)
{
    Diagnosis *tested = &app->tabs.why->tested;
    uint64_t scope[BITSET_WORDS_HOSTS];
    Sim *sim = present_sim(app);
    Sim *replayed = sim || app->ui.is_served
                        ? NULL
                        : replay_until(app->source.trace, app->time, app->source.guard);
    if (replayed) sim = replayed;
    tab_why_scope(app, scope);
    read_diagnosis(app, tested, sim, scope);
    if (replayed) read_diagnosis(app, &app->tabs.why->diagnosis, sim, scope);
    if (sim && !app->ui.is_served) diagnosis_test_repairs(tested, sim, scope);
    else diagnosis_suggest_repairs(tested, app->source.trace, app->model.state.seq, scope);
    sim_destroy(replayed);
    app->tabs.ui.why.repairs = diagnosis_wants_repair(tested) ? REPAIRS_DONE : REPAIRS_NOT_NEEDED;
}

static bool wants_test(const App *app)
{
    return app->tabs.ui.why.repairs == REPAIRS_ON_REQUEST && is_small(app) &&
           (app->ui.paused || (present_sim(app) && app->tabs.why->repeats >= STABLE_REPEATS));
}

bool tab_why_has_work(const App *app)
{
    if (app->ui.question_open || !tabs_is_shown(app, DOCK_WHY)) return false;
    const Why *why = app->tabs.why;
    /* A slow diagnosis is repeated during playback only when the caption has changed, since it might contradict
     * that. */
    if (!is_current(app))
        return app->ui.paused || !why || !app->tabs.ui.why.is_slow ||
               why->caption != app->run.episode_begin;
    return app->tabs.ui.why.repairs == REPAIRS_PENDING || wants_test(app);
}

/* Makes the diagnosis, or tests its repairs. A test runs one call after it is announced, so a frame can show that. */
void tab_why_work(App *app)
{
    if (!tab_why_has_work(app)) return;
    bool was_pending = app->tabs.ui.why.repairs == REPAIRS_PENDING;
    if (!is_current(app)) diagnose(app);
    if (was_pending && app->tabs.ui.why.repairs == REPAIRS_PENDING) test_repairs(app);
    if (wants_test(app)) app->tabs.ui.why.repairs = REPAIRS_PENDING;
    app->dirty = true;
}

void tab_why_turn(App *app, const Wall *wall)
{
    if (!tab_why_has_work(app)) return;
    uint64_t begun = wall->milliseconds(wall->state);
    bool diagnoses = !is_current(app) && app->tabs.ui.why.repairs != REPAIRS_PENDING;
    if (app->tabs.why && begun < app->tabs.why->due_ms) return;
    tab_why_work(app);
    uint64_t ended = wall->milliseconds(wall->state), took = ended - begun;
    if (!diagnoses) return;
    app->tabs.ui.why.is_slow = took > SLOW_MS;
    app->tabs.why->due_ms = ended + INTERVAL_MS + IDLE_FACTOR * took;
}

void tab_why_test(App *app)
{
    app->ui.paused = true;
    if (!is_current(app)) diagnose(app);
    if (app->tabs.ui.why.repairs == REPAIRS_ON_REQUEST) app->tabs.ui.why.repairs = REPAIRS_PENDING;
}

void tab_why_forget(App *app)
{
    Tabs *tabs = &app->tabs;
    if (tabs->why) diagnosis_deinit(&tabs->why->diagnosis);
    if (tabs->why) diagnosis_deinit(&tabs->why->tested);
    mem_free(NULL, tabs->why, sizeof(*tabs->why));
    tabs->why = NULL;
    tabs->ui.why = (WhyUi){0};
}
