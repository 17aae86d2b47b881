// Generated from the endpoints' records by `make gen`. Do not edit.

import type { AccessView, ClusterOrigin, EventView, GuestStatus, GuestType, NodeStatus, Severity, StorageStatus, TaskView, Tier, Timing, ToolStatus, Usage } from './hubs.gen.ts'

export interface Alert {
  readonly id: string;
  readonly kind: string;
  readonly cluster: string;
  readonly target: string;
  readonly node: string | null;
  readonly name: string;
  readonly severity: AlertSeverity;
  readonly summary: string;
  readonly why: readonly Evidence[];
  readonly raisedAt: string;
  readonly clearedAt: string | null;
  readonly acknowledgedBy: string | null;
  readonly silencedUntil: string | null;
  readonly cause: string | null;
  readonly isOpen: boolean;
}

export interface AlertPage {
  readonly items: readonly Alert[];
  readonly next: string | null;
  readonly trouble: string | null;
}

export type AlertSeverity = 'warning' | 'critical';

export interface AlertThreshold {
  readonly warning: number | null;
  readonly critical: number | null;
  readonly warningEnds: number | null;
  readonly criticalEnds: number | null;
  readonly forMinutes: number | null;
}

export interface ApiKeyRequest {
  readonly name: string;
  readonly role: string;
  readonly ceiling: string;
  readonly grants: readonly Grant[] | null;
  readonly days: number | null;
}

export interface ApiKeyView {
  readonly id: string;
  readonly name: string;
  readonly owner: string;
  readonly role: Role;
  readonly ceiling: Tier;
  readonly grants: readonly Grant[];
  readonly createdAt: string;
  readonly usedAt: string | null;
  readonly expiresAt: string | null;
}

export interface ApiPathUsage {
  readonly method: string;
  readonly path: string;
  readonly calls: number;
  readonly failures: number;
  readonly bytes: number;
  readonly meanMilliseconds: number;
  readonly maxMilliseconds: number;
}

export interface ApiUsageResponse {
  readonly cluster: string;
  readonly calls: number;
  readonly failures: number;
  readonly bytes: number;
  readonly answerMilliseconds: number;
  readonly budgetPerMinute: number;
  readonly paths: readonly ApiPathUsage[];
}

export type ApprovalState = 'requested' | 'approved' | 'denied' | 'consumed' | 'expired' | 'unknown';

export interface ApprovalView {
  readonly id: string;
  readonly state: ApprovalState;
  readonly tool: string;
  readonly tier: Tier;
  readonly why: string;
  readonly keywordRequired: boolean;
  readonly twoPersons: boolean;
  readonly actor: string;
  readonly person: string | null;
  readonly channel: string;
  readonly plan: ShownPlan;
  readonly seen: string;
  readonly askedAt: string;
  readonly expiresAt: string;
  readonly decidedAt: string | null;
  readonly decidedBy: string | null;
  readonly reason: string | null;
  readonly auditId: string;
  readonly run: string | null;
}

export interface AuditPage {
  readonly items: readonly AuditRowView[];
  readonly next: number | null;
}

export type AuditPart = 'whole' | 'intent' | 'outcome' | 'reconciled' | 'decision';

export interface AuditRowView {
  readonly seq: number;
  readonly id: string;
  readonly part: AuditPart;
  readonly at: string;
  readonly kind: string;
  readonly actor: string;
  readonly channel: string;
  readonly tool: string;
  readonly tier: Tier;
  readonly verdict: string;
  readonly digest: string;
  readonly text: string | null;
}

export interface AuditVerification {
  readonly whole: boolean;
  readonly rows: number;
  readonly firstBad: number | null;
  readonly why: string | null;
  readonly removed: number;
}

export interface AuthorityView {
  readonly fingerprint: string;
  readonly pem: string;
}

export interface AutonomyRequest {
  readonly level: number | null;
  readonly cluster: string | null;
  readonly runbook: string | null;
  readonly tag: string | null;
}

export interface AutonomyRules {
  readonly level: number | null;
  readonly runbooks: Readonly<Record<string, number>>;
  readonly tags: Readonly<Record<string, number>>;
  readonly disabled: readonly string[];
}

export interface AvailableModel {
  readonly id: string;
  readonly contextTokens: number | null;
  readonly inputPerMillion: number | null;
  readonly outputPerMillion: number | null;
  readonly retiresAt: string | null;
}

export interface AvailableModels {
  readonly models: readonly AvailableModel[];
}

export interface BackupList {
  readonly items: readonly BackupView[];
  readonly unread: readonly UnreadableStorage[];
}

export interface BackupView {
  readonly volume: string;
  readonly storage: string;
  readonly at: string | null;
  readonly bytes: number | null;
  readonly notes: string | null;
  readonly protected: boolean;
}

