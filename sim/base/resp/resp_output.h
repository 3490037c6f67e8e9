/* resp_output.h -- the exact bytes that redis-cli writes for a reply (resp_cli.c). */
#ifndef BASE_RESP_OUTPUT_H
#define BASE_RESP_OUTPUT_H

#include "sim/base/resp/resp.h"

typedef enum RespOutput { RESP_TO_TERMINAL, RESP_TO_PIPE } RespOutput;

/* `line` is the command. Unlike resp_cli_reply, this adds no line feed to the text of INFO and the like. */
void resp_cli_output(Slice line, const RespValues *values, RespOutput output, Text *out);

#endif
