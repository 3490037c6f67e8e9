/* case.c -- reads the stories that client libraries are put through (policies.h). */
#include "tests/real/clients/policies.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FOLDER "tests/real/clients/cases"

static const struct {
    const char *word;
    StepKind kind;
} words[] = {{"ok", STEP_OK},
             {"moved", STEP_MOVED},
             {"ask", STEP_ASK},
             {"tryagain", STEP_TRYAGAIN},
             {"clusterdown", STEP_DOWN},
             {"loading", STEP_LOADING},
             {"readonly", STEP_READONLY},
             {"close", STEP_CLOSE},
             {"silence", STEP_SILENCE},
             {"map", STEP_MAP},
             {"down", STEP_FALLS},
             {"up", STEP_RISES}};

/* "moved n2", "map n1 12182" */
static bool read_step(const char *line, Step *step)
{
    char word[24] = "";
    unsigned node = 1, slot = 0;
    int count = sscanf(line, " %23s n%u %u", word, &node, &slot);
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strcmp(word, words[i].word) != 0) continue;
        step->kind = words[i].kind;
        step->node = node - 1;
        step->slot = (uint16_t)slot;
        bool named = step->kind == STEP_MOVED || step->kind == STEP_ASK || step->kind >= STEP_MAP;
        int wanted = step->kind == STEP_MAP ? 3 : named ? 2 : 1;
        return count >= wanted && node >= 1 && node <= HABIT_NODES && slot < SLOT_COUNT;
    }
    return false;
}

static bool read_line(Story *story, const char *line)
{
    Step step = {0};
    if (line[0] == '#' || line[0] == '\0') return true;
    if (strcmp(line, "reads replicas") == 0) {
        story->reads_replicas = true;
    } else if (strcmp(line, "any node") == 0) {
        story->any_node = true;
    } else if (sscanf(line, "timeout %u", &story->timeout_ms) == 1) {
        return true;
    } else if (line[0] >= 'A' && line[0] <= 'Z') {
        step.kind = STEP_COMMAND;
        snprintf(step.text, sizeof(step.text), "%.99s", line);
        array_push(NULL, &story->steps, step);
    } else {
        if (!read_step(line, &step)) return false;
        step.is_between = line[0] != ' ';
        array_push(NULL, &story->steps, step);
    }
    return true;
}

/* "-- redis-py 4.3.4": a transcript begins. */
static bool begin_recorded(Story *story, const char *line)
{
    Recorded recorded = {0};
    if (sscanf(line, "-- %23s %23s", recorded.library, recorded.version) != 2) return false;
    array_push(NULL, &story->recorded, recorded);
    return true;
}

bool habit_read(Story *story, const char *path)
{
    char line[200];
    uint32_t number = 0;
    bool good = true;
    *story = (Story){0};
    snprintf(story->path, sizeof(story->path), "%s", path);
    FILE *file = fopen(path, "r");
    if (!file) {
        fprintf(stderr, "habits: there is no %s\n", path);
        return false;
    }
    while (good && fgets(line, sizeof(line), file)) {
        number++;
        line[strcspn(line, "\n")] = '\0';
        if (strncmp(line, "-- ", 3) == 0) {
            good = begin_recorded(story, line);
        } else if (story->recorded.count > 0) {
            Text *text = &story->recorded.items[story->recorded.count - 1].text;
            if (line[0] != '\0') text_append(text, "%s\n", line);
        } else {
            text_append(&story->source, "%s\n", line);
            good = read_line(story, line);
        }
    }
    fclose(file);
    if (!good) fprintf(stderr, "habits: %s:%u: \"%s\" says nothing known\n", path, number, line);
    return good;
}

void habit_free(Story *story)
{
    for (uint32_t i = 0; i < story->recorded.count; i++)
        text_deinit(&story->recorded.items[i].text);
    array_deinit(NULL, &story->recorded);
    array_deinit(NULL, &story->steps);
    text_deinit(&story->source);
}

static int by_name(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

bool habits_list(Paths *paths)
{
    DIR *folder = opendir(FOLDER);
    if (!folder) return false;
    for (struct dirent *entry = readdir(folder); entry; entry = readdir(folder)) {
        char path[300];
        if (!strstr(entry->d_name, ".txt")) continue;
        snprintf(path, sizeof(path), FOLDER "/%s", entry->d_name);
        array_push(NULL, paths, strdup(path));
    }
    closedir(folder);
    if (paths->count > 0) qsort(paths->items, paths->count, sizeof(*paths->items), by_name);
    return true;
}

void habits_unlist(Paths *paths)
{
    for (uint32_t i = 0; i < paths->count; i++) free(paths->items[i]);
    array_deinit(NULL, paths);
}
