/* file_lock.c -- see file_lock.h. It uses POSIX record locks, which also work over NFS. */
#include "viz/os/file_lock.h"

#include "viz/os/report.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Returns true if `path` no longer names the locked file. The previous holder may have removed it, and a third process
 * may have created another. */
static bool is_stale(int descriptor, const char *path)
{
    struct stat held, named;
    if (fstat(descriptor, &held) != 0 || stat(path, &named) != 0) return true;
    return held.st_dev != named.st_dev || held.st_ino != named.st_ino;
}

bool file_lock_acquire(FileLock *lock, const char *path, const char *notice, Error *err)
{
    struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    for (bool has_waited = false;;) {
        int descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
        if (descriptor < 0)
            return error_set(err, "%s cannot be written: %s", path, strerror(errno));
        if (fcntl(descriptor, F_SETLK, &whole) != 0 && (errno == EACCES || errno == EAGAIN)) {
            if (!has_waited) report_print(stderr, "%s\n", notice);
            has_waited = true;
            if (fcntl(descriptor, F_SETLKW, &whole) != 0) {
                error_set(err, "%s cannot be locked: %s", path, strerror(errno));
                close(descriptor);
                return false;
            }
        }
        if (!is_stale(descriptor, path)) {
            *lock = (FileLock){.descriptor = descriptor};
            text_append(&lock->path, "%s", path);
            return true;
        }
        close(descriptor);
    }
}

void file_lock_release(FileLock *lock)
{
    if (lock->path.size == 0) return;
    unlink(text_chars(&lock->path));
    close(lock->descriptor);
    text_deinit(&lock->path);
    *lock = (FileLock){0};
}
