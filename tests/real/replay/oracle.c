/* oracle.c -- see oracle.h. */
#include "tests/real/replay/oracle.h"

#include "sim/base/text/text.h"
#include "sim/config/rules.h"

#include <stdio.h>
#include <stdlib.h>

[[noreturn]] static void give_up(const char *sentence, const char *name)
{
    fprintf(stderr, "oracle: %s %s; run the program from the top of the checkout\n", sentence,
            name);
    exit(2);
}

cJSON *oracle_read(const char *name)
{
    char path[256], block[4096];
    Text text = {0};
    snprintf(path, sizeof(path), "tests/real/fidelity/oracle/%s.json", name);
    FILE *file = fopen(path, "rb");
    if (!file) give_up("cannot open", path);
    for (size_t size; (size = fread(block, 1, sizeof(block), file)) > 0;)
        text_append_bytes(&text, block, (uint32_t)size);
    fclose(file);
    cJSON *json = cJSON_Parse(text_chars(&text));
    text_deinit(&text);
    if (!json) give_up("there is no JSON in", path);
    return json;
}

double oracle_number(const cJSON *object, const char *field)
{
    const cJSON *item = cJSON_GetObjectItem(object, field);
    if (!cJSON_IsNumber(item)) give_up("a file lacks the number", field);
    return item->valuedouble;
}

const char *oracle_text(const cJSON *object, const char *field)
{
    const cJSON *item = cJSON_GetObjectItem(object, field);
    if (!cJSON_IsString(item)) give_up("a file lacks the text", field);
    return item->valuestring;
}

const char *oracle_profile(const cJSON *file)
{
    const char *version =
        cJSON_GetStringValue(cJSON_GetObjectItem(cJSON_GetObjectItem(file, "meta"), "version"));
    if (!version || version[0] == '7') return PROFILE_DEFAULT;
    static char name[RELEASE_TEXT_SIZE];
    snprintf(name, sizeof(name), "%s-%s", version[0] == '8' ? "redis" : "valkey", version);
    return name;
}
