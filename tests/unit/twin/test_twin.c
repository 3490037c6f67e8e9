/* test_twin.c -- the text of a real cluster becomes a scenario that starts like it (sim/twin).
 *
 * tests/unit/twin/samples has texts of real servers on loopback, of redis-server 7.0 and 8.8 and of
 * valkey-server 9.1, and one of sixty nodes that is made up. */
#include "sim/twin/twin.h"
#include "tests/support/lone_node.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_twin_suite(void);

/* --- reading --- */

static Twin *new_twin(void)
{
    return mem_alloc(NULL, sizeof(Twin));
}

static void free_twin(Twin *twin)
{
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
}

static bool read_file(Twin *twin, const char *name, Error *err)
{
    char path[200];
    size_t size = 0;
    snprintf(path, sizeof(path), "tests/unit/twin/samples/%s", name);
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    bool fine = twin_read(twin, name, (Slice){text, (uint32_t)size}, err);
    free(text);
    return fine;
}

/* The scenario of some files, up to the first NULL. */
static void make_script(const char *const *files, bool hides, Text *out)
{
    Error err = {{0}};
    Twin *twin = new_twin();
    bool fine = true;
    for (uint32_t i = 0; fine && files[i]; i++) fine = read_file(twin, files[i], &err);
    fine = fine && twin_finish(twin, &err);
    if (!fine) fprintf(stderr, "%s\n", err.text);
    CU_ASSERT_TRUE(fine);
    if (fine && hides) twin_hide(twin);
    if (fine) twin_script(twin, out);
    free_twin(twin);
}

/* --- the same CLUSTER NODES text --- */

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Lines in order, without the times of ping and pong: a server prints them in the order of a hash
 * table. */
static void normalise(const char *text, Text *out)
{
    char *lines[100], *copy = strdup(text);
    uint32_t count = 0;
    for (char *line = strtok(copy, "\r\n"); line && count < 100; line = strtok(NULL, "\r\n"))
        lines[count++] = line;
    qsort(lines, count, sizeof(lines[0]), by_text);
    for (uint32_t i = 0; i < count; i++) {
        int column = 1;
        for (const char *at = lines[i]; *at != '\0'; at++) {
            if (*at == ' ') column++;
            if (column != 5 && column != 6) text_append(out, "%c", *at);
        }
        text_append(out, "\n");
    }
    free(copy);
}

/* The node that printed `text` prints the same `after` a time in the run of its twin. */
static void expect_same_nodes(const char *file, SimTime after)
{
    char path[200];
    size_t size = 0;
    Text script = {0}, want = {0}, got = {0}, printed = {0};
    const char *const files[] = {file, NULL};
    snprintf(path, sizeof(path), "tests/unit/twin/samples/%s", file);
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    make_script(files, false, &script);
    Error err = {{0}};
    ScriptOptions options = {.seed = 1};
    Script *run = script_create("twin.lua", text_chars(&script), script.size, &options, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run);

    bool fine = script_run(run, after, &err) != SCRIPT_FAILED;

    if (!fine) fprintf(stderr, "%s\n", err.text);
    CU_ASSERT_TRUE_FATAL(fine);
    Sim *sim = script_sim(run);
    char *myself = strstr(text, "myself"), *line = myself;
    while (line > text && line[-1] != '\n') line--;
    for (HostId host = 0; host < sim_host_count(sim); host++) {
        if (memcmp(sim_node_id(sim, sim_host_node(sim, host)), line, NODE_ID_SIZE) == 0)
            sim_nodes_text(sim, host, &printed);
    }
    normalise(text, &want);
    normalise(text_chars(&printed), &got);
    EXPECT_TEXT_IN(file, text_chars(&got), text_chars(&want));
    script_destroy(run);
    free(text);
    text_deinit(&script);
    text_deinit(&want);
    text_deinit(&got);
    text_deinit(&printed);
}

/* Sixty nodes: a half-moved slot, a node without address, a replica in the wrong zone. The texts of
 * real servers have host names, a dead node, and slots that moved. */
static void a_twin_prints_the_text_it_was_made_from(void)
{
    expect_same_nodes("sixty-nodes.txt", 0);
    expect_same_nodes("sixty-nodes.txt", 9 * SIM_SEC);
    expect_same_nodes("redis-7.0-nodes.txt", 9 * SIM_SEC);
    expect_same_nodes("redis-7.0-half-moved.txt", 9 * SIM_SEC);
    expect_same_nodes("redis-8.8-nodes.txt", 9 * SIM_SEC);
}

