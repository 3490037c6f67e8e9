/* ports.h -- These functions read the two client ports of a redis.conf, plain and TLS, and decide which of them a node
 * uses for the cluster and for replication. */
#ifndef CONFIG_PORTS_H
#define CONFIG_PORTS_H

#include "sim/base/error.h"
#include "sim/base/slice.h"

typedef struct ConfPorts {
    /* `main` is the port that the cluster uses: tls-port with `tls-cluster yes` or `port 0`, otherwise port. */
    uint16_t main, other;
    bool is_set;            /* the file has a line for the main port */
    bool is_tls;            /* the main port is the TLS port */
    bool has_tls_cluster;   /* the file has `tls-cluster yes` */
    bool replicates_in_tls; /* the file has `tls-replication yes` */
} ConfPorts;

ConfPorts ports_read(Slice conf);
/* Returns false and sets *err if a server with these ports could not be reached. */
[[nodiscard]] bool ports_check(const ConfPorts *ports, bool is_cluster, Error *err);

#endif
