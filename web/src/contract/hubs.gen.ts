// Generated from the hub interfaces by `make gen`. Do not edit.

export interface ChatHub {
  Send(request: ChatRequest): Promise<ChatSendResult>;
  Attach(runId: string, cursor: number): Promise<boolean>;
  Cancel(runId: string): Promise<boolean>;
}

export interface ChatClient {
  RunEventReceived(runEvent: RunEvent): void;
  Changed(change: ChatChange): void;
  Failed(code: string, message: string, traceId: string): void;
}

export interface ClusterHub {
  Subscribe(cluster: string | null, scope: string): Promise<void>;
  Resync(): Promise<void>;
}

export interface ClusterClient {
  Clusters(clusters: readonly ClusterEntry[]): void;
  Guests(cluster: string, sequence: number, guests: readonly GuestView[]): void;
  Snapshot(view: ClusterView, sequence: number): void;
  Delta(cluster: string, sequence: number, delta: ClusterDelta): void;
  Heartbeat(cluster: string, sequence: number, serverTime: string, unreachableSince: string | null): void;
  TaskProgress(cluster: string, upid: string, percent: number | null, line: string): void;
  Failed(code: string, message: string, traceId: string): void;
}

export interface EventsHub {
  Since(eventId: number): Promise<MissedEvents>;
}

export interface EventsClient {
  Happened(happened: EventView): void;
  Failed(code: string, message: string, traceId: string): void;
}

export interface TerminalHub {
  Start(cluster: string, target: string, columns: number, rows: number): Promise<void>;
  Attach(sessionId: string, cursor: number): Promise<void>;
  Input(bytes: Uint8Array): Promise<void>;
  Resize(columns: number, rows: number): Promise<void>;
  Drawn(cursor: number): Promise<void>;
  Stop(): Promise<void>;
}

export interface TerminalClient {
  UsesConsole(): void;
  Ready(sessionId: string, title: string, past: number): void;
  Output(bytes: Uint8Array, cursor: number): void;
  Taken(bytes: number): void;
  Exited(code: number | null): void;
  Failed(code: string, message: string, traceId: string): void;
}

export interface VoiceHub {
  Start(mode: VoiceMode, format: AudioFormat): Promise<void>;
  Audio(bytes: Uint8Array, seq: number): Promise<void>;
  End(): Promise<void>;
  Cancel(): Promise<void>;
  Wish(format: AudioFormat, alerts: boolean, voice: string | null, speed: number): Promise<void>;
  Read(text: string): Promise<void>;
  ReadAnswer(runId: string): Promise<void>;
  Hush(): Promise<void>;
}

export interface VoiceClient {
  State(state: VoiceState): void;
  Partial(text: string): void;
  Transcript(text: string, confidence: number, engine: string): void;
  Answering(sessionId: string, runId: string): void;
  Speech(runId: string, sentence: number, packet: number, bytes: Uint8Array): void;
  SpeechEnd(runId: string): void;
  Failed(code: string, message: string, traceId: string): void;
}

export interface AccessView {
  readonly canSeeNodes: boolean;
  readonly canSeeGuests: boolean;
  readonly canSeeStorage: boolean;
  readonly missing: readonly string[];
  readonly fixCommands: readonly string[];
}

export interface ApiUsageView {
  readonly callsPerMinute: number;
  readonly bytesPerMinute: number;
  readonly answerMilliseconds: number | null;
  readonly endpoint: string | null;
}

export interface ApprovalNeeded {
  readonly $type: 'approvalNeeded';
  readonly callId: string;
  readonly approvalId: string;
  readonly tool: string;
  readonly tier: Tier;
  readonly keywordRequired: boolean;
  readonly summary: string;
  readonly expiresAt: string;
}

export type AudioFormat = 'opus' | 'pcm16';

export interface Begun {
  readonly $type: 'begun';
  readonly sessionId: string;
}

export type CauseCode = 'targetUnreadable' | 'storeUnavailable' | 'targetsChanged' | 'runInProgress' | 'guestLocked' | 'nodeOffline' | 'noQuorum' | 'storageUnavailable' | 'sideEffect' | 'unknownTool' | 'forbiddenTool' | 'sshNotSetUp' | 'sshUnreachable' | 'sshRejected' | 'snapshotsBlock' | 'cancelled' | 'interrupted' | 'dependents' | 'freeSpace' | 'missingPrivilege' | 'nothingToDo' | 'nodeInMaintenance' | 'powerState' | 'settingFamilyOff' | 'fileConsent';

export interface ChatChange {
  readonly kind: ChatChangeKind;
  readonly sessionId: string;
  readonly runId: string | null;
}

