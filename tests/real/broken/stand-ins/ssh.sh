#!/bin/sh
# Stands in for `ssh IP systemctl ...`: the operator of operator_shell.py does the step.
printf 'Now start or resume %s. Type yes to continue: ' "$1"
read -r _
