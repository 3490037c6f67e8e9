/* trial_causes.c -- This file decides whether two runs have their harm from the same cause. They do if their verdicts
 * name the same faults and the same reason, whatever their times and figures. */
#include "lua/run/trials.h"

#include "sim/base/hash/hash.h"

#include <ctype.h>
#include <string.h>

/* Hashes the first sentence of `text`, without the words that are numbers. */
static uint64_t hash_sentence(const char *text)
{
    uint64_t hash = HASH_START;
    while (*text) {
        size_t size = strcspn(text, " ");
        if (!isdigit((unsigned char)text[strspn(text, "*")])) hash = hash_bytes(hash, text, size);
        if (size > 0 && text[size - 1] == '.') break;
        text += size + strspn(text + size, " ");
    }
    return hash;
}

/* The caption of the end card has only the causes: first that of the outage, and last that of the loss. */
TrialCauses trials_causes(Episodes *episodes)
{
    Caption verdict = {.has_picture = true};
    episodes_verdict(episodes, &verdict);
    const char *first = text_chars(verdict.effect.size > 0 ? &verdict.effect : &verdict.event);
    const char *last = first;
    for (const char *end = strstr(first, ". "); end; end = strstr(last, ". ")) last = end + 2;
    TrialCauses causes = {{[ALTERNATIVE_OUTAGE] = hash_sentence(first),
                           [ALTERNATIVE_FAILED] = hash_sentence(first),
                           [ALTERNATIVE_LOSS] = hash_sentence(last)}};
    caption_deinit(&verdict);
    return causes;
}
