/* change.c -- a line of Lua that makes another future, in words. */
#include "viz/screens/branch/screen.h"

#include <stdio.h>
#include <string.h>

static bool is_name(const char *chars, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        char c = chars[i];
        bool fits = c == '_' || (c >= '0' && c <= '9') || ((c | 32) >= 'a' && (c | 32) <= 'z');
        if (!fits) return false;
    }
    return size > 0;
}

/* "n3" of "c.n3:kill()" or "find("n3"):kill()", where `call` is ":kill()". */
static bool read_node(const char *lua, const char *call, char *name, size_t size)
{
    const char *end = strstr(lua, call), *dot = strchr(lua, '.');
    const char *from = dot && end && dot < end ? dot + 1 : lua;
    int used = 0;
    char found[40];
    if (sscanf(lua, "find(\"%39[A-Za-z0-9_.-]\")%n", found, &used) == 1 && used > 0 &&
        strcmp(lua + used, call) == 0) {
        snprintf(name, size, "%s", found);
        return true;
    }
    if (!end || end[strlen(call)] != '\0' || !is_name(from, (size_t)(end - from))) return false;
    if (from > lua && !is_name(lua, (size_t)(from - 1 - lua))) return false;
    snprintf(name, size, "%.*s", (int)(end - from), from);
    return true;
}

void change_words(const char *lua, char *out, size_t size)
{
    static const struct {
        const char *call, *words;
    } rows[] = {{":kill()", "crashes"},        {":power_off()", "loses power"},
                {":restart()", "restarts"},    {":freeze()", "freezes"},
                {":thaw()", "resumes"},        {":fill_disk()", "has a full disk"},
                {":terminate()", "shuts down"}};
    char name[40], rule[40];
    unsigned number;
    int end = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (!read_node(lua, rows[i].call, name, sizeof(name))) continue;
        snprintf(out, size, "%s %s", name, rows[i].words);
        return;
    }
    if (sscanf(lua, "isolate(find(\"%39[A-Za-z0-9_.-]\"))%n", name, &end) == 1 && end > 0 &&
        !lua[end])
        snprintf(out, size, "%s is isolated", name);
    else if (sscanf(lua, "isolate(%*[a-z].%39[a-z0-9_])%n", name, &end) == 1 && end > 0 &&
             !lua[end])
        snprintf(out, size, "%s is isolated", name);
    else if (sscanf(lua, "reseed(%u)%n", &number, &end) == 1 && end > 0 && !lua[end])
        snprintf(out, size, "the seed changes");
    else if (sscanf(lua, "profile { rules = { [\"%39[a-z0-9-]\"] = false } }%n", rule, &end) == 1 &&
             end > 0 && !lua[end])
        snprintf(out, size, "%s is disabled", rule);
    else if (sscanf(lua, "profile { name = \"%39[a-z0-9.-]\" }%n", rule, &end) == 1 && end > 0 &&
             !lua[end])
        snprintf(out, size, "all nodes run %s", rule);
    else snprintf(out, size, "%s", lua);
}
