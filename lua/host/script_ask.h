/* script_ask.h -- The Lua function `ask` exchanges a line with the program of `slotscope serve FILE -- PROGRAM`.
 *
 * The script only puts its request into a ProgramExchange and waits. Whoever runs the script moves the line to the
 * program, and the answer back (viz/assignment). */
#ifndef HOST_SCRIPT_ASK_H
#define HOST_SCRIPT_ASK_H

#include "lua/host/script.h"

typedef enum ExchangeState {
    EXCHANGE_IDLE,
    EXCHANGE_REQUESTED, /* `text` is the request */
    EXCHANGE_SENT,
    EXCHANGE_ANSWERED, /* `text` is the answer */
    EXCHANGE_FAILED    /* `text` says in a sentence why there is none */
} ExchangeState;

#define EXCHANGE_TEXT_SIZE 1024U

typedef struct ProgramExchange {
    ExchangeState state;
    char text[EXCHANGE_TEXT_SIZE]; /* one line, without its line feed */
    SimSpan timeout;
} ProgramExchange;

ProgramExchange *script_exchange(Script *script);

#endif
