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
import { api } from '../../lib/request.ts'

export const getMonitorStatus = (): Promise<MonitorStatus> => api.get('/api/monitor/status')

export const getUncheckedItems = (): Promise<UncheckedPage> => api.get('/api/monitor/unchecked')

/** A null level removes a runbook's or tag's override. */
export const updateAutonomy = (change: AutonomyRequest): Promise<AutonomyRules> =>
  api.put('/api/monitor/autonomy', { body: change })

/** The active alerts. In all lists, an empty `cluster` selects all clusters. */
export const getAlerts = (cluster: string): Promise<AlertPage> =>
  api.get('/api/alerts', { query: { cluster: cluster || null, active: true, limit: 200 } })

/** Newest first. `before` is the previous page's `next`. */
export const getIncidents = (
  cluster: string,
  state: 'open' | 'resolved',
  before: string | null = null,
): Promise<IncidentPage> =>
  api.get('/api/incidents', {
    query: { cluster: cluster || null, state, before, limit: state === 'open' ? 200 : 30 },
  })

export const getIncident = (id: string): Promise<IncidentDetails> =>
  api.get('/api/incidents/{id}', { path: { id } })

export type ProblemCollection = 'alerts' | 'incidents'

export const acknowledgeItem = (collection: ProblemCollection, id: string): Promise<Alert | Incident> =>
  api.post(`/api/${collection}/{id}/acknowledge`, { path: { id } })

/** Suppresses notifications. Null ends the silence. */
export const silenceItem = (
  collection: ProblemCollection,
  id: string,
  minutes: number | null,
): Promise<Alert | Incident> =>
  api.post(`/api/${collection}/{id}/silence`, { path: { id }, body: { minutes } })

/** Plans the fix on the current state and requests approval. */
export const planFix = (id: string): Promise<PlannedFix> =>
  api.post('/api/incidents/{id}/plan', { path: { id } })

export const getRunbooks = (cluster: string): Promise<readonly RunbookView[]> =>
  api.get('/api/runbooks', { query: { cluster } })

export const setRunbookEnabled = (name: string, cluster: string, enabled: boolean): Promise<void> =>
  api.put('/api/runbooks/{name}', { path: { name }, body: { enabled, cluster } })

/** Plans a run without changing anything. */
export const dryRunRunbook = (name: string, cluster: string, target: string): Promise<RunbookPlan> =>
  api.post('/api/runbooks/{name}/dry-run', { path: { name }, body: { target, cluster } })

export const runRunbook = (name: string, cluster: string, target: string): Promise<RunbookStarted> =>
  api.post('/api/runbooks/{name}/run', { path: { name }, body: { target, cluster } })

export const getMaintenanceWindows = (): Promise<readonly MaintenanceWindow[]> =>
  api.get('/api/monitor/windows')

export const createMaintenanceWindow = (window: WindowRequest): Promise<MaintenanceWindow> =>
  api.post('/api/monitor/windows', { body: window })

export const endMaintenanceWindow = (id: string): Promise<void> =>
  api.delete('/api/monitor/windows/{id}', { path: { id } })

export const getMonitorSettings = (): Promise<SettingsPage> => api.get('/api/monitor/settings')

export const updateMonitorSettings = (settings: MonitorSettings): Promise<SettingsPage> =>
  api.put('/api/monitor/settings', { body: settings })

/** The alerts that a threshold would have raised in the last 30 days. */
export const replayThreshold = (
  cluster: string,
  target: string,
  measure: string,
  limit: AlertThreshold | null,
): Promise<ThresholdReplayResult> =>
  api.post('/api/monitor/replay', { body: { cluster, target, measure, limit, days: 30 } })

export const getFindings = (cluster: string): Promise<FindingPage> =>
  api.get('/api/findings', { query: { cluster: cluster || null } })

/** Dismissing a finding requires a reason. */
export const decideFinding = (
  id: string,
  state: 'accepted' | 'dismissed',
  reason: string | null,
): Promise<Finding> => api.post('/api/findings/{id}/decide', { path: { id }, body: { state, reason } })

export const runHealthCheck = (): Promise<void> => api.post('/api/findings/round')

export const getLatestDigest = (): Promise<EventPageView> =>
  api.get('/api/events', { query: { type: 'digest.ready', limit: 1 } })
