import type { ProtectedResource } from '../../../contract/rest.gen.ts'
import { useHasRole } from '../../auth/store.ts'
import { CheckboxInput } from '../form/inputs.tsx'
import { includeField } from './protectedTargets.ts'

/** Nothing is selected at first, because each protected target must be included explicitly. */
export function ProtectedInputs({ targets }: { readonly targets: readonly ProtectedResource[] }) {
  const isAdmin = useHasRole('admin')
  if (targets.length === 0) {
    return null
  }
  return (
    <fieldset className="action-checkboxes">
      <legend>Protected targets to include</legend>
      {!isAdmin && <p className="dim">Only an administrator can include them.</p>}
      {targets.map(({ id, reason }) => (
        <CheckboxInput key={id} name={includeField(id)} label={reason} disabled={!isAdmin} />
      ))}
    </fieldset>
  )
}
