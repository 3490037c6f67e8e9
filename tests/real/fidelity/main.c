/* main.c -- `make fidelity`: our runs beside what real servers did, a verdict each.
 *
 *     build/fidelity [--seeds N] [WORD...]
 *     build/fidelity --list
 *
 * With words, only the files are compared whose names contain one of them: "valkey9/partition", "gossip".
 * Exit status 0 when every row is as wanted, 1 when one differs, 2 for wrong arguments. */
#include "tests/real/fidelity/fidelity.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
    const char *file;
    FidelityPart *compare;
} parts[] = {
    {"keyslot", fidelity_keyslot},
    {"create", fidelity_create},
    {"errors", fidelity_errors},
    {"failover_kill_3x1_nt2000", fidelity_failover},
    {"failover_kill_3x1_nt2000_quickack", fidelity_failover},
    {"failover_stop_3x1_nt2000", fidelity_failover},
    {"gossip_nt5000", fidelity_gossip},
    {"gossip_nt15000", fidelity_gossip},
    {"gossip_nt5000_n96", fidelity_gossip},
    {"valkey9/failover_kill_3x1_nt15000_redis7015", fidelity_failover},
    {"valkey9/bus_messages_redis7015", fidelity_bus},

    {"valkey9/failover_kill_3x1_nt2000_redis862", fidelity_failover},
    {"valkey9/partition_master_nt2000_redis862", fidelity_partition},
    {"valkey9/bus_messages_redis862", fidelity_bus},
    {"redis8/task_replies", fidelity_task_replies},
    {"redis8/move_s1_k0", fidelity_moves},
    {"redis8/move_s100_k1000", fidelity_moves},
    {"redis8/move_s100_k100000", fidelity_moves},
    {"redis8/move_s4096_k1000", fidelity_moves},
    {"redis8/move_s4096_k100000", fidelity_moves},
    {"redis8/move_four_ranges_k1000", fidelity_moves},

    {"valkey9/failover_kill_3x1_nt1000", fidelity_failover},
    {"valkey9/failover_kill_3x1_nt2000", fidelity_failover},
    {"valkey9/failover_kill_3x1_nt5000", fidelity_failover},
    {"valkey9/failover_kill_3x1_nt15000", fidelity_failover},
    {"valkey9/failover_kill_3x1_nt2000_quickack", fidelity_failover},
    {"valkey9/failover_stop_3x1_nt2000", fidelity_failover},
    {"valkey9/double_failure_5x1_nt2000", fidelity_double_failure},
    {"valkey9/replica_rank_3x2_nt2000", fidelity_rank},
    {"valkey9/manual_failover", fidelity_manual_failover},
    {"valkey9/partition_master_nt2000", fidelity_partition},
    {"valkey9/partition_master_nt5000", fidelity_partition},
    {"valkey9/gossip_nt5000", fidelity_gossip},
    {"valkey9/bus_messages", fidelity_bus},
    {"valkey9/errors", fidelity_errors},
    {"valkey9/atomic_replies", fidelity_slotmove_replies},
    {"valkey9/move_atomic_s1_k0", fidelity_moves},
    {"valkey9/move_atomic_s1_k100000", fidelity_moves},
    {"valkey9/move_atomic_s100_k0", fidelity_moves},
    {"valkey9/move_atomic_s100_k1000", fidelity_moves},
    {"valkey9/move_atomic_s100_k1000_noclients", fidelity_moves},
    {"valkey9/move_atomic_s4096_k1000", fidelity_moves},
    {"valkey9/move_atomic_s4096_k100000", fidelity_moves},
    {"valkey9/move_classic_s100_k1000", fidelity_classic},
    {"valkey9/move_classic_s4096_k1000", fidelity_classic},
    {"valkey9/atomic_faults", fidelity_fates},
};

static bool is_wanted(char **words, const char *file)
{
    bool found = *words == NULL;
    for (; *words; words++) found |= strstr(file, *words) != NULL;
    return found;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--list") == 0) {
        for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) puts(parts[i].file);
        return 0;
    }
    FidelityReport report = {0};
    bool has_seeds = argc > 2 && strcmp(argv[1], "--seeds") == 0;
    uint32_t seeds = has_seeds ? (uint32_t)strtoul(argv[2], NULL, 10) : 200;
    if (seeds == 0) {
        fprintf(stderr, "fidelity: --seeds wants a number from 1\n");
        return 2;
    }
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        if (is_wanted(argv + (has_seeds ? 3 : 1), parts[i].file))
            parts[i].compare(&report, parts[i].file, seeds);
    }
    if (report.rows == 0) {
        fprintf(stderr,
                "fidelity: no file of tests/real/fidelity/oracle has such a word in its name\n");
        return 2;
    }
    printf("\n%d rows, %d differ\n", report.rows, report.failed);
    return report.failed > 0;
}
