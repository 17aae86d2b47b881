import { Lock } from 'lucide-react'
import type { DeniedAction } from '../../../contract/rest.gen.ts'
import { openPrivilegesDialog } from '../store.ts'

interface Props {
  readonly denials: readonly DeniedAction[]
  readonly iconOnly?: boolean
}

/** Explains disabled actions. A disabled button cannot: it takes neither focus nor taps. */
export function MissingPrivilegesButton({ denials, iconOnly = false }: Props) {
  if (denials.length === 0) {
    return null
  }
  return (
    <button
      type="button"
      className={iconOnly ? 'btn btn-bare btn-icon' : 'btn btn-bare'}
      aria-label="Show missing privileges"
      title="Show missing privileges"
      onClick={() => openPrivilegesDialog(denials)}
    >
      <Lock size={14} />
      {!iconOnly && 'Missing privileges'}
    </button>
  )
}
