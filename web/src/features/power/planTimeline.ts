import type { Stage } from '../../components/status/Stages.tsx'
import type { PowerPlanSettings, PowerPlanView, UpsStatus } from '../../contract/rest.gen.ts'
import { capitalize, formatCount } from '../../lib/format.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { Cluster } from '../clusters/clusterState.ts'

const formatMinutes = (minutes: number) => formatCount(minutes, 'minute')

export const usesUps = ({ settings }: PowerPlanView, { key }: UpsStatus): boolean =>
  settings.ups === key || (settings.otherUpses ?? []).includes(key)

/** The charge at which an armed plan shuts down, if it acts on this UPS. */
export const getShutdownPercent = (
  plan: PowerPlanView | null | undefined,
  ups: UpsStatus,
): number | undefined =>
  plan?.mode === 'armed' && usesUps(plan, ups) ? plan.settings.shutdownChargePercent : undefined

export function describeShutdown(settings: PowerPlanSettings): string {
  const { shutdownChargePercent, shutdownRuntimeMinutes, shutdownAfterMinutes } = settings
  const conditions = [
    shutdownChargePercent && `at ${shutdownChargePercent}% charge`,
    shutdownRuntimeMinutes && `with ${formatMinutes(shutdownRuntimeMinutes)} left`,
    shutdownAfterMinutes && `after ${formatMinutes(shutdownAfterMinutes)}`,
  ].filter(Boolean)
  return conditions.length === 0 ? 'on low battery' : `${conditions.join(', ')}, or on low battery`
}

export const listEarlyGuests = ({ settings }: PowerPlanView, { guests }: Cluster): readonly string[] =>
  (settings.earlyGuests ?? []).map((vmid) => formatGuest(guests.get(vmid) ?? { name: 'deleted guest', vmid }))

/** What the plan does in a power cut. */
export function getPlanStages(plan: PowerPlanView, cluster: Cluster): readonly Stage[] {
  const { settings } = plan
  const early = listEarlyGuests(plan, cluster)
  const earlyStop = {
    title: `Stop ${early.length === 1 ? early[0] : formatCount(early.length, 'guest')}`,
    note: `After ${formatMinutes(settings.earlyAfterMinutes)} on battery`,
  }
  return [
    { title: 'Report the cut', note: 'At once' },
    ...(early.length > 0 ? [earlyStop] : []),
    { title: 'Shut down', note: capitalize(describeShutdown(settings)) },
    {
      title: 'Start again',
      note: `After ${formatMinutes(settings.startAfterMinutes)} of stable power, at ${settings.startChargePercent}% charge`,
    },
  ].map((stage) => ({ ...stage, state: 'planned' }))
}
