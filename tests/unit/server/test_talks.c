/* test_talks.c -- several clients of one node at once: each hears what the same client of a real
 * redis-server 7.0.15 has heard, also what it has not asked for.
 *
 *     # a comment
 *     a> GET k           client a says this; clients connect before they are first named
 *     a: $1 1            what client a hears then, as it comes, with blanks for the ends of lines
 *     b~ INFO            the same, but the reply is not compared
 *     - 1500             so many milliseconds pass
 *
 * A first line "# profiles: redis-8.6 valkey-9.1" selects other versions. Where they differ, a line of
 * replies begins with its profile: "valkey-9.1 a: +OK".
 *
 * "@b" stands for the number of client b. tests/unit/server/talks/record.py writes the replies of a real
 * server into a file. */
#include "sim/world/external/gate.h"
#include "tests/support/dialog.h"
#include "tests/support/files.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_talks_suite(void);

#define TALKERS   26
#define LINE_MS   200 /* about as long as a line takes when it is recorded */
#define PORT_BASE 50001

typedef struct Talker {
    uint32_t conn;   /* 0: not connected */
    uint32_t number; /* CLIENT ID */
    Text heard;
} Talker;

typedef struct Talk {
    Fixture fixture;
    const char *profile;
    Talker talkers[TALKERS];
} Talk;

static Talk open_talk(const char *profile)
{
    FixtureConfig config = fixture_config(1, 1, 0, 5000);
    Rules latest;
    CU_ASSERT_TRUE_FATAL(rules_profile(profile, &latest, NULL));
    fixture_choose_profile(&config, release_name(release_of_family(rules_family(&latest))).chars);
    Talk talk = {.fixture = fixture_open(&config), .profile = profile};
    sim_gate_listen(talk.fixture.sim, true);
    fixture_call(&talk.fixture, 0, "CLUSTER ADDSLOTSRANGE 0 16383");
    fixture_run(&talk.fixture, 3 * SIM_SEC);
    return talk;
}

static void close_talk(Talk *talk)
{
    for (uint32_t i = 0; i < TALKERS; i++) text_deinit(&talk->talkers[i].heard);
    fixture_close(&talk->fixture);
}

static void listen(Talk *talk, uint32_t ms)
{
    GateNews news;
    fixture_run(&talk->fixture, ms * SIM_MS);
    while (sim_gate_next(talk->fixture.sim, &news)) {
        for (uint32_t i = 0; i < TALKERS; i++) {
            Talker *talker = &talk->talkers[i];
            if (talker->conn != news.conn) continue;
            if (news.bytes.size)
                text_append_bytes(&talker->heard, news.bytes.chars, news.bytes.size);
            if (news.ended) text_append(&talker->heard, "(end)");
        }
    }
}

static void say(Talk *talk, const Talker *talker, const char *line)
{
    Slices words = {0};
    Text scratch = {0}, bytes = {0};
    CU_ASSERT_TRUE(resp_split_line(slice_of(line), &words, &scratch, NULL));
    resp_request(&bytes, words.items, words.count);
    Command send = {.kind = CMD_GATE_SEND, .host = HOST_NONE, .u.number = talker->conn};
    send.text = (Slice){text_chars(&bytes), bytes.size};
    fixture_submit(&talk->fixture, &send);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    text_deinit(&bytes);
}

static Talker *need_talker(Talk *talk, char name)
{
    Talker *talker = &talk->talkers[name - 'a'];
    if (talker->conn) return talker;
    Command open = {.kind = CMD_GATE_OPEN, .host = 0};
    open.u.number = (uint32_t)(PORT_BASE + name - 'a');
    talker->conn = fixture_submit(&talk->fixture, &open);
    say(talk, talker, "CLIENT ID");
    listen(talk, 1);
    talker->number = (uint32_t)atoi(text_chars(&talker->heard) + 1);
    text_clear(&talker->heard);
    return talker;
}

/* "@b" becomes the number of client b. */
static void append_words(Talk *talk, const char *line, uint32_t size, Text *out)
{
    for (const char *at = line; at < line + size; at++) {
        bool is_name = *at == '@' && at[1] >= 'a' && at[1] <= 'z';
        if (is_name) text_append(out, "%u", (unsigned)need_talker(talk, *++at)->number);
        else text_append_bytes(out, at, 1);
    }
}

/* A number becomes "@b" where it can only be that of a client. */
static void append_heard(const Talk *talk, const char *heard, Text *out)
{
    for (const char *at = heard; *at; at++) {
        bool tells = out->size > 9 && (!strcmp(out->chars + out->size - 9, "redirect ") ||
                                       !strcmp(out->chars + out->size - 8, "-broken "));
        uint32_t number = tells ? (uint32_t)atoi(at + 1) : 0;
        for (uint32_t i = 0; i < TALKERS && number > 0; i++) {
            if (talk->talkers[i].number != number) continue;
            text_append(out, ":@%c", (char)('a' + i));
            at += strcspn(at, "\r");
            break;
        }
        if (*at == '\r') text_append(out, at[2] ? " " : "");
        else if (*at != '\n') text_append_bytes(out, at, 1);
    }
}

