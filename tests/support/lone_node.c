/* lone_node.c -- see lone_node.h. */
#include "tests/support/lone_node.h"

#include "sim/base/assert.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/slots.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void make_identities(LoneNode *lone)
{
    for (uint32_t i = 0; i < LONE_NODES; i++) {
        NodeEntry entry = {.host = (HostId)i, .addr = i + 1};
        char id[NODE_ID_SIZE + 1];
        snprintf(id, sizeof(id), "%04" PRIx32 "%036d", i, 0);
        memcpy(entry.id, id, NODE_ID_SIZE);
        array_push(NULL, &lone->directory.nodes, entry);
        lone->addrs[i + 1] = (AddrState){.ip = 0x0A000000 + i, .port = 7000, .bus_port = 17000};
    }
    lone->addr_count = LONE_NODES + 1;
}

LoneNode *lone_create(void)
{
    LoneNode *lone = mem_alloc(NULL, sizeof(*lone));
    Error err = {{0}};
    make_identities(lone);
    lone->msgs = msgpool_create(NULL);
    lone->slots = bitpool_create(NULL, SLOT_COUNT);
    lone->rng = rng_derive(1, "lone", 0);
    SIM_ASSERT(rules_profile("redis-7.0", &lone->rules, &err));
    lone->config = config_default();
    lone->config.node_timeout_ms = 2000;
    lone->facts = (NodeFacts){.repl_offset = 100, .repl_link_up = true, .repl_target_set = true};
    lone->facts.repl_last_io_s = LONE_START_MS / 1000;
    lone->env = (NodeEnv){
        .now = (SimTime)(LONE_START_MS - NODE_CLOCK_BASE_MS) * SIM_MS,
        .now_ms = LONE_START_MS,
        .rng = &lone->rng,
        .facts = &lone->facts,
        .rules = &lone->rules,
        .directory = &lone->directory,
        .msgs = lone->msgs,
        .slots = lone->slots,
        .level = 2,
        .out = &lone->out,
    };
    NodeDisk disk = {.self = NODE_NONE};
    lone->node = node_create(LONE_SELF, LONE_SELF + 1, LONE_SELF, &lone->config, &disk, &lone->env);
    lone->node->knows_ip = true;
    lone->node->before_sleep = 0;
    lone_clear(lone);
    return lone;
}

void lone_destroy(LoneNode *lone)
{
    lone_clear(lone);
    CU_ASSERT_EQUAL(msgpool_live(lone->msgs), 0);
    node_destroy(lone->node, NULL);
    msgpool_destroy(lone->msgs);
    bitpool_destroy(lone->slots);
    array_deinit(NULL, &lone->directory.nodes);
    effect_list_deinit(&lone->out);
    text_deinit(&lone->reply);
    mem_free(NULL, lone, sizeof(*lone));
}

void lone_wait(LoneNode *lone, uint32_t ms)
{
    lone->env.now_ms += ms;
    lone->env.now += ms * SIM_MS;
}

/* --- records --- */

static void need_record(LoneNode *lone, NodeId node, uint16_t flags)
{
    if (peer_known(lone->node, node)) return;
    peer_add(lone->node, node, node + 1u, flags, &lone->env);
    peer_set_link(lone->node, node, 2u * node, PLINK_CONNECTED, &lone->env);
}

void lone_primary(LoneNode *lone, NodeId node, uint64_t epoch, const char *ranges)
{
    need_record(lone, node, FLAG_PRIMARY);
    peer_make_primary(lone->node, node, &lone->env);
    peer_set_epoch(lone->node, node, epoch, &lone->env);
    slots_assign(lone->node, lone_slots(lone, ranges), node, &lone->env);
    lone->node->before_sleep = 0;
    lone_clear(lone);
}

void lone_replica(LoneNode *lone, NodeId node, NodeId primary, uint64_t offset)
{
    need_record(lone, node, FLAG_REPLICA);
    peer_make_replica(lone->node, node, primary, &lone->env);
    peer_set_offset(lone->node, node, offset, &lone->env);
    lone->node->before_sleep = 0;
    lone_clear(lone);
}

void lone_flag(LoneNode *lone, NodeId node, uint16_t flags, bool on)
{
    uint16_t now = lone->node->peers[node].flags;
    peer_set_flags(lone->node, node, on ? now | flags : now & (uint16_t)~flags, &lone->env);
    lone_clear(lone);
}

