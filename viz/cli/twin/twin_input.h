/* twin_input.h -- These functions read the output of a real cluster, such as CLUSTER NODES and INFO, into a Twin.
 * `twin`, `explain` and `drill` all accept such output as operands. */
#ifndef CLI_TWIN_INPUT_H
#define CLI_TWIN_INPUT_H

#include "sim/twin/twin.h"

#define TWIN_INPUT_SIZE_MAX ((size_t)64 << 20)

typedef struct TwinInput {
    const char *const *paths; /* "-" is standard input */
    uint32_t path_count;
    const char *name; /* names `text` in the twin's report; NULL if there are only files */
    Slice text;
    bool is_collected; /* `text` is from --connect */
    bool is_anonymous;
} TwinInput;

/* Whether one of these files is about a real cluster. Pipes and "-" are not examined, because they can be
 * read only once. */
bool twin_input_recognise(const char *const *paths, uint32_t count);
/* Whether the only operand, which has been read into input->text, is pasted text and not a scenario. */
bool twin_input_is_pasted(const char *path, const TwinInput *input);
/* Returns the finished twin, which the caller must twin_destroy(). Returns NULL and sets *err on failure. */
Twin *twin_input_read(const TwinInput *input, Error *err);
/* Like twin_input_read, but without calling twin_finish. */
Twin *twin_input_read_texts(const TwinInput *input, Error *err);

#endif
