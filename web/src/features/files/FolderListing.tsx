import { type ChangeEvent, useState } from 'react'
import { type DirectoryEntry, type DirectoryListing, listDirectory, type FileLocation } from './api.ts'
import { runTool } from '../actions/runTool.ts'
import { uploadFile, useFileDownload } from './fileTransfer.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatBytes, formatCount, formatTimestamp } from '../../lib/format.ts'
import { filesPath } from '../../lib/paths.ts'
import { useKillSwitchActive } from '../approvals/store.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnToolRunFinished } from '../actions/useOnToolRunFinished.ts'
import { Switch } from '../../components/Switch.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DownloadProgress } from './DownloadProgress.tsx'

export function FolderListing({ spot }: { spot: FileLocation }) {
  const [hidden, setHidden] = useState(false)
  const [words, setWords] = useState('')
  const asked = useAnswer(`folder ${spot.cluster} ${spot.node} ${spot.path} ${hidden} ${words}`, () =>
    listDirectory(spot, hidden, words),
  )
  useOnToolRunFinished(asked.reload)
  return (
    <>
      <div className="files-tools">
        <Upload folder={spot} />
        <button type="button" className="btn" disabled={asked.busy} onClick={asked.reload}>
          Read again
        </button>
        <Search onAsk={setWords} />
        {words === '' && <Switch label="Hidden files" checked={hidden} onChange={setHidden} />}
      </div>
      <QueryBoundary subject={spot.path} query={asked} lines={8}>
        {(listing) => <Entries spot={spot} listing={listing} />}
      </QueryBoundary>
    </>
  )
}

/** Asks when Enter is pressed: the node looks through all that lies below. */
const Search = ({ onAsk }: { onAsk: (words: string) => void }) => (
  <search>
    <form
      onSubmit={(event) => {
        event.preventDefault()
        onAsk(String(new FormData(event.currentTarget).get('words')).trim())
      }}
    >
      <input
        type="search"
        name="words"
        className="field"
        maxLength={200}
        aria-label="Find by name, here and below"
        placeholder="Find by name…"
      />
    </form>
  </search>
)

function Upload({ folder }: { folder: FileLocation }) {
  const may = useHasRole('operator')
  const killed = useKillSwitchActive()
  if (!may) {
    return null
  }
  const choose = ({ target }: ChangeEvent<HTMLInputElement>) => {
    const file = target.files?.[0]
    // The same file can be chosen again.
    target.value = ''
    if (file) {
      void uploadFile(folder, file)
    }
  }
  return (
    <label className="btn files-upload" data-off={killed || undefined}>
      Upload a file
      <input type="file" className="sr-only" disabled={killed} onChange={choose} />
    </label>
  )
}

function Entries({ spot, listing }: { spot: FileLocation; listing: DirectoryListing }) {
  const saving = useFileDownload()
  const may = useHasRole('operator')
  const { entries, leftOut, thereIsMore, notRead } = listing
  const at = ({ name }: DirectoryEntry): FileLocation => ({ ...spot, path: `${spot.path}/${name}` })
  return (
    <>
      <DownloadProgress saving={saving} />
      {entries.length === 0 && <p className="dim">There is nothing.</p>}
      <ul className="files-list" aria-label={`What lies in ${spot.path}`}>
        {entries.map((entry) => (
          <li key={entry.name} data-kind={entry.kind}>
            <a className="mono" href={filesPath(spot.cluster, spot.node, at(entry).path)}>
              {entry.name}
              {entry.kind === 'folder' && '/'}
            </a>
            <span className="files-about mono dim">
              {entry.kind === 'file' ? formatBytes(entry.size) : entry.kind} · {formatTimestamp(entry.changedAt)}
            </span>
            {entry.kind === 'file' && (
              <button
                type="button"
                className="btn btn-bare"
                aria-label={`Download ${entry.name}`}
                onClick={() => void saving.download(at(entry))}
              >
                Download
              </button>
            )}
            {may && entry.kind !== 'other' && (
              <button
                type="button"
                className="btn btn-bare"
                aria-label={`Delete ${entry.name}`}
                onClick={() => void deletePath(at(entry))}
              >
                Delete
              </button>
            )}
          </li>
        ))}
      </ul>
      {(leftOut > 0 || thereIsMore) && (
        <p className="dim">
          {formatCount(leftOut, 'more', 'more')} {thereIsMore && 'or still more '}not shown; find them by name.
        </p>
      )}
      {notRead && <p className="detail-note">Not all of it could be read: {notRead}</p>}
    </>
  )
}

export const deletePath = (spot: FileLocation): Promise<void> =>
  runTool({ title: `Delete ${spot.path} on ${spot.node}`, tool: 'delete_file', args: { ...spot } })
