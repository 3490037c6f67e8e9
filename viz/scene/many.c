/* many.c -- see many.h. */
#include "viz/scene/many.h"

#include "sim/base/bitset.h"
#include "viz/scene/panel.h"

#include <string.h>

#define ATOMIC_PAUSE ((SimSpan)10 * SIM_SEC) /* so long a source waits for its target at most */

/* The pace of the whole operation, up to its last slot: that of one second would change at each large
 * key, and one up to now between two slots. Of a few slots more is needed: each may be worth a look. */
static bool is_fast(const Model *model, const UiState *ui)
{
    const OperationModel *operation = &model->operation;
    uint64_t took_ms = (operation->last_moved - operation->begun) / SIM_MS + 1;
    uint64_t speed = ui->speed_permille > 0 ? (uint64_t)ui->speed_permille : 1;
    uint64_t a_second = operation->planned > MANY_SLOTS ? MANY_A_SECOND : FEW_A_SECOND;
    return operation->moved * speed > a_second * took_ms;
}

/* All go together: nobody can look closer at one. A source may still wait when its target has them. */
static bool is_at_once(const Model *model)
{
    const OperationModel *operation = &model->operation;
    SimTime until = operation->ended + MANY_STAYS, paused = operation->atomic.paused;
    bool may_wait = operation->atomic.released == SIM_TIME_NEVER && paused != SIM_TIME_NEVER;
    if (may_wait && paused + ATOMIC_PAUSE + MANY_STAYS > until)
        until = paused + ATOMIC_PAUSE + MANY_STAYS;
    return operation->ended == 0 || model->time <= until;
}

const OperationModel *many_slots(const Model *model, const UiState *ui)
{
    const OperationModel *operation = &model->operation;
    if (operation->seq == 0 || !panel_is_truth(model, ui)) return NULL;
    if (operation->atomic.is_there) return is_at_once(model) ? operation : NULL;
    if (operation->moved < 2) return NULL;
    if (operation->ended && model->time > operation->ended + MANY_STAYS) return NULL;
    return is_fast(model, ui) ? operation : NULL;
}

void many_clients(const Model *model, const UiState *ui, uint64_t clients[BITSET_WORDS_HOSTS])
{
    memset(clients, 0, BITSET_WORDS_HOSTS * sizeof(*clients));
    if (!ui->index) return;
    SimTime from = model->time > MANY_LATELY ? model->time - MANY_LATELY : 0;
    uint32_t end, first = run_index_clients(ui->index, model->state.seq, from, &end);
    for (uint32_t i = first; i < end; i++) bitset_add(clients, ui->index->clients.items[i].client);
    first = run_index_redirects(ui->index, model->state.seq, from, &end);
    for (uint32_t i = first; i < end; i++)
        bitset_add(clients, ui->index->redirects.items[i].client);
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        if (model->state.hosts.items[i].client_map.count == 0) bitset_remove(clients, i);
    }
}
