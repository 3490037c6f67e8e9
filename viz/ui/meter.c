/* meter.c -- see meter.h. */
#include "viz/ui/meter.h"

static float clamp01(float value)
{
    if (value < 0) return 0;
    return value > 1 ? 1 : value;
}

void meter_columns(const Ui *ui, Rect rect, const uint32_t *values, uint32_t count, uint32_t high,
                   Color color)
{
    if (count == 0 || high == 0) return;
    float pitch = rect.w / (float)count;
    float gap = pitch > 3 ? 1 : 0;
    for (uint32_t i = 0; i < count; i++) {
        if (values[i] == 0) continue;
        float height = rect.h * clamp01((float)values[i] / (float)high);
        if (height < 1) height = 1;
        Rect column = {rect.x + (float)i * pitch, rect_bottom(rect) - height, pitch - gap, height};
        draw_rect(ui->list, column, 0, color, STROKE_NONE);
    }
}
