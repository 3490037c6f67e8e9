# Groups source files into units, each of which is compiled as one file, and prints the groups as variables for make.
#   awk -f .packaging/units.awk -v hot=FILE -v apart='SOURCE...' SOURCE...
#
# Files share a unit if they are in the same folder, are both hot or both not, are both in `apart` or both not, and do not
# declare the same name at file scope, either themselves or in a header. Declarations are recognized by the layout that
# clang-format gives them. If one is missed, the unit does not compile, and .packaging/compile_unit.sh compiles its files
# separately.

function declare(file, name) {
    if (name == "" || (file, name) in is_declared) return
    is_declared[file, name] = 1
    names[file] = names[file] " " name
    declarations[name]++
    if (name ~ POSIX_NAMES) is_alone[file] = 1
}

# Declares each identifier of the text that is directly followed by one of these characters.
function declare_before(file, text, characters,    name) {
    while (match(text, "[A-Za-z_][A-Za-z0-9_]* ?[" characters "]")) {
        name = substr(text, RSTART, RLENGTH - 1)
        text = substr(text, RSTART + RLENGTH)
        sub(/ $/, "", name)
        declare(file, name)
    }
}

# A line that begins in the first column, without its comment.
function scan_declaration(file, line) {
    if (line ~ /^(typedef )?struct [A-Za-z0-9_]+( [A-Za-z0-9_]+)?;/) return # may be repeated
    gsub(/(ARRAY_OF|__attribute__)\([^)]*\)+/, "", line)
    sub(/\(\*(const )?/, " ", line)
    if (match(line, /^[^=]*[A-Za-z0-9_]\)?\(/)) sub(/\)?\(.*/, ";", line)
    gsub(/=[^,;]*/, ";", line)
    declare_before(file, line, ",;{[")
}

function scan(file,    line, rest, is_header, has_macro, in_enum, words) {
    if (file in lines) return
    lines[file] = 0
    is_header = file !~ /\.c$/
    while ((getline line < file) > 0) {
        lines[file]++
        sub(/^\[\[[a-z_]+\]\] /, "", line)
        if ((!in_enum && line !~ /^[#}A-Za-z]/) || line ~ /^static_assert/) continue
        sub(/ *\/\*.*/, "", line)
        if (line ~ /^(typedef )?enum /) sub(/ : [a-z0-9_ ]*[a-z]/, "", line) # a fixed underlying type
        if (line ~ /^#include/) {
            split(line, words, /[<">]/)
            if (line ~ /\.h"/) includes[file] = includes[file] " " words[2]
            # A generated file has its own rule, and a macro can configure a library only before its first use.
            if (line ~ /\.(inc|c)[">]/ || (has_macro && line ~ /</)) is_alone[file] = 1
        } else if (line ~ /^#define /) {
            split(line, words, /[ (]+/)
            has_macro = 1
            macros[file] = macros[file] " " words[2]
        } else if (line ~ /^#undef /) {
            is_undefined[file, substr(line, 8)] = 1
        } else if (in_enum || line ~ /^(typedef )?enum [A-Za-z0-9_ ]*[{]/) {
            in_enum = line !~ /[}]/
            sub(/^ *\*.*/, "", line)
            sub(/^(typedef )?enum/, "", line)
            gsub(/= *[^,}]*/, "", line)
            declare_before(file, line ",", ",;{}")
        } else if (line ~ /^static [^(;={]*$/ && (getline rest < file) > 0) {
            scan_declaration(file, line " " rest)
        } else if (line ~ /^(static|constexpr|typedef|struct [A-Za-z0-9_]+ [{]|union|[}] )/ || (is_header && line ~ /^[A-Za-z]/)) {
            scan_declaration(file, line)
        }
    }
    close(file)
    if (is_header) declare_macros(file, 1)
}

# Scans the file and all that it includes, and appends the new ones to closure[source].
function add_to_closure(source, file,    count, headers, i) {
    if ((source, file) in is_included) return
    is_included[source, file] = 1
    closure[source] = closure[source] " " file
    scan(file)
    count = split(includes[file], headers)
    for (i = 1; i <= count; i++) add_to_closure(source, headers[i])
}

# The names of a file that another file declares too.
function ambiguous_names(file,    count, all, i) {
    if (!(file in ambiguous)) {
        ambiguous[file] = ""
        count = split(names[file], all)
        for (i = 1; i <= count; i++) if (declarations[all[i]] > 1) ambiguous[file] = ambiguous[file] " " all[i]
    }
    return ambiguous[file]
}

# Returns whether the source fits into the unit. With `adds`, it records the names of the source there.
function fits(unit, source, adds,    file_count, files, count, list, i, j) {
    file_count = split(closure[source], files)
    for (i = 1; i <= file_count; i++) {
        count = split(ambiguous_names(files[i]), list)
        for (j = 1; j <= count; j++) {
            if (adds) owner[unit, list[j]] = files[i]
            else if ((unit, list[j]) in owner && owner[unit, list[j]] != files[i]) return 0
        }
    }
    return 1
}

# The macros of a source are undefined after it, so they can conflict only with those of a header.
function declare_macros(file, is_header,    count, list, i) {
    count = split(macros[file], list)
    for (i = 1; i <= count; i++) {
        if (is_header && !((file, list[i]) in is_undefined)) in_header[list[i]] = 1
        if (list[i] in in_header) declare(file, list[i])
    }
}

# Adds the source to the first unit of its group into which it fits. The hot files of a folder of the simulator include
# those of its subfolders, so that the compiler can inline between them.
function place(source,    folder, group, i, unit) {
    folder = source
    sub(/\/[^\/]*$/, "", folder)
    if (source in is_hot && folder ~ /^sim\/[a-z]+\// && folder !~ /^sim\/analysis/) sub(/\/[^\/]*$/, "", folder)
    group = folder "/unit" (source in is_hot ? "-hot" : "") (source in is_apart ? "-apart" : "")
    for (i = 1; ; i++) {
        unit = group "-" i
        if (!(unit in members)) {
            units[++unit_count] = unit
            break
        }
        if (size[unit] + lines[source] <= LINES_MAX && fits(unit, source, 0)) break
    }
    fits(unit, source, 1)
    members[unit] = members[unit] " " source
    size[unit] += lines[source]
}

# The name of a unit ends in a checksum of its members, so that make compiles it again when they change.
function checksum(text,    sum, i) {
    for (i = 1; i <= length(text); i++) sum = (sum * 67 + index("abcdefghijklmnopqrstuvwxyz0123456789_/ .", substr(text, i, 1))) % 999983
    return sum
}

BEGIN {
    # System headers are not scanned, so a file that declares one of these names is compiled alone.
    POSIX_NAMES = "^(accept|access|bind|close|connect|link|listen|open|pause|read|recv|send|sleep|wait|write)$"
    LINES_MAX = 8000 # limits the time that one edit costs
    while ((getline line < hot) > 0) is_hot[line] = 1
    for (i = split(apart, list); i > 0; i--) is_apart[list[i]] = 1
    for (i = 1; i < ARGC; i++) add_to_closure(ARGV[i], ARGV[i])
    for (i = 1; i < ARGC; i++) declare_macros(ARGV[i], 0)
    for (i = 1; i < ARGC; i++) if (!(ARGV[i] in is_alone)) place(ARGV[i])
    for (i = 1; i <= unit_count; i++) {
        unit = units[i] "-" checksum(members[units[i]])
        if (split(members[units[i]], list) > 1) printf "UNITS += %s\nFILES_%s :=%s\n", unit, unit, members[units[i]]
    }
}
