/* overlay.c -- what lies on top of everything: bookmarks, the dock opened over the view, the
 * message line, hover labels, the menu of a node, the overlay of keys. */
#include "sim/base/assert.h"
#include "sim/base/text/utf8.h"
#include "viz/panels/dock/dock.h"
#include "viz/panels/slots/panel.h"
#include "viz/panels/timeline/timeline.h"

#include "viz/scene/choice.h"
#include "viz/scene/message.h"
#include "viz/scene/panel.h"
#include "viz/scene/shard.h"
#include "viz/screens/run/screen.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/scene/actions.h"

#include <stdio.h>
#include <string.h>
#include <ctype.h>

#define MENU_WIDTH   244.0f
#define MENU_ROW     28.0f
#define MENU_TITLE   32.0f
#define MENU_PADDING 6.0f
#define KEYS_WIDTH   112.0f /* of the keys, before what they do */
#define KEYS_LETTERS 42u    /* of what they do */
#define KEYS_MARGIN  20.0f

/* --- the menu of a node --- */

static void menu_row(MenuRow *row, uint32_t key, const char *key_name, bool enabled,
                     const char *title)
{
    row->key = key;
    row->enabled = enabled;
    snprintf(row->key_name, sizeof(row->key_name), "%s", key_name);
    snprintf(row->title, sizeof(row->title), "%s", title);
}

uint32_t scene_menu_rows(const Model *model, const UiState *ui, MenuRow *rows)
{
    HostId host = ui->menu_host;
    uint32_t count = 0;
    if (host != HOST_NONE && host >= model->state.hosts.count) return 0;
    if (host == HOST_NONE) {
        menu_row(&rows[count++], ' ', "Space", true,
                 !ui->paused ? (ui->is_served ? "Pause (clients block)" : "Pause") : "Resume");
    } else {
        menu_row(&rows[count++], 's', "S", true, "Select");
        menu_row(&rows[count++], '2', "2", panel_is_running(model, host), "Show this node's view");
    }
    for (UserAction action = 0; action < USER_ACTION_COUNT; action++) {
        if (!user_action_is_listed(action, ON_DASHBOARD, model, host)) continue;
        char key = user_action_key(action);
        SIM_ASSERT(count < MENU_ROWS_MAX);
        menu_row(&rows[count++], (uint32_t)key, (char[]){(char)toupper(key), '\0'},
                 user_action_is_enabled(action, model, ui, host),
                 user_action_label(action, model, host));
    }
    return count;
}

static Rect menu_rect(const UiState *ui, uint32_t rows)
{
    float height = MENU_TITLE + (float)rows * MENU_ROW + 2 * MENU_PADDING;
    Rect rect = {ui->menu_at.x, ui->menu_at.y, MENU_WIDTH, height};
    if (rect_right(rect) > ui->width - 4) rect.x = ui->width - 4 - rect.w;
    if (rect_bottom(rect) > ui->height - 4) rect.y = ui->height - 4 - rect.h;
    if (rect.y < 4) rect.y = 4;
    return rect;
}

static Rect menu_row_rect(Rect menu, uint32_t row)
{
    return (Rect){menu.x + MENU_PADDING, menu.y + MENU_PADDING + MENU_TITLE + (float)row * MENU_ROW,
                  menu.w - 2 * MENU_PADDING, MENU_ROW};
}

int scene_menu_at(const Model *model, const UiState *ui, Point at)
{
    MenuRow rows[MENU_ROWS_MAX];
    if (!ui->menu_open) return -1;
    uint32_t count = scene_menu_rows(model, ui, rows);
    Rect menu = menu_rect(ui, count);
    for (uint32_t i = 0; i < count; i++) {
        if (rect_contains(menu_row_rect(menu, i), at)) return (int)i;
    }
    return -1;
}

