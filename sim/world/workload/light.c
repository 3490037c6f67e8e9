/* light.c -- light requests on their way (light.h). */
#include "sim/world/workload/light.h"

#include "sim/server/cost/cost.h"
#include "sim/server/pause.h"
#include "sim/world/observe/watch.h"

#include <string.h>

/* Events of their queue. */
enum {
    LIGHT_NEXT,     /* a: workload, b: loop: its next operation begins */
    LIGHT_STREAM,   /* a: workload, b: stream: the same, by the clock */
    LIGHT_ARRIVES,  /* a: request: it is at its node */
    LIGHT_ANSWERED, /* a: request: its answer is back */
    LIGHT_MEETS,    /* a: request: it meets with trouble */
    LIGHT_FOLLOWED  /* a: request: its messenger is back */
};

#define ANSWER_USUAL 5 /* bytes, until an answer was seen */

static void post(Sim *sim, uint32_t kind, SimTime time, uint32_t a, uint64_t b)
{
    queue_post(sim->light.queue, (Event){.time = time, .kind = kind, .a = a, .b = b});
}

static LightWay *way_at(Sim *sim, uint32_t request)
{
    return &sim->light.ways.items[request];
}

static WorkloadHost *client_of(Sim *sim, uint32_t workload)
{
    return &sim->workloads.items[workload];
}

void light_begin(Sim *sim, uint32_t workload)
{
    WorkloadHost *on = client_of(sim, workload);
    if (!sim->light.queue) sim->light.queue = queue_create(sim->mem);
    on->messengers = mem_alloc(sim->mem, 2 * SLOT_COUNT * sizeof(*on->messengers));
}

/* --- what a request costs a node --- */

static LightCost *cost_at(Sim *sim, WorkloadHost *on, uint16_t node, bool is_read)
{
    uint32_t place = 2u * node + is_read;
    while (on->costs.count <= place) array_push(sim->mem, &on->costs, (LightCost){0});
    return &on->costs.items[place];
}

/* Before a full one has told. */
static SimSpan usual_cost(const Sim *sim, const Host *host)
{
    SimSpan span = sim->config.turn + COST_SOCKET + COST_COMMAND + COST_KEY + COST_KIB;
    return span * CORE_USUAL / host->core_permille * host->slow_permille / 1000;
}

/* SET and GET only: the same client also asks for the map. */
static bool is_operation(Slice bytes, bool *is_read)
{
    static const char set[] = "*3\r\n$3\r\nSET\r\n", get[] = "*2\r\n$3\r\nGET\r\n";
    const uint32_t size = sizeof(set) - 1;
    if (bytes.size < size) return false;
    *is_read = memcmp(bytes.chars, get, size) == 0;
    return *is_read || memcmp(bytes.chars, set, size) == 0;
}

void light_note_request(Sim *sim, Host *host, uint32_t number, Slice bytes)
{
    bool is_read;
    const Conn *conn = conns_at(sim, number);
    host->light_conn = 0;
    if (!sim->light.queue || conn->owner != CONN_OF_WORKLOAD) return;
    WorkloadHost *on = client_of(sim, conn->workload);
    if (!on->messengers || !is_operation(bytes, &is_read)) return;
    host->light_conn = number;
    host->light_reads = is_read;
    cost_at(sim, on, conn->node, is_read)->bytes = bytes.size;
}

void light_note_reply(Sim *sim, Host *host, uint32_t number, Slice bytes)
{
    if (host->light_conn != number || number == 0 || bytes.size == 0) return;
    const Conn *conn = conns_at(sim, number);
    LightCost *cost = cost_at(sim, client_of(sim, conn->workload), conn->node, host->light_reads);
    bool is_error = bytes.chars[0] == '-';
    bool redirects = is_error && (bytes.chars[1] == 'M' || bytes.chars[1] == 'A'); /* MOVED, ASK */
    cost->refuses = is_error && !redirects;
    if (!is_error) cost->answer = bytes.size;
}

void light_end_turn(Sim *sim, HostId number, SimSpan took)
{
    Host *host = world_host(sim, number);
    if (host->light_conn == 0) return;
    const Conn *conn = conns_at(sim, host->light_conn);
    if (!host->turn_is_cron && conn->number == host->light_conn)
        cost_at(sim, client_of(sim, conn->workload), conn->node, host->light_reads)->span = took;
    host->light_conn = 0;
}

