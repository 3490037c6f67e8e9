/* work.c -- see work.h. */
#include "lua/classroom/work/work.h"

#include "lua/syntax/source_text.h"
#include "sim/base/hash/crc64.h"
#include "sim/base/version.h"

#include <stdlib.h>
#include <strings.h>

static const char *copy_string(const char *chars)
{
    if (!chars || !chars[0]) return "";
    size_t size = strlen(chars) + 1;
    return memcpy(mem_alloc(NULL, size), chars, size);
}

static void free_string(const char *chars)
{
    if (chars[0]) mem_free(NULL, (void *)(uintptr_t)chars, strlen(chars) + 1);
}

/* --- the scenario --- */

Slice work_scenario_name(const char *path)
{
    Slice name = slice_of(text_file_name(path));
    if (name.size > 4 && strcasecmp(name.chars + name.size - 4, ".lua") == 0) name.size -= 4;
    return name;
}

uint64_t work_edition(Slice source)
{
    Text text = {0};
    SourceProblem ignored;
    if (source_text_read(source, &text, &ignored)) source = (Slice){text_chars(&text), text.size};
    while (source.size > 0 && source.chars[source.size - 1] == '\n') source.size--;
    uint64_t edition = crc64_of(source.chars, source.size);
    text_deinit(&text);
    return edition;
}

void work_init(WorkRecord *record, const char *path, Slice source, uint64_t seed,
               const RunSetting *settings, uint32_t setting_count)
{
    Slice name = work_scenario_name(path);
    *record = (WorkRecord){.edition = work_edition(source), .seed = seed};
    text_append_bytes(&record->scenario, name.chars, name.size);
    work_set_version(record, SLOTSCOPE_VERSION);
    for (uint32_t i = 0; i < setting_count; i++) work_set(record, settings[i]);
}

void work_deinit(WorkRecord *record)
{
    for (uint32_t i = 0; i < record->settings.count; i++) {
        free_string(record->settings.items[i].name);
        free_string(record->settings.items[i].value);
    }
    for (uint32_t i = 0; i < record->entries.count; i++) {
        free_string(record->entries.items[i].text);
        free_string(record->entries.items[i].node);
    }
    array_deinit(NULL, &record->settings);
    array_deinit(NULL, &record->entries);
    array_deinit(NULL, &record->ids);
    text_deinit(&record->scenario);
    text_deinit(&record->title);
    text_deinit(&record->version);
    *record = (WorkRecord){0};
}

void work_set(WorkRecord *record, RunSetting setting)
{
    uint32_t at, count = record->settings.count;
    array_search(at, 0, count, strcmp(record->settings.items[at].name, setting.name) < 0);
    if (at < count && strcmp(record->settings.items[at].name, setting.name) == 0) {
        free_string(record->settings.items[at].value);
    } else {
        array_push(NULL, &record->settings, setting);
        RunSetting *place = &record->settings.items[at];
        memmove(place + 1, place, (count - at) * sizeof(*place));
        place->name = copy_string(setting.name);
    }
    record->settings.items[at].value = copy_string(setting.value);
}

bool work_same_edition(const WorkRecord *a, const WorkRecord *b)
{
    return a->edition == b->edition &&
           strcmp(text_chars(&a->version), text_chars(&b->version)) == 0;
}

void work_set_version(WorkRecord *record, const char *version)
{
    text_clear(&record->version);
    text_append(&record->version, "%s", version);
}

RulesEdition work_rules_edition(const WorkRecord *record)
{
    const char *version = text_chars(&record->version);
    bool is_first = strncmp(version, "1.", 2) == 0 && strtol(version + 2, NULL, 10) <= 4;
    return is_first ? RULES_EDITION_FIRST : RULES_EDITION;
}

bool work_same_options(const WorkRecord *a, const WorkRecord *b)
{
    if (a->seed != b->seed || a->settings.count != b->settings.count) return false;
    for (uint32_t i = 0; i < a->settings.count; i++) {
        RunSetting x = a->settings.items[i], y = b->settings.items[i];
        if (strcmp(x.name, y.name) != 0 || strcmp(x.value, y.value) != 0) return false;
    }
    return true;
}

/* --- entries --- */

static bool same_entry(const WorkEntry *a, const WorkEntry *b)
{
    return a->kind == b->kind && a->number == b->number && a->part == b->part &&
           a->choice == b->choice && a->time == b->time && strcmp(a->text, b->text) == 0 &&
           strcmp(a->node, b->node) == 0;
}

bool work_continues(const WorkRecord *later, const WorkRecord *earlier)
{
    if (later->entries.count < earlier->entries.count) return false;
    for (uint32_t i = 0; i < earlier->entries.count; i++) {
        if (!same_entry(&later->entries.items[i], &earlier->entries.items[i])) return false;
    }
    return true;
}

bool work_append(WorkRecord *record, WorkEntry entry)
{
    if (record->entries.count == WORK_ENTRIES_MAX) return false;
    entry.text = copy_string(entry.text);
    entry.node = copy_string(entry.node);
    array_push(NULL, &record->entries, entry);
    return true;
}

bool work_add_once(WorkRecord *record, WorkEntry entry)
{
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntry *old = &record->entries.items[i];
        if (old->kind != entry.kind || old->number != entry.number || old->part != entry.part ||
            strcmp(old->text, entry.text ? entry.text : "") != 0)
            continue;
        /* Another version can score the same answer differently. */
        bool has_changed = old->points != entry.points;
        old->points = entry.points;
        return has_changed;
    }
    return work_append(record, entry);
}

const WorkEntry *work_find(const WorkRecord *record, WorkEntryKind kind, uint32_t number,
                           uint32_t part)
{
    for (uint32_t i = 0; i < record->entries.count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        if (entry->kind == kind && entry->number == number && entry->part == part) return entry;
    }
    return NULL;
}
