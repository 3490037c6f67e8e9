/* client_filter.h -- which connections CLIENT LIST and CLIENT KILL select (protocol.md §13.1, §13.6). */
#ifndef SERVER_CLIENT_FILTER_H
#define SERVER_CLIENT_FILTER_H

#include "sim/base/array.h"
#include "sim/base/slice.h"

#include <stdbool.h>
#include <stdint.h>

typedef struct Request Request;

typedef enum ClientType { TYPE_NORMAL, TYPE_PUBSUB, TYPE_REPLICA, TYPE_PRIMARY } ClientType;

typedef enum ClientField {
    FIELD_ID,
    FIELD_TYPE,
    FIELD_DB,
    FIELD_AGE,  /* seconds */
    FIELD_IDLE, /* seconds */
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

/* The fields up to FIELD_IDLE are numbers, and the others texts. An empty text matches no filter by name. */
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
    FieldFilter fields[FIELD_COUNT][2]; /* the second is the negation: NOT-TYPE, NOT-NAME, ... */
    ClientIds ids[2];  /* the lists of ID and NOT-ID, in versions that take several */
    bool skips_caller; /* SKIPME */
} ClientFilter;

/* Reads the filters from the third word of the request on, as far as its version has them. Returns false after an
 * error reply. The filter borrows the words. */
bool client_filter_read(Request *request, ClientFilter *filter);
void client_filter_deinit(ClientFilter *filter, Mem *mem);
/* `values` describes one connection, by ClientField. */
bool client_filter_matches(const ClientFilter *filter, const FieldValue *values);

#endif
