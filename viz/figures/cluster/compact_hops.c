/* compact_hops.c -- draws redis-cli and the messages of its command; see compact.h.
 *
 * Arrows leave from the base of redis-cli if it is above their node, and otherwise from its side. redis-cli is at the
 * right, unless another place gives the pills more room. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define MESSAGES_MAX (2 * COMPACT_HOPS)
#define HALF_PAIR    9.0F /* half the distance between the arrows of request and reply */
#define PILL_SMALL   28.0F
#define PILL_LARGE   34.0F
#define PILL_WIDTH   250.0F /* greatest width of a message label */
#define LANE_LEAST   40.0F
#define SIDEWAYS     26.0F /* with less room beside a node, the arrows are slanted */
#define CLIENT_STEP  3.0F
#define ROW_ARROW    22.0F
#define COST_OVERLAP 1000.0F
/* A layout's penalty for moving redis-cli from its usual place. A label's penalty is about the rank of its place. */
#define COST_MOVE  3.5F
#define LONG_REPLY "reply" /* the label of a reply that has no short form */

typedef struct Message {
    FigureText text;
    PillLook look;  /* the style of the message's label, without its text */
    uint32_t order; /* the message's position in the animation, from 0 */
    bool has_arrow;
    Route route; /* the arrow's points, starting at redis-cli even for a reply */
    Rect pill;
    HostId node;
} Message;

typedef struct Plan {
    Message messages[MESSAGES_MAX]; /* requests and replies alternate */
    uint32_t count;
    Rect room, screen;
    float pill_height, cost;
    bool is_stacked; /* the message labels below redis-cli take two rows */
} Plan;

/* --- messages --- */

static uint32_t first_hop(const TerminalHops *command)
{
    return command->count > COMPACT_HOPS ? command->count - COMPACT_HOPS : 0;
}

uint32_t compact_hop_hosts(const Cluster *cluster, HostId hosts[COMPACT_HOPS])
{
    const TerminalHops *command = &cluster->input->terminal->command;
    uint32_t first = first_hop(command);
    hosts[0] = command->tool_host;
    if (command->count == 0) return figure_message_count(command);
    for (uint32_t i = first; i < command->count; i++) hosts[i - first] = command->hops[i].host;
    return command->count - first;
}

static Message reply_of(const Cluster *cluster, const TerminalHop *hop, uint32_t number)
{
    Message reply = {bands_text("%s", hop->reply[0] ? hop->reply : LONG_REPLY),
                     {hop->reply_seq, PILL_REPLY, .number = number},
                     number,
                     .has_arrow = true};
    switch (hop->result) {
    case TERMINAL_RESULT_OK: break;
    case TERMINAL_RESULT_ERROR: reply.look.kind = PILL_ERROR; break;
    case TERMINAL_RESULT_MOVED:
    case TERMINAL_RESULT_ASK:
        if (hop->result == TERMINAL_RESULT_ASK) reply.look.kind = PILL_ASK;
        reply.text =
            bands_text("%s %s", hop->result == TERMINAL_RESULT_ASK ? "ASK" : "MOVED",
                       hop->target == HOST_NONE ? "" : cluster_process(cluster, hop->target)->name);
        break;
    case TERMINAL_RESULT_REFUSED:
    case TERMINAL_RESULT_CLOSED:
        reply.text = bands_text(hop->result == TERMINAL_RESULT_REFUSED ? "connection refused"
                                                                       : "connection lost");
        if (number > 2 && hop->result == TERMINAL_RESULT_REFUSED)
            reply.text = bands_text("refused"); /* shortened to leave room for the redirect */
        reply.look.number = 0;
        reply.look.kind = PILL_ERROR;
        reply.has_arrow = false;
        break;
    case TERMINAL_RESULT_PENDING:
        return (Message){
            bands_text(cluster->input->terminal->command.is_running ? "no reply yet" : "no reply"),
            {.kind = PILL_ASK, .color = cluster->diagram->colors.text2},
            .order = number - 1};
    }
    return reply;
}

static PillLook look_of(const Message *message)
{
    PillLook look = message->look;
    look.text = message->text.chars;
    return look;
}