export type ChatChangeKind = 'started' | 'ended' | 'added' | 'renamed' | 'deleted';

export interface ChatChoice {
  readonly label: string;
  readonly link: string | null;
  readonly proposal: ChatProposal | null;
}

export interface ChatContext {
  readonly cluster: string;
  readonly vmid: number | null;
  readonly node: string | null;
  readonly storage: string | null;
}

export interface ChatProposal {
  readonly tool: string;
  readonly args: unknown;
  readonly dialogTitle: string | null;
}

export interface ChatRequest {
  readonly message: string;
  readonly sessionId: string | null;
  readonly provider: string | null;
  readonly from: number | null;
  readonly context: ChatContext | null;
  readonly timeZone: string | null;
}

export interface ChatSendResult {
  readonly sessionId: string | null;
  readonly runId: string | null;
  readonly refusal: string | null;
}

export interface ClusterDelta {
  readonly header: ClusterHeader | null;
  readonly observedAt: string | null;
  readonly nodes: readonly NodeView[] | null;
  readonly guests: readonly GuestView[] | null;
  readonly guestNumbers: GuestNumbers | null;
  readonly storages: readonly StorageView[] | null;
  readonly tasks: readonly TaskView[] | null;
  readonly removedNodes: readonly string[] | null;
  readonly removedGuests: readonly number[] | null;
  readonly removedStorages: readonly string[] | null;
  readonly removedTasks: readonly string[] | null;
}

export interface ClusterEntry {
  readonly key: string;
  readonly name: string;
  readonly paused: boolean;
  readonly origin: ClusterOrigin;
}

export interface ClusterHeader {
  readonly name: string;
  readonly instance: string;
  readonly observedAt: string | null;
  readonly unreachableSince: string | null;
  readonly error: string | null;
  readonly quorate: boolean | null;
  readonly version: string | null;
  readonly access: AccessView | null;
  readonly observer: ApiUsageView | null;
  readonly cadenceSeconds: number;
}

export type ClusterOrigin = 'configuration' | 'added' | 'demo';

export interface ClusterView {
  readonly key: string;
  readonly header: ClusterHeader;
  readonly nodes: readonly NodeView[];
  readonly guests: readonly GuestView[];
  readonly storages: readonly StorageView[];
  readonly tasks: readonly TaskView[];
}

export interface EventView {
  readonly id: number;
  readonly at: string;
  readonly type: string;
  readonly severity: Severity;
  readonly source: Source;
  readonly actor: string | null;
  readonly cluster: string | null;
  readonly node: string | null;
  readonly target: string | null;
  readonly summary: string;
  readonly data: unknown;
  readonly correlation: string | null;
}

export interface Failed {
  readonly $type: 'failed';
  readonly code: string;
  readonly message: string;
}

export interface Finished {
  readonly $type: 'finished';
  readonly reason: string;
}

export interface GuestNumbers {
  readonly vmids: readonly number[];
  readonly cpu: readonly number[];
  readonly memory: readonly number[];
  readonly memoryHost: readonly number[];
  readonly disk: readonly number[];
  readonly netIn: readonly number[];
  readonly netOut: readonly number[];
  readonly diskRead: readonly number[];
  readonly diskWrite: readonly number[];
}

export type GuestStatus = 'running' | 'stopped' | 'paused' | 'suspended' | 'unknown';

export type GuestType = 'vm' | 'container';

export interface GuestView {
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
  readonly startedAt: string | null;
  readonly tags: readonly string[];
  readonly pool: string | null;
  readonly lock: string | null;
  readonly haState: string | null;
  readonly template: boolean;
  readonly vmidSince: string | null;
  readonly missing: boolean;
}

export interface MissedEvents {
  readonly events: readonly EventView[];
  readonly more: boolean;
}

export type NodeStatus = 'online' | 'offline' | 'unknown';

export interface NodeView {
  readonly name: string;
  readonly status: NodeStatus;
  readonly cpu: number | null;
  readonly maxCpu: number | null;
  readonly memory: number | null;
  readonly maxMemory: number | null;
  readonly arcSize: number | null;
  readonly swap: number | null;
  readonly maxSwap: number | null;
  readonly rootUsed: number | null;
  readonly rootTotal: number | null;
  readonly ioWait: number | null;
  readonly load: readonly number[] | null;
  readonly startedAt: string | null;
  readonly temperature: number | null;
  readonly version: string | null;
  readonly newerThanTested: string | null;
  readonly kernel: string | null;
  readonly cpuModel: string | null;
  readonly missing: boolean;
  readonly observedAt: string;
}

