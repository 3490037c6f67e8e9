/* log.c -- the Log tab: the server log of the selected node up to the moment shown, newest last. The virtual time
 * replaces the PID and the date. IDs are abbreviated, and long lines are wrapped. */
#include "viz/panels/dock/dock.h"

#include "sim/cluster/log/serverlog.h"
#include "viz/scene/panel.h"
#include "viz/terminal/nodes.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define PADDING_X    15.0F
#define PADDING_Y    12.0F
#define TIME_WIDTH   84.0F
#define MARKS_WIDTH  40.0F
#define MESSAGE_SIZE 1024u
#define ID_DIGITS    8u
#define COLUMNS_MIN  20u
#define COLUMNS_MAX  255u

/* Copies the message of a log entry to `chars`. IDs of nodes, shards and replication histories are abbreviated, and
 * the name of a node follows its ID. */
static Slice message_of(const Model *model, const ServerLog *log, const LogEntry *entry,
                        char chars[MESSAGE_SIZE])
{
    const char *line = log->text.chars + entry->start;
    uint32_t size = 0, digits = 0;
    for (uint32_t i = entry->message; i < entry->size && size < MESSAGE_SIZE; i++) {
        chars[size++] = (char)((unsigned char)line[i] < ' ' ? ' ' : line[i]);
        digits = isxdigit((unsigned char)line[i]) ? digits + 1 : 0;
        if (digits != NODE_ID_SIZE) continue;
        HostId host = terminal_host_with_id(model, (Slice){chars + size - digits, digits});
        size -= NODE_ID_SIZE - ID_DIGITS;
        if (host != HOST_NONE)
            size += (uint32_t)snprintf(chars + size, NODE_ID_SIZE - ID_DIGITS, " [%.24s]",
                                       panel_host(model, host));
    }
    return (Slice){chars, size};
}

/* Removes one row of text from the front of *message, and returns it. The row ends at a space if possible. */
static Slice take_row(Slice *message, uint32_t columns)
{
    uint32_t size = message->size;
    if (size > columns) {
        for (size = columns; size > 0 && message->chars[size] != ' ';) size--;
        if (size == 0) size = columns;
    }
    Slice row = {message->chars, size};
    uint32_t taken = size + (size < message->size && message->chars[size] == ' ');
    *message = (Slice){message->chars + taken, message->size - taken};
    return row;
}

static uint32_t count_rows(Slice message, uint32_t columns)
{
    uint32_t rows = 1;
    for (take_row(&message, columns); message.size > 0; rows++) take_row(&message, columns);
    return rows;
}

/* Goes back from log entry `end` while the entries fit into `rows` rows, at least by one. Returns the index reached. */
static uint32_t first_fitting(const Model *model, const ServerLog *log, uint32_t end, uint32_t rows,
                              uint32_t columns)
{
    uint32_t first = end;
    char chars[MESSAGE_SIZE];
    for (uint32_t used = 0; first > 0; first--) {
        used += count_rows(message_of(model, log, &log->entries.items[first - 1], chars), columns);
        if (used > rows && first < end) break;
    }
    return first;
}

/* Draws an entry at the top of *room, and takes its rows from it. */
static void draw_entry(const Scene *scene, Rect *room, const ServerLog *log, const LogEntry *entry,
                       uint32_t columns)
{
    static const DockColumn cells[] = {
        {.width = TIME_WIDTH}, {.width = MARKS_WIDTH}, {.width = DOCK_REST}};
    const Theme *theme = dock_colors(scene);
    Color ink = entry->level == LL_WARNING  ? theme->text
                : entry->level == LL_NOTICE ? theme->text2
                                            : theme->text3;
    char whole[MESSAGE_SIZE];
    Slice message = message_of(scene->model, log, entry, whole);
    DockRow row = dock_row(scene, room, cells);
    dock_cell(&row, theme->text3, "%.3f", (double)entry->time / 1e9);
    dock_cell(&row, ink, "%c %c", entry->role, SERVERLOG_MARKS[entry->level]);
    for (;;) {
        Slice part = take_row(&message, columns);
        dock_cell(&row, ink, "%.*s", (int)part.size, part.chars);
        if (message.size == 0 || room->h < DOCK_LINE) break;
        row = dock_row(scene, room, &cells[2]);
        rect_take_left(&row.rest, TIME_WIDTH + MARKS_WIDTH);
    }
}

/* Draws the latest lines of a server log that fit, or earlier ones if scrolled. Entries from `count` on are ignored. */
static void draw_log(const Scene *scene, Rect inside, const ServerLog *log, uint32_t count)
{
    float fit = (inside.w - TIME_WIDTH - MARKS_WIDTH) * 10 / dock_text_width(scene, "0123456789");
    uint32_t columns = fit > COLUMNS_MAX   ? COLUMNS_MAX
                       : fit > COLUMNS_MIN ? (uint32_t)fit
                                           : COLUMNS_MIN;
    uint32_t rows = inside.h > DOCK_LINE ? (uint32_t)(inside.h / DOCK_LINE) : 1;
    uint32_t end = count > scene->ui->dock_first ? count - scene->ui->dock_first : 1;
    while (end < count && first_fitting(scene->model, log, end + 1, rows, columns) == 0) end++;
    for (uint32_t i = first_fitting(scene->model, log, end, rows, columns); i < end; i++)
        draw_entry(scene, &inside, log, &log->entries.items[i], columns);
}

void dock_log(const Scene *scene, Rect rect)
{
    const LogUi *tab = &scene->ui->tabs->log;
    const ServerLog *log = tab->log;
    uint32_t count = 0;
    if (log)
        array_search(count, 0, log->entries.count,
                     log->entries.items[count].time <= scene->model->time);
    if (count > 0) draw_log(scene, rect_inset(rect, PADDING_X, PADDING_Y), log, count);
    else if (tab->status == LOG_TAB_PENDING)
        dock_sentence(scene, rect, "Replaying the run for its logs.");
    else if (tab->status == LOG_TAB_UNAVAILABLE)
        dock_sentence(scene, rect,
                      "Logs come from a replay, and this version does not reproduce the trace.");
    else if (log && log->dropped > 0)
        dock_sentence(
            scene, rect,
            "The log keeps only its latest lines, and those up to this time were dropped.");
    else if (log) dock_sentence(scene, rect, "This node has logged nothing yet.");
    else dock_sentence(scene, rect, "Select a node to read its log.");
}
