import { useDeferredValue, useState } from 'react'
import { exportMemories, deleteAllMemories, getMemories, restoreMemory } from './api.ts'
import type { MemoryEntry, MemoryPage } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { saveTextFile } from '../../../lib/saveFile.ts'
import { ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { Field } from '../../../components/Field.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { Select } from '../../../components/Select.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { memoryTierLabels, memoryTiers } from './memoryTiers.ts'
import { MemoryRow } from './MemoryRow.tsx'
import './memory-settings.css'

const total = ({ counts }: MemoryPage) => memoryTiers.reduce((sum, tier) => sum + (counts[tier] ?? 0), 0)

export default function MemorySettings() {
  const [words, setWords] = useState('')
  const [kind, setKind] = useState('')
  const [gone, setGone] = useState<MemoryEntry | null>(null)
  const search = useDeferredValue(words.trim())
  const tier = memoryTiers.find((each) => each === kind) ?? null
  const asked = useAnswer(`memory ${kind} ${search}`, () => getMemories(tier, search))
  const { busy, refusal, run } = useOrder()
  const counts = asked.value?.counts
  return (
    <section className="settings-block">
      <p>
        What the assistant remembers of you, and uses in its answers. Nobody else sees it. Tell it “remember
        that …” to add something.
      </p>
      <div className="memory-find">
        <Field
          label="Search"
          type="search"
          value={words}
          maxLength={200}
          placeholder="Where do the backups go?"
          onChange={(event) => setWords(event.target.value)}
        />
        <Select
          label="Show"
          value={kind}
          options={[
            ['', 'everything'],
            ...memoryTiers.map((each) => [each, `${memoryTierLabels[each].many} (${counts?.[each] ?? '…'})`] as const),
          ]}
          onChange={setKind}
        />
      </div>
      {gone && (
        <div className="memory-gone" role="status">
          <p>Forgotten: “{gone.text}”</p>
          <button
            type="button"
            className="btn"
            disabled={busy}
            onClick={() =>
              void run(() => restoreMemory(gone.id)).then((done) => {
                if (!done) {
                  return
                }
                setGone(null)
                asked.reload()
              })
            }
          >
            Undo
          </button>
        </div>
      )}
      <ErrorMessage error={refusal} />
      <QueryBoundary subject="memories" query={asked}>
        {(page) => (
          <>
            {page.items.length === 0 ? (
              <Nothing searched={search !== '' || tier !== null} />
            ) : (
              <ul className="rows" aria-label="Memories">
                {page.items.map((memory) => (
                  <MemoryRow
                    key={memory.id}
                    of={memory}
                    onChanged={asked.reload}
                    onForgotten={(memory) => {
                      setGone(memory)
                      asked.reload()
                    }}
                  />
                ))}
              </ul>
            )}
            {!page.byMeaning && total(page) > 0 && (
              <p className="dim">
                Memories are searched by keyword only, because the embedding model is not installed. Reinstall
                Jarvis, or in a checkout run <code className="mono">npm ci --prefix models</code>.
              </p>
            )}
            {total(page) > 0 && (
              <All
                count={total(page)}
                onCleared={() => {
                  setGone(null)
                  asked.reload()
                }}
              />
            )}
          </>
        )}
      </QueryBoundary>
    </section>
  )
}

const Nothing = ({ searched }: { searched: boolean }) =>
  searched ? (
    <Notice title="Nothing like that" />
  ) : (
    <Notice title="Nothing is remembered yet">
      <p>Say “remember that backups go to tank” in the chat, and it stands here.</p>
    </Notice>
  )

/** All of it as a file, or gone. */
function All({ count, onCleared }: { count: number; onCleared: () => void }) {
  const [sure, setSure] = useState(false)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setSure(false)
  }
  return (
    <>
      <div className="form-buttons">
        <button
          type="button"
          className="btn"
          disabled={busy}
          onClick={() => void run(async () => saveTextFile('memory.json', await exportMemories(), 'application/json'))}
        >
          Export
        </button>
        <button type="button" className="btn btn-danger" onClick={() => setSure(true)}>
          Delete everything
        </button>
      </div>
      {!sure && <ErrorMessage error={refusal} />}
      {sure && (
        <ConfirmDialog
          title="Delete everything?"
          action="Delete everything"
          busy={busy}
          onClose={close}
          onConfirm={() =>
            void run(deleteAllMemories).then((done) => {
              if (!done) {
                return
              }
              close()
              onCleared()
            })
          }
        >
          <p>All {count.toLocaleString()} memories of yours are deleted for good. This cannot be undone.</p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </>
  )
}
