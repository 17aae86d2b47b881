import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { ConfirmDialog } from '../../components/overlays/TitledDialog.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import type { PowerPlanView, PowerReadiness } from '../../contract/rest.gen.ts'
import { useSettingsChange } from '../../hooks/useSettingsForm.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { getPowerReadiness, saveShutdownSettings, setPlanMode } from './api.ts'
import { LocationSelect, toLocationSettings, UNKNOWN_LOCATION } from './LocationSelect.tsx'

interface Props {
  readonly cluster: Cluster
  readonly plan: PowerPlanView
  /** Undefined until it has been read, and while the cluster is unreachable or a shutdown is running. */
  readonly readiness: PowerReadiness | undefined
  readonly onClose: () => void
}

export function ArmPlanDialog({ cluster: { key, header }, plan, readiness, onClose }: Props) {
  const queryClient = useQueryClient()
  const [location, setLocation] = useState(UNKNOWN_LOCATION)
  const unlocated = readiness?.wake.isLocationUnknown ? readiness : undefined
  const isUnread = readiness === undefined && header.unreachableSince === null
  const arm = useSettingsChange({
    stored: unlocated,
    save: async (loaded) => {
      if (loaded) {
        await saveShutdownSettings(
          key,
          { ...loaded.settings, ...toLocationSettings(location, loaded) },
          loaded.version,
        )
      }
      await setPlanMode(key, 'armed')
    },
    reload: () => getPowerReadiness(key),
    labels: { shutdown: '', jarvisGuest: 'Jarvis runs in', jarvisOutside: 'Jarvis runs in' },
    onSaved: () => {
      void queryClient.invalidateQueries({ queryKey: ['power', key] })
      onClose()
    },
  })

  return (
    <ConfirmDialog
      title={`Arm the power plan of ${header.name}?`}
      confirmLabel={plan.isShutdownDue ? 'Arm plan and shut down' : 'Arm plan'}
      disabled={isUnread || (unlocated !== undefined && location === UNKNOWN_LOCATION)}
      danger={plan.isShutdownDue}
      busy={arm.isSaving}
      error={arm.error}
      onConfirm={() => arm.submit()}
      onClose={onClose}
    >
      <div className="stack">
        {plan.isShutdownDue && (
          <Notice banner tone="bad" title="The shutdown begins at once">
            <p>{plan.status}</p>
          </Notice>
        )}
        {plan.forecast.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {isUnread && <p className="dim">The plan can be armed once the shutdown order has been read.</p>}
        {unlocated && <LocationSelect readiness={unlocated} value={location} onChange={setLocation} />}
      </div>
    </ConfirmDialog>
  )
}
