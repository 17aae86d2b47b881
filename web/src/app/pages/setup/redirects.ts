import { getClusters, isDemo } from '../../../features/clusters/api.ts'
import { navigate } from '../../../lib/routing/navigation.ts'
import { getSetupState } from './api.ts'

export const isAtRootPath = (): boolean => location.pathname === '/'

/** Whether the demo is the only cluster. The demo needs no setup, so it opens the dashboard instead of the wizard. */
export async function isOnlyDemoRunning(): Promise<boolean> {
  const clusters = await getClusters().catch(() => [])
  return clusters.length > 0 && clusters.every((cluster) => isDemo(cluster) && !cluster.paused)
}

// The dashboard and the sign-in page report an unavailable server themselves.
const tryGetSetupState = () => getSetupState().catch(() => null)

/** Redirects from any page while no account exists. */
export async function redirectToSetupIfNoAdmin(): Promise<void> {
  if ((await tryGetSetupState())?.needsAdmin) {
    navigate('/setup', true)
  }
}

/** Offers the wizard to an administrator at the root path only, so that deep links keep working. */
export async function redirectToSetupIfOffered(): Promise<void> {
  const state = await tryGetSetupState()
  if (state?.offered && !(await isOnlyDemoRunning()) && isAtRootPath()) {
    navigate('/setup', true)
  }
}
