/* admin_call.h -- An AdminCall is one CLUSTER command that is being executed. Only the admin*.c files include this
 * header; it lets them share the parsing of arguments and the common replies. */
#ifndef CLUSTER_ADMIN_CALL_H
#define CLUSTER_ADMIN_CALL_H

#include "sim/cluster/admin/admin.h"

typedef struct AdminCall {
    Node *self;
    uint32_t argc; /* argv[0] is CLUSTER, argv[1] the sub-command */
    const Slice *argv;
    const AdminResolver *resolver;
    const AddrState *addrs;
    Reply *reply;
    NodeEnv *env;
    bool obeys; /* the command was sent by this node's primary */
} AdminCall;

/* Writes an error reply with the prefix "ERR". */
void admin_error(AdminCall *call, const char *format, ...) __attribute__((format(printf, 2, 3)));
void admin_ok(AdminCall *call);
void admin_arity(AdminCall *call);      /* replies "wrong number of arguments" */
void admin_wrong_form(AdminCall *call); /* replies "unknown subcommand ... Try CLUSTER HELP." */

/* Parses a slot number. Writes an error reply and returns false if the argument is not one. */
bool admin_read_slot(AdminCall *call, Slice argument, uint32_t *slot);
/* Finds the peer with this 40-digit ID, or a handshake by its temporary ID. Returns PEER_NONE if there is none. */
PeerRef admin_find(const AdminCall *call, Slice id);
/* Finds the known node with this ID. For an unknown ID or a handshake, replies "Unknown node" and returns false. */
bool admin_find_node(AdminCall *call, Slice id, NodeId *node);

/* Returns the IP that replies show for a node; "" for this node itself until it has learned its own IP. */
IpText admin_ip(const AdminCall *call, NodeId node);
uint16_t admin_port(const AdminCall *call,
                    NodeId node); /* the node's TLS port for a TLS client, else its plain port */
/* Returns the node's TLS port if `is_tls`, else its plain port; 0 if it has no such port. */
uint16_t admin_port_of_kind(const AdminCall *call, NodeId node, bool is_tls);
/* Returns a node's replication offset from the peer table or, for this node itself, from its replication state. */
uint64_t admin_offset(const AdminCall *call, NodeId node);

/* The subcommands, grouped by the file that implements them. */
void admin_addslots(AdminCall *call);
void admin_delslots(AdminCall *call);
void admin_addslotsrange(AdminCall *call);
void admin_delslotsrange(AdminCall *call);
void admin_flushslots(AdminCall *call);
void admin_setslot(AdminCall *call);
void admin_keyslot(AdminCall *call);

void admin_meet(AdminCall *call);
void admin_forget(AdminCall *call);
void admin_replicate(AdminCall *call);
void admin_reset(AdminCall *call);
void admin_failover(AdminCall *call);
void admin_set_config_epoch(AdminCall *call);
void admin_bumpepoch(AdminCall *call);
void admin_saveconfig(AdminCall *call);

void admin_nodes(AdminCall *call);
void admin_info(AdminCall *call);
void admin_myid(AdminCall *call);
void admin_replicas(AdminCall *call);
void admin_count_failure_reports(AdminCall *call);
void admin_slots(AdminCall *call);
void admin_links(AdminCall *call);

void admin_shards(AdminCall *call);
void admin_myshardid(AdminCall *call);

#endif
