/* file_lock.h -- A FileLock lets only one process at a time change a folder. The system releases the lock of a killed
 * process. */
#ifndef OS_FILE_LOCK_H
#define OS_FILE_LOCK_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct FileLock {
    Text path; /* empty unless the lock is held */
    int descriptor;
} FileLock;

/* Creates the file and locks it. If another process holds it, this prints `notice` to standard error and waits.
 * It also succeeds on a file system that has no locks. */
[[nodiscard]] bool file_lock_acquire(FileLock *lock, const char *path, const char *notice,
                                     Error *err);
/* Releases the lock and removes the lock file. Does nothing if the lock is not held. */
void file_lock_release(FileLock *lock);

#endif
