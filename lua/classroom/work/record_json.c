/* record_json.c -- one work record as JSON; see hand_in.h. Members that are 0 or empty are omitted from entries. */
#include "lua/classroom/work/record_json.h"

#include "sim/base/bytes.h"
#include "sim/base/hash/crc64.h"
#include "sim/base/text/quote.h"

#include <inttypes.h>
#include <stdlib.h>

#define IDS_MAX 64u /* limits the time for comparing the records of a class */

static const char *const kind_names[] = {[WORK_PREDICTION] = "prediction",
                                         [WORK_OUTCOME] = "outcome",
                                         [WORK_ANSWER] = "answer",
                                         [WORK_CARD] = "card",
                                         [WORK_TRY] = "try",
                                         [WORK_SOLUTION] = "solution",
                                         [WORK_HINT] = "hint",
                                         [WORK_GOAL] = "goal",
                                         [WORK_TYPED] = "typed",
                                         [WORK_EVIDENCE] = "evidence",
                                         [WORK_CONTINUE] = "continue",
                                         [WORK_SKIP] = "skip",
                                         [WORK_COMMAND] = "command",
                                         [WORK_LUA] = "lua",
                                         [WORK_REWIND] = "rewind"};
static_assert(ARRAY_LENGTH(kind_names) == WORK_KIND_COUNT, "each kind has a name");

/* --- the checksum, whose input is part of the format; it omits "ids" and "resets", which older readers ignore --- */

static void put_string(ByteWriter *out, const char *chars)
{
    bytes_put_raw(out, chars, strlen(chars) + 1);
}

static uint64_t checksum_of(const WorkRecord *record)
{
    ByteWriter out = {0};
    const WorkSummary *summary = &record->summary;
    const uint64_t head[] = {record->edition,       record->seed,     summary->points,
                             summary->maximum,      summary->is_done, summary->questions,
                             record->settings.count};
    put_string(&out, text_chars(&record->scenario));
    put_string(&out, text_chars(&record->title));
    put_string(&out, text_chars(&record->version));
    for (size_t i = 0; i < ARRAY_LENGTH(head); i++) bytes_put_varint(&out, head[i]);
    for (uint32_t i = 0; i < record->settings.count; i++) {
        put_string(&out, record->settings.items[i].name);
        put_string(&out, record->settings.items[i].value);
    }
    for (uint32_t i = 0; i < record->entries.count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        const uint64_t numbers[] = {entry->number, entry->part, entry->choice, entry->points,
                                    entry->time};
        put_string(&out, kind_names[entry->kind]);
        put_string(&out, entry->text);
        put_string(&out, entry->node);
        for (size_t k = 0; k < ARRAY_LENGTH(numbers); k++) bytes_put_varint(&out, numbers[k]);
    }
    uint64_t checksum = crc64_of(out.bytes, out.size);
    bytes_deinit(&out);
    return checksum;
}

/* --- writing --- */

static void write_string(Text *out, const char *name, const char *value)
{
    text_append(out, ",\"%s\":", name);
    quote_json(out, slice_of(value));
}

static void write_entry(Text *out, const WorkEntry *entry)
{
    text_append(out, "{\"kind\":\"%s\"", kind_names[entry->kind]);
    if (entry->number) text_append(out, ",\"number\":%u", entry->number);
    if (entry->part) text_append(out, ",\"part\":%u", entry->part);
    if (entry->choice) text_append(out, ",\"choice\":%u", entry->choice);
    if (entry->points) text_append(out, ",\"points\":%u", entry->points);
    if (entry->time) text_append(out, ",\"time\":%" PRIu64, entry->time);
    if (entry->text[0]) write_string(out, "text", entry->text);
    if (entry->node[0]) write_string(out, "node", entry->node);
    text_append(out, "}");
}

void work_write(const WorkRecord *record, Text *out)
{
    const WorkSummary *summary = &record->summary;
    text_append(out, "{\"format\":%u", HAND_IN_FORMAT);
    write_string(out, "scenario", text_chars(&record->scenario));
    write_string(out, "title", text_chars(&record->title));
    write_string(out, "version", text_chars(&record->version));
    text_append(out, ",\"edition\":\"%016" PRIx64 "\"", record->edition);
    text_append(out, ",\"questions\":\"%016" PRIx64 "\"", summary->questions);
    text_append(out, ",\"seed\":\"%" PRIu64 "\",\"settings\":{", record->seed);
    for (uint32_t i = 0; i < record->settings.count; i++) {
        if (i > 0) text_append(out, ",");
        quote_json(out, slice_of(record->settings.items[i].name));
        text_append(out, ":");
        quote_json(out, slice_of(record->settings.items[i].value));
    }
    text_append(out, "},\"points\":%u,\"maximum\":%u,\"done\":%s,\"entries\":[", summary->points,
                summary->maximum, summary->is_done ? "true" : "false");
    for (uint32_t i = 0; i < record->entries.count; i++) {
        if (i > 0) text_append(out, ",");
        write_entry(out, &record->entries.items[i]);
    }
    for (uint32_t i = 0; i < record->ids.count; i++)
        text_append(out, "%s\"%016" PRIx64 "\"", i == 0 ? "],\"ids\":[" : ",",
                    record->ids.items[i]);
    text_append(out, "]");
    if (record->resets) text_append(out, ",\"resets\":%u", record->resets);
    text_append(out, ",\"checksum\":\"%016" PRIx64 "\"}", checksum_of(record));
}

