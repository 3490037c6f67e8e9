/* paste.c -- see paste.h. */
#include "sim/twin/read/paste.h"

#include "sim/base/ids.h"
#include "sim/base/text/scan.h"
#include "sim/twin/read/markup.h"
#include "sim/twin/read/prefix.h"

#define BLANKS        " \t"
#define CUT_WIDTH_MIN 60

void paste_skip(Paste *paste, uint32_t i, uint32_t size)
{
    size = scan_over(paste_line(paste, i), size, BLANKS);
    paste->lines.items[i].start += size;
    paste->lines.items[i].size -= size;
}

/* --- lines of the file --- */

/* "*12" and "$5" of the protocol itself, as nc and telnet show it */
static bool is_resp_header(Slice line)
{
    return scan_at(line, 0, "*$%=") && scan_is_all(scan_from(line, 1), SCAN_DIGITS);
}

static void add_line(Paste *paste, PasteLine line, Slice text)
{
    Slice origin = {text.chars, 0};
    uint32_t prefix = prefix_size(text, &origin);
    if (is_resp_header(scan_from(text, prefix))) return;
    line.prefix_start = paste->text.size;
    line.start = paste->text.size + prefix;
    line.size = text.size - prefix;
    line.origin = paste->text.size + (uint32_t)(origin.chars - text.chars);
    line.origin_size = origin.size;
    line.begins_blank = scan_starts(text, " ");
    line.ends_blank = scan_ends(text, " ");
    text_append_bytes(&paste->text, text.chars, text.size);
    array_push(NULL, &paste->lines, line);
}

/* A line of the file with escaped line ends becomes several, which have its number. */
static void add_lines(Paste *paste, PasteLine line, const Text *plain)
{
    Slice text = {text_chars(plain), plain->size};
    uint32_t width = line.width, at = 0;
    do {
        uint32_t end = scan_until(text, at, "\n");
        line.width = end == text.size ? width : 0;
        add_line(paste, line, (Slice){text.chars + at, end - at});
        at = end + 1;
    } while (at < text.size);
}

/* One long line of JSON or CSV that a terminal has cut into rows of `width` characters. */
static bool is_cut_data(Slice line, uint32_t width)
{
    bool has_strings = scan_has(line, "\",") || scan_has(line, "\":") || scan_has(line, "',");
    bool is_data = scan_at(line, 0, "[{\"" SCAN_DIGITS) && has_strings && !scan_has(line, "] ");
    bool is_whole = scan_starts(line, "{\"") && scan_ends(line, "\"}"); /* as in a log */
    return line.size >= CUT_WIDTH_MIN && line.size == width && is_data && !is_whole;
}

static void split_file(Slice text, Paste *paste)
{
    bool is_encoded = markup_is_quoted_printable(text);
    Text decoded = {0}, plain = {0};
    for (uint32_t at = 0, first = 1, number = 1, width = 0; at < text.size; number++) {
        uint32_t end = scan_until(text, at, "\r\n");
        Slice line = {text.chars + at, end - at};
        at = end + (scan_starts(scan_from(text, end), "\r\n") ? 2 : 1);
        if (number == first) width = at < text.size ? scan_until(text, at, "\r\n") - at : 0;
        bool continues = is_encoded
                             ? markup_decode_printable(line, &decoded)
                             : is_cut_data(line, width) || (number > first && line.size == width);
        if (!is_encoded) text_append_bytes(&decoded, line.chars, line.size);
        if (continues && at < text.size) continue;
        line = (Slice){text_chars(&decoded), decoded.size};
        markup_remove(line, &plain);
        add_lines(paste, (PasteLine){.number = first, .last_number = number, .width = line.size},
                  &plain);
        text_clear(&decoded);
        first = number + 1;
    }
    text_deinit(&decoded);
    text_deinit(&plain);
}

/* --- what shows only in several lines --- */

