/* site_manual.c -- adds the prebuilt pages of the manual and the exam to a site; see site.h. Each page is a list of
 * HTML fragments (viz/web/player/site_html.ts). A fragment names the page that it needs, and is omitted if that page is
 * not published; so no HTML is parsed here. */
#include "viz/cli/site/site.h"

#include "viz/cli/site/page.h"

#include <string.h>

const char *site_string(const cJSON *object, const char *key)
{
    const char *value = cJSON_GetStringValue(cJSON_GetObjectItem(object, key));
    return value ? value : "";
}

static const cJSON *first_of(const cJSON *object, const char *key)
{
    const cJSON *list = cJSON_GetObjectItem(object, key);
    return list ? list->child : NULL;
}

static const cJSON *find_page(const Site *site, const char *name)
{
    return cJSON_GetObjectItem(cJSON_GetObjectItem(site->manual, "pages"), name);
}

bool site_read_manual(Site *site, Error *err)
{
    Text json = {0};
    bool found = page_read_asset("manual/pages.json", &json, err);
    if (found) site->manual = cJSON_Parse(text_chars(&json));
    text_deinit(&json);
    return found &&
           (site->manual ||
            error_set(err, "the player's manual/pages.json is damaged; install Slotscope again"));
}

static bool plays_shipped(const Site *site, const char *name)
{
    const SiteRun *run = site_find_run(site, name);
    return run && run->is_shipped;
}

/* Does the site include this page of the manual? A lesson's guide reveals its answers, so a teacher's own course omits
 * it unless --answers is given. */
bool site_publishes(const Site *site, const char *page)
{
    const cJSON *json = find_page(site, page);
    if (!json) return false;
    const char *only = site_string(json, "only"), *scenario = site_string(json, "guideOf");
    if (strcmp(only, "answers") == 0) return site->has_answers;
    if (site->is_standard) return true;
    if (strcmp(json->string, SITE_TASK_PAGE) == 0)
        return site_find_run(site, SITE_TASK_PAGE) != NULL;
    if (*scenario != '\0') return site->has_answers && plays_shipped(site, scenario);
    return *only == '\0';
}

void site_begin_page(Text *out, const char *language, const char *title)
{
    html_begin(out, language, "site", title);
    html_link_style(out, "", "player.css");
    html_link_style(out, "", "site.css");
    text_append(out, "<link rel=\"index\" href=\"index.html\">\n" SITE_NO_ICON);
}

static void append_parts(Text *out, const Site *site, const cJSON *first)
{
    for (const cJSON *part = first; part; part = part->next) {
        const char *needs = site_string(part, "needs");
        if (*needs == '\0' || site_publishes(site, needs) || plays_shipped(site, needs))
            text_append(out, "%s", site_string(part, "text"));
    }
}

static void append_page(Text *out, const Site *site, const cJSON *page)
{
    Text title = {0};
    append_parts(&title, site, first_of(page, "title"));
    site_begin_page(out, HTML_ENGLISH, text_chars(&title));
    html_begin_body(out, HTML_ENGLISH, site_string(page, "kind"));
    append_parts(out, site, first_of(page, "body"));
    html_link_script(out, "", site_string(page, "script"));
    html_end(out);
    text_deinit(&title);
}

static bool add_attachment(Site *site, const char *name, Error *err)
{
    Text path = {0}, *out = site_files_add(&site->files, name, "");
    text_append(&path, "manual/%s", name);
    bool ok = !out || page_read_asset(text_chars(&path), out, err);
    text_deinit(&path);
    return ok;
}

static bool add_attachments(Site *site, const cJSON *json, Error *err)
{
    for (const cJSON *file = first_of(json, "files"); file; file = file->next) {
        if (!add_attachment(site, file->valuestring, err)) return false;
    }
    return true;
}

bool site_add_pictures(Site *site, Error *err)
{
    return add_attachments(site, site->manual, err);
}

/* Adds search.js (viz/web/player/site_search.ts). It has only the text of published pages, so it reveals no answers. */
static bool add_search(Site *site, Error *err)
{
    Text *out = site_files_add(&site->files, "search.js", "");
    text_append(out, "const slotscopeSections=[\n");
    for (const cJSON *page = first_of(site->manual, "pages"); page; page = page->next) {
        if (!site_publishes(site, page->string)) continue;
        for (const cJSON *section = first_of(page, "sections"); section; section = section->next) {
            json_print(section, JSON_ONE_LINE, out);
            text_append(out, ",\n");
        }
    }
    text_append(out, "];\n");
    return page_read_asset("site-search.js", out, err);
}

bool site_add_manual(Site *site, Error *err)
{
    for (const cJSON *page = first_of(site->manual, "pages"); page; page = page->next) {
        if (!site_publishes(site, page->string)) continue;
        append_page(site_files_add(&site->files, page->string, ".html"), site, page);
        if (!add_attachments(site, page, err)) return false;
    }
    return add_search(site, err);
}
