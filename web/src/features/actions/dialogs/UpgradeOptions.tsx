import { CheckboxInput } from '../form/inputs.tsx'

/** The options that every package update has. */
export function UpgradeOptions() {
  return (
    <>
      <CheckboxInput name="security_only" label="Install only security updates" />
      <CheckboxInput name="skip_failed_repositories" label="Skip failed third-party repositories" />
    </>
  )
}
