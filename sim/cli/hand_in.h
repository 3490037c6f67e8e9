/* hand_in.h -- the files in a folder of submissions. */
#ifndef CLI_HAND_IN_H
#define CLI_HAND_IN_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/text.h"

typedef ARRAY_OF(Text) HandIn; /* paths */

/* Adds the regular files of a folder and of its subfolders, in the order of their paths, without hidden ones. No output
 * can replace them afterwards. False and *err when the folder cannot be read. */
bool hand_in_list(HandIn *files, const char *folder, Error *err);
void hand_in_deinit(HandIn *files);

#endif
