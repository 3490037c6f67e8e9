/* twin_connect.c -- see twin_connect.h. The nodes are discovered breadth first: every node that a CLUSTER NODES reply
 * names is asked for its own list. So a node is found even if the first node has forgotten it.
 *
 * The address of a failed node may belong to another service by now. So with credentials, no node is asked that any
 * list flags `fail`, `noaddr` or `handshake`, except the one that the user has named. */
#include "viz/cli/twin/twin_connect.h"

#include "sim/trace/state/state.h"
#include "sim/twin/view.h"
#include "viz/os/interrupt.h"
#include "viz/os/progress.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The help of `twin` lists these commands, and those of twin_measure.c. */
static const char *const list_command[REQUEST_WORDS] = {"CLUSTER", "NODES"};
static const char *const detail_commands[][REQUEST_WORDS] = {
    {"CLUSTER", "INFO"}, {"INFO"}, {"CONFIG", "GET", "*"}};
#define DETAILS ARRAY_LENGTH(detail_commands)

#define NOT_ASKED "not asked, to send no credentials to a node that is flagged as failed"

typedef struct Member {
    char id[NODE_ID_SIZE + 1];          /* "" for the first node, until it has answered */
    char host_name[ENDPOINT_HOST_SIZE]; /* to try if its IP address fails; "" if there is none */
    CliRequest list; /* its endpoint is empty while no list has an address for it */
    uint16_t flags;  /* the FLAG_* bits that any list shows for it */
    uint32_t round;  /* the round in which it was due, from 1; 0 before that */
    bool has_list;
} Member;

typedef ARRAY_OF(Member) Members;

static Member *find_member(const Members *members, const char *id)
{
    for (uint32_t i = 0; i < members->count; i++) {
        if (strcmp(members->items[i].id, id) == 0) return &members->items[i];
    }
    return NULL;
}

static bool has_address(const Member *member)
{
    return member->list.endpoint.host[0] != '\0';
}

static bool may_ask(const RedisCli *cli, const Members *members, uint32_t index)
{
    bool is_flagged = members->items[index].flags & (FLAG_FAIL | FLAG_NOADDR | FLAG_HANDSHAKE);
    return index == 0 || !is_flagged || !redis_cli_has_credentials(cli);
}

/* --- node lists --- */

static void add_member(Members *members, const Twin *twin, const TwinRow *row)
{
    char address[TWIN_NAME_SIZE];
    Member *member = find_member(members, row->id);
    if (!member) {
        Member added = {.list.words = list_command};
        snprintf(added.id, sizeof(added.id), "%s", row->id);
        array_push(NULL, members, added);
        member = &members->items[members->count - 1];
    }
    member->flags |= row->flags;
    if (row->flags & (FLAG_HANDSHAKE | FLAG_NOADDR) || has_address(member)) return;
    snprintf(address, sizeof(address), "%.*s", (int)strcspn(row->address, "@"), row->address);
    if (!endpoint_parse(address, &member->list.endpoint)) return;
    uint32_t node = twin_find(twin, row->id);
    if (node != TWIN_NO_NODE && twin->nodes.items[node].host_name[0] != '-')
        snprintf(member->host_name, sizeof(member->host_name), "%s",
                 twin->nodes.items[node].host_name);
}

/* Parses a reply to CLUSTER NODES into the sender's table of nodes. Returns NULL if the reply is something else. */
static const TwinView *read_list(Twin *twin, const Text *reply)
{
    Error err;
    if (!twin_read(twin, "reply", (Slice){text_chars(reply), reply->size}, &err)) return NULL;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        if (view->rows.count > 0 && view->id[0] != '\0') return view;
    }
    return NULL;
}

/* Adds the nodes that a member lists in its reply to CLUSTER NODES. The reply is discarded if its sender's ID is not
 * the expected one, since that node could belong to another cluster. */
