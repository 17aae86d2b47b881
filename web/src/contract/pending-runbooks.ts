export interface RunbookError {
  readonly line: number
  readonly message: string
}

export interface CustomRunbookStep {
  readonly tool: string
  readonly needsApproval: boolean
}

export interface CustomRunbookView {
  readonly name: string
  readonly yaml: string
  readonly steps: readonly CustomRunbookStep[]
  readonly errors: readonly RunbookError[]
  readonly updatedBy: string
  readonly updatedAt: string
}

export type RunbookPreviewResult = 'wouldRun' | 'wouldNotRun' | 'unknown'

export interface RunbookPreviewMatch {
  readonly incident: string
  readonly cluster: string
  readonly name: string
  readonly openedAt: string
  readonly result: RunbookPreviewResult
  readonly reason: string | null
}

export interface RunbookPreview {
  readonly errors: readonly RunbookError[]
  readonly steps: readonly CustomRunbookStep[]
  readonly matches: readonly RunbookPreviewMatch[]
  readonly matchCount: number
  readonly incidentCount: number
}

export interface RunbookDraft {
  readonly incident: string
  readonly cluster: string
  readonly summary: string
  readonly tools: readonly string[]
  readonly yaml: string
}
