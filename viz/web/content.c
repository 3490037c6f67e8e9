/* content.c -- texts, figures and colours as JSON, for viz/web/player/content.ts. */
#include "viz/web/web.h"

#include "viz/figures/motion/panels.h"
#include "viz/ui/rich.h"

#include <math.h>

const char *web_json(cJSON *json)
{
    static Text printed;
    text_clear(&printed);
    json_print(json, JSON_ONE_LINE, &printed);
    cJSON_Delete(json);
    return text_chars(&printed);
}

static void add_color(cJSON *object, const char *name, Color color)
{
    char text[8];
    snprintf(text, sizeof(text), "#%06x", color >> 8);
    cJSON_AddStringToObject(object, name, text);
}

/* --- markup --- */

typedef struct Runs {
    cJSON *list;
    const Model *model;
    const ShardPalette *palette;
} Runs;

void web_add_glyph(cJSON *run, NodeLook look, const ShardPalette *palette)
{
    Diagram glyph = {0};
    TextMetrics metrics = web_metrics();
    diagram_begin(&glyph, &metrics, palette);
    diagram_node(&glyph, look, (Point){0, 0}, NODE_SIZE);
    cJSON *node = cJSON_AddObjectToObject(run, "node");
    add_color(node, "fill", glyph.list.items.items[0].fill);
    add_color(node, "edge", glyph.list.items.items[0].stroke.color);
    for (uint32_t i = 0; i < glyph.list.items.count; i++) {
        if (glyph.list.items.items[i].kind == DRAW_TEXT)
            add_color(node, "ink", glyph.list.items.items[i].fill);
    }
    cJSON_AddBoolToObject(node, "isReplica", look.role == NODE_REPLICATES);
    cJSON_AddBoolToObject(node, "isDown", look.is_down);
    diagram_deinit(&glyph);
}

static void add_run(void *state, RichFace face, const char *chars)
{
    static const char *const faces[] = {
        [RICH_PLAIN] = "plain", [RICH_BOLD] = "name", [RICH_TERM] = "term", [RICH_MONO] = "code"};
    const Runs *runs = state;
    cJSON *run = cJSON_CreateObject();
    NodeLook look;
    cJSON_AddStringToObject(run, "face", faces[face]);
    cJSON_AddStringToObject(run, "text", chars);
    if (face == RICH_BOLD && figure_find_node(runs->model, trace_text(chars), &look))
        web_add_glyph(run, look, runs->palette);
    cJSON_AddItemToArray(runs->list, run);
}

void web_add_runs(cJSON *object, const char *name, const char *markup, const Model *model,
                  const ShardPalette *palette)
{
    Runs runs = {cJSON_AddArrayToObject(object, name), model, palette};
    if (model) rich_read(markup, add_run, &runs);
    else add_run(&runs, RICH_PLAIN, markup);
}

/* --- items --- */

/* Returns the part of the screen that a control belongs to, if it has a place of its own. */
static const char *place_of(const ContentItem *item)
{
    if (item->action == RUN_MENU && item->argument == MENU_SPEED) return "transport";
    if (item->action == RUN_MENU && item->argument == MENU_SETUP) return "setup";
    if (item->action == RUN_TOGGLE_SCRIPT || item->action == RUN_TOGGLE_TERMINAL) return "editor";
    if (item->action == RUN_TOGGLE_DETAILS) return "details";
    if (item->action == LESSON_SKIP || item->action == WEB_TO_FOLDER) return "skip";
    return item->action == LESSON_WORK ? "work" : "";
}