export interface BreakGlassRequest {
  readonly password: string;
  readonly reason: string;
}

export interface BreakGlassView {
  readonly user: string;
  readonly reason: string;
  readonly until: string;
  readonly yours: boolean;
}

export interface BrokerView {
  readonly address: string;
  readonly user: string | null;
  readonly hasPassword: boolean;
  readonly fingerprint: string | null;
  readonly topic: string;
}

export type CallOutcome = 'completed' | 'failed' | 'running' | 'unknown' | 'waiting' | 'planned';

export interface CameraRules {
  readonly alerts: boolean;
  readonly entrances: readonly string[] | null;
  readonly pauseMinutes: number;
  readonly faces: boolean;
  readonly cloud: readonly string[];
  readonly model: string | null;
}

export interface CameraSettingsView {
  readonly nvr: NvrView | null;
  readonly rules: CameraRules;
  readonly cameras: readonly CameraView[];
  readonly told: boolean;
  readonly brokerTrouble: string | null;
}

export interface CameraView {
  readonly name: string;
  readonly title: string;
  readonly enabled: boolean;
  readonly online: boolean | null;
  readonly entrance: boolean;
  readonly still: string;
  readonly live: string;
  readonly video: string | null;
  readonly playlist: string | null;
}

export interface CamerasView {
  readonly setUp: boolean;
  readonly simulated: boolean;
  readonly version: string | null;
  readonly trouble: string | null;
  readonly told: boolean;
  readonly cameras: readonly CameraView[];
}

export interface CapsView {
  readonly dailyUsd: number;
  readonly monthlyUsd: number;
  readonly dailyFixed: boolean;
  readonly monthlyFixed: boolean;
}

export interface Challenge {
  readonly approvalId: string;
  readonly words: string;
  readonly expiresAt: string;
}

export interface Change {
  readonly what: string;
  readonly before: string | null;
  readonly after: string | null;
}

export interface ChannelField {
  readonly id: string;
  readonly label: string;
  readonly secret: boolean;
  readonly optional: boolean;
  readonly place: boolean;
  readonly hint: string | null;
  readonly example: string | null;
  readonly choices: readonly string[] | null;
}

export interface ChannelKindView {
  readonly kind: string;
  readonly title: string;
  readonly fields: readonly ChannelField[];
}

export interface ChannelTestResult {
  readonly said: string;
  readonly milliseconds: number;
}

export interface ChannelView {
  readonly id: number;
  readonly kind: string;
  readonly name: string;
  readonly values: Readonly<Record<string, string>>;
  readonly secrets: readonly string[];
  readonly last: LastDeliveryAttempt | null;
}

export interface ChatAnswer {
  readonly sessionId: string;
  readonly runId: string;
  readonly provider: string;
  readonly reasons: readonly string[];
  readonly text: string;
  readonly tools: readonly ChatToolLine[];
  readonly approvals: readonly string[];
  readonly proposals: readonly ChatProposal[];
  readonly usage: Usage | null;
  readonly unproven: string | null;
  readonly error: string | null;
  readonly cut: ChatTruncationReason | null;
}

export interface ChatConversation {
  readonly id: string;
  readonly lines: readonly ChatLine[];
  readonly runId: string | null;
}

export interface ChatDetails {
  readonly model: string | null;
  readonly reasons: readonly string[];
  readonly usage: Usage | null;
  readonly unproven: string | null;
  readonly proposals: readonly ChatProposal[];
  readonly error: string | null;
  readonly stopped: boolean;
  readonly cut: ChatTruncationReason | null;
  readonly timing: Timing | null;
}

export interface ChatLine {
  readonly number: number;
  readonly role: string;
  readonly text: string;
  readonly at: string;
  readonly provider: string | null;
  readonly tools: readonly ChatToolLine[];
  readonly details: ChatDetails | null;
}

export interface ChatProposal {
  readonly tool: string;
  readonly args: unknown;
}

export interface ChatProvider {
  readonly name: string;
  readonly model: string | null;
  readonly unready: string | null;
}

export interface ChatSession {
  readonly id: string;
  readonly title: string;
  readonly startedAt: string;
  readonly usedAt: string;
}

export interface ChatToolLine {
  readonly callId: string;
  readonly name: string;
  readonly args: unknown;
  readonly tier: Tier | null;
  readonly status: ToolStatus | null;
  readonly verdict: string | null;
  readonly isError: boolean;
  readonly summary: string | null;
  readonly auditId: string | null;
  readonly approvalId: string | null;
  readonly milliseconds: number | null;
}

export type ChatTruncationReason = 'serverStopped' | 'length' | 'withheld';

