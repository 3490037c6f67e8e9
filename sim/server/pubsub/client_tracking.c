/* client_tracking.c -- CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO (redis-server 7.0:
 * networking.c, tracking.c). What tracking does is in tracking.c. */
#include "sim/server/server_internal.h"

#include <string.h>

typedef struct Options {
    bool broadcasts, opt_in, opt_out, no_loop;
    int64_t redirect;
    Slices prefixes;
} Options;

static bool refuse(Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

static bool read_redirect(Request *request, Slice word, int64_t *redirect)
{
    if (*redirect) return refuse(request, "A client can only redirect to a single other client");
    if (!slice_integer(word, redirect))
        return refuse(request, "value is not an integer or out of range");
    if (server_client_shown(request->server, *redirect)) return true;
    return refuse(request, "The client ID you want redirect to does not exist");
}

static bool read_options(Request *request, Options *options)
{
    for (uint32_t i = 3; i < request->argc; i++) {
        Slice word = request->argv[i];
        bool has_more = i + 1 < request->argc;
        if (slice_is(word, "redirect") && has_more) {
            if (!read_redirect(request, request->argv[++i], &options->redirect)) return false;
        } else if (slice_is(word, "prefix") && has_more) {
            array_push(request->server->mem, &options->prefixes, request->argv[++i]);
        } else if (slice_is(word, "bcast")) options->broadcasts = true;
        else if (slice_is(word, "optin")) options->opt_in = true;
        else if (slice_is(word, "optout")) options->opt_out = true;
        else if (slice_is(word, "noloop")) options->no_loop = true;
        else return refuse(request, "syntax error");
    }
    return true;
}

/* One is the beginning of the other. */
static bool overlap(Slice a, Slice b)
{
    uint32_t common = a.size < b.size ? a.size : b.size;
    return common == 0 || memcmp(a.chars, b.chars, common) == 0;
}

static bool refuse_overlap(Request *request, Slice one, const char *what, Slice other)
{
    reply_error(&request->client->reply,
                "ERR Prefix '%.*s' overlaps with %s prefix '%.*s'. Prefixes for a single client "
                "must not overlap.",
                (int)one.size, one.chars, what, (int)other.size, other.chars);
    return false;
}

/* checkPrefixCollisionsOrReply. Redis 7.0.15 refuses and then still obeys when the first prefix has no
 * part in the overlap; here it is only refused. */
static bool prefixes_fit(Request *request, const Slices *prefixes)
{
    const Tracking *tracking = &request->server->tracking;
    for (uint32_t i = 0; i < prefixes->count; i++) {
        Slice prefix = prefixes->items[i];
        for (uint32_t p = 0; p < tracking->prefixes.count; p++) {
            Slice other = blob_slice(tracking->prefixes.items[p].prefix);
            bool is_own = tracking_has_prefix(&tracking->prefixes.items[p], request->client);
            if (is_own && overlap(prefix, other))
                return refuse_overlap(request, prefix, "an existing", other);
        }
        for (uint32_t j = i + 1; j < prefixes->count; j++)
            if (overlap(prefix, prefixes->items[j]))
                return refuse_overlap(request, prefix, "another provided", prefixes->items[j]);
    }
    return true;
}

/* The options fit each other and what the client has now. */
static bool options_fit(Request *request, const Options *options)
{
    const TrackingClient *now = &request->client->tracking;
    if (!options->broadcasts && options->prefixes.count > 0)
        return refuse(request, "PREFIX option requires BCAST mode to be enabled");
    if (now->is_on && now->broadcasts != options->broadcasts)
        return refuse(request, "You can't switch BCAST mode on/off before disabling tracking for "
                               "this client, and then re-enabling it with a different mode.");
    if (options->broadcasts && (options->opt_in || options->opt_out))
        return refuse(request, "OPTIN and OPTOUT are not compatible with BCAST");
    if (options->opt_in && options->opt_out)
        return refuse(request, "You can't specify both OPTIN mode and OPTOUT mode");
    if ((options->opt_in && now->opt_out) || (options->opt_out && now->opt_in))
        return refuse(request, "You can't switch OPTIN/OPTOUT mode before disabling tracking for "
                               "this client, and then re-enabling it with a different mode.");
    return !options->broadcasts || prefixes_fit(request, &options->prefixes);
}

static void begin(Request *request, const Options *options)
{
    Client *client = request->client;
    Server *server = request->server;
    tracking_begin(server, client);
    client->tracking.is_broken = false;
    client->tracking.broadcasts = options->broadcasts;
    client->tracking.opt_in = options->opt_in;
    client->tracking.opt_out = options->opt_out;
    client->tracking.no_loop = options->no_loop;
    client->tracking.redirect = (uint32_t)options->redirect;
    for (uint32_t i = 0; i < options->prefixes.count; i++)
        tracking_add_prefix(server, client, options->prefixes.items[i]);
    if (options->broadcasts && options->prefixes.count == 0)
        tracking_add_prefix(server, client, (Slice){"", 0});
}

/* CLIENT TRACKING ON|OFF [REDIRECT id] [PREFIX prefix ...] [BCAST] [OPTIN] [OPTOUT] [NOLOOP] */
void client_tracking(Request *request)
{
    Options options = {0};
    bool on = slice_is(request->argv[2], "on"), fits = read_options(request, &options);
    if (fits && !on && !slice_is(request->argv[2], "off")) fits = refuse(request, "syntax error");
    if (fits && on) fits = options_fit(request, &options);
    if (fits && on) begin(request, &options);
    else if (fits) tracking_end(request->server, request->client);
    if (fits) reply_status(&request->client->reply, "OK");
    array_deinit(request->server->mem, &options.prefixes);
}

/* CLIENT CACHING YES|NO: about the next command, or the next transaction. */
void client_caching(Request *request)
{
    TrackingClient *tracking = &request->client->tracking;
    bool yes = slice_is(request->argv[2], "yes"), no = slice_is(request->argv[2], "no");
    if (!tracking->is_on)
        refuse(request, "CLIENT CACHING can be called only when the client is in tracking mode "
                        "with OPTIN or OPTOUT mode enabled");
    else if (!yes && !no) refuse(request, "syntax error");
    else if (yes && !tracking->opt_in)
        refuse(request, "CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
    else if (no && !tracking->opt_out)
        refuse(request, "CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
    else {
        tracking->caches = true;
        reply_status(&request->client->reply, "OK");
    }
}

int64_t client_redirect(const Client *client)
{
    return client->tracking.is_on ? (int64_t)client->tracking.redirect : -1;
}

void client_getredir(Request *request)
{
    reply_integer(&request->client->reply, client_redirect(request->client));
}

void client_trackinginfo(Request *request)
{
    Reply *reply = &request->client->reply;
    const TrackingClient *now = &request->client->tracking;
    const struct {
        bool is_set;
        const char *name;
    } flags[] = {{!now->is_on, "off"},
                 {now->is_on, "on"},
                 {now->broadcasts, "bcast"},
                 {now->opt_in, "optin"},
                 {now->opt_in && now->caches, "caching-yes"},
                 {now->opt_out, "optout"},
                 {now->opt_out && now->caches, "caching-no"},
                 {now->no_loop, "noloop"},
                 {now->is_broken, "broken_redirect"}};
    uint32_t count = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(flags); i++) count += flags[i].is_set;
    reply_map(reply, 3);
    reply_bulk_text(reply, "flags");
    reply_set(reply, count);
    for (uint32_t i = 0; i < ARRAY_LENGTH(flags); i++)
        if (flags[i].is_set) reply_bulk_text(reply, flags[i].name);
    reply_bulk_text(reply, "redirect");
    reply_integer(reply, client_redirect(request->client));
    reply_bulk_text(reply, "prefixes");
    uint32_t mark = reply_mark(reply), own = 0;
    for (uint32_t p = 0; p < request->server->tracking.prefixes.count; p++) {
        const TrackedPrefix *prefix = &request->server->tracking.prefixes.items[p];
        if (!tracking_has_prefix(prefix, request->client)) continue;
        reply_bulk(reply, blob_slice(prefix->prefix));
        own++;
    }
    reply_array_at(reply, mark, own);
}
