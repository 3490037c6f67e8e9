/* read.c -- turns the records of a trace into lines of the terminal, and groups lines of one kind into blocks. */
#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"
#include "sim/trace/record.h"
#include "viz/terminal/event.h"
#include "viz/terminal/internal.h"
#include "viz/ui/rich.h"

/* --- lines --- */

static TerminalLine *last_line(TerminalModel *terminal)
{
    return &terminal->lines.items[terminal->lines.count - 1];
}

static void begin_line(TerminalModel *terminal, TerminalBlock block)
{
    TerminalReader *reader = &terminal->reader;
    if (!reader->continues_block) {
        const TerminalHop *hop =
            reader->hops.count > 0 ? &reader->hops.hops[reader->hops.count - 1] : NULL;
        block.seq = reader->seq;
        block.is_from_tool = reader->hops.tool_is_running && strcmp(reader->hops.tool, "call") != 0;
        block.first_line = terminal->lines.count;
        block.target = hop ? hop->target : HOST_NONE;
        block.result = hop ? hop->result : TERMINAL_RESULT_PENDING;
        if (hop && block.host == HOST_NONE) block.host = hop->host;
        array_push(NULL, &terminal->blocks, block);
    }
    uint32_t number = terminal->lines.count > 0 ? last_line(terminal)->number + 1 : 0;
    array_push(NULL, &terminal->lines, (TerminalLine){terminal->bytes.size, 0, number});
    reader->continues_block = reader->continues_line = true;
}

/* Returns the size in bytes above which the last line is split into rows. The progress bar of --cluster rebalance, with
 * a # for each slot, is never split, because it is abridged when it is shown. */
static uint32_t line_size_max(const TerminalModel *terminal)
{
    bool is_bar = terminal->blocks.items[terminal->blocks.count - 1].kind == BLOCK_MOVES &&
                  scan_starts(terminal_line(terminal, terminal->lines.count - 1), "#");
    return is_bar ? SLOT_COUNT : TERMINAL_ROW_BYTES;
}

static void extend_line(TerminalModel *terminal, Slice bytes)
{
    text_append_bytes(&terminal->bytes, bytes.chars, bytes.size);
    last_line(terminal)->size += bytes.size;
    while (last_line(terminal)->size > line_size_max(terminal)) {
        TerminalLine line = *last_line(terminal);
        const unsigned char *chars = (const unsigned char *)terminal->bytes.chars + line.first;
        uint32_t size = TERMINAL_ROW_BYTES;
        /* Step back over UTF-8 continuation bytes, so as not to split a character, which may still be incomplete. */
        while (size > TERMINAL_ROW_BYTES - 3 && (chars[size] & 0xC0U) == 0x80U) size--;
        last_line(terminal)->size = size;
        array_push(NULL, &terminal->lines,
                   (TerminalLine){line.first + size, line.size - size, line.number});
    }
}

static void write_bytes(TerminalModel *terminal, const TerminalBlock *block, Slice bytes)
{
    while (bytes.size > 0) {
        const char *end = memchr(bytes.chars, '\n', bytes.size);
        uint32_t size = end ? (uint32_t)(end - bytes.chars) : bytes.size;
        if (!terminal->reader.continues_line) begin_line(terminal, *block);
        extend_line(terminal, (Slice){bytes.chars, size});
        if (!end) return;
        if (scan_ends(terminal_line(terminal, terminal->lines.count - 1), "\r"))
            last_line(terminal)->size--;
        terminal->reader.continues_line = false;
        bytes = scan_from(bytes, size + 1);
    }
}

static void end_block(TerminalModel *terminal)
{
    terminal->reader.continues_block = terminal->reader.continues_line = false;
}

static void add_block(TerminalModel *terminal, BlockKind kind, const char *prompt, Slice text)
{
    TerminalBlock block = {
        .kind = kind, .prompt_size = (uint32_t)strlen(prompt), .host = HOST_NONE};
    end_block(terminal);
    begin_line(terminal, block);
    extend_line(terminal, slice_of(prompt));
    write_bytes(terminal, &block, text);
    end_block(terminal);
}

/* --- the records of the terminal --- */

static void read_section(TerminalModel *terminal, const TerminalEvent *event)
{
    static const char *const names[] = {[BLOCK_PLAIN] = "plain",
                                        [BLOCK_NODES] = "nodes",
                                        [BLOCK_CLUSTER_INFO] = "cluster-info",
                                        [BLOCK_INFO] = "info",
                                        [BLOCK_LOG] = "log",
                                        [BLOCK_ERROR] = "error",
                                        [BLOCK_REDIRECT] = "redirect",
                                        [BLOCK_NOTE] = "note",
                                        [BLOCK_CHECK] = "check",
                                        [BLOCK_PLAN] = "plan",
                                        [BLOCK_MOVES] = "moves"};
    TerminalReader *reader = &terminal->reader;
    TerminalBlock section = {.host = HOST_NONE};
    for (uint32_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (slice_is(terminal_event_field(event, 0), names[i])) section.kind = (BlockKind)i;
    }
    if (section.kind == BLOCK_PLAN) section.slots = (uint32_t)terminal_event_number(event, 1, 0);
    else section.host = terminal_event_host(event, 1, terminal->model);
    section.is_open = section.kind == BLOCK_CHECK && strcmp(reader->hops.tool, "check") == 0;
    if (section.kind != reader->section.kind || section.host != reader->section.host)
        reader->continues_block = false;
    reader->section = section;
}

