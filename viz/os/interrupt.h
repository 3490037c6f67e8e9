/* interrupt.h -- This module lets a program stop in an orderly way on Ctrl-C (SIGINT), SIGTERM and a closed terminal
 * (SIGHUP), without leaving partial files behind. */
#ifndef OS_INTERRUPT_H
#define OS_INTERRUPT_H

#include <signal.h>

/* The signal that asked the program to stop; 0 if none has. */
#ifdef SLOTSCOPE_NPM /* nothing can interrupt WebAssembly, so each use asks the host (viz/node/host.h) */
volatile sig_atomic_t *interrupt_poll(void);
#define interrupt_signal (*interrupt_poll())
#else
extern volatile sig_atomic_t interrupt_signal;
#endif

/* Makes SIGINT, SIGTERM and SIGHUP remove the temporary files of open outputs before they end the program. Signals that
 * are ignored or already handled are left alone. */
void interrupt_guard_outputs(void);

/* Makes SIGINT, SIGTERM and SIGHUP only set interrupt_signal, and fail a blocking read with EINTR. The program must
 * then write its files and exit. Another SIGINT or SIGTERM at least a second later ends it at once. Under nohup, SIGHUP
 * stays ignored. */
void interrupt_catch(void);

#endif
