/* secrets.h -- These functions find what `page` and `site` publish only with --allow-secrets: a password, or a twin
 * that is not anonymous. Each returns false and sets *err if it finds one. */
#ifndef CLI_SECRETS_H
#define CLI_SECRETS_H

#include "sim/base/run_setting.h"
#include "sim/base/slice.h"
#include "sim/trace/trace.h"

[[nodiscard]] bool secrets_check_setting(RunSetting setting, Error *err);
/* `text` is the scenario in UTF-8. */
[[nodiscard]] bool secrets_check_source(const char *path, Slice text, Error *err);
[[nodiscard]] bool secrets_check_run(const char *path, const Trace *trace, Error *err);

#endif
