#!/usr/bin/env bash
# Copies the project's address, the property drydock.address of pom.xml, into the files that cannot read it.
#
#   .ci/address.sh           replaces the former address, which is the one in CITATION.cff
#   .ci/address.sh --check   changes nothing, and fails if a file has another address
set -euo pipefail
cd "$(dirname "$0")/.."

address=$(sed -n 's|.*<drydock.address>\(.*\)</drydock.address>.*|\1|p' pom.xml)
former=$(sed -n 's/^repository-code: //p' CITATION.cff)
files=(CITATION.cff ./*.md docs/*.md docs/ci/* scenarios/packages/bom/pom.xml)

if ! [[ $address =~ ^https://[[:alnum:].-]+(/[[:alnum:]._-]+){2,}$ ]]; then
  echo "drydock.address in pom.xml must have the form https://HOST/OWNER/REPOSITORY, not '$address'" >&2
  exit 2
fi

if [ "${1-}" = --check ]; then
  # An action is named by the address without its host.
  others=$(grep -HoE "https://[^ )<]*/${address##*/}(\.git)?([ )<]|\$)|uses: [^ ]*/${address##*/}@|^repository-code: .*" "${files[@]}" |
    grep -vF -e "$address" -e "uses: ${address#https://*/}@") || exit 0
  printf '%s\n' "the project's address must be $address, as in pom.xml; run .ci/address.sh, or correct these:" "$others" >&2
  exit 1
fi

for file in "${files[@]}"; do
  text=$(cat "$file")
  changed=${text//"$former"/$address}
  changed=${changed//"uses: ${former#https://*/}@"/uses: ${address#https://*/}@}
  [ "$changed" = "$text" ] || printf '%s\n' "$changed" >"$file"
done
