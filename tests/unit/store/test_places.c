/* test_places.c -- GEOADD, GEOPOS, GEODIST and the searches, one after the other on one node; the replies are those of
 * redis-server 7.0.15. */
#include "sim/store/types/angle.h"
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>

void test_places_suite(void);

static const DialogRow rows[] = {
    {"GEOADD {bar}g 13.361389 38.115556 Palermo 15.087269 37.502669 Catania", ":2"},
    {"ZRANGE {bar}g 0 -1 WITHSCORES",
     "*4\n  $Palermo\n  $3479099956230698\n  $Catania\n  $3479447370796909"},
    {"GEOPOS {bar}g Palermo nowhere",
     "*2\n  *2\n    $13.36138933897018433\n    $38.11555639549629859\n  _"},
    {"GEOPOS {bar}none Palermo", "*1\n  _"},
    {"GEOPOS {bar}g", "*0"},
    {"GEODIST {bar}g Palermo Catania", "$166274.1516"},
    {"GEODIST {bar}g Palermo Catania KM", "$166.2742"},
    {"GEODIST {bar}g Palermo Catania mi", "$103.3182"},
    {"GEODIST {bar}g Palermo Palermo ft", "$0.0000"},
    {"GEODIST {bar}g Palermo nowhere", "_"},
    {"GEODIST {bar}none a b miles", "-ERR unsupported unit provided. please use M, KM, FT, MI"},
    {"GEODIST {bar}g Palermo Catania km x", "-ERR syntax error"},
    {"GEOADD {bar}g NX 13 38 Palermo", ":0"},
    {"GEOADD {bar}g XX CH 13 38 Palermo 1 1 nowhere", ":1"},
    {"GEOADD {bar}g XX NX 13 38 Palermo", "-ERR syntax error"},
    {"GEOADD {bar}g 13 38 Palermo 1", "-ERR syntax error"},
    {"GEOADD {bar}g NX CH CH", "-ERR syntax error"},
    {"GEOADD {bar}g x 38 Palermo", "-ERR value is not a valid float"},
    {"GEOADD {bar}g 1 85.06 a", "-ERR invalid longitude,latitude pair 1.000000,85.060000"},
    {"GEOADD {bar}g 1 1 a inf 1 b", "-ERR invalid longitude,latitude pair inf,1.000000"},
    {"ZCARD {bar}g", ":2"},
    {"GEOADD {bar}e -180 -85.05112878 first 180 85.05112878 last", ":2"},
    {"GEODIST {bar}e first last", "$18919844.5891"},
    {"ZADD {bar}z -1 a inf b 1e18 c 1.5 d", ":4"},
    {"GEOPOS {bar}z a b", "*2\n  *2\n    $180\n    $85.0511287799999991\n  *2\n"
                          "    $-179.99999731779098511\n    $-85.05112751263942528"},
    {"SET {bar}s 1", "+OK"},
    {"GEOADD {bar}s 1 1 a", "-WRONGTYPE Operation against a key holding the wrong kind of value"},
    {"GEOPOS {bar}s a", "-WRONGTYPE Operation against a key holding the wrong kind of value"},
    {"GEODIST {bar}s a b", "-WRONGTYPE Operation against a key holding the wrong kind of value"},
};