void lone_be_primary(LoneNode *lone, uint64_t epoch, const char *ranges)
{
    lone_primary(lone, LONE_SELF, epoch, ranges);
}

void lone_be_replica(LoneNode *lone, NodeId primary)
{
    peer_make_replica(lone->node, LONE_SELF, primary, &lone->env);
    lone->node->before_sleep = 0;
    lone_clear(lone);
}

void lone_epochs(LoneNode *lone, uint64_t current, uint64_t last_vote)
{
    self_set_epochs(lone->node, current, last_vote, &lone->env);
    lone_clear(lone);
}

/* --- slots and messages --- */

LoneNode *lone_create_replica(void)
{
    LoneNode *lone = lone_create();
    lone_primary(lone, 6, 3, "0-5460");
    lone_primary(lone, 7, 1, "5461-10922");
    lone_primary(lone, 8, 2, "10923-16383");
    lone_be_replica(lone, 6);
    lone_epochs(lone, 3, 0);
    return lone;
}

SlotsId lone_slots(LoneNode *lone, const char *ranges)
{
    uint64_t words[BITSET_WORDS(SLOT_COUNT)];
    Error err = {{0}};
    bool read = text_parse_ranges(ranges, words, SLOT_COUNT, &err);
    SIM_ASSERT(read);
    return bitpool_intern(lone->slots, words);
}

const char *lone_ranges(LoneNode *lone, NodeId node)
{
    text_clear(&lone->reply);
    text_append_ranges(&lone->reply, bitpool_words(lone->slots, lone->node->peers[node].slots),
                       SLOT_COUNT, ' ');
    return text_chars(&lone->reply);
}

Msg lone_msg(LoneNode *lone, MsgKind kind, NodeId sender)
{
    const Peer *peer = &lone->node->peers[sender];
    const Peer *spoken_for = peer->primary == NODE_NONE ? peer : &lone->node->peers[peer->primary];
    return (Msg){.kind = kind,
                 .sender = sender,
                 .replica_of = peer->primary,
                 .current_epoch = lone->node->current_epoch,
                 .config_epoch = spoken_for->epoch,
                 .offset = peer->offset,
                 .slots = spoken_for->slots,
                 .addr = peer->addr,
                 .flags = peer->flags,
                 .state = STATE_OK,
                 .subject = NODE_NONE};
}

/* --- wishes and notes --- */

static bool carries_msg(const Effect *effect)
{
    return effect->kind == EFFECT_SEND || effect->kind == EFFECT_SEND_LINK;
}

void lone_clear(LoneNode *lone)
{
    for (uint32_t i = 0; i < lone->out.items.count; i++) {
        const Effect *effect = &lone->out.items.items[i];
        if (carries_msg(effect)) msg_release(lone->msgs, effect->u.msg);
    }
    array_clear(&lone->out.items);
    array_clear(&lone->out.records);
}

uint32_t lone_effects(const LoneNode *lone, EffectKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < lone->out.items.count; i++)
        count += lone->out.items.items[i].kind == kind;
    return count;
}

const Effect *lone_effect(const LoneNode *lone, EffectKind kind)
{
    for (uint32_t i = lone->out.items.count; i-- > 0;) {
        if (lone->out.items.items[i].kind == kind) return &lone->out.items.items[i];
    }
    return NULL;
}

uint32_t lone_notes(const LoneNode *lone, TraceType type)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < lone->out.records.count; i++)
        count += lone->out.records.items[i].type == type;
    return count;
}

const TraceRecord *lone_note(const LoneNode *lone, TraceType type)
{
    for (uint32_t i = lone->out.records.count; i-- > 0;) {
        if (lone->out.records.items[i].type == type) return &lone->out.records.items[i];
    }
    return NULL;
}

static bool is_sent(const LoneNode *lone, const Effect *effect, MsgKind kind)
{
    return carries_msg(effect) && msg_at(lone->msgs, effect->u.msg)->kind == kind;
}

uint32_t lone_sent(const LoneNode *lone, MsgKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < lone->out.items.count; i++) {
        count += is_sent(lone, &lone->out.items.items[i], kind);
    }
    return count;
}

const Msg *lone_message(const LoneNode *lone, MsgKind kind)
{
    for (uint32_t i = lone->out.items.count; i-- > 0;) {
        const Effect *effect = &lone->out.items.items[i];
        if (is_sent(lone, effect, kind)) return msg_at(lone->msgs, effect->u.msg);
    }
    return NULL;
}

