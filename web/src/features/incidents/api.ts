import type {
  Alert,
  AlertPage,
  AlertThreshold,
  AutonomyRequest,
  AutonomyRules,
  EventPageView,
  Finding,
  FindingPage,
  Incident,
  IncidentDetails,
  IncidentPage,
  MaintenanceWindow,
  MonitorSettings,
  MonitorStatus,
  PlannedFix,
  RunbookPlan,
  RunbookStarted,
  RunbookView,
  SettingsPage,
  ThresholdReplayResult,
  UncheckedPage,
  WindowRequest,
} from '../../contract/rest.gen.ts'
import { request, requestVoid } from '../../lib/request.ts'
import { buildPath } from '../../lib/urlPath.ts'

export const getMonitorStatus = (): Promise<MonitorStatus> => request('/api/monitor/status')

export const getUncheckedItems = (): Promise<UncheckedPage> => request('/api/monitor/unchecked')

/** A null level removes a runbook's or tag's override. */
export const updateAutonomy = (change: Partial<AutonomyRequest>): Promise<AutonomyRules> =>
  request('/api/monitor/autonomy', { method: 'PUT', body: change })

/** The active alerts. In all lists, an empty `cluster` selects all clusters. */
export const getAlerts = (cluster: string): Promise<AlertPage> =>
  request('/api/alerts', { query: { cluster: cluster || null, active: true, limit: 200 } })

/** Newest first. `before` is the previous page's `next`. */
export const getIncidents = (
  cluster: string,
  state: 'open' | 'resolved',
  before: string | null = null,
): Promise<IncidentPage> =>
  request('/api/incidents', {
    query: { cluster: cluster || null, state, before, limit: state === 'open' ? 200 : 30 },
  })

export const getIncident = (id: string): Promise<IncidentDetails> =>
  request(buildPath('api', 'incidents', id))

export type ProblemCollection = 'alerts' | 'incidents'

export const acknowledgeItem = (collection: ProblemCollection, id: string): Promise<Alert | Incident> =>
  request(buildPath('api', collection, id, 'acknowledge'), { method: 'POST' })

/** Suppresses notifications. Null ends the silence. */
export const silenceItem = (
  collection: ProblemCollection,
  id: string,
  minutes: number | null,
): Promise<Alert | Incident> =>
  request(buildPath('api', collection, id, 'silence'), { method: 'POST', body: { minutes } })

/** Plans the fix on the current state and requests approval. */
export const planFix = (id: string): Promise<PlannedFix> =>
  request(buildPath('api', 'incidents', id, 'plan'), { method: 'POST' })

export const getRunbooks = (cluster: string): Promise<readonly RunbookView[]> =>
  request('/api/runbooks', { query: { cluster } })

export const setRunbookEnabled = (name: string, cluster: string, enabled: boolean): Promise<void> =>
  requestVoid(buildPath('api', 'runbooks', name), { method: 'PUT', body: { enabled, cluster } })

/** Plans a run without changing anything. */
export const dryRunRunbook = (name: string, cluster: string, target: string): Promise<RunbookPlan> =>
  request(buildPath('api', 'runbooks', name, 'dry-run'), { method: 'POST', body: { target, cluster } })

export const runRunbook = (name: string, cluster: string, target: string): Promise<RunbookStarted> =>
  request(buildPath('api', 'runbooks', name, 'run'), { method: 'POST', body: { target, cluster } })

export const getMaintenanceWindows = (): Promise<readonly MaintenanceWindow[]> =>
  request('/api/monitor/windows')

export const createMaintenanceWindow = (window: Partial<WindowRequest>): Promise<MaintenanceWindow> =>
  request('/api/monitor/windows', { method: 'POST', body: window })

export const endMaintenanceWindow = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'monitor', 'windows', id), { method: 'DELETE' })

export const getMonitorSettings = (): Promise<SettingsPage> => request('/api/monitor/settings')

export const updateMonitorSettings = (settings: MonitorSettings): Promise<SettingsPage> =>
  request('/api/monitor/settings', { method: 'PUT', body: settings })

/** The alerts that a threshold would have raised in the last 30 days. */
export const replayThreshold = (
  cluster: string,
  target: string,
  measure: string,
  limit: AlertThreshold | null,
): Promise<ThresholdReplayResult> =>
  request('/api/monitor/replay', { method: 'POST', body: { cluster, target, measure, limit, days: 30 } })

export const getFindings = (cluster: string): Promise<FindingPage> =>
  request('/api/findings', { query: { cluster: cluster || null } })

/** Dismissing a finding requires a reason. */
export const decideFinding = (
  id: string,
  state: 'accepted' | 'dismissed',
  reason: string | null,
): Promise<Finding> =>
  request(buildPath('api', 'findings', id, 'decide'), { method: 'POST', body: { state, reason } })

export const runHealthCheck = (): Promise<void> => requestVoid('/api/findings/round', { method: 'POST' })

export const getLatestDigest = (): Promise<EventPageView> =>
  request('/api/events', { query: { type: 'digest.ready', limit: 1 } })
