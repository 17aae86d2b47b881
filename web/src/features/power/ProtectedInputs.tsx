import type { ProtectedResource } from '../../contract/rest.gen.ts'
import type { FormModel, FormValues } from '../actions/form/FormModel.ts'
import { CheckboxInput } from '../actions/form/inputs.tsx'
import { useHasRole } from '../auth/store.ts'

const includeField = (id: string) => `include ${id}`

export const getIncludedValues = (ids: readonly string[]): FormValues =>
  Object.fromEntries(ids.map((id) => [includeField(id), true]))

/** The argument `include_protected`. */
export function getIncluded(
  form: FormModel,
  targets: readonly ProtectedResource[],
): readonly string[] | undefined {
  const ids = targets.map(({ id }) => id).filter((id) => form.flag(includeField(id)))
  return ids.length > 0 ? ids : undefined
}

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
