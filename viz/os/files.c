/* files.c -- see files.h. */
#include "viz/os/files.h"

#include "lua/syntax/source_password.h"
#include "sim/world/query/recorded_credentials.h"
#include "sim/trace/file/file.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

static const char *shown(const char *path)
{
    return strcmp(path, "-") == 0 ? "standard input" : path;
}

static bool refuse_size(const char *path, size_t max, Error *err)
{
    size_t mib = (max >> 20) + (max % (1 << 20) > 0);
    return error_set(err, "%s exceeds the size limit of %zu %s", shown(path),
                     mib >= 1024 ? mib / 1024 : mib, mib >= 1024 ? "GiB" : "MiB");
}

#define READ_PIECE 16000

static bool read_stream(FILE *stream, const char *path, size_t max, ByteWriter *bytes, Error *err)
{
    for (size_t size = 1; size > 0;) {
        uint8_t *at = bytes_begin(bytes, READ_PIECE + 1);
        size = fread(at, 1, READ_PIECE, stream);
        at[size] = '\0';
        bytes_end(bytes, at + size);
        if (bytes->size > max) return refuse_size(path, max, err);
    }
    return !ferror(stream) || error_set(err, "%s cannot be read: %s", shown(path), strerror(errno));
}

bool file_load(const char *path, size_t max, ByteWriter *bytes, Error *err)
{
    struct stat about;
    if (strcmp(path, "-") == 0) return read_stream(stdin, path, max, bytes, err);
    if (stat(path, &about) != 0)
        return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    if (S_ISDIR(about.st_mode)) return error_set(err, "%s is a folder, not a file", path);
    if (!S_ISREG(about.st_mode) && !S_ISFIFO(about.st_mode))
        return error_set(err, "%s is a device, not a file", path);
    if (S_ISREG(about.st_mode) && (uint64_t)about.st_size > max) return refuse_size(path, max, err);
    FILE *stream = fopen(path, "rb");
    if (!stream) return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    if (S_ISREG(about.st_mode))
        bytes_begin(bytes, (size_t)about.st_size + READ_PIECE + 1); /* it grows once */
    bool read = read_stream(stream, path, max, bytes, err);
    fclose(stream);
    return read;
}

bool file_read(const char *path, size_t max, ByteWriter *bytes, Error *err)
{
    output_protect(path);
    return file_load(path, max, bytes, err) &&
           (bytes->size > 0 || error_set(err, "%s is empty", shown(path)));
}

bool file_read_scenario(const char *path, ByteWriter *bytes, Error *err)
{
    if (!file_holds_trace(path) && !file_read(path, SCRIPT_SIZE_MAX, bytes, err)) return false;
    return (bytes->size > 0 && !file_is_trace(bytes)) ||
           error_set(
               err,
               "%s is a trace, not a scenario; `slotscope run FILE --lua` converts a trace file",
               shown(path));
}

bool file_read_head(const char *path, uint32_t max, Text *head)
{
    struct stat about;
    FILE *stream = stat(path, &about) == 0 && S_ISREG(about.st_mode) ? fopen(path, "rb") : NULL;
    if (!stream) return false;
    text_wrote(head, (uint32_t)fread(text_room(head, max), 1, max, stream));
    fclose(stream);
    return true;
}

bool file_is_trace(const ByteWriter *bytes)
{
    static const char magic[8] = "SLSCOPE"; /* docs/reference/trace.md §6 */
    return bytes->size >= sizeof(magic) && memcmp(bytes->bytes, magic, sizeof(magic)) == 0;
}

bool file_head_is_trace(const char *head)
{
    return strcmp(head, "SLSCOPE") == 0; /* the magic of a trace file ends in a NUL */
}

bool file_holds_trace(const char *path)
{
    Text head = {0};
    bool is_trace = file_read_head(path, 8, &head) &&
                    file_is_trace(&(ByteWriter){.bytes = (uint8_t *)head.chars, .size = head.size});
    text_deinit(&head);
    return is_trace;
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

typedef struct TraceOutput {
    OutFile *file;
    Error *err;
    bool ok;
} TraceOutput;

static void put_bytes(void *context, const void *bytes, size_t size)
{
    TraceOutput *output = context;
    output->ok = output->ok && outfile_append(output->file, bytes, size, output->err);
}

OutputAccess file_access_of_trace(const Trace *trace)
{
    return recorded_credentials_exist(trace) ? OUTPUT_PRIVATE : OUTPUT_DEFAULT;
}

OutputAccess file_access_of_scenario(const void *bytes, size_t size)
{
    return source_password_line((Slice){bytes, (uint32_t)size}) > 0 ? OUTPUT_PRIVATE
                                                                    : OUTPUT_DEFAULT;
}

bool outfile_write_trace(OutFile *file, const Trace *trace, Error *err)
{
    TraceOutput output = {file, err, true};
    file->access = file_access_of_trace(trace);
    trace_write_to(trace, TRACE_COMPRESSED, put_bytes, &output);
    return output.ok && outfile_finish(file, err);
}

bool file_write_trace(const char *name, const Trace *trace, Error *err)
{
    OutFile file;
    return outfile_open(&file, name, err) && outfile_write_trace(&file, trace, err);
}