/* --- texts as people copy them --- */

typedef void Damage(const char *text, Text *out);

static void as_windows(const char *text, Text *out)
{
    text_append(out, "\xEF\xBB\xBF");
    for (; *text != '\0'; text++) text_append(out, *text == '\n' ? "\r\n" : "%c", *text);
}

/* What redis-cli prints on a terminal: one quoted text. */
static void as_quoted(const char *text, Text *out)
{
    text_append(out, "10.0.0.1:6379> cluster nodes\n\"");
    for (; *text != '\0'; text++) text_append(out, *text == '\n' ? "\\n" : "%c", *text);
    text_append(out, "\"\n10.0.0.1:6379> \n");
}

static void as_mail(const char *text, Text *out)
{
    text_append(out, "Hello,\n\nhere is our cluster:\n\n> > ");
    for (; *text != '\0'; text++) text_append(out, *text == '\n' ? "\n> > " : "%c", *text);
    text_append(out, "\nBest wishes\n");
}

static void number_lines(const char *text, int width, char behind, Text *out)
{
    int line = 1;
    text_append(out, "%*d%c", width, line, behind);
    for (; *text != '\0'; text++) {
        text_append(out, "%c", *text);
        if (*text == '\n' && text[1] != '\0') text_append(out, "%*d%c", width, ++line, behind);
    }
}

static void as_numbered(const char *text, Text *out)
{
    number_lines(text, 6, '\t', out);
}

static void as_found_by_grep(const char *text, Text *out)
{
    number_lines(text, 1, ':', out);
}

/* A terminal of 80 columns, from which the rows were copied. */
static void as_cut(const char *text, Text *out)
{
    uint32_t column = 0;
    for (; *text != '\0'; text++) {
        if (*text != '\n' && column == 80) text_append(out, "\n"), column = 0;
        text_append(out, "%c", *text);
        column = *text == '\n' ? 0 : column + 1;
    }
}

/* A mail program breaks lines between words. */
static void as_wrapped(const char *text, Text *out)
{
    uint32_t column = 0;
    while (*text != '\0') {
        uint32_t size = (uint32_t)strcspn(text, " \n");
        if (column > 0 && column + size > 72) text_append(out, "\n"), column = 0;
        else if (column > 0) text_append(out, " "), column++;
        text_append(out, "%.*s", (int)size, text);
        column += size;
        text += size;
        if (*text == '\n') text_append(out, "\n"), column = 0;
        if (*text != '\0') text++;
    }
}

static void as_web_page(const char *text, Text *out)
{
    text_append(out, "```\n");
    for (; *text != '\0'; text++) {
        if (*text == '>') text_append(out, "&gt;");
        else if (*text == '<') text_append(out, "&lt;");
        else text_append(out, "%c", *text);
    }
    text_append(out, "```\n");
}

/* What a careless page leaves of it: all on one line. */
static void as_one_line(const char *text, Text *out)
{
    for (; *text != '\0'; text++) {
        if (*text != '\n') text_append(out, "%c", *text);
    }
}

static void append_list(const char *text, Text *out)
{
    Error err = {{0}};
    Twin *twin = new_twin();
    bool fine = twin_read(twin, "pasted", slice_of(text), &err) && twin_finish(twin, &err);
    if (!fine) fprintf(stderr, "%s\n", err.text);
    CU_ASSERT_TRUE(fine);
    for (uint32_t i = 0; fine && i < twin->nodes.count; i++) {
        twin_node_line(twin, i, out);
        text_append(out, "\n");
    }
    free_twin(twin);
}

