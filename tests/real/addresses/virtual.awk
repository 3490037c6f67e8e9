# A story as calls of the functions in virtual.lua.
/^#/ || !NF { next }
$1 == "wait" { printf "wait \"%ss\"\n", $2; next }
{
    line = $1 "("
    for (i = 2; i <= NF; i++) {
        number = $i ~ /^[0-9]+$/ && ($1 != "config" || i == 2)
        line = line (i > 2 ? ", " : "") (number ? $i : "\"" $i "\"")
    }
    print line ")"
}
