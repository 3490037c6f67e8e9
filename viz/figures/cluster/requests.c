/* requests.c -- places single requests and their replies, and the clients; see cluster.h.
 *
 * A partition side shows the requests of one client: up to three together, or else the latest one. Their labels
 * ("pills") stand on the horizontal arrows, next to the turn down to their node. The clients stand in the middle of
 * their side, and move only as far as the labels of a beat need. */
#include "viz/figures/cluster/cluster.h"

#include "viz/scene/exchange_labels.h"
#include "viz/scene/request.h"

#include <math.h>
#include <stdio.h>

#define BULK           13u /* from this many requests per client and beat, dots are drawn */
#define CLIENT_GAP     60.0f
#define LANE_LENGTH    420.0f
#define PILL_GAP       10.0f
#define PILL_WIDTH_MIN 90.0f
#define PILL_WIDTH_MAX 520.0f
#define MOVE_COST      0.02f /* penalty per px that clients move; 1 px that labels lack is 1 */
#define ASIDE_COST     7.0f  /* penalty for labels beside their arrows, not on them */
#define LACKING_MAX    8.0f  /* a layout is good enough if labels lack at most this many px */

typedef struct Conversation { /* the requests of one client, up to the end of the beat */
    ClientBox *client;
    Exchange exchanges[BULK];
    uint32_t count;
    uint32_t sent; /* how many of the client's requests have been sent so far */
    bool is_numbered;
} Conversation;

typedef struct Plan {
    bool is_together; /* false: only one request is drawn at a time */
    float text_size;
    bool is_leftmost; /* vertical arrows move as far left as they can */
} Plan;

typedef struct Filter {
    const Cluster *cluster;
    HostId client;
} Filter;

/* --- finding requests --- */

static bool is_shown(const Exchange *exchange, const void *context)
{
    const Filter *filter = context;
    if (exchange->client == HOST_NONE &&
        cluster_is_bookkeeping(filter->cluster->input, exchange->sent, exchange->command))
        return false;
    return exchange->client == filter->client && cluster_node(filter->cluster, exchange->node) &&
           figure_shows_record(filter->cluster->input, exchange->sent);
}

/* Whether a client sends at least one request, but fewer than BULK. This is faster than reading the requests. */
static bool sends_few(const Cluster *self, HostId client, uint64_t after, uint64_t until)
{
    const IndexEntries *calls = &self->input->index->calls;
    uint32_t count = 0, first = array_until(calls, after), enough = self->input->beats ? BULK : 1;
    for (uint32_t i = array_until(calls, until); i-- > first && count < enough;) {
        const IndexEntry *entry = &calls->items[i];
        count += entry->host == client && entry->call != 0 && !entry->is_end &&
                 figure_shows_record(self->input, entry->seq);
    }
    return count > 0 && count < BULK;
}

static void read_conversation(const Cluster *self, Conversation *conversation, ClientBox *client,
                              uint64_t after, uint64_t until)
{
    Filter filter = {self, client->look.host};
    ExchangeQuery query = {after, until, client->look.host != HOST_NONE, is_shown, &filter};
    uint32_t most = self->input->beats ? BULK : 2;
    *conversation = (Conversation){.client = client};
    conversation->count = exchanges_last(self->input->index, &self->model->state, &query,
                                         conversation->exchanges, most);
    for (uint32_t i = 0; i < conversation->count; i++) {
        Exchange *exchange = &conversation->exchanges[i];
        if (exchange->end == CLIENT_ERROR && figure_lists(self->input, "hide", "codes"))
            snprintf(exchange->reply, sizeof(exchange->reply), "error");
    }
    /* A panel draws the last request, and the redirect that has led to it. */
    if (!self->input->beats && conversation->count == 2 &&
        conversation->exchanges[0].redirect_to != conversation->exchanges[1].node)
        conversation->exchanges[0] = conversation->exchanges[--conversation->count];
    while (conversation->sent < conversation->count &&
           conversation->exchanges[conversation->sent].sent <= self->model->state.seq)
        conversation->sent++;
}

static uint64_t latest_of(const Conversation *conversation)
{
    return conversation->sent > 0 ? conversation->exchanges[conversation->sent - 1].sent : 0;
}

