/* credentials.c -- This file finds a user and password with which a scenario can administer a node (credentials.h). */
#include "sim/world/query/credentials.h"

#include "sim/server/server_internal.h"
#include "sim/world/world.h"

/* The commands that an ACL user must be allowed to run in order to administer a cluster. */
static const char *const admin_commands[] = {
    "info",  "ping",          "dbsize",        "migrate",          "shutdown", "multi", "exec",
    "debug", "function|dump", "function|list", "function|restore", "cluster",  NULL};
static const char *const migrate_commands[] = {"select", "restore-asking", NULL};

static bool may_run(const AclUser *user, const CommandRow *row)
{
    uint32_t count = 0;
    for (const CommandRow *sub; (sub = command_sub_any(row, count)) != NULL; count++) {
        if (!acl_allows_command(user, sub, NULL, 0)) return false;
    }
    return count > 0 || acl_allows_command(user, row, NULL, 0);
}

static bool has_permissions(const AclUser *user, CredentialsPurpose purpose)
{
    const char *const *names = purpose == CREDENTIALS_ADMIN ? admin_commands : migrate_commands;
    for (; *names; names++) {
        if (!may_run(user, command_find_any(slice_of(*names)))) return false;
    }
    return user->is_on && user->all_keys;
}

/* Looks for the user's password in plain text. After CONFIG REWRITE a user line has only hashes, but requirepass or
 * masterauth may still have the password. */
static bool find_password(const Server *server, const AclUser *user, Slice *password)
{
    const Slice candidates[] = {blob_slice(user->secret), configure_kept(server, "requirepass"),
                                configure_kept(server, "masterauth"), slice_of("nopass")};
    for (size_t i = 0; i < ARRAY_LENGTH(candidates); i++) {
        *password = candidates[i];
        if (password->size > 0 && acl_password_fits(user, *password)) return true;
    }
    return false;
}

static const AclUser *default_user(const Server *server)
{
    return acl_find(&server->users, slice_of("default"));
}

Credentials sim_credentials(const Sim *sim, HostId host, CredentialsPurpose purpose)
{
    const Server *server = sim->hosts.items[host].server;
    Credentials found = {.status = CREDENTIALS_NOT_NEEDED};
    if (!server) return found;
    const AclUser *first = default_user(server);
    if (first->no_password && has_permissions(first, purpose)) return found;
    for (uint32_t i = 0; i <= server->users.count; i++) {
        const AclUser *user = i == 0 ? first : server->users.items[i - 1];
        if (!has_permissions(user, purpose) || !find_password(server, user, &found.password))
            continue;
        found.status = CREDENTIALS_FOUND;
        found.user = blob_slice(user->name);
        return found;
    }
    return (Credentials){.status = CREDENTIALS_UNKNOWN};
}

bool sim_has_replication_password(const Sim *sim, HostId replica, HostId primary)
{
    const Server *own = sim->hosts.items[replica].server, *other = sim->hosts.items[primary].server;
    if (!own || !other || configure_kept(own, "masterauth").size > 0) return true;
    return default_user(other)->is_on && default_user(other)->no_password;
}
