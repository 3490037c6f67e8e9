/* program.c -- the running program's path, standard descriptors and version; see program.h. */
#define _XOPEN_SOURCE 700 /* makes <stdlib.h> declare realpath */
#include "viz/os/program.h"

#include "sim/base/version.h"

#include "commit.inc"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#if defined(__APPLE__)
#include <mach-o/dyld.h>

static bool find_file(char path[PATH_MAX])
{
    char started_as[PATH_MAX];
    uint32_t size = sizeof(started_as);
    return _NSGetExecutablePath(started_as, &size) == 0 && realpath(started_as, path) != NULL;
}
#else
#include <sys/auxv.h>

/* Finds the executable through /proc, which is right even if a link has changed since the start; or else from
 * AT_EXECFN, the path given to execve. That may be relative, but the programs never change their working folder. */
static bool find_file(char path[PATH_MAX])
{
    ssize_t size = readlink("/proc/self/exe", path, PATH_MAX - 1);
    if (size > 0) {
        path[size] = '\0';
        return true;
    }
    const char *started_as = (const char *)getauxval(AT_EXECFN);
    return started_as != NULL && realpath(started_as, path) != NULL;
}
#endif

bool program_path(Text *path)
{
    char file[PATH_MAX];
    if (!find_file(file)) return false;
    text_append(path, "%s", file);
    return true;
}

bool program_folder(Text *folder)
{
    if (!program_path(folder)) return false;
    const char *chars = text_chars(folder), *slash = strrchr(chars, '/');
    if (slash != NULL) text_cut(folder, (uint32_t)(slash - chars));
    return slash != NULL;
}

void program_reserve_standard_streams(void)
{
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) {
        if (fcntl(fd, F_GETFD) >= 0) continue;
        if (open("/dev/null", fd == STDIN_FILENO ? O_WRONLY : O_RDONLY) < 0) return;
    }
}

void program_print_version(const char *name)
{
    if (strlen(COMMIT) > 0) printf("%s " SLOTSCOPE_VERSION " (commit " COMMIT ")\n", name);
    else printf("%s " SLOTSCOPE_VERSION "\n", name);
}
