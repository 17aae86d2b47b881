import { useState } from 'react'
import { type FileInfo, type FileLocation, type TextChunk, readTextFile } from './api.ts'
import { useFileDownload } from './fileTransfer.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatBytes, formatTimestamp } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { DescriptionList } from '../../components/DescriptionList.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { deletePath } from './FolderListing.tsx'
import { DownloadProgress } from './DownloadProgress.tsx'

export function FileViewer({ spot, facts }: { spot: FileLocation; facts: FileInfo }) {
  const saving = useFileDownload()
  const may = useHasRole('operator')
  const asked = useAnswer(`text ${spot.cluster} ${spot.node} ${spot.path}`, () => readTextFile(spot, 0))
  return (
    <>
      <div className="files-tools">
        <button type="button" className="btn" onClick={() => void saving.download(spot)}>
          Download
        </button>
        {may && (
          <button type="button" className="btn btn-danger" onClick={() => void deletePath(spot)}>
            Delete
          </button>
        )}
      </div>
      <DownloadProgress saving={saving} />
      <DescriptionList
        rows={[
          ['Size', formatBytes(facts.size)],
          ['Changed', formatTimestamp(facts.changedAt)],
          ['Owner', facts.owner],
          ['Rights', facts.mode],
          // Where links lead.
          ...(facts.path === spot.path ? [] : [['Lies at', facts.path] as const]),
        ]}
      />
      <QueryBoundary subject="its text" query={asked}>
        {(part) => <Text key={part.text.length} spot={spot} first={part} />}
      </QueryBoundary>
    </>
  )
}

/** The text as far as it was asked for. */
function Text({ spot, first }: { spot: FileLocation; first: TextChunk }) {
  const [{ text, next }, setRead] = useState(first)
  const { busy, refusal, run } = useOrder()
  const on = () =>
    run(async () => {
      const part = await readTextFile(spot, next ?? 0)
      setRead({ text: text + part.text, next: part.next })
    })
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <section className="files-text" tabIndex={0} aria-label={`Text of ${spot.path}`}>
        {text}
      </section>
      <ErrorMessage error={refusal} />
      {next !== null && (
        <button type="button" className="btn" disabled={busy} onClick={() => void on()}>
          {busy ? 'Reading…' : 'Read on'}
        </button>
      )}
    </>
  )
}
