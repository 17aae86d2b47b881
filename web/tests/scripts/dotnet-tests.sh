#!/usr/bin/env bash
# Stands in for an xUnit program with one test per class. The file "$0.tests" lists them as "CLASS LEVEL".
# A test runs the command in the variable ON_<CLASS>, and fails if that command does.
args=" $* "
selected=()
while read -r class level; do
  [[ $args != *" -trait- Level=$level "* ]] || continue
  [[ $args != *" -trait "* || $args == *" -trait Level=$level "* ]] || continue
  [[ $args != *" -class "* || $args == *" -class $class "* ]] || continue
  selected+=("$class")
done <"$0.tests"

if [[ $args == *" -list "* ]]; then
  [[ -z ${BREAK_LIST:-} ]] || exit 1
  echo "[$(for class in "${selected[@]}"; do echo "\"$class\""; done | paste -sd ,)]"
  exit 0
fi

failed=0
for class in "${selected[@]}"; do
  echo "test $class${JARVIS_LONG:+ long}" >>"$CALLS"
  command=ON_$class
  eval "${!command:-}" || failed=$((failed + 1))
done
echo "Jarvis.Tests  Total: ${#selected[@]}, Errors: 0, Failed: $failed, Skipped: 0, Not Run: 0"
((failed == 0))
