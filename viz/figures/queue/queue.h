/* queue.h -- the inside of the queue figure.
 *
 *   figure.c   which form it is; one node, and a row for each node of a cluster
 *   sides.c    two clusters side by side
 *   columns.c  a column for the utilisation of each node
 *   parts.c    what the forms share
 *   load.c     their numbers (load.h) */
#ifndef QUEUE_QUEUE_H
#define QUEUE_QUEUE_H

#include "viz/figures/queue/load.h"

#define CARD_WIDTH     400.0f /* a narrower card does not state its throughput */
#define QUEUE_HEADER   52.0f
#define QUEUE_ROWS_MAX 6u

typedef struct Queue {
    Diagram *diagram;
    const FigureInput *input;
    Load load;
    Rect area;
} Queue;

/* --- sides.c --- */

/* Returns false, and draws nothing, unless exactly two clusters are among the actors. */
bool queue_draw_sides(Diagram *diagram, const FigureInput *input, Rect area);

/* --- columns.c --- */

void queue_draw_columns(const Queue *self);

/* --- parts.c --- */

bool queue_shows(const Queue *self, const char *part);
TextStyle queue_centered(float size, TextWeight weight, Color color);
FigureText queue_rate_text(const Queue *self, double throughput); /* empty if it is hidden */
/* Returns the right edge of the laptops. */
float queue_draw_clients(const Queue *self, float y);
/* The head of the queue is at the right. */
void queue_draw_pills(const Queue *self, const NodeLoad *node, Rect rect);
void queue_draw_pill_size(const Queue *self, Point at, TextAlign align);
void queue_draw_machine(const Queue *self, const NodeLoad *node, Rect card); /* with its cores */
void queue_draw_row_card(const Queue *self, const NodeLoad *node, Rect card);
/* The throughput of all nodes, at the right end of the header. */
void queue_draw_total(const Queue *self, Rect header);

#endif
