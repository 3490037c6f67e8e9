/* content.h -- A Content lists the texts and controls of a screen in reading order, without a layout. The window draws
 * it (content_draw.c) and the browser shows it as HTML, so that both offer the same. */
#ifndef SURFACE_CONTENT_H
#define SURFACE_CONTENT_H

#include "viz/figures/input/input.h"

/* The kinds of text and control on a screen. viz/web/content.c lists their names, and must be kept in step. */
typedef enum ContentKind {
    CONTENT_SENTENCE,
    CONTENT_PREMISE, /* context above a question or its result: the previous sentence, or the question */
    CONTENT_QUESTION,
    CONTENT_HEADING,
    CONTENT_TITLE,
    CONTENT_TEXT,
    CONTENT_NOTE,
    CONTENT_WARNING,
    CONTENT_TAKEAWAY, /* a conclusion of the lesson; `text` is its title, `value` its text, `argument` its index */
    CONTENT_CHOICE, /* an answer to a question; `number` is the digit key that selects it */
    CONTENT_MOVE, /* a move offered in a challenge; `number` is its place in the learner's sequence, or 0 */
    CONTENT_BUTTON,
    CONTENT_SLIDER, /* a slider; `number` counts its positions, `argument` is the current one, and `value` its label */
    CONTENT_FIELD,  /* a text field with the contents `value`; `number` is 1 + its cursor, or 0 */
    CONTENT_GOAL,   /* the name of goal `number` of a lab */
    CONTENT_HINT,   /* a hint for a lab's goal; `number` counts the hints from 1 */
    CONTENT_LINE,   /* `value` is a line to put into the terminal's prompt */
    CONTENT_ROW,    /* a row of a table, with `value` at its right */
    CONTENT_SWITCH, /* a button that is on if it is marked */
    CONTENT_MENU,   /* a button that opens a menu */
    CONTENT_BACK,
    CONTENT_NEXT,
    CONTENT_ALTERNATIVE, /* a description of the figure, only for screen readers */
    CONTENT_CODE, /* `value` is a line of a script or of a server's reply, in monospaced type */
    CONTENT_KIND_COUNT
} ContentKind;

typedef enum ContentMark {
    CONTENT_UNMARKED,
    CONTENT_PRIMARY, /* the suggested next action */
    CONTENT_CHOSEN,
    CONTENT_RIGHT,
    CONTENT_WRONG,
    CONTENT_MARK_COUNT
} ContentMark;

typedef struct ContentItem {
    ContentKind kind;
    ContentMark mark;
    Text text, value; /* `text` has markup */
    int action;       /* a ViewAction; 0 if the item is inactive */
    int64_t argument;
    uint32_t number;
} ContentItem;

typedef struct Content {
    ARRAY_OF(ContentItem) items;
    FigureText state; /* a status beside the title, such as "Your turn", or "" */
    char clock[OBJECT_TEXT_SIZE + 16];
    bool is_long; /* the content needs its own column beside the figure */
    bool has_terminal;
} Content;

/* Appends an item. The pointer is valid until the next item is added. */
ContentItem *content_add(Content *content, ContentKind kind, TraceText text);
ContentItem *content_add_button(Content *content, const char *label, int action, int64_t argument);
ContentItem *content_add_switch(Content *content, const char *label, int action, int64_t argument,
                                bool is_on);
/* Appends an item whose text is formatted markup. */
ContentItem *content_format(Content *content, ContentKind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void content_deinit(Content *content);

#endif
