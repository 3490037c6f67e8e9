/* request_path.c -- see request_path.h. Its sentences are in request_caption.c. */
#include "viz/scene/request_path.h"

#include "sim/base/keyslot.h"
#include "sim/base/text/format.h"
#include "sim/base/text/utf8.h"
#include "viz/scene/exchange_labels.h"

#include <string.h>

constexpr uint32_t LABEL_KEY_SIZE = 24;

/* --- the choice --- */

HostId request_next_client(const Model *model, HostId after)
{
    uint32_t count = model->state.hosts.count, first = after < count ? after + 1U : 0;
    for (uint32_t i = 0; i < count; i++) {
        HostId host = (HostId)((first + i) % count);
        if (model->state.hosts.items[host].client_map.count > 0) return host;
    }
    return HOST_NONE;
}

static HostId mapped_owner(const Model *model, HostId client, uint16_t slot)
{
    if (client >= model->state.hosts.count) return model->holder_host[slot];
    return clientmap_host(&model->state.hosts.items[client].client_map, slot);
}

bool request_is_in_minority(const Model *model, HostId node)
{
    if (node >= model->hosts.count || model->islands.count <= 1) return false;
    uint16_t island = model->hosts.items[node].island;
    return island < model->islands.count && !model->islands.items[island].has_majority;
}

typedef enum Interest : uint8_t {
    INTEREST_NONE,
    INTEREST_SERVED,
    INTEREST_STALE,
    INTEREST_FAILING,
    INTEREST_AT_RISK
} Interest;

static Interest interest_of(const Model *model, HostId client, uint16_t slot)
{
    HostId mapped = mapped_owner(model, client, slot);
    if (mapped == HOST_NONE && model->holder_host[slot] == HOST_NONE) return INTEREST_NONE;
    SlotResult found =
        service_through(&model->state, (SlotRequest){client, slot, ACCESS_WRITE}, mapped);
    if (found.result != RESULT_SERVED) return INTEREST_FAILING;
    if (request_is_in_minority(model, found.host)) return INTEREST_AT_RISK;
    return found.host != mapped ? INTEREST_STALE : INTEREST_SERVED;
}

static bool is_alike(const Model *model, HostId client, uint16_t a, uint16_t b)
{
    return model->holder_host[a] == model->holder_host[b] &&
           mapped_owner(model, client, a) == mapped_owner(model, client, b);
}

bool request_choose_slots(const Model *model, HostId client, uint64_t *slots)
{
    const AtomicModel *atomic = &model->operation.atomic;
    if (model->open_slots.count > 0) {
        bitset_add(slots, model->open_slots.items[0].slot);
        return false;
    }
    if (atomic->is_there && atomic->released == SIM_TIME_NEVER && atomic->set != SLOTS_EMPTY) {
        memcpy(slots, bitpool_words(model->state.slots, atomic->set), SLOT_COUNT / 8);
        return true;
    }
    Interest most = INTEREST_NONE;
    uint16_t best = 0;
    for (uint16_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (slot > 0 && is_alike(model, client, slot - 1, slot)) continue;
        Interest interest = interest_of(model, client, slot);
        if (interest <= most) continue;
        most = interest;
        best = slot;
    }
    uint16_t end = best; /* a slot at the edge of its range would be hard to see */
    while (end < SLOT_COUNT && is_alike(model, client, best, end)) end++;
    for (uint16_t slot = (uint16_t)(best + (end - best) / 5); slot < SLOT_COUNT; slot++)
        if (is_alike(model, client, best, slot)) bitset_add(slots, slot);
    return most >= INTEREST_FAILING && model->islands.count > 1;
}

/* --- the estimate --- */

static void estimate_result(RequestResult result, bool is_write, RequestHop *hop)
{
    static const char *const errors[RESULT_COUNT] = {[RESULT_NO_OWNER] = "-CLUSTERDOWN",
                                                     [RESULT_CLUSTERDOWN] = "-CLUSTERDOWN",
                                                     [RESULT_OOM] = "-OOM",
                                                     [RESULT_MISCONF] = "-MISCONF",
                                                     [RESULT_NOREPLICAS] = "-NOREPLICAS",
                                                     [RESULT_LOADING] = "-LOADING",
                                                     [RESULT_BUSY] = "-BUSY"};
    const char *reply = result != RESULT_SERVED ? errors[result] : is_write ? "+OK" : "+a value";
    hop->state = reply                      ? ATTEMPT_REPLIED
                 : result == RESULT_REFUSED ? ATTEMPT_REFUSED
                                            : ATTEMPT_SENT;
    format_into(hop->reply, sizeof(hop->reply), "%s", reply ? reply : "");
}

