/* content_plain.h -- This function turns the content of a screen into plain text, which tests can search. */
#ifndef TESTS_CONTENT_PLAIN_H
#define TESTS_CONTENT_PLAIN_H

#include "viz/screens/surface/content.h"

/* Appends the texts without markup, a line each. */
void content_append_plain(const Content *content, Text *out);

#endif
