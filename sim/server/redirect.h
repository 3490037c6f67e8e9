/* redirect.h -- This module decides whether a node executes a command, redirects it with MOVED or ASK, or refuses it
 * (protocol.md §9.4; Redis: getNodeByQuery). The decision is a pure function of the node's table, the keys present,
 * the command and the client's flags. */
#ifndef SERVER_REDIRECT_H
#define SERVER_REDIRECT_H

#include "sim/cluster/node.h"
#include "sim/commands/command.h"

typedef enum Redirect {
    REDIRECT_LOCAL,
    REDIRECT_NOT_SERVED, /* the reply "CLUSTERDOWN Hash slot not served" */
    REDIRECT_CROSSSLOT,
    REDIRECT_DOWN,       /* the reply "CLUSTERDOWN The cluster is down" */
    REDIRECT_DOWN_READS, /* the reply "CLUSTERDOWN ... only accepts read commands" */
    REDIRECT_TRYAGAIN,
    REDIRECT_ASK,  /* RedirectAnswer names the slot and the importing node */
    REDIRECT_MOVED /* RedirectAnswer names the slot and its owner */
} Redirect;

/* A command whose keys decide between execution and redirection. For EXEC there is one for each queued command. */
typedef struct RedirectCommand {
    const CommandRow *row;
    const Slice *argv;
    uint32_t argc;
    /* Flags in addition to those in the command table, such as CF_WRITE for a script that may write. */
    uint32_t also;
} RedirectCommand;

typedef struct RedirectQuery {
    const RedirectCommand *commands;
    uint32_t count;
    bool exec;            /* the commands are those of a transaction being executed */
    bool asking;          /* the client sent ASKING before */
    bool readonly;        /* the client sent READONLY */
    bool is_queued;       /* MULTI is queuing the command */
    bool checks_at_exec;  /* only EXEC checks for missing keys (rule exec-finds-keys) */
    bool has_pubsub;      /* EXEC with Pub/Sub is routed like SPUBLISH (rule pubsub-routes-exec) */
    bool crossslot_first; /* CROSSSLOT precedes an unassigned slot (rule crossslot-first) */
    bool knows_open;      /* replicas know which slots are moving (rule setslot-replicated) */
    bool has_databases;   /* cluster mode has several databases (rule cluster-databases) */
    bool follows_chain;   /* a replica's replica serves reads (rule reads-follow-chain) */
} RedirectQuery;

typedef struct RedirectAnswer {
    Redirect what;
    uint16_t slot;
    NodeId node; /* the target of REDIRECT_ASK or REDIRECT_MOVED */
} RedirectAnswer;

RedirectAnswer redirect_decide(const Node *self, const Keyspace *keys, uint64_t now_ms,
                               const RedirectQuery *query, Mem *mem);
bool redirect_is_importing(const Node *self, uint16_t slot);
/* Returns the primary whose slots this node is allowed to serve reads for: the node itself, unless it is a replica. */
NodeId redirect_read_owner(const Node *self, bool follows_chain);
/* Writes the error reply; nothing for REDIRECT_LOCAL. `endpoint` is "10.0.0.2:6379". */
void redirect_reply(const RedirectAnswer *answer, const char *endpoint, Reply *reply);

#endif
