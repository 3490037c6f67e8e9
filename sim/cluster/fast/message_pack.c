/* message_pack.c -- This file packs and unpacks bus messages that wait long, to save memory (message_pack.h). */
#include "sim/cluster/fast/message_pack.h"

#include <stddef.h>
#include <string.h>

#define WORD_SIZE    sizeof(uint32_t)
#define HEADER_WORDS (sizeof(Msg) / WORD_SIZE)
/* The node flags that a packed gossip entry can hold: all that a node with an address can have after its handshake. */
#define PACKED_FLAGS 0x0F0Fu

static_assert(HEADER_WORDS <= 56 && sizeof(Msg) % WORD_SIZE == 0, "a bit for each word");

/* Returns gossip entry `index` of the message's own array. Its flags are 0 if the message stores none (BriefEntry). */
static inline GossipEntry own_entry(const Msg *msg, uint32_t index)
{
    if (!msg->flag_row) return msg->gossip[index];
    return (GossipEntry){.node = msg->brief[index].node,
                         .pong_s = msg->base_s + msg->brief[index].second};
}

/* Writes the nonzero 32-bit words of the Msg struct to packed->bytes, and returns a pointer past the last one. */
static uint8_t *pack_header(Msg header, uint32_t base_s, PackedMsg *packed)
{
    uint8_t *at = packed->bytes;
    uint32_t words[HEADER_WORDS];
    uint64_t used = 0;
    header.gossip = NULL;
    header.brief = NULL;
    header.base_s = base_s;
    memcpy(words, &header, sizeof(words));
    for (uint32_t i = 0; i < HEADER_WORDS; i++) {
        if (words[i] == 0) continue;
        memcpy(at, &words[i], WORD_SIZE);
        at += WORD_SIZE;
        used |= UINT64_C(1) << i;
    }
    packed->header_words = used & UINT64_MAX >> 8;
    return at;
}

size_t msg_pack(const Msg *msg, PackedMsg *packed)
{
    const Msg header = *msg;
    uint32_t count = msg_own_entries(msg), nodes = 1, all_flags = 0, first = UINT32_MAX, last = 0;
    if (count > PACKED_ENTRIES_MAX) return 0;
    for (uint32_t i = 0; i < count; i++) {
        GossipEntry entry = own_entry(&header, i);
        nodes |= entry.node;
        all_flags |= entry.flags;
        if (entry.pong_s < first) first = entry.pong_s;
        if (entry.pong_s > last) last = entry.pong_s;
    }
    uint8_t node_bits = (uint8_t)(32 - __builtin_clz(nodes));
    if (last - first > 0xFFFFu >> node_bits || all_flags & ~PACKED_FLAGS) return 0;

    packed->node_bits = node_bits;
    uint8_t *at = pack_header(header, first, packed), *end = at + count * sizeof(uint16_t);
    for (uint32_t i = 0; i < count; i++) {
        GossipEntry entry = own_entry(&header, i);
        uint16_t word = (uint16_t)((entry.pong_s - first) << node_bits | entry.node);
        memcpy(at + i * sizeof(word), &word, sizeof(word));
        if (!header.flag_row) *end++ = (uint8_t)(entry.flags | entry.flags >> 4);
    }
    return offsetof(PackedMsg, bytes) + (size_t)(end - packed->bytes);
}

void msg_unpack(const PackedMsg *packed, Msg *msg, GossipEntry *entries)
{
    const uint8_t *at = packed->bytes;
    memset(msg, 0, sizeof(*msg));
    for (uint64_t left = packed->header_words; left != 0; left &= left - 1, at += WORD_SIZE)
        memcpy((char *)msg + (size_t)__builtin_ctzll(left) * WORD_SIZE, at, WORD_SIZE);
    msg->gossip = entries;
    msg->brief = (BriefEntry *)(void *)entries;

    const uint32_t count = msg_own_entries(msg), node_bits = packed->node_bits;
    const uint8_t *flags = at + count * sizeof(uint16_t);
    for (uint32_t i = 0; i < count; i++) {
        uint16_t word;
        memcpy(&word, at + i * sizeof(word), sizeof(word));
        BriefEntry entry = {(NodeId)(word & ((1u << node_bits) - 1)),
                            (uint16_t)(word >> node_bits)};
        if (msg->flag_row) {
            msg->brief[i] = entry;
            continue;
        }
        uint16_t all = (uint16_t)((flags[i] | (uint32_t)flags[i] << 4) & PACKED_FLAGS);
        entries[i] = (GossipEntry){entry.node, all, msg->base_s + entry.second};
    }
}
