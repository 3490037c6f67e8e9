/* panel.h -- A TerminalPanel draws a TerminalModel (viz/terminal) in the window, and keeps its scroll position and
 * selection. Lengths are px of the grid of the figures.
 *
 * Only the visible rows are styled and wrapped, so a frame costs the same for any length of the output. */
#ifndef PANELS_TERMINAL_PANEL_H
#define PANELS_TERMINAL_PANEL_H

#include "viz/figures/diagram/diagram.h"
#include "viz/terminal/terminal.h"
#include "viz/ui/hit.h"

#define TERMINAL_TEXT_SIZE   TEXT_SIZE_DENSE
#define TERMINAL_LINE_HEIGHT 26.0F

typedef enum TerminalLink {
    TERMINAL_LINK_FULL = 1,
    TERMINAL_LINK_INTERRUPT,
    TERMINAL_LINK_END
} TerminalLink;

/* Identifies one screen line of the terminal: a row of output, and a line within that row after wrapping. */
typedef struct TerminalPlace {
    uint32_t row, line;
} TerminalPlace;

/* One drawn line of the terminal: the bytes [from, to) of a row of output, and their rectangle. */
typedef struct TerminalLine {
    uint32_t row, from, to;
    Rect box;
} TerminalLine;

typedef struct TerminalPanel {
    /* The scroll position and the selection. */
    bool is_scrolled; /* the user has scrolled up; if false, the newest output stays visible */
    TerminalPlace top;
    int scroll;       /* pending scroll distance in lines, applied by the next frame */
    uint32_t cleared; /* number of rows that clearing the screen has scrolled out of view */
    TerminalPosition anchor, head; /* the ends of the selected text; equal if there is none */

    /* This field and the following ones hold the results of drawing the last frame. */
    Diagram page;
    HitList links;
    ARRAY_OF(TerminalLine) lines;
    uint32_t room;   /* how many lines of output fit into the panel */
    TerminalRow row; /* temporary buffer for the row being measured or drawn */
} TerminalPanel;

typedef struct TerminalScene {
    const TerminalModel *terminal;
    const Model *model;
    const TextMetrics *metrics;
    const ShardPalette *palette;
    const StyledText *echo; /* a command that was entered, but is not in the output yet */
    const char *prompt;     /* the prompt's text; NULL if no input is accepted */
    const EditLine *line;
    const StyledText *footer;
    uint32_t highlighted; /* the index of the highlighted row of output, or TERMINAL_NO_ROW */
    bool footer_is_hint, has_focus, is_running, shows_full;
    bool is_export; /* drawing for an exported slide or video, so links and hints are omitted */
} TerminalScene;

/* Draws the whole terminal within `rect`. The drawing is stored in panel->page. */
void terminal_panel_draw(TerminalPanel *panel, const TerminalScene *scene, Rect rect);
void terminal_panel_deinit(TerminalPanel *panel);

/* Draws the visible rows, and returns the y below the last one. */
float terminal_panel_draw_rows(TerminalPanel *panel, const TerminalScene *scene, Rect rect);
/* Returns the line drawn in the last frame that is vertically nearest to a point; NULL if no line was drawn. */
const TerminalLine *terminal_panel_line_near(const TerminalPanel *panel, Point at);
/* Returns the row and byte offset of the text at a point of the window, using the nearest line of the last frame. */
TerminalPosition terminal_panel_position(TerminalPanel *panel, const TerminalModel *terminal,
                                         Point at);
bool terminal_panel_has_selection(const TerminalPanel *panel);
void terminal_panel_show_from(TerminalPanel *panel, uint32_t row);

#endif
