/* client_filter.h -- This module parses the filters that CLIENT LIST and CLIENT KILL share, such as TYPE and USER, and
 * tests connections against them (protocol.md §13.1, §13.6). */
#ifndef SERVER_CLIENT_FILTER_H
#define SERVER_CLIENT_FILTER_H

#include "sim/base/array.h"
#include "sim/base/slice.h"

#include <stdint.h>

typedef struct Request Request;

typedef enum ClientType { TYPE_NORMAL, TYPE_PUBSUB, TYPE_REPLICA, TYPE_PRIMARY } ClientType;

typedef enum ClientField {
    FIELD_ID,
    FIELD_TYPE,
    FIELD_DB,
    FIELD_AGE,  /* the seconds since the client connected */
    FIELD_IDLE, /* the seconds since the client was last active */
    FIELD_ADDR,
    FIELD_LADDR,
    FIELD_IP,
    FIELD_USER,
    FIELD_NAME,
    FIELD_LIB_NAME,
    FIELD_LIB_VER,
    FIELD_FLAGS,
    FIELD_CAPA,
    FIELD_COUNT
} ClientField;

/* A client's attribute: a number (ID, type, database, age, idle) or a text. An empty name or address never matches. */
typedef struct FieldValue {
    int64_t number;
    Slice text;
} FieldValue;

typedef struct FieldFilter {
    bool is_set;
    FieldValue value;
} FieldFilter;

typedef ARRAY_OF(int64_t) ClientIds;

typedef struct ClientFilter {
    /* For each attribute of a client, [0] is the filter (TYPE, NAME, ...), and [1] its negation (NOT-TYPE, ...). */
    FieldFilter fields[FIELD_COUNT][2];
    ClientIds ids[2];  /* the client IDs of the filters ID [0] and NOT-ID [1], if given as lists */
    bool skips_caller; /* SKIPME: the client that sent the command never matches */
} ClientFilter;

/* Parses the filters from argv[2] on, accepting only those that the server's version has. Returns false after an error
 * reply. The filter points into the arguments of the request. */
bool client_filter_read(Request *request, ClientFilter *filter);
void client_filter_deinit(ClientFilter *filter, Mem *mem);
/* Does a connection pass all filters? `values` holds its attributes, indexed by ClientField. */
bool client_filter_matches(const ClientFilter *filter, const FieldValue *values);

#endif