static void draw_menu(const Ui *draw, const Model *model, const UiState *ui)
{
    const Theme *theme = draw->theme;
    MenuRow rows[MENU_ROWS_MAX];
    uint32_t count = scene_menu_rows(model, ui, rows);
    Rect menu = menu_rect(ui, count);
    draw_rect(draw->list, menu, 8, theme->panel, stroke_solid(theme->line2, 1));
    Rect title = {menu.x + MENU_PADDING, menu.y + MENU_PADDING, menu.w - 2 * MENU_PADDING,
                  MENU_TITLE - 4};
    label_in(draw, title, ALIGN_LEFT, 10, TYPE_TITLE, theme->text,
             ui->menu_host == HOST_NONE ? "All nodes" : panel_host(model, ui->menu_host));
    ui_divider_h(draw, menu.x, rect_bottom(title), menu.w);
    for (uint32_t i = 0; i < count; i++) {
        Rect row = menu_row_rect(menu, i);
        Color ink = rows[i].enabled ? theme->text : theme->text3;
        if (ui->menu_row == i) draw_rect(draw->list, row, 5, theme->raised, STROKE_NONE);
        label_in(draw, row, ALIGN_LEFT, 10, TYPE_BODY, ink, rows[i].title);
        label_in(draw, row, ALIGN_RIGHT, 10, TYPE_TABLE, theme->text3, rows[i].key_name);
    }
}

/* --- hover --- */

static void append_clock(const HostState *state, Text *out)
{
    uint64_t ms = (uint64_t)(state->clock_ms < 0 ? -(int64_t)state->clock_ms : state->clock_ms);
    if (ms == 0) return;
    text_append(out, ", clock ");
    text_append_span(out, ms * SIM_MS);
    text_append(out, state->clock_ms < 0 ? " behind" : " ahead");
}

static void node_words(const Model *model, HostId host, Text *first, Text *second)
{
    const HostState *state = &model->state.hosts.items[host];
    const HostModel *derived = host < model->hosts.count ? &model->hosts.items[host] : NULL;
    text_append(first, "%s", state->name);
    if (state->zone[0]) text_append(first, "  zone %s", state->zone);
    if (state->status == PROCESS_NEVER) {
        text_append(second, "a client");
        return;
    }
    if (state->status == PROCESS_ABSENT) {
        text_append(second, "not started yet");
        return;
    }
    if (state->status == PROCESS_DEAD) {
        text_append(second, "down for ");
        text_append_span(second, model->time > state->since ? model->time - state->since : 0);
    } else {
        const Belief *own = panel_belief(model, host, state->node);
        if (own->flags & FLAG_REPLICA) {
            text_append(second, "replica of ");
            panel_node_name(model, own->primary, second);
        } else {
            text_append(second, "primary of %u slots",
                        bitpool_members(model->state.slots, own->slots));
        }
        text_append(second, ", epoch %llu, cluster_state %s",
                    (unsigned long long)(derived ? derived->epoch : own->epoch),
                    state_word(state->state));
        if (state->status == PROCESS_IS_FROZEN) text_append(second, ", frozen");
        if (state->slow_permille != 1000)
            text_append(second, ", x%.1f slower", (double)state->slow_permille / 1000.0);
        if (state->disk_full) text_append(second, ", disk full");
        if (state->disk_factor > 0) text_append(second, ", disk x%u slower", state->disk_factor);
        append_clock(state, second);
    }
    if (derived && derived->failed_by) text_append(second, ", F! at %u", derived->failed_by);
    else if (derived && derived->suspected_by)
        text_append(second, ", P? at %u", derived->suspected_by);
}

static void slot_words(const Model *model, const UiState *ui, Text *first, Text *second)
{
    int slot = ui->hovered_slot;
    HostId owner = model->owner_host[slot];
    HostId observer = panel_is_belief(model, ui) ? ui->selected : HOST_NONE;
    OpenSlotModel open;
    ShardPalette palette = shard_palette(model, ui);
    char shard[SHARD_NAME_SIZE];
    shard_name(&palette, model->owner_shard[slot], shard);
    text_append(first, "slot %d  shard %s", slot, shard);
    if (model_slot_is_open(model, (uint16_t)slot, observer, &open)) {
        slots_open_words(model, &open, second);
        return;
    }
    if (owner == HOST_NONE) {
        text_append(second, "no node accepts writes for it");
        return;
    }
    text_append(second, "%s accepts writes for it", panel_host(model, owner));
    if (model->second_host[slot] != HOST_NONE)
        text_append(second, ", and so does %s", panel_host(model, model->second_host[slot]));
    HostId client = panel_client(model, ui);
    if (client != HOST_NONE) {
        const ClientMap *map = &model->state.hosts.items[client].client_map;
        text_append(second, "; %s routes it to %s", panel_host(model, client),
                    panel_host(model, clientmap_host(map, (uint16_t)slot)));
    }
    uint32_t requests = scene_slot_requests(model, ui, slot);
    if (requests > 0)
        text_append(second, "; %u recent request%s", requests, requests == 1 ? "" : "s");
    if (ui->live && !ui->slot_by_key) text_append(second, "; drag to select slots");
}

