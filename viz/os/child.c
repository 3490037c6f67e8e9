/* child.c -- see child.h. */
#include "viz/os/child.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#if defined(__linux__)
#include <sys/prctl.h>
#endif

#define TRY_TIMEOUT_S 3600

static void send(int pipe, const Text *text)
{
    for (uint32_t sent = 0; sent < text->size;) {
        ssize_t size = write(pipe, text->chars + sent, text->size - sent);
        if (size <= 0 && errno != EINTR) return;
        if (size > 0) sent += (uint32_t)size;
    }
}

static void receive(int pipe, Text *text)
{
    char bytes[4096];
    for (;;) {
        ssize_t size = read(pipe, bytes, sizeof(bytes));
        if (size > 0) text_append_bytes(text, bytes, (uint32_t)size);
        else if (size == 0 || errno != EINTR) return;
    }
}

ChildEnd run_in_child(void (*work)(void *state, Text *result), void *state, unsigned seconds,
                      Text *result, int *signal_number)
{
    int ends[2], status = 0;
    if (pipe(ends) != 0) return CHILD_NOT_STARTED;
    pid_t process = fork();
    if (process == 0) {
        Text own = {0};
        alarm(seconds);
#if defined(PR_SET_PDEATHSIG)
        (void)prctl(PR_SET_PDEATHSIG, (unsigned long)SIGKILL, 0UL, 0UL, 0UL);
#endif
        work(state, &own);
        send(ends[1], &own);
        _exit(0);
    }
    close(ends[1]);
    if (process > 0) receive(ends[0], result);
    close(ends[0]);
    if (process < 0) return CHILD_NOT_STARTED;
    while (waitpid(process, &status, 0) < 0 && errno == EINTR) {
    }
    *signal_number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    return WIFEXITED(status) ? CHILD_DONE : CHILD_CRASHED;
}

void child_avoid_huge_pages(void)
{
#if defined(PR_SET_THP_DISABLE)
    (void)prctl(PR_SET_THP_DISABLE, 1UL, 0UL, 0UL, 0UL);
#endif
}

typedef struct Attempt {
    bool (*step)(void *state);
    void *state;
} Attempt;

static void attempt_silently(void *state, Text *result)
{
    const Attempt *attempt = state;
    close(STDERR_FILENO);
    if (attempt->step(attempt->state)) text_append(result, "ok");
}

bool child_try(bool (*step)(void *state), void *state)
{
    Text result = {0};
    int signal_number;
    run_in_child(attempt_silently, &(Attempt){step, state}, TRY_TIMEOUT_S, &result, &signal_number);
    bool ok = result.size > 0;
    text_deinit(&result);
    return ok;
}