/* What all have heard, in lines like those of the file; `besides` may have heard anything. */
static void append_all(Talk *talk, char besides, Text *out)
{
    for (uint32_t i = 0; i < TALKERS; i++) {
        Talker *talker = &talk->talkers[i];
        Text shown = {0};
        append_heard(talk, text_chars(&talker->heard), &shown);
        while (shown.size > 0 && shown.chars[shown.size - 1] == ' ') /* as record.py strips it */
            text_cut(&shown, shown.size - 1);
        if (shown.size > 0 && besides != (char)('a' + i))
            text_append(out, "%c: %s\n", (char)('a' + i), text_chars(&shown));
        text_clear(&talker->heard);
        text_deinit(&shown);
    }
}

static bool is_heard(const char *line)
{
    return line[0] >= 'a' && line[0] <= 'z' && line[1] == ':';
}

/* Plays one line; *next is behind it and what should be heard then. */
static void play_line(Talk *talk, const char *line, const char **next)
{
    uint32_t size = (uint32_t)strcspn(line, "\n");
    Text words = {0}, got = {0}, want = {0};
    if (line[0] == '-') {
        listen(talk, (uint32_t)atoi(line + 2));
    } else {
        append_words(talk, line + 3, size - 3, &words);
        say(talk, need_talker(talk, line[0]), text_chars(&words));
        listen(talk, LINE_MS);
    }
    append_all(talk, line[1] == '~' ? line[0] : ' ', &got);
    for (*next = line + size + 1; is_heard(*next); *next += strcspn(*next, "\n") + 1)
        text_append(&want, "%.*s\n", (int)strcspn(*next, "\n"), *next);
    text_append(&words, " (%s) ", talk->profile);
    EXPECT_TEXT_IN(text_chars(&words), text_chars(&got), text_chars(&want));
    text_deinit(&words);
    text_deinit(&got);
    text_deinit(&want);
}

/* The text without the replies of other profiles, and without the name of this one before its own. */
static void select_replies(const char *text, const char *profile, Text *out)
{
    for (const char *line = text; *line; line += strcspn(line, "\n") + 1) {
        const char *kept = line;
        for (Family other = 0; other < FAMILY_COUNT; other++) {
            const char *name = profile_name(profile_nearest(release_of_family(other)));
            if (strncmp(line, name, strlen(name)) != 0) continue;
            kept = strcmp(name, profile) == 0 ? line + strlen(name) + 1 : NULL;
        }
        if (kept) text_append(out, "%.*s\n", (int)strcspn(kept, "\n"), kept);
    }
}

static void play_profile(const char *text, const char *profile)
{
    Text own = {0};
    select_replies(text, profile, &own);
    Talk talk = open_talk(profile);
    for (const char *line = text_chars(&own); *line;) {
        bool is_said = line[0] != '#' && line[0] != '\n';
        if (is_said) play_line(&talk, line, &line);
        else line += strcspn(line, "\n") + 1;
    }
    close_talk(&talk);
    text_deinit(&own);
}

static void play_file(const char *path, void *state)
{
    char text[32 * 1024];
    FILE *file = fopen(path, "rb");
    (void)state;
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    size_t size = fread(text, 1, sizeof(text) - 1, file);
    fclose(file);
    CU_ASSERT_TRUE_FATAL(size > 0 && size < sizeof(text) - 1 && text[size - 1] == '\n');
    text[size] = '\0';
    char header[128] = PROFILE_DEFAULT;
    sscanf(text, "# profiles: %127[^\n]", header);
    for (char *profile = strtok(header, " "); profile; profile = strtok(NULL, " "))
        play_profile(text, profile);
}

static void everybody_hears_what_a_real_server_says(void)
{
    CU_ASSERT_TRUE(files_each("tests/unit/server/talks", ".talk", play_file, NULL) > 0);
}

/* tracking-table-max-keys: which keys are given up is random; the client is told of each. */
static void a_full_table_gives_up_keys(void)
{
    Talk talk = open_talk(PROFILE_DEFAULT);
    Talker *reader = need_talker(&talk, 'a');
    say(&talk, reader, "CONFIG SET tracking-table-max-keys 3");
    say(&talk, reader, "HELLO 3");
    say(&talk, reader, "CLIENT TRACKING ON");
    listen(&talk, LINE_MS);
    text_clear(&reader->heard);
    say(&talk, reader, "MGET {t}1 {t}2 {t}3 {t}4 {t}5");
    listen(&talk, LINE_MS);
    uint32_t told = 0;
    for (const char *at = text_chars(&reader->heard); (at = strstr(at, "invalidate")); at++) told++;
    CU_ASSERT_EQUAL(told, 2);
    const char *info = fixture_call(&talk.fixture, 0, "INFO stats");
    CU_ASSERT_PTR_NOT_NULL(strstr(info, "tracking_total_keys:3\r"));
    CU_ASSERT_PTR_NOT_NULL(strstr(info, "tracking_total_items:3\r"));
    close_talk(&talk);
}

void test_talks_suite(void)
{
    CU_pSuite suite = CU_add_suite("talks", NULL, NULL);
    CU_add_test(suite, "everybody_hears_what_a_real_server_says",
                everybody_hears_what_a_real_server_says);
    CU_add_test(suite, "a_full_table_gives_up_keys", a_full_table_gives_up_keys);
}
