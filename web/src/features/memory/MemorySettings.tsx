import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useDeferredValue, useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { MemoryEntry, MemoryPage } from '../../contract/rest.gen.ts'
import { saveTextFile } from '../../lib/browser/saveFile.ts'
import { formatCount } from '../../lib/format.ts'
import { deleteAllMemories, exportMemories, getMemories, restoreMemory } from './api.ts'
import { MemoryRow } from './MemoryRow.tsx'
import { memoryTierLabels, memoryTiers } from './memoryTiers.ts'
import './memory-settings.css'

const total = ({ counts }: MemoryPage) => memoryTiers.reduce((sum, tier) => sum + (counts[tier] ?? 0), 0)

export default function MemorySettings() {
  const [searchText, setSearchText] = useState('')
  const [kind, setKind] = useState('')
  const [deleted, setDeleted] = useState<MemoryEntry | null>(null)
  const search = useDeferredValue(searchText.trim())
  const tier = memoryTiers.find((option) => option === kind) ?? null
  const query = useQuery({
    queryKey: ['memories', null, tier, search],
    queryFn: () => getMemories(tier, search),
    staleTime: 0,
  })
  const restore = useMutation({
    mutationFn: restoreMemory,
    onSuccess: () => {
      setDeleted(null)
      return query.refetch()
    },
  })
  const counts = query.data?.counts
  return (
    <section className="settings-block">
      <p className="dim">The assistant uses these memories in its answers, and only you can see them.</p>
      <div className="memory-find">
        <Field
          label="Search"
          type="search"
          value={searchText}
          maxLength={200}
          placeholder="Where do the backups go?"
          onChange={(event) => setSearchText(event.target.value)}
        />
        <Select
          label="Show"
          value={kind}
          options={[
            ['', 'All memories'],
            ...memoryTiers.map(
              (option) => [option, `${memoryTierLabels[option].many} (${counts?.[option] ?? '…'})`] as const,
            ),
          ]}
          onChange={setKind}
        />
      </div>
      {deleted && (
        <div className="memory-deleted" role="status">
          <p>Deleted: “{deleted.text}”</p>
          <button
            type="button"
            className="btn"
            disabled={restore.isPending}
            onClick={() => restore.mutate(deleted.id)}
          >
            Undo
          </button>
        </div>
      )}
      <ErrorMessage error={restore.error} />
      <QueryBoundary subject="memories" query={query}>
        {(page) => (
          <>
            {page.items.length === 0 ? (
              <EmptyList searched={search !== '' || tier !== null} />
            ) : (
              <ul className="rows" aria-label="Memories">
                {page.items.map((memory) => (
                  <MemoryRow
                    key={memory.id}
                    memory={memory}
                    onChanged={() => void query.refetch()}
                    onDeleted={(memory) => {
                      setDeleted(memory)
                      void query.refetch()
                    }}
                  />
                ))}
              </ul>
            )}
            {!page.byMeaning && total(page) > 0 && (
              <p className="dim">
                Memories are searched by keyword only, because the embedding model is not installed. Reinstall
                Jarvis, or in a checkout run <code className="mono">./run.sh</code>.
              </p>
            )}
            {total(page) > 0 && (
              <BulkButtons
                count={total(page)}
                onCleared={() => {
                  setDeleted(null)
                  void query.refetch()
                }}
              />
            )}
          </>
        )}
      </QueryBoundary>
    </section>
  )
}

const EmptyList = ({ searched }: { searched: boolean }) =>
  searched ? (
    <EmptyState title="No results" />
  ) : (
    <EmptyState
      title="No memories"
      action={
        <Link className="btn" to="/chat">
          Open chat
        </Link>
      }
    >
      Say “remember that backups go to tank” to the assistant to add one.
    </EmptyState>
  )

function BulkButtons({ count, onCleared }: { count: number; onCleared: () => void }) {
  const [confirming, setConfirming] = useState(false)
  const download = useMutation({
    mutationFn: async () => saveTextFile('memory.json', await exportMemories(), 'application/json'),
  })
  const deleteAll = useMutation({
    mutationFn: deleteAllMemories,
    onSuccess: () => {
      setConfirming(false)
      onCleared()
    },
  })
  const close = () => {
    deleteAll.reset()
    setConfirming(false)
  }
  return (
    <>
      <div className="form-buttons">
        <button type="button" className="btn" disabled={download.isPending} onClick={() => download.mutate()}>
          Export
        </button>
        <button type="button" className="btn btn-danger" onClick={() => setConfirming(true)}>
          Delete all memories
        </button>
      </div>
      <ErrorMessage error={download.error} />
      {confirming && (
        <ConfirmDialog
          title="Delete all memories?"
          confirmLabel="Delete all memories"
          busy={deleteAll.isPending}
          onClose={close}
          onConfirm={() => deleteAll.mutate()}
        >
          <p>This permanently deletes {formatCount(count, 'memory')}. This cannot be undone.</p>
          <ErrorMessage error={deleteAll.error} />
        </ConfirmDialog>
      )}
    </>
  )
}
