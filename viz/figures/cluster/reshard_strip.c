/* reshard_strip.c -- a migration as a sentence and a strip above a slot bar; see reshard.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include "sim/analysis/facts/slot_request.h"
#include "viz/figures/input/targets.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LINE_HEIGHT  26.0F
#define STRIP_HEIGHT 26.0F

/* Returns the slot migration to show above the slot bar, or NULL. The last one is shown while it runs, in the beat in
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

float reshard_strip_height(const FigureInput *input)
{
    return find_shown(input) ? LINE_HEIGHT + STRIP_HEIGHT + 4 : 0;
}

HostId reshard_strip_target(const FigureInput *input)
{
    const SlotMigration *migration = find_shown(input);
    if (!migration || migration->plan.count == 0) return HOST_NONE;
    for (uint32_t i = 1; i < migration->plan.count; i++)
        if (migration->plan.items[i].to != migration->plan.items[0].to) return HOST_NONE;
    return migration->plan.items[0].to;
}

void reshard_strip_color_targets(ShardPalette *palette, const FigureInput *input)
{
    const SlotMigration *migration = find_shown(input);
    MigrationProgress progress = {0};
    if (!migration || migration->planned == 0 || !palette->by_position) return;
    migration_progress(migration, (Moment){input->model->state.seq, input->model->time}, &progress);
    /* The second target has the hue of affected shards, so the targets replace that highlight. */
    if (progress.targets > 1 && progress.targets <= SHARD_TARGETS_MAX) {
        memset(palette->affected, 0, sizeof(palette->affected));
        figure_list_targets(palette, input->model, &progress);
    }
    migration_progress_deinit(&progress);
}

/* Names the sources or targets. A single one is called replaced if a failover has done so since the migration began,
 * unless it remains the primary of slots that its successor did not take over. */
static FigureText name_of(const FigureInput *input, const SlotMigration *migration, uint32_t count,
                          const char *noun, HostId first)
{
    const Failovers *failovers = &input->index->facts->failovers;
    const TraceState *state = &input->model->state;
    HostId successor = HOST_NONE;
    if (count > 1) return reshard_count(count, noun);
    for (uint32_t i = array_until(&failovers->promotions, migration->begin.seq),
                  end = array_until(&failovers->promotions, state->seq);
         i < end; i++) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->replaced == first) successor = promotion->host;
        else if (promotion->host == first) successor = HOST_NONE;
    }
    SlotsId claim = service_claim(state, first);
    bool is_replaced = successor != HOST_NONE &&
                       (claim == SLOTS_EMPTY || !state_runs_node(&state->hosts.items[first]) ||
                        service_share_slots(state, claim, service_claim(state, successor)));
    return bands_text("%s%s", state->hosts.items[first].name, is_replaced ? " (replaced)" : "");
}

static void draw_sentence(Diagram *diagram, const FigureInput *input,
                          const SlotMigration *migration, const MigrationProgress *progress,
                          const ReshardCopy *copy, Rect row)
{
    static const char *const states[] = {[MIGRATION_RUNNING] = "",
                                         [MIGRATION_FINISHED] = " finished",
                                         [MIGRATION_STOPPED] = " stopped"};
    const char *state = states[progress->status];
    FigureText way = bands_text(
        "%s to %s",
        name_of(input, migration, progress->sources, "source", progress->pairs.items[0].from).chars,
        name_of(input, migration, progress->targets, "target", progress->pairs.items[0].to).chars);
    FigureText slots =
        reshard_count(progress->planned > 0 ? progress->planned : progress->moved, "slot");
    if (progress->planned > 0)
        slots = bands_text("%s of %s", count_text(progress->moved).chars, slots.chars);
    FigureText full = bands_text("%s and %s moved", slots.chars,
                                 reshard_count(progress->keys, "key").chars),
               brief = bands_text("%s moved", slots.chars);
    if (copy->text.chars[0]) {
        full = bands_text("%s, %s", copy->text.chars, brief.chars);
        brief = copy->text;
    }
    FigureText forms[][2] = {{bands_text("Migration from %s%s:", way.chars, state), full},
                             {bands_text("Migration from %s%s:", way.chars, state), brief},
                             {bands_text("%s%s:", way.chars, state), brief},
                             {bands_text("Migration%s:", state), slots}};
    TextStyle plain = {.size = figure_is_narrow(input) || row.w < 800 ? TEXT_SIZE_DENSE : 20},
              bold = plain;
    bold.weight = WEIGHT_BOLD;
    TextStyle warning = {plain.size, WEIGHT_BOLD, .color = diagram->colors.danger_text};
    FigureText stall = reshard_stall(input, migration);
    if (stall.chars[0]) row.w -= diagram_text_width(diagram, warning, stall.chars) + 14;
    for (size_t i = 0; i < ARRAY_LENGTH(forms); i++) {
        float lead = diagram_text_width(diagram, bold, forms[i][0].chars) + 6,
              y = rect_center(row).y - 1;
        float width = lead + diagram_text_width(diagram, plain, forms[i][1].chars);
        if (width > row.w) continue;
        diagram_label(diagram, (Point){row.x, y}, bold, "%s", forms[i][0].chars);
        diagram_label(diagram, (Point){row.x + lead, y}, plain, "%s", forms[i][1].chars);
        if (stall.chars[0])
            diagram_label(diagram, (Point){row.x + width + 14, y}, warning, "%s", stall.chars);
        return;
    }
}

