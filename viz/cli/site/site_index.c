/* site_index.c -- index.html, the start page; see site.h. viz/web/player/site_main.ts adds the student's progress. */
#include "viz/cli/site/site.h"

#include <stdio.h>

#define PREVIEW "start-preview.png" /* one of the pictures that viz/web/player/site.ts lists */
#define DESCRIPTION                                                                                \
    "Interactive lessons on a simulator of Redis Cluster that runs in your browser. Crash a "      \
    "node, cut the network, and watch the cluster recover."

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
    html_append_href(out, text_chars(&run->page));
    if (site_run_plays_part(run)) html_append_attribute(out, "data-part", text_chars(&run->page));
    if (!run->is_assignment) html_append_attribute(out, "data-name", run->name);
    if (run->is_counted)
        text_append(out, " data-questions=\"%016llx\"", (unsigned long long)run->questions);
    if (run->points > 0) text_append(out, " data-points=\"%u\"", run->points);
    if (number > 0) text_append(out, " data-number=\"%u\"", number);
    text_append(out, "%s>", run->is_lab ? " data-unit=\"goal\"" : "");
    append_title(out, site, run);
    text_append(out, "\n");
    append_about(out, site, run, is_entry ? course->syllabus.entries.items[index].about : "");
    if (is_entry)
        text_append(out, "<span class=\"done\" role=\"img\" aria-label=\"Done\" hidden>✓</span>");
    text_append(out, "</a></li>\n");
}

