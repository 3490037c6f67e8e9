/* program.h -- the running program: its file and its version. */
#ifndef OS_PROGRAM_H
#define OS_PROGRAM_H

#include "sim/base/text/text.h"

/* Appends the absolute path of the program's file, with all symbolic links resolved. It needs neither /proc nor
 * argv[0]. False if the system does not reveal it. */
bool program_path(Text *path);
/* Appends the folder of that file, without the last slash. */
bool program_folder(Text *folder);

/* Occupies the closed ones of the descriptors 0 to 2, so that no file or socket gets their numbers; libuv aborts
 * otherwise. Reading and writing them still fails. */
void program_reserve_standard_streams(void);

/* Prints "NAME 1.0 (commit 1a2b3c4d5e)" to standard output; without the commit if the build did not know it. */
void program_print_version(const char *name);

#endif
