/* oracle.h -- what real servers did: the files of tests/real/fidelity/oracle. */
#ifndef REAL_REPLAY_ORACLE_H
#define REAL_REPLAY_ORACLE_H

#include <cjson/cJSON.h>

/* Reads tests/real/fidelity/oracle/<name>.json; ends the program with a sentence when it cannot. */
cJSON *oracle_read(const char *name);
/* A field that must be there. */
double oracle_number(const cJSON *object, const char *field);
const char *oracle_text(const cJSON *object, const char *field);
/* The profile of the version that the "meta" of a file names. */
const char *oracle_profile(const cJSON *file);

#endif
