/* traffic.c -- see traffic.h. */
#include "viz/figures/migration/traffic.h"

#include "sim/trace/record.h"
#include "viz/figures/migration/orders.h"
#include "viz/scene/asked.h"
#include "viz/scene/exchange_labels.h"
#include "viz/scene/request.h"

#include <stdio.h>

/* How long a workload's request stays drawn, so that it can be read. */
#define SAMPLE_PERIOD ((SimSpan)2 * SIM_SEC)
#define SAMPLE_AGE    ((SimSpan)5 * SIM_SEC)
#define SEARCHED_MAX  4000u /* most redirects or finished operations searched */
#define DETOURS_MAX   32u

/* --- requests of the script --- */

typedef struct Wanted {
    const FigureInput *input;
    const Migration *migration; /* NULL selects clients' requests, else the operator's */
    uint16_t slot;
} Wanted;

/* Whether a request and its reply are drawn. Outside a lesson, the operator's reads and writes of keys are left out,
 * since they are only the script's checks. */
static bool is_wanted(const Exchange *exchange, const void *context)
{
    const Wanted *wanted = context;
    const FigureInput *input = wanted->input;
    if (!figure_shows_record(input, exchange->sent)) return false;
    if (!wanted->migration)
        return figure_has_actor(input, exchange->client) &&
               exchange->node < input->model->hosts.count &&
               request_key_slot(exchange->key) == wanted->slot;
    if (exchange->client != HOST_NONE ||
        migration_side(wanted->migration, exchange->node) == SIDE_COUNT)
        return false;
    if (!input->beats && wanted->migration->atomic && exchange->sent < wanted->migration->began)
        return false;
    return order_moves(exchange->command, wanted->slot) ||
           (input->beats && request_key_slot(exchange->key) == wanted->slot);
}

static uint32_t last_exchanges(const Wanted *wanted, uint64_t after, uint64_t until,
                               Exchange *found, uint32_t most)
{
    if (wanted->migration && !wanted->input->beats) { /* a resharding has thousands of commands */
        const IndexEntry *first =
            run_index_last(&wanted->input->index->orders, wanted->migration->began, HOST_NONE);
        if (first && first->seq > after) after = first->seq - 1;
    }
    ExchangeQuery query = {after, until, !wanted->migration, is_wanted, wanted};
    return exchanges_last(wanted->input->index, &wanted->input->model->state, &query, found, most);
}

static void find_chain(const Wanted *wanted, const Migration *migration, Chain *chain)
{
    Exchange found[CHAIN_MAX];
    bool is_used[SIDE_COUNT + 1] = {false};
    uint32_t count = last_exchanges(wanted, wanted->input->messages,
                                    wanted->input->model->state.seq, found, CHAIN_MAX);
    uint32_t first = count;
    for (; first > 0 && found[first - 1].client == found[count - 1].client; first--) {
        Side side = migration_side(migration, found[first - 1].node);
        if (is_used[side]) break;
        is_used[side] = true;
    }
    for (chain->count = 0; first < count; first++) chain->items[chain->count++] = found[first];
}

/* --- requests of workloads --- */

/* Returns the last record that changed how the source and the target answer requests: the start of the migration, the
 * change of owner, or an exit of either node. */
static uint64_t last_change(const FigureInput *input, const Migration *migration)
{
    uint64_t seq = migration->taken > migration->began ? migration->taken : migration->began;
    Records records = figure_records(input, TRACE_PROCESS_EXITED, seq);
    TraceRecord record;
    while (records_take_last(&records, &record)) {
        if (migration_side(migration, record.host) != SIDE_COUNT) return record.seq;
    }
    return seq;
}

/* Picks one recent redirect from the source to the target to draw, or NULL. So that it stays long enough to be read,
 * the choice changes only once per SAMPLE_PERIOD. Sets *client to the client that was redirected last. */
