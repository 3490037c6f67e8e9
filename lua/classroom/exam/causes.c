/* causes.c -- see causes.h. */
#include "lua/classroom/exam/causes.h"

#include "sim/base/rng.h"

#include <string.h>

#define PORTS "the incident \"No replica takes over\""
#define LAB   "the lab \"Read and repair\""

/* clang-format off */
const ExamCause exam_causes[EXAM_CAUSES] = {
    {"bus-port",    "the bus port of @ is closed", PORTS},
    {"client-port", "the client port of @ is closed", PORTS},
    {"partition",   "@ is partitioned from the others", "the lesson \"Partitions and split-brain\""},
    {"crashed",     "the process of @ has crashed", "the lesson \"Automating repairs\""},
    {"frozen",      "the process of @ is frozen", "the lesson \"Detecting a crash\""},
    {"no-failover", "@ is configured not to take over", LAB},
    {"password",    "@ cannot log in to its primary", LAB},
    {"open-slot",   "a slot is partly migrated from @", LAB},
    {"unassigned",  "a slot in the range of @ has no owner", "the lesson \"Creating a cluster\""},
    {"memory",      "@ has no memory left for writes", "the incident \"A third of the writes fail\""},
};
/* clang-format on */

void exam_cause_text(uint32_t cause, const char *node, Text *out)
{
    const char *sentence = exam_causes[cause].sentence;
    int before = (int)strcspn(sentence, "@");
    text_append(out, "%.*s%s%s", before, sentence, node, sentence + before + 1);
}

/* Chooses the exam's true fault (cause and node). Each block of 60 seeds has every fault once, so none is likelier. */
uint32_t exam_choice_of_seed(uint64_t seed)
{
    uint32_t choices[EXAM_CHOICES] = {0};
    Rng rng = rng_derive(seed / EXAM_CHOICES, "exam", 0);
    for (uint32_t i = 0; i < EXAM_CHOICES; i++) {
        uint32_t other = rng_below(&rng, i + 1);
        choices[i] = choices[other];
        choices[other] = i;
    }
    return choices[seed % EXAM_CHOICES];
}
