/* labels.c -- see labels.h. */
#include "sim/cluster/labels.h"

#include "sim/config/rule.h"

#include <string.h>

#define EXTENSION_HEADER_BYTES 8u
#define EXTENSION_ALIGNMENT    8u
#define NUMBER_BYTES           4u

static const struct {
    const char *directive, *field; /* an announced value's names in redis.conf and nodes.conf */
    Rule rule; /* the version rule under which nodes announce the value; RULE_COUNT: always */
    bool is_number;
} rows[LABEL_COUNT] = {
    [LABEL_HOSTNAME] = {"cluster-announce-hostname", NULL, RULE_COUNT, false},
    [LABEL_NODENAME] = {"cluster-announce-human-nodename", "nodename", RULE_HUMAN_NODENAME, false},
    [LABEL_CLIENT_IPV4] = {"cluster-announce-client-ipv4", "client-ipv4", RULE_CLIENT_ADDRESS,
                           false},
    [LABEL_CLIENT_IPV6] = {"cluster-announce-client-ipv6", "client-ipv6", RULE_CLIENT_ADDRESS,
                           false},
    [LABEL_CLIENT_PORT] = {"cluster-announce-client-port", "client-tcp-port", RULE_CLIENT_ADDRESS,
                           true},
    [LABEL_CLIENT_TLS_PORT] = {"cluster-announce-client-tls-port", "client-tls-port",
                               RULE_CLIENT_ADDRESS, true},
    [LABEL_ZONE] = {"availability-zone", "availability-zone", RULE_AVAILABILITY_ZONE, false},
    [LABEL_PRIORITY] = {"cluster-replica-priority", "replica-priority", RULE_REPLICA_PRIORITY,
                        true},
};

const char *label_directive(Label label)
{
    return rows[label].directive;
}

const char *label_field(Label label)
{
    return rows[label].field;
}

/* --- the labels of one node --- */

static bool is_set(uint32_t label, Slice value)
{
    return value.size > 0 && !(rows[label].is_number && slice_is(value, "0"));
}

static bool has_values(const Labels *labels, const Slice *values)
{
    for (uint32_t i = 0; i < LABEL_COUNT; i++) {
        const char *value = labels ? labels->values[i] : NULL;
        if (value ? !slice_equal(slice_of(value), values[i]) : is_set(i, values[i])) return false;
    }
    return true;
}

const Labels *labels_make(const Slice *values, const Labels *old, Mem *mem)
{
    if (has_values(NULL, values)) return NULL;
    if (has_values(old, values)) return old;
    Labels *labels = mem_alloc(mem, sizeof(*labels));
    for (uint32_t i = 0; i < LABEL_COUNT; i++) {
        if (!is_set(i, values[i])) continue;
        char *chars = mem_alloc(mem, values[i].size + 1);
        memcpy(chars, values[i].chars, values[i].size);
        chars[values[i].size] = '\0';
        labels->values[i] = chars;
    }
    return labels;
}

/* --- the table of a node --- */

static const Labels *labels_of(const LabelTable *table, PeerRef ref)
{
    return !(ref & PEER_HANDSHAKE) && ref < table->size ? table->items[ref] : NULL;
}

const char *labels_get(const LabelTable *table, PeerRef ref, Label label)
{
    const Labels *labels = labels_of(table, ref);
    return labels && (table->understood >> label & 1) ? labels->values[label] : NULL;
}

int64_t labels_priority(const LabelTable *table, PeerRef ref)
{
    int64_t priority;
    const char *text = labels_get(table, ref, LABEL_PRIORITY);
    return text && slice_integer(slice_of(text), &priority) ? priority : 0;
}

void labels_forget(LabelTable *table, NodeId node)
{
    if (node < table->size) table->items[node] = NULL;
}

static void resize(LabelTable *table, uint32_t size, Mem *mem)
{
    size_t item_size = sizeof(const Labels *);
    table->items = (const Labels **)mem_resize(mem, (void *)table->items, table->size * item_size,
                                               size * item_size);
    for (uint32_t i = table->size; i < size; i++) table->items[i] = NULL;
    table->size = size;
}

void labels_deinit(LabelTable *table, Mem *mem)
{
    mem_free(mem, (void *)table->items, table->size * sizeof(const Labels *));
    *table = (LabelTable){0};
}

