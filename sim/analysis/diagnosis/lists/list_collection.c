/* list_collection.c -- This file writes the shell commands that collect the state of a real cluster.
 * They only read (docs/howto/explain.md). */
#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/base/text/quote.h"

#include <stdio.h>
#include <string.h>

#define OUTPUT_FILE "cluster-state.txt"
#define LINE_WIDTH  70
#define NO_LOGIN    "--no-login" /* among the addresses: those after it get no credentials */

/* The address of a node with one of these flags may belong to another service by now. */
static constexpr uint16_t DOUBTFUL_FLAGS = FLAG_FAIL | FLAG_NOADDR | FLAG_HANDSHAKE;

/* The shell loop that queries each node. It needs its own sh: zsh does not split $command, and an interactive shell
 * reports each job. It has its own timer, as macOS lacks `timeout` and redis-cli waits forever for a frozen server.
 *
 * The Lua script subtracts the keys of a primary's own slots from those in INFO, because Redis 8.4 and later count none
 * in other slots. Only a script gets both numbers at one moment. */
#define LOOP                                                                                       \
    "sh -fc 'client=\"%s%s $CLI_OPTIONS\"\n"                                                       \
    "count=\"local call, hidden = redis.call, 0\n"                                                 \
    "  local own = call([[cluster]], [[nodes]]):match([[myself,master.-connected(%%C*)]])\n"       \
    "  if not own then return {} end\n"                                                            \
    "  for db, keys in call([[info]], [[keyspace]]):gmatch([[db(%%d+):keys=(%%d+)]]) do\n"         \
    "    call([[select]], db); hidden = hidden + keys\n"                                           \
    "    for first, last in own:gmatch([[ (%%d+)%%-?(%%d*)]]) do\n"                                \
    "      for slot = first + 0, tonumber(last) or first + 0 do\n"                                 \
    "        hidden = hidden - call([[cluster]], [[countkeysinslot]], slot)\n"                     \
    "  end end end\n"                                                                              \
    "  return [[" HIDDEN_KEYS_FIELD ":]] .. hidden\"\n"                                            \
    "for node do\n"                                                                                \
    "  if [ \"$node\" = " NO_LOGIN " ]; then\n"                                                    \
    "    unset REDISCLI_AUTH VALKEYCLI_AUTH; client=%s; continue\n"                                \
    "  fi\n"                                                                                       \
    "  for command in \"cluster nodes\" info \"config get cluster-*\" \"config get "               \
    "min-replicas-*\" \\\n"                                                                        \
    "    \"cluster info\" \"cluster getslotmigrations\" eval_ro; do\n"                             \
    "    echo \"$node> $command\"\n"                                                               \
    "    set -- -h \"${node%%:*}\" -p \"${node##*:}\" $command\n"                                  \
    "    [ \"$command\" != eval_ro ] || set -- \"$@\" \"$count\" 0\n"                              \
    "    eval \"exec $client \\\"\\$@\\\"\" 2>&1 & cli=$!\n"                                       \
    "    (sleep 5; kill $cli) >/dev/null & timer=$!\n"                                             \
    "    wait $cli; result=$?; kill $timer\n"                                                      \
    "    [ $result -lt 128 ] || { echo \"Error: no answer in 5 s\"; break; }\n"                    \
    "  done\n"                                                                                     \
    "done' sh"

typedef struct Destination {
    TwinEndpoint address;
    bool is_doubtful; /* it gets no credentials */
} Destination;

typedef ARRAY_OF(Destination) Endpoints;

/* If an address is added several times, the first decides whether it is doubtful. */
static void add_endpoint(Endpoints *endpoints, const char *address, bool is_doubtful)
{
    Destination added = {twin_endpoint(slice_of(address)), is_doubtful};
    for (uint32_t i = 0; i < endpoints->count; i++) {
        if (strcmp(endpoints->items[i].address.chars, added.address.chars) == 0) return;
    }
    if (added.address.chars[0]) array_push(NULL, endpoints, added);
}

