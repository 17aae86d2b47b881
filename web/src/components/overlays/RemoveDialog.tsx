import { useMutation } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { ConfirmDialog } from './TitledDialog.tsx'

interface Props {
  readonly title: string
  readonly confirmLabel: string
  readonly disabled?: boolean
  readonly remove: () => Promise<unknown>
  readonly onDone: () => void
  readonly onClose: () => void
  readonly children: ReactNode
}

/** Confirms and runs a removal. The dialog stays open and shows the error if the removal fails. */
export function RemoveDialog({ remove, onDone, ...dialog }: Props) {
  const removal = useMutation({ mutationFn: () => remove(), onSuccess: () => onDone() })
  return (
    <ConfirmDialog
      {...dialog}
      busy={removal.isPending}
      error={removal.error}
      onConfirm={() => removal.mutate()}
    />
  )
}
