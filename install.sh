#!/bin/sh
# Installs ackward from the archive of a release, or from the clone that this script is in.
set -eu

usage() {
  cat <<'END'
Usage: install.sh [--dir DIR] [--base-url URL] [--version VERSION] [--target TARGET] [--no-build]

  --dir DIR          where to put the binary (default: ~/.local/bin)
  --base-url URL     download URL/vVERSION/ackward-TARGET.tar.gz (.zip for Windows), and verify it
                     with SHA256SUMS from the same place; without a URL, build the clone
  --version VERSION  the release (default: the version of the clone)
  --target TARGET    the Rust target of the archive (default: that of this machine)
  --no-build         do not build the clone if the archive is unavailable

A download needs curl or wget, and sha256sum or shasum. On Windows, run this in Git Bash.
A wrong or absent checksum installs nothing. The checksum comes from the same server as the
archive, so use an HTTPS server that you trust.

Exit status: 0 installed, 1 failed, 2 invalid arguments, 3 no archive and nothing to build.
END
}

say() { printf 'install.sh: %s\n' "$*" >&2; }
# fail STATUS MESSAGE
fail() {
  say "error: $2"
  exit "$1"
}
has() { command -v "$1" > /dev/null; }

# Prints nothing on a platform for which no archive is built.
host_target() {
  case $(uname -m) in
    x86_64 | amd64) processor=x86_64 ;;
    aarch64 | arm64) processor=aarch64 ;;
    *) return ;;
  esac
  case $(uname -s) in
    Linux) if getconf GNU_LIBC_VERSION > /dev/null 2>&1; then libc=gnu; else libc=musl; fi
      echo "$processor-unknown-linux-$libc" ;;
    Darwin) echo "$processor-apple-darwin" ;;
    MINGW* | MSYS* | CYGWIN*) echo "$processor-pc-windows-msvc" ;;
  esac
}

# download NAME: fetches a file of the release into $work, or sets $cause.
download() {
  url=$base_url/v$version/$1
  if has curl; then
    curl --fail --silent --show-error --location --retry 2 --connect-timeout 20 --speed-limit 1 --speed-time 60 \
      --proto-redir "=https,${url%%:*}" --output "$work/$1" --url "$url" && return
  elif has wget; then
    wget -q -T 60 -O "$work/$1" -- "$url" && return
  else
    fail 1 'downloading needs curl or wget'
  fi
  cause="cannot download $(printf '%s\n' "$url" | sed 's|://[^/]*@|://|')"
  return 1
}

sha256() {
  if has sha256sum; then
    sha256sum
  elif has shasum; then
    shasum -a 256
  else
    fail 1 'verifying the archive needs sha256sum or shasum'
  fi
}

# Every failure ends the script: an archive that cannot be verified is never a reason to build instead.
verify() {
  download SHA256SUMS || fail 1 "$cause, so $archive cannot be verified"
  expected=$(tr -d '\r' < "$work/SHA256SUMS" | awk -v name="$archive" '$2 == name || $2 == "*" name { print tolower($1) }')
  [ -n "$expected" ] || fail 1 "SHA256SUMS has no checksum for $archive"
  actual=$(sha256 < "$work/$archive")
  actual=${actual%% *}
  [ "$actual" = "$expected" ] || fail 1 "wrong checksum: $archive has $actual, but SHA256SUMS says $expected"
}

unpack() {
  case $archive in
    *.zip) (cd "$work" && unzip -q "$archive") ;;
    *) (cd "$work" && tar -xzf "$archive") ;;
  esac || fail 1 "cannot unpack $archive"
}

# place DIRECTORY ORIGIN: installs the binary from there. An installed one is replaced only by one that runs.
place() {
  name=ackward
  [ ! -f "$1/ackward.exe" ] || name=ackward.exe
  [ -f "$1/$name" ] || fail 1 "$2 has no ackward binary"
  [ ! -d "$dir/$name" ] || fail 1 "$dir/$name is a directory"
  mkdir -p "$dir" || fail 1 "cannot create $dir; choose another directory with --dir"
  staged=$dir/.new-$$-$name
  cp "$1/$name" "$staged" || fail 1 "cannot write to $dir; choose another directory with --dir"
  chmod 755 "$staged"
  reported=$("$staged" --version) || fail 1 "the binary from $2 does not run on this machine"
  [ "$reported" = "ackward $version" ] || fail 1 "the binary from $2 is $reported, not $version"
  mv -f "$staged" "$dir/$name"
  say "installed $reported from $2 in $dir"
}

dir='' base_url='' version='' target='' may_build=true
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage; exit ;;
    --no-build) may_build=false; shift; continue ;;
    --dir=* | --base-url=* | --version=* | --target=*) option=${1%%=*} value=${1#*=} ;;
    --dir | --base-url | --version | --target) option=$1 value=${2-}; [ $# -eq 1 ] || shift ;;
    *) fail 2 "unknown argument $1; see --help" ;;
  esac
  shift
  case $value in '' | -*) fail 2 "$option needs a value" ;; esac
  case $option in
    --dir) dir=$value ;;
    --base-url) base_url=${value%/} ;;
    --version) version=${value#v} ;;
    --target) target=$value ;;
  esac
done
case $version$target in *[!0-9A-Za-z._+-]*) fail 2 'invalid character in --version or --target' ;; esac
case $base_url in '' | https://* | http://* | file://*) ;; *) fail 2 '--base-url must start with https://, http:// or file://' ;; esac
dir=${dir:-$HOME/.local/bin}

clone=$(dirname -- "$0") clone_version=''
if [ -f "$0" ] && grep -qs '^name = "ackward"' "$clone/Cargo.toml"; then
  clone_version=$(sed -n 's/^version = "\(.*\)".*/\1/p' "$clone/Cargo.toml" | head -n 1)
fi
version=${version:-$clone_version}
[ -n "$version" ] || fail 2 'outside a clone of ackward, pass --base-url and --version'
target=${target:-$(host_target)}
case $target in
  *windows*) archive=ackward-$target.zip ;;
  *) archive=ackward-$target.tar.gz ;;
esac

work=$(mktemp -d) staged=''
trap 'rm -rf "$work" ${staged:+"$staged"}' EXIT
trap 'exit 1' HUP INT TERM

if [ -z "$base_url" ]; then
  cause='no --base-url to download from'
elif [ -z "$target" ]; then
  cause="no archive is built for $(uname -sm)"
elif download "$archive"; then
  verify
  unpack
  place "$work/ackward-$target" "$archive"
  exit
fi

$may_build || fail 3 "$cause"
[ -n "$clone_version" ] || fail 3 "$cause, and this script is not in a clone that it could build"
[ "$clone_version" = "$version" ] || fail 3 "$cause, and the clone is version $clone_version, not $version"
has cargo || fail 1 "$cause, and building needs Rust (https://rustup.rs)"
say "$cause; building from source"
# In the clone, so that the toolchain and Cargo settings of the calling project do not apply.
(CDPATH='' cd -- "$clone" && PATH=$PATH:$work/bin cargo install --locked --path . --root "$work") || fail 1 'the build failed'
place "$work/bin" source
