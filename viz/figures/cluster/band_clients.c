/* band_clients.c -- draws the clients of a side, and their arrows to the slot bar; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <math.h>
#include <string.h>

#define ARROW_LEAST 48.0F /* from the clients to the tip of an arrow */
#define CLIENT_GAP  22.0F

/* Returns the top of the slot bar, including the row of its failure marks. */
static float top_of(const Band *band)
{
    return band->marks.h >= LABELLED_BAR ? band->marks.y : band->bar.y;
}

static void draw_result_symbol(Diagram *diagram, Point at, ServiceState state)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "result")->state = range_state_of(state);
    if (state >= SERVICE_WAITING) symbol_error(diagram, at, 10);
    else if (state != SERVICE_PAUSED) symbol_success(diagram, at, 10);
}

static ServiceState worst_state(const Vantage *vantage)
{
    ServiceState state = SERVICE_REFUSED;
    while (state > SERVICE_SERVED && vantage->availability.slots[state] == 0) state--;
    return state;
}

/* Draws an arrow from the clients to the worst slots on their left (`way` -1) or right (1). It prefers another state
 * than the one that is `shown` at the other side. Returns the state at its tip. */
static ServiceState draw_request(Bands *self, const Band *band, const Segments *segments,
                                 Rect clients, float way, ServiceState shown)
{
    Diagram *diagram = self->diagram;
    float from = rect_center(clients).x + way * (clients.w / 2 + 10), y = top_of(band) - 18;
    float left = way < 0 ? band->bar.x : from + ARROW_LEAST,
          right = way < 0 ? from - ARROW_LEAST : rect_right(band->bar);
    float x = 0, best = 0;
    ServiceState state = SERVICE_STATE_COUNT;
    for (const Segment *segment = segments->items; segment < segments->items + segments->count;
         segment++) {
        float middle = fminf(fmaxf(rect_center(segment->rect).x, left), right);
        if (segment->rect.w > band->bar.w / 2)
            middle = (fmaxf(segment->rect.x, left) + fminf(rect_right(segment->rect), right)) / 2;
        float rank = (segment->range.state == shown ? 1.0F : 2.0F + (float)segment->range.state) -
                     fabsf(middle - (left + right) / 2) / self->frame.w;
        if (middle < fmaxf(left, segment->rect.x) ||
            middle > fminf(right, rect_right(segment->rect)) || rank <= best)
            continue;
        best = rank;
        x = middle;
        state = segment->range.state;
    }
    if (best <= 0) return state;
    for (uint32_t i = 0;
         i < segments->count && way > 0 && x > self->meter.x && y < rect_bottom(self->meter) + 8;
         i++) {
        Point before_meter = {fmaxf(self->meter.x - 16, left), band->bar.y};
        if (segments->items[i].range.state == state &&
            rect_contains(segments->items[i].rect, before_meter))
            x = before_meter.x;
    }
    Point tip = {x, state == SERVICE_SERVED ? band->bar.y : top_of(band)};
    if (tip.y > top_of(band))
        array_push(NULL, &self->taken, diagram_box((Point){x, y}, (Point){x, tip.y - 8}, 6));
    diagram_arrow(
        diagram, 0, (Point[]){{from, y}, {x, y}, tip}, 3,
        (ArrowStyle){state >= SERVICE_WAITING ? diagram->colors.danger_text : diagram->colors.text2,
                     .width = 2.5F});
    draw_result_symbol(diagram, (Point){from + way * 20, y}, state);
    return state;
}

/* Draws as many clients as fit, the worst served first. The bar is about those; the others are out of focus. */
void bands_draw_clients(Bands *self, Band *band, const Segments *segments)
{
    Diagram *diagram = self->diagram;
    ClientLook looks[VANTAGE_NAMES];
    const Vantage *vantages[VANTAGE_NAMES];
    uint32_t count = 0, total = 0;
    float width = -CLIENT_GAP, reach = self->is_tight ? 8 : 44, room = band->title.w - 2 * reach;
    for (uint32_t i = 0; i < band->vantages.count; i++)
        total += band->vantages.items[i].client_count;
    if (total == 0) return;
    FigureText single = bands_text("client %s", band->vantages.items->clients[0].name);
    for (const Vantage *vantage = band->vantages.items;
         vantage < band->vantages.items + band->vantages.count; vantage++) {
        for (uint32_t i = 0;
             i < vantage->client_count && i < VANTAGE_NAMES && count < VANTAGE_NAMES; i++) {
            ClientLook look = vantage->clients[i];
            if (total == 1 && !self->is_narrow && strlen(look.name) < 14 &&
                !strstr(look.name, "client"))
                look.name = single.chars;
            float own = diagram_client_width(diagram, look) + CLIENT_GAP;
            if (width + own > (count > 0 ? room : band->title.w) ||
                !bands_reserve_words(self, look.name))
                continue;
            width += own;
            vantages[count] = vantage;
            looks[count++] = look;
        }
    }
    if (count == 0) return;
    float x = fminf(fmaxf(rect_center(band->bar).x - width / 2 -
                              (band == self->bands && self->band_count > 1 ? 60.0F : 0.0F),
                          band->title.x + reach),
                    rect_right(band->title) - width - fminf(reach, band->title.w - width));
    Rect all = {x, top_of(band) - (self->is_tight ? 33.0F : 42.0F), width,
                self->is_tight ? 24 : 30};
    bool has_arrows = !self->is_tight && band->vantages.count == 1 && width <= room;
    band->title.w = x - reach - band->title.x;
    for (uint32_t i = 0; i < count; i++) {
        Rect screen = {x, all.y, diagram_client_width(diagram, looks[i]), all.h};
        diagram_focus(diagram, vantages[i] == band->vantages.items);
        diagram_client(diagram, looks[i], screen);
        diagram_focus(diagram, true);
        if (!has_arrows)
            draw_result_symbol(diagram, (Point){rect_right(screen) + 3, screen.y + 7},
                               worst_state(vantages[i]));
        x += screen.w + CLIENT_GAP;
    }
    if (has_arrows)
        draw_request(self, band, segments, all, 1,
                     draw_request(self, band, segments, all, -1,
                                  segments->items[segments->count - 1].range.state));
    if (count < total)
        bands_put(self, "clients", &self->footer, (TextStyle){.size = BAND_TEXT},
                  &(Remark){TONE_MINOR, {bands_count(total - count, "more client")}});
}
