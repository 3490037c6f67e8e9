/* field_args.h -- These functions parse the arguments of the hash commands that take "FIELDS count field ...". Redis
 * and Valkey accept the same well-formed requests, but differ in the order of their checks and in every error message.
 * Redis also accepts options after the fields. Each function opens the hash at the point where the real server checks
 * the type, and returns false after an error reply. */
#ifndef COMMANDS_FIELD_ARGS_H
#define COMMANDS_FIELD_ARGS_H

#include "sim/commands/types/fields.h"
#include "sim/commands/types/set_options.h"

typedef struct FieldArgs {
    uint32_t first, count; /* the index in argv of the first field, and the number of fields */
    SetOptions options;    /* the options of HSETEX and HGETEX; HEXPIRE uses only the time */
    ExpiryFlags flags;     /* the NX, XX, GT or LT of HEXPIRE */
} FieldArgs;

/* Parses the arguments of HTTL, HPERSIST, HGETDEL and the other commands that take only a list of fields. */
bool field_args_of_list(Cmd *cmd, Fields *fields, FieldArgs *args);
bool field_args_of_hexpire(Cmd *cmd, Fields *fields, FieldArgs *args);
bool field_args_of_hgetex(Cmd *cmd, Fields *fields, FieldArgs *args);
/* Parses the arguments of HSETEX. Returns false after an error reply, or after replying 0 if NX or XX does not hold. */
bool field_args_of_hsetex(Cmd *cmd, Fields *fields, FieldArgs *args);

#endif
