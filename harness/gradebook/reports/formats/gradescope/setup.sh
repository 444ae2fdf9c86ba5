#!/usr/bin/env bash
# Runs once, as root, when Gradescope builds the image: Node.js, the sandbox, the kit's packages,
# and the languages of lab 12.
#
# Node.js comes from nodejs.org and is checked against the sums published beside it. Containers
# usually forbid what bubblewrap needs. TypeScript then runs under Deno, which is one of the kit's
# packages. The instructor's log and extra_data name the sandbox.
set -euo pipefail

root="${AUTOGRADER_ROOT:-/autograder}"
node_home="${FLOTILLA_NODE_HOME:-/opt/flotilla-node}"
node_version='26.15.1'
node_site="${FLOTILLA_NODE_SITE:-https://nodejs.org/dist/v$node_version}"

if [ "${FLOTILLA_APT:-yes}" = yes ] && command -v apt-get > /dev/null; then
  export DEBIAN_FRONTEND=noninteractive
  apt-get update
  # Node.js does not start without libatomic1.
  apt-get install -y --no-install-recommends ca-certificates curl libatomic1 xz-utils util-linux
  apt-get install -y --no-install-recommends bubblewrap || echo 'bubblewrap is not available'
fi

if [ ! -x "$node_home/bin/node" ]; then
  case "$(uname -m)" in
    x86_64) cpu=x64 ;;
    aarch64) cpu=arm64 ;;
    *) echo "no Node.js is known for $(uname -m)" >&2; exit 1 ;;
  esac
  archive="node-v$node_version-linux-$cpu.tar.xz"
  download="$(mktemp -d)"
  cd "$download"
  curl -fsSL --retry 3 -O "$node_site/$archive"
  curl -fsSL --retry 3 -O "$node_site/SHASUMS256.txt"
  grep -F "  $archive" SHASUMS256.txt | sha256sum --check --strict -
  mkdir -p "$node_home"
  tar -xJf "$archive" -C "$node_home" --strip-components=1
  rm -rf "$download"
fi
export PATH="$node_home/bin:$PATH"

cd "$root/source"
npm ci --omit=dev --ignore-scripts --no-audit --no-fund

languages=(node harness/cli/flotilla.js languages --settings autograder.json)
if [ "${FLOTILLA_APT:-yes}" = yes ] && command -v apt-get > /dev/null; then
  "${languages[@]}" --packages | xargs -r apt-get install -y --no-install-recommends
fi
# A language that does not work fails the setup. The image keeps the compiled standard library.
FLOTILLA_BUILD_CACHE="$node_home-builds" "${languages[@]}"

# Student code runs as another user. It needs nothing of the solutions, the tests and the rules.
chmod -R go-rwx "$root/source/reference" "$root/source/tests" "$root/source/autograder.json"
