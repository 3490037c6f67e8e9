/* headings.c -- see headings.h. The word lists here are in lower case and without punctuation, as from words_fold. */
#include "lua/classroom/grading/headings.h"

#include "lua/classroom/grading/words.h"

#include <stdlib.h>
#include <string.h>

/* The words by which a heading reveals what its column holds. The first row with a word in the heading applies. */
static const struct {
    HeadingRole role;
    const char *words;
} roles[] = {
    {ROLE_EMAIL,
     "email|mail|emailadresse|mailadres|mailadresse|courriel|correo|e post|e postadress|"
     "почты|почта|メール|メールアドレス|电子邮件地址|电子邮件|이메일"},
    {ROLE_TIME, "timestamp|time|date|started|completed|submitted|duration|modified|zeitstempel|"
                "datum|startzeit|fertigstellungszeit|zeit|zeitpunkt|begonnen|beendet|dauer|"
                "horodateur|heure|commencé|terminé|marca temporal|fecha|hora|tijdstempel|"
                "informazioni cronologiche|sygnatura czasowa|времени|время|"
                "タイムスタンプ|时间戳记|"
                "타임스탬프"},
    {ROLE_OTHER, "class|group|section|course|quiz|team|room|seat|semester|year|institution|"
                 "department|state|status|grade|score|points|earnedpoints|total|attempt|correct|"
                 "incorrect|right answer|feedback|comment|comments|note|notes|itemid|itemtype|"
                 "klasse|gruppe|kurs|punkte|gesamtpunktzahl|punktzahl|bewertung|kommentar|"
                 "richtige antwort|classe|groupe|état|clase|grupo|estado|puntuación|calificación"},
    {ROLE_LOGIN,
     "username|user name|login|user id|sis id|sisid|student id|student number|student no|"
     "id number|matr|matrikel|matrikelnummer|matriculation|matricule|matrícula|"
     "nutzername|benutzername|anmeldename|id nummer|utilisateur|usuario"},
    {ROLE_FIRST_NAME, "first name|firstname|given name|forename|vorname|prénom|prenom|voornaam|"
                      "förnamn|fornavn|etunimi|imię|imie|jméno|keresztnév|имя|όνομα|名"},
    {ROLE_LAST_NAME, "last name|lastname|surname|family name|nachname|familienname|nom de famille|"
                     "apellido|apellidos|cognome|sobrenome|apelido|achternaam|efternamn|etternavn|"
                     "efternavn|sukunimi|nazwisko|příjmení|vezetéknév|soyadı|фамилия|επώνυμο|姓"},
    {ROLE_NAME, "name|names|fullname|studentname|student|participant|pupil|learner|teilnehmer|"
                "schüler|studierende|nom|étudiant|élève|nombre|alumno|estudiante|nome|aluno|naam|"
                "namn|navn|nimi|név|adı|фио|студент|姓名|氏名|名前|이름"},
    {ROLE_ID, "id|no|nr|number|nummer"},
};
static const char responses[] =
    "response|answer|antwort|réponse|reponse|respuesta|risposta|resposta|"
    "antwoord|svar|vastaus|odpowiedź|odpověď|ответ|解答|回答|答案";
static const char question_words[] =
    "question|q|exercise|task|problem|frage|aufgabe|exercice|pregunta|"
    "domanda|questão|pergunta|vraag|fråga|pytanie|вопрос|問題";
static const char summaries[] =
    "overall average|group average|average|mean|median|total|sum|points possible|"
    "gesamtdurchschnitt|gruppendurchschnitt|durchschnitt|mittelwert|summe|gesamt|moyenne générale|"
    "moyenne globale|moyenne du groupe|moyenne|promedio general|promedio|media generale|"
    "média geral|algemeen gemiddelde|общее среднее";

static const char digits[] = "0123456789";

/* Skips the numbering before a question, as in "4711 who", "q1 who" or "question 1 who"; returns `words` if none. */
static const char *after_label(const char *words, HeadingRole *role, uint32_t *number)
{
    Text first = {0};
    size_t size = strcspn(words, " 0123456789");
    text_append_bytes(&first, words, (uint32_t)size);
    *role = words_are_any(text_chars(&first), responses)        ? ROLE_RESPONSE
            : words_are_any(text_chars(&first), question_words) ? ROLE_QUESTION
                                                                : ROLE_UNKNOWN;
    text_deinit(&first);
    *number = 0;
    if (size > 0 && *role == ROLE_UNKNOWN) return words;
    const char *at = words + size + (words[size] == ' ');
    if (strspn(at, digits) < 7) *number = (uint32_t)strtoul(at, NULL, 10);
    at += strspn(at, digits);
    return at + (*at == ' ');
}

