import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { formatPercent } from '../../lib/format.ts'
import type { FileDownload } from './fileTransfer.ts'

export function DownloadProgress({
  download: { name, progress, error, cancel },
}: {
  readonly download: FileDownload
}) {
  if (name === null) {
    return <ErrorMessage error={error} />
  }
  // The progress is infinite if the response has no length.
  const fraction = Number.isFinite(progress) ? progress : undefined
  return (
    <div className="inline files-download" role="status">
      <span>Downloading {name}…</span>
      <progress className="grow" aria-label="Download progress" value={fraction} />
      {fraction !== undefined && <span>{formatPercent(fraction)}</span>}
      <button type="button" className="btn" onClick={cancel}>
        Cancel
      </button>
    </div>
  )
}