export interface ClusterListing {
  readonly key: string;
  readonly name: string;
  readonly observedAt: string | null;
  readonly blind: boolean;
  readonly quorate: boolean | null;
  readonly nodes: number;
  readonly guests: number;
  readonly paused: boolean;
  readonly origin: ClusterOrigin;
}

export interface ClusterResponse {
  readonly key: string;
  readonly name: string;
  readonly sequence: number;
  readonly observedAt: string | null;
  readonly blind: boolean;
  readonly blindSince: string | null;
  readonly trouble: string | null;
  readonly quorate: boolean | null;
  readonly version: string | null;
  readonly access: AccessView | null;
  readonly nodes: readonly NodeResponse[];
  readonly guests: readonly GuestResponse[];
  readonly storages: readonly StorageResponse[];
}

export interface ClusterSettings {
  readonly key: string;
  readonly name: string;
  readonly origin: ClusterOrigin;
  readonly paused: boolean;
  readonly endpoints: readonly string[];
  readonly fingerprints: readonly string[];
  readonly tokenId: string | null;
  readonly cadenceSeconds: number;
}

export interface ConfigEntry {
  readonly key: string;
  readonly value: string;
}

export interface ConfigurationWarningsView {
  readonly warnings: readonly string[];
}

export interface ConnectionTestNode {
  readonly name: string;
  readonly address: string | null;
  readonly fingerprint: string | null;
  readonly online: boolean;
}

export interface ConnectionTestResponse {
  readonly name: string;
  readonly version: string;
  readonly tokenId: string;
  readonly quorate: boolean | null;
  readonly nodes: readonly ConnectionTestNode[];
  readonly guests: number | null;
  readonly storages: number | null;
  readonly canSeeNodes: boolean;
  readonly canSeeGuests: boolean;
  readonly canSeeStorage: boolean;
  readonly missing: readonly string[];
  readonly cure: readonly string[];
  readonly access: TokenAccess;
}

export interface CurrentUserResponse {
  readonly user: string;
  readonly role: Role;
  readonly session: string;
  readonly expiresAt: string;
  readonly emergency: boolean;
  readonly wall: boolean;
}

export interface DecisionRequest {
  readonly decision: string;
  readonly keyword: string | null;
  readonly reason: string | null;
  readonly seen: string | null;
  readonly args: unknown;
}

export type DeliveryState = 'waiting' | 'sending' | 'sent' | 'failed' | 'dropped';

export interface DeliveryView {
  readonly id: number;
  readonly title: string;
  readonly path: string | null;
  readonly channel: string | null;
  readonly state: DeliveryState;
  readonly attempts: number;
  readonly at: string;
  readonly dueAt: string | null;
  readonly said: string | null;
}

export interface DetectionPage {
  readonly items: readonly DetectionView[];
  readonly next: string | null;
}

export interface DetectionView {
  readonly id: string;
  readonly camera: string;
  readonly label: string;
  readonly name: string | null;
  readonly score: number | null;
  readonly zones: readonly string[];
  readonly at: string;
  readonly endedAt: string | null;
  readonly thumbnail: string;
  readonly snapshot: string | null;
  readonly clip: string | null;
}

export type Effect = 'reads' | 'adds' | 'changes' | 'interrupts' | 'removes';

export interface EntityPage {
  readonly items: readonly HomeEntityView[];
  readonly total: number;
}

export interface EventPageView {
  readonly items: readonly EventView[];
  readonly next: number | null;
  readonly newest: number;
}

export interface Evidence {
  readonly what: string;
  readonly seen: string;
  readonly limit: string | null;
  readonly at: string | null;
}

export interface ExposedEntity {
  readonly id: string;
  readonly name: string;
}

export interface FaceView {
  readonly name: string;
  readonly pictures: number | null;
  readonly last: DetectionView | null;
}

export interface FacesView {
  readonly kept: boolean;
  readonly known: readonly FaceView[];
  readonly unknown: readonly DetectionView[];
}

export interface Finding {
  readonly id: string;
  readonly kind: string;
  readonly cluster: string;
  readonly target: string;
  readonly summary: string;
  readonly why: readonly Evidence[];
  readonly rank: number;
  readonly proposal: ProposedCall | null;
  readonly state: FindingState;
  readonly foundAt: string;
  readonly by: string | null;
  readonly reason: string | null;
  readonly isOpen: boolean;
}

export interface FindingDecision {
  readonly state: FindingState;
  readonly reason: string | null;
}

export interface FindingPage {
  readonly items: readonly Finding[];
  readonly roundAt: string | null;
  readonly reports: readonly HealthScanReport[];
}

export type FindingState = 'new' | 'accepted' | 'dismissed' | 'fixed';

export interface Grant {
  readonly tool: string;
  readonly targets: readonly Target[];
}

