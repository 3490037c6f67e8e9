/* test_redact.c -- exactly the password is replaced. tests/e2e/cli/passwords.sh checks the outputs of the program. */
#include "sim/base/text/redact_typed.h"
#include "sim/base/text/redact.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_redact_suite(void);

/* In `marked`, backticks enclose each secret. */
static void check(void (*redact)(Text *, Slice), const char *marked)
{
    Text input = {0}, want = {0}, got = {0};
    bool is_secret = false;
    for (const char *at = marked; *at; at++) {
        if (*at == '`') is_secret = !is_secret;
        else text_append_bytes(&input, at, 1);
        if (!is_secret && *at == '`') text_append(&want, REDACTED);
        else if (!is_secret) text_append_bytes(&want, at, 1);
    }
    redact(&got, slice_of(text_chars(&input)));
    if (strcmp(text_chars(&got), text_chars(&want)) != 0) {
        printf("%s became %s\n", marked, text_chars(&got));
        CU_FAIL("wrong redaction");
    }
    text_deinit(&input);
    text_deinit(&want);
    text_deinit(&got);
}

static void as_script(Text *out, Slice text)
{
    redact_argument(out, (Slice[]){slice_of("sh"), slice_of("-ec"), text}, 2);
}

static void as_argument(Text *out, Slice text)
{
    redact_argument(out, &text, 0);
}

static void as_request(Text *out, Slice text)
{
    redact_request(out, text);
}

static void scripts_lose_only_their_passwords(void)
{
    static const char *const rows[] = {
        "",
        "app -a",
        "REDIS_PASSWORD=`x` app --password=`'a b'` -v; app -a `a\\ b` && app --pass `\"a;b\"` -v",
        "app --pass \\\n  `x` -v",
        "app -a `' x'` -a `-x` -a `'unclosed x`",
        "sh -c 'app -a `x` -v' && ARGS=\"--pass `x`\" make",
        "env 'REDISCLI_AUTH=`a b`' app",
        "app redis://`u:p@/x`@one:1,rediss://`x`@two redis://three?password=`x`",
        "redis-cli auth `u` `x`; echo 'AUTH `x`' | app",
        "redis-cli config set masterauth `x` maxmemory 1",
        "redis-cli acl setuser u on '&*' `'>x'` +@all",
        "connect({ \"password\": `\"a b\"` })",
        "app -a \"$PASSWORD\" --password= --password-file f --bypass 1 redis://host:1",
        "pytest -k auth tests",
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) check(as_script, rows[i]);
}

static void the_value_of_an_argument_may_contain_anything(void)
{
    check(as_argument, "--password=`a b;'c`");
    check(as_argument, "--set=requirepass=`$A B`");
    check(as_argument, "-Dspring.redis.password=`x`");
    check(as_argument, "conf=requirepass `x`\nuser u on `>x` +@all");
    check(as_argument, "requirepass=");
}

static void messages_keep_their_advice(void)
{
    check(redact_message, "unexpected argument \"masterauth=`a b`\"; expected one file");
    check(redact_message, "AUTH failed: requirepass is set; write password = \"secret\"");
    check(redact_message, "Error in ACL SETUSER modifier '`<x`': no such password");
    check(redact_message, "Error in ACL SETUSER modifier '+gett': Unknown command");
}

static void requests_keep_their_other_arguments(void)
{
    check(as_request, "hello 3 auth `u` `x` setname app");
    check(as_request, "MIGRATE ::1 1 \"\" 0 5 AUTH `\"a b\"` KEYS k");
    check(as_request, "ACL SETUSER u1 ON `>x` ~* +@all");
    check(as_request, "CONFIG SET masteruser u requirepass \"\" primaryauth `x`");
    check(as_request, "SET  auth 'x'");
}

static void as_typed(Text *out, Slice text)
{
    redact_typed(out, slice_of(""), text);
}

static void a_search_for_auth_has_no_password(void)
{
    check(as_typed, "grep auth n1/redis.log");
    check(as_typed, "grep -i auth n1/redis.log");
    check(as_typed, "auth `n1/redis.log`");
    check(as_typed, "grep auth n1/redis.log; redis-cli -a `x` ping");
}

void test_redact_suite(void)
{
    CU_pSuite suite = CU_add_suite("redaction", NULL, NULL);
    CU_ADD_TEST(suite, scripts_lose_only_their_passwords);
    CU_ADD_TEST(suite, the_value_of_an_argument_may_contain_anything);
    CU_ADD_TEST(suite, messages_keep_their_advice);
    CU_ADD_TEST(suite, requests_keep_their_other_arguments);
    CU_ADD_TEST(suite, a_search_for_auth_has_no_password);
}