static Plan read_messages(const Cluster *cluster, Rect room, float pill_height)
{
    const TerminalHops *command = &cluster->input->terminal->command;
    Plan plan = {.room = room, .pill_height = pill_height};
    diagram_focus(cluster->diagram, true);
    if (command->count == 0 && figure_message_count(command) > 0)
        plan.messages[plan.count++] = (Message){bands_text("--cluster %s", command->tool),
                                                {.message = command->tool_seq},
                                                1,
                                                .has_arrow = true,
                                                .node = command->tool_host};
    for (uint32_t i = first_hop(command); i < command->count; i++) {
        const TerminalHop *hop = &command->hops[i];
        plan.messages[plan.count++] =
            (Message){bands_text("%s", hop->name[0] ? hop->name : "connect"),
                      {hop->request_seq, .number = 2 * i + 1},
                      2 * i + 1,
                      .has_arrow = true};
        plan.messages[plan.count++] = reply_of(cluster, hop, 2 * i + 2);
        plan.messages[plan.count - 2].node = plan.messages[plan.count - 1].node = hop->host;
    }
    for (Message *message = plan.messages; message < plan.messages + plan.count; message++) {
        message->look.size = pill_height > PILL_SMALL ? 18 : TEXT_SIZE_DENSE;
        message->look.height = message->pill.h = plan.pill_height;
        message->look.width = PILL_WIDTH;
        message->pill.w = diagram_pill_width(cluster->diagram, look_of(message));
    }
    return plan;
}

/* --- routes --- */

/* Returns the y of a row of message labels. Rows 0 and 1 are beside redis-cli; the others lie below it. */
static float row_y(const Plan *plan, uint32_t row)
{
    return plan->room.y + plan->pill_height / 2 + (plan->pill_height + 4) * (float)row;
}

static void add_point(Route *route, float x, float y)
{
    route->points[route->count++] = (Point){x, y};
}

void compact_land(Route *route, Landing landing, float x)
{
    Rect target = landing.target;
    Point center = rect_center(target);
    float way = center.x > landing.x ? 1.0F : -1.0F,
          gap = fabsf(center.x - landing.x) - target.w / 2;
    float edge = center.x - way * (target.w / 2 + 1), lead = way * (x - landing.x);
    if (gap < 0) {
        add_point(route, x, target.y - 3);
    } else if (gap >= SIDEWAYS) {
        add_point(route, x, center.y - lead);
        add_point(route, edge, center.y - lead);
    } else {
        Point end = {edge + way * (target.h * 0.13F + lead * 0.7F),
                     target.y + target.h * 0.11F - lead * 0.7F};
        add_point(route, x, end.y - fabsf(end.x - x));
        add_point(route, end.x, end.y);
    }
}

static void route_message(Plan *plan, uint32_t index, Landing landing)
{
    Route *route = &plan->messages[index].route;
    float offset = landing.x - rect_center(plan->screen).x,
          beyond = fabsf(offset) - plan->screen.w / 2;
    bool is_below = beyond <= -HALF_PAIR / 3;
    float way = !is_below && offset > 0 ? 1.0F : -1.0F;
    float x = landing.x + (plan->count == 1 ? 0 : index % 2 == 0 ? way : -way) * HALF_PAIR;
    if (is_below) {
        add_point(route, x, rect_bottom(plan->screen) + 9);
    } else {
        float y = row_y(plan, index % 2);
        add_point(route, rect_center(plan->screen).x + way * (plan->screen.w / 2 + 5), y);
        add_point(route, x, y);
        if (beyond < LANE_LEAST) plan->cost += COST_OVERLAP;
        if (index >= 2 &&
            point_distance(route->points[0], plan->messages[index - 2].route.points[0]) < 1)
            plan->cost += COST_OVERLAP;
    }
    compact_land(route, landing, x);
}

/* --- pills --- */

static float overlap_cost(const Plan *plan, uint32_t index, Rect pill)
{
    Rect room = rect_inset(plan->room, -FIGURE_BLEED / 2, 0);
    if (pill.x < room.x || rect_right(pill) > rect_right(room) ||
        rect_bottom(pill) > rect_bottom(room))
        return 100 * COST_OVERLAP;
    float cost = rect_meets(pill, rect_inset(plan->screen, -18, -6)) ? 10 * COST_OVERLAP : 0;
    for (uint32_t i = 0; i < plan->count; i++) {
        const Message *other = &plan->messages[i];
        if (i < index && rect_meets(rect_inset(pill, -4, 0), other->pill))
            cost += 10 * COST_OVERLAP;
        for (uint32_t k = 0; i != index && k + 1 < other->route.count; k++) {
            if (rect_meets(rect_inset(pill, -5, -2),
                           diagram_box(other->route.points[k], other->route.points[k + 1], 0)))
                cost += COST_OVERLAP / 2;
        }
    }
    return cost;
}

