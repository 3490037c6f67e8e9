/* word_fold.c -- This file reduces a text to its lower-case words, so that answers can be compared (word_fold.h). */
#include "sim/base/text/word_fold.h"

#include "sim/base/text/scan.h"
#include "sim/base/text/utf8.h"

/* Converts the capital letters of Latin-1, Greek and Cyrillic to lower case. All of them have two bytes in UTF-8. */
static uint32_t lower_wide(uint32_t code)
{
    if ((code >= 0xC0 && code <= 0xDE && code != 0xD7) || (code >= 0x391 && code <= 0x3AB) ||
        (code >= 0x410 && code <= 0x42F))
        return code + 0x20;
    return code >= 0x400 && code <= 0x40F ? code + 0x50 : code;
}

/* The size of the space or punctuation mark at `at`; 0 for a letter or digit. */
static uint32_t gap_size(const unsigned char *at)
{
    char c = scan_lower((char)at[0]);
    if (at[0] < 0x80) return (c < 'a' || c > 'z') && (c < '0' || c > '9');
    if (at[0] == 0xC2 && at[1]) return 2;
    return (at[0] == 0xE2 || at[0] == 0xE3) && at[1] == 0x80 && at[2] ? 3 : 0;
}

void words_fold(const char *text, Text *out)
{
    bool has_word = false, has_gap = false;
    for (const unsigned char *at = (const unsigned char *)text; *at;) {
        uint32_t size = gap_size(at);
        if (size > 0) {
            has_gap = has_word;
            at += size;
            continue;
        }
        if (has_gap) text_append_bytes(out, " ", 1);
        has_word = true, has_gap = false;
        uint32_t code;
        if (utf8_decode((Slice){(const char *)at, 2}, 0, &code) == 2) {
            code = lower_wide(code);
            uint8_t bytes[] = {(uint8_t)(0xC0 | code >> 6), (uint8_t)(0x80 | (code & 0x3F))};
            text_append_bytes(out, bytes, 2);
            at += 2;
        } else {
            char c = scan_lower((char)*at++);
            text_append_bytes(out, &c, 1);
        }
    }
}
