/* wrong_file.h -- This module recognizes files that were given as a scenario but belong to another command, so that the
 * error can name the right command. */
#ifndef OS_WRONG_FILE_H
#define OS_WRONG_FILE_H

#include "sim/base/error.h"

/* Returns false, and names the right command in *err, if the file describes a real cluster, or is an RDB file or the
 * record of an exam. Returns true for everything else, including a file that cannot be read. */
[[nodiscard]] bool wrong_file_check(const char *path, Error *err);
/* Returns true for a regular file, not named *.lua, with pasted text from a real cluster, such as its node list. */
bool file_describes_cluster(const char *path);
bool file_is_named_lua(const char *path);

#endif
