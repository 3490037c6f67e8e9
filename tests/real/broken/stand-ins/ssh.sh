#!/bin/sh
# Stands in for `ssh IP systemctl ...`: the operator of operator_shell.py does the step.
echo "Now start or resume $1. The script waits."
