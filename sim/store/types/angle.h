/* angle.h -- sines and their reverse, as exact as a double can tell them.
 *
 * C libraries differ in the last digit of a sine, and GEOSEARCHSTORE shows every digit of a distance. So the functions
 * here use only operations whose results IEEE 754 prescribes, with about 100 bits where it matters: every machine gets
 * the same result, which is that of glibc nearly always. */
#ifndef STORE_ANGLE_H
#define STORE_ANGLE_H

double angle_sine(double angle);   /* from 0 to PI */
double angle_cosine(double angle); /* up to 3/4 of PI, on either side of 0 */
double angle_of_sine(double sine); /* from 0 to 1, or beyond by rounding */

#endif