/* Draws the slots that go to one node, and returns their place. */
static Rect draw_range(Diagram *diagram, const FigureInput *input, Rect row, PlannedRange range,
                       bool has_moved)
{
    Rect rect = {row.x + row.w * (float)range.first / SLOT_COUNT, row.y,
                 fmaxf(row.w * (float)(range.last - range.first + 1) / SLOT_COUNT, 1), row.h};
    Color hue = diagram_stroke(diagram, figure_node_look(input->model, range.to).shard);
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, range.to,
                                           has_moved ? RESHARD_MOVING : "planned slots");
    object->first_slot = range.first;
    object->last_slot = range.last;
    if (has_moved || rect.w < 8)
        draw_rect(&diagram->list, rect, 0, has_moved ? hue : color_alpha(hue, 0.35F), STROKE_NONE);
    else
        draw_rect(&diagram->list, rect_inset(rect, 1, 1), 0, COLOR_NONE,
                  stroke_dashed(hue, 2, 4, 3));
    TextStyle style = {
        TEXT_SIZE_DENSE, WEIGHT_BOLD,         .align = ALIGN_CENTER, .color = diagram->colors.ink,
        .on = hue,       .width = rect.w - 10};
    if (has_moved) reshard_label(diagram, rect_center(rect), style, "moved");
    return rect;
}

/* Draws planned and moved slots above their places in the slot bar, and returns the right edge of all that it drew. */
static float draw_ranges(Diagram *diagram, const FigureInput *input, const SlotMigration *migration,
                         const ReshardCopy *copy, Rect row)
{
    const MovedSlot *moves = migration->moves.items;
    uint32_t count = array_until(&migration->moves, input->model->state.seq);
    float right = row.x;
    for (uint32_t i = 0; i < migration->plan.count; i++) {
        PlannedRange range = migration->plan.items[i];
        Rect rect = draw_range(diagram, input, row, range, false);
        right = fmaxf(right, rect_right(rect));
        if (copy->part > 0 && bitpool_has(input->model->state.slots, copy->slots, range.first))
            draw_rect(
                &diagram->list, rect_take_left(&rect, rect.w * copy->part), 0,
                color_alpha(diagram_stroke(diagram, figure_node_look(input->model, range.to).shard),
                            0.5F),
                STROKE_NONE);
    }
    for (uint32_t i = 0; i < count;) {
        PlannedRange range = {moves[i].slot, moves[i].slot, moves[i].from, moves[i].to};
        for (i++; i < count && moves[i].to == range.to; i++) {
            if (moves[i].slot == range.last + 1) range.last++;
            else if (moves[i].slot + 1 == range.first) range.first--;
            else break;
        }
        right = fmaxf(right, rect_right(draw_range(diagram, input, row, range, true)));
    }
    return right;
}

/* Warns that ASK redirects lead to a dead node, if the slot's migration target is down. Returns whether it did. */
static bool draw_dead_end(Diagram *diagram, const Model *model, uint16_t slot, Rect room)
{
    const HostState *hosts = model->state.hosts.items;
    OpenSlotModel open;
    if (!model_slot_is_open(model, slot, HOST_NONE, &open) || !open.migrating) return false;
    if (open.target == HOST_NONE || hosts[open.target].status != PROCESS_DEAD) return false;
    if (observed_admission(&hosts[open.source], ACCESS_WRITE) != RESULT_SERVED) return false;
    char text[2 * OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "For keys that it lacks, %s redirects (ASK) to %s, which is down.",
             hosts[open.source].name, hosts[open.target].name);
    return reshard_label(diagram, (Point){room.x, rect_center(room).y},
                         (TextStyle){18, .color = diagram->colors.danger_text, .width = room.w},
                         text);
}

