import { useMutation } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { ReferenceList, type ReferenceTarget, useReferences } from './ReferenceList.tsx'
import { ConfirmDialog } from './TitledDialog.tsx'

interface Props {
  readonly title: string
  readonly confirmLabel: string
  readonly disabled?: boolean
  /** Lists the settings that refer to this object. */
  readonly target?: ReferenceTarget
  readonly remove: () => Promise<unknown>
  readonly onDone: () => void
  readonly onClose: () => void
  readonly children: ReactNode
}

/** Confirms and runs a removal. The dialog stays open and shows the error if the removal fails. */
export function RemoveDialog({ target, disabled, remove, onDone, children, ...dialog }: Props) {
  const references = useReferences(target)
  const removal = useMutation({ mutationFn: () => remove(), onSuccess: () => onDone() })
  return (
    <ConfirmDialog
      {...dialog}
      disabled={disabled || references.isLoading}
      busy={removal.isPending}
      error={removal.error}
      onConfirm={() => removal.mutate()}
    >
      {children}
      <ReferenceList query={references} />
    </ConfirmDialog>
  )
}
