/* shard_copy_words.c -- This file writes the warnings about data that a node loses when it copies another node. */
#include "sim/analysis/diagnosis/repair/shard_copies.h"

#include <inttypes.h>

/* Appends the template `at`. %K is the node whose data is kept, and %k its key count; %E is the node whose data is
 * erased, and %e "its N keys"; %s is the number of seconds for which the replication link has been down. */
static void append_template(const Survey *survey, CopyComparison pair, const char *at, Text *out)
{
    uint64_t keys;
    for (; *at != '\0'; at++) {
        if (*at != '%') text_append_bytes(out, at, 1);
        else if (*++at == 'K') text_append(out, "%s", NAME(survey, pair.kept));
        else if (*at == 'E') text_append(out, "%s", NAME(survey, pair.erased));
        else if (*at == 'e' && !shard_copy_keys(survey, pair.erased, &keys))
            text_append(out, "its keys");
        else if (*at == 'e') text_append(out, "its %" PRIu64 " key%s", keys, keys == 1 ? "" : "s");
        else if (*at == 's')
            text_append(out, "%" PRId64, shard_copy_disconnected_s(survey, pair.kept, pair.erased));
        else if (shard_copy_keys(survey, pair.kept, &keys)) text_append(out, "%" PRIu64, keys);
    }
}

void shard_copy_append_loss(const Survey *survey, CopyComparison pair, Text *out)
{
    static const char *const templates[] = {
        [COPY_CONTAINED] = "%E will copy %K, and lose any writes that only it has received.",
        [COPY_UNCOMPARED] = "%E will copy %K, and lose any writes that only it has received.",
        [COPY_SUCCESSOR] =
            "If %E was replaced, it discards any writes that its successor had not received.",
        [COPY_MAY_BE_OLD] = "The copy of %K may be old, and %E discards its own when it returns.",
        [COPY_ON_DISK] =
            "If %K restarts with missing or old files, its replica %E copies it and loses %e.",
        [COPY_OF_STRANGER] =
            "%E can copy the new node at the address of its primary, so back up its files first.",
        [COPY_DISCONNECTED] = "%K has had no link for %s s, so the later writes of %E are lost.",
        [COPY_DELETED] = "%E loses %e, and copies the %k of %K.",
        [COPY_RESTARTED] =
            "%E will copy %K, which has since restarted, so back up its files first.",
        [COPY_EMPTY] = "%E will copy %K, which is empty, so back up its files first.",
        [COPY_SMALLER] = "%E loses %e, and copies the %k of %K.",
        [COPY_DIVERGED] = "%E will copy %K, and lose any writes that only it has received.",
    };
    append_template(survey, pair, templates[pair.verdict], out);
}

static const char *template_of_evidence(CopyVerdict verdict)
{
    if (verdict == COPY_RESTARTED) return "its primary %K has restarted since it last answered";
    if (verdict == COPY_EMPTY) return "its primary %K is empty";
    if (verdict == COPY_SMALLER) return "it would replace %e with the %k of its primary %K";
    return "its history differs from that of its primary %K, as after a failover or a restart";
}

/* Warns only of replicas that are disconnected; why_nodes.c warns of a simulated one that is about to synchronize. */
void shard_copies_warn(Findings *findings)
{
    const Survey *survey = findings->survey;
    for (EACH_NODE(node, &survey->members)) {
        Cause *cause =
            shard_copy_is_isolated(survey, node)
                ? diagnosis_find_about(findings->out, CAUSE_KIND_COUNT, survey->nodes[node].host)
                : NULL;
        if (!cause) continue;
        CopyComparison pair = shard_copy_compare(survey, survey->nodes[node].primary, node);
        Text text = {0};
        append_template(survey, pair, "%E may have the only copy of some data: ", &text);
        append_template(survey, pair, template_of_evidence(pair.verdict), &text);
        text_append(&text, ". %s %s",
                    survey->nodes[node].runs
                        ? "It discards that data when it reconnects, so back it up first."
                        : "It discards that data when it returns, unless the other nodes of its "
                          "shard are down until it is promoted.",
                    text_chars(&cause->text));
        text_deinit(&cause->text);
        cause->text = text;
        cause->has_last_copy = true;
        cause->last_copy = survey->nodes[node].host;
    }
}
