/* list_collection.c -- This file writes the shell commands that collect the state of a real cluster.
 * They only read (docs/howto/explain.md). */
#include "sim/analysis/diagnosis/lists/list_problems.h"
#include "sim/base/text/quote.h"

#include <stdio.h>
#include <string.h>

#define OUTPUT_FILE "cluster-state.txt"
#define LINE_WIDTH  70

/* The shell loop that queries each node. It needs its own sh: zsh does not split $command, and an interactive shell
 * reports each job. It has its own timer, as macOS lacks `timeout` and redis-cli waits forever for a frozen server. */
#define LOOP                                                                                       \
    "sh -fc 'for node do\n"                                                                        \
    "  for command in \"cluster nodes\" info \"config get cluster-*\" \"config get "               \
    "min-replicas-*\"; do\n"                                                                       \
    "    echo \"$node> $command\"\n"                                                               \
    "    set -- -h \"${node%%:*}\" -p \"${node##*:}\" $command\n"                                  \
    "    eval \"exec %s $CLI_OPTIONS \\$*\" 2>&1 & cli=$!\n"                                       \
    "    (sleep 5; kill $cli) >/dev/null & timer=$!\n"                                             \
    "    wait $cli; result=$?; kill $timer\n"                                                      \
    "    [ $result -lt 128 ] || { echo \"Error: no answer in 5 s\"; break; }\n"                    \
    "  done\n"                                                                                     \
    "done' sh"

typedef ARRAY_OF(TwinEndpoint) Endpoints;

static void add_endpoint(Endpoints *endpoints, const char *address)
{
    TwinEndpoint added = twin_endpoint(slice_of(address));
    for (uint32_t i = 0; i < endpoints->count; i++) {
        if (strcmp(endpoints->items[i].chars, added.chars) == 0) return;
    }
    if (added.chars[0]) array_push(NULL, endpoints, added);
}

static void add_host(Endpoints *endpoints, const char *host, uint16_t port)
{
    Text address = {0};
    text_append(&address, "%s:%u", host, port > 0 ? port : 6379U);
    add_endpoint(endpoints, address.chars);
    text_deinit(&address);
}

/* If no node reaches another, all listed addresses may be stale, so host names are preferred to them. */
static void add_listed_nodes(Endpoints *endpoints, const Lists *lists)
{
    const Twin *twin = lists->twin;
    for (NodeId node = 0; node < lists->node_count; node++) {
        const ListedNode *listed = &lists->nodes[node];
        const TwinNode *known = &twin->nodes.items[node];
        AddrId addr = input_host(&lists->input, node)->addr;
        if (listed->has_moved && !listed->pod) continue;
        if (listed->pod && listed->pod->is_running && !listed->is_at_prompt)
            add_host(endpoints, listed->pod->ip.chars, known->port);
        else if (lists->is_isolated && known->host_name[0] && !listed->is_at_prompt)
            add_host(endpoints, known->host_name, known->port);
        else if (lists_has_ip(lists, addr))
            add_endpoint(endpoints, addr_text(lists_addr(lists, addr)).chars);
    }
    for (EACH_ITEM(TwinPod, pod, &twin->pods)) {
        if (lists_is_new_pod(lists, pod))
            add_host(endpoints, pod->ip.chars, twin->nodes.items[0].port);
    }
}

static void add_views(Endpoints *endpoints, const Twin *twin)
{
    for (EACH_VIEW(view, twin)) {
        add_endpoint(endpoints, view->address);
        for (uint32_t i = 0; i < view->rows.count; i++)
            add_endpoint(endpoints, view->rows.items[i].address);
    }
}

static void add_local_node(Endpoints *endpoints, const Twin *twin)
{
    char address[TWIN_NAME_SIZE];
    unsigned port = twin->nodes.count > 0 ? twin->nodes.items[0].port : twin->logged_port;
    for (uint32_t i = 0; port == 0 && i < twin->views.count; i++) port = twin->views.items[i].port;
    snprintf(address, sizeof(address), "127.0.0.1:%u", port > 0 ? port : 6379);
    add_endpoint(endpoints, address);
}

static void append_client(const Twin *twin, const Survey *survey, Text *out)
{
    bool is_valkey = false, is_tls = survey && twin_port_is_tls(twin, 0);
    for (EACH_VIEW(view, twin)) {
        Slice version;
        is_valkey |= twin_view_field(view, "valkey_version", &version);
        is_tls |=
            !survey && (view->is_over_tls || (view->tls_port != 0 && view->tls_port == view->port));
    }
    text_append(out, "%s-cli%s", is_valkey ? "valkey" : "redis", is_tls ? " --tls" : "");
}

static void append_commands(const char *client, const Endpoints *endpoints, Text *out)
{
    text_append(out, LOOP, client);
    size_t width = strlen("done' sh");
    for (uint32_t i = 0; i < endpoints->count; i++) {
        Slice address = slice_of(endpoints->items[i].chars);
        if (width + address.size > LINE_WIDTH) {
            text_append(out, " \\\n ");
            width = 1;
        }
        text_append(out, " ");
        quote_shell(out, address);
        width += address.size + 1;
    }
    text_append(out, " \\\n  >" OUTPUT_FILE " 2>/dev/null\nslotscope explain " OUTPUT_FILE "\n");
}

void list_collection_write(Collection *out, const Twin *twin, const Survey *survey)
{
    Endpoints endpoints = {0};
    Text client = {0};
    if (survey) add_listed_nodes(&endpoints, survey->input->lists);
    else add_views(&endpoints, twin);
    for (EACH_PROBLEM(problem, twin)) {
        NodeId node = survey ? list_problems_node(survey->input->lists, problem) : NODE_NONE;
        if (node != NODE_NONE && survey->input->lists->nodes[node].has_moved) continue;
        if (problem->end_line == 0 && (!survey || problem->place.view == TWIN_NO_VIEW))
            add_endpoint(&endpoints, problem->address.chars);
    }
    text_append(
        &out->text,
        "These commands change nothing on the servers. %s Export `REDISCLI_AUTH` for a password, "
        "and `CLI_OPTIONS` for options such as `--user` or `--cacert`.",
        endpoints.count == 0
            ? "The input has no address: replace the one at the end with those of your nodes."
            : "Add the present address of each node that is missing or has moved.");
    if (survey && survey->input->lists->is_isolated && twin->pods.count == 0)
        text_append(&out->text, " On Kubernetes, add the output of `kubectl get pods -o wide`.");
    if (survey && lists_doubt_silence(survey->input->lists))
        text_append(&out->text, " No repair is offered until the input shows which nodes run.");
    else if (!survey || !lists_are_complete(survey))
        text_append(&out->text, " Repairs that assign slots or forget nodes are withheld until the "
                                "input covers every node.");
    if (endpoints.count == 0) add_local_node(&endpoints, twin);
    append_client(twin, survey, &client);
    append_commands(text_chars(&client), &endpoints, &out->commands);
    text_deinit(&client);
    array_deinit(NULL, &endpoints);
}
