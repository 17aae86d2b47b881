import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { NewWatcherPairing, WatcherView } from '../../contract/rest.gen.ts'
import { deleteWatcher, getWatchers } from './api.ts'
import { PairingCommand } from './PairingCommand.tsx'
import { PairingForm } from './PairingForm.tsx'
import { WatcherRow } from './WatcherRow.tsx'

const REFRESH_INTERVAL_MS = 5_000

interface PendingPairing extends NewWatcherPairing {
  /** The watchers that existed before, one of which the new one may replace. */
  readonly earlierIds: readonly string[]
}

export default function WatcherSettings() {
  const watchers = useQuery({
    queryKey: ['watchers'],
    queryFn: getWatchers,
    refetchInterval: REFRESH_INTERVAL_MS,
  })
  const [isAdding, setIsAdding] = useState(false)
  const [pairing, setPairing] = useState<PendingPairing | null>(null)
  const [watcherToRemove, setWatcherToRemove] = useState<WatcherView | null>(null)
  const known = watchers.data ?? []
  const closePairing = () => {
    setIsAdding(false)
    setPairing(null)
  }
  const addButton = !isAdding && (
    <button
      type="button"
      className={known.length === 0 ? 'btn btn-strong' : 'btn btn-small'}
      onClick={() => setIsAdding(true)}
    >
      Add watcher
    </button>
  )
  return (
    <>
      <Panel title="Paired watchers" actions={known.length > 0 && addButton}>
        <QueryBoundary subject="watchers" query={watchers}>
          {(list) =>
            list.length === 0 ? (
              <EmptyState title="No watchers" action={addButton}>
                A watcher runs on another computer, such as a Raspberry Pi, and sends the alerts while Jarvis
                is down.
              </EmptyState>
            ) : (
              <ul className="rows" aria-label="Watchers">
                {list.map((watcher) => (
                  <WatcherRow
                    key={watcher.id}
                    watcher={watcher}
                    onRemove={() => setWatcherToRemove(watcher)}
                  />
                ))}
              </ul>
            )
          }
        </QueryBoundary>
      </Panel>
      {isAdding && (
        <Panel title="New watcher">
          {pairing ? (
            <PairingCommand
              pairing={pairing}
              isPaired={known.some(
                ({ id, name }) => name === pairing.name && !pairing.earlierIds.includes(id),
              )}
              onDone={closePairing}
            />
          ) : (
            <PairingForm
              onCreated={(created) => setPairing({ ...created, earlierIds: known.map(({ id }) => id) })}
              onCancel={closePairing}
            />
          )}
        </Panel>
      )}
      {watcherToRemove && (
        <RemoveDialog
          title={`Remove ${watcherToRemove.name}?`}
          confirmLabel="Remove watcher"
          remove={() => deleteWatcher(watcherToRemove.id)}
          onClose={() => setWatcherToRemove(null)}
          onDone={() => {
            setWatcherToRemove(null)
            void watchers.refetch()
          }}
        >
          <p>
            Its credential stops working immediately. At its next check-in, it deletes its secrets and stops.
            If its machine was lost or stolen, also change the secrets of your notification channels.
          </p>
          <TokenReminder watcher={watcherToRemove} />
        </RemoveDialog>
      )}
    </>
  )
}

function TokenReminder({ watcher }: { readonly watcher: WatcherView }) {
  const tokens = watcher.clusters.flatMap(({ name, tokenId }) => (tokenId ? [`${tokenId} on ${name}`] : []))
  return tokens.length === 0 ? null : (
    <p>In Proxmox, remove {tokens.join(', ')} under Datacenter → Permissions → API Tokens.</p>
  )
}