static void take_list(Members *members, uint32_t index)
{
    Member *member = &members->items[index];
    Twin *twin = twin_create();
    const TwinView *view = member->list.has_reply ? read_list(twin, &member->list.reply) : NULL;
    if (view && index == 0) snprintf(member->id, sizeof(member->id), "%s", view->id);
    member->has_list = view && strcmp(view->id, member->id) == 0;
    if (member->has_list) {
        for (uint32_t i = 0; i < view->rows.count; i++)
            add_member(members, twin, &view->rows.items[i]);
    } else if (view) {
        member->list.has_reply = false;
        text_clear(&member->list.reply);
        text_append(&member->list.reply, "another node answers at this address");
    }
    twin_destroy(twin);
}

/* Sends CLUSTER NODES to the nodes of this round that have not replied yet; with `by_name`, to their host names. */
static bool ask_lists(RedisCli *cli, Members *members, uint32_t round, bool by_name, Error *err)
{
    ARRAY_OF(CliRequest) requests = {0};
    ARRAY_OF(uint32_t) asked = {0};
    for (uint32_t i = 0; i < members->count; i++) {
        const Member *member = &members->items[i];
        CliRequest request = {.endpoint = member->list.endpoint, .words = list_command};
        if (member->round != round || !may_ask(cli, members, i)) continue;
        if (member->list.has_reply || (by_name && member->host_name[0] == '\0')) continue;
        if (by_name) memcpy(request.endpoint.host, member->host_name, ENDPOINT_HOST_SIZE);
        array_push(NULL, &requests, request);
        array_push(NULL, &asked, i);
    }
    bool ok = redis_cli_send(cli, requests.items, requests.count, err);
    for (uint32_t i = 0; i < asked.count; i++) {
        text_deinit(&members->items[asked.items[i]].list.reply);
        members->items[asked.items[i]].list = requests.items[i];
        take_list(members, asked.items[i]);
    }
    array_deinit(NULL, &requests);
    array_deinit(NULL, &asked);
    return ok;
}

/* --- the first node --- */

static const char *remedy_for(const char *cause)
{
    static const char password[] = "set REDISCLI_AUTH, and name the user after --: -- --user NAME";
    static const char tls[] =
        "if the cluster uses TLS, add its options after --: -- --tls --cacert FILE";
    static const char certificates[] =
        "check --cacert, --cert and --key, and that the port uses TLS";
    static const struct {
        const char *part, *remedy;
    } remedies[] = {
        {"NOAUTH", password},
        {"WRONGPASS", password},
        {"NOPERM", "allow this user +cluster|nodes +cluster|info +info +config|get"},
        {"cluster support disabled", "give the address of a cluster node"},
        {"Unrecognized option", "remove that option after --, or name a newer client with --cli"},
        {"SSL", certificates},
        {"TLS", certificates},
        {"reset by peer", tls},
        {"I/O error", tls},
        {"closed the connection", tls},
        {"no answer", "check the address and whether the port uses TLS, or raise --timeout"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(remedies); i++) {
        if (strstr(cause, remedies[i].part)) return remedies[i].remedy;
    }
    return "check the address, or give that of another node";
}

static bool refuse_first(const char *address, const Text *reply, Error *err)
{
    const char *cause = text_chars(reply);
    if (strncmp(cause, "Error: ", strlen("Error: ")) == 0) cause += strlen("Error: ");
    size_t size = strcspn(cause, "\r\n");
    if (size > 0 && cause[size - 1] == '.') size--;
    return error_set(err, "CLUSTER NODES failed at %s (%.*s); %s", address,
                     (int)(size < 160 ? size : 160), cause, remedy_for(cause));
}

/* --- the transcript --- */

static void append_request(const CliRequest *request, Text *out)
{
    endpoint_append(&request->endpoint, out);
    text_append(out, ">");
    for (uint32_t i = 0; i < REQUEST_WORDS && request->words[i]; i++)
        text_append(out, " %s", request->words[i]);
    const char *reply = request->reply.size > 0 ? text_chars(&request->reply) : NOT_ASKED;
    bool is_marked = request->has_reply || strncmp(reply, "Error: ", strlen("Error: ")) == 0;
    text_append(out, "\n%s%s\n", is_marked ? "" : "Error: ", reply);
}

static size_t detail_count(const RedisCli *cli, const Members *members, uint32_t index)
{
    return members->items[index].has_list && may_ask(cli, members, index) ? DETAILS : 0;
}

static bool ask_details(RedisCli *cli, const Members *members, Text *transcript, Error *err)
{
    ARRAY_OF(CliRequest) requests = {0};
    for (uint32_t i = 0; i < members->count; i++) {
        CliRequest request = {.endpoint = members->items[i].list.endpoint};
        for (size_t k = 0; k < detail_count(cli, members, i); k++) {
            request.words = detail_commands[k];
            array_push(NULL, &requests, request);
        }
    }
    bool ok = redis_cli_send(cli, requests.items, requests.count, err);
    uint32_t next = 0;
    for (uint32_t i = 0; i < members->count; i++) {
        if (has_address(&members->items[i])) append_request(&members->items[i].list, transcript);
        for (size_t k = 0; k < detail_count(cli, members, i); k++, next++) {
            append_request(&requests.items[next], transcript);
            text_deinit(&requests.items[next].reply);
        }
    }
    array_deinit(NULL, &requests);
    return ok;
}

/* Makes the new members due in this round, except those with one of the flags. Returns their number. */
static uint32_t begin_round(Members *members, uint32_t round, uint16_t deferred_flags)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < members->count; i++) {
        Member *member = &members->items[i];
        if (member->round > 0 || !has_address(member) || member->flags & deferred_flags) continue;
        member->round = round;
        count++;
    }
    return count;
}

