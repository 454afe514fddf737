# Keeps only the listed settings of a Patroni, Galera or Veritas configuration, and empties all other lines.
# Prints nothing if the file describes no cluster. The input ends with one added line break.
BEGIN {
    W = "A-Za-z0-9_\200-\377"; SPACE = "[ \t\r\f\v]"
    PLAIN = "[\"']?[]" W "./:,@?=&[ -]*[\"']?"
    left_at = -1
}

NR == 1 && index($0, "\357\273\277") == 1 { $0 = substr($0, 4) }
{ kept[NR] = kind == "patroni" ? patroni($0) : kind == "veritas" ? veritas($0) : galera($0) }

END { for (i = 1; is_cluster && i <= NR; i++) printf "%s%s", (i > 1 ? "\n" : ""), kept[i] }

# What is indented below a line that is left out, or below a value, is left out too.
function patroni(line,    depth, name, value) {
    if (line ~ ("^" SPACE "*(#|$)")) return ""
    depth = match(line, "[^ \t\r\f\v]") - 1
    if (left_at >= 0 && depth > left_at) return ""
    left_at = depth
    sub(SPACE "#.*", "", line); sub(SPACE "+$", "", line)
    if (line !~ ("^ *[" W "]+ *:( +" PLAIN ")?$")) return ""
    name = line; sub("^ *", "", name); sub(" *:.*", "", name)
    value = substr(line, index(line, ":") + 1); sub("^ +", " ", value)
    if (value == "" && name !~ /^(@PATRONI_SECTIONS@)$/) return ""
    if (value != "" && name !~ /^(@PATRONI_VALUES@)$/) return ""
    if (value == "") left_at = -1
    if (name == "scope" && depth == 0) is_cluster = 1
    return substr(line, 1, depth) name ":" value
}

# The kind `mysqld` is for a node that is known to run Galera, where a file counts without a setting of Galera.
function galera(line,    allowed) {
    sub("#.*", "", line); sub("^" SPACE "+", "", line); sub(SPACE "+$", "", line)
    allowed = "wsrep[_-](on|(@GALERA_NAMES@)" SPACE "*=" SPACE "*" PLAIN ")"
    allowed = allowed "|(@LIMITED_NAMES@)(" SPACE "*=" SPACE "*[\"']?[" W ",]+[\"']?)?"
    if (match(tolower(line), "^([[][" W ".-]+[]]|[!?]includedir)")) return substr(line, 1, RLENGTH)
    if (tolower(line) !~ ("^(loose[_-])?(" allowed ")$")) return ""
    if (kind == "mysqld" || tolower(line) ~ /wsrep/) is_cluster = 1
    return line
}

# A keyword without a name tells the reader that its list of systems may be incomplete.
function veritas(line,    keyword, name) {
    if (line !~ /^[ \t]*(include|cluster|system|group)([ \t\r]*$|[ \t]+[^ \t=@]|")/) return ""
    is_cluster = 1
    match(line, /[a-z]+/); keyword = substr(line, RSTART, RLENGTH); line = substr(line, RSTART + RLENGTH)
    name = "(\"[^\"]+\"|[" W ".-]+)"
    if (line !~ ("^[ \t]+" name "[ \t\r]*([(]|//|$)")) return keyword
    match(line, name)
    return keyword " " substr(line, RSTART, RLENGTH) (keyword == "include" ? "" : " ( )")
}
