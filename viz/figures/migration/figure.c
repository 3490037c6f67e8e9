/* figure.c -- see figure.h. */
#include "viz/figures/migration/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/input/migration_group.h"
#include "viz/figures/migration/orders.h"
#include "viz/figures/migration/parts.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include <math.h>

#define HEIGHT_MAX   540.0f
#define HEIGHT_FULL  460.0f /* with less height, the figure's parts move closer together */
#define TITLE_HEIGHT 44.0f
#define STRIP_WIDTH  210.0f

static MigrationLayout lay_out(Rect area)
{
    float height = fminf(area.h, HEIGHT_MAX);
    Rect frame = {area.x, area.y + floorf((area.h - height) / 2), area.w, height};
    bool is_full = height >= HEIGHT_FULL;
    float top = frame.y + (is_full ? 186.0f : 160.0f), width = floorf(frame.w / 3);
    if (frame.w < FIGURE_AREA.w) width = floorf(frame.w * 0.35f);
    Rect card = {frame.x, top, width, rect_bottom(frame) - (is_full ? 46.0f : 34.0f) - top};
    float strip_width = fminf(STRIP_WIDTH, width - 122), strip_y = top - (is_full ? 64.0f : 52.0f);
    float strip_x = fmaxf(110, width - strip_width - 56);

    MigrationLayout layout = {.frame = frame, .cards = {card, card}, .lane_y = frame.y + 26};
    layout.cards[SIDE_TARGET].x = rect_right(frame) - width;
    layout.strips[SIDE_SOURCE] = (Rect){frame.x + strip_x, strip_y, strip_width, RANGE_HEIGHT};
    layout.strips[SIDE_TARGET] = layout.strips[SIDE_SOURCE];
    layout.strips[SIDE_TARGET].x = rect_right(frame) - strip_x - strip_width;
    layout.middle = (Rect){frame.x + width + 16, top, frame.w - 2 * width - 32, card.h};
    layout.has_rules = card.h >= 200;
    layout.has_guest = card.h >= 190;
    layout.guest_y = frame.y + (is_full ? 250.0f : 240.0f);
    layout.path_y = layout.has_guest ? fmaxf(top + card.h / 2, layout.guest_y + 56) : top + 24;
    layout.steps = rect_take_bottom(&frame, 24);
    return layout;
}

void migration_figure_draw(Diagram *diagram, const FigureInput *input)
{
    FigureInput below = *input;
    MigrationScene scene = {.diagram = diagram, .input = &below};
    TraceText title;
    if (figure_option(input, "title", 0, &title)) {
        Rect row = rect_take_top(&below.area, TITLE_HEIGHT);
        diagram_label(diagram, (Point){row.x, row.y + 18},
                      (TextStyle){.size = 28, .weight = WEIGHT_BOLD, .width = row.w}, "%s",
                      figure_text(title).chars);
        description_add_text(&diagram->description, TOPIC_OVERVIEW, "The title is \"%s\".",
                             figure_text(title).chars);
    }
    if (!migration_find(input, &scene.migration)) {
        diagram_label(diagram, rect_center(below.area),
                      (TextStyle){.align = ALIGN_CENTER, .color = diagram->colors.text2},
                      "No slot is migrating.");
        description_add_text(&diagram->description, TOPIC_OVERVIEW, "No slot is migrating.");
        return;
    }
    if (figure_lists(input, "show", "detours")) {
        migration_draw_detours(&scene);
        return;
    }
    if (migration_followed(input)) figure_color_migration(diagram, input->model, input->index);
    migration_keys_find(input, &scene.migration, &scene.keys);
    migration_show_successors(input, &scene.migration);
    traffic_find(input, &scene.migration, &scene.traffic);
    migration_find_stream(&scene);
    scene.layout = figure_is_portrait(input) ? migration_lay_out_portrait(&scene, below.area)
                                             : lay_out(below.area);
    if (figure_lists(input, "hide", "rules")) scene.layout.has_rules = false;
    migration_plan_grids(&scene);
    migration_describe_roles(&scene);
    migration_draw_cards(&scene);
    if (scene.stream.key) migration_draw_values(&scene);
    else migration_draw_grids(&scene);
    migration_draw_path(&scene);
    if (!figure_lists(input, "hide", "steps")) migration_draw_steps(&scene);
    migration_draw_senders(&scene);
}

static bool is_about(int slot, TraceText command)
{
    return slot < 0 || request_slot(command) == slot || order_moves(command, (uint16_t)slot);
}

Cue migration_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_CALL_SENT:
        return is_about(migration_named_slot(input), record->u.CALL_SENT.command)
                   ? figure_usual_cue(input, record)
                   : CUE_NONE;
    case TRACE_SLOT_OPENED:
    case TRACE_SLOT_CLOSED:
    case TRACE_SLOT_KEYS:
    case TRACE_SLOTS_MOVED:
    case TRACE_ATOMIC_MIGRATION:
    case TRACE_OPERATION_ENDED: return CUE_CHANGE;
    default: return figure_usual_cue(input, record);
    }
}
