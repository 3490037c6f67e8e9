/* title_page.c -- the first slide of a lesson; see screen.h. */
#include "viz/screens/lesson/parts.h"

#include "viz/course/course.h"
#include "viz/scene/markup.h"

#define LEFT 120.0f

void title_page_frame(DrawList *list, LessonScreen *screen, float width, float height)
{
    Diagram *page = &screen->surface.page;
    const Course *course = course_get();
    uint32_t position = course_position(screen->course.number);
    diagram_begin(page, screen->source.metrics,
                  &(ShardPalette){.theme = theme_get(screen->source.theme)});
    TextStyle note = {.size = 30, .color = page->colors.text2};
    Prose prose = {64, 80, LESSON_GRID.w - 2 * LEFT, FONT_SANS_BOLD, page->colors.text};
    Text title = {0};
    markup_escape(lesson_screen_title(screen).chars, &title);
    TraceText text = trace_text(text_chars(&title));
    float half = (float)prose_lines(&screen->surface, prose, text) * prose.line / 2, middle = 340;
    prose_draw(&screen->surface, prose, (Point){LEFT, middle - half}, text);
    text_deinit(&title);
    if (position < course->count) {
        const CourseChapter *chapter = &course->chapters[course->lessons[position].chapter];
        diagram_label(page, (Point){LEFT, middle - half - 36}, note, "%s", course->title);
        diagram_label(page, (Point){LEFT, middle + half + 40}, note, "Chapter %c: %s · Lesson #%u",
                      chapter->letter, chapter->title, screen->course.number);
    }
    diagram_finish(page);
    draw_copy(list, &page->list, 0, page->list.items.count,
              transform_fit(LESSON_GRID, (Rect){0, 0, width, height}), 1);
}
