/* request.c -- see request.h. */
#include "viz/scene/request.h"

#include "sim/base/keyslot.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define NAME_SIZE 24u

/* Commands whose first argument is no key. A test compares this with the table of commands. */
static const char keyless[] =
    " acl asking auth bgrewriteaof bgsave client cluster command config dbsize debug discard echo "
    "eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro flushall flushdb function hello "
    "info keys lastsave latency lolwut module monitor multi pfselftest ping psubscribe psync "
    "publish pubsub punsubscribe quit randomkey readonly readwrite replconf replicaof reset role "
    "save scan script select shutdown slaveof slowlog subscribe swapdb sync time unsubscribe "
    "unwatch wait xread xreadgroup ";
/* And those whose first key is the second or third argument. */
static const char second[] = " bitop lmpop memory object pfdebug sintercard xgroup xinfo zdiff "
                             "zinter zintercard zmpop zunion ";
static const char third[] = " blmpop bzmpop migrate ";

TraceText request_word(TraceText line, uint32_t number)
{
    uint32_t at = 0;
    for (;; number--) {
        while (at < line.size && line.chars[at] == ' ') at++;
        bool is_quoted = at < line.size && line.chars[at] == '"';
        uint32_t first = at + is_quoted, end = first;
        while (end < line.size && line.chars[end] != (is_quoted ? '"' : ' '))
            end += is_quoted && line.chars[end] == '\\' ? 2 : 1;
        if (end > line.size) end = line.size;
        if (number == 0 || at >= line.size) return (TraceText){line.chars + first, end - first};
        at = end + is_quoted;
    }
}

bool request_is_word(TraceText word, const char *name)
{
    return word.size == strlen(name) && strncasecmp(word.chars, name, word.size) == 0;
}

/* Is the name one of the words of a list? */
static bool is_in(const char *list, const char *name)
{
    return strstr(list, name) != NULL;
}

TraceText request_key(TraceText line)
{
    char name[NAME_SIZE + 3] = " ";
    TraceText word = request_word(line, 0), none = {line.chars, 0};
    if (word.size == 0 || word.size > NAME_SIZE) return none;
    for (uint32_t i = 0; i < word.size; i++)
        name[i + 1] = (char)tolower((unsigned char)word.chars[i]);
    name[word.size + 1] = ' ';
    name[word.size + 2] = '\0';
    if (is_in(keyless, name)) return none;
    return request_word(line, is_in(third, name) ? 3 : is_in(second, name) ? 2 : 1);
}

int request_slot(TraceText line)
{
    return request_key_slot(request_key(line));
}

int request_key_slot(TraceText key)
{
    return key.size > 0 ? keyslot_of(key.chars, key.size) : -1;
}