/* Nothing once it has arrived: the mouse points at an empty place. */
static void message_words(const Model *model, uint64_t seq, Text *first, Text *second)
{
    MessageView view;
    if (!message_view(model, seq, &view)) return;
    if (view.outcome != MESSAGE_FLYING && view.outcome != MESSAGE_STOPPED) return;
    Text words = {0};
    message_title(model, &view, first);
    message_says(model, &view, &words);
    for (uint32_t i = 0; i < words.size; i++) { /* a label has no markup */
        if (words.chars[i] != '*' && words.chars[i] != '`')
            text_append_bytes(second, &words.chars[i], 1);
    }
    text_deinit(&words);
}

/* Slots on their way: to whom they would go, or why not. */
static void carried_words(const Model *model, const UiState *ui, Text *first, Text *second)
{
    choice_name(ui, first);
    if (ui->hovered >= model->state.hosts.count) text_append(second, "drop on a node");
    else if (choice_fits(model, ui, ui->hovered, second))
        text_append(second, "to %s", panel_host(model, ui->hovered));
}

static void draw_hover(const Ui *draw, const Model *model, const UiState *ui, const Layout *layout)
{
    Text first = {0}, second = {0};
    if (ui->choosing) return;
    if (ui->carrying) carried_words(model, ui, &first, &second);
    else if (ui->hovered < model->state.hosts.count)
        node_words(model, ui->hovered, &first, &second);
    else if (ui->hovered_message) message_words(model, ui->hovered_message, &first, &second);
    else if (ui->hovered_slot >= 0 && ui->hovered_slot < SLOT_COUNT && !ui->has_choice)
        slot_words(model, ui, &first, &second);
    if (first.size > 0) {
        Rect bounds = {8, 8, ui->width - 16, ui->height - 16};
        Point near = ui->slot_by_key ? layout->map : ui->mouse;
        control_hover(draw, near, bounds, text_chars(&first), text_chars(&second));
    }
    text_deinit(&first);
    text_deinit(&second);
}

/* --- the message line --- */

static bool is_lua(const char *message)
{
    bool is_call = strchr(message, '(') != NULL && strchr(message, ')') != NULL;
    bool has_table = strchr(message, '{') != NULL && strchr(message, '}') != NULL;
    return (is_call || has_table) && (strchr(message, ':') != NULL || strchr(message, '=') != NULL);
}

/* Nodes, clients and words stand everywhere on the stage, so the last lane of the timeline makes room; for a
 * second line the one above it (`row` 1). Returns the rect. */
static Rect draw_line_of_words(const Ui *draw, const UiState *ui, const Layout *layout,
                               uint32_t row, TypeRole role, const char *words)
{
    const Theme *theme = draw->theme;
    float height = layout->full ? 32 : 26, bottom = layout->full ? 12 : 2;
    Rect rect = {layout->card.x, ui->height - bottom - height - (float)row * (height + 4),
                 ui->width - 2 * layout->card.x, height};
    float width = label_width(draw, role, words) + 32;
    if (width < rect.w) rect.w = width;
    draw_rect(draw->list, rect, 7, theme->invert, STROKE_NONE);
    label_in(draw, rect, ALIGN_LEFT, 16, role, theme->ink, words);
    return rect;
}

/* What is being typed, with its cursor. Of a long remark the end is shown. */
static void draw_remark(const Ui *draw, const UiState *ui, const Layout *layout)
{
    char words[EDIT_SIZE + 64], before[EDIT_SIZE + 8];
    const EditLine *line = ui->remark;
    float room = ui->width - 2 * layout->card.x - 32;
    const char *from = line->chars;
    do {
        snprintf(words, sizeof(words), "Note: %s   Enter: add, Esc: cancel", from);
        snprintf(before, sizeof(before), "Note: %.*s", (int)(line->chars + line->cursor - from),
                 from);
        if (label_width(draw, TYPE_BODY_STRONG, words) <= room) break;
        from += utf8_size_at(slice_of(from), 0);
    } while (from < line->chars + line->cursor);
    Rect rect = draw_line_of_words(draw, ui, layout, 0, TYPE_BODY_STRONG, words);
    float x = rect.x + 16 + label_width(draw, TYPE_BODY_STRONG, before) + 1;
    draw->list->caret = (Rect){x, rect.y, 1, rect.h};
    draw_line(draw->list, (Point){x, rect.y + 6}, (Point){x, rect_bottom(rect) - 6},
              stroke_solid(draw->theme->ink, 1.5f));
}

