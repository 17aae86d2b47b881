import type {
  AlertThreshold,
  AutonomyRequest,
  AutonomyRules,
  DependencyReport,
  EventPageView,
  IncidentDetails,
  MaintenanceWindow,
  MonitorSettings,
  MonitorStatus,
  PlannedFix,
  Problem,
  ProblemHistory,
  ProblemPage,
  Recommendation,
  RecommendationPage,
  RunbookPlan,
  RunbookStarted,
  RunbookView,
  SettingsPage,
  ThresholdReplayResult,
  UncheckedPage,
  WindowRequest,
} from '../../contract/rest.gen.ts'
import { api } from '../../lib/api/request.ts'
import type { Version, Versioned } from '../../lib/api/versions.ts'

export const monitorStatusQuery = {
  queryKey: ['monitorStatus', ''],
  queryFn: (): Promise<MonitorStatus> => api.get('/api/monitor/status'),
}

export const getUncheckedItems = (): Promise<UncheckedPage> => api.get('/api/monitor/unchecked')

/** A null level removes a runbook's or tag's override. */
export const updateAutonomy = (change: AutonomyRequest, version: Version): Promise<AutonomyRules> =>
  api.put('/api/monitor/autonomy', { body: change, version })

interface ProblemFilter {
  /** In all lists, an empty `cluster` selects all clusters. */
  readonly cluster: string
  readonly state: 'open' | 'resolved'
  /** Selects the problems that affect this resource. */
  readonly target?: string
}

export const getProblems = ({ cluster, state, target }: ProblemFilter): Promise<ProblemPage> =>
  api.get('/api/problems', { query: { cluster: cluster || null, target: target ?? null, state } })

/** `id` can also be the ID of one of the problem's alerts or incidents. */
export const getProblem = (id: string): Promise<ProblemHistory> =>
  api.get('/api/problems/{id}', { path: { id } })

export const getProblemDependents = (id: string): Promise<DependencyReport> =>
  api.get('/api/problems/{id}/dependents', { path: { id } })

export const acknowledgeProblem = (id: string, reason: string | null): Promise<Problem> =>
  api.post('/api/problems/{id}/acknowledge', { path: { id }, body: { reason } })

/** Suppresses notifications. Null minutes end the silence. */
export const silenceProblem = (id: string, minutes: number | null, reason: string | null): Promise<Problem> =>
  api.post('/api/problems/{id}/silence', { path: { id }, body: { minutes, reason } })

export const getIncident = (id: string): Promise<IncidentDetails> =>
  api.get('/api/incidents/{id}', { path: { id } })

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

export const monitorSettingsQuery = {
  queryKey: ['monitorSettings'],
  queryFn: (): Promise<Versioned<SettingsPage>> => api.getVersioned('/api/monitor/settings'),
}

export const updateMonitorSettings = (
  settings: MonitorSettings,
  version: Version,
): Promise<Versioned<SettingsPage>> => api.putVersioned('/api/monitor/settings', { body: settings, version })

/** The alerts that a threshold would have raised in the last 30 days. */
export const replayThreshold = (
  cluster: string,
  target: string,
  measure: string,
  limit: AlertThreshold | null,
): Promise<ThresholdReplayResult> =>
  api.post('/api/monitor/replay', { body: { cluster, target, measure, limit, days: 30 } })

export const getRecommendations = (cluster: string): Promise<RecommendationPage> =>
  api.get('/api/findings', { query: { cluster: cluster || null } })

/** Dismissing a recommendation requires a reason. */
export const decideRecommendation = (
  id: string,
  state: 'accepted' | 'dismissed',
  reason: string | null,
): Promise<Recommendation> => api.post('/api/findings/{id}/decide', { path: { id }, body: { state, reason } })

export const runHealthCheck = (): Promise<void> => api.post('/api/findings/round')

export const getLatestDigest = (): Promise<EventPageView> =>
  api.get('/api/events', { query: { type: 'digest.ready', limit: 1 } })
