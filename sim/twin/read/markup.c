/* markup.c -- see markup.h. */
#include "sim/twin/read/markup.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"

#define MARKUP_SIZE_MAX 600 /* the longest HTML tag or link; bounds the search for its end */
#define SOFT_BREAK_MIN  60  /* quoted-printable wraps lines at up to 76 characters */
#define SOFT_BREAK_MAX  78

/* --- quoted-printable (RFC 2045) --- */

/* Returns whether the line ends with a soft line break of quoted-printable ("="). A base64 password can end with "="
 * too, so the line must also have a node ID or a quoted list. */
static bool has_soft_break(Slice line)
{
    bool fits = line.size >= SOFT_BREAK_MIN && line.size <= SOFT_BREAK_MAX;
    if (!fits || !scan_ends(line, "=") || scan_ends(line, "==")) return false;
    return scan_over(line, scan_over(line, 0, "> "), SCAN_HEX) >= 40 || scan_has(line, "\",") ||
           scan_has(line, "',");
}

bool markup_is_quoted_printable(Slice text)
{
    if (!text.size || !memchr(text.chars, '=', text.size)) return false;
    if (scan_has(text, ": quoted-printable") || scan_has(text, "=3D")) return true;
    for (uint32_t at = 0, end; at < text.size; at = end + 1) {
        end = scan_until(text, at, "\r\n");
        Slice line = {text.chars + at, end - at};
        bool ends_blank = scan_ends(line, "=20") && scan_until(line, 0, "=") + 3 == line.size &&
                          !scan_has(line, "_");
        if (has_soft_break(line) || ends_blank || scan_ends(line, "=0D") ||
            scan_has(line, "=C2=A0"))
            return true;
    }
    return false;
}

static uint32_t digit_value(char c)
{
    return (uint32_t)(c <= '9' ? c - '0' : (c | 0x20) - 'a' + 10);
}

bool markup_decode_printable(Slice line, Text *out)
{
    static const char hex[] = SCAN_DIGITS "ABCDEF";
    bool is_soft = line.size >= SOFT_BREAK_MIN && scan_ends(line, "=") && !scan_ends(line, "==");
    line.size -= is_soft;
    for (uint32_t at = 0; at < line.size; at++) {
        char c = line.chars[at];
        if (c == '=' && scan_at(line, at + 1, hex) && scan_at(line, at + 2, hex)) {
            c = (char)(digit_value(line.chars[at + 1]) << 4 | digit_value(line.chars[at + 2]));
            at += 2;
        }
        if (c != '\r') text_append_bytes(out, &c, 1);
    }
    return is_soft;
}

/* --- markup: each function appends what the start of `text` means and returns its size, or 0 --- */

static const struct {
    const char *written, *meant;
} replacements[] = {
    /* clang-format off */
    /* Invisible Unicode characters are removed. */
    {"\xEF\xBB\xBF", ""}, {"\xE2\x80\x8B", ""}, {"\xE2\x80\x8E", ""}, {"\xE2\x81\xA0", ""}, {"\xC2\xAD", ""},
    /* Unicode spaces, dashes, arrows and quotes become their ASCII forms. */
    {"\xC2\xA0", " "}, {"\xE2\x80\xAF", " "}, {"\xE2\x80\x89", " "}, {"\xE3\x80\x80", " "},
    {"\xE2\x80\x93", "-"}, {"\xE2\x80\x94", "-"}, {"\xE2\x80\x90", "-"}, {"\xE2\x80\x91", "-"}, {"\xE2\x88\x92", "-"},
    {"\xE2\x86\x92", "->"}, {"\xE2\x86\x90", "<-"}, {"\xE2\x94\x82", "|"},
    {"\xE2\x80\x9C", "\""}, {"\xE2\x80\x9D", "\""}, {"\xE2\x80\x98", "'"}, {"\xE2\x80\x99", "'"},
    {"\\u003e", ">"}, {"\\u003c", "<"}, {"\\r\\n", "\n"}, {"\\n", "\n"}, {"\\t", " "},       /* JSON escapes */
    {"\\\\", "\\\\"},                                                      /* an escaped backslash starts no escape */
    {"\\[", "["}, {"\\]", "]"}, {"\\-", "-"}, {"\\_", "_"}, {"\\#", "#"}, {"\\>", ">"}, {"\\<", "<"}, /* Markdown */
    {"{noformat}", ""}, {"{quote}", ""}, {"{{{", ""}, {"[code]", ""}, {"[/code]", ""}, {"~~~", ""},   /* Jira etc. */
    /* clang-format on */
};

static uint32_t take_replacement(Slice text, Text *out)
{
    for (size_t i = 0; i < ARRAY_LENGTH(replacements); i++) {
        if (!scan_starts(text, replacements[i].written)) continue;
        text_append(out, "%s", replacements[i].meant);
        return (uint32_t)strlen(replacements[i].written);
    }
    return 0;
}

