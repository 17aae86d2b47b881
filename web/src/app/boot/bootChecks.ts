import type { HealthStatus } from '../../contract/rest.gen.ts'
import { isScopedUser } from '../../features/auth/store.ts'
import { formatResourceCounts } from '../../features/clusters/formatResourceCounts.ts'
import { selectIsShutDown, useHealthStore } from '../../features/clusters/healthStore.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { getServerHealth } from '../../lib/api/serverHealth.ts'
import { sleep } from '../../lib/async/sleep.ts'
import { waitForState } from '../../lib/async/waitForState.ts'
import { capitalize } from '../../lib/format.ts'
import { type BootCheck, setBootCheck, useBootStore } from './bootStore.ts'

/** A slower connection is reported as failed until it succeeds. */
const CONNECTION_TIMEOUT_MS = 4_000
const SERVER_RETRY_DELAY_MS = 5_000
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

async function checkServer(): Promise<boolean> {
  const startedAt = Date.now()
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

/** Repeats the server check until it passes. */
async function waitForHealthyServer(signal: AbortSignal): Promise<void> {
  setBootCheck({ id: 'server', name: 'Server', state: 'running', message: 'Checking…', durationMs: null })
  while (!signal.aborted && !(await checkServer())) {
    await sleep(SERVER_RETRY_DELAY_MS, signal)
  }
}

/** Waits for the live connection. After the timeout, reports a failure and keeps waiting. */
async function waitForConnection(startedAt: number, signal: AbortSignal): Promise<void> {
  const check = { id: 'link', name: 'Live connection' }
  setBootCheck({ ...check, state: 'running', message: 'Connecting…', durationMs: null })
  const reportFailure = () => {
    const { error, failure } = useConnectionStore.getState()
    const message = error ?? failure ?? 'Not connected yet; retrying…'
    setBootCheck({ ...check, state: 'bad', message, durationMs: Date.now() - startedAt })
  }
  let unsubscribe = () => {}
  const timer = setTimeout(() => {
    reportFailure()
    // The cause may be known only after a later attempt.
    unsubscribe = useConnectionStore.subscribe(({ status }) => status !== 'connected' && reportFailure())
  }, CONNECTION_TIMEOUT_MS)
  const isConnected = await waitForState(useConnectionStore, ({ status }) => status === 'connected', signal)
  clearTimeout(timer)
  unsubscribe()
  if (isConnected) {
    setBootCheck({ ...check, state: 'good', message: 'Connected', durationMs: Date.now() - startedAt })
  }
}

function reportClusters(startedAt: number): void {
  for (const cluster of Object.values(useClusterStore.getState().clusters)) {
    const { name, observedAt, unreachableSince, error } = cluster.header
    const id = `cluster ${cluster.key}`
    const durationMs = Date.now() - startedAt
    if (useBootStore.getState().checks.some((check) => check.id === id && check.state === 'good')) {
      continue
    }
    if (unreachableSince !== null && selectIsShutDown(useHealthStore.getState(), cluster.key)) {
      setBootCheck({ id, name, state: 'warn', message: 'Shut down', durationMs })
    } else if (unreachableSince !== null) {
      setBootCheck({ id, name, state: 'bad', message: error ?? 'Proxmox is unreachable', durationMs })
    } else if (observedAt === null) {
      setBootCheck({ id, name, state: 'running', message: 'Loading…', durationMs: null })
    } else {
      setBootCheck({ id, name, state: 'good', message: formatResourceCounts(cluster), durationMs })
    }
  }
}

/** Runs all checks and reports each result as it arrives. Finishes the startup once all of them pass. */
export async function runBootChecks(signal: AbortSignal): Promise<void> {
  const startedAt = Date.now()
  useBootStore.setState({ checks: [], finished: false })
  reportClusters(startedAt)
  const report = () => reportClusters(startedAt)
  signal.addEventListener('abort', useClusterStore.subscribe(report))
  signal.addEventListener('abort', useHealthStore.subscribe(report))
  await Promise.all([waitForHealthyServer(signal), waitForConnection(startedAt, signal)])
  if (
    await waitForState(useBootStore, ({ checks }) => checks.every(({ state }) => state !== 'bad'), signal)
  ) {
    finishBoot()
  }
}
