/* pattern.c -- a table of which server gets each of the hashes 0 to 11, before and after one joins; see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <stdio.h>

#define HASHES 12u

/* Returns the cell at row `line` and column `entry` (0: the row's heading). A narrow figure transposes the table. */
static Rect cell_at(const FigureInput *input, Rect area, uint32_t line, uint32_t entry)
{
    if (figure_is_narrow(input)) {
        float width = area.w / 4, height = area.h / (HASHES + 1);
        return (Rect){area.x + width * (float)line, area.y + height * (float)entry, width, height};
    }
    float width = area.w / (HASHES + 2), y = rect_center(area).y + 88 * ((float)line - 2);
    if (entry == 0) return (Rect){area.x, y, 2 * width, 88};
    return (Rect){area.x + width * (float)(entry + 1), y, width, 88};
}

void slots_draw_pattern(Diagram *diagram, const FigureInput *input, Rect area,
                        const HostId *servers, uint32_t count)
{
    bool has_table = figure_lists(input, "show", "table");
    TextStyle style = {.weight = WEIGHT_BOLD, .align = ALIGN_CENTER, .color = diagram->colors.text};
    diagram_label(diagram, rect_center(cell_at(input, area, 0, 0)), style,
                  has_table ? "mod 12" : "hash");
    for (uint32_t line = 1; line <= 2; line++)
        diagram_label(diagram, rect_center(cell_at(input, area, line, 0)), style,
                      has_table ? "%u servers" : "mod %u", count + line - 2);
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "A table assigns the %s 0 to 11 to %u servers, and then to %u.",
                         has_table ? "remainders" : "hashes", count - 1, count);
    for (uint32_t hash = 0; hash < HASHES; hash++) {
        uint32_t places[] = {hash % (count - 1), hash % count};
        if (has_table) places[1] = hash < HASHES - HASHES / count ? places[0] : count - 1;
        bool moves = places[0] != places[1];
        char number[8];
        snprintf(number, sizeof(number), "%u", hash);
        description_add(&diagram->description,
                        (Statement){TOPIC_KEYS, number, moves ? "moves to" : "stays on",
                                    moves ? "move to" : "stay on",
                                    .object = describe_host(input->model, servers[places[1]])});
        diagram_label(diagram, rect_center(cell_at(input, area, 0, hash + 1)), style, "%u", hash);
        for (uint32_t i = 0; i < 2; i++) {
            NodeLook look = figure_node_look(input->model, servers[places[i]]);
            Rect cell = rect_inset(cell_at(input, area, i + 1, hash + 1), 5, 4);
            TextStyle name = style;
            name.on = moves && i == 1 ? diagram->colors.danger_bg : diagram->colors.raised;
            name.width = cell.w;
            diagram_object(diagram, OBJECT_SHAPE, look.host, "place");
            draw_rect(&diagram->list, cell, 8, name.on,
                      moves && i == 1 ? stroke_solid(diagram->colors.danger_text, 2.5f)
                                      : STROKE_NONE);
            diagram_text(diagram, rect_center(cell), name, look.name);
        }
        TextStyle word = {.align = ALIGN_CENTER,
                          .color = moves ? diagram->colors.danger_text : diagram->colors.text};
        diagram_label(diagram, rect_center(cell_at(input, area, 3, hash + 1)), word,
                      moves ? "moves" : "stays");
    }
}
