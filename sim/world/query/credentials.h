/* credentials.h -- These functions find the user and password with which an administrator can log in to a node.
 *
 * They are read from the node as it is at this moment, so they follow CONFIG SET and ACL SETUSER. The
 * operations of a scenario use them when the scenario gives none (docs/reference/lua.md). */
#ifndef WORLD_CREDENTIALS_H
#define WORLD_CREDENTIALS_H

#include "sim/world/sim.h"

typedef enum CredentialsPurpose {
    CREDENTIALS_ADMIN,  /* to run the commands of redis-cli --cluster, and SHUTDOWN */
    CREDENTIALS_MIGRATE /* to run the commands that MIGRATE sends to its target */
} CredentialsPurpose;

typedef enum CredentialsStatus {
    CREDENTIALS_NOT_NEEDED, /* no login is required, or the node does not run */
    CREDENTIALS_FOUND,
    CREDENTIALS_UNKNOWN /* no user has the permissions, or only hashes of its passwords are known */
} CredentialsStatus;

typedef struct Credentials {
    CredentialsStatus status;
    Slice user, password; /* set for CREDENTIALS_FOUND; valid until the simulator runs again */
} Credentials;

/* Finds a login whose ACL permissions suffice for `purpose`. It tries `default`, then the other users by name. */
Credentials sim_credentials(const Sim *sim, HostId host, CredentialsPurpose purpose);

/* False if the replica's masterauth is empty although its primary requires a password. */
bool sim_has_replication_password(const Sim *sim, HostId replica, HostId primary);

#endif
