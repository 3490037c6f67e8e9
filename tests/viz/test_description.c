/* test_description.c -- how the statements of a figure's description are ordered and merged into sentences. */
#include "viz/figures/diagram/description.h"

#include <CUnit/CUnit.h>

void test_description_suite(void);

/* Compares the sentences of the description with `expected`, and frees it. */
static void expect_sentences(Description *description, const char *expected)
{
    Text text = {0};
    description_write(description, " ", &text);
    CU_ASSERT_STRING_EQUAL(text_chars(&text), expected);
    text_deinit(&text);
    description_deinit(description);
}

static void state_key(Description *description, const char *node, const char *key)
{
    description_add(description, (Statement){TOPIC_KEYS, node, "has", "have", .object = key});
}

static void state_request(Description *description, const char *receiver, const char *text)
{
    description_add_message(description,
                            (MessageStatement){0, MESSAGE_SENDS, "shop", receiver, .text = text});
}

static void only_subjects_with_the_same_objects_are_merged(void)
{
    Description description = {0};
    state_key(&description, "n1", "a");
    state_key(&description, "n2", "a");
    state_key(&description, "n4", "a");
    state_key(&description, "n1", "b");
    state_key(&description, "n4", "b");
    state_key(&description, "n1", "a");
    expect_sentences(&description, "n1 and n4 have a and b. n2 has a.");
}

static void a_statement_without_a_plural_or_with_another_tail_stays_apart(void)
{
    Description description = {0};
    description_add(&description, (Statement){TOPIC_SLOTS, "n1", "owns", .object = "slot 7"});
    description_add(&description, (Statement){TOPIC_SLOTS, "n2", "owns", .object = "slot 7"});
    description_add(&description, (Statement){TOPIC_SLOTS, "n2", "owns", .object = "slot 8",
                                              .tail = ", but is down"});
    expect_sentences(&description, "n1 owns slot 7. n2 owns slot 7. n2 owns slot 8, but is down.");
}

static void events_keep_their_order_and_are_counted(void)
{
    Description description = {0};
    state_request(&description, "n1", "PING");
    state_request(&description, "n2", "PING");
    state_request(&description, "n3", "PING");
    state_request(&description, "n1", "GET a");
    state_request(&description, "n1", "GET a");
    state_request(&description, "n1", "PING");
    description_add_message(&description,
                            (MessageStatement){0, MESSAGE_REPLIES, "n1", "shop", .text = "\"5\""});
    expect_sentences(&description,
                     "shop sends \"PING\" to n1, n2 and n3. shop sends \"GET a\" to n1 2 times. "
                     "shop sends \"PING\" to n1. n1 replies \"5\" to shop.");
}

static void sentences_are_ordered_by_panel_and_then_by_topic(void)
{
    Description description = {0}, panel = {0};
    state_key(&panel, "n1", "a");
    description_add_text(&panel, TOPIC_OVERVIEW, "Is this %s?", "first");
    description_add_section(&description, &panel, 1);
    description_clear(&panel);
    state_key(&panel, "n2", "a");
    description_add_section(&description, &panel, 2);
    description_deinit(&panel);
    expect_sentences(&description, "Is this first? n1 has a. n2 has a.");
}

void test_description_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure: description", NULL, NULL);
    CU_ADD_TEST(suite, only_subjects_with_the_same_objects_are_merged);
    CU_ADD_TEST(suite, a_statement_without_a_plural_or_with_another_tail_stays_apart);
    CU_ADD_TEST(suite, events_keep_their_order_and_are_counted);
    CU_ADD_TEST(suite, sentences_are_ordered_by_panel_and_then_by_topic);
}
