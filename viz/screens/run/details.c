/* details.c -- draws the side panel: its row of tabs, and the open tab as a Content or on a canvas; see screen.h. */
#include "viz/screens/run/parts.h"

#include "viz/panels/dock/dock.h"

#define SCRIPT_WIDTH   548.0F
#define DETAILS_WIDTH  680.0F
#define TERMINAL_WIDTH 748.0F
#define TAB_ROW        44.0F
#define PADDING        16.0F
/* The scale of the canvas. Its tables then have 74 letters in a row. */
#define SCALE            0.95F
#define CANVAS_WIDTH_MIN 564.0F /* in a narrower panel, the canvas shrinks */
#define TABLE_WIDTH_MIN  760.0F /* the same for CLUSTER NODES */

static const struct {
    DockTab tab;
    const char *name;
} tabs[] = {{DOCK_INSPECTOR, "Node"},    {DOCK_TABLE, "CLUSTER NODES"}, {DOCK_WHY, "Why"},
            {DOCK_SEQUENCE, "Messages"}, {DOCK_SLOTS, "Slots"},         {DOCK_LOG, "Log"},
            {DOCK_EVENTS, "Events"},     {DOCK_AGREEMENT, "Agreement"}, {DOCK_METRICS, "Metrics"},
            {DOCK_COMMANDS, "Commands"}};

bool details_is_tab(DockTab tab)
{
    return tab != DOCK_CONSOLE && tab != DOCK_SOURCE;
}

DockTab details_tab_at(uint32_t index)
{
    return index < ARRAY_LENGTH(tabs) ? tabs[index].tab : DOCK_COUNT;
}

const char *details_tab_name(DockTab tab)
{
    for (size_t i = 0; i < ARRAY_LENGTH(tabs); i++) {
        if (tabs[i].tab == tab) return tabs[i].name;
    }
    return "";
}

/* CLUSTER NODES is the second page of the Node tab, which has a button for it. */
void details_add_tabs(const RunScreen *screen, Content *content)
{
    DockTab open = screen->ui->dock == DOCK_TABLE ? DOCK_INSPECTOR : screen->ui->dock;
    for (size_t i = 0; i < ARRAY_LENGTH(tabs) && details_is_tab(open); i++) {
        if (tabs[i].tab != DOCK_TABLE)
            content_add_switch(content, tabs[i].name, DOCK_ACTION_TAB, tabs[i].tab,
                               tabs[i].tab == open);
    }
}

/* The Node tab describes a client or a real client with a table. */
static bool is_content(const RunScreen *screen)
{
    const UiState *ui = screen->ui;
    const TraceState *state = &screen->source->model->state;
    bool is_node = ui->selected < state->hosts.count &&
                   state->hosts.items[ui->selected].status != PROCESS_NEVER;
    if (ui->dock == DOCK_INSPECTOR)
        return ui->chosen_message || is_node || ui->selected == HOST_NONE;
    return ui->dock == DOCK_WHY || ui->dock == DOCK_AGREEMENT || ui->dock == DOCK_METRICS;
}

float details_width(const RunScreen *screen)
{
    DockTab tab = screen->ui->dock;
    if (details_is_tab(tab)) return DETAILS_WIDTH;
    return tab == DOCK_CONSOLE ? TERMINAL_WIDTH : SCRIPT_WIDTH;
}

bool details_content(const RunScreen *screen, Content *content)
{
    if (!is_content(screen)) return false;
    if (screen->is_loading) return true;
    if (screen->ui->dock == DOCK_WHY) details_add_why(screen, content);
    else if (screen->ui->dock == DOCK_AGREEMENT) details_add_agreement(screen, content);
    else if (screen->ui->dock == DOCK_METRICS) details_add_metrics(screen, content);
    else if (screen->ui->chosen_message) details_add_message(screen, content);
    else details_add_node(screen, content);
    return true;
}

void details_draw_canvas(RunScreen *screen, float width, float height)
{
    PanelCanvas *canvas = &screen->canvas;
    const MotionSource *source = screen->source;
    Rect rect = {0, 0, width, height};
    Diagram *page = &canvas->surface.page;
    Scene scene = {&canvas->surface, source->model, screen->ui};
    diagram_begin(page, source->metrics, &(ShardPalette){.theme = theme_get(screen->ui->theme)});
    page->is_dense = true;
    page->background = page->colors.panel;
    hit_clear(&canvas->surface.hits);
    canvas->map = (Rect){0};
    canvas->size = (Point){width, height};
    if (screen->is_loading) return;
    draw_clip(&page->list, rect);
    if (screen->ui->dock == DOCK_SLOTS)
        canvas->map = details_draw_slots(screen, &canvas->surface, rect);
    else dock_draw(&scene, rect);
    draw_unclip(&page->list);
}

