/* why.c -- the Why? tab: the diagnosis of the cluster, and below it the causes of one event. */
#include "viz/panels/dock/dock.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/text/duration.h"
#include "viz/scene/markup.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>

#define INDENT      64.0f /* room for the number of a rule */
#define SECTION_GAP 12.0f
#define ROW_GAP     4.0f
#define SCROLL_STEP 20.0f /* for each row of UiState.dock_first */

typedef struct Page {
    const Scene *scene;
    Rect rect; /* its y is where the next paragraph begins */
} Page;

static void paragraph(Page *page, float indent, TypeRole role, Color color, const char *markup)
{
    const Ui *draw = &page->scene->draw;
    RichStyle style = {.role = role, .color = color, .bold_color = draw->theme->text};
    Rect rect = page->rect;
    rect_take_left(&rect, indent);
    if (markup[0]) page->rect.y += rich_draw(draw, rect, &style, markup) + ROW_GAP;
}

/* Stands left of the paragraph that follows. */
static void margin_note(const Page *page, TypeRole role, Color color, const char *note)
{
    Page margin = *page;
    paragraph(&margin, 0, role, color, note);
}

static void heading(Page *page, const char *title)
{
    page->rect.y += SECTION_GAP;
    paragraph(page, 0, TYPE_TITLE, page->scene->draw.theme->text, title);
}

static void draw_causes(Page *page, const Diagnosis *diagnosis)
{
    const Theme *theme = page->scene->draw.theme;
    if (diagnosis->causes.count > 0) heading(page, "Causes, with their rule in the protocol");
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        margin_note(page, TYPE_BODY, theme->text3, cause_rule(cause->kind));
        paragraph(page, INDENT, TYPE_BODY, theme->text2, text_chars(&cause->text));
        if (cause->defect != DEFECT_NONE)
            paragraph(page, INDENT, TYPE_BODY, theme->text2, text_chars(&cause->defect_text));
    }
}

static void draw_repair(Page *page, const Repair *repair)
{
    const Theme *theme = page->scene->draw.theme;
    Text text = {0};
    margin_note(page, TYPE_BODY, repair->is_tested ? theme->text3 : theme->danger_text,
                repair->is_tested ? "tested" : "untested");
    text_append(&text, "%s.", text_chars(&repair->title));
    if (repair->is_tested)
        text_append(&text, " On a branch of the run, this worked within %s.",
                    duration_text(repair->takes, DURATION_MEASURED).chars);
    paragraph(page, INDENT, TYPE_BODY, theme->text, text_chars(&text));
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        text_clear(&text);
        markup_escape(text_chars(&repair->steps.items[i].command), &text);
        paragraph(page, INDENT, TYPE_TABLE, theme->text2, text_chars(&text));
    }
    paragraph(page, INDENT, TYPE_BODY, theme->danger_text, text_chars(&repair->loss));
    paragraph(page, INDENT, TYPE_BODY, theme->danger_text, text_chars(&repair->warning));
    page->rect.y += ROW_GAP;
    text_deinit(&text);
}

static void draw_repairs(Page *page, const WhyUi *why)
{
    const Scene *scene = page->scene;
    const Diagnosis *diagnosis = why->diagnosis;
    if (why->repairs == REPAIRS_NOT_NEEDED) return;
    heading(page, diagnosis->repairs.count > 1 ? "Alternative repairs" : "Repair");
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++)
        draw_repair(page, &diagnosis->repairs.items[i]);
    if (why->repairs == REPAIRS_ON_REQUEST) {
        const char *title = scene->ui->paused ? "Test repairs" : "Pause and test repairs";
        Rect button = {page->rect.x, page->rect.y,
                       label_width(&scene->draw, TYPE_TITLE, title) + 20, 26};
        control_button(&scene->draw, button, title, CONTROL_NORMAL, (Action){DOCK_ACTION_TEST, 0});
        page->rect.y += button.h + ROW_GAP;
    } else if (diagnosis->repairs.count == 0) {
        paragraph(page, 0, TYPE_BODY, scene->draw.theme->text2,
                  why->repairs == REPAIRS_PENDING ? "Testing repairs on branches of the run."
                                                  : "No repair was found.");
    }
}

static void draw_diagnosis(Page *page, const WhyUi *why)
{
    const Theme *theme = page->scene->draw.theme;
    const Diagnosis *diagnosis = why->diagnosis;
    if (page->scene->ui->question_open || !diagnosis) {
        paragraph(page, 0, TYPE_BODY, theme->text2,
                  page->scene->ui->question_open ? "Answer the question to see the diagnosis."
                                                 : "Pause to see the diagnosis.");
        return;
    }
    paragraph(page, 0, TYPE_STAGE_TITLE,
              diagnosis->impact == IMPACT_NONE ? theme->text : theme->danger_text,
              text_chars(&diagnosis->clients));
    paragraph(page, 0, TYPE_QUESTION, theme->text2, text_chars(&diagnosis->forecast));
    draw_causes(page, diagnosis);
    draw_repairs(page, why);
}

/* The diagnosis can be older than the cursor, so the bar gives its time. */
static void draw_bar(const Scene *scene, Rect bar, bool has_more)
{
    const Diagnosis *diagnosis = scene->ui->tabs->why.diagnosis;
    char time[32], text[96];
    if (has_more) dock_button(scene, &bar, "Down", CONTROL_NORMAL, (Action){DOCK_ACTION_SCROLL, 1});
    if (scene->ui->dock_first > 0)
        dock_button(scene, &bar, "Up", CONTROL_NORMAL, (Action){DOCK_ACTION_SCROLL, -1});
    if (!diagnosis || scene->ui->question_open) return;
    panel_time(diagnosis->time, 3, time, sizeof(time));
    snprintf(text, sizeof(text), "Diagnosis at %s s%s", time,
             scene->ui->tabs->why.is_slow && !scene->ui->paused ? "; pause to update it" : "");
    label_in(&scene->draw, bar, ALIGN_LEFT, 8, TYPE_BODY, scene->draw.theme->text3, text);
}

void dock_why(const Scene *scene, Rect rect)
{
    const UiState *ui = scene->ui;
    Rect bar = dock_take_bottom_bar(&rect);
    if (!ui->tabs || ui->dock_follows) { /* any click opens the whole tab */
        if (!ui->is_export)
            dock_button(scene, &bar, "Diagnose the cluster", CONTROL_NORMAL, ACTION_NONE);
        dock_chain(scene, rect);
        return;
    }
    Page page = {scene, rect_inset(rect, 24, SECTION_GAP)};
    page.rect.y -= SCROLL_STEP * (float)ui->dock_first;
    draw_clip(scene->draw.list, rect);
    draw_diagnosis(&page, &ui->tabs->why);
    ui_divider_h(&scene->draw, page.rect.x, page.rect.y + SECTION_GAP, page.rect.w);
    float end =
        dock_chain(scene, (Rect){rect.x, page.rect.y + SECTION_GAP, rect.w, CHAIN_HEIGHT_MAX});
    draw_unclip(scene->draw.list);
    draw_bar(scene, bar, end > rect_bottom(rect));
}
