import { type ChangeEvent, useState } from 'react'
import { type Entry, type Listing, listingOf, type Spot } from '../../api/files.ts'
import { act } from '../../hub/act.ts'
import { upload, useSaving } from '../../hub/files.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { bytes, count, moment } from '../../lib/format.ts'
import { filesPath } from '../../lib/places.ts'
import { useKilled } from '../../stores/gate.ts'
import { useMay } from '../../stores/session.ts'
import { useEnded } from '../../stores/useEnded.ts'
import { Switch } from '../../ui/Switch.tsx'
import { Told } from '../../ui/Told.tsx'
import { SavingBar } from './SavingBar.tsx'

export function Folder({ spot }: { spot: Spot }) {
  const [hidden, setHidden] = useState(false)
  const [words, setWords] = useState('')
  const asked = useAnswer(`folder ${spot.cluster} ${spot.node} ${spot.path} ${hidden} ${words}`, () =>
    listingOf(spot, hidden, words),
  )
  useEnded(asked.reload)
  return (
    <>
      <div className="files-tools">
        <Upload folder={spot} />
        <button type="button" className="btn" disabled={asked.busy} onClick={asked.reload}>
          Read again
        </button>
        <Search onAsk={setWords} />
        {words === '' && <Switch label="Hidden files" on={hidden} onTurn={setHidden} />}
      </div>
      <Told what={spot.path} asked={asked} lines={8}>
        {(listing) => <Entries spot={spot} listing={listing} />}
      </Told>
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

function Upload({ folder }: { folder: Spot }) {
  const may = useMay('operator')
  const killed = useKilled()
  if (!may) {
    return null
  }
  const choose = ({ target }: ChangeEvent<HTMLInputElement>) => {
    const file = target.files?.[0]
    // The same file can be chosen again.
    target.value = ''
    if (file) {
      void upload(folder, file)
    }
  }
  return (
    <label className="btn files-upload" data-off={killed || undefined}>
      Upload a file
      <input type="file" className="sr-only" disabled={killed} onChange={choose} />
    </label>
  )
}

function Entries({ spot, listing }: { spot: Spot; listing: Listing }) {
  const saving = useSaving()
  const may = useMay('operator')
  const { entries, leftOut, thereIsMore, notRead } = listing
  const at = ({ name }: Entry): Spot => ({ ...spot, path: `${spot.path}/${name}` })
  return (
    <>
      <SavingBar saving={saving} />
      {entries.length === 0 && <p className="dim">There is nothing.</p>}
      <ul className="files-list" aria-label={`What lies in ${spot.path}`}>
        {entries.map((entry) => (
          <li key={entry.name} data-kind={entry.kind}>
            <a className="mono" href={filesPath(spot.cluster, spot.node, at(entry).path)}>
              {entry.name}
              {entry.kind === 'folder' && '/'}
            </a>
            <span className="files-about mono dim">
              {entry.kind === 'file' ? bytes(entry.size) : entry.kind} · {moment(entry.changedAt)}
            </span>
            {entry.kind === 'file' && (
              <button
                type="button"
                className="btn btn-bare"
                aria-label={`Download ${entry.name}`}
                onClick={() => void saving.save(at(entry))}
              >
                Download
              </button>
            )}
            {may && entry.kind !== 'other' && (
              <button
                type="button"
                className="btn btn-bare"
                aria-label={`Delete ${entry.name}`}
                onClick={() => void remove(at(entry))}
              >
                Delete
              </button>
            )}
          </li>
        ))}
      </ul>
      {(leftOut > 0 || thereIsMore) && (
        <p className="dim">
          {count(leftOut, 'more', 'more')} {thereIsMore && 'or still more '}not shown; find them by name.
        </p>
      )}
      {notRead && <p className="detail-note">Not all of it could be read: {notRead}</p>}
    </>
  )
}

export const remove = (spot: Spot): Promise<void> =>
  act({ title: `Delete ${spot.path} on ${spot.node}`, tool: 'delete_file', args: { ...spot } })
