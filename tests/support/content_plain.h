/* content_plain.h -- the content of a screen as plain text. */
#ifndef TESTS_CONTENT_PLAIN_H
#define TESTS_CONTENT_PLAIN_H

#include "viz/screens/lesson/content.h"

/* Appends the texts without markup, a line each. */
void content_append_plain(const Content *content, Text *out);

#endif