bool lone_sent_to(const LoneNode *lone, MsgKind kind, NodeId node)
{
    for (uint32_t i = 0; i < lone->out.items.count; i++) {
        const Effect *effect = &lone->out.items.items[i];
        if (effect->kind == EFFECT_SEND && effect->ref == node && is_sent(lone, effect, kind))
            return true;
    }
    return false;
}

/* --- commands --- */

static AddrId resolve(void *state, const AddrState *addr)
{
    LoneNode *lone = state;
    for (AddrId i = 1; i < lone->addr_count; i++) {
        if (addr_equal(&lone->addrs[i], addr)) return i;
    }
    SIM_ASSERT(lone->addr_count < ARRAY_LENGTH(lone->addrs));
    lone->addrs[lone->addr_count] = *addr;
    return lone->addr_count++;
}

/* Cuts `line` into words, "#5" replaced by an ID; they point into `chars`. */
static void cut_words(const LoneNode *lone, const char *line, Text *chars, Slices *words)
{
    Text whole = {0};
    for (const char *at = line; *at; at++) {
        if (*at != '#') {
            text_append(&whole, "%c", *at);
            continue;
        }
        uint32_t node = 0;
        for (; at[1] >= '0' && at[1] <= '9'; at++) node = node * 10 + (uint32_t)(at[1] - '0');
        text_append(&whole, "%.40s", lone->directory.nodes.items[node].id);
    }
    bool balanced = resp_split_line((Slice){text_chars(&whole), whole.size}, words, chars, NULL);
    SIM_ASSERT(balanced);
    text_deinit(&whole);
}

/* A RESET HARD there takes the last identity there is. */
static NodeId identify(void *state, HostId host)
{
    const LoneNode *lone = state;
    SIM_ASSERT(host == lone->node->host);
    return (NodeId)(lone->directory.nodes.count - 1);
}

const char *lone_command(LoneNode *lone, const char *line)
{
    AdminResolver resolver = {
        .state = lone, .identify = identify, .resolve = resolve, .unix_base_ms = 1700000000000};
    Slices words = {0};
    Text chars = {0};
    Reply reply = {.protocol = 2};
    RespValues values = {0};
    Error err;
    uint32_t used;
    text_clear(&lone->reply);
    cut_words(lone, line, &chars, &words);
    bool done = admin_cluster_command(lone->node, words.count, words.items, &resolver, lone->addrs,
                                      &reply, &lone->env);
    SIM_ASSERT(done); /* there are no keys */
    resp_read((Slice){text_chars(&reply.out), reply.out.size}, &values, &used, &err, NULL);
    resp_plain_text(&values, &lone->reply);
    array_deinit(NULL, &values);
    array_deinit(NULL, &words);
    reply_deinit(&reply);
    text_deinit(&chars);
    return text_chars(&lone->reply);
}

/* --- checks --- */

bool lone_is_consistent(const LoneNode *lone)
{
    const Node *node = lone->node;
    uint64_t assigned = 0;
    for (uint32_t s = 0; s < SLOT_COUNT; s++) {
        NodeId owner = node->owner[s];
        assigned += owner != NODE_NONE;
        for (NodeId i = 0; i < LONE_NODES; i++) {
            if (!peer_known(node, i)) continue;
            bool has = bitset_has(bitpool_words(lone->slots, node->peers[i].slots), s);
            if (has != (owner == i)) return false;
        }
    }
    for (NodeId i = 0; i < LONE_NODES; i++) {
        if (!peer_known(node, i)) continue;
        if (node->peers[i].slot_count != bitpool_members(lone->slots, node->peers[i].slots))
            return false;
    }
    node_check_slow(node, lone->slots);
    return assigned == node->derived.assigned;
}

void expect_equal(const char *row, const char *what, uint64_t got, uint64_t want, const char *file,
                  int line)
{
    char text[256];
    snprintf(text, sizeof(text), "%s: %s is %" PRIu64 ", want %" PRIu64, row, what, got, want);
    CU_assertImplementation(got == want, (unsigned)line, text, file, "", CU_FALSE);
}

void expect_text(const char *row, const char *got, const char *want, const char *file, int line)
{
    char text[1500];
    snprintf(text, sizeof(text), "%.100s: got \"%.650s\", want \"%.650s\"", row, got, want);
    CU_assertImplementation(strcmp(got, want) == 0, (unsigned)line, text, file, "", CU_FALSE);
}
