/* spill_file.h -- This module implements a SpillDevice (sim/base/spill.h), to which a long run moves its old data. It
 * uses a temporary file in $TMPDIR, /var/tmp or /tmp.
 *
 * The file is unlinked at once, so it disappears however the process ends. A forked child reads what its parent had
 * written before the fork, and writes to a file of its own. */
#ifndef OS_SPILL_FILE_H
#define OS_SPILL_FILE_H

#include "sim/base/spill.h"

const SpillDevice *spill_file_device(void);

#endif
