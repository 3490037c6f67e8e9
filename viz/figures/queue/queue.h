/* queue.h -- This internal header connects the forms of the queue figure with figure.c, which chooses among them, and
 * declares the parts that they share. */
#ifndef QUEUE_QUEUE_H
#define QUEUE_QUEUE_H

#include "viz/figures/queue/load.h"

#define CARD_WIDTH     400.0f
#define CARD_COMPACT   214.0f /* width of a node's box in a narrow area */
#define QUEUE_HEADER   52.0f
#define QUEUE_ROWS_MAX 6u

typedef struct Queue {
    Diagram *diagram;
    const FigureInput *input;
    Load load;
    Rect area;
    bool is_side; /* this is one of two compared clusters, so only its header shows a throughput */
} Queue;

/* --- single.c --- */

void queue_draw_single(const Queue *self);

/* --- sides.c --- */

/* Draws two clusters side by side. Returns false, and draws nothing, unless the actors form exactly two clusters. */
bool queue_draw_sides(Diagram *diagram, const FigureInput *input, Rect area);

/* --- columns.c --- */

void queue_draw_columns(const Queue *self);

/* --- arrivals.c --- */

void queue_draw_arrivals(Diagram *diagram, const FigureInput *input, Rect area);

/* --- parts.c --- */

bool queue_shows(const Queue *self, const char *part);
TextStyle queue_centered(float size, TextWeight weight, Color color);
float queue_heading_size(const Queue *self);
FigureText queue_rate_text(const Queue *self, double throughput); /* "" with hide = "throughput" */
/* Draws the clients as laptops, with their number below or (in portrait) beside them. Returns their right edge. */
float queue_draw_clients(const Queue *self, float y);
typedef enum QueueHead { HEAD_AT_RIGHT, HEAD_AT_BOTTOM } QueueHead;
void queue_draw_pills(const Queue *self, const NodeLoad *node, Rect rect, QueueHead head);
void queue_draw_pill_size(const Queue *self, Point at, TextAlign align);
/* Draws a node as a box that shows its CPU cores. */
void queue_draw_machine(const Queue *self, const NodeLoad *node, Rect card);
void queue_draw_row_card(const Queue *self, const NodeLoad *node, Rect card);
/* Draws the total throughput at the right end of the header. */
void queue_draw_total(const Queue *self, Rect header);
/* States how busy a node is, how long its queue is, and its throughput if `has_rate` and the figure shows that. */
void queue_describe_node(const Queue *self, const NodeLoad *node, bool has_rate);
/* States something of all the figure's nodes together, such as "n1 and n2 / together serve / 9 requests a second". */
void queue_describe_all(const Queue *self, const char *verb, const char *plural,
                        const char *object);
void queue_describe_latency(const Queue *self);

#endif