/* Three lines in a row, or all lines of a shorter text, that begin with consecutive numbers are numbered. */
static void remove_numbers(Paste *paste)
{
    uint32_t count = paste->lines.count;
    for (uint32_t first = 0, end = 0; first<count; first = end> first ? end : first + 1) {
        uint32_t start = 0, number = 0;
        end = first;
        prefix_number(paste_line(paste, first), &start);
        while (prefix_number(paste_line(paste, end), &number) && number == start + end - first)
            end++;
        bool is_run = end - first >= 3 || (count > 1 && end - first == count);
        for (uint32_t i = first; i < end; i++) {
            Slice line = paste_line(paste, i);
            paste_skip(paste, i, is_run ? prefix_number(line, &number) : prefix_lone_number(line));
        }
    }
}

static void trim_ends(Paste *paste)
{
    for (uint32_t i = 0; i < paste->lines.count; i++) {
        PasteLine *line = &paste->lines.items[i];
        while (line->size > 0 && scan_at(paste_line(paste, i), line->size - 1, BLANKS))
            line->size--;
    }
}

/* Some mail programs and editors put a blank line after every line. */
static void remove_double_spacing(Paste *paste)
{
    PasteLines *lines = &paste->lines;
    uint32_t kept = 0;
    for (uint32_t i = 1; i < lines->count; i++) {
        if (lines->items[i - 1].size > 0 && lines->items[i].size > 0) return;
    }
    for (uint32_t i = 0; i < lines->count; i++) {
        if (lines->items[i].size > 0) lines->items[kept++] = lines->items[i];
    }
    lines->count = kept;
}

/* --- lost line breaks --- */

/* Whether a node line can end here: with its link state, or with a slot. */
static bool ends_record(Slice text)
{
    while (scan_ends(text, " ")) text.size--;
    uint32_t start = text.size;
    while (start > 0 && text.chars[start - 1] != ' ') start--;
    Slice word = scan_from(text, start);
    bool is_slots = scan_at(word, 0, SCAN_DIGITS) && scan_is_all(word, SCAN_DIGITS "-");
    return scan_ends(word, "connected") || is_slots ||
           (scan_ends(word, "]") && (scan_has(word, "->-") || scan_has(word, "-<-")));
}

/* Where the word that ends at `end` starts the line of another node, or the last line of a nodes.conf;
 * else 0. Web pages
 * join lines with a blank or with nothing: "... 1 connected07c37dfe... 10.0.0.2:6379 ...". */
static uint32_t find_join(Slice line, uint32_t end)
{
    Slice head = {line.chars, end};
    if (scan_ends(head, "vars") && scan_starts(scan_from(line, end), " currentEpoch "))
        return end - 4;
    if (end <= NODE_ID_SIZE || !scan_is_all(scan_from(head, end - NODE_ID_SIZE), SCAN_HEX))
        return 0;
    head.size -= NODE_ID_SIZE;
    uint32_t next = scan_over(line, end, " ");
    bool has_address = scan_at(line, scan_until(line, next, " :"), ":");
    return (has_address || next == line.size) && ends_record(head) ? head.size : 0;
}

static void split_joined(Paste *paste)
{
    PasteLines lines = {0};
    for (uint32_t i = 0; i < paste->lines.count; i++) {
        for (uint32_t end = 0; end < paste->lines.items[i].size;) {
            Slice text = paste_line(paste, i);
            end = scan_until(text, end + 1, " ");
            PasteLine head = paste->lines.items[i];
            head.size = find_join(text, end);
            if (head.size == 0) continue;
            paste_skip(paste, i, head.size);
            while (head.size > 1 && text.chars[head.size - 1] == ' ') head.size--;
            head.width = 0;
            array_push(NULL, &lines, head);
            end = 0;
        }
        array_push(NULL, &lines, paste->lines.items[i]);
    }
    array_deinit(NULL, &paste->lines);
    paste->lines = lines;
}

void paste_read(Slice text, Paste *paste)
{
    split_file(text, paste);
    remove_numbers(paste);
    trim_ends(paste);
    remove_double_spacing(paste);
    split_joined(paste);
}

void paste_deinit(Paste *paste)
{
    text_deinit(&paste->text);
    array_deinit(NULL, &paste->lines);
}