/* While nodes with real clients stand still: that they do, and how they go on. */
static bool held_words(const Model *model, const UiState *ui, char *out, size_t size)
{
    char ago[24];
    SimSpan past = ui->known_to > model->time ? ui->known_to - model->time : 0;
    if (!ui->is_served || !(ui->paused || ui->question_open)) return false;
    panel_time(past, 1, ago, sizeof(ago));
    if (ui->question_open)
        snprintf(out, size, "The nodes are paused. Real clients block until you predict.");
    else if (past < 50 * SIM_MS)
        snprintf(out, size, "The nodes are paused, and real clients block. Space resumes.");
    else
        snprintf(out, size,
                 "Showing %s s ago. The nodes are paused, and real clients block. Space returns to "
                 "the present.",
                 ago);
    return true;
}

static void draw_messages(const Ui *draw, const Model *model, const UiState *ui,
                          const Layout *layout)
{
    char held[160];
    uint32_t row = 0;
    if (ui->remark) {
        draw_remark(draw, ui, layout);
        return;
    }
    if (held_words(model, ui, held, sizeof(held)))
        draw_line_of_words(draw, ui, layout, row++, TYPE_BODY_STRONG, held);
    if (ui->message[0])
        draw_line_of_words(draw, ui, layout, row,
                           is_lua(ui->message) ? TYPE_TABLE : TYPE_BODY_STRONG, ui->message);
}

/* --- bookmarks --- */

static void draw_marks(const Ui *draw, const UiState *ui, const Layout *layout)
{
    float left, right;
    scene_timeline_span(layout, ui, &left, &right);
    if (ui->view_to <= ui->view_from) return;
    for (uint32_t i = 0; i < ui->mark_count && i < UI_MARKS_MAX; i++) {
        SimTime at = ui->marks[i];
        if (at < ui->view_from || at > ui->view_to) continue;
        float part = (float)(at - ui->view_from) / (float)(ui->view_to - ui->view_from);
        float x = left + part * (right - left), y = layout->timeline.y;
        Point flag[] = {{x, y + 1}, {x + 9, y + 5}, {x, y + 9}};
        draw_polygon(draw->list, flag, 3, draw->theme->text2, STROKE_NONE);
        draw_line(draw->list, (Point){x, y + 1}, (Point){x, y + 18},
                  stroke_solid(draw->theme->text2, 1));
    }
}

/* --- the overlay of keys --- */

typedef struct KeyRow {
    const char *keys, *what; /* keys NULL: a heading */
} KeyRow;

static const KeyRow left_keys[] = {
    {NULL, "Time"},
    {"Space", "pause or resume; skip a question"},
    {". ,", "next or previous event"},
    {"] [", "next or previous important event"},
    {"Left Right", "step 100 ms (unless a slot has the focus)"},
    {"+ -", "faster, slower"},
    {"J", "automatic slow motion on or off"},
    {"Home End", "start of the run; latest moment"},
    {"N PgDn PgUp", "next or previous step of the lesson"},
    {"M", "bookmark (Shift+M goes to the next)"},
    {"Wheel", "over the timeline: zoom"},
    {NULL, "Faults, at the selected node"},
};

/* These follow the keys of actions.def. */
static const KeyRow gesture_keys[] = {
    {"Drag", "on the stage: partition (Alt: one-way)"},
    {"Drag", "on the slot map: select and move slots"},
    {"Ctrl Z", "undo the last action"},
    {"Right click", "menu for a node or for the cluster"},
};

static const KeyRow right_keys[] = {
    {NULL, "Display"},
    {"Click", "a node; a message; a label of the timeline"},
    {"1 2 3", "truth, node, client; an operation's buttons"},
    {"1 .. 5 A", "answer a question; A counts hands"},
    {"Tab", "next node (Shift: previous)"},
    {"Up Down", "move through the slots (Shift: select)"},
    {"V", "lesson mode"},
    {"H T", "slot layout (rows, Hilbert); heat map"},
    {"I B W", "Inspector (Shift: Log), Agreement, Why?"},
    {"X /", "Sequence; Events, with its filter"},
    {"4 .. 9 0", "select a tab (Shift: enlarged)"},
    {"F9 F10 F11", "text size; theme; full screen"},
    {"F1 Esc", "this help; close"},
    {"Q", "quit"},
    {"Delete", "drop the message (Shift: delay it)"},
    {NULL, "Terminal, in the Console tab"},
    {"9 Enter", "type commands; Esc leaves"},
    {"Up Down Tab", "history (Shift: explain a row); complete"},
    {"Ctrl C V", "copy or interrupt; paste"},
    {"Ctrl D L O", "end redis-cli; clear; full IDs"},
    {"PgUp PgDn", "scroll (also with the wheel)"},
};

