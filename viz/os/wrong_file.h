/* wrong_file.h -- files that are given in place of a scenario but belong to another command. */
#ifndef OS_WRONG_FILE_H
#define OS_WRONG_FILE_H

#include "sim/base/error.h"

/* False, with the right command in *err, if the file is the text of a real cluster, an RDB file or
 * the record of an exam. True for everything else, including a file that cannot be read. */
bool wrong_file_check(const char *path, Error *err);
/* Whether a regular file, not named *.lua, is about a real cluster. */
bool file_describes_cluster(const char *path);
bool file_is_named_lua(const char *path);

#endif
