/* spill_file.c -- the temporary file to which a long run moves its old data; see spill_file.h. */
#include "viz/os/spill_file.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/text.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define THRESHOLD ((size_t)1 << 20)

/* The part of the spilled data that one process has written, in a file of its own. */
typedef struct Segment {
    uint64_t start; /* the offset of the segment's first byte within all spilled data */
    int descriptor;
    pid_t writer;
} Segment;

struct SpillFile {
    ARRAY_OF(Segment) segments;
};

static int open_unlinked_in(const char *folder)
{
    Text path = {0};
    text_append(&path, "%s/slotscope-XXXXXX", folder);
    int descriptor = mkstemp(path.chars);
    if (descriptor >= 0) {
        unlink(path.chars);
        fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    }
    text_deinit(&path);
    return descriptor;
}

/* Opens an unlinked file in $TMPDIR if set; else in /var/tmp, and only then in /tmp, which is often kept in memory. */
int spill_file_open(void)
{
    const char *chosen = getenv("TMPDIR");
    if (chosen && chosen[0] != '\0') return open_unlinked_in(chosen);
    int descriptor = open_unlinked_in("/var/tmp");
    return descriptor >= 0 ? descriptor : open_unlinked_in("/tmp");
}

/* Returns the spill file that this process appends to, creating it on first use; NULL if it cannot be created. */
static const Segment *own_segment(SpillFile *file, uint64_t offset)
{
    uint32_t count = file->segments.count;
    if (count == 0 || file->segments.items[count - 1].writer != getpid()) {
        Segment segment = {.start = offset, .descriptor = spill_file_open(), .writer = getpid()};
        if (segment.descriptor < 0) return NULL;
        array_push(NULL, &file->segments, segment);
    }
    return &file->segments.items[file->segments.count - 1];
}

static SpillFile *file_open(void)
{
    return mem_alloc(NULL, sizeof(SpillFile));
}

bool spill_file_write(int descriptor, uint64_t offset, const void *bytes, size_t size)
{
    for (size_t done = 0; done < size;) {
        ssize_t part =
            pwrite(descriptor, (const char *)bytes + done, size - done, (off_t)(offset + done));
        if (part > 0) done += (size_t)part;
        else if (part == 0 || errno != EINTR) return false;
    }
    return true;
}

static bool file_write(SpillFile *file, uint64_t offset, const void *bytes, size_t size)
{
    const Segment *segment = own_segment(file, offset);
    return segment && spill_file_write(segment->descriptor, offset - segment->start, bytes, size);
}

[[noreturn]] static void fail_to_read(const char *reason)
{
    fprintf(stderr,
            "slotscope: cannot read the records of the run from its temporary file: %s; "
            "set TMPDIR to another folder\n",
            reason);
    exit(2);
}

static void file_read(SpillFile *file, uint64_t offset, void *bytes, size_t size)
{
    uint32_t count = array_until(&file->segments, offset);
    SIM_ASSERT(count > 0);
    const Segment *segment = &file->segments.items[count - 1];
    for (size_t done = 0; done < size;) {
        ssize_t part = pread(segment->descriptor, (char *)bytes + done, size - done,
                             (off_t)(offset - segment->start + done));
        if (part > 0) done += (size_t)part;
        else if (part == 0) fail_to_read("it is truncated");
        else if (errno != EINTR) fail_to_read(strerror(errno));
    }
}

static void file_close(SpillFile *file)
{
    for (uint32_t i = 0; i < file->segments.count; i++) close(file->segments.items[i].descriptor);
    array_deinit(NULL, &file->segments);
    mem_free(NULL, file, sizeof(*file));
}

const SpillDevice *spill_file_device(void)
{
    static const SpillDevice device = {.open = file_open,
                                       .write = file_write,
                                       .read = file_read,
                                       .close = file_close,
                                       .threshold = THRESHOLD};
    return &device;
}
