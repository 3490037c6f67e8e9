/* next_step.c -- see next_step.h. */
#include "viz/screens/run/control/next_step.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/host_address.h"
#include "viz/scene/markup.h"
#include "viz/scene/remainder.h"
#include "viz/screens/run/control/run_copy.h"

#include <inttypes.h>

constexpr uint32_t WORK_MS = 8;
constexpr uint32_t TESTED_HOSTS_MAX = 128;
constexpr SimSpan SETTLE_SPAN = 500 * SIM_MS; /* playback tests only a situation that lasts */
constexpr SimSpan RETRY_SPAN = 5 * SIM_SEC;   /* after a test that has found no repair */
constexpr uint32_t FAILOVER_TIMEOUTS = 4;     /* how long a failover is awaited */

typedef struct NextStep {
    RunCopy copy;
    uint64_t situation; /* a hash of what the repairs depend on */
    SimTime since;
    bool wants_test, is_tested;
    Moment moment; /* of that test */
    Diagnosis diagnosis;
} NextStep;

void next_step_forget(App *app)
{
    NextStep *self = app->run.next_step;
    app->run.screen.next_step = (OfferedStep){};
    if (!self) return;
    run_copy_deinit(&self->copy);
    diagnosis_deinit(&self->diagnosis);
    mem_free(nullptr, self, sizeof(*self));
    app->run.next_step = nullptr;
}

/* --- the repair --- */

static uint64_t situation_of(const App *app)
{
    const Model *model = &app->model;
    uint64_t hash =
        hash_u64(hash_u64(HASH_START, app->source.by_hand.count), model->operation.ended);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *node = &model->hosts.items[host];
        hash = hash_u64(hash_u64(hash, model->state.hosts.items[host].since), node->slot_count);
        hash = hash_u64(hash_u64(hash, node->is_primary), node->island);
    }
    return hash_u64(hash, model->open_slots.count);
}

static bool awaits_failover(const Model *model)
{
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostState *replica = &model->state.hosts.items[host];
        HostId owner = state_host_of(&model->state, model->hosts.items[host].primary);
        if (replica->status != PROCESS_RUNNING || owner >= model->hosts.count) continue;
        const HostState *primary = &model->state.hosts.items[owner];
        SimSpan limit = (SimSpan)FAILOVER_TIMEOUTS * replica->node_timeout_ms * SIM_MS;
        if (primary->status != PROCESS_RUNNING && model->hosts.items[owner].slot_count > 0 &&
            model->time < primary->since + limit)
            return true;
    }
    return false;
}

static const Repair *tested_repair(const NextStep *self)
{
    bool has_one = self && self->is_tested && self->diagnosis.repairs.count > 0;
    return has_one && self->diagnosis.repairs.items->is_tested ? self->diagnosis.repairs.items
                                                               : nullptr;
}

static void offer_repair(App *app)
{
    if (!app->run.next_step) app->run.next_step = mem_alloc(nullptr, sizeof(NextStep));
    NextStep *self = app->run.next_step;
    OfferedStep *offer = &app->run.screen.next_step;
    uint64_t situation = situation_of(app);
    bool is_outdated =
        self->is_tested && !tested_repair(self) && app->time > self->moment.time + RETRY_SPAN;
    if (situation != self->situation || app->time < self->since || is_outdated) {
        self->situation = situation;
        self->since = app->time;
        self->wants_test = self->is_tested = false;
    }
    if (!self->wants_test && (app->ui.paused || app->time >= self->since + SETTLE_SPAN)) {
        self->wants_test = true;
        self->moment = (Moment){app->model.state.seq, app->time};
    }
    const Repair *repair = tested_repair(self);
    if (!repair) return;
    Text label = {};
    markup_plain(live_text(&repair->title), &label);
    if (repair->lost_keys > 0)
        text_append(&label, " (loses %s key%s)", count_text(repair->lost_keys).chars,
                    repair->lost_keys == 1 ? "" : "s");
    else if (repair->loss.size > 0) text_append(&label, " (can lose data)");
    *offer = (OfferedStep){RUN_REPAIR, OFFERED_REPAIR, ""};
    snprintf(offer->label, sizeof(offer->label), "%s", text_chars(&label));
    text_deinit(&label);
}

void next_step_bind(App *app)
{
    RunPlayer *run = &app->run;
    const Model *model = &app->model;
    Remainder remainder;
    run->screen.next_step = (OfferedStep){};
    if (run->next_step && !run->next_step->is_tested &&
        situation_of(app) != run->next_step->situation)
        run->next_step->wants_test = false;
    bool is_repairing = app->time >= run->repairing.from && app->time < run->repairing.to &&
                        app->source.by_hand.count > run->actions_before_repair;
    if (model->operation.seq == 0 || run->screen.lab || run->screen.is_paused_lab ||
        app->ui.question_open || run->pending.action || is_repairing)
        return;
    remainder_read(model, &app->index, &remainder);
    if (!remainder_is_stuck(model, &remainder)) {
        next_step_forget(app);
    } else if (remainder.can_resume) {
        run->screen.next_step = (OfferedStep){RUN_RESUME, 0, "Resume the reshard"};
    } else if (!awaits_failover(model) && !app->ui.is_served &&
               model->hosts.count <= TESTED_HOSTS_MAX) {
        offer_repair(app);
    }
}

