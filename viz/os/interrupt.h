/* interrupt.h -- an orderly stop on Ctrl-C, SIGTERM and a closed terminal (SIGHUP). */
#ifndef OS_INTERRUPT_H
#define OS_INTERRUPT_H

#include <signal.h>

/* The signal that asked the program to stop; 0 if none has. */
extern volatile sig_atomic_t interrupt_signal;

/* Those of these signals that would end the program now remove the temporary files of open outputs first. */
void interrupt_guard_outputs(void);

/* From now on these signals only set interrupt_signal, and make a blocking read fail with EINTR;
 * the program must write its files and exit. Another SIGINT or SIGTERM at least a second later ends
 * it at once. Under nohup, SIGHUP stays ignored. */
void interrupt_catch(void);

#endif
