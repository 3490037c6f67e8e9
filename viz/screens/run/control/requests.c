/* requests.c -- see requests.h. */
#include "viz/screens/run/control/requests.h"

#include "sim/base/keyslot.h"
#include "sim/base/text/format.h"
#include "sim/base/version.h"
#include "viz/screens/run/control/run_copy.h"

#include <string.h>

constexpr uint32_t SIMULATED_HOSTS_MAX = 300;
constexpr uint32_t WORK_MS = 25;
constexpr uint32_t PREFETCH_MS = 4;

typedef uint64_t SlotBits[BITSET_WORDS(SLOT_COUNT)];

typedef struct Job {
    bool is_sent, is_done;
    Moment at;
    RequestPath path;
} Job;

/* All steps of a close-up are simulated at once, because the copy can only go forward. */
typedef struct CloseUp {
    SlotWalk walk;
    bool has_keys;
    KeyNames keys;
    RequestPlan plan; /* the steps share it; its key is empty until the first request */
    Job jobs[SLOT_STEPS_MAX];
} CloseUp;

typedef struct Requests {
    RunCopy copy;
    bool simulates_all;
    CloseUp close_up;
    Job user;
    bool has_path; /* user.path is that of this moment, but perhaps of an earlier key */
    bool needs_key;
    SlotBits slots; /* from which the key is to be chosen */
    MotionSource later;
} Requests;

static Moment now_of(const App *app)
{
    return (Moment){app->model.state.seq, app->model.time};
}

static bool is_same(Moment a, Moment b)
{
    return a.seq == b.seq && a.time == b.time;
}

static Requests *need(App *app)
{
    if (!app->run.requests) app->run.requests = mem_alloc(nullptr, sizeof(Requests));
    return app->run.requests;
}

void requests_forget(App *app)
{
    Requests *self = app->run.requests;
    app->run.screen.request = (ShownRequest){.percent = -1};
    if (!self) return;
    run_copy_deinit(&self->copy);
    mem_free(nullptr, self, sizeof(*self));
    app->run.requests = nullptr;
}

static bool is_too_large(const App *app)
{
    return app->model.hosts.count > SIMULATED_HOSTS_MAX && !app->run.requests->simulates_all;
}

/* Returns true once the copy is at the moment, or cannot be made. Then *sim is its simulator, or nullptr. */
static bool reach(App *app, Moment moment, const Sim **sim)
{
    RunCopy *copy = &app->run.requests->copy;
    *sim = nullptr;
    /* The replay of another version's trace can fail an assertion, and a browser has no guard against that. */
    bool is_unsafe =
        app->source.file && !app->source.guard &&
        strcmp(trace_header(app->source.trace)->program, "slotscope " SLOTSCOPE_VERSION) != 0;
    if (app->ui.is_served || is_too_large(app) || is_unsafe) return true;
    if (!run_copy_reach(copy, &app->source, moment)) return false;
    *sim = copy->replay.sim;
    return true;
}

static void advance(RunCopy *copy, Job *job, const RequestPlan *plan)
{
    if (!job->is_sent || !copy->trial) run_copy_send(copy, plan);
    const RequestPath *path = run_copy_advance(copy);
    job->is_sent = true;
    job->is_done = path != nullptr;
    if (path) job->path = *path;
}

/* --- the user's request --- */

/* A key that has left the source of an open slot shows most. If the owner is down, its replicas know the names. */
static void choose_key(App *app, const Sim *sim)
{
    const Model *model = &app->model;
    Requests *self = app->run.requests;
    ShownRequest *shown = &app->run.screen.request;
    uint16_t slot = (uint16_t)bitset_next(self->slots, SLOT_COUNT, 0);
    HostId owner = model->holder_host[slot];
    OpenSlotModel open;
    KeyNames names = {};
    char key[REQUEST_KEY_SIZE] = "";
    run_copy_restore(&self->copy);
    if (sim && model_slot_is_open(model, slot, HOST_NONE, &open))
        sim_key_names(sim, open.target, self->slots, &names);
    if (sim && names.count == 0) sim_key_names(sim, owner, self->slots, &names);
    for (HostId host = 0; sim && owner != HOST_NONE && host < model->hosts.count; host++) {
        if (names.count == 0 && model_shard_of(model, host) == model_shard_of(model, owner))
            sim_key_names(sim, host, self->slots, &names);
    }
    if (names.count == 0) request_name_key(sim, shown->client, slot, key);
    edit_set(&shown->key, names.count > 0 ? names.items[0] : key);
    self->needs_key = false;
}

