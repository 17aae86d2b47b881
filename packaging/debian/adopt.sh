#!/bin/bash
# Adopts an installation that was made by hand: a checkout in /opt/jarvis, started by /etc/systemd/system/jarvis.service.
# That unit would override the package's, so it is moved aside, and local changes to it become a drop-in.
# The data folder and /opt/jarvis are not touched. Does nothing if there is no such unit.
set -euo pipefail
shopt -s nullglob

unit=/etc/systemd/system/jarvis.service
drop_ins=$unit.d
manual_unit=/usr/share/jarvis/manual.service
old_settings=/opt/jarvis/artifacts/bin/Server/release/appsettings.json
config=/etc/jarvis/jarvis.json
saved=/etc/jarvis/adopted
old_command='^(ExecStart=[-+!]*)/opt/jarvis/jarvis( serve)?( |$)'
new_command="\\1/usr/bin/jarvis serve --config $config\\3"

# Prints a unit's section headers and settings, one per line, without comments, continuations or padding.
normalize() {
  sed -E -e '1s/^\xEF\xBB\xBF//' -e 's/^\s+|\s+$//g' -e '/^([#;]|$)/d' "$1" |
    sed -E -e ':join' -e '/\\$/ { N; s/\s*\\\n/ /; b join; }' -e 's/^(\w+)\s*=\s*/\1=/'
}

# Replaces the old program in ExecStart and keeps its arguments.
switch_program() {
  sed -E "s:$old_command:$new_command:"
}

starts_old_program() {
  [[ $(normalize "$1" | switch_program) != "$(normalize "$1")" ]]
}

# The file that the build creates has only log levels, which the package has as defaults.
has_own_settings() {
  local generated='{"Logging":{"LogLevel":{"Default":"Information","Microsoft.AspNetCore":"Warning",'
  generated+='"Jarvis.Server.Auth.SessionAuthentication":"Warning","Microsoft.Hosting.Lifetime":"Information"}}}'
  [[ -f $old_settings && $(tr -d '[:space:]' <"$old_settings") != "$generated" ]]
}

[[ -f $unit && ! -L $unit ]] || exit 0
if ! starts_old_program "$unit"; then
  echo "Note: $unit overrides the package's unit and was left unchanged."
  exit 0
fi

echo "Adopting the installation in /opt/jarvis."
install -d -m 0700 "$saved"
settings=$(normalize "$unit")
manual_settings=$(normalize "$manual_unit")
old_start=$(grep '^ExecStart=' <<<"$settings" | tail -n 1)

# The package's default configuration, limited to IPv4, equals the manual's command line. With any other command line it
# could widen the listen address or hide the data folder, so then the command line is kept, on top of the old settings only.
keep_command=false
if has_own_settings || [[ -e $config ]] || ! grep -qxF -- "$old_start" <<<"$manual_settings"; then
  keep_command=true
fi
old_drop_ins=()
for file in "$drop_ins"/*.conf; do
  if starts_old_program "$file"; then
    old_drop_ins+=("$file")
    keep_command=true
  fi
done

if has_own_settings; then
  cp "$old_settings" "$saved/appsettings.json"
  if [[ -e $config ]]; then
    echo "  WARNING: $config already exists. Merge the settings in $saved/appsettings.json into it."
  else
    install -g jarvis -m 0640 "$old_settings" "$config"
    echo "  Copied the settings in $old_settings to $config."
  fi
elif $keep_command && [[ ! -e $config ]]; then
  install -g jarvis -m 0640 /dev/null "$config"
  printf '{\n}\n' >"$config"
elif [[ ! -e $config ]]; then
  install -g jarvis -m 0640 /dev/null "$config"
  sed 's/"::"/"0.0.0.0"/' /usr/share/jarvis/jarvis.json >"$config"
fi

for file in /opt/jarvis/appsettings.json "${old_settings%.json}.Production.json"; do
  [[ ! -f $file ]] || echo "  WARNING: the package does not read $file. Merge its settings into $config."
done

# Everything that the manual's unit does not have. Empty sections are harmless.
changes=$(grep -vxFf <(grep -v '^\[' <<<"$manual_settings") <<<"$settings" | grep -v '^ExecStart=' || true)
if $keep_command; then
  changes+=$'\n[Service]\nExecStart=\n'$(switch_program <<<"$old_start")
fi
if grep -qv '^\[' <<<"$changes"; then
  mkdir -p "$drop_ins"
  # With the old unit's permissions, because Environment= lines may hold secrets.
  install -m "$(stat -c %a "$unit")" /dev/null "$drop_ins/00-adopted.conf"
  printf '# Local changes to the unit that was replaced by the jarvis package.\n%s\n' "$changes" >"$drop_ins/00-adopted.conf"
  echo "  Kept the unit's local changes in $drop_ins/00-adopted.conf."
fi
if $keep_command; then
  echo "  The service keeps its command line. Pass the same --data option to other jarvis commands."
fi

for file in "${old_drop_ins[@]}"; do
  cp "$file" "$saved/"
  normalize "$saved/${file##*/}" | switch_program >"$file"
  echo "  Changed $file to start /usr/bin/jarvis."
done

removed=$(comm -23 <(cut -s -d= -f1 <<<"$manual_settings" | sort -u) <(cut -s -d= -f1 <<<"$settings" | sort -u) | xargs)
if [[ -n $removed ]]; then
  echo "  The package's unit has settings that the old one lacked: $removed. Override them with 'systemctl edit jarvis'."
fi

# Moved last, so that an interrupted run is repeated.
find /etc/systemd/system -type l -lname "$unit" -delete
mv "$unit" "$saved/jarvis.service"
echo "  Moved the old unit to $saved/jarvis.service. Delete /opt/jarvis once Jarvis runs and no setting refers to it."
