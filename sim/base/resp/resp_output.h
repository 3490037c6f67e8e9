/* resp_output.h -- This function (in resp_cli.c) produces the exact bytes that redis-cli writes for a reply, which
 * differ between a terminal and a pipe. */
#ifndef BASE_RESP_OUTPUT_H
#define BASE_RESP_OUTPUT_H

#include "sim/base/resp/resp.h"

typedef enum RespOutput { RESP_TO_TERMINAL, RESP_TO_PIPE } RespOutput;

/* Appends exactly what redis-cli prints for the reply to `line`; no line feed is added after raw text, as of INFO. */
void resp_cli_output(Slice line, const RespValues *values, RespOutput output, Text *out);

#endif
