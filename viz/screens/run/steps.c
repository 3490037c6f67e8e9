/* steps.c -- see steps.h. */
#include "viz/screens/run/steps.h"

/* Splits the walkthrough's last step at `begin`, and returns the new second step, whose figure shows the moment
 * `shown`. Returns NULL and changes nothing if either step would show a moment outside itself, or both the same one. */
static WalkStep *split(WalkSteps *steps, Moment begin, Moment shown)
{
    WalkStep *last = &steps->items[steps->count - 1];
    WalkStep next = {.episode = last->episode, .begin = begin, .shown = shown, .end = last->end};
    if (moment_is_after(last->shown, begin) || moment_is_after(begin, shown) ||
        !moment_is_after(shown, last->shown))
        return NULL;
    last->end = begin;
    array_push(NULL, steps, next);
    return &steps->items[steps->count - 1];
}

/* Adds a step for each one of the slot. Two of them can show the same moment. Returns the last, or NULL. */
static WalkStep *split_slot(WalkSteps *steps, const SlotWalk *slot)
{
    WalkStep *step = slot->count > 0 ? split(steps, slot->steps[0].at, slot->steps[0].at) : NULL;
    if (step) step->slot = *slot;
    for (uint32_t i = 1; step && i < slot->count; i++) {
        WalkStep next = *step;
        step->end = next.begin = next.shown = slot->steps[i].at;
        next.slot.shown = i;
        array_push(NULL, steps, next);
        step = &steps->items[steps->count - 1];
    }
    return step;
}

/* With `has_summary`, the next episode shows the result. */
static void split_migration(WalkSteps *steps, const Episode *episode, const RunIndex *index,
                            bool has_summary)
{
    const SlotMigration *migration = migrations_last(&index->facts->migrations, episode->record);
    MigrationSlides slides;
    if (!migration) return;
    migration_slides(index, migration, episode->end, &slides);
    Moment reached = moment_is_after(episode->begin, slides.plan) ? episode->begin : slides.plan;
    steps->items[steps->count - 1].shown = reached;
    const SlotWalk *slot = &slides.slot;
    WalkStep *step = split_slot(steps, slot);
    if (step) reached = step->shown;
    const SlotMigration *last = migrations_last(&index->facts->migrations, episode->shown.seq);
    /* A migration has no middle if it is atomic, has one slot or is interrupted. Its close-up must end all the same. */
    WalkStep *middle = split(steps, reached, slides.middle);
    bool is_close_up = !middle && step;
    if (middle) middle->is_rest = step != NULL;
    if (has_summary && last == migration && (middle || step)) return;
    if (is_close_up && last && last != migration) is_close_up = !split(steps, reached, last->begin);
    else if (is_close_up && migration_status(migration, slides.result) == MIGRATION_RUNNING)
        split(steps, reached, slides.result);
    /* If the episode covers several migrations, its last step shows the episode's moment, after all of them. */
    bool is_late = migration->end.seq > 0 && moment_is_after(episode->shown, migration->end);
    Moment result = is_late ? episode->shown : slides.result;
    Moment done = moment_is_after(migration->end, reached) ? migration->end : reached;
    step = split(steps,
                 is_close_up && migration->end.seq > 0 && !moment_is_after(done, result) ? done
                                                                                         : result,
                 result);
    if (step) step->is_result = true;
}

void walk_steps_read(WalkSteps *steps, const Episodes *episodes, const RunIndex *index)
{
    uint32_t count;
    const Episode *list = episodes_list(episodes, &count);
    array_clear(steps);
    for (uint32_t i = 0; i < count; i++) {
        const Episode *episode = &list[i];
        Moment shown = episode->kind == EPISODE_QUESTION ? episode->begin : episode->shown;
        array_push(
            NULL, steps,
            (WalkStep){.episode = i, .begin = episode->begin, .shown = shown, .end = episode->end});
        if (episode->kind == EPISODE_MIGRATION)
            split_migration(steps, episode, index,
                            i + 1 < count && episode[1].kind == EPISODE_MIGRATION &&
                                episode[1].record == 0);
    }
}

uint32_t walk_steps_find(const WalkSteps *steps, Moment moment, uint32_t preferred)
{
    uint32_t after;
    if (preferred < steps->count && !moment_is_after(steps->items[preferred].begin, moment) &&
        !moment_is_after(moment, steps->items[preferred].end))
        return preferred;
    array_search(after, 1, steps->count, !moment_is_after(steps->items[after].begin, moment));
    return after - 1;
}
