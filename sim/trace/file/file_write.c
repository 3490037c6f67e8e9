/* file_write.c -- This file writes a trace file with an index, one block at a time (docs/reference/trace.md §6). */
#include "sim/trace/file/file.h"

#include "sim/trace/file/file_index.h"
#include "sim/trace/trace_internal.h"

typedef struct Writer {
    const Trace *trace;
    TracePacking packing;
    TraceSink *sink;
    void *context;
    ByteWriter section; /* the section that is being written */
    ByteWriter content; /* scratch space for the content of a block */
    FileIndex index;
} Writer;

static void finish_section(Writer *self)
{
    section_end(&self->section);
    self->sink(self->context, self->section.bytes, self->section.size);
}

static void finish_block(Writer *self, const FileBlock *block)
{
    finish_section(self);
    array_push(NULL, &self->index.blocks[block->section.kind], *block);
}

static void put_content(Writer *self, FileBlock block, const uint8_t *content, size_t size)
{
    block.hash = block_hash(content, size);
    block.size = size;
    section_begin(&self->section, block.section.kind);
    if (self->packing == TRACE_STORED) bytes_put_raw(&self->section, content, size);
    else block_pack(&self->section, content, size);
    finish_block(self, &block);
}

/* Copies an already compressed block to the file. Returns false if there is none, or the file is to be uncompressed. */
static bool put_packed(Writer *self, FileBlock block, const PackedBlock *packed)
{
    if (packed->size == 0 || self->packing == TRACE_STORED) return false;
    block.hash = packed->hash;
    block.size = packed->content_size;
    section_begin(&self->section, block.section.kind);
    packed_copy(packed, self->trace->spill, &self->section);
    finish_block(self, &block);
    return true;
}

static void put_records(Writer *self)
{
    const Log *log = trace_whole_log(self->trace);
    for (uint32_t i = 0; i < log->blocks.count; i++) {
        const LogBlock *records = &log->blocks.items[i];
        FileBlock block = {.section.kind = SECTION_RECORDS,
                           .last = records->first + records->count - 1,
                           .time = log_block_end(log, i)};
        if (!put_packed(self, block, &records->packed))
            put_content(self, block, log_block_bytes(log, i), records->size);
    }
}

static void put_keyframes(Writer *self)
{
    for (uint32_t i = 0; i < self->trace->keyframes.count; i++) {
        const Keyframe *keyframe = &self->trace->keyframes.items[i];
        FileBlock block = {.section.kind = SECTION_KEYFRAMES, .last = keyframe->seq};
        if (!put_packed(self, block, &keyframe->packed)) {
            put_content(self, block, trace_keyframe_bytes(self->trace, i, &self->content),
                        keyframe->size);
        }
    }
}

static void put_commands(Writer *self)
{
    uint32_t count = trace_command_count(self->trace);
    self->content.size = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t size;
        const uint8_t *bytes = trace_command(self->trace, i, &size);
        bytes_put_text(&self->content, (const char *)bytes, size);
        if (self->content.size < BLOCK_SIZE && i + 1 < count) continue;
        FileBlock block = {.section.kind = SECTION_COMMANDS, .last = i + 1};
        put_content(self, block, self->content.bytes, self->content.size);
        self->content.size = 0;
    }
}

static void put_pending(Writer *self)
{
    PendingRequests pending = {0};
    if (trace_pending(self->trace, &pending)) {
        self->content.size = 0;
        pending_encode(&pending, &self->content);
        put_content(self, (FileBlock){.section.kind = SECTION_PENDING}, self->content.bytes,
                    self->content.size);
    }
    array_deinit(NULL, &pending);
}

void trace_write_to(const Trace *trace, TracePacking packing, TraceSink *sink, void *context)
{
    Writer self = {.trace = trace, .packing = packing, .sink = sink, .context = context};
    self.index.end = trace_end(trace);
    self.index.thinned = trace->thinned;
    file_put_start(&self.section, &trace->header);
    sink(context, self.section.bytes, self.section.size);

    section_begin(&self.section, SECTION_HEADER);
    header_encode(&trace->header, &self.section);
    finish_section(&self);
    put_records(&self);
    put_keyframes(&self);
    put_commands(&self);
    put_pending(&self);
    section_begin(&self.section, SECTION_INDEX);
    file_index_encode(&self.index, &self.section);
    finish_section(&self);
    section_begin(&self.section, SECTION_END);
    finish_section(&self);

    file_index_deinit(&self.index);
    bytes_deinit(&self.content);
    bytes_deinit(&self.section);
}

static void append(void *out, const void *bytes, size_t size)
{
    bytes_put_raw(out, bytes, size);
}

void trace_write_as(const Trace *trace, TracePacking packing, ByteWriter *out)
{
    trace_write_to(trace, packing, append, out);
}

void trace_write(const Trace *trace, ByteWriter *out)
{
    trace_write_as(trace, TRACE_COMPRESSED, out);
}
