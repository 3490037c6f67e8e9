#!/bin/sh
# The coverage tables and their page in the manual agree with the recordings of real servers and with virtual nodes.
#   tests/e2e/coverage.sh BUILD
exec tests/real/coverage/coverage_tables.py check "$1"
