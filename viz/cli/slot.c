/* slot.c -- `slotscope slot KEY...`: which slot a key has, and which part of it is hashed. */
#include "sim/base/keyslot.h"
#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"

#include <stdio.h>
#include <string.h>

#define KEY_SIZE_MAX ((size_t)512 << 20) /* of a Redis string */

static void print_slot(const char *key, uint32_t size)
{
    KeyPart part = keyslot_part(key, size);
    Text line = {0};
    text_append(&line, "%5u  ", keyslot_of(key, size));
    quote_terminal(&line, (Slice){key, size}, TERMINAL_VALUE);
    if (part.size != size) {
        text_append(&line, "  (hashed: ");
        quote_terminal(&line, (Slice){key + part.start, part.size}, TERMINAL_VALUE);
        text_append(&line, ")");
    }
    puts(text_chars(&line));
    text_deinit(&line);
}

static bool print_input(void)
{
    ByteWriter bytes = {0};
    Error err = {{0}};
    bool read = file_read("-", KEY_SIZE_MAX, &bytes, &err);
    if (read) print_slot((const char *)bytes.bytes, (uint32_t)bytes.size);
    else cli_refuse("%s", err.text);
    bytes_deinit(&bytes);
    return read;
}

int cmd_slot(const CommandLine *line)
{
    if (line->operands.count == 0)
        return cli_refuse("missing key; for example: slotscope slot user:1001 '{trip:42}:rider'");
    for (uint32_t i = 0; i < line->operands.count; i++) {
        const char *key = line->operands.items[i];
        if (strcmp(key, "-") != 0) print_slot(key, (uint32_t)strlen(key));
        else if (!print_input()) return EXIT_BAD_INPUT;
    }
    return EXIT_FINE;
}