/* Collects, for each client on a partition side, the requests to draw as arrows. Returns the number of clients. */
static uint32_t find_conversations(Cluster *self, uint32_t side, uint64_t after, uint64_t until,
                                   Conversation *found)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->client_count; i++) {
        ClientBox *client = &self->clients[i];
        if (client->side != side ||
            (client->has_neighbours && !self->has_low_lanes && !cluster_is_vertical(self)))
            continue;
        if (client->look.host != HOST_NONE && !sends_few(self, client->look.host, after, until))
            continue;
        read_conversation(self, &found[count], client, after, until);
        if (found[count].count > 0 && found[count].count < BULK) count++;
    }
    return count;
}

/* Finds the clients' last requests before this beat, so that the clients stay where they were placed for those. */
static uint32_t find_earlier(Cluster *self, uint32_t side, Conversation *found)
{
    const FigureInput *input = self->input;
    if (!input->beats) return find_conversations(self, side, 0, input->end.seq, found);
    uint32_t count = 0;
    for (uint32_t i = beats_find(input->beats, input->begin.seq); count == 0 && i-- > 0;) {
        const Beat *beat = &input->beats->items[i];
        if (beat->begin.seq < input->scene.seq) break;
        count = find_conversations(self, side, beat->messages, beat->end.seq, found);
    }
    return count;
}

/* --- places --- */

PillLook cluster_pill_look(const Request *request, LaneKind lane)
{
    const Exchange *exchange = &request->exchange;
    PillLook look = {exchange->sent,  PILL_REQUEST, exchange->request,
                     request->number, ALIGN_CENTER, .size = request->text_size};
    if (lane == LANE_REQUEST) return look;
    look.message = exchange->ended;
    look.kind = exchange->is_ask                ? PILL_ASK
                : exchange->end >= CLIENT_ERROR ? PILL_ERROR
                                                : PILL_REPLY;
    look.text = exchange->reply;
    look.number = request->number ? request->number + 1 : 0;
    return look;
}

static float pills_width(const Cluster *self, const Request *request)
{
    float width = fmaxf(diagram_pill_width(self->diagram, cluster_pill_look(request, LANE_REQUEST)),
                        diagram_pill_width(self->diagram, cluster_pill_look(request, LANE_REPLY)));
    return fminf(width, PILL_WIDTH_MAX);
}

static bool is_blocked(const Cluster *self, const Exchange *exchange)
{
    return !exchange->has_reply && exchange->client != HOST_NONE &&
           !state_reachable(&self->model->state, exchange->client, exchange->node);
}

/* Lays out `count` of a client's requests; those to one node share their vertical arrows. The messages get step numbers
 * only if these are all of the client's requests. */
static void make_requests(const Cluster *self, const Conversation *conversation, uint32_t first,
                          uint32_t count, Plan plan, Request *requests)
{
    bool is_numbered = conversation->is_numbered && count == conversation->count;
    uint32_t step = 1;
    for (uint32_t i = 0; i < count; i++) {
        const Exchange *exchange = &conversation->exchanges[first + i];
        Request *request = &requests[i];
        int slot = request_key_slot(exchange->key);
        *request =
            (Request){*exchange, .number = is_numbered ? step : 0, .text_size = plan.text_size};
        step += exchange->has_reply ? 2 : 1;
        if (is_numbered) exchange_delimit_reply(&request->exchange);
        request->width = pills_width(self, request);
        uint32_t same = 0;
        while (same < i && requests[same].exchange.node != exchange->node) same++;
        if (same < i) {
            request->descent = requests[same].descent;
            continue;
        }
        Descent descent =
            cluster_descent(self, cluster_node(self, exchange->node), slot, requests, i);
        if (plan.is_leftmost) descent = cluster_leftmost_descent(self, descent, slot);
        if (is_blocked(self, exchange))
            descent = cluster_blocked_descent(self, conversation->client, descent);
        else descent = cluster_open_descent(self, conversation->client, descent.node, descent);
        request->descent = descent;
    }
}

/* Returns the part of a horizontal arrow that is free for labels, between the client and its turn down at `x`. */
static Rect lane_room(const ClientBox *client, const Request *requests, uint32_t count, float x)
{
    float middle = rect_center(client->screen).x, way = x < middle ? -1.0f : 1.0f;
    float near = client->has_neighbours ? 26 : client->screen.w / 2 + 30,
          far = (x - middle) * way - LANE_DISTANCE - 6;
    for (uint32_t i = 0; i < count; i++) {
        float distance = (requests[i].descent.x - middle) * way;
        if (distance > 0 && distance < (x - middle) * way - 1)
            near = fmaxf(near, distance + LANE_DISTANCE);
    }
    return (Rect){way > 0 ? middle + near : middle - far, 0, far - near, 0};
}

