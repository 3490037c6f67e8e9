# shellcheck shell=sh
# Reads the table of dependencies and runs its checks. Sourced by scripts that have set `table` to its path.

# has_program NAME. `command -v` would also accept a keyword such as `time`.
has_program() {
    folders=$PATH:
    while [ -n "$folders" ]; do
        [ ! -f "${folders%%:*}/$1" ] || [ ! -x "${folders%%:*}/$1" ] || return 0
        folders=${folders#*:}
    done
    return 1
}

find_modules='import importlib.util, sys; sys.exit(not all(map(importlib.util.find_spec, sys.argv[1].split(","))))'

# installed_version CHECK: fails if the check names no version, or if its subject is not installed.
installed_version() {
    subject=${1#*:}
    case $1 in
    version:gcc*) ${CC:-gcc} -dumpversion ;;
    version:node*) node -p process.versions.node ;;
    library:*">="*) pkg-config --modversion "${subject%>=*}" ;;
    *) return 1 ;;
    esac 2>/dev/null
}

# passes CHECK
passes() {
    name=${1#*:}
    case $1 in
    compiler) echo '#include <stdio.h>' | ${CC:-gcc} -E -x c - ;;
    version:gcc*) # another compiler needs the parts of C23 that the sources use, of which #embed is the newest
        printf '#if !defined __has_embed || (!defined __clang__ && __GNUC__ < %s)\n#error\n#endif\n' "${name#*>=}" |
            ${CC:-gcc} -std=c23 --embed-dir=. -E -x c -
        ;;
    version:node*) version=$(installed_version "$1") && [ "${version%%.*}" -ge "${name#*>=}" ] ;;
    program:*) has_program "$name" ;;
    library:*">="*) pkg-config --atleast-version="${name#*>=}" "${name%>=*}" ;;
    library:*) pkg-config --exists "$name" ;;
    source:*) [ -n "$(ls "$(pkg-config --variable=prefix "$name")/src/$name")" ] ;;
    font:*) fc-list --quiet "$name" ;;
    system:*) command -p python3 -c "$find_modules" "$name" ;;
    python:*) passes "system:$name" || python3 -c "$find_modules" "$name" ;; # a version manager may hide the first
    decorations) [ -n "$(ls "$(pkg-config --variable=libdir libdecor-0)/libdecor")" ] ;;
    sanitizers) ls "$(clang-22 -print-resource-dir)"/lib/*/libclang_rt.asan* ;;
    *) return 1 ;;
    esac >/dev/null 2>&1
}

conda_program() {
    for candidate in micromamba mamba conda; do
        if has_program $candidate; then echo $candidate && return 0; fi
    done
    return 1
}

# An active conda environment counts only if it provides the build tools, since many shells activate one that has
# nothing to do with C.
builds_in_conda() { [ -n "${CONDA_PREFIX:-}" ] && [ -x "$CONDA_PREFIX/bin/pkg-config" ]; }

# Prints the package manager of this system, or nothing.
package_manager() {
    if builds_in_conda; then
        echo conda
        return
    fi
    for candidate in apt-get dnf pacman brew; do
        if has_program $candidate; then echo "${candidate%-get}" && return; fi
    done
}

# rows MANAGER GROUP...: prints "CHECK PACKAGES" for each row that is in one of the groups.
rows() {
    awk -v manager="$1" -v wanted=" $* " '
        BEGIN { split("apt dnf pacman brew conda", names); for (i in names) column[names[i]] = i + 2 }
        /^#/ || NF == 0 { next }
        {
            packages = (manager in column) && column[manager] <= NF ? $column[manager] : "-"
            for (i = split($1, groups, ","); i > 0; i--)
                if (index(wanted, " " groups[i] " ")) { print $2, packages; next }
        }' "${table:?}"
}

# missing MANAGER GROUP...: those of these rows whose check fails. Installing the package of something that is too old
# would not help, so its row becomes "old:NAME>=VERSION - INSTALLED".
missing() {
    rows "$@" | while read -r check packages; do
        if passes "$check" </dev/null; then continue; fi
        if installed=$(installed_version "$check" </dev/null); then
            echo "old:${check#*:} - $installed"
        else
            echo "$check $packages"
        fi
    done
}

# Turns rows on standard input into one line that has each of their packages once.
package_names() {
    awk 'NF && $2 != "-" {
        count = split($2, names, ",")
        for (i = 1; i <= count; i++) if (!seen[names[i]]++) line = line (line ? " " : "") names[i]
    } END { print line }'
}
