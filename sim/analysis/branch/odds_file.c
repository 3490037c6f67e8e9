/* odds_file.c -- see odds_file.h. */
#include "sim/analysis/branch/odds_file.h"

#include "sim/analysis/export/json.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MOMENTS_MAX 100000

/* A number from 0 to `most`. */
static bool number_of(const cJSON *item, const char *name, double most, double *out)
{
    const cJSON *field = cJSON_GetObjectItemCaseSensitive(item, name);
    *out = cJSON_IsNumber(field) ? field->valuedouble : -1;
    return *out >= 0 && *out <= most;
}

static bool time_of(const cJSON *item, const char *name, SimTime *time)
{
    double seconds;
    if (!number_of(item, name, (double)SIM_TIME_MAX / 1e9, &seconds)) return false;
    *time = (SimTime)llround(seconds * 1e9);
    return true;
}

static bool read_moments(OddsFile *file, const cJSON *list)
{
    const cJSON *item;
    cJSON_ArrayForEach(item, list)
    {
        double hits;
        OddsMoment moment = {.is_known = true};
        uint32_t count = file->odds.moments.count;
        bool fits = time_of(item, "at", &moment.time) &&
                    number_of(item, "hits", file->odds.runs, &hits) && count < MOMENTS_MAX;
        if (!fits || (count > 0 && moment.time <= file->odds.moments.items[count - 1].time))
            return false;
        moment.hits = (uint32_t)hits;
        array_push(NULL, &file->odds.moments, moment);
    }
    return file->odds.moments.count > 0;
}

/* The number of the moment at that time; false: there is none. */
static bool find_moment(const OddsFile *file, SimTime time, uint32_t *at)
{
    for (*at = 0; *at < file->odds.moments.count; ++*at)
        if (file->odds.moments.items[*at].time == time) return true;
    return false;
}

static bool read_steps(OddsFile *file, const cJSON *list)
{
    const cJSON *item;
    cJSON_ArrayForEach(item, list)
    {
        SimTime after, at;
        double record;
        OddsStep step;
        bool fits = time_of(item, "after", &after) && time_of(item, "at", &at) && after < at &&
                    number_of(item, "record", 9e15, &record) &&
                    find_moment(file, after, &step.before) && find_moment(file, at, &step.at);
        if (!fits) return false;
        array_push(NULL, &file->odds.steps, step);
        array_push(NULL, &file->records, (uint64_t)record);
    }
    return true;
}

bool odds_file_read(OddsFile *file, const char *json, Error *err)
{
    double runs, version;
    cJSON *root = json_parse(json);
    *file = (OddsFile){0};
    bool fits = strcmp(json_text(root, "format"), "slotscope-odds") == 0 &&
                number_of(root, "version", 1, &version) && number_of(root, "runs", 1e9, &runs) &&
                runs >= 1;
    bool is_unfinished = fits && cJSON_IsFalse(cJSON_GetObjectItemCaseSensitive(root, "finished"));
    if (fits) {
        file->odds.runs = (uint32_t)runs;
        file->seed = strtoull(json_text(root, "seed"), NULL, 10);
        file->holds = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(root, "holds"));
        snprintf(file->scenario, sizeof(file->scenario), "%s", json_text(root, "scenario"));
        snprintf(file->when, sizeof(file->when), "%s", json_text(root, "when"));
        fits = read_moments(file, cJSON_GetObjectItemCaseSensitive(root, "moments")) &&
               read_steps(file, cJSON_GetObjectItemCaseSensitive(root, "steps"));
    }
    cJSON_Delete(root);
    if (fits && !is_unfinished) return true;
    odds_file_deinit(file);
    if (is_unfinished)
        return error_set(
            err,
            "odds.json is incomplete, because slotscope odds was interrupted; repeat that command");
    return error_set(err, "odds.json was not written by slotscope odds, or is damaged");
}

void odds_file_deinit(OddsFile *file)
{
    odds_deinit(&file->odds);
    array_deinit(NULL, &file->records);
    *file = (OddsFile){0};
}