static void copied_texts_say_the_same(void)
{
    static const struct {
        const char *row;
        Damage *damage;
    } rows[] = {
        {"Windows", as_windows},
        {"quoted", as_quoted},
        {"a mail", as_mail},
        {"line numbers", as_numbered},
        {"grep -n", as_found_by_grep},
        {"cut at 80 columns", as_cut},
        {"wrapped by words", as_wrapped},
        {"a web page", as_web_page},
        {"without line ends", as_one_line},
    };
    static const char *const files[] = {"sixty-nodes.txt", "redis-7.0-half-moved.txt"};
    for (size_t f = 0; f < ARRAY_LENGTH(files); f++) {
        char path[200];
        size_t size = 0;
        Text want = {0};
        snprintf(path, sizeof(path), "tests/unit/twin/samples/%s", files[f]);
        char *text = script_read_file(path, &size);
        CU_ASSERT_PTR_NOT_NULL_FATAL(text);
        append_list(text, &want);
        for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
            Text copied = {0}, got = {0};
            rows[i].damage(text, &copied);

            append_list(text_chars(&copied), &got);

            EXPECT_TEXT_IN(rows[i].row, text_chars(&got), text_chars(&want));
            text_deinit(&copied);
            text_deinit(&got);
        }
        text_deinit(&want);
        free(text);
    }
}

/* --- what does not describe a cluster, and what is damaged --- */

#define A "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
#define B "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"

static void a_wrong_text_is_refused_with_one_sentence(void)
{
    static const struct {
        const char *text, *why;
    } rows[] = {
        {"", "x is empty; expected the output of CLUSTER NODES"},
        {"\n\nDear all,\nsee below.\n", "x does not describe a cluster; "
                                        "expected the output of CLUSTER NODES"},
        {A " 10.0.0.1:6379@16379 myself,master - 0 0 1 conected 0-16383\n",
         "x, line 1: expected connected or disconnected after the epoch, not \"conected\""},
        {A " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16384\n",
         "x, line 1: expected slots such as 0-5460 or 7, from 0 to 16383, not \"0-16384\""},
        {A " 10.0.0.1:6379@16379 myself,master -\n",
         "x, line 1: the line of node aaaaaaaa... has 4"},
        {A " 10.0.0.1:6379@16379 myself,boss - 0 0 1 connected\n",
         "x, line 1: expected flags such as"},
        {A " 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383\n"
           "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 10.0.0.2:6379@16379 slave " A " 0 0 1 connected\n",
         "x, line 2: this node line is damaged"},
        {A " 10.0.0.1:6379@16379 slave " B " 0 0 1 connected\n",
         "x, line 1: node aaaaaaaa... replicates bbbbbbbb..., but there is no line for "
         "bbbbbbbb..."},
        {"cluster-node-timeout 5000\n", "the input lists no nodes"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        Twin *twin = new_twin();

        bool fine = twin_read(twin, "x", slice_of(rows[i].text), &err) && twin_finish(twin, &err);

        CU_ASSERT_FALSE(fine);
        if (strncmp(err.text, rows[i].why, strlen(rows[i].why)) != 0)
            EXPECT_TEXT_IN("refusal", err.text, rows[i].why);
        free_twin(twin);
    }
}

/* --- several texts --- */

static void expect_part(const Text *script, const char *part)
{
    bool has = strstr(text_chars(script), part) != NULL;
    if (!has) fprintf(stderr, "\"%s\" is missing in:\n%s\n", part, text_chars(script));
    CU_ASSERT_TRUE(has);
}

/* Three of six nodes.conf files: zones by name, both halves of slot 100, the dead node's old file. */
static void files_of_several_nodes_make_one_cluster(void)
{
    static const char *const files[] = {"valkey-9.1-nodes-0.conf",
                                        "valkey-9.1-nodes-1.conf",
                                        "valkey-9.1-nodes-2.conf",
                                        "valkey-9.1-check.txt",
                                        "config.txt",
                                        NULL};
    Text script = {0};
    make_script(files, false, &script);
    expect_part(&script, "6 nodes, 3 with slots, 3 replicas");
    expect_part(&script, "n3 is down and still owns 5461 slots");
    expect_part(&script, "slot 100 is partly migrated from n1 to n2");
    expect_part(&script, "n4 is in zone zone-0, like its primary n1");
    expect_part(&script, "node_timeout = \"5000ms\"");
    expect_part(&script, "cluster_require_full_coverage = \"no\"");
    expect_part(&script, "keys = { n1 = 18, n2 = 20 }");
    CU_ASSERT_PTR_NULL(strstr(text_chars(&script), "only the other side"));
    text_deinit(&script);
}

static void old_and_new_files_are_read(void)
{
    static const struct {
        const char *file, *part;
    } rows[] = {
        {"redis-3.0-nodes.conf", "127.0.0.1:7002@17002 master - 0 0 3 connected 10923-16383"},
        {"redis-8.8-nodes.conf", "127.0.0.1:17102@27102,node-2.example.com master,fail"},
        {"valkey-9.1-check.txt", "the input has no config epochs, so they are generated"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *const files[] = {rows[i].file, NULL};
        Text script = {0};
        make_script(files, false, &script);
        expect_part(&script, rows[i].part);
        ScriptRun run = script_run_whole(text_chars(&script), 1);
        script_run_close(&run);
        text_deinit(&script);
    }
}

/* --- secrets --- */

static void a_twin_holds_no_password(void)
{
    static const char *const files[] = {"redis-7.0-nodes.txt", "config.txt", NULL};
    Text script = {0};
    make_script(files, false, &script);
    CU_ASSERT_PTR_NULL(strstr(text_chars(&script), "horse"));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&script), "5f4dcc3b"));
    expect_part(&script, "never copied: requirepass, masterauth");
    CU_ASSERT_PTR_NULL(strstr(strstr(text_chars(&script), "\ntitle"), "pass"));
    text_deinit(&script);
}