/* --- how one ends --- */

static void begin_next(Sim *sim, uint32_t workload, uint32_t loop);

/* The loop goes on at once, or after a failure a little later. */
static void end(Sim *sim, uint32_t request, LightEnd end)
{
    LightWay way = *way_at(sim, request);
    WorkloadHost *on = client_of(sim, way.workload);
    idpool_give(&sim->light.ids, request, sim->mem);
    SimTime next = workload_light_ended(on->workload, &way.light, way.loop, end,
                                        sim->now - way.begun, sim->now);
    if (next == sim->now) begin_next(sim, way.workload, way.loop);
    else if (next != SIM_TIME_NEVER) post(sim, LIGHT_NEXT, next, way.workload, way.loop);
    on = client_of(sim, way.workload);
    if (workload_rests(on->workload) != on->rests) workloads_carry_out(sim, way.workload);
}

/* --- trouble --- */

static uint32_t *messenger_of(Sim *sim, const LightWay *way)
{
    return &client_of(sim, way->workload)->messengers[2 * way->light.slot + way->light.is_read];
}

/* What a client wishes is done; the network may have news afterwards. */
static void carry_out(Sim *sim, uint32_t workload)
{
    workloads_carry_out(sim, workload);
    sim->light.acts = true;
}

/* The first for its slot is sent in full; others wait for what becomes of it. */
static void meet_trouble(Sim *sim, uint32_t request)
{
    LightWay *way = way_at(sim, request);
    uint32_t *messenger = messenger_of(sim, way), workload = way->workload;
    way->since = sim->now;
    way->next = 0;
    if (*messenger > 0) {
        LightWay *first = way_at(sim, *messenger - 1);
        way->next = first->next;
        first->next = request + 1;
        return;
    }
    *messenger = request + 1;
    LightRequest light = way->light;
    workload_send_messenger(client_of(sim, workload)->workload, &light, request, sim->now);
    carry_out(sim, workload);
}

void light_arrived(Sim *sim, uint32_t request, LightEnd end, const Met *met)
{
    LightWay *way = way_at(sim, request);
    SimSpan patience = sim->now - way->since;
    Workload *workload = client_of(sim, way->workload)->workload;
    *messenger_of(sim, way) = 0;
    for (uint32_t next = request + 1; next > 0; next = way->next) {
        way = way_at(sim, next - 1);
        way->end = (uint8_t)end;
        way->patience = next == request + 1 ? 0 : patience;
        if (next != request + 1) workload_met(workload, met);
        post(sim, LIGHT_FOLLOWED, sim->now, next - 1, 0);
    }
}

/* --- at a node --- */

static bool is_open(const Node *node, uint16_t slot)
{
    for (uint32_t i = 0; i < node->open_slots.count; i++)
        if (node->open_slots.items[i].slot == slot) return true;
    return false;
}

/* Would the node simply execute it? */
static bool is_served(const Sim *sim, const Host *host, const LightWay *way)
{
    const Node *node = host->node;
    uint16_t slot = way->light.slot;
    if (host->status != PROCESS_RUNNING || host->exiting || host->loading) return false;
    if (process_is_away(host) || node->state != STATE_OK || is_open(node, slot)) return false;
    uint64_t now_ms = server_unix_ms(clock_unix_base_ms(sim, host), sim->now);
    if (pause_now(host->server, now_ms) != PAUSE_OFF) return false; /* reads wait behind writes */
    if (server_sends_slots(host->server)) return false;             /* with all that is written */
    if (node->owner[slot] == node->self) return true;
    const Peer *me = &node->peers[node->self];
    const Workload *client = sim->workloads.items[way->workload].workload;
    if (!workload_is_readonly(client, way->light.node)) return false;
    return way->light.is_read && me->flags & FLAG_REPLICA && me->primary == node->owner[slot];
}

