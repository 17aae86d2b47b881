import { type ReactNode, useState } from 'react'
import { useSettingsChange } from '../../hooks/useSettingsForm.ts'
import type { Version } from '../../lib/api/versions.ts'
import { ReferenceList, type ReferenceTarget, useReferences } from './ReferenceList.tsx'
import { ConfirmDialog } from './TitledDialog.tsx'

interface Props {
  readonly title: string
  readonly confirmLabel: string
  readonly disabled?: boolean
  /** Lists the settings that refer to this object. */
  readonly target?: ReferenceTarget
  /** The version of a stored setting. If it changes while the dialog is open, the user must confirm again. */
  readonly version?: Version
  readonly remove: (version: Version) => Promise<unknown>
  readonly onDone: () => void
  readonly onClose: () => void
  readonly children: ReactNode
}

/** Confirms and runs a removal. The dialog stays open and shows the error if the removal fails. */
export function RemoveDialog({ target, disabled, version, remove, onDone, children, ...dialog }: Props) {
  const references = useReferences(target)
  const [shown, setShown] = useState({ version })
  if (shown.version === undefined && version !== undefined) {
    setShown({ version })
  }
  const removal = useSettingsChange({
    stored: shown,
    save: async (loaded) => {
      await remove(loaded.version)
    },
    reload: async (currentVersion) => ({ version: currentVersion }),
    onSaved: onDone,
    isRemoval: true,
  })
  return (
    <ConfirmDialog
      {...dialog}
      disabled={disabled || references.isLoading}
      busy={removal.isSaving}
      error={removal.error}
      onConfirm={() => removal.submit()}
    >
      {children}
      <ReferenceList query={references} />
    </ConfirmDialog>
  )
}
