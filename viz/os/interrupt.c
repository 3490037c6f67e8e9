/* interrupt.c -- see interrupt.h. */
#include "viz/os/interrupt.h"

#include "viz/os/output.h"
#include "viz/os/progress.h"

volatile sig_atomic_t interrupt_signal;
static volatile double first_at; /* only the handler uses it, and handlers do not nest */

/* One event often sends two signals: timeout(1) signals the process and then its group, and a
 * closed terminal sends SIGHUP through both the shell and the kernel. */
static void on_signal(int number)
{
    double now = progress_clock();
    if (interrupt_signal == 0) {
        interrupt_signal = number;
        first_at = now;
    } else if (number != SIGHUP && now - first_at >= 1) {
        output_remove_temporaries();
        signal(number, SIG_DFL);
        raise(number);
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
