/* view.c -- see view.h. */
#include "sim/twin/view.h"

#include "sim/base/text/scan.h"
#include "sim/twin/address.h"
#include "sim/twin/read/lines.h"

#include <stdio.h>
#include <string.h>

TwinRow *twin_view_add(TwinView *view, const TwinNode *node, Slice address)
{
    TwinRow row = {.node = TWIN_NO_NODE,
                   .line = node->line,
                   .flags = node->flags,
                   .is_connected = !twin_is_dead(node),
                   .epoch = node->epoch,
                   .first_range = view->ranges.count};
    memcpy(row.id, node->id, sizeof(row.id));
    memcpy(row.primary, node->primary, sizeof(row.primary));
    line_copy(address, row.address, sizeof(row.address));
    row.address[strcspn(row.address, ",")] = '\0';
    for (uint32_t first = bitset_next(node->slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(node->slots, SLOT_COUNT, first);
        array_push(NULL, &view->ranges, (TwinRange){(uint16_t)first, (uint16_t)(end - 1)});
        row.range_count++;
        first = end < SLOT_COUNT ? bitset_next(node->slots, SLOT_COUNT, end) : end;
    }
    array_push(NULL, &view->rows, row);
    return &view->rows.items[view->rows.count - 1];
}

void twin_row_slots(const TwinView *view, const TwinRow *row, uint64_t *slots)
{
    memset(slots, 0, BITSET_WORDS(SLOT_COUNT) * sizeof(*slots));
    for (uint32_t i = 0; i < row->range_count; i++) {
        TwinRange range = view->ranges.items[row->first_range + i];
        bitset_add_range(slots, range.first, (uint32_t)range.last + 1);
    }
}

bool twin_view_field(const TwinView *view, const char *name, Slice *value)
{
    size_t size = strlen(name);
    for (const char *at = text_chars(&view->fields); *at != '\0'; at += strcspn(at, "\n") + 1) {
        if (strncmp(at, name, size) != 0 || at[size] != ':') continue;
        *value = (Slice){at + size + 1, (uint32_t)strcspn(at + size + 1, "\n")};
        return true;
    }
    return false;
}

int64_t twin_view_number(const TwinView *view, const char *name)
{
    Slice value;
    int64_t number;
    return twin_view_field(view, name, &value) && slice_integer(value, &number) && number >= 0
               ? number
               : -1;
}

bool twin_view_address(const char *address, TwinNode *node)
{
    return line_read_address(slice_of(address), node, NULL);
}

bool twin_has_whole_list(const Twin *twin)
{
    for (uint32_t i = 0; i < twin->views.count; i++) {
        if (twin->views.items[i].rows.count > 0 && !twin->views.items[i].is_partial) return true;
    }
    return false;
}

void twin_view_deinit(TwinView *view)
{
    array_deinit(NULL, &view->rows);
    array_deinit(NULL, &view->ranges);
    array_deinit(NULL, &view->moves);
    text_deinit(&view->fields);
    text_deinit(&view->names);
    text_deinit(&view->hosts);
}

/* --- TLS --- */

/* INFO has a line such as "listener2:name=tls,bind=*,port=6379" for each kind of connection. */
static bool listens_only_in_tls(const TwinView *view)
{
    const char *fields = text_chars(&view->fields);
    return strstr(fields, ":name=tls,") && !strstr(fields, ":name=tcp,");
}

bool twin_port_is_tls(const Twin *twin, uint32_t node)
{
    const TwinNode *asked = &twin->nodes.items[node];
    if (asked->is_tls || asked->other_port != 0) return asked->is_tls;
    for (uint32_t i = 0; i < twin->views.count; i++) {
        const TwinView *view = &twin->views.items[i];
        /* A node list that was read over TLS shows the TLS ports. */
        if (view->is_over_tls && view->rows.count > 0) return true;
        /* Assume that either all nodes of a cluster require TLS, or none does. */
        const TwinNode *own = view->node == TWIN_NO_NODE ? asked : &twin->nodes.items[view->node];
        if (listens_only_in_tls(view) || (view->tls_port != 0 && view->tls_port == own->port))
            return true;
    }
    return false;
}

/* --- who reported a view --- */

/* Whether `word` stands in the text, and not as a part of a longer name or number. */
static bool mentions(const char *chars, const char *word)
{
    Slice text = slice_of(chars);
    uint32_t size = (uint32_t)strlen(word);
    for (uint32_t at = scan_find(text, 0, word); size > 0 && at < text.size;
         at = scan_find(text, at + 1, word)) {
        if (!scan_at(text, at - 1, SCAN_ALNUM) && !scan_at(text, at + size, SCAN_ALNUM))
            return true;
    }
    return false;
}

static bool mentions_host(const char *text, const TwinNode *node)
{
    Text label = {0};
    bool announces_name = !node->host_name[0] && twin_ip_kind(node) == IP_NAME;
    const char *name = announces_name ? node->ip : node->host_name;
    text_append(&label, "%.*s", (int)strcspn(name, "."), name);
    bool is_mentioned = mentions(text, node->ip) || mentions(text, text_chars(&label));
    text_deinit(&label);
    return is_mentioned;
}

static bool mentions_port(const char *text, const TwinNode *node)
{
    char port[8];
    snprintf(port, sizeof(port), "%u", node->port);
    return mentions(text, port);
}

/* Returns the node whose host name or IP occurs in `text`. If several or none do, the port decides. Returns
 * TWIN_NO_NODE if that leaves no single node. */
static uint32_t find_mentioned(const Twin *twin, const char *text, uint16_t port)
{
    enum { BY_HOST, BY_BOTH, BY_PORT, WAYS };
    uint32_t found[WAYS] = {0}, count[WAYS] = {0};
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        bool fits[WAYS] = {[BY_HOST] = *text != '\0' && mentions_host(text, node)};
        fits[BY_PORT] = port ? node->port == port || node->other_port == port
                             : *text != '\0' && mentions_port(text, node);
        fits[BY_BOTH] = fits[BY_HOST] && fits[BY_PORT];
        for (int way = 0; way < WAYS; way++) {
            count[way] += fits[way];
            if (fits[way]) found[way] = i;
        }
    }
    if (count[BY_HOST] == 1) return found[BY_HOST];
    int way = count[BY_HOST] > 1 ? BY_BOTH : BY_PORT;
    return count[way] == 1 ? found[way] : TWIN_NO_NODE;
}

