/* file_lock.c -- This file implements viz/os/file_lock.h. Node.js cannot lock a file, so the lock is the existence of
 * the file, which contains the ID of its holder. The file of a process that has died is removed. */
#include "viz/os/file_lock.h"

#include "viz/node/host.h"
#include "viz/os/interrupt.h"
#include "viz/os/report.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define POLL_MS     50
#define EMPTY_POLLS 20 /* a holder writes its ID at once, so a file that stays empty has none */

/* Returns 0 if the file is empty or gone. */
static int read_holder(const char *path)
{
    char digits[16] = "";
    int descriptor = open(path, O_RDONLY);
    if (descriptor < 0) return 0;
    bool is_read = read(descriptor, digits, sizeof(digits) - 1) > 0;
    close(descriptor);
    return is_read ? (int)strtol(digits, NULL, 10) : 0;
}

bool file_lock_acquire(FileLock *lock, const char *path, const char *notice, Error *err)
{
    bool has_waited = false;
    int descriptor;
    for (uint32_t polls = 0; (descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL, 0666)) < 0;
         polls++) {
        if (errno != EEXIST)
            return error_set(err, "%s cannot be written: %s", path, strerror(errno));
        if (interrupt_signal)
            return error_set(err, "%s cannot be locked: %s", path, strerror(EINTR));
        int holder = read_holder(path);
        bool is_abandoned = holder > 0 ? holder == js_pid() || js_probe_process(holder) == -ESRCH
                                       : polls >= EMPTY_POLLS;
        if (is_abandoned && unlink(path) != 0 && errno != ENOENT)
            return error_set(err, "%s cannot be removed: %s", path, strerror(errno));
        if (is_abandoned) continue;
        if (holder > 0 && !has_waited) report_print(stderr, "%s\n", notice);
        if (holder > 0) has_waited = true, polls = 0;
        js_sleep(POLL_MS);
    }
    dprintf(descriptor, "%d\n", js_pid());
    *lock = (FileLock){.descriptor = descriptor};
    text_append(&lock->path, "%s", path);
    return true;
}

void file_lock_release(FileLock *lock)
{
    if (lock->path.size == 0) return;
    close(lock->descriptor);
    unlink(text_chars(&lock->path));
    text_deinit(&lock->path);
    *lock = (FileLock){0};
}
