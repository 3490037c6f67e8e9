/* oracle.h -- These functions read the oracle: the JSON files in tests/real/fidelity/oracle, which record what real
 * servers did, and with which tests compare the simulator. */
#ifndef REAL_REPLAY_ORACLE_H
#define REAL_REPLAY_ORACLE_H

#include <cjson/cJSON.h>

/* Reads tests/real/fidelity/oracle/<name>.json. If it cannot, it prints an error and exits. */
cJSON *oracle_read(const char *name);
/* These return a required field of a JSON object. If it is missing, they print an error and exit. */
double oracle_number(const cJSON *object, const char *field);
const char *oracle_text(const cJSON *object, const char *field);
/* The profile of the version that the "meta" of a file names. */
const char *oracle_profile(const cJSON *file);

#endif