static void append_chapter(Text *out, const Site *site, uint32_t index)
{
    const CourseChapter *chapter = &site->course.syllabus.chapters.items[index];
    int level = site->is_standard ? 3 : 2;
    text_append(out, "<section>\n");
    if (*chapter->title != '\0') {
        text_append(out, "<h%d lang=\"%s\">", level, site->language);
        html_append_text(out, chapter->title);
        text_append(out, "</h%d>\n", level);
    }
    if (site->is_standard)
        text_append(out, "<p>%u lessons · %u min</p>\n", chapter->count,
                    course_chapter_minutes(index));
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

/* The picture is a still of the cluster, until viz/web/player/start_cluster.ts runs it. */
static void append_introduction(Text *out)
{
    text_append(
        out, "<div class=\"introduction\">\n<header>\n<h1>Slotscope</h1>\n"
             "<p>A simulator of Redis Cluster.<br>Break it, and watch it recover.</p>\n"
             "<p class=\"lead\">Three primaries share the data, and each has a replica. The "
             "shop is a client, and each check mark is one of its requests. It all runs in your "
             "browser.</p>\n</header>\n"
             "<figure id=\"cluster\">\n<div class=\"still\" role=\"img\" aria-label=\"A client, "
             "and three primaries with a replica each\"></div>\n"
             "<figcaption><span>The cluster is starting.</span></figcaption>\n</figure>\n"
             "<nav class=\"doors\" aria-label=\"Ways to begin\">\n"
             "<a href=\"tour.html\"><strong>Take the tour</strong> 10 minutes: slots, a crash, a "
             "partition, a reshard</a>\n"
             "<a href=\"free-play.html\"><strong>Free play</strong> Your cluster, your faults</a>\n"
             "<a href=\"playground.html\"><strong>Write a scenario</strong> Ten lines of Lua, in "
             "the playground</a>\n"
             "</nav>\n</div>\n");
}

static void append_heading(Text *out, const Site *site, const char *title)
{
    const char *tag = site->is_standard ? "h2" : "h1";
    text_append(out, "<header class=\"heading\">\n<%s>%s<span class=\"title\" lang=\"%s\">", tag,
                site->is_standard ? "The course: " : "", site->language);
    html_append_text(out, title);
    text_append(out, "</span></%s>\n<p class=\"count\"></p>\n</header>\n<a class=\"continue\"",
                tag);
    html_append_href(out, text_chars(&site->runs.items[0].page));
    text_append(out, "><span>Start:</span> ");
    append_title(out, site, &site->runs.items[0]);
    text_append(out, "</a>\n");
}

/* Appends the teacher's text and the rules. The standard course is mostly read without grades, so it folds them. */
static void append_rules(Text *out, const Site *site)
{
    const Syllabus *syllabus = &site->course.syllabus;
    uint32_t points = site_points(site);
    char title[48] = "The rules for points";
    if (points == 0 && syllabus->paragraphs.count == 0 && !site->is_standard) return;
    if (points > 0)
        snprintf(title, sizeof(title), "%u point%s: the rules", points, points == 1 ? "" : "s");
    text_append(out, "<div class=\"rules\">\n");
    for (uint32_t i = 0; i < syllabus->paragraphs.count; i++)
        append_element(out, "p", site->language, syllabus->paragraphs.items[i]);
    if (points > 0 || site->is_standard)
        text_append(
            out,
            "<details%s><summary>%s</summary>\n<ul>\n"
            "<li>At a question, your first answer counts. At a task or in a lab, you may try until "
            "you succeed.</li>\n"
            "<li>You give up a point if you skip its question, show its solution, or open the "
            "lesson's script. The page warns you first.</li>\n"
            "<li>This browser stores your work. <b>Hand in</b>, on this page, saves it as a file "
            "for your teacher, or to continue elsewhere.</li>\n"
            "<li>Your teacher sees if you have reset your progress, or continued from another "
            "student's file.</li>\n</ul>\n</details>\n",
            points > 0 ? " open" : "", title);
    text_append(out, "</div>\n");
}

static void append_links(Text *out, const Site *site)
{
    static const struct {
        const char *address, *label;
        bool is_standard, is_own; /* which sites have the link here */
    } links[] = {
        {"lecture.html", "One lecture", true, false},
        {"free-play.html", "Free play", false, true},
        {"playground.html", "Write a scenario", false, true},
        {"#incidents", "Incidents", true, false},
        {SITE_TASK_PAGE ".html", "Programming assignment", true, false},
        {"exam.html", "Exam", true, false},
        {"guide.html", "Guide", true, false},
    };
    text_append(out, "<nav class=\"links\" aria-label=\"Besides the lessons\">\n");
    for (size_t i = 0; i < ARRAY_LENGTH(links); i++) {
        if (site->is_standard ? links[i].is_standard : links[i].is_own)
            text_append(out, "<a class=\"pill\" href=\"%s\">%s</a>\n", links[i].address,
                        links[i].label);
    }
    text_append(out, "</nav>\n");
}

/* For search results, and for the preview of a shared link. */
static void append_preview(Text *out, const char *title)
{
    text_append(out, "<meta name=\"description\" content=\"" DESCRIPTION "\">\n"
                     "<meta property=\"og:description\" content=\"" DESCRIPTION "\">\n"
                     "<meta property=\"og:image\" content=\"" PREVIEW "\">\n"
                     "<meta property=\"og:title\"");
    html_append_attribute(out, "content", title);
    text_append(out, ">\n");
}

static void append_footer(Text *out, const Site *site)
{
    static const char *const pages[][2] = {
        {"manual-contents", "Manual"}, {"reference-glossary", "Glossary"},
        {"guide", "For teachers"},     {"howto-install", "Install the program"},
        {"paper-exam", "Paper exam"},  {"accessibility", "Accessibility"}};
    text_append(out, "<footer>\n"
                     "<p>The simulator runs in your browser, and your progress stays there. No "
                     "data is sent.</p>\n"
                     "<button type=\"button\" class=\"reset\" hidden>Reset progress</button>\n"
                     "<a href=\"empty-nodes.html\">Build a cluster by hand</a>\n");
    for (size_t i = 0; i < ARRAY_LENGTH(pages); i++) {
        if (site_publishes(site, pages[i][0]))
            text_append(out, "<a href=\"%s.html\">%s</a>\n", pages[i][0], pages[i][1]);
    }
    text_append(out, "<a href=\"notices.txt\">Licenses</a>\n</footer>\n");
}

bool site_add_index(Site *site, Error *err)
{
    const Syllabus *syllabus = &site->course.syllabus;
    const char *title = *syllabus->title != '\0' ? syllabus->title : "Redis Cluster";
    Text *out = site_files_add(&site->files, "index.html", "");
    site_begin_page(out, site->language, title);
    append_preview(out, title);
    html_begin_body(out, site->language, "start");
    text_append(out, "<main>\n");
    if (site->is_standard) append_introduction(out);
    text_append(out, "<div class=\"overview\">\n");
    append_heading(out, site, title);
    if (site->is_standard) append_links(out, site);
    text_append(out, "</div>\n");
    append_rules(out, site);
    text_append(out, "<div class=\"course\">\n");
    for (uint32_t i = 0; i < syllabus->chapters.count; i++) append_chapter(out, site, i);
    text_append(out, "</div>\n");
    if (!site->is_standard) append_links(out, site);
    if (site->incident_count > 0) append_incidents(out, site);
    text_append(out, "</main>\n");
    append_footer(out, site);
    html_link_script(out, "", "site.js");
    if (site->is_standard) {
        html_append_run(out, site_find_run(site, "free-play")->json);
        text_append(out, "<script src=\"player.js\" async></script>\n");
    }
    html_end(out);
    return site_add_pictures(site, err);
}
