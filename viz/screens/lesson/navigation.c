/* navigation.c -- the buttons that lead through a lesson, and the Content of its present beat; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include <math.h>

constexpr uint32_t RING_SEGMENTS = 24;

void navigation_buttons_draw(LessonScreen *screen, bool is_done)
{
    if (lesson_screen_has_back(screen))
        button_draw(&screen->surface, (Rect){1048, 630, BUTTON_HEIGHT, BUTTON_HEIGHT},
                    BUTTON_OUTLINED, "", LESSON_BACK);
    button_draw(&screen->surface, (Rect){1112, 630, 128, BUTTON_HEIGHT},
                is_done ? BUTTON_FILLED : BUTTON_OUTLINED, "Next", LESSON_NEXT);
}

/* Draws an arc clockwise from the top, or counterclockwise if `turns` is negative. */
static void draw_ring_part(Diagram *page, Point center, float radius, float turns)
{
    Point points[RING_SEGMENTS + 1];
    for (uint32_t i = 0; i < ARRAY_LENGTH(points); i++) {
        float angle = 6.2832F * turns * (float)i / (float)RING_SEGMENTS;
        points[i] = (Point){center.x + radius * sinf(angle), center.y - radius * cosf(angle)};
    }
    draw_polyline(&page->list, points, ARRAY_LENGTH(points), stroke_round(page->colors.text, 2));
}

static void draw_triangle(Diagram *page, Point at, float size)
{
    Point points[] = {{at.x - size, at.y - size},
                      {at.x + size, at.y},
                      {at.x - size, at.y + size},
                      {at.x - size, at.y - size}};
    draw_polyline(&page->list, points, ARRAY_LENGTH(points),
                  stroke_round(page->colors.text, 1.3F * size));
}

/* Draws the pause, resume or replay button. Its ring fills while the animation waits for the learner to read. */
void motion_button_draw(LessonScreen *screen, Point center)
{
    Diagram *page = &screen->surface.page;
    MotionControl control = lesson_screen_control(screen);
    uint32_t left = lesson_screen_reading_ms(screen);
    if (control == MOTION_NO_CONTROL) return;
    hit_add(&screen->surface.hits, (Rect){center.x - 20, center.y - 18, 40, 40}, LESSON_MOTION, 0);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "motion");
    draw_disc(&page->list, center, 16, COLOR_NONE, stroke_solid(page->colors.text3, 1.5F));
    if (left > 0)
        draw_ring_part(page, center, 16, (float)screen->waited / (float)(screen->waited + left));
    if (control == MOTION_REPLAY) {
        draw_ring_part(page, center, 7.5F, -0.78F);
        draw_triangle(page, (Point){center.x + 2, center.y - 7.5F}, 2);
    } else if (control == MOTION_RESUME) {
        draw_triangle(page, (Point){center.x + 1, center.y}, 4);
    } else {
        draw_rect(&page->list, (Rect){center.x - 6, center.y - 7, 4, 14}, 1, page->colors.text,
                  STROKE_NONE);
        draw_rect(&page->list, (Rect){center.x + 2, center.y - 7, 4, 14}, 1, page->colors.text,
                  STROKE_NONE);
    }
}

void content_add_navigation(const LessonScreen *screen, Content *content, const char *next,
                            bool is_done)
{
    content_add(content, CONTENT_BACK, trace_text("Back"))->action =
        lesson_screen_has_back(screen) ? LESSON_BACK : 0;
    if (!next) return;
    ContentItem *item = content_add(content, CONTENT_NEXT, trace_text(next));
    item->action = LESSON_NEXT;
    item->mark = is_done ? CONTENT_PRIMARY : CONTENT_UNMARKED;
}

void lesson_screen_content(LessonScreen *screen, Content *content)
{
    screen->surface.page.metrics = screen->source.metrics;
    work_notice_content(screen, content);
    banner_content(&screen->surface, content);
    if (screen->beat >= screen->beats.count) {
        end_card_content(screen, content);
        return;
    }
    const Beat *beat = &screen->beats.items[screen->beat];
    bool has_ended = lesson_screen_has_ended(screen);
    header_content(screen, content);
    if (beat->kind == BEAT_TURN) {
        turn_content(screen, content);
    } else if (beat->question) {
        prediction_content(screen, beat, has_ended, content);
    } else {
        content_add(content, CONTENT_SENTENCE, beat_text(screen->source.model->trace, beat));
        content_add_navigation(screen, content, "Next", has_ended);
    }
}
