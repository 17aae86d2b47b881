import type { FormModel } from '../form/FormModel.ts'
import { CheckboxInput } from '../form/inputs.tsx'

/** The argument of every tool that migrates guests. It is left out while it is off. */
export const getDeleteSnapshots = (form: FormModel) => form.flag('delete_snapshots') || undefined

/** The server's refusals name this option by its label. */
export function DeleteSnapshotsInput() {
  return (
    <CheckboxInput
      name="delete_snapshots"
      label="Delete snapshots"
      hint="Only snapshots that Jarvis created before an update or on a schedule, and only if they block a migration. The plan lists them."
    />
  )
}
