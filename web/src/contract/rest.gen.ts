// Generated from the OpenAPI document by `make gen`. Do not edit.

import type * as Hubs from './hubs.gen.ts'

export interface paths {
    readonly "/api/health/live": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HealthStatusView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/health/ready": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HealthStatusView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/health": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HealthView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/references": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the settings that refer to an object, and what its removal does to them. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly kind: string;
                    readonly id: readonly string[];
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ReferenceView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/journal": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The newest lines of a node's journal that match a search, a unit and a priority. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly search?: string | null;
                    readonly unit?: string | null;
                    readonly priority?: string | null;
                    readonly depth?: number | null;
                    readonly after?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["JournalPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/dependencies": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** What a guest needs, what needs it, and what Jarvis does not know about that. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DependencyReport"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/proxmox-link": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The address of the cluster, or of a guest, node or storage, in Proxmox's web UI. tab selects a panel there. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly target?: string | null;
                    readonly tab?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ProxmoxLink"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/changes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The change timeline of a guest, a node or the cluster, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly vmid?: number | null;
                    readonly node?: string | null;
                    readonly hours?: number | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ChangeTimelineResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/lab-record": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The record of the lab as Markdown: nodes, guests, apps, storages, backups, dependencies and changes. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["LabRecordResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/availability": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all nodes, and whether SSH must be set up for each. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SshNodeAvailability"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/files/export": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Downloads a file from a node, without redaction. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ExportRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/octet-stream": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/audit/actions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists matching actions with their results, newest first. Set reads to include read-only calls. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    /** @description A substring of the actor, such as `person:anna`. */
                    readonly actor?: string | null;
                    /** @description The exact tool name. */
                    readonly tool?: string | null;
                    /** @description The exact verdict, such as `DENY_KILL`. */
                    readonly verdict?: string | null;
                    readonly from?: string | null;
                    readonly until?: string | null;
                    /** @description A substring of the payload. */
                    readonly text?: string | null;
                    /** @description Returns only rows before this sequence number. */
                    readonly before?: number | null;
                    readonly channel?: string | null;
                    readonly result?: string | null;
                    readonly reads?: boolean | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AuditActionPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/scopes/preview": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Counts the guests that a scope matches, and lists the names that it can use. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AccessScopeInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ScopePreview"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/configuration/warnings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists lost secrets, unknown settings and protections that match nothing. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ConfigurationWarningsView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/backups/drills": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists restore tests, newest first, up to 500 per cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RestoreDrillList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/backups/deleted-guests": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the guests that users deleted, with their final backups, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DeletedGuestList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/rolling-updates": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists rolling updates with the progress of each node, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RollingUpdateList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/guest-updates": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the progress and result of safe updates per guest, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestUpdateList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/pending-guest-updates": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The pending updates of the containers and VMs that were checked in the last day. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PendingGuestUpdateList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/guest-changes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the change that the run with an audit ID has started, if any. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly run: string;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestChangeList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/alerts": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists alerts, newest first. With active=true, lists only active alerts. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly active?: boolean | null;
                    readonly before?: string | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AlertPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/service-checks/suggestions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists service checks that suit the discovered apps and pass now. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly vmid?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SuggestedCheckList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/status": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a flat status summary of all clusters or of one, for start pages. Accepts an API key. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["StatusSummary"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/storages": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Each storage's usage forecast and its status on each node. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["StorageOutlookList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/backups/coverage": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the backup state of every guest, worst first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["BackupCoverage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/backups/jobs": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the scheduled backup jobs. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["BackupJobList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/backups": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's backups on all readable storages, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["BackupList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/spend": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns model spending and the remaining budget. Covers the last 30 days by default. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly from?: string | null;
                    readonly to?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpendView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/login": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["LoginRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/refresh": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInResponse"];
                    };
                };
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/logout": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/wall": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WallSignInRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/password": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PasswordRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/confirm": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/me": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["CurrentUserResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/sessions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly all?: boolean | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SessionView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/sessions/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/oidc": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the single sign-on provider's name. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcStatus"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/oidc/start": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Starts a sign-in at the provider. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcAuthorization"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/oidc/callback": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Completes a sign-in with the provider's response. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OidcCallbackRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/oidc/confirm/start": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Starts a fresh sign-in at the provider, which replaces a password confirmation. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcAuthorization"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/oidc/confirm/callback": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns a single-use proof to send in place of the password. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OidcCallbackRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcConfirmation"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oidc": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the single sign-on settings. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcSettingsView"];
                    };
                };
            };
        };
        /** Saves the single sign-on settings and applies the mappings to existing accounts. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OidcSettingsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcSettingsView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes the provider. Its accounts lose all access. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oidc/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Checks the issuer, signing keys and client credentials without saving. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OidcSettingsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcConnectionTest"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oidc/test/start": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Starts a test sign-in with the saved settings. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcAuthorization"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oidc/test/callback": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns the user, groups and role of a test sign-in. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OidcCallbackRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OidcSignInTest"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists your second factors. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SecondFactorsView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/totp/setup": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Creates a secret for an authenticator app. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["TotpSetupResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/totp": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Confirms the new secret with a code. It replaces an existing authenticator app. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AddTotpRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryCodesResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/passkeys/setup": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Creates the challenge for a new passkey. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PasskeyChallenge"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/passkeys": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Adds the passkey that the browser created. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AddPasskeyRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryCodesResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/totp/remove": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Removes your authenticator app and ends your other sessions. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/passkeys/{id}/remove": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Removes a passkey and ends your other sessions. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factors/recovery-codes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Replaces your recovery codes. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryCodesResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/factor-policy": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the second-factor policy. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SecondFactorPolicyView"];
                    };
                };
            };
        };
        /** Sets the second-factor policy, and signs out the users who must now add a factor. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SecondFactorPolicyRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/users/{name}/reset-factors": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Removes all second factors of an account and ends its sessions. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/auth/sign-in-policy": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns whether changes to access need a recent sign-in. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInPolicy"];
                    };
                };
            };
        };
        /** Sets whether changes to access need a recent sign-in. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SignInPolicy"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInPolicy"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/users": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["UserView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CreateUserRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UserView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/users/{name}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Removes an account. With takeWallLinks=true, its wall links pass to you instead of being revoked. */
        readonly delete: {
            readonly parameters: {
                readonly query?: {
                    readonly takeWallLinks?: boolean | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["UpdateUserRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UserView"];
                    };
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/wall": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["WallTokenView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CreateWallTokenRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NewWallToken"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/wall/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/events": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Events, newest first */
        readonly get: operations["ReadEvents"];
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/events/verify": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Check the hash chain of all events */
        readonly get: operations["VerifyEvents"];
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the clusters that this server monitors. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ClusterListing"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Adds a cluster and starts monitoring it. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AddClusterRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterListing"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cluster": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The full state of the only cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly key?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cluster/at": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The state of the only cluster at a past time, as far as it was recorded. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly key?: string | null;
                    readonly time: string;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HistoricalClusterState"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The full state of a cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        /** Removes a cluster and deletes its data. Each alsoDelete selects optional data, and needs a recent sign-in. */
        readonly delete: {
            readonly parameters: {
                readonly query?: {
                    readonly alsoDelete?: readonly string[] | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        /** Renames, pauses or resumes a cluster, or changes its address, certificate or token. */
        readonly patch: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ChangeClusterRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterSettings"];
                    };
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/at": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The state of a cluster at a past time, as far as it was recorded. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly time: string;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HistoricalClusterState"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** One node of a cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NodeDetail"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** One guest of a cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestDetail"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/observer": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The Proxmox API usage of a cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ApiUsageResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/metrics/{target}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The history of node/NAME, guest/VMID or storage/ID. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly range?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly target: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MetricsResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/probe": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns the certificate that an address presents. No secret is sent to the address. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ProbeRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ProbeResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Tests a token and reports what it can see. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConnectionTestRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ConnectionTestResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/demo": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Adds a simulated cluster that runs inside the server. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["DemoRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterListing"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A cluster's connection and polling settings. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterSettings"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/removal": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists what the removal of a cluster deletes and keeps. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClusterRemoval"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/config": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's settings. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestConfigView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/snapshots": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's snapshots. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SnapshotView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/storages/{storage}/content": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The volumes on a storage, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly node?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly storage: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["VolumePage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/tasks/{upid}/log": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The log of a task. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly start?: number | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly upid: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["TaskLog"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guest-addresses": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The cached IP addresses of running guests. Repeat the request while some are pending. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly vmids?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestAddressList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/system": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's IP addresses and file systems. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestSystemInfo"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/pending": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's notes and settings, with the changes that apply at its next start. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PendingGuestConfig"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/activity": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists events as sentences, one row per action, newest first. The filters select events. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly limit?: number | null;
                    readonly before?: number | null;
                    readonly after?: number | null;
                    readonly type?: string | null;
                    readonly severity?: string | null;
                    readonly source?: string | null;
                    readonly target?: string | null;
                    readonly cluster?: string | null;
                    /** @description When filtering by cluster, also returns events that belong to no cluster. */
                    readonly general?: boolean | null;
                    readonly node?: string | null;
                    readonly correlation?: string | null;
                    readonly from?: string | null;
                    readonly to?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ActivityPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/activity/task-actors": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the Proxmox tasks that Jarvis started recently, each with the user behind it. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["TaskActor"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/hosts": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all nodes with their SSH status. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SshHostView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/hosts/{cluster}/{node}/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Reconnects to a node and returns its SSH status. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly cluster: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SshHostView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/hosts/{cluster}/{node}/accept": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Accepts a verified host key as the only trusted key of the node. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly cluster: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AcceptKeyRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SshHostView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/clusters": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all clusters with their SSH setup. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SshClusterView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ssh/clusters/{cluster}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Generates the cluster's SSH key if it has none, and sets the port and addresses. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly cluster: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SshSetupRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SshClusterView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Deletes the cluster's generated SSH key. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly cluster: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SshClusterView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/files/uploads/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Checks whether a tool is waiting for this upload from the current user. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": boolean;
                    };
                };
            };
        };
        /** Uploads the content. The tool run reports the result of the write. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/octet-stream": components["schemas"]["Stream"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/sensors": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A node's temperatures, fans and power, from the last poll. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NodeSensors"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/sensors/{sensor}/history": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A sensor's values in the last hours. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly hours?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                    readonly sensor: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SensorHistory"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all tools with their parameters and risk tiers. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ToolView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools/execute": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Evaluates a tool call and runs it if it is allowed. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ExecuteBody"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ToolCallResponse"];
                    };
                };
                /** @description Accepted */
                readonly 202: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ToolCallResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools/runs": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists running calls. Operators see all calls; other callers see their own. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["RunView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools/runs/{auditId}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the status or outcome of a run. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly auditId: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ToolCallResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools/output/{handle}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns another part of a truncated result. Results are kept for 15 minutes. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly offset?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly handle: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "text/plain": string;
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/tools/runs/{auditId}/cancel": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Requests cancellation of a run. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly auditId: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description Accepted */
                readonly 202: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Calls and proposed fixes that await approval; with all=true, also past requests. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly all?: boolean | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ApprovalView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a pending or past approval request. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ApprovalView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}/passkey-challenge": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Creates a passkey challenge that can approve only this request, with this plan. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PasskeyApprovalRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PasskeyChallenge"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}/decide": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Approves, denies or edits a pending request. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["DecisionRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ToolCallResponse"];
                    };
                };
                /** @description Accepted */
                readonly 202: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ToolCallResponse"];
                    };
                };
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}/extend": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Restarts the expiry period of a pending request. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}/undo-denial": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Lifts a denial, so that the same call can be requested again. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/approvals/{id}/withdraw": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Withdraws the user's own pending request. Unlike a denial, this does not block the call. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/killswitch": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the state of the kill switch. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["KillSwitchView"];
                    };
                };
            };
        };
        /** Turns the kill switch on, which blocks all changes, or off. Only an administrator can turn it off. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["KillSwitchRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["KillSwitchView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/audit": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists matching audit rows, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    /** @description A substring of the actor, such as `person:anna`. */
                    readonly actor?: string | null;
                    /** @description The exact tool name. */
                    readonly tool?: string | null;
                    /** @description The exact verdict, such as `DENY_KILL`. */
                    readonly verdict?: string | null;
                    readonly from?: string | null;
                    readonly until?: string | null;
                    /** @description A substring of the payload. */
                    readonly text?: string | null;
                    /** @description Returns only rows before this sequence number. */
                    readonly before?: number | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AuditPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/audit/export": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Exports up to 100,000 matching audit rows as JSON Lines. If there are more, the last line contains a cursor. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    /** @description A substring of the actor, such as `person:anna`. */
                    readonly actor?: string | null;
                    /** @description The exact tool name. */
                    readonly tool?: string | null;
                    /** @description The exact verdict, such as `DENY_KILL`. */
                    readonly verdict?: string | null;
                    readonly from?: string | null;
                    readonly until?: string | null;
                    /** @description A substring of the payload. */
                    readonly text?: string | null;
                    /** @description Returns only rows before this sequence number. */
                    readonly before?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/x-ndjson": components["schemas"]["AuditRowView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/audit/verify": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Verifies the hash chain of the audit log. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AuditVerification"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/audit/{auditId}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the audit rows of one call. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly auditId: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AuditPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/keyword": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns whether an approval passphrase is set. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PassphraseView"];
                    };
                };
            };
        };
        /** Sets or clears the approval passphrase. Requires the password. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PassphraseRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PassphraseView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/break-glass": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists active break-glass sessions with user, reason and expiry. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["BreakGlassView"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Starts break-glass mode for this session. Requires the password and a reason. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["BreakGlassRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["BreakGlassView"];
                    };
                };
            };
        };
        /** Ends break-glass mode for all users. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/keys": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all API keys, without their secrets. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ApiKeyView"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Creates an API key. Its secret is returned only in this response. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ApiKeyRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NewApiKey"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/keys/{id}/file-consent": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Lets an API key always read the content of files, or revokes that. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["FileConsentSetting"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/keys/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Revokes an API key immediately and withdraws its approval requests. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/consent": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Validates and describes the OAuth authorization request in the query string. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OAuthConsentView"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Approves the OAuth authorization request in the query string with the given permissions. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OAuthConsentRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["OAuthRedirect"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/grants": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists your connected apps. Administrators see all users' apps. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["OAuthGrantView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/grants/{id}/file-consent": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Lets a connected app always read the content of files, or revokes that. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["FileConsentSetting"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/grants/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Revokes a connected app immediately and withdraws its approval requests. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/clients": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists all OAuth clients, without their secrets. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["OAuthClientView"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Adds an OAuth client. Its secret is returned only in this response. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["OAuthClientRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NewOAuthClient"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/oauth/clients/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Deletes an OAuth client and revokes its grants. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/policy": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the active safety policy. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PolicyView"];
                    };
                };
            };
        };
        /** Replaces the safety policy. It applies immediately, including to pending requests. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PolicyInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PolicyView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/schedules": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists schedules with their next and last runs. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ScheduleList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/schedules/runs": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists past and current runs of schedules, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly schedule?: string | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ScheduleRunList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/schedules/preview": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Reads a time or schedule, and returns it in words with its next runs. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly text: string;
                    readonly timeZone: string;
                    readonly kind?: string | null;
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SchedulePreview"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/schedules/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Deletes a schedule and revokes its approval. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        /** Pauses or resumes a schedule. */
        readonly patch: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ScheduleUpdateRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/jobs/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the steps of a job with their results, and the job that undoes them. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["JobView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/jobs/{id}/runbook": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Drafts a runbook from the steps of a job. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["JobRunbookDraft"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/migration-targets": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The nodes that a guest can migrate to, and why the others are unavailable. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MigrationTargets"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/denied-actions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The tools that the API token cannot run on a guest. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DeniedActions"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/denied-actions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The tools that the API token cannot run on a node. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DeniedActions"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/evacuated-guests": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The guests that Jarvis migrated off a node, and that have not returned. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["EvacuatedGuests"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/provisioning-options": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A node's storages, bridges, templates and images, and the next free VMID. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ProvisioningChoices"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/hardware-options": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The CPU types and the USB and PCI resource mappings for a VM on a node. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HardwareChoices"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/nodes/{node}/downloadable-templates": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The container templates that a node can download. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DownloadableTemplates"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/setting-families": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the families of settings that Jarvis can change, and the privileges that they need. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SettingFamilyList"];
                    };
                };
            };
        };
        /** Turns a family of settings on or off. It grants no privilege. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SettingFamilyRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/backup-files": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists a directory in a Proxmox Backup Server backup. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly volume?: string | null;
                    readonly path?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["BackupDirectory"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/backup-files/content": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Downloads a file, or a directory as a ZIP archive, from a Proxmox Backup Server backup. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly volume?: string | null;
                    readonly path?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/octet-stream": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/host-config/nodes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the nodes with the dates of their configuration backups. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["HostConfigNode"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/host-config/nodes/{cluster}/{node}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Backs up a node's configuration now. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly cluster: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HostConfigBackupResult"];
                    };
                };
            };
        };
        /** Deletes a node's configuration backups and stops its daily backup. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly cluster: string;
                    readonly node: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/host-config/versions/{id}/changes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Compares a version with the version 'against'. Without one, all files are listed as added. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly against?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HostConfigChanges"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/host-config/versions/{id}/archive": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Downloads a version as an unencrypted tar.gz archive. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/gzip": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/power": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a cluster's power plan and its latest shutdowns. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PowerOverview"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/power/readiness": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the shutdown order, its duration, and who wakes the first node. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PowerReadiness"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/power/protected": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the protected nodes and guests that a shutdown or reboot can include. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ProtectedResource"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/power/order": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Saves the shutdown order. */
        readonly put: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ShutdownSettingsInput"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/power/plan": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Deletes the power plan and revokes its approval. */
        readonly delete: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        /** Arms the power plan, or sets it to report only. */
        readonly patch: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PowerPlanModeRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/power/sequences/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Closes an unfinished shutdown without restoring anything. */
        readonly delete: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/changes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the changes inside a guest, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestChangeList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/changes/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A change with its diffs, scripts and output. The output grows while the change runs. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestChangeDetails"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/changes/{id}/passwords": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns the generated passwords of a change, and deletes them from Jarvis. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GeneratedPasswordList"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends a chat message. With Accept: text/event-stream, the answer is streamed. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ChatRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ChatAnswer"];
                        readonly "text/event-stream": string;
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat/providers": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the available providers in fallback order. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ChatProvider"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat/runs/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Streams the events of a running or recently finished answer, starting after a cursor. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cursor?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "text/event-stream": components["schemas"]["RunEvent"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat/runs/{id}/cancel": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Stops an answer. Proxmox tasks that have already started keep running. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat/sessions": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists your conversations, newest first. With search, lists only those that contain the text. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly search?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ChatSession"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/chat/sessions/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the last 200 lines of one of your conversations. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ChatConversation"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        /** Deletes one of your conversations and stops any answer in progress. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        /** Renames a conversation. */
        readonly patch: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ChatRename"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/chat/sessions/{id}/export": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Exports one of your conversations as Markdown or JSON. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly format?: string | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "text/markdown": components["schemas"]["Stream"];
                        readonly "application/json": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/models": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the models in fallback order with their availability, and the spending caps. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Adds a model after a test conversation. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ModelRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/models/available": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Lists the models that a provider offers, with context sizes and prices where known. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AvailableModelsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AvailableModels"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/models/{name}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Updates a model that was added in Settings. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ModelRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes a model and deletes its API key. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/models/{name}/file-consent": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Lets a hosted model always read the content of files, or revokes that. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["FileConsentSetting"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/models/{name}/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Tests a model with the real tool declarations, a question, a follow-up question and a background request. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/spend/caps": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Sets the daily and monthly spending caps. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CapsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ModelsView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/standing-requests": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists your standing requests and reminders, the next one that is due first. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["StandingRequestList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/standing-requests/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Cancels one of your standing requests or reminders. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/memory": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the current user's memories, proposals first and then newest first. With search, returns the best matches. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly tier?: string | null;
                    readonly search?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MemoryPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        /** Permanently deletes all of the current user's memories. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ClearMemoriesResponse"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/memory/export": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Exports the current user's memories as a JSON file. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["MemoryEntry"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/memory/{id}/accept": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Accepts a proposed memory. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/memory/{id}/restore": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Restores a memory that was deleted within the last day. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/memory/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Deletes a memory. It can be restored for one day. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        /** Replaces the text of a memory. */
        readonly patch: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["EditMemoryRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MemoryEntry"];
                    };
                };
            };
        };
        readonly trace?: never;
    };
    readonly "/api/search": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Searches the tools, pages, settings and manual sections that the user can use, best first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly text?: string | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["SearchResultView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/manual": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the pages of the manual. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["ManualEntryView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/manual/{page}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a page of the manual as Markdown. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly page: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ManualPageView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/web-search": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the search engine and its status. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WebSearchView"];
                    };
                };
            };
        };
        /** Tests and saves the search engine. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WebSearchRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WebSearchView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Turns off web search and deletes the stored API key. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WebSearchView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/web-search/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends a test query to the search engine. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IntegrationTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/problems": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists open problems, worst first, or with state=resolved the latest that ended. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly target?: string | null;
                    readonly state?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ProblemPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/problems/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a problem and its history, by its own ID or that of an alert or incident. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ProblemHistory"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/problems/{id}/dependents": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the storages and guests that depend on the target of a problem. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DependencyReport"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/problems/{id}/acknowledge": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Acknowledges a problem and stops its reminders. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: {
                readonly content: {
                    readonly "application/json": null | components["schemas"]["AcknowledgeRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["Problem"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/problems/{id}/silence": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Silences notifications for a problem for a given time. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SilenceRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["Problem"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/health": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the health of each cluster, with its worst problems and pending fixes. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HealthPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/unchecked": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists what monitoring could not check, with the reason. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UncheckedPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the alert thresholds. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SettingsPage"];
                    };
                };
            };
        };
        /** Sets the global and per-target alert thresholds. Omitted thresholds use their defaults. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["MonitorSettingsInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SettingsPage"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/replay": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Tests thresholds against metric history and returns the alerts they would have raised. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ReplayRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ThresholdReplayResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/findings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the open recommendations of the latest health checks. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecommendationPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/findings/{id}/decide": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Accepts or dismisses a recommendation. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["RecommendationDecision"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["Recommendation"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/findings/round": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Starts a health check now. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description Accepted */
                readonly 202: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/incidents": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the diagnoses and fixes of the latest problems. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IncidentList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/incidents/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns an incident and its events. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IncidentDetails"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/incidents/{id}/plan": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Plans the incident's fix against the current state and requests approval for it. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PlannedFix"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/status": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns each cluster's autonomy level and its alert and incident counts. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MonitorStatus"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/autonomy": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Sets the autonomy level of a cluster, or an override for a runbook or a tag. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AutonomyRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AutonomyRules"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/windows": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists maintenance windows, including those that ended in the last month. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["MaintenanceWindow"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Creates a maintenance window, or marks a target as intentionally off. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WindowRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MaintenanceWindow"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/monitor/windows/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Ends a maintenance window now. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/runbooks": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the runbooks with their autonomy levels and recent runs in a cluster. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["RunbookView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/runbooks/{name}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Enables or disables a runbook in a cluster. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["RunbookRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/runbooks/{name}/dry-run": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Shows what a runbook would do to a target, without changing anything. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["RunbookTarget"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RunbookPlan"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/runbooks/{name}/run": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Runs a runbook as the current user. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["RunbookTarget"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RunbookStarted"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/service-checks": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists service checks with their latest results, failing first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly vmid?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ServiceCheckList"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Adds a service check to a guest. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CreateServiceCheckRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ServiceCheckItem"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/service-checks/{id}/history": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the hourly results and status changes of a service check. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ServiceCheckHistory"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/service-checks/{id}/run": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Runs a service check now. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ServiceCheckItem"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/service-checks/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Replaces the settings of a service check. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ServiceCheckSettingsInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ServiceCheckItem"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Deletes a service check and its history. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/custom-runbooks": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the custom runbooks with their YAML. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["CustomRunbookView"][];
                    };
                };
            };
        };
        readonly put?: never;
        /** Creates a custom runbook from YAML. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CustomRunbookRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["CustomRunbookView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/custom-runbooks/{name}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Replaces the YAML of a custom runbook. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CustomRunbookRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["CustomRunbookView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Deletes a custom runbook and its autonomy settings. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/custom-runbooks/schema": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the JSON schema of a custom runbook. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["JsonElement"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/custom-runbooks/preview": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Validates a runbook and lists the past incidents on which it would have run. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CustomRunbookRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RunbookPreview"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/custom-runbooks/drafts": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Drafts runbooks from the incidents that users fixed by hand, or from one incident. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly incident?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["RunbookDraft"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/apps": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the apps inside guests, and the guests that could not be read. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly cluster?: string | null;
                    readonly vmid?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AppList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/apps/clusters": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the clusters for which app discovery is on, with their intervals. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["DiscoveredCluster"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/apps/refresh": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Reads the apps of one guest now, and returns them. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["RefreshAppsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AppList"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/apps/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the discovery settings of all clusters, and the script that discovery runs. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AppDiscoveryStatus"];
                    };
                };
            };
        };
        /** Turns app discovery on or off for a cluster. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["AppDiscoveryRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AppDiscoveryStatus"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the UPSes with their status. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsList"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Tests the connection, then adds the UPS and starts monitoring it. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["UpsRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsStatus"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups/{key}/history": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the charge, runtime, load, power and power cuts of a UPS in the last hours. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly hours?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsHistory"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the connections to NUT servers. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsConnectionList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Lists the UPSes of a NUT server and reads one, without saving anything. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["UpsTestRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups/{key}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Replaces the settings of a UPS. A new address is tested first. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["UpsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["UpsStatus"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes a UPS from Jarvis and deletes its history. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/ups/demo/power": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Cuts or restores the mains power of the demo's simulated UPS. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["DemoPowerRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/incidents/{id}/investigation": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the running or latest investigation of an incident. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["InvestigationResponse"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Starts an investigation of an incident, unless one is running. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description Accepted */
                readonly 202: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["InvestigationResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/ha": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The HA resources and replication jobs of a cluster, with their states. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HaOverview"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/ha": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** A guest's HA state and replication jobs, and what happens to it if its node fails. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestHaState"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/clusters/{key}/guests/{vmid}/ha-choices": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** The HA groups, and the nodes to which a guest can be replicated. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                    readonly vmid: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["GuestHaChoices"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the Proxmox Backup Servers with their datastores, namespaces and jobs. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsServerList"];
                    };
                };
            };
        };
        readonly put?: never;
        /** Tests a token, then adds the backup server and starts monitoring it. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PbsServerRequest"];
                };
            };
            readonly responses: {
                /** @description Created */
                readonly 201: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsServerView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs/{key}/snapshots": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the newest snapshots of a namespace with their verification state. */
        readonly get: {
            readonly parameters: {
                readonly query: {
                    readonly datastore: string;
                    readonly ns?: string | null;
                    readonly search?: string | null;
                    readonly failed?: boolean | null;
                    readonly limit?: number | null;
                };
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsSnapshotPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs/{key}/refresh": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Queries a backup server now. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsServerView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs/probe": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns the certificate that a backup server presents. No secret is sent to the address. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ProbeRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsProbeResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs/{key}/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns a backup server's connection settings, without the token's secret. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsServerSettings"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/pbs/{key}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Replaces a backup server's connection settings. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["PbsServerRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["PbsServerView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes a backup server from Jarvis and deletes its stored token. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly key: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/recovery-key": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns whether an administrator has stored the recovery key. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryKeyStatus"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/recovery-key/confirm": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Records that the recovery key is stored outside this machine. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConfirmRecoveryKeyRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryKeyStatus"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/recovery-key/reveal": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Returns the recovery key, and creates it if necessary. Requires a recent sign-in. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["RecoveryKeyView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the channels with their status, and the notification settings. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/deliveries": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists sent and pending deliveries, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly before?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["DeliveryView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/channels": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Adds a channel. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ChannelRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/channels/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Updates a channel. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ChannelRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes a channel and its secrets. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/channels/{id}/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends a test message and returns the service's response. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["ChannelTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Sets the routing rules and the schedule of notifications. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["NotificationSettingsInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/notifications/heartbeat": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Sets the heartbeat URL. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["HeartbeatRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NotificationsView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/messenger/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the settings of the two-way Telegram chat, and its current error. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MessengerSettingsView"];
                    };
                };
            };
        };
        /** Turns the chat and its RED approvals on or off. Turning either on needs a recent sign-in. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["MessengerSettingsRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MessengerSettingsView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/messenger/links": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the linked accounts. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["MessengerLinkView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/messenger/links/{name}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        /** Unlinks a user's account. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly name: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/messenger/link": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the signed-in user's link. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MessengerAccountView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        /** Unlinks the signed-in user's account. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/messenger/link/code": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Creates a one-time code that links the signed-in user's account. Needs a recent sign-in. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["MessengerLinkCode"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["WatcherView"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WatcherPairingRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["NewWatcherPairing"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers/authority": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["AuthorityView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers/pair": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WatcherPairRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WatcherPairResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers/check-in": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["WatcherCheckIn"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WatcherCheckInResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers/setup": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WatcherSetupView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/watchers/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post?: never;
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/findings/report": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Returns the report of the last seven days, with the days of a time zone. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly timeZone?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WeeklyReport"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/findings/report/send": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends the weekly report to every e-mail channel now. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["WeeklyReportRecipients"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the smart home state: thermostats, locks, other exposed entities and presence. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HomeView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home/presence": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists recent arrivals and departures, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly days?: number | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": readonly components["schemas"]["PresenceRow"][];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the smart home settings. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HomeSetupView"];
                    };
                };
            };
        };
        /** Sets the exposed entities, the temperature limits and the residents. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["HomeSettingsInput"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HomeSetupView"];
                    };
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home/entities": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Searches the Home Assistant entities that can be exposed. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly text?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["EntityPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home/connection": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Tests and saves the Home Assistant connection. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["ConnectHomeRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HomeSetupView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Disconnects from Home Assistant and deletes the stored token. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["HomeSetupView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/home/connection/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Tests the saved Home Assistant connection. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IntegrationTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the cameras with their image and stream URLs. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["CamerasView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/events": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists detections, newest first. */
        readonly get: {
            readonly parameters: {
                readonly query?: {
                    readonly camera?: string | null;
                    readonly label?: string | null;
                    readonly name?: string | null;
                    readonly before?: string | null;
                };
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["DetectionPage"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/faces": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists known faces with their latest detection, and recent unrecognized people. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["FacesView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/latest.jpg": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets a camera's current image. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "image/jpeg": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/pictures/{id}.jpg": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets an image that a tool call captured. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "image/jpeg": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/live": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Streams a camera's live view as MJPEG. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "multipart/x-mixed-replace": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/live.mp4": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Streams a camera's live video as fragmented MP4. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "video/mp4": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/live.m3u8": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the HLS playlist of a camera's live video. Its URLs need no token. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/vnd.apple.mpegurl": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/live/{first}.mp4": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the initialization segment of an HLS playlist. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                    readonly first: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "video/mp4": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/{camera}/live/{number}.m4s": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets an HLS media segment. Supports range requests. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly camera: string;
                    readonly number: number;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "video/mp4": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/events/{id}/thumbnail.jpg": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets a detection's thumbnail. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "image/jpeg": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/events/{id}/snapshot.jpg": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets a detection's full-size snapshot. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "image/jpeg": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/events/{id}/clip.mp4": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets a detection's video clip. Supports range requests. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "video/mp4": components["schemas"]["Stream"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/settings": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the Frigate connection settings and the camera rules. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["CameraSettingsView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/settings/nvr": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Tests and saves the Frigate connection. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["NvrRequest"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        /** Disconnects from Frigate and deletes its stored passwords. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/settings/nvr/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Tests the saved Frigate connection. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IntegrationTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/cameras/settings/rules": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Sets the rules for visitor notifications and for sending images outside the local network. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CameraRulesInput"];
                };
            };
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/setup": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SetupState"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/setup/admin": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["CreateFirstAdminRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SignInResponse"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/setup/finish": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/demo/scenes": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Lists the demo's scenes with their progress. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SceneList"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/demo/scenes/{id}": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Starts a scene, by injecting its fault into the simulator. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        /** Resets a scene: clears its fault and restores its simulated guest or storage. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path: {
                    readonly id: string;
                };
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the voice components with install commands for missing ones, the available voices, and the CA certificate to trust. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["VoiceView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/challenge": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the two words that approve the tool call that was just read aloud. Returns no content if no challenge is open. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["Challenge"];
                    };
                };
                /** @description No Content */
                readonly 204: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content?: never;
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/servers": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        /** Gets the speech-to-text and text-to-speech servers and their status. */
        readonly get: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpeechServersView"];
                    };
                };
            };
        };
        readonly put?: never;
        readonly post?: never;
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/servers/speech-to-text": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Tests and saves the speech-to-text server. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SpeechServerRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpeechServersView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes the speech-to-text server and deletes its stored API key. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpeechServersView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/servers/speech-to-text/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends a test request to the speech-to-text server. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IntegrationTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/servers/text-to-speech": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        /** Tests and saves the text-to-speech server. */
        readonly put: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody: {
                readonly content: {
                    readonly "application/json": components["schemas"]["SpeechServerRequest"];
                };
            };
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpeechServersView"];
                    };
                };
            };
        };
        readonly post?: never;
        /** Removes the text-to-speech server and deletes its stored API key. */
        readonly delete: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: {
                    /** @description The version that was loaded. Changes made since then are kept, or the request fails. */
                    readonly "If-Match"?: string;
                };
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        /** @description The version, for If-Match. */
                        readonly ETag?: string;
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["SpeechServersView"];
                    };
                };
            };
        };
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
    readonly "/api/voice/servers/text-to-speech/test": {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly get?: never;
        readonly put?: never;
        /** Sends a test request to the text-to-speech server. */
        readonly post: {
            readonly parameters: {
                readonly query?: never;
                readonly header?: never;
                readonly path?: never;
                readonly cookie?: never;
            };
            readonly requestBody?: never;
            readonly responses: {
                /** @description OK */
                readonly 200: {
                    headers: {
                        readonly [name: string]: unknown;
                    };
                    content: {
                        readonly "application/json": components["schemas"]["IntegrationTestResult"];
                    };
                };
            };
        };
        readonly delete?: never;
        readonly options?: never;
        readonly head?: never;
        readonly patch?: never;
        readonly trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description A guest that exists only as backups, for example after a reinstallation. */
        readonly AbsentGuest: {
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly type: components["schemas"]["GuestType"];
            /** Format: date-time */
            readonly lastBackupAt: string;
        };
        readonly AcceptKeyRequest: {
            /** @description The fingerprint as `ssh-keygen -l` prints it: `SHA256:…`. */
            readonly fingerprint: string;
        };
        /**
         * @description The part of the infrastructure that a user or API key can access. A guest is in scope if it matches an entry of
         *     every list that is not empty. A scope without any entry contains nothing; unrestricted access is a null scope.
         */
        readonly AccessScope: {
            /** @description Cluster keys. */
            readonly clusters: readonly string[];
            /** @description Node names. */
            readonly nodes: readonly string[];
            /** @description Pool IDs. A pool includes the pools nested in it. */
            readonly pools: readonly string[];
            /** @description Guest tags. */
            readonly tags: readonly string[];
        };
        /**
         * @description The part of the infrastructure that a user or API key can access. A guest is in scope if it matches an entry of
         *     every list that is not empty. A scope without any entry contains nothing; unrestricted access is a null scope.
         */
        readonly AccessScopeInput: {
            /** @description Cluster keys. */
            readonly clusters?: readonly string[];
            /** @description Node names. */
            readonly nodes?: readonly string[];
            /** @description Pool IDs. A pool includes the pools nested in it. */
            readonly pools?: readonly string[];
            /** @description Guest tags. */
            readonly tags?: readonly string[];
        };
        readonly AccessView: Hubs.AccessView;
        /**
         * @description The role of an account. Each role includes the roles before it. A device can only use the voice assistant.
         * @enum {string}
         */
        readonly AccountRole: "device" | "viewer" | "operator" | "admin";
        /** @description The reason is shown with the problem. */
        readonly AcknowledgeRequest: {
            readonly reason?: null | string;
        };
        readonly ActivityEvent: {
            /** Format: int64 */
            readonly id: number;
            /** Format: date-time */
            readonly at: string;
            readonly type: string;
            readonly summary: string;
        };
        /** @description A page of rows, newest first. Pass `next` as `before` to get the next page. */
        readonly ActivityPage: {
            readonly items: readonly components["schemas"]["ActivityRow"][];
            /** Format: int64 */
            readonly next: null | number;
        };
        /** @description One action with all of its events, or one event that no action explains. */
        readonly ActivityRow: {
            /** @description A row whose events span two pages is on both, with the same ID. */
            readonly id: string;
            /** Format: date-time */
            readonly at: string;
            readonly severity: components["schemas"]["Severity"];
            /** @description A sentence such as "admin started immich (111)." */
            readonly text: string;
            readonly status: null | components["schemas"]["ActivityStatus"];
            /** @description The approver, the error or a warning. */
            readonly note: null | string;
            /** @description The Jarvis user, or the Proxmox user of a task that Jarvis did not start. */
            readonly user: null | string;
            readonly cluster: null | string;
            readonly auditId: null | string;
            /** @description The ID of the job that the row is about. Null for other rows. */
            readonly job?: null | string;
            /** @description The UPIDs of the Proxmox tasks. */
            readonly tasks: readonly string[];
            /** @description The title of each task by its UPID, such as "Start of immich (111) on pve1". Null unless there are several. */
            readonly taskTitles?: null | {
                readonly [key: string]: string;
            };
            /** @description The row's events on this page, oldest first. */
            readonly events: readonly components["schemas"]["ActivityEvent"][];
        };
        /** @enum {string} */
        readonly ActivityStatus: "running" | "done" | "failed" | "cancelled" | "unknown" | "awaitingApproval" | "denied" | "expired" | "partlyDone" | "nothingToDo" | "undone" | "withdrawn";
        readonly AddClusterRequest: {
            readonly key: string;
            readonly name?: null | string;
            readonly address: string;
            readonly fingerprint?: null | string;
            readonly token: string;
        };
        readonly AddPasskeyRequest: {
            readonly name: string;
            readonly passkey: components["schemas"]["PasskeyResponse"];
        };
        readonly AddTotpRequest: {
            readonly challengeId: string;
            readonly code: string;
        };
        /** @description A guest, node or storage, with its display name. */
        readonly AffectedResource: {
            readonly target: string;
            readonly name: string;
            /** @description The resource's cluster. A backup server's problem can affect the guests of several. */
            readonly cluster: null | string;
            /** @description The guest was deleted, and another one has its VMID now. */
            readonly isReplaced?: boolean;
        };
        /**
         * @description A current or past symptom of a problem. At most one alert is active per kind, target and item; its severity can change
         *     while it is active. It shows the acknowledgement and the silence of its problem.
         */
        readonly Alert: {
            /** @description A unique ID of 1 to 64 characters that is never reused. */
            readonly id: string;
            /** @description The kind of problem, such as `guest-crashed`. */
            readonly kind: string;
            readonly cluster: string;
            /** @description `node/NAME`, `guest/VMID`, `storage/ID` or `cluster`. */
            readonly target: string;
            readonly node: null | string;
            readonly item?: null | string;
            /** @description The display name of the target, such as `jellyfin (104)`. */
            readonly name: string;
            readonly severity: components["schemas"]["AlertSeverity"];
            /** @description A one-sentence description for users. */
            readonly summary: string;
            /** @description Where the summary refers to guests. For the monitor's own use. */
            readonly mentions?: null | string;
            readonly offer?: null | components["schemas"]["ProposedCall"];
            /** @description The measurements and facts that raised the alert. */
            readonly evidence: readonly components["schemas"]["Evidence"][];
            readonly facts?: null | components["schemas"]["JsonElement"];
            /** @description Identifies the causes of this alert, such as the failed disks of a pool. */
            readonly causeKeys?: null | readonly string[];
            /** @description Identifies the thresholds under which the condition was last found. Null if it has none. */
            readonly thresholdDigest?: null | string;
            /** Format: date-time */
            readonly raisedAt: string;
            /** Format: date-time */
            readonly clearedAt: null | string;
            /** @description Why the alert ended without a recovery, such as "No longer monitored". */
            readonly closedReason?: null | string;
            readonly acknowledgedBy: null | string;
            readonly acknowledgeReason?: null | string;
            /** Format: date-time */
            readonly silencedUntil: null | string;
            /** @description Null if the autonomy level set the silence. */
            readonly silencedBy?: null | string;
            readonly silenceReason?: null | string;
            /**
             * @description The ID of the parent alert, such as that of a guest's offline node. An alert with a parent gets no notification
             *     of its own.
             */
            readonly cause: null | string;
            /** @description Its target is off or unreadable, so the alert shows the last measurement. */
            readonly isNotChecked?: boolean;
            /** @description Another item of its target was already failing when it was raised, so it is notified again. */
            readonly isFurtherFault?: boolean;
            /** @description The ID of the problem, which is the alert's own unless it has joined an earlier one. */
            readonly problemId: string;
        };
        /**
         * @description A page of alerts, newest first. Pass `Next` as `before` to get the next page. `error` is the reason
         *     why alerts cannot be raised, if any.
         */
        readonly AlertPage: {
            readonly items: readonly components["schemas"]["Alert"][];
            readonly next: null | string;
            readonly error: null | string;
        };
        /** @enum {string} */
        readonly AlertSeverity: "warning" | "critical";
        /**
         * @description The values at which an alert is raised and cleared. A null value is inherited from the defaults, or is not monitored
         *     if there is no default.
         */
        readonly AlertThreshold: {
            /** Format: double */
            readonly warning: null | number;
            /** Format: double */
            readonly critical: null | number;
            /**
             * Format: double
             * @description The value past which a warning clears.
             */
            readonly warningEnds: null | number;
            /**
             * Format: double
             * @description The value past which a critical alert drops to a warning.
             */
            readonly criticalEnds: null | number;
            /**
             * Format: double
             * @description How long the threshold must be exceeded before an alert is raised. Null means two consecutive evaluations.
             */
            readonly forMinutes: null | number;
            /** @description True if a guest's file system raises no alerts at all. Not valid for other thresholds. */
            readonly ignored?: null | boolean;
        };
        /**
         * @description The values at which an alert is raised and cleared. A null value is inherited from the defaults, or is not monitored
         *     if there is no default.
         */
        readonly AlertThresholdInput: {
            /** Format: double */
            readonly warning?: null | number;
            /** Format: double */
            readonly critical?: null | number;
            /**
             * Format: double
             * @description The value past which a warning clears.
             */
            readonly warningEnds?: null | number;
            /**
             * Format: double
             * @description The value past which a critical alert drops to a warning.
             */
            readonly criticalEnds?: null | number;
            /**
             * Format: double
             * @description How long the threshold must be exceeded before an alert is raised. Null means two consecutive evaluations.
             */
            readonly forMinutes?: null | number;
            /** @description True if a guest's file system raises no alerts at all. Not valid for other thresholds. */
            readonly ignored?: null | boolean;
        };
        /** @description A time during which the main instance may not answer. */
        readonly AnnouncedAbsence: {
            /** @description Identifies the announcement. */
            readonly id: string;
            /** @description A short phrase, such as "restart". */
            readonly reason: string;
            /**
             * Format: int32
             * @description The duration, from the main instance's last answer.
             */
            readonly seconds: number;
            /** @description The key of a cluster that goes down too. */
            readonly cluster: null | string;
        };
        readonly ApiKeyRequest: {
            readonly name: string;
            readonly role: string;
            /** @description The highest tier that the key can run without approval. */
            readonly ceiling: string;
            /** @description Tools above its ceiling that the key can run on specific targets. */
            readonly grants?: null | readonly components["schemas"]["Grant"][];
            readonly scope?: null | components["schemas"]["AccessScopeInput"];
            /**
             * Format: int32
             * @description Days until the key expires, or null for no expiry.
             */
            readonly days?: null | number;
        };
        /** @description An API key without its secret. */
        readonly ApiKeyView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly owner: string;
            readonly role: components["schemas"]["AccountRole"];
            readonly ceiling: components["schemas"]["Tier"];
            readonly grants: readonly components["schemas"]["Grant"][];
            /** Format: date-time */
            readonly createdAt: string;
            /** Format: date-time */
            readonly usedAt: null | string;
            /** Format: date-time */
            readonly expiresAt: null | string;
            readonly scope: null | components["schemas"]["AccessScope"];
            /** @description Whether the key reads file content without asking. */
            readonly readsFiles: boolean;
        };
        readonly ApiPathUsage: {
            readonly method: string;
            readonly path: string;
            /** Format: int32 */
            readonly calls: number;
            /** Format: int32 */
            readonly failures: number;
            /** Format: int64 */
            readonly bytes: number;
            /** Format: double */
            readonly meanMilliseconds: number;
            /** Format: double */
            readonly maxMilliseconds: number;
        };
        /** @description The Proxmox API calls for one cluster in the last minute, in total and by path. */
        readonly ApiUsageResponse: {
            readonly cluster: string;
            /** Format: int32 */
            readonly calls: number;
            /** Format: int32 */
            readonly failures: number;
            /** Format: int64 */
            readonly bytes: number;
            /** Format: double */
            readonly answerMilliseconds: number;
            /** Format: int32 */
            readonly budgetPerMinute: number;
            readonly paths: readonly components["schemas"]["ApiPathUsage"][];
        };
        /** @description Replaces the discovery settings of a cluster. Without a selector, all guests are read. Image checks send image names to their registries. */
        readonly AppDiscoveryRequest: {
            readonly enabled: boolean;
            readonly cluster?: null | string;
            readonly selector?: null | components["schemas"]["GuestSelectorInput"];
            /**
             * Format: int32
             * @default 3
             */
            readonly intervalMinutes?: number;
            /** @default true */
            readonly checkImages?: boolean;
            /** @description Whether viewers can read app logs. Null keeps the current setting. */
            readonly logsForViewers?: null | boolean;
        };
        /** @description The settings of all clusters, with the statement and the script to show before discovery is turned on. */
        readonly AppDiscoveryStatus: {
            readonly statement: string;
            readonly command: string;
            readonly clusters: readonly components["schemas"]["ClusterAppDiscovery"][];
        };
        /**
         * @description The result of a container's own health check. `none` if the app has no check or is not running.
         * @enum {string}
         */
        readonly AppHealth: "unknown" | "none" | "starting" | "healthy" | "unhealthy";
        /** @description An app inside a guest. Its name, title, version, image and project are untrusted text. */
        readonly AppItem: {
            readonly id: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly guestName: string;
            /** @description The name of the container, service or community script. */
            readonly name: string;
            /** @description The product name of a well-known app, or else the name. */
            readonly title: string;
            /** @description A Simple Icons slug. */
            readonly icon: null | string;
            readonly kind: components["schemas"]["AppKind"];
            readonly state: components["schemas"]["AppState"];
            readonly health: components["schemas"]["AppHealth"];
            /** @description A sentence that explains the state. It holds no text from the guest. */
            readonly detail: null | string;
            /** @description The engine's reason why the container could not be started. It is untrusted text. */
            readonly startError: null | string;
            readonly version: null | string;
            readonly image: null | string;
            /** @description The Compose project. */
            readonly project: null | string;
            readonly ports: readonly number[];
            /** @description Null unless the app has a web port that is reachable from outside the guest. */
            readonly url: null | string;
            readonly update: components["schemas"]["AppUpdateStatus"];
            readonly updateNote: null | string;
            /** @description The tag of the newest version, if the image has a fixed version that is older. */
            readonly newerVersion: null | string;
            /** Format: date-time */
            readonly checkedAt: null | string;
        };
        /**
         * @description What runs an app. `script` is an app from the community scripts.
         * @enum {string}
         */
        readonly AppKind: "docker" | "podman" | "systemd" | "openrc" | "script";
        /** @description The apps of the selected guests. */
        readonly AppList: {
            /** @description Sorted by cluster, VMID and name. */
            readonly items: readonly components["schemas"]["AppItem"][];
            /** @description The guests that could not be read. */
            readonly unread: readonly components["schemas"]["UnreadGuest"][];
            /**
             * Format: int32
             * @description The number of running guests that are waiting to be read.
             */
            readonly pending: number;
            /** @description Whether discovery is on for a requested cluster or, with `vmid`, for that guest. */
            readonly enabled: boolean;
        };
        /**
         * @description `stopped` is by a user or with the guest, `finished` a job without an error, `failed` an exit with an
         *     error, and `restarting` a restart loop.
         * @enum {string}
         */
        readonly AppState: "unknown" | "running" | "starting" | "restarting" | "paused" | "stopped" | "finished" | "failed";
        /** @enum {string} */
        readonly AppUpdateStatus: "unknown" | "upToDate" | "available" | "newerVersion" | "pinned";
        /** @enum {string} */
        readonly ApprovalState: "requested" | "approved" | "denied" | "consumed" | "expired" | "unknown";
        /** @description A pending or past approval request. `Reason` is the reason why the call needs approval. */
        readonly ApprovalView: {
            readonly id: string;
            readonly state: components["schemas"]["ApprovalState"];
            readonly tool: string;
            readonly tier: components["schemas"]["Tier"];
            readonly why: string;
            readonly keywordRequired: boolean;
            readonly twoPersons: boolean;
            readonly actor: string;
            readonly person: null | string;
            readonly channel: string;
            readonly plan: components["schemas"]["ShownPlan"];
            readonly seen: string;
            /** Format: date-time */
            readonly requestedAt: string;
            /** Format: date-time */
            readonly expiresAt: string;
            /** Format: date-time */
            readonly decidedAt: null | string;
            readonly decidedBy: null | string;
            readonly reason: null | string;
            readonly auditId: string;
            readonly run: null | string;
            /** @description Whether the plan deletes or discards data. */
            readonly destructive: boolean;
            /** @description The text of `why` without saying that approval is needed. Empty if the tier is the only reason. */
            readonly bareReason: string;
            /** @description Whether the requester took the request back. Its state is then `denied`. */
            readonly isWithdrawn?: boolean;
        };
        /** @description One action in the audit log: a call with its approval and outcome, or a change of a safety setting. */
        readonly AuditAction: {
            /**
             * Format: int64
             * @description The sequence number of the row that began the action.
             */
            readonly seq: number;
            /** @description The audit ID. */
            readonly id: string;
            /** Format: date-time */
            readonly at: string;
            readonly actor: string;
            readonly channel: string;
            /** @description Empty for a change of a safety setting, which string AuditAction.Verdict then names. */
            readonly tool: string;
            readonly tier: components["schemas"]["Tier"];
            readonly verdict: string;
            /** @description Empty if the call has no targets, or if its payload was deleted. */
            readonly targets: readonly string[];
            readonly result: components["schemas"]["AuditActionResult"];
            /** @description Whether the call was refused because its plan had changed since the user reviewed it. */
            readonly hasChangedPlan?: boolean;
            /** @description Whether the requester withdrew the approval request, which nobody denied. */
            readonly isWithdrawn?: boolean;
            /** @description The error, or the reason for a refusal or denial. */
            readonly detail: null | string;
            /** @description The user who approved or denied the request. */
            readonly decidedBy: null | string;
            /** @description The ID of the Proxmox task. */
            readonly upid: null | string;
            readonly verification: null | components["schemas"]["Verification"];
            readonly summary?: null | components["schemas"]["RunSummary"];
        };
        /** @description A page of actions, newest first. Pass `next` as `before` to get the next page. */
        readonly AuditActionPage: {
            readonly items: readonly components["schemas"]["AuditAction"][];
            /** Format: int64 */
            readonly next: null | number;
        };
        /** @enum {string} */
        readonly AuditActionResult: "succeeded" | "failed" | "running" | "unknown" | "refused" | "awaitingApproval" | "denied" | "expired" | "partlyDone" | "nothingToDo" | "undone";
        /** @description A page of audit rows, newest first. Pass `Next` as `before` to get the next page. */
        readonly AuditPage: {
            readonly items: readonly components["schemas"]["AuditRowView"][];
            /** Format: int64 */
            readonly next: null | number;
        };
        /**
         * @description The part of a call that an audit row records. A refused or pending call has a single row; a run has an intent row
         *     and an outcome row.
         * @enum {string}
         */
        readonly AuditPart: "whole" | "intent" | "outcome" | "reconciled" | "decision";
        /** @description A row of the audit log. `Text` is its JSON payload, or null if that was deleted. */
        readonly AuditRowView: {
            /** Format: int64 */
            readonly seq: number;
            readonly id: string;
            readonly part: components["schemas"]["AuditPart"];
            /** Format: date-time */
            readonly at: string;
            readonly kind: string;
            readonly actor: string;
            readonly channel: string;
            readonly tool: string;
            readonly tier: components["schemas"]["Tier"];
            readonly verdict: string;
            readonly digest: string;
            readonly text: null | string;
        };
        /**
         * @description The result of verifying the audit log. bool AuditVerification.Whole is true if the chain is intact. long AuditVerification.Removed
         *     counts rows whose payload was deleted, for example by retention. `Why` is the reason why the verification
         *     failed.
         */
        readonly AuditVerification: {
            readonly whole: boolean;
            /** Format: int64 */
            readonly rows: number;
            /** Format: int64 */
            readonly firstBad: null | number;
            readonly why: null | string;
            /** Format: int64 */
            readonly removed: number;
        };
        /** @description The certificate of the server's built-in CA as PEM, with its SHA-256 fingerprint. */
        readonly AuthorityView: {
            readonly fingerprint: string;
            readonly pem: string;
        };
        /** @description Sets the autonomy level of a cluster, or an override for a runbook or a tag. A null level removes the override. */
        readonly AutonomyRequest: {
            /** Format: int32 */
            readonly level?: null | number;
            readonly cluster?: null | string;
            readonly runbook?: null | string;
            readonly tag?: null | string;
        };
        /** @description The autonomy settings of one cluster: a level, plus overrides per runbook and per guest tag. */
        readonly AutonomyRules: {
            /**
             * Format: int32
             * @description Null until a user has chosen a level.
             */
            readonly level: null | number;
            readonly runbooks: {
                readonly [key: string]: number;
            };
            readonly tags: {
                readonly [key: string]: number;
            };
            /** @description The names of disabled runbooks. */
            readonly disabled: readonly string[];
        };
        /** @description A model that a provider offers. Prices are US dollars per million tokens. Null means not reported. */
        readonly AvailableModel: {
            readonly id: string;
            /** Format: int32 */
            readonly contextTokens: null | number;
            /** Format: double */
            readonly inputPerMillion: null | number;
            /** Format: double */
            readonly outputPerMillion: null | number;
            /** Format: date-time */
            readonly retiresAt: null | string;
            /** Format: double */
            readonly cacheReadPerMillion: null | number;
        };
        /** @description The models that a provider offers. */
        readonly AvailableModels: {
            readonly models: readonly components["schemas"]["AvailableModel"][];
        };
        /** @description The provider to list. Without a key, the key of the saved model with this name is used if its host is the same. */
        readonly AvailableModelsRequest: {
            readonly kind: null | components["schemas"]["ModelKind"];
            /** @description The ID of one of the `providers`, which supplies the default name and address. */
            readonly provider?: null | string;
            /** @description The display name. Claude is always named Claude. */
            readonly name?: null | string;
            /** @description The base URL of the API, such as `http://127.0.0.1:11434/v1`. Omit for Claude. */
            readonly address?: null | string;
            readonly key?: null | string;
            /** @description The Anthropic workspace to use, if the key can reach several. */
            readonly workspaceId?: null | string;
        };
        /** @description A guest's backups of the last 30 days, in the time zone of its cluster. */
        readonly BackupCalendar: {
            /**
             * Format: date
             * @description Today.
             */
            readonly lastDay: string;
            /**
             * @description One character per day, oldest first: `v` verified, `b` backed up, `d` damaged, `f` the last
             *     attempt failed, `-` no stored backup, `?` unknown.
             */
            readonly days: string;
        };
        /** @description A gap in a guest's backups. A guest with a current backup can still have some. */
        readonly BackupCause: {
            readonly kind: components["schemas"]["BackupCauseKind"];
            readonly message: string;
            /** @description The ID of the disabled job. */
            readonly job: null | string;
            /** @description The key of the excluded disk, such as `scsi1`. Null if it cannot be included. */
            readonly disk: null | string;
        };
        /** @enum {string} */
        readonly BackupCauseKind: "noJob" | "jobDisabled" | "diskExcluded" | "sameNode" | "restoreTestFailed" | "notChecked" | "allDisksExcluded" | "keyMissing" | "jobStorage" | "jobOnOtherNode" | "noCopyOnTarget";
        /** @description The backup state of every guest, worst first, and the sources that could not be read. */
        readonly BackupCoverage: {
            readonly items: readonly components["schemas"]["GuestBackupCoverage"][];
            readonly unavailable: readonly components["schemas"]["UnavailableBackupSource"][];
            /** @description The guests that have backups but do not exist. Empty for a user whose scope is a part of the cluster. */
            readonly absentGuests: readonly components["schemas"]["AbsentGuest"][];
        };
        /**
         * @description Ordered from worst to best.
         * @enum {string}
         */
        readonly BackupCoverageState: "none" | "failed" | "damaged" | "overdue" | "unknown" | "ok" | "ignored";
        /** @description A directory in a backup, with directories first. */
        readonly BackupDirectory: {
            /** @description At most 10,000 entries. */
            readonly entries: readonly components["schemas"]["BackupEntry"][];
            /**
             * Format: int32
             * @description The number of entries in the directory.
             */
            readonly total: number;
        };
        /** @description An entry of a directory in a backup. */
        readonly BackupEntry: {
            /** @description Identifies the entry in requests. Base64-encoded, because names need not be valid text. */
            readonly path: string;
            /** @description The name to show. */
            readonly name: string;
            /** @description The type of the entry. */
            readonly kind: components["schemas"]["BackupEntryKind"];
            /**
             * Format: int64
             * @description The size, if the backup reports one.
             */
            readonly sizeBytes: null | number;
            /**
             * Format: date-time
             * @description The modification time of a file.
             */
            readonly modifiedAt: null | string;
        };
        /** @enum {string} */
        readonly BackupEntryKind: "disk" | "directory" | "file" | "hardLink" | "other";
        /** @description The backup jobs of the clusters that could be read, and the clusters that could not. */
        readonly BackupJobList: {
            readonly items: readonly components["schemas"]["BackupJobView"][];
            readonly unavailable: readonly components["schemas"]["UnavailableBackupSource"][];
        };
        /** @description A backup job. It selects a pool, a list of guests, or all guests except some. */
        readonly BackupJobView: {
            readonly cluster: string;
            readonly id: string;
            /** @description The job's comment, or else its schedule and storage. */
            readonly name: string;
            readonly enabled: boolean;
            /** @description A calendar event such as `mon..fri 21:00`, in the nodes' time zone. */
            readonly schedule: string;
            /** Format: date-time */
            readonly nextRunAt: null | string;
            /** @description Null if the job uses the node's default or a directory. */
            readonly storage: null | string;
            /** @description snapshot, suspend or stop. */
            readonly mode: string;
            /** @description Null if the job runs on every node. */
            readonly node: null | string;
            readonly all: boolean;
            readonly pool: null | string;
            readonly guests: readonly number[];
            readonly exclude: readonly number[];
            /**
             * Format: int32
             * @description The number of existing guests that the job selects.
             */
            readonly guestCount: number;
            /** @description Such as `keep-daily=7,keep-weekly=4`. Null if the storage's retention applies. */
            readonly retention: null | string;
            readonly comment: null | string;
            /** @description The job has an option with which only root@pam may start it, such as a hook script. */
            readonly onlyRootCanRun: boolean;
            /** @description The job writes to a folder instead of a storage, so only root@pam may change it. */
            readonly onlyRootCanEdit: boolean;
        };
        /** @description The backups that were listed, newest first, and the unreadable storages that may contain more. */
        readonly BackupList: {
            readonly items: readonly components["schemas"]["BackupView"][];
            readonly unread: readonly components["schemas"]["UnreadableStorage"][];
            /** @description Says why other backups with the guest's VMID are not listed. Null if there are none. */
            readonly note: null | string;
        };
        /**
         * @description Ordered from worst to best. `none` includes a guest whose backups are all unusable.
         * @enum {string}
         */
        readonly BackupProtection: "none" | "damaged" | "overdue" | "unknown" | "ok" | "ignored";
        /** @enum {string} */
        readonly BackupResult: "ok" | "failed" | "running" | "cancelled";
        /** @description A guest's backups on one storage. `Jobs` names the enabled jobs that write them. */
        readonly BackupTargetCoverage: {
            readonly storage: string;
            readonly jobs: readonly string[];
            readonly protection: components["schemas"]["BackupProtection"];
            /** Format: date-time */
            readonly lastBackupAt: null | string;
            /** Format: int32 */
            readonly copies: number;
            readonly lastResult: null | components["schemas"]["BackupResult"];
            /** Format: date-time */
            readonly lastAttemptAt: null | string;
        };
        /** @description A backup of a guest. */
        readonly BackupView: {
            readonly volume: string;
            readonly storage: string;
            /** Format: date-time */
            readonly at: null | string;
            /** Format: int64 */
            readonly bytes: null | number;
            readonly notes: null | string;
            readonly protected: boolean;
        };
        readonly BreakGlassRequest: {
            /** @description The current user's password. */
            readonly password: string;
            /** @description The reason, 5 to 500 characters. It is recorded and shown to all users. */
            readonly reason: string;
        };
        /** @description An active break-glass session. `isOwnSession` is true if it is the current session. */
        readonly BreakGlassView: {
            readonly user: string;
            readonly reason: string;
            /** Format: date-time */
            readonly until: string;
            readonly isOwnSession: boolean;
        };
        /** @description A bridge or an SDN vnet. */
        readonly BridgeOption: {
            readonly name: string;
            readonly vnet: boolean;
            readonly cidr: null | string;
            readonly comment: null | string;
        };
        /** @description The MQTT broker to which Frigate publishes its events. */
        readonly BrokerRequest: {
            /** @description For example, `mqtts://broker.lan:8883`. */
            readonly address: string;
            readonly user?: null | string;
            readonly password?: null | string;
            readonly fingerprint?: null | string;
            /** @description Frigate's `mqtt.topic_prefix`. */
            readonly topic?: string;
        };
        readonly BrokerView: {
            readonly address: string;
            readonly user: null | string;
            readonly hasPassword: boolean;
            readonly fingerprint: null | string;
            readonly topic: string;
        };
        /**
         * @description The status of a call.
         * @enum {string}
         */
        readonly CallOutcome: "completed" | "failed" | "running" | "unknown" | "waiting" | "planned";
        /**
         * @description Rules for visitor notifications and for sending images outside the local network. The properties have setters
         *     because init-only properties would lose their defaults when omitted from JSON.
         */
        readonly CameraRules: {
            /** @description Sends a notification when a person arrives at an entrance. */
            readonly alerts: boolean;
            /** @description The entrance cameras. If null, entrances are inferred from the camera names. */
            readonly entrances: null | readonly string[];
            /**
             * Format: int32
             * @description The cooldown, in minutes, after a notification for a camera.
             */
            readonly pauseMinutes: number;
            /** @description Uses the names of faces that Frigate recognizes. If false, names are neither read nor stored. */
            readonly faces: boolean;
            /** @description The cameras whose images may be sent to a model outside the local network. */
            readonly cloud: readonly string[];
            /** @description The name of the configured model that analyzes images; null for any model with vision support. */
            readonly model: null | string;
        };
        /**
         * @description Rules for visitor notifications and for sending images outside the local network. The properties have setters
         *     because init-only properties would lose their defaults when omitted from JSON.
         */
        readonly CameraRulesInput: {
            /** @description Sends a notification when a person arrives at an entrance. */
            readonly alerts?: boolean;
            /** @description The entrance cameras. If null, entrances are inferred from the camera names. */
            readonly entrances?: null | readonly string[];
            /**
             * Format: int32
             * @description The cooldown, in minutes, after a notification for a camera.
             */
            readonly pauseMinutes?: number;
            /** @description Uses the names of faces that Frigate recognizes. If false, names are neither read nor stored. */
            readonly faces?: boolean;
            /** @description The cameras whose images may be sent to a model outside the local network. */
            readonly cloud?: readonly string[];
            /** @description The name of the configured model that analyzes images; null for any model with vision support. */
            readonly model?: null | string;
        };
        /** @description The camera settings, for administrators. */
        readonly CameraSettingsView: {
            readonly nvr: null | components["schemas"]["NvrView"];
            /** @description The notification and privacy rules. */
            readonly rules: components["schemas"]["CameraRules"];
            /** @description All cameras, with their display names and whether each is an entrance. */
            readonly cameras: readonly components["schemas"]["CameraView"][];
            /** @description Whether Frigate pushes events over MQTT. */
            readonly usesMqtt: boolean;
            /** @description Why no events arrive over MQTT. */
            readonly brokerError: null | string;
        };
        /**
         * @description A camera. `Still`, `Live` and `Playlist` are signed URLs that need no token and are valid for at
         *     least four minutes.
         */
        readonly CameraView: {
            /** @description The camera's name in Frigate. */
            readonly name: string;
            /** @description The display name. */
            readonly title: string;
            /** @description Whether the camera is enabled in Frigate. */
            readonly enabled: boolean;
            /** @description Whether the camera delivers frames; null if unknown. */
            readonly online: null | boolean;
            /** @description Whether visitors at this camera trigger notifications. */
            readonly entrance: boolean;
            /** @description URL of the current image. */
            readonly still: string;
            /** @description URL of the live MJPEG stream. */
            readonly live: string;
            /** @description URL of the live fragmented MP4 stream, which requires a token; null if the camera is not in go2rtc. */
            readonly video: null | string;
            /** @description URL of the HLS playlist, delayed by a few seconds, for browsers that cannot play the stream. */
            readonly playlist: null | string;
        };
        /** @description The current state of the cameras. */
        readonly CamerasView: {
            /** @description False if Frigate is not configured. */
            readonly setUp: boolean;
            /** @description True for the demo's cameras. */
            readonly simulated: boolean;
            /** @description The Frigate version. */
            readonly version: null | string;
            /** @description Why the cameras are unavailable; null if they are available. */
            readonly error: null | string;
            /** @description True if Frigate pushes events over MQTT; otherwise it is polled every five seconds. */
            readonly usesMqtt: boolean;
            /** @description The cameras, in Frigate's order. */
            readonly cameras: readonly components["schemas"]["CameraView"][];
        };
        /** @enum {string} */
        readonly CapabilityKind: "tool" | "page" | "setting" | "manual";
        /** @description New spending caps in US dollars. Null leaves a cap unchanged. */
        readonly CapsRequest: {
            /** Format: double */
            readonly dailyUsd?: null | number;
            /** Format: double */
            readonly monthlyUsd?: null | number;
        };
        /** @description Spending caps in US dollars. A fixed cap is set in the configuration and can only be changed there. */
        readonly CapsView: {
            /** Format: double */
            readonly dailyUsd: number;
            /** Format: double */
            readonly monthlyUsd: number;
            readonly dailyFixed: boolean;
            readonly monthlyFixed: boolean;
            /** Format: int64 */
            readonly version: number;
        };
        readonly CauseCode: Hubs.CauseCode;
        /** @description Two words shown in the web UI. Saying them next approves one tool call. */
        readonly Challenge: {
            readonly approvalId: string;
            readonly words: string;
            /** Format: date-time */
            readonly expiresAt: string;
        };
        readonly Change: {
            readonly what: string;
            readonly before: null | string;
            readonly after: null | string;
            /** @description Whether the row quotes untrusted text, such as a guest's notes. A model must receive it wrapped. */
            readonly isUntrusted?: boolean;
            /** @description Whether the row only shows the name of the plan's subject, so that a model does not need it. */
            readonly namesSubject?: boolean;
            /** @description Whether the row only spells out what the summary or a warning says, so that a dialog can collapse it. */
            readonly isDetail?: boolean;
        };
        /** @description Changes to a cluster. Null values are left unchanged. */
        readonly ChangeClusterRequest: {
            readonly name?: null | string;
            readonly paused?: null | boolean;
            readonly token?: null | string;
            readonly fingerprint?: null | string;
            readonly address?: null | string;
            /** @description Confirms that the new address belongs to this cluster, although none of its certificates is known. */
            readonly sameCluster?: boolean;
        };
        /** @description An entry of the timeline. All of its text comes from the cluster and is untrusted. */
        readonly ChangeEntry: {
            readonly id: string;
            readonly kind: components["schemas"]["ChangeEntryKind"];
            /** Format: date-time */
            readonly at: string;
            readonly summary: string;
            /**
             * Format: date-time
             * @description Set if the exact time is unknown: the change happened between this time and DateTimeOffset ChangeEntry.At.
             */
            readonly notBefore: null | string;
            readonly node: null | string;
            /** Format: int32 */
            readonly vmid: null | number;
            readonly storage: null | string;
            /** @description The user behind an action of Jarvis, or else the Proxmox user that a task or the cluster log names. */
            readonly user: null | string;
            readonly upid: null | string;
            /** @description The Proxmox task type, such as `qmstart`. */
            readonly taskType: null | string;
            /** @description The status of a failed task. */
            readonly error: null | string;
            /** @description The changed settings, or the changed packages with their versions. */
            readonly settings: readonly components["schemas"]["ChangedSetting"][];
            readonly diff: null | components["schemas"]["TextDiff"];
        };
        /** @enum {string} */
        readonly ChangeEntryKind: "guestConfig" | "networkConfig" | "storageConfig" | "packageUpgrade" | "migration" | "reboot" | "insideGuest" | "setting" | "task";
        readonly ChangeTimelineResponse: {
            /** @description The timeline, newest first. */
            readonly entries: readonly components["schemas"]["ChangeEntry"][];
            /** @description Whether older entries in the period were left out. */
            readonly truncated: boolean;
            /** @description The reasons why the list may be incomplete. */
            readonly warnings: readonly string[];
        };
        /** @description `Before` is null if the setting was added, and `After` if it was removed. */
        readonly ChangedSetting: {
            readonly key: string;
            readonly before: null | string;
            readonly after: null | string;
        };
        /** @description A field of a channel's settings form. The value of a secret field is never shown again. */
        readonly ChannelField: {
            readonly id: string;
            readonly label: string;
            readonly secret: boolean;
            readonly optional: boolean;
            /** @description Whether the field determines where secrets are sent. Changing it requires entering the secrets again. */
            readonly place: boolean;
            readonly hint: null | string;
            readonly example: null | string;
            /** @description The allowed values, of which the first is the default. Null for free text. */
            readonly choices: null | readonly string[];
        };
        readonly ChannelKindView: {
            readonly kind: string;
            readonly title: string;
            readonly fields: readonly components["schemas"]["ChannelField"][];
        };
        /** @description A channel to add or update. Stored secrets that the request omits are kept. */
        readonly ChannelRequest: {
            readonly kind: string;
            readonly name: string;
            /** @description The field values, by field ID. */
            readonly values: {
                readonly [key: string]: string;
            };
            /** @description The IDs of stored secrets to delete. */
            readonly forget?: readonly string[];
            /** @description The user's time zone. With the first channel, it becomes that of all messages, unless one is set. */
            readonly timeZone?: null | string;
        };
        /** @description The result of a successful test: the service's response and the duration. */
        readonly ChannelTestResult: {
            readonly response: string;
            /** Format: int64 */
            readonly milliseconds: number;
        };
        /** @description A channel as shown to users. `Secrets` contains only field IDs. */
        readonly ChannelView: {
            /** Format: int64 */
            readonly id: number;
            readonly kind: string;
            readonly name: string;
            readonly values: {
                readonly [key: string]: string;
            };
            readonly secrets: readonly string[];
            readonly last: null | components["schemas"]["LastDeliveryAttempt"];
            /** Format: int64 */
            readonly version: number;
        };
        /** @description The complete answer to a message. */
        readonly ChatAnswer: {
            readonly sessionId: string;
            readonly runId: string;
            readonly provider: string;
            readonly reasons: readonly string[];
            readonly text: string;
            readonly tools: readonly components["schemas"]["ChatToolLine"][];
            readonly approvals: readonly string[];
            readonly proposals: readonly components["schemas"]["ChatProposal"][];
            readonly usage: null | components["schemas"]["Usage"];
            readonly unproven: null | string;
            readonly error: null | string;
            readonly cut: null | components["schemas"]["ChatTruncationReason"];
            readonly choices: readonly components["schemas"]["ChatChoice"][];
        };
        readonly ChatChoice: Hubs.ChatChoice;
        readonly ChatContext: Hubs.ChatContext;
        /** @description The most recent lines of a conversation, and the id of the run in progress, if any. */
        readonly ChatConversation: {
            readonly id: string;
            readonly lines: readonly components["schemas"]["ChatLine"][];
            readonly runId: null | string;
        };
        /**
         * @description Details of an answer: the model and why it was selected, usage and cost, any unverified claim, proposals, timing,
         *     and why it ended early.
         */
        readonly ChatDetails: {
            readonly model: null | string;
            readonly reasons: readonly string[];
            readonly usage: null | components["schemas"]["Usage"];
            readonly unproven: null | string;
            readonly proposals: readonly components["schemas"]["ChatProposal"][];
            readonly error: null | string;
            readonly stopped: boolean;
            readonly cut: null | components["schemas"]["ChatTruncationReason"];
            readonly timing: null | components["schemas"]["Timing"];
            readonly choices: null | readonly components["schemas"]["ChatChoice"][];
            /** @description The reasons that say why a provider failed or was skipped. */
            readonly providerErrors?: null | readonly string[];
            /** @description The results that the built-in assistant has read. The answer's text contains the text of each. */
            readonly results?: null | readonly components["schemas"]["ResultView"][];
        };
        /**
         * @description A message as shown to the user. An answer includes its provider and tool calls. The role is `user`,
         *     `assistant`, or `outcome` for the result of a call that ended after its answer.
         */
        readonly ChatLine: {
            /** Format: int32 */
            readonly number: number;
            readonly role: string;
            readonly text: string;
            /** Format: date-time */
            readonly at: string;
            readonly provider: null | string;
            readonly tools: readonly components["schemas"]["ChatToolLine"][];
            readonly details: null | components["schemas"]["ChatDetails"];
        };
        readonly ChatProposal: Hubs.ChatProposal;
        /** @description A provider that the user can select. `Unready` is the reason why it is currently unavailable. */
        readonly ChatProvider: {
            readonly name: string;
            readonly model: null | string;
            readonly unready: null | string;
        };
        readonly ChatRename: {
            readonly title: string;
        };
        readonly ChatRequest: Hubs.ChatRequest;
        /** @description An entry in the conversation list. */
        readonly ChatSession: {
            readonly id: string;
            readonly title: string;
            /** Format: date-time */
            readonly startedAt: string;
            /** Format: date-time */
            readonly usedAt: string;
        };
        /** @description A tool call of an answer, as shown to the user. */
        readonly ChatToolLine: {
            readonly callId: string;
            readonly name: string;
            readonly args: components["schemas"]["JsonElement"];
            readonly tier: null | components["schemas"]["Tier"];
            readonly status: null | components["schemas"]["ToolStatus"];
            readonly verdict: null | string;
            readonly isError: boolean;
            readonly summary: null | string;
            readonly auditId: null | string;
            readonly approvalId: null | string;
            /** Format: double */
            readonly milliseconds: null | number;
            readonly verification: null | components["schemas"]["VerificationState"];
            readonly result?: null | components["schemas"]["RunResult"];
            readonly cause?: null | components["schemas"]["CauseCode"];
        };
        /** @enum {string} */
        readonly ChatTruncationReason: "serverStopped" | "length" | "withheld";
        /** @enum {string} */
        readonly ClaimStatus: "noSource" | "quoteNotFound" | "verified";
        /** @description How many memories were deleted. */
        readonly ClearMemoriesResponse: {
            /** Format: int32 */
            readonly deleted: number;
        };
        /** @description The discovery settings of a cluster. */
        readonly ClusterAppDiscovery: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /** @description Whether discovery is on. */
            readonly enabled: boolean;
            readonly selector: null | components["schemas"]["GuestSelector"];
            /**
             * Format: int32
             * @description The configured interval.
             */
            readonly intervalMinutes: number;
            /**
             * Format: int32
             * @description The interval of VMs, which the call budget can lengthen.
             */
            readonly vmIntervalMinutes: number;
            /**
             * Format: int32
             * @description The number of guests that the selector matches.
             */
            readonly guests: number;
            /** @description Whether registries are asked for image updates. */
            readonly checkImages: boolean;
            /** @description Whether viewers can read app logs. */
            readonly logsForViewers: boolean;
            /**
             * Format: int64
             * @description The version of the settings, for `If-Match`.
             */
            readonly version: number;
        };
        /** @description A cluster in the list of clusters. */
        readonly ClusterListing: {
            readonly key: string;
            readonly name: string;
            /** Format: date-time */
            readonly observedAt: null | string;
            readonly isUnreachable: boolean;
            readonly quorate: null | boolean;
            /** Format: int32 */
            readonly nodes: number;
            /** Format: int32 */
            readonly guests: number;
            readonly paused: boolean;
            readonly origin: components["schemas"]["ClusterOrigin"];
        };
        readonly ClusterOrigin: Hubs.ClusterOrigin;
        /** @description What the removal of a cluster does with its data. */
        readonly ClusterRemoval: {
            /** @description What is always deleted. */
            readonly deleted: readonly string[];
            /** @description What is kept unless the request for the removal has its option. */
            readonly optional: readonly components["schemas"]["RemovalOption"][];
            /** @description What is never deleted with a cluster. */
            readonly kept: readonly string[];
        };
        /**
         * @description A cluster in the REST API. CPU is a fraction, sizes are in bytes and uptime is in seconds. Null means unknown.
         *     `unreachableSince` is the time since which the cluster has been unreachable. `error` is the current error, or
         *     null.
         */
        readonly ClusterResponse: {
            readonly key: string;
            readonly name: string;
            /** Format: int64 */
            readonly sequence: number;
            /** Format: date-time */
            readonly observedAt: null | string;
            readonly isUnreachable: boolean;
            /** Format: date-time */
            readonly unreachableSince: null | string;
            readonly error: null | string;
            readonly quorate: null | boolean;
            readonly version: null | string;
            readonly access: null | components["schemas"]["AccessView"];
            readonly nodes: readonly components["schemas"]["NodeResponse"][];
            readonly guests: readonly components["schemas"]["GuestResponse"][];
            readonly storages: readonly components["schemas"]["StorageResponse"][];
        };
        /** @description A cluster's connection and polling settings. Never includes the token's secret. */
        readonly ClusterSettings: {
            readonly key: string;
            readonly name: string;
            readonly origin: components["schemas"]["ClusterOrigin"];
            readonly paused: boolean;
            readonly endpoints: readonly string[];
            readonly fingerprints: readonly string[];
            readonly tokenId: null | string;
            /** Format: double */
            readonly cadenceSeconds: number;
        };
        readonly ConfigEntry: {
            readonly key: string;
            readonly value: string;
        };
        /** @description Settings and protections that have no effect. */
        readonly ConfigurationWarningsView: {
            /** @description One message for each, without the values of unknown settings. */
            readonly warnings: readonly string[];
        };
        readonly ConfirmRecoveryKeyRequest: {
            /** @description The ID of the key that was stored. */
            readonly id: string;
        };
        /** @description Confirms the user's password before a sensitive action. */
        readonly ConfirmRequest: {
            readonly password: string;
        };
        /** @description The address of Home Assistant and a long-lived access token. Null keeps the token for the same address. */
        readonly ConnectHomeRequest: {
            readonly address: string;
            readonly token?: null | string;
        };
        /** @description A node as listed in the cluster's membership. */
        readonly ConnectionTestNode: {
            readonly name: string;
            readonly address: null | string;
            readonly fingerprint: null | string;
            readonly online: boolean;
        };
        readonly ConnectionTestRequest: {
            readonly address: string;
            readonly fingerprint?: null | string;
            readonly token: string;
        };
        /**
         * @description What a token can see of a cluster; a value is null if the token cannot see it. `fixCommands` lists the commands that
         *     grant the missing privileges.
         */
        readonly ConnectionTestResponse: {
            readonly name: string;
            readonly version: string;
            readonly tokenId: string;
            readonly quorate: null | boolean;
            readonly nodes: readonly components["schemas"]["ConnectionTestNode"][];
            /** Format: int32 */
            readonly guests: null | number;
            /** Format: int32 */
            readonly storages: null | number;
            readonly canSeeNodes: boolean;
            readonly canSeeGuests: boolean;
            readonly canSeeStorage: boolean;
            readonly missing: readonly string[];
            readonly fixCommands: readonly string[];
            readonly access: components["schemas"]["TokenAccess"];
            /**
             * Format: int32
             * @description How many of the guests are templates.
             */
            readonly templates: number;
        };
        readonly CreateFirstAdminRequest: {
            readonly token: string;
            readonly user: string;
            readonly password: string;
        };
        readonly CreateServiceCheckRequest: {
            /** Format: int32 */
            readonly vmid: number;
            readonly settings: components["schemas"]["ServiceCheckSettingsInput"];
            readonly cluster?: null | string;
        };
        readonly CreateUserRequest: {
            readonly name: string;
            readonly role: string;
            readonly password: string;
            readonly scope?: null | components["schemas"]["AccessScopeInput"];
        };
        readonly CreateWallTokenRequest: {
            readonly name: string;
            /**
             * Format: int32
             * @description Days until the token expires, or null for no expiry.
             */
            readonly days?: null | number;
        };
        /** @description The account and session of the current request. */
        readonly CurrentUserResponse: {
            readonly user: string;
            readonly role: components["schemas"]["AccountRole"];
            /** Format: uuid */
            readonly session: string;
            /** Format: date-time */
            readonly expiresAt: string;
            readonly emergency: boolean;
            readonly wall: boolean;
            readonly scope: null | components["schemas"]["AccessScope"];
        };
        /** @description The YAML text of a runbook, up to 16 KiB. */
        readonly CustomRunbookRequest: {
            readonly yaml: string;
        };
        /** @description A step of a runbook, and whether it needs approval at every autonomy level. */
        readonly CustomRunbookStep: {
            readonly tool: string;
            readonly needsApproval: boolean;
            /**
             * Format: double
             * @description The time to wait before the step.
             */
            readonly waitBeforeSeconds?: null | number;
            /**
             * Format: double
             * @description The time to wait between the last step and the verification.
             */
            readonly waitAfterSeconds?: null | number;
        };
        /** @description A saved runbook. If it has errors, for example after an upgrade, it does not run. */
        readonly CustomRunbookView: {
            readonly name: string;
            readonly yaml: string;
            readonly steps: readonly components["schemas"]["CustomRunbookStep"][];
            readonly errors: readonly components["schemas"]["RunbookError"][];
            readonly updatedBy: string;
            /** Format: date-time */
            readonly updatedAt: string;
            /** Format: int64 */
            readonly version: number;
            /** @description Likely mistakes that do not stop the runbook from running, such as a tag that no guest has. */
            readonly warnings?: null | readonly components["schemas"]["RunbookError"][];
        };
        /** @description A decision on an approval request. `args` replaces the requested arguments. */
        readonly DecisionRequest: {
            /** @description `approve` or `deny`. */
            readonly decision: string;
            readonly keyword?: null | string;
            readonly passkey?: null | components["schemas"]["PasskeyResponse"];
            /** @description The value that the plan's `asksForSecret` asks for, such as a storage's password. It is not stored. */
            readonly secret?: null | string;
            /** @description Whether the consent in the plan's `asksForFileConsent` applies always. */
            readonly always?: null | boolean;
            readonly reason?: null | string;
            /** @description The digest of the plan that the user reviewed. */
            readonly seen?: null | string;
            readonly args?: null | components["schemas"]["JsonElement"];
        };
        /**
         * @description A guest that a user deleted. `Volume` is its final backup, if one was taken. `RestoredVmid` is set once it
         *     has been restored.
         */
        readonly DeletedGuest: {
            readonly id: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly type: components["schemas"]["GuestType"];
            readonly node: string;
            /** Format: date-time */
            readonly deletedAt: string;
            readonly deletedBy: string;
            readonly volume: null | string;
            /** Format: int64 */
            readonly backupBytes: null | number;
            /** Format: int32 */
            readonly restoredVmid: null | number;
            /** @description The disks that were deleted without being in the final backup, such as `scsi1`. */
            readonly lostDisks: readonly string[];
            /** @description Whether the final backup was removed outside Jarvis. */
            readonly isBackupMissing: boolean;
        };
        /** @description Deleted guests, newest first. */
        readonly DeletedGuestList: {
            readonly items: readonly components["schemas"]["DeletedGuest"][];
        };
        /**
         * @description The state of a delivery. Only `Sent` is confirmed by the receiving service.
         * @enum {string}
         */
        readonly DeliveryState: "waiting" | "sending" | "sent" | "failed" | "dropped";
        /** @description A delivery as shown to users. `response` is the service's last response. */
        readonly DeliveryView: {
            /** Format: int64 */
            readonly id: number;
            readonly title: string;
            readonly path: null | string;
            readonly channel: null | string;
            readonly state: components["schemas"]["DeliveryState"];
            /** Format: int32 */
            readonly attempts: number;
            /** Format: date-time */
            readonly at: string;
            /** Format: date-time */
            readonly dueAt: null | string;
            readonly response: null | string;
        };
        readonly DemoPowerRequest: {
            /** @description True cuts the simulated mains power, and false restores it. */
            readonly cut: boolean;
        };
        readonly DemoRequest: {
            readonly scenario: string;
        };
        /** @description A tool that Proxmox would refuse, with the commands that grant the missing privileges. */
        readonly DeniedAction: {
            readonly tool: string;
            readonly missing: readonly components["schemas"]["MissingPrivilege"][];
            readonly reason: string;
            readonly commands: readonly string[];
        };
        /** @description The tools that the cluster's API token cannot run on a guest or node. */
        readonly DeniedActions: {
            readonly actions: readonly components["schemas"]["DeniedAction"][];
        };
        /** @description A resource in a list of dependencies. The name of an app is untrusted text. */
        readonly DependencyItem: {
            /** @description The type of the resource. */
            readonly type: components["schemas"]["MapResourceType"];
            /** @description The display name. */
            readonly name: string;
            /** @description Such as `guest/100`. Null unless it is a guest, a storage or a node. */
            readonly target: null | string;
        };
        /** @description The dependencies of a resource, direct and indirect, within the caller's scope. Each list has at most 200 items. */
        readonly DependencyReport: {
            /** @description The resources whose outage affects it. */
            readonly needs: readonly components["schemas"]["DependencyItem"][];
            /** @description The resources that its outage affects, or that share a volume with it. */
            readonly neededBy: readonly components["schemas"]["DependencyItem"][];
            /** @description A sentence for everything that could not be determined. */
            readonly unknown: readonly string[];
        };
        /**
         * @description A page of detections, newest first. Pass `Next` as `before` to get the next page; it is null on the last
         *     page.
         */
        readonly DetectionPage: {
            readonly items: readonly components["schemas"]["DetectionView"][];
            /** Format: date-time */
            readonly next: null | string;
        };
        /** @description An object that a camera detected. Its media URLs need no token and are valid for at least four minutes. */
        readonly DetectionView: {
            readonly id: string;
            readonly camera: string;
            readonly label: string;
            readonly name: null | string;
            /** Format: double */
            readonly score: null | number;
            readonly zones: readonly string[];
            /** Format: date-time */
            readonly at: string;
            /** Format: date-time */
            readonly endedAt: null | string;
            readonly thumbnail: string;
            readonly snapshot: null | string;
            readonly clip: null | string;
        };
        /** @description A change that Jarvis made or tried on the target. */
        readonly DiagnosisAction: {
            readonly title: string;
            /** Format: date-time */
            readonly at: string;
            readonly outcome: components["schemas"]["DiagnosisActionOutcome"];
        };
        /** @enum {string} */
        readonly DiagnosisActionOutcome: "completed" | "failed" | "running" | "unconfirmed";
        /** @description A change of a configuration or a package, a migration or a reboot. */
        readonly DiagnosisChange: {
            readonly summary: string;
            /** Format: date-time */
            readonly at: string;
        };
        /** @description A quoted log line or a measurement. `Source` is a label such as "journal of pve1". */
        readonly DiagnosisEvidence: {
            readonly source: string;
            readonly text: string;
            /** Format: date-time */
            readonly at: null | string;
        };
        /** @description An open problem of the target. */
        readonly DiagnosisProblem: {
            readonly summary: string;
            /** Format: date-time */
            readonly since: null | string;
        };
        /** @description The result of a diagnosis without a model. Its text may quote logs, so it is untrusted. */
        readonly DiagnosisResult: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /** @description The diagnosed target. */
            readonly target: string;
            /** @description The symptom that was given or inferred. */
            readonly symptom: components["schemas"]["Symptom"];
            /**
             * Format: date-time
             * @description The time of the fault.
             */
            readonly at: string;
            /** @description One of Causes, or null if no cause was found. */
            readonly cause: null | string;
            /** @description The cause in one or two sentences, or a statement that none was found. */
            readonly summary: string;
            /** @description What the user should do next. Empty if Jarvis knows no step for the error. */
            readonly nextStep: string;
            /** @description The facts that support the cause. Without a cause, the unusual log lines about the target. */
            readonly evidence: readonly components["schemas"]["DiagnosisEvidence"][];
            /** @description The sources that were read or could not be read. */
            readonly checked: readonly components["schemas"]["DiagnosisSource"][];
            /** @description The target's worst open problems. Null in a result that an earlier release stored. */
            readonly openProblems: null | readonly components["schemas"]["DiagnosisProblem"][];
            /** @description Jarvis's latest changes to the target. Null in a result that an earlier release stored. */
            readonly recentActions: null | readonly components["schemas"]["DiagnosisAction"][];
            /** @description The measurements that stand out, apart from the evidence. Null in a result that an earlier release stored. */
            readonly unusual: null | readonly string[];
            /** @description The latest changes to the target and its node. Null in a result that an earlier release stored. */
            readonly changes: null | readonly components["schemas"]["DiagnosisChange"][];
            /** @description All measurements. Null in a result that an earlier release stored. */
            readonly measurements: null | readonly string[];
        };
        /**
         * @description A source of facts. `Error` is the reason why it could not be read, or null if it was read. A journal has the
         *     period that was read. `Note` says what else a source does not cover.
         */
        readonly DiagnosisSource: {
            readonly name: string;
            readonly error: null | string;
            /** Format: date-time */
            readonly from: null | string;
            /** Format: date-time */
            readonly until: null | string;
            readonly note: null | string;
        };
        /** @description Consecutive lines of a diff. */
        readonly DiffHunk: {
            readonly lines: readonly components["schemas"]["DiffLine"][];
        };
        /** @description A line of a diff, with its 1-based number in each text that contains it. */
        readonly DiffLine: {
            readonly kind: components["schemas"]["DiffLineKind"];
            /** Format: int32 */
            readonly oldNumber: null | number;
            /** Format: int32 */
            readonly newNumber: null | number;
            readonly text: string;
        };
        /** @enum {string} */
        readonly DiffLineKind: "unchanged" | "added" | "removed";
        /** @description A cluster for which discovery is on. */
        readonly DiscoveredCluster: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /**
             * Format: int32
             * @description The configured interval.
             */
            readonly intervalMinutes: number;
            /**
             * Format: int32
             * @description The interval of VMs, which the call budget can lengthen.
             */
            readonly vmIntervalMinutes: number;
            /** @description Whether viewers can read app logs. */
            readonly logsForViewers: boolean;
        };
        /** @description A container template in a node's template index. */
        readonly DownloadableTemplate: {
            readonly template: string;
            readonly package: null | string;
            readonly version: null | string;
            readonly section: null | string;
            readonly description: null | string;
        };
        readonly DownloadableTemplates: {
            readonly templates: readonly components["schemas"]["DownloadableTemplate"][];
        };
        /** @description An earlier incident of the same target or kind. `Fixes` lists each attempt with its outcome. */
        readonly EarlierIncident: {
            readonly id: string;
            readonly summary: string;
            /** Format: date-time */
            readonly openedAt: string;
            /** Format: date-time */
            readonly resolvedAt: null | string;
            readonly cause: null | string;
            readonly fixes: readonly string[];
        };
        /** @description The new text of a memory. */
        readonly EditMemoryRequest: {
            readonly text: string;
        };
        /**
         * @description The effect of a call on a target, from least to most severe. Effect.Interrupts and above also apply to the
         *     target's dependents, such as a node's guests.
         * @enum {string}
         */
        readonly Effect: "reads" | "adds" | "changes" | "interrupts" | "removes";
        /** @description The first matching entities and the total number of matches. */
        readonly EntityPage: {
            readonly items: readonly components["schemas"]["HomeEntityView"][];
            /** Format: int32 */
            readonly total: number;
        };
        /** @enum {string} */
        readonly EscalationReason: "noFix" | "declined" | "stopped";
        /** @description The VMIDs of the guests that Jarvis migrated off a node, and that have not returned. */
        readonly EvacuatedGuests: {
            readonly vmids: readonly number[];
        };
        /**
         * @description A page of events, newest first. Pass `next` as `before` to get the next page. `newest` is the ID of
         *     the last event in the log when the page was read.
         */
        readonly EventPageView: {
            readonly items: readonly components["schemas"]["EventView"][];
            /** Format: int64 */
            readonly next: null | number;
            /** Format: int64 */
            readonly newest: number;
        };
        readonly EventView: Hubs.EventView;
        /** @description An observed value with its label and its threshold or expected value, formatted for display. */
        readonly Evidence: {
            readonly label: string;
            readonly value: string;
            readonly expected: null | string;
            /** Format: date-time */
            readonly at: null | string;
            /** @description Where the value refers to guests. For the monitor's own use. */
            readonly mentions?: null | string;
            /** @description Where the label refers to guests. For the monitor's own use. */
            readonly labelMentions?: null | string;
            /** @description What the value is. The label is only for display. */
            readonly kind: components["schemas"]["EvidenceKind"];
        };
        /** @enum {string} */
        readonly EvidenceKind: "fact" | "mismatch" | "state" | "failure" | "lastBackup" | "event" | "cause" | "advice" | "freeSpaceAdvice";
        /**
         * @description Documents the body of `POST /api/tools/execute`. The real body is parsed manually to preserve the raw
         *     arguments.
         */
        readonly ExecuteBody: {
            readonly tool: string;
            readonly args?: null | components["schemas"]["JsonElement"];
            readonly confirmed?: null | boolean;
            readonly dryRun?: null | boolean;
            readonly seen?: null | string;
        };
        /** @description The arguments of `export_file`. */
        readonly ExportRequest: {
            readonly node: string;
            readonly path: string;
            readonly cluster?: null | string;
        };
        /** @description An exposed entity with the name that an administrator gave it. */
        readonly ExposedEntity: {
            readonly id: string;
            readonly name: string;
        };
        /** @description A person whom Frigate can recognize. */
        readonly FaceView: {
            /** @description The name in Frigate. */
            readonly name: string;
            /**
             * Format: int32
             * @description The number of training images; null before Frigate 0.16.
             */
            readonly imageCount: null | number;
            readonly last: null | components["schemas"]["DetectionView"];
        };
        /** @description Known faces and recent unrecognized people. */
        readonly FacesView: {
            /** @description False if face names are neither read nor stored. */
            readonly kept: boolean;
            /** @description The known faces. */
            readonly known: readonly components["schemas"]["FaceView"][];
            /** @description The latest detections of unrecognized people. */
            readonly unknown: readonly components["schemas"]["DetectionView"][];
        };
        /** @description The consent to read file content that approving a request gives. */
        readonly FileConsentRequest: {
            /** @description The model or key that would receive the content. */
            readonly recipient: components["schemas"]["FileRecipient"];
            /** @description Whether the call is a read that needs no approval otherwise. */
            readonly isOnlyReason: boolean;
        };
        /** @description Whether a hosted model or an API key may always read file content. False also ends its shorter consents. */
        readonly FileConsentSetting: {
            readonly always: boolean;
        };
        /** @description A hosted model or an API key, which receives file content only with a user's consent. */
        readonly FileRecipient: {
            /** @description Never shared with another model or key, also not with a later one of the same name. */
            readonly id: string;
            /** @description The name in a sentence. */
            readonly name: string;
            readonly isKey: boolean;
        };
        /** @description A command for the user to run as root. Only identifiers are inserted into it. */
        readonly FixCommand: {
            /** @description The machine, such as "pve1", "a node" or a guest's name. */
            readonly where: string;
            /** @description The command line. */
            readonly command: string;
        };
        readonly GeneratedPassword: {
            readonly name: string;
            readonly value: string;
        };
        readonly GeneratedPasswordList: {
            readonly items: readonly components["schemas"]["GeneratedPassword"][];
        };
        /** @description Allows an API key to run a tool above its tier limit on specific targets. */
        readonly Grant: {
            readonly tool: string;
            readonly targets: readonly components["schemas"]["Target"][];
        };
        /** @description The known addresses of running guests. `Pending` counts the guests that are still to be read. */
        readonly GuestAddressList: {
            readonly items: readonly components["schemas"]["GuestAddresses"][];
            /** Format: int32 */
            readonly pending: number;
        };
        /** @description A guest's IP addresses, most likely LAN address first. `Reason` explains why they are unknown. */
        readonly GuestAddresses: {
            /** Format: int32 */
            readonly vmid: number;
            readonly addresses: readonly string[];
            readonly reason: null | string;
        };
        /** @description The backup state of one guest. */
        readonly GuestBackupCoverage: {
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly node: string;
            readonly type: components["schemas"]["GuestType"];
            /** @description The worst of the protection, a failed attempt and the state of each target. */
            readonly state: components["schemas"]["BackupCoverageState"];
            /** @description Explains the state. Null if the state is `ok`. */
            readonly reason: null | string;
            /** @description Whether there is a good, recent backup that can be restored. Attempts do not affect it. */
            readonly protection: components["schemas"]["BackupProtection"];
            /** @description Explains the protection. Null if it is `ok`. */
            readonly protectionReason: null | string;
            /**
             * Format: date-time
             * @description The time of the newest backup that can be restored.
             */
            readonly lastBackupAt: null | string;
            /**
             * Format: date-time
             * @description The start of the latest successful verification. Only Proxmox Backup Server verifies backups.
             */
            readonly lastVerifiedAt: null | string;
            /**
             * Format: date-time
             * @description The end of the latest restore test that passed.
             */
            readonly lastRestoreTestAt: null | string;
            /**
             * Format: int32
             * @description The number of backups on readable storages that can be restored.
             */
            readonly copies: number;
            /**
             * Format: int64
             * @description The size of the last backup.
             */
            readonly sizeBytes: null | number;
            /** @description The storage that holds the last backup. */
            readonly storage: null | string;
            readonly lastResult: null | components["schemas"]["BackupResult"];
            /**
             * Format: date-time
             * @description The start of that attempt.
             */
            readonly lastAttemptAt: null | string;
            /** @description Explains a failed attempt. */
            readonly lastError: null | string;
            /** @description The storages that a job writes the guest's backups to, or that hold some. */
            readonly targets: readonly components["schemas"]["BackupTargetCoverage"][];
            /** @description The task ID (UPID) of a failed, cancelled or running attempt. */
            readonly lastTask: null | string;
            /** @description The gaps in the guest's backups, such as a missing job or an excluded disk. */
            readonly causes: readonly components["schemas"]["BackupCause"][];
            readonly calendar: components["schemas"]["BackupCalendar"];
        };
        /** @description A change inside a guest, or the undo of one. Its texts are untrusted. Viewers get neither its message nor its files. */
        readonly GuestChange: {
            /** Format: uuid */
            readonly id: string;
            readonly auditId: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly title: string;
            readonly state: components["schemas"]["GuestChangeState"];
            /** @description The stage that began last. */
            readonly stage: components["schemas"]["GuestChangeStage"];
            /** @description The progress or the result. */
            readonly message: string;
            /** Format: date-time */
            readonly startedAt: string;
            /** Format: date-time */
            readonly endedAt: null | string;
            readonly requestedBy: string;
            readonly approvedBy: null | string;
            /** @description The paths of the files that it writes. */
            readonly files: readonly string[];
            /** @description The snapshot that was taken first. Null if there was none, or if it has been deleted. */
            readonly snapshot: null | string;
            /**
             * Format: uuid
             * @description The change that this one undoes.
             */
            readonly undoes: null | string;
            /** Format: uuid */
            readonly undoneBy: null | string;
            /**
             * Format: date-time
             * @description When a rollback to an earlier snapshot reverted the change.
             */
            readonly rolledBackAt?: null | string;
            /** @description Whether the guest may still have its files. The plan of the undo checks that. */
            readonly canUndo: boolean;
            /** @description The names of the generated passwords that can still be viewed. */
            readonly passwords: readonly string[];
        };
        /** @description A change with the escaped diffs and scripts of its plan, and the redacted end of its output. */
        readonly GuestChangeDetails: {
            readonly change: components["schemas"]["GuestChange"];
            readonly blocks: readonly components["schemas"]["PlanBlock"][];
            readonly output: string;
        };
        readonly GuestChangeList: {
            readonly items: readonly components["schemas"]["GuestChange"][];
        };
        /** @enum {string} */
        readonly GuestChangeStage: "prepare" | "apply" | "check" | "restore";
        /** @enum {string} */
        readonly GuestChangeState: "running" | "verified" | "notVerified" | "unchanged" | "restored" | "failed" | "interrupted" | "rolledBack";
        /** @description A guest's configuration with Proxmox's keys, sorted by key. Secrets are masked. */
        readonly GuestConfigView: {
            readonly entries: readonly components["schemas"]["ConfigEntry"][];
        };
        /** @description A guest with its tasks. */
        readonly GuestDetail: {
            readonly cluster: string;
            readonly guest: components["schemas"]["GuestResponse"];
            readonly tasks: readonly components["schemas"]["TaskView"][];
        };
        readonly GuestFileSystemUsage: {
            readonly mountPoint: string;
            readonly type: null | string;
            /** Format: int64 */
            readonly usedBytes: null | number;
            /** Format: int64 */
            readonly totalBytes: null | number;
        };
        /** @description The choices for a new HA resource or replication job of a guest. */
        readonly GuestHaChoices: {
            /** @description The HA groups. Empty once rules have replaced them. */
            readonly groups: readonly string[];
            /** @description Why the guest cannot be replicated to any node. */
            readonly replicationObstacle: null | string;
            /** @description The other nodes. */
            readonly replicationTargets: readonly components["schemas"]["ReplicationTarget"][];
        };
        /** @description The HA and replication state of one guest. */
        readonly GuestHaState: {
            readonly ha: null | components["schemas"]["HaGuestView"];
            /** @description Why the HA state could not be read. */
            readonly haError: null | string;
            /** @description The guest's jobs; null if they could not be read. */
            readonly replication: null | readonly components["schemas"]["ReplicationJobView"][];
            /** @description Why the jobs could not be read. */
            readonly replicationError: null | string;
            readonly recovery: null | components["schemas"]["GuestRecovery"];
        };
        readonly GuestInterfaceAddress: {
            readonly interface: string;
            readonly address: string;
            /** Format: int32 */
            readonly prefix: null | number;
        };
        /** @description The outcome for a guest of the failed node. `Target` is the node to which HA moves the guest. */
        readonly GuestRecovery: {
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly outcome: components["schemas"]["RecoveryOutcome"];
            readonly target: null | string;
            readonly reason: null | string;
            readonly fix: null | components["schemas"]["RecoveryFix"];
        };
        readonly GuestResponse: {
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly node: string;
            readonly type: components["schemas"]["GuestType"];
            readonly status: components["schemas"]["GuestStatus"];
            readonly halt: null | string;
            /** Format: double */
            readonly cpu: null | number;
            /** Format: double */
            readonly maxCpu: null | number;
            /** Format: int64 */
            readonly memory: null | number;
            /** Format: int64 */
            readonly maxMemory: null | number;
            /** Format: int64 */
            readonly memoryHost: null | number;
            /** Format: int64 */
            readonly disk: null | number;
            /** Format: int64 */
            readonly maxDisk: null | number;
            /** Format: double */
            readonly netIn: null | number;
            /** Format: double */
            readonly netOut: null | number;
            /** Format: double */
            readonly diskRead: null | number;
            /** Format: double */
            readonly diskWrite: null | number;
            /** Format: int64 */
            readonly uptime: null | number;
            readonly tags: readonly string[];
            readonly pool: null | string;
            readonly lock: null | string;
            readonly haState: null | string;
            readonly template: boolean;
            readonly missing: boolean;
        };
        /** @description Selects guests. A guest must match every filter that is set. */
        readonly GuestSelector: {
            readonly node: unknown;
            readonly tag: null | string;
            readonly pool: null | string;
            readonly names: null | readonly unknown[];
        };
        /** @description Selects guests. A guest must match every filter that is set. */
        readonly GuestSelectorInput: {
            readonly node?: unknown;
            readonly tag?: null | string;
            readonly pool?: null | string;
            readonly names?: null | readonly unknown[];
        };
        readonly GuestStatus: Hubs.GuestStatus;
        /** @description Data from inside a guest. Each reason explains why its list is unknown, and is otherwise null. */
        readonly GuestSystemInfo: {
            readonly addresses: readonly components["schemas"]["GuestInterfaceAddress"][];
            readonly addressesReason: null | string;
            readonly fileSystems: readonly components["schemas"]["GuestFileSystemUsage"][];
            readonly fileSystemsReason: null | string;
        };
        readonly GuestType: Hubs.GuestType;
        /** @description The progress or result of one guest in a `safe_update_guest` run. */
        readonly GuestUpdate: {
            /** Format: uuid */
            readonly id: string;
            /** @description Identifies the run, which can cover several guests. */
            readonly auditId: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            /**
             * Format: date-time
             * @description When the run started.
             */
            readonly startedAt: string;
            readonly state: components["schemas"]["GuestUpdateState"];
            readonly step: null | components["schemas"]["GuestUpdateStep"];
            /** @description The safety snapshot. Null if none was created, or if it has been deleted. */
            readonly snapshot: null | string;
            /** @description The volume ID of the backup that took the place of the snapshot. Null if there is none. */
            readonly backup: null | string;
            /**
             * Format: int32
             * @description The number of packages that apt listed for the upgrade.
             */
            readonly packages: null | number;
            readonly rebooted: boolean;
            /** @description Whether the guest or one of its services may still run replaced code. */
            readonly restartPending: boolean;
            /** @description A clause that names what is stopped or could not be compared, for an update that was kept. */
            readonly gap: null | string;
            readonly message: null | string;
        };
        readonly GuestUpdateList: {
            readonly items: readonly components["schemas"]["GuestUpdate"][];
        };
        /** @enum {string} */
        readonly GuestUpdateState: "pending" | "running" | "updated" | "upToDate" | "notVerified" | "skipped" | "blocked" | "rolledBack" | "failed" | "unknown" | "interrupted";
        /** @enum {string} */
        readonly GuestUpdateStep: "check" | "snapshot" | "upgrade" | "reboot" | "verify" | "rollback" | "deleteSnapshot";
        /** @description The HA manager and its guests. */
        readonly HaClusterState: {
            /** @description Null if Proxmox does not report it. */
            readonly quorate: null | boolean;
            /** @description The node of the active HA manager; null if none is active. */
            readonly managerNode: null | string;
            /** @description Whether rules (Proxmox VE 9) place the guests, instead of groups. */
            readonly usesRules: boolean;
            /** @description What keeps HA from recovering guests. */
            readonly warnings: readonly string[];
            /** @description The HA resources, those with problems first. */
            readonly guests: readonly components["schemas"]["HaGuestView"][];
        };
        /** @description A guest that is an HA resource. */
        readonly HaGuestView: {
            /**
             * Format: int32
             * @description The guest's ID.
             */
            readonly vmid: number;
            /** @description Null if Proxmox does not list the guest. */
            readonly name: null | string;
            /** @description The guest's node. */
            readonly node: null | string;
            /** @description Proxmox's name for the state, such as `started`. Null if it is not known to be current. */
            readonly state: null | string;
            /** @description The state that HA works towards. */
            readonly requestedState: string;
            /** @description How to judge the state. */
            readonly health: components["schemas"]["HaHealth"];
            /** @description The groups and rules that apply to the guest. */
            readonly placement: readonly string[];
        };
        /**
         * @description Declared from worst to best.
         * @enum {string}
         */
        readonly HaHealth: "failed" | "unknown" | "changing" | "inactive" | "ok";
        /** @description The HA and replication state of a cluster. A part that could not be read is null, with the reason beside it. */
        readonly HaOverview: {
            readonly ha: null | components["schemas"]["HaClusterState"];
            readonly haError: null | string;
            readonly replication: null | readonly components["schemas"]["ReplicationJobView"][];
            readonly replicationError: null | string;
        };
        /** @description The CPU types and resource mappings for a VM on a node. */
        readonly HardwareChoices: {
            readonly cpuTypes: readonly string[];
            readonly mappings: readonly components["schemas"]["MappingOption"][];
        };
        readonly HealthCheckView: {
            readonly name: string;
            readonly status: components["schemas"]["HealthStatus"];
            readonly description: null | string;
            /** Format: double */
            readonly milliseconds: number;
        };
        /** @description A health state with its worst problems and oldest pending fixes. The lists are limited; the state has the totals. */
        readonly HealthDetails: {
            readonly state: components["schemas"]["HealthState"];
            readonly problems: readonly components["schemas"]["HealthProblem"][];
            readonly pendingFixes: readonly components["schemas"]["PendingFix"][];
        };
        /**
         * @description The overall health of a cluster.
         * @enum {string}
         */
        readonly HealthLevel: "unknown" | "checking" | "healthy" | "warning" | "critical";
        /** @description The health of every cluster. */
        readonly HealthPage: {
            readonly items: readonly components["schemas"]["HealthDetails"][];
        };
        /** @description One reason why a cluster is not healthy. */
        readonly HealthProblem: {
            /** @description Warning or critical. */
            readonly level: components["schemas"]["HealthLevel"];
            /** @description `node/NAME`, `guest/VMID`, `storage/ID` or `cluster`. */
            readonly target: string;
            /** @description A short statement without untrusted text and without a final period. */
            readonly title: string;
            /** @description The alert's or incident's summary. May contain untrusted text. */
            readonly detail: null | string;
            /** @description The open incident for this problem. */
            readonly incidentId: null | string;
            /** @description The ID under `/api/problems`. */
            readonly id: string;
        };
        /** @description The result of a health check of one cluster. */
        readonly HealthScanReport: {
            readonly cluster: string;
            /** Format: date-time */
            readonly at: string;
            /**
             * Format: int32
             * @description The number of open recommendations.
             */
            readonly recommendations: number;
            /** Format: int32 */
            readonly alerts: number;
            /** @description A summary of the most important points, in a few sentences. */
            readonly summary: string;
            /** @description The language model that wrote the summary, or null if none was used. */
            readonly model: null | string;
            /** @description Identifies the alerts and recommendations that the model summarized. For the monitor's own use. */
            readonly basis?: null | string;
            /**
             * Format: int64
             * @description The cost of the summary, in millionths of a US dollar.
             */
            readonly costMicros: number;
            /** @description The configuration data that could not be read. The checks that need it did not run. */
            readonly notChecked: readonly components["schemas"]["UnreadAuditData"][];
        };
        /** @description A cluster's health with total counts. Contains no untrusted text, so it is safe in prompts and trusted tool results. */
        readonly HealthState: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /** @description The overall health. */
            readonly level: components["schemas"]["HealthLevel"];
            /** @description One or two sentences that explain the level. */
            readonly summary: string;
            /** @description Whether every kind of check has run since monitoring of this cluster started. */
            readonly firstChecksFinished: boolean;
            /**
             * Format: int32
             * @description Open problems, including those of backup servers and of Jarvis itself. One cause counts once.
             */
            readonly problemCount: number;
            /**
             * Format: int32
             * @description All open alerts, including acknowledged and silenced ones.
             */
            readonly alertCount: number;
            /**
             * Format: int32
             * @description Open incidents.
             */
            readonly incidentCount: number;
            /**
             * Format: int32
             * @description Proposed fixes that await approval.
             */
            readonly pendingFixCount: number;
            /**
             * Format: int32
             * @description Items that could not be checked, whether or not the cause is an error.
             */
            readonly uncheckedCount: number;
            /** @description Whether the cluster is unreachable because Jarvis has shut it down. */
            readonly isShutDown: boolean;
        };
        /** @enum {string} */
        readonly HealthStatus: "unhealthy" | "degraded" | "healthy";
        readonly HealthStatusView: {
            readonly status: components["schemas"]["HealthStatus"];
        };
        readonly HealthView: {
            readonly status: components["schemas"]["HealthStatus"];
            /** Format: date-time */
            readonly checkedAt: string;
            readonly checks: readonly components["schemas"]["HealthCheckView"][];
        };
        /** @description The heartbeat URL of an external monitoring service. Null disables the heartbeat. */
        readonly HeartbeatRequest: {
            readonly address?: null | string;
        };
        readonly HeartbeatView: {
            readonly isSet: boolean;
            readonly last: null | components["schemas"]["LastDeliveryAttempt"];
        };
        /**
         * @description The state of a cluster at a past time. `ObservedFrom` is the time of the baseline that it was reconstructed
         *     from, `unreachableSince` is set if the cluster was unreachable, and `Gaps` describes missing data.
         */
        readonly HistoricalClusterState: {
            readonly cluster: string;
            /** Format: date-time */
            readonly at: string;
            /** Format: date-time */
            readonly observedFrom: string;
            /** Format: date-time */
            readonly unreachableSince: null | string;
            readonly quorate: null | boolean;
            readonly nodes: {
                readonly [key: string]: string;
            };
            readonly storages: {
                readonly [key: string]: string;
            };
            readonly guestsByStatus: {
                readonly [key: string]: number;
            };
            readonly guests: readonly components["schemas"]["HistoricalGuestState"][];
            /** Format: int32 */
            readonly guestsNotShown: number;
            readonly gaps: readonly string[];
        };
        /** @description The state of a guest at a past time. `Since` is null if the state has not changed since the baseline. */
        readonly HistoricalGuestState: {
            /** Format: int32 */
            readonly vmid: number;
            readonly name: null | string;
            readonly node: null | string;
            readonly status: string;
            /** Format: date-time */
            readonly since: null | string;
        };
        /** @description Any other exposed entity, with its raw state. */
        readonly HomeEntityView: {
            readonly id: string;
            readonly name: string;
            readonly state: string;
            readonly unit: null | string;
            /** Format: date-time */
            readonly since: string;
        };
        /**
         * @description The state of the connection to Home Assistant.
         * @enum {string}
         */
        readonly HomeLink: "none" | "connecting" | "online" | "offline";
        /** @description The state of the Home Assistant connection and when it last changed. `reason` is the error, if any. */
        readonly HomeLinkView: {
            readonly state: components["schemas"]["HomeLink"];
            /** Format: date-time */
            readonly since: string;
            readonly reason: null | string;
            readonly name: string;
            readonly version: string;
            readonly simulated: boolean;
        };
        /** @description The exposed entities, their limits and the residents. Properties omitted from JSON keep their defaults. */
        readonly HomeSettings: {
            /** @description The exposed Home Assistant entities. All others are neither shown nor controlled. */
            readonly entities: readonly components["schemas"]["ExposedEntity"][];
            /**
             * Format: double
             * @description The minimum thermostat target, in Home Assistant's temperature unit.
             */
            readonly leastTemperature: number;
            /**
             * Format: double
             * @description The maximum thermostat target, in Home Assistant's temperature unit.
             */
            readonly mostTemperature: number;
            /** @description The domains whose services may be called. Locks and thermostats have dedicated tools. */
            readonly domains: readonly string[];
            readonly presence: components["schemas"]["PresenceSettings"];
        };
        /** @description The exposed entities, their limits and the residents. Properties omitted from JSON keep their defaults. */
        readonly HomeSettingsInput: {
            /** @description The exposed Home Assistant entities. All others are neither shown nor controlled. */
            readonly entities?: readonly components["schemas"]["ExposedEntity"][];
            /**
             * Format: double
             * @description The minimum thermostat target, in Home Assistant's temperature unit.
             */
            readonly leastTemperature?: number;
            /**
             * Format: double
             * @description The maximum thermostat target, in Home Assistant's temperature unit.
             */
            readonly mostTemperature?: number;
            /** @description The domains whose services may be called. Locks and thermostats have dedicated tools. */
            readonly domains?: readonly string[];
            readonly presence?: components["schemas"]["PresenceSettingsInput"];
        };
        /**
         * @description The smart home configuration. The address is null if Home Assistant is not connected. The token is never returned.
         *     `ConnectionVersion` is for `If-Match` when the connection is changed.
         */
        readonly HomeSetupView: {
            readonly link: components["schemas"]["HomeLinkView"];
            /** Format: uri */
            readonly address: null | string;
            readonly unit: string;
            readonly settings: components["schemas"]["HomeSettings"];
            /** Format: int64 */
            readonly connectionVersion: number;
        };
        /** @description The last reported smart home state. It may be stale while the connection is not online. */
        readonly HomeView: {
            readonly link: components["schemas"]["HomeLinkView"];
            readonly unit: string;
            readonly thermostats: readonly components["schemas"]["ThermostatView"][];
            readonly locks: readonly components["schemas"]["LockView"][];
            readonly entities: readonly components["schemas"]["HomeEntityView"][];
            readonly people: readonly components["schemas"]["PersonView"][];
            readonly presence: boolean;
        };
        /** @description The result of a backup. If nothing has changed, `Version` is the existing version. */
        readonly HostConfigBackupResult: {
            readonly version: components["schemas"]["HostConfigVersion"];
            readonly changed: boolean;
        };
        /** @enum {string} */
        readonly HostConfigChangeKind: "added" | "removed" | "modified";
        /** @description The differences between two versions. */
        readonly HostConfigChanges: {
            /** @description The first 200 changed files, ordered by path. */
            readonly files: readonly components["schemas"]["HostConfigFileChange"][];
            /**
             * Format: int32
             * @description The number of changed files.
             */
            readonly total: number;
            /** @description Up to 100 files that were left out of the newer version because they hold secrets. */
            readonly excludedPaths: readonly string[];
        };
        /** @description A changed file. */
        readonly HostConfigFileChange: {
            /** @description The absolute path. */
            readonly path: string;
            /** @description How the file has changed. */
            readonly kind: components["schemas"]["HostConfigChangeKind"];
            /** @description The change of mode or owner, such as `644 0:0 → 600 0:0`, if there is one. */
            readonly permissions: null | string;
            readonly diff: null | components["schemas"]["TextDiff"];
        };
        /** @description The configuration backups of a node. */
        readonly HostConfigNode: {
            /** @description The cluster key. */
            readonly cluster: string;
            /** @description The node name. */
            readonly node: string;
            /** @description False if SSH is not set up for the node, or the node has left the cluster. */
            readonly canBackUp: boolean;
            /** @description Why the latest attempt since the server started has failed. */
            readonly error: null | string;
            /** @description The stored versions, newest first. */
            readonly versions: readonly components["schemas"]["HostConfigVersion"][];
        };
        /** @description A stored version of a node's configuration. */
        readonly HostConfigVersion: {
            /**
             * Format: int64
             * @description The version's ID.
             */
            readonly id: number;
            /** @description The cluster key. */
            readonly cluster: string;
            /** @description The node name. */
            readonly node: string;
            /**
             * Format: date-time
             * @description When this configuration was first read.
             */
            readonly createdAt: string;
            /**
             * Format: date-time
             * @description When this configuration was last read.
             */
            readonly checkedAt: string;
            /** @description The administrator, or null for a daily backup. */
            readonly createdBy: null | string;
            /**
             * Format: int32
             * @description The number of files.
             */
            readonly fileCount: number;
            /**
             * Format: int64
             * @description The size of the compressed archive.
             */
            readonly sizeBytes: number;
        };
        /** @description An SSH host key: its algorithm, and its fingerprint as `ssh-keygen -l` prints it. */
        readonly HostKey: {
            readonly kind: string;
            readonly fingerprint: string;
        };
        /**
         * @description The diagnosis and fix of a problem, for one failing thing. It shows the kind, target, name and summary of its alert,
         *     and keeps the last ones when that alert has ended.
         */
        readonly Incident: {
            /**
             * @description A unique ID of 1 to 64 characters that is never reused. It is the `correlation` of all the incident's
             *     events.
             */
            readonly id: string;
            readonly state: components["schemas"]["IncidentState"];
            /** @description The kind of problem, such as `guest-crashed`. */
            readonly kind: string;
            readonly cluster: string;
            readonly target: string;
            readonly node: null | string;
            readonly item?: null | string;
            readonly name: string;
            /** @description The highest severity that its alert has had. */
            readonly severity: components["schemas"]["AlertSeverity"];
            readonly summary: string;
            readonly mentions?: null | components["schemas"]["IncidentMentions"];
            /** @description The ID of the primary alert, followed by those of related alerts. */
            readonly alerts: readonly string[];
            /** Format: date-time */
            readonly openedAt: string;
            /** Format: date-time */
            readonly resolvedAt: null | string;
            /** @description The summary of the warning that remained when the incident ended. The problem is then still open. */
            readonly remainingWarning?: null | string;
            /** @description The incident ended without a recovery. See string? Alert.ClosedReason. */
            readonly isClosed?: boolean;
            /** @description The incident was waiting for an operator when it ended, so an earlier fix did not end it. */
            readonly hasOutlastedFix?: boolean;
            /** @description A fix was proposed or the incident was escalated, which ends a silence that the autonomy level set. */
            readonly hasNeededOperator: boolean;
            /** @description The facts that the diagnosis and the runbook added to the evidence of the primary alert. */
            readonly evidence: readonly components["schemas"]["Evidence"][];
            /** @description Whether the guest agent responded before the problem. Null before the diagnosis. */
            readonly hadGuestAgent?: null | boolean;
            /** @description The cause that the diagnosis found without a language model. */
            readonly likelyCause: null | string;
            /** @description What to do about the likely cause. */
            readonly nextStep?: null | string;
            /** @description The cause and confidence from a language model's investigation. It is always labeled as model output. */
            readonly modelCause: null | string;
            readonly runbook: null | string;
            readonly proposal: null | components["schemas"]["ProposedCall"];
            /** @description Alternative tool calls that users can run under their own account. */
            readonly offers: readonly components["schemas"]["ProposedCall"][];
            /** @description The ID of the pending approval, once a user has opened the proposal. */
            readonly approval: null | string;
            /** @description The reason why no fix is running. The monitor rechecks it periodically. */
            readonly blocked: null | string;
            /** @description The parts of string? Incident.Blocked, if it contains advice. */
            readonly blockedParts?: null | readonly components["schemas"]["ReasonPart"][];
            readonly escalationReason?: null | components["schemas"]["EscalationReason"];
            readonly attempts: readonly components["schemas"]["RemediationAttempt"][];
            /** @description The ID of the problem. By default, the primary alert has begun it. */
            readonly problemId: string;
        };
        /** @description An incident and its events, oldest first. */
        readonly IncidentDetails: {
            readonly incident: components["schemas"]["Incident"];
            readonly events: readonly components["schemas"]["EventView"][];
        };
        /** @description The latest incidents, newest first. */
        readonly IncidentList: {
            readonly items: readonly components["schemas"]["Incident"][];
        };
        /** @description Where the texts of an incident refer to guests. */
        readonly IncidentMentions: {
            readonly summary: null | string;
            readonly blocked: null | string;
            readonly likelyCause: null | string;
            readonly nextStep: null | string;
        };
        /** @enum {string} */
        readonly IncidentState: "open" | "diagnosing" | "proposed" | "acting" | "verifying" | "resolved" | "escalated";
        /** @description The result of a real request to an external service. A failed test is returned as an error with its cause. */
        readonly IntegrationTestResult: {
            /** @description What the service returned. */
            readonly summary: string;
            /**
             * @description The service responded, but the summary names a problem.
             * @default false
             */
            readonly hasWarnings: boolean;
        };
        readonly InvestigationClaim: {
            /** @description The model's statement. */
            readonly text: string;
            /** @description Whether the quotation occurs in the cited source. */
            readonly status: components["schemas"]["ClaimStatus"];
            /** @description The ID of the cited source, if that source exists. */
            readonly source: null | string;
            /** @description The source's own lines if the claim is verified, otherwise the model's text. */
            readonly quote: null | string;
        };
        /** @enum {string} */
        readonly InvestigationConfidence: "low" | "medium" | "high";
        /** @description A model's conclusion, after the server has checked its quotations. */
        readonly InvestigationReport: {
            /** @description Null if the model found no cause. */
            readonly cause: null | string;
            /** @description The model's confidence, lowered if claims could not be verified. */
            readonly confidence: components["schemas"]["InvestigationConfidence"];
            /** @description The statements that support the cause. */
            readonly claims: readonly components["schemas"]["InvestigationClaim"][];
            /** @description The model's advice. */
            readonly nextStep: null | string;
            /** @description Proposed calls, which only a user can run. Their descriptions come from the safety gate. */
            readonly fixes: readonly components["schemas"]["ProposedCall"][];
        };
        /** @description An incident's running or latest investigation, or null if it has none. */
        readonly InvestigationResponse: {
            readonly investigation: null | components["schemas"]["InvestigationResult"];
        };
        /** @description A running or finished investigation. Its text comes from logs and a model, so it is untrusted. */
        readonly InvestigationResult: {
            readonly state: components["schemas"]["InvestigationState"];
            /** Format: date-time */
            readonly startedAt: string;
            /** @description The user who started the investigation, or null if it started automatically. */
            readonly startedBy: null | string;
            readonly diagnosis: null | components["schemas"]["DiagnosisResult"];
            readonly earlierIncidents: readonly components["schemas"]["EarlierIncident"][];
            readonly steps: readonly components["schemas"]["InvestigationStep"][];
            readonly report: null | components["schemas"]["InvestigationReport"];
            /** @description The name of the model provider, or null if no model was used. */
            readonly provider: null | string;
            /**
             * Format: int64
             * @description The cost in microdollars. Null if no model was used, and for viewers.
             */
            readonly costMicros: null | number;
            /** @description Why there is no report, or which limit ended the investigation early. */
            readonly note: null | string;
        };
        /** @enum {string} */
        readonly InvestigationState: "running" | "completed" | "failed";
        /** @description One read. `Source` is the ID by which claims cite its result, such as `S3`. */
        readonly InvestigationStep: {
            readonly name: string;
            readonly arguments: null | string;
            readonly state: components["schemas"]["InvestigationStepState"];
            readonly source: null | string;
            readonly error: null | string;
        };
        /** @enum {string} */
        readonly InvestigationStepState: "running" | "completed" | "failed" | "refused";
        /** @enum {string} */
        readonly JarvisLocation: "outside" | "onNode" | "inGuest";
        /** @description A job and the result of each step. Its ID is the audit ID of its run. */
        readonly JobReport: {
            readonly id: string;
            readonly title: string;
            readonly status: components["schemas"]["JobStatus"];
            /** Format: date-time */
            readonly startedAt: string;
            readonly steps: readonly components["schemas"]["JobStepReport"][];
            readonly result?: null | components["schemas"]["RunResult"];
            readonly stopReason?: null | string;
            readonly undo?: null | components["schemas"]["UndoCall"];
            /** @description Why the job offers no undo although its steps had one, such as that it was already undone. */
            readonly noUndoReason?: null | string;
            /** @description The ID of the job that has undone this one, or some of its steps. */
            readonly undoneBy?: null | string;
            /** @description The numbers of the steps that changed something, or may have, and that the undo leaves out. */
            readonly stepsWithoutUndo: readonly number[];
            /** @description The guests that the job created and its undo keeps. Only a user can delete them, in the job's report. */
            readonly keptGuests?: null | readonly components["schemas"]["KeptGuest"][];
            /** @description The address to open: the URL that a completed job has added a service check for, or has verified. */
            readonly address?: null | string;
            /** @description The IP address of each running guest that the job created, as far as it reports one. */
            readonly guestAddresses?: null | readonly components["schemas"]["NewGuestAddress"][];
        };
        /** @description An unsaved runbook with the steps of a job. Its trigger is still to be chosen. */
        readonly JobRunbookDraft: {
            readonly yaml: string;
        };
        /** @enum {string} */
        readonly JobStatus: "running" | "completed" | "stopped";
        /** @description A step of a job. The first one has the number 1. */
        readonly JobStepReport: {
            /** Format: int32 */
            readonly number: number;
            readonly tool: string;
            readonly summary: string;
            readonly state: components["schemas"]["JobStepState"];
            /** @description Why the step was skipped or refused, or did not succeed. */
            readonly error?: null | string;
            readonly verification?: null | components["schemas"]["Verification"];
            /** @description Whether the step was reversed afterwards. Its verification then describes an earlier state. */
            readonly isUndone?: boolean;
            /** @description The start of the step's result, as text or JSON. */
            readonly result?: null | string;
            readonly auditId?: null | string;
        };
        /** @enum {string} */
        readonly JobStepState: "pending" | "running" | "completed" | "skipped" | "refused" | "failed" | "unknown";
        /** @description A job's report, and the arguments of `run_job` that repeat or schedule it. */
        readonly JobView: {
            readonly report: components["schemas"]["JobReport"];
            readonly args: components["schemas"]["JsonElement"];
            /** @description Whether another guest has got the VMID of one of the job's guests, so that the arguments now name it. */
            readonly hasReplacedGuest: boolean;
        };
        /** @description A redacted journal line, with its time in the node's time zone. */
        readonly JournalLine: {
            /** @description The line. It is untrusted text. */
            readonly text: string;
            /** @description `error`, `warning` or null. It is estimated from the text. */
            readonly priority: null | string;
        };
        /** @description The newest matching lines of a node's journal, oldest first. */
        readonly JournalPage: {
            /** @description The matches. */
            readonly lines: readonly components["schemas"]["JournalLine"][];
            /**
             * Format: int32
             * @description The number of lines that were searched.
             */
            readonly searched: number;
            /** @description Whether older matches may exist, because a limit was reached. */
            readonly hasOlder: boolean;
            /** @description Whether the priority filter used the text, because the node cannot filter. */
            readonly priorityEstimated: boolean;
            /**
             * Format: date
             * @description The first day that was read, if the lines are limited by time.
             */
            readonly since: null | string;
            /** @description Pass it as `after` to get only newer lines. If it is null, repeat the request instead. */
            readonly cursor: null | string;
        };
        readonly JsonElement: unknown;
        readonly KeptGuest: {
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly label: string;
        };
        readonly KillSwitchRequest: {
            readonly active: boolean;
        };
        /** @description The state of the kill switch, and the user who last changed it. */
        readonly KillSwitchView: {
            readonly active: boolean;
            readonly by: null | string;
            /** Format: date-time */
            readonly at: null | string;
        };
        /**
         * @description The kind of target that a parameter identifies.
         * @enum {string}
         */
        readonly Kind: "guest" | "node" | "service" | "storage" | "volume" | "path" | "entity";
        /** @description The lab record. */
        readonly LabRecordResponse: {
            /** @description It quotes the notes of guests, which are untrusted text. */
            readonly markdown: string;
            /** @description Whether guests are still being read, so that a later request will return more. */
            readonly pending: boolean;
        };
        /** @description Whether a channel accepted its last message, and its response. */
        readonly LastDeliveryAttempt: {
            /** Format: date-time */
            readonly at: string;
            readonly accepted: boolean;
            readonly response: string;
        };
        /** @enum {string} */
        readonly LockState: "locked" | "unlocked" | "locking" | "unlocking" | "jammed" | "open" | "unknown";
        readonly LockView: {
            readonly id: string;
            readonly name: string;
            readonly state: components["schemas"]["LockState"];
            /** Format: date-time */
            readonly since: string;
        };
        readonly LoginRequest: {
            readonly user: string;
            readonly password: string;
            /** @description A code from the authenticator app or a recovery code, if the account has a second factor. */
            readonly code?: null | string;
            readonly passkey?: null | components["schemas"]["PasskeyResponse"];
        };
        /** @description An open alert of the main instance. */
        readonly MainAlert: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /** @description The kind of alert. */
            readonly kind: string;
            /** @description The node, guest or storage, or `cluster`. */
            readonly target: string;
            /** @description The current severity. */
            readonly severity: components["schemas"]["AlertSeverity"];
            /** @description Whether another alert causes this one, which therefore has no message of its own. */
            readonly isDependent: boolean;
            /** @description False while the first message of its problem has not been delivered. */
            readonly isAnnounced: boolean;
            /**
             * Format: date-time
             * @description The end of a current silence.
             */
            readonly silencedUntil: null | string;
        };
        /** @description The node or the guest that the main instance runs on. */
        readonly MainLocation: {
            readonly cluster: string;
            readonly node: null | string;
            /** Format: int32 */
            readonly guest: null | number;
        };
        /** @description Makes a maintenance window active for a duration from each occurrence of a schedule. */
        readonly MaintenanceRepeat: {
            readonly schedule: string;
            readonly timeZone: string;
            /** Format: int32 */
            readonly durationMinutes: number;
        };
        /**
         * @description A period of planned work. Outages and slowdowns of the target are expected, and no fixes run. A window without an
         *     end marks the target as intentionally off.
         */
        readonly MaintenanceWindow: {
            /** @description A unique ID of 1 to 64 characters that is never reused. */
            readonly id: string;
            readonly cluster: string;
            /**
             * @description `cluster`, `node/NAME` (including the node's guests and storages), `guest/VMID` or
             *     `storage/ID`.
             */
            readonly target: string;
            /** Format: date-time */
            readonly from: string;
            /** Format: date-time */
            readonly until: null | string;
            readonly repeat: null | components["schemas"]["MaintenanceRepeat"];
            /** @description The schedule of MaintenanceRepeat? MaintenanceWindow.Repeat in words, such as "every Saturday at 23:00". */
            readonly repeatDescription: null | string;
            readonly reason: null | string;
            readonly by: string;
        };
        /** @description An entry of the manual's table of contents. */
        readonly ManualEntryView: {
            readonly id: string;
            readonly title: string;
        };
        /** @description A page of the manual. Its links to other pages are paths of the web UI. */
        readonly ManualPageView: {
            readonly id: string;
            readonly title: string;
            readonly markdown: string;
        };
        /** @enum {string} */
        readonly MapResourceType: "guest" | "storage" | "node" | "volume" | "pool" | "disk" | "app" | "ups";
        /** @description A resource mapping of the type `usb` or `pci`. It is available if it has a device on the node. */
        readonly MappingOption: {
            readonly name: string;
            readonly type: string;
            readonly description: null | string;
            readonly available: boolean;
        };
        /**
         * @description A measure with its default thresholds (`Usual`) and the thresholds that apply to targets without an override
         *     (`Now`).
         */
        readonly MeasureSettings: {
            readonly name: string;
            readonly kind: string;
            readonly unit: string;
            readonly lowIsBad: boolean;
            readonly hasPast: boolean;
            readonly usual: components["schemas"]["AlertThreshold"];
            readonly now: components["schemas"]["AlertThreshold"];
        };
        /** @description A container template, ISO image or cloud image on a storage. */
        readonly MediaOption: {
            readonly volume: string;
            readonly storage: string;
            readonly name: string;
            /** Format: int64 */
            readonly size: null | number;
            /** @description The `os_type` that the name of an ISO image suggests. */
            readonly osType: null | string;
        };
        /** @description A stored memory of one user. */
        readonly MemoryEntry: {
            /**
             * Format: int64
             * @description The ID, which is never reused.
             */
            readonly id: number;
            /** @description The kind of memory. */
            readonly tier: components["schemas"]["MemoryTier"];
            /** @description A single line of text. */
            readonly text: string;
            /** @description A readable description of its origin. */
            readonly source: string;
            /**
             * Format: double
             * @description From 0 to 1. A fact that the user stated has confidence 1.
             */
            readonly confidence: number;
            /** @description Whether it may contain untrusted text. Readers of the memory and the safety gate are informed of this. */
            readonly tainted: boolean;
            /** @description Whether it is a proposal, which is not used until the user accepts it. */
            readonly proposed: boolean;
            /**
             * Format: date-time
             * @description When it was created or last edited.
             */
            readonly at: string;
            /**
             * Format: date-time
             * @description When it expires, or null if it never does.
             */
            readonly expiresAt: null | string;
        };
        /**
         * @description A user's memories and their count per tier. `byMeaning` is false if semantic search is unavailable and only
         *     word search is used.
         */
        readonly MemoryPage: {
            readonly items: readonly components["schemas"]["MemoryEntry"][];
            readonly counts: {
                readonly [key: string]: number;
            };
            readonly byMeaning: boolean;
        };
        /**
         * @description The kind of a memory, which sets its retention. By default, conversation summaries are kept for a week, episodes for
         *     a month, and facts indefinitely.
         * @enum {string}
         */
        readonly MemoryTier: "conversation" | "episodic" | "semantic";
        /** @description The signed-in user's link. `BotName` is null while the chat is off. */
        readonly MessengerAccountView: {
            readonly botName: null | string;
            readonly link: null | components["schemas"]["MessengerLinkView"];
        };
        /** @description A notification channel whose bot can be used for the chat. */
        readonly MessengerChannelView: {
            /** Format: int64 */
            readonly id: number;
            readonly name: string;
        };
        /** @description A one-time code. Open `Url`, or send `/start CODE` to the bot. */
        readonly MessengerLinkCode: {
            readonly code: string;
            /** Format: uri */
            readonly url: string;
            /** Format: date-time */
            readonly expiresAt: string;
        };
        /** @description A linked account. */
        readonly MessengerLinkView: {
            /** @description The Jarvis account. */
            readonly user: string;
            /** @description The user's ID in the chat service. */
            readonly chatId: string;
            /** @description The name that the user had in the chat service when linking. */
            readonly chatName: string;
            /**
             * Format: date-time
             * @description When the link was requested.
             */
            readonly linkedAt: string;
            /** @description Whether a notification channel sends to this chat through the bot. */
            readonly getsNotifications: boolean;
            /** @description Whether the link gives no access, because the account lacks a required second factor or is overdue for a single sign-on. */
            readonly isSuspended: boolean;
        };
        /** @description Turns the two-way chat on or off. The chat service can read all of its messages. */
        readonly MessengerSettingsRequest: {
            readonly enabled: boolean;
            /**
             * Format: int64
             * @description The notification channel whose bot is used. Required to turn the chat on.
             */
            readonly channelId?: null | number;
            /** @description Whether linked operators can approve RED actions in the chat service. */
            readonly allowRedApprovals?: boolean;
        };
        /** @description The settings of the two-way chat. `Error` is why Jarvis receives no messages. */
        readonly MessengerSettingsView: {
            readonly enabled: boolean;
            /** Format: int64 */
            readonly channelId: null | number;
            readonly allowRedApprovals: boolean;
            readonly botName: null | string;
            readonly error: null | string;
            readonly channels: readonly components["schemas"]["MessengerChannelView"][];
        };
        /** @description The metric history of a target: one array per metric, each as long as `Times` (epoch seconds). */
        readonly MetricsResponse: {
            readonly cluster: string;
            readonly target: string;
            readonly range: string;
            /** Format: double */
            readonly stepSeconds: number;
            readonly source: string;
            readonly times: readonly number[];
            readonly series: {
                readonly [key: string]: readonly (null | number)[];
            };
        };
        /** @description A node as a migration target. Memory is in bytes, and the CPU usage is from 0 to 1. */
        readonly MigrationTarget: {
            readonly node: string;
            readonly available: boolean;
            readonly reason: null | string;
            /** Format: int64 */
            readonly freeMemory: null | number;
            /** Format: int64 */
            readonly totalMemory: null | number;
            /** Format: double */
            readonly cpu: null | number;
            readonly warnings: readonly string[];
            /** @description The node's storages that can be chosen for the guest's local disks. Empty if there is no such choice. */
            readonly storages: readonly components["schemas"]["StorageOption"][];
            /** @description A target storage that would make this node available, although it lacks a storage of the guest. */
            readonly suggestedStorage: null | string;
        };
        /** @description The other nodes of a guest's cluster: available ones first, then by free memory. */
        readonly MigrationTargets: {
            readonly targets: readonly components["schemas"]["MigrationTarget"][];
        };
        readonly MissingPrivilege: {
            readonly privilege: string;
            readonly path: string;
        };
        /**
         * @description Claude, or any other provider.
         * @enum {string}
         */
        readonly ModelKind: "claude" | "openAi";
        /** @description The settings of a model. In an update, a null key keeps the saved key and an empty key removes it. */
        readonly ModelRequest: {
            readonly model: string;
            /** Format: int32 */
            readonly contextTokens?: null | number;
            /** Format: int32 */
            readonly maxOutputTokens?: null | number;
            readonly callsTools?: boolean;
            /**
             * Format: double
             * @description US dollars per million input tokens. Omit to use the built-in or listed price. Without one, a hosted model gets a daily
             *     token cap.
             */
            readonly inputPerMillion?: null | number;
            /** Format: double */
            readonly outputPerMillion?: null | number;
            /**
             * Format: double
             * @description US dollars per million input tokens that the provider reads from its cache.
             */
            readonly cacheReadPerMillion?: null | number;
            /**
             * @description Replaces resource names and network addresses with aliases in everything sent to the model. By default, names are
             *     hidden if the address is outside the private network.
             */
            readonly hideNames?: null | boolean;
            /** @description Lets a hosted model receive cluster data for automatic investigations, summaries and standing requests. */
            readonly allowBackground?: boolean;
            /** @description Whether the model may think before it answers in the chat. */
            readonly thinking?: components["schemas"]["ThinkingMode"];
            /**
             * Format: int32
             * @description The maximum input and output tokens per day (UTC). With this cap, a paid model needs no price.
             */
            readonly dailyTokens?: null | number;
            /** @description Saves the model without testing it. */
            readonly skipTest?: boolean;
            readonly kind: null | components["schemas"]["ModelKind"];
            /** @description The ID of one of the `providers`, which supplies the default name and address. */
            readonly provider?: null | string;
            /** @description The display name. Claude is always named Claude. */
            readonly name?: null | string;
            /** @description The base URL of the API, such as `http://127.0.0.1:11434/v1`. Omit for Claude. */
            readonly address?: null | string;
            readonly key?: null | string;
            /** @description The Anthropic workspace to use, if the key can reach several. */
            readonly workspaceId?: null | string;
        };
        /** @description The result of a successful test conversation. Warnings name settings that probably need a change. */
        readonly ModelTestResult: {
            readonly name: string;
            readonly model: string;
            /** Format: int64 */
            readonly milliseconds: number;
            readonly warnings: readonly string[];
        };
        /**
         * @description A configured model. The API key is never returned. `error` is the reason why the model is unavailable, or
         *     null if it is available. `hideNamesByAddress` says that `hideNames` is the default for the address. A
         *     `hosted` model does background work only with `allowBackground`. `hasCustomPrice` says that the price is saved with the
         *     model instead of built in.
         */
        readonly ModelView: {
            readonly name: string;
            readonly kind: components["schemas"]["ModelKind"];
            readonly configured: boolean;
            readonly address: string;
            readonly model: null | string;
            /** Format: int32 */
            readonly contextTokens: null | number;
            /** Format: int32 */
            readonly maxOutputTokens: null | number;
            readonly callsTools: boolean;
            /** Format: double */
            readonly inputPerMillion: null | number;
            /** Format: double */
            readonly outputPerMillion: null | number;
            readonly hasKey: boolean;
            readonly hideNames: boolean;
            readonly error: null | string;
            readonly thinking: components["schemas"]["ThinkingMode"];
            /** Format: int32 */
            readonly dailyTokens: null | number;
            /** Format: int32 */
            readonly reportedContextTokens: null | number;
            readonly hideNamesByAddress: boolean;
            readonly hosted: boolean;
            readonly allowBackground: boolean;
            readonly provider: string;
            readonly workspaceId: null | string;
            readonly hasCustomPrice: boolean;
            /** Format: double */
            readonly cacheReadPerMillion: null | number;
            /** Format: int64 */
            readonly version: number;
            /** @description Whether the model reads file content without asking. A local model always does. */
            readonly readsFiles: boolean;
        };
        /** @description The configured models in fallback order, and the spending caps. */
        readonly ModelsView: {
            /** @description The models. The built-in assistant is the last fallback and is not listed. */
            readonly models: readonly components["schemas"]["ModelView"][];
            /** @description The spending caps. */
            readonly caps: components["schemas"]["CapsView"];
            /** @description The providers to choose from. */
            readonly providers: readonly components["schemas"]["ProviderPresetView"][];
        };
        /** @description The alert thresholds that users have set, globally and per target. */
        readonly MonitorSettings: {
            /** @description Global thresholds by measure name. Measures that are not listed use their defaults. */
            readonly limits: {
                readonly [key: string]: components["schemas"]["AlertThreshold"];
            };
            /**
             * @description Overrides by `CLUSTER TARGET`, such as `home guest/104`, then by measure name. One file system of a
             *     guest has the name `guest-disk:MOUNT_POINT`.
             */
            readonly targets: {
                readonly [key: string]: {
                    readonly [key: string]: components["schemas"]["AlertThreshold"];
                };
            };
        };
        /** @description The alert thresholds that users have set, globally and per target. */
        readonly MonitorSettingsInput: {
            /** @description Global thresholds by measure name. Measures that are not listed use their defaults. */
            readonly limits?: {
                readonly [key: string]: components["schemas"]["AlertThresholdInput"];
            };
            /**
             * @description Overrides by `CLUSTER TARGET`, such as `home guest/104`, then by measure name. One file system of a
             *     guest has the name `guest-disk:MOUNT_POINT`.
             */
            readonly targets?: {
                readonly [key: string]: {
                    readonly [key: string]: components["schemas"]["AlertThresholdInput"];
                };
            };
        };
        /**
         * @description The monitor's status per cluster. `Stopped` is the kill switch. `error` is the reason why alerts and
         *     fixes are suspended, if any.
         */
        readonly MonitorStatus: {
            readonly stopped: boolean;
            readonly error: null | string;
            readonly clusters: readonly components["schemas"]["MonitoredCluster"][];
        };
        readonly MonitoredCluster: {
            /** @description The cluster key. */
            readonly cluster: string;
            /** @description Whether this is the simulated demo cluster. */
            readonly demo: boolean;
            /**
             * Format: int32
             * @description The autonomy level: 0 records, 1 notifies, 2 proposes fixes, 3 applies fixes, 4 applies fixes and reports daily.
             */
            readonly level: number;
            /** @description Whether a user has chosen the level. */
            readonly chosen: boolean;
            /** @description The overrides of the level. */
            readonly rules: components["schemas"]["AutonomyRules"];
            /** @description False if the API token is monitor-only, or null if that is unknown. */
            readonly mayAct: null | boolean;
            /**
             * Format: int32
             * @description The number of active alerts.
             */
            readonly alerts: number;
            /**
             * Format: int32
             * @description The number of open incidents.
             */
            readonly incidents: number;
            /**
             * Format: date-time
             * @description When nodes and guests were last evaluated, or null before the first evaluation.
             */
            readonly lastEvaluatedAt: null | string;
            /**
             * Format: int64
             * @description The version of the rules, for `If-Match`.
             */
            readonly version: number;
        };
        /** @description A target with its name at the time of the call, as plans and the audit log record it. */
        readonly NamedTarget: {
            /** @description Null for a target outside any cluster. */
            readonly cluster: null | string;
            /** @description The kind of resource. */
            readonly kind: components["schemas"]["Kind"];
            /** @description The ID within the cluster. */
            readonly id: string;
            /** @description Null if the target has no name besides its ID. */
            readonly name: null | string;
            /** @description The node that the target is on. Null if it has none, and in records of earlier releases. */
            readonly node: null | string;
        };
        /** @description A newly created API key with its secret, which is shown only once. */
        readonly NewApiKey: {
            readonly key: components["schemas"]["ApiKeyView"];
            readonly secret: string;
            /** @description The parts of the scope that match nothing. */
            readonly warnings?: null | readonly string[];
        };
        readonly NewGuestAddress: {
            readonly guest: string;
            readonly address: string;
        };
        /** @description A newly added OAuth client with its secret, which is shown only once. */
        readonly NewOAuthClient: {
            readonly client: components["schemas"]["OAuthClientView"];
            readonly secret: string;
        };
        /** @description A newly created wall token with its secret, which is shown only once. */
        readonly NewWallToken: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly token: string;
        };
        /** @description A pairing that waits for its watcher. `arguments` follow `jarvis watch pair`, and work once. */
        readonly NewWatcherPairing: {
            readonly name: string;
            readonly arguments: string;
            /** Format: date-time */
            readonly expiresAt: string;
        };
        /** @description A node with its guests, storages and tasks. */
        readonly NodeDetail: {
            readonly cluster: string;
            readonly node: components["schemas"]["NodeResponse"];
            readonly guests: readonly components["schemas"]["GuestResponse"][];
            readonly storages: readonly components["schemas"]["StorageResponse"][];
            readonly tasks: readonly components["schemas"]["TaskView"][];
        };
        readonly NodeResponse: {
            readonly name: string;
            readonly online: boolean;
            readonly status: components["schemas"]["NodeStatus"];
            /** Format: double */
            readonly cpu: null | number;
            /** Format: int32 */
            readonly maxCpu: null | number;
            /** Format: int64 */
            readonly memory: null | number;
            /** Format: int64 */
            readonly maxMemory: null | number;
            /** Format: int64 */
            readonly rootUsed: null | number;
            /** Format: int64 */
            readonly rootTotal: null | number;
            /** Format: int64 */
            readonly uptime: null | number;
            /** Format: double */
            readonly temperature: null | number;
            readonly load: null | readonly number[];
            readonly version: null | string;
            readonly kernel: null | string;
            readonly missing: boolean;
            /** Format: date-time */
            readonly observedAt: string;
        };
        /** @description The last poll of a node's sensors. */
        readonly NodeSensors: {
            /** @description Empty if there is no current reading. */
            readonly sensors: readonly components["schemas"]["SensorReading"][];
            /** @description The UPSes that power the node. */
            readonly ups: readonly components["schemas"]["SharedPower"][];
            /** @description Why sensors are missing, and what to do about it. */
            readonly hints: readonly string[];
        };
        readonly NodeStatus: Hubs.NodeStatus;
        /** @description A rule that sends matching notifications to channels. */
        readonly NotificationRoute: {
            readonly name: string;
            /** @description The minimum severity of problems. */
            readonly atLeast: components["schemas"]["Severity"];
            readonly approvals: boolean;
            readonly digest: boolean;
            /** @description Whether to send visitors that a camera recognizes. An unknown visitor is a warning instead. */
            readonly visitors: boolean;
            /** @description Cluster keys, or empty for all clusters. Notifications without a cluster always match. */
            readonly clusters: readonly string[];
            /** @description Guest tags, of which any one must match. Empty matches everything, including targets that are not guests. */
            readonly tags: readonly string[];
            /** @description Channel IDs in order, or empty for all channels. */
            readonly channels: readonly number[];
            /** @description Failover mode: use the first channel, and each later one only if those before it fail. */
            readonly firstOnly: boolean;
            /** Format: time */
            readonly quietFrom: null | string;
            /** Format: time */
            readonly quietTo: null | string;
            /** @description Whether critical notifications are sent during quiet hours. */
            readonly criticalPasses: boolean;
        };
        /** @description A rule that sends matching notifications to channels. */
        readonly NotificationRouteInput: {
            readonly name: string;
            /** @description The minimum severity of problems. */
            readonly atLeast?: components["schemas"]["Severity"];
            readonly approvals?: boolean;
            readonly digest?: boolean;
            /** @description Whether to send visitors that a camera recognizes. An unknown visitor is a warning instead. */
            readonly visitors?: boolean;
            /** @description Cluster keys, or empty for all clusters. Notifications without a cluster always match. */
            readonly clusters?: readonly string[];
            /** @description Guest tags, of which any one must match. Empty matches everything, including targets that are not guests. */
            readonly tags?: readonly string[];
            /** @description Channel IDs in order, or empty for all channels. */
            readonly channels?: readonly number[];
            /** @description Failover mode: use the first channel, and each later one only if those before it fail. */
            readonly firstOnly?: boolean;
            /** Format: time */
            readonly quietFrom?: null | string;
            /** Format: time */
            readonly quietTo?: null | string;
            /** @description Whether critical notifications are sent during quiet hours. */
            readonly criticalPasses?: boolean;
        };
        /**
         * @description The routes and timing of notifications. Properties with defaults have setters, because an init-only property loses
         *     its default when the JSON omits it.
         */
        readonly NotificationSettings: {
            /**
             * Format: uri
             * @description The server's address, for links in messages. Null omits the links.
             */
            readonly address: null | string;
            /** @description A time zone such as `Europe/Berlin`. Null uses the server's time zone. */
            readonly timeZone: null | string;
            /**
             * Format: int32
             * @description How long a message that cannot be edited is delayed, so that it can include the outcome.
             */
            readonly groupSeconds: number;
            /**
             * Format: int32
             * @description Hours between reminders for an open problem. 0 disables reminders.
             */
            readonly reminderHours: number;
            /**
             * Format: time
             * @description The time of the daily digest. Null disables it.
             */
            readonly digestAt: null | string;
            /** @description Whether every e-mail channel receives the weekly report on Mondays, at the time of the digest. */
            readonly weeklyReport: boolean;
            /**
             * Format: int32
             * @description Minutes between heartbeats to the external monitoring service.
             */
            readonly heartbeatMinutes: number;
            readonly routes: readonly components["schemas"]["NotificationRoute"][];
        };
        /**
         * @description The routes and timing of notifications. Properties with defaults have setters, because an init-only property loses
         *     its default when the JSON omits it.
         */
        readonly NotificationSettingsInput: {
            /**
             * Format: uri
             * @description The server's address, for links in messages. Null omits the links.
             */
            readonly address?: null | string;
            /** @description A time zone such as `Europe/Berlin`. Null uses the server's time zone. */
            readonly timeZone?: null | string;
            /**
             * Format: int32
             * @description How long a message that cannot be edited is delayed, so that it can include the outcome.
             */
            readonly groupSeconds?: number;
            /**
             * Format: int32
             * @description Hours between reminders for an open problem. 0 disables reminders.
             */
            readonly reminderHours?: number;
            /**
             * Format: time
             * @description The time of the daily digest. Null disables it.
             */
            readonly digestAt?: null | string;
            /** @description Whether every e-mail channel receives the weekly report on Mondays, at the time of the digest. */
            readonly weeklyReport?: boolean;
            /**
             * Format: int32
             * @description Minutes between heartbeats to the external monitoring service.
             */
            readonly heartbeatMinutes?: number;
            readonly routes?: readonly components["schemas"]["NotificationRouteInput"][];
        };
        /**
         * @description The complete notification configuration. `PushKey` is the public key that browsers use to subscribe to Web
         *     Push.
         */
        readonly NotificationsView: {
            readonly channels: readonly components["schemas"]["ChannelView"][];
            readonly kinds: readonly components["schemas"]["ChannelKindView"][];
            readonly settings: components["schemas"]["NotificationSettings"];
            readonly heartbeat: components["schemas"]["HeartbeatView"];
            readonly pushKey: string;
            /** Format: int64 */
            readonly settingsVersion: number;
        };
        /**
         * @description Frigate connection settings entered by an administrator. A null password keeps the stored one; an empty password
         *     deletes it.
         */
        readonly NvrRequest: {
            /** @description For example, `http://frigate.lan:5000`. */
            readonly address: string;
            readonly user?: null | string;
            readonly password?: null | string;
            readonly fingerprint?: null | string;
            readonly broker?: null | components["schemas"]["BrokerRequest"];
            /** @description Saves the settings without testing the connection. */
            readonly skipTest?: boolean;
        };
        /** @description The Frigate connection settings. Passwords are never returned. `Version` is for `If-Match`. */
        readonly NvrView: {
            readonly address: string;
            readonly user: null | string;
            readonly hasPassword: boolean;
            readonly fingerprint: null | string;
            readonly broker: null | components["schemas"]["BrokerView"];
            /** Format: int64 */
            readonly version: number;
        };
        /** @description A client for an app that cannot register itself. */
        readonly OAuthClientRequest: {
            readonly name: string;
            readonly redirectUris: readonly string[];
            /** @description True by default. Home Assistant does not use PKCE with credentials that were entered manually. */
            readonly requirePkce?: null | boolean;
        };
        /** @description An OAuth client without its secret. CreatedBy is null if it registered itself. */
        readonly OAuthClientView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly redirectUris: readonly string[];
            readonly requirePkce: boolean;
            readonly createdBy: null | string;
            /** Format: date-time */
            readonly createdAt: string;
        };
        /** @description The permissions that a user gives to an app. */
        readonly OAuthConsentRequest: {
            /** @description Viewer or operator, and not above the user's role. */
            readonly role: components["schemas"]["AccountRole"];
            /** @description The highest tier that the app can run without approval: green or yellow. */
            readonly ceiling: components["schemas"]["Tier"];
            readonly scope?: null | components["schemas"]["AccessScopeInput"];
            /**
             * Format: int32
             * @description Days until the grant expires, or null for no expiry.
             */
            readonly days?: null | number;
        };
        /** @description A valid authorization request, as shown on the consent page. */
        readonly OAuthConsentView: {
            /** @description The name of the app. */
            readonly clientName: string;
            /** @description Whether the app chose its own name, which is then unverified. */
            readonly selfRegistered: boolean;
            /** @description The host that receives the authorization code. */
            readonly redirectHost: string;
            /** @description Whether that host is the user's own computer. */
            readonly loopback: boolean;
            /** @description The URL that reports a denial to the app. */
            readonly denyUrl: string;
        };
        /** @description A connected app. Name identifies it in the audit log. */
        readonly OAuthGrantView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly clientName: string;
            readonly redirectHost: string;
            readonly owner: string;
            readonly role: components["schemas"]["AccountRole"];
            readonly ceiling: components["schemas"]["Tier"];
            readonly scope: null | components["schemas"]["AccessScope"];
            /** Format: date-time */
            readonly createdAt: string;
            /** Format: date-time */
            readonly usedAt: null | string;
            /** Format: date-time */
            readonly expiresAt: null | string;
            /** @description Whether the app reads file content without asking. */
            readonly readsFiles: boolean;
        };
        /** @description The URL that returns the browser to the app with an authorization code. */
        readonly OAuthRedirect: {
            readonly url: string;
        };
        /** @description A tool call with its JSON arguments and a description in the imperative. */
        readonly OfferedFix: {
            readonly tool: string;
            readonly arguments: string;
            readonly description: string;
        };
        /** @description The start of an authorization code flow. */
        readonly OidcAuthorization: {
            /** @description The provider's page to open in the browser. */
            readonly url: string;
            /** @description The value that identifies the provider's response. */
            readonly state: string;
        };
        /** @description The query parameters with which the provider redirected the browser. */
        readonly OidcCallbackRequest: {
            readonly state: string;
            readonly code?: null | string;
            readonly iss?: null | string;
            readonly error?: null | string;
        };
        /** @description The result of a fresh sign-in at the provider. */
        readonly OidcConfirmation: {
            /** @description Send it in place of the password. Valid once, in this session, for 5 minutes. */
            readonly proof: string;
        };
        /** @description A successful connection test. */
        readonly OidcConnectionTest: {
            /**
             * Format: int32
             * @description The number of signing keys that the provider publishes.
             */
            readonly signingKeys: number;
            /** @description Settings that the provider does not list as supported, or that could not be checked. */
            readonly warnings: readonly string[];
        };
        /** @description The access that the members of a group receive. */
        readonly OidcGroupMapping: {
            /** @description A value of the groups claim. Case-sensitive. */
            readonly group: string;
            /** @description `viewer`, `operator` or `admin`. */
            readonly role: string;
            readonly scope: null | components["schemas"]["AccessScope"];
        };
        /** @description The access that the members of a group receive. */
        readonly OidcGroupMappingInput: {
            /** @description A value of the groups claim. Case-sensitive. */
            readonly group: string;
            /** @description `viewer`, `operator` or `admin`. */
            readonly role: string;
            readonly scope?: null | components["schemas"]["AccessScopeInput"];
        };
        /** @description The OpenID Connect provider and its group mappings, without the client secret. */
        readonly OidcSettings: {
            /** @description Whether users can sign in. A disabled provider can still be tested. */
            readonly enabled: boolean;
            /** @description The provider's name on the sign-in button. */
            readonly name: string;
            /** @description The issuer URL, exactly as in the provider's discovery document. */
            readonly issuer: string;
            readonly clientId: string;
            /**
             * @description How the client secret is sent: `client_secret_basic` or `client_secret_post`. Null selects Basic, unless
             *     the provider lists only the other method.
             */
            readonly clientAuthentication: null | string;
            /** @description The OAuth scopes to request, separated by spaces. Must include `openid`. */
            readonly scopes: string;
            /** @description The claim that lists the user's groups. Dots select a nested claim: `realm_access.roles`. */
            readonly groupsClaim: string;
            /**
             * Format: int32
             * @description Hours after which a session ends, so that the provider is asked for the groups again.
             */
            readonly sessionHours: number;
            /** @description The first mapping that names one of the user's groups applies. */
            readonly mappings: readonly components["schemas"]["OidcGroupMapping"][];
        };
        /** @description The OpenID Connect provider and its group mappings, without the client secret. */
        readonly OidcSettingsInput: {
            /** @description Whether users can sign in. A disabled provider can still be tested. */
            readonly enabled: boolean;
            /** @description The provider's name on the sign-in button. */
            readonly name: string;
            /** @description The issuer URL, exactly as in the provider's discovery document. */
            readonly issuer: string;
            readonly clientId: string;
            /**
             * @description How the client secret is sent: `client_secret_basic` or `client_secret_post`. Null selects Basic, unless
             *     the provider lists only the other method.
             */
            readonly clientAuthentication?: null | string;
            /** @description The OAuth scopes to request, separated by spaces. Must include `openid`. */
            readonly scopes: string;
            /** @description The claim that lists the user's groups. Dots select a nested claim: `realm_access.roles`. */
            readonly groupsClaim: string;
            /**
             * Format: int32
             * @description Hours after which a session ends, so that the provider is asked for the groups again.
             */
            readonly sessionHours: number;
            /** @description The first mapping that names one of the user's groups applies. */
            readonly mappings: readonly components["schemas"]["OidcGroupMappingInput"][];
        };
        readonly OidcSettingsRequest: {
            readonly settings: components["schemas"]["OidcSettingsInput"];
            /** @description Null keeps the stored secret. An empty string selects a public client. */
            readonly clientSecret?: null | string;
        };
        /** @description The stored provider. */
        readonly OidcSettingsView: {
            readonly settings: null | components["schemas"]["OidcSettings"];
            /** @description Whether a client secret is stored. The secret is never returned. */
            readonly hasClientSecret: boolean;
            /** @description The redirect URI to register at the provider, for the address of this request. */
            readonly redirectUri: string;
            /** @description Only in the response to a change: the parts of the mappings' scopes that match nothing. */
            readonly warnings?: null | readonly string[];
        };
        /** @description The result of a test sign-in, which creates no account or session. */
        readonly OidcSignInTest: {
            /** @description The user's ID at the provider. */
            readonly subject: string;
            /** @description The `preferred_username` claim. */
            readonly userName: null | string;
            /** @description The values of the groups claim. */
            readonly groups: readonly string[];
            readonly mapping: null | components["schemas"]["OidcGroupMapping"];
            /** @description Whether the provider reported a fresh sign-in, which terminals require. */
            readonly canReauthenticate: boolean;
            /** @description The claims that the provider sent as lists of text, which could be the groups claim. */
            readonly listClaims: readonly string[];
        };
        /** @description Tells the sign-in page whether to offer single sign-on. */
        readonly OidcStatus: {
            /** @description The provider's name, or null if single sign-on is off. */
            readonly name: null | string;
        };
        /** @description An `os_type` of a new VM, with its default sizes. */
        readonly OperatingSystemOption: {
            readonly type: string;
            readonly name: string;
            /** Format: int32 */
            readonly memoryMib: number;
            /** Format: int32 */
            readonly diskGib: number;
            readonly supportsDriverCd: boolean;
            readonly hasDriverCdByDefault: boolean;
        };
        /** @description Requests a passkey challenge for one approval request. */
        readonly PasskeyApprovalRequest: {
            /** @description The digest of the plan that the user reviewed. */
            readonly seen: string;
        };
        /** @description A single-use WebAuthn challenge. */
        readonly PasskeyChallenge: {
            /** @description Identifies the challenge in the response. */
            readonly challengeId: string;
            /** @description The WebAuthn creation or request options, as JSON text. */
            readonly optionsJson: string;
        };
        /** @description The browser's response to a PasskeyChallenge. */
        readonly PasskeyResponse: {
            readonly challengeId: string;
            /** @description The WebAuthn `PublicKeyCredential`, as JSON text. */
            readonly credential: string;
        };
        /** @description A passkey. It works only under the host name for which it was created. */
        readonly PasskeyView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly host: string;
            /** Format: date-time */
            readonly createdAt: string;
            /** Format: date-time */
            readonly lastUsedAt: null | string;
        };
        readonly PassphraseRequest: {
            /** @description The current user's password. */
            readonly password: string;
            /** @description The new approval passphrase of 6 to 128 characters, or null to clear it. */
            readonly keyword: null | string;
        };
        /** @description Whether the approval passphrase is set and, after too many failed attempts, when the lockout ends. */
        readonly PassphraseView: {
            readonly set: boolean;
            /** Format: date-time */
            readonly lockedUntil: null | string;
        };
        readonly PasswordRequest: {
            readonly current: string;
            readonly next: string;
            /** @description Keeps your connected apps, which a new password revokes by default. */
            readonly keepAccess?: null | boolean;
        };
        /**
         * @description A datastore. `EstimatedFullAt` is null if usage is not growing or its history is too short. With
         *     `SizesAreS3Cache`, the backups are on S3 and the sizes are those of the local cache. `Paused` is set while
         *     a user has unmounted the datastore or put it in maintenance, which is not a fault.
         */
        readonly PbsDatastoreView: {
            readonly name: string;
            /** Format: int64 */
            readonly totalBytes: null | number;
            /** Format: int64 */
            readonly usedBytes: null | number;
            /** Format: double */
            readonly usedFraction: null | number;
            /** Format: date-time */
            readonly estimatedFullAt: null | string;
            /** Format: double */
            readonly deduplicationFactor: null | number;
            readonly error: null | string;
            readonly namespaces: readonly components["schemas"]["PbsNamespaceView"][];
            readonly sizesAreS3Cache: boolean;
            readonly paused: null | string;
        };
        /** @enum {string} */
        readonly PbsJobStatus: "ok" | "warning" | "failed" | "overdue" | "running" | "pending" | "disabled" | "unknown" | "paused" | "skipped";
        /** @enum {string} */
        readonly PbsJobType: "verify" | "prune" | "sync" | "gc";
        /**
         * @description A job. A garbage collection job has the ID of its datastore. `Details` is the retention of a prune job or the
         *     direction of a sync job. `Reason` explains why a job is overdue, paused or skipped, or that it runs too long.
         */
        readonly PbsJobView: {
            readonly type: components["schemas"]["PbsJobType"];
            readonly id: string;
            readonly datastore: string;
            readonly namespace: string;
            readonly schedule: null | string;
            readonly details: null | string;
            readonly status: components["schemas"]["PbsJobStatus"];
            readonly lastResult: null | string;
            /** Format: date-time */
            readonly lastRunAt: null | string;
            /** Format: date-time */
            readonly nextRunAt: null | string;
            readonly reason: null | string;
        };
        /** @description A privilege that the token lacks on an ACL path, and the feature that needs it. */
        readonly PbsMissingPrivilege: {
            readonly privilege: string;
            readonly path: string;
            readonly neededTo: string;
        };
        /** @description The snapshot counts of a namespace, which are null if `Error` is set. The root namespace has an empty name. */
        readonly PbsNamespaceView: {
            readonly name: string;
            readonly error: null | string;
            /** Format: int32 */
            readonly groups: null | number;
            /** Format: int32 */
            readonly snapshots: null | number;
            /** Format: int32 */
            readonly verified: null | number;
            /** Format: int32 */
            readonly failedVerification: null | number;
            /** Format: date-time */
            readonly lastBackupAt: null | string;
        };
        /** @description The certificate that an address presents, and the commands that create a token on the server. */
        readonly PbsProbeResponse: {
            readonly address: string;
            readonly fingerprint: string;
            readonly subject: string;
            readonly publiclyTrusted: boolean;
            readonly setupCommands: readonly string[];
        };
        readonly PbsServerList: {
            readonly items: readonly components["schemas"]["PbsServerView"][];
        };
        readonly PbsServerRequest: {
            /** @description Defaults to the host name. */
            readonly name?: null | string;
            readonly address: string;
            /** @description Null validates the certificate against public CAs. */
            readonly fingerprint?: null | string;
            /** @description USER@REALM!TOKENID:SECRET. A change that keeps the address can omit it. */
            readonly token?: null | string;
            /** @description The server is powered off at times, so neither it nor its storages raise an alert for that. */
            readonly mayBeOffline?: boolean;
        };
        /** @description A connection's settings without the secret, and the commands that grant its missing privileges. */
        readonly PbsServerSettings: {
            readonly name: string;
            readonly address: string;
            readonly fingerprint: null | string;
            readonly tokenId: null | string;
            readonly mayBeOffline: boolean;
            readonly grantCommands: readonly string[];
        };
        /**
         * @description A Proxmox Backup Server. If `Error` is set, its datastores and jobs are unknown. `JobErrors` names the job
         *     types that could not be listed. `Asleep` means that it is unreachable and marked as sometimes powered off.
         */
        readonly PbsServerView: {
            readonly key: string;
            readonly name: string;
            readonly address: string;
            readonly simulated: boolean;
            readonly version: null | string;
            readonly error: null | string;
            /** Format: date-time */
            readonly lastSeenAt: null | string;
            readonly missingPrivileges: readonly components["schemas"]["PbsMissingPrivilege"][];
            readonly datastores: readonly components["schemas"]["PbsDatastoreView"][];
            readonly jobs: readonly components["schemas"]["PbsJobView"][];
            readonly jobErrors: readonly string[];
            readonly asleep: boolean;
        };
        /** @description The newest matching snapshots, and the number of all matches. */
        readonly PbsSnapshotPage: {
            readonly items: readonly components["schemas"]["PbsSnapshotView"][];
            /** Format: int32 */
            readonly total: number;
        };
        /** @description A finished snapshot of a group such as `vm/100`. */
        readonly PbsSnapshotView: {
            readonly group: string;
            /** Format: date-time */
            readonly time: string;
            /** Format: int64 */
            readonly sizeBytes: number;
            readonly verification: components["schemas"]["PbsVerification"];
            /** Format: date-time */
            readonly verifiedAt: null | string;
            readonly protected: boolean;
        };
        /** @enum {string} */
        readonly PbsVerification: "none" | "ok" | "failed";
        /**
         * @description A setting. `Value` is in effect now. `Pending` replaces it, or `PendingDelete` removes it, when the
         *     guest next starts.
         */
        readonly PendingConfigEntry: {
            readonly key: string;
            readonly value: null | string;
            readonly pending: null | string;
            readonly pendingDelete: boolean;
        };
        /** @description A proposed fix. `ApprovalId` is set once a user has opened the proposal. */
        readonly PendingFix: {
            readonly incidentId: string;
            readonly problem: string;
            readonly action: string;
            readonly approvalId: null | string;
        };
        /** @description A guest's notes, and its other settings with Proxmox's keys, sorted by key. Secrets are masked. */
        readonly PendingGuestConfig: {
            readonly notes: null | string;
            readonly entries: readonly components["schemas"]["PendingConfigEntry"][];
        };
        /** @description The guests that were checked recently. The updates of all others are unknown. */
        readonly PendingGuestUpdateList: {
            readonly items: readonly components["schemas"]["PendingGuestUpdates"][];
        };
        /** @description The latest check of a guest for updates. If the counts are null, `Error` has the reason. */
        readonly PendingGuestUpdates: {
            /** Format: int32 */
            readonly vmid: number;
            /** Format: date-time */
            readonly checkedAt: string;
            /** Format: int32 */
            readonly total: null | number;
            /** Format: int32 */
            readonly security: null | number;
            readonly error: null | string;
            /** @description apk or dnf, whose updates only a guest update installs. Null for apt. */
            readonly packageManager: null | string;
        };
        /** @description A resident. If the presence is unknown, the state is null and `reason` gives the reason. */
        readonly PersonView: {
            readonly name: string;
            readonly state: null | components["schemas"]["PresenceState"];
            /** Format: date-time */
            readonly since: null | string;
            readonly reason: null | string;
        };
        /**
         * @description A diff or script in the plan of an ORANGE call. The gate never shortens or redacts it, because either could hide a
         *     command, so the tool must redact the lines that it has read.
         */
        readonly PlanBlock: {
            readonly title: string;
            readonly kind: components["schemas"]["PlanBlockKind"];
            readonly lines: readonly string[];
        };
        /** @enum {string} */
        readonly PlanBlockKind: "diff" | "script";
        /** @description A guest, which need not exist anymore, or another item such as a backup job. */
        readonly PlanSubject: {
            /** @description The name, which can be untrusted text. */
            readonly name: string;
            /**
             * Format: int32
             * @description Null unless it is a guest.
             */
            readonly vmid: null | number;
        };
        /** @description The approval request for a proposed fix. Read and decide it under `/api/approvals`. */
        readonly PlannedFix: {
            readonly approvalId: string;
            /** Format: date-time */
            readonly expiresAt: string;
            readonly description: string;
        };
        /**
         * @description The safety rules that administrators set at run time. Its protections add to those in the configuration, and its
         *     limits replace the configured ones.
         */
        readonly Policy: {
            readonly protected: readonly components["schemas"]["TargetRule"][];
            /** @description Targets under the two-person rule: the user who requests a call cannot approve it. */
            readonly twoPersons: readonly components["schemas"]["TargetRule"][];
            /**
             * Format: int32
             * @description Maximum writes per hour for each model, API key or MCP client on one cluster.
             */
            readonly writesPerHour: number;
            /**
             * Format: int32
             * @description Maximum writes per hour by all runbooks for one incident.
             */
            readonly writesPerIncident: number;
            /**
             * Format: int32
             * @description Maximum approval requests per minute for each user or API key, on all channels together.
             */
            readonly requestsPerMinute: number;
            /**
             * Format: int32
             * @description Minutes until an approval request expires.
             */
            readonly approvalMinutes: number;
        };
        /**
         * @description The safety rules that administrators set at run time. Its protections add to those in the configuration, and its
         *     limits replace the configured ones.
         */
        readonly PolicyInput: {
            readonly protected: readonly components["schemas"]["TargetRuleInput"][];
            /** @description Targets under the two-person rule: the user who requests a call cannot approve it. */
            readonly twoPersons: readonly components["schemas"]["TargetRuleInput"][];
            /**
             * Format: int32
             * @description Maximum writes per hour for each model, API key or MCP client on one cluster.
             */
            readonly writesPerHour: number;
            /**
             * Format: int32
             * @description Maximum writes per hour by all runbooks for one incident.
             */
            readonly writesPerIncident: number;
            /**
             * Format: int32
             * @description Maximum approval requests per minute for each user or API key, on all channels together.
             */
            readonly requestsPerMinute: number;
            /**
             * Format: int32
             * @description Minutes until an approval request expires.
             */
            readonly approvalMinutes: number;
        };
        /** @description The active safety rules. */
        readonly PolicyView: {
            /** @description The policy set by administrators, in the format that PUT accepts. */
            readonly policy: components["schemas"]["Policy"];
            /** @description The protections from the configuration, which can be changed only there. */
            readonly configuredProtected: readonly components["schemas"]["TargetRule"][];
            /** @description The two-person rules from the configuration. */
            readonly configuredTwoPersons: readonly components["schemas"]["TargetRule"][];
            /** @description The nodes or guests on which this server was detected to run. They are also protected. */
            readonly selfProtected: readonly components["schemas"]["TargetRule"][];
            /** @description Changes with any rule or tool. Requests made under another version can no longer run. */
            readonly version: string;
            /** @description The user who set the policy, or null if only the configuration applies. */
            readonly by: null | string;
            /**
             * Format: date-time
             * @description When the policy was set.
             */
            readonly at: null | string;
        };
        readonly PowerCut: {
            /**
             * Format: date-time
             * @description When the UPS was first seen on battery.
             */
            readonly startedAt: string;
            /**
             * Format: date-time
             * @description When the UPS was first seen with power again. Null until then.
             */
            readonly endedAt: null | string;
        };
        /** @description A cluster's power plan, and its open and latest shutdowns, newest first. */
        readonly PowerOverview: {
            readonly plan: null | components["schemas"]["PowerPlanView"];
            /** @description The shutdowns. */
            readonly sequences: readonly components["schemas"]["PowerSequence"][];
            /**
             * Format: uuid
             * @description The shutdown that has powered off the whole cluster, unless a node has run again since.
             */
            readonly powerOffId: null | string;
        };
        /** @enum {string} */
        readonly PowerPlanMode: "reportOnly" | "armed";
        readonly PowerPlanModeRequest: {
            readonly mode: components["schemas"]["PowerPlanMode"];
        };
        /** @description When a power plan acts. The first shutdown condition that is met starts the shutdown, and a low battery always does. */
        readonly PowerPlanSettings: {
            readonly ups: string;
            readonly earlyGuests: null | readonly number[];
            /**
             * Format: int32
             * @default 3
             */
            readonly earlyAfterMinutes: number;
            /**
             * Format: int32
             * @default 40
             */
            readonly shutdownChargePercent: number;
            /**
             * Format: int32
             * @default 10
             */
            readonly shutdownRuntimeMinutes: number;
            /** Format: int32 */
            readonly shutdownAfterMinutes: null | number;
            /**
             * Format: int32
             * @default 5
             */
            readonly startAfterMinutes: number;
            /**
             * Format: int32
             * @default 60
             */
            readonly startChargePercent: number;
            readonly otherUpses: null | readonly string[];
            /** Format: int32 */
            readonly minSupplies: null | number;
        };
        /** @description A power plan under its standing approval. */
        readonly PowerPlanView: {
            readonly mode: components["schemas"]["PowerPlanMode"];
            readonly settings: components["schemas"]["PowerPlanSettings"];
            readonly includeProtected: readonly string[];
            /**
             * Format: int32
             * @description How many of the plan's UPSes the cluster needs.
             */
            readonly requiredUpses: number;
            /** @description The state of the power, and what the plan is waiting for. */
            readonly status: string;
            /** @description Whether a shutdown condition is met, so that arming the plan starts the shutdown. */
            readonly isShutdownDue: boolean;
            /** @description Whether a UPS is on battery, but enough others have mains power, so that no shutdown follows. */
            readonly isCutBridged: boolean;
            /** @description For each UPS, its present readings and when they would lead to a shutdown. */
            readonly forecast: readonly string[];
            /** @description Why the safety gate would refuse the shutdown now, such as the kill switch. Otherwise null. */
            readonly refusal: null | string;
            readonly createdBy: string;
            readonly approvedBy: string;
            /** Format: date-time */
            readonly createdAt: string;
        };
        /** @description What a shutdown of the cluster would do now, and what it depends on. */
        readonly PowerReadiness: {
            readonly settings: components["schemas"]["ShutdownSettings"];
            /** @description The online nodes, in the order in which they are powered off. */
            readonly nodes: readonly components["schemas"]["SequenceNode"][];
            /** @description Their guests, also the stopped ones, by stage. */
            readonly guests: readonly components["schemas"]["SequenceGuest"][];
            readonly protected: readonly components["schemas"]["ProtectedResource"][];
            /** Format: int32 */
            readonly expectedSeconds: number;
            /**
             * Format: int32
             * @description The duration if every guest has to be forced off.
             */
            readonly maxSeconds: number;
            readonly wake: components["schemas"]["WakeAdvice"];
            readonly warnings: readonly string[];
            /** @description Whether some guests are not read yet, so that their stages can be wrong. The next request reads more. */
            readonly isPending: boolean;
            /**
             * Format: int64
             * @description The version of ShutdownSettings PowerReadiness.Settings, for `If-Match`.
             */
            readonly version: number;
        };
        /**
         * @description A shutdown and the start that undoes it. Each change is saved before it is made, so that any later run can continue
         *     in either direction.
         */
        readonly PowerSequence: {
            /** Format: uuid */
            readonly id: string;
            readonly cluster: string;
            /** @description The node that is shut down, or null for the whole cluster. */
            readonly node: null | string;
            readonly state: components["schemas"]["PowerSequenceState"];
            readonly step: null | components["schemas"]["PowerSequenceStep"];
            /**
             * Format: int32
             * @description The stage of the guests that the step began to stop or start last. Null before the first, and in other steps.
             */
            readonly guestStage: null | number;
            /** @description Whether a run is working on the sequence. If not, ShuttingDown and Starting mean interrupted. */
            readonly isRunning: boolean;
            /** @description Whether the power plan requested the latest shutdown. The plan starts only such sequences. */
            readonly isAutomatic: boolean;
            /** @description Whether only the power plan's unimportant guests were stopped so far. */
            readonly isEarlyStop: boolean;
            /** @description Whether the message before the shutdown was sent. */
            readonly isAnnounced: boolean;
            /** @description Whether the cluster had only one node at the latest shutdown. Null in a record of an earlier release. */
            readonly isStandalone: null | boolean;
            /** @description The user who requested the latest shutdown. Null for the power plan. */
            readonly requestedBy: null | string;
            /** Format: date-time */
            readonly startedAt: string;
            /** Format: date-time */
            readonly updatedAt: string;
            /**
             * Format: date-time
             * @description When the power cut that caused the shutdown began.
             */
            readonly outageStartedAt: null | string;
            /** @description The nodes in the order in which they are powered off. */
            readonly nodes: readonly components["schemas"]["SequenceNode"][];
            readonly guests: readonly components["schemas"]["SequenceGuest"][];
            /** @description Whether Jarvis has disarmed HA and must arm it again. */
            readonly isHaDisarmed: boolean;
            /** @description The HA resources whose requested state Jarvis must restore. */
            readonly haStates: readonly components["schemas"]["SavedHaState"][];
            readonly ceph: null | components["schemas"]["SavedCephState"];
            /** @description What went wrong during the shutdown, such as a guest that had to be forced off. */
            readonly shutdownProblems: readonly string[];
            /** @description What did not come back in the latest start. */
            readonly startProblems: readonly string[];
            /** @description The result of the latest run. */
            readonly message: null | string;
        };
        /** @enum {string} */
        readonly PowerSequenceState: "shuttingDown" | "paused" | "off" | "starting" | "incomplete" | "completed";
        /** @enum {string} */
        readonly PowerSequenceStep: "prepare" | "suspendHa" | "stopGuests" | "setCephFlag" | "powerOff" | "wake" | "waitForCeph" | "startGuests" | "restoreSettings" | "runChecks";
        /** @description An arrival or departure. */
        readonly PresenceRow: {
            readonly person: string;
            readonly home: boolean;
            /** Format: date-time */
            readonly at: string;
        };
        /** @description Settings for presence detection. */
        readonly PresenceSettings: {
            readonly on: boolean;
            /**
             * Format: int32
             * @description The retention of the presence history, in days.
             */
            readonly keepDays: number;
            /** @description The node that checks its network for phones, and its cluster; null for none. */
            readonly node: null | string;
            readonly cluster: null | string;
            readonly people: readonly components["schemas"]["Resident"][];
        };
        /** @description Settings for presence detection. */
        readonly PresenceSettingsInput: {
            readonly on?: boolean;
            /**
             * Format: int32
             * @description The retention of the presence history, in days.
             */
            readonly keepDays?: number;
            /** @description The node that checks its network for phones, and its cluster; null for none. */
            readonly node?: null | string;
            readonly cluster?: null | string;
            readonly people?: readonly components["schemas"]["ResidentInput"][];
        };
        /** @enum {string} */
        readonly PresenceState: "home" | "justLeft" | "away" | "justArrived" | "extendedAway";
        readonly ProbeRequest: {
            readonly address: string;
        };
        /**
         * @description The certificate that an address presents, for comparison with the certificate shown on the node. `Version` is
         *     the Proxmox VE version on its login page, or null.
         */
        readonly ProbeResponse: {
            readonly address: string;
            readonly fingerprint: string;
            readonly subject: string;
            readonly issuer: string;
            readonly names: readonly string[];
            /** Format: date-time */
            readonly notBefore: string;
            /** Format: date-time */
            readonly notAfter: string;
            readonly publiclyTrusted: boolean;
            readonly version: null | string;
            readonly tokenSetup: components["schemas"]["TokenSetup"];
        };
        /** @description One thing that is wrong: all alerts and incidents with the same cause. Its text is made when it is read. */
        readonly Problem: {
            /** @description The ID of the problem's first alert. A problem that returns within minutes keeps it. */
            readonly id: string;
            /** @description The cluster's key, `_pbs` for a backup server, or null for Jarvis itself. */
            readonly cluster: null | string;
            /** @description Warning or critical. */
            readonly level: components["schemas"]["HealthLevel"];
            readonly kind: string;
            readonly target: string;
            /** @description A short statement without a final period. The only untrusted text in it is the name of an app. */
            readonly title: string;
            /** @description The title for a place that already names the target, such as "Offline". */
            readonly shortTitle?: null | string;
            /** @description The most specific description. May contain untrusted text. */
            readonly summary: string;
            /** @description The summaries of the other alerts with the same cause. */
            readonly related: readonly string[];
            /** @description The target, followed by the other affected resources. int Problem.AffectedCount is the total. */
            readonly affected: readonly components["schemas"]["AffectedResource"][];
            /** Format: int32 */
            readonly affectedCount: number;
            /** @description The cause that the diagnosis found without a language model. */
            readonly cause: null | string;
            /** @description A cause that a language model suggested. It is always labeled as model output. */
            readonly modelCause: null | string;
            /** @description The measurements and facts that raised the problem. */
            readonly evidence: readonly components["schemas"]["Evidence"][];
            /** @description The mount points of a guest that are, or will be, too full. The guest chooses them. */
            readonly fileSystems?: null | readonly string[];
            /** @description The Proxmox task whose log shows the problem. */
            readonly taskId: null | string;
            readonly fix: components["schemas"]["ProblemFix"];
            /**
             * Format: date-time
             * @description When the problem last began. Null for a fault that has no alert.
             */
            readonly since: null | string;
            /** Format: date-time */
            readonly resolvedAt: null | string;
            /** @description Why the problem ended without a recovery, such as "No longer monitored". */
            readonly closedReason?: null | string;
            /** @description Why the problem cannot be measured now. It stays open until a new measurement ends it. */
            readonly notChecked: null | string;
            readonly acknowledgedBy: null | string;
            readonly acknowledgeReason: null | string;
            /**
             * Format: date-time
             * @description Set only while the silence lasts.
             */
            readonly silencedUntil: null | string;
            /** @description Null if the autonomy level set the silence. */
            readonly silencedBy: null | string;
            readonly silenceReason: null | string;
            /** @description The leading alert. A problem with neither an alert nor an incident cannot be acknowledged or silenced. */
            readonly alertId: null | string;
            /** @description The incident that holds the diagnosis and the fix. */
            readonly incidentId: null | string;
        };
        readonly ProblemDetails: {
            readonly type?: null | string;
            readonly title?: null | string;
            /** Format: int32 */
            readonly status?: null | number;
            readonly detail?: null | string;
            readonly instance?: null | string;
            readonly code: string;
            readonly traceId: string;
        };
        /** @description One step in the history of a problem. `Actor` is the user who took it. */
        readonly ProblemEvent: {
            /** Format: date-time */
            readonly at: string;
            readonly summary: string;
            readonly actor: null | string;
        };
        /** @description What to do about a problem. */
        readonly ProblemFix: {
            /** @description Who acts next. */
            readonly state: components["schemas"]["ProblemFixState"];
            /** @description The proposed, running or applied fix, in the imperative. Null for a manual fix. */
            readonly action: null | string;
            /** @description Why no fix runs, or why it needs approval. */
            readonly note: null | string;
            /** @description What a user can do about this kind of problem. */
            readonly advice: string;
            /** @description Other actions that help. Users run them under their own account. */
            readonly offers: readonly components["schemas"]["ProposedCall"][];
            /** @description Commands that fix the problem or show its cause, with the real names filled in. */
            readonly commands: readonly components["schemas"]["FixCommand"][];
        };
        /** @enum {string} */
        readonly ProblemFixState: "manual" | "planning" | "proposed" | "running" | "verifying" | "applied";
        /** @description A problem with its history, oldest first. */
        readonly ProblemHistory: {
            readonly problem: components["schemas"]["Problem"];
            readonly events: readonly components["schemas"]["ProblemEvent"][];
        };
        /** @description Problems, worst first. `Count` is the total, and `Error` is why the list may be incomplete. */
        readonly ProblemPage: {
            readonly items: readonly components["schemas"]["Problem"][];
            /** Format: int32 */
            readonly count: number;
            readonly error: null | string;
        };
        /** @description A tool call with its JSON arguments and a description in the imperative. */
        readonly ProposedCall: {
            readonly tool: string;
            readonly arguments: string;
            readonly description: string;
            /** @description Where the description refers to guests. For the monitor's own use. */
            readonly mentions?: null | string;
        };
        /** @description A protected node or guest that a shutdown or reboot affects. */
        readonly ProtectedResource: {
            /** @description The entry for `include_protected`, such as `guest/100`. */
            readonly id: string;
            /** @description The node itself, or the guest's node. */
            readonly node: string;
            /** @description A sentence that names the target. */
            readonly reason: string;
            /** @description False for a stopped guest, which does not have to be included now. */
            readonly isRunning: boolean;
        };
        /**
         * @description A provider with its defaults. Only a hosted one has a `keyPage`, where a user creates an API key. `models` are its current
         *     models with a built-in price, the default first.
         */
        readonly ProviderPresetView: {
            readonly id: string;
            readonly label: string;
            readonly kind: components["schemas"]["ModelKind"];
            readonly name: null | string;
            readonly address: null | string;
            readonly keyPage: null | string;
            readonly models: readonly components["schemas"]["AvailableModel"][];
        };
        /** @description The choices for a guest on a node. A list that could not be read is incomplete and named in `Unread`. */
        readonly ProvisioningChoices: {
            /** Format: int32 */
            readonly nextVmid: null | number;
            readonly storages: readonly components["schemas"]["StorageOption"][];
            readonly bridges: readonly components["schemas"]["BridgeOption"][];
            readonly templates: readonly components["schemas"]["MediaOption"][];
            readonly isos: readonly components["schemas"]["MediaOption"][];
            readonly images: readonly components["schemas"]["MediaOption"][];
            readonly vmTemplates: readonly components["schemas"]["VmTemplateOption"][];
            readonly unread: readonly components["schemas"]["UnreadOption"][];
            readonly operatingSystems: readonly components["schemas"]["OperatingSystemOption"][];
            /** @description The volume IDs of the ISO images with VirtIO drivers for Windows, highest version first. */
            readonly driverIsos: readonly string[];
        };
        /** @description An address in Proxmox's own web UI. Null for a simulated cluster, which has none. */
        readonly ProxmoxLink: {
            readonly url: null | string;
        };
        /** @description What a tool reads back, or the reason why it cannot. */
        readonly ReadBackDeclaration: {
            readonly kind: components["schemas"]["ReadBackKind"];
            readonly description: string;
        };
        /**
         * @description Whether a tool above GREEN reads its effect back.
         * @enum {string}
         */
        readonly ReadBackKind: "readBack" | "noReadBack" | "changesNothing";
        /** @description One or more sentences of the reason why no fix is running. */
        readonly ReasonPart: {
            /** @description The sentences. */
            readonly text: string;
            /**
             * @description Whether they say what to do, so that a text with advice of its own can leave them out.
             * @default false
             */
            readonly isAdvice?: boolean;
            /** @description Where the text refers to guests. For the monitor's own use. */
            readonly mentions?: null | string;
        };
        /** @description A risk that a health check has found. Unlike an alert, it does not mean that something is broken. */
        readonly Recommendation: {
            /** @description A unique ID of 1 to 64 characters that is never reused. */
            readonly id: string;
            /** @description The type of recommendation, such as `no-backup`. */
            readonly kind: string;
            readonly cluster: string;
            /** @description `cluster`, `node/NAME`, `storage/ID` or `guest/VMID`. */
            readonly target: string;
            /** @description A one-sentence description for users. */
            readonly summary: string;
            /** @description Where the summary refers to guests. For the monitor's own use. */
            readonly mentions?: null | string;
            readonly guests?: null | components["schemas"]["RecommendationGuests"];
            /** @description The evidence for the recommendation. */
            readonly evidence: readonly components["schemas"]["Evidence"][];
            /** @description The kind of recommendation in a few words. Null for a kind that this version does not know. */
            readonly title: null | string;
            /** @description Why the recommendation matters. Null for a kind that this version does not know. */
            readonly impact: null | string;
            /** @description How to fix the recommendation. Null for a kind that this version does not know. */
            readonly fix: null | string;
            /** @description Recommendations with one remedy have the same group, and are shown together. */
            readonly group: null | string;
            /**
             * Format: int32
             * @description The priority, from 1 (highest) to 9 (lowest).
             */
            readonly rank: number;
            readonly proposal: null | components["schemas"]["ProposedCall"];
            /** @description The fixes of a recommendation that needs several, one for each guest or disk. ProposedCall? Recommendation.Proposal is then null. */
            readonly proposals: readonly components["schemas"]["ProposedCall"][];
            /** @description Commands that fix the recommendation or show its cause, with the real names filled in. */
            readonly commands: readonly components["schemas"]["FixCommand"][];
            readonly state: components["schemas"]["RecommendationState"];
            /** Format: date-time */
            readonly foundAt: string;
            /**
             * Format: date-time
             * @description When a later health check last changed the recommendation. Null if none has.
             */
            readonly updatedAt?: null | string;
            readonly by: null | string;
            /** @description The reason given for dismissing the recommendation. */
            readonly reason: null | string;
        };
        /** @description A decision on a recommendation. The reason for a dismissal is stored. */
        readonly RecommendationDecision: {
            readonly state: components["schemas"]["RecommendationState"];
            readonly reason?: null | string;
        };
        /** @description The guests that one recommendation sums up. `Count` can exceed the number of listed VMIDs. */
        readonly RecommendationGuests: {
            /** Format: int32 */
            readonly count: number;
            readonly vmids: readonly number[];
        };
        /**
         * @description The unfixed recommendations, most important first, and each cluster's latest report. `lastCheckAt` is when the last health
         *     check finished, or null before the first.
         */
        readonly RecommendationPage: {
            readonly items: readonly components["schemas"]["Recommendation"][];
            /** Format: date-time */
            readonly lastCheckAt: null | string;
            readonly reports: readonly components["schemas"]["HealthScanReport"][];
        };
        /** @enum {string} */
        readonly RecommendationState: "new" | "accepted" | "dismissed" | "fixed";
        /** @description New recovery codes, which are shown only once. Empty if the existing codes stay valid. */
        readonly RecoveryCodesResponse: {
            readonly recoveryCodes: readonly string[];
        };
        /** @enum {string} */
        readonly RecoveryFix: "addToHa" | "createReplicationJob" | "runReplication" | "moveDisk";
        /** @description The state of the recovery key. */
        readonly RecoveryKeyStatus: {
            /** @description Identifies the key without revealing it. Null until the key is first shown or used. */
            readonly id: null | string;
            /** @description Whether an administrator has confirmed that the key is stored. */
            readonly stored: boolean;
            /** @description Whether the key exists but is not stored. */
            readonly needsReminder: boolean;
        };
        /** @description The recovery key with its ID. */
        readonly RecoveryKeyView: {
            readonly id: string;
            readonly key: string;
        };
        /** @enum {string} */
        readonly RecoveryOutcome: "down" | "unknown" | "restarts" | "stopped";
        /** @description A setting that refers to an object, and what the object's removal does to it. */
        readonly ReferenceView: {
            readonly setting: string;
            readonly effect: string;
        };
        readonly RefreshAppsRequest: {
            /** Format: int32 */
            readonly vmid: number;
            readonly cluster?: null | string;
        };
        /** @description One run of a runbook for an incident. The audit ID identifies the tool call and its result. */
        readonly RemediationAttempt: {
            /** Format: date-time */
            readonly at: string;
            readonly runbook: string;
            readonly auditId: null | string;
            readonly outcome: null | string;
            /** @description The idempotency key of the call. Sending it again returns the earlier call instead of repeating it. */
            readonly key: null | string;
            /** Format: date-time */
            readonly endedAt: null | string;
        };
        /** @description `Id` is a value of the parameter `alsoDelete`. */
        readonly RemovalOption: {
            readonly id: string;
            readonly description: string;
        };
        /** @description Thresholds to test against the history of one target. Omitted values default to the target's current thresholds. */
        readonly ReplayRequest: {
            readonly cluster?: null | string;
            readonly target: string;
            readonly measure: string;
            readonly limit?: null | components["schemas"]["AlertThresholdInput"];
            /** Format: int32 */
            readonly days?: null | number;
        };
        /** @description A replication job. `Schedule` is in words, and `Detail` is the error or why the state is unknown. */
        readonly ReplicationJobView: {
            readonly id: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly name: null | string;
            readonly source: null | string;
            readonly target: null | string;
            readonly schedule: string;
            readonly state: components["schemas"]["ReplicationState"];
            /** Format: date-time */
            readonly lastSyncAt: null | string;
            /** Format: date-time */
            readonly nextSyncAt: null | string;
            readonly detail: null | string;
        };
        /**
         * @description Declared from worst to best.
         * @enum {string}
         */
        readonly ReplicationState: "failed" | "unknown" | "overdue" | "disabled" | "removing" | "waiting" | "running" | "ok";
        /** @description A node, and why it cannot receive a replica; null if it can. */
        readonly ReplicationTarget: {
            readonly node: string;
            readonly obstacle: null | string;
        };
        /** @description A resident and the sources of their presence. */
        readonly Resident: {
            readonly name: string;
            /** @description A Home Assistant `person` or `device_tracker` entity; null for none. */
            readonly entity: null | string;
            /** @description The IP address of the resident's phone on the node's network; null for none. */
            readonly phone: null | string;
            /** @description The resident's face name in Frigate; null to use the resident's name. */
            readonly face: null | string;
        };
        /** @description A resident and the sources of their presence. */
        readonly ResidentInput: {
            readonly name: string;
            /** @description A Home Assistant `person` or `device_tracker` entity; null for none. */
            readonly entity?: null | string;
            /** @description The IP address of the resident's phone on the node's network; null for none. */
            readonly phone?: null | string;
            /** @description The resident's face name in Frigate; null to use the resident's name. */
            readonly face?: null | string;
        };
        /** @description A restore test. `Vmid` and `Name` are those of the guest whose backup was tested. */
        readonly RestoreDrill: {
            readonly id: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly type: components["schemas"]["GuestType"];
            readonly volume: string;
            /** Format: date-time */
            readonly backupAt: null | string;
            readonly node: string;
            readonly storage: string;
            /** Format: int32 */
            readonly temporaryVmid: number;
            /** Format: date-time */
            readonly startedAt: string;
            /** Format: date-time */
            readonly finishedAt: null | string;
            /** Format: double */
            readonly restoreSeconds: null | number;
            /** Format: double */
            readonly bootSeconds: null | number;
            readonly result: components["schemas"]["RestoreDrillResult"];
            readonly message: string;
            readonly cleanup: components["schemas"]["RestoreDrillCleanup"];
            readonly cleanupMessage: null | string;
        };
        /** @enum {string} */
        readonly RestoreDrillCleanup: "pending" | "removed" | "skipped";
        /** @description Restore tests, newest first. */
        readonly RestoreDrillList: {
            readonly items: readonly components["schemas"]["RestoreDrill"][];
        };
        /** @enum {string} */
        readonly RestoreDrillResult: "running" | "passed" | "failed" | "inconclusive" | "interrupted";
        readonly ResultCell: Hubs.ResultCell;
        readonly ResultResource: Hubs.ResultResource;
        readonly ResultRow: Hubs.ResultRow;
        readonly ResultSection: Hubs.ResultSection;
        readonly ResultSectionKind: Hubs.ResultSectionKind;
        readonly ResultView: Hubs.ResultView;
        /** @description The progress of a rolling update. It is saved before every step, so that another run can continue it. */
        readonly RollingUpdate: {
            /** Format: uuid */
            readonly id: string;
            readonly cluster: string;
            readonly state: components["schemas"]["RollingUpdateState"];
            /** @description The user who requested the latest run. */
            readonly requestedBy: null | string;
            /**
             * Format: uuid
             * @description The ID of that user's account. Null in the records of earlier releases.
             */
            readonly requesterId: null | string;
            /** Format: date-time */
            readonly startedAt: string;
            /** Format: date-time */
            readonly updatedAt: string;
            /** @description The audit IDs of the first run and of each run that resumed it. */
            readonly auditIds: readonly string[];
            readonly choices: components["schemas"]["RollingUpdateChoices"];
            /** @description The nodes in the order in which they are updated. */
            readonly nodes: readonly components["schemas"]["RollingUpdateNode"][];
            /** @description Why the update is not running, and the state in which it left the cluster. */
            readonly message: null | string;
        };
        /** @description The arguments of `rolling_update` that also apply when it is resumed. */
        readonly RollingUpdateChoices: {
            readonly upgrade: boolean;
            readonly onlyIfNeeded: boolean;
            readonly allowShutdown: boolean;
            /** @default true */
            readonly reboot: boolean;
            /** @default false */
            readonly securityOnly: boolean;
            /** @default false */
            readonly skipFailedRepositories: boolean;
        };
        /** @description Rolling updates, newest first. */
        readonly RollingUpdateList: {
            readonly items: readonly components["schemas"]["RollingUpdate"][];
        };
        /** @description One node of a rolling update. */
        readonly RollingUpdateNode: {
            readonly name: string;
            readonly state: components["schemas"]["RollingUpdateNodeState"];
            readonly step: null | components["schemas"]["RollingUpdateStep"];
            /** @description The VMIDs of the guests that are migrated away and back. */
            readonly migratedGuests: readonly number[];
            /** @description The VMIDs of the guests that cannot migrate and shut down with the node. */
            readonly shutDownGuests: readonly number[];
            readonly upgradeStarted: boolean;
            /** @description Whether the node may lack updates of Proxmox VE because of its repositories. The notes say why. */
            readonly incomplete: boolean;
            /** @description Whether the node, or its upgrade, had to be left out. False for a protected node. */
            readonly omitted: boolean;
            readonly needsReboot: boolean;
            /** Format: date-time */
            readonly rebootRequestedAt: null | string;
            /** @description The results of the finished steps, or the reason why the node is skipped. */
            readonly notes: readonly string[];
            /** @description How to update a skipped node by hand. */
            readonly manualSteps: readonly string[];
        };
        /** @enum {string} */
        readonly RollingUpdateNodeState: "pending" | "inProgress" | "done" | "skipped";
        /** @enum {string} */
        readonly RollingUpdateState: "running" | "pausing" | "paused" | "stopped" | "failed" | "interrupted" | "completed";
        /** @enum {string} */
        readonly RollingUpdateStep: "check" | "drain" | "upgrade" | "reboot" | "return";
        readonly RunEvent: Hubs.RunEvent;
        /** @description The progress of a run. `Share` is the completed fraction from 0 to 1, or null if unknown. */
        readonly RunProgress: {
            readonly text: string;
            /** Format: double */
            readonly share: null | number;
            /** @description Whether the text says how much is done, such as "2 of 3", so that a percentage would add nothing. */
            readonly hasAmount?: boolean;
            /** @description The text without its label, such as "Step 2 of 3." Absent if the text has no label. */
            readonly unlabeledText?: null | string;
            readonly step?: null | components["schemas"]["RunStep"];
        };
        readonly RunResult: Hubs.RunResult;
        /** @description The two parts of a run's progress or error, for a display that already names the operation. */
        readonly RunStep: {
            /** @description What the run is doing, such as "Starting web (100)". */
            readonly operation: string;
            /** @description The progress or error of the operation. Null if there is nothing to add. */
            readonly detail: null | string;
        };
        /** @description What a run did, derived from the results of its targets. Every report of the run is rendered from it. */
        readonly RunSummary: {
            /** @description How the run ended. */
            readonly result: components["schemas"]["RunResult"];
            /** @description Such as "Migrated 4 of 5 guests". Null if no target is known to have its change. */
            readonly headline: null | string;
            /** @description The result of each target. A long list keeps the worst, and one of each outcome. Empty for a job, which has a report. */
            readonly targets: readonly components["schemas"]["TargetResult"][];
            /**
             * Format: int32
             * @description The number of targets that `targets` leaves out.
             */
            readonly omittedTargets?: number;
        };
        /** @description A running call. `isOwnRun` is true if the current caller started it. */
        readonly RunView: {
            readonly auditId: string;
            readonly tool: string;
            readonly targets: string;
            readonly tier: components["schemas"]["Tier"];
            readonly actor: string;
            readonly isOwnRun: boolean;
            /** Format: date-time */
            readonly at: string;
            readonly progress: null | components["schemas"]["RunProgress"];
            /** @description The action in the imperative, such as "Start immich (111)". */
            readonly title: string;
        };
        /** @description An unsaved runbook that repeats the tool calls with which a user fixed an incident. */
        readonly RunbookDraft: {
            readonly incident: string;
            readonly cluster: string;
            readonly summary: string;
            readonly tools: readonly string[];
            readonly yaml: string;
        };
        /** @description An error in a runbook. Lines start at 1. */
        readonly RunbookError: {
            /** Format: int32 */
            readonly line: number;
            readonly message: string;
        };
        /** @description The result of a dry run. */
        readonly RunbookPlan: {
            /** @description The reason why the runbook would do nothing, or null if it would run. */
            readonly hindered: null | string;
            readonly call: null | components["schemas"]["ProposedCall"];
            /** @description The gate's verdict for the current user. */
            readonly verdict: null | string;
            /** @description The reason for the verdict. */
            readonly reason: null | string;
            readonly plan: null | components["schemas"]["ShownPlan"];
            /** @description The facts that the call is based on. */
            readonly evidence: readonly components["schemas"]["Evidence"][];
        };
        readonly RunbookPreview: {
            /** @description If there are any, the other lists are empty. */
            readonly errors: readonly components["schemas"]["RunbookError"][];
            /** @description The runbook's steps. */
            readonly steps: readonly components["schemas"]["CustomRunbookStep"][];
            /** @description The newest incidents that match the trigger, at most 25. */
            readonly matches: readonly components["schemas"]["RunbookPreviewMatch"][];
            /**
             * Format: int32
             * @description The number of incidents that match the trigger.
             */
            readonly matchCount: number;
            /**
             * Format: int32
             * @description The number of incidents that were searched, at most 500.
             */
            readonly incidentCount: number;
            /** @description Likely mistakes that do not prevent saving, such as a tag that no guest has. */
            readonly warnings?: null | readonly components["schemas"]["RunbookError"][];
        };
        /** @description An incident that matches a runbook's trigger, and whether the runbook's conditions were met. */
        readonly RunbookPreviewMatch: {
            readonly incident: string;
            readonly cluster: string;
            readonly name: string;
            /** Format: date-time */
            readonly openedAt: string;
            readonly result: components["schemas"]["RunbookPreviewResult"];
            readonly reason: null | string;
        };
        /** @enum {string} */
        readonly RunbookPreviewResult: "wouldRun" | "wouldNotRun" | "unknown";
        /** @description Enables or disables a runbook in a cluster. */
        readonly RunbookRequest: {
            readonly enabled: boolean;
            readonly cluster?: null | string;
        };
        /** @description One attempt of a runbook. The incident has the details. */
        readonly RunbookRun: {
            readonly incident: string;
            readonly target: string;
            readonly name: string;
            /** Format: date-time */
            readonly at: string;
            readonly auditId: null | string;
            readonly outcome: null | string;
            readonly resolved: boolean;
        };
        /**
         * @description The result of starting a runbook manually. It either runs under the audit ID or waits for the approval. `reason`
         *     is the reason for the verdict.
         */
        readonly RunbookStarted: {
            readonly verdict: string;
            readonly reason: string;
            readonly auditId: string;
            readonly approvalId: null | string;
        };
        /** @description The target of a manually started runbook. */
        readonly RunbookTarget: {
            readonly target: string;
            readonly cluster?: null | string;
        };
        /** @description A runbook with its settings in one cluster and its recent runs, newest first. */
        readonly RunbookView: {
            readonly name: string;
            readonly summary: string;
            /** @description The kind of alert that the runbook fixes. */
            readonly alertKind: string;
            readonly tool: string;
            /**
             * Format: int32
             * @description The lowest autonomy level at which the runbook runs without approval. 2 means that it always needs approval.
             */
            readonly needs: number;
            /** Format: int32 */
            readonly level: number;
            readonly enabled: boolean;
            /** Format: double */
            readonly coolDownSeconds: number;
            readonly runs: readonly components["schemas"]["RunbookRun"][];
        };
        /** @description Ceph before the shutdown. `IsNooutChanged` is true while Jarvis must still clear the flag. */
        readonly SavedCephState: {
            /** Format: int32 */
            readonly upOsds: number;
            readonly isNooutChanged: boolean;
        };
        /** @description The requested state of an HA resource before the shutdown. */
        readonly SavedHaState: {
            readonly sid: string;
            readonly state: string;
        };
        readonly SceneCall: {
            readonly label: string;
            readonly call: components["schemas"]["ProposedCall"];
        };
        readonly SceneLink: {
            readonly label: string;
            readonly path: string;
        };
        /** @description The scenes. There are none unless a demo is running with `Demo:Showcase`. */
        readonly SceneList: {
            readonly items: readonly components["schemas"]["SceneView"][];
        };
        /** @description How far a scene has got, as the product's own records show it. */
        readonly SceneProgress: {
            /** @description Who acts next. */
            readonly state: components["schemas"]["SceneState"];
            /**
             * Format: int32
             * @description The index of the current stage. After the last one, the number of stages.
             */
            readonly stage: number;
            /** @description What is happening, or the result. May contain untrusted text. */
            readonly message: string;
            /** @description The indexes of the stages that have not run, although the scene may be past them. */
            readonly skipped: readonly number[];
            readonly link: null | components["schemas"]["SceneLink"];
            readonly call: null | components["schemas"]["SceneCall"];
            /** @description The incident whose fix awaits the user's approval. */
            readonly incidentToReview: null | string;
            /** @description Whether the user should now end the power cut. */
            readonly canRestorePower: boolean;
        };
        /** @enum {string} */
        readonly SceneState: "playing" | "waiting" | "done" | "stopped";
        /** @description A scene of the demo. `Progress` is null until it is started. */
        readonly SceneView: {
            readonly id: string;
            readonly title: string;
            readonly summary: string;
            readonly stages: readonly string[];
            readonly progress: null | components["schemas"]["SceneProgress"];
        };
        readonly ScheduleList: {
            readonly items: readonly components["schemas"]["ScheduleView"][];
        };
        /** @description How a time or schedule was read. */
        readonly SchedulePreview: {
            /** @description Text that is read as the same timing. For a backup job, the Proxmox calendar event. */
            readonly schedule: string;
            /** @description The timing in words. */
            readonly description: string;
            /** @description The time zone of the description. */
            readonly timeZone: string;
            /** @description The next runs, at most five. */
            readonly upcoming: readonly string[];
        };
        readonly ScheduleRunList: {
            readonly items: readonly components["schemas"]["ScheduleRunView"][];
        };
        /** @enum {string} */
        readonly ScheduleRunStatus: "running" | "succeeded" | "failed" | "refused" | "missed" | "unknown" | "partlyDone" | "nothingToDo";
        readonly ScheduleRunView: {
            /** Format: int64 */
            readonly id: number;
            readonly scheduleId: string;
            readonly cluster: string;
            readonly tool: string;
            readonly targets: string;
            /** Format: date-time */
            readonly dueAt: string;
            /** Format: date-time */
            readonly finishedAt: null | string;
            readonly status: components["schemas"]["ScheduleRunStatus"];
            readonly message: null | string;
            readonly auditId: null | string;
            /**
             * Format: date-time
             * @description Set while a run with the status running has not started: the time at which it gives up.
             */
            readonly waitingUntil: null | string;
            /** @description Names the guests that the run left out. The message includes it. */
            readonly warning: null | string;
        };
        readonly ScheduleUpdateRequest: {
            readonly paused: boolean;
        };
        /** @description A tool call that runs once or repeatedly under a standing approval. */
        readonly ScheduleView: {
            readonly id: string;
            readonly tool: string;
            readonly args: components["schemas"]["JsonElement"];
            /** @description Cron expressions, separated by semicolons, or the time of the single run. */
            readonly schedule: string;
            readonly timeZone: string;
            /**
             * Format: date-time
             * @description Null while the schedule is paused, and after its last run.
             */
            readonly nextRunAt: null | string;
            readonly lastRun: null | components["schemas"]["ScheduleRunView"];
            /** @description The timing in words, such as "every day at 02:00". */
            readonly description: string;
            /** @description The next runs, at most five. */
            readonly upcoming: readonly string[];
            readonly cluster: string;
            /** @description The names of the targets. Those of a selector are as of the last run. */
            readonly targets: string;
            /** @description The guests, nodes and storages that the schedule acts on, such as `guest/100`. */
            readonly resources?: null | readonly string[];
            readonly paused: boolean;
            /** @description Why the schedule is paused and cannot be resumed, such as a deleted account. Otherwise null. */
            readonly pausedReason: null | string;
            /** @description Whether the caller's account created the schedule. */
            readonly isOwn: boolean;
            readonly createdBy: string;
            readonly approvedBy: string;
            /** Format: date-time */
            readonly createdAt: string;
        };
        /** @description What a scope matches now, and the names that it can list. */
        readonly ScopePreview: {
            /**
             * Format: int32
             * @description The number of guests in the scope.
             */
            readonly guests: number;
            /** @description The entries that match nothing, and the clusters that could not be searched. */
            readonly warnings: readonly string[];
            /** @description All clusters, and the nodes, pools and tags in the clusters that the scope lists. */
            readonly names: components["schemas"]["AccessScope"];
        };
        /**
         * @description The API of a search engine.
         * @enum {string}
         */
        readonly SearchEngineKind: "searXng" | "brave";
        /** @description A search engine. Its API key is never returned. */
        readonly SearchEngineView: {
            /** @description The engine's API. */
            readonly engine: components["schemas"]["SearchEngineKind"];
            /** @description Its URL. */
            readonly address: string;
            /** @description Whether an API key is sent. */
            readonly hasKey: boolean;
            /** @description It is set in the configuration, and cannot be changed through the API. */
            readonly configured: boolean;
            /** @description Its latest request succeeded. False if none was sent since Jarvis started. */
            readonly isWorking: boolean;
            /** @description Why its latest request failed. */
            readonly lastError: null | string;
        };
        /** @description A tool, page, settings section or manual section that matches a search. */
        readonly SearchResultView: {
            /** @description The kind of the result. */
            readonly kind: components["schemas"]["CapabilityKind"];
            /** @description A tool's name, or the link of any other result. */
            readonly id: string;
            /** @description The name for users. */
            readonly title: string;
            /** @description A tool's description, a section's settings, or the manual's opening passage in Markdown. */
            readonly summary: string;
            /** @description The path in the web UI. */
            readonly link: null | string;
            /**
             * Format: double
             * @description From 0 to 1.
             */
            readonly score: number;
        };
        readonly SecondFactorPolicyRequest: {
            readonly requiredRoles: readonly components["schemas"]["AccountRole"][];
            readonly operatorPasskeyApproval: boolean;
            readonly password: string;
        };
        /** @description The second-factor rules. */
        readonly SecondFactorPolicyView: {
            /** @description The roles that must have a second factor. */
            readonly requiredRoles: readonly components["schemas"]["AccountRole"][];
            /** @description Whether operators can approve ORANGE calls with a passkey. */
            readonly operatorPasskeyApproval: boolean;
            /** @description The accounts that have a second factor. */
            readonly enrolledUsers: readonly string[];
        };
        /** @description The second factors of the signed-in user. */
        readonly SecondFactorsView: {
            /** @description Whether an authenticator app is set up. */
            readonly totp: boolean;
            /** @description The passkeys, oldest first. */
            readonly passkeys: readonly components["schemas"]["PasskeyView"][];
            /**
             * Format: int32
             * @description The number of unused recovery codes.
             */
            readonly recoveryCodesLeft: number;
            /** @description Whether the user's role requires a second factor. */
            readonly required: boolean;
            /** @description Whether the user can approve ORANGE calls with a passkey. */
            readonly passkeyApproval: boolean;
        };
        readonly SecretRequest: {
            /** @description The name of the tool's SecretText argument, in snake_case. */
            readonly argument: string;
            /** @description The label of its field, such as "Password". */
            readonly label: string;
        };
        /** @description A sensor's averages over time. Null means unknown. */
        readonly SensorHistory: {
            readonly times: readonly string[];
            readonly values: readonly (null | number)[];
        };
        /**
         * @description Fans are measured in RPM, power in watts, and the other kinds in degrees Celsius.
         * @enum {string}
         */
        readonly SensorKind: "cpu" | "nvme" | "disk" | "other" | "fan" | "power";
        /** @description A hardware sensor of a node. */
        readonly SensorReading: {
            /** @description Unique on the node, and stable across reboots. */
            readonly id: string;
            /** @description What the sensor measures. */
            readonly kind: components["schemas"]["SensorKind"];
            /** @description The display name. */
            readonly name: string;
            /**
             * Format: double
             * @description Null if the sensor was not read.
             */
            readonly value: null | number;
            readonly state: components["schemas"]["SensorState"];
            readonly limits: null | components["schemas"]["TemperatureLimits"];
        };
        /** @enum {string} */
        readonly SensorState: "unknown" | "ok" | "noLimit" | "warning" | "critical" | "idle" | "unused" | "stopped";
        /** @description A guest as it was before a shutdown, and what Jarvis has changed. */
        readonly SequenceGuest: {
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly node: string;
            readonly type: components["schemas"]["GuestType"];
            /**
             * Format: int32
             * @description Stage 1 stops first and starts last. The guests of a stage stop together.
             */
            readonly stage: number;
            readonly wasRunning: boolean;
            /** @description The storages that the guest provides to the nodes. */
            readonly servedStorages: readonly string[];
            readonly servesDns: boolean;
            /** @description The storages that hold the guest's disks. */
            readonly storages: readonly string[];
            readonly runsJarvis: boolean;
            /** @description Whether Jarvis needs the guest to the end, so that its node stops it. */
            readonly stopsWithNode: boolean;
            /**
             * Format: int32
             * @description The seconds after which the guest is forced off.
             */
            readonly timeoutSeconds: number;
            /** Format: int32 */
            readonly startDelaySeconds: number;
            /** @description The original "Start at boot". Null if the configuration could not be read. */
            readonly startAtBoot: null | boolean;
            readonly isStartAtBootChanged: boolean;
            readonly isStopRequested: boolean;
            /** @description Whether a finished start has dealt with the guest. A later start leaves it alone. */
            readonly isRestored: boolean;
            /** @description Differs for a later guest with the same VMID. */
            readonly identity: null | string;
        };
        /** @description A node of a shutdown. */
        readonly SequenceNode: {
            readonly name: string;
            /** @description The Wake-on-LAN address, which cannot be read from Proxmox once all nodes are off. */
            readonly mac: null | string;
            readonly runsJarvis: boolean;
            /**
             * Format: date-time
             * @description Null again once the node is back.
             */
            readonly powerOffRequestedAt: null | string;
            /** @description Whether the node did not answer the request to power off, so that it can still be on. */
            readonly isPowerOffUnconfirmed: boolean;
            /** @description Whether the node was seen running after the latest power-off, which then explains no later outage. */
            readonly isOnAgain: boolean;
            /** @description Whether the node did not come back in the latest start. */
            readonly isMissing: boolean;
        };
        readonly ServiceCheckChange: {
            /** Format: date-time */
            readonly at: string;
            readonly status: components["schemas"]["ServiceCheckStatus"];
            readonly message: string;
        };
        /** @description Hourly results, oldest first, and status changes, newest first. */
        readonly ServiceCheckHistory: {
            readonly hours: readonly components["schemas"]["ServiceCheckHour"][];
            readonly changes: readonly components["schemas"]["ServiceCheckChange"][];
        };
        /** @description The number of results in one hour, and the average duration of those that passed. */
        readonly ServiceCheckHour: {
            /** Format: date-time */
            readonly start: string;
            /** Format: int32 */
            readonly passed: number;
            /** Format: int32 */
            readonly failed: number;
            /** Format: int32 */
            readonly unknown: number;
            /** Format: double */
            readonly averageMs: null | number;
        };
        /** @description A check and its latest result. Only administrators get `Settings`, because a URL can hold a token. */
        readonly ServiceCheckItem: {
            readonly id: string;
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly guestName: null | string;
            readonly name: string;
            readonly kind: components["schemas"]["ServiceCheckKind"];
            readonly enabled: boolean;
            readonly status: components["schemas"]["ServiceCheckStatus"];
            readonly message: string;
            /** Format: date-time */
            readonly checkedAt: null | string;
            /** Format: double */
            readonly durationMs: null | number;
            /** Format: date-time */
            readonly certificateExpiresAt: null | string;
            readonly settings: null | components["schemas"]["ServiceCheckSettings"];
            /** Format: int64 */
            readonly version: number;
        };
        /** @enum {string} */
        readonly ServiceCheckKind: "http" | "tcp" | "dns" | "ping" | "systemd" | "docker";
        readonly ServiceCheckList: {
            readonly items: readonly components["schemas"]["ServiceCheckItem"][];
        };
        readonly ServiceCheckSettings: {
            /** @description Unique among the guest's checks. */
            readonly name: string;
            /** @description The type of check. */
            readonly kind: components["schemas"]["ServiceCheckKind"];
            /** @description The URL, host, DNS server, systemd unit or Docker container, depending on the kind. */
            readonly target: string;
            /**
             * Format: int32
             * @description Required for TCP. For DNS, the default is 53.
             */
            readonly port: null | number;
            /**
             * Format: int32
             * @description HTTP: the required status. By default, 200 to 399 pass.
             */
            readonly expectedStatus: null | number;
            /** @description HTTP: text that the body must contain. DNS: the value that one record must have. */
            readonly expectedText: null | string;
            /**
             * @description HTTPS: whether an untrusted certificate fails the check.
             * @default true
             */
            readonly verifyCertificate: boolean;
            /**
             * Format: int32
             * @description HTTPS: how many days before expiry an alert is raised. 0 turns that off.
             * @default 14
             */
            readonly certificateWarningDays: number;
            /** @description DNS: the name to look up. */
            readonly dnsName: null | string;
            /** @description DNS: A (the default), AAAA, CNAME, MX, NS or TXT. */
            readonly dnsRecordType: null | string;
            /**
             * Format: int32
             * @description The time between two runs.
             * @default 60
             */
            readonly intervalSeconds: number;
            /**
             * Format: int32
             * @description The time limit of one run.
             * @default 10
             */
            readonly timeoutSeconds: number;
            /**
             * Format: int32
             * @description The number of consecutive failures that raises an alert.
             * @default 3
             */
            readonly failureThreshold: number;
            /**
             * @description False pauses the check.
             * @default true
             */
            readonly enabled: boolean;
            /**
             * @description HTTP: whether up to 5 redirects are followed, so that the last response is checked.
             * @default false
             */
            readonly followRedirects: boolean;
        };
        readonly ServiceCheckSettingsInput: {
            /** @description Unique among the guest's checks. */
            readonly name: string;
            /** @description The type of check. */
            readonly kind: components["schemas"]["ServiceCheckKind"];
            /** @description The URL, host, DNS server, systemd unit or Docker container, depending on the kind. */
            readonly target: string;
            /**
             * Format: int32
             * @description Required for TCP. For DNS, the default is 53.
             */
            readonly port?: null | number;
            /**
             * Format: int32
             * @description HTTP: the required status. By default, 200 to 399 pass.
             */
            readonly expectedStatus?: null | number;
            /** @description HTTP: text that the body must contain. DNS: the value that one record must have. */
            readonly expectedText?: null | string;
            /**
             * @description HTTPS: whether an untrusted certificate fails the check.
             * @default true
             */
            readonly verifyCertificate?: boolean;
            /**
             * Format: int32
             * @description HTTPS: how many days before expiry an alert is raised. 0 turns that off.
             * @default 14
             */
            readonly certificateWarningDays?: number;
            /** @description DNS: the name to look up. */
            readonly dnsName?: null | string;
            /** @description DNS: A (the default), AAAA, CNAME, MX, NS or TXT. */
            readonly dnsRecordType?: null | string;
            /**
             * Format: int32
             * @description The time between two runs.
             * @default 60
             */
            readonly intervalSeconds?: number;
            /**
             * Format: int32
             * @description The time limit of one run.
             * @default 10
             */
            readonly timeoutSeconds?: number;
            /**
             * Format: int32
             * @description The number of consecutive failures that raises an alert.
             * @default 3
             */
            readonly failureThreshold?: number;
            /**
             * @description False pauses the check.
             * @default true
             */
            readonly enabled?: boolean;
            /**
             * @description HTTP: whether up to 5 redirects are followed, so that the last response is checked.
             * @default false
             */
            readonly followRedirects?: boolean;
        };
        /** @enum {string} */
        readonly ServiceCheckStatus: "unknown" | "passing" | "failing";
        /** @description An active session. */
        readonly SessionView: {
            /**
             * Format: uuid
             * @description The ID used to end the session.
             */
            readonly id: string;
            /** @description The account name, or `wall:NAME`. */
            readonly user: string;
            /**
             * Format: date-time
             * @description The time of the sign-in.
             */
            readonly startedAt: string;
            /**
             * Format: date-time
             * @description The time of the last request.
             */
            readonly seenAt: string;
            /**
             * Format: date-time
             * @description When the session expires unless it is renewed.
             */
            readonly expiresAt: string;
            /** @description The IP address of the sign-in. */
            readonly address: string;
            /** @description The browser's user agent. */
            readonly agent: string;
            /** @description Whether this is the session of the current request. */
            readonly current: boolean;
            /** @description Whether this is a wall display. */
            readonly wall: boolean;
        };
        /**
         * @description Whether the API token has the privileges of a family of settings.
         * @enum {string}
         */
        readonly SettingAccess: "granted" | "missing" | "unknown" | "unsupported";
        /**
         * @description A group of Proxmox settings that an administrator can let Jarvis change. The names are stored.
         * @enum {string}
         */
        readonly SettingFamily: "guestOptions" | "pools" | "mappings" | "storages" | "firewalls" | "jobs";
        /** @description `Error` says why the API token's privileges are unknown. */
        readonly SettingFamilyList: {
            readonly families: readonly components["schemas"]["SettingFamilyView"][];
            readonly error: null | string;
        };
        readonly SettingFamilyRequest: {
            readonly family: components["schemas"]["SettingFamily"];
            readonly enabled: boolean;
        };
        readonly SettingFamilyView: {
            readonly family: components["schemas"]["SettingFamily"];
            readonly title: string;
            readonly enabled: boolean;
            readonly access: components["schemas"]["SettingAccess"];
            /** @description The privileges that the API token lacks, or else all that the family needs. */
            readonly privileges: readonly string[];
            /** @description What else these privileges allow. */
            readonly risks: readonly string[];
            /** @description The commands that grant them, to run as root on a node. Empty if the token has them. */
            readonly commands: readonly string[];
        };
        /** @description The threshold settings and the measures that support thresholds. */
        readonly SettingsPage: {
            readonly measures: readonly components["schemas"]["MeasureSettings"][];
            readonly settings: components["schemas"]["MonitorSettings"];
        };
        /** @description The state of the setup wizard. */
        readonly SetupState: {
            /** @description Whether no account exists, so that the first one must be created with the one-time link. */
            readonly needsAdmin: boolean;
            /** @description Whether the wizard should be shown to the requesting administrator. */
            readonly offered: boolean;
            /** @description The steps in order. Empty unless the caller is an administrator. */
            readonly steps: readonly components["schemas"]["SetupStepView"][];
        };
        readonly SetupStepView: {
            readonly id: string;
            readonly title: string;
            readonly done: boolean;
            readonly required: boolean;
        };
        readonly Severity: Hubs.Severity;
        /** @description The power drawn by a node together with everything else on the same UPS. */
        readonly SharedPower: {
            /** @description The name of the UPS. */
            readonly name: string;
            /**
             * Format: double
             * @description Null if the UPS is unreachable or does not report it.
             */
            readonly watts: null | number;
            /** @description Whether the watts are calculated from the load and the rated power. */
            readonly estimated: boolean;
        };
        /** @description A plan as it is shown to the approver. It is built from stored data, and every text is escaped to a single line. */
        readonly ShownPlan: {
            readonly tool: string;
            readonly arguments: string;
            readonly tier: components["schemas"]["Tier"];
            readonly raisedBecause: null | string;
            readonly summary: string;
            /** @description The first clause of the summary. Null if the summary has no further details. */
            readonly headline?: null | string;
            /** @description False for a call without a plan, whose summary is the tool's name and its description for models. */
            readonly hasOwnSummary: boolean;
            readonly subject: null | components["schemas"]["PlanSubject"];
            readonly changes: readonly components["schemas"]["Change"][];
            readonly targets: readonly components["schemas"]["ShownTarget"][];
            /** @description The warnings and notes, the worst first. Equal ones about several guests or steps are one entry. */
            readonly warningDetails: readonly components["schemas"]["ShownWarning"][];
            readonly duration: null | string;
            readonly undo: null | string;
            /** @description The sources of untrusted text that were read before the call was requested. */
            readonly untrustedSources: readonly components["schemas"]["UntrustedSource"][];
            /** @description The model's own explanation. It is not verified. */
            readonly modelSays: null | string;
            /** @description The steps of a job, or null for other calls. IReadOnlyList&lt;ShownTarget&gt; ShownPlan.Targets and IReadOnlyList&lt;ShownWarning&gt; ShownPlan.WarningDetails include those of all steps. */
            readonly steps?: null | readonly components["schemas"]["ShownStep"][];
            /** @description The escaped diffs and scripts, or null. Only for operators: models and notifications get their titles at most. */
            readonly blocks?: null | readonly components["schemas"]["PlanBlock"][];
            /** @description Why this plan has replaced the one that a user tried to approve. Null for a request's first plan. */
            readonly whatChanged?: null | readonly string[];
            readonly asksForSecret?: null | components["schemas"]["SecretRequest"];
            readonly asksForFileConsent?: null | components["schemas"]["FileConsentRequest"];
        };
        /** @description A step of a job as it is shown to the approver. */
        readonly ShownStep: {
            readonly tool: string;
            readonly arguments: string;
            readonly tier: components["schemas"]["Tier"];
            readonly summary: string;
            readonly changes: readonly components["schemas"]["Change"][];
            readonly targets: readonly components["schemas"]["ShownTarget"][];
            /** @description The warnings that only this step has. */
            readonly warnings: readonly components["schemas"]["ShownWarning"][];
            readonly duration: null | string;
            /** @description How to undo the step, or null. */
            readonly undo: null | string;
            /** @description Whether the step changes something and has no known undo. */
            readonly isIrreversible: boolean;
            /** @description Whether the step is planned only when its turn comes. IReadOnlyList&lt;Change&gt; ShownStep.Changes then lists its arguments. */
            readonly isDeferred: boolean;
            /** @description The escaped diffs and scripts, or null. */
            readonly blocks?: null | readonly components["schemas"]["PlanBlock"][];
        };
        readonly ShownTarget: {
            readonly text: string;
            readonly effect: components["schemas"]["Effect"];
            readonly holds: readonly string[];
            readonly target: null | components["schemas"]["NamedTarget"];
            /** @description The dependents that stop with the target. */
            readonly dependents: readonly components["schemas"]["NamedTarget"][];
        };
        /** @description A warning as it is shown to the approver. */
        readonly ShownWarning: {
            readonly text: string;
            readonly severity: components["schemas"]["WarningSeverity"];
            readonly cause: null | components["schemas"]["CauseCode"];
            readonly isDowntime?: boolean;
            /** @description The guests that the call selects but the plan leaves out, if the warning is about those. */
            readonly skippedVmids?: null | readonly number[];
            /**
             * Format: int32
             * @description The number of the step that has this warning, in the list of a whole job. The first step is 1.
             */
            readonly step?: null | number;
            /** @description The numbers of the steps, if several have this warning. None of them then lists it. */
            readonly steps?: null | readonly number[];
        };
        /** @description A cluster's settings for every shutdown. */
        readonly ShutdownSettings: {
            /** @description The VMIDs of each stage, in the order in which they stop. Null uses the suggested order. */
            readonly stages: null | readonly (readonly number[])[];
            /**
             * Format: int32
             * @description When a guest without a shutdown timeout in Proxmox is forced off.
             * @default 120
             */
            readonly timeoutSeconds: number;
            /**
             * Format: int32
             * @description The guest that runs Jarvis, for an installation that cannot detect it.
             */
            readonly jarvisGuest: null | number;
            /**
             * @description Whether a user has confirmed that Jarvis runs outside the cluster.
             * @default false
             */
            readonly jarvisOutside: boolean;
        };
        /** @description A cluster's settings for every shutdown. */
        readonly ShutdownSettingsInput: {
            /** @description The VMIDs of each stage, in the order in which they stop. Null uses the suggested order. */
            readonly stages?: null | readonly (readonly number[])[];
            /**
             * Format: int32
             * @description When a guest without a shutdown timeout in Proxmox is forced off.
             * @default 120
             */
            readonly timeoutSeconds?: number;
            /**
             * Format: int32
             * @description The guest that runs Jarvis, for an installation that cannot detect it.
             */
            readonly jarvisGuest?: null | number;
            /**
             * @description Whether a user has confirmed that Jarvis runs outside the cluster.
             * @default false
             */
            readonly jarvisOutside?: boolean;
        };
        /** @description The rule for requests that grant or change access that outlives the session. */
        readonly SignInPolicy: {
            /** @description Whether they need a recent sign-in. On by default. */
            readonly requireRecentSignIn: boolean;
        };
        /** @description A new or renewed session. The refresh token is sent as a cookie. */
        readonly SignInResponse: {
            /** @description The token for `Authorization: Bearer`. Keep it in memory only. */
            readonly accessToken: string;
            /**
             * Format: int32
             * @description Seconds until the access token expires.
             */
            readonly expiresIn: number;
            /** @description The account's role. */
            readonly role: components["schemas"]["AccountRole"];
            /** @description The account name. */
            readonly user: string;
            /** @description True for an emergency sign-in while the database is unavailable. The session ends when the server stops. */
            readonly emergency: boolean;
            /** @description True for a read-only wall display that signed in with a wall token. */
            readonly wall: boolean;
            readonly scope: null | components["schemas"]["AccessScope"];
            /** @description True if the user signed in through single sign-on, and confirms actions at the provider. */
            readonly sso: boolean;
            /** @description True if the session can do nothing but add the second factor that its role requires. */
            readonly enrollmentRequired: boolean;
            /** @description Why the session could not be stored, such as a full disk, or null. */
            readonly storageError: null | string;
        };
        /** @description How long to suppress notifications. Null ends the silence. The reason is shown with the problem. */
        readonly SilenceRequest: {
            /** Format: int32 */
            readonly minutes: null | number;
            readonly reason?: null | string;
        };
        /**
         * @description A snapshot of a guest. `Current` marks the guest's present state, whose parent is the snapshot that it is based
         *     on.
         */
        readonly SnapshotView: {
            readonly name: string;
            readonly description: null | string;
            /** Format: date-time */
            readonly at: null | string;
            readonly parent: null | string;
            readonly memory: boolean;
            readonly current: boolean;
        };
        readonly Source: Hubs.Source;
        /**
         * @description The API of a speech server. `Transcribe` is only for speech-to-text, and the last three only for text-to-speech.
         * @enum {string}
         */
        readonly SpeechApi: "openAi" | "transcribe" | "piper" | "xtts" | "elevenLabs";
        /** @description The speech server to test and save. */
        readonly SpeechServerRequest: {
            /** @description The base URL, such as `http://192.168.1.20:8000`. */
            readonly address: string;
            /** @description The server's API. */
            readonly api: components["schemas"]["SpeechApi"];
            /** @description Empty for the default, `whisper-1` or `tts-1`. */
            readonly model?: null | string;
            /** @description For text-to-speech. Empty for the default, `alloy`. */
            readonly voice?: null | string;
            /**
             * Format: double
             * @description US dollars per minute of audio for speech-to-text, or per million characters for text-to-speech.
             * @default 0
             */
            readonly price?: number;
            /** @description The API key, or empty for none. Null keeps the saved key if the scheme, host and port are unchanged. */
            readonly key?: null | string;
        };
        /** @description A speech server. Its API key is never returned. */
        readonly SpeechServerView: {
            /** @description The base URL. */
            readonly address: string;
            /** @description The server's API. */
            readonly api: components["schemas"]["SpeechApi"];
            /** @description The model. */
            readonly model: string;
            /** @description The voice; empty for speech-to-text. */
            readonly voice: string;
            /**
             * Format: double
             * @description US dollars per minute of audio for speech-to-text, or per million characters for text-to-speech.
             */
            readonly price: number;
            /** @description Whether an API key is sent. */
            readonly hasKey: boolean;
            /** @description It is set in the configuration, and cannot be changed through the API. */
            readonly configured: boolean;
            /** @description Its latest request succeeded. False if none was sent since Jarvis started. */
            readonly isWorking: boolean;
            /** @description Why its latest request failed. */
            readonly lastError: null | string;
            /**
             * Format: int64
             * @description The version for `If-Match`.
             */
            readonly version: number;
        };
        /** @description The speech servers. */
        readonly SpeechServersView: {
            readonly speechToText: null | components["schemas"]["SpeechServerView"];
            readonly textToSpeech: null | components["schemas"]["SpeechServerView"];
            /** @description Why a saved server cannot be read. */
            readonly error: null | string;
        };
        /** @description The spending of one conversation with one model on one day (UTC). */
        readonly SpendLine: {
            /** Format: date */
            readonly day: string;
            readonly session: string;
            readonly provider: string;
            readonly model: string;
            /** Format: int64 */
            readonly calls: number;
            /** Format: int64 */
            readonly micros: number;
            /** Format: int64 */
            readonly input: number;
            /** Format: int64 */
            readonly cacheRead: number;
            /** Format: int64 */
            readonly cacheWrite: number;
            /** Format: int64 */
            readonly output: number;
        };
        /** @description Model spending. Amounts are in millionths of a US dollar, and days are UTC. */
        readonly SpendView: {
            /**
             * Format: int64
             * @description Spent today, including reservations for requests in progress.
             */
            readonly today: number;
            /**
             * Format: int64
             * @description Spent this month, including reservations.
             */
            readonly thisMonth: number;
            /**
             * Format: int64
             * @description The daily spending cap.
             */
            readonly dailyCap: number;
            /**
             * Format: int64
             * @description The monthly spending cap.
             */
            readonly monthlyCap: number;
            /**
             * Format: int64
             * @description The remaining budget under both caps.
             */
            readonly left: number;
            /** @description Whether a paid model is configured. */
            readonly priced: boolean;
            /** @description Spending per day, conversation and model, newest day first. */
            readonly lines: readonly components["schemas"]["SpendLine"][];
        };
        /** @description A cluster's SSH setup, for administrators. It never contains the private key. */
        readonly SshClusterView: {
            readonly cluster: string;
            readonly name: string;
            readonly keySource: components["schemas"]["SshKeySource"];
            /** @description The account that the setup command creates on the nodes. */
            readonly user: string;
            /** Format: int32 */
            readonly port: number;
            /** @description The addresses that replace those that Proxmox reports, by node name. */
            readonly addresses: {
                readonly [key: string]: string;
            };
            /** @description Prepares all nodes when it is run as root on one of them. Null without a generated key. */
            readonly setupCommand: null | string;
            /** @description Removes the account from all nodes when it is run as root on one of them. */
            readonly removeCommand: string;
            /** @description Why the stored key cannot be read, or null. */
            readonly error: null | string;
            /**
             * Format: int64
             * @description The version of the key, the port and the addresses, for `If-Match`.
             */
            readonly version: number;
        };
        /** @description A node's SSH settings and status, for administrators. The address is null if SSH is not configured. */
        readonly SshHostView: {
            readonly cluster: string;
            readonly node: string;
            readonly state: components["schemas"]["SshState"];
            readonly address: null | string;
            /** Format: int32 */
            readonly port: null | number;
            readonly user: null | string;
            readonly accepted: null | components["schemas"]["HostKey"];
            readonly acceptedBy: null | string;
            /** Format: date-time */
            readonly acceptedAt: null | string;
            readonly offered: null | components["schemas"]["HostKey"];
            /** @description The last connection error, a warning from the last test, or null. */
            readonly error: null | string;
            /**
             * @description A command to paste into a root shell on the node. It creates the account and prints the host keys for
             *     verification. Null unless the node's key is from the configuration.
             */
            readonly setUpLine: null | string;
        };
        /**
         * @description Where a cluster's SSH key comes from: there is none, Jarvis generated it, the configuration has one for every node,
         *     or the cluster is simulated and needs none.
         * @enum {string}
         */
        readonly SshKeySource: "none" | "generated" | "configured" | "simulated";
        /** @description Whether an administrator must set up SSH before commands can run on a node. */
        readonly SshNodeAvailability: {
            readonly cluster: string;
            readonly node: string;
            readonly needsSetup: boolean;
        };
        /** @description A missing field keeps its value. */
        readonly SshSetupRequest: {
            /** Format: int32 */
            readonly port?: null | number;
            /** @description Host names or IP addresses by node name. Other nodes use the address that Proxmox reports. */
            readonly addresses?: null | {
                readonly [key: string]: string;
            };
        };
        /**
         * @description A node's SSH status: not configured, key awaiting verification, key changed, ready, failed, or not tested yet.
         * @enum {string}
         */
        readonly SshState: "notSetUp" | "keyUnknown" | "keyChanged" | "ready" | "failed" | "untried";
        /** @enum {string} */
        readonly StandingRequestKind: "condition" | "scheduled" | "reminder";
        readonly StandingRequestList: {
            readonly items: readonly components["schemas"]["StandingRequestView"][];
        };
        /** @description A standing request that has not ended. */
        readonly StandingRequestView: {
            /**
             * Format: int64
             * @description The number by which it is cancelled.
             */
            readonly id: number;
            /** @description Whether it waits for a condition or a time, or is a reminder. */
            readonly kind: components["schemas"]["StandingRequestKind"];
            /** @description The request in words. */
            readonly description: string;
            /** @description What the checks of a condition have seen so far. */
            readonly status: null | string;
            /**
             * Format: date-time
             * @description When the next report or the reminder is due. Null for a condition.
             */
            readonly nextRunAt: null | string;
            /**
             * Format: date-time
             * @description When the request ends.
             */
            readonly expiresAt: string;
            /** @description The conversation that receives the reports, if there is one yet. */
            readonly conversationId: null | string;
        };
        /**
         * @description A flat summary for start pages. Null means unknown, or not visible to the caller. A count includes only what is
         *     known, and is null instead of 0 while a part is unknown.
         */
        readonly StatusSummary: {
            /** @description The worst health of the clusters. */
            readonly health: components["schemas"]["HealthLevel"];
            /** @description One or two sentences that explain the health. */
            readonly summary: string;
            /**
             * Format: date-time
             * @description The last response from Proxmox, of the cluster with the oldest one.
             */
            readonly observedAt: null | string;
            /**
             * Format: int32
             * @description Open problems, including acknowledged and silenced ones.
             */
            readonly problems: null | number;
            /** Format: int32 */
            readonly criticalProblems: null | number;
            /**
             * Format: int32
             * @description Proposed fixes that await approval.
             */
            readonly pendingFixes: null | number;
            /**
             * Format: int32
             * @description Requests and fixes that await approval, in all clusters. Needs the operator role.
             */
            readonly pendingApprovals: null | number;
            /** Format: int32 */
            readonly nodesOnline: null | number;
            /** Format: int32 */
            readonly nodesTotal: null | number;
            /** Format: int32 */
            readonly guestsRunning: null | number;
            /**
             * Format: int32
             * @description VMs and containers, without templates.
             */
            readonly guestsTotal: null | number;
            /**
             * Format: double
             * @description The usage of all CPUs of the online nodes.
             */
            readonly cpuPercent: null | number;
            /**
             * Format: double
             * @description The memory usage of the online nodes, including the ZFS cache.
             */
            readonly memoryPercent: null | number;
            /**
             * Format: double
             * @description The usage of the fullest available storage.
             */
            readonly storagePercent: null | number;
            /**
             * Format: int32
             * @description Guests with a good, recent backup.
             */
            readonly guestsBackedUp: null | number;
            /**
             * Format: int32
             * @description Guests whose backup is missing, damaged or overdue.
             */
            readonly guestsNotBackedUp: null | number;
            /**
             * Format: int32
             * @description Nodes with package updates, as of the last health check.
             */
            readonly nodesWithUpdates: null | number;
            /**
             * Format: int32
             * @description Running guests with package updates, as of their checks in the last day.
             */
            readonly guestsWithUpdates: null | number;
            readonly upsState: null | components["schemas"]["UpsState"];
            /** Format: double */
            readonly upsChargePercent: null | number;
            /** Format: double */
            readonly upsRuntimeSeconds: null | number;
            /**
             * Format: double
             * @description The power drawn from all UPSes.
             */
            readonly upsWatts: null | number;
        };
        readonly StorageNodeStatus: {
            readonly node: string;
            readonly status: components["schemas"]["StorageStatus"];
        };
        /** @description A storage that is configured for the node. Sizes are in bytes. */
        readonly StorageOption: {
            readonly name: string;
            readonly type: string;
            readonly shared: boolean;
            readonly available: boolean;
            readonly content: readonly string[];
            /** Format: int64 */
            readonly free: null | number;
            /** Format: int64 */
            readonly total: null | number;
        };
        /** @description A storage's usage forecast and its status on each node. The figures are null unless it is growing. */
        readonly StorageOutlook: {
            readonly id: string;
            readonly trend: components["schemas"]["StorageTrend"];
            /** Format: double */
            readonly growthBytesPerDay: null | number;
            /** Format: double */
            readonly daysUntilFull: null | number;
            readonly nodes: readonly components["schemas"]["StorageNodeStatus"][];
        };
        readonly StorageOutlookList: {
            readonly items: readonly components["schemas"]["StorageOutlook"][];
        };
        readonly StorageResponse: {
            readonly id: string;
            readonly name: string;
            readonly node: null | string;
            readonly shared: boolean;
            readonly type: string;
            /** Format: int64 */
            readonly used: null | number;
            /** Format: int64 */
            readonly total: null | number;
            readonly active: boolean;
            readonly status: components["schemas"]["StorageStatus"];
            readonly content: readonly string[];
            readonly missing: boolean;
        };
        readonly StorageStatus: Hubs.StorageStatus;
        /** @enum {string} */
        readonly StorageTrend: "unknown" | "stable" | "growing";
        readonly Stream: Blob;
        /** @description A check for a discovered app. To accept it, send its cluster, VMID and settings to `POST /api/service-checks`. */
        readonly SuggestedCheck: {
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly guestName: string;
            readonly appId: string;
            readonly settings: components["schemas"]["ServiceCheckSettings"];
        };
        /** @description The suggested checks. `Pending` is the number of apps that are still being tested. */
        readonly SuggestedCheckList: {
            readonly items: readonly components["schemas"]["SuggestedCheck"][];
            /** Format: int32 */
            readonly pending: number;
        };
        /**
         * @description What was observed. A cause is reported only if it can produce the symptom.
         * @enum {string}
         */
        readonly Symptom: "unspecified" | "stopped" | "startFailed" | "frozen" | "slow" | "locked" | "backupFailed" | "nodeDown" | "storageError" | "unreachable" | "migrationFailed" | "replicationFailed" | "stopFailed" | "updateFailed" | "taskFailed" | "rebooted" | "serviceDown" | "storageFull";
        /** @description A resource that a call can affect. string Target.Cluster is empty for a resource outside any cluster. */
        readonly Target: {
            readonly cluster: string;
            readonly kind: components["schemas"]["Kind"];
            readonly id: string;
        };
        /** @enum {string} */
        readonly TargetOutcome: "done" | "nothingToDo" | "excluded" | "skipped" | "failed" | "partlyDone" | "undone" | "unknown";
        /** @description What a run did to one of its targets. */
        readonly TargetResult: {
            /** @description A label such as "web (100)". It identifies the target, and holds no untrusted text. */
            readonly target: string;
            /** @description The state of the change at the end of the run. */
            readonly outcome: components["schemas"]["TargetOutcome"];
            /** @description A clause with the new state, the error or the reason. It can contain untrusted text. */
            readonly detail: null | string;
        };
        /** @description Matches targets of one kind by ID, name, tag or pool. All given criteria must match. */
        readonly TargetRule: {
            readonly kind: components["schemas"]["Kind"];
            readonly cluster: null | string;
            readonly id: null | string;
            readonly name: null | string;
            readonly tag: null | string;
            readonly pool: null | string;
            /** @description The reason shown to a caller whose call is refused. */
            readonly why: string;
        };
        /** @description Matches targets of one kind by ID, name, tag or pool. All given criteria must match. */
        readonly TargetRuleInput: {
            readonly kind: components["schemas"]["Kind"];
            readonly cluster?: null | string;
            readonly id?: null | string;
            readonly name?: null | string;
            readonly tag?: null | string;
            readonly pool?: null | string;
            /** @description The reason shown to a caller whose call is refused. */
            readonly why?: string;
        };
        /** @description The user, schedule, key or automatic fix for which Jarvis started a Proxmox task. */
        readonly TaskActor: {
            readonly cluster: string;
            readonly upid: string;
            readonly actor: string;
        };
        /** @description Why a task failed. If the error is not in the catalog, only `Line` is set. */
        readonly TaskExplanation: {
            /** @description A short name for the error. */
            readonly title: null | string;
            /** @description The cause. It can quote short parts of the log. */
            readonly cause: null | string;
            /** @description What the user should do. */
            readonly nextStep: null | string;
            /** @description The log line that shows the cause, or else the first unusual line. */
            readonly line: string;
            readonly fix: null | components["schemas"]["OfferedFix"];
            readonly command?: null | components["schemas"]["FixCommand"];
        };
        /** @description A page of a task's log. `Next` is the start of the next page, or null at the end of a finished task. */
        readonly TaskLog: {
            readonly upid: string;
            readonly status: null | string;
            readonly exit: null | string;
            readonly lines: readonly string[];
            /** Format: int32 */
            readonly next: null | number;
            readonly explanation: null | components["schemas"]["TaskExplanation"];
        };
        readonly TaskState: Hubs.TaskState;
        readonly TaskView: Hubs.TaskView;
        readonly TemperatureLimits: {
            /**
             * Format: double
             * @description The temperature from which the device is too warm.
             */
            readonly warningCelsius: number;
            /**
             * Format: double
             * @description The temperature from which the device can fail.
             */
            readonly criticalCelsius: number;
            /** @description False if the device reports no plausible limit, so that defaults apply. */
            readonly fromDevice: boolean;
        };
        /** @description The line-by-line difference between two texts. */
        readonly TextDiff: {
            /** @description The changed lines, each group with up to three lines of context on either side. */
            readonly hunks: readonly components["schemas"]["DiffHunk"][];
            /**
             * Format: int32
             * @description The number of added lines.
             */
            readonly added: number;
            /**
             * Format: int32
             * @description The number of removed lines.
             */
            readonly removed: number;
            /** @description True if the texts differ but are too large to compare. There are no hunks then. */
            readonly tooLarge: boolean;
        };
        /**
         * @description A thermostat. Temperatures are in Home Assistant's unit, and null if not reported. `least` and `most` are
         *     the target limits.
         */
        readonly ThermostatView: {
            readonly id: string;
            readonly name: string;
            readonly mode: string;
            readonly action: null | string;
            /** Format: double */
            readonly current: null | number;
            /** Format: double */
            readonly target: null | number;
            /** Format: double */
            readonly min: number;
            /** Format: double */
            readonly max: number;
            readonly modes: readonly string[];
        };
        /**
         * @description Whether a model may think before it answers in the chat. Background jobs and voice always ask it not to.
         * @enum {string}
         */
        readonly ThinkingMode: "auto" | "off";
        /**
         * @description A period in which a threshold would have been exceeded, with the worst value. `To` is null if it is still
         *     exceeded.
         */
        readonly ThresholdBreach: {
            /** Format: date-time */
            readonly from: string;
            /** Format: date-time */
            readonly to: null | string;
            readonly severity: components["schemas"]["AlertSeverity"];
            /** Format: double */
            readonly worst: number;
        };
        /** @description The alerts that a threshold would have raised since `KnownFrom`, the start of the available history. */
        readonly ThresholdReplayResult: {
            readonly measure: string;
            readonly cluster: string;
            readonly target: string;
            readonly limit: components["schemas"]["AlertThreshold"];
            /** Format: date-time */
            readonly knownFrom: null | string;
            readonly alerts: readonly components["schemas"]["ThresholdBreach"][];
        };
        readonly Tier: Hubs.Tier;
        readonly Timing: Hubs.Timing;
        /** @description How much of "Monitor and manage" a token has. */
        readonly TokenAccess: {
            /** @description `monitor` if it cannot change anything, `manage` if it has all of it, otherwise `partial`. */
            readonly level: string;
            /** @description The privileges of "Monitor and manage" that it does not have everywhere. */
            readonly missingToManage: readonly string[];
            /** @description The commands that grant them; empty if none is missing. */
            readonly manageCommands: readonly string[];
        };
        /** @description An optional feature whose privileges allow more than the feature needs. */
        readonly TokenExtra: {
            /** @description The name of its Proxmox role. */
            readonly id: string;
            /** @description What it enables. */
            readonly title: string;
            /** @description What else its privileges allow. */
            readonly risk: string;
            /** @description To run as root on one node. */
            readonly commands: readonly string[];
        };
        /** @description One access level on one major version of Proxmox VE. */
        readonly TokenProfile: {
            /** @description `monitor` or `manage`. */
            readonly access: string;
            /**
             * Format: int32
             * @description 7, 8 or 9.
             */
            readonly majorVersion: number;
            /** @description The access level's display name. */
            readonly title: string;
            /** @description What the token can do. */
            readonly description: string;
            /** @description To run as root on one node. */
            readonly commands: readonly string[];
            /** @description Optional features whose commands follow Commands. */
            readonly extras: readonly components["schemas"]["TokenExtra"][];
            /** @description The description without its risk. Null if the level has no risk. */
            readonly summary?: null | string;
            /** @description What the level's privileges allow beyond its purpose, or null. */
            readonly risk?: null | string;
        };
        /** @description The ways to create an API token for a cluster. */
        readonly TokenSetup: {
            /** @description The token that the commands create. */
            readonly tokenId: string;
            /**
             * Format: int32
             * @description The profiles that match the detected version; null if the user has to choose.
             */
            readonly majorVersion: null | number;
            /** @description One for each access level and supported major version of Proxmox VE. */
            readonly profiles: readonly components["schemas"]["TokenProfile"][];
        };
        /** @description The outcome of a tool call. If the result was truncated, it is returned as text with a handle to the full output. */
        readonly ToolCallResponse: {
            readonly outcome: components["schemas"]["CallOutcome"];
            /** @description The verdict code, such as `ALLOW_LOGGED`. */
            readonly verdict: string;
            readonly auditId: null | string;
            readonly result: null | components["schemas"]["JsonElement"];
            readonly handle: null | string;
            /** @description The latest Proxmox task of the call. */
            readonly upid: null | string;
            /** @description The name of the snapshot taken before the call. It is also set if the call then failed. */
            readonly snapshot: null | string;
            readonly verification: null | components["schemas"]["Verification"];
            readonly summary?: null | components["schemas"]["RunSummary"];
            readonly undo?: null | components["schemas"]["UndoCall"];
            /** @description The audit ID of the action or job that has undone the call since. */
            readonly undoneBy?: null | string;
            /** @description The reason why the call failed, needs approval or has an unknown outcome. */
            readonly why: null | string;
            readonly cause: null | components["schemas"]["CauseCode"];
            /** @description The shell commands that `why` tells the user to run on a node. */
            readonly commands?: null | readonly string[];
            readonly step?: null | components["schemas"]["RunStep"];
            /** @description The argument that caused the refusal of a dry run, in snake_case. */
            readonly argument: null | string;
            readonly approval: null | components["schemas"]["ApprovalView"];
            readonly progress: null | components["schemas"]["RunProgress"];
            readonly plan: null | components["schemas"]["ShownPlan"];
            /** @description Whether the call of a dry run would wait for the approval of a second user. */
            readonly twoPersons?: boolean;
            /** @description Whether the plan of a dry run deletes or discards data. */
            readonly destructive: boolean;
            /**
             * @description Send this back as `seen` to bind the call to the dry run. The call is then refused if its targets have
             *     changed.
             */
            readonly seen: null | string;
        };
        readonly ToolStatus: Hubs.ToolStatus;
        /** @description A tool as shown to callers: its schema, its tier and whether arguments can escalate the tier. */
        readonly ToolView: {
            readonly name: string;
            readonly description: string;
            readonly tier: components["schemas"]["Tier"];
            readonly canBeRaised: boolean;
            readonly readsOutsideText: boolean;
            readonly snapshotFirst: boolean;
            readonly hasPlan: boolean;
            /** Format: double */
            readonly timeoutSeconds: number;
            readonly schema: components["schemas"]["JsonElement"];
            readonly readBack: null | components["schemas"]["ReadBackDeclaration"];
            /** @description The lowest role that can call the tool. */
            readonly minRole: components["schemas"]["AccountRole"];
            /** @description Whether only a signed-in user can request the tool, and no schedule or API key. */
            readonly userOnly: boolean;
            /** @description False if the tool needs Home Assistant, cameras or SSH, and that is not set up. */
            readonly connected: boolean;
        };
        /** @description A new TOTP secret. It takes effect when a code confirms it. */
        readonly TotpSetupResponse: {
            /** @description Identifies the setup in the confirmation. */
            readonly challengeId: string;
            /** @description The Base32 secret, for manual entry. */
            readonly secret: string;
            /** @description The `otpauth:` URI to show as a QR code. */
            readonly qrText: string;
        };
        readonly TurnEvent: Hubs.TurnEvent;
        readonly TurnEventApprovalNeeded: {
            /** @enum {string} */
            readonly $type: "approvalNeeded";
            readonly callId: string;
            readonly approvalId: string;
            readonly tool: string;
            readonly tier: components["schemas"]["Tier"];
            readonly keywordRequired: boolean;
            readonly summary: string;
            /** Format: date-time */
            readonly expiresAt: string;
        };
        /** @description The run has started in this conversation. */
        readonly TurnEventBegun: {
            /** @enum {string} */
            readonly $type: "begun";
            readonly sessionId: string;
        };
        readonly TurnEventFailed: {
            /** @enum {string} */
            readonly $type: "failed";
            readonly code: string;
            readonly message: string;
        };
        readonly TurnEventFinished: {
            /** @enum {string} */
            readonly $type: "finished";
            readonly reason: string;
        };
        /** @description The results of reads, which replace their text in the answer. */
        readonly TurnEventPresented: {
            /** @enum {string} */
            readonly $type: "presented";
            readonly results: readonly components["schemas"]["ResultView"][];
        };
        /** @description An action that was not requested explicitly enough to run. See ChatProposal. */
        readonly TurnEventProposed: {
            /** @enum {string} */
            readonly $type: "proposed";
            readonly tool: string;
            readonly args: components["schemas"]["JsonElement"];
            readonly dialogTitle: null | string;
        };
        /** @description The provider and model that answer from here on, and why they were selected. */
        readonly TurnEventRouted: {
            /** @enum {string} */
            readonly $type: "routed";
            /** @description The provider's name. */
            readonly provider: string;
            /** @description Null for the built-in assistant. */
            readonly model: null | string;
            /** @description All reasons for the selection. */
            readonly reasons: readonly string[];
            /** @description The reasons that say why another provider failed or was skipped. */
            readonly providerErrors: readonly string[];
        };
        /** @description The buttons to show below the answer. */
        readonly TurnEventSuggested: {
            /** @enum {string} */
            readonly $type: "suggested";
            readonly choices: readonly components["schemas"]["ChatChoice"][];
        };
        /** @description Milliseconds from the start of the answer to its first token (null if it has no text) and to its end. */
        readonly TurnEventTiming: {
            /** @enum {string} */
            readonly $type: "timing";
            /** Format: double */
            readonly firstWords: null | number;
            /** Format: double */
            readonly whole: number;
        };
        readonly TurnEventToken: {
            /** @enum {string} */
            readonly $type: "token";
            readonly text: string;
        };
        readonly TurnEventToolFinished: {
            /** @enum {string} */
            readonly $type: "toolFinished";
            readonly callId: string;
            readonly tool: string;
            readonly status: components["schemas"]["ToolStatus"];
            readonly verdict: string;
            readonly isError: boolean;
            readonly summary: null | string;
            readonly auditId: string;
            /** Format: double */
            readonly milliseconds: number;
            readonly verification: null | components["schemas"]["VerificationState"];
            readonly result?: null | components["schemas"]["RunResult"];
            readonly cause?: null | components["schemas"]["CauseCode"];
        };
        /** @description The progress of a call. The share is from 0 to 1, or null if unknown. */
        readonly TurnEventToolProgress: {
            /** @enum {string} */
            readonly $type: "toolProgress";
            readonly callId: string;
            readonly text: string;
            /** Format: double */
            readonly share: null | number;
        };
        readonly TurnEventToolStarted: {
            /** @enum {string} */
            readonly $type: "toolStarted";
            readonly callId: string;
            readonly tool: string;
            readonly args: components["schemas"]["JsonElement"];
            readonly tier: null | components["schemas"]["Tier"];
        };
        /** @description The answer claims an action that no completed tool call confirms. */
        readonly TurnEventUnproven: {
            /** @enum {string} */
            readonly $type: "unproven";
            readonly sentence: string;
        };
        /**
         * @description The tokens and the cost of the answer so far, and the remaining budget. Amounts are in millionths of a US
         *     dollar.
         */
        readonly TurnEventUsage: {
            /** @enum {string} */
            readonly $type: "usage";
            /** Format: int64 */
            readonly inputTokens: number;
            /** Format: int64 */
            readonly outputTokens: number;
            /** Format: int64 */
            readonly costMicros: number;
            /** Format: int64 */
            readonly leftMicros: null | number;
        };
        /** @description A storage that could not be read. `Storage` is null if the whole cluster could not be read. */
        readonly UnavailableBackupSource: {
            readonly cluster: string;
            readonly storage: null | string;
            readonly reason: string;
        };
        /** @description Something that monitoring tried to check and could not. */
        readonly UncheckedItem: {
            /** @description The cluster's key. */
            readonly cluster: string;
            /** @description `node/NAME`, `guest/VMID`, `storage/ID` or `cluster`. */
            readonly target: string;
            /** @description What was to be checked, such as `ZFS pools`. */
            readonly check: string;
            /** @description Why the last attempt failed. */
            readonly reason: string;
            /**
             * Format: date-time
             * @description The first of the consecutive failed attempts.
             */
            readonly since: string;
            /**
             * Format: date-time
             * @description The most recent one.
             */
            readonly lastAttempt: string;
            /** @description False when the cause is a setting, such as a missing privilege or disabled SMART, or has its own alert. */
            readonly isError: boolean;
            /** @description The shell commands that the reason tells the user to run on a node. */
            readonly commands?: null | readonly string[];
            /** @description The reason without the target's own name. It is the same for all targets that have one cause. */
            readonly generalReason?: null | string;
        };
        /** @description Everything whose last check failed. */
        readonly UncheckedPage: {
            readonly items: readonly components["schemas"]["UncheckedItem"][];
        };
        /**
         * @description The tool call that reverses a change. In a result's `Undo`, the gate stores its exact values, hides those that
         *     cannot be shown, and adds the argument `undo_of`, by which it runs the call only once and over the same state.
         */
        readonly UndoCall: {
            readonly tool: string;
            readonly args: components["schemas"]["JsonElement"];
        };
        /** @description Data that the health check could not read, so the checks that need it did not run. */
        readonly UnreadAuditData: {
            /** @description The data, such as `package repositories`. */
            readonly source: string;
            /**
             * Format: int32
             * @description The number of failed reads.
             */
            readonly count: number;
            /** @description Why the first of them failed. */
            readonly reason: string;
        };
        /** @description A running guest whose apps could not be read, or only in part. */
        readonly UnreadGuest: {
            readonly cluster: string;
            /** Format: int32 */
            readonly vmid: number;
            readonly guestName: string;
            readonly reason: string;
        };
        /** @description A list that could not be read completely. */
        readonly UnreadOption: {
            readonly source: string;
            readonly reason: string;
        };
        /** @description A storage (`NAME` when shared, else `NODE/NAME`) that could not be read. `reason` is the error. */
        readonly UnreadableStorage: {
            readonly storage: string;
            readonly reason: string;
        };
        /** @description The origin of untrusted text that a turn has read. */
        readonly UntrustedSource: {
            /** @description The description, escaped to a single line. */
            readonly text: string;
            /** @description The tool that returned the text. Null for another origin, such as a memory. */
            readonly tool: null | string;
            /** @description The targets of the tool's call, without their names. */
            readonly targets: readonly components["schemas"]["NamedTarget"][];
        };
        readonly UpdateUserRequest: {
            readonly role?: null | string;
            readonly password?: null | string;
            /** @description Keeps the account's API keys, connected apps and wall links, which a new password revokes by default. */
            readonly keepAccess?: null | boolean;
            readonly scope?: null | components["schemas"]["AccessScopeInput"];
        };
        /** @description A UPS on a NUT server, and the nodes that it powers. */
        readonly UpsConnection: {
            /** @description A unique ID that is never reused. */
            readonly key: string;
            /** @description The display name. */
            readonly name: string;
            /** @description The host name or IP address of the NUT server. */
            readonly host: string;
            /**
             * Format: int32
             * @description The TCP port of the NUT server.
             */
            readonly port: number;
            /** @description The name of the UPS in NUT's `ups.conf`. */
            readonly upsName: string;
            /** @description The key of the cluster that the UPS powers, or null. */
            readonly cluster: null | string;
            /** @description The nodes that the UPS powers. Empty means all nodes of the cluster. */
            readonly nodes: readonly string[];
            /**
             * Format: int64
             * @description The version for `If-Match`. Set only in responses.
             */
            readonly version?: number;
        };
        readonly UpsConnectionList: {
            readonly items: readonly components["schemas"]["UpsConnection"][];
        };
        /** @description Averages over time. Each list is as long as `times`, and null means unknown. */
        readonly UpsHistory: {
            readonly times: readonly string[];
            readonly chargePercent: readonly (null | number)[];
            readonly runtimeSeconds: readonly (null | number)[];
            readonly loadPercent: readonly (null | number)[];
            readonly watts: readonly (null | number)[];
            readonly powerCuts: readonly components["schemas"]["PowerCut"][];
        };
        readonly UpsList: {
            readonly items: readonly components["schemas"]["UpsStatus"][];
        };
        readonly UpsRequest: {
            /** @description The host name or IP address of the NUT server. */
            readonly host: string;
            /**
             * Format: int32
             * @description The TCP port of the NUT server.
             * @default 3493
             */
            readonly port?: number;
            /** @description The name in NUT's `ups.conf`. Optional if the server has one UPS. */
            readonly upsName?: null | string;
            /** @description The display name. The default is the name in NUT. */
            readonly name?: null | string;
            /** @description The key of the cluster that the UPS powers. */
            readonly cluster?: null | string;
            /** @description The nodes that the UPS powers. The default is all nodes of the cluster. */
            readonly nodes?: null | readonly string[];
        };
        /** @enum {string} */
        readonly UpsState: "unknown" | "online" | "onBattery" | "calibrating" | "off" | "noContact";
        /** @description The result of the last poll of a UPS. Without contact, all flags are false and all readings are null. */
        readonly UpsStatus: {
            readonly key: string;
            readonly name: string;
            readonly state: components["schemas"]["UpsState"];
            /**
             * Format: date-time
             * @description When this state was first seen since Jarvis started.
             */
            readonly since: string;
            readonly simulated: boolean;
            /** @description The key of the cluster that the UPS powers, or null if none is assigned. */
            readonly cluster: null | string;
            /** @description The nodes that the UPS powers. Empty means all nodes of the cluster. */
            readonly nodes: readonly string[];
            /** Format: date-time */
            readonly checkedAt: null | string;
            /** Format: date-time */
            readonly lastContactAt: null | string;
            readonly lastKnownState: null | components["schemas"]["UpsState"];
            /**
             * Format: date-time
             * @description When the power cut began. It is kept while contact is lost.
             */
            readonly onBatterySince: null | string;
            /** @description Why there is no contact. */
            readonly error: null | string;
            readonly lowBattery: boolean;
            readonly replaceBattery: boolean;
            /** @description NUT's primary monitor has ordered its clients to shut down. */
            readonly forcedShutdown: boolean;
            /** @description Whether that order is left over from an earlier shutdown. Power plans then ignore it. */
            readonly forcedShutdownStale: boolean;
            readonly overloaded: boolean;
            /** @description The load is connected directly to mains power, without battery protection. */
            readonly bypass: boolean;
            readonly alarm: boolean;
            /** @description The cause of the alarm. This is untrusted text from the UPS. */
            readonly alarmText: null | string;
            readonly charging: boolean;
            /** Format: double */
            readonly chargePercent: null | number;
            /**
             * Format: double
             * @description The UPS's own estimate of how long the battery lasts at the current load.
             */
            readonly runtimeSeconds: null | number;
            /** Format: double */
            readonly loadPercent: null | number;
            /**
             * Format: double
             * @description The power drawn by everything that is connected to the UPS.
             */
            readonly watts: null | number;
            /** @description Whether the watts are calculated from the load and the rated power. */
            readonly wattsEstimated: boolean;
            /** Format: double */
            readonly inputVolts: null | number;
            /**
             * Format: double
             * @description The charge at which the UPS reports a low battery.
             */
            readonly lowChargePercent: null | number;
            /**
             * Format: double
             * @description The runtime at which the UPS reports a low battery.
             */
            readonly lowRuntimeSeconds: null | number;
            /** @description Manufacturer and model. This is untrusted text from the UPS. */
            readonly model: null | string;
        };
        readonly UpsTestRequest: {
            /** @description The host name or IP address of the NUT server. */
            readonly host: string;
            /**
             * Format: int32
             * @description The TCP port of the NUT server.
             * @default 3493
             */
            readonly port?: number;
            /** @description The name in NUT's `ups.conf`. Optional if the server has one UPS. */
            readonly upsName?: null | string;
        };
        readonly UpsTestResult: {
            /** @description The names of all UPSes on the server. */
            readonly upsNames: readonly string[];
            /** @description The UPS that was read. Null if the server has several and the request named none. */
            readonly upsName: null | string;
            readonly status: null | components["schemas"]["UpsStatus"];
        };
        readonly Usage: Hubs.Usage;
        /** @description An account as shown to administrators. */
        readonly UserView: {
            /** @description The lowercase account name. */
            readonly name: string;
            /** @description The account's role. */
            readonly role: components["schemas"]["AccountRole"];
            /**
             * Format: date-time
             * @description When the account was created.
             */
            readonly createdAt: string;
            /**
             * Format: date-time
             * @description When the password was last set.
             */
            readonly passwordAt: string;
            /**
             * Format: int32
             * @description The number of active sessions.
             */
            readonly sessions: number;
            /**
             * Format: date-time
             * @description When the account was last active, or null if never.
             */
            readonly seenAt: null | string;
            /** @description Whether this is the account of the current request. */
            readonly you: boolean;
            /** @description Whether the account has no password and signs in only through single sign-on. */
            readonly sso: boolean;
            /**
             * Format: date-time
             * @description When the API keys, connected apps and links of a single sign-on account are suspended without a sign-in.
             */
            readonly signInDueAt: null | string;
            readonly scope: null | components["schemas"]["AccessScope"];
            /** @description Only in the response to a change: the parts of the scope that match nothing. */
            readonly warnings?: null | readonly string[];
        };
        /** @description The result of reading a change back. `Detail` is a clause that says what was read, or why nothing could be. */
        readonly Verification: {
            readonly state: components["schemas"]["VerificationState"];
            readonly detail: string;
        };
        readonly VerificationState: Hubs.VerificationState;
        /** @description The result of verifying the hash chain. */
        readonly VerifyResult: {
            readonly ok: boolean;
            /**
             * Format: int64
             * @description The number of verified rows.
             */
            readonly rows: number;
            /**
             * Format: int64
             * @description The number of rows whose text was deleted. These rows can still be verified.
             */
            readonly deletedTexts: number;
            /**
             * Format: int64
             * @description The last id that retention removed; 0 if none.
             */
            readonly removedThrough: number;
            /**
             * Format: int64
             * @description The first row at which the chain breaks, if it does.
             */
            readonly brokenAt: null | number;
            /** @description A description of the problem. */
            readonly reason: null | string;
        };
        readonly VmTemplateOption: {
            /** Format: int32 */
            readonly vmid: number;
            readonly name: string;
            readonly node: string;
        };
        /** @description A voice that a device can choose. */
        readonly VoiceChoice: {
            readonly id: string;
            readonly title: string;
        };
        /** @description A component of the voice feature. */
        readonly VoicePart: {
            /** @description The component's name. */
            readonly name: string;
            /** @description Its purpose. */
            readonly does: string;
            /** @description True if no other component can replace it. */
            readonly needed: boolean;
            /** @description The command or instructions to install it; null if it is installed. */
            readonly install: null | string;
            /** @description For a speech server, why the latest request failed; null if it succeeded or none was sent. */
            readonly lastError: null | string;
        };
        /** @description The status of the voice feature. */
        readonly VoiceView: {
            /** @description Its components. */
            readonly parts: readonly components["schemas"]["VoicePart"][];
            /** @description The available voices. */
            readonly voices: readonly components["schemas"]["VoiceChoice"][];
            readonly authority: null | components["schemas"]["AuthorityView"];
        };
        /** @description The newest volumes, and whether there are more. */
        readonly VolumePage: {
            readonly items: readonly components["schemas"]["VolumeView"][];
            readonly more: boolean;
        };
        /** @description A volume on a storage. `Kind` is images, rootdir, iso, vztmpl, backup, snippets or import. */
        readonly VolumeView: {
            readonly volume: string;
            readonly kind: string;
            readonly format: null | string;
            /** Format: int64 */
            readonly bytes: null | number;
            /** Format: date-time */
            readonly at: null | string;
            /** Format: int32 */
            readonly vmid: null | number;
        };
        /** @description Who wakes the first node after a shutdown, and what the firmware and the UPS must be set to. */
        readonly WakeAdvice: {
            readonly location: components["schemas"]["JarvisLocation"];
            readonly summary: string;
            readonly requirements: readonly string[];
            /** @description Whether the location is only assumed, because Jarvis cannot detect it and no user has set it. */
            readonly isLocationUnknown: boolean;
        };
        readonly WallSignInRequest: {
            readonly token: string;
        };
        /** @description A wall token without its secret. */
        readonly WallTokenView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            /** Format: date-time */
            readonly createdAt: string;
            /** Format: date-time */
            readonly usedAt: null | string;
            /** Format: date-time */
            readonly expiresAt: null | string;
            /** @description The account that created the link or took it over, or null if that is unknown. */
            readonly owner: null | string;
            /** @description Whether the link gives no access, because its owner has a scope or is overdue for a single sign-on. */
            readonly isSuspended: boolean;
        };
        /**
         * @description How much a warning matters for the decision to approve a plan.
         * @enum {string}
         */
        readonly WarningSeverity: "note" | "warning" | "dataLoss";
        readonly WatchableCluster: {
            readonly key: string;
            readonly name: string;
        };
        /** @description A notification channel with the values of its secret fields, which are null if they cannot be read. */
        readonly WatcherChannel: {
            /** Format: int64 */
            readonly id: number;
            readonly kind: string;
            readonly name: string;
            readonly values: {
                readonly [key: string]: string;
            };
            readonly secrets: null | {
                readonly [key: string]: string;
            };
        };
        /** @description What a watcher sends every five seconds. */
        readonly WatcherCheckIn: {
            /** @description The watcher's release. */
            readonly version: string;
            /** @description The version of the watcher's copy of the settings. */
            readonly settingsVersion?: null | string;
            /** @description The planned absence that the watcher has stored. */
            readonly absenceId?: null | string;
            /** @description Why the watcher cannot send alerts: `storage` or `delivery`. Null if it knows of no fault. */
            readonly fault?: null | string;
            /** @description The clusters that the watcher polls, by key: the error of the last poll, or an empty string. */
            readonly clusters: {
                readonly [key: string]: string;
            };
        };
        /** @description The state of the main instance. */
        readonly WatcherCheckInResponse: {
            /** @description Changes with every start. */
            readonly instance: string;
            /** @description Why it cannot store or deliver alerts, such as "it cannot deliver notifications". Null if it can. */
            readonly fault: null | string;
            /** @description The keys of the clusters of which it has no current state. */
            readonly unpolledClusters: readonly string[];
            /** @description Its open alerts. Null if they cannot be read. */
            readonly alerts: null | readonly components["schemas"]["MainAlert"][];
            readonly location: null | components["schemas"]["MainLocation"];
            readonly absence: null | components["schemas"]["AnnouncedAbsence"];
            readonly settings: null | components["schemas"]["WatcherSettings"];
        };
        /** @description A cluster with its connection settings, and without a token. */
        readonly WatcherCluster: {
            /** @description The cluster's key. */
            readonly key: string;
            /** @description The display name. */
            readonly name: string;
            /** @description How to reach and trust its nodes. */
            readonly connection: components["schemas"]["WatcherConnection"];
            /** @description The autonomy rules, of which only "Record only" applies to a watcher. */
            readonly autonomy: components["schemas"]["AutonomyRules"];
            /** @description The targets of the storages that are offline by a user's choice. */
            readonly offlineStorages: readonly string[];
            /** @description The targets of the storages that fill up by design. */
            readonly cacheStorages: readonly string[];
        };
        /** @description A cluster as one watcher sees it. */
        readonly WatcherClusterView: {
            /** @description The cluster's key. */
            readonly key: string;
            /** @description The cluster's display name. */
            readonly name: string;
            /** @description The watcher's API token. Null if it has none, and so does not poll this cluster. */
            readonly tokenId: null | string;
            /** @description Whether the watcher is online, and its last poll succeeded. */
            readonly isPolled: boolean;
            /** @description The error of its last poll. */
            readonly error: null | string;
        };
        /** @description The configured and the learned addresses and certificates of a cluster's nodes. */
        readonly WatcherConnection: {
            readonly endpoints: readonly string[];
            readonly learnedEndpoints: readonly string[];
            readonly fingerprints: readonly string[];
            readonly learnedFingerprints: readonly string[];
            readonly caPem: null | string;
            /** Format: double */
            readonly cadenceSeconds: number;
            /** Format: double */
            readonly timeoutSeconds: number;
        };
        /** @description Redeems a pairing code. */
        readonly WatcherPairRequest: {
            readonly code: string;
        };
        /** @description A new watcher's credential, and its Proxmox API tokens by cluster key. They are returned only once. */
        readonly WatcherPairResponse: {
            readonly name: string;
            readonly credential: string;
            readonly tokens: {
                readonly [key: string]: string;
            };
        };
        readonly WatcherPairingRequest: {
            /** @description The watcher's display name. Pairing under an existing name replaces that watcher. */
            readonly name: string;
            /** @description The address at which the watcher reaches Jarvis, such as `https://192.168.1.20:5443`. */
            readonly address: string;
            /** @description A Monitor-only API token by cluster key. The watcher polls only these clusters. */
            readonly tokens: {
                readonly [key: string]: string;
            };
        };
        /** @description The key pair for browser push. */
        readonly WatcherPushKeys: {
            readonly publicKey: string;
            readonly privateKey: string;
        };
        /** @description The settings of which a watcher keeps a copy. `Version` is a hash of the other fields. */
        readonly WatcherSettings: {
            readonly version: string;
            readonly clusters: readonly components["schemas"]["WatcherCluster"][];
            readonly channels: readonly components["schemas"]["WatcherChannel"][];
            readonly notifications: components["schemas"]["NotificationSettings"];
            readonly pushKeys: null | components["schemas"]["WatcherPushKeys"];
            readonly thresholds: components["schemas"]["MonitorSettings"];
            readonly windows: readonly components["schemas"]["MaintenanceWindow"][];
            /** @description The keys of the clusters whose connection settings are unusable. The watcher keeps its copy of them. */
            readonly unusableClusters: readonly string[];
        };
        /** @description What an administrator needs to pair a watcher. */
        readonly WatcherSetupView: {
            /** @description The commands that create a Monitor-only token, to run as root on one node of each cluster. */
            readonly tokenCommands: readonly string[];
            /** @description The clusters that a watcher can poll. */
            readonly clusters: readonly components["schemas"]["WatchableCluster"][];
            /** @description Whether a notification channel exists. Without one, a watcher can send nothing. */
            readonly hasChannels: boolean;
        };
        /** @enum {string} */
        readonly WatcherState: "online" | "waiting" | "silent" | "failing";
        /**
         * @description A paired watcher. `lastSeenAt`, `address` and `version` are null until it checks in after a start of
         *     Jarvis. `fault` is why a failing watcher cannot send.
         */
        readonly WatcherView: {
            /** Format: uuid */
            readonly id: string;
            readonly name: string;
            readonly state: components["schemas"]["WatcherState"];
            /** Format: date-time */
            readonly pairedAt: string;
            /** Format: date-time */
            readonly lastSeenAt: null | string;
            readonly address: null | string;
            readonly version: null | string;
            readonly clusters: readonly components["schemas"]["WatcherClusterView"][];
            readonly fault: null | string;
        };
        /** @description The search engine to test and save. */
        readonly WebSearchRequest: {
            /** @description The engine's API. */
            readonly engine: components["schemas"]["SearchEngineKind"];
            /** @description The URL of the SearXNG instance. For Brave, null uses `Egress:Brave`. */
            readonly address?: null | string;
            /** @description Brave's API key. Null keeps the saved key if the scheme, host and port are unchanged. */
            readonly key?: null | string;
        };
        /** @description The web search settings. */
        readonly WebSearchView: {
            readonly current: null | components["schemas"]["SearchEngineView"];
            /** @description Why the saved engine cannot be read. */
            readonly error: null | string;
        };
        /** @description The availability of a node or service while it was measured. Time without data counts neither way. */
        readonly WeeklyAvailability: {
            /** @description The node, or the check and its guest. */
            readonly name: string;
            /**
             * Format: double
             * @description From 0 to 1. Null if there is no data.
             */
            readonly availability: null | number;
            /**
             * Format: double
             * @description The fraction of the period for which there is data.
             */
            readonly measured: number;
        };
        /** @description The backups of the period, and the protection of the guests now. */
        readonly WeeklyBackups: {
            /** @description The figures in sentences. */
            readonly summary: string;
            /**
             * Format: int32
             * @description The backup tasks that succeeded. A job has one task per node. Null if no task was found.
             */
            readonly succeeded: null | number;
            /**
             * Format: int32
             * @description The backup tasks that failed, without cancelled ones. Null if no task was found.
             */
            readonly failed: null | number;
            /** @description The guests without a good, recent backup. */
            readonly unprotected: readonly string[];
            /**
             * Format: int32
             * @description The guests with a good, recent backup.
             */
            readonly protectedGuests: number;
            /**
             * Format: int32
             * @description The guests whose backups are unknown.
             */
            readonly unknownGuests: number;
        };
        /** @description One cluster in the weekly report. */
        readonly WeeklyClusterReport: {
            readonly cluster: string;
            readonly name: string;
            /** @description The current health, in a sentence. */
            readonly health: string;
            /**
             * Format: date-time
             * @description When the last health check finished. Null if none has run, so that the recommendations are unknown.
             */
            readonly checkedAt: null | string;
            /**
             * Format: int32
             * @description The problems that began in the week, as the Problems page counts them.
             */
            readonly newProblems: number;
            /** @description The problems and backup tasks by day, oldest first. */
            readonly days: readonly components["schemas"]["WeeklyDay"][];
            /** @description The worst of the new problems. `NewProblems` can exceed their number. */
            readonly problems: readonly components["schemas"]["WeeklyProblem"][];
            /**
             * Format: int64
             * @description How long Jarvis could not reach the cluster. It counts against a node only if the node was off.
             */
            readonly unreachableSeconds: number;
            /** Format: int32 */
            readonly recommendationsFixed: number;
            readonly storages: readonly components["schemas"]["WeeklyStorageUsage"][];
            /** @description The open recommendations by kind, most important first. */
            readonly recommendations: readonly components["schemas"]["WeeklyRecommendationGroup"][];
            readonly ignored: readonly components["schemas"]["WeeklyIgnoredRecommendation"][];
            readonly notChecked: readonly components["schemas"]["UnreadAuditData"][];
            readonly nodes: readonly components["schemas"]["WeeklyAvailability"][];
            /** @description The guests' service checks, least available first. */
            readonly services: readonly components["schemas"]["WeeklyAvailability"][];
            readonly backups: null | components["schemas"]["WeeklyBackups"];
            /** @description The problems that a fix by Jarvis resolved, newest first. `FixCount` can exceed their number. */
            readonly fixes: readonly components["schemas"]["WeeklyFix"][];
            /** Format: int32 */
            readonly fixCount: number;
            /** @description The three most important kinds of recommendations. */
            readonly topRecommendations: readonly components["schemas"]["WeeklyTopRecommendation"][];
        };
        /** @description The problems and backup tasks that began on one day. `Date` is a date such as 2026-01-31. */
        readonly WeeklyDay: {
            readonly date: string;
            /** Format: int32 */
            readonly newProblems: number;
            /** Format: int32 */
            readonly backupsSucceeded: number;
            /** Format: int32 */
            readonly backupsFailed: number;
        };
        /** @description An incident, and the action that resolved it. */
        readonly WeeklyFix: {
            readonly incident: string;
            /** Format: date-time */
            readonly at: string;
            readonly problem: string;
            readonly action: string;
        };
        readonly WeeklyIgnoredRecommendation: {
            readonly id: string;
            readonly summary: string;
            readonly by: string;
            readonly reason: string;
        };
        /** @description A problem that began in the period. `EndedAt` is null while it is open. */
        readonly WeeklyProblem: {
            readonly id: string;
            readonly title: string;
            /** Format: date-time */
            readonly since: string;
            /** Format: date-time */
            readonly endedAt: null | string;
        };
        /** @description A recommendation. `IsNew` means that it was found in the report's period. */
        readonly WeeklyRecommendation: {
            readonly id: string;
            readonly summary: string;
            readonly isNew: boolean;
            readonly evidence: readonly components["schemas"]["Evidence"][];
        };
        /** @description The recommendations of one kind. `Count` can exceed the number of listed items. */
        readonly WeeklyRecommendationGroup: {
            readonly kind: string;
            readonly title: string;
            readonly impact: string;
            readonly fix: string;
            /** Format: int32 */
            readonly count: number;
            readonly items: readonly components["schemas"]["WeeklyRecommendation"][];
        };
        /** @description The state of every cluster, and what happened in the last seven days. */
        readonly WeeklyReport: {
            /** Format: date-time */
            readonly from: string;
            /** Format: date-time */
            readonly to: string;
            readonly clusters: readonly components["schemas"]["WeeklyClusterReport"][];
            /** @description The time zone of the days. */
            readonly timeZone: string;
            /**
             * Format: int32
             * @description The new problems of all clusters. That of a UPS or backup server is listed with each, and counted once.
             */
            readonly newProblems: number;
        };
        /** @description The e-mail channels for which the report was queued. */
        readonly WeeklyReportRecipients: {
            readonly channels: readonly string[];
        };
        /** @description A storage and the fraction of it that is used, which is null if unknown. */
        readonly WeeklyStorageUsage: {
            readonly storage: string;
            /** Format: double */
            readonly usage: null | number;
            /**
             * Format: int64
             * @description The change of the used space since DateTimeOffset? WeeklyStorageUsage.ChangeSince. Null if there is less than a day of history.
             */
            readonly changeBytes: null | number;
            /**
             * Format: date-time
             * @description The first measurement in the period.
             */
            readonly changeSince: null | string;
            /**
             * Format: double
             * @description Null unless the storage grows steadily.
             */
            readonly daysUntilFull: null | number;
        };
        /** @description A kind of recommendation. `Summary` describes the first of its `Count` recommendations. */
        readonly WeeklyTopRecommendation: {
            readonly title: string;
            readonly summary: string;
            /** Format: int32 */
            readonly count: number;
            readonly impact: string;
            readonly fix: string;
        };
        /**
         * @description A new maintenance window. Without a start it begins now, and without an end it needs a target, and lasts until a user
         *     ends it or the target has run again for an hour.
         */
        readonly WindowRequest: {
            readonly cluster?: null | string;
            readonly target?: null | string;
            /** Format: date-time */
            readonly from?: null | string;
            /** Format: date-time */
            readonly until?: null | string;
            readonly reason?: null | string;
            readonly repeat?: null | components["schemas"]["MaintenanceRepeat"];
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type AbsentGuest = components['schemas']['AbsentGuest'];
export type AcceptKeyRequest = components['schemas']['AcceptKeyRequest'];
export type AccessScope = components['schemas']['AccessScope'];
export type AccessScopeInput = components['schemas']['AccessScopeInput'];
export type AccessView = components['schemas']['AccessView'];
export type AccountRole = components['schemas']['AccountRole'];
export type AcknowledgeRequest = components['schemas']['AcknowledgeRequest'];
export type ActivityEvent = components['schemas']['ActivityEvent'];
export type ActivityPage = components['schemas']['ActivityPage'];
export type ActivityRow = components['schemas']['ActivityRow'];
export type ActivityStatus = components['schemas']['ActivityStatus'];
export type AddClusterRequest = components['schemas']['AddClusterRequest'];
export type AddPasskeyRequest = components['schemas']['AddPasskeyRequest'];
export type AddTotpRequest = components['schemas']['AddTotpRequest'];
export type AffectedResource = components['schemas']['AffectedResource'];
export type Alert = components['schemas']['Alert'];
export type AlertPage = components['schemas']['AlertPage'];
export type AlertSeverity = components['schemas']['AlertSeverity'];
export type AlertThreshold = components['schemas']['AlertThreshold'];
export type AlertThresholdInput = components['schemas']['AlertThresholdInput'];
export type AnnouncedAbsence = components['schemas']['AnnouncedAbsence'];
export type ApiKeyRequest = components['schemas']['ApiKeyRequest'];
export type ApiKeyView = components['schemas']['ApiKeyView'];
export type ApiPathUsage = components['schemas']['ApiPathUsage'];
export type ApiUsageResponse = components['schemas']['ApiUsageResponse'];
export type AppDiscoveryRequest = components['schemas']['AppDiscoveryRequest'];
export type AppDiscoveryStatus = components['schemas']['AppDiscoveryStatus'];
export type AppHealth = components['schemas']['AppHealth'];
export type AppItem = components['schemas']['AppItem'];
export type AppKind = components['schemas']['AppKind'];
export type AppList = components['schemas']['AppList'];
export type AppState = components['schemas']['AppState'];
export type AppUpdateStatus = components['schemas']['AppUpdateStatus'];
export type ApprovalState = components['schemas']['ApprovalState'];
export type ApprovalView = components['schemas']['ApprovalView'];
export type AuditAction = components['schemas']['AuditAction'];
export type AuditActionPage = components['schemas']['AuditActionPage'];
export type AuditActionResult = components['schemas']['AuditActionResult'];
export type AuditPage = components['schemas']['AuditPage'];
export type AuditPart = components['schemas']['AuditPart'];
export type AuditRowView = components['schemas']['AuditRowView'];
export type AuditVerification = components['schemas']['AuditVerification'];
export type AuthorityView = components['schemas']['AuthorityView'];
export type AutonomyRequest = components['schemas']['AutonomyRequest'];
export type AutonomyRules = components['schemas']['AutonomyRules'];
export type AvailableModel = components['schemas']['AvailableModel'];
export type AvailableModels = components['schemas']['AvailableModels'];
export type AvailableModelsRequest = components['schemas']['AvailableModelsRequest'];
export type BackupCalendar = components['schemas']['BackupCalendar'];
export type BackupCause = components['schemas']['BackupCause'];
export type BackupCauseKind = components['schemas']['BackupCauseKind'];
export type BackupCoverage = components['schemas']['BackupCoverage'];
export type BackupCoverageState = components['schemas']['BackupCoverageState'];
export type BackupDirectory = components['schemas']['BackupDirectory'];
export type BackupEntry = components['schemas']['BackupEntry'];
export type BackupEntryKind = components['schemas']['BackupEntryKind'];
export type BackupJobList = components['schemas']['BackupJobList'];
export type BackupJobView = components['schemas']['BackupJobView'];
export type BackupList = components['schemas']['BackupList'];
export type BackupProtection = components['schemas']['BackupProtection'];
export type BackupResult = components['schemas']['BackupResult'];
export type BackupTargetCoverage = components['schemas']['BackupTargetCoverage'];
export type BackupView = components['schemas']['BackupView'];
export type BreakGlassRequest = components['schemas']['BreakGlassRequest'];
export type BreakGlassView = components['schemas']['BreakGlassView'];
export type BridgeOption = components['schemas']['BridgeOption'];
export type BrokerRequest = components['schemas']['BrokerRequest'];
export type BrokerView = components['schemas']['BrokerView'];
export type CallOutcome = components['schemas']['CallOutcome'];
export type CameraRules = components['schemas']['CameraRules'];
export type CameraRulesInput = components['schemas']['CameraRulesInput'];
export type CameraSettingsView = components['schemas']['CameraSettingsView'];
export type CameraView = components['schemas']['CameraView'];
export type CamerasView = components['schemas']['CamerasView'];
export type CapabilityKind = components['schemas']['CapabilityKind'];
export type CapsRequest = components['schemas']['CapsRequest'];
export type CapsView = components['schemas']['CapsView'];
export type CauseCode = components['schemas']['CauseCode'];
export type Challenge = components['schemas']['Challenge'];
export type Change = components['schemas']['Change'];
export type ChangeClusterRequest = components['schemas']['ChangeClusterRequest'];
export type ChangeEntry = components['schemas']['ChangeEntry'];
export type ChangeEntryKind = components['schemas']['ChangeEntryKind'];
export type ChangeTimelineResponse = components['schemas']['ChangeTimelineResponse'];
export type ChangedSetting = components['schemas']['ChangedSetting'];
export type ChannelField = components['schemas']['ChannelField'];
export type ChannelKindView = components['schemas']['ChannelKindView'];
export type ChannelRequest = components['schemas']['ChannelRequest'];
export type ChannelTestResult = components['schemas']['ChannelTestResult'];
export type ChannelView = components['schemas']['ChannelView'];
export type ChatAnswer = components['schemas']['ChatAnswer'];
export type ChatChoice = components['schemas']['ChatChoice'];
export type ChatContext = components['schemas']['ChatContext'];
export type ChatConversation = components['schemas']['ChatConversation'];
export type ChatDetails = components['schemas']['ChatDetails'];
export type ChatLine = components['schemas']['ChatLine'];
export type ChatProposal = components['schemas']['ChatProposal'];
export type ChatProvider = components['schemas']['ChatProvider'];
export type ChatRename = components['schemas']['ChatRename'];
export type ChatRequest = components['schemas']['ChatRequest'];
export type ChatSession = components['schemas']['ChatSession'];
export type ChatToolLine = components['schemas']['ChatToolLine'];
export type ChatTruncationReason = components['schemas']['ChatTruncationReason'];
export type ClaimStatus = components['schemas']['ClaimStatus'];
export type ClearMemoriesResponse = components['schemas']['ClearMemoriesResponse'];
export type ClusterAppDiscovery = components['schemas']['ClusterAppDiscovery'];
export type ClusterListing = components['schemas']['ClusterListing'];
export type ClusterOrigin = components['schemas']['ClusterOrigin'];
export type ClusterRemoval = components['schemas']['ClusterRemoval'];
export type ClusterResponse = components['schemas']['ClusterResponse'];
export type ClusterSettings = components['schemas']['ClusterSettings'];
export type ConfigEntry = components['schemas']['ConfigEntry'];
export type ConfigurationWarningsView = components['schemas']['ConfigurationWarningsView'];
export type ConfirmRecoveryKeyRequest = components['schemas']['ConfirmRecoveryKeyRequest'];
export type ConfirmRequest = components['schemas']['ConfirmRequest'];
export type ConnectHomeRequest = components['schemas']['ConnectHomeRequest'];
export type ConnectionTestNode = components['schemas']['ConnectionTestNode'];
export type ConnectionTestRequest = components['schemas']['ConnectionTestRequest'];
export type ConnectionTestResponse = components['schemas']['ConnectionTestResponse'];
export type CreateFirstAdminRequest = components['schemas']['CreateFirstAdminRequest'];
export type CreateServiceCheckRequest = components['schemas']['CreateServiceCheckRequest'];
export type CreateUserRequest = components['schemas']['CreateUserRequest'];
export type CreateWallTokenRequest = components['schemas']['CreateWallTokenRequest'];
export type CurrentUserResponse = components['schemas']['CurrentUserResponse'];
export type CustomRunbookRequest = components['schemas']['CustomRunbookRequest'];
export type CustomRunbookStep = components['schemas']['CustomRunbookStep'];
export type CustomRunbookView = components['schemas']['CustomRunbookView'];
export type DecisionRequest = components['schemas']['DecisionRequest'];
export type DeletedGuest = components['schemas']['DeletedGuest'];
export type DeletedGuestList = components['schemas']['DeletedGuestList'];
export type DeliveryState = components['schemas']['DeliveryState'];
export type DeliveryView = components['schemas']['DeliveryView'];
export type DemoPowerRequest = components['schemas']['DemoPowerRequest'];
export type DemoRequest = components['schemas']['DemoRequest'];
export type DeniedAction = components['schemas']['DeniedAction'];
export type DeniedActions = components['schemas']['DeniedActions'];
export type DependencyItem = components['schemas']['DependencyItem'];
export type DependencyReport = components['schemas']['DependencyReport'];
export type DetectionPage = components['schemas']['DetectionPage'];
export type DetectionView = components['schemas']['DetectionView'];
export type DiagnosisAction = components['schemas']['DiagnosisAction'];
export type DiagnosisActionOutcome = components['schemas']['DiagnosisActionOutcome'];
export type DiagnosisChange = components['schemas']['DiagnosisChange'];
export type DiagnosisEvidence = components['schemas']['DiagnosisEvidence'];
export type DiagnosisProblem = components['schemas']['DiagnosisProblem'];
export type DiagnosisResult = components['schemas']['DiagnosisResult'];
export type DiagnosisSource = components['schemas']['DiagnosisSource'];
export type DiffHunk = components['schemas']['DiffHunk'];
export type DiffLine = components['schemas']['DiffLine'];
export type DiffLineKind = components['schemas']['DiffLineKind'];
export type DiscoveredCluster = components['schemas']['DiscoveredCluster'];
export type DownloadableTemplate = components['schemas']['DownloadableTemplate'];
export type DownloadableTemplates = components['schemas']['DownloadableTemplates'];
export type EarlierIncident = components['schemas']['EarlierIncident'];
export type EditMemoryRequest = components['schemas']['EditMemoryRequest'];
export type Effect = components['schemas']['Effect'];
export type EntityPage = components['schemas']['EntityPage'];
export type EscalationReason = components['schemas']['EscalationReason'];
export type EvacuatedGuests = components['schemas']['EvacuatedGuests'];
export type EventPageView = components['schemas']['EventPageView'];
export type EventView = components['schemas']['EventView'];
export type Evidence = components['schemas']['Evidence'];
export type EvidenceKind = components['schemas']['EvidenceKind'];
export type ExecuteBody = components['schemas']['ExecuteBody'];
export type ExportRequest = components['schemas']['ExportRequest'];
export type ExposedEntity = components['schemas']['ExposedEntity'];
export type FaceView = components['schemas']['FaceView'];
export type FacesView = components['schemas']['FacesView'];
export type FileConsentRequest = components['schemas']['FileConsentRequest'];
export type FileConsentSetting = components['schemas']['FileConsentSetting'];
export type FileRecipient = components['schemas']['FileRecipient'];
export type FixCommand = components['schemas']['FixCommand'];
export type GeneratedPassword = components['schemas']['GeneratedPassword'];
export type GeneratedPasswordList = components['schemas']['GeneratedPasswordList'];
export type Grant = components['schemas']['Grant'];
export type GuestAddressList = components['schemas']['GuestAddressList'];
export type GuestAddresses = components['schemas']['GuestAddresses'];
export type GuestBackupCoverage = components['schemas']['GuestBackupCoverage'];
export type GuestChange = components['schemas']['GuestChange'];
export type GuestChangeDetails = components['schemas']['GuestChangeDetails'];
export type GuestChangeList = components['schemas']['GuestChangeList'];
export type GuestChangeStage = components['schemas']['GuestChangeStage'];
export type GuestChangeState = components['schemas']['GuestChangeState'];
export type GuestConfigView = components['schemas']['GuestConfigView'];
export type GuestDetail = components['schemas']['GuestDetail'];
export type GuestFileSystemUsage = components['schemas']['GuestFileSystemUsage'];
export type GuestHaChoices = components['schemas']['GuestHaChoices'];
export type GuestHaState = components['schemas']['GuestHaState'];
export type GuestInterfaceAddress = components['schemas']['GuestInterfaceAddress'];
export type GuestRecovery = components['schemas']['GuestRecovery'];
export type GuestResponse = components['schemas']['GuestResponse'];
export type GuestSelector = components['schemas']['GuestSelector'];
export type GuestSelectorInput = components['schemas']['GuestSelectorInput'];
export type GuestStatus = components['schemas']['GuestStatus'];
export type GuestSystemInfo = components['schemas']['GuestSystemInfo'];
export type GuestType = components['schemas']['GuestType'];
export type GuestUpdate = components['schemas']['GuestUpdate'];
export type GuestUpdateList = components['schemas']['GuestUpdateList'];
export type GuestUpdateState = components['schemas']['GuestUpdateState'];
export type GuestUpdateStep = components['schemas']['GuestUpdateStep'];
export type HaClusterState = components['schemas']['HaClusterState'];
export type HaGuestView = components['schemas']['HaGuestView'];
export type HaHealth = components['schemas']['HaHealth'];
export type HaOverview = components['schemas']['HaOverview'];
export type HardwareChoices = components['schemas']['HardwareChoices'];
export type HealthCheckView = components['schemas']['HealthCheckView'];
export type HealthDetails = components['schemas']['HealthDetails'];
export type HealthLevel = components['schemas']['HealthLevel'];
export type HealthPage = components['schemas']['HealthPage'];
export type HealthProblem = components['schemas']['HealthProblem'];
export type HealthScanReport = components['schemas']['HealthScanReport'];
export type HealthState = components['schemas']['HealthState'];
export type HealthStatus = components['schemas']['HealthStatus'];
export type HealthStatusView = components['schemas']['HealthStatusView'];
export type HealthView = components['schemas']['HealthView'];
export type HeartbeatRequest = components['schemas']['HeartbeatRequest'];
export type HeartbeatView = components['schemas']['HeartbeatView'];
export type HistoricalClusterState = components['schemas']['HistoricalClusterState'];
export type HistoricalGuestState = components['schemas']['HistoricalGuestState'];
export type HomeEntityView = components['schemas']['HomeEntityView'];
export type HomeLink = components['schemas']['HomeLink'];
export type HomeLinkView = components['schemas']['HomeLinkView'];
export type HomeSettings = components['schemas']['HomeSettings'];
export type HomeSettingsInput = components['schemas']['HomeSettingsInput'];
export type HomeSetupView = components['schemas']['HomeSetupView'];
export type HomeView = components['schemas']['HomeView'];
export type HostConfigBackupResult = components['schemas']['HostConfigBackupResult'];
export type HostConfigChangeKind = components['schemas']['HostConfigChangeKind'];
export type HostConfigChanges = components['schemas']['HostConfigChanges'];
export type HostConfigFileChange = components['schemas']['HostConfigFileChange'];
export type HostConfigNode = components['schemas']['HostConfigNode'];
export type HostConfigVersion = components['schemas']['HostConfigVersion'];
export type HostKey = components['schemas']['HostKey'];
export type Incident = components['schemas']['Incident'];
export type IncidentDetails = components['schemas']['IncidentDetails'];
export type IncidentList = components['schemas']['IncidentList'];
export type IncidentMentions = components['schemas']['IncidentMentions'];
export type IncidentState = components['schemas']['IncidentState'];
export type IntegrationTestResult = components['schemas']['IntegrationTestResult'];
export type InvestigationClaim = components['schemas']['InvestigationClaim'];
export type InvestigationConfidence = components['schemas']['InvestigationConfidence'];
export type InvestigationReport = components['schemas']['InvestigationReport'];
export type InvestigationResponse = components['schemas']['InvestigationResponse'];
export type InvestigationResult = components['schemas']['InvestigationResult'];
export type InvestigationState = components['schemas']['InvestigationState'];
export type InvestigationStep = components['schemas']['InvestigationStep'];
export type InvestigationStepState = components['schemas']['InvestigationStepState'];
export type JarvisLocation = components['schemas']['JarvisLocation'];
export type JobReport = components['schemas']['JobReport'];
export type JobRunbookDraft = components['schemas']['JobRunbookDraft'];
export type JobStatus = components['schemas']['JobStatus'];
export type JobStepReport = components['schemas']['JobStepReport'];
export type JobStepState = components['schemas']['JobStepState'];
export type JobView = components['schemas']['JobView'];
export type JournalLine = components['schemas']['JournalLine'];
export type JournalPage = components['schemas']['JournalPage'];
export type JsonElement = components['schemas']['JsonElement'];
export type KeptGuest = components['schemas']['KeptGuest'];
export type KillSwitchRequest = components['schemas']['KillSwitchRequest'];
export type KillSwitchView = components['schemas']['KillSwitchView'];
export type Kind = components['schemas']['Kind'];
export type LabRecordResponse = components['schemas']['LabRecordResponse'];
export type LastDeliveryAttempt = components['schemas']['LastDeliveryAttempt'];
export type LockState = components['schemas']['LockState'];
export type LockView = components['schemas']['LockView'];
export type LoginRequest = components['schemas']['LoginRequest'];
export type MainAlert = components['schemas']['MainAlert'];
export type MainLocation = components['schemas']['MainLocation'];
export type MaintenanceRepeat = components['schemas']['MaintenanceRepeat'];
export type MaintenanceWindow = components['schemas']['MaintenanceWindow'];
export type ManualEntryView = components['schemas']['ManualEntryView'];
export type ManualPageView = components['schemas']['ManualPageView'];
export type MapResourceType = components['schemas']['MapResourceType'];
export type MappingOption = components['schemas']['MappingOption'];
export type MeasureSettings = components['schemas']['MeasureSettings'];
export type MediaOption = components['schemas']['MediaOption'];
export type MemoryEntry = components['schemas']['MemoryEntry'];
export type MemoryPage = components['schemas']['MemoryPage'];
export type MemoryTier = components['schemas']['MemoryTier'];
export type MessengerAccountView = components['schemas']['MessengerAccountView'];
export type MessengerChannelView = components['schemas']['MessengerChannelView'];
export type MessengerLinkCode = components['schemas']['MessengerLinkCode'];
export type MessengerLinkView = components['schemas']['MessengerLinkView'];
export type MessengerSettingsRequest = components['schemas']['MessengerSettingsRequest'];
export type MessengerSettingsView = components['schemas']['MessengerSettingsView'];
export type MetricsResponse = components['schemas']['MetricsResponse'];
export type MigrationTarget = components['schemas']['MigrationTarget'];
export type MigrationTargets = components['schemas']['MigrationTargets'];
export type MissingPrivilege = components['schemas']['MissingPrivilege'];
export type ModelKind = components['schemas']['ModelKind'];
export type ModelRequest = components['schemas']['ModelRequest'];
export type ModelTestResult = components['schemas']['ModelTestResult'];
export type ModelView = components['schemas']['ModelView'];
export type ModelsView = components['schemas']['ModelsView'];
export type MonitorSettings = components['schemas']['MonitorSettings'];
export type MonitorSettingsInput = components['schemas']['MonitorSettingsInput'];
export type MonitorStatus = components['schemas']['MonitorStatus'];
export type MonitoredCluster = components['schemas']['MonitoredCluster'];
export type NamedTarget = components['schemas']['NamedTarget'];
export type NewApiKey = components['schemas']['NewApiKey'];
export type NewGuestAddress = components['schemas']['NewGuestAddress'];
export type NewOAuthClient = components['schemas']['NewOAuthClient'];
export type NewWallToken = components['schemas']['NewWallToken'];
export type NewWatcherPairing = components['schemas']['NewWatcherPairing'];
export type NodeDetail = components['schemas']['NodeDetail'];
export type NodeResponse = components['schemas']['NodeResponse'];
export type NodeSensors = components['schemas']['NodeSensors'];
export type NodeStatus = components['schemas']['NodeStatus'];
export type NotificationRoute = components['schemas']['NotificationRoute'];
export type NotificationRouteInput = components['schemas']['NotificationRouteInput'];
export type NotificationSettings = components['schemas']['NotificationSettings'];
export type NotificationSettingsInput = components['schemas']['NotificationSettingsInput'];
export type NotificationsView = components['schemas']['NotificationsView'];
export type NvrRequest = components['schemas']['NvrRequest'];
export type NvrView = components['schemas']['NvrView'];
export type OAuthClientRequest = components['schemas']['OAuthClientRequest'];
export type OAuthClientView = components['schemas']['OAuthClientView'];
export type OAuthConsentRequest = components['schemas']['OAuthConsentRequest'];
export type OAuthConsentView = components['schemas']['OAuthConsentView'];
export type OAuthGrantView = components['schemas']['OAuthGrantView'];
export type OAuthRedirect = components['schemas']['OAuthRedirect'];
export type OfferedFix = components['schemas']['OfferedFix'];
export type OidcAuthorization = components['schemas']['OidcAuthorization'];
export type OidcCallbackRequest = components['schemas']['OidcCallbackRequest'];
export type OidcConfirmation = components['schemas']['OidcConfirmation'];
export type OidcConnectionTest = components['schemas']['OidcConnectionTest'];
export type OidcGroupMapping = components['schemas']['OidcGroupMapping'];
export type OidcGroupMappingInput = components['schemas']['OidcGroupMappingInput'];
export type OidcSettings = components['schemas']['OidcSettings'];
export type OidcSettingsInput = components['schemas']['OidcSettingsInput'];
export type OidcSettingsRequest = components['schemas']['OidcSettingsRequest'];
export type OidcSettingsView = components['schemas']['OidcSettingsView'];
export type OidcSignInTest = components['schemas']['OidcSignInTest'];
export type OidcStatus = components['schemas']['OidcStatus'];
export type OperatingSystemOption = components['schemas']['OperatingSystemOption'];
export type PasskeyApprovalRequest = components['schemas']['PasskeyApprovalRequest'];
export type PasskeyChallenge = components['schemas']['PasskeyChallenge'];
export type PasskeyResponse = components['schemas']['PasskeyResponse'];
export type PasskeyView = components['schemas']['PasskeyView'];
export type PassphraseRequest = components['schemas']['PassphraseRequest'];
export type PassphraseView = components['schemas']['PassphraseView'];
export type PasswordRequest = components['schemas']['PasswordRequest'];
export type PbsDatastoreView = components['schemas']['PbsDatastoreView'];
export type PbsJobStatus = components['schemas']['PbsJobStatus'];
export type PbsJobType = components['schemas']['PbsJobType'];
export type PbsJobView = components['schemas']['PbsJobView'];
export type PbsMissingPrivilege = components['schemas']['PbsMissingPrivilege'];
export type PbsNamespaceView = components['schemas']['PbsNamespaceView'];
export type PbsProbeResponse = components['schemas']['PbsProbeResponse'];
export type PbsServerList = components['schemas']['PbsServerList'];
export type PbsServerRequest = components['schemas']['PbsServerRequest'];
export type PbsServerSettings = components['schemas']['PbsServerSettings'];
export type PbsServerView = components['schemas']['PbsServerView'];
export type PbsSnapshotPage = components['schemas']['PbsSnapshotPage'];
export type PbsSnapshotView = components['schemas']['PbsSnapshotView'];
export type PbsVerification = components['schemas']['PbsVerification'];
export type PendingConfigEntry = components['schemas']['PendingConfigEntry'];
export type PendingFix = components['schemas']['PendingFix'];
export type PendingGuestConfig = components['schemas']['PendingGuestConfig'];
export type PendingGuestUpdateList = components['schemas']['PendingGuestUpdateList'];
export type PendingGuestUpdates = components['schemas']['PendingGuestUpdates'];
export type PersonView = components['schemas']['PersonView'];
export type PlanBlock = components['schemas']['PlanBlock'];
export type PlanBlockKind = components['schemas']['PlanBlockKind'];
export type PlanSubject = components['schemas']['PlanSubject'];
export type PlannedFix = components['schemas']['PlannedFix'];
export type Policy = components['schemas']['Policy'];
export type PolicyInput = components['schemas']['PolicyInput'];
export type PolicyView = components['schemas']['PolicyView'];
export type PowerCut = components['schemas']['PowerCut'];
export type PowerOverview = components['schemas']['PowerOverview'];
export type PowerPlanMode = components['schemas']['PowerPlanMode'];
export type PowerPlanModeRequest = components['schemas']['PowerPlanModeRequest'];
export type PowerPlanSettings = components['schemas']['PowerPlanSettings'];
export type PowerPlanView = components['schemas']['PowerPlanView'];
export type PowerReadiness = components['schemas']['PowerReadiness'];
export type PowerSequence = components['schemas']['PowerSequence'];
export type PowerSequenceState = components['schemas']['PowerSequenceState'];
export type PowerSequenceStep = components['schemas']['PowerSequenceStep'];
export type PresenceRow = components['schemas']['PresenceRow'];
export type PresenceSettings = components['schemas']['PresenceSettings'];
export type PresenceSettingsInput = components['schemas']['PresenceSettingsInput'];
export type PresenceState = components['schemas']['PresenceState'];
export type ProbeRequest = components['schemas']['ProbeRequest'];
export type ProbeResponse = components['schemas']['ProbeResponse'];
export type Problem = components['schemas']['Problem'];
export type ProblemDetails = components['schemas']['ProblemDetails'];
export type ProblemEvent = components['schemas']['ProblemEvent'];
export type ProblemFix = components['schemas']['ProblemFix'];
export type ProblemFixState = components['schemas']['ProblemFixState'];
export type ProblemHistory = components['schemas']['ProblemHistory'];
export type ProblemPage = components['schemas']['ProblemPage'];
export type ProposedCall = components['schemas']['ProposedCall'];
export type ProtectedResource = components['schemas']['ProtectedResource'];
export type ProviderPresetView = components['schemas']['ProviderPresetView'];
export type ProvisioningChoices = components['schemas']['ProvisioningChoices'];
export type ProxmoxLink = components['schemas']['ProxmoxLink'];
export type ReadBackDeclaration = components['schemas']['ReadBackDeclaration'];
export type ReadBackKind = components['schemas']['ReadBackKind'];
export type ReasonPart = components['schemas']['ReasonPart'];
export type Recommendation = components['schemas']['Recommendation'];
export type RecommendationDecision = components['schemas']['RecommendationDecision'];
export type RecommendationGuests = components['schemas']['RecommendationGuests'];
export type RecommendationPage = components['schemas']['RecommendationPage'];
export type RecommendationState = components['schemas']['RecommendationState'];
export type RecoveryCodesResponse = components['schemas']['RecoveryCodesResponse'];
export type RecoveryFix = components['schemas']['RecoveryFix'];
export type RecoveryKeyStatus = components['schemas']['RecoveryKeyStatus'];
export type RecoveryKeyView = components['schemas']['RecoveryKeyView'];
export type RecoveryOutcome = components['schemas']['RecoveryOutcome'];
export type ReferenceView = components['schemas']['ReferenceView'];
export type RefreshAppsRequest = components['schemas']['RefreshAppsRequest'];
export type RemediationAttempt = components['schemas']['RemediationAttempt'];
export type RemovalOption = components['schemas']['RemovalOption'];
export type ReplayRequest = components['schemas']['ReplayRequest'];
export type ReplicationJobView = components['schemas']['ReplicationJobView'];
export type ReplicationState = components['schemas']['ReplicationState'];
export type ReplicationTarget = components['schemas']['ReplicationTarget'];
export type Resident = components['schemas']['Resident'];
export type ResidentInput = components['schemas']['ResidentInput'];
export type RestoreDrill = components['schemas']['RestoreDrill'];
export type RestoreDrillCleanup = components['schemas']['RestoreDrillCleanup'];
export type RestoreDrillList = components['schemas']['RestoreDrillList'];
export type RestoreDrillResult = components['schemas']['RestoreDrillResult'];
export type ResultCell = components['schemas']['ResultCell'];
export type ResultResource = components['schemas']['ResultResource'];
export type ResultRow = components['schemas']['ResultRow'];
export type ResultSection = components['schemas']['ResultSection'];
export type ResultSectionKind = components['schemas']['ResultSectionKind'];
export type ResultView = components['schemas']['ResultView'];
export type RollingUpdate = components['schemas']['RollingUpdate'];
export type RollingUpdateChoices = components['schemas']['RollingUpdateChoices'];
export type RollingUpdateList = components['schemas']['RollingUpdateList'];
export type RollingUpdateNode = components['schemas']['RollingUpdateNode'];
export type RollingUpdateNodeState = components['schemas']['RollingUpdateNodeState'];
export type RollingUpdateState = components['schemas']['RollingUpdateState'];
export type RollingUpdateStep = components['schemas']['RollingUpdateStep'];
export type RunEvent = components['schemas']['RunEvent'];
export type RunProgress = components['schemas']['RunProgress'];
export type RunResult = components['schemas']['RunResult'];
export type RunStep = components['schemas']['RunStep'];
export type RunSummary = components['schemas']['RunSummary'];
export type RunView = components['schemas']['RunView'];
export type RunbookDraft = components['schemas']['RunbookDraft'];
export type RunbookError = components['schemas']['RunbookError'];
export type RunbookPlan = components['schemas']['RunbookPlan'];
export type RunbookPreview = components['schemas']['RunbookPreview'];
export type RunbookPreviewMatch = components['schemas']['RunbookPreviewMatch'];
export type RunbookPreviewResult = components['schemas']['RunbookPreviewResult'];
export type RunbookRequest = components['schemas']['RunbookRequest'];
export type RunbookRun = components['schemas']['RunbookRun'];
export type RunbookStarted = components['schemas']['RunbookStarted'];
export type RunbookTarget = components['schemas']['RunbookTarget'];
export type RunbookView = components['schemas']['RunbookView'];
export type SavedCephState = components['schemas']['SavedCephState'];
export type SavedHaState = components['schemas']['SavedHaState'];
export type SceneCall = components['schemas']['SceneCall'];
export type SceneLink = components['schemas']['SceneLink'];
export type SceneList = components['schemas']['SceneList'];
export type SceneProgress = components['schemas']['SceneProgress'];
export type SceneState = components['schemas']['SceneState'];
export type SceneView = components['schemas']['SceneView'];
export type ScheduleList = components['schemas']['ScheduleList'];
export type SchedulePreview = components['schemas']['SchedulePreview'];
export type ScheduleRunList = components['schemas']['ScheduleRunList'];
export type ScheduleRunStatus = components['schemas']['ScheduleRunStatus'];
export type ScheduleRunView = components['schemas']['ScheduleRunView'];
export type ScheduleUpdateRequest = components['schemas']['ScheduleUpdateRequest'];
export type ScheduleView = components['schemas']['ScheduleView'];
export type ScopePreview = components['schemas']['ScopePreview'];
export type SearchEngineKind = components['schemas']['SearchEngineKind'];
export type SearchEngineView = components['schemas']['SearchEngineView'];
export type SearchResultView = components['schemas']['SearchResultView'];
export type SecondFactorPolicyRequest = components['schemas']['SecondFactorPolicyRequest'];
export type SecondFactorPolicyView = components['schemas']['SecondFactorPolicyView'];
export type SecondFactorsView = components['schemas']['SecondFactorsView'];
export type SecretRequest = components['schemas']['SecretRequest'];
export type SensorHistory = components['schemas']['SensorHistory'];
export type SensorKind = components['schemas']['SensorKind'];
export type SensorReading = components['schemas']['SensorReading'];
export type SensorState = components['schemas']['SensorState'];
export type SequenceGuest = components['schemas']['SequenceGuest'];
export type SequenceNode = components['schemas']['SequenceNode'];
export type ServiceCheckChange = components['schemas']['ServiceCheckChange'];
export type ServiceCheckHistory = components['schemas']['ServiceCheckHistory'];
export type ServiceCheckHour = components['schemas']['ServiceCheckHour'];
export type ServiceCheckItem = components['schemas']['ServiceCheckItem'];
export type ServiceCheckKind = components['schemas']['ServiceCheckKind'];
export type ServiceCheckList = components['schemas']['ServiceCheckList'];
export type ServiceCheckSettings = components['schemas']['ServiceCheckSettings'];
export type ServiceCheckSettingsInput = components['schemas']['ServiceCheckSettingsInput'];
export type ServiceCheckStatus = components['schemas']['ServiceCheckStatus'];
export type SessionView = components['schemas']['SessionView'];
export type SettingAccess = components['schemas']['SettingAccess'];
export type SettingFamily = components['schemas']['SettingFamily'];
export type SettingFamilyList = components['schemas']['SettingFamilyList'];
export type SettingFamilyRequest = components['schemas']['SettingFamilyRequest'];
export type SettingFamilyView = components['schemas']['SettingFamilyView'];
export type SettingsPage = components['schemas']['SettingsPage'];
export type SetupState = components['schemas']['SetupState'];
export type SetupStepView = components['schemas']['SetupStepView'];
export type Severity = components['schemas']['Severity'];
export type SharedPower = components['schemas']['SharedPower'];
export type ShownPlan = components['schemas']['ShownPlan'];
export type ShownStep = components['schemas']['ShownStep'];
export type ShownTarget = components['schemas']['ShownTarget'];
export type ShownWarning = components['schemas']['ShownWarning'];
export type ShutdownSettings = components['schemas']['ShutdownSettings'];
export type ShutdownSettingsInput = components['schemas']['ShutdownSettingsInput'];
export type SignInPolicy = components['schemas']['SignInPolicy'];
export type SignInResponse = components['schemas']['SignInResponse'];
export type SilenceRequest = components['schemas']['SilenceRequest'];
export type SnapshotView = components['schemas']['SnapshotView'];
export type Source = components['schemas']['Source'];
export type SpeechApi = components['schemas']['SpeechApi'];
export type SpeechServerRequest = components['schemas']['SpeechServerRequest'];
export type SpeechServerView = components['schemas']['SpeechServerView'];
export type SpeechServersView = components['schemas']['SpeechServersView'];
export type SpendLine = components['schemas']['SpendLine'];
export type SpendView = components['schemas']['SpendView'];
export type SshClusterView = components['schemas']['SshClusterView'];
export type SshHostView = components['schemas']['SshHostView'];
export type SshKeySource = components['schemas']['SshKeySource'];
export type SshNodeAvailability = components['schemas']['SshNodeAvailability'];
export type SshSetupRequest = components['schemas']['SshSetupRequest'];
export type SshState = components['schemas']['SshState'];
export type StandingRequestKind = components['schemas']['StandingRequestKind'];
export type StandingRequestList = components['schemas']['StandingRequestList'];
export type StandingRequestView = components['schemas']['StandingRequestView'];
export type StatusSummary = components['schemas']['StatusSummary'];
export type StorageNodeStatus = components['schemas']['StorageNodeStatus'];
export type StorageOption = components['schemas']['StorageOption'];
export type StorageOutlook = components['schemas']['StorageOutlook'];
export type StorageOutlookList = components['schemas']['StorageOutlookList'];
export type StorageResponse = components['schemas']['StorageResponse'];
export type StorageStatus = components['schemas']['StorageStatus'];
export type StorageTrend = components['schemas']['StorageTrend'];
export type Stream = components['schemas']['Stream'];
export type SuggestedCheck = components['schemas']['SuggestedCheck'];
export type SuggestedCheckList = components['schemas']['SuggestedCheckList'];
export type Symptom = components['schemas']['Symptom'];
export type Target = components['schemas']['Target'];
export type TargetOutcome = components['schemas']['TargetOutcome'];
export type TargetResult = components['schemas']['TargetResult'];
export type TargetRule = components['schemas']['TargetRule'];
export type TargetRuleInput = components['schemas']['TargetRuleInput'];
export type TaskActor = components['schemas']['TaskActor'];
export type TaskExplanation = components['schemas']['TaskExplanation'];
export type TaskLog = components['schemas']['TaskLog'];
export type TaskState = components['schemas']['TaskState'];
export type TaskView = components['schemas']['TaskView'];
export type TemperatureLimits = components['schemas']['TemperatureLimits'];
export type TextDiff = components['schemas']['TextDiff'];
export type ThermostatView = components['schemas']['ThermostatView'];
export type ThinkingMode = components['schemas']['ThinkingMode'];
export type ThresholdBreach = components['schemas']['ThresholdBreach'];
export type ThresholdReplayResult = components['schemas']['ThresholdReplayResult'];
export type Tier = components['schemas']['Tier'];
export type Timing = components['schemas']['Timing'];
export type TokenAccess = components['schemas']['TokenAccess'];
export type TokenExtra = components['schemas']['TokenExtra'];
export type TokenProfile = components['schemas']['TokenProfile'];
export type TokenSetup = components['schemas']['TokenSetup'];
export type ToolCallResponse = components['schemas']['ToolCallResponse'];
export type ToolStatus = components['schemas']['ToolStatus'];
export type ToolView = components['schemas']['ToolView'];
export type TotpSetupResponse = components['schemas']['TotpSetupResponse'];
export type TurnEvent = components['schemas']['TurnEvent'];
export type TurnEventApprovalNeeded = components['schemas']['TurnEventApprovalNeeded'];
export type TurnEventBegun = components['schemas']['TurnEventBegun'];
export type TurnEventFailed = components['schemas']['TurnEventFailed'];
export type TurnEventFinished = components['schemas']['TurnEventFinished'];
export type TurnEventPresented = components['schemas']['TurnEventPresented'];
export type TurnEventProposed = components['schemas']['TurnEventProposed'];
export type TurnEventRouted = components['schemas']['TurnEventRouted'];
export type TurnEventSuggested = components['schemas']['TurnEventSuggested'];
export type TurnEventTiming = components['schemas']['TurnEventTiming'];
export type TurnEventToken = components['schemas']['TurnEventToken'];
export type TurnEventToolFinished = components['schemas']['TurnEventToolFinished'];
export type TurnEventToolProgress = components['schemas']['TurnEventToolProgress'];
export type TurnEventToolStarted = components['schemas']['TurnEventToolStarted'];
export type TurnEventUnproven = components['schemas']['TurnEventUnproven'];
export type TurnEventUsage = components['schemas']['TurnEventUsage'];
export type UnavailableBackupSource = components['schemas']['UnavailableBackupSource'];
export type UncheckedItem = components['schemas']['UncheckedItem'];
export type UncheckedPage = components['schemas']['UncheckedPage'];
export type UndoCall = components['schemas']['UndoCall'];
export type UnreadAuditData = components['schemas']['UnreadAuditData'];
export type UnreadGuest = components['schemas']['UnreadGuest'];
export type UnreadOption = components['schemas']['UnreadOption'];
export type UnreadableStorage = components['schemas']['UnreadableStorage'];
export type UntrustedSource = components['schemas']['UntrustedSource'];
export type UpdateUserRequest = components['schemas']['UpdateUserRequest'];
export type UpsConnection = components['schemas']['UpsConnection'];
export type UpsConnectionList = components['schemas']['UpsConnectionList'];
export type UpsHistory = components['schemas']['UpsHistory'];
export type UpsList = components['schemas']['UpsList'];
export type UpsRequest = components['schemas']['UpsRequest'];
export type UpsState = components['schemas']['UpsState'];
export type UpsStatus = components['schemas']['UpsStatus'];
export type UpsTestRequest = components['schemas']['UpsTestRequest'];
export type UpsTestResult = components['schemas']['UpsTestResult'];
export type Usage = components['schemas']['Usage'];
export type UserView = components['schemas']['UserView'];
export type Verification = components['schemas']['Verification'];
export type VerificationState = components['schemas']['VerificationState'];
export type VerifyResult = components['schemas']['VerifyResult'];
export type VmTemplateOption = components['schemas']['VmTemplateOption'];
export type VoiceChoice = components['schemas']['VoiceChoice'];
export type VoicePart = components['schemas']['VoicePart'];
export type VoiceView = components['schemas']['VoiceView'];
export type VolumePage = components['schemas']['VolumePage'];
export type VolumeView = components['schemas']['VolumeView'];
export type WakeAdvice = components['schemas']['WakeAdvice'];
export type WallSignInRequest = components['schemas']['WallSignInRequest'];
export type WallTokenView = components['schemas']['WallTokenView'];
export type WarningSeverity = components['schemas']['WarningSeverity'];
export type WatchableCluster = components['schemas']['WatchableCluster'];
export type WatcherChannel = components['schemas']['WatcherChannel'];
export type WatcherCheckIn = components['schemas']['WatcherCheckIn'];
export type WatcherCheckInResponse = components['schemas']['WatcherCheckInResponse'];
export type WatcherCluster = components['schemas']['WatcherCluster'];
export type WatcherClusterView = components['schemas']['WatcherClusterView'];
export type WatcherConnection = components['schemas']['WatcherConnection'];
export type WatcherPairRequest = components['schemas']['WatcherPairRequest'];
export type WatcherPairResponse = components['schemas']['WatcherPairResponse'];
export type WatcherPairingRequest = components['schemas']['WatcherPairingRequest'];
export type WatcherPushKeys = components['schemas']['WatcherPushKeys'];
export type WatcherSettings = components['schemas']['WatcherSettings'];
export type WatcherSetupView = components['schemas']['WatcherSetupView'];
export type WatcherState = components['schemas']['WatcherState'];
export type WatcherView = components['schemas']['WatcherView'];
export type WebSearchRequest = components['schemas']['WebSearchRequest'];
export type WebSearchView = components['schemas']['WebSearchView'];
export type WeeklyAvailability = components['schemas']['WeeklyAvailability'];
export type WeeklyBackups = components['schemas']['WeeklyBackups'];
export type WeeklyClusterReport = components['schemas']['WeeklyClusterReport'];
export type WeeklyDay = components['schemas']['WeeklyDay'];
export type WeeklyFix = components['schemas']['WeeklyFix'];
export type WeeklyIgnoredRecommendation = components['schemas']['WeeklyIgnoredRecommendation'];
export type WeeklyProblem = components['schemas']['WeeklyProblem'];
export type WeeklyRecommendation = components['schemas']['WeeklyRecommendation'];
export type WeeklyRecommendationGroup = components['schemas']['WeeklyRecommendationGroup'];
export type WeeklyReport = components['schemas']['WeeklyReport'];
export type WeeklyReportRecipients = components['schemas']['WeeklyReportRecipients'];
export type WeeklyStorageUsage = components['schemas']['WeeklyStorageUsage'];
export type WeeklyTopRecommendation = components['schemas']['WeeklyTopRecommendation'];
export type WindowRequest = components['schemas']['WindowRequest'];
export type $defs = Record<string, never>;
export interface operations {
    readonly ReadEvents: {
        readonly parameters: {
            readonly query?: {
                readonly limit?: number | null;
                readonly before?: number | null;
                readonly after?: number | null;
                readonly type?: string | null;
                readonly severity?: string | null;
                readonly source?: string | null;
                readonly target?: string | null;
                readonly cluster?: string | null;
                /** @description When filtering by cluster, also returns events that belong to no cluster. */
                readonly general?: boolean | null;
                readonly node?: string | null;
                readonly correlation?: string | null;
                readonly from?: string | null;
                readonly to?: string | null;
            };
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly requestBody?: never;
        readonly responses: {
            /** @description OK */
            readonly 200: {
                headers: {
                    readonly [name: string]: unknown;
                };
                content: {
                    readonly "application/json": components["schemas"]["EventPageView"];
                };
            };
        };
    };
    readonly VerifyEvents: {
        readonly parameters: {
            readonly query?: never;
            readonly header?: never;
            readonly path?: never;
            readonly cookie?: never;
        };
        readonly requestBody?: never;
        readonly responses: {
            /** @description OK */
            readonly 200: {
                headers: {
                    readonly [name: string]: unknown;
                };
                content: {
                    readonly "application/json": components["schemas"]["VerifyResult"];
                };
            };
        };
    };
}
