/* test_backlog_blocks.c -- the blocks of the backlog against a plain list of pieces. */
#include "sim/repl/repl_state.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <string.h>

#define PIECE_COUNT 1500
#define KEPT_SIZE   60000

typedef struct Model {
    uint64_t offsets[PIECE_COUNT + 1]; /* the replication offset before each piece */
    size_t places[PIECE_COUNT + 1];    /* of each piece in `packed` */
    ByteWriter packed;
} Model;

/* Appends a random piece to the replication stream and the model: a PING, a small command, or one over a block. */
static void add_piece(Repl *repl, Model *model, uint32_t index, NodeEnv *env)
{
    static char letters[20000];
    uint32_t kind = rng_below(env->rng, 200);
    Slice commands = {letters, kind == 0 ? sizeof(letters) : kind < 20 ? 0 : kind};
    uint64_t size = commands.size > 0 ? commands.size : REPL_PING_BYTES;
    memset(letters, 'a' + (int)(index % 26), commands.size);
    repl->offset += size;
    repl->has_unsent = rng_below(env->rng, 2) == 0;
    stream_add(repl, size, commands, env);
    bytes_put_varint(&model->packed, 2 * size + (commands.size > 0));
    bytes_put_raw(&model->packed, commands.chars, commands.size);
    model->offsets[index + 1] = repl->offset;
    model->places[index + 1] = model->packed.size;
}

static void expect_packed_from(const Repl *repl, const Model *model, uint32_t index, NodeEnv *env)
{
    Slice want = {(const char *)model->packed.bytes + model->places[index],
                  (uint32_t)(model->packed.size - model->places[index])};
    Blob got = stream_pack(repl, model->offsets[index], env);
    CU_ASSERT(slice_equal(blob_slice(got), want));
    blob_free(env->mem, &got);
    EXPECT_EQ_IN("inside a piece", stream_seek(repl, model->offsets[index] + 1).offset,
                 model->offsets[index]);
}

static void any_piece_of_the_backlog_can_begin_a_message(void)
{
    Rng rng = rng_derive(1, "backlog", 0);
    NodeEnv env = {.mem = mem_create(), .rng = &rng};
    Repl *repl = mem_alloc(env.mem, sizeof(*repl));
    Model *model = mem_alloc(env.mem, sizeof(*model));
    model->packed.mem = env.mem;
    for (uint32_t index = 0, oldest = 0; index < PIECE_COUNT; index++) {
        add_piece(repl, model, index, &env);
        while (repl->offset - model->offsets[oldest] > KEPT_SIZE) oldest++;
        repl->backlog_start = model->offsets[oldest] + 1;

        stream_trim(repl);

        expect_packed_from(repl, model, oldest, &env);
        expect_packed_from(repl, model, oldest + rng_below(&rng, index + 1 - oldest), &env);
        expect_packed_from(repl, model, index, &env);
        CU_ASSERT(repl->offset - repl->blocks.items[0].start < 2 * KEPT_SIZE);
    }
    mem_destroy(env.mem);
}

void test_backlog_blocks_suite(void);
void test_backlog_blocks_suite(void)
{
    CU_pSuite suite = CU_add_suite("backlog_blocks", NULL, NULL);
    CU_ADD_TEST(suite, any_piece_of_the_backlog_can_begin_a_message);
}
