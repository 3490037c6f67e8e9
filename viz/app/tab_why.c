/* tab_why.c -- keeps the diagnosis of the Why? tab up to date; see tabs.h. Diagnosing a past moment reads the trace
 * from its start, and testing a repair needs a simulation. So both happen between frames, and during playback a
 * diagnosis is repeated only if it is fast. */
#include "viz/app/app.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/scene/beats.h"
#include "viz/scene/panel.h"

#include <string.h>

#define INTERVAL_MS 100u /* the least time between two diagnoses */
/* After a diagnosis that took t ms, the next one waits INTERVAL_MS + IDLE_FACTOR * t. */
#define IDLE_FACTOR   5u
#define SLOW_MS       15u /* if a diagnosis takes longer, the next one waits until playback is paused */
#define QUICK_RECORDS 300000u /* a replay of up to this many records causes no visible delay */

struct Why {
    Diagnosis diagnosis;
    Moment moment;
    /* A node of the diagnosed cluster; HOST_NONE picks the cluster with the most slots. */
    HostId subject;
    uint32_t actions; /* the number of user actions; not every action leaves a record */
    uint64_t due_ms;
};

/* Chooses the cluster to diagnose: returns the selected node if a cluster besides its own has slots, else HOST_NONE. */
static HostId subject_of(const App *app)
{
    const Model *model = &app->model;
    HostId selected = app->ui.selected;
    if (selected >= model->hosts.count || model->hosts.items[selected].cluster == CLUSTER_NONE)
        return HOST_NONE;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->slot_count > 0 && host->cluster != CLUSTER_NONE &&
            host->cluster != model->hosts.items[selected].cluster)
            return selected;
    }
    return HOST_NONE;
}

static const uint64_t *scope_of(const App *app, uint64_t *hosts)
{
    const Model *model = &app->model;
    HostId subject = app->tabs.why->subject;
    if (subject == HOST_NONE) return NULL;
    memset(hosts, 0, BITSET_WORDS_HOSTS * sizeof(*hosts));
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (model->hosts.items[i].cluster == model->hosts.items[subject].cluster)
            bitset_add(hosts, i);
    }
    return hosts;
}

/* Returns the live simulator if the view shows the latest moment of the run; otherwise NULL. */
static Sim *present_sim(const App *app)
{
    bool is_present = app->source.script && app->time >= source_end(&app->source) &&
                      app->model.state.seq == trace_count(app->source.trace);
    return is_present ? script_sim(app->source.script) : NULL;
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

static void diagnose(App *app)
{
    Tabs *tabs = &app->tabs;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    if (!tabs->why) tabs->why = mem_alloc(NULL, sizeof(*tabs->why));
    Why *why = tabs->why;
    Diagnosis *diagnosis = &why->diagnosis;
    Sim *sim = present_sim(app);
    why->moment = (Moment){app->model.state.seq, app->time};
    why->subject = subject_of(app);
    why->actions = app->source.by_hand.count;
    const uint64_t *scope = scope_of(app, hosts);
    if (sim) diagnose_ahead(diagnosis, sim, scope, live_branch_budget(app));
    else diagnose_trace(diagnosis, app->source.trace, why->moment.seq, app->time, scope);
    tabs->ui.why.diagnosis = diagnosis;
    if (!diagnosis_wants_repair(diagnosis)) {
        tabs->ui.why.repairs = REPAIRS_NOT_NEEDED;
    } else if (app->ui.is_served) {
        diagnosis_suggest_repairs(diagnosis, app->source.trace, why->moment.seq, scope);
        tabs->ui.why.repairs = REPAIRS_DONE;
    } else {
        tabs->ui.why.repairs = REPAIRS_ON_REQUEST;
    }
}

static void test_repairs(App *app)
{
    Why *why = app->tabs.why;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    const uint64_t *scope = scope_of(app, hosts);
    Sim *sim = present_sim(app);
    Sim *replayed = sim ? NULL : replay_until(app->source.trace, app->time, app->source.guard);
    if (replayed) diagnose_ahead(&why->diagnosis, sim = replayed, scope, live_branch_budget(app));
    if (sim) diagnosis_test_repairs(&why->diagnosis, sim, scope);
    else diagnosis_suggest_repairs(&why->diagnosis, app->source.trace, why->moment.seq, scope);
    sim_destroy(replayed);
    app->tabs.ui.why.repairs =
        diagnosis_wants_repair(&why->diagnosis) ? REPAIRS_DONE : REPAIRS_NOT_NEEDED;
}

static bool wants_test(const App *app)
{
    return app->tabs.ui.why.repairs == REPAIRS_ON_REQUEST && app->ui.paused && is_small(app);
}

bool tab_why_has_work(const App *app)
{
    if (app->ui.dock_follows || app->ui.question_open || !tabs_is_shown(app, DOCK_WHY))
        return false;
    if (!is_current(app)) return app->ui.paused || !app->tabs.why || !app->tabs.ui.why.is_slow;
    return app->tabs.ui.why.repairs == REPAIRS_PENDING || wants_test(app);
}

/* Makes the diagnosis, or tests its repairs. A test runs one call after it is announced, so a frame can show that. */
void tab_why_work(App *app)
{
    if (!tab_why_has_work(app)) return;
    if (!is_current(app)) diagnose(app);
    else if (app->tabs.ui.why.repairs == REPAIRS_PENDING) test_repairs(app);
    if (wants_test(app)) app->tabs.ui.why.repairs = REPAIRS_PENDING;
    app->dirty = true;
}

void tab_why_turn(App *app, const Wall *wall)
{
    if (!tab_why_has_work(app)) return;
    uint64_t begun = wall->milliseconds(wall->state);
    bool diagnoses = !is_current(app);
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
    mem_free(NULL, tabs->why, sizeof(*tabs->why));
    tabs->why = NULL;
    tabs->ui.why = (WhyUi){0};
}
