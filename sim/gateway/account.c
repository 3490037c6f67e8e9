/* account.c -- see account.h. */
#include "sim/gateway/account.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"
#include "sim/gateway/excerpt.h"

#include <string.h>

#define PROGRAMS_MAX  6u /* with names of their own; others are "clients" */
#define TOLD_A_SECOND 2u /* on average; at once up to: */
#define TOLD_AT_ONCE  1000u
#define TOLD_AGAIN    (60 * SIM_SEC) /* a program that goes on as before */
#define WAITS_FROM    SIM_SEC

/* Which request says most of how it goes. */
typedef enum Weight { NOTHING, ANSWERED, REDIRECTED, REFUSED, SILENCE } Weight;

typedef struct Talk { /* of a program with a node */
    uint32_t program;
    HostId host;
    RealClients now, told;
    SimTime told_at;
    Weight weight; /* of the sample: one of its requests of this second, and the reply */
    uint32_t ip, question_size, reply_size;
    char question[CALLER_QUESTION], reply[ANSWER_FIRST];
} Talk;

struct Account {
    Sim *sim;
    ARRAY_OF(Caller *) callers;
    ARRAY_OF(Talk) talks;
    uint32_t program_count;
    char programs[PROGRAMS_MAX + 1][GREETING_NAME]; /* the first is "clients" */
    SimTime begun;                                  /* the present second */
    uint32_t credit;                                /* so much may be told now */
    uint32_t next;                                  /* the talk that has its turn first */
};

/* --- seats --- */

static uint32_t program_of(Account *account, const char *name)
{
    for (uint32_t i = 0; i < account->program_count; i++)
        if (strcmp(account->programs[i], name) == 0) return i;
    if (name[0] == '\0' || account->program_count > PROGRAMS_MAX) return 0;
    memcpy(account->programs[account->program_count], name, GREETING_NAME);
    return account->program_count++;
}

static Talk *talk_of(Account *account, const Caller *caller)
{
    return &account->talks.items[caller->talk - 1];
}

/* Its name is known, or it has none. */
static void seat(Account *account, Caller *caller)
{
    uint32_t program = program_of(account, caller->greeting.name), i = 0;
    while (i < account->talks.count && (account->talks.items[i].program != program ||
                                        account->talks.items[i].host != caller->host))
        i++;
    if (i == account->talks.count)
        array_push(NULL, &account->talks, (Talk){.program = program, .host = caller->host});
    caller->talk = i + 1;
    talk_of(account, caller)->now.connections++;
}

/* --- what happens on a connection --- */

void account_open(Account *account, Caller *caller, HostId host)
{
    *caller = (Caller){.host = host,
                       .place = account->callers.count,
                       .opened = sim_now(account->sim),
                       .waits = SIM_TIME_NEVER};
    array_push(NULL, &account->callers, caller);
}

void account_close(Account *account, Caller *caller, bool by_death)
{
    Caller *last = account->callers.items[--account->callers.count];
    last->place = caller->place;
    account->callers.items[caller->place] = last;
    if (caller->talk == 0) return;
    talk_of(account, caller)->now.connections--;
    talk_of(account, caller)->now.lost += by_death;
}

void account_ask(Account *account, Caller *caller, Slice bytes, uint64_t requests)
{
    bool is_idle = caller->answered >= caller->asked;
    uint64_t before = caller->asked;
    caller->asked = (is_idle ? caller->answered : before) + requests;
    if (is_idle && requests > 0) caller->waits = sim_now(account->sim);
    if (caller->talk == 0) {
        uint32_t greeted = caller->greeting.requests;
        greeting_take(&caller->greeting, &bytes);
        before += caller->greeting.requests - greeted;
        if (bytes.size > 0) seat(account, caller);
    }
    if (!is_idle || bytes.size == 0) return;
    caller->question_number = before + 1;
    caller->question_size = bytes.size < CALLER_QUESTION ? bytes.size : CALLER_QUESTION;
    memcpy(caller->question, bytes.chars, caller->question_size);
}

static bool begins(const Answers *answers, const char *with)
{
    return scan_starts((Slice){answers->first, answers->size}, with);
}

/* The first of the heaviest. */
static void keep_sample(Talk *talk, const Caller *caller, Weight weight)
{
    uint64_t number = caller->answered + (weight == SILENCE);
    if (weight <= talk->weight) return;
    talk->weight = weight;
    talk->ip = caller->ip;
    talk->question_size = caller->question_number == number ? caller->question_size : 0;
    talk->reply_size = weight == SILENCE ? 0 : caller->answers.size;
    memcpy(talk->question, caller->question, talk->question_size);
    memcpy(talk->reply, caller->answers.first, talk->reply_size);
}

static void count_reply(Account *account, const Caller *caller)
{
    const Answers *answers = &caller->answers;
    Talk *talk = talk_of(account, caller);
    bool is_moved = begins(answers, "-MOVED "), is_ask = begins(answers, "-ASK ");
    bool is_error = begins(answers, "-");
    talk->now.answers++;
    talk->now.moved += is_moved;
    talk->now.ask += is_ask;
    talk->now.errors += is_error && !is_moved && !is_ask;
    keep_sample(talk, caller, is_moved || is_ask ? REDIRECTED : is_error ? REFUSED : ANSWERED);
}

