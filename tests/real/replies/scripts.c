/* scripts.c -- random scripts in Lua 5.1: '@L' in a grammar. They end by themselves, and what they
 * return does not depend on addresses, on the order of tables or on the sign of what is no number.
 * Tables have no holes: their length is open. */
#include "tests/real/replies/compare.h"

#include <string.h>

#define DEPTH_MAX 4

typedef struct Writer {
    Rng *rng;
    Text *out;
} Writer;

/* 'e' any expression, 'n' a number, 's' a text, 't' an array, 'i' a small whole number, 'p' a
 * pattern, 'f' a format with a number behind it; '@@' is '@'. */
static const char *const expressions[] = {"@n",
                                          "@s",
                                          "@n",
                                          "@s",
                                          "a",
                                          "b",
                                          "ARGV[@i]",
                                          "KEYS[@i]",
                                          "(@e == @e)",
                                          "(@n < @n)",
                                          "(@s < @s)",
                                          "not @e",
                                          "(@e and @e)",
                                          "(@e or @e)",
                                          "nil",
                                          "true",
                                          "type(@e)",
                                          "#@t",
                                          "@t[@i]",
                                          "tonumber(@s)",
                                          "tonumber(@s, 16)"};
static const char *const numbers[] = {"@i",
                                      "@i",
                                      "0",
                                      "1",
                                      "-1",
                                      "2.5",
                                      "0.1",
                                      "1e15",
                                      "2^53",
                                      "2^63",
                                      "9223372036854775807",
                                      "1e300",
                                      "-0.5",
                                      "0xff",
                                      "(@n + @n)",
                                      "(@n - @n)",
                                      "(@n * @n)",
                                      "(@n / @n)",
                                      "(@n % @n)",
                                      "(@n ^ @i)",
                                      "(0 - @n)",
                                      "#@s",
                                      "math.floor(@n)",
                                      "math.ceil(@n)",
                                      "math.abs(@i)",
                                      "math.max(@n, @n)",
                                      "math.fmod(@n, 7)",
                                      "math.sqrt(@n)",
                                      "(tonumber(ARGV[1]))",
                                      "ARGV[1]",
                                      "bit.band(@n, @n)",
                                      "bit.bor(@n, @i)",
                                      "bit.lshift(@i, @i)",
                                      "bit.arshift(@n, @i)",
                                      "bit.tobit(@n)",
                                      "(string.byte(@s) or 0)",
                                      "select('#', @e, @e)",
                                      "(string.find(@s, @p) or 0)"};
static const char *const texts[] = {"'abc'",
                                    "''",
                                    "'a,b,,c'",
                                    "'k1=v1 k2=v2'",
                                    "'10'",
                                    "'0x1F'",
                                    "' 7 '",
                                    "'\\0x\\.'",
                                    "\"it's\"",
                                    "[[x]]",
                                    "ARGV[2]",
                                    "(@s .. @s)",
                                    "(@s .. @n)",
                                    "(@n .. @s)",
                                    "tostring(@n)",
                                    "tostring(@e)",
                                    "string.sub(@s, @n, @n)",
                                    "(@s):sub(@i)",
                                    "string.rep(@s, @i)",
                                    "string.upper(@s)",
                                    "string.reverse(@s)",
                                    "string.gsub(@s, @p, @s)",
                                    "(string.gsub(@s, @p, '<%0>'))",
                                    "(string.match(@s, @p) or 'none')",
                                    "string.format(@f)",
                                    "table.concat(@t, @s)",
                                    "string.char(65 + @i)",
                                    "cjson.encode(@t)",
                                    "cjson.encode(@n)",
                                    "cmsgpack.pack(@e)",
                                    "cmsgpack.pack(@t)",
                                    "struct.pack('>I4', @n)",
                                    "struct.pack('<i8', @n)",
                                    "struct.pack('>d', @n)",
                                    "bit.tohex(@n)",
                                    "string.format('%q', @s)"};
