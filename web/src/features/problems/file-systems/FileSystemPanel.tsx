import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { useSettingsChange } from '../../../hooks/useSettingsForm.ts'
import { useHasRole } from '../../auth/store.ts'
import { THRESHOLD_EDITING } from '../thresholdEditing.ts'
import { FileSystemAlertDialog } from './FileSystemAlertDialog.tsx'
import { LargestFolders } from './LargestFolders.tsx'
import {
  type FileSystemRef,
  IGNORED,
  saveFileSystemThreshold,
  useFileSystemThreshold,
} from './useFileSystemThreshold.ts'

/** What fills a guest's file system, and the choice to expect it to be full. Only operators can look inside guests. */
export function FileSystemPanel(fileSystem: FileSystemRef) {
  const { cluster, target, mountPoint } = fileSystem
  const isOperator = useHasRole('operator')
  const { page, own, canEdit } = useFileSystemThreshold(fileSystem)
  const ignore = useSettingsChange({
    ...THRESHOLD_EDITING,
    stored: page,
    save: async (loaded) => {
      if (loaded) {
        await saveFileSystemThreshold(loaded, fileSystem, IGNORED)
      }
    },
  })
  const [isEditing, setEditing] = useState(false)
  if (!isOperator) {
    return null
  }
  const actions = canEdit && !own?.ignored && (
    <>
      <button type="button" className="btn btn-small" onClick={() => setEditing(true)}>
        Set thresholds…
      </button>
      <button
        type="button"
        className="btn btn-small"
        disabled={ignore.isSaving}
        onClick={() => ignore.submit()}
      >
        Ignore
      </button>
    </>
  )
  return (
    <Panel title={`Largest folders of ${mountPoint}`} actions={actions}>
      <ErrorMessage error={ignore.error} />
      {own?.ignored && <p role="status">This file system is ignored from the next check on.</p>}
      <LargestFolders cluster={cluster} vmid={Number(target.split('/')[1])} mountPoint={mountPoint} />
      {isEditing && <FileSystemAlertDialog {...fileSystem} onClose={() => setEditing(false)} />}
    </Panel>
  )
}
