/* files.c -- see files.h. */
#include "viz/os/files.h"

#include "viz/os/scenarios.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static const char *shown(const char *path)
{
    return strcmp(path, "-") == 0 ? "standard input" : path;
}

static bool refuse_size(const char *path, size_t max, Error *err)
{
    bool in_gib = max >= (size_t)1 << 30;
    return error_set(err, "%s is larger than %zu %s, the most that is read", shown(path),
                     in_gib ? max >> 30 : max >> 20, in_gib ? "GiB" : "MiB");
}

static bool read_stream(FILE *stream, const char *path, size_t max, ByteWriter *bytes, Error *err)
{
    static const size_t piece = 65536;
    uint8_t *buffer = mem_alloc(NULL, piece);
    bool fits = true;
    for (;;) {
        size_t size = fread(buffer, 1, piece, stream);
        fits = bytes->size + size <= max;
        if (size == 0 || !fits) break;
        bytes_put_raw(bytes, buffer, size);
    }
    mem_free(NULL, buffer, piece);
    if (!fits) return refuse_size(path, max, err);
    if (ferror(stream))
        return error_set(err, "%s cannot be read: %s", shown(path), strerror(errno));
    if (bytes->size == 0) return error_set(err, "%s is empty", shown(path));
    return true;
}

bool file_read_output(const char *path, size_t max, ByteWriter *bytes, Error *err)
{
    struct stat about;
    if (strcmp(path, "-") == 0) return read_stream(stdin, path, max, bytes, err);
    if (stat(path, &about) != 0)
        return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    if (S_ISDIR(about.st_mode)) return error_set(err, "%s is a folder; a file is wanted", path);
    if (!S_ISREG(about.st_mode) && !S_ISFIFO(about.st_mode))
        return error_set(err, "%s is a device; a file is wanted", path);
    if (S_ISREG(about.st_mode) && (uint64_t)about.st_size > max) return refuse_size(path, max, err);
    FILE *stream = fopen(path, "rb");
    if (!stream) return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    bool read = read_stream(stream, path, max, bytes, err);
    fclose(stream);
    return read;
}

bool file_read(const char *name, size_t max, ByteWriter *bytes, Error *err)
{
    Text path = {0};
    bool read =
        scenario_find(name, &path, err) && file_read_output(text_chars(&path), max, bytes, err);
    if (read) output_protect(text_chars(&path));
    text_deinit(&path);
    return read;
}

bool file_is_trace(const ByteWriter *bytes)
{
    static const char magic[8] = "SLSCOPE"; /* docs/reference/trace.md §6 */
    return bytes->size >= sizeof(magic) && memcmp(bytes->bytes, magic, sizeof(magic)) == 0;
}

bool file_holds_trace(const char *path)
{
    uint8_t first[8];
    struct stat about; /* what is read once only stays as it is */
    if (stat(path, &about) != 0 || !S_ISREG(about.st_mode)) return false;
    FILE *stream = fopen(path, "rb");
    size_t size = stream ? fread(first, 1, sizeof(first), stream) : 0;
    ByteWriter bytes = {.bytes = first, .size = size};
    if (stream) fclose(stream);
    return file_is_trace(&bytes);
}

Trace *file_read_trace(const char *path, Error *err)
{
    ByteWriter bytes = {0};
    Error why = {{0}};
    Trace *trace = NULL;
    if (file_read(path, TRACE_SIZE_MAX, &bytes, err)) {
        trace = trace_read(bytes.bytes, bytes.size, &why);
        if (!trace) error_set(err, "%s: %s", path, why.text);
    }
    bytes_deinit(&bytes);
    return trace;
}