static float draw_key_row(const Ui *draw, Point at, float column, const KeyRow *row)
{
    const Theme *theme = draw->theme;
    float line = type_style(TYPE_BODY, draw->projector).line + 2;
    if (!row->keys) {
        label_draw(draw, (Point){at.x, at.y + line + 6}, ALIGN_LEFT, TYPE_TITLE, theme->text,
                   row->what);
        return at.y + line + 12;
    }
    label_draw(draw, (Point){at.x, at.y + line - 5}, ALIGN_LEFT, TYPE_TABLE, theme->text,
               row->keys);
    label_cut(draw, (Point){at.x + KEYS_WIDTH, at.y + line - 5}, column - KEYS_WIDTH, TYPE_BODY,
              theme->text2, row->what);
    return at.y + line;
}

static float draw_key_rows(const Ui *draw, Point at, float column, const KeyRow *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) at.y = draw_key_row(draw, at, column, &rows[i]);
    return at.y;
}

static void draw_keys(const Ui *draw, const UiState *ui)
{
    const Theme *theme = draw->theme;
    float line = type_style(TYPE_BODY, draw->projector).line + 2;
    float width = ui->width - 32 < 860 ? ui->width - 32 : 860;
    ActionHelp actions[USER_ACTION_COUNT];
    uint32_t count = user_action_help(ON_DASHBOARD, FOR_ANY, KEYS_LETTERS, actions);
    float height =
        line * (float)(ARRAY_LENGTH(left_keys) + count + ARRAY_LENGTH(gesture_keys)) + 46;
    Rect window = {0, 0, ui->width, ui->height};
    Rect panel = {(ui->width - width) / 2, (ui->height - height) / 2, width, height};
    if (panel.y < 4) panel.y = 4;
    draw_rect(draw->list, window, 0, color_alpha(theme->stage, 0.72f), STROKE_NONE);
    draw_rect(draw->list, panel, 10, theme->panel, stroke_solid(theme->line2, 1));
    float column = (width - 3 * KEYS_MARGIN) / 2;
    Point at = {panel.x + KEYS_MARGIN, panel.y + 8};
    Point below = {at.x, draw_key_rows(draw, at, column, left_keys, ARRAY_LENGTH(left_keys))};
    for (uint32_t i = 0; i < count; i++)
        below.y = draw_key_row(draw, below, column, &(KeyRow){actions[i].keys, actions[i].text});
    draw_key_rows(draw, below, column, gesture_keys, ARRAY_LENGTH(gesture_keys));
    at.x += column + KEYS_MARGIN;
    draw_key_rows(draw, at, column, right_keys, ARRAY_LENGTH(right_keys));
}

void scene_overlay(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                   const TextMetrics *metrics)
{
    Ui draw = panel_ui_with_hits(list, NULL, ui, metrics);
    Rect over = scene_dock_rect(ui, layout);
    Rect opener = scene_dock_opener(ui, layout);
    draw_marks(&draw, ui, layout);
    if (opener.w > 0 && !ui->show_keys)
        control_button(&draw, opener, "Details", CONTROL_NORMAL, ACTION_NONE);
    if (ui->dock_over) {
        UiState shown = *ui;
        Scene scene = {.draw = draw, .model = model, .ui = &shown};
        scene.reason = dock_follow(model, &shown);
        draw_rect(list, (Rect){0, 0, ui->width, ui->height}, 0,
                  color_alpha(draw.theme->stage, 0.72f), STROKE_NONE);
        dock_draw(&scene, over);
        draw_rect(list, over, 10, COLOR_NONE, stroke_solid(draw.theme->line2, 1));
    }
    draw_messages(&draw, model, ui, layout);
    if (ui->ask) {
        ask_draw(&draw, ui->ask, ui->width, ui->height);
        return;
    }
    if (ui->menu_open) draw_menu(&draw, model, ui);
    else if (!ui->dragging_wall && !ui->dock_over && !ui->show_keys &&
             (!ui->mouse_gone || ui->slot_by_key))
        draw_hover(&draw, model, ui, layout);
    if (ui->show_keys) draw_keys(&draw, ui);
}
