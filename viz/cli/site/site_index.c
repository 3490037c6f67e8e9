/* site_index.c -- index.html, the start page; see site.h. viz/web/player/site_main.ts adds the student's progress. */
#include "viz/cli/site/site.h"

static void append_element(Text *out, const char *tag, const char *language, const char *text)
{
    text_append(out, "<%s lang=\"%s\">", tag, language);
    html_append_text(out, text);
    text_append(out, "</%s>", tag);
}

static void append_title(Text *out, const Site *site, const SiteRun *run)
{
    append_element(out, "strong", site_run_language(site, run), text_chars(&run->title));
}

static void append_about(Text *out, const Site *site, const SiteRun *run, const char *about)
{
    const cJSON *summaries = cJSON_GetObjectItem(site->manual, "summaries");
    const char *html = cJSON_GetStringValue(cJSON_GetObjectItem(summaries, run->name));
    if (*about != '\0') append_element(out, "small", site->language, about);
    else if (run->is_shipped && html) text_append(out, "<small>%s</small>", html);
}

static void append_tile(Text *out, const Site *site, uint32_t index)
{
    const CourseFile *course = &site->course;
    const SiteRun *run = &site->runs.items[index];
    bool is_entry = index < course->scenarios.count;
    uint32_t number = is_entry && run->is_shipped
                          ? course_number(text_chars(&course->scenarios.items[index].path))
                          : 0;
    text_append(out, "<li><a");
    html_append_href(out, run->name);
    html_append_attribute(out, "data-name", run->name);
    if (run->is_counted)
        text_append(out, " data-questions=\"%016llx\"", (unsigned long long)run->questions);
    if (number > 0) text_append(out, " data-number=\"%u\"", number);
    text_append(out, "%s>", run->is_lab ? " data-unit=\"goal\"" : "");
    append_title(out, site, run);
    if (number > 0 && site->is_standard)
        text_append(out, " <data value=\"%u\">#%u</data>", number, number);
    text_append(out, "\n");
    append_about(out, site, run, is_entry ? course->syllabus.entries.items[index].about : "");
    if (is_entry)
        text_append(out, "<span class=\"done\" role=\"img\" aria-label=\"Done\" hidden>✓</span>");
    text_append(out, "</a></li>\n");
}

static void append_chapter(Text *out, const Site *site, uint32_t index)
{
    const CourseChapter *chapter = &site->course.syllabus.chapters.items[index];
    text_append(out, "<section>\n");
    if (*chapter->title != '\0') {
        text_append(out, "<h2 lang=\"%s\">", site->language);
        if (site->is_standard)
            text_append(out, "<span>%c</span> ", course_get()->chapters[index].letter);
        html_append_text(out, chapter->title);
        text_append(out, "</h2>\n");
    }
    text_append(out, "<ol>\n");
    for (uint32_t i = 0; i < chapter->count; i++) append_tile(out, site, chapter->first + i);
    text_append(out, "</ol>\n</section>\n");
}

static void append_incidents(Text *out, const Site *site)
{
    text_append(out,
                "<section id=\"incidents\">\n"
                "<h2>Incidents: production problems, with their causes and remedies</h2>\n<ul>\n");
    for (uint32_t i = 0; i < site->incident_count; i++)
        append_tile(out, site, site->course.scenarios.count + i);
    text_append(out, "</ul>\n</section>\n");
}

static void append_header(Text *out, const Site *site, const char *title)
{
    const char *tag = site->is_standard ? "p" : "h1";
    text_append(out, "<header>\n%s<%s class=\"title\" lang=\"%s\">",
                site->is_standard ? "<h1>Slotscope</h1>\n" : "", tag, site->language);
    html_append_text(out, title);
    text_append(out, "</%s>\n<p class=\"count\"></p>\n</header>\n", tag);
}

static void append_navigation(Text *out, const Site *site)
{
    static const struct {
        const char *address, *label;
        bool is_in_every_site;
    } links[] = {
        {"teaching.html#one-lecture", "One lecture", false},
        {"free-play.html", "Free play", true},
        {"empty-nodes.html", "Empty nodes", true},
        {"#incidents", "Incidents", false},
        {"exam.html", "Exam", false},
        {"playground.html", "Playground", true},
        {"guide.html", "Guide", false},
    };
    text_append(out, "<a class=\"continue\"");
    html_append_href(out, site->runs.items[0].name);
    text_append(out, "><span>Start:</span> ");
    append_title(out, site, &site->runs.items[0]);
    text_append(out, "</a>\n<nav aria-label=\"Besides the lessons\">\n");
    for (size_t i = 0; i < ARRAY_LENGTH(links); i++) {
        if (site->is_standard || links[i].is_in_every_site)
            text_append(out, "<a class=\"pill\" href=\"%s\">%s</a>\n", links[i].address,
                        links[i].label);
    }
    text_append(out, "</nav>\n");
}

static void append_footer(Text *out, const Site *site)
{
    static const char *const pages[][2] = {{"reference-glossary", "Glossary"},
                                           {"teaching", "For teachers"},
                                           {"paper-exam", "Paper exam"}};
    text_append(out, "<footer>\n"
                     "<p>The simulator runs in your browser, and your progress stays there. No "
                     "data is sent.</p>\n"
                     "<button type=\"button\" class=\"reset\" hidden>Reset progress</button>\n");
    for (size_t i = 0; i < ARRAY_LENGTH(pages); i++) {
        if (site_publishes(site, pages[i][0]))
            text_append(out, "<a href=\"%s.html\">%s</a>\n", pages[i][0], pages[i][1]);
    }
    text_append(out, "<a href=\"notices.txt\">Licenses</a>\n</footer>\n");
}

void site_add_index(Site *site)
{
    const Syllabus *syllabus = &site->course.syllabus;
    const char *title = *syllabus->title != '\0' ? syllabus->title : "Redis Cluster";
    Text *out = site_files_add(&site->files, "index.html", "");
    site_begin_page(out, site->language, title, "start");
    append_header(out, site, title);
    text_append(out, "<main>\n");
    append_navigation(out, site);
    text_append(out, "<div class=\"course\">\n");
    for (uint32_t i = 0; i < syllabus->chapters.count; i++) append_chapter(out, site, i);
    text_append(out, "</div>\n");
    if (site->incident_count > 0) append_incidents(out, site);
    text_append(out, "</main>\n");
    append_footer(out, site);
    html_link_script(out, "", "site.js");
    html_end(out);
}
