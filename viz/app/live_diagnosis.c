/* live_diagnosis.c -- when the live screen reads the diagnosis and tests repairs; see live.h. */
#include "viz/app/app.h"

#include "sim/base/hash/hash.h"
#include "viz/scene/panel.h"

#define DIAGNOSIS_MS 200u
#define STABLE_MS    400u /* repairs are tested only after the diagnosis has been stable this long */

/* Sets `hosts` to the nodes to diagnose: the drawn nodes in the cluster of the node that the user last acted on or, if
 * that node is standalone, all drawn standalone nodes. */
void live_scope(App *app, uint64_t *hosts)
{
    const Model *model = &app->model;
    const HostState *states = model->state.hosts.items;
    HostId subject = app->live.screen.figure.subject;
    live_hosts(app, hosts);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        bool is_apart =
            subject < model->hosts.count &&
            (state_in_cluster(&states[subject])
                 ? model->hosts.items[host].cluster != model->hosts.items[subject].cluster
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

uint64_t live_branch_budget(const App *app)
{
    return panel_has_few_nodes(&app->model) && !app->ui.is_served ? BRANCH_BUDGET_QUICK : 0;
}

void live_diagnose(App *app)
{
    LivePlayer *player = &app->live;
    LiveScreen *screen = &player->screen;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    live_scope(app, hosts);
    diagnose_ahead(&screen->diagnosis, script_sim(app->source.script), hosts,
                   live_branch_budget(app));
    player->diagnosed_ms = 0;
    uint64_t findings = hash_findings(&screen->diagnosis, app->source.by_hand.count);
    if (findings == player->findings) return;
    player->findings = findings;
    player->stable_ms = screen->first_cause = screen->first_repair = 0;
    screen->has_repairs = false;
}

bool live_needs_repairs(const LiveScreen *screen)
{
    return screen->has_card && !screen->has_repairs && !diagnosis_is_healthy(&screen->diagnosis);
}

static void test_repairs(App *app)
{
    LiveScreen *screen = &app->live.screen;
    Sim *sim = script_sim(app->source.script);
    uint64_t hosts[BITSET_WORDS_HOSTS];
    live_scope(app, hosts);
    diagnose_ahead(&screen->tested, sim, hosts, live_branch_budget(app));
    diagnosis_test_repairs(&screen->tested, sim, hosts);
    screen->has_repairs = true;
}

void live_update_diagnosis(App *app, uint32_t wall_ms, bool is_in_transition)
{
    LivePlayer *player = &app->live;
    player->diagnosed_ms += wall_ms;
    if (player->stable_ms < STABLE_MS) player->stable_ms += wall_ms;
    if (player->diagnosed_ms >= DIAGNOSIS_MS) live_diagnose(app);
    /* Testing repairs delays a frame, which is least visible while the figure is not in a transition. */
    if (live_needs_repairs(&player->screen) && player->stable_ms >= STABLE_MS && !is_in_transition)
        test_repairs(app);
}
