/* site.h -- This header connects the files of `slotscope site`, which publishes a course as static web pages
 * (docs/howto/site.md). The whole site is built in memory, and then written. */
#ifndef CLI_SITE_H
#define CLI_SITE_H

#include "viz/cli/site/html.h"
#include "viz/os/course_file.h"

/* Without this link, a browser requests an icon from the root of the host. */
#define SITE_NO_ICON "<link rel=\"icon\" href=\"data:,\">\n"

typedef struct SiteFile {
    Text name, contents;
} SiteFile;

typedef ARRAY_OF(SiteFile) SiteFiles;

#define SITE_TASK_PAGE                                                                             \
    "client-assignment" /* the page of the manual that states the programming assignment */

/* A page that plays a scenario, or the task page of the assignment. */
typedef struct SiteRun {
    const char *name;         /* the scenario's file name, without .lua */
    Text page;                /* the page's file name, without .html */
    const CourseFile *course; /* the course whose entry the page plays; NULL if there is none */
    uint32_t entry;
    bool is_later_part; /* an earlier entry has a part of the same lesson, and all of its points */
    Text title;
    cJSON *json;
    bool is_shipped, is_lab, is_assignment;
    bool is_counted; /* the scenario's maximum score, `points`, is known */
    uint32_t points;
    uint64_t questions; /* a hash of the scenario's questions */
} SiteRun;

typedef struct Site {
    CourseFile course;
    CourseFile tour, lecture; /* only in the site of the standard course */
    const char *language;
    bool is_standard; /* the course has the lessons and chapters of scenarios/course.txt */
    bool has_answers, allows_secrets;
    cJSON *manual; /* the manual's pages, from the JSON that viz/web/player/site.ts writes */
    ARRAY_OF(SiteRun)
    runs; /* pages for the course, then incidents, free play, playground, tour and lecture */
    uint32_t incident_count;
    SiteFiles files;
} Site;

/* Returns the string member `key` of the object, or "" if there is none. */
const char *site_string(const cJSON *object, const char *key);
const SiteRun *site_find_run(const Site *site, const char *page);
uint32_t site_points(const Site *site); /* the maximum score of the course */
bool site_run_plays_part(const SiteRun *run);
const char *site_run_language(const Site *site, const SiteRun *run);

/* Adds index.html, the start page, to the site. */
[[nodiscard]] bool site_add_index(Site *site, Error *err);

/* The pages of the manual, in site_manual.c. They are named without .html. */
[[nodiscard]] bool site_read_manual(Site *site, Error *err);
bool site_publishes(const Site *site, const char *page); /* ignores the case of `page` */
/* Adds the pages that this site publishes, their pictures, and the search over them. */
[[nodiscard]] bool site_add_manual(Site *site, Error *err);
/* Adds the pictures of the start page. */
[[nodiscard]] bool site_add_pictures(Site *site, Error *err);
/* Begins a page in the style of the site, and leaves its <head> open. */
void site_begin_page(Text *out, const char *language, const char *title);

/* The files of the site, in site_folder.c. */
/* Adds an empty file named `stem` + `suffix`. Returns its contents, which are valid until the next call, or NULL if the
 * name is taken. */
Text *site_files_add(SiteFiles *files, const char *stem, const char *suffix);
/* Writes the site to `folder`. Replaces or removes only unedited files of an earlier site, and nothing on failure. */
[[nodiscard]] bool site_files_write(SiteFiles *files, const char *folder, Error *err);
void site_files_deinit(SiteFiles *files);

#endif
