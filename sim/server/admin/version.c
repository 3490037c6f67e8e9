/* version.c -- see version.h. */
#include "sim/server/admin/version.h"

ServerVersion version_of(const Rules *rules)
{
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
    Release release = rules_release(rules);
    ServerVersion version = families[rules_family(rules)];
    version.name = release.product == PRODUCT_VALKEY ? "valkey" : "redis";
    version.title = product_title(release.product);
    version.number = release_number(release);
    return version;
}

void version_append_info(const Rules *rules, Text *out)
{
    Release release = rules_release(rules);
    text_append(out,
                release.product == PRODUCT_REDIS
                    ? "redis_version:%s\r\n"
                    : "redis_version:" VERSION_REDIS_OF_VALKEY "\r\nserver_name:valkey\r\n"
                      "valkey_version:%s\r\nvalkey_release_stage:ga\r\n",
                release_number(release).chars);
}
