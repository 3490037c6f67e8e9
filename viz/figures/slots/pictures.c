/* pictures.c -- draws a script's PICTURE record by converting it to options of the slots figure; see pictures.h. */
#include "viz/figures/slots/pictures.h"

#include "viz/figures/slots/boxes.h"
#include "viz/figures/slots/lookup.h"

#include <inttypes.h>

static void draw_lookup(Diagram *diagram, const FigureInput *input, Text *options, float fallen)
{
    FigureInput own = *input;
    own.rows = (TraceText){text_chars(options), (uint32_t)options->size};
    figure_input_prepare(&own);
    slots_draw_lookup(diagram, &own, own.area, fallen);
    text_deinit(options);
}

void slots_picture_key(Diagram *diagram, const FigureInput *input, TraceText rows)
{
    static const char *const stages[] = {[PART_KEY] = "key",
                                         [PART_NUMBER] = "hash",
                                         [PART_BITS] = "hash",
                                         [PART_SLOT] = "slot",
                                         [PART_OWNER] = "owner"};
    PictureRow row;
    Text options = {0};
    if (!picture_row(rows, 0, &row)) return;
    uint64_t part = picture_number(&row, 0, PART_OWNER);
    text_append(&options, "upto\t%s%s", stages[part], part >= PART_BITS ? "\nshow\tbits" : "");
    for (uint32_t i = 1; i <= PATHS_MAX && picture_row(rows, i, &row); i++)
        text_append(&options, "\nkey\t%.*s", (int)row.cells[0].size, row.cells[0].chars);
    draw_lookup(diagram, input, &options, 1);
}

static bool read_boxes(Boxes *boxes, const FigureInput *input, TraceText rows)
{
    PictureRow rule;
    if (!picture_row(rows, 0, &rule) || rule.count < 6 || !picture_row(rows, 1, &boxes->names))
        return false;
    uint64_t low = picture_number(&rule, 2, UINT32_MAX),
             high = picture_number(&rule, 3, UINT32_MAX);
    if (high < low || high - low >= KEY_RANGE_MAX) return false;
    boxes->keys = (KeyRange){rule.cells[0], rule.cells[1], low, (uint32_t)(high - low) + 1};
    boxes->is_single = high == 0;
    boxes->rule = (BoxRule)picture_number(&rule, 4, BOX_SLOTS);
    boxes->filled = (uint32_t)picture_number(&rule, 5, boxes->names.count);
    for (uint32_t i = 0; i < boxes->names.count; i++)
        boxes->hosts[i] = figure_host_named(input, boxes->names.cells[i]);
    return boxes->filled > 0;
}

void slots_picture_boxes(Diagram *diagram, const FigureInput *input, TraceText rows, float progress)
{
    Boxes boxes = {0};
    Text options = {0};
    if (!read_boxes(&boxes, input, rows)) return;
    if (boxes.rule != BOX_SLOTS) {
        boxes_draw(diagram, input, &boxes, progress);
        return;
    }
    KeyRange keys = boxes.keys;
    text_append(&options, "key\t%.*s", (int)keys.before.size, keys.before.chars);
    if (!boxes.is_single)
        text_append(&options, "{%" PRIu64 "..%" PRIu64 "}%.*s", keys.low, keys.low + keys.count - 1,
                    (int)keys.after.size, keys.after.chars);
    for (uint32_t i = 0; i < boxes.names.count; i++) {
        if (boxes.hosts[i] != HOST_NONE) text_append(&options, "\nactor\t%u", boxes.hosts[i]);
    }
    draw_lookup(diagram, input, &options, boxes.filled < boxes.names.count ? 1 : progress);
}