export interface GuestConfig {
  readonly entries: readonly ConfigEntry[];
}

export interface GuestDetail {
  readonly cluster: string;
  readonly guest: GuestResponse;
  readonly tasks: readonly TaskView[];
}

export interface GuestResponse {
  readonly vmid: number;
  readonly name: string;
  readonly node: string;
  readonly type: GuestType;
  readonly status: GuestStatus;
  readonly halt: string | null;
  readonly cpu: number | null;
  readonly maxCpu: number | null;
  readonly memory: number | null;
  readonly maxMemory: number | null;
  readonly memoryHost: number | null;
  readonly disk: number | null;
  readonly maxDisk: number | null;
  readonly netIn: number | null;
  readonly netOut: number | null;
  readonly diskRead: number | null;
  readonly diskWrite: number | null;
  readonly uptime: number | null;
  readonly tags: readonly string[];
  readonly pool: string | null;
  readonly lock: string | null;
  readonly haState: string | null;
  readonly template: boolean;
  readonly missing: boolean;
}

export interface HealthCheckView {
  readonly name: string;
  readonly status: HealthStatus;
  readonly description: string | null;
  readonly milliseconds: number;
}

export interface HealthDetails {
  readonly state: HealthState;
  readonly problems: readonly HealthProblem[];
  readonly pendingFixes: readonly PendingFix[];
}

export type HealthLevel = 'unknown' | 'checking' | 'healthy' | 'warning' | 'critical';

export interface HealthPage {
  readonly items: readonly HealthDetails[];
}

export interface HealthProblem {
  readonly level: HealthLevel;
  readonly target: string;
  readonly title: string;
  readonly detail: string | null;
  readonly incidentId: string | null;
}

export interface HealthScanReport {
  readonly cluster: string;
  readonly at: string;
  readonly findings: number;
  readonly alerts: number;
  readonly words: string;
  readonly model: string | null;
  readonly costMicros: number;
}

export interface HealthState {
  readonly cluster: string;
  readonly level: HealthLevel;
  readonly summary: string;
  readonly firstChecksFinished: boolean;
  readonly problemCount: number;
  readonly alertCount: number;
  readonly incidentCount: number;
  readonly pendingFixCount: number;
  readonly uncheckedCount: number;
}

export type HealthStatus = 'unhealthy' | 'degraded' | 'healthy';

export interface HealthView {
  readonly status: HealthStatus;
  readonly checkedAt: string;
  readonly checks: readonly HealthCheckView[];
}

export interface HeartbeatView {
  readonly isSet: boolean;
  readonly last: LastDeliveryAttempt | null;
}

export interface HistoricalClusterState {
  readonly cluster: string;
  readonly at: string;
  readonly observedFrom: string;
  readonly blindSince: string | null;
  readonly quorate: boolean | null;
  readonly nodes: Readonly<Record<string, string>>;
  readonly storages: Readonly<Record<string, string>>;
  readonly guestsByStatus: Readonly<Record<string, number>>;
  readonly guests: readonly HistoricalGuestState[];
  readonly guestsNotShown: number;
  readonly gaps: readonly string[];
}

export interface HistoricalGuestState {
  readonly vmid: number;
  readonly name: string | null;
  readonly node: string | null;
  readonly status: string;
  readonly since: string | null;
}

export interface HomeEntityView {
  readonly id: string;
  readonly name: string;
  readonly state: string;
  readonly unit: string | null;
  readonly since: string;
}

export type HomeLink = 'none' | 'connecting' | 'online' | 'offline';

export interface HomeLinkView {
  readonly state: HomeLink;
  readonly since: string;
  readonly why: string | null;
  readonly name: string;
  readonly version: string;
  readonly simulated: boolean;
}

export interface HomeSettings {
  readonly entities: readonly ExposedEntity[];
  readonly leastTemperature: number;
  readonly mostTemperature: number;
  readonly domains: readonly string[];
  readonly presence: PresenceSettings;
}

export interface HomeSetupView {
  readonly link: HomeLinkView;
  readonly address: string | null;
  readonly unit: string;
  readonly settings: HomeSettings;
}

export interface HomeView {
  readonly link: HomeLinkView;
  readonly unit: string;
  readonly thermostats: readonly ThermostatView[];
  readonly locks: readonly LockView[];
  readonly things: readonly HomeEntityView[];
  readonly people: readonly PersonView[];
  readonly presence: boolean;
}

export interface HostKey {
  readonly kind: string;
  readonly fingerprint: string;
}

