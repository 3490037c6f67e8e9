/* targets.h -- This header declares the fuzz targets, one function for each parser, so that one program can run them
 * all. A target takes any bytes, must not crash, leak or hang, and returns 0. */
#ifndef FUZZ_TARGETS_H
#define FUZZ_TARGETS_H

#include <stddef.h>
#include <stdint.h>

/* The target NAME is the function fuzz_NAME in fuzz_NAME.c; the Makefile generates the list. */
#define TARGET(name) int fuzz_##name(const uint8_t *bytes, size_t size);
#include "targets.inc"
#undef TARGET

/* The entry point of libFuzzer. Each target's file defines it weakly, so that several can be linked together. */
int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

#endif
