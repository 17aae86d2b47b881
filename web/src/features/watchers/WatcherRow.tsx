import { RowButton } from '../../components/RowButton.tsx'
import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import type { WatcherClusterView, WatcherState, WatcherView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'

const stateBadges: Readonly<Record<WatcherState, { readonly label: string; readonly tone: BadgeTone }>> = {
  online: { label: 'Online', tone: 'ok' },
  waiting: { label: 'Not connected', tone: 'warn' },
  silent: { label: 'Silent', tone: 'bad' },
  failing: { label: 'Cannot send', tone: 'bad' },
}

function describeGap({ name, tokenId, error }: WatcherClusterView): string | null {
  if (!tokenId) {
    return `No token for ${name}. Pair the watcher again to add one.`
  }
  return error ? `Cannot poll ${name}: ${error}` : null
}

export function WatcherRow({
  watcher,
  onRemove,
}: {
  readonly watcher: WatcherView
  readonly onRemove: () => void
}) {
  const badge = stateBadges[watcher.state]
  const isConnected = watcher.state === 'online' || watcher.state === 'failing'
  const polled = watcher.clusters.filter((cluster) => cluster.isPolled).map((cluster) => cluster.name)
  const details = [
    watcher.address,
    watcher.version && `Version ${watcher.version}`,
    polled.length > 0 && `Polls ${polled.join(', ')}`,
    !isConnected && watcher.lastSeenAt && `Last seen ${formatTimestamp(watcher.lastSeenAt)}`,
    `Paired ${formatTimestamp(watcher.pairedAt)}`,
  ]
  const gaps = watcher.clusters.map((cluster) => ({ key: cluster.key, text: describeGap(cluster) }))
  return (
    <li>
      <div className="row-main">
        <b>{watcher.name}</b>
        <Badge tone={badge.tone}>{badge.label}</Badge>
        <span className="row-description">{details.filter(Boolean).join(' · ')}</span>
        {watcher.fault && <span className="row-description text-warn">{watcher.fault}</span>}
        {gaps
          .filter(({ text }) => text !== null)
          .map(({ key, text }) => (
            <span key={key} className="row-description text-warn">
              {text}
            </span>
          ))}
      </div>
      <RowButton label="Remove" subject={watcher.name} danger onClick={onRemove} />
    </li>
  )
}
