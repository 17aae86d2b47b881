export interface MigrationTargets {
  readonly targets: readonly MigrationTarget[]
}

export interface MigrationTarget {
  readonly node: string
  readonly available: boolean
  readonly reason: string | null
  readonly freeMemory: number | null
  readonly totalMemory: number | null
  readonly cpu: number | null
  readonly warnings: readonly string[]
}

export interface ProvisioningOptions {
  readonly nextVmid: number | null
  readonly storages: readonly StorageOption[]
  readonly bridges: readonly BridgeOption[]
  readonly templates: readonly MediaOption[]
  readonly isos: readonly MediaOption[]
  readonly images: readonly MediaOption[]
  readonly vmTemplates: readonly VmTemplateOption[]
  readonly unread: readonly UnreadOption[]
}

export interface StorageOption {
  readonly name: string
  readonly type: string
  readonly shared: boolean
  readonly available: boolean
  readonly content: readonly string[]
  readonly free: number | null
  readonly total: number | null
}

export interface BridgeOption {
  readonly name: string
  readonly vnet: boolean
  readonly cidr: string | null
  readonly comment: string | null
}

export interface MediaOption {
  readonly volume: string
  readonly storage: string
  readonly name: string
  readonly size: number | null
}

export interface VmTemplateOption {
  readonly vmid: number
  readonly name: string
  readonly node: string
}

export interface UnreadOption {
  readonly source: string
  readonly reason: string
}

export interface DownloadableTemplates {
  readonly templates: readonly DownloadableTemplate[]
}

export interface DownloadableTemplate {
  readonly template: string
  readonly package: string | null
  readonly version: string | null
  readonly section: string | null
  readonly description: string | null
}

export interface DeniedActions {
  readonly actions: readonly DeniedAction[]
}

export interface DeniedAction {
  readonly tool: string
  readonly missing: readonly MissingPrivilege[]
  readonly reason: string
  readonly commands: readonly string[]
}

export interface MissingPrivilege {
  readonly privilege: string
  readonly path: string
}