/* Places the labels of a request and its reply left or right of the client and its arrows, for when the arrows are too
 * short to carry them. Returns false if there is no room. */
static bool place_aside(const Cluster *self, const ClientBox *client, Request *request)
{
    Rect side = rect_inset(self->sides[client->side].rect, 8, 0);
    Rect used =
        rect_inset(client->screen, client->has_neighbours ? client->screen.w / 2 - 30 : -24, 0);
    float x = request->descent.x, width = request->width;
    float left = fminf(used.x, x - LANE_DISTANCE - 8),
          right = fmaxf(rect_right(used), x + LANE_DISTANCE + 8);
    bool fits_left = left - width >= side.x, fits_right = right + width <= rect_right(side);
    float beyond = fabsf(x - rect_center(client->screen).x) - client->screen.w / 2;
    bool is_slanted = beyond > -12 && beyond < (client->has_neighbours ? 0 : SHORTEST_LANE);
    if (is_slanted || (!fits_left && !fits_right)) return false;
    bool is_left = fits_left && (!fits_right || x < rect_center(used).x - LANE_DISTANCE);
    request->x = is_left ? left - width / 2 : right + width / 2;
    request->is_aside = true;
    return true;
}

/* Places the labels of each request and its reply, and returns how many px of width they lack. */
static float place_pills(const Cluster *self, const Conversation *conversation, Request *requests,
                         uint32_t count)
{
    float lacking = 0;
    for (uint32_t i = 0; i < count; i++) {
        float before = 0, total = -PILL_GAP;
        for (uint32_t k = 0; k < count; k++) {
            if (requests[k].exchange.node != requests[i].exchange.node) continue;
            if (k < i) before += requests[k].width + PILL_GAP;
            total += requests[k].width + PILL_GAP;
        }
        Rect room = lane_room(conversation->client, requests, count, requests[i].descent.x);
        requests[i].x = room.x + (room.w - total) / 2 + before + requests[i].width / 2;
        requests[i].is_aside = false;
        if (before == 0)
            lacking += fmaxf(total - room.w, 0) + 4 * fmaxf(PILL_WIDTH_MIN - room.w, 0);
    }
    if (count == 1 && lacking > 0 && place_aside(self, conversation->client, requests))
        return requests->exchange.sent == conversation->exchanges[conversation->count - 1].sent
                   ? ASIDE_COST
                   : (LACKING_MAX - ASIDE_COST) / BULK;
    return lacking;
}

/* Puts the clients of a partition side in a row whose middle is at x, or as near as the side allows. */
static void place_clients(Cluster *self, uint32_t side, float x)
{
    Rect room = rect_inset(self->sides[side].bar, 12, 0);
    float total = 0, count = 0;
    for (uint32_t i = 0; i < self->client_count; i++) {
        if (self->clients[i].side != side) continue;
        total += self->clients[i].screen.w;
        count++;
    }
    float gap = fmaxf(fminf(CLIENT_GAP, (room.w - total) / fmaxf(count - 1, 1)), CLIENT_GAP_MIN);
    total += gap * (count - 1);
    x = total > room.w ? rect_center(room).x - total / 2
                       : fminf(fmaxf(x - total / 2, room.x), rect_right(room) - total);
    for (uint32_t i = 0; i < self->client_count; i++) {
        ClientBox *client = &self->clients[i];
        if (client->side != side) continue;
        client->screen.x = roundf(x);
        x += client->screen.w + gap;
    }
}

/* Returns the default x of a partition side's clients: the middle of the side, or beside the shard that they use. */
static float home_of(const Cluster *self, uint32_t side)
{
    float middle = rect_center(self->sides[side].bar).x, column = 0;
    uint32_t shards = 0, used = 0;
    for (const Column *other = self->columns; other < self->columns + self->column_count; other++) {
        if (other->side != side || other->kind != COLUMN_SHARD) continue;
        if (shards++ == 0 || other->keys != 0) column = other->x + other->width / 2;
        used += other->keys != 0;
    }
    if (shards != 1 && (used != 1 || self->side_count == 1)) return middle;
    return column > middle + 1 || !self->has_bar ? column - LANE_LENGTH : column + LANE_LENGTH;
}

