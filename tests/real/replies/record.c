/* record.c -- scripts whose replies are recorded: asks the real server again, writes what it says
 * into the file, and shows where a virtual node says something else. */
#include "tests/real/replies/compare.h"
#include "tests/support/recorded.h"

#include <stdio.h>

static bool ask_both(Pair *pair, Recorded *row, Text *ours)
{
    Slice words[RECORDED_WORDS];
    recorded_words(row, words);
    Slices all = {.items = words, .count = RECORDED_WORDS};
    text_clear(ours);
    text_clear(&row->reply);
    bool answered = pair_ask(pair, 0, &all);
    recorded_escape((Slice){text_chars(&pair->real_reply), pair->real_reply.size}, &row->reply);
    recorded_escape((Slice){text_chars(&pair->our_reply), pair->our_reply.size}, ours);
    return answered;
}

bool record_scripts(const char *path)
{
    Pair pair;
    RecordedRows all;
    Text ours = {0};
    uint32_t differ = 0;
    if (!recorded_read(&all, path)) {
        fprintf(stderr, "compare: cannot read %s\n", path);
        return false;
    }
    if (!pair_open(&pair, 1, PROFILE_DEFAULT)) return false;
    for (uint32_t i = 0; i < all.rows.count; i++) {
        Recorded *row = &all.rows.items[i];
        bool answered = ask_both(&pair, row, &ours);
        if (pair.real_reply.size == 0) { /* it has ended: the file stays as it is */
            fprintf(stderr, "compare: no reply to: %s\n", text_chars(&row->script));
            return false;
        }
        if (answered && slice_equal(slice_of(text_chars(&ours)), slice_of(text_chars(&row->reply))))
            continue;
        differ++;
        printf("%s\n  real  %s\n  ours  %s\n", text_chars(&row->script), text_chars(&row->reply),
               answered ? text_chars(&ours) : "(no reply)");
    }
    printf("%u of %u scripts differ\n", differ, all.rows.count);
    bool written = recorded_write(&all, path);
    if (!written) fprintf(stderr, "compare: cannot write %s\n", path);
    recorded_free(&all);
    pair_close(&pair);
    text_deinit(&ours);
    return written && differ == 0;
}
