#!/usr/bin/env bash
# set-up.sh FOLDER prepares Wine for the tests, keeps the result in FOLDER, and prints the path of a prefix to copy.
# It needs Debian on x64. As root, it installs the packages that are missing.
set -euo pipefail
mkdir -p "$1"
cd "$1"
cache=$PWD
exec 9>lock
flock 9
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

fail() {
  echo "$1" >&2
  exit 1
}

install_packages() {
  local packages=(wine wine64 nsis binutils)
  hash wine wineserver makensis ld 2>/dev/null && return
  [[ $EUID == 0 && -f /etc/debian_version ]] || fail "These packages are needed: ${packages[*]}."
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}"
}

# Runs apt-get on Debian sid, with lists of its own, so that the system's packages stay as they are.
sid() {
  apt-get -o Dir::Etc::sourcelist="$PWD/sid.list" -o Dir::Etc::sourceparts="$PWD/none" \
    -o Dir::State::lists="$PWD/lists" -o Dir::State::status="$PWD/status" -o Dir::Cache="$PWD" \
    -o Acquire::Languages=none -o APT::Sandbox::User="$(id -un)" "$@"
}

# Unpacks Go, etcd's source and its libraries into the current folder.
unpack_sources() {
  local mirror unused='circl|x-tools|klauspost-compress|lz4|aws-sdk|google-(cloud|api)-dev|gonum|go-git|nats-io|mongodb'
  # shellcheck source=/dev/null
  . /etc/os-release
  [[ $ID == debian ]] || fail 'Only Debian has the packages from which etcd.exe is compiled.'
  mirror=$(apt-get update --print-uris | sed -n "s#^'\(.*\)dists/$VERSION_CODENAME/InRelease.*#\1#p" | sed -n 1p)
  mkdir -p lists/partial none
  touch status
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" >sid.list
  sid update -qq
  mapfile -t wanted < <(sid install -s --no-install-recommends golang-etcd-server-dev golang-go |
    awk '/^Inst golang/ { print $2 }' | grep -vE "$unused")
  sid download -qq "${wanted[@]}"
  printf '%s\n' ./*.deb | xargs -P 2 -I{} dpkg-deb -x {} .
}

# This etcd.exe is for the tests only: it lies in Wine's system folder, and never in a package.
compile_programs() (
  echo 'Compiling etcd for Windows. This takes a few minutes, once.'
  cd "$scratch"
  unpack_sources
  # Debian leaves out this library, which only Windows needs.
  local mousetrap=usr/share/gocode/src/github.com/inconshreveable/mousetrap goroot
  mkdir -p $mousetrap
  echo 'package mousetrap; func StartedByExplorer() bool { return false }' >$mousetrap/no.go
  goroot=$(echo "$PWD"/usr/lib/go-1.*)
  GOROOT=$goroot GOPATH=$PWD/usr/share/gocode GOCACHE=$PWD/go-cache GO111MODULE=off GOTOOLCHAIN=local \
    GOOS=windows CGO_ENABLED=0 "$goroot/bin/go" build -gcflags=all=-dwarf=false -ldflags='-s -w' \
    -o programs/ go.etcd.io/etcd/{server,etcdutl}
  mv programs/server.exe programs/etcd.exe
  # Wine 8 lacks the library from which Go and Rust take random numbers.
  printf 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >random.def
  ld -m i386pep --shared -e 0 random.def -o programs/bcryptprimitives.dll
  rm -rf "$cache/draft"
  mv programs "$cache/draft"
  mv "$cache/draft" "$cache/programs"
)

make_prefix() (
  exec 9>&- </dev/null
  rm -rf draft prefix-*
  export WINEPREFIX=$cache/draft WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='
  unset DISPLAY
  wine wineboot --init
  wine winecfg -v win10
  # With this driver, programs can create windows without a display.
  wine reg add 'HKCU\Software\Wine\Drivers' /v Graphics /d null /f
  wineserver --wait
  cp programs/* draft/drive_c/windows/system32
  # Debian's Wine notes a temporary folder here.
  rm -f draft/wineserver
  # Wine must never update a copy, whose programs are hard links to these.
  echo disable >draft/.update-timestamp
  mv draft "$1"
)

install_packages >&2
[[ -d programs ]] || compile_programs >&2
prefix=prefix-$(wine --version 2>/dev/null | cksum | cut -d ' ' -f 1)
[[ -d $prefix ]] || make_prefix "$prefix" >&2
echo "$cache/$prefix"
