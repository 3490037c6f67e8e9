/* sweep_folder.c -- see sweep_folder.h. */
#include "viz/cli/sweep/sweep_folder.h"

#include "sim/analysis/export/json.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PARTS_FORMAT "slotscope-parts"
#define LOCK_NAME    ".slotscope-lock"
/* A line of results.jsonl that is no run, since it has no seed. */
#define INCOMPLETE_LINE                                                                            \
    "{\"set\":{},\"end\":\"" RESULTS_INCOMPLETE "\",\"why\":\"" RESULTS_INCOMPLETE_WHY "\"}\n"

static void name_in(const char *folder, const char *name, Text *out)
{
    text_clear(out);
    text_append(out, "%s/%s", folder, name);
}

static bool is_there(const char *path)
{
    struct stat about;
    return stat(path, &about) == 0 && about.st_size > 0;
}

/* The whole file with a NUL behind it. */
static bool read_text(const char *folder, const char *name, ByteWriter *bytes, Error *err)
{
    Text path = {0};
    name_in(folder, name, &path);
    bool fine = file_load(text_chars(&path), TRACE_SIZE_MAX, bytes, err);
    text_deinit(&path);
    return fine;
}

bool folder_read_plan(const char *folder, SweepPlan *plan, Error *err)
{
    ByteWriter bytes = {0};
    Error why = {{0}};
    bool fine = read_text(folder, "sweep.json", &bytes, &why) &&
                plan_read(plan, (const char *)bytes.bytes, &why);
    bytes_deinit(&bytes);
    return fine || error_set(err, "%s is not the folder of a sweep: %s", folder, why.text);
}

/* --- passwords --- */

OutputAccess folder_access(const char *folder)
{
    Text path = {0};
    struct stat about;
    name_in(folder, "sweep.json", &path);
    bool is_private =
        stat(text_chars(&path), &about) == 0 && !(about.st_mode & (S_IRWXG | S_IRWXO));
    text_deinit(&path);
    return is_private ? OUTPUT_PRIVATE : OUTPUT_DEFAULT;
}

void folder_restrict(const char *folder)
{
    static const char *const names[] = {
        "sweep.json",   "scenario.lua", "results.jsonl", "results.csv",
        "cluster.json", "parts.json",   LOCK_NAME,       NULL};
    output_restrict_folder(folder, names);
}

static bool group_has_password(const SweepGroup *group)
{
    for (uint32_t i = 0; i < group->count; i++) {
        if (run_setting_has_password((RunSetting){group->items[i].name, group->items[i].value}))
            return true;
    }
    return false;
}

static OutputAccess access_of_inputs(const SweepPlan *plan, const ByteWriter *source)
{
    bool found = group_has_password(&plan->fixed);
    for (uint32_t i = 0; i < plan->groups.count && !found; i++)
        found = group_has_password(&plan->groups.items[i]);
    return found ? OUTPUT_PRIVATE : file_access_of_scenario(source->bytes, source->size);
}

static bool write_text(const char *folder, const char *name, OutputRecognizer *is_own,
                       const Text *text, Error *err)
{
    return file_write_in(folder, name, is_own, folder_access(folder), text_chars(text), text->size,
                         err);
}

/* --- the files that a sweep may replace --- */

static bool is_results_lines(const char *head)
{
    static const char start[] = "{\"set\":";
    head += strspn(head, "\n");
    return strncmp(head, start, strnlen(head, sizeof(start) - 1)) == 0; /* a line may be cut off */
}

static bool is_results_table(const char *head)
{
    return strstr(head, "seed,end,why") != NULL;
}

static bool is_cluster(const char *head)
{
    return head[0] == '{' && strstr(head, "\"nodes\"") != NULL;
}

static bool is_parts(const char *head)
{
    return strstr(head, "\"" PARTS_FORMAT "\"") != NULL;
}

static bool has_scenario(const char *folder, const ByteWriter *source)
{
    ByteWriter bytes = {0};
    bool same = read_text(folder, "scenario.lua", &bytes, NULL) && bytes.size == source->size &&
                memcmp(bytes.bytes, source->bytes, bytes.size) == 0;
    bytes_deinit(&bytes);
    return same;
}

/* Without a sweep.json, none of the files in the folder belongs to a sweep. The scenario itself may
 * be there already, as in `sweep scenario.lua -o .`. */
static bool create(const char *folder, const Text *wanted, const ByteWriter *source,
                   OutputAccess access, Error *err)
{
    static const char *const later[] = {"results.jsonl", "results.csv", "cluster.json"};
    for (size_t i = 0; i < ARRAY_LENGTH(later); i++)
        if (!output_check_in(folder, later[i], NULL, err)) return false;
    return (has_scenario(folder, source) || file_write_in(folder, "scenario.lua", NULL, access,
                                                          source->bytes, source->size, err)) &&
           file_write_in(folder, "sweep.json", NULL, access, text_chars(wanted), wanted->size, err);
}

static bool reopen(const char *folder, const SweepPlan *wanted, const char *remedy, Error *err)
{
    SweepPlan plan;
    if (!folder_read_plan(folder, &plan, NULL))
        return output_check_in(folder, "sweep.json", NULL, err);
    bool same = plan_equals(&plan, wanted);
    plan_deinit(&plan);
    if (remedy) return error_set(err, "%s already contains a sweep; %s", folder, remedy);
    if (!same)
        return error_set(err,
                         "%s contains a sweep with a different scenario, seeds or settings; choose "
                         "another folder",
                         folder);
    return output_check_in(folder, "results.csv", is_results_table, err);
}