/* Its turn in the queue: behind all that the process has taken so far. */
static void serve(Sim *sim, HostId number, uint32_t request)
{
    SimTime due;
    LightWay *way = way_at(sim, request);
    Host *host = world_host(sim, number);
    WorkloadHost *on = client_of(sim, way->workload);
    const LightCost *cost = cost_at(sim, on, way->light.node, way->light.is_read);
    SimTime begins = host->busy_until > sim->now ? host->busy_until : sim->now;
    SimTime done = begins + (cost->span > 0 ? cost->span : usual_cost(sim, host));
    SimSpan patience = workload_patience(on->workload);
    bool is_late = patience > 0 && done > way->begun + patience;
    LinkId back = conns_at(sim, way->conn)->far;
    uint32_t answer = cost->answer > 0 ? cost->answer : ANSWER_USUAL;
    if (is_late || cost->refuses || back == LINK_NONE || !is_served(sim, host, way)) {
        post(sim, LIGHT_MEETS, sim->now, request, 0);
        return;
    }
    host->busy_until = done;
    if (sim->samples_load) {
        watch_load_book(sim, number, done - begins);
        watch_load_enqueue(sim, number, begins);
    }
    if (!way->light.is_read) host->light_bytes += cost->bytes;
    if (net_pass(sim->net, back, answer, done, &due)) post(sim, LIGHT_ANSWERED, due, request, 0);
    else post(sim, LIGHT_MEETS, done, request, 0);
}

/* The connection that it left on is still the client's. */
static bool has_conn(const Sim *sim, const LightWay *way)
{
    const WorkloadHost *on = &sim->workloads.items[way->workload];
    return on->conns.items[way->light.node] == way->conn &&
           workload_is_open(on->workload, way->light.node);
}

static void arrive(Sim *sim, uint32_t request)
{
    const LightWay *way = way_at(sim, request);
    if (!has_conn(sim, way)) {
        meet_trouble(sim, request);
        return;
    }
    HostId number = conns_at(sim, way->conn)->to;
    Host *host = world_host(sim, number);
    uint32_t waiting = host->inbox.count - host->inbox_head;
    if (waiting == 0 || host->status != PROCESS_RUNNING) {
        serve(sim, number, request);
        return;
    }
    LightWait wait = {.behind = host->taken + waiting, .request = request};
    array_push(sim->mem, &host->light_waits, wait);
}

void light_serve_waiting(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    bool is_empty = host->inbox.count == host->inbox_head;
    while (host->light_waits_head < host->light_waits.count) {
        LightWait wait = host->light_waits.items[host->light_waits_head];
        if (wait.behind > host->taken && !is_empty) return;
        host->light_waits_head++;
        serve(sim, number, wait.request);
        host = world_host(sim, number);
    }
    array_clear(&host->light_waits);
    host->light_waits_head = 0;
}

void light_stop(Sim *sim, Host *host)
{
    for (uint32_t i = host->light_waits_head; i < host->light_waits.count; i++)
        post(sim, LIGHT_MEETS, sim->now, host->light_waits.items[i].request, 0);
    array_clear(&host->light_waits);
    host->light_waits_head = 0;
    host->light_conn = 0;
    host->light_bytes = 0;
}

/* Does the trouble of this request go on? */
static bool is_helpless(Sim *sim, LightWay *way)
{
    const WorkloadHost *on = client_of(sim, way->workload);
    uint16_t node = workload_node_of(on->workload, way->light.slot);
    if (node == NODE_UNKNOWN || !workload_is_open(on->workload, node)) return true;
    const Conn *conn = conns_at(sim, on->conns.items[node]);
    way->light.node = node;
    return conn->far == LINK_NONE || !is_served(sim, world_host(sim, conn->to), way);
}

/* It fares as its messenger did. After a failure it goes on trying as long as that one did. */
static void follow(Sim *sim, uint32_t request)
{
    LightWay *way = way_at(sim, request);
    LightEnd outcome = (LightEnd)way->end;
    SimSpan pause = workload_pause(client_of(sim, way->workload)->workload);
    SimTime last = way->since + way->patience;
    if (outcome != LIGHT_WELL && last > sim->now && is_helpless(sim, way)) {
        SimTime next = sim->now + pause - (sim->now - way->since) % pause;
        post(sim, LIGHT_FOLLOWED, next < last ? next : last, request, 0);
        return;
    }
    end(sim, request, outcome != LIGHT_WELL && last > sim->now ? LIGHT_WELL : outcome);
}

