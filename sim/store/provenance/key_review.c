/* key_review.c -- This file lists the keys whose risk can have changed, and totals the others (key_review.h). */
#include "sim/store/provenance/key_review.h"

#include "sim/store/types/dict.h"

void key_review_add(KeyReview *review, uint32_t database, uint16_t slot, Slice name)
{
    bool is_added;
    if (!review->names || !bitset_has(review->slots, slot)) return;
    if (database == 0) dict_need(review->names, name, &is_added, review->mem);
    else key_review_stop(review);
}

void key_review_stop(KeyReview *review)
{
    dict_destroy(review->names, review->mem);
    review->names = NULL;
}

void settled_keys_add(SettledKeys *settled, Key *key, bool is_stranded)
{
    bool expires = key->expire_ms != 0;
    key->risk =
        (uint8_t)(RISK_SETTLED | (is_stranded ? RISK_STRANDED : 0) | (expires ? RISK_EXPIRES : 0));
    settled->count++;
    settled->stranded += is_stranded;
    settled->expiring += expires;
    if (expires && key->expire_ms < settled->expire_ms) settled->expire_ms = key->expire_ms;
}

void settled_keys_remove(SettledKeys *settled, Key *key)
{
    if (key->risk == 0 || !bitset_has(settled->slots, key->slot)) return;
    settled->count--;
    settled->stranded -= (key->risk & RISK_STRANDED) != 0;
    settled->expiring -= (key->risk & RISK_EXPIRES) != 0;
    key->risk = 0;
}
