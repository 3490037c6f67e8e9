/* slotmove_replies.c -- the story of atomic_replies.json (slotmove.h). */
#include "sim/base/array.h"
#include "tests/real/replay/oracle.h"
#include "tests/real/replay/slotmove.h"
#include "tests/real/replay/text.h"

#define MOVE    "CLUSTER MIGRATESLOTS SLOTSRANGE "
#define HOLD    "DEBUG SLOTMIGRATION PREVENT-PAUSE "
#define HOLD_IT "DEBUG SLOTMIGRATION PREVENT-FAILOVER "

/* What was done between the rows of the table, as the file's contexts and later rows show it. In a command, n<i> is the
 * ID of that node. */
static const struct {
    uint32_t before; /* this row */
    HostId host;
    const char *command;
    SimSpan wait; /* afterwards */
} unseen[] = {
    {30, 0, MOVE "10 10 NODE n4", SIM_SEC},
    {34, 0, "PING", SIM_SEC},
    {36, 0, "PING", SIM_SEC},
    {40, 0, "CLUSTER SETSLOT 6000 IMPORTING n1", 0},
    {40, 0, "CLUSTER SETSLOT 6000 NODE n0", SIM_SEC},
    {40, 0, "SET {bar}0 0", 0},
    {40, 0, "SET {bar}1 1", 0},
    {40, 0, "SET {bar}2 2", 0},
    {40, 0, "SET b 1", 0},
    {40, 0, HOLD "1", 0},
    {40, 0, MOVE "5061 5061 NODE n1", SIM_SEC},
    {46, 0, "SET {bar}1 x", 0},
    {54, 0, "SET {bar}2 2", SIM_SEC}, /* these rows came before the DEL of row 47 */
    {66, 0, "DEL {bar}2", 0},
    {68, 0, "CLUSTER CANCELSLOTMIGRATIONS", SIM_SEC},
    {71, 0, "PING", SIM_SEC},
    {72, 0, "FLUSHALL", SIM_SEC},
    {74, 0, MOVE "5061 5061 NODE n1", SIM_SEC},
    {77, 0, "PING", SIM_SEC},
    {78, 0, "SET {bar}0 0", 0},
    {78, 0, HOLD "0", 0},
    {78, 1, HOLD_IT "1", 0},
    {78, 0, MOVE "5061 5061 NODE n1", SIM_SEC},
    {82, 1, HOLD_IT "0", SIM_SEC},
};

static void before_row(Replay *replay, uint32_t row, const char *new_context)
{
    (void)new_context;
    for (uint32_t i = 0; i < ARRAY_LENGTH(unseen); i++) {
        if (unseen[i].before != row) continue;
        Text line = {0};
        replay_command(unseen[i].command, &replay->names, &line);
        replay_tell(replay, unseen[i].host, "%s", text_chars(&line));
        text_deinit(&line);
        replay_wait(replay, unseen[i].wait);
    }
}

ReplayResult slotmove_replay_replies(void)
{
    cJSON *oracle = oracle_read("valkey9/atomic_replies");
    Replay replay = replay_open_profile("valkey-9.1.0");
    for (HostId i = 0; i < 6; i++)
        replay_tell(&replay, i, "CONFIG SET cluster-slot-migration-log-max-len 1");
    ReplayResult result = replay_rows(&replay, oracle, before_row);
    replay_close(&replay);
    cJSON_Delete(oracle);
    return result;
}