/* Moves the clients of one side of the figure to the place where the labels of their requests fit best, in the style
 * that `plan` gives. Returns the space that the labels still lack, in px, summed over all of them. */
static float try_plan(Cluster *self, uint32_t side, const Conversation *conversations,
                      uint32_t count, Plan plan)
{
    enum { PLACES = 61 };
    Rect rect = self->sides[side].bar;
    float lacking[PLACES] = {0}, home = home_of(self, side), step = rect.w / (PLACES - 1);
    for (const Conversation *conversation = conversations; conversation < conversations + count;
         conversation++) {
        uint32_t size =
            plan.is_together && conversation->count <= CLUSTER_SHOWN_MAX ? conversation->count : 1;
        for (uint32_t first = 0; first < conversation->count; first += size) {
            Request requests[CLUSTER_SHOWN_MAX];
            make_requests(self, conversation, first, size, plan, requests);
            for (uint32_t i = 0; i < PLACES; i++) {
                place_clients(self, side, rect.x + step * (float)i);
                lacking[i] += place_pills(self, conversation, requests, size);
            }
        }
    }
    uint32_t best = PLACES / 2;
    for (uint32_t i = 0; i < PLACES; i++) {
        float cost = lacking[i] + MOVE_COST * fabsf(rect.x + step * (float)i - home);
        if (cost < lacking[best] + MOVE_COST * fabsf(rect.x + step * (float)best - home)) best = i;
    }
    place_clients(self, side, rect.x + step * (float)best);
    return lacking[best];
}

/* Whether, in a lesson, a group of clients has only about half of the usual width, as in a partition. */
static bool is_half_width(const Cluster *self)
{
    return self->input->beats && !self->is_compact &&
           (self->side_count > 1 || figure_is_narrow(self->input));
}

/* Asks the next layout pass for `rows` rows of message labels between the clients and the slot bar. */
static void want_rows(Cluster *self, uint32_t side, uint32_t rows)
{
    if ((self->is_compact || is_half_width(self)) && rows > self->sides[side].pill_rows)
        self->wanted_pill_rows[side] = rows;
}

/* Whether a client has exactly two requests, whose arrows are far enough apart to be drawn together. */
static bool is_distinct_pair(const Cluster *self, const Conversation *conversation, Plan plan)
{
    Request pair[2];
    if (conversation->count != 2 || self->side_count > 1) return false;
    make_requests(self, conversation, 0, 2, plan, pair);
    return fabsf(pair[0].descent.x - pair[1].descent.x) >= 4 * LANE_DISTANCE;
}

/* Places the clients of a partition side whose message labels have their own rows, and returns how to draw the
 * requests. The clients are centred, but a single one moves above its last arrow if that is nearly below it anyway. */
static Plan plan_rows(Cluster *self, uint32_t index, const Conversation *conversations,
                      uint32_t count)
{
    const Side *side = &self->sides[index];
    Plan plan = {.text_size = TEXT_SIZE_LABEL};
    float middle = rect_center(side->bar).x;
    Request last = {.descent.x = middle};
    if (count == 1 && is_distinct_pair(self, conversations, plan)) {
        want_rows(self, index, 4);
        plan.is_together = side->pill_rows >= 4;
    }
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < conversations[i].count; k++) {
            make_requests(self, &conversations[i], k, 1, plan, &last);
            if (last.width > side->bar.w) plan.text_size = TEXT_SIZE_SMALL;
        }
    }
    if (count == 1 && !plan.is_together && !conversations->client->has_neighbours) {
        float beyond = fabsf(last.descent.x - middle) - conversations->client->screen.w / 2;
        if (beyond > -LANE_DISTANCE && beyond < SHORTEST_LANE) middle = last.descent.x;
    }
    place_clients(self, index, middle);
    return plan;
}

