/* queue.h -- the inside of the queue figure.
 *
 *   figure.c   which form it is; a row for each node of a cluster
 *   single.c   one node
 *   sides.c    two clusters side by side
 *   columns.c  a column for the utilisation of each node
 *   arrivals.c single requests and their queue over time
 *   parts.c    what the forms share
 *   load.c     their numbers (load.h) */
#ifndef QUEUE_QUEUE_H
#define QUEUE_QUEUE_H

#include "viz/figures/queue/load.h"

#define CARD_WIDTH     400.0f
#define CARD_COMPACT   214.0f /* in a narrow area */
#define QUEUE_HEADER   52.0f
#define QUEUE_ROWS_MAX 6u

typedef struct Queue {
    Diagram *diagram;
    const FigureInput *input;
    Load load;
    Rect area;
    bool is_side; /* one of two clusters: only its header states a throughput */
} Queue;

/* --- single.c --- */

void queue_draw_single(const Queue *self);

/* --- sides.c --- */

/* Returns false, and draws nothing, unless exactly two clusters are among the actors. */
bool queue_draw_sides(Diagram *diagram, const FigureInput *input, Rect area);

/* --- columns.c --- */

void queue_draw_columns(const Queue *self);

/* --- arrivals.c --- */

void queue_draw_arrivals(Diagram *diagram, const FigureInput *input, Rect area);

/* --- parts.c --- */

bool queue_shows(const Queue *self, const char *part);
TextStyle queue_centered(float size, TextWeight weight, Color color);
float queue_heading_size(const Queue *self);
FigureText queue_rate_text(const Queue *self, double throughput); /* empty if it is hidden */
/* Returns the right edge of the laptops. Their number stands below them, or beside them in portrait. */
float queue_draw_clients(const Queue *self, float y);
typedef enum QueueHead { HEAD_AT_RIGHT, HEAD_AT_BOTTOM } QueueHead;
void queue_draw_pills(const Queue *self, const NodeLoad *node, Rect rect, QueueHead head);
void queue_draw_pill_size(const Queue *self, Point at, TextAlign align);
void queue_draw_machine(const Queue *self, const NodeLoad *node, Rect card); /* with its cores */
void queue_draw_row_card(const Queue *self, const NodeLoad *node, Rect card);
/* The throughput of all nodes, at the right end of the header. */
void queue_draw_total(const Queue *self, Rect header);

#endif
