/* version.c -- see version.h. */
#include "sim/server/admin/version.h"

#include <stddef.h>

#define INFO_OF_REDIS(number) "redis_version:" number "\r\n"
#define INFO_OF_VALKEY(number)                                                                     \
    "redis_version:" VERSION_REDIS_OF_VALKEY "\r\nserver_name:valkey\r\nvalkey_version:" number    \
    "\r\nvalkey_release_stage:ga\r\n"

ServerVersion version_of(const Rules *rules)
{
    static const char *const infos[PROFILE_COUNT] = {
#define PROFILE(NAME, name, PRODUCT, major, minor, patch, ...)                                     \
    INFO_OF_##PRODUCT(#major "." #minor "." #patch),
#include "sim/config/profiles.def"
#undef PROFILE
    };
    static const ServerVersion families[FAMILY_COUNT] = {
        [FAMILY_REDIS_7] = {.mode = "redis_mode"},
        [FAMILY_REDIS_8] = {.mode = "redis_mode",
                            .module = "vectorset",
                            .module_path = "",
                            .module_options = "handle-io-errors|handle-repl-async-load"},
        [FAMILY_VALKEY] = {.mode = "server_mode",
                           .module = "lua",
                           .module_path = "lua",
                           .module_options =
                               "handle-repl-async-load|handle-atomic-slot-migration"}};
    Profile profile = rules_release(rules);
    const ProfileRow *row = profile_row(profile);
    ServerVersion version = families[rules_family(rules)];
    version.name = row->release.product == PRODUCT_VALKEY ? "valkey" : "redis";
    version.title = product_title(row->release.product);
    version.number = row->number;
    version.info = infos[profile];
    return version;
}
