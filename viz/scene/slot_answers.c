/* slot_answers.c -- see slot_answers.h. */
#include "viz/scene/slot_answers.h"

typedef struct Keys { /* of a request, as one node sees them */
    uint32_t there, missing;
} Keys;

static Keys keys_at(const MovingSlot *moving, HostId host, AskedFor asked)
{
    bool is_target = host == moving->target;
    switch (asked) {
    case ASKED_STAYED: return is_target ? (Keys){0, 1} : (Keys){1, 0};
    case ASKED_LEFT:
    case ASKED_ASKING: return is_target ? (Keys){1, 0} : (Keys){0, 1};
    case ASKED_TWO: return (Keys){1, 1};
    case ASKED_NEW:
    case ASKED_COUNT: break;
    }
    return (Keys){0, 1};
}

/* The rows of the table in §9.4, by their numbers. */
SlotAnswer slot_answer(const Model *model, const MovingSlot *moving, HostId host, AskedFor asked)
{
    const HostState *state = &model->state.hosts.items[host];
    Keys keys = keys_at(moving, host, asked);
    RequestResult admission =
        observed_admission(state, asked == ASKED_NEW ? ACCESS_WRITE : ACCESS_READ);
    if (admission == RESULT_CLUSTERDOWN) return ANSWER_DOWN; /* 6 */
    if (admission != RESULT_SERVED) return ANSWER_SILENCE;
    bool is_owner = moving_slot_owner(model, host, moving->slot) == host;
    bool migrates = is_owner && host == moving->source && moving->migrating;
    bool imports = !migrates && host == moving->target && moving->importing;
    bool has_asked = asked == ASKED_ASKING;
    if (migrates && keys.missing > 0)
        return keys.there > 0 ? ANSWER_TRYAGAIN : ANSWER_ASK;      /* 9, 10 */
    if (!is_owner && !(imports && has_asked)) return ANSWER_MOVED; /* 15 */
    if (asked == ASKED_NEW) return ANSWER_VALUE; /* 12, 14: it does what it is asked */
    return keys.there > 0 ? ANSWER_VALUE : ANSWER_NIL;
}

bool slot_answer_matters(const MovingSlot *moving, AskedFor asked)
{
    if (asked == ASKED_STAYED) return moving->source_keys > 0;
    if (asked == ASKED_TWO) return moving->source_keys > 0 && moving->target_keys > 0;
    if (asked == ASKED_NEW) return true;
    return moving->target_keys > 0;
}
