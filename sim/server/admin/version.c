/* version.c -- see version.h. */
#include "sim/server/admin/version.h"

#include <stddef.h>

const ServerVersion *version_of(const Rules *rules)
{
    static const ServerVersion versions[PROFILE_COUNT] = {
        [PROFILE_REDIS_7_0] = {"redis", "7.0.15", "Redis", "redis_version:7.0.15\r\n", "redis_mode",
                               NULL, NULL, NULL},
        [PROFILE_REDIS_8_6] = {"redis", "8.6.2", "Redis", "redis_version:8.6.2\r\n", "redis_mode",
                               "vectorset", "", "handle-io-errors|handle-repl-async-load"},
        [PROFILE_VALKEY_9_1] = {"valkey", "9.1.0", "Valkey",
                                "redis_version:" VERSION_REDIS_OF_VALKEY
                                "\r\nserver_name:valkey\r\nvalkey_version:9.1.0\r\n"
                                "valkey_release_stage:ga\r\n",
                                "server_mode", "lua", "lua",
                                "handle-repl-async-load|handle-atomic-slot-migration"}};
    return &versions[rules_version(rules)];
}
