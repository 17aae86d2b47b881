import { getServerHealth } from '../activity/events/api.ts'
import type { HealthStatus } from '../../contract/rest.gen.ts'
import { anySignal } from '../../lib/anySignal.ts'
import { capitalize } from '../../lib/format.ts'
import { sleep } from '../../lib/sleep.ts'
import { type BootCheck, setBootCheck, useBootStore } from './bootStore.ts'
import { useClusterStore } from '../clusters/store.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { formatResourceCounts } from '../clusters/formatResourceCounts.ts'

/** A connection that takes longer is told of, though it may still come. */
const SLOW = 4_000
/** Long enough to read that all is well, short enough not to be in the way. */
const PAUSE = 300
const KEPT = 'jarvis-boot'

const states: Readonly<Record<HealthStatus, BootCheck['state']>> = {
  healthy: 'good',
  degraded: 'warn',
  unhealthy: 'bad',
}

/** Once a session of the browser's tab is enough. */
export const shouldRunBootChecks = (): boolean => sessionStorage.getItem(KEPT) === null

export function finishBoot(): void {
  sessionStorage.setItem(KEPT, 'seen')
  useBootStore.setState({ finished: true })
}

async function checkServer(began: number): Promise<boolean> {
  setBootCheck({ id: 'server', name: 'Server', state: 'running', message: 'asking how it is', durationMs: null })
  try {
    const report = await getServerHealth()
    setBootCheck({ id: 'server', name: 'Server', state: 'good', message: 'answers', durationMs: Date.now() - began })
    for (const check of report.checks) {
      setBootCheck({
        id: `health ${check.name}`,
        name: capitalize(check.name),
        state: states[check.status],
        message: check.description ?? check.status,
        durationMs: check.milliseconds,
      })
    }
    return report.checks.every(({ status }) => status === 'healthy')
  } catch (problem) {
    const words = problem instanceof Error ? problem.message : 'It did not answer'
    setBootCheck({ id: 'server', name: 'Server', state: 'bad', message: words, durationMs: Date.now() - began })
    return false
  }
}

/** Resolves when the connection is up; while it is late that is said. */
async function checkLink(began: number, signal: AbortSignal): Promise<boolean> {
  const name = 'Live connection'
  const up = () => useConnectionStore.getState().status === 'connected'
  setBootCheck({ id: 'link', name, state: 'running', message: 'being made', durationMs: null })
  const late = new AbortController()
  const stop = useConnectionStore.subscribe(() => up() && late.abort())
  if (!up()) {
    await sleep(SLOW, anySignal(signal, late.signal))
  }
  late.abort()
  stop()
  if (signal.aborted) {
    return false
  }
  const { error: refusal } = useConnectionStore.getState()
  const took = Date.now() - began
  if (up()) {
    setBootCheck({ id: 'link', name, state: 'good', message: 'open', durationMs: took })
  } else {
    setBootCheck({ id: 'link', name, state: 'bad', message: refusal ?? 'is not up yet; it goes on trying', durationMs: took })
  }
  return up()
}

function tellClusters(began: number): void {
  for (const cluster of Object.values(useClusterStore.getState().clusters)) {
    const { name, observedAt, blindSince, trouble } = cluster.header
    const id = `cluster ${cluster.key}`
    const took = Date.now() - began
    if (useBootStore.getState().checks.some((check) => check.id === id && check.state === 'good')) {
      continue
    }
    if (blindSince !== null) {
      setBootCheck({ id, name, state: 'bad', message: trouble ?? 'Proxmox does not answer', durationMs: took })
    } else if (observedAt === null) {
      setBootCheck({ id, name, state: 'running', message: 'being read for the first time', durationMs: null })
    } else {
      setBootCheck({ id, name, state: 'good', message: formatResourceCounts(cluster), durationMs: took })
    }
  }
}

/** Looks at everything once, each thing told of as it answers; ends by itself when all is well. */
export async function runBootChecks(signal: AbortSignal): Promise<void> {
  const began = Date.now()
  useBootStore.setState({ checks: [], finished: false })
  tellClusters(began)
  const stop = useClusterStore.subscribe(() => tellClusters(began))
  signal.addEventListener('abort', stop)
  const results = await Promise.all([checkServer(began), checkLink(began, signal)])
  if (signal.aborted || !results.every(Boolean)) {
    return
  }
  if (useBootStore.getState().checks.some(({ state }) => state === 'bad')) {
    return
  }
  await sleep(PAUSE, signal)
  if (!signal.aborted) {
    finishBoot()
  }
}
