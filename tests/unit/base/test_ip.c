/* test_ip.c -- addresses and names as text. The expected forms of IPv6 addresses are those of glibc's inet_ntop. */
#include "sim/base/array.h"
#include "sim/base/text/ip.h"

#include <CUnit/CUnit.h>

void test_ip_suite(void);

static void texts_are_normalised(void)
{
    static const struct {
        const char *text, *normal;
        IpKind kind;
    } rows[] = {
        {"10.0.200.31", "10.0.200.31", IP_V4},
        {"::", "::", IP_V6},
        {"0:0:0:0:0:0:0:1", "::1", IP_V6},
        {"2001:0DB8::", "2001:db8::", IP_V6},
        {"1:0:0:2:0:0:0:3", "1:0:0:2::3", IP_V6},
        {"1:0:0:2:3:0:0:4", "1::2:3:0:0:4", IP_V6},
        {"1::3:4:5:6:7:8", "1:0:3:4:5:6:7:8", IP_V6},
        {"::FFFF:a00:1", "::ffff:10.0.0.1", IP_V6},
        {"1:2:3:4:5:6:10.0.0.1", "1:2:3:4:5:6:a00:1", IP_V6},
        {"DB-1.svc_a", "DB-1.svc_a", IP_NAME},
    };
    IpText text;
    for (uint32_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_EQUAL(ip_parse(slice_of(rows[i].text), &text), rows[i].kind);
        CU_ASSERT_STRING_EQUAL(text.chars, rows[i].normal);
    }
    CU_ASSERT_STRING_EQUAL(ip_v4_text(0x0A00C81F).chars, "10.0.200.31");
}

static void malformed_texts_are_refused(void)
{
    static const char *const texts[] = {"",
                                        ":",
                                        ":::",
                                        "1::2::3",
                                        ":1::",
                                        "1:2:3:4:5:6:7",
                                        "1:2:3:4:5:6:7:8:9",
                                        "1:2:3:4::5:6:7:8",
                                        "12345::",
                                        "::g",
                                        "1.2.3.4::",
                                        "::1:",
                                        "[::1]",
                                        "10.0.0.256",
                                        "10.0.0",
                                        "a b",
                                        "a,b",
                                        "a\"b"};
    IpText text;
    char name[IP_TEXT_SIZE];
    for (uint32_t i = 0; i < ARRAY_LENGTH(texts); i++) {
        CU_ASSERT_EQUAL(ip_parse(slice_of(texts[i]), &text), IP_INVALID);
        CU_ASSERT_STRING_EQUAL(text.chars, "");
    }
    memset(name, 'a', sizeof(name));
    CU_ASSERT_EQUAL(ip_parse((Slice){name, sizeof(name)}, &text), IP_INVALID);
    CU_ASSERT_EQUAL(ip_parse((Slice){name, sizeof(name) - 1}, &text), IP_NAME);
}

void test_ip_suite(void)
{
    CU_pSuite suite = CU_add_suite("ip: addresses and names as text", NULL, NULL);
    CU_add_test(suite, "texts are normalised", texts_are_normalised);
    CU_add_test(suite, "malformed texts are refused", malformed_texts_are_refused);
}