void labels_copy(LabelTable *to, const LabelTable *from, Mem *mem)
{
    labels_deinit(to, mem);
    if (from->size == 0) return;
    resize(to, from->size, mem);
    for (uint32_t i = 0; i < from->size; i++) to->items[i] = from->items[i];
    to->understood = from->understood;
}

/* --- heartbeats --- */

static uint32_t understood_under(const Rules *rules)
{
    uint32_t bits = 0;
    for (uint32_t i = 0; i < LABEL_COUNT; i++) {
        if (rows[i].rule == RULE_COUNT || rule_on(rules, rows[i].rule)) bits |= 1u << i;
    }
    return bits;
}

void labels_put(LabelTable *table, NodeId node, const Slice *values, const Rules *rules, Mem *mem)
{
    const Labels *labels = labels_make(values, labels_of(table, node), mem);
    if (!labels) return;
    if (node >= table->size) resize(table, (node / 16u + 1) * 16, mem);
    table->items[node] = labels;
    table->understood = understood_under(rules);
}

/* Since Redis 7.2, a change in what a peer announces (such as its host name) is saved to nodes.conf at once; 7.0 waits
 * for the next save. Simplified: this uses what the sender announces now, not at the time of sending. */
void labels_hear(Node *self, NodeId sender, NodeEnv *env)
{
    LabelTable *table = &self->labels;
    const Labels *labels = env->directory->nodes.items[sender].labels;
    table->understood = understood_under(env->rules);
    if (labels_of(table, sender) == labels) return;
    if (sender >= table->size) resize(table, (sender / 16u + 1) * 16, env->mem);
    table->items[sender] = labels;
    if (rule_on(env->rules, RULE_HUMAN_NODENAME)) self->before_sleep |= SLEEP_SAVE;
}

uint32_t labels_bytes(const Node *self)
{
    uint32_t bytes = 0;
    for (uint32_t i = 0; i < LABEL_COUNT; i++) {
        const char *value = labels_get(&self->labels, self->self, (Label)i);
        if (!value) continue;
        uint32_t size = rows[i].is_number ? NUMBER_BYTES : (uint32_t)strlen(value) + 1;
        bytes += EXTENSION_HEADER_BYTES +
                 (size + EXTENSION_ALIGNMENT - 1) / EXTENSION_ALIGNMENT * EXTENSION_ALIGNMENT;
    }
    return bytes;
}

/* --- what clients and nodes.conf show --- */

static void append_field(const LabelTable *table, NodeId node, Label label, Text *out)
{
    const char *value = table ? labels_get(table, node, label) : NULL;
    if (value) text_append(out, ",%s=%s", rows[label].field, value);
}

void labels_append_fields(const LabelTable *table, NodeId node, uint16_t tls_port, Text *out)
{
    for (uint32_t i = LABEL_COUNT - 1; i > LABEL_NODENAME; i--)
        append_field(table, node, (Label)i, out);
    text_append(out, ",tls-port=%u", tls_port);
    append_field(table, node, LABEL_NODENAME, out);
}

AddrState labels_client_addr(const Node *self, PeerRef ref, const AddrState *addr,
                             ClientSide client)
{
    int64_t port;
    bool is_tls = self->is_tls != client.uses_other_port;
    const char *ip_text =
        labels_get(&self->labels, ref, client.is_v6 ? LABEL_CLIENT_IPV6 : LABEL_CLIENT_IPV4);
    const char *port_text =
        labels_get(&self->labels, ref, is_tls ? LABEL_CLIENT_TLS_PORT : LABEL_CLIENT_PORT);
    /* A node that has announced only one port is listed with that port for both plain and TLS clients. */
    AddrState shown =
        client.uses_other_port && addr->other_port != 0 ? addr_swap_ports(addr) : *addr;
    if (ip_text) addr_set_ip(&shown, slice_of(ip_text));
    if (port_text && slice_integer(slice_of(port_text), &port)) shown.port = (uint16_t)port;
    return shown;
}

const char *labels_endpoint(const Node *self, NodeId node, const char *ip)
{
    const char *name = labels_get(&self->labels, node, LABEL_HOSTNAME);
    if (self->endpoint == ENDPOINT_HOSTNAME) return name ? name : "?";
    return self->endpoint == ENDPOINT_IP ? ip : "";
}
