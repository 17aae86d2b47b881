import type {
  Alert,
  AlertPage,
  AlertThreshold,
  AutonomyRequest,
  AutonomyRules,
  EventPageView,
  Finding,
  FindingPage,
  HealthPage,
  HistoricalClusterState,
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
import { buildPath } from '../../lib/urlPath.ts'
import { requestVoid, request } from '../../lib/request.ts'

export const getMonitorStatus = (): Promise<MonitorStatus> => request('/api/monitor/status')

export const getClusterHealth = (): Promise<HealthPage> => request('/api/monitor/health')

export const getUncheckedItems = (): Promise<UncheckedPage> => request('/api/monitor/unchecked')

/** Null for the level takes back what stands over the cluster's. */
export const updateAutonomy = (to: Partial<AutonomyRequest>): Promise<AutonomyRules> =>
  request('/api/monitor/autonomy', { method: 'PUT', body: to })

/** What is wrong now. */
export const getAlerts = (cluster: string): Promise<AlertPage> =>
  request('/api/alerts', { query: { cluster, active: true, limit: 200 } })

/** Newest first; `before` is what the page before gave as its next. */
export const getIncidents = (
  cluster: string,
  state: 'open' | 'resolved',
  before: string | null = null,
): Promise<IncidentPage> =>
  request('/api/incidents', { query: { cluster, state, before, limit: state === 'open' ? 200 : 30 } })

export const getIncident = (id: string): Promise<IncidentDetails> => request(buildPath('api', 'incidents', id))

type Matter = 'alerts' | 'incidents'

/** Somebody looks after it. */
export const acknowledgeItem = (what: Matter, id: string): Promise<Alert | Incident> =>
  request(buildPath('api', what, id, 'acknowledge'), { method: 'POST' })

/** For so many minutes nobody is told of it; null ends that. */
export const silenceItem = (what: Matter, id: string, minutes: number | null): Promise<Alert | Incident> =>
  request(buildPath('api', what, id, 'silence'), { method: 'POST', body: { minutes } })

/** Plans the cure on the state of the moment and asks for its approval. */
export const planFix = (id: string): Promise<PlannedFix> =>
  request(buildPath('api', 'incidents', id, 'plan'), { method: 'POST' })

export const getRunbooks = (cluster: string): Promise<readonly RunbookView[]> =>
  request('/api/runbooks', { query: { cluster } })

export const setRunbookEnabled = (name: string, cluster: string, enabled: boolean): Promise<void> =>
  requestVoid(buildPath('api', 'runbooks', name), { method: 'PUT', body: { enabled, cluster } })

/** What it would do to a target now. */
export const dryRunRunbook = (name: string, cluster: string, target: string): Promise<RunbookPlan> =>
  request(buildPath('api', 'runbooks', name, 'dry-run'), { method: 'POST', body: { target, cluster } })

export const runRunbook = (name: string, cluster: string, target: string): Promise<RunbookStarted> =>
  request(buildPath('api', 'runbooks', name, 'run'), { method: 'POST', body: { target, cluster } })

export const getMaintenanceWindows = (): Promise<readonly MaintenanceWindow[]> => request('/api/monitor/windows')

export const createMaintenanceWindow = (window: Partial<WindowRequest>): Promise<MaintenanceWindow> =>
  request('/api/monitor/windows', { method: 'POST', body: window })

export const endMaintenanceWindow = (id: string): Promise<void> =>
  requestVoid(buildPath('api', 'monitor', 'windows', id), { method: 'DELETE' })

export const getMonitorSettings = (): Promise<SettingsPage> => request('/api/monitor/settings')

export const updateMonitorSettings = (settings: MonitorSettings): Promise<SettingsPage> =>
  request('/api/monitor/settings', { method: 'PUT', body: settings })

/** How often such a limit would have raised an alert in the last month. */
export const replayThreshold = (
  cluster: string,
  target: string,
  measure: string,
  limit: AlertThreshold | null,
): Promise<ThresholdReplayResult> =>
  request('/api/monitor/replay', { method: 'POST', body: { cluster, target, measure, limit, days: 30 } })

/** How the cluster was at a time in the past. */
export const getClusterStateAt = (cluster: string, time: string): Promise<HistoricalClusterState> =>
  request(buildPath('api', 'clusters', cluster, 'at'), { query: { time } })

/** What the last rounds found that is not broken, but should not stay so. */
export const getFindings = (cluster: string): Promise<FindingPage> =>
  request('/api/findings', { query: { cluster } })

/** A reason is needed to dismiss one, and is remembered. */
export const decideFinding = (
  id: string,
  state: 'accepted' | 'dismissed',
  reason: string | null,
): Promise<Finding> =>
  request(buildPath('api', 'findings', id, 'decide'), { method: 'POST', body: { state, reason } })

export const runHealthCheck = (): Promise<void> => requestVoid('/api/findings/round', { method: 'POST' })

/** The last daily digest, when there was one. */
export const getLatestDigest = (): Promise<EventPageView> =>
  request('/api/events', { query: { type: 'digest.ready', limit: 1 } })
