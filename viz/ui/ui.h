/* ui.h -- A Ui bundles what labels, axes and paragraphs need in order to draw. It has no controls: those of all screens
 * are in viz/screens/surface. */
#ifndef UI_UI_H
#define UI_UI_H

#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/rect.h"
#include "viz/ui/type.h"

typedef struct Ui {
    DrawList *list;
    const TextMetrics *metrics;
    const Theme *theme;
    bool projector; /* use the text sizes for a projector */
} Ui;

/* Starts a frame: empties the draw list, and fills the window with the background. */
void ui_begin_frame(const Ui *ui, float width, float height);

/* Each draws a hairline in the colour Theme.line. */
void ui_divider_h(const Ui *ui, float x, float y, float w);
void ui_divider_v(const Ui *ui, float x, float y, float h);

#endif