/* No ID, address or host name of the real cluster is left, and the cluster is the same. */
static void an_anonymous_twin_has_other_names(void)
{
    static const char *const files[] = {"valkey-9.1-nodes-0.conf", NULL};
    static const char *const names[] = {"127.0.0.1", "example.com", "zone-",    "8a5257e4",
                                        "c71b2d82",  "bc214d55",    "641bd4d5", "3d338e8c",
                                        "a792bc62",  "valkey"};
    Text script = {0};
    make_script(files, true, &script);
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++)
        CU_ASSERT_PTR_NULL(strstr(text_chars(&script), names[i]));
    expect_part(&script, "slot 100 is partly migrated from n1 to n2");
    ScriptRun run = script_run_whole(text_chars(&script), 1);
    script_run_close(&run);
    text_deinit(&script);
}

/* INFO of Valkey names the version of Redis that it came from, too. */
static void a_twin_has_the_version_of_the_cluster(void)
{
    static const struct {
        const char *info, *profile;
    } rows[] = {{"redis_version:7.0.15", "profile = setting(\"profile\", \"redis-7.0.15\")"},
                {"redis_version:8.6.2", "profile = setting(\"profile\", \"redis-8.6.2\")"},
                {"redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.1.3",
                 "profile = setting(\"profile\", \"valkey-8.1.3\")"},
                {"redis_version:7.1.0", "like Redis 7.0.15, which is the nearest"},
                {"redis_version:6.2.6", "profile = setting(\"profile\", \"redis-7.0.15\")"},
                {"redis_version:8.12.2", "profile = setting(\"profile\", \"redis-8.12.2\")"},
                {"", "\"redis-7.0\"), -- assumed"},
                {"redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.0",
                 "profile = setting(\"profile\", \"valkey-9.1.0\")"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Error err = {{0}};
        Twin *twin = new_twin();
        Text text = {0}, script = {0};
        text_append(&text,
                    "07c37dfeb235213a872192d90877d0cd55635b91 10.0.1.1:6379@16379 myself,master - "
                    "0 0 1 connected 0-16383\n# Server\r\n%s\r\n",
                    rows[i].info);
        CU_ASSERT_TRUE_FATAL(twin_read(twin, "x", (Slice){text_chars(&text), text.size}, &err));
        CU_ASSERT_TRUE_FATAL(twin_finish(twin, &err));
        twin_script(twin, &script);
        expect_part(&script, rows[i].profile);
        text_deinit(&script);
        text_deinit(&text);
        free_twin(twin);
    }
}

void test_twin_suite(void)
{
    CU_pSuite suite = CU_add_suite("the twin of a real cluster", NULL, NULL);
    CU_ADD_TEST(suite, a_twin_prints_the_text_it_was_made_from);
    CU_ADD_TEST(suite, copied_texts_say_the_same);
    CU_ADD_TEST(suite, a_wrong_text_is_refused_with_one_sentence);
    CU_ADD_TEST(suite, files_of_several_nodes_make_one_cluster);
    CU_ADD_TEST(suite, old_and_new_files_are_read);
    CU_ADD_TEST(suite, a_twin_holds_no_password);
    CU_ADD_TEST(suite, an_anonymous_twin_has_other_names);
    CU_ADD_TEST(suite, a_twin_has_the_version_of_the_cluster);
}