/* Returns the node of the nodes.conf in the same folder as `path`, if that folder has exactly one. */
static uint32_t find_neighbour(const Twin *twin, const char *path)
{
    size_t size = (size_t)(text_file_name(path) - path);
    uint32_t found = TWIN_NO_NODE, count = 0;
    for (uint32_t v = 0; size > 0 && v < twin->views.count; v++) {
        const TwinView *view = &twin->views.items[v];
        const char *other = text_chars(&twin->files.items[view->file]);
        bool is_beside = text_file_name(other) == other + size && strncmp(path, other, size) == 0;
        if (view->list != LIST_NODES_CONF || !view->id[0] || !is_beside) continue;
        found = twin_find(twin, view->id);
        count++;
    }
    return count == 1 ? found : TWIN_NO_NODE;
}

static bool is_alone_in_file(const Twin *twin, uint32_t v)
{
    const TwinView *views = twin->views.items;
    return (v == 0 || views[v - 1].file != views[v].file) &&
           (v + 1 == twin->views.count || views[v + 1].file != views[v].file);
}

/* Returns the node whose output twin->views[v] holds, or TWIN_NO_NODE. The most reliable evidence is tried first. */
static uint32_t find_reporter(const Twin *twin, uint32_t v)
{
    const TwinView *view = &twin->views.items[v];
    const char *path = text_chars(&twin->files.items[view->file]);
    uint32_t found = view->id[0] ? twin_find(twin, view->id) : TWIN_NO_NODE;
    for (uint32_t i = 0; found == TWIN_NO_NODE && view->address[0] && i < twin->nodes.count; i++) {
        if (twin_node_is_at(&twin->nodes.items[i], view->address)) found = i;
    }
    if (found == TWIN_NO_NODE && view->names.size > 0)
        found = find_mentioned(twin, text_chars(&view->names), view->port);
    if (found == TWIN_NO_NODE) found = find_mentioned(twin, text_chars(&view->hosts), view->port);
    if (found == TWIN_NO_NODE) found = find_mentioned(twin, view->address, view->port);
    if (found != TWIN_NO_NODE || !is_alone_in_file(twin, v)) return found;
    found = find_mentioned(twin, path, 0);
    return found != TWIN_NO_NODE ? found : find_neighbour(twin, path);
}

void twin_views_resolve(Twin *twin)
{
    for (uint32_t v = 0; v < twin->views.count; v++) {
        TwinView *view = &twin->views.items[v];
        view->node = find_reporter(twin, v);
        for (uint32_t i = 0; i < view->rows.count; i++)
            view->rows.items[i].node = twin_find(twin, view->rows.items[i].id);
    }
}