void account_answer(Account *account, Caller *caller, Slice bytes)
{
    while (answers_next(&caller->answers, &bytes)) {
        caller->answered++;
        bool is_greeting = caller->answered <= caller->greeting.requests;
        if (caller->talk > 0 && !is_greeting) count_reply(account, caller);
        caller->waits = caller->answered < caller->asked ? sim_now(account->sim) : SIM_TIME_NEVER;
    }
}

/* --- telling --- */

/* Numbers that change a little all the time are the same for people. */
static bool is_near(uint32_t a, uint32_t b, uint32_t slack)
{
    return (a == 0) == (b == 0) && (a > b ? a - b : b - a) <= slack;
}

static bool is_rate(uint32_t now, uint32_t told)
{
    return is_near(now, told, 2 + (now > told ? now : told) / 4);
}

static bool has_changed(const RealClients *now, const RealClients *told)
{
    return now->lost > 0 || !is_near(now->connections, told->connections, told->connections / 20) ||
           !is_near(now->waiting, told->waiting, told->waiting / 20) ||
           !is_rate(now->answers, told->answers) || !is_rate(now->moved, told->moved) ||
           !is_rate(now->ask, told->ask) || !is_rate(now->errors, told->errors);
}

/* What somebody types, and that a program goes on as before, are told while there is credit to spare. */
static bool is_told(const Account *account, const Talk *talk, SimTime time)
{
    bool is_single = talk->now.answers == 1;
    bool is_due = talk->now.answers > 0 && time >= talk->told_at + TOLD_AGAIN;
    if (has_changed(&talk->now, &talk->told)) return account->credit > 0;
    return (is_single || is_due) && account->credit > TOLD_AT_ONCE / 2;
}

static void append_ip(uint32_t ip, Text *out)
{
    if (ip >> 24 != 127)
        text_append(out, "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255, ip & 255);
}

static void tell(Account *account, Talk *talk)
{
    Error ignored;
    Text sample = {0};
    append_ip(talk->ip, &sample);
    text_append(&sample, "\n");
    excerpt_request((Slice){talk->question, talk->question_size}, &sample);
    text_append(&sample, "\n");
    excerpt_reply((Slice){talk->reply, talk->reply_size}, &sample);
    Command command = {.kind = CMD_REAL_CLIENTS,
                       .host = talk->host,
                       .u.real = talk->now,
                       .text = slice_of(account->programs[talk->program]),
                       .text2 = {text_chars(&sample), sample.size}};
    (void)sim_submit(account->sim, &command, NULL, &ignored); /* the host exists, so it is taken */
    talk->told = talk->now;
    talk->told_at = sim_now(account->sim);
    text_deinit(&sample);
}

static void count_waiting(Account *account, SimTime now)
{
    for (uint32_t i = 0; i < account->callers.count; i++) {
        Caller *caller = account->callers.items[i];
        if (caller->talk == 0 && now >= caller->opened + SIM_SEC) seat(account, caller);
        if (caller->talk == 0 || caller->waits == SIM_TIME_NEVER) continue;
        RealClients *counts = &talk_of(account, caller)->now;
        SimSpan span = now - caller->waits;
        if (span < WAITS_FROM) continue;
        counts->waiting++;
        if (span > counts->waits) counts->waits = span;
        keep_sample(talk_of(account, caller), caller, SILENCE);
    }
}

/* A new second begins; connections stay. */
static void begin_second(Talk *talk)
{
    talk->now = (RealClients){.connections = talk->now.connections};
    talk->weight = NOTHING;
}

void account_tell(Account *account)
{
    SimTime now = sim_now(account->sim);
    if (now < account->begun + SIM_SEC) return;
    account->begun = now;
    account->credit += TOLD_A_SECOND;
    if (account->credit > TOLD_AT_ONCE) account->credit = TOLD_AT_ONCE;
    count_waiting(account, now);
    uint32_t count = account->talks.count, first = account->next;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t at = (first + i) % count;
        Talk *talk = &account->talks.items[at];
        if (is_told(account, talk, now)) {
            tell(account, talk);
            account->credit--;
            account->next = at + 1;
        }
        begin_second(talk);
    }
}

/* --- life --- */

Account *account_create(Sim *sim)
{
    Account *account = mem_alloc(NULL, sizeof(*account));
    account->sim = sim;
    account->credit = TOLD_AT_ONCE;
    account->begun = sim_now(sim);
    memcpy(account->programs[account->program_count++], "clients", sizeof("clients"));
    return account;
}

void account_destroy(Account *account)
{
    if (!account) return;
    array_deinit(NULL, &account->callers);
    array_deinit(NULL, &account->talks);
    mem_free(NULL, account, sizeof(*account));
}
