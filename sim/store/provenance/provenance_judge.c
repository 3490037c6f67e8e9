/* provenance_judge.c -- which writes of a key some copies of the data lack, and whether that matters (provenance.h). */
#include "sim/store/provenance/provenance.h"

#include <string.h>

#define IN_COPY 0x80 /* temporarily marks a write that some copy of the data contains */

/* An iterator that goes backwards through the writes to a key that one copy of the data contains, across migrations. */
typedef struct Walk {
    const Provenance *provenance;
    const KeyHistory *history;
    Lineage copy;
    uint32_t at;
} Walk;

static bool walk_back(Walk *walk)
{
    while (walk->at > 0) {
        const WriteRun *run = &walk->history->runs[--walk->at];
        if (!provenance_contains(walk->provenance, walk->copy, run->last)) continue;
        if (run->flags & WRITE_DROPS) break;
        if (run->flags & WRITE_IMPORTS) walk->copy = run->source;
        return true;
    }
    walk->at = 0;
    return false;
}

/* Marks as kept the writes to a key that one copy of the data has, back to its creation. False if none created it. */
static bool mark_copy(Walk walk, uint8_t *fates)
{
    while (walk_back(&walk)) {
        fates[walk.at] = FATE_KEPT | IN_COPY;
        if (walk.history->runs[walk.at].flags & WRITE_CREATES) return true;
    }
    return false;
}

/* If no copy of the data has any write from a key's creation to its removal (at `start`), marks those writes as not
 * lost, since the key is rightly absent. `has_original`: some copy has the key from before its recorded writes. */
static void excuse_life(Walk start, bool has_original, uint8_t *fates)
{
    Walk walk = start;
    bool is_created = false;
    while (!is_created && walk_back(&walk)) {
        if (fates[walk.at] & IN_COPY) return;
        is_created = walk.history->runs[walk.at].flags & WRITE_CREATES;
    }
    if (!is_created && has_original) return;
    for (uint32_t first = walk.at; walk_back(&start) && start.at >= first;)
        fates[start.at] = FATE_KEPT;
}

/* Is the key in the state in which the writes of `run` would have left it, allowing for expiry since then? */
static bool has_same_result(const WriteRun *run, const Holding *holding)
{
    const Key *key = holding->key;
    if (key && !key_is_expired(key, holding->now_ms))
        return run->digest != 0 && run->digest == provenance_digest(key) &&
               run->expire_ms == key->expire_ms;
    return run->flags & WRITE_REMOVES || (run->expire_ms != 0 && run->expire_ms <= holding->now_ms);
}

static void mark_obsolete(const KeyHistory *history, const Holding *holding, uint8_t *fates)
{
    bool is_obsolete = false, is_last = true;
    for (uint32_t i = history->count; i-- > 0;) {
        const WriteRun *run = &history->runs[i];
        fates[i] &= (uint8_t)~IN_COPY;
        if (run->flags & (WRITE_DROPS | WRITE_IMPORTS)) continue;
        if (fates[i] == FATE_KEPT) {
            is_obsolete = is_obsolete || run->flags & WRITE_REPLACES;
            continue;
        }
        is_obsolete = is_obsolete || lineage_write(run->last) < history->replaced ||
                      (is_last && has_same_result(run, holding));
        is_last = false;
        if (is_obsolete && !(run->flags & WRITE_COPIED)) fates[i] = FATE_OBSOLETE;
    }
}

bool provenance_is_exported(const Provenance *provenance, const KeyHistory *history, Lineage write)
{
    for (uint32_t i = history->count; history->exported != 0 && i-- > 0;) {
        const WriteRun *run = &history->runs[i];
        if (lineage_write(run->last) < lineage_write(write)) break;
        if (run->flags & WRITE_IMPORTS && provenance_contains(provenance, run->source, write))
            return true;
    }
    return false;
}

void provenance_judge(const Provenance *provenance, const KeyHistory *history,
                      const Holding *holding, uint8_t *fates)
{
    bool has_original = holding->key != NULL;
    memset(fates, FATE_LOST, history->count);
    for (uint32_t i = 0; i < holding->copies->count; i++) {
        Walk walk = {provenance, history, holding->copies->items[i], history->count};
        if (mark_copy(walk, fates)) has_original = false;
    }
    for (uint32_t i = history->count; i-- > 0;) {
        const WriteRun *run = &history->runs[i];
        if (fates[i] == FATE_LOST && run->flags & WRITE_REMOVES)
            excuse_life((Walk){provenance, history, run->last, i + 1}, has_original, fates);
    }
    mark_obsolete(history, holding, fates);
}
