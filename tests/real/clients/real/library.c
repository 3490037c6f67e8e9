/* library.c -- a client library in a process of its own (real.h). It reads a command a line, and
 * writes a line when that has ended: "ok", or "failed". redis-cli writes replies instead. */
#include "tests/real/clients/real/real.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

/* Debian's python3 has Debian's python3-redis; ioredis comes from the npm registry into build/. */
#define VERSION_OF_REDIS_CLI "redis-cli --version | cut -d' ' -f2"
#define VERSION_OF_IOREDIS                                                                         \
    "node -p 'require(\"./build/npm/node_modules/ioredis/package.json\").version' 2>/dev/null"
#define VERSION_OF_REDIS_PY                                                                        \
    "/usr/bin/python3 -c 'import redis; print(redis.__version__)' 2>/dev/null"

static bool is(const Library *library, const char *name)
{
    return strcmp(library->name, name) == 0;
}

bool library_find(Library *library)
{
    FILE *answer = popen(is(library, "redis-cli") ? VERSION_OF_REDIS_CLI
                         : is(library, "ioredis") ? VERSION_OF_IOREDIS
                                                  : VERSION_OF_REDIS_PY,
                         "r");
    if (!answer) return false;
    bool found = fscanf(answer, "%23s", library->version) == 1;
    return pclose(answer) == 0 && found;
}

static void run(const Library *library, const Story *story, uint16_t port)
{
    char port_text[8], timeout[16];
    const char *reads = story->reads_replicas ? "replicas" : "primaries";
    snprintf(port_text, sizeof(port_text), "%u", port);
    snprintf(timeout, sizeof(timeout), "%u", story->timeout_ms);
    if (library->driver)
        execl(library->driver, library->driver, port_text, reads, timeout, (char *)NULL);
    else if (is(library, "redis-cli"))
        execlp("redis-cli", "redis-cli", "-c", "-h", "127.0.0.1", "-p", port_text, (char *)NULL);
    else if (is(library, "ioredis"))
        execlp("node", "node", "tests/real/clients/real/ioredis.js", port_text, reads, timeout,
               (char *)NULL);
    else
        execlp("/usr/bin/python3", "python3", "tests/real/clients/real/redis_py.py", port_text,
               reads, timeout, (char *)NULL);
    _exit(127);
}

bool library_start(Library *library, const Story *story, uint16_t port)
{
    int in[2], out[2];
    if (pipe(in) != 0 || pipe(out) != 0) return false;
    library->pid = fork();
    if (library->pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL); /* it never outlives us */
        dup2(in[0], STDIN_FILENO);
        dup2(out[1], STDOUT_FILENO);
        if (is(library, "redis-cli")) dup2(out[1], STDERR_FILENO); /* it complains there */
        close(in[0]);
        close(in[1]);
        close(out[0]);
        close(out[1]);
        run(library, story, port);
    }
    close(in[0]);
    close(out[1]);
    library->in = in[1];
    library->out = out[0];
    return library->pid > 0;
}

void library_say(const Library *library, const char *command)
{
    char line[120];
    int size = snprintf(line, sizeof(line), "%s\n", command);
    if (write(library->in, line, (size_t)size) != size)
        fprintf(stderr, "habits: %s reads no more\n", library->name);
}

void library_stop(Library *library)
{
    if (library->pid <= 0) return;
    kill(library->pid, SIGKILL);
    waitpid(library->pid, NULL, 0);
    close(library->in);
    close(library->out);
    library->pid = 0;
}
