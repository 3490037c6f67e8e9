/* test_rdb.c -- values in the form of redis-server: payloads of DUMP that real servers have made, and what is none. */
#include "tests/support/lone_node.h"

#include "sim/base/hash/crc64.h"
#include "sim/rdb/rdb.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/number.h"
#include "sim/store/types/xstream.h"
#include "sim/store/types/zset.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_rdb_suite(void);

#define PAYLOAD_MAX 512

/* Made by redis-server 7.0.15 and 6.2.6; those of 2.4 and 3.2 by hand. `encoding` is what redis-server 7.0.15 says
 * after RESTORE. */
/* clang-format off */
static const struct {
    const char *row, *encoding, *elements, *hex;
} payloads[] = {
    {"7.0: a number", "int",
     "-300",
     "00c1d4fe0a00c6c48623febede2e"},
    {"7.0: a number of 64 bits", "int",
     "5000000000",
     "000a353030303030303030300a0069a90fd57e0ff425"},
    {"7.0: a compressed string", "embstr",
     "abababababababababababababababababababab",
     "00c30a2802616261e01a010161620a00f727ec340732c3b6"},
    {"7.0: a list", "quicklist",
     "7 -300 70000 9000000 x 1000000000000 yyyyyyyyyyyyyyyyyyyyyyyyyyyyyy",
     "120102c32c40441e4400000007000701ded402f270110104f34054890005817802f40010a5d4e8201d02099e79e01400"
     "011fff0a006f3f0d4b651f29b0"},
    {"7.0: a set of integers", "intset",
     "-70000 1 2",
     "0b14040000000300000090eefeff01000000020000000a005d9df7da2f43d06b"},
    {"7.0: a set", "hashtable",
     "a",
     "020101610a006296e97e44d21a6d"},
    {"7.0: a hash", "listpack",
     "f v n 12",
     "1012120000000400816602817602816e020c01ff0a0001369481d35b8974"},
    {"7.0: a large hash", "hashtable",
     "f vvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvvv",
     "04010166c3094041017676e034000176760a003d71be523786cf45"},
    {"7.0: a sorted set", "listpack",
     "a -inf b 1.5 c 3",
     "111d1d0000000600816102842d696e660581620283312e35048163020301ff0a007a38cac0f5d934d0"},
    {"7.0: a large sorted set", "skiplist",
     "a 0.25 bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 1.5",
     "0502c3094041016262e03400016262000000000000f83f0161000000000000d03f0a0049ff8e8f9808e958"},
    {"7.0: a stream with a group", "stream",
     "5-1 a 1 6-0 b x",
     "130110000000000000000500000000000000013737000000160002010101010181610200010201000100010101040103"
     "01000101010201040100010101dfff0201018162028178020601ff020600050105020301016705010101000000000000"
     "00050000000000000001e797b3a1a201000001010163e797b3a1a201000001000000000000000500000000000000010a"
     "0017711291a367aab3"},
    {"6.2: a list", "quicklist",
     "7 -300 70000 9000000 x 1000000000000 yyyyyyyyyyyyyyyyyyyyyyyyyyyyyy",
     "0e01c332404904490000002820031c070000f802c0d4fe04f070110105d04054890006017803e00010a5d4e8201f020a"
     "1e79e013000179ff09009d746d78ebe53c6e"},
    {"6.2: a hash", "listpack",
     "f v n 12",
     "0d161600000013000000040000016603017603016e03fdff0900622ff178b338a428"},
    {"6.2: a sorted set", "listpack",
     "a -inf b 1.5 c 3",
     "0c21210000001e000000060000016103042d696e660601620303312e3505016303f4ff09005647810ea9ae0376"},
    {"6.2: a stream with a group", "stream",
     "5-1 a 1 6-0 b x",
     "0f0110000000000000000500000000000000013737000000160002010101010181610200010201000100010101040103"
     "01000101010201040100010101dfff0201018162028178020601ff020600010167050101000000000000000500000000"
     "00000001ef97b3a1a201000001010163ef97b3a1a20100000100000000000000050000000000000001090040b2b2c1ea"
     "f9923f"},
    {"2.4: a hash as zipmap", "listpack",
     "f v gg xy",
     "090f020166010076026767020178793fff06001c2c916e0d623247"},
    {"2.4: a list", "quicklist",
     "a 5",
     "01020161c0050600d14e1f09059a8704"},
    {"3.2: a sorted set", "listpack",
     "a -inf b 1.5 c inf",
     "0303016203312e350163fe0161ff060039b39d55d0c61d1c"},
    {"2.4: a hash", "listpack",
     "a b",
     "0401016101620600e6202d3749b0b4a9"},
};
/* clang-format on */

/* --- helpers --- */

static Slice from_hex(const char *hex, char bytes[PAYLOAD_MAX])
{
    Slice payload = {bytes, (uint32_t)(strlen(hex) / 2)};
    for (uint32_t i = 0; i < payload.size && i < PAYLOAD_MAX; i++) {
        unsigned byte = 0;
        sscanf(hex + (size_t)2 * i, "%2x", &byte);
        bytes[i] = (char)byte;
    }
    return payload;
}

