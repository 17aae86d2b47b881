import { useConnectionStore } from '../../../lib/api/connectionStore.ts'
import { useKillSwitchActive } from '../../safety/store.ts'

/** The reason why no action can run at the moment, or null. */
export function useActionsBlocked(): string | null {
  const killSwitchActive = useKillSwitchActive()
  const connected = useConnectionStore(({ status }) => status === 'connected')
  if (killSwitchActive) {
    return 'The kill switch is on.'
  }
  return connected ? null : 'Not connected to the server.'
}