/* Whether any list, or a line that a filter has cut down, has a doubtful node at this address. */
static bool is_flagged_at(const Twin *twin, const char *address)
{
    TwinEndpoint wanted = twin_endpoint(slice_of(address));
    for (EACH_VIEW(view, twin)) {
        for (EACH_ITEM(TwinRow, row, &view->rows)) {
            if (row->flags & DOUBTFUL_FLAGS &&
                strcmp(twin_endpoint(slice_of(row->address)).chars, wanted.chars) == 0)
                return true;
        }
    }
    for (EACH_PROBLEM(problem, twin)) {
        if (problem->kind == PROBLEM_FLAGGED && strcmp(problem->address.chars, wanted.chars) == 0)
            return true;
    }
    return false;
}

static void add_host(Endpoints *endpoints, const char *host, uint16_t port, bool is_doubtful)
{
    Text address = {0};
    text_append(&address, "%s:%u", host, port > 0 ? port : 6379U);
    add_endpoint(endpoints, address.chars, is_doubtful);
    text_deinit(&address);
}

/* Adds the nodes that are doubtful, or the others. If no node reaches another, all listed addresses may be stale, so
 * host names are preferred to them. */
static void add_nodes(Endpoints *endpoints, const Lists *lists, bool is_doubtful)
{
    const Twin *twin = lists->twin;
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        const TwinNode *known = &twin->nodes.items[node];
        AddrId addr = input_host(&lists->input, node)->addr;
        if (listed->has_moved && !listed->pod) continue;
        if (((lists_flags(lists, node) & DOUBTFUL_FLAGS) != 0) != is_doubtful) continue;
        if (listed->pod && listed->pod->is_running && !listed->is_at_prompt)
            add_host(endpoints, listed->pod->ip.chars, known->port, is_doubtful);
        else if (lists->is_isolated && known->host_name[0] && !listed->is_at_prompt)
            add_host(endpoints, known->host_name, known->port, is_doubtful);
        else if (lists_has_ip(lists, addr))
            add_endpoint(endpoints, addr_text(lists_addr(lists, addr)).chars, is_doubtful);
    }
}

/* A node that has taken over the address of a failed one gets credentials. */
static void add_listed_nodes(Endpoints *endpoints, const Lists *lists)
{
    const Twin *twin = lists->twin;
    add_nodes(endpoints, lists, false);
    add_nodes(endpoints, lists, true);
    for (EACH_ITEM(TwinPod, pod, &twin->pods)) {
        if (lists_is_new_pod(lists, pod))
            add_host(endpoints, pod->ip.chars, twin->nodes.items[0].port, false);
    }
}

static void add_views(Endpoints *endpoints, const Twin *twin)
{
    for (EACH_VIEW(view, twin)) {
        add_endpoint(endpoints, view->address, is_flagged_at(twin, view->address));
        for (EACH_ITEM(TwinRow, row, &view->rows))
            add_endpoint(endpoints, row->address, is_flagged_at(twin, row->address));
    }
}

/* Adds the addresses that error messages and incomplete lines of node lists name. */
static void add_problems(Endpoints *endpoints, const Twin *twin, const Survey *survey)
{
    const Lists *lists = survey ? survey->input->lists : NULL;
    for (EACH_PROBLEM(problem, twin)) {
        const char *address = problem->address.chars;
        NodeId node = lists ? list_problems_node(lists, problem) : NODE_NONE;
        if (node != NODE_NONE && lists->nodes[node].has_moved) continue;
        if (problem->end_line != 0 || (lists && problem->place.view != TWIN_NO_VIEW)) continue;
        bool is_flagged = node != NODE_NONE && lists_flags(lists, node) & DOUBTFUL_FLAGS;
        add_endpoint(endpoints, address, is_flagged || is_flagged_at(twin, address));
    }
}

