/* elementary.h -- These functions compute exp, log, pow and the trigonometric functions with the same bits on every
 * machine, so that scripts that use them stay deterministic.
 *
 * The results of a C library differ in the last bit between libraries, versions and processors. These
 * functions use only operations whose results IEEE 754 prescribes, and compute with about 70 bits. So
 * a result is nearly always the correctly rounded one, as that of glibc is. Special values are as in
 * C; a NaN has its sign bit set. */
#ifndef BASE_ELEMENTARY_H
#define BASE_ELEMENTARY_H

double elementary_exp(double x);
double elementary_log(double x);
double elementary_log2(double x);
double elementary_log10(double x);
double elementary_pow(double x, double y);

double elementary_sin(double x);
double elementary_cos(double x);
double elementary_tan(double x);
double elementary_asin(double x);
double elementary_acos(double x);
double elementary_atan(double x);
double elementary_atan2(double y, double x);

double elementary_sinh(double x);
double elementary_cosh(double x);
double elementary_tanh(double x);

#endif