bool next_step_has_work(const App *app)
{
    const NextStep *self = app->run.next_step;
    return self && self->wants_test && !self->is_tested && !app->run.pending.action &&
           app_shows(app, &run_screen_kind);
}

void next_step_work(App *app, const Wall *wall)
{
    if (!next_step_has_work(app)) return;
    NextStep *self = app->run.next_step;
    uint64_t scope[BITSET_WORDS_HOSTS], end = wall->milliseconds(wall->state) + WORK_MS;
    while (!run_copy_reach(&self->copy, &app->source, self->moment))
        if (wall->milliseconds(wall->state) >= end) return;
    Sim *sim = self->copy.replay.sim;
    diagnosis_deinit(&self->diagnosis);
    self->diagnosis = (Diagnosis){};
    tab_why_scope(app, scope);
    if (sim) diagnose_ahead(&self->diagnosis, sim, scope, BRANCH_BUDGET_QUICK);
    if (sim) diagnosis_test_repairs(&self->diagnosis, sim, scope);
    self->is_tested = app->dirty = true;
    next_step_bind(app);
}

const Repair *next_step_take_repair(App *app)
{
    const Repair *repair = tested_repair(app->run.next_step);
    if (!repair || app->run.screen.next_step.action != RUN_REPAIR) return nullptr;
    app->run.repairing = (Stretch){app->time, app->time + repair->takes + SIM_SEC};
    app->run.actions_before_repair = app->source.by_hand.count;
    return repair;
}

/* --- the resumption --- */

/* Weights that are equal to the final numbers of slots make a rebalance move exactly the remainder. If those numbers
 * are even, only the primaries that are to be empty need a weight. */
static void append_weights(const App *app, HostId entry, const Remainder *remainder, Text *lua,
                           Text *shell)
{
    const Model *model = &app->model;
    Sim *sim = script_sim(app->source.script);
    int32_t finals[HOSTS_MAX], least = SLOT_COUNT, most = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        finals[host] = model->hosts.items[host].slot_count + remainder->change[host];
        if (finals[host] > 0 && finals[host] < least) least = finals[host];
        if (finals[host] > most) most = finals[host];
    }
    uint32_t count = 0;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < model->hosts.count; host++) {
        const HostModel *node = &model->hosts.items[host];
        int32_t weight = finals[host] > 0 ? finals[host] : 0;
        if (!node->is_primary || node->cluster != model->hosts.items[entry].cluster ||
            model->state.hosts.items[host].status != PROCESS_RUNNING ||
            (weight > 0 && most - least <= 1))
            continue;
        text_append(lua, count == 0 ? "weights = { [" : ", [");
        script_host_lua(app->source.script, host, lua);
        text_append(lua, "] = %" PRId32, weight);
        text_append(shell, "%s %s=%" PRId32, count++ == 0 ? " --cluster-weight" : "",
                    sim_node_id(sim, sim_host_node(sim, host)), weight);
    }
    if (count > 0) text_append(lua, " }, ");
}

void next_step_append_resume(const App *app, HostId entry, Text *lua, Text *shell)
{
    Remainder remainder;
    remainder_read(&app->model, &app->index, &remainder);
    script_cluster_lua(app->source.script, entry, lua);
    if (remainder.scale_in > 0) {
        text_append(lua, ":scale { primaries = %u, ", remainder.scale_in);
        text_append(shell, "# redis-cli empties the remaining primaries, and removes their nodes");
    } else if (remainder.is_range) {
        text_append(lua, ":reshard { slots = \"%u-%u\", to = ", remainder.first, remainder.last);
        script_host_lua(app->source.script, remainder.target, lua);
        text_append(lua, ", ");
        text_append(shell, "# redis-cli moves the remaining slots to %s",
                    app->model.state.hosts.items[remainder.target].name);
    } else {
        text_append(lua, ":rebalance { use_empty = true, threshold = 0.001, ");
        text_append(shell,
                    "redis-cli --cluster rebalance %s --cluster-use-empty-masters "
                    "--cluster-threshold 0.001",
                    addr_text(host_address(&app->model.state, entry)).chars);
        append_weights(app, entry, &remainder, lua, shell);
    }
    text_append(lua, "atomic = %s, background = true }", remainder.is_atomic ? "true" : "false");
}
