/* version.c -- see version.h. */
#include "sim/server/version.h"

#include "sim/config/rule.h"

const ServerVersion *version_of(const Rules *rules)
{
    static const ServerVersion redis_7 = {"redis", "7.0.15", "Redis", "redis_version:7.0.15\r\n",
                                          "redis_mode"},
                               redis_8 = {"redis", "8.6.2", "Redis", "redis_version:8.6.2\r\n",
                                          "redis_mode"};
    /* For old clients, Valkey names the last version of Redis that it was made from. */
    static const ServerVersion valkey = {
        "valkey", "9.1.0", "Valkey",
        "redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.0\r\n", "server_mode"};
    if (rule_on(rules, RULE_REPLIES_OF_VALKEY)) return &valkey;
    return rule_on(rules, RULE_REPLIES_OF_REDIS) ? &redis_8 : &redis_7;
}
