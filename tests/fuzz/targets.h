/* targets.h -- the fuzz targets, one function a parser. Each takes any bytes and must neither crash
 * nor leak nor go on without end; what it returns is 0. */
#ifndef FUZZ_TARGETS_H
#define FUZZ_TARGETS_H

#include <stddef.h>
#include <stdint.h>

/* The target NAME is the function fuzz_NAME in fuzz_NAME.c; the Makefile generates the list. */
#define TARGET(name) int fuzz_##name(const uint8_t *bytes, size_t size);
#include "targets.inc"
#undef TARGET

/* What libFuzzer calls; each target's file defines it weakly, so that several can be linked
 * together. */
int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

#endif