static const DialogRow searches[] = {
    {"GEOADD {bar}s 13.361389 38.115556 Palermo 15.087269 37.502669 Catania 13.583333 37.316667 "
     "Agrigento 12.4353 37.7981 Marsala",
     ":4"},
    {"GEOADD {bar}s 13.361389 38.115556 Palermo-port 15.55 38.19 Messina -0.1276 51.5072 London",
     ":3"},
    {"GEOHASH {bar}s Palermo Catania nowhere", "*3\n  $sqc8b49rny0\n  $sqdtr74hyu0\n  _"},
    {"GEOHASH {bar}none a", "*1\n  _"},
    {"GEOSEARCH {bar}s FROMLONLAT 15 37 BYRADIUS 200 km ASC",
     "*5\n  $Catania\n  $Agrigento\n  $Messina\n  $Palermo\n  $Palermo-port"},
    {"GEOSEARCH {bar}s FROMLONLAT 15 37 BYRADIUS 200 km DESC WITHDIST COUNT 2",
     "*2\n  *2\n    $Palermo\n    $190.4424\n  *2\n    $Palermo-port\n    $190.4424"},
    {"GEOSEARCH {bar}s FROMLONLAT 15 37 BYRADIUS 200 km",
     "*5\n  $Agrigento\n  $Palermo\n  $Palermo-port\n  $Catania\n  $Messina"},
    {"GEOSEARCH {bar}s FROMMEMBER Palermo BYRADIUS 100 mi",
     "*4\n  $Marsala\n  $Agrigento\n  $Palermo\n  $Palermo-port"},
    {"GEOSEARCH {bar}s FROMMEMBER Palermo BYRADIUS 0 m WITHDIST",
     "*2\n  *2\n    $Palermo\n    $0.0000\n  *2\n    $Palermo-port\n    $0.0000"},
    {"GEOSEARCH {bar}s FROMMEMBER Palermo BYRADIUS 1000 km COUNT 3 ANY WITHDIST",
     "*3\n  *2\n    $Marsala\n    $88.5603\n  *2\n    $Agrigento\n    $90.9778\n  *2\n    "
     "$Palermo\n    $0.0000"},
    {"GEOSEARCH {bar}s FROMMEMBER Palermo BYRADIUS 1000 km COUNT 3 ANY ASC",
     "*3\n  $Palermo\n  $Marsala\n  $Agrigento"},
    {"GEOSEARCH {bar}s FROMLONLAT 15 37 BYBOX 400 400 km ASC WITHCOORD WITHDIST WITHHASH COUNT 1",
     "*1\n  *4\n    $Catania\n    $56.4413\n    :3479447370796909\n    *2\n      "
     "$15.08726745843887329\n      $37.50266842333162032"},
    {"GEOSEARCH {bar}s FROMLONLAT 13.4 38 BYBOX 300 30 km ASC", "*2\n  $Palermo\n  $Palermo-port"},
    {"GEOSEARCH {bar}s FROMLONLAT 13.4 38 BYBOX 30 300 km ASC", "*2\n  $Palermo\n  $Palermo-port"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYRADIUS 6000 km DESC",
     "*7\n  $Catania\n  $Messina\n  $Agrigento\n  $Palermo\n  $Palermo-port\n  $Marsala\n  "
     "$London"},
    {"GEOSEARCH {bar}none FROMMEMBER a BYRADIUS 1 m", "*0"},
    {"GEOSEARCH {bar}s FROMMEMBER nowhere BYRADIUS 1 m",
     "-ERR could not decode requested zset member"},
    {"GEOSEARCH {bar}s FROMMEMBER London FROMLONLAT 1 1 BYRADIUS 1 m", "-ERR syntax error"},
    {"geosearch {bar}s BYRADIUS 1 m ASC ASC ASC",
     "-ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for geosearch"},
    {"GEOSEARCH {bar}s FROMMEMBER London ASC DESC ASC",
     "-ERR exactly one of BYRADIUS and BYBOX can be specified for GEOSEARCH"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYRADIUS 1 m ANY",
     "-ERR the ANY argument requires COUNT argument"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYRADIUS 1 m COUNT 0", "-ERR COUNT must be > 0"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYRADIUS -1 m", "-ERR radius cannot be negative"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYRADIUS x m", "-ERR need numeric radius"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYBOX 1 -1 m", "-ERR height or width cannot be negative"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYBOX x 1 m", "-ERR need numeric width"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYBOX 1 x m", "-ERR need numeric height"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYBOX 1 1 x",
     "-ERR unsupported unit provided. please use M, KM, FT, MI"},
    {"GEOSEARCH {bar}s FROMMEMBER London BYBOX 1 1 m BYRADIUS 1 m", "-ERR syntax error"},
    {"GEOSEARCH {bar}s FROMLONLAT 181 1 BYRADIUS 1 m",
     "-ERR invalid longitude,latitude pair 181.000000,1.000000"},
    {"GEOSEARCHSTORE {bar}t {bar}s FROMMEMBER Palermo BYRADIUS 150 km", ":4"},
    {"ZRANGE {bar}t 0 -1 WITHSCORES",
     "*8\n  $Marsala\n  $3478920874574491\n  $Agrigento\n  $3479030013248308\n  $Palermo\n  "
     "$3479099956230698\n  $Palermo-port\n  $3479099956230698"},
    {"GEOSEARCHSTORE {bar}t {bar}s FROMMEMBER Palermo BYRADIUS 150 km STOREDIST COUNT 3", ":3"},
    {"ZRANGE {bar}t 0 -1", "*3\n  $Palermo\n  $Palermo-port\n  $Marsala"},
    {"GEOSEARCHSTORE {bar}t {bar}s FROMMEMBER Palermo BYRADIUS 150 km WITHDIST",
     "-ERR GEOSEARCHSTORE is not compatible with WITHDIST, WITHHASH and WITHCOORD options"},
    {"GEOSEARCHSTORE {bar}t {bar}none FROMMEMBER Palermo BYRADIUS 150 km", ":0"},
    {"EXISTS {bar}t", ":0"},
    {"GEORADIUS {bar}s 15 37 200 km WITHDIST COUNT 1", "*1\n  *2\n    $Catania\n    $56.4413"},
    {"GEORADIUS {bar}s 15 37 200 km STORE {bar}t", ":5"},
    {"GEORADIUS {bar}s 15 37 200 km STORE {bar}t WITHDIST",
     "-ERR STORE option in GEORADIUS is not compatible with WITHDIST, WITHHASH and WITHCOORD "
     "options"},
    {"GEORADIUS {bar}s 15 37 200 km STORE {bar}t STOREDIST {bar}u", ":5"},
    {"EXISTS {bar}t {bar}u", ":2"},
    {"GEORADIUS_RO {bar}s 15 37 200 km STORE {bar}t", "-ERR syntax error"},
    {"GEORADIUS_RO {bar}s 15 37 100 km", "*1\n  $Catania"},
    {"GEORADIUSBYMEMBER {bar}s Agrigento 100 km", "*3\n  $Agrigento\n  $Palermo\n  $Palermo-port"},
    {"GEORADIUSBYMEMBER {bar}s nowhere 100 km", "-ERR could not decode requested zset member"},
    {"GEORADIUSBYMEMBER {bar}none nowhere x y", "*0"},
    {"GEORADIUSBYMEMBER {bar}none nowhere x y STORE {bar}u", ":0"},
    {"EXISTS {bar}u", ":0"},
    {"GEORADIUSBYMEMBER_RO {bar}s Agrigento 100 km DESC",
     "*3\n  $Palermo\n  $Palermo-port\n  $Agrigento"},
    {"GEORADIUSBYMEMBER_RO {bar}s Agrigento 100 km STORE x", "-ERR syntax error"},
    {"COMMAND GETKEYS GEORADIUS a 1 1 1 m STOREDIST b STORE c", "*3\n  $a\n  $c\n  $b"},
    {"COMMAND GETKEYSANDFLAGS GEOSEARCHSTORE a b FROMMEMBER a BYRADIUS 1 m",
     "*2\n  *2\n    $a\n    *2\n      +OW\n      +update\n  *2\n    $b\n    *2\n      +RO\n      "
     "+access"},
    {"GEOADD {bar}p 0 0 a 0 0 b 0 0 c 0 0 d 0 0 e 0 0 f 0 0 g 0 0 h 0 0 i 0 0 j 0 0 k", ":11"},
    {"GEOSEARCH {bar}p FROMLONLAT 0 0 BYRADIUS 1 m ASC",
     "*11\n  $a\n  $b\n  $c\n  $d\n  $e\n  $f\n  $g\n  $h\n  $i\n  $j\n  $k"},
    {"GEOSEARCH {bar}p FROMLONLAT 0 0 BYRADIUS 1 m DESC",
     "*11\n  $a\n  $b\n  $c\n  $d\n  $e\n  $f\n  $g\n  $h\n  $i\n  $j\n  $k"},
    {"GEOSEARCH {bar}p FROMLONLAT 0 0 BYRADIUS 1 m COUNT 5", "*5\n  $k\n  $b\n  $c\n  $d\n  $e"},
    {"GEOADD {bar}edge 180 1 east -180 1 west 179.9 1 before -179.9 1 after 0 85 north 90 85 "
     "north-90",
     ":6"},
    {"GEOSEARCH {bar}edge FROMLONLAT 179.95 1 BYRADIUS 50 km WITHDIST",
     "*3\n  *2\n    $before\n    $5.5606\n  *2\n    $west\n    $5.5608\n  *2\n    $after\n    "
     "$16.6815"},
    {"GEOSEARCH {bar}edge FROMLONLAT 180 1 BYRADIUS 50 km ASC", "*2\n  $east\n  $before"},
    {"GEOSEARCH {bar}edge FROMLONLAT 0 85 BYBOX 2000 2000 km ASC", "*2\n  $north\n  $north-90"},
    {"GEOSEARCH {bar}edge FROMLONLAT 0 0 BYRADIUS 20000 km ASC WITHDIST",
     "*5\n  *2\n    $north\n    $9454.2355\n  *2\n    $north-90\n    $10010.3670\n  *2\n    "
     "$before\n    $19908.9531\n  *2\n    $after\n    $19908.9531\n  *2\n    $west\n    "
     "$19909.5078"},
};