static const Redirect *sample_redirect(const FigureInput *input, const Migration *migration,
                                       HostId *client)
{
    const Redirect *sample = NULL;
    uint64_t changed = last_change(input, migration);
    if (input->beats && changed < input->messages) changed = input->messages;
    uint32_t first = array_until(&input->index->redirects, migration->began);
    uint32_t i = array_until(&input->index->redirects, input->model->state.seq);
    for (uint32_t n = 0; i-- > first && n < SEARCHED_MAX; n++) {
        const Redirect *redirect = &input->index->redirects.items[i];
        if (sample && redirect->time / SAMPLE_PERIOD != sample->time / SAMPLE_PERIOD) break;
        if (redirect->slot < migration->slot || redirect->slot > migration->last_slot ||
            redirect->by != migration->hosts[SIDE_SOURCE] ||
            redirect->to != migration->hosts[SIDE_TARGET] ||
            !figure_has_actor(input, redirect->client))
            continue;
        if (!sample) *client = redirect->client;
        if (redirect->seq < changed || redirect->time + SAMPLE_AGE < input->model->time) break;
        sample = redirect;
    }
    return sample;
}

/* Finds the operation to which a redirect belongs. A workload records it only at its end, which may be after the drawn
 * moment. */
static const ClientEvent *redirected_operation(const FigureInput *input, const Redirect *redirect)
{
    const RunIndex *index = input->index;
    uint32_t i = array_until(&index->clients, redirect->seq);
    for (uint32_t n = 0; i < index->clients.count && n < SEARCHED_MAX; i++, n++) {
        const ClientEvent *event = &index->clients.items[i];
        const ClientOperation *operation = &event->operation;
        if (event->client != redirect->client || !operation->is_workload ||
            operation->took < event->time - redirect->time)
            continue;
        if (operation->to == redirect->to || operation->end != CLIENT_OK) return event;
    }
    return NULL;
}

static TraceText key_of(const Model *model, const ClientEvent *event)
{
    TraceRecord record;
    trace_get(model->trace, event->seq, &record);
    if (record.type == TRACE_READ_ENDED) return record.u.READ_ENDED.key;
    return record.type == TRACE_WRITE_ENDED ? record.u.WRITE_ENDED.key : trace_text("");
}

static void chain_of_workload(const FigureInput *input, const Redirect *redirect, Chain *chain)
{
    const Model *model = input->model;
    const ClientEvent *event = redirected_operation(input, redirect);
    if (!event) return;
    Exchange *first = &chain->items[0], *second = &chain->items[1];
    Text question = {0}, answer = {0};
    asked_question(model, event, &question);
    *first = (Exchange){.client = redirect->client,
                        .node = redirect->by,
                        .sent = redirect->seq - 1,
                        .end = CLIENT_LOST,
                        .redirect_to = HOST_NONE,
                        .command = trace_text(""),
                        .key = key_of(model, event)};
    *second = *first;
    first->ended = redirect->seq;
    first->has_reply = true;
    first->end = CLIENT_REDIRECT;
    first->is_ask = redirect->ask;
    snprintf(first->request, sizeof(first->request), "%s", text_chars(&question));
    exchange_label_redirect(&model->state, redirect, first);

    second->node = redirect->to;
    second->sent = redirect->seq;
    second->is_asking = redirect->ask;
    snprintf(second->request, sizeof(second->request), "%s%s", redirect->ask ? "ASKING, " : "",
             text_chars(&question));
    if (event->seq <= model->state.seq) {
        asked_answer(model, event, &answer);
        second->ended = event->seq;
        second->end = event->operation.end;
        second->has_reply = second->end != CLIENT_LOST && event->operation.to == redirect->to;
        snprintf(second->reply, sizeof(second->reply), "%s", text_chars(&answer));
    }
    chain->count = 2;
    text_deinit(&question);
    text_deinit(&answer);
}

/* --- who is drawn --- */

/* Returns a node that the beat's sentence names, other than the source and the target, or HOST_NONE. */
static HostId named_third(const FigureInput *input, const Migration *migration)
{
    for (HostId host = 0; input->names_node && host < input->model->hosts.count; host++) {
        if (bitset_has(input->named, host) && !figure_is_client(input, host) &&
            migration_side(migration, host) == SIDE_COUNT)
            return host;
    }
    return HOST_NONE;
}

/* Chooses whether a lesson's figure draws a client, the operator or both. One that sends a request later in the beat is
 * drawn from the beat's start, and replaces one that sent only in earlier beats. */
