import { useMutation } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import type { BackupEntry } from '../../../contract/rest.gen.ts'
import { saveFile } from '../../../lib/browser/saveFile.ts'
import { downloadBackupFile } from './api.ts'

/** Downloads one entry at a time. Unmounting cancels the download. */
export function useBackupDownload(cluster: string, volume: string) {
  const controller = useRef<AbortController | null>(null)
  useEffect(() => () => controller.current?.abort(), [])
  const download = useMutation({
    mutationFn: async ({ path, name, kind }: BackupEntry) => {
      controller.current = new AbortController()
      const content = await downloadBackupFile({ cluster, volume, path }, controller.current.signal)
      saveFile(kind === 'file' ? name : `${name}.zip`, content)
    },
  })
  const cancel = () => {
    download.reset()
    controller.current?.abort()
  }
  return { download, cancel }
}
