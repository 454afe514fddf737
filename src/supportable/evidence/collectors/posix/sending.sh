# ---- Sending the bundle ----

# Checks the address and reads the token, before anything is collected.
prepare_sending() {
    hint="give the server's URL, such as https://supportable.example.com"
    server=$(printf '%s\n' "$send" | sed -rn 's,^(https?://([A-Za-z0-9._-]+|\[[0-9A-Fa-f:]+\])(:[0-9]+)?)(/[!-~]*)?$,\1,p')
    case $server in
        '') fail 2 'the address after `--send` is not an https:// URL without a user name' "$hint" ;;
        https://*) ;;
        http://localhost | http://localhost:* | http://127.0.0.1 | http://127.0.0.1:* | 'http://[::1]'*) ;;
        *) fail 2 'the address after `--send` must begin with https://, unless the server is on this machine' "$hint" ;;
    esac
    command -v curl > /dev/null || fail 1 '`--send` needs curl' 'install it, or save the bundle and upload it'
    hint="create one on the server's Account page; save it as @TOKEN_FILE@, or use \`--token-file\` or SUPPORTABLE_TOKEN"
    source=SUPPORTABLE_TOKEN
    if [ -n "$token_file" ]; then token=''; fi
    token_file=${token_file:-@TOKEN_FILE@}
    # A node that has enrolled uses its own token.
    if enrols && [ -f "$token_file" ] && [ -s "$token_file" ] && ! grep -q @ENROLMENT_PREFIX@ "$token_file"; then token=''; fi
    if [ -z "$token" ]; then
        source="\`$token_file\`"
        if [ -d "$token_file" ] || [ ! -r "$token_file" ]; then fail 2 "the token cannot be read from $source" "$hint"; fi
        # Also removes what an editor or PowerShell adds: a byte order mark, UTF-16 and line breaks.
        token=$(tr -d '\000\r\200-\377' < "$token_file" | sed 's/^[[:space:]]*//;s/[[:space:]]*$//;/^$/d')
    fi
    is_token "$token" || fail 2 "$source does not hold a token" "a token is one word that begins with \`sup_\`; $hint"
    if enrols; then prepare_token_file; fi
}

enrols() {
    case $token in @ENROLMENT_PREFIX@*) return 0 ;; *) return 1 ;; esac
}

