/* columns.c -- lays out the form of the sequence figure in which time runs downwards; see sequence.h.
 *
 * Each actor stands on top of its lane. A client's message labels are on its lane, between the nearest nodes. */
#include "viz/figures/sequence/sequence.h"

#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"

#include <math.h>

#define AXIS_WIDTH    42.0f /* width of the time axis, including the numbers of its ticks */
#define OVERHANG      10.0f /* how far the last host's lane extends into the right margin */
#define HEAD_HEIGHT   64.0f
#define KEY_ROW       28.0f
#define LAPTOP_BASE   24.0f
#define GAP_MAX       300.0f
#define GAP_NODES     76.0f /* between two nodes' timelines, if a client's labels need room */
#define GAP_PAIR      8.0f  /* between the two lanes of a node that shows two keys */
#define GAP_PARTITION (WALL_HEIGHT + 10)
#define ARROW_MIN     34.0f /* least arrow length from a request-and-reply label to its node */

/* --- places --- */

static float wanted_breadth(const Sequence *self, const Track *track)
{
    bool is_crowded = self->track_count == TRACKS_MAX && figure_is_portrait(self->input);
    if (track->is_client) {
        const char *name = figure_client_look(self->input->model, track->host).name;
        TextStyle style = {.weight = WEIGHT_SEMIBOLD, .width = is_crowded ? 56 : 150};
        return fmaxf(diagram_text_width(self->diagram, style, name) + 18, 64) + LAPTOP_BASE;
    }
    if (is_crowded) return 44;
    if (figure_lists(self->input, "show", "writes"))
        return self->track_count > 2 && figure_is_portrait(self->input) ? 110 : 160;
    if (!figure_is_portrait(self->input)) return self->track_count > 3 ? 84 : 130;
    bool has_neighbour = (track > self->tracks && !track[-1].is_client) ||
                         (track + 1 < self->tracks + self->track_count && !track[1].is_client);
    return has_neighbour && track->key.size > 0 ? 70 : 82; /* leave room for replication arrows */
}

static bool is_between_nodes(const Sequence *self, uint32_t before)
{
    return !self->tracks[before].is_client && !self->tracks[before + 1].is_client;
}

void sequence_place_columns(Sequence *self, Rect area)
{
    float gaps = fmaxf((float)self->track_count - 1, 1), wanted = 0, node_gaps = 0;
    bool has_key = false;
    rect_take_left(&area, AXIS_WIDTH);
    area.w += OVERHANG;
    for (uint32_t i = 0; i < self->track_count; i++) {
        wanted += wanted_breadth(self, &self->tracks[i]);
        has_key = has_key || self->tracks[i].key.size > 0;
        if (i > 0 && is_between_nodes(self, i - 1)) node_gaps++;
    }
    area = rect_inset(area, fmaxf(area.w - wanted - gaps * GAP_MAX, 0) / 2, 0);
    float scale = fminf((area.w - node_gaps * GAP_PARTITION - 4 * gaps) / fmaxf(wanted, 1), 1);
    float spare = area.w - scale * wanted, node_gap = spare / gaps, client_gap = 0;
    if (node_gaps < gaps) {
        node_gap =
            fmaxf(fminf(node_gap, figure_is_portrait(self->input) ? GAP_NODES : 1.6f * GAP_NODES),
                  GAP_PARTITION);
        if (node_gaps < 2 && self->track_count > 0 && self->tracks[self->track_count - 1].is_second)
            node_gap = GAP_PAIR;
        client_gap = (spare - node_gaps * node_gap) / (gaps - node_gaps);
    }
    float x = area.x;
    for (uint32_t i = 0; i < self->track_count; i++) {
        Track *track = &self->tracks[i];
        if (i > 0) x += is_between_nodes(self, i - 1) ? node_gap : client_gap;
        track->breadth = scale * wanted_breadth(self, track);
        track->y = x + track->breadth / 2;
        x += track->breadth;
    }
    self->heads = rect_take_top(&area, HEAD_HEIGHT + (has_key ? KEY_ROW : 6));
    self->plot = sequence_rect(self, area);
}