/* Returns the first way of drawing the requests whose labels lack at most LACKING_MAX px, or else the best one. */
static Plan choose_plan(Cluster *self, uint32_t side, Conversation *conversations, uint32_t count)
{
    static const Plan plans[] = {{true, TEXT_SIZE_LABEL, false},  {true, TEXT_SIZE_SMALL, false},
                                 {false, TEXT_SIZE_LABEL, false}, {false, TEXT_SIZE_SMALL, false},
                                 {false, TEXT_SIZE_LABEL, true},  {false, TEXT_SIZE_SMALL, true}};
    for (uint32_t i = 0; i < count; i++)
        conversations[i].is_numbered = self->input->beats && self->side_count == 1 && count == 1;
    if (self->sides[side].pill_rows > 0) return plan_rows(self, side, conversations, count);
    if (count > 0 &&
        (conversations->client->has_neighbours ? !self->has_low_lanes
                                               : self->is_portrait && self->side_count == 1))
        want_rows(self, side, 2);
    Plan best = plans[0];
    float least = INFINITY;
    for (size_t i = 0; i < ARRAY_LENGTH(plans); i++) {
        float lacking = try_plan(self, side, conversations, count, plans[i]);
        if (lacking <= LACKING_MAX) {
            if (lacking >= ASIDE_COST && is_half_width(self)) want_rows(self, side, 2);
            return plans[i];
        }
        if (plans[i].is_together || lacking >= least) continue;
        best = plans[i];
        least = lacking;
    }
    want_rows(self, side, 2);
    try_plan(self, side, conversations, count, best);
    return best;
}

/* Returns the request to draw if only one fits: the latest one, or in a narrow figure the latest whose command the
 * beat's sentence names. */
static uint32_t choose_single(const Cluster *self, const Conversation *conversation)
{
    for (uint32_t i = conversation->sent; figure_is_narrow(self->input) && i-- > 0;) {
        FigureText command = figure_text(request_word(conversation->exchanges[i].command, 0));
        if (figure_names(self->input, command.chars)) return i;
    }
    return conversation->sent - 1;
}

static void show_requests(const Cluster *self, Side *side, const Conversation *conversation,
                          Plan plan)
{
    bool is_together = plan.is_together && conversation->count <= CLUSTER_SHOWN_MAX;
    uint32_t count = is_together ? conversation->count : 1;
    make_requests(self, conversation, is_together ? 0 : choose_single(self, conversation), count,
                  plan, side->requests);
    side->request_count = is_together ? conversation->sent : 1;
    for (uint32_t i = 0; i < count && side->pill_rows > 0; i++)
        side->requests[i].width = fminf(side->requests[i].width, side->rect.w - 2 * PILL_MARGIN);
    if (side->pill_rows > 0) return;
    place_pills(self, conversation, side->requests, count);
    Request *request = &side->requests[0];
    bool has_lanes = !conversation->client->has_neighbours || self->has_low_lanes;
    if (has_lanes && (count > 1 || request->is_aside)) return;
    request->width = fminf(request->width,
                           lane_room(conversation->client, request, 1, request->descent.x).w + 20);
    if (has_lanes && request->width >= fminf(PILL_WIDTH_MIN, pills_width(self, request))) return;
    side->request_count = 0;
    conversation->client->has_dots = true;
}

static void plan_side(Cluster *self, uint32_t side)
{
    Conversation conversations[CLUSTER_CLIENTS_MAX];
    uint32_t count =
        find_conversations(self, side, self->input->messages, self->input->end.seq, conversations);
    if (count == 0) {
        choose_plan(self, side, conversations, find_earlier(self, side, conversations));
        return;
    }
    Plan plan = choose_plan(self, side, conversations, count);
    const Conversation *latest = &conversations[0];
    for (uint32_t i = 0; i < count; i++) {
        conversations[i].client->has_dots = false;
        if (latest_of(&conversations[i]) > latest_of(latest)) latest = &conversations[i];
    }
    if (latest->sent > 0) show_requests(self, &self->sides[side], latest, plan);
}

bool cluster_plan_requests(Cluster *self)
{
    for (uint32_t i = 0; i < self->client_count; i++) {
        ClientBox *client = &self->clients[i];
        client->has_dots = true;
        client->screen =
            (Rect){0, self->sides[client->side].rows.top + (client->has_neighbours ? 4.0f : 14.0f),
                   diagram_client_width(self->diagram, client->look),
                   SCREEN_HEIGHT - (client->has_neighbours ? 6.0f : 0.0f)};
    }
    bool has_room = true;
    for (uint32_t i = 0; i < self->side_count && self->client_count > 0; i++) {
        plan_side(self, i);
        has_room = has_room && self->wanted_pill_rows[i] <= self->sides[i].pill_rows;
    }
    return has_room;
}
