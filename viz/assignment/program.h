/* program.h -- A Program is a student's process, which answers each line of its standard input with one line of its
 * standard output. Whatever else it does becomes a sentence that names the cause. No function here blocks. */
#ifndef ASSIGNMENT_PROGRAM_H
#define ASSIGNMENT_PROGRAM_H

#include "lua/host/script_ask.h"
#include "viz/os/launch.h"

typedef struct Program {
    Launch *launch;
    Text output;      /* what it has printed, and what is not yet part of an answer */
    SimTime deadline; /* of the request that was sent last */
    bool has_answered;
    bool is_input_closed;
} Program;

/* Sends the exchange's request, or fails the exchange if the program has ended or printed too much. */
void program_send(Program *self, ProgramExchange *exchange, SimTime now);
/* Completes an exchange that was sent, once the program has answered or cannot answer any more. */
void program_receive(Program *self, ProgramExchange *exchange, SimTime now);

#endif
