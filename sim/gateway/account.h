/* account.h -- An Account counts the connections, requests and replies of real clients at each node, so that the view
 * and the trace can show them.
 *
 * Connections are grouped by program: the name that a client gives itself, else that of its library, else "clients"
 * (greeting.h). Once a second, a CMD_REAL_CLIENTS reports each program and node whose numbers have changed. Steady
 * traffic is reported once a minute, and the rate of reports is limited, so that a run can last for days. */
#ifndef GATEWAY_ACCOUNT_H
#define GATEWAY_ACCOUNT_H

#include "sim/gateway/answers.h"
#include "sim/gateway/greeting.h"
#include "sim/world/sim.h"

#define CALLER_QUESTION 96u

typedef struct Caller { /* the statistics of one real client's connection */
    HostId host;
    uint32_t ip;    /* the IP address of the client's machine, if known */
    uint32_t place; /* the index of this connection in the Account's list of open ones */
    /* 1 + the index of the counters that this program's connections to this node share; 0 during connection setup. */
    uint32_t talk;
    /* `waits` is when the client began to wait for its next reply, or SIM_TIME_NEVER if it expects none. */
    SimTime opened, waits;
    uint64_t asked, answered; /* the numbers of requests and replies so far */
    uint64_t question_number; /* which request (from 1) is kept as a sample in Caller.question */
    uint32_t question_size;
    char question[CALLER_QUESTION];
    Greeting greeting;
    Answers answers;
} Caller;

typedef struct Account Account; /* the statistics of all real clients; opaque */

Account *account_create(Sim *sim);
void account_destroy(Account *account); /* NULL is allowed */
/* Registers a new connection. `caller` must not move in memory until account_close. */
void account_open(Account *account, Caller *caller, HostId host);
/* Counts bytes that the client has sent. `requests` is the number of requests that end in them. */
void account_ask(Account *account, Caller *caller, Slice bytes, uint64_t requests);
void account_answer(Account *account, Caller *caller, Slice bytes);
void account_close(Account *account, Caller *caller, bool by_death);
/* Reports the changed counts to the simulator if a virtual second has passed since the last report. */
void account_tell(Account *account);

#endif
