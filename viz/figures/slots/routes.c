/* routes.c -- draws the messages of three reads, once with forwarding and once with redirects; see routes.h. */
#include "viz/figures/slots/routes.h"

#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#define READS       3U
#define HOPS_MAX    4U
#define LINE_HEIGHT 32.0F
#define ACTOR_SIZE  44.0F
#define ACTOR_WIDTH 128.0F

typedef enum Party { CLIENT, ASKED, OWNER, PARTY_COUNT } Party;

typedef struct Route {
    uint32_t hops;
    Party stops[HOPS_MAX + 1];
    const char *reply; /* a label such as "MOVED" at the node that is asked first; may be NULL */
} Route;

typedef struct Design {
    const char *title;
    const Route *first, *later;
} Design;

static const Route forwarded = {4, {CLIENT, ASKED, OWNER, ASKED, CLIENT}, NULL};
static const Route redirected = {4, {CLIENT, ASKED, CLIENT, OWNER, CLIENT}, "MOVED"};
static const Route direct = {2, {CLIENT, OWNER, CLIENT}, NULL};

static float lane_y(Rect rect, Party party)
{
    return rect.y + rect.h * ((float)party + 0.6F) / (float)PARTY_COUNT;
}

static void draw_route(Diagram *diagram, const Route *route, Rect rect)
{
    float step = rect.w / (HOPS_MAX + 1),
          left = rect_center(rect).x - step * (float)route->hops / 2;
    for (uint32_t hop = 0; hop < route->hops; hop++) {
        float x = left + step * (float)hop;
        Point ends[] = {{x + 3, lane_y(rect, route->stops[hop])},
                        {x + step - 3, lane_y(rect, route->stops[hop + 1])}};
        diagram_arrow(diagram, 0, ends, 2, (ArrowStyle){0});
        if (route->stops[hop + 1] != CLIENT) /* a dot marks each node that the request visits */
            draw_disc(&diagram->list, (Point){x + step, ends[1].y}, 6, diagram->colors.text,
                      STROKE_NONE);
    }
    if (route->reply)
        diagram_label(diagram, (Point){left + 1.8F * step, lane_y(rect, route->stops[1]) + 20},
                      (TextStyle){TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s",
                      route->reply);
}

static void draw_lane(Diagram *diagram, const FigureInput *input, HostId host, Rect row)
{
    Rect place = rect_take_left(&row, ACTOR_WIDTH);
    Point center = rect_center(place);
    DiagramObject *actor =
        figure_is_client(input, host)
            ? diagram_client(diagram, figure_client_look(input->model, host),
                             rect_inset(place, 16, 0))
            : diagram_node(diagram, figure_node_look(input->model, host), center, ACTOR_SIZE);
    actor->id += (uint64_t)(center.x + center.y); /* each host is drawn twice, and needs two ids */
    diagram_object(diagram, OBJECT_SHAPE, host, "lane")->id += (uint64_t)(center.x + center.y);
    draw_line(&diagram->list, (Point){row.x, center.y}, (Point){rect_right(row), center.y},
              stroke_solid(diagram->colors.line2, 1.5F));
}

static void describe_route(Diagram *diagram, const Model *model, const Design *design,
                           const HostId hosts[PARTY_COUNT], bool is_first)
{
    const Route *route = is_first ? design->first : design->later;
    Text path = {0};
    for (uint32_t i = 0; i <= route->hops; i++)
        text_append(&path, "%s%s", i > 0 ? ", " : "", describe_host(model, hosts[route->stops[i]]));
    if (route->reply) text_append(&path, ", as the first reply is %s", route->reply);
    description_add_text(&diagram->description, TOPIC_EVENTS,
                         "%s: %s read takes %u messages, on the path %s.", design->title,
                         is_first ? "the first" : "each later", route->hops, path.chars);
    text_deinit(&path);
}

static void draw_design(Diagram *diagram, const FigureInput *input, const Design *design,
                        const HostId hosts[PARTY_COUNT], Rect area)
{
    TextStyle bold = {24, WEIGHT_BOLD, .align = ALIGN_CENTER};
    TextStyle plain = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = diagram->colors.text2};
    diagram_label(diagram, rect_center(rect_take_top(&area, LINE_HEIGHT)), bold, "%s",
                  design->title);
    Rect counts = rect_take_bottom(&area, LINE_HEIGHT),
         names = rect_take_bottom(&area, LINE_HEIGHT);
    for (Party party = CLIENT; party < PARTY_COUNT; party++)
        draw_lane(diagram, input, hosts[party],
                  (Rect){area.x, lane_y(area, party) - ACTOR_SIZE / 2, area.w, ACTOR_SIZE});
    diagram_label(diagram, rect_center(rect_take_left(&counts, ACTOR_WIDTH)), plain, "messages");
    rect_take_left(&area, ACTOR_WIDTH);
    for (uint32_t i = 0; i < READS; i++) {
        const Route *route = i == 0 ? design->first : design->later;
        Rect column = rect_column(area, i, READS, 0);
        float x = rect_center(column).x;
        draw_route(diagram, route, column);
        if (i < 2) describe_route(diagram, input->model, design, hosts, i == 0);
        diagram_label(diagram, (Point){x, rect_center(names).y}, plain, "read %u", i + 1);
        diagram_label(diagram, (Point){x, rect_center(counts).y}, bold, "%u", route->hops);
    }
}

void slots_draw_routes(Diagram *diagram, const FigureInput *input, Rect area)
{
    static const Design forwarding = {"If nodes forwarded", &forwarded, &forwarded};
    static const Design redirecting = {"Redis redirects", &redirected, &direct};
    HostId hosts[PARTY_COUNT];
    if (figure_actors(input, hosts, PARTY_COUNT) < PARTY_COUNT ||
        !figure_is_client(input, hosts[CLIENT]))
        return;
    Rect first = rect_column(area, 0, 2, area.w / 20),
         second = rect_column(area, 1, 2, area.w / 20);
    if (figure_is_portrait(input)) {
        float height = (area.h - LINE_HEIGHT) / 2;
        first = rect_take_top(&area, height);
        second = rect_take_bottom(&area, height);
    }
    draw_design(diagram, input, &forwarding, hosts, first);
    draw_design(diagram, input, &redirecting, hosts, second);
}
