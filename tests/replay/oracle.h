/* oracle.h -- what real servers did: the files of tests/fidelity/oracle. */
#ifndef REPLAY_ORACLE_H
#define REPLAY_ORACLE_H

#include <cjson/cJSON.h>

/* Reads tests/fidelity/oracle/<name>.json; ends the program with a sentence when it cannot. */
cJSON *oracle_read(const char *name);
/* A field that must be there. */
double oracle_number(const cJSON *object, const char *field);
const char *oracle_text(const cJSON *object, const char *field);
/* The profile of the version that the "meta" of a file names. */
const char *oracle_profile(const cJSON *file);

#endif