/* Places a message's label on the horizontal part of its arrow if there is one, or else beside the vertical arrows. */
static void place_pill(Plan *plan, uint32_t index, float x)
{
    Message *message = &plan->messages[index];
    Rect lane = diagram_box(message->route.points[0], message->route.points[1], 0);
    float width = message->pill.w, own = message->route.points[1].x > x ? 1.0F : -1.0F;
    float reach = own * (HALF_PAIR + 10 + width / 2), best = INFINITY;
    float outward = x > message->route.points[0].x ? 1.0F : -1.0F, y = row_y(plan, index % 2);
    float lower = (rect_bottom(plan->screen) + rect_bottom(plan->room)) / 2 + 2;
    const Point places[] = {
        {message->route.points[0].x + outward * fmaxf(lane.w / 2, width / 2 + 18), y},
        {x + outward * fabsf(reach), y},
        {x + reach, plan->is_stacked ? row_y(plan, 2) : lower},
        {x + reach, row_y(plan, 2)},
        {x - reach, row_y(plan, 2)},
        {x + reach, row_y(plan, 3)},
        {x - reach, row_y(plan, 3)},
        {plan->room.x + width / 2, lower},
        {rect_right(plan->room) - width / 2, lower}};
    for (size_t i = lane.w > 0 ? 0 : 2; i < ARRAY_LENGTH(places) && (float)i < best; i++) {
        Rect pill = {places[i].x - width / 2, places[i].y - plan->pill_height / 2, width,
                     plan->pill_height};
        float cost = overlap_cost(plan, index, pill) + (i == 1  ? (index % 2 ? 4.0F : 1.5F)
                                                        : i > 6 ? COST_OVERLAP / 4
                                                                : (float)i);
        if (i == 0 && lane.w < width + LANE_LEAST - 4) cost += 3; /* the label would hide a bend */
        if (cost >= best) continue;
        best = cost;
        message->pill = pill;
    }
    plan->cost += best;
}

/* Lays out arrows and labels for one position of redis-cli. Replaces *best if this layout has a lower penalty. */
static void try_variant(Plan plan, const Landing *landings, bool is_stacked, Plan *best)
{
    plan.is_stacked = is_stacked;
    if (plan.count > 2 && fabsf(landings[0].x - landings[1].x) < 3 * HALF_PAIR)
        plan.cost += COST_OVERLAP;
    for (uint32_t i = 0; i < plan.count; i++) route_message(&plan, i, landings[i / 2]);
    for (uint32_t i = 0; i < plan.count && plan.cost < best->cost; i++)
        place_pill(&plan, i, landings[i / 2].x);
    if (plan.cost < best->cost) *best = plan;
}

static Plan best_plan(Plan plan, float width, const Landing *landings)
{
    Plan best = {.cost = INFINITY};
    float home = rect_right(plan.room) - width + (plan.count > 2 ? 8.0F : -6.0F);
    uint32_t steps = (uint32_t)(fmaxf(home - plan.room.x + FIGURE_BLEED / 2, 0) / CLIENT_STEP);
    for (uint32_t step = 0; step <= steps && plan.cost < best.cost; step++) {
        plan.screen = (Rect){home - CLIENT_STEP * (float)step, plan.room.y + 2, width,
                             2 * plan.pill_height - 4};
        try_variant(plan, landings, false, &best);
        try_variant(plan, landings, true, &best);
        plan.cost = COST_MOVE + (float)step / 40;
    }
    return best;
}

/* Returns the best layout of the messages. If they overlap, it tries smaller labels, then only the last request. */
static Plan choose_plan(const Cluster *cluster, Rect room, float width, const Landing *landings)
{
    if (room.h >= COMMAND_HIGH) {
        Plan large = best_plan(read_messages(cluster, room, PILL_LARGE), width, landings);
        if (large.cost < COST_OVERLAP / 4) return large;
    }
    Plan plan = read_messages(cluster, room, PILL_SMALL), both = best_plan(plan, width, landings);
    if (both.cost < COST_OVERLAP || plan.count < MESSAGES_MAX) return both;
    plan.messages[0] = plan.messages[2];
    plan.messages[1] = plan.messages[3];
    plan.count = 2;
    return best_plan(plan, width, landings + 1);
}

/* --- drawing --- */

static void describe_message(const Cluster *cluster, const Message *message)
{
    Description *description = &cluster->diagram->description;
    const char *node = describe_host(cluster->model, message->node), *text = message->text.chars;
    uint64_t id = message->look.message;
    if (!message->has_arrow) /* a connection error, or a missing reply */
        description_add(description, (Statement){TOPIC_EVENTS, "redis-cli",
                                                 bands_text("gets \"%s\" from", text).chars,
                                                 .object = node, .message = id});
    else if (strcmp(text, LONG_REPLY) == 0)
        description_add(description, (Statement){TOPIC_EVENTS, node, "replies to",
                                                 .object = "redis-cli", .message = id});
    else if (message->look.kind == PILL_REQUEST)
        description_add_message(
            description, (MessageStatement){id, MESSAGE_SENDS, "redis-cli", node, .text = text});
    else
        description_add_message(
            description, (MessageStatement){id, MESSAGE_REPLIES, node, "redis-cli", .text = text});
}

