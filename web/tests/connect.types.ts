import type { ClusterClient, ClusterHub } from '../src/contract/hubs.gen.ts'
import { createHubClient } from '../src/lib/api/realtime.ts'

const hub = createHubClient<ClusterHub, ClusterClient>('/hubs/cluster')
hub.on('Snapshot', (view, sequence) => {
  const name: string = view.guests[0]?.name ?? ''
  const next: number = sequence + 1
  const cpu: number | null = view.nodes[0]?.cpu ?? null
  return [name, next, cpu]
})
const subscribed: Promise<void> = hub.invoke('Subscribe', null, 'cluster')
// @ts-expect-error unknown method
hub.on('Nope', () => {})
// @ts-expect-error wrong argument
const wrong: Promise<void> = hub.invoke('Subscribe', 1, 'cluster')

export const checked = [subscribed, wrong]
