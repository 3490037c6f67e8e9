/* request_caption.c -- the two sentences about the path of a request; see request_path.h. */
#include "viz/scene/request_path.h"

#include "sim/base/text/duration.h"
#include "sim/base/text/utf8.h"
#include "viz/scene/markup.h"

#include <string.h>

constexpr uint32_t CAPTION_KEY_SIZE = 24;
constexpr SimSpan WAIT_MIN = 20 * SIM_MS; /* a shorter duration is not mentioned */

static bool replies(const RequestHop *hop, const char *start)
{
    return strncmp(hop->reply, start, strlen(start)) == 0;
}

static bool redirects(const RequestHop *hop)
{
    return replies(hop, "-MOVED ") || replies(hop, "-ASK ");
}

/* Whether the source of an atomic migration holds the write until the owner has changed. */
static bool awaits_switch(const Model *model, const RequestPath *path)
{
    const AtomicModel *atomic = &model->operation.atomic;
    return path->has_changed && path->plan.is_write && path->attempts == 2 && atomic->is_there &&
           atomic->source == path->hops[0].node && replies(path->hops, "-MOVED ");
}

static void append_host(const Model *model, HostId host, Text *out)
{
    if (host == ADDED_CLIENT) text_append(out, "the " ADDED_CLIENT_NAME);
    else if (host >= model->state.hosts.count) text_append(out, "an unknown node");
    else text_append(out, "*%s*", model->state.hosts.items[host].name);
}

static void append_key(const RequestPath *path, Text *out)
{
    Slice key = slice_of(path->plan.key);
    Text shown = {};
    text_append_bytes(&shown, key.chars, utf8_prefix(key, CAPTION_KEY_SIZE));
    text_append(out, "`");
    markup_escape(text_chars(&shown), out);
    text_append(out, shown.size < key.size ? "…`" : "`");
    text_deinit(&shown);
}

void request_append_start(const Model *model, const RequestPath *path, Text *out)
{
    const RequestHop *first = path->hops;
    bool has_node = path->hop_count > 0;
    if (path->is_estimate) text_append(out, "Estimate: ");
    append_key(path, out);
    if (has_node && replies(first, "-ASK ")) {
        text_append(out,
                    path->is_estimate ? " is in **slot %u**. If it is not on "
                                      : " of **slot %u** is not on its owner ",
                    path->slot);
        append_host(model, first->node, out);
        text_append(out,
                    path->is_estimate ? ", that replies **ASK**." : ", which replies **ASK**.");
        return;
    }
    bool is_stale = has_node && replies(first, "-MOVED ") && first->node == path->mapped_before &&
                    !path->has_changed;
    text_append(out, " is in **slot %u**, %s ", path->slot,
                !has_node  ? "for which"
                : is_stale ? "and the map of"
                           : "so");
    append_host(model, request_sender(path), out);
    text_append(out, !has_node ? " knows no node" : is_stale ? " still says " : " asks ");
    if (has_node) append_host(model, first->node, out);
    text_append(out, ".");
}

/* Appends a node and what it does, such as "n1 refuses the connection". */
static void append_hop(const Model *model, const RequestHop *hop, Text *out)
{
    append_host(model, hop->node, out);
    if (hop->state == ATTEMPT_REFUSED) text_append(out, " **refuses** the connection");
    else if (hop->state == ATTEMPT_CLOSED) text_append(out, " **closes** the connection");
    else if (hop->state != ATTEMPT_REPLIED) text_append(out, " **does not reply**");
    else if (hop->reply[0] == '-' || replies(hop, "+OK"))
        text_append(out, " replies **%.*s**", (int)strcspn(hop->reply + 1, " "), hop->reply + 1);
    else if (hop->reply[0] == '_') text_append(out, " replies that the key does not exist");
    else text_append(out, " replies with the value");
}

static void append_replication(const RequestPath *path, Text *out)
{
    if (!path->plan.is_write || path->is_estimate) return;
    if (path->replicas == 0) text_append(out, ", and has no replica for the write");
    else if (path->copies == 0)
        text_append(out, ", but **no replica** receives the write, so a failover would lose it");
    else if (path->copies < path->replicas)
        text_append(out, ", and the write reaches %u of its %u replicas", path->copies,
                    path->replicas);
    else
        text_append(out, ", and then the write reaches its replica%s", path->copies > 1 ? "s" : "");
}

static void append_failure(const Model *model, const RequestPath *path, Text *out)
{
    if (path->hop_count > 0) {
        const RequestHop *last = &path->hops[path->hop_count - 1];
        append_hop(model, last, out);
        if (replies(last, "-CLUSTERDOWN") && request_is_in_minority(model, last->node))
            text_append(out, ", because it is in the minority");
        text_append(out, path->is_estimate ? "." : ". ");
    }
    if (path->is_estimate) return;
    text_append(out, "If nothing changes, the request **%s** after %s.",
                path->has_ended ? "fails" : "still waits",
                duration_text(path->took, DURATION_MEASURED).chars);
}

static void append_redirect(const Model *model, const RequestPath *path, Text *out)
{
    const RequestHop *first = path->hops, *last = &path->hops[path->hop_count - 1];
    if (replies(first, "-ASK ")) {
        text_append(out, "Only this request goes to ");
        append_host(model, last->node, out);
        text_append(out, ", after `ASKING`. The client's map does not change.");
        return;
    }
    append_hop(model, first, out);
    if (path->hop_count > 2) {
        text_append(out, ", and then ");
        append_hop(model, first + 1, out);
        text_append(out, ", so the request ends at ");
    } else {
        text_append(out, path->mapped_after == last->node
                             ? ", so the client corrects its map and asks "
                             : ", so the client asks ");
    }
    append_host(model, last->node, out);
    text_append(out, ".");
}

void request_append_outcome(const Model *model, const RequestPath *path, Text *out)
{
    if (!request_succeeds(path)) {
        append_failure(model, path, out);
        return;
    }
    const RequestHop *first = path->hops, *last = &path->hops[path->hop_count - 1];
    if (awaits_switch(model, path)) {
        text_append(out, "The write waits %s, and then follows **MOVED** to ",
                    duration_text(first->took, DURATION_MEASURED).chars);
        append_host(model, last->node, out);
        text_append(out, ".");
        return;
    }
    bool is_redirected = first != last && redirects(first) && path->attempts == path->hop_count &&
                         redirects(last - 1) && path->took < WAIT_MIN;
    if (is_redirected && !request_is_harmful(path)) {
        append_redirect(model, path, out);
        return;
    }
    if (first != last) {
        append_hop(model, first, out);
        text_append(out, ". ");
    }
    if (path->took >= WAIT_MIN)
        text_append(out, "After %s, ", duration_text(path->took, DURATION_MEASURED).chars);
    if (path->promoted == last->node) text_append(out, "the promoted ");
    append_hop(model, last, out);
    if (first == last || request_is_harmful(path)) append_replication(path, out);
    text_append(out, ".");
}
