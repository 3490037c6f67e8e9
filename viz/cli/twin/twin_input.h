/* twin_input.h -- These functions read the output of a real cluster, such as CLUSTER NODES and INFO, into a Twin.
 * `twin`, `explain` and `drill` all accept such output as operands. */
#ifndef CLI_TWIN_INPUT_H
#define CLI_TWIN_INPUT_H

#include "sim/twin/twin.h"

#define TWIN_INPUT_SIZE_MAX ((size_t)64 << 20)

typedef struct TwinInput {
    const char *const *paths; /* the input files; "-" is standard input */
    uint32_t path_count;
    const char *name; /* the source of `text`, for messages; NULL if there are only files */
    Slice text;
    bool is_collected; /* `text` was collected from live servers by --connect */
} TwinInput;

/* Does any of these files hold the output of a real cluster? Pipes and "-" are skipped: they can be read only once. */
bool twin_input_recognise(const char *const *paths, uint32_t count);
/* Is the operand, already read into input->text, the output of a real cluster rather than a scenario? */
bool twin_input_is_pasted(const char *path, const TwinInput *input);
/* Parses all input into a complete twin, which the caller must destroy. Returns NULL and sets *err on failure. */
Twin *twin_input_read(const TwinInput *input, Error *err);
/* Only parses the input: unlike twin_input_read, it does not sort the nodes or resolve their primaries and zones. */
Twin *twin_input_read_texts(const TwinInput *input, Error *err);

#endif
