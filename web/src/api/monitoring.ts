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
} from '../contract/rest.gen.ts'
import { path } from '../lib/match.ts'
import { order, request } from './request.ts'

export const monitorStatus = (): Promise<MonitorStatus> => request('/api/monitor/status')

export const clusterHealth = (): Promise<HealthPage> => request('/api/monitor/health')

export const uncheckedItems = (): Promise<UncheckedPage> => request('/api/monitor/unchecked')

/** Null for the level takes back what stands over the cluster's. */
export const setAutonomy = (to: Partial<AutonomyRequest>): Promise<AutonomyRules> =>
  request('/api/monitor/autonomy', { method: 'PUT', body: to })

/** What is wrong now. */
export const alerts = (cluster: string): Promise<AlertPage> =>
  request('/api/alerts', { query: { cluster, active: true, limit: 200 } })

/** Newest first; `before` is what the page before gave as its next. */
export const incidents = (
  cluster: string,
  state: 'open' | 'resolved',
  before: string | null = null,
): Promise<IncidentPage> =>
  request('/api/incidents', { query: { cluster, state, before, limit: state === 'open' ? 200 : 30 } })

export const incident = (id: string): Promise<IncidentDetails> => request(path('api', 'incidents', id))

type Matter = 'alerts' | 'incidents'

/** Somebody looks after it. */
export const acknowledge = (what: Matter, id: string): Promise<Alert | Incident> =>
  request(path('api', what, id, 'acknowledge'), { method: 'POST' })

/** For so many minutes nobody is told of it; null ends that. */
export const silence = (what: Matter, id: string, minutes: number | null): Promise<Alert | Incident> =>
  request(path('api', what, id, 'silence'), { method: 'POST', body: { minutes } })

/** Plans the cure on the state of the moment and asks for its approval. */
export const planCure = (id: string): Promise<PlannedFix> =>
  request(path('api', 'incidents', id, 'plan'), { method: 'POST' })

export const runbooks = (cluster: string): Promise<readonly RunbookView[]> =>
  request('/api/runbooks', { query: { cluster } })

export const switchRunbook = (name: string, cluster: string, enabled: boolean): Promise<void> =>
  order(path('api', 'runbooks', name), { method: 'PUT', body: { enabled, cluster } })

/** What it would do to a target now. */
export const dryRun = (name: string, cluster: string, target: string): Promise<RunbookPlan> =>
  request(path('api', 'runbooks', name, 'dry-run'), { method: 'POST', body: { target, cluster } })

export const runRunbook = (name: string, cluster: string, target: string): Promise<RunbookStarted> =>
  request(path('api', 'runbooks', name, 'run'), { method: 'POST', body: { target, cluster } })

export const windows = (): Promise<readonly MaintenanceWindow[]> => request('/api/monitor/windows')

export const addWindow = (window: Partial<WindowRequest>): Promise<MaintenanceWindow> =>
  request('/api/monitor/windows', { method: 'POST', body: window })

export const endWindow = (id: string): Promise<void> =>
  order(path('api', 'monitor', 'windows', id), { method: 'DELETE' })

export const limits = (): Promise<SettingsPage> => request('/api/monitor/settings')

export const setLimits = (settings: MonitorSettings): Promise<SettingsPage> =>
  request('/api/monitor/settings', { method: 'PUT', body: settings })

/** How often such a limit would have raised an alert in the last month. */
export const replay = (
  cluster: string,
  target: string,
  measure: string,
  limit: AlertThreshold | null,
): Promise<ThresholdReplayResult> =>
  request('/api/monitor/replay', { method: 'POST', body: { cluster, target, measure, limit, days: 30 } })

/** How the cluster was at a time in the past. */
export const clusterAt = (cluster: string, time: string): Promise<HistoricalClusterState> =>
  request(path('api', 'clusters', cluster, 'at'), { query: { time } })

/** What the last rounds found that is not broken, but should not stay so. */
export const findings = (cluster: string): Promise<FindingPage> =>
  request('/api/findings', { query: { cluster } })

/** A reason is needed to dismiss one, and is remembered. */
export const decideFinding = (
  id: string,
  state: 'accepted' | 'dismissed',
  reason: string | null,
): Promise<Finding> =>
  request(path('api', 'findings', id, 'decide'), { method: 'POST', body: { state, reason } })

export const makeRound = (): Promise<void> => order('/api/findings/round', { method: 'POST' })

/** The last daily digest, when there was one. */
export const digest = (): Promise<EventPageView> =>
  request('/api/events', { query: { type: 'digest.ready', limit: 1 } })
