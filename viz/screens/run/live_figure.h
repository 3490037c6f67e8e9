/* live_figure.h -- A LiveFigure is the cluster figure of a run that is playing. It is drawn anew for each frame, and
 * animates each change while virtual time goes on. */
#ifndef RUN_LIVE_FIGURE_H
#define RUN_LIVE_FIGURE_H

#include "viz/draw/transform.h"
#include "viz/figures/motion/motion.h"
#include "viz/scene/actions.h"
#include "viz/screens/run/travel.h"
#include "viz/ui/hit.h"

typedef struct LiveFigure {
    Text rows;           /* the options of the script's figure, one "name<TAB>value" on each line */
    uint64_t since;      /* messages from before this record (the lesson's last) are not drawn */
    uint32_t host_count; /* hosts when the figure began; those added later are always drawn */
    HostId subject;      /* the node that was changed last; its cluster is diagnosed */
    Diagram before, still;
    Travel travel;
    float width;                          /* of the area in which the hosts have travelled */
    uint64_t shape;                       /* a hash of `still` without its traffic */
    uint32_t change_ms, elapsed;          /* the length and progress of the transition, in ms */
    struct LiveCommands *commands;        /* animates the terminal's last command; owned */
    const struct TerminalModel *terminal; /* NULL unless the terminal is shown */
    HostId pointed; /* the node of the terminal line under the pointer, or HOST_NONE */
    /* If not 0, the figure shows only what the learner has discovered through commands after this record. */
    uint64_t revealed_since;
} LiveFigure;

/* Resets the figure to show the actors and keys that the FIGURE record number `record` names; 0 names none. */
void live_figure_begin(LiveFigure *figure, const Model *model, uint64_t record);
/* Returns the input of the script's figure in this area. Its actors include the rest of their clusters. */
FigureInput live_figure_input(const LiveFigure *figure, const MotionSource *source, Rect area);
/* Appends the figure for a prepared input or, unless `is_still`, the current frame of the transition to it. */
void live_figure_show(DrawList *list, LiveFigure *figure, const MotionSource *source,
                      const FigureInput *input, bool is_still);
void live_figure_deinit(LiveFigure *figure);

/* Restricts a prepared input to the hosts that `observer` knows, and to its beliefs. The caller passes the result to
 * model_seen_destroy after drawing. */
Model *live_figure_observe(FigureInput *input, HostId observer);
/* Returns the host whose view the user has chosen, or HOST_NONE for the true state. */
HostId live_figure_observer(const Model *model, const UiState *ui);

/* Draws a ring around the selected and the hovered host of a figure, and makes all its hosts clickable. */
void live_figure_mark(DrawList *list, HitList *hits, const Diagram *still, const UiState *ui,
                      Transform to_window);

static inline TraceText live_text(const Text *text)
{
    return (TraceText){text_chars(text), text->size};
}

#endif
