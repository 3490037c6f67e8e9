/* end_operation.c -- the row above a walkthrough's end card. It says how far planned operations, such as migrations,
 * have got, and what they have left behind, such as open slots. */
#include "viz/screens/run/parts.h"

#include "viz/figures/input/migration_group.h"

#include <stdarg.h>

#define ITEMS_MAX 10U
#define ITEM_GAP  28.0F

typedef struct OperationSummary {
    struct {
        char text[80];
        bool is_problem;
    } items[ITEMS_MAX];
    uint32_t count;
} OperationSummary;

static __attribute__((format(printf, 3, 4))) void add_item(OperationSummary *summary,
                                                           bool is_problem, const char *format, ...)
{
    va_list arguments;
    if (summary->count == ITEMS_MAX) return;
    va_start(arguments, format);
    vsnprintf(summary->items[summary->count].text, sizeof(summary->items[0].text), format,
              arguments);
    va_end(arguments);
    summary->items[summary->count++].is_problem = is_problem;
}

static const char *plural(uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* Says how many nodes an operation with steps has restarted, added and removed. */
static void add_nodes(OperationSummary *summary, const ProcedureModel *procedure)
{
    static const char *const verbs[] = {
        [STEP_RESTART] = "restarted", [STEP_ADD] = "added", [STEP_REMOVE] = "removed"};
    for (StepKind kind = 0; kind < ARRAY_LENGTH(verbs); kind++) {
        uint32_t count = 0, planned = 0;
        if (!verbs[kind]) continue;
        for (uint32_t i = 0; i < procedure->steps.count; i++) {
            if (procedure->steps.items[i].kind != kind) continue;
            planned++;
            count += procedure->done || i < procedure->now;
        }
        /* A step that has failed may still have restarted its node. */
        if (kind == STEP_RESTART) count = bitset_count(procedure->restarted, BITSET_WORDS_HOSTS);
        if (count < planned && !procedure->done)
            add_item(summary, true, "%u of %u node%s %s", count, planned, plural(planned),
                     verbs[kind]);
        else if (count > 0)
            add_item(summary, false, "%u node%s %s", count, plural(count), verbs[kind]);
    }
}

static void add_procedure(OperationSummary *summary, const ProcedureModel *procedure)
{
    if (procedure->done)
        add_item(summary, false, "%s%s finished in %s s", procedure->is_first ? "" : "last ",
                 procedure->name, impact_seconds(procedure->ended - procedure->begun).chars);
    else
        add_item(summary, true, "%s %s", procedure->name,
                 procedure->ended ? "stopped" : "unfinished");
}

/* Returns the last migration, or NULL. That of a single slot is passed over in favour of an earlier one, so that a
 * one-slot repair does not make an unfinished resharding look complete. */
static const SlotMigration *find_migration(const Migrations *migrations, uint64_t seq)
{
    const SlotMigration *last = migrations_last(migrations, seq);
    while (last && last > migrations->list.items && last->total <= 1 && last->moves.count <= 1)
        last--;
    return last;
}

/* Returns the count that the stage shows, which includes later repairs. */
static MigrationCount count_slots(const MotionSource *source, const SlotMigration *migration)
{
    MigrationCount count =
        migration_count(migration, (Moment){source->model->state.seq, source->model->time});
    MigrationGroup group = migration_group_read(source->model, source->index);
    if (count.status == MIGRATION_STOPPED && group.first && group.first <= migration &&
        group.progress.planned == count.planned)
        count.moved = group.progress.moved;
    migration_group_deinit(&group);
    return count;
}

static void add_finished(OperationSummary *summary, const MotionSource *source,
                         const SlotMigration *migration)
{
    MigrationProgress progress = {0};
    migration_progress(migration, (Moment){source->model->state.seq, source->model->time},
                       &progress);
    add_item(summary, false, "%s%s finished",
             migration > source->index->facts->migrations.list.items ? "last " : "",
             migration->name);
    add_item(summary, false, "%s slots with %s key%s moved", count_text(progress.moved).chars,
             count_text(progress.keys).chars, plural(progress.keys));
    migration_progress_deinit(&progress);
}

/* Adds the last operation with steps and the last migration. If the one has begun the other, and that has been
 * interrupted, the slots say how far both are. */
static void add_operations(OperationSummary *summary, const MotionSource *source)
{
    const ProcedureModel *procedure = &source->model->procedure;
    const SlotMigration *last =
        find_migration(&source->index->facts->migrations, source->model->state.seq);
    const SlotMigration *first = last ? last - last->earlier_parts : NULL;
    MigrationCount count = last ? count_slots(source, last) : (MigrationCount){0};
    bool is_short = count.status != MIGRATION_FINISHED && count.moved < count.planned;
    bool is_completed = last && !is_short && count.planned > 0 &&
                        (last != first || count.status == MIGRATION_STOPPED);
    bool is_one = (is_short || is_completed) && first && procedure->seq > 0 &&
                  (first->operation == procedure->seq || last->operation == procedure->seq);
    bool has_rest = false; /* steps besides moves, which no later migration does */
    for (uint32_t i = procedure->now; is_one && !procedure->done && i < procedure->steps.count; i++)
        has_rest |= procedure->steps.items[i].kind != STEP_MOVE;

    if (procedure->seq > 0 && !is_one) {
        add_procedure(summary, procedure);
        add_nodes(summary, procedure);
    }
    if (!last) return;
    const char *name = summary->count > 0 || (is_completed && has_rest) ? "migration" : first->name;
    if (is_short) {
        add_item(summary, true, "%s %s at %u%%", name,
                 count.status == MIGRATION_STOPPED ? "stopped" : "unfinished",
                 count.moved * 100 / count.planned);
        add_item(summary, false, "%s of %s slot%s moved", count_text(count.moved).chars,
                 count_text(count.planned).chars, plural(count.planned));
    } else if (is_completed) {
        if (last != first) add_item(summary, false, "%s resumed and finished", name);
        add_item(summary, false, "%s%s slot%s moved", count.moved > 1 ? "all " : "",
                 count_text(count.moved).chars, plural(count.moved));
    } else if (count.status == MIGRATION_FINISHED && count.planned > 1 &&
               last->operation > procedure->ended_seq && last->operation != procedure->seq) {
        add_finished(summary, source, last);
    }
    if (is_one) add_nodes(summary, procedure);
}

static void add_open_slots(OperationSummary *summary, const TraceState *state)
{
    uint64_t seen[BITSET_WORDS(SLOT_COUNT)] = {0};
    uint32_t count = 0;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        const OpenSlotStates *open = &state->hosts.items[host].open_slots;
        for (uint32_t i = 0; i < open->count; i++) {
            count += !bitset_has(seen, open->items[i].slot);
            bitset_add(seen, open->items[i].slot);
        }
    }
    if (count == 1)
        add_item(summary, true, "slot %u is still open", bitset_next(seen, SLOT_COUNT, 0));
    if (count > 1) add_item(summary, true, "%s slots are still open", count_text(count).chars);
}