static void places_answer_as_redis_server_does(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, rows, ARRAY_LENGTH(rows));
    fixture_close(&fixture);
}

/* Which of several places at the same distance comes first, too. */
static void searches_answer_as_redis_server_does(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, searches, ARRAY_LENGTH(searches));
    fixture_close(&fixture);
}

/* It gets a ZADD. */
static void a_replica_holds_the_same_places(void)
{
    Fixture fixture = dialog_open(7, 1, 5000);
    fixture_run(&fixture, 8 * SIM_SEC);
    fixture_call(&fixture, 0, "GEOADD {bar}g 13.361389 38.115556 Palermo");
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect_replica(&fixture, "ZSCORE {bar}g Palermo", "$3479099956230698");
    fixture_call(&fixture, 0, "GEORADIUSBYMEMBER {bar}g Palermo 1 m STORE {bar}near");
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect_replica(&fixture, "ZSCORE {bar}near Palermo", "$3479099956230698");
    fixture_close(&fixture);
}

/* angle.h promises the last digit: these are the sines of 100 digits, rounded. */
static void angles_are_exact(void)
{
    static const struct {
        double angle, sine, cosine;
    } angles[] = {{1e-09, 1e-09, 1.0},
                  {0.1, 0.09983341664682815, 0.9950041652780258},
                  {0.5, 0.479425538604203, 0.8775825618903728},
                  {0.78, 0.7032794192004101, 0.7109135380122773},
                  {0.79, 0.7103532724176078, 0.7038453156522361},
                  {1.0, 0.8414709848078965, 0.5403023058681398},
                  {1.5707963267948966, 1.0, 6.123233995736766e-17},
                  {2.0, 0.9092974268256817, -0.4161468365471424},
                  {2.3, 0.7457052121767203, -0.6662760212798241}};
    for (size_t i = 0; i < ARRAY_LENGTH(angles); i++) {
        CU_ASSERT(angle_sine(angles[i].angle) == angles[i].sine);
        CU_ASSERT(angle_cosine(angles[i].angle) == angles[i].cosine);
    }
    static const double sines[][2] = {{1e-09, 1e-09},
                                      {0.05, 0.050020856805770016},
                                      {0.3, 0.3046926540153975},
                                      {0.69, 0.7614890527476331},
                                      {0.71, 0.7894982093461719},
                                      {0.9, 1.1197695149986342},
                                      {0.999999, 1.5693821131146521},
                                      {0.9999999999999999, 1.5707963118937354}};
    for (size_t i = 0; i < ARRAY_LENGTH(sines); i++)
        CU_ASSERT(angle_of_sine(sines[i][0]) == sines[i][1]);
}

void test_places_suite(void)
{
    CU_pSuite suite = CU_add_suite("places", NULL, NULL);
    CU_add_test(suite, "places answer as redis-server does", places_answer_as_redis_server_does);
    CU_add_test(suite, "searches answer as redis-server does",
                searches_answer_as_redis_server_does);
    CU_add_test(suite, "angles are exact", angles_are_exact);
    CU_add_test(suite, "a replica holds the same places", a_replica_holds_the_same_places);
}
