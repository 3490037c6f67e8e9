/* place.c -- resolves the name of an output to a path or a file descriptor; see place.h. */
#define _XOPEN_SOURCE 700 /* makes <stdlib.h> declare realpath */
#include "viz/os/place.h"

#include "sim/base/array.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINKS_MAX 40 /* the most symbolic links that Linux follows */

/* Splits `path` at its last slash, into the folder with its links resolved and the name in that folder. */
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

/* Returns the file descriptor that a path such as /dev/fd/3 names, or -1. It works even if /proc is missing. */
static int own_descriptor(const char *path)
{
    char by_id[64];
    snprintf(by_id, sizeof(by_id), "/proc/%ld/fd/", (long)getpid());
    const char *const folders[] = {"/dev/fd/", "/proc/self/fd/", by_id};
    for (size_t i = 0; i < ARRAY_LENGTH(folders); i++) {
        if (strncmp(path, folders[i], strlen(folders[i])) != 0) continue;
        const char *base = path + strlen(folders[i]);
        size_t digits = strspn(base, "0123456789");
        if (digits > 0 && digits < 9 && base[digits] == '\0') return (int)strtol(base, NULL, 10);
    }
    return -1;
}

/* Replaces *path with the target of the symbolic link that it names, relative to `folder`. Returns false if it is not a
 * link. */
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

/* Resolves the links in the folder of the path. */
static bool resolve_folder(const char *path, Text *folder, Text *resolved)
{
    const char *base;
    text_clear(resolved);
    if (own_descriptor(path) >= 0) text_append(resolved, "%s", path);
    else if (!find_folder(path, folder, &base)) return false;
    else text_append(resolved, "%s%s%s", text_chars(folder), folder->size > 1 ? "/" : "", base);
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
        if (!resolve_folder(text_chars(&path), &folder, &place->path)) break;
        place->descriptor = own_descriptor(text_chars(&place->path));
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