static bool find_members(RedisCli *cli, Members *members, Error *err)
{
    Progress progress = progress_begin();
    bool ok = true;
    for (uint32_t round = 1, done = 0; ok; round++) {
        /* A suspected node comes last, because the lists of the others may flag it as failed. */
        uint32_t due = begin_round(members, round, FLAG_PFAIL);
        if (due == 0) due = begin_round(members, round, 0);
        if (due == 0) break;
        uint32_t end = done + due;
        if (end > TWIN_NODES_MAX) {
            ok = error_set(err, "the cluster has %" PRIu32 " nodes; the limit of a twin is %d", end,
                           TWIN_NODES_MAX);
            break;
        }
        progress_count(&progress, done, end, "nodes", "");
        ok =
            ask_lists(cli, members, round, false, err) && ask_lists(cli, members, round, true, err);
        done = end;
    }
    progress_clear(&progress);
    return ok;
}

bool twin_connect(RedisCli *cli, const char *address, Text *transcript, TwinContacts *contacts,
                  Error *err)
{
    Members members = {0};
    Member first = {.list.words = list_command};
    /* The error message must not repeat a URL, which may contain a password. */
    if (!endpoint_parse(address, &first.list.endpoint))
        return error_set(err, "--connect expects HOST:PORT, as in 10.0.0.1:6379 or [::1]:6379");
    if (!redis_cli_check_options(cli, err)) return false;
    array_push(NULL, &members, first);
    interrupt_catch();
    bool ok = find_members(cli, &members, err);
    if (ok && !members.items[0].has_list)
        ok = refuse_first(address, &members.items[0].list.reply, err);
    ok = ok && ask_details(cli, &members, transcript, err);
    for (uint32_t i = 0; i < members.count; i++) {
        TwinContact contact = {.endpoint = members.items[i].list.endpoint};
        memcpy(contact.id, members.items[i].id, sizeof(contact.id));
        if (detail_count(cli, &members, i) > 0) array_push(NULL, contacts, contact);
        text_deinit(&members.items[i].list.reply);
    }
    array_deinit(NULL, &members);
    return ok && !interrupt_signal;
}