static void add_item(cJSON *items, const ContentItem *item, const Model *model,
                     const ShardPalette *palette)
{
    static const char *const kinds[CONTENT_KIND_COUNT] = {
        "sentence", "premise", "question", "heading", "title",  "text",  "note",   "warning",
        "takeaway", "choice",  "move",     "button",  "slider", "field", "goal",   "hint",
        "line",     "row",     "switch",   "menu",    "back",   "next",  "unseen", "code"};
    static const char *const marks[CONTENT_MARK_COUNT] = {"", "primary", "chosen", "right",
                                                          "wrong"};
    cJSON *json = cJSON_CreateObject();
    cJSON_AddStringToObject(json, "kind", kinds[item->kind]);
    cJSON_AddStringToObject(json, "mark", marks[item->mark]);
    web_add_runs(json, "runs", text_chars(&item->text), model, palette);
    if (item->kind == CONTENT_TAKEAWAY)
        web_add_runs(json, "details", text_chars(&item->value), model, palette);
    cJSON_AddStringToObject(json, "value", text_chars(&item->value));
    cJSON_AddStringToObject(json, "place", place_of(item));
    if (item->action == RUN_MENU) cJSON_AddTrueToObject(json, "opensMenu");
    cJSON_AddNumberToObject(json, "action", item->action);
    cJSON_AddNumberToObject(json, "argument", (double)item->argument);
    cJSON_AddNumberToObject(json, "number", item->number);
    cJSON_AddItemToArray(items, json);
}

void web_add_items(cJSON *object, const char *name, const Content *content, const Model *model,
                   const ShardPalette *palette)
{
    cJSON *items = cJSON_AddArrayToObject(object, name);
    for (uint32_t i = 0; i < content->items.count; i++)
        add_item(items, &content->items.items[i], model, palette);
}

/* --- figures --- */

static void add_box(cJSON *object, Rect rect)
{
    int box[] = {(int)roundf(rect.x), (int)roundf(rect.y), (int)roundf(rect.w),
                 (int)roundf(rect.h)};
    cJSON_AddItemToObject(object, "box", cJSON_CreateIntArray(box, ARRAY_LENGTH(box)));
}

void web_add_figure(cJSON *object, const Diagram *still, const Model *model, Transform transform)
{
    Text description = {0};
    uint64_t added[BITSET_WORDS_HOSTS] = {0};
    description_write(&still->description, " ", &description);
    cJSON_AddStringToObject(object, "description", text_chars(&description));
    text_deinit(&description);
    cJSON *hosts = cJSON_AddArrayToObject(object, "hosts");
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *drawn = &still->objects.items[i];
        /* The buttons of small marks would cover their neighbours, so the canvas takes those clicks. */
        bool is_mark = drawn->kind == OBJECT_NODE && drawn->bounds.h < 24;
        if (!diagram_is_host(drawn) || drawn->host >= model->hosts.count ||
            bitset_has(added, drawn->host) ||
            ((drawn->zoom != 0 || is_mark) && run_is_shown(web_app())))
            continue;
        bitset_add(added, drawn->host);
        cJSON *host = cJSON_CreateObject();
        cJSON_AddNumberToObject(host, "id", drawn->host);
        cJSON_AddStringToObject(host, "name", model->state.hosts.items[drawn->host].name);
        add_box(host, transform_rect(transform, drawn->bounds));
        cJSON_AddItemToArray(hosts, host);
    }
    const DiagramObject *folded = panels_find_folded(still);
    if (!folded) return;
    cJSON *branch = cJSON_AddObjectToObject(object, "folded");
    cJSON_AddStringToObject(branch, "title", folded->value);
    add_box(branch, transform_rect(transform, folded->bounds));
}

/* The colours of a theme, by the names of their CSS variables. */
EXPORT const char *page_colors(ThemeName name)
{
    const Theme *theme = theme_get(name);
    cJSON *colors = cJSON_CreateObject();
    add_color(colors, "stage", theme->stage);
    add_color(colors, "panel", theme->panel);
    add_color(colors, "raised", theme->raised);
    add_color(colors, "well", theme->well);
    add_color(colors, "line", theme->line);
    add_color(colors, "ghost", theme->ghost);
    add_color(colors, "text", theme->text);
    add_color(colors, "text2", theme->text2);
    add_color(colors, "text3", theme->text3);
    add_color(colors, "ink", theme->ink);
    add_color(colors, "danger", theme->danger_text);
    add_color(colors, "danger-bg", theme->danger_bg);
    return web_json(colors);
}
