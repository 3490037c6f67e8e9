/* file.c -- reads a trace file (docs/reference/trace.md §6); format 1 is in file_v1.c, writing in file_write.c.
 *
 * Reading trusts nothing. A record is valid only in relation to the earlier ones, so blocks of records are checked and
 * appended to the log in their order: by trace_read all at once, and in an opened file as far as a reader asks. The
 * keyframes of an opened file stay in it until one is wanted. */
#include "sim/trace/file/file.h"

#include "sim/base/assert.h"
#include "sim/trace/file/file_check.h"
#include "sim/trace/file/file_index.h"
#include "sim/trace/file/file_v1.h"
#include "sim/trace/trace_internal.h"

struct TraceFile {
    FileReader reader;
    FileIndex index;
    FileCheck check;
    bool is_checking;                     /* until the last record is read */
    uint32_t next_records, next_keyframe; /* the first blocks that the check has not passed */
    ByteWriter records, keyframe;         /* room for the content of a block */

    /* Only of an opened file: */
    Mem *mem; /* of the log, which fills huge pages sooner than those of the heap */
    ByteWriter bytes;
    Text name;
    TraceRefusal *refuse;
    ARRAY_OF(uint64_t) outlines; /* of the records before each keyframe that the check has passed */
};

void trace_file_destroy(TraceFile *file)
{
    if (!file) return;
    file_index_deinit(&file->index);
    if (file->is_checking) file_check_deinit(&file->check);
    bytes_deinit(&file->records);
    bytes_deinit(&file->keyframe);
    bytes_deinit(&file->bytes);
    text_deinit(&file->name);
    array_deinit(NULL, &file->outlines);
    mem_destroy(file->mem);
    mem_free(NULL, file, sizeof(*file));
}

static bool refuse_block(const TraceFile *file, const FileBlock *block, const char *reason)
{
    return file_refuse(&file->reader, block->section.kind, block->section.start, "%s", reason);
}

/* --- records, and the keyframes between them --- */

static bool compare_keyframe(TraceFile *file, const FileBlock *block)
{
    Error reason = {{0}};
    return file_block_read(&file->reader, block, &file->keyframe) &&
           (file_check_keyframe(&file->check, file->keyframe.bytes, file->keyframe.size, &reason) ||
            refuse_block(file, block, reason.text));
}

/* Passes the keyframe that stands after the records so far, if there is one. */
static bool pass_keyframe(TraceFile *file)
{
    const FileBlocks *blocks = &file->index.blocks[SECTION_KEYFRAMES];
    const TraceState *folded = &file->check.folded;
    if (file->next_keyframe == blocks->count) return true;
    const FileBlock *block = &blocks->items[file->next_keyframe];
    if (block->last != folded->seq) return true;

    file->next_keyframe++;
    definitions_add(&file->check.trace->definitions, folded);
    if (file->check.depth == FILE_CHECK_ALL) return compare_keyframe(file, block);
    array_push(NULL, &file->outlines, file_check_outline(folded));
    return true;
}

static bool read_records(TraceFile *file, const FileBlock *block)
{
    Error reason = {{0}};
    Trace *trace = file->check.trace;
    if (!file_block_read(&file->reader, block, &file->records)) return false;
    CodecReader codec = {file->records.bytes, file->records.bytes + file->records.size, NULL};
    const FileBlocks *keyframes = &file->index.blocks[SECTION_KEYFRAMES];
    while (trace->log.count < block->last) {
        if (trace->log.time == 0) {
            uint64_t end = file->next_keyframe < keyframes->count
                               ? keyframes->items[file->next_keyframe].last
                               : UINT64_MAX;
            trace->unread -=
                file_check_peers(&file->check, &codec, end < block->last ? end : block->last);
        }
        if (!file_check_record(&file->check, &codec, &reason))
            return refuse_block(file, block, reason.text);
        trace->unread--;
        if (!pass_keyframe(file)) return false;
    }
    return (codec.at == codec.end && trace->log.time == block->time) ||
           refuse_block(file, block, "its last record is not the one that the index gives");
}

static bool reach(TraceFile *file, uint64_t seq)
{
    const FileBlocks *blocks = &file->index.blocks[SECTION_RECORDS];
    const Trace *trace = file->check.trace;
    SIM_ASSERT(seq <= trace_count(trace));
    while (trace->log.count < seq) {
        if (!read_records(file, &blocks->items[file->next_records++])) return false;
        file->is_checking = trace->unread > 0;
        if (!file->is_checking) file_check_deinit(&file->check); /* its states are large */
    }
    return true;
}

/* --- the small parts --- */

static bool read_small_blocks(TraceFile *file, SectionKind kind)
{
    Trace *trace = file->check.trace;
    const FileBlocks *blocks = &file->index.blocks[kind];
    for (uint32_t i = 0; i < blocks->count; i++) {
        const FileBlock *block = &blocks->items[i];
        if (!file_block_read(&file->reader, block, &file->records)) return false;
        ByteReader reader = {.bytes = file->records.bytes, .size = file->records.size};
        if (kind == SECTION_PENDING) pending_decode(trace, &reader);
        else file_read_commands(&reader, block->last - trace_command_count(trace), trace);
        if (reader.failed || reader.at != reader.size)
            return refuse_block(file, block, "a number or text is malformed");
    }
    return true;
}

/* Everything but the blocks of records and keyframes. */
static bool begin(TraceFile *file)
{
    Trace *trace = file->check.trace;
    if (!file_index_read(&file->reader, &file->index)) return false;
    trace->end = file->index.end;
    trace->thinned = file->index.thinned;
    trace->unread = file_blocks_last(&file->index.blocks[SECTION_RECORDS]).last;
    return read_small_blocks(file, SECTION_COMMANDS) && read_small_blocks(file, SECTION_PENDING) &&
           pass_keyframe(file);
}

