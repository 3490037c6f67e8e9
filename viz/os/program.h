/* program.h -- These functions concern the running program itself: the path of its executable, its standard
 * descriptors, and its version. The path is needed to find the files that are installed with it. */
#ifndef OS_PROGRAM_H
#define OS_PROGRAM_H

#include "sim/base/text/text.h"

/* Appends the absolute path of the executable, with all symbolic links resolved. It needs neither /proc nor argv[0].
 * Returns false if the system does not provide the path. */
bool program_path(Text *path);
/* Appends the folder of the executable, without a trailing slash. */
bool program_folder(Text *folder);

/* Opens /dev/null on any of the descriptors 0 to 2 that is closed, so that no file or socket gets its number; libuv
 * would abort. Reading and writing such a descriptor still fails. */
void program_reserve_standard_streams(void);

/* Prints "NAME 1.0 (commit 1a2b3c4d5e)" to standard output; without the commit if the build did not know it. */
void program_print_version(const char *name);

#endif
