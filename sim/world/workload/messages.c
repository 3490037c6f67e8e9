/* messages.c -- This file buffers the Pub/Sub messages on a script's connection until it reads them (messages.h). */
#include "sim/world/workload/messages.h"

#include "sim/world/world.h"

#include <string.h>

typedef struct MessageHead {
    SimTime time;
    uint64_t size;
} MessageHead;

static const char *const message_kinds[] = {"message", "pmessage", "smessage", NULL};
static const char *const confirmation_kinds[] = {
    "subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe", NULL};

/* Returns the entry of `kinds` that names this Pub/Sub reply, such as "message" or "subscribe", or NULL. */
static const char *kind_of(const RespValues *values, const char *const *kinds)
{
    const RespValue *root = &values->items[0];
    bool is_list = root->kind == RESP_ARRAY || root->kind == RESP_PUSH;
    if (!is_list || root->count < 3 || root[1].kind != RESP_BULK) return NULL;
    while (*kinds && !slice_is(root[1].text, *kinds)) kinds++;
    return *kinds;
}

static bool is_command(Slice line, const char *name)
{
    Slices words = {0};
    Text scratch = {0};
    bool is = resp_split_line(line, &words, &scratch, NULL) && words.count > 0 &&
              slice_is(words.items[0], name);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return is;
}

static void keep(Sim *sim, Messages *messages, Slice bytes)
{
    Text *unread = &messages->unread;
    MessageHead head = {sim->now, bytes.size};
    uint32_t size = unread->size - messages->first;
    sim->notice_count++;
    if (size > 0 && size + sizeof(head) + bytes.size > MESSAGES_UNREAD_MAX) {
        messages->dropped += messages->dropped < UINT32_MAX;
        return;
    }
    if (messages->first > size) { /* most of the buffer has been read, so compact it */
        memmove(unread->chars, unread->chars + messages->first, size);
        text_cut(unread, size);
        messages->first = 0;
    }
    unread->mem = sim->mem;
    text_append_bytes(unread, &head, sizeof(head));
    text_append_bytes(unread, bytes.chars, bytes.size);
}

/* Notes from a reply to (UN)SUBSCRIBE whether subscriptions remain. Sharded channels are counted separately. */
static void note_confirmation(Messages *messages, const RespValues *values, const char *kind)
{
    const RespValue *root = &values->items[0];
    bool is_sharded = strcmp(kind, "ssubscribe") == 0 || strcmp(kind, "sunsubscribe") == 0;
    bool has_any = root->kind == RESP_ARRAY && root[3].integer > 0;
    if (is_sharded) messages->has_shard_channels = has_any;
    else messages->has_channels = has_any;
}

bool messages_take(Sim *sim, Messages *messages, const RespValues *values, Slice bytes,
                   Slice command, const char **confirmed)
{
    const RespValue *root = &values->items[0];
    const char *before = *confirmed, *kind = kind_of(values, confirmation_kinds);
    bool is_pushed = root->kind == RESP_PUSH || command.size == 0 || messages->has_channels ||
                     messages->has_shard_channels;
    *confirmed = NULL;
    if (root->kind == RESP_STATUS && slice_is(root->text, "reset"))
        messages->has_channels = messages->has_shard_channels = false;
    if (is_pushed && kind_of(values, message_kinds)) {
        keep(sim, messages, bytes);
        return true;
    }
    if (!kind) return false;
    bool is_reply = is_command(command, kind);
    if (!is_reply && !is_pushed) return false;
    note_confirmation(messages, values, kind);
    if (is_reply || kind == before) *confirmed = kind;
    else keep(sim, messages, bytes); /* an unrequested SUNSUBSCRIBE counts as a message */
    return !is_reply;
}

ReceiveStatus sim_next_message(Sim *sim, uint32_t conn, ReceivedMessage *message)
{
    if (conn == 0 || conn > sim->conn_count) return RECEIVE_CLOSED;
    Conn *on = conns_at(sim, conn);
    Messages *messages = &on->messages;
    MessageHead head;
    *message = (ReceivedMessage){.dropped = messages->dropped};
    messages->dropped = 0;
    if (message->dropped > 0) return RECEIVE_OVERFLOW;
    if (messages->first == messages->unread.size) {
        if (on->near != LINK_NONE) return RECEIVE_NONE;
        return on->outcome == CALL_REFUSED ? RECEIVE_REFUSED : RECEIVE_CLOSED;
    }
    const char *at = messages->unread.chars + messages->first;
    memcpy(&head, at, sizeof(head));
    message->time = head.time;
    message->resp = (Slice){at + sizeof(head), (uint32_t)head.size};
    messages->first += (uint32_t)(sizeof(head) + head.size);
    return RECEIVE_READ;
}
