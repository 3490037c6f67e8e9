/* test_net_random.c -- random operations on sim/net alone, against what users of TCP may count on:
 *
 *   - each message arrives once and in order, or is reported lost; after a loss nothing more
 * arrives
 *   - it arrives at the other end of its connection, not sooner than the path allows
 *   - an end is told once that its connection is over, and always when it has lost something
 *   - when all faults are over, nothing waits for ever, and nothing is left when all ends are
 * closed
 *   - the same seed gives the same history
 *
 * A failure names its seed and the shortest list of operations that still shows it.
 * NET_SEEDS=100000 plays more. */
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/net/net.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_net_random_suite(void);

#define HOSTS    3
#define STEPS    48
#define LINKS    12
#define MESSAGES 256
#define LATENCY  (50 * SIM_US)

/* --- what is done --- */

typedef enum StepKind {
    STEP_OPEN,
    STEP_SEND,
    STEP_CLOSE,
    STEP_KILL,
    STEP_START,
    STEP_POWER_OFF,
    STEP_POWER_ON,
    STEP_CUT,
    STEP_CUT_ONE_WAY,
    STEP_SLOW,
    STEP_HEAL,
    STEP_WAIT,
    STEP_COUNT
} StepKind;

static const char *const step_names[STEP_COUNT] = {"open",        "send",      "close",    "kill",
                                                   "start",       "power off", "power on", "cut",
                                                   "cut one way", "slow",      "heal",     "wait"};

typedef struct Step {
    StepKind kind;
    SimSpan before; /* time that passes before it */
    HostId a, b;
    uint32_t link, end, bytes;
    NetProfile path;
    bool is_left_out;
} Step;

static SimSpan random_span(Rng *rng)
{
    static const SimSpan most[] = {1, 100 * SIM_US, 5 * SIM_MS, 300 * SIM_MS, 3 * SIM_SEC};
    return rng_below64(rng, most[rng_below(rng, 5)]);
}

static Step random_step(Rng *rng, uint32_t index)
{
    static const uint64_t rates[] = {0, 0, 0, 1000, 100000, 10000000};
    Step step = {.kind = (StepKind)rng_below(rng, STEP_COUNT), .before = random_span(rng)};
    if (rng_below(rng, 3) == 0) step.kind = STEP_SEND;
    if (index < 2) step.kind = STEP_OPEN;
    step.a = (HostId)rng_below(rng, HOSTS);
    step.b = (HostId)rng_below(rng, HOSTS);
    step.link = rng_below(rng, 6);
    step.end = rng_below(rng, 2);
    step.bytes = 1 + rng_below(rng, rng_below(rng, 4) ? 3000 : 100000);
    step.path = (NetProfile){.latency = rng_below(rng, 2) ? random_span(rng) / 10 : 0,
                             .jitter = rng_below(rng, 2) ? 20 * SIM_MS : 0,
                             .bytes_per_s = rates[rng_below(rng, 6)],
                             .loss_ppm = rng_below(rng, 300000)};
    return step;
}

/* --- what is seen --- */

typedef struct Message {
    uint32_t link, end, order;
    SimTime departs;
    uint32_t reports;
} Message;

typedef struct End {
    HostId host;
    bool is_open;       /* this end may send, as far as its user knows */
    bool has_lost;      /* a message that it sent */
    bool was_told;      /* that its connection is over */
    bool is_over;       /* its user has closed it, or died */
    uint32_t sent, got; /* messages */
} End;

typedef struct Connection {
    LinkId link;
    End ends[2];
} Connection;

typedef struct Play {
    Mem *mem;
    Queue *queue;
    Net *net;
    SimTime now;
    Connection connections[LINKS];
    uint32_t connection_count;
    Message messages[MESSAGES];
    uint32_t message_count;
    bool runs[HOSTS], has_power[HOSTS];
    SimTime busy_until[HOSTS];
    uint32_t rule_count;
    bool is_healed[STEPS + 1];
    uint64_t history;
    char wrong[160]; /* the first thing that should not be; "" */
} Play;

