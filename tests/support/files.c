/* files.c -- see files.h. */
#include "tests/support/files.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

uint32_t files_each(const char *folder, const char *ending,
                    void (*visit)(const char *path, void *state), void *state)
{
    enum { FILES_MAX = 1000 };
    char *names[FILES_MAX];
    uint32_t count = 0;
    size_t tail = strlen(ending);
    DIR *listing = opendir(folder);
    if (!listing) return 0;
    for (struct dirent *entry; (entry = readdir(listing)) && count < FILES_MAX;) {
        size_t size = strlen(entry->d_name);
        if (size > tail && strcmp(entry->d_name + size - tail, ending) == 0)
            names[count++] = strdup(entry->d_name);
    }
    closedir(listing);
    qsort(names, count, sizeof(names[0]), compare_names);
    for (uint32_t i = 0; i < count; i++) {
        char path[512];
        snprintf(path, sizeof(path), "%s/%s", folder, names[i]);
        visit(path, state);
        free(names[i]);
    }
    return count;
}
