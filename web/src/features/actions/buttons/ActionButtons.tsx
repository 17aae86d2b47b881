import { useHasRole } from '../../auth/store.ts'
import type { ResourceAction } from '../store.ts'
import { ActionButton } from './ActionButton.tsx'
import '../actions.css'

interface Props {
  readonly label: string
  readonly actions: readonly ResourceAction[]
  /** Shown before the buttons when the page does not name their target. */
  readonly targetName?: string
}

export function ActionButtons({ label, actions, targetName }: Props) {
  if (!useHasRole('operator') || actions.length === 0) {
    return null
  }
  return (
    <fieldset className="action-group" aria-label={label}>
      {targetName && (
        <span className="dim" aria-hidden="true">
          {targetName}
        </span>
      )}
      {actions.map((action) => (
        <ActionButton
          key={action.label}
          cluster={String(action.args.cluster ?? '')}
          request={action}
          dialog={action.dialog}
          danger={action.danger}
        >
          {action.label}
        </ActionButton>
      ))}
    </fieldset>
  )
}