export interface Incident {
  readonly id: string;
  readonly state: IncidentState;
  readonly kind: string;
  readonly cluster: string;
  readonly target: string;
  readonly node: string | null;
  readonly name: string;
  readonly severity: AlertSeverity;
  readonly summary: string;
  readonly alerts: readonly string[];
  readonly openedAt: string;
  readonly resolvedAt: string | null;
  readonly acknowledgedBy: string | null;
  readonly silencedUntil: string | null;
  readonly quiet: boolean;
  readonly evidence: readonly Evidence[];
  readonly guess: string | null;
  readonly runbook: string | null;
  readonly proposal: ProposedCall | null;
  readonly offers: readonly ProposedCall[];
  readonly approval: string | null;
  readonly blocked: string | null;
  readonly attempts: readonly RemediationAttempt[];
  readonly isOpen: boolean;
}

export interface IncidentDetails {
  readonly incident: Incident;
  readonly events: readonly EventView[];
}

export interface IncidentPage {
  readonly items: readonly Incident[];
  readonly next: string | null;
}

export type IncidentState = 'open' | 'diagnosing' | 'proposed' | 'acting' | 'verifying' | 'resolved' | 'escalated';

export interface KeywordRequest {
  readonly password: string;
  readonly keyword: string | null;
}

export interface KeywordView {
  readonly set: boolean;
  readonly lockedUntil: string | null;
}

export interface KillSwitchView {
  readonly active: boolean;
  readonly by: string | null;
  readonly at: string | null;
}

export type Kind = 'guest' | 'node' | 'service' | 'storage' | 'volume' | 'path' | 'entity';

export interface KnownModel {
  readonly id: string;
  readonly inputPerMillion: number;
  readonly outputPerMillion: number;
}

export interface LastDeliveryAttempt {
  readonly at: string;
  readonly taken: boolean;
  readonly said: string;
}

export type LockState = 'locked' | 'unlocked' | 'locking' | 'unlocking' | 'jammed' | 'open' | 'unknown';

export interface LockView {
  readonly id: string;
  readonly name: string;
  readonly state: LockState;
  readonly since: string;
}

export interface MaintenanceWindow {
  readonly id: string;
  readonly cluster: string;
  readonly target: string;
  readonly from: string;
  readonly until: string | null;
  readonly reason: string | null;
  readonly by: string;
  readonly inWords: string;
}

export interface MeasureSettings {
  readonly name: string;
  readonly kind: string;
  readonly unit: string;
  readonly lowIsBad: boolean;
  readonly hasPast: boolean;
  readonly usual: AlertThreshold;
  readonly now: AlertThreshold;
}

export interface MemoryEntry {
  readonly id: number;
  readonly tier: MemoryTier;
  readonly text: string;
  readonly source: string;
  readonly confidence: number;
  readonly tainted: boolean;
  readonly proposed: boolean;
  readonly at: string;
  readonly expiresAt: string | null;
}

export interface MemoryPage {
  readonly items: readonly MemoryEntry[];
  readonly counts: Readonly<Record<string, number>>;
  readonly byMeaning: boolean;
}

export type MemoryTier = 'conversation' | 'episodic' | 'semantic';

export interface MetricsResponse {
  readonly cluster: string;
  readonly target: string;
  readonly range: string;
  readonly stepSeconds: number;
  readonly source: string;
  readonly times: readonly number[];
  readonly series: Readonly<Record<string, readonly (number | null)[]>>;
}

export type ModelKind = 'claude' | 'openAi';

export interface ModelRequest {
  readonly kind: ModelKind | null;
  readonly name: string | null;
  readonly address: string | null;
  readonly model: string;
  readonly contextTokens: number | null;
  readonly maxOutputTokens: number | null;
  readonly callsTools: boolean;
  readonly inputPerMillion: number | null;
  readonly outputPerMillion: number | null;
  readonly hideNames: boolean;
  readonly thinking: ThinkingMode;
  readonly dailyTokens: number | null;
  readonly key: string | null;
  readonly untried: boolean;
}

export interface ModelTestResult {
  readonly name: string;
  readonly model: string;
  readonly milliseconds: number;
  readonly warnings: readonly string[];
}

export interface ModelView {
  readonly name: string;
  readonly kind: ModelKind;
  readonly configured: boolean;
  readonly address: string;
  readonly model: string | null;
  readonly contextTokens: number | null;
  readonly maxOutputTokens: number | null;
  readonly callsTools: boolean;
  readonly inputPerMillion: number | null;
  readonly outputPerMillion: number | null;
  readonly hasKey: boolean;
  readonly hideNames: boolean;
  readonly trouble: string | null;
  readonly thinking: ThinkingMode;
  readonly dailyTokens: number | null;
  readonly reportedContextTokens: number | null;
}

export interface ModelsView {
  readonly models: readonly ModelView[];
  readonly caps: CapsView;
  readonly known: readonly KnownModel[];
}

