/* slotnews.c -- see slotnews.h. */
#include "sim/server/migration/slotnews.h"

#include "sim/server/server_internal.h"
#include "sim/trace/record.h"

#define PROGRESS_EACH ((SimSpan)5 * SIM_MS)

typedef struct Side { /* of a migration, as it is now */
    bool is_import;
    NodeId peer;
    const uint64_t *slots;
    AtomicStep step; /* ATOMIC_COUNT: it has no part in it */
} Side;

static void tell(const Server *server, const Side *side, SlotNews *last, NodeEnv *env)
{
    bool is_new = side->step != last->step;
    bool may_grow = side->step == ATOMIC_COPIES && env->now >= last->at + PROGRESS_EACH;
    if (side->step == ATOMIC_COUNT || side->peer == NODE_NONE || (!is_new && !may_grow)) return;
    uint32_t keys = slotkeys_count(server, side->slots);
    last->at = env->now;
    if (!is_new && keys == last->keys) return;
    last->step = side->step;
    last->keys = keys;
    TraceATOMIC_MIGRATION *told = &effect_note(env, TRACE_ATOMIC_MIGRATION)->u.ATOMIC_MIGRATION;
    told->importing = side->is_import;
    told->peer = side->peer;
    told->slots = bitpool_intern(env->slots, side->slots);
    told->step = side->step;
    told->keys = keys;
}

/* --- Valkey --- */

static AtomicStep step_of_move(SlotMoveState state)
{
    switch (state) {
    case SLOTMOVE_CONNECTING:
    case SLOTMOVE_SENDING_AUTH:
    case SLOTMOVE_READING_AUTH:
    case SLOTMOVE_ESTABLISHING:
    case SLOTMOVE_READING_RESPONSE:
    case SLOTMOVE_WAITING_TO_SNAPSHOT:
    case SLOTMOVE_WAITING_FOR_ACK: return ATOMIC_CONNECTS;
    case SLOTMOVE_SNAPSHOTTING:
    case SLOTMOVE_RECEIVING_SNAPSHOT: return ATOMIC_COPIES;
    case SLOTMOVE_REPLICATING:
    case SLOTMOVE_WAITING_TO_PAUSE:
    case SLOTMOVE_WAITING_FOR_PAUSED: return ATOMIC_FOLLOWS;
    case SLOTMOVE_PAUSED:
    case SLOTMOVE_REQUESTED: return ATOMIC_PAUSES;
    case SLOTMOVE_GRANTED: return ATOMIC_GRANTS;
    case SLOTMOVE_SUCCESS: return ATOMIC_DONE;
    case SLOTMOVE_CANCELLED: return ATOMIC_CANCELLED;
    case SLOTMOVE_CLEANING_UP:
    case SLOTMOVE_FAILED: return ATOMIC_FAILED;
    case SLOTMOVE_ON_PRIMARY: /* a replica */
    case SLOTMOVE_STATE_COUNT: break;
    }
    return ATOMIC_COUNT;
}

void slotnews_of_move(const Server *server, SlotMove *move, NodeEnv *env)
{
    Side side = {move->is_import, move->is_import ? move->source : move->target, move->slots,
                 move->was_told ? ATOMIC_COUNT : step_of_move(move->state)};
    tell(server, &side, &move->news, env);
}

/* --- Redis --- */

static AtomicStep step_of_task(SlotTaskState state)
{
    switch (state) {
    case TASK_NONE:
    case TASK_CONNECTING:
    case TASK_AUTH_REPLY:
    case TASK_HANDSHAKE_REPLY:
    case TASK_SEND_SYNCSLOTS:
    case TASK_SYNCSLOTS_REPLY:
    case TASK_INIT_RDBCHANNEL:
    case TASK_WAIT_RDBCHANNEL:
    case TASK_WAIT_BGSAVE_START: return ATOMIC_CONNECTS;
    case TASK_ACCUMULATE_BUFFER:
    case TASK_SEND_BULK_AND_STREAM: return ATOMIC_COPIES;
    case TASK_READY_TO_STREAM:
    case TASK_STREAMING_BUFFER:
    case TASK_WAIT_STREAM_EOF:
    case TASK_SEND_STREAM:
    case TASK_HANDOFF_PREP: return ATOMIC_FOLLOWS;
    case TASK_HANDOFF: return ATOMIC_PAUSES;
    case TASK_TAKEOVER:
    case TASK_STREAM_EOF: return ATOMIC_GRANTS;
    case TASK_COMPLETED: return ATOMIC_DONE;
    case TASK_FAILED: return ATOMIC_FAILED;
    case TASK_CANCELED: return ATOMIC_CANCELLED;
    case TASK_RDBCHANNEL_REPLY: /* of the other channel */
    case TASK_RDBCHANNEL_TRANSFER:
    case TASK_STATE_COUNT: break;
    }
    return ATOMIC_COUNT;
}

void slotnews_of_task(const Server *server, SlotTask *task, NodeEnv *env)
{
    Side side = {task->is_import, task->is_import ? task->source : task->dest, task->slots,
                 step_of_task(task->state)};
    tell(server, &side, &task->news, env);
}
