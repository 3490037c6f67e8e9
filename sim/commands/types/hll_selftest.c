/* hll_selftest.c -- PFSELFTEST: the registers keep what is put into them, and estimates are near the truth
 * (redis-server 7.0: hyperloglog.c, pfselftestCommand). */
#include "sim/commands/command.h"
#include "sim/store/types/hll.h"

#include <stdio.h>

#define NUMBER_MAX 51       /* in a register: what 50 bits can tell */
#define COUNT_MAX  100000   /* redis-server counts up to ten million */
#define TIME       15000000 /* of redis-server: 0.6 s, as pieces of WORK_HASHED */

/* Every register gets a number and has it afterwards; the string is sparse as long as it can be. */
static bool registers_hold(Cmd *cmd)
{
    HllRegisters registers = {0};
    Blob hll = hll_create(cmd->mem);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++)
        hll_raise(&hll, i, (uint8_t)(1 + i * 7 % NUMBER_MAX), cmd->mem);
    bool holds = hll_merge(blob_slice(hll), &registers);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++) holds &= registers.of[i] == 1 + i * 7 % NUMBER_MAX;
    blob_free(cmd->mem, &hll);
    if (!holds) reply_error(cmd->reply, "TESTFAILED A register does not hold its number");
    return holds;
}

/* The usual error is 0.81%: 1.04 / sqrt(16384). Six times as much does not happen. */
static bool is_near(uint64_t estimate, uint64_t count)
{
    uint64_t error = estimate > count ? estimate - count : count - estimate;
    return error * 1000 <= count * 49 + 999;
}

static bool estimates_are_near(Cmd *cmd)
{
    uint64_t wrong = 0;
    Blob hll = hll_create(cmd->mem);
    for (uint64_t count = 1, next = 1; count <= COUNT_MAX && wrong == 0; count++) {
        char element[24];
        int size = snprintf(element, sizeof(element), "element:%u", (unsigned)count);
        hll_add(&hll, (Slice){element, (uint32_t)size}, cmd->mem);
        if (count < next) continue;
        next *= 10;
        HllRegisters registers = {0};
        hll_merge(blob_slice(hll), &registers);
        if (!is_near(hll_estimate(&registers), count)) wrong = count;
    }
    blob_free(cmd->mem, &hll);
    if (wrong > 0)
        reply_error(cmd->reply, "TESTFAILED The estimate of %u elements is too far away",
                    (unsigned)wrong);
    return wrong == 0;
}

void cmd_pfselftest(Cmd *cmd)
{
    work_add(cmd_work(cmd), WORK_HASHED, TIME);
    if (registers_hold(cmd) && estimates_are_near(cmd)) reply_status(cmd->reply, "OK");
}
