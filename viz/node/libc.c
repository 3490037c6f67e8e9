/* libc.c -- This file replaces the functions of Emscripten's C library that know nothing of the real system, or that
 * lose precision: viz/os/output.c needs all 64 bits of an inode number, and times in nanoseconds (host.h). */
#define _XOPEN_SOURCE 700 /* makes <stdlib.h> declare realpath */
#include "viz/node/host.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/auxv.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define NS_PER_S 1000000000U

static int set_errno(int result)
{
    if (result >= 0) return result;
    errno = -result;
    return -1;
}

static int describe(const char *path, int descriptor, bool follows_links, struct stat *about)
{
    NodeStat found;
    if (set_errno(js_stat(path, descriptor, follows_links, &found)) < 0) return -1;
    *about = (struct stat){
        .st_dev = (dev_t)found.device,
        .st_ino = found.inode,
        .st_mode = (mode_t)found.mode,
        .st_size = (off_t)found.size,
        .st_mtim = {(time_t)(found.modified_ns / NS_PER_S), (long)(found.modified_ns % NS_PER_S)}};
    return 0;
}

int stat(const char *path, struct stat *about)
{
    return describe(path, -1, true, about);
}

int lstat(const char *path, struct stat *about)
{
    return describe(path, -1, false, about);
}

int fstat(int descriptor, struct stat *about)
{
    return describe(NULL, descriptor, false, about);
}

char *realpath(const char *path, char *real)
{
    return set_errno(js_realpath(path, real, PATH_MAX)) < 0 ? NULL : real;
}

int dup(int descriptor)
{
    return set_errno(js_duplicate(descriptor));
}

char *getenv(const char *name)
{
    return js_getenv(name);
}

/* The program calls this only to read the mask. */
mode_t umask(mode_t mask)
{
    (void)mask;
    return (mode_t)js_umask();
}

pid_t getpid(void)
{
    return js_pid();
}

/* The program sends only the signal 0, which asks whether a process exists. */
int kill(pid_t process, int number)
{
    return set_errno(number == 0 ? js_probe_process(process) : -EPERM);
}

int nanosleep(const struct timespec *time, struct timespec *rest)
{
    (void)rest;
    js_sleep((double)time->tv_sec * 1e3 + (double)time->tv_nsec / 1e6);
    return 0;
}

unsigned long getauxval(unsigned long type)
{
    (void)type;
    return 0;
}
