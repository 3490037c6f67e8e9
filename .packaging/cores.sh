#!/bin/sh
# Prints the number of processors. GNU's nproc also respects the affinity mask, but macOS does not have it.
nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1
