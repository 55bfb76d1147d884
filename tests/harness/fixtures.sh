# shellcheck shell=bash
# Saves recordings as fixtures; to be sourced.

# replace_fixtures DIRECTORY FILE...: copies finished recordings into DIRECTORY. It copies none if one is missing or empty.
# A recorder writes to temporary files and calls this last, so that a failure leaves the old fixtures in place.
replace_fixtures() {
  local file
  for file in "${@:2}"; do
    if [ ! -s "$file" ]; then
      echo "nothing was recorded for ${file##*/}" >&2
      return 1
    fi
  done
  cp "${@:2}" "$1/"
}