static void append_word(Text *out, Slice word)
{
    if (out->size > 0) text_append(out, " ");
    text_append_bytes(out, word.chars, word.size);
}

static void append_stream(Text *out, const Stream *stream)
{
    StreamPlace place = {0};
    for (const StreamEntry *entry; (entry = xstream_next(stream, &place));) {
        char id[48];
        snprintf(id, sizeof(id), "%llu-%llu", (unsigned long long)entry->id.ms,
                 (unsigned long long)entry->id.seq);
        append_word(out, slice_of(id));
        for (uint32_t i = 0, at = 0; i < entry->words; i++)
            append_word(out, xstream_word(entry, &at));
    }
}

static void append_dict(Text *out, const Dict *dict, bool has_values)
{
    uint32_t at = 0;
    for (const DictEntry *entry; (entry = dict_next(dict, &at));) {
        append_word(out, blob_slice(entry->field));
        if (has_values) append_word(out, blob_slice(entry->value));
    }
}

static void append_elements(Text *out, const Value *value)
{
    switch (value->type) {
    case VALUE_NONE: break;
    case VALUE_STRING: append_word(out, blob_slice(value->u.string)); break;
    case VALUE_LIST:
        for (uint32_t i = 0; i < list_count(value->u.list); i++)
            append_word(out, list_at(value->u.list, i));
        break;
    case VALUE_SET: append_dict(out, value->u.set, false); break;
    case VALUE_HASH: append_dict(out, value->u.hash, true); break;
    case VALUE_STREAM: append_stream(out, value->u.stream); break;
    case VALUE_ZSET:
        for (uint32_t i = 0; i < zset_count(value->u.zset); i++) {
            append_word(out, zset_at(value->u.zset, i).member);
            text_append(out, " ");
            number_append_double(out, zset_at(value->u.zset, i).score);
        }
        break;
    }
}

/* --- tests --- */

static void payloads_of_real_servers_are_read_and_written(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(payloads); i++) {
        char bytes[PAYLOAD_MAX];
        Slice payload = from_hex(payloads[i].hex, bytes);
        Value value;
        Text elements = {0};
        ByteWriter again = {0};

        RdbVerdict verdict = rdb_restore(payload, RDB_VERSION, &value, NULL);

        EXPECT_EQ_IN(payloads[i].row, verdict, RDB_FINE);
        if (verdict != RDB_FINE) continue;
        append_elements(&elements, &value);
        EXPECT_TEXT_IN(payloads[i].row, text_chars(&elements), payloads[i].elements);
        EXPECT_TEXT_IN(payloads[i].row, value_encoding(&value), payloads[i].encoding);
        rdb_dump(&value, RDB_VERSION, &again);
        bool is_same =
            slice_equal(payload, (Slice){(const char *)again.bytes, (uint32_t)again.size});
        EXPECT_EQ_IN(payloads[i].row, is_same, strncmp(payloads[i].row, "7.0", 3) == 0);
        value_free(NULL, &value);
        text_deinit(&elements);
        bytes_deinit(&again);
    }
}

/* Each beginning of each payload, with a right seal and without one. */
static void what_is_cut_off_is_refused(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(payloads); i++) {
        char bytes[PAYLOAD_MAX];
        Slice payload = from_hex(payloads[i].hex, bytes);
        Value value;
        for (uint32_t size = 0; size + 10 < payload.size; size++) {
            ByteWriter sealed = {0};
            EXPECT_EQ_IN(payloads[i].row,
                         rdb_restore((Slice){payload.chars, size}, RDB_VERSION, &value, NULL),
                         RDB_BAD_SEAL);
            bytes_put_raw(&sealed, payload.chars, size);
            rdb_seal(&sealed, 0, RDB_VERSION);
            Slice cut = {(const char *)sealed.bytes, (uint32_t)sealed.size};
            EXPECT_EQ_IN(payloads[i].row, rdb_restore(cut, RDB_VERSION, &value, NULL),
                         RDB_BAD_DATA);
            EXPECT_EQ_IN(payloads[i].row, value.type, VALUE_NONE);
            bytes_deinit(&sealed);
        }
    }
}

/* The version is that of redis-server 7.2, the checksum is right. */
static void payloads_of_later_versions_are_refused(void)
{
    char bytes[PAYLOAD_MAX];
    Value value;

    Slice payload = from_hex("000161@", bytes);
    payload.size = 3;
    ByteWriter later = {0};
    bytes_put_raw(&later, payload.chars, payload.size);
    bytes_put_u8(&later, RDB_VERSION + 1);
    bytes_put_u8(&later, 0);
    bytes_put_u64(&later, crc64_of(later.bytes, later.size));

    EXPECT_EQ_IN("7.2",
                 rdb_restore((Slice){(const char *)later.bytes, (uint32_t)later.size}, RDB_VERSION,
                             &value, NULL),
                 RDB_BAD_SEAL);
    bytes_deinit(&later);
}

void test_rdb_suite(void)
{
    CU_pSuite suite = CU_add_suite("rdb", NULL, NULL);
    CU_ADD_TEST(suite, payloads_of_real_servers_are_read_and_written);
    CU_ADD_TEST(suite, what_is_cut_off_is_refused);
    CU_ADD_TEST(suite, payloads_of_later_versions_are_refused);
}
