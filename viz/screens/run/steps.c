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

static bool has_had_close_up(const SlotMigration *migration)
{
    for (const SlotMigration *part = migration - migration->earlier_parts; part < migration; part++)
        if (part->transfers.count + part->atomic.count > 0) return true;
    return false;
}

/* The steps of a crash take the place of the episodes up to its outcome. Returns the last moment to which they may
 * reach: they hide no narration, question or migration, and none of a run that is played live. */
static Moment crash_limit(const Episode *episode, const Episode *end, StepsMode mode)
{
    while (mode == STEPS_RECORDED && episode + 1 < end && episode[1].kind < EPISODE_SAY &&
           episode[1].kind != EPISODE_MIGRATION)
        episode++;
    return episode->end;
}

/* Ends the close-up with a crash. Returns false if that lies within the episode, whose other steps then follow. */
static bool end_with_crash(WalkSteps *steps, const Episode *episode, const Episode *end,
                           const SlotWalk *slot, Moment limit)
{
    WalkStep *last = &steps->items[steps->count - 1];
    if (!moment_is_after(last->shown, episode->end)) return false;
    bool is_awaited = slot->awaited > limit.time && !moment_is_after(end[-1].end, limit) &&
                      end[-1].kind != EPISODE_END;
    last->end = is_awaited ? limit : last->shown;
    for (WalkStep *step = last + 1 - slot->count; step <= last; step++)
        for (const Episode *at = episode; at + 1 < end && moment_is_after(step->shown, at->end);
             at++)
            step->episode++;
    return true;
}

static void split_migration(WalkSteps *steps, const Episode *episode, const Episode *end,
                            const RunIndex *index, StepsMode mode)
{
    /* With a summary, the next episode shows the result. */
    bool has_summary =
        episode + 1 < end && episode[1].kind == EPISODE_MIGRATION && episode[1].record == 0;
    const SlotMigration *migration = migrations_last(&index->facts->migrations, episode->record);
    MigrationSlides slides;
    if (!migration) return;
    migration_slides(index, migration, episode->end, &slides);
    Moment reached = moment_is_after(episode->begin, slides.plan) ? episode->begin : slides.plan;
    steps->items[steps->count - 1].shown = reached;
    SlotWalk *slot = &slides.slot;
    Moment limit = crash_limit(episode, end, mode);
    if (has_had_close_up(migration)) slot->count = 0;
    while (slot->count > 0 && moment_is_after(slot->steps[slot->count - 1].at, limit))
        slot->count--;
    WalkStep *step = split_slot(steps, slot);
    if (step && end_with_crash(steps, episode, end, slot, limit)) return;
    if (step) reached = step->shown;
    const SlotMigration *last = migrations_last(&index->facts->migrations, episode->shown.seq);
    /* A migration has no middle if it is atomic, has one slot or is interrupted. Its close-up must end all the same. */
    WalkStep *middle = split(steps, reached, slides.middle);
    bool is_close_up = !middle && step;
    if (middle) middle->is_rest = step || has_had_close_up(migration);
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

void walk_steps_read(WalkSteps *steps, const Episodes *episodes, const RunIndex *index,
                     StepsMode mode)
{
    uint32_t count;
    const Episode *list = episodes_list(episodes, &count);
    array_clear(steps);
    for (uint32_t i = 0; i < count; i++) {
        const Episode *episode = &list[i];
        Moment shown = episode->kind == EPISODE_QUESTION ? episode->begin : episode->shown;
        WalkStep step = {
            .episode = i, .begin = episode->begin, .shown = shown, .end = episode->end};
        const WalkStep *last = i > 0 ? &steps->items[steps->count - 1] : NULL;
        if (last && last->slot.count > 0 && !moment_is_after(step.begin, last->end) &&
            episode->kind < EPISODE_SAY && episode->kind != EPISODE_MIGRATION) {
            if (!moment_is_after(step.end, last->end)) continue;
            step.begin = last->end;
            if (moment_is_after(step.begin, step.shown)) step.shown = step.end;
        }
        array_push(NULL, steps, step);
        if (episode->kind == EPISODE_MIGRATION)
            split_migration(steps, episode, list + count, index, mode);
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
