/* interrupt.c -- the handlers of SIGINT, SIGTERM and SIGHUP; see interrupt.h. */
#include "viz/os/interrupt.h"

#include "sim/base/array.h"
#include "viz/os/output.h"
#include "viz/os/progress.h"

#include <unistd.h>

volatile sig_atomic_t interrupt_signal;
static pid_t owner; /* the process that owns the temporary files; a child must not remove them */
/* When the first signal arrived. No lock is needed: only the signal handler uses this, and handlers do not nest. */
static volatile double first_at;

static void terminate(int number)
{
    if (getpid() == owner) output_remove_temporaries();
    signal(number, SIG_DFL);
    raise(number);
}

void interrupt_guard_outputs(void)
{
    static const int numbers[] = {SIGINT, SIGTERM, SIGHUP};
    struct sigaction action = {.sa_handler = terminate}, inherited;
    if (owner != 0) return;
    owner = getpid();
    sigfillset(&action.sa_mask);
    for (size_t i = 0; i < ARRAY_LENGTH(numbers); i++) {
        sigaction(numbers[i], NULL, &inherited);
        if (inherited.sa_handler == SIG_DFL) sigaction(numbers[i], &action, NULL);
    }
}

/* Notes the first signal; a SIGINT or SIGTERM a second or more later ends the program. Earlier ones are ignored, since
 * one event often sends two: timeout(1) signals the process and its group, and a closed terminal sends SIGHUP twice. */
static void on_signal(int number)
{
    double now = progress_clock();
    if (interrupt_signal == 0) {
        interrupt_signal = number;
        first_at = now;
    } else if (number != SIGHUP && now - first_at >= 1) {
        terminate(number);
    }
}

void interrupt_catch(void)
{
    struct sigaction action = {.sa_handler = on_signal}, hangup;
    sigfillset(&action.sa_mask);
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGHUP, NULL, &hangup);
    if (hangup.sa_handler != SIG_IGN) sigaction(SIGHUP, &action, NULL);
}
