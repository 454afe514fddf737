# ---- Running commands and reading files ----

NL='
'
# Separates the fields of an entry: name, command or path, outcome, reason, exit code, seconds, bytes, hash, redactions.
US=$(printf '\037')

# item NAME [--limit SECONDS] [--cluster] [--login] [--may-be-empty] [--needs NAME [--only-if PATTERN]] [--keep PATTERN]
# [--expected-with NAME]: begins an item. Fails if what it needs was not found.
item() {
    item_name=$1 limit=20 shows_cluster='' logs_in='' needed='' may_be_empty='' keep='' expected='' given_paths=''
    ways=0 settled='' no_more_commands='' programs='' saved='' failures='' last_failure='' first_absent='' absent_ways=''
    shift
    while [ $# -gt 0 ]; do
        case $1 in
            --limit) limit=$2 && shift ;;
            --cluster) shows_cluster=yes ;;
            --login) logs_in=yes ;;
            --may-be-empty) may_be_empty=yes ;;
            --keep) keep=$2 && shift ;;
            --only-if) if grep -qE "$2" "$ROOT$needed"; then shift; else return 1; fi ;;
            --expected-with) case $found in *"$NL$2$US"*) expected=$login ;; esac && shift ;;
            --needs)
                case $found in *"$NL$2$US"*) ;; *) return 1 ;; esac
                needed=${found#*"$NL$2$US"} && needed=${needed%%"$NL"*} && shift ;;
        esac
        shift
    done
    if [ -n "$time_limit" ] && [ "$time_limit" -lt "$limit" ]; then limit=$time_limit; fi
}

