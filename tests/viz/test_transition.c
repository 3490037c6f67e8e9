/* test_transition.c -- the animation between two stills. */
#include "viz/figures/diagram/transition.h"
#include "viz/figures/diagram/vocabulary.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <string.h>

void test_transition_suite(void);

typedef struct Stills {
    TextMetrics metrics;
    Diagram from, to;
    DrawList frame;
} Stills;

static void begin(Stills *stills)
{
    ShardPalette palette = {.theme = theme_get(THEME_DARK), .count = 1, .all_have_hues = true};
    *stills = (Stills){.metrics = draw_metrics_plain()};
    diagram_begin(&stills->from, &stills->metrics, &palette);
    diagram_begin(&stills->to, &stills->metrics, &palette);
}

static TransitionTime finish(Stills *stills)
{
    diagram_finish(&stills->from);
    diagram_finish(&stills->to);
    return transition_time(&stills->from, &stills->to);
}

static void end(Stills *stills)
{
    diagram_deinit(&stills->from);
    diagram_deinit(&stills->to);
    draw_deinit(&stills->frame);
}

/* The visible text in the frame at `part`; its rect.x is -1 if there is none. */
static DrawItem text_at(Stills *stills, float part, const char *text)
{
    draw_clear(&stills->frame);
    transition_draw(&stills->frame, &stills->from, &stills->to, part);
    for (uint32_t i = 0; i < stills->frame.items.count; i++) {
        const DrawItem *item = &stills->frame.items.items[i];
        if (item->kind == DRAW_TEXT && strcmp(stills->frame.chars.items + item->first, text) == 0)
            return *item;
    }
    return (DrawItem){.rect.x = -1};
}

static void equal_stills_take_no_time(void)
{
    Stills stills;
    begin(&stills);
    diagram_node(&stills.from, (NodeLook){.name = "n1"}, (Point){100, 100}, NODE_SIZE);
    diagram_node(&stills.to, (NodeLook){.name = "n1"}, (Point){100, 100}, NODE_SIZE);

    TransitionTime time = finish(&stills);

    CU_ASSERT(time.travel == 0 && time.change == 0);
    end(&stills);
}

static void a_node_of_both_stills_moves(void)
{
    Stills stills;
    begin(&stills);
    diagram_node(&stills.from, (NodeLook){.name = "n1"}, (Point){100, 100}, NODE_SIZE);
    diagram_node(&stills.to, (NodeLook){.name = "n1"}, (Point){300, 100}, NODE_SIZE);

    CU_ASSERT_EQUAL(finish(&stills).change, 500);

    DrawItem name = text_at(&stills, 0.5f, "n1");
    CU_ASSERT(fabsf(name.rect.x - 200) < 1 && (name.fill & 0xFF) == 0xFF);
    end(&stills);
}

static void effects_appear_when_the_message_has_arrived(void)
{
    Stills stills;
    begin(&stills);
    diagram_arrow(&stills.to, 7, (Point[]){{0, 0}, {400, 0}}, 2, (ArrowStyle){0});
    diagram_flag(&stills.to, 0, FLAG_NOTICE, "IMPORTING", (Point){400, 50}, ALIGN_LEFT);

    TransitionTime time = finish(&stills);

    CU_ASSERT(time.travel == 700 && time.change == 240);
    CU_ASSERT(text_at(&stills, 350.0f / 940, "IMPORTING").rect.x < 0);
    const DrawItem *head = &stills.frame.items.items[stills.frame.items.count - 1];
    CU_ASSERT(fabsf(stills.frame.points.items[head->first].x - 200) < 1);
    CU_ASSERT(text_at(&stills, 1, "IMPORTING").rect.x > 0);
    end(&stills);
}

static void the_old_value_stays_while_its_successor_flies(void)
{
    Stills stills;
    Rect place = {500, 0, 200, KEY_HEIGHT};
    begin(&stills);
    diagram_key(&stills.from, (KeyLook){.name = "cart", .value = "tea"}, place);
    DiagramObject *copy = diagram_key(&stills.to, (KeyLook){.name = "cart", .value = "mug"}, place);
    copy->entrance = ENTRANCE_FLY;
    copy->origin = (Point){200, 20};
    finish(&stills);

    float old = text_at(&stills, 0.3f, "tea").rect.x, flying = text_at(&stills, 0.3f, "mug").rect.x;

    CU_ASSERT(flying > 0 && flying < old - 100);
    CU_ASSERT(text_at(&stills, 1, "tea").rect.x < 0);
    CU_ASSERT(fabsf(text_at(&stills, 1, "mug").rect.x - old) < 1);
    end(&stills);
}

void test_transition_suite(void)
{
    CU_pSuite suite = CU_add_suite("transitions between stills", NULL, NULL);
    CU_ADD_TEST(suite, equal_stills_take_no_time);
    CU_ADD_TEST(suite, a_node_of_both_stills_moves);
    CU_ADD_TEST(suite, effects_appear_when_the_message_has_arrived);
    CU_ADD_TEST(suite, the_old_value_stays_while_its_successor_flies);
}