/* Decodes an HTML entity such as "&gt;", "&#62;" or "&#x3e;", also when it was escaped twice ("&amp;gt;"). */
static uint32_t take_entity(Slice text, Text *out)
{
    static const struct {
        const char *name;
        char meant;
    } names[] = {{"gt;", '>'},   {"lt;", '<'},    {"quot;", '"'},  {"apos;", '\''},
                 {"nbsp;", ' '}, {"ndash;", '-'}, {"commat;", '@'}};
    uint32_t at = 1, code = 0;
    if (text.chars[0] != '&') return 0;
    while (scan_starts(scan_from(text, at), "amp;")) at += 4;
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (!scan_starts(scan_from(text, at), names[i].name)) continue;
        text_append_bytes(out, &names[i].meant, 1);
        return at + (uint32_t)strlen(names[i].name);
    }
    bool is_hex = scan_at(text, at + 1, "xX");
    uint32_t first = at + 1 + is_hex;
    uint32_t end = scan_over(text, first, is_hex ? SCAN_HEX "ABCDEF" : SCAN_DIGITS);
    if (!scan_at(text, at, "#") || !scan_at(text, end, ";") || end - first > 6) {
        text_append(out, "&");
        return at;
    }
    for (; first < end; first++) code = code * (is_hex ? 16 : 10) + digit_value(text.chars[first]);
    if (code != '\r')
        text_append(out, "%c", code == '\n' || (code > ' ' && code < 127) ? (int)code : ' ');
    return end + 1;
}

static uint32_t take_tag(Slice text, Text *out)
{
    if (text.chars[0] != '<') return 0;
    uint32_t start = 1 + scan_at(text, 1, "/"), after = scan_over(text, start, SCAN_ALNUM ":");
    uint32_t end = scan_until(text, after, ">");
    Slice name = {text.chars + start, after - start};
    if (end == text.size || !scan_at(text, after, " />")) return 0;
    if (scan_is_one_of(name, "br p div tr li pre")) text_append(out, "\n");
    else if (scan_is_one_of(name, "td th")) text_append(out, " ");
    else if (!scan_is_one_of(name, "a b i u em strong span font code tt wbr o:p ul ol table tbody "
                                   "blockquote html head meta body details summary"))
        return 0;
    return end + 1;
}

static bool is_url(Slice text)
{
    return scan_starts(text, "mailto:") || scan_starts(text, "http") || scan_starts(text, "tel:");
}

/* Replaces a link with its text, because programs turn addresses into links: <URL|text> (Slack), text<URL> (mail),
 * [text](URL), [text|URL] (Jira). */
static uint32_t take_link(Slice text, Text *out)
{
    uint32_t bar = scan_until(text, 1, "|>] "), end = scan_until(text, bar, ">]) ");
    if (text.chars[0] == '<' && is_url(scan_from(text, 1)) && scan_at(text, end, ">")) {
        if (bar < end) text_append_bytes(out, text.chars + bar + 1, end - bar - 1);
        return end + 1;
    }
    if (text.chars[0] != '[' || !scan_at(text, bar, "|]")) return 0;
    uint32_t url = bar + 1 + (text.chars[bar] == ']');
    end = scan_until(text, url, "]) ");
    if (!is_url(scan_from(text, url)) || !scan_at(text, end, "])")) return 0;
    text_append_bytes(out, text.chars + 1, bar - 1);
    return end + 1;
}

/* Returns the size of a terminal colour code, "```sh" or "{code:java}" at the start of the text, or 0. */
static uint32_t size_of_decoration(Slice text)
{
    static const char languages[] = "sh bash shell console text txt plain plaintext log conf ini "
                                    "json yaml redis";
    if (scan_starts(text, "\x1B[")) {
        uint32_t end = scan_over(text, 2, SCAN_DIGITS ";?");
        return end + (end < text.size);
    }
    if (scan_starts(text, "```"))
        return scan_is_one_of(scan_from(text, 3), languages) ? text.size : 3;
    uint32_t end = scan_starts(text, "{code") ? scan_until(text, 0, "}") : text.size;
    return end < text.size ? end + 1 : 0;
}

static uint32_t take_markup(Slice text, Text *out)
{
    if (text.size > MARKUP_SIZE_MAX) text.size = MARKUP_SIZE_MAX;
    uint32_t size = size_of_decoration(text);
    if (size == 0) size = take_replacement(text, out);
    if (size == 0) size = take_entity(text, out);
    if (size == 0) size = take_tag(text, out);
    return size > 0 ? size : take_link(text, out);
}

static bool is_plain(char c)
{
    return c == '\t' || c == '\n' || (c >= ' ' && c < 127 && !strchr("&<[{\\`~", c));
}

void markup_remove(Slice line, Text *out)
{
    text_clear(out);
    if (scan_ends(line, "^M")) line.size -= 2;
    for (uint32_t at = 0; at < line.size;) {
        uint32_t start = at;
        while (at < line.size && is_plain(line.chars[at])) at++;
        text_append_bytes(out, line.chars + start, at - start);
        if (at == line.size) break;
        uint32_t size = take_markup(scan_from(line, at), out);
        if (size == 0) text_append_bytes(out, line.chars + at, 1);
        at += size > 0 ? size : 1;
    }
    for (uint32_t i = 0; i < out->size; i++) {
        if ((uint8_t)out->chars[i] < ' ' && !scan_is_in(out->chars[i], "\t\n")) out->chars[i] = ' ';
    }
}