export interface Presented {
  readonly $type: 'presented';
  readonly results: readonly ResultView[];
}

export interface Proposed {
  readonly $type: 'proposed';
  readonly tool: string;
  readonly args: unknown;
  readonly dialogTitle: string | null;
}

export interface ResultCell {
  readonly text: string;
  readonly resource: ResultResource | null;
  readonly link: string | null;
  readonly usage: number | null;
  readonly status: string | null;
  readonly at: string | null;
}

export interface ResultResource {
  readonly cluster: string;
  readonly target: string;
}

export interface ResultRow {
  readonly cells: readonly ResultCell[];
}

export interface ResultSection {
  readonly kind: ResultSectionKind;
  readonly title: string | null;
  readonly columns: readonly string[];
  readonly rows: readonly ResultRow[];
  readonly notShown: number;
  readonly isDetail: boolean;
}

export type ResultSectionKind = 'table' | 'facts' | 'list' | 'text' | 'warning' | 'log' | 'markdown';

export interface ResultView {
  readonly headline: string;
  readonly sections: readonly ResultSection[];
  readonly text: string;
}

export interface Routed {
  readonly $type: 'routed';
  readonly provider: string;
  readonly model: string | null;
  readonly reasons: readonly string[];
  readonly providerErrors: readonly string[];
}

export interface RunEvent {
  readonly runId: string;
  readonly cursor: number;
  readonly happened: TurnEvent;
}

export type RunResult = 'done' | 'partlyDone' | 'nothingToDo' | 'failed' | 'undone' | 'unknown';

export type Severity = 'info' | 'warning' | 'error' | 'critical';

export type Source = 'monitor' | 'user' | 'assistant' | 'system' | 'mcp';

export type StorageStatus = 'available' | 'unavailable' | 'unknown';

export interface StorageView {
  readonly id: string;
  readonly name: string;
  readonly node: string | null;
  readonly shared: boolean;
  readonly type: string;
  readonly status: StorageStatus;
  readonly content: readonly string[];
  readonly used: number | null;
  readonly total: number | null;
  readonly missing: boolean;
  readonly free: number | null;
}

export interface Suggested {
  readonly $type: 'suggested';
  readonly choices: readonly ChatChoice[];
}

export type TaskState = 'running' | 'ok' | 'warning' | 'failed' | 'unknown';

export interface TaskView {
  readonly upid: string;
  readonly node: string;
  readonly type: string;
  readonly target: string;
  readonly user: string;
  readonly startedAt: string;
  readonly endedAt: string | null;
  readonly state: TaskState;
  readonly exitStatus: string | null;
}

export type Tier = 'green' | 'yellow' | 'orange' | 'red' | 'black';

export interface Timing {
  readonly $type: 'timing';
  readonly firstWords: number | null;
  readonly whole: number;
}

export interface Token {
  readonly $type: 'token';
  readonly text: string;
}

export interface ToolFinished {
  readonly $type: 'toolFinished';
  readonly callId: string;
  readonly tool: string;
  readonly status: ToolStatus;
  readonly verdict: string;
  readonly isError: boolean;
  readonly summary: string | null;
  readonly auditId: string;
  readonly milliseconds: number;
  readonly verification: VerificationState | null;
  readonly result: RunResult | null;
  readonly cause: CauseCode | null;
}

export interface ToolProgress {
  readonly $type: 'toolProgress';
  readonly callId: string;
  readonly text: string;
  readonly share: number | null;
}

export interface ToolStarted {
  readonly $type: 'toolStarted';
  readonly callId: string;
  readonly tool: string;
  readonly args: unknown;
  readonly tier: Tier | null;
}

export type ToolStatus = 'completed' | 'failed' | 'refused' | 'awaitingApproval' | 'running' | 'unknown';

export type TurnEvent = Begun | Routed | Token | ToolStarted | ToolProgress | ToolFinished | ApprovalNeeded | Proposed | Suggested | Presented | Unproven | Usage | Timing | Finished | Failed;

export interface Unproven {
  readonly $type: 'unproven';
  readonly sentence: string;
}

export interface Usage {
  readonly $type: 'usage';
  readonly inputTokens: number;
  readonly outputTokens: number;
  readonly costMicros: number;
  readonly leftMicros: number | null;
}

export type VerificationState = 'verified' | 'notConfirmed' | 'unverifiable';

export type VoiceMode = 'push' | 'wake';

export type VoiceState = 'idle' | 'listening' | 'hearing' | 'transcribing' | 'thinking' | 'speaking';