/* Draws "slot N is open" at `x`, or at the end of the line above if `row` has no room. Returns its right edge. */
static float draw_open_slot(Diagram *diagram, const FigureInput *input, uint32_t slot, Rect row,
                            float x)
{
    FigureText text = bands_text("slot %u is open", slot);
    TextStyle style = {18, WEIGHT_BOLD, .align = ALIGN_CENTER, .color = diagram->colors.ink,
                       .on = diagram->colors.text};
    Rect plate = {x, row.y, diagram_text_width(diagram, style, text.chars) + 16, row.h};
    if (rect_right(plate) > rect_right(row)) {
        if (figure_is_narrow(input)) return x;
        plate.x = rect_right(row) - plate.w;
        plate.y -= LINE_HEIGHT;
    }
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text.chars);
    draw_rect(&diagram->list, plate, 4, style.on, STROKE_NONE);
    diagram_text(diagram, rect_center(plate), style, text.chars);
    rect_take_left(&row, rect_right(plate) + 10 - row.x);
    return draw_dead_end(diagram, input->model, (uint16_t)slot, row) ? rect_right(row)
                                                                     : rect_right(plate);
}

Rect reshard_strip_draw(Diagram *diagram, const FigureInput *input, Rect room, float bar_height)
{
    const Model *model = input->model;
    const SlotMigration *migration = find_shown(input);
    MigrationProgress progress = {0};
    if (!migration) return room;
    migration_progress(migration, (Moment){model->state.seq, model->time}, &progress);
    bool is_one_line = room.h < LINE_HEIGHT + STRIP_HEIGHT;
    Rect line = rect_take_top(&room, LINE_HEIGHT),
         row = rect_inset(rect_take_top(&room, STRIP_HEIGHT), 0, 1);
    if (!figure_is_narrow(input) && !is_one_line) rect_take_right(&line, 190);
    ReshardCopy copy = reshard_copy(model, migration);
    draw_sentence(diagram, input, migration, &progress, &copy, line);
    if (is_one_line) {
        migration_progress_deinit(&progress);
        return line;
    }
    float right = row.x;
    if (bar_height > 0) {
        right = draw_ranges(diagram, input, migration, &copy, row);
    } else if (progress.planned > 0) {
        right += row.w / 3;
        reshard_meter(diagram, (Rect){row.x, row.y + 5, row.w / 3, 14}, progress.moved,
                      progress.planned, diagram->colors.text);
    }
    uint16_t slot = (uint16_t)progress.open_slot;
    if (slot < SLOT_COUNT && model_slot_is_open(model, slot, HOST_NONE, NULL)) {
        if (bar_height > 0) {
            Rect cursor = {row.x + row.w * (float)slot / SLOT_COUNT - 2, row.y, 4,
                           rect_bottom(room) + 6 - row.y};
            diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cursor");
            draw_rect(&diagram->list, cursor, 1, diagram->colors.text, STROKE_NONE);
            right = fmaxf(right, cursor.x);
        }
        right = draw_open_slot(diagram, input, slot, row, right + 8);
    }
    migration_progress_deinit(&progress);
    float left = right;
    for (uint32_t i = 0; i < migration->plan.count; i++)
        left = fminf(left, range_slot_x(row, migration->plan.items[i].first));
    return (Rect){left, row.y, right - left, row.h};
}

void reshard_strip_draw_arrow(Diagram *diagram, const FigureInput *input, Rect taken, float x)
{
    const Model *model = input->model;
    const SlotMigration *migration = find_shown(input);
    HostId target = reshard_strip_target(input);
    if (!migration || target == HOST_NONE || (x > taken.x - 30 && x < rect_right(taken) + 30))
        return;
    Point path[] = {{x < taken.x ? taken.x - 4 : rect_right(taken) + 4, taken.y + 6},
                    {x, taken.y + 6},
                    {x, rect_bottom(taken) + 4}};
    ArrowStyle style = {diagram_stroke(diagram, figure_node_look(model, target).shard),
                        .is_dashed =
                            reshard_stall(input, migration).chars[0] ||
                            migration_status(migration, (Moment){model->state.seq, model->time}) ==
                                MIGRATION_STOPPED};
    diagram_arrow(diagram, 0, path, ARRAY_LENGTH(path), style);
}
