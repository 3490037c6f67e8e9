/* portrait.c -- lays out an upright figure: the source at the top, the target at the bottom, and the sender between
 * them. The slot is on the outer side of its owner, with the steps and the count beside it. */
#include "viz/figures/migration/parts.h"

#include "viz/ui/rect.h"

#include <math.h>

#define HEIGHT_MAX    720.0f
#define STRIP_ROW     46.0f /* height of the row that shows the slot next to its owner */
#define STRIP_WIDTH   198.0f
#define MIDDLE_HEIGHT 228.0f /* least height between the source and the target, for the sender */
#define PILL_ROW      37.0f  /* from a node's box to the middle of the nearest message labels */
#define PILL_GAP      8.0f
#define ARROW_INSET   48.0f
#define WAY_LANE      40.0f

MigrationLayout migration_lay_out_portrait(const MigrationScene *scene, Rect area)
{
    const Traffic *traffic = &scene->traffic;
    const HostId *hosts = scene->migration.hosts;
    Rect rest = rect_inset(area, 0, floorf(fmaxf(area.h - HEIGHT_MAX, 0) / 2));
    MigrationLayout layout = {.frame = rest, .is_portrait = true, .has_guest = true};
    Rect top = rect_take_top(&rest, STRIP_ROW), bottom = rect_take_bottom(&rest, STRIP_ROW);
    float height = floorf(fminf((rest.h - MIDDLE_HEIGHT) / 2, rest.h * 0.3f));
    layout.cards[SIDE_SOURCE] = rect_take_top(&rest, height);
    layout.cards[SIDE_TARGET] = rect_take_bottom(&rest, height);
    layout.middle = rest;
    layout.has_rules = height >= 120;

    top = rect_take_top(&top, RANGE_HEIGHT);
    bottom = rect_take_bottom(&bottom, RANGE_HEIGHT);
    rect_take_left(&top, CARD_INSET);
    rect_take_left(&bottom, CARD_INSET);
    layout.strips[SIDE_SOURCE] = rect_take_left(&top, STRIP_WIDTH);
    layout.strips[SIDE_TARGET] = rect_take_left(&bottom, STRIP_WIDTH);
    rect_take_left(&top, PILL_GAP);
    rect_take_left(&bottom, PILL_GAP);
    layout.steps = top;
    layout.counts = bottom;

    bool has_client = traffic->client != HOST_NONE;
    bool has_sender = has_client || traffic->has_operator;
    layout.has_way = !has_client || scene->migration.began == 0 ||
                     !model_reachable(scene->input->model, hosts[SIDE_SOURCE], hosts[SIDE_TARGET]);
    layout.is_shared = traffic->third != HOST_NONE || (has_client && traffic->has_operator);
    layout.way_x = has_sender ? rect_right(rest) - WAY_LANE / 2 : rect_center(rest).x;
    layout.pills_end = rect_right(rest) - (layout.has_way && has_sender ? WAY_LANE : 0);
    if (has_client && traffic->commands.count > 0 && !traffic->is_operator_down)
        layout.pills_end -= OPERATOR_LANE;
    layout.guest_y = rect_center(rest).y;
    return layout;
}

Point migration_sender_center(const MigrationLayout *layout, float width)
{
    Point center = rect_center(layout->middle);
    if (layout->is_shared) center.x = layout->middle.x + 12 + width / 2;
    center.y -= 6; /* the base of the laptop is below its screen */
    return center;
}

/* Returns the x of the centre of a label on an arrow at `x`, moved as needed to stay between `left` and `right`. */
static float pill_x(float x, float width, float left, float right)
{
    return fmaxf(fminf(x, right - width / 2), left + width / 2);
}

/* Places a request and its reply as vertical arrows from a laptop at the left edge; the left arrow points up. */
static ExchangePlace place_straight(const MigrationScene *scene, Exchange *exchange, Rect screen,
                                    uint32_t number, float y)
{
    const MigrationLayout *layout = &scene->layout;
    bool is_up = y < screen.y;
    float left = screen.x + 22, right = rect_right(screen) - 14, start = layout->middle.x;
    float border = exchange->has_reply ? right - 18 : is_up ? layout->pills_end : left;
    float near = is_up ? screen.y - 4 : rect_bottom(screen) + 14;
    float far = is_up ? layout->middle.y + 2 : rect_bottom(layout->middle) - 2;
    float out = is_up ? left : right, back = is_up ? right : left;
    float from[] = {start, border}, to[] = {border - PILL_GAP / 2, layout->pills_end};
    uint32_t own = is_up ? 0 : 1, other = 1 - own;
    ExchangePlace place = {.request = {{out, near}, {out, y}, {out, far}},
                           .reply = {{back, far}, {back, y}, {back, near}}};
    place.pill_width = migration_fit_request(scene, exchange, number, to[own] - from[own]);
    place.reply_width = migration_fit_reply(scene, exchange, number, to[other] - from[other]);
    place.request_pill = (Point){pill_x(out, place.pill_width, from[own], to[own]), y};
    place.reply_pill = (Point){pill_x(back, place.reply_width, from[other], to[other]),
                               y + (is_up ? -11.0f : 11.0f)}; /* keep the label off the arrowhead */
    return place;
}

ExchangePlace migration_place_portrait(const MigrationScene *scene, Exchange *exchange, Rect screen,
                                       uint32_t number)
{
    const MigrationLayout *layout = &scene->layout;
    Rect middle = layout->middle;
    bool is_up = exchange->node == scene->migration.hosts[SIDE_SOURCE];
    float y = is_up ? middle.y + PILL_ROW : rect_bottom(middle) - PILL_ROW;
    if (layout->is_shared) return place_straight(scene, exchange, screen, number, y);

    float far = is_up ? middle.y + 2 : rect_bottom(middle) - 2, end = layout->pills_end;
    float near = rect_center(screen).y + (is_up ? -screen.h : screen.h) / 5;
    float out = middle.x + ARROW_INSET, back = end - ARROW_INSET;
    ExchangePlace place = {.request = {{screen.x - 10, near}, {out, near}, {out, far}},
                           .reply = {{back, far}, {back, near}, {rect_right(screen) + 10, near}}};
    place.reply_width = migration_fit_reply(scene, exchange, number, middle.w * 0.55f);
    place.reply_pill = (Point){pill_x(back, place.reply_width, middle.x, end), y};
    if (place.reply_width > 0) end = place.reply_pill.x - place.reply_width / 2 - PILL_GAP;
    place.pill_width = migration_fit_request(scene, exchange, number, end - middle.x);
    place.request_pill = (Point){pill_x(out, place.pill_width, middle.x, end), y};
    return place;
}

ExchangePlace migration_place_third_portrait(const MigrationScene *scene, Exchange *exchange,
                                             Rect screen, Rect node, uint32_t number)
{
    float left = rect_right(screen) + 8, right = node.x - 3, x = (left + right) / 2;
    float high = scene->layout.guest_y - 22, low = scene->layout.guest_y + 22;
    ExchangePlace place = {.request = {{left, high}, {x, high}, {right, high}},
                           .reply = {{right, low}, {x, low}, {left, low}},
                           .request_pill = {x - 6, high},
                           .reply_pill = {x + 6, low}};
    place.pill_width = migration_fit_request(scene, exchange, number, right - left - 28);
    place.reply_width = migration_fit_reply(scene, exchange, number, right - left - 28);
    return place;
}
