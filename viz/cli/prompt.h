/* prompt.h -- These functions ask the reader of a lesson for a prediction when the lesson runs in a terminal. */
#ifndef CLI_PROMPT_H
#define CLI_PROMPT_H

#include <stdint.h>

/* Are both standard input and standard output terminals? */
bool prompt_is_possible(void);
/* Waits for a number from 1 to `count`. Returns 0 for an empty line, at the end of the input, or after an interrupt. */
uint32_t prompt_choice(uint32_t count);

#endif
