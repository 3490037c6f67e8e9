/* page.h -- A ResultsPage is the layout that the screens of a sweep, a drill and odds share: a header, a figure, and a
 * column of texts that scrolls.
 *
 * A screen calls results_page_begin, draws into `figure`, fills `content` and `buttons`, and calls
 * results_page_finish. In a browser, which shows the texts as HTML, only the figure is drawn. */
#ifndef SCREENS_RESULTS_PAGE_H
#define SCREENS_RESULTS_PAGE_H

#include "viz/screens/surface/surface.h"

/* The actions of all three screens. They follow those of ViewAction, which the column and the banner use. */
typedef enum ResultsAction {
    RESULTS_OPEN = 900,
    RESULTS_COPY,
    RESULTS_STEP,   /* selects the next (1) or the previous (-1) run or failure */
    RESULTS_SCROLL, /* by this many items */
    RESULTS_PAGE,   /* scrolls down (1) or up (-1) by a page */
    RESULTS_ACTION_END
} ResultsAction;

typedef struct ResultsPage {
    Surface surface;
    Diagram figure; /* its clickable areas go into surface.hits, in the same px */
    Text title;
    Content content, buttons;
    Rect window, header, area, column; /* `area` is the room of the figure */
    Transform to_window;
    ThemeName theme;
    uint32_t first, end; /* the column shows the items from `first` to before `end` */
    bool reveals_chosen; /* the next frame scrolls to the row that is marked as chosen */
    DrawList list;
    bool dirty;
} ResultsPage;

/* Empties the page, and lays it out for a window of this size in logical px. */
void results_page_begin(ResultsPage *page, const TextMetrics *metrics, ThemeName theme,
                        Rect window);
/* Draws the frame into page->list, and converts surface.hits to the px of the window. */
void results_page_finish(ResultsPage *page);
void results_page_deinit(ResultsPage *page);

/* Appends a plain text, none of which is taken for markup. The pointer is valid until the next item is added. */
ContentItem *results_page_add(ResultsPage *page, ContentKind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Shows the banner. An empty title removes it. */
void results_page_warn(ResultsPage *page, const char *title, const char *detail);
/* Performs an action that scrolls or closes the banner. Returns false for any other. */
bool results_page_act(ResultsPage *page, Hit hit);

#endif