prepare_token_file() {
    case $token_file in /*) ;; *) token_file=$PWD/$token_file ;; esac
    mkdir -p "${token_file%/*}/" 2> /dev/null
    if [ ! -w "${token_file%/*}/" ] || [ -L "$token_file" ] || { [ -e "$token_file" ] && [ ! -f "$token_file" ]; }; then
        fail 2 "this node's own token cannot be saved as \`$token_file\`" 'run this as root, or name an ordinary file with `--token-file`'
    fi
}

save_token() {
    token=$(replied token)
    is_token "$token" || fail 1 "the reply of $server is not from supportable" "$proxy_hint"
    if ! { partial=$(mktemp "$token_file.XXXXXX") && printf '%s\n' "$token" > "$partial" && mv -f "$partial" "$token_file"; }; then
        fail 1 "\`$token_file\` cannot be written" "revoke this node's token on the Account page, and enrol again"
    fi
    printf '%s\n' "Enrolled this node; its own token is now in $token_file."
}

is_token() {
    case $1 in *[!A-Za-z0-9_-]*) return 1 ;; sup_?*) return 0 ;; *) return 1 ;; esac
}

# Prints a text of the server's JSON reply, in UTF-8: \u201c becomes a quotation mark. The server itself sends only ASCII.
replied() (
    rest=$(tr -d '\n' < "$work/reply" | sed -rn 's/.*"'"$1"'": *"(([^"\\]|\\.)*)".*/\1/p' | only_printable | head -c 4000)
    hex='[0-9A-Fa-f]'
    while printf '%s' "${rest%%\\*}"; do
        case $rest in *\\*) rest=${rest#*\\} ;; *) return 0 ;; esac
        # shellcheck disable=SC2254 # `hex` is a pattern
        case $rest in
            # A character above U+FFFF is a pair of surrogates (RFC 8259, section 7).
            u[Dd][89ABab]$hex$hex\\u[Dd][C-Fc-f]$hex$hex*)
                high=$(printf '%.4s' "${rest#u}") low=$(printf '%.4s' "${rest#*\\u}") rest=${rest#???????????}
                print_character $((0x10000 + (0x$high - 0xD800) * 1024 + 0x$low - 0xDC00)) ;;
            u$hex$hex$hex$hex*) print_character $((0x$(printf '%.4s' "${rest#u}"))) && rest=${rest#?????} ;;
            [\"\\/]*) printf '%.1s' "$rest" && rest=${rest#?} ;;
            *) printf ' ' && rest=${rest#?} ;;
        esac
    done
)

# print_character NUMBER: prints it in UTF-8 (RFC 3629), or a space if it could control the terminal or turn the text around.
print_character() {
    if [ $(($1 < 0x20 || ($1 >= 0x7F && $1 <= 0x9F) || ($1 >= 0xD800 && $1 <= 0xDFFF))) = 1 ]; then set -- 32; fi
    if [ $(($1 == 0x61C || $1 == 0x200E || $1 == 0x200F || ($1 >= 0x2028 && $1 <= 0x202E) || ($1 >= 0x2066 && $1 <= 0x2069))) = 1 ]; then
        set -- 32
    fi
    if [ "$1" -ge 65536 ]; then set -- $((240 + $1 / 262144)) $((128 + $1 / 4096 % 64)) $((128 + $1 / 64 % 64)) $((128 + $1 % 64))
    elif [ "$1" -ge 2048 ]; then set -- $((224 + $1 / 4096)) $((128 + $1 / 64 % 64)) $((128 + $1 % 64))
    elif [ "$1" -ge 128 ]; then set -- $((192 + $1 / 64)) $((128 + $1 % 64))
    fi
    printf '%b' "$(printf '\\0%o' "$@")"
}

only_printable() {
    tr -d '\000-\037\177' | tr '\200-\377' '?'
}

# Prints why curl failed, which may quote the server's certificate.
curl_error() {
    head -n 1 "$work/err" | only_printable
}

# post PATH FILE: sets `status` and `curl_code`. The token reaches curl through a pipe, and redirects are not followed.
post() {
    : > "$work/reply"
    status=$({
        printf 'header = "Authorization: Bearer %s"\n' "$token"
        # Plain HTTP is for this machine only, and must not go through a proxy.
        case $server in http:*) echo 'noproxy = "*"' ;; esac
    } | curl -q --config - --silent --show-error --globoff --max-time @TIMEOUT_S@ --output "$work/reply" --write-out '%{http_code}' \
        --header 'Content-Type: application/octet-stream' --data-binary "@$2" "$server$1" 2> "$work/err")
    curl_code=$?
}

# Sends a file. While the server is unavailable, tries again: the same bundle twice counts once.
send_bundle() {
    if enrols; then route=@ENROLMENTS@; else route=@REPORTS@; fi
    proxy_hint='check the address; a proxy in front of the server must pass /api/ on without a sign-in'
    for pause in @PAUSES_S@ ''; do
        post "$route" "$1"
        why=$(replied detail) && why=${why:-HTTP status $status}
        case $curl_code:$status in
            0:2??) break ;;
            @PASSING@) ;;
            0:*) hint=$(replied hint) && fail 1 "$server refused the bundle: $why" "${hint:-$proxy_hint}" ;;
            51:* | 60:* | 77:*)
                fail 1 "the certificate of $server is not trusted: $(curl_error)" \
                    "add your certificate authority to this machine's trust store, or name its file in SSL_CERT_FILE" ;;
            *) why=$(curl_error) ;;
        esac
        [ -n "$pause" ] || fail 1 "the bundle was not sent to $server: $why" 'check the address and the server'
        printf '%s\n' "$server: $why; trying again in $pause s" >&2
        sleep "$pause"
    done
    case $(replied result) in
@RESULTS@
        '') fail 1 "the reply of $server is not from supportable" "$proxy_hint" ;;
        *) result=$(replied result) ;;
    esac
    if enrols; then save_token; fi
    printf '%s\n' "Sent the evidence of $(replied node) for the deployment $(replied deployment): $result."
}