static void add_local_node(Endpoints *endpoints, const Twin *twin)
{
    char address[TWIN_NAME_SIZE];
    unsigned port = twin->nodes.count > 0 ? twin->nodes.items[0].port : twin->logged_port;
    for (uint32_t i = 0; port == 0 && i < twin->views.count; i++) port = twin->views.items[i].port;
    snprintf(address, sizeof(address), "127.0.0.1:%u", port > 0 ? port : 6379);
    add_endpoint(endpoints, address, false);
}

static void append_loop(const Twin *twin, const Survey *survey, Text *out)
{
    bool is_valkey = false, is_tls = survey && twin_port_is_tls(twin, 0);
    for (EACH_VIEW(view, twin)) {
        Slice version;
        is_valkey |= twin_view_field(view, "valkey_version", &version);
        is_tls |=
            !survey && (view->is_over_tls || (view->tls_port != 0 && view->tls_port == view->port));
    }
    /* Without its certificates, a TLS client would report a running node as unreachable. So NO_LOGIN drops --tls. */
    const char *program = is_valkey ? "valkey-cli" : "redis-cli";
    text_append(out, LOOP, program, is_tls ? " --tls" : "", program);
}

/* Appends the doubtful addresses, or the others, to a line of this width. */
static void append_addresses(const Endpoints *endpoints, bool is_doubtful, size_t width, Text *out)
{
    for (uint32_t i = 0; i < endpoints->count; i++) {
        Slice address = slice_of(endpoints->items[i].address.chars);
        if (endpoints->items[i].is_doubtful != is_doubtful) continue;
        if (width + address.size > LINE_WIDTH) {
            text_append(out, " \\\n ");
            width = 1;
        }
        text_append(out, " ");
        quote_shell(out, address);
        width += address.size + 1;
    }
}

static bool has_doubtful(const Endpoints *endpoints)
{
    for (uint32_t i = 0; i < endpoints->count; i++) {
        if (endpoints->items[i].is_doubtful) return true;
    }
    return false;
}

static void append_commands(const Twin *twin, const Survey *survey, const Endpoints *endpoints,
                            Text *out)
{
    append_loop(twin, survey, out);
    append_addresses(endpoints, false, strlen("done' sh"), out);
    if (has_doubtful(endpoints)) text_append(out, " \\\n  " NO_LOGIN);
    append_addresses(endpoints, true, strlen("  " NO_LOGIN), out);
    text_append(out, " \\\n  >" OUTPUT_FILE " 2>/dev/null\nslotscope explain " OUTPUT_FILE "\n");
}

void list_collection_write(Collection *out, const Twin *twin, const Survey *survey)
{
    Endpoints endpoints = {0};
    if (survey) add_listed_nodes(&endpoints, survey->input->lists);
    else add_views(&endpoints, twin);
    add_problems(&endpoints, twin, survey);
    text_append(
        &out->text,
        "These commands change nothing on the servers. %s Export `REDISCLI_AUTH` for a password, "
        "and `CLI_OPTIONS` for options such as `--user` or `--cacert`.",
        endpoints.count == 0
            ? "Replace the address at the end with those of your nodes."
            : "Add the present address of each node that is missing or has moved.");
    if (has_doubtful(&endpoints))
        text_append(&out->text,
                    " The addresses after `" NO_LOGIN
                    "` get no credentials and no options, because their nodes are flagged as "
                    "failed; move one before that word if it answers and is still your node.");
    if (survey && survey->input->lists->is_isolated && twin->pods.count == 0)
        text_append(&out->text, " On Kubernetes, add the output of `kubectl get pods -o wide`.");
    if (survey && lists_doubt_silence(survey->input->lists))
        text_append(&out->text, " No repair is offered until the input shows which nodes run.");
    else if (!survey || !lists_are_complete(survey))
        text_append(&out->text, " Repairs that assign slots or forget nodes are withheld until the "
                                "input covers every node.");
    if (endpoints.count == 0) add_local_node(&endpoints, twin);
    append_commands(twin, survey, &endpoints, &out->commands);
    array_deinit(NULL, &endpoints);
}
