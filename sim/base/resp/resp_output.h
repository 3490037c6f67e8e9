/* resp_output.h -- This function (in resp_cli.c) produces the exact bytes that redis-cli writes for a reply, which
 * differ between a terminal and a pipe. */
#ifndef BASE_RESP_OUTPUT_H
#define BASE_RESP_OUTPUT_H

#include "sim/base/resp/resp.h"

typedef enum RespOutput { RESP_TO_TERMINAL, RESP_TO_PIPE } RespOutput;

/* Appends the output for the reply to command `line`. Unlike resp_cli_reply, it adds no line feed after INFO etc. */
void resp_cli_output(Slice line, const RespValues *values, RespOutput output, Text *out);

#endif