static const char *const tables[] = {"{@n, (@e or 0), @s}",
                                     "{@n, @n}",
                                     "{@s, @s, @s}",
                                     "{}",
                                     "KEYS",
                                     "ARGV",
                                     "{unpack(@t)}",
                                     "{string.byte(@s, 1, @i)}",
                                     "{string.find(@s, @p)}",
                                     "{string.match(@s, @p)}",
                                     "{struct.unpack('>I2', @s)}",
                                     "{pcall(tostring, @e)}",
                                     "{cmsgpack.unpack(cmsgpack.pack(@n, @s))}"};
static const char *const patterns[] = {
    "'%w+'",   "'%d*'",          "'[^,]*'",    "'(%a)(%d)'", "'%z'",    "','",  "'.'",
    "'.-'",    "'^%s*(.-)%s*$'", "'%f[%w]%w'", "'()b'",      "'[a-c]'", "'x*'", "'%b()'",
    "'(.)%1'", "'[%w_]+='",      "'%'",        "'['",        "'(a'",    "''"};
static const char *const formats[] = {
    "'%d', @n",    "'%5.2f', @n", "'%s|%s', @e, @n", "'%g', @n",      "'%x', @i",
    "'%05d', @i",  "'%-8s|', @s", "'%.3s', @s",      "'%c', 65 + @i", "'%e', @n",
    "'%.14g', @n", "'%i%%', @n",  "'%s', @s"};
static const char *const scripts[] = {
    "return @e",
    "return @n",
    "return @s",
    "return @t",
    "return {@n .. '', tostring(@n), @s}",
    "local a, b = @e, @n return {@e, @e}",
    "local a = @s local b = a return a .. b .. @n",
    "local a, b = @n, 0 for i = 1, @i do b = b + i * a end return b .. ''",
    ("local a = {} for i = @i, @i * 3, 0.5 do if #a > 20 then break end a[#a + 1] = i .. '' end "
     "return a"),
    /* "a" has no value here: letters of an address would differ */
    "local all = {} for w in string.gmatch(@s, @p) do all[#all + 1] = w end return all",
    "local a = {3, 1, @i, 2, @i} table.sort(a, function(x, y) return x > y end) return a",
    "local all = {1, 2, 3} table.insert(all, @i + 1, @s) return {table.remove(all, @i), #all}",
    "local ok, b = pcall(function() return @e end) return {tostring(ok), b}",
    "local function f(a, ...) return select('#', ...), a end return {f(@e, @e, @e)}",
    "redis.call('set', KEYS[1], @n) return redis.call('get', KEYS[1])",
    "redis.call('set', KEYS[1], @s) return redis.pcall('incr', KEYS[1])",
    "local a, c = {b = @e}, @n\nreturn a.b + c",
    "local a = {b = @e} return a.b.c",
    "if @e then return @n else return @s end",
    "return loadstring(@s)",
    "return @n @n",
    "return @e, )",
    "local a = cjson.decode(cjson.encode(@t)) return a",
};

static void write_from(Writer *writer, const char *text, int depth);

#define PICK(list)                                                                                 \
    write_from(writer, (list)[rng_below(writer->rng, depth > DEPTH_MAX ? 4 : ARRAY_LENGTH(list))], \
               depth + 1)

static void write_kind(Writer *writer, char kind, int depth)
{
    switch (kind) {
    case 'e': PICK(expressions); break;
    case 'n': PICK(numbers); break;
    case 's': PICK(texts); break;
    case 't':
        if (depth > DEPTH_MAX) text_append(writer->out, "{1, 'x'}");
        else PICK(tables);
        break;
    case 'p': PICK(patterns); break;
    case 'f': PICK(formats); break;
    default: text_append(writer->out, "%u", rng_below(writer->rng, 7));
    }
}

static void write_from(Writer *writer, const char *text, int depth)
{
    for (; *text; text++) {
        if (*text == '@') write_kind(writer, *++text, depth);
        else text_append_bytes(writer->out, text, 1);
    }
}

void scripts_write(Rng *rng, Text *out)
{
    Writer writer = {rng, out};
    write_from(&writer, scripts[rng_below(rng, ARRAY_LENGTH(scripts))], 0);
}
