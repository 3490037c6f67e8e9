/* wrong_file.c -- recognizes files that were given as a scenario but belong to another command; see wrong_file.h. */
#include "viz/os/wrong_file.h"

#include "lua/syntax/source_text.h"
#include "sim/base/text/quote.h"
#include "sim/twin/twin.h"
#include "viz/os/files.h"

#include <string.h>

#define HEAD_SIZE      65536
#define LIST_HEAD_SIZE (4u << 20) /* bytes searched: config files may precede a node list */

static bool begins_with_number(const char *text, const char *prefix)
{
    size_t size = strlen(prefix);
    return strncmp(text, prefix, size) == 0 && text[size] >= '0' && text[size] <= '9';
}

bool file_is_named_lua(const char *path)
{
    size_t size = strlen(path);
    return size >= 4 && strcmp(path + size - 4, ".lua") == 0;
}

bool file_describes_cluster(const char *path)
{
    Text head = {0}, text = {0};
    SourceProblem problem = {0};
    bool lists = !file_is_named_lua(path) && !file_holds_trace(path) &&
                 file_read_head(path, LIST_HEAD_SIZE, &head);
    /* The head may end inside a character, and whoever reads the whole file reports its encoding. */
    if (lists) source_text_read_pasted((Slice){text_chars(&head), head.size}, &text, &problem);
    lists = lists && twin_text_describes_cluster((Slice){text_chars(&text), text.size});
    text_deinit(&head);
    text_deinit(&text);
    return lists;
}

bool wrong_file_check(const char *path, Error *err)
{
    Text head = {0}, text = {0}, word = {0};
    SourceProblem problem = {0};
    if (!file_is_named_lua(path)) file_read_head(path, HEAD_SIZE, &head);
    const char *raw = text_chars(&head);
    bool is_text = head.size > 0 && source_text_read((Slice){raw, head.size}, &text, &problem);
    quote_shell_path(&word, path);

    bool ok = true;
    if (begins_with_number(raw, "REDIS") || begins_with_number(raw, "VALKEY"))
        ok =
            error_set(err, "%s is an RDB file, not a scenario; `slotscope serve --rdb %s` loads it",
                      path, text_chars(&word));
    else if (is_text && begins_with_number(text_chars(&text), "seed "))
        ok = error_set(
            err, "%s is the record of an exam, not a scenario; `slotscope exam %s` replays it",
            path, text_chars(&word));
    else if (is_text && file_describes_cluster(path))
        ok = error_set(err,
                       "%s describes a real cluster and is not a scenario; `slotscope twin %s -o "
                       "twin.lua` generates one from it",
                       path, text_chars(&word));
    text_deinit(&head);
    text_deinit(&text);
    text_deinit(&word);
    return ok;
}