/* A trace with an index comes back with its TraceFile, which borrows the bytes, and without records. */
static Trace *start(const uint8_t *bytes, size_t size, FileCheckDepth depth, Error *err)
{
    FileReader reader = {.bytes = bytes, .size = size, .err = err};
    TraceHeader header = {.level = 0};
    uint32_t version = 0;
    if (!file_read_start(&reader, &version)) return NULL;
    header.lacks_observations = version <= FILE_VERSION_UNOBSERVED;
    header.lacks_reasons = version == FILE_VERSION_NO_REASONS;
    if (!file_read_header(&reader, &header)) return NULL;
    Trace *trace = trace_create(NULL, &header);
    if (version > 1) {
        trace->file = mem_alloc(NULL, sizeof(*trace->file));
        trace->file->reader = reader;
        file_check_init(&trace->file->check, trace, depth);
        trace->file->is_checking = true;
    }
    if (version > 1 ? begin(trace->file) : file_v1_read(&reader, trace)) return trace;
    trace_destroy(trace);
    return NULL;
}

Trace *trace_read(const uint8_t *bytes, size_t size, Error *err)
{
    Trace *trace = start(bytes, size, FILE_CHECK_ALL, err);
    if (!trace || !trace->file) return trace;
    bool read = reach(trace->file, trace_count(trace));
    trace_file_destroy(trace->file);
    trace->file = NULL;
    if (read) return trace;
    trace_destroy(trace);
    return NULL;
}

/* --- an opened file --- */

Trace *trace_open(ByteWriter *bytes, const char *name, TraceRefusal *refuse, Error *err)
{
    Trace *trace = start(bytes->bytes, bytes->size, FILE_CHECK_OUTLINE, err);
    TraceFile *file = trace ? trace->file : NULL;
    if (!file) {
        bytes_deinit(bytes);
        return trace;
    }
    file->bytes = *bytes;
    *bytes = (ByteWriter){0};
    file->refuse = refuse;
    file->mem = mem_create();
    log_deinit(&trace->log);
    log_init(&trace->log, file->mem);
    text_append(&file->name, "%s", name);
    const FileBlocks *blocks = &file->index.blocks[SECTION_KEYFRAMES];
    for (uint32_t i = 0; i < blocks->count; i++) {
        Keyframe keyframe = {.seq = blocks->items[i].last, .size = (uint32_t)blocks->items[i].size};
        array_push(trace->mem, &trace->keyframes, keyframe);
    }
    return trace;
}

[[noreturn]] static void refuse_file(const TraceFile *file, const Error *err)
{
    if (file) file->refuse(text_chars(&file->name), err);
    assert_fail(err->text, __FILE__, __LINE__);
}

bool trace_reach(const Trace *trace, uint64_t seq, Error *err)
{
    if (!trace->file) return true;
    trace->file->reader.err = err;
    return reach(trace->file, seq);
}

void trace_file_need_record(const Trace *trace, uint64_t seq)
{
    Error err = {{0}};
    if (!trace_reach(trace, seq, &err)) refuse_file(trace->file, &err);
}

void trace_file_need_time(const Trace *trace, SimTime time)
{
    const FileBlocks *blocks = &trace->file->index.blocks[SECTION_RECORDS];
    uint32_t at;
    array_search(at, 0, blocks->count, blocks->items[at].time <= time);
    trace_file_need_record(trace, at < blocks->count ? blocks->items[at].last : trace_count(trace));
}

void trace_file_keyframe_bytes(const Trace *trace, uint32_t index, ByteWriter *bytes)
{
    Error err = {{0}};
    TraceFile *file = trace->file;
    file->reader.err = &err;
    if (!file_block_read(&file->reader, &file->index.blocks[SECTION_KEYFRAMES].items[index], bytes))
        refuse_file(file, &err);
}

bool trace_try_keyframe(const Trace *trace, uint32_t index, TraceState *state, Error *err)
{
    TraceFile *file = trace->file;
    if (!file) {
        trace_get_keyframe(trace, index, state);
        return true;
    }
    Error reason = {{0}};
    SIM_ASSERT(index < trace->keyframes.count);
    const FileBlock *block = &file->index.blocks[SECTION_KEYFRAMES].items[index];
    return trace_reach(trace, block->last, err) &&
           file_block_read(&file->reader, block, &file->keyframe) &&
           (file_check_lone_keyframe(trace, block->last, file->outlines.items[index],
                                     &file->keyframe, state, &reason) ||
            refuse_block(file, block, reason.text));
}

void trace_file_keyframe(const Trace *trace, uint32_t index, TraceState *state)
{
    Error err = {{0}};
    if (!trace_try_keyframe(trace, index, state, &err)) refuse_file(trace->file, &err);
}

/* The record is refused once more, for the reason. */
[[noreturn]] static void refuse_record(const Trace *trace, TraceState *state,
                                       const TraceRecord *record)
{
    Error reason = {{0}}, err = {{0}};
    (void)state_apply(state, record, &reason);
    if (!trace->file) refuse_file(NULL, &reason);
    error_set(&err, "trace file: %s; `slotscope check` names the damaged section", reason.text);
    refuse_file(trace->file, &err);
}

void trace_fold(const Trace *trace, TraceState *state, const TraceRecord *record)
{
    if (!state_apply(state, record, NULL)) refuse_record(trace, state, record);
}