static HeadingRole role_of_words(const char *words, uint32_t *number)
{
    HeadingRole role;
    if (*after_label(words, &role, number) == '\0' && role != ROLE_UNKNOWN) return role;
    *number = 0;
    if (words_are_any(words, "first|given")) return ROLE_FIRST_NAME;
    if (words_are_any(words, "last|family")) return ROLE_LAST_NAME;
    if (words_contain_any(words, "first and last|vor und nachname|your name|full name"))
        return ROLE_NAME;
    for (size_t i = 0; i < ARRAY_LENGTH(roles); i++) {
        if (words_contain_any(words, roles[i].words)) return roles[i].role;
    }
    return ROLE_UNKNOWN;
}

HeadingRole heading_role(const char *heading, uint32_t *number)
{
    Text folded = {0};
    words_fold(heading, &folded);
    const char *words = text_chars(&folded);
    HeadingRole role = role_of_words(words, number);
    /* A heading that is a sentence describes the student only if it says "you" or "your": "What is your name?" */
    bool is_sentence = strchr(heading, '?') || words_count(words) > 5;
    if (is_sentence && !words_contain_any(words, "your|you|dein|deine|ihr|ihre|votre|ton|tu|su"))
        role = ROLE_UNKNOWN;
    text_deinit(&folded);
    return role;
}

/* --- questions --- */

/* Returns whether the heading is the exercise's name plus a remark: "share (%)", "share: Why?", "share in percent". */
static bool is_name_with_remark(const char *heading, const char *bare, const char *name)
{
    if (words_find(bare, name) != bare) return false;
    const char *rest = bare + strlen(name) + (bare[strlen(name)] == ' ');
    Text before = {0}, folded = {0};
    const char *mark = strpbrk(heading, "(:");
    if (mark) text_append_bytes(&before, heading, (uint32_t)(mark - heading));
    words_fold(text_chars(&before), &folded);
    bool is_remark = strcmp(text_chars(&folded), name) == 0 || words_find(rest, "in") == rest;
    text_deinit(&before);
    text_deinit(&folded);
    return is_remark;
}

/* Returns whether the heading `bare` is the question `text`, shortened or extended as quiz forms do. */
static bool is_part(const char *bare, const char *text)
{
    uint32_t count = words_count(bare);
    if (count >= 2 && strlen(bare) >= 12 && strncmp(text, bare, strlen(bare)) == 0) return true;
    return (count >= 3 && words_find(text, bare)) ||
           (words_count(text) >= 3 && words_find(bare, text));
}

static HeadingMatch match_words(const char *heading, const char *words, const char *name,
                                const char *text)
{
    HeadingRole role;
    uint32_t number;
    if (*words == '\0') return MATCH_NONE;
    if (strcmp(words, name) == 0 || strcmp(words, text) == 0) return MATCH_EXACT;
    const char *bare = after_label(words, &role, &number);
    /* A heading such as "Who wins? [Score]" is not the question itself. */
    if (*bare == '\0' || heading[strlen(heading) - 1] == ']') return MATCH_NONE;
    if (strcmp(bare, name) == 0 || strcmp(bare, text) == 0 ||
        is_name_with_remark(heading, bare, name))
        return MATCH_DECORATED;
    return is_part(bare, text) || is_part(words, text) ? MATCH_PART : MATCH_NONE;
}

HeadingMatch heading_match(const char *heading, const Question *question)
{
    if (*heading == '\0' || strlen(heading) > HEADING_SIZE_MAX) return MATCH_NONE;
    if (words_same(heading, text_chars(&question->name)) ||
        words_same(heading, text_chars(&question->question)))
        return MATCH_EXACT;
    Text words = {0}, name = {0}, text = {0};
    words_fold(heading, &words);
    words_fold(text_chars(&question->name), &name);
    words_fold(text_chars(&question->question), &text);
    HeadingMatch match =
        match_words(heading, text_chars(&words), text_chars(&name), text_chars(&text));
    text_deinit(&words);
    text_deinit(&name);
    text_deinit(&text);
    return match;
}

bool heading_accompanies(const char *heading, const char *other)
{
    size_t size = strlen(other), whole = strlen(heading);
    if (size == 0 || whole < size + 4) return false;
    if (strncmp(heading, other, size) == 0)
        return strncmp(heading + size, " [", 2) == 0 && heading[whole - 1] == ']';
    const char *dash = strstr(heading, " - ");
    const char *wide = strstr(heading, " \xe2\x80\x93 ");
    return (dash && strcmp(dash + 3, other) == 0) || (wide && strcmp(wide + 5, other) == 0);
}

bool heading_is_summary(const char *cell)
{
    Text words = {0};
    words_fold(cell, &words);
    bool is_summary = words_are_any(text_chars(&words), summaries);
    text_deinit(&words);
    return is_summary;
}