static void draw_canvas(RunScreen *screen, Rect rect)
{
    PanelCanvas *canvas = &screen->canvas;
    Surface *surface = screen->surface;
    float scale = fminf(
        SCALE, rect.w / (screen->ui->dock == DOCK_TABLE ? TABLE_WIDTH_MIN : CANVAS_WIDTH_MIN));
    canvas->to_grid = (Transform){scale, {rect.x, rect.y}};
    details_draw_canvas(screen, rect.w / scale, rect.h / scale);
    diagram_object(&surface->page, OBJECT_SHAPE, HOST_NONE, "tab")->bounds = rect;
    draw_copy(&surface->page.list, &canvas->surface.page.list, 0,
              canvas->surface.page.list.items.count, canvas->to_grid, 1);
    for (uint32_t i = 0; i < canvas->surface.hits.items.count; i++) {
        Hit hit = canvas->surface.hits.items.items[i];
        hit_add(&surface->hits, transform_rect(canvas->to_grid, hit.rect), hit.action,
                hit.argument);
    }
}

/* Takes the tabs from the top of *rect. Only a phone is too narrow for one row. */
static void draw_tabs(RunScreen *screen, Rect *rect)
{
    Diagram *page = &screen->surface->page;
    Content content = {0};
    bool is_narrow = rect->w < DETAILS_WIDTH;
    TextStyle style = {.size = is_narrow ? TEXT_SIZE_DENSE : 17, .weight = WEIGHT_MEDIUM};
    Rect row = {0};
    details_add_tabs(screen, &content);
    float spare = rect->w - 2 * PADDING - 1;
    for (uint32_t i = 0; i < content.items.count; i++)
        spare -= diagram_text_width(page, style, content.items.items[i].text.chars);
    float gap =
        is_narrow ? 7 : spare / 2 / ((float)content.items.count - 1); /* at each side of a name */
    for (uint32_t i = 0; i < content.items.count; i++) {
        const ContentItem *item = &content.items.items[i];
        float width = diagram_text_width(page, style, item->text.chars);
        if (width + 2 * gap > row.w)
            row = rect_inset(rect_take_top(rect, is_narrow ? 30 : TAB_ROW), PADDING - gap, 0);
        Rect tab = rect_take_left(&row, width + 2 * gap);
        style.color = item->mark == CONTENT_CHOSEN ? page->colors.text : page->colors.text3;
        diagram_label(page, (Point){tab.x + gap, rect_center(tab).y}, style, "%s",
                      item->text.chars);
        if (item->mark == CONTENT_CHOSEN)
            draw_rect(&page->list, (Rect){tab.x + gap, rect_bottom(tab) - 4, width, 2}, 1,
                      style.color, STROKE_NONE);
        hit_add(&screen->surface->hits, tab, (uint32_t)item->action, item->argument);
    }
    content_deinit(&content);
}

/* Takes a line from the top of *rect that names the host which the tab is about, if there is one. */
static void draw_subject(RunScreen *screen, Rect *rect)
{
    Diagram *page = &screen->surface->page;
    Text caption = {0};
    dock_caption(&(Scene){.model = screen->source->model, .ui = screen->ui}, &caption);
    if (caption.size > 0) {
        Rect row = rect_inset(rect_take_top(rect, 26), PADDING, 0);
        diagram_label(page, (Point){row.x, row.y + 16},
                      (TextStyle){TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD, .width = row.w}, "%s",
                      text_chars(&caption));
    }
    text_deinit(&caption);
}

void details_draw(RunScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface->page;
    Content content = {0};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "panel");
    draw_rect(&page->list, rect, 12, page->colors.panel, stroke_solid(page->colors.line, 1));
    page->background = page->colors.panel;
    draw_tabs(screen, &rect);
    if (!is_content(screen)) draw_subject(screen, &rect);
    if (screen->ui->dock == DOCK_SOURCE) script_panel_draw(screen, rect);
    else if (details_content(screen, &content))
        content_draw_column(screen->surface, &content, screen->ui->dock_first,
                            rect_inset(rect, PADDING, 6));
    else draw_canvas(screen, rect_inset(rect, 2, 4));
    page->background = page->colors.stage;
    content_deinit(&content);
}