void request_estimate(const Model *model, const RequestPlan *plan, RequestPath *path)
{
    uint16_t slot = keyslot_of(plan->key, (uint32_t)strlen(plan->key));
    SlotRequest request = {plan->client, slot, plan->is_write ? ACCESS_WRITE : ACCESS_READ};
    HostId at = plan->client == HOST_NONE ? plan->mapped : mapped_owner(model, plan->client, slot);
    *path = (RequestPath){.plan = *plan,
                          .slot = slot,
                          .mapped_before = at,
                          .mapped_after = at,
                          .has_ended = true,
                          .is_estimate = true,
                          .promoted = HOST_NONE};
    for (bool is_asking = false; at < model->hosts.count && path->hop_count < REQUEST_HOPS_MAX;) {
        RequestHop *hop = &path->hops[path->hop_count++];
        *hop = (RequestHop){at, HOST_NONE, ATTEMPT_REPLIED, is_asking, .count = 1};
        SlotResult found = service_at(&model->state, request, at, &is_asking);
        path->attempts++;
        if (found.host == at) {
            estimate_result(found.result, plan->is_write, hop);
            return;
        }
        at = hop->redirect_to = found.host;
        format_into(hop->reply, sizeof(hop->reply), is_asking ? "-ASK %u" : "-MOVED %u", slot);
        if (!is_asking) path->mapped_after = at;
    }
}

/* --- labels --- */

Exchange request_exchange(const Model *model, const RequestPath *path, uint32_t index)
{
    static const char *const losses[] = {[ATTEMPT_SENT] = "no reply",
                                         [ATTEMPT_REFUSED] = "refused",
                                         [ATTEMPT_CLOSED] = "closed",
                                         [ATTEMPT_TIMED_OUT] = "no reply"};
    const RequestHop *hop = &path->hops[index];
    Slice key = slice_of(path->plan.key);
    uint32_t shown = utf8_prefix(key, LABEL_KEY_SIZE);
    uint64_t id = (UINT64_C(1) << 62) + index; /* unlike that of any record */
    Exchange exchange = {.client = request_sender(path),
                         .node = hop->node,
                         .sent = id,
                         .ended = id,
                         .has_reply = hop->state == ATTEMPT_REPLIED,
                         .is_refused = hop->state == ATTEMPT_REFUSED,
                         .end = client_end_of_reply(trace_text(hop->reply)),
                         .is_ask = strncmp(hop->reply, "-ASK ", strlen("-ASK ")) == 0,
                         .is_asking = hop->is_asking,
                         .redirect_to = hop->redirect_to,
                         .command = trace_text(""),
                         .key = {key.chars, key.size}};
    format_into(exchange.request, sizeof(exchange.request), "%s%s %.*s%s",
                hop->is_asking ? "ASKING, " : "", path->plan.is_write ? "SET" : "GET", (int)shown,
                key.chars, shown < key.size ? "…" : "");
    if (!exchange.has_reply)
        format_into(exchange.reply, sizeof(exchange.reply), "%s", losses[hop->state]);
    else if (exchange.end != CLIENT_REDIRECT)
        exchange_label_reply(&model->state, trace_text(hop->reply), &exchange);
    else
        exchange_label_redirect(
            &model->state,
            &(Redirect){.to = hop->redirect_to, .slot = path->slot, .ask = exchange.is_ask},
            &exchange);
    size_t size = strlen(exchange.reply);
    if (hop->count > 1)
        format_into(exchange.reply + size, sizeof(exchange.reply) - size, ", %u×", hop->count);
    return exchange;
}

bool request_succeeds(const RequestPath *path)
{
    return path->hop_count > 0 &&
           client_end_of_reply(trace_text(path->hops[path->hop_count - 1].reply)) == CLIENT_OK;
}

bool request_is_harmful(const RequestPath *path)
{
    return !request_succeeds(path) || (path->replicas > 0 && path->copies == 0);
}