/* --- reading: a member that is missing or invalid counts as 0 or empty, and the checksum decides --- */

static const cJSON *member(const cJSON *object, const char *name)
{
    return cJSON_IsObject(object) ? cJSON_GetObjectItemCaseSensitive(object, name) : NULL;
}

static const char *string_of(const cJSON *object, const char *name)
{
    const cJSON *value = member(object, name);
    return value && cJSON_IsString(value) ? value->valuestring : "";
}

static uint64_t number_of(const cJSON *object, const char *name)
{
    const cJSON *value = member(object, name);
    double number = value && cJSON_IsNumber(value) ? value->valuedouble : 0;
    return number > 0 && json_is_exact_integer(number) ? (uint64_t)number : 0;
}

static bool read_entry(WorkRecord *record, const cJSON *object)
{
    const char *kind = string_of(object, "kind");
    WorkEntry entry = {.number = (uint32_t)number_of(object, "number"),
                       .part = (uint32_t)number_of(object, "part"),
                       .choice = (uint32_t)number_of(object, "choice"),
                       .points = (uint32_t)number_of(object, "points"),
                       .time = number_of(object, "time"),
                       .text = string_of(object, "text"),
                       .node = string_of(object, "node")};
    while (entry.kind < WORK_KIND_COUNT && strcmp(kind, kind_names[entry.kind]) != 0) entry.kind++;
    return entry.kind < WORK_KIND_COUNT && work_append(record, entry);
}

static void read_ids(WorkRecord *record, const cJSON *ids)
{
    for (const cJSON *each = ids ? ids->child : NULL; each && record->ids.count < IDS_MAX;
         each = each->next) {
        uint64_t id = cJSON_IsString(each) ? strtoull(each->valuestring, NULL, 16) : 0;
        if (id != 0) array_push(NULL, &record->ids, id);
    }
}

static bool read_members(WorkRecord *record, const cJSON *object)
{
    const cJSON *settings = member(object, "settings"), *entries = member(object, "entries");
    if (!settings || !entries) return false;
    text_append(&record->scenario, "%s", string_of(object, "scenario"));
    text_append(&record->title, "%s", string_of(object, "title"));
    text_append(&record->version, "%s", string_of(object, "version"));
    record->edition = strtoull(string_of(object, "edition"), NULL, 16);
    record->seed = strtoull(string_of(object, "seed"), NULL, 10);
    record->resets = (uint32_t)number_of(object, "resets");
    read_ids(record, member(object, "ids"));
    record->summary =
        (WorkSummary){.points = (uint32_t)number_of(object, "points"),
                      .maximum = (uint32_t)number_of(object, "maximum"),
                      .is_done = cJSON_IsTrue(member(object, "done")),
                      .questions = strtoull(string_of(object, "questions"), NULL, 16)};
    for (const cJSON *each = settings->child; each; each = each->next) {
        if (!each->string || !cJSON_IsString(each) || record->settings.count == RUN_SETTINGS_MAX)
            return false;
        work_set(record, (RunSetting){each->string, each->valuestring});
    }
    for (const cJSON *each = entries->child; each; each = each->next) {
        if (!read_entry(record, each)) return false;
    }
    return record->version.size > 0 &&
           strtoull(string_of(object, "checksum"), NULL, 16) == checksum_of(record);
}

HandInStatus work_check_format(const cJSON *object, Error *err)
{
    uint64_t format = number_of(object, "format");
    if (format <= HAND_IN_FORMAT) return format > 0 ? HAND_IN_OK : HAND_IN_DAMAGED;
    error_set(err,
              "it has format %" PRIu64
              ", but this version reads only format %u; use a newer Slotscope",
              format, HAND_IN_FORMAT);
    return HAND_IN_NEWER;
}

HandInStatus work_from_json(WorkRecord *record, const cJSON *object, Error *err)
{
    *record = (WorkRecord){0};
    HandInStatus status = work_check_format(object, err);
    if (status != HAND_IN_OK || read_members(record, object)) return status;
    work_deinit(record);
    return HAND_IN_DAMAGED;
}

bool work_parse(WorkRecord *record, const char *json, Error *err)
{
    cJSON *root = json_parse(json);
    HandInStatus status = work_from_json(record, root, err);
    cJSON_Delete(root);
    if (status == HAND_IN_DAMAGED) error_set(err, "the saved work is damaged");
    return status == HAND_IN_OK;
}