/* --- how one begins --- */

/* Puts it on its way. What will meet trouble as things stand is better sent in full at once: then the
 * trouble comes at its right time. */
static bool leave(Sim *sim, uint32_t request)
{
    SimTime due;
    LightWay *way = way_at(sim, request);
    WorkloadHost *on = client_of(sim, way->workload);
    if (way->light.node == NODE_UNKNOWN) return false;
    const LightCost *cost = cost_at(sim, on, way->light.node, way->light.is_read);
    way->conn = on->conns.items[way->light.node];
    const Conn *conn = conns_at(sim, way->conn);
    if (conn->near == LINK_NONE || conn->far == LINK_NONE || cost->refuses) return false;
    if (!is_served(sim, world_host(sim, conn->to), way)) return false;
    if (!net_pass(sim->net, conn->near, cost->bytes, sim->now, &due)) return false;
    post(sim, LIGHT_ARRIVES, due, request, 0);
    return true;
}

static void send(Sim *sim, uint32_t workload, uint32_t loop, const LightRequest *light)
{
    uint32_t request = idpool_take(&sim->light.ids);
    array_reserve(sim->mem, &sim->light.ways, request + 1);
    if (request >= sim->light.ways.count) sim->light.ways.count = request + 1;
    *way_at(sim, request) =
        (LightWay){.light = *light, .begun = sim->now, .workload = workload, .loop = loop};
    if (!leave(sim, request)) meet_trouble(sim, request);
}

static void begin_next(Sim *sim, uint32_t workload, uint32_t loop)
{
    LightRequest light;
    WorkloadHost *on = client_of(sim, workload);
    WorkloadTurn turn = workload_next(on->workload, loop, sim->now, &light);
    if (turn == TURN_LIGHT) {
        send(sim, workload, loop, &light);
    } else if (turn == TURN_FULL) {
        workload_begin(on->workload, loop, sim->now);
        carry_out(sim, workload);
    }
}

void light_next(Sim *sim, uint32_t workload, uint32_t loop, SimTime time)
{
    post(sim, LIGHT_NEXT, time, workload, loop);
}

void light_stream(Sim *sim, uint32_t workload, uint64_t stream, SimTime time)
{
    WorkloadHost *on = client_of(sim, workload);
    on->stream_began = time;
    on->stream_count = 0;
    post(sim, LIGHT_STREAM, time, workload, stream);
}

static void go_on(Sim *sim, uint32_t workload, uint64_t stream)
{
    WorkloadHost *on = client_of(sim, workload);
    if (!workload_streams(on->workload, stream)) return;
    SimSpan next = workload_offset(on->workload, ++on->stream_count);
    post(sim, LIGHT_STREAM, on->stream_began + next, workload, stream);
    begin_next(sim, workload, 0);
}

/* --- the queue --- */

static void run(Sim *sim, const Event *event)
{
    switch (event->kind) {
    case LIGHT_NEXT: begin_next(sim, event->a, (uint32_t)event->b); break;
    case LIGHT_STREAM: go_on(sim, event->a, event->b); break;
    case LIGHT_ARRIVES: arrive(sim, event->a); break;
    case LIGHT_ANSWERED:
        if (has_conn(sim, way_at(sim, event->a))) end(sim, event->a, LIGHT_WELL);
        else meet_trouble(sim, event->a);
        break;
    case LIGHT_MEETS: meet_trouble(sim, event->a); break;
    case LIGHT_FOLLOWED: follow(sim, event->a); break;
    default: SIM_ASSERT(event->kind <= LIGHT_FOLLOWED);
    }
}

void light_play(Sim *sim, SimTime until)
{
    Event event;
    SimTime next;
    while ((next = queue_next_time(sim->light.queue)) <= until) {
        if (queue_next_time(sim->queue) <= next) return;
        queue_pop(sim->light.queue, until, &event);
        sim->now = event.time;
        if (sim->samples_load) watch_load_sample(sim);
        sim->cause = 0;
        net_set_time(sim->net, sim->now);
        run(sim, &event);
        if (!sim->light.acts) continue;
        sim->light.acts = false;
        world_drain_net(sim);
    }
}
