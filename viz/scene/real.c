/* real.c -- see real.h. */
#include "viz/scene/real.h"

#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

#define LOST_LASTS (10 * SIM_SEC) /* so long it is told that connections were lost */

/* --- the index --- */

static uint32_t program_of(RealIndex *real, const TraceRecord *record)
{
    TraceText name = record->u.REAL_CLIENTS.program;
    RealProgram program = {.seq = record->seq};
    snprintf(program.name, sizeof(program.name), "%.*s", (int)name.size, name.chars);
    for (uint32_t i = 0; i < real->programs.count; i++)
        if (strcmp(real->programs.items[i].name, program.name) == 0) return i;
    array_push(NULL, &real->programs, program);
    return real->programs.count - 1;
}

void run_index_real(RunIndex *index, const TraceRecord *record)
{
    RealIndex *real = &index->real;
    const TraceREAL_CLIENTS *told = &record->u.REAL_CLIENTS;
    uint32_t program = program_of(real, record), i = 0;
    while (i < real->pairs.count &&
           (real->pairs.items[i].program != program || real->pairs.items[i].to != record->host))
        i++;
    if (i == real->pairs.count)
        array_push(NULL, &real->pairs, (RealPair){.program = program, .to = record->host});
    array_push(NULL, &real->pairs.items[i].told,
               (RealTold){.seq = record->seq,
                          .time = record->time,
                          .connections = told->connections,
                          .answers = told->answers,
                          .redirects = told->moved + told->ask,
                          .errors = told->errors,
                          .lost = told->lost,
                          .waiting = told->waiting,
                          .waits = told->waits});
}

void run_index_real_clear(RunIndex *index)
{
    for (uint32_t i = 0; i < index->real.pairs.count; i++)
        array_deinit(NULL, &index->real.pairs.items[i].told);
    array_deinit(NULL, &index->real.pairs);
    array_deinit(NULL, &index->real.programs);
}

/* --- now --- */

uint32_t real_count(const UiState *ui, uint64_t seq)
{
    return ui->index ? array_until(&ui->index->real.programs, seq) : 0;
}

const char *real_name(const UiState *ui, HostId program)
{
    uint32_t i = (uint32_t)program - REAL_FIRST;
    bool is_known = real_is_program(program) && ui->index && i < ui->index->real.programs.count;
    return is_known ? ui->index->real.programs.items[i].name : "?";
}

uint32_t real_pairs(const UiState *ui)
{
    return ui->index ? ui->index->real.pairs.count : 0;
}

bool real_now(const Model *model, const UiState *ui, uint32_t i, RealNow *now)
{
    const RealPair *pair = &ui->index->real.pairs.items[i];
    uint32_t count = array_until(&pair->told, model->state.seq);
    if (count == 0) return false;
    const RealTold *told = &pair->told.items[count - 1];
    SimSpan passed = model->time > told->time ? model->time - told->time : 0;
    *now = (RealNow){.program = (HostId)(REAL_FIRST + pair->program),
                     .to = pair->to,
                     .told = told,
                     .connections = told->connections,
                     .answers = told->answers,
                     .redirects = told->redirects,
                     .errors = told->errors,
                     .waiting = told->waiting,
                     .waits = told->waiting > 0 ? told->waits + passed : 0};
    while (count > 0 && pair->told.items[count - 1].time + LOST_LASTS > model->time)
        now->lost += pair->told.items[--count].lost;
    return now->connections + now->answers + now->lost > 0;
}