export interface MonitorSettings {
  readonly limits: Readonly<Record<string, AlertThreshold>>;
  readonly targets: Readonly<Record<string, Readonly<Record<string, AlertThreshold>>>>;
}

export interface MonitorStatus {
  readonly stopped: boolean;
  readonly trouble: string | null;
  readonly clusters: readonly MonitoredCluster[];
}

export interface MonitoredCluster {
  readonly cluster: string;
  readonly demo: boolean;
  readonly level: number;
  readonly chosen: boolean;
  readonly rules: AutonomyRules;
  readonly mayAct: boolean | null;
  readonly alerts: number;
  readonly incidents: number;
  readonly lookedAt: string | null;
}

export interface NewApiKey {
  readonly key: ApiKeyView;
  readonly secret: string;
}

export interface NewWallToken {
  readonly id: string;
  readonly name: string;
  readonly token: string;
}

export interface NodeDetail {
  readonly cluster: string;
  readonly node: NodeResponse;
  readonly guests: readonly GuestResponse[];
  readonly storages: readonly StorageResponse[];
  readonly tasks: readonly TaskView[];
}

export interface NodeResponse {
  readonly name: string;
  readonly online: boolean;
  readonly status: NodeStatus;
  readonly cpu: number | null;
  readonly maxCpu: number | null;
  readonly memory: number | null;
  readonly maxMemory: number | null;
  readonly rootUsed: number | null;
  readonly rootTotal: number | null;
  readonly uptime: number | null;
  readonly temperature: number | null;
  readonly load: readonly number[] | null;
  readonly version: string | null;
  readonly kernel: string | null;
  readonly missing: boolean;
  readonly observedAt: string;
}

export interface NotificationRoute {
  readonly name: string;
  readonly atLeast: Severity;
  readonly approvals: boolean;
  readonly digest: boolean;
  readonly visitors: boolean;
  readonly clusters: readonly string[];
  readonly tags: readonly string[];
  readonly channels: readonly number[];
  readonly firstOnly: boolean;
  readonly quietFrom: string | null;
  readonly quietTo: string | null;
  readonly criticalPasses: boolean;
}

export interface NotificationSettings {
  readonly address: string | null;
  readonly timeZone: string | null;
  readonly groupSeconds: number;
  readonly reminderHours: number;
  readonly digestAt: string | null;
  readonly heartbeatMinutes: number;
  readonly routes: readonly NotificationRoute[];
}

export interface NotificationsView {
  readonly channels: readonly ChannelView[];
  readonly kinds: readonly ChannelKindView[];
  readonly settings: NotificationSettings;
  readonly heartbeat: HeartbeatView;
  readonly pushKey: string;
}

export interface NvrView {
  readonly address: string;
  readonly user: string | null;
  readonly hasPassword: boolean;
  readonly fingerprint: string | null;
  readonly broker: BrokerView | null;
}

export interface PendingFix {
  readonly incidentId: string;
  readonly problem: string;
  readonly action: string;
  readonly approvalId: string | null;
}

export interface PersonView {
  readonly name: string;
  readonly state: PresenceState | null;
  readonly since: string | null;
  readonly why: string | null;
}

export interface PlannedFix {
  readonly approvalId: string;
  readonly expiresAt: string;
  readonly inWords: string;
}

export interface Policy {
  readonly protected: readonly TargetRule[];
  readonly twoPersons: readonly TargetRule[];
  readonly writesPerHour: number;
  readonly writesPerIncident: number;
  readonly requestsPerMinute: number;
  readonly approvalMinutes: number;
}

export interface PolicyView {
  readonly policy: Policy;
  readonly configuredProtected: readonly TargetRule[];
  readonly configuredTwoPersons: readonly TargetRule[];
  readonly own: readonly TargetRule[];
  readonly version: string;
  readonly by: string | null;
  readonly at: string | null;
}

export interface PresenceRow {
  readonly person: string;
  readonly home: boolean;
  readonly at: string;
}

export interface PresenceSettings {
  readonly on: boolean;
  readonly keepDays: number;
  readonly node: string | null;
  readonly cluster: string | null;
  readonly people: readonly Resident[];
}

export type PresenceState = 'home' | 'justLeft' | 'away' | 'justArrived' | 'extendedAway';

export interface ProbeResponse {
  readonly address: string;
  readonly fingerprint: string;
  readonly subject: string;
  readonly issuer: string;
  readonly names: readonly string[];
  readonly notBefore: string;
  readonly notAfter: string;
  readonly publiclyTrusted: boolean;
  readonly version: string | null;
  readonly tokenSetup: TokenSetup;
}

export interface ProposedCall {
  readonly tool: string;
  readonly arguments: string;
  readonly inWords: string;
}