/* Derives the short prompt for phones: it omits the default address 127.0.0.1, or else the default port. */
static void shorten_prompt(TerminalReader *reader)
{
    static const char loopback[] = "127.0.0.1:", default_port[] = ":6379";
    Slice prompt = slice_of(reader->context == TERMINAL_IN_QUESTION ? "> " : reader->prompt);
    if (scan_starts(prompt, loopback)) prompt = scan_from(prompt, sizeof(loopback) - 1);
    uint32_t port = scan_find(prompt, 0, default_port),
             rest = port + (uint32_t)strlen(default_port);
    if (!scan_at(prompt, rest, ">([")) port = rest = prompt.size;
    memcpy(reader->short_prompt, prompt.chars, port);
    memcpy(reader->short_prompt + port, prompt.chars + rest, prompt.size - rest + 1);
}

static void read_prompt(TerminalModel *terminal, Slice prompt)
{
    TerminalReader *reader = &terminal->reader;
    end_block(terminal);
    reader->section = (TerminalBlock){.host = HOST_NONE};
    reader->sleeps_until = 0;
    reader->context = reader->hops.tool_is_running ? TERMINAL_IN_QUESTION : TERMINAL_IN_CLI;
    if (slice_is(prompt, TERMINAL_SHELL_PROMPT) || slice_is(prompt, TERMINAL_CONTINUATION_PROMPT))
        reader->context = TERMINAL_IN_SHELL;
    terminal_printable(prompt, reader->prompt, PROMPT_SIZE);
    shorten_prompt(reader);
}

static void read_input(TerminalModel *terminal, Slice line)
{
    add_block(terminal, BLOCK_INPUT, terminal->reader.prompt, line);
    if (!slice_equal(line, slice_of("^D"))) terminal_remember(terminal, line);
    terminal->reader.prompt[0] = terminal->reader.short_prompt[0] = '\0';
}

/* Remembers a key for completion, unless it needs quotes or may have been truncated in the record. */
static void remember_key(TerminalReader *reader, Slice key)
{
    RecentKey *keys = reader->keys;
    uint32_t at = 0;
    if (key.size >= sizeof(keys->chars) || !scan_is_all(key, SCAN_ALNUM ":{}_-./@")) return;
    while (at < RECENT_KEYS_MAX - 1 && !slice_equal(key, slice_of(keys[at].chars))) at++;
    memmove(keys + 1, keys, at * sizeof(*keys));
    terminal_printable(key, keys->chars, sizeof(keys->chars));
}

static void read_event(TerminalModel *terminal, const TraceRecord *record)
{
    TerminalReader *reader = &terminal->reader;
    TerminalEvent event = terminal_event(record);
    terminal_hops_read(&reader->hops, terminal->model, record);
    if (slice_is(event.kind, "output")) write_bytes(terminal, &reader->section, event.text);
    else if (slice_is(event.kind, "section")) read_section(terminal, &event);
    else if (slice_is(event.kind, "prompt")) read_prompt(terminal, event.text);
    else if (slice_is(event.kind, "input")) read_input(terminal, event.text);
    else if (slice_is(event.kind, "request")) remember_key(reader, terminal_event_field(&event, 3));
    else if (slice_is(event.kind, "reply")) reader->continues_block = false;
    else if (slice_is(event.kind, "action"))
        add_block(terminal, BLOCK_ACTION, TERMINAL_SHELL_PROMPT, event.text);
    else if (slice_is(event.kind, "interrupt"))
        add_block(terminal, BLOCK_INPUT, reader->prompt, slice_of("^C"));
    else if (slice_is(event.kind, "sleep"))
        reader->sleeps_until = record->time + terminal_event_number(&event, 0, 0);
    else if (slice_is(event.kind, "clear")) {
        end_block(terminal);
        reader->first_block = terminal->blocks.count;
    }
}

/* --- the records of the script --- */

static void append_run(void *out, RichFace face, const char *chars)
{
    (void)face;
    text_append(out, "%s", chars);
}

/* Appends the text of a SAY record without its markup. A printed reply has no markup, and is copied as it is. */
static void append_printed(Slice said, Text *out)
{
    Text markup = {0};
    bool is_reply = resp_cli_is_shown(said);
    text_append_bytes(is_reply ? out : &markup, said.chars, said.size);
    if (!is_reply) rich_read(text_chars(&markup), append_run, out);
    text_deinit(&markup);
}

static void read_script(TerminalModel *terminal, const TraceRecord *record)
{
    Text text = {0};
    BlockKind kind = BLOCK_PRINTED;
    if (record->type == TRACE_SAY) {
        append_printed((Slice){record->u.SAY.text.chars, record->u.SAY.text.size}, &text);
    } else if (record->type == TRACE_REPORT) {
        text_append_bytes(&text, record->u.REPORT.name.chars, record->u.REPORT.name.size);
        text_append(&text, ": ");
        text_append_bytes(&text, record->u.REPORT.value.chars, record->u.REPORT.value.size);
    } else {
        kind = record->u.EXPECT.held ? BLOCK_PASSED : BLOCK_FAILED;
        text_append(&text, "%s: ", record->u.EXPECT.held ? "Passed" : "Failed");
        text_append_bytes(&text, record->u.EXPECT.text.chars, record->u.EXPECT.text.size);
    }
    add_block(terminal, kind, "", (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

void terminal_read(TerminalModel *terminal, const TraceRecord *record)
{
    if (record->type == TRACE_TERMINAL) read_event(terminal, record);
    else read_script(terminal, record);
}
