/* spill_file.h -- This module implements a SpillDevice (sim/base/spill.h) and a Pager (sim/base/pager.h), to which a
 * long run moves its old data. Each uses a temporary file in $TMPDIR, /var/tmp or /tmp.
 *
 * The file is unlinked at once, so it disappears however the process ends. A forked child reads what its parent had
 * written before the fork, and writes to a file of its own. */
#ifndef OS_SPILL_FILE_H
#define OS_SPILL_FILE_H

#include "sim/base/pager.h"
#include "sim/base/spill.h"

const SpillDevice *spill_file_device(void);
const Pager *spill_file_pager(void); /* in page_file.c */

int spill_file_open(void); /* returns the descriptor of a new, unlinked file, or -1 */
bool spill_file_write(int descriptor, uint64_t offset, const void *bytes, size_t size);

#endif
