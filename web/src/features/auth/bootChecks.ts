import type { HealthStatus } from '../../contract/rest.gen.ts'
import { anySignal } from '../../lib/anySignal.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { capitalize } from '../../lib/format.ts'
import { sleep } from '../../lib/sleep.ts'
import { getServerHealth } from '../activity/events/api.ts'
import { formatResourceCounts } from '../clusters/formatResourceCounts.ts'
import { useClusterStore } from '../clusters/store.ts'
import { type BootCheck, setBootCheck, useBootStore } from './bootStore.ts'
import { isScopedUser } from './store.ts'

/** A slower connection is reported as failed, although it can still succeed. */
const CONNECTION_TIMEOUT_MS = 4_000
const STORAGE_KEY = 'jarvis-boot'

const CHECK_STATES: Readonly<Record<HealthStatus, BootCheck['state']>> = {
  healthy: 'good',
  degraded: 'warn',
  unhealthy: 'bad',
}

/** The checks run once per browser tab. */
export const shouldRunBootChecks = (): boolean => sessionStorage.getItem(STORAGE_KEY) === null

export function finishBoot(): void {
  sessionStorage.setItem(STORAGE_KEY, 'seen')
  useBootStore.setState({ finished: true })
}

async function checkServer(startedAt: number): Promise<boolean> {
  setBootCheck({ id: 'server', name: 'Server', state: 'running', message: 'Checking…', durationMs: null })
  try {
    // The health report covers the whole server, so a user with a scope cannot read it.
    const report = isScopedUser() ? { checks: [] } : await getServerHealth()
    setBootCheck({
      id: 'server',
      name: 'Server',
      state: 'good',
      message: 'Responding',
      durationMs: Date.now() - startedAt,
    })
    for (const check of report.checks) {
      setBootCheck({
        id: `health ${check.name}`,
        name: capitalize(check.name),
        state: CHECK_STATES[check.status],
        message: check.description ?? check.status,
        durationMs: check.milliseconds,
      })
    }
    return report.checks.every(({ status }) => status === 'healthy')
  } catch (error) {
    const message = error instanceof Error ? error.message : 'No response'
    setBootCheck({ id: 'server', name: 'Server', state: 'bad', message, durationMs: Date.now() - startedAt })
    return false
  }
}

/** Waits for the live connection, and reports a failure after the timeout. */
async function checkConnection(startedAt: number, signal: AbortSignal): Promise<boolean> {
  const name = 'Live connection'
  const isConnected = () => useConnectionStore.getState().status === 'connected'
  setBootCheck({ id: 'link', name, state: 'running', message: 'Connecting…', durationMs: null })
  const connected = new AbortController()
  const unsubscribe = useConnectionStore.subscribe(() => isConnected() && connected.abort())
  if (!isConnected()) {
    await sleep(CONNECTION_TIMEOUT_MS, anySignal(signal, connected.signal))
  }
  connected.abort()
  unsubscribe()
  if (signal.aborted) {
    return false
  }
  const { error } = useConnectionStore.getState()
  const durationMs = Date.now() - startedAt
  if (isConnected()) {
    setBootCheck({ id: 'link', name, state: 'good', message: 'Connected', durationMs })
  } else {
    setBootCheck({
      id: 'link',
      name,
      state: 'bad',
      message: error ?? 'Not connected yet; retrying…',
      durationMs,
    })
  }
  return isConnected()
}

function reportClusters(startedAt: number): void {
  for (const cluster of Object.values(useClusterStore.getState().clusters)) {
    const { name, observedAt, blindSince, trouble } = cluster.header
    const id = `cluster ${cluster.key}`
    const durationMs = Date.now() - startedAt
    if (useBootStore.getState().checks.some((check) => check.id === id && check.state === 'good')) {
      continue
    }
    if (blindSince !== null) {
      setBootCheck({ id, name, state: 'bad', message: trouble ?? 'Proxmox is unreachable', durationMs })
    } else if (observedAt === null) {
      setBootCheck({ id, name, state: 'running', message: 'Loading…', durationMs: null })
    } else {
      setBootCheck({ id, name, state: 'good', message: formatResourceCounts(cluster), durationMs })
    }
  }
}

/** Runs all checks and reports each result as it arrives. Finishes the startup if all of them pass. */
export async function runBootChecks(signal: AbortSignal): Promise<void> {
  const startedAt = Date.now()
  useBootStore.setState({ checks: [], finished: false })
  reportClusters(startedAt)
  const unsubscribe = useClusterStore.subscribe(() => reportClusters(startedAt))
  signal.addEventListener('abort', unsubscribe)
  const results = await Promise.all([checkServer(startedAt), checkConnection(startedAt, signal)])
  if (signal.aborted || !results.every(Boolean)) {
    return
  }
  if (useBootStore.getState().checks.some(({ state }) => state === 'bad')) {
    return
  }
  finishBoot()
}
