/* table.c -- draws the numbers of two branches: the impact below each stage, and the whole comparison. */
#include "viz/screens/branch/screen.h"

#include "viz/scene/markup.h"
#include "viz/screens/run/parts.h"

#include <string.h>

#define PADDING 16.0F

void branch_screen_draw_impact(BranchScreen *futures, uint32_t side, Rect row)
{
    static const char *const names[] = {"Outage", "Failed requests", "Discarded writes"};
    Diagram *page = &futures->surface.page;
    TextStyle style = {TEXT_SIZE_DENSE, .color = page->colors.text2};
    Text text = {0};
    for (size_t k = 0; k < ARRAY_LENGTH(names); k++) {
        for (uint32_t i = 0; i < futures->rows.count; i++) {
            const BranchRow *found = &futures->rows.items[i];
            if (strcmp(found->name, names[k]) != 0) continue;
            text_append(&text, "%s %c%s %s", text.size > 0 ? "," : "In all:", names[k][0] | ' ',
                        names[k] + 1, found->values[side]);
        }
    }
    style.width = row.w;
    diagram_label(page, (Point){row.x, rect_center(row).y}, style, "%s", text_chars(&text));
    text_deinit(&text);
}

void branch_screen_draw_table(BranchScreen *futures, Rect rect)
{
    Diagram *page = &futures->surface.page;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "panel");
    draw_rect(&page->list, rect, 12, page->colors.panel, stroke_solid(page->colors.line, 1));
    page->background = page->colors.panel;
    for (uint32_t side = 0; side < 2; side++) {
        Content content = {0};
        if (!futures->is_whole)
            content_format(&content, CONTENT_NOTE,
                           "Results appear once both branches are simulated.");
        for (uint32_t i = 0; i < futures->rows.count; i++) {
            const BranchRow *row = &futures->rows.items[i];
            ContentItem *item =
                content_format(&content, CONTENT_ROW, "%s", row->differs ? "**" : "");
            markup_escape(row->name, &item->text);
            text_append(&item->text, "%s", row->differs ? "**" : "");
            text_append(&item->value, "%s", row->values[side]);
            if (side == 1 && row->note[0]) text_append(&item->value, ", %s", row->note);
            item->mark = row->differs && row->is_bad[side] ? CONTENT_WRONG : CONTENT_UNMARKED;
        }
        content_draw_column(&futures->surface, &content, futures->first_row,
                            rect_inset(rect_column(rect, side, 2, PADDING), PADDING, PADDING / 2));
        content_deinit(&content);
    }
    page->background = page->colors.stage;
}
