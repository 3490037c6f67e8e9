/* steps.c -- draws a migration's steps, such as IMPORTING and MIGRATE, in a row, marked by what really happened. */
#include "viz/figures/migration/parts.h"

#include "viz/figures/diagram/step_row.h"
#include "viz/figures/migration/orders.h"

#define STEPS 4u

/* Returns the name of the migration's last step: "ADDSLOTS" if that assigned the slot, else "NODE" for SETSLOT NODE. */
static const char *closing_command(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    Orders orders = orders_between(scene->input, migration->began, migration->taken);
    Order order;
    while (orders_take(&orders, &order)) {
        if (order_is(order.command, "addslots") && order_moves(order.command, migration->slot))
            return "ADDSLOTS";
    }
    return "NODE";
}

static bool is_transferring(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    if (commands->count == 0) return false;
    const Exchange *last = &commands->items[commands->count - 1];
    return last->ended == 0 && order_key(last->command, scene->migration.slot, 0).size > 0;
}

static void find_classic(const MigrationScene *scene, Step steps[STEPS])
{
    const Migration *migration = &scene->migration;
    const KeyCounts *counts = &scene->keys.counts;
    bool is_taken = migration->taken > 0, is_drained = counts_held(counts, SIDE_SOURCE) == 0;
    bool has_moved = counts_held(counts, SIDE_TARGET) > 0 || is_transferring(scene);
    bool has_loss = counts->lost[SIDE_SOURCE] + counts->lost[SIDE_TARGET] > 0;
    bool is_later = has_moved || is_taken;
    steps[0] = (Step){"IMPORTING", STEP_AHEAD};
    steps[1] = (Step){"MIGRATING", STEP_AHEAD};
    steps[2] = (Step){"MIGRATE", STEP_AHEAD};
    steps[3] = (Step){closing_command(scene), STEP_AHEAD};
    for (uint32_t i = 0; i < 2; i++) {
        Side side = i == 0 ? SIDE_TARGET : SIDE_SOURCE, other = i == 0 ? SIDE_SOURCE : SIDE_TARGET;
        if (migration->marked[side] == 0) continue;
        bool is_last = !is_later && migration->marked[side] > migration->marked[other];
        steps[i].state = is_last ? STEP_CURRENT : STEP_DONE;
        if (!migration->is_marked[side] && !is_taken) steps[i].state = STEP_FAILED;
    }
    if (has_loss) steps[2].state = STEP_FAILED;
    else if (has_moved) steps[2].state = is_drained && is_taken ? STEP_DONE : STEP_CURRENT;
    bool is_closed = !migration->is_marked[SIDE_SOURCE] && !migration->is_marked[SIDE_TARGET];
    if (is_taken)
        steps[3].state =
            is_closed && migration->taken <= scene->input->messages ? STEP_DONE : STEP_CURRENT;
}

static void find_atomic(const MigrationScene *scene, Step steps[STEPS])
{
    static const char *const names[STEPS] = {"connect", "copy keys", "pause writes",
                                             "switch owner"};
    const AtomicModel *atomic = scene->migration.atomic;
    bool is_taken = atomic->taken != SIM_TIME_NEVER && !atomic->is_lost;
    uint32_t current = atomic->taken != SIM_TIME_NEVER    ? 3
                       : atomic->paused != SIM_TIME_NEVER ? 2
                                                          : atomic->copied != SIM_TIME_NEVER;
    const MigrationStream *stream = &scene->stream;
    if (stream->key && current < 2) current = atomic->takes == ATOMIC_FOLLOWS && stream->behind > 0;
    if (stream->key && atomic->gives == ATOMIC_GRANTS) current = 3;
    bool has_failed = !is_taken && (atomic->is_lost || atomic->gives >= ATOMIC_FAILED ||
                                    atomic->takes >= ATOMIC_FAILED);
    for (uint32_t i = 0; i < STEPS; i++)
        steps[i] = (Step){names[i], i < current ? STEP_DONE : STEP_AHEAD};
    if (stream->key) {
        steps[0].name = "snapshot";
        steps[1].name = "stream";
    }
    steps[current].state = has_failed                                 ? STEP_FAILED
                           : is_taken && atomic->gives == ATOMIC_DONE ? STEP_DONE
                                                                      : STEP_CURRENT;
}

void migration_draw_steps(const MigrationScene *scene)
{
    StepRow row = {.count = STEPS,
                   .is_mono = !scene->migration.atomic,
                   .is_short = scene->layout.is_portrait,
                   .hides_plan = figure_lists(scene->input, "hide", "plan")};
    if (scene->migration.began == 0) return;
    if (scene->migration.atomic) find_atomic(scene, row.steps);
    else find_classic(scene, row.steps);
    step_row_draw(scene->diagram, &row, scene->layout.steps);
    bool is_latest = true;
    for (uint32_t i = STEPS; i-- > 0;) {
        Step step = row.steps[i];
        if (step.state == STEP_AHEAD || (!is_latest && step.state != STEP_FAILED)) continue;
        description_add_text(&scene->diagram->description, TOPIC_VERDICT,
                             "The migration %s step %u, \"%s\".",
                             step.state == STEP_FAILED ? "has failed at"
                             : step.state == STEP_DONE ? "has completed"
                                                       : "is at",
                             i + 1, step.name);
        is_latest = false;
    }
}
