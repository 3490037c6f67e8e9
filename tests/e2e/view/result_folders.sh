#!/bin/sh
# `slotscope render` of the folders of drills and sweeps.
#   tests/e2e/view/result_folders.sh BUILD
set -u
folders=$PWD/tests/viz/folders
suite=result_folders
. tests/e2e/wants.sh

for name in sweep drill during; do
    for format in png pdf svg; do
        wants 0 render "$folders/$name" -o "$name.$format"
        holds "$name.$format is empty" test -s "$name.$format"
    done
done

cp "$folders/during/scenario.lua" reshard.lua
wants 1 drill reshard.lua --during --faults source --seeds 1..2 -o source
wants 0 render source -o source.pdf
echo 'if' >>source/scenario.lua
wants 0 render source -o broken.pdf
if command -v pdftotext >/dev/null; then
    pdftotext source.pdf source.txt
    pdftotext broken.pdf broken.txt
    holds "the undisturbed run counts as a fault" grep -q '1 fault, 2 seeds each' source.txt
    holds "the figure does not show the operation" grep -q 'of 100 slots moved' source.txt
    holds "the screen does not say why the run is missing" grep -q 'scenario.lua:[0-9]' broken.txt
else
    skip "the texts of a drill's screen need pdftotext"
fi

verdict "result folders"
