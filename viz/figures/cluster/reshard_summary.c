/* reshard_summary.c -- describes a migration in a few words, for the layout of bands.h; see reshard.h. */
#include "viz/figures/cluster/reshard_parts.h"

/* Returns the slot migration to describe, or NULL. The last one is shown while it runs, in the beat in
 * which it stops, and afterwards as long as it has left a slot open or planned slots unmoved. */
static const SlotMigration *find_shown(const FigureInput *input)
{
    const Model *model = input->model;
    if (!input->index->facts || model->is_belief) return NULL;
    const SlotMigration *migration =
        migrations_last(&input->index->facts->migrations, model->state.seq);
    if (!migration) return NULL;
    MigrationStatus status = migration_status(migration, (Moment){model->state.seq, model->time});
    if (status == MIGRATION_RUNNING || migration->end.seq >= input->begin.seq) return migration;
    if (status == MIGRATION_STOPPED && model->open_slots.count > 0) return migration;
    while (migration > input->index->facts->migrations.list.items && migration->planned == 0 &&
           migration->moves.count <= 1)
        migration--;
    return array_until(&migration->moves, model->state.seq) + 1 < migration->planned ? migration
                                                                                     : NULL;
}

Remark reshard_summary(const FigureInput *input)
{
    const Model *model = input->model;
    const SlotMigration *migration = find_shown(input);
    MigrationProgress progress = {0};
    if (!migration) return (Remark){0};
    migration_progress(migration, (Moment){model->state.seq, model->time}, &progress);
    FigureText slots =
        bands_count(progress.planned > 0 ? progress.planned : progress.moved, "slot");
    FigureText problem = reshard_stall(input, migration);
    if (progress.planned > 0)
        slots = bands_text("%s of %s", count_text(progress.moved).chars, slots.chars);
    if (progress.status == MIGRATION_STOPPED)
        problem = model->open_slots.count > 0
                      ? bands_text("slot %u is open", model->open_slots.items->slot)
                      : bands_text("migration stopped");
    migration_progress_deinit(&progress);
    return (Remark){
        TONE_PLAIN,
        {bands_text("%s moved%s%s", slots.chars, problem.chars[0] ? "; " : "", problem.chars),
         problem}};
}
