import { guestPath } from '../../lib/routing/paths.ts'

// Without noopener, the window would inherit this tab's session storage and take over its terminals.
const WINDOW_FEATURES = 'noopener,popup,width=1100,height=800'

export const consolePath = (cluster: string, vmid: number): string => `${guestPath(cluster, vmid)}/console`

export function openConsoleWindow(cluster: string, vmid: number): void {
  window.open(consolePath(cluster, vmid), '_blank', WINDOW_FEATURES)
}
