# shellcheck shell=bash
# Sourced by test.sh: validates the options of the contract suite before anything is built.
: "${level:?}" "${caller_folder:?}"

# resolve_file_option VARIABLE FLAG: makes the path absolute, because the suite runs in another folder.
resolve_file_option() {
  local path=${!1}
  if [[ $path != /* ]]; then path=$caller_folder/$path; fi
  [[ -r $path && ! -d $path ]] || misuse "cannot read $2 ${!1}"
  export "$1=$path"
}

check_contract_options() {
  local url='^https://[^/@ ]+/?$' range='^([1-9][0-9]{2,7})-([1-9][0-9]{2,7})$'
  [[ -n ${CONTRACT_CLUSTER:-} ]] || misuse "the options of the contract suite need --cluster"
  [[ $level == default ]] || misuse "--cluster cannot be combined with --full or --long"
  [[ $CONTRACT_CLUSTER =~ $url ]] || misuse "--cluster must look like https://192.0.2.10:8006, not '$CONTRACT_CLUSTER'"

  [[ -n ${CONTRACT_TOKEN_FILE:-} ]] || misuse "--cluster needs --token-file"
  resolve_file_option CONTRACT_TOKEN_FILE --token-file
  if [[ -n ${CONTRACT_JARVIS_TOKEN_FILE:-} ]]; then resolve_file_option CONTRACT_JARVIS_TOKEN_FILE --jarvis-token-file; fi

  [[ -n ${CONTRACT_VMIDS:-} ]] || misuse "--cluster needs --vmids, a range of unused VMIDs such as 9000-9019"
  if [[ ! $CONTRACT_VMIDS =~ $range ]] || ((BASH_REMATCH[2] - BASH_REMATCH[1] < 19)); then
    misuse "--vmids must be a range of at least 20 VMIDs from 100 to 99999999, such as 9000-9019, not '$CONTRACT_VMIDS'"
  fi
  [[ ${CONTRACT_VM_TEMPLATE:-100} =~ ^[1-9][0-9]{2,8}$ ]] || misuse "--vm-template must be a VMID, not '$CONTRACT_VM_TEMPLATE'"

  if [[ -n ${CONTRACT_JARVIS:-}${CONTRACT_PASSWORD_FILE:-} ]]; then
    [[ -n ${CONTRACT_JARVIS:-} && -n ${CONTRACT_PASSWORD_FILE:-} ]] || misuse "--jarvis and --password-file must be used together"
    resolve_file_option CONTRACT_PASSWORD_FILE --password-file
  fi
}
