/* files.h -- This function lists the files of a folder, for tests that go through all of them. */
#ifndef SUPPORT_FILES_H
#define SUPPORT_FILES_H

#include <stdint.h>

/* Calls `visit` with each file whose name has this ending, sorted by name; returns how many. */
uint32_t files_each(const char *folder, const char *ending,
                    void (*visit)(const char *path, void *state), void *state);

#endif