bool folder_lock(const char *folder, FileLock *lock, Error *err)
{
    Text path = {0}, notice = {0};
    name_in(folder, LOCK_NAME, &path);
    text_append(&notice,
                "slotscope: waiting for another process that writes to %s; parts run at the same "
                "time only if each has its own folder",
                folder);
    bool ok = output_make_folder(folder, err) &&
              file_lock_acquire(lock, text_chars(&path), text_chars(&notice), err);
    text_deinit(&path);
    text_deinit(&notice);
    return ok;
}

bool folder_open(const char *folder, const SweepPlan *plan, const ByteWriter *source,
                 const char *remedy, Error *err)
{
    Text path = {0}, wanted = {0};
    OutputAccess access = access_of_inputs(plan, source);
    plan_write(plan, &wanted);
    name_in(folder, "sweep.json", &path);
    bool ok = output_make_folder(folder, err) &&
              (is_there(text_chars(&path)) ? reopen(folder, plan, remedy, err)
                                           : create(folder, &wanted, source, access, err));
    if (ok && access == OUTPUT_PRIVATE) folder_restrict(folder);
    if (ok && !remedy) output_remove_orphans(folder);
    text_deinit(&path);
    text_deinit(&wanted);
    return ok;
}

uint64_t folder_read_parts(const char *folder, Text *twin)
{
    ByteWriter bytes = {0};
    uint64_t parts = 0;
    cJSON *root = read_text(folder, "parts.json", &bytes, NULL)
                      ? json_parse((const char *)bytes.bytes)
                      : NULL;
    const cJSON *count = cJSON_GetObjectItemCaseSensitive(root, "parts");
    if (strcmp(json_text(root, "format"), PARTS_FORMAT) == 0 && cJSON_IsNumber(count) &&
        count->valuedouble >= 1 && count->valuedouble <= PARTS_MAX)
        parts = (uint64_t)count->valuedouble;
    if (parts > 0 && twin && twin->size == 0) text_append(twin, "%s", json_text(root, "twin"));
    cJSON_Delete(root);
    bytes_deinit(&bytes);
    return parts;
}

bool folder_write_parts(const char *folder, uint64_t parts, const Text *twin, Error *err)
{
    Text text = {0};
    if (parts == 0) {
        name_in(folder, "parts.json", &text);
        if (folder_read_parts(folder, NULL) > 0) unlink(text_chars(&text));
        text_deinit(&text);
        return true;
    }
    cJSON *root = cJSON_CreateObject();
    cJSON_AddStringToObject(root, "format", PARTS_FORMAT);
    cJSON_AddNumberToObject(root, "version", 1);
    cJSON_AddNumberToObject(root, "parts", (double)parts);
    if (twin->size > 0) cJSON_AddStringToObject(root, "twin", text_chars(twin));
    json_print(root, JSON_INDENTED, &text);
    text_append(&text, "\n");
    bool ok = write_text(folder, "parts.json", is_parts, &text, err);
    cJSON_Delete(root);
    text_deinit(&text);
    return ok;
}

bool folder_read_results(const char *folder, const SweepPlan *plan, SweepResults *results,
                         Error *err)
{
    Text path = {0};
    ByteWriter bytes = {0};
    name_in(folder, "results.jsonl", &path);
    bool any = is_there(text_chars(&path));
    bool fine = !any || read_text(folder, "results.jsonl", &bytes, err);
    if (fine && any)
        results_read(results, (char *)bytes.bytes, plan->groups.items, plan->groups.count);
    bytes_deinit(&bytes);
    text_deinit(&path);
    return fine;
}

FILE *folder_journal(const char *folder, Error *err)
{
    Text path = {0};
    name_in(folder, "results.jsonl", &path);
    bool any = is_there(text_chars(&path));
    FILE *journal = output_append_in(folder, "results.jsonl", is_results_lines, err);
    if (journal && folder_access(folder) == OUTPUT_PRIVATE) folder_restrict(folder);
    if (journal && any) fputc('\n', journal);     /* the last line may be half a one */
    if (journal) fputs(INCOMPLETE_LINE, journal); /* it stays if this process is killed */
    text_deinit(&path);
    return journal;
}

bool folder_read_cluster(const char *folder, DrillCluster *cluster, Error *err)
{
    ByteWriter bytes = {0};
    bool fine = read_text(folder, "cluster.json", &bytes, err) &&
                cluster_read(cluster, (const char *)bytes.bytes, err);
    bytes_deinit(&bytes);
    return fine;
}

bool folder_write_cluster(const char *folder, const DrillCluster *cluster, Error *err)
{
    Text text = {0};
    cluster_write(cluster, &text);
    bool fine = write_text(folder, "cluster.json", is_cluster, &text, err);
    text_deinit(&text);
    return fine;
}

bool folder_write_results(const char *folder, const SweepPlan *plan, const SweepResults *sorted,
                          uint64_t missing, Error *err)
{
    Text lines = {0}, table = {0};
    for (uint32_t i = 0; i < sorted->lines.count; i++)
        text_append(&lines, "%s\n", sorted->lines.items[i].chars);
    if (missing > 0) text_append(&lines, INCOMPLETE_LINE);
    results_csv(sorted, plan->groups.items, missing, &table);
    bool fine = write_text(folder, "results.jsonl", is_results_lines, &lines, err) &&
                write_text(folder, "results.csv", is_results_table, &table, err);
    text_deinit(&lines);
    text_deinit(&table);
    return fine;
}