static void draw_arrow(Diagram *diagram, const Message *message)
{
    Route route = message->route;
    PillKind kind = message->look.kind;
    for (uint32_t i = 0; kind != PILL_REQUEST && i < route.count; i++)
        route.points[i] = message->route.points[route.count - 1 - i];
    diagram_arrow(
        diagram, message->look.message, route.points, route.count,
        (ArrowStyle){.color = kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE,
                     .is_dashed = kind == PILL_ASK});
}

void compact_draw_hops(const Cluster *cluster, Rect room, const Landing *landings)
{
    Diagram *diagram = cluster->diagram;
    ClientLook client = figure_client_look(cluster->model, HOST_NONE);
    Plan plan = choose_plan(cluster, room, diagram_client_width(diagram, client), landings);
    while (plan.count > 0 && plan.messages[plan.count - 1].order > cluster->input->terminal->shown)
        plan.count--;
    diagram_client(diagram, client, plan.screen);
    for (uint32_t i = 0; i < plan.count; i++) {
        if (plan.messages[i].has_arrow) draw_arrow(diagram, &plan.messages[i]);
        describe_message(cluster, &plan.messages[i]);
    }
    for (const Message *message = plan.messages; message < plan.messages + plan.count; message++)
        diagram_pill(diagram, look_of(message),
                     (Point){message->pill.x, rect_center(message->pill).y});
}

static void append_arrow(Diagram *diagram, Message message, Rect *row)
{
    Rect room = rect_inset(rect_take_left(row, ROW_ARROW), 2, 0);
    Point ends[] = {{room.x, rect_center(room).y}, {rect_right(room), rect_center(room).y}};
    if (message.has_arrow)
        diagram_arrow(diagram, message.look.message, ends, 2, (ArrowStyle){.width = 2});
}

static void append_receiver(const Cluster *cluster, HostId host, uint64_t message, Rect *row)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    uint32_t count =
        cluster->input->terminal->command.count > 0 ? 1 : compact_tool_hosts(cluster->input, hosts);
    Rect room =
        rect_take_left(row, diagram_node_width(cluster->diagram,
                                               figure_node_look(cluster->model, host), PILL_SMALL));
    if (count == 1) compact_draw_node(cluster, host, rect_center(room), PILL_SMALL)->id += message;
    else
        diagram_label(cluster->diagram, (Point){room.x + 2, rect_center(room).y},
                      (TextStyle){.size = 18}, "%s",
                      count > CLUSTER_NODES_MAX ? "many nodes"
                                                : bands_text("to %u nodes", count).chars);
}

void compact_draw_hop_pills(const Cluster *cluster, Rect row)
{
    Diagram *diagram = cluster->diagram;
    Plan plan = read_messages(cluster, row, PILL_SMALL);
    HostId hosts[COMPACT_HOPS] = {0};
    float total = 0;
    uint32_t hops = compact_hop_hosts(cluster, hosts);
    SIM_ASSERT(hops <= COMPACT_HOPS);
    row.h = PILL_SMALL - 4;
    for (uint32_t i = 0; i < hops; i++)
        total +=
            diagram_node_width(diagram, figure_node_look(cluster->model, hosts[i]), PILL_SMALL);
    for (uint32_t i = 0; i < plan.count; i++) {
        plan.messages[i].look.number = 0;
        total += diagram_pill_width(diagram, look_of(&plan.messages[i])) + ROW_ARROW + 4;
    }
    for (uint32_t i = hops > 1 && total > row.w + FIGURE_BLEED ? 2 : 0; i < plan.count; i++) {
        PillLook look = look_of(&plan.messages[i]);
        if (plan.messages[i].order > cluster->input->terminal->shown) break;
        diagram_focus(diagram, true);
        describe_message(cluster, &plan.messages[i]);
        if (i % 2 == 1) append_arrow(diagram, plan.messages[i], &row);
        look.width = fmaxf(fminf(look.width, row.w + FIGURE_BLEED), 1);
        rect_take_left(&row,
                       diagram_pill(diagram, look, (Point){row.x, rect_center(row).y})->bounds.w +
                           (i % 2 ? 16.0F : 0));
        if (i % 2 == 1) continue;
        append_arrow(diagram, plan.messages[i], &row);
        append_receiver(cluster, hosts[i / 2], look.message, &row);
    }
}