static void cast_lesson(const Wanted *clients, const Wanted *orders, Traffic *traffic)
{
    const FigureInput *input = clients->input;
    Exchange command[2], request;
    uint32_t commands = last_exchanges(orders, input->messages, input->end.seq, command, 2);
    uint32_t requests = last_exchanges(clients, input->messages, input->end.seq, &request, 1);
    bool operator_sends = commands > 0 && command[commands - 1].sent > input->begin.seq;
    bool client_sends = requests > 0 && request.sent > input->begin.seq;
    if (client_sends && !operator_sends) commands = traffic->commands.count = 0;
    if (operator_sends && !client_sends && requests > 0) requests = traffic->requests.count = 0;
    traffic->has_one_transfer =
        commands == 1 && order_key(command[0].command, orders->slot, 0).size > 0;
    if (commands > 0 && command[commands - 1].sent > input->model->state.seq)
        traffic->is_operator_down = false; /* the operator has been started again */
    traffic->numbers_commands = commands > 1 || traffic->has_one_transfer;
    traffic->has_operator = commands > 0 || orders->migration->is_operator_down;
    traffic->client = requests > 0            ? request.client
                      : traffic->has_operator ? HOST_NONE
                                              : figure_first_client(input);
}

void traffic_find(const FigureInput *input, const Migration *migration, Traffic *traffic)
{
    Wanted clients = {input, NULL, migration->slot}, orders = {input, migration, migration->slot};
    Chain *requests = &traffic->requests;
    *traffic = (Traffic){
        .client = HOST_NONE, .has_operator = true, .is_operator_down = migration->is_operator_down};
    if (input->request) {
        *traffic = (Traffic){.client = request_sender(input->request), .third = HOST_NONE};
        for (; requests->count < input->request->hop_count; requests->count++)
            requests->items[requests->count] =
                request_exchange(input->model, input->request, requests->count);
        return;
    }
    find_chain(&orders, migration, &traffic->commands);
    Chain *commands = &traffic->commands;
    if (!input->beats && commands->count > 1 &&
        order_key(commands->items[0].command, migration->slot, 0).size > 0)
        *commands = (Chain){{commands->items[commands->count - 1]}, 1}; /* that MIGRATE is over */
    find_chain(&clients, migration, requests);
    if (requests->count == 0 && migration->began > 0) {
        const Redirect *redirect = sample_redirect(input, migration, &traffic->client);
        if (redirect) chain_of_workload(input, redirect, requests);
    }
    if (input->beats) cast_lesson(&clients, &orders, traffic);
    traffic->third = named_third(input, migration);
    for (uint32_t i = 0; i < requests->count; i++) {
        traffic->client = requests->items[i].client;
        if (migration_side(migration, requests->items[i].node) == SIDE_COUNT)
            traffic->third = requests->items[i].node;
    }
}

bool traffic_find_detour(const FigureInput *input, uint16_t slot, bool is_ask, Chain *chain)
{
    Exchange found[DETOURS_MAX];
    Wanted clients = {input, NULL, slot};
    uint32_t count = last_exchanges(&clients, 0, input->model->state.seq, found, DETOURS_MAX);
    for (uint32_t i = count; i-- > 1;) {
        const Exchange *first = &found[i - 1], *second = &found[i];
        if (first->end != CLIENT_REDIRECT || first->is_ask != is_ask ||
            second->client != first->client || second->node != first->redirect_to ||
            second->end != CLIENT_OK)
            continue;
        *chain = (Chain){{*first, *second}, 2};
        return true;
    }
    return false;
}

bool traffic_updates_map(const FigureInput *input, HostId client, uint16_t slot, uint64_t after)
{
    Records records = figure_records(input, TRACE_CLIENT_MAP, after);
    TraceRecord record;
    bool is_updated = false;
    for (uint32_t n = 0; !is_updated && n < DETOURS_MAX && records_take_first(&records, &record);
         n++) {
        ClientMap none = {0}, changes = {0};
        if (record.host != client) continue;
        is_updated = clientmap_change(NULL, &none, record.u.CLIENT_MAP.slots,
                                      input->model->state.hosts.count, &changes) &&
                     clientmap_host(&changes, slot) != HOST_NONE;
        array_deinit(NULL, &changes);
    }
    return is_updated;
}
