/* receipts.c -- the writes of a client that were acknowledged, one square each, in their order. When the
 * script has compared them with what the cluster holds, those that are lost are struck out. */
#include "viz/panels/pictures/pictures.h"

#include "viz/scene/panel.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define CLIENTS_MAX 2u
#define HEIGHT      104.0f
#define HEIGHT_LOW  52.0f
#define HEIGHT_LINE 30.0f /* without the writes */
#define STAGE_LEAST 250.0f
#define MARGIN      24.0f
#define GAP         16.0f
#define PADDING     12.0f
#define HEAD        26.0f
#define PITCH       10.0f /* from one write to the next */
#define PITCH_LOW   6.0f
#define STRIKES     (900 * SIM_MS)

float picture_receipts_height(Rect stage)
{
    return stage.h < STAGE_LEAST ? HEIGHT_LINE : stage.h < STAGE_LOW ? HEIGHT_LOW : HEIGHT;
}

typedef struct Receipt {
    HostId client;
    uint32_t first, last; /* acknowledged writes, by their number for this client */
    uint32_t lost;
    bool is_compared;
    TraceText ranges; /* of those lost */
} Receipt;

static bool read_receipt(const Picture *picture, uint32_t index, Receipt *receipt)
{
    PictureRow row;
    if (!picture_row(picture->rows, index, &row)) return false;
    *receipt = (Receipt){.client = (HostId)picture_number(&row, 0, HOSTS_MAX - 1)};
    receipt->first = (uint32_t)picture_number(&row, 1, UINT32_MAX - 1) + 1;
    receipt->last =
        run_index_acked(picture->state->index, picture->model->state.seq, receipt->client);
    receipt->is_compared = row.count > 2;
    if (!receipt->is_compared) return true;
    receipt->ranges = row.cells[2];
    for (uint32_t i = receipt->first; i <= receipt->last; i++)
        receipt->lost += picture_has(receipt->ranges, i);
    return true;
}

static void draw_write(const Picture *picture, Rect box, bool is_lost)
{
    const Theme *theme = picture->ui.theme;
    if (!is_lost) {
        draw_rect(picture->ui.list, box, 1, theme->text2, STROKE_NONE);
        return;
    }
    draw_rect(picture->ui.list, box, 1, theme->danger_bg, STROKE_NONE);
    draw_line(picture->ui.list, (Point){box.x, rect_bottom(box)}, (Point){rect_right(box), box.y},
              stroke_solid(theme->danger_text, 1.5f));
}

/* Column by column. Of more than there is room for the last ones are shown. */
static void draw_writes(const Picture *picture, const Receipt *receipt, Rect room, float pitch)
{
    uint32_t rows = (uint32_t)(room.h / pitch), columns = (uint32_t)(room.w / pitch);
    uint32_t first = receipt->first, count = receipt->last + 1 - first;
    if (receipt->last < first || rows == 0 || columns == 0) return;
    while (count > rows * columns) {
        first += rows;
        count -= rows;
    }
    float motion = picture_motion(picture, 0, STRIKES);
    uint32_t struck =
        receipt->first + (uint32_t)(motion * (float)(receipt->last + 1 - receipt->first));
    for (uint32_t i = 0; i < count; i++) {
        Rect box = {room.x + pitch * (float)(i / rows), room.y + pitch * (float)(i % rows),
                    pitch - 2, pitch - 2};
        bool is_lost = first + i < struck && picture_has(receipt->ranges, first + i);
        draw_write(picture, box, is_lost);
    }
}

/* At the right end of the line; returns how wide it is. */
static float draw_verdict(const Picture *picture, const Receipt *receipt, Rect line)
{
    char words[32];
    bool is_lost = receipt->lost > 0;
    if (!receipt->is_compared) return 0;
    if (is_lost) snprintf(words, sizeof(words), "%u lost", receipt->lost);
    else snprintf(words, sizeof(words), "none lost");
    label_in(&picture->ui, line, ALIGN_RIGHT, 0, TYPE_BODY_STRONG,
             is_lost ? picture->ui.theme->danger_text : picture->ui.theme->text, words);
    return label_width(&picture->ui, TYPE_BODY_STRONG, words) + 10;
}

static void draw_receipt(const Picture *picture, const Receipt *receipt, Rect panel, bool is_low)
{
    const Ui *ui = &picture->ui;
    char words[64];
    uint32_t count = receipt->last >= receipt->first ? receipt->last - receipt->first + 1 : 0;
    draw_rect(ui->list, panel, 8, ui->theme->panel, stroke_solid(ui->theme->line2, 1));
    Rect inside = rect_inset(panel, PADDING, is_low ? 2 : 6);
    Rect head = rect_take_top(&inside, is_low ? 22 : HEAD);
    const char *name = panel_host(picture->model, receipt->client);
    label_in(ui, head, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ui->theme->text, name);
    rect_take_left(&head, label_width(ui, TYPE_BODY_STRONG, name) + 10);
    head.w -= draw_verdict(picture, receipt, head);
    snprintf(words, sizeof(words), "%u acknowledged", count);
    if (label_width(ui, TYPE_BODY, words) > head.w) snprintf(words, sizeof(words), "%u", count);
    label_in(ui, head, ALIGN_LEFT, 0, TYPE_BODY, ui->theme->text2, words);
    draw_writes(picture, receipt, inside, is_low ? PITCH_LOW : PITCH);
}

void picture_draw_receipts(const Picture *picture)
{
    Receipt receipts[CLIENTS_MAX];
    uint32_t count = 0;
    Rect strip = picture->rect;
    bool is_low = strip.h < STAGE_LOW;
    strip = rect_take_bottom(&strip, picture_receipts_height(strip));
    strip = rect_inset(strip, MARGIN, 4);
    while (count < CLIENTS_MAX && read_receipt(picture, count, &receipts[count])) count++;
    for (uint32_t i = 0; i < count; i++)
        draw_receipt(picture, &receipts[i], rect_column(strip, i, count, GAP), is_low);
}
