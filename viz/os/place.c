/* place.c -- see place.h. */
#define _XOPEN_SOURCE 700 /* realpath */
#include "viz/os/place.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINKS_MAX 40 /* as Linux follows */

/* Splits `path` at its last slash: the folder as it really is, and the name in it. */
static bool find_folder(const char *path, Text *folder, const char **base)
{
    const char *slash = strrchr(path, '/');
    Text named = {0};
    if (slash) text_append_bytes(&named, path, (uint32_t)(slash - path + 1));
    char real[PATH_MAX];
    bool found = realpath(slash ? text_chars(&named) : ".", real) != NULL;
    text_deinit(&named);
    *base = slash ? slash + 1 : path;
    text_clear(folder);
    if (found) text_append(folder, "%s", real);
    return found;
}

/* The descriptor that "/proc/PID/fd" has under this name; -1 when the folder is another. */
static int own_descriptor(const char *folder, const char *base)
{
    char own[64];
    snprintf(own, sizeof(own), "/proc/%ld/fd", (long)getpid());
    bool is_number = *base != '\0' && strlen(base) < 9 && base[strspn(base, "0123456789")] == '\0';
    return strcmp(folder, own) == 0 && is_number ? atoi(base) : -1;
}

/* What the link says, seen from its folder; false when it is none. */
static bool follow(const char *folder, Text *path)
{
    char target[PATH_MAX];
    ssize_t size = readlink(text_chars(path), target, sizeof(target) - 1);
    if (size <= 0) return false;
    target[size] = '\0';
    text_clear(path);
    if (target[0] != '/') text_append(path, "%s/", folder);
    text_append(path, "%s", target);
    return true;
}

bool place_find(const char *name, Place *place, Error *err)
{
    Text folder = {0}, path = {0};
    bool found = false;
    int links = 0;
    *place = (Place){.descriptor = -1};
    text_append(&path, "%s", name);
    for (; !found && links < LINKS_MAX; links++) {
        const char *base;
        if (!find_folder(text_chars(&path), &folder, &base)) break;
        place->descriptor = own_descriptor(text_chars(&folder), base);
        text_clear(&place->path);
        text_append(&place->path, "%s%s%s", text_chars(&folder), folder.size > 1 ? "/" : "", base);
        text_clear(&path);
        text_append(&path, "%s", text_chars(&place->path));
        found = place->descriptor >= 0 || !follow(text_chars(&folder), &path);
    }
    if (!found) {
        error_set(err, "%s cannot be written: %s", name,
                  strerror(links == LINKS_MAX ? ELOOP : errno));
        place_deinit(place);
    }
    text_deinit(&folder);
    text_deinit(&path);
    return found;
}

void place_deinit(Place *place)
{
    text_deinit(&place->path);
}