# Records what was collected and the failures that remain of interest; otherwise the last failure, or that nothing was found.
end_item() {
    if [ -z "$saved" ]; then
        printf '%s\n' "${last_failure:-${first_absent%%"$US"*}$US$absent_ways${US}not-here$US${first_absent#*"$US"}}"
        return
    fi
    if [ -n "$shows_cluster" ]; then cluster_found=yes; fi
    printf '%s' "$saved"
    instead=${saved#*"$US"} && instead="; \`${instead%%"$US"*}\` was collected instead"
    if [ "$ways" = 1 ]; then instead=''; fi
    printf '%s' "$failures" > "$work/failures"
    while IFS=$US read -r name how outcome reason rest; do
        case $saved in
            files/*) printf '%s\n' "$name$US$how$US$outcome$US$reason$instead$US$rest" ;;
            *) case $how in /*) printf '%s\n' "$name$US$how$US$outcome$US$reason$US$rest" ;; esac ;;
        esac
    done < "$work/failures"
} >> "$work/entries"

# Begins one way to collect the item. Fails if an earlier way has succeeded.
next_way() {
    ways=$((ways + 1)) code='' seconds=0
    [ -z "$settled" ] && settled=yes
}

# Sets `text` to its argument, with a question mark for each character that is not printable ASCII.
printable() {
    case $1 in *[!\ -~]*) text=$(printf '%s' "$1" | tr -c ' -~' '?') ;; *) text=$1 ;; esac
}

# The next three functions record the result for `name` and `how`.
absent() {
    settled=''
    first_absent=${first_absent:-$name$US$1}
    case " or $absent_ways or " in *" or $how or "*) ;; *) absent_ways=${absent_ways:+$absent_ways or }$how ;; esac
}

missed() {
    printable "$2"
    settled='' last_failure=$name$US$how$US$1$US$text$US$code$US$seconds
    failures=$failures$last_failure$NL
    if [ "$1" = not-asked ]; then found=$found$item_name$US$how$NL; fi
    # If one command timed out, its alternative would too. A failed login is not retried.
    if [ "$1" = timed-out ] || [ -n "$logs_in" ]; then no_more_commands=yes; fi
}

save() {
    if [ -n "$keep" ] && [ -n "$can_redact" ]; then
        KEEP="^($keep)" awk '{ print match($0, ENVIRON["KEEP"]) ? substr($0, 1, RLENGTH) : "" }' < "$1" > "$work/kept"
        set -- "$work/kept"
        if ! has_text "$1"; then absent 'there is nothing to read' && return; fi
    fi
    if [ -z "$can_redact" ] || ! redact "$1"; then
        missed failed "\`$how\` was left out, because redaction could not run"
        return
    fi
    file=$work/bundle/$host/$name
    if ! { mkdir -p "${file%/*}" && mv "$work/clean" "$file" && digest=$(sha256sum < "$file"); }; then
        fail 1 "\`$work\` cannot be written" 'free some space, or set TMPDIR to another folder'
    fi
    read -r count < "$work/count"
    saved=$saved$name$US$how${US}collected$US$US$code$US$seconds$US$(($(wc -c < "$file")))$US${digest%% *}$US$count$NL
    found=$found$item_name$US$how$NL
    case $item_name in
        '@PACEMAKER_NODE@') cat "$file" >> "$work/pacemaker" ;;
        '@PATRONI@') cat "$file" >> "$work/patroni" ;;
        '@GALERA@') cat "$file" >> "$work/galera" ;;
        '@ADDRESSES@') cat "$file" >> "$work/addresses" ;;
    esac
}

# limited SECONDS COMMAND...: runs a command in a session of its own, without a terminal, and ends that session afterwards.
# Sets `code`, which stays empty at the time limit. The output goes to `out` and `err`.
limited() {
    : > "$work/code"
    rm -f "$work/ended"
    setsid sh -c '
        work=$1 bytes=$2 root=$3 seconds=$4
        shift 4
        cd "$root/"
        { sleep "$seconds"; trap "" TERM; kill -TERM -$$; kill -KILL $$; } &
        # A command may still write while it cleans up.
        keep() { trap "" TERM; head -c "$1" > "$work/$2"; cat > /dev/null; }
        { { "$@" < "$work/in" 3>&-; echo $? > "$work/ended"; } 2>&3 | keep "$bytes" out; } 3>&1 | keep 65536 err
        mv "$work/ended" "$work/code"
        kill -KILL -$$' sh "$work" "$((BYTES_MAX + 1))" "$ROOT" "$@" > /dev/null 2>&1 &
    running=$!
    wait "$running" 2> /dev/null
    read -r code < "$work/code" || end_after_grace
    running=''
}

# Waits for the running session to act on SIGTERM, then kills what is left. A killed rpm leaves locks in its database.
end_after_grace() {
    waited=0
    while kill -0 "-$running"; do
        if [ "$waited" -ge "$GRACE_S" ]; then kill -KILL "-$running"; break; fi
        sleep 1
        waited=$((waited + 1))
    done
} 2> /dev/null

# Writes the redacted text of a file to `clean`, and the number of redactions to `count`.
redact() {
    : > "$work/count"
    { tr -d '\000' < "$1" && echo; } > "$work/in" || return
    code_before=$code
    limited 60 awk -v count_file="$work/count" -f "$work/redact.awk"
    redaction=$code code=$code_before
    [ "$redaction" = 0 ] && [ -s "$work/count" ] && mv "$work/out" "$work/clean"
}

has_text() { grep -q '[^[:space:]]' "$1"; }

too_large() { [ "$(wc -c < "$1")" -gt "$BYTES_MAX" ]; }

# Adds a word to `line`, quoted for a shell.
add_quoted() {
    case $1 in
        *\'*[\"\$\`\\!]* | *[\"\$\`\\!]*\'*) line="$line '$(printf '%s' "$1" | sed "s/'/'\"'\"'/g")'" ;;
        *\'*) line="$line \"$1\"" ;;
        '' | *[!A-Za-z0-9_@%+=:,./-]*) line="$line '$1'" ;;
        *) line="$line $1" ;;
    esac
}

# Sets `line` and `how` to a command line, with its input.
describe() {
    line=''
    if [ -n "$input" ]; then line=' echo' && add_quoted "$input" && line="$line |"; fi
    for word in "$@"; do add_quoted "$word"; done
    line=${line# }
    printable "$line" && how=$text
}

is_on_path() {
    rest=$command_path:
    while [ -n "$rest" ]; do
        if [ -f "${rest%%:*}/$1" ] && [ -x "${rest%%:*}/$1" ]; then return 0; fi
        rest=${rest#*:}
    done
    return 1
}

# run [--exit-codes CODES] [--input TEXT] [--variables PREFIXES] [--adds TEXT] NAME PROGRAM [ARGUMENT...]
# Runs a program from each place that `look_in` found, or else from PATH.
run() {
    exit_codes=0 input='' prefixes='' adds='' places=$programs programs=''
    next_way || return 0
    if [ -n "$no_more_commands" ]; then settled='' && return; fi
    while :; do
        case $1 in
            --exit-codes) exit_codes=$2 ;;
            --input) input=$2 ;;
            --variables) prefixes=$2 ;;
            --adds) adds=$2 ;;
            *) break ;;
        esac
        shift 2
    done
    output=commands/$1 name=commands/$1 program=$2
    shift 2
    lacks_paths=''
    for word in "$@"; do
        shift
        if [ "$word" != @PATHS@ ]; then set -- "$@" "$word" && continue; fi
        if [ -z "$given_paths" ]; then lacks_paths=yes; fi
        while [ -n "$given_paths" ]; do set -- "$@" "${given_paths%%"$NL"*}" && given_paths=${given_paths#*"$NL"}; done
    done
    describe "$program" "$@"
    if [ -z "$places" ] && ! is_on_path "$program"; then
        how="\`$program\`"
        if [ -n "$expected" ]; then missed failed "command $how not found: @ADD_TO_PATH@"; else absent "command $how not found"; fi
    elif [ -n "$lacks_paths" ]; then
        how=${name#commands/}
        absent 'none of its paths exists'
    elif [ -n "$logs_in" ] && [ -z "$login" ]; then
        missed not-asked "\`--login\` would add $adds"
    elif [ -z "$places" ]; then
        execute "$program" "$@"
    else
        number=0 prefixes=''
        while [ -n "$places" ]; do
            program=${places%%"$NL"*} places=${places#*"$NL"} number=$((number + 1))
            if [ "$number" -gt 1 ]; then name=${output%.*}-$number.${output##*.}; fi
            describe "$program" "$@"
            execute_as_owner "$program" "$@"
        done
    fi
}

# Root must not run a program that a database account can replace, and such programs need that account's environment.
execute_as_owner() {
    owner=root
    if [ "$user_id" = 0 ]; then
        for path in "$(readlink -f "$1")" "$1"; do
            while [ "$owner" = root ] && [ -n "$path" ]; do
                owner=$(stat -c '%u %U' "$path")
                case $owner in '0 '*) owner=root ;; *) owner=${owner#* } ;; esac
                path=${path%/*}
            done
        done
    fi
    if [ "$owner" = root ]; then
        execute "$@"
    else
        execute runuser --login --shell /bin/sh --session-command "$line" "$owner"
    fi
}

# Runs a command in /, with the C locale and wide lines. It sees HOME, TMPDIR and the variables that begin with one of `prefixes`.
execute() {
    if [ -z "$can_redact" ]; then save '' && return; fi
    set -- "PATH=$command_path" LC_ALL=C COLUMNS=400 "$@"
    for variable in $variables; do
        case $variable in HOME | TMPDIR) continue ;; esac
        for prefix in $prefixes; do
            case $variable in "$prefix"*) continue 2 ;; esac
        done
        set -- -u "$variable" "$@"
    done
    printf '%s' "${input:+$input$NL}" > "$work/in"
    started=$(date +%s)
    limited "$limit" env "$@"
    seconds=$(($(date +%s) - started))
    if [ -z "$code" ]; then
        missed timed-out "\`$how\` reached its time limit of $limit s"
    elif too_large "$work/out"; then
        missed too-large "\`$how\` produced more than $((BYTES_MAX / 1048576)) MiB"
    else
        case " $exit_codes " in
            *" $code "*)
                if has_text "$work/out"; then
                    save "$work/out"
                elif [ -n "$may_be_empty" ] && ! has_text "$work/err"; then
                    absent 'there is nothing to read'
                else
                    explain 'produced no output' "$work/err"
                fi ;;
            # Some database clients write errors to standard output.
            *) if [ -n "$logs_in" ] && [ ! -s "$work/err" ]; then errors=out; else errors=err; fi
                explain "failed with exit code $code" "$work/$errors" ;;
        esac
    fi
}

# explain TEXT FILE: records a failure, with the first line of the command's redacted errors.
explain() {
    outcome=failed words=''
    if grep -qiE 'permission denied|insufficient privileges' "$2"; then outcome=not-permitted; fi
    if redact "$2"; then
        words=$(sed -n '/[^[:space:]]/{s/^[[:space:]]*//;s/[[:space:]]*$//;p;q;}' "$work/clean" | head -c 200)
    fi
    missed "$outcome" "\`$how\` $1${words:+: $words}"
}

# Prints the paths that a pattern matches below ROOT, one a line.
matching() {
    set +f
    # shellcheck disable=SC2086 # the pattern is to be expanded
    for path in "$ROOT"$1; do
        if [ -e "$path" ] || [ -L "$path" ] || is_closed "$path"; then printf '%s\n' "$path"; fi
    done
    set -f
}

# Whether a path without wildcards is below a folder that this user may not enter.
is_closed() {
    case $1 in *[*?[]*) return 1 ;; esac
    folder=${1%/*}
    while [ -n "$folder" ] && [ ! -e "$folder" ]; do folder=${folder%/*}; done
    [ -d "$folder" ] && [ ! -x "$folder" ]
}

# named_in FOLDERS FILE PATTERN UNLESS SUFFIX: prints the folders that a file in each of the folders names.
named_in() {
    printf '%s\n' "$1" | head -n "$HOMES_MAX" | while IFS= read -r folder; do
        if [ -z "$folder" ] || [ ! -f "$folder/$2" ]; then continue; fi
        head -c 1048576 "$folder/$2" 2> /dev/null | tr -d '\r' | grep -oE "$3" | grep -vE "${4:-^\$}" | sed -r "s|$3|\\1|" |
            tr ';' '\n' | while read -r named; do
                case $named in /*) printf '%s\n' "$ROOT${named%/}$5" ;; esac
            done
    done
}

# Copies paths from its input, without those that lead to the same file as an earlier one.
distinct() {
    seen=$NL
    while IFS= read -r path; do
        real=$(readlink -f "$path") || real=$path
        case $seen in *"$NL$real$NL"*) ;; *) seen=$seen$real$NL && printf '%s\n' "$path" ;; esac
    done
}

# look_in PROGRAM FOLDERS: makes the next `run` use the program in these folders, unless an earlier `look_in` has found it.
look_in() {
    [ -z "$programs" ] && [ -n "$2" ] || return 0
    programs=$(printf '%s\n' "$2" | while IFS= read -r folder; do
        if [ -f "$folder/$1" ] && [ -x "$folder/$1" ]; then printf '%s\n' "$folder/$1"; fi
    done | distinct | head -n "$HOMES_MAX")
    programs=${programs:+$programs$NL}
}

# use_paths PATHS...: makes the next `run` put those that exist in the place of the word @PATHS@.
use_paths() {
    given_paths=$(printf '%s\n' "$@" | while IFS= read -r path; do
        if [ -e "$path" ]; then printf '%s\n' "$path"; fi
    done | distinct | head -n "$HOMES_MAX")
    given_paths=${given_paths:+$given_paths$NL}
}

# Reads a file into `raw`. Otherwise records why not, and fails.
read_file() {
    printable "${1#"$ROOT"}"
    name=files$text how=$text
    if [ ! -e "$1" ] && ! is_closed "$1"; then
        absent "\`$how\` not found"
    elif [ ! -r "$1" ]; then
        missed not-permitted "\`$how\` cannot be read: permission denied"
    elif [ ! -f "$1" ]; then
        missed failed "\`$how\` is not a regular file"
    elif ! head -c "$((BYTES_MAX + 1))" "$1" > "$work/raw" 2> /dev/null; then
        missed failed "\`$how\` cannot be read"
    elif too_large "$work/raw"; then
        missed too-large "\`$how\` is larger than $((BYTES_MAX / 1048576)) MiB"
    else
        return 0
    fi
    return 1
}

# copy PATH [ONLY]: collects a file, or those that a pattern matches. With ONLY, a file with any other content is left out.
copy() {
    next_way || return 0
    paths=$ROOT$1 number=0
    case $1 in *\**) paths=$(matching "$1") ;; esac
    paths=${paths:-$ROOT$1}$NL
    while [ -n "$paths" ]; do
        source=${paths%%"$NL"*} paths=${paths#*"$NL"} number=$((number + 1))
        if [ "$number" -gt "$FILES_MAX" ] || ! read_file "$source"; then continue; fi
        if [ -z "$keep" ] && ! has_text "$work/raw"; then
            missed failed "\`$how\` is empty"
        elif [ $# = 2 ] && [ "$(cat "$work/raw")" != "$2" ]; then
            absent "\`$how\` has a different value, which is not collected"
        else
            save "$work/raw"
        fi
    done
    if [ "$number" -gt "$FILES_MAX" ]; then
        name=files$1 how=$1
        missed too-large "only the first $FILES_MAX of $number files were collected"
    fi
}

# settings [--further KIND] KIND PATTERN...: collects from each file only the settings that settings.awk allows.
# If that finds a cluster, all files are collected again as the further kind.
settings() {
    next_way || return 0
    further=''
    if [ "$1" = --further ]; then further=$2 && shift 2; fi
    kind=$1
    shift
    save_settings "$@"
    if [ -n "$further" ] && [ -n "$saved" ]; then
        kind=$further saved='' failures=''
        save_settings "$@"
    fi
}

save_settings() {
    paths=$(for pattern in "$@"; do matching "$pattern"; done | distinct | head -n "$FILES_MAX")
    paths=${paths:+$paths$NL}
    while [ -n "$paths" ]; do
        source=${paths%%"$NL"*} paths=${paths#*"$NL"}
        read_file "$source" || continue
        if ! { tr -d '\000' < "$work/raw" && echo; } | awk -v kind="$kind" -f "$work/settings.awk" > "$work/kept" 2> /dev/null; then
            missed failed "\`$how\` was left out, because redaction could not run"
        elif [ -s "$work/kept" ]; then
            save "$work/kept"
        fi
    done
    if [ -z "$saved$failures" ]; then
        name=files$1 how=$1 first_absent='' absent_ways=''
        absent "no relevant settings found in $(printf '%s\n' "$*" | sed 's/ /, /g')"
    fi
}