static void wrong(Play *play, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void wrong(Play *play, const char *format, ...)
{
    va_list args;
    if (play->wrong[0] != '\0') return;
    va_start(args, format);
    vsnprintf(play->wrong, sizeof(play->wrong), format, args);
    va_end(args);
}

static Connection *connection_of(Play *play, LinkId link)
{
    for (uint32_t i = play->connection_count; i-- > 0;) {
        if (play->connections[i].link >> 1 == link >> 1) return &play->connections[i];
    }
    return NULL;
}

static void see_message(Play *play, const NetHappening *happening)
{
    Message *message = &play->messages[happening->payload];
    Connection *connection = &play->connections[message->link];
    End *sender = &connection->ends[message->end], *receiver = &connection->ends[message->end ^ 1];
    if (message->reports++ > 0) wrong(play, "a message is reported twice");
    if (happening->kind == NET_LOST) {
        sender->has_lost = true;
        return;
    }
    if (happening->link != connection->link + (message->end ^ 1)) wrong(play, "at a wrong end");
    if (message->order != receiver->got++) wrong(play, "out of order, or after a loss");
    if (receiver->is_over) wrong(play, "a closed end gets a message");
    SimSpan least = sender->host == receiver->host ? 1 : LATENCY;
    if (play->now < message->departs + least) wrong(play, "a message arrives too early");
}

static void see_end(Play *play, const NetHappening *happening)
{
    Connection *connection = connection_of(play, happening->link);
    End *end = &connection->ends[happening->link & 1];
    if (happening->kind == NET_CONNECTED) {
        if (connection->ends[1].is_open) wrong(play, "connected twice");
        connection->ends[1].is_open = true;
        return;
    }
    if (end->is_over || end->was_told) wrong(play, "an end is told of its end twice");
    end->was_told = true;
    end->is_open = false;
}

static void drain(Play *play)
{
    NetHappening happening;
    while (net_next(play->net, &happening)) {
        uint64_t facts[] = {play->now, happening.kind, happening.link, happening.payload};
        play->history = hash_bytes(play->history, facts, sizeof(facts));
        bool is_message = happening.kind == NET_ARRIVED || happening.kind == NET_LOST;
        if (is_message) see_message(play, &happening);
        else see_end(play, &happening);
        if (happening.kind != NET_LOST) net_taken(play->net, &happening);
    }
}

static void run_until(Play *play, SimTime until)
{
    Event event;
    for (uint32_t count = 0; queue_pop(play->queue, until, &event); count++) {
        play->now = event.time;
        net_on_event(play->net, &event);
        drain(play);
        if (count == 200000) {
            wrong(play, "events without end");
            return;
        }
    }
    play->now = until;
    net_set_time(play->net, until);
}

/* --- doing it --- */

static void open_one(Play *play, const Step *step)
{
    if (!play->runs[step->a] || play->connection_count == LINKS) return;
    Connection *connection = &play->connections[play->connection_count++];
    *connection = (Connection){.ends = {{.host = step->a, .is_open = true}, {.host = step->b}}};
    connection->link = net_open(play->net, step->a, step->b, step->bytes & 1, play->now);
    if (step->bytes & 2) net_to_bus(play->net, connection->link);
}

static void send_one(Play *play, uint32_t link, uint32_t end, uint32_t bytes, SimTime departs)
{
    if (link >= play->connection_count || play->message_count == MESSAGES) return;
    End *sender = &play->connections[link].ends[end];
    if (!sender->is_open) return;
    if (departs < play->busy_until[sender->host]) departs = play->busy_until[sender->host];
    play->busy_until[sender->host] = departs; /* a process writes one after the other */
    play->messages[play->message_count] =
        (Message){.link = link, .end = end, .order = sender->sent++, .departs = departs};
    net_send(play->net, play->connections[link].link + end, play->message_count++, bytes, departs);
}

static void close_one(Play *play, uint32_t link, uint32_t end)
{
    if (link >= play->connection_count || !play->connections[link].ends[end].is_open) return;
    End *own = &play->connections[link].ends[end];
    own->is_open = false;
    own->is_over = true;
    net_close(play->net, play->connections[link].link + end, play->now);
}

/* The process of a host ends: kill -9, or the power goes. */
static void stop(Play *play, HostId host, bool power)
{
    play->runs[host] = false;
    play->has_power[host] = !power;
    for (uint32_t i = 0; i < play->connection_count; i++) {
        for (uint32_t end = 0; end < 2; end++) {
            End *own = &play->connections[i].ends[end];
            if (own->host != host || !own->is_open) continue;
            own->is_open = false;
            own->is_over = true;
        }
    }
    net_set_listening(play->net, host, false);
    if (power) net_set_power(play->net, host, false);
    else net_kill_host(play->net, host, play->now);
}

static void start(Play *play, HostId host)
{
    if (!play->has_power[host]) net_set_power(play->net, host, true);
    play->has_power[host] = play->runs[host] = true;
    net_set_listening(play->net, host, true);
}

static void add_fault(Play *play, const Step *step)
{
    static NetRule rule;
    if (step->a == step->b) return;
    bool is_cut = step->kind != STEP_SLOW;
    rule = (NetRule){.id = ++play->rule_count, .oneway = step->kind == STEP_CUT_ONE_WAY};
    rule.cut = is_cut;
    if (!is_cut) {
        rule.latency = step->path.latency;
        rule.jitter = step->path.jitter;
        rule.bytes_per_s = step->path.bytes_per_s;
        rule.loss_ppm = step->path.loss_ppm;
    }
    if (is_cut) rule.port = (ServerPort)(step->bytes % PORT_COUNT);
    bitset_add(rule.from, step->a);
    bitset_add(rule.to, step->b);
    net_add_rule(play->net, &rule, play->now);
}

static void heal(Play *play, uint32_t rule)
{
    if (rule == 0 || rule > play->rule_count || play->is_healed[rule]) return;
    play->is_healed[rule] = true;
    net_remove_rule(play->net, rule, play->now);
}

static void do_step(Play *play, const Step *step)
{
    SimSpan busy = step->bytes % 8 == 0 ? step->bytes % 10 * SIM_MS : 0; /* its turn ends later */
    switch (step->kind) {
    case STEP_OPEN: open_one(play, step); break;
    case STEP_SEND: send_one(play, step->link, step->end, step->bytes, play->now + busy); break;
    case STEP_CLOSE: close_one(play, step->link, step->end); break;
    case STEP_KILL:
        if (play->runs[step->a]) stop(play, step->a, false);
        break;
    case STEP_START:
        if (play->has_power[step->a]) start(play, step->a);
        break;
    case STEP_POWER_OFF:
        if (play->has_power[step->a]) stop(play, step->a, true);
        break;
    case STEP_POWER_ON: start(play, step->a); break;
    case STEP_CUT:
    case STEP_CUT_ONE_WAY:
    case STEP_SLOW: add_fault(play, step); break;
    case STEP_HEAL: heal(play, 1 + step->link); break;
    case STEP_WAIT: run_until(play, play->now + step->link * 3 * SIM_SEC); break;
    case STEP_COUNT: break;
    }
    drain(play);
}

/* --- what must hold at the end --- */

static void check_messages(Play *play)
{
    for (uint32_t i = 0; i < play->message_count; i++) {
        if (play->messages[i].reports == 0) wrong(play, "a message waits for ever");
    }
    for (uint32_t i = 0; i < play->connection_count; i++) {
        for (uint32_t end = 0; end < 2; end++) {
            const End *own = &play->connections[i].ends[end];
            if (own->has_lost && own->is_open) wrong(play, "an end is not told of its loss");
        }
    }
}

/* All is well again: what waits must get through; then a message on each open end; then the end. */
static void finish(Play *play)
{
    for (uint32_t rule = 1; rule <= play->rule_count; rule++) heal(play, rule);
    for (HostId host = 0; host < HOSTS; host++) start(play, host);
    drain(play);
    run_until(play, play->now + 4000 * SIM_SEC);
    check_messages(play);
    for (uint32_t i = 0; i < 2 * play->connection_count; i++)
        send_one(play, i / 2, i % 2, 1, play->now);
    run_until(play, play->now + 10 * SIM_SEC);
    check_messages(play);
    for (uint32_t i = 0; i < 2 * play->connection_count; i++) {
        close_one(play, i / 2, i % 2);
        drain(play);
    }
    run_until(play, play->now + 2000 * SIM_SEC);
    if (net_link_count(play->net) > 0) wrong(play, "connections are left");
    if (queue_count(play->queue) > 0) wrong(play, "events are left");
}

/* Returns the hash of all that happened; what was wrong is in `why`. */
static uint64_t play_steps(const Step *steps, uint32_t count, char why[160])
{
    static Play play;
    NetConfig config = {.seed = 5,
                        .profile = {.latency = LATENCY, .jitter = LATENCY},
                        .loopback = 10 * SIM_US,
                        .delayed_ack = 40 * SIM_MS};
    memset(&play, 0, sizeof(play));
    play.mem = mem_create();
    play.queue = queue_create(play.mem);
    play.net = net_create(play.mem, play.queue, 1, &config);
    for (HostId host = 0; host < HOSTS; host++) {
        net_add_host(play.net, host, 0);
        play.has_power[host] = true;
        start(&play, host);
    }
    for (uint32_t i = 0; i < count; i++) {
        run_until(&play, play.now + steps[i].before);
        if (!steps[i].is_left_out) do_step(&play, &steps[i]);
    }
    finish(&play);
    net_destroy(play.net);
    queue_destroy(play.queue);
    if (mem_used(play.mem) > 0) wrong(&play, "memory is left");
    mem_destroy(play.mem);
    memcpy(why, play.wrong, sizeof(play.wrong));
    return play.history;
}

/* Leaves out each step without which the same thing still goes wrong, and prints the others. */
static void print_shortest(Step *steps, uint32_t count, const char *why)
{
    char now[160];
    for (uint32_t i = 0; i < 3 * count; i++) {
        Step *step = &steps[i % count];
        if (step->is_left_out) continue;
        step->is_left_out = true;
        play_steps(steps, count, now);
        if (strcmp(now, why) != 0) step->is_left_out = false;
    }
    for (uint32_t i = 0; i < count; i++) {
        const Step *step = &steps[i];
        if (step->is_left_out) continue;
        printf("    %-12s a %u b %u link %u end %u bytes %u\n", step_names[step->kind], step->a,
               step->b, step->link, step->end, step->bytes);
    }
}

static bool play_seed(uint64_t seed)
{
    Step steps[STEPS] = {0};
    char why[160];
    Rng rng = rng_derive(seed, "network", 0);
    uint32_t count = 4 + rng_below(&rng, STEPS - 4);
    for (uint32_t i = 0; i < count; i++) steps[i] = random_step(&rng, i);
    uint64_t history = play_steps(steps, count, why);
    if (why[0] != '\0') {
        printf("\n  seed %" PRIu64 ": %s\n", seed, why);
        print_shortest(steps, count, why);
        return false;
    }
    return seed % 16 != 0 || play_steps(steps, count, why) == history;
}

static void the_network_keeps_what_tcp_promises(void)
{
    const char *wanted = getenv("NET_SEEDS");
    uint64_t seeds = wanted ? strtoull(wanted, NULL, 10) : 4000;
    uint32_t bad = 0;
    for (uint64_t seed = 1; seed <= seeds && bad < 3; seed++) bad += !play_seed(seed);
    CU_ASSERT_EQUAL(bad, 0);
}

void test_net_random_suite(void)
{
    CU_pSuite suite = CU_add_suite("random operations on the network", NULL, NULL);
    CU_ADD_TEST(suite, the_network_keeps_what_tcp_promises);
}
