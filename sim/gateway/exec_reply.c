/* exec_reply.c -- see exec_reply.h. */
#include "sim/gateway/exec_reply.h"

/* Reads the RESP value at offset `at` into *root, and returns its size in bytes; 0 if it is incomplete. */
static uint32_t read_value(Slice bytes, uint32_t at, RespValue *root)
{
    RespValues values = {0};
    Error err;
    uint32_t used = 0;
    Slice rest = {bytes.chars + at, bytes.size - at};
    bool is_whole = resp_read(rest, &values, &used, &err, NULL) == RESP_DONE;
    if (is_whole) *root = values.items[0];
    array_deinit(NULL, &values);
    return is_whole ? used : 0;
}

ExecReply exec_reply_find(Slice bytes)
{
    ExecReply exec = {.bytes = bytes};
    RespValue root;
    for (uint32_t size; (size = read_value(bytes, exec.start, &root)) > 0; exec.start += size) {
        if (root.kind == RESP_PUSH) continue;
        exec.is_found = true;
        exec.has_run = root.kind == RESP_ARRAY;
        exec.end = exec.start + size;
        exec.count = root.count;
        break;
    }
    return exec;
}

static void copy_to(ExecReply *exec, uint32_t end, Text *out)
{
    text_append_bytes(out, exec->bytes.chars + exec->copied, end - exec->copied);
    exec->copied = end;
}

void exec_reply_begin(ExecReply *exec, uint32_t more, Text *out)
{
    if (!exec->has_run) return;
    copy_to(exec, exec->start, out);
    while (exec->bytes.chars[exec->copied++] != '\n') {
    }
    text_append(out, "*%u\r\n", exec->count + more);
}

void exec_reply_insert(ExecReply *exec, uint32_t position, Slice reply, Text *out)
{
    RespValue root;
    for (; exec->element < position && exec->element < exec->count; exec->element++)
        copy_to(exec, exec->copied + read_value(exec->bytes, exec->copied, &root), out);
    text_append_bytes(out, reply.chars, reply.size);
}

void exec_reply_abort(ExecReply *exec, Text *out)
{
    if (!exec->is_found) return;
    copy_to(exec, exec->start, out);
    exec->copied = exec->end;
    text_append(out, "-EXECABORT Transaction discarded because of previous errors.\r\n");
}

void exec_reply_end(ExecReply *exec, Text *out)
{
    copy_to(exec, exec->bytes.size, out);
}