export interface RemediationAttempt {
  readonly at: string;
  readonly runbook: string;
  readonly auditId: string | null;
  readonly outcome: string | null;
  readonly key: string | null;
  readonly endedAt: string | null;
}

export interface ReplayRequest {
  readonly cluster: string | null;
  readonly target: string;
  readonly measure: string;
  readonly limit: AlertThreshold | null;
  readonly days: number | null;
}

export interface Resident {
  readonly name: string;
  readonly entity: string | null;
  readonly phone: string | null;
  readonly face: string | null;
}

export type Role = 'device' | 'viewer' | 'operator' | 'admin';

export interface RunProgress {
  readonly text: string;
  readonly share: number | null;
}

export interface RunView {
  readonly auditId: string;
  readonly tool: string;
  readonly targets: string;
  readonly tier: Tier;
  readonly actor: string;
  readonly mine: boolean;
  readonly at: string;
  readonly progress: RunProgress | null;
}

export interface RunbookPlan {
  readonly hindered: string | null;
  readonly call: ProposedCall | null;
  readonly verdict: string | null;
  readonly why: string | null;
  readonly plan: ShownPlan | null;
  readonly evidence: readonly Evidence[];
}

export interface RunbookRun {
  readonly incident: string;
  readonly target: string;
  readonly name: string;
  readonly at: string;
  readonly auditId: string | null;
  readonly outcome: string | null;
  readonly resolved: boolean;
}

export interface RunbookStarted {
  readonly verdict: string;
  readonly why: string;
  readonly auditId: string;
  readonly approvalId: string | null;
}

export interface RunbookTarget {
  readonly target: string;
  readonly cluster: string | null;
}

export interface RunbookView {
  readonly name: string;
  readonly summary: string;
  readonly cures: string;
  readonly tool: string;
  readonly needs: number;
  readonly level: number;
  readonly enabled: boolean;
  readonly coolDownSeconds: number;
  readonly runs: readonly RunbookRun[];
}

export interface SessionView {
  readonly id: string;
  readonly user: string;
  readonly startedAt: string;
  readonly seenAt: string;
  readonly expiresAt: string;
  readonly address: string;
  readonly agent: string;
  readonly current: boolean;
  readonly wall: boolean;
}

export interface SettingsPage {
  readonly measures: readonly MeasureSettings[];
  readonly settings: MonitorSettings;
}

export interface SetupState {
  readonly needsAdmin: boolean;
  readonly offered: boolean;
  readonly steps: readonly SetupStepView[];
}

export interface SetupStepView {
  readonly id: string;
  readonly title: string;
  readonly done: boolean;
  readonly required: boolean;
}

export interface ShownPlan {
  readonly tool: string;
  readonly arguments: string;
  readonly tier: Tier;
  readonly raisedBecause: string | null;
  readonly summary: string;
  readonly changes: readonly Change[];
  readonly targets: readonly ShownTarget[];
  readonly warnings: readonly string[];
  readonly duration: string | null;
  readonly undo: string | null;
  readonly askedAfterReading: readonly string[];
  readonly modelSays: string | null;
}

export interface ShownTarget {
  readonly text: string;
  readonly effect: Effect;
  readonly holds: readonly string[];
}

export interface SignInResponse {
  readonly accessToken: string;
  readonly expiresIn: number;
  readonly role: Role;
  readonly user: string;
  readonly emergency: boolean;
  readonly wall: boolean;
}

export interface SilenceRequest {
  readonly minutes: number | null;
}

export interface SnapshotView {
  readonly name: string;
  readonly description: string | null;
  readonly at: string | null;
  readonly parent: string | null;
  readonly memory: boolean;
  readonly current: boolean;
}

export interface SpendLine {
  readonly day: string;
  readonly session: string;
  readonly provider: string;
  readonly model: string;
  readonly calls: number;
  readonly micros: number;
  readonly input: number;
  readonly cacheRead: number;
  readonly cacheWrite: number;
  readonly output: number;
}

export interface SpendView {
  readonly today: number;
  readonly thisMonth: number;
  readonly dailyCap: number;
  readonly monthlyCap: number;
  readonly left: number;
  readonly priced: boolean;
  readonly lines: readonly SpendLine[];
}

export interface SshHostView {
  readonly cluster: string;
  readonly node: string;
  readonly state: SshState;
  readonly address: string | null;
  readonly port: number | null;
  readonly user: string | null;
  readonly accepted: HostKey | null;
  readonly acceptedBy: string | null;
  readonly acceptedAt: string | null;
  readonly offered: HostKey | null;
  readonly trouble: string | null;
  readonly setUpLine: string | null;
}

export type SshState = 'notSetUp' | 'keyUnknown' | 'keyChanged' | 'ready' | 'failed' | 'untried';

