/* stranded_keys.c -- This file finds the keys that a primary has although it does not own their slots (protocol.md
 * §9.8). A primary that imports a slot is left out, because the cause for that open slot covers its keys. */
#include "sim/analysis/diagnosis/causes/findings.h"

void find_stranded_keys(Findings *findings)
{
    const Survey *survey = findings->survey;
    Nodes holders = {0};
    unsigned long long count = 0;
    for (EACH_NODE(node, &survey->members)) {
        const HostState *host = input_host(survey->input, survey->nodes[node].host);
        bool is_left_out = host->node != node || host->observed.stranded_keys == 0;
        for (uint32_t i = 0; i < host->open_slots.count; i++)
            is_left_out |= host->open_slots.items[i].importing;
        if (is_left_out) continue;
        array_push(NULL, &holders, node);
        count += host->observed.stranded_keys;
    }
    if (count > 0) {
        Cause *cause =
            findings_add(findings, CAUSE_STRANDED_KEYS, LASTS, &holders,
                         "Clients do not see %llu key%s that %s %s in slots that %s not own.",
                         count, count == 1 ? "" : "s", LIST(survey, &holders),
                         VERB(&holders, "stores", "store"), VERB(&holders, "it does", "they do"));
        if (survey->input->lists)
            text_append(&cause->text,
                        " They can be the only copies, and a restart can delete them. "
                        "See docs/howto/explain.md#if-keys-are-hidden.");
    }
    array_deinit(NULL, &holders);
}
