/* draw.c -- draws two branches in the layout of the run screen: header, two stages, caption and transport. */
#include "viz/screens/branch/screen.h"

#include "viz/figures/input/areas.h"
#include "viz/figures/motion/figures.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/menu.h"
#include "viz/screens/run/parts.h"

#define STAGES      ((Rect){MARGIN - FIGURE_BLEED, 52, CONTENT_WIDTH + 2 * FIGURE_BLEED, 452})
#define ROW         32.0F
#define STAGE_GAP   16.0F
#define CAPTION_TOP 548.0F
#define STEPS_WIDTH 136.0F

static void draw_buttons(BranchScreen *screen, Content *content, Rect *row, TextAlign align)
{
    content_draw_row(&screen->surface, content, row, align);
    content_deinit(content);
}

static void draw_header(BranchScreen *screen)
{
    Diagram *page = &screen->surface.page;
    Rect row = {MARGIN, 10, CONTENT_WIDTH + 8, ROW + 2};
    Content content = {0};
    if (screen->ui.lens == LENS_NODE)
        content_add_button(&content, "Back to the truth", RUN_VIEW, 0);
    else if (screen->ui.selected != HOST_NONE)
        content_add_button(&content, "Its view", RUN_VIEW, 0);
    content_add_switch(&content, "Details", RUN_TOGGLE_DETAILS, 0, screen->ui.has_panel);
    draw_buttons(screen, &content, &row, ALIGN_RIGHT);
    diagram_label(page, (Point){row.x, rect_center(row).y},
                  (TextStyle){TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .width = row.w - 16},
                  "%s", screen->question);
}

/* --- the stages --- */

static Rect stage_of(uint32_t side)
{
    return rect_column(STAGES, side, 2, STAGE_GAP);
}

static void draw_figure(BranchScreen *screen, uint32_t index, DrawList *list, HitList *hits)
{
    Branch *side = &screen->sides[index];
    UiState ui = screen->ui;
    if (ui.selected >= side->model.state.hosts.count) ui.selected = HOST_NONE;
    ui.index = &side->index;
    model_look_at(&side->model, ui.selected);
    HostId observer = live_figure_observer(&side->model, &ui);
    FigureInput input = {.model = &side->model,
                         .index = &side->index,
                         .kind = FIGURE_CLUSTER,
                         .rows = trace_text("show\tservice\nhide\toperator\n"),
                         .area = rect_inset(stage_of(index), FIGURE_BLEED, ROW + FIGURE_BLEED - 2)};
    figure_input_follow(&input, side->model.state.seq);
    figure_input_prepare(&input);
    ShardPalette palette = figure_palette(&input, ui.theme);
    Model *seen = observer == HOST_NONE ? NULL : live_figure_observe(&input, observer);
    figure_draw_with(&side->still, &input, screen->source.metrics, &palette);
    model_seen_destroy(seen);
    draw_copy(list, &side->still.list, 0, side->still.list.items.count, screen->to_window, 1);
    live_figure_mark(list, hits, &side->still, &ui, screen->to_window);
}

static void draw_title(BranchScreen *screen, uint32_t index)
{
    const Branch *side = &screen->sides[index];
    Diagram *page = &screen->surface.page;
    Rect stage = rect_inset(stage_of(index), FIGURE_BLEED, 0), row = rect_take_top(&stage, ROW);
    Content content = {0};
    content_add_button(&content, "Keep", screen->is_whole ? BRANCH_SCREEN_KEEP : 0, index);
    draw_buttons(screen, &content, &row, ALIGN_RIGHT);
    TextStyle style = {18, WEIGHT_BOLD, .width = row.w - 32};
    diagram_label(page, (Point){row.x, rect_center(row).y}, style, "%u", index + 1);
    rect_take_left(&row, 24);
    diagram_label(page, (Point){row.x, rect_center(row).y}, style, "%s", side->title);
    rect_take_left(&row, diagram_text_width(page, style, side->title) + 12);
    style = (TextStyle){TEXT_SIZE_DENSE, .color = page->colors.text2};
    if (diagram_text_width(page, style, side->under) + 8 <= row.w)
        diagram_label(page, (Point){row.x, rect_center(row).y}, style, "%s", side->under);
    if (!screen->ui.has_panel)
        branch_screen_draw_impact(screen, index, rect_take_bottom(&stage, ROW));
}