static void work_for_user(App *app)
{
    Requests *self = app->run.requests;
    ShownRequest *shown = &app->run.screen.request;
    const Sim *sim;
    if (!reach(app, self->user.at, &sim)) return;
    if (self->needs_key) choose_key(app, sim);
    RequestPlan plan = {shown->client, HOST_NONE, shown->is_write, ""};
    format_into(plan.key, sizeof(plan.key), "%s", shown->key.chars);
    plan.mapped = app->model.holder_host[keyslot_of(plan.key, shown->key.size)];
    if (sim) advance(&self->copy, &self->user, &plan);
    else request_estimate(&app->model, &plan, &self->user.path);
    self->user.is_done |= !sim;
    if (!self->user.is_done) return;
    SlotWalk walk;
    self->has_path = true;
    shown->can_simulate = !app->ui.is_served && is_too_large(app);
    shown->can_follow =
        !run_screen_slot(&app->run.screen) && run_find_move(app, self->user.path.slot, &walk);
    if (self->user.path.has_changed) run_copy_view(&self->copy, self->user.path.last);
}

void requests_try(App *app, const uint64_t *slots)
{
    Requests *self = need(app);
    ShownRequest *shown = &app->run.screen.request;
    bool is_valid = slots || (shown->key.size > 0 && shown->key.size < REQUEST_KEY_SIZE);
    self->has_path &= shown->is_open && is_valid && !self->user.path.has_changed;
    self->user.at = now_of(app);
    self->user.is_sent = false;
    self->user.is_done = !is_valid;
    self->needs_key = slots != nullptr;
    if (slots) memcpy(self->slots, slots, sizeof(self->slots));
    shown->is_open = app->ui.paused = app->dirty = true;
    app->ui.lens = LENS_TRUTH;
    requests_bind(app);
}

void requests_simulate(App *app)
{
    need(app)->simulates_all = true;
    app->run.requests->has_path = false;
    requests_try(app, nullptr);
}

/* --- the close-up --- */

/* Returns the close-up that is shown, or else that of the next step of a scripted run; or nullptr. */
static const SlotWalk *wanted_walk(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    const SlotWalk *walk = run_screen_slot(screen);
    if (walk || screen->is_endless || app->ui.is_served || !app->source.options.reads_lazily ||
        screen->step + 1 >= screen->steps.count)
        return walk;
    walk = &screen->steps.items[screen->step + 1].slot;
    return walk->count > 0 ? walk : nullptr;
}

static void take_walk(App *app, const SlotWalk *walk)
{
    CloseUp *close_up = &need(app)->close_up;
    bool is_kept = close_up->walk.slot == walk->slot && close_up->walk.count == walk->count;
    for (uint32_t i = 0; is_kept && i < walk->count; i++)
        is_kept = is_same(close_up->jobs[i].at, walk->steps[i].at);
    if (is_kept) return;
    *close_up = (CloseUp){.walk = *walk};
    close_up->plan.client = request_next_client(&app->model, HOST_NONE);
    close_up->plan.mapped = walk->from;
    for (uint32_t i = 0; i < walk->count; i++) {
        close_up->jobs[i].at = walk->steps[i].at;
        close_up->jobs[i].is_done = i > 0 && !slot_step_has_request(walk->steps[i].kind);
    }
}

static uint32_t next_job(const CloseUp *close_up)
{
    uint32_t index = 0;
    while (index < close_up->walk.count && close_up->jobs[index].is_done) index++;
    return index;
}

static void list_keys(const App *app, const Sim *sim, HostId host, KeyNames *names)
{
    const SlotWalk *walk = &app->run.requests->close_up.walk;
    SlotBits slots = {};
    if (walk->atomic_slots == SLOTS_EMPTY) bitset_add(slots, walk->slot);
    else
        memcpy(slots, bitpool_words(app->index.facts->outline.slots, walk->atomic_slots),
               sizeof(slots));
    sim_key_names(sim, host, slots, names);
}

