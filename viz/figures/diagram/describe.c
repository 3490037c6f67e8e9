/* describe.c -- see describe.h. Objects such as nodes and keys are described in words; other objects contribute only
 * their texts. */
#include "viz/figures/diagram/describe.h"

#include <string.h>

static const char *host_name(const Model *model, HostId host)
{
    return host < model->state.hosts.count ? model->state.hosts.items[host].name : "no node";
}

/* Does the sentence end with these words, as "n1 is a primary" does with the label "primary"? */
static bool ends_with_words(const Text *sentence, const char *chars, uint32_t size)
{
    if (sentence->size <= size) return false;
    const char *end = sentence->chars + sentence->size - size;
    return end[-1] == ' ' && memcmp(end, chars, size) == 0;
}

/* Appends the texts that the object draws, except its `name`, each after `separator`. */
static void append_texts(const Diagram *still, const DiagramObject *object, const char *name,
                         const char *separator, Text *out)
{
    for (uint32_t i = 0; i < object->count; i++) {
        const DrawItem *item = &still->list.items.items[object->first + i];
        if (item->kind != DRAW_TEXT || item->count == 0) continue;
        const char *chars = still->list.chars.items + item->first;
        if (strlen(name) == item->count && memcmp(name, chars, item->count) == 0) continue;
        if (object->kind == OBJECT_NODE && ends_with_words(out, chars, item->count)) continue;
        text_append(out, "%s%.*s", out->size > 0 ? separator : "", (int)item->count, chars);
    }
}

static void describe_node(const Model *model, const DiagramObject *node, Text *out)
{
    bool is_server = node->host < model->state.hosts.count &&
                     !state_in_cluster(&model->state.hosts.items[node->host]);
    text_append(out, "%s %s", node->name,
                node->state & NODE_STATE_DOWN      ? "is down"
                : node->state & NODE_STATE_UNKNOWN ? "is not revealed"
                : node->state == NODE_REPLICATES   ? "is a replica"
                : is_server                        ? "is a server"
                : node->state == NODE_OWNS_SLOTS   ? "is a primary"
                                                   : "has no slots");
}

static void describe_key(const Model *model, const DiagramObject *key, Text *out)
{
    static const char *const states[] = {
        [KEY_SHOWN] = "",           [KEY_HIGHLIGHTED] = "",      [KEY_MISSED] = ", not found",
        [KEY_STALE] = ", is stale", [KEY_AT_RISK] = ", at risk", [KEY_LOST] = ", lost"};
    if (key->state == KEY_ABSENT || key->state >= ARRAY_LENGTH(states) || !key->name[0]) return;
    text_append(out, "Key %s%s%s", key->name, key->value[0] ? " = " : "", key->value);
    if (key->host != HOST_NONE) text_append(out, " on %s", host_name(model, key->host));
    text_append(out, "%s", states[key->state]);
}

static void describe_range(const Model *model, const DiagramObject *range, Text *out)
{
    static const char *const states[] = {
        [RANGE_OWNED] = "owned by",           [RANGE_COPY] = "in the slot map at",
        [RANGE_PLANNED] = "planned for",      [RANGE_UNREACHABLE] = "unreachable at",
        [RANGE_NOT_SERVED] = "not served by", [RANGE_SERVED] = "served by",
        [RANGE_AT_RISK] = "at risk on",       [RANGE_PAUSED] = "paused by",
        [RANGE_WAITING] = "waiting for",      [RANGE_REFUSED] = "refused by"};
    if (range->state >= ARRAY_LENGTH(states)) return;
    if (range->first_slot == range->last_slot) text_append(out, "Slot %u", range->first_slot);
    else text_append(out, "Slots %u to %u", range->first_slot, range->last_slot);
    if (range->host == HOST_NONE) text_append(out, ": no owner");
    else text_append(out, ": %s %s", states[range->state], host_name(model, range->host));
}

/* Appends a description of the message whose label is `pill`. A label that has a host is a vote from that host. */
static void describe_message(const Diagram *still, const Model *model, const DiagramObject *pill,
                             Text *out)
{
    if (pill->host != HOST_NONE) {
        text_append(out, "A vote from %s", host_name(model, pill->host));
        return;
    }
    text_append(out, "Message");
    append_texts(still, pill, "", " ", out);
}

static void describe_object(const Diagram *still, const Model *model, const DiagramObject *object,
                            Text *out)
{
    switch ((int)object->kind) {
    case OBJECT_NODE:
        if (object->zoom > 0) break; /* skip unnamed small nodes: there can be thousands */
        describe_node(model, object, out);
        append_texts(still, object, object->name, ", ", out);
        break;
    case OBJECT_CLIENT:
        text_append(out, "%s %s", object->host == HOST_NONE ? "The operator" : "Client",
                    object->host == HOST_NONE ? "with redis-cli" : object->name);
        append_texts(still, object, object->name, ", ", out);
        break;
    case OBJECT_KEY: describe_key(model, object, out); break;
    case OBJECT_RANGE: describe_range(model, object, out); break;
    case OBJECT_PARTITION: text_append(out, "A partition"); break;
    case OBJECT_PILL: describe_message(still, model, object, out); break;
    case OBJECT_FLAG:
        if (object->host != HOST_NONE) text_append(out, "%s:", host_name(model, object->host));
        append_texts(still, object, "", " ", out);
        break;
    default: append_texts(still, object, "", " ", out); break;
    }
}

void diagram_describe(const Diagram *still, const Model *model, Text *out)
{
    Text sentence = {0};
    for (uint32_t i = 0; i < still->objects.count; i++) {
        text_clear(&sentence);
        describe_object(still, model, &still->objects.items[i], &sentence);
        if (sentence.size == 0) continue;
        text_append(out, "%s%s%s", out->size > 0 ? " " : "", sentence.chars,
                    strchr(".?:", sentence.chars[sentence.size - 1]) ? "" : ".");
    }
    text_deinit(&sentence);
}
