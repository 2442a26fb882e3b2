#!/usr/bin/env bash
# Installs the program under Wine as docs/windows.md does on Windows, and runs the journey there.
# Usage: wine.sh PYTHON, where PYTHON is one of this machine that has pip.
set -euo pipefail
cd "$(dirname "$0")/../.."
host_python=$1
version=$(<.python-version)
work=$PWD/.wine

for program in wine wineserver x86_64-w64-mingw32-gcc; do
  if ! command -v "$program" >/dev/null; then
    echo "$program is missing. On Debian: apt-get install wine wine64 gcc-mingw-w64-x86-64-win32" >&2
    exit 1
  fi
done
if ! command -v micromamba >/dev/null; then
  echo "micromamba is missing. Install it: it fetches Python for Windows from conda-forge." >&2
  exit 1
fi

export WINEPREFIX=$work/prefix WINEDEBUG=-all
export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' # no .NET, browser or desktop entries
export LC_ALL=C.UTF-8 # file names in UTF-8; Windows programs get the code pages 1252 and 437
drive=$WINEPREFIX/drive_c
# A path as awkward as that of a Vietnamese user's profile.
environment='Chương trình Thi đua'
python="$drive/$environment/Scripts/python.exe"

# Python does not start under Wine if a standard stream is a file, so it gets a pipe.
run_wine() {
  wine "$@" </dev/null 2>&1 | cat
}

install_python() {
  mkdir -p "$WINEPREFIX"
  wine wineboot --init
  x86_64-w64-mingw32-gcc -shared -o "$drive/windows/system32/bcryptprimitives.dll" \
    tests/windows/bcryptprimitives.c -ladvapi32
  micromamba create -qy -p "$drive/Python" --platform win-64 \
    --override-channels -c conda-forge "python=$version"
  # Wine would confuse Lib with lib, where micromamba may put pip.
  rm -rf "${drive:?}/Python/lib"
  rm "$drive/Python/DLLs/_wmi.pyd" # Wine 8 cannot answer its queries; Python does without
  # Wine 8 aborts a call of CopyFile2. Without that function, shutil copies a file by reading it.
  echo 'import _winapi; del _winapi.CopyFile2' >"$drive/Python/Lib/sitecustomize.py"
}

install_libraries() {
  # pip judges markers by the machine that it runs on, whatever --platform says.
  sed "s/ ; sys_platform == 'win32'//" requirements.lock >"$work/wanted.txt"
  "$host_python" -m pip download -q --platform win_amd64 --python-version "$version" \
    --only-binary :all: --no-deps --require-hashes -r "$work/wanted.txt" -d "$work/wheels"
  run_wine "$drive/Python/python.exe" -m venv "C:\\$environment"
  install --require-hashes --find-links .wine/wheels -r requirements.lock
}

install() {
  run_wine "$python" -m pip --isolated --disable-pip-version-check install -q --no-index --no-compile "$@"
}

trap 'wineserver --kill 2>/dev/null || true' EXIT # that of this prefix only

recipe=$(cat .python-version requirements.lock tests/windows/wine.sh tests/windows/bcryptprimitives.c | sha256sum)
if [[ $(cat "$work/recipe" 2>/dev/null) != "$recipe" ]]; then
  echo "Setting up Wine, Python and the libraries in $work"
  rm -rf "$work"
  install_python
  install_libraries
  echo "$recipe" >"$work/recipe"
fi

rm -rf "$work/dist"
"$host_python" -m pip wheel -q --no-deps --wheel-dir "$work/dist" .
install --no-deps --force-reinstall .wine/dist/*.whl
run_wine "$python" -m tests.windows "C:\\$environment\\Scripts\\thidua.exe"