/* A key-by-key migration reads a key that has reached the target. That key gets the first cell, so that it is drawn. */
static void plan_requests(App *app, const Sim *sim)
{
    CloseUp *close_up = &app->run.requests->close_up;
    KeyNames *keys = &close_up->keys, arrived = {};
    bool is_atomic = close_up->walk.atomic_slots != SLOTS_EMPTY;
    if (sim && !is_atomic) list_keys(app, sim, close_up->walk.to, &arrived);
    const KeyNames *names = is_atomic ? keys : &arrived;
    close_up->plan.is_write = is_atomic || names->count == 0;
    if (names->count == 0) {
        request_name_key(sim, close_up->plan.client, close_up->walk.slot, close_up->plan.key);
        return;
    }
    uint32_t at = 0;
    memcpy(close_up->plan.key, names->items[0], KEY_NAME_SIZE);
    while (at < keys->count && strcmp(keys->items[at], close_up->plan.key) != 0) at++;
    if (at == keys->count && at < KEY_NAMES_MAX) return; /* it was written during the migration */
    if (at < keys->count) memmove(keys->items[at], keys->items[0], KEY_NAME_SIZE);
    memcpy(keys->items[0], close_up->plan.key, KEY_NAME_SIZE);
}

static void work_for_close_up(App *app)
{
    Requests *self = app->run.requests;
    CloseUp *close_up = &self->close_up;
    uint32_t index = next_job(close_up);
    Job *job = &close_up->jobs[index];
    const Sim *sim;
    if (!reach(app, job->at, &sim)) return;
    if (!job->is_sent) run_copy_restore(&self->copy);
    if (sim && index == 0 && !job->is_sent) {
        list_keys(app, sim, close_up->walk.from, &close_up->keys);
        close_up->has_keys = true;
    }
    bool has_request = slot_step_has_request(close_up->walk.steps[index].kind);
    if (has_request && !close_up->plan.key[0]) plan_requests(app, sim);
    if (has_request && sim) advance(&self->copy, job, &close_up->plan);
    else job->is_done = true;
}

static void bind_close_up(App *app, const SlotWalk *walk)
{
    Requests *self = app->run.requests;
    CloseUp *close_up = &self->close_up;
    ShownRequest *shown = &app->run.screen.request;
    Job *job = &close_up->jobs[walk->shown];
    bool is_done = next_job(close_up) == walk->count;
    if (is_done && close_up->has_keys) shown->keys = &close_up->keys;
    if (shown->is_open) return;
    if (!is_done) shown->percent = run_copy_percent(&self->copy);
    if (!is_done || !slot_step_has_request(walk->steps[walk->shown].kind)) return;
    if (!job->is_sent) request_estimate(&app->model, &close_up->plan, &job->path);
    shown->path = &job->path;
}

/* --- both --- */

bool requests_have_work(const App *app)
{
    const Requests *self = app->run.requests;
    if (!self || !app_shows(app, &run_screen_kind) || app->run.pending.action) return false;
    if (app->run.screen.request.is_open) return !self->user.is_done;
    return wanted_walk(app) && next_job(&self->close_up) < self->close_up.walk.count;
}

static void work(App *app)
{
    if (app->run.screen.request.is_open) work_for_user(app);
    else work_for_close_up(app);
}

void requests_bind(App *app)
{
    ShownRequest *shown = &app->run.screen.request;
    shown->path = nullptr;
    shown->keys = nullptr;
    shown->later = nullptr;
    shown->percent = -1;
    if (!app_shows(app, &run_screen_kind) || !app->run.screen.source) return;
    const SlotWalk *walk = wanted_walk(app);
    if (walk) take_walk(app, walk);
    Requests *self = app->run.requests;
    if (!self) return;
    shown->is_open &= app->ui.paused && is_same(self->user.at, now_of(app)) &&
                      app->ui.lens == LENS_TRUTH && !cut_is_active(&app->run.screen.cut);
    shown->is_typing &= shown->is_open;
    while (!app->source.options.reads_lazily && requests_have_work(app)) work(app);
    if (run_screen_slot(&app->run.screen)) bind_close_up(app, walk);
    if (!shown->is_open) return;
    if (self->has_path) shown->path = &self->user.path;
    else if (!self->user.is_done) shown->percent = run_copy_percent(&self->copy);
    if (!self->has_path || !self->user.path.has_changed || run_screen_close_up(&app->run.screen))
        return;
    self->later = *app->run.screen.source;
    self->later.model = &self->copy.model;
    self->later.index = &self->copy.index;
    shown->later = &self->later;
}

void requests_work(App *app, const Wall *wall)
{
    if (!requests_have_work(app)) return;
    requests_bind(app);
    const RunScreen *screen = &app->run.screen;
    bool is_awaited = screen->request.is_open || run_screen_slot(screen);
    uint64_t end = wall->milliseconds(wall->state) + (is_awaited ? WORK_MS : PREFETCH_MS);
    while (requests_have_work(app) && wall->milliseconds(wall->state) < end) work(app);
    requests_bind(app);
    app->dirty |= is_awaited;
}