/* --- actors and bands --- */

void sequence_draw_head(const Sequence *self, const Track *track)
{
    Diagram *diagram = self->diagram;
    Point center = {track->y, self->heads.y + HEAD_HEIGHT / 2 + 2};
    if (track->is_client) {
        float width = track->breadth - LAPTOP_BASE;
        diagram_client(diagram, figure_client_look(self->input->model, track->host),
                       (Rect){center.x - width / 2, center.y - 27, width, 43});
        return;
    }
    Point head = center;
    if (track + 1 < self->tracks + self->track_count && track[1].is_second)
        head.x = (track->y + track[1].y) / 2;
    if (!track->is_second)
        diagram_node(diagram, figure_node_look(self->input->model, track->host), head,
                     fminf(56, track->breadth));
    TextStyle style = {TEXT_SIZE_SMALL, .is_mono = true, .align = ALIGN_CENTER,
                       .color = diagram->colors.text2,
                       .width = track->breadth + (self->track_count > 3 ? GAP_PARTITION - 4 : 80)};
    FigureText key = figure_text(track->key);
    float half = diagram_text_width(diagram, style, key.chars) / 2;
    float right = rect_right(self->input->area) + FIGURE_BLEED - 4;
    if (track + 2 == self->tracks + self->track_count) /* leave room for the last lane's key name */
        right -= diagram_text_width(diagram, style, figure_text(track[1].key).chars) + 12;
    center.x = fminf(center.x, right - half);
    diagram_label(diagram, (Point){center.x, self->heads.y + HEAD_HEIGHT + KEY_ROW / 2 - 2}, style,
                  "%s", key.chars);
}

bool sequence_label_column(const Sequence *self, Rect band, TextStyle style, const char *text)
{
    Rect rect = sequence_rect(self, band);
    style.size = TEXT_SIZE_SMALL;
    style.align = ALIGN_CENTER;
    style.width = rect.w - 2;
    Paragraph lines = paragraph_wrap(self->diagram, style, text);
    if (lines.height > rect.h || (lines.is_clipped && !style.is_mono)) return false;
    paragraph_draw(self->diagram, &lines,
                   (Point){rect_center(rect).x, rect.y + fminf(lines.height / 2 + 8, rect.h / 2)});
    return true;
}

/* --- pills --- */

/* Finds the horizontal room for the labels of a request and its reply: between the vertical timelines of the nodes on
 * either side of the client or, if that is too narrow, across all timelines. */
static void find_room(const Sequence *self, const Call *call, float *left, float *right)
{
    *left = self->plot.y + 2;
    *right = rect_bottom(self->plot) - 2;
    for (uint32_t i = self->track_count; i-- > call->client;) {
        if (!self->tracks[i].is_client)
            *right = self->tracks[i].y - self->tracks[i].breadth / 2 - 2;
    }
    for (uint32_t i = 0; i < call->client; i++) {
        if (!self->tracks[i].is_client) *left = self->tracks[i].y + self->tracks[i].breadth / 2 + 2;
    }
    if (!call->is_compact && *right - *left < PILL_ROOM_MIN + ARROW_MIN) {
        *left = self->plot.y + 2;
        *right = rect_bottom(self->plot) - 2;
    }
    if (call->is_compact && call->node > call->client) *right -= ARROW_MIN;
    else if (call->is_compact) *left += ARROW_MIN;
}

float sequence_pill_room(const Sequence *self, const Call *call)
{
    float left, right;
    find_room(self, call, &left, &right);
    return right - left;
}

/* Returns the position, across the lanes, of a request's label: on the client's lane if the label also shows the reply,
 * and otherwise in the middle of the arrow. */
float sequence_pill_y(const Sequence *self, const Call *call, float width)
{
    float left, right, y = self->tracks[call->client].y;
    find_room(self, call, &left, &right);
    if (!call->is_compact)
        y = (y + sequence_port(self, call->node, call->client, call->sent).y) / 2;
    return fminf(fmaxf(y, left + width / 2), right - width / 2);
}