static void add_versions(OperationSummary *summary, const Model *model)
{
    bool is_mixed = model_is_mixed(model);
    if (!is_mixed && bitset_next(model->procedure.restarted, HOSTS_MAX, 0) == HOSTS_MAX) return;
    for (uint32_t i = 0; i < model->versions.count; i++) {
        const VersionModel *version = &model->versions.items[i];
        if (version->running == 0) continue;
        add_item(summary, false, "%s%u running node%s on %s",
                 is_mixed || version->running == 1 ? "" : "all ", version->running,
                 plural(version->running), version->name.chars);
    }
}

static OperationSummary read_summary(const RunScreen *screen)
{
    const MotionSource *source = screen->source;
    OperationSummary summary = {0};
    add_operations(&summary, source);
    add_open_slots(&summary, &source->model->state);
    add_versions(&summary, source->model);
    return summary;
}

void end_draw_operation(Diagram *diagram, const RunScreen *screen, Rect *frame, bool is_wide,
                        bool only_problems)
{
    OperationSummary all = read_summary(screen), summary = {0};
    for (uint32_t i = 0; i < all.count; i++) {
        if (all.items[i].is_problem || !only_problems)
            summary.items[summary.count++] = all.items[i];
    }
    Point places[ITEMS_MAX];
    TextStyle style = {.size = is_wide ? 22 : TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD};
    Rect room = is_wide ? rect_inset(*frame, 24, 10) : rect_inset(*frame, 12, 5);
    float line = style.size + 5;
    Point at = {room.x, room.y + line / 2};
    uint32_t count = 0;
    for (; count < summary.count; count++) {
        float width = diagram_text_width(diagram, style, summary.items[count].text);
        if (count > 0 && at.x + width > rect_right(room)) {
            if (at.y > room.y + 3 * line) break; /* leave room for the result cards below */
            at = (Point){room.x, at.y + line};
        }
        places[count] = at;
        at.x += width + ITEM_GAP;
    }
    if (count == 0) return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "operation");
    draw_rect(&diagram->list, rect_take_top(frame, at.y + line / 2 + room.y - 2 * frame->y), 12,
              diagram->colors.panel, STROKE_NONE);
    rect_take_top(frame, is_wide ? 10 : 3);
    style.width = room.w;
    for (uint32_t i = 0; i < count; i++) {
        style.color =
            summary.items[i].is_problem ? diagram->colors.danger_text : diagram->colors.text;
        diagram_label(diagram, places[i], style, "%s", summary.items[i].text);
        if (places[i].x > room.x)
            draw_disc(&diagram->list, (Point){places[i].x - ITEM_GAP / 2, places[i].y}, 2,
                      diagram->colors.text3, STROKE_NONE);
    }
}

void end_operation_content(const RunScreen *screen, Content *content)
{
    OperationSummary summary = read_summary(screen);
    for (uint32_t i = 0; i < summary.count; i++)
        text_append(&content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text, "%s.",
                    summary.items[i].text);
}
