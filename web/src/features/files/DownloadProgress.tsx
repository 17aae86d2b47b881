import type { FileDownload } from './fileTransfer.ts'
import { formatPercent } from '../../lib/format.ts'
import { UsageBar } from '../../components/UsageBar.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'

/** What is on its way to the browser, and why it did not come. */
export function DownloadProgress({ saving: { name, progress: share, error: refusal, cancel } }: { saving: FileDownload }) {
  if (name === null) {
    return <ErrorMessage error={refusal} />
  }
  return (
    <div className="files-saving" role="status">
      <span>
        {name}, {formatPercent(share)}
      </span>
      <UsageBar label={`${name} has come`} fraction={share} />
      <button type="button" className="btn" onClick={cancel}>
        Cancel
      </button>
    </div>
  )
}