export interface StorageResponse {
  readonly id: string;
  readonly name: string;
  readonly node: string | null;
  readonly shared: boolean;
  readonly type: string;
  readonly used: number | null;
  readonly total: number | null;
  readonly active: boolean;
  readonly status: StorageStatus;
  readonly content: readonly string[];
  readonly missing: boolean;
}

export interface Target {
  readonly cluster: string;
  readonly kind: Kind;
  readonly id: string;
}

export interface TargetRule {
  readonly kind: Kind;
  readonly cluster: string | null;
  readonly id: string | null;
  readonly name: string | null;
  readonly tag: string | null;
  readonly pool: string | null;
  readonly why: string;
}

export interface TaskLog {
  readonly upid: string;
  readonly status: string | null;
  readonly exit: string | null;
  readonly lines: readonly string[];
  readonly next: number | null;
}

export interface ThermostatView {
  readonly id: string;
  readonly name: string;
  readonly mode: string;
  readonly action: string | null;
  readonly current: number | null;
  readonly target: number | null;
  readonly least: number;
  readonly most: number;
  readonly modes: readonly string[];
}

export type ThinkingMode = 'auto' | 'off';

export interface ThresholdBreach {
  readonly from: string;
  readonly to: string | null;
  readonly severity: AlertSeverity;
  readonly worst: number;
}

export interface ThresholdReplayResult {
  readonly measure: string;
  readonly cluster: string;
  readonly target: string;
  readonly limit: AlertThreshold;
  readonly knownFrom: string | null;
  readonly alerts: readonly ThresholdBreach[];
}

export interface TokenAccess {
  readonly level: string;
  readonly missingToManage: readonly string[];
  readonly manageCommands: readonly string[];
}

export interface TokenExtra {
  readonly id: string;
  readonly title: string;
  readonly risk: string;
  readonly commands: readonly string[];
}

export interface TokenProfile {
  readonly access: string;
  readonly majorVersion: number;
  readonly title: string;
  readonly description: string;
  readonly commands: readonly string[];
  readonly extras: readonly TokenExtra[];
}

export interface TokenSetup {
  readonly tokenId: string;
  readonly majorVersion: number | null;
  readonly profiles: readonly TokenProfile[];
}

export interface ToolCallResponse {
  readonly outcome: CallOutcome;
  readonly verdict: string;
  readonly auditId: string | null;
  readonly result: unknown;
  readonly handle: string | null;
  readonly upid: string | null;
  readonly snapshot: string | null;
  readonly why: string | null;
  readonly approval: ApprovalView | null;
  readonly progress: RunProgress | null;
  readonly plan: ShownPlan | null;
  readonly seen: string | null;
}

export interface ToolView {
  readonly name: string;
  readonly description: string;
  readonly tier: Tier;
  readonly canBeRaised: boolean;
  readonly readsOutsideText: boolean;
  readonly snapshotFirst: boolean;
  readonly hasPlan: boolean;
  readonly timeoutSeconds: number;
  readonly schema: unknown;
}

export interface UncheckedItem {
  readonly cluster: string;
  readonly target: string;
  readonly check: string;
  readonly reason: string;
  readonly since: string;
  readonly lastAttempt: string;
  readonly isError: boolean;
}

export interface UncheckedPage {
  readonly items: readonly UncheckedItem[];
}

export interface UnreadableStorage {
  readonly storage: string;
  readonly why: string;
}

export interface UserView {
  readonly name: string;
  readonly role: Role;
  readonly createdAt: string;
  readonly passwordAt: string;
  readonly sessions: number;
  readonly seenAt: string | null;
  readonly you: boolean;
}

export interface VoiceChoice {
  readonly id: string;
  readonly title: string;
}

export interface VoicePart {
  readonly name: string;
  readonly does: string;
  readonly needed: boolean;
  readonly install: string | null;
  readonly lastError: string | null;
}

export interface VoiceView {
  readonly parts: readonly VoicePart[];
  readonly voices: readonly VoiceChoice[];
  readonly authority: AuthorityView | null;
}

export interface VolumePage {
  readonly items: readonly VolumeView[];
  readonly more: boolean;
}

export interface VolumeView {
  readonly volume: string;
  readonly kind: string;
  readonly format: string | null;
  readonly bytes: number | null;
  readonly at: string | null;
  readonly vmid: number | null;
}

export interface WallTokenView {
  readonly id: string;
  readonly name: string;
  readonly createdAt: string;
  readonly usedAt: string | null;
  readonly expiresAt: string | null;
}

export interface WindowRequest {
  readonly cluster: string | null;
  readonly target: string | null;
  readonly from: string | null;
  readonly until: string | null;
  readonly reason: string | null;
}