static void draw_other_branches(BranchScreen *screen)
{
    Rect row = {MARGIN - 8, rect_bottom(STAGES) + 6, CONTENT_WIDTH + 16, ROW};
    Content content = {0};
    for (uint32_t i = 0; i < BRANCH_SCREEN_OTHERS && screen->others[i][0]; i++)
        text_append(&content_add_button(&content, "", BRANCH_SCREEN_OTHER, i)->text, "Try: %s",
                    screen->others[i]);
    content_add_button(&content, "Another change", RUN_BRANCH, 0);
    draw_buttons(screen, &content, &row, ALIGN_RIGHT);
}

/* --- the caption and the transport --- */

static void append_difference(const BranchScreen *screen, Text *out)
{
    Text words = {0};
    if (screen->differences.count == 0) return;
    const BranchDifference *difference = &screen->differences.items[screen->difference];
    branch_screen_difference_words(screen, screen->difference, &words);
    text_append(out, "Difference %u of %u, at %.3f s, only in branch %u: ", screen->difference + 1,
                screen->differences.count, (double)difference->time / 1e9, difference->side + 1);
    markup_escape(text_chars(&words), out);
    text_deinit(&words);
}

/* The sentence that compares the outcomes comes first. It shrinks until a line below it is left for the difference. */
static void draw_caption(BranchScreen *screen)
{
    Surface *surface = &screen->surface;
    TraceText outcome = trace_text(screen->is_whole ? screen->reason : screen->progress);
    Prose prose = {23, 29, CONTENT_WIDTH - STEPS_WIDTH, FONT_SANS_MEDIUM,
                   surface->page.colors.text};
    Prose small = {18, 23, prose.width, prose.face, surface->page.colors.text2};
    Text note = {0};
    if (prose_lines(surface, prose, outcome) > 1)
        prose = (Prose){18, 23, prose.width, prose.face, prose.color};
    prose_draw(surface, prose, (Point){MARGIN, CAPTION_TOP}, outcome);
    if (screen->ui.message[0]) markup_escape(screen->ui.message, &note);
    else if (prose_lines(surface, prose, outcome) <= 2) append_difference(screen, &note);
    prose_draw(
        surface, small,
        (Point){MARGIN, CAPTION_TOP + prose.line * (float)prose_lines(surface, prose, outcome)},
        live_text(&note));
    text_deinit(&note);
    Rect button = {MARGIN + CONTENT_WIDTH - BUTTON_HEIGHT, CAPTION_TOP + 4, BUTTON_HEIGHT,
                   BUTTON_HEIGHT};
    button_draw(surface, button, BUTTON_OUTLINED, "", LESSON_NEXT);
    button.x -= BUTTON_HEIGHT + 12;
    button_draw(surface, button, BUTTON_OUTLINED, "", LESSON_BACK);
}

static void draw_transport(BranchScreen *screen)
{
    FigureText clock;
    snprintf(clock.chars, sizeof(clock.chars), "%.3f s", (double)screen->time / 1e9);
    run_transport_draw(&screen->surface, &screen->ui, clock.chars,
                       run_speed_name(screen->ui.speed_permille).chars, LESSON_GRID.h);
    branch_screen_draw_time(screen);
}

void branch_screen_frame(BranchScreen *futures, DrawList *list, const TextMetrics *metrics,
                         Rect window)
{
    Surface *surface = &futures->surface;
    Branch *changed = &futures->sides[1];
    ShardPalette palette = {.theme = theme_get(futures->ui.theme)};
    HitList *hits = &surface->hits;
    surface->source = &futures->source;
    futures->source = (MotionSource){&changed->model, &changed->index, .metrics = metrics};
    futures->to_window = transform_fit(LESSON_GRID, window);
    hit_clear(hits);
    draw_rect(list, window, 0, palette.theme->stage, STROKE_NONE);
    for (uint32_t i = 0; i < 2 && !futures->ui.has_panel; i++) {
        draw_figure(futures, i, list, hits);
        palette = futures->sides[i].still.palette;
    }
    uint32_t first_hit = hits->items.count;
    diagram_begin(&surface->page, metrics, &palette);
    surface->page.is_dense = true;
    draw_header(futures);
    for (uint32_t i = 0; i < 2; i++) draw_title(futures, i);
    Rect table = STAGES;
    rect_take_top(&table, ROW + 6);
    if (futures->ui.has_panel) branch_screen_draw_table(futures, table);
    draw_other_branches(futures);
    draw_caption(futures);
    draw_transport(futures);
    diagram_finish(&surface->page);
    draw_copy(list, &surface->page.list, 0, surface->page.list.items.count, futures->to_window, 1);
    for (uint32_t i = first_hit; i < hits->items.count; i++)
        hits->items.items[i].rect = transform_rect(futures->to_window, hits->items.items[i].rect);
}
