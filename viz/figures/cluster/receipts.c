/* receipts.c -- draws a small symbol for each acknowledged write, and strikes out lost ones; see receipts.h. */
#include "viz/figures/cluster/receipts.h"

#include "sim/trace/narration/picture.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define CLIENTS_MAX 2u
#define PITCH       13.0f

typedef struct Receipts {
    HostId client;
    uint32_t first, count; /* the range of the client's acknowledged writes to draw */
    uint32_t lost, first_lost;
    bool is_compared;
    TraceText lost_ranges;
} Receipts;

static bool read_receipts(Receipts *self, const FigureInput *input, const PictureRow *row)
{
    *self = (Receipts){.client = (HostId)picture_number(row, 0, HOSTS_MAX - 1),
                       .first = (uint32_t)picture_number(row, 1, UINT32_MAX - 1) + 1,
                       .is_compared = row->count > 2};
    if (self->client >= input->model->state.hosts.count) return false;
    uint32_t last = run_index_acked(input->index, input->model->state.seq, self->client);
    self->count = last >= self->first ? last - self->first + 1 : 0;
    if (self->is_compared) self->lost_ranges = row->cells[2];
    for (uint32_t i = 0; self->is_compared && i < self->count; i++) {
        if (picture_has(self->lost_ranges, self->first + i) && self->lost++ == 0)
            self->first_lost = i;
    }
    return true;
}

/* Draws a symbol for each write, in columns. If not all fit, it shows the last, or those from the first loss on. */
static void draw_marks(Diagram *diagram, const Receipts *self, Rect field)
{
    const Theme *colors = &diagram->colors;
    uint32_t rows = (uint32_t)(field.h / PITCH), columns = (uint32_t)(field.w / PITCH);
    if (rows == 0 || columns == 0) return;
    uint32_t needed = (self->count + rows - 1) / rows;
    uint32_t skipped = needed > columns ? needed - columns : 0;
    if (self->lost > 0 && self->first_lost / rows < skipped) skipped = self->first_lost / rows;
    diagram_object(diagram, OBJECT_SHAPE, self->client, "writes");
    for (uint32_t i = 0; i < rows * columns && skipped * rows + i < self->count; i++) {
        uint32_t column = i / rows, row = i % rows;
        Rect mark = {field.x + PITCH * (float)column, field.y + PITCH * (float)row, PITCH - 3,
                     PITCH - 3};
        if (self->lost > 0 && picture_has(self->lost_ranges, self->first + skipped * rows + i))
            symbol_cross(diagram, rect_center(mark), 4, colors->danger_text, 2.5f);
        else symbol_key(diagram, mark, 4, colors->text2, STROKE_NONE);
    }
}

static void draw_receipts(Diagram *diagram, const FigureInput *input, const Receipts *self,
                          Rect box)
{
    const Theme *colors = &diagram->colors;
    char verdict[40] = "none lost";
    if (self->lost > 0) snprintf(verdict, sizeof(verdict), "%s lost", count_text(self->lost).chars);
    diagram_object(diagram, OBJECT_SHAPE, self->client, "receipts");
    draw_rect(&diagram->list, box, 10, colors->panel, STROKE_NONE);
    Rect inside = rect_inset(box, 14, 2), head = rect_take_top(&inside, 36);
    TextStyle style = {.size = TEXT_SIZE_SMALL,
                       .weight = WEIGHT_BOLD,
                       .align = ALIGN_RIGHT,
                       .color = self->lost > 0 ? colors->danger_text : colors->text,
                       .on = colors->panel};
    float y = rect_center(head).y;
    if (self->is_compared) {
        diagram_label(diagram, (Point){rect_right(head), y}, style, "%s", verdict);
        head.w -= diagram_text_width(diagram, style, verdict) + 12;
    }
    style = (TextStyle){.size = TEXT_SIZE_SMALL, .on = colors->panel, .width = fmaxf(head.w, 1)};
    diagram_label(diagram, (Point){head.x, y}, style, "%s: %s acknowledged",
                  input->model->state.hosts.items[self->client].name,
                  count_text(self->count).chars);
    draw_marks(diagram, self, inside);
}

void cluster_picture_receipts(Diagram *diagram, const FigureInput *input, TraceText rows)
{
    Receipts receipts[CLIENTS_MAX];
    PictureRow row;
    uint32_t count = 0;
    while (count < CLIENTS_MAX && picture_row(rows, count, &row) &&
           read_receipts(&receipts[count], input, &row))
        count++;
    for (uint32_t i = 0; i < count; i++)
        draw_receipts(diagram, input, &receipts[i], rect_column(input->area, i, count, 16));
}
