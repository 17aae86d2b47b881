import type { ProposedCall } from './rest.gen.ts'

export type InvestigationState = 'running' | 'completed' | 'failed'
export type InvestigationStepState = 'running' | 'completed' | 'failed' | 'refused'
export type InvestigationConfidence = 'low' | 'medium' | 'high'
export type ClaimStatus = 'noSource' | 'quoteNotFound' | 'verified'

export interface DiagnosisEvidence {
  readonly source: string
  readonly text: string
  readonly at: string | null
}

export interface DiagnosisSource {
  readonly name: string
  readonly error: string | null
}

export interface DiagnosisResult {
  readonly cluster: string
  readonly target: string
  readonly symptom: string
  readonly at: string
  readonly cause: string | null
  readonly summary: string
  readonly nextStep: string
  readonly evidence: readonly DiagnosisEvidence[]
  readonly checked: readonly DiagnosisSource[]
}

export interface EarlierIncident {
  readonly id: string
  readonly summary: string
  readonly openedAt: string
  readonly resolvedAt: string | null
  readonly cause: string | null
  readonly fixes: readonly string[]
}

export interface InvestigationStep {
  readonly name: string
  readonly arguments: string | null
  readonly state: InvestigationStepState
  readonly source: string | null
  readonly error: string | null
}

export interface InvestigationClaim {
  readonly text: string
  readonly status: ClaimStatus
  readonly source: string | null
  readonly quote: string | null
}

export interface InvestigationReport {
  readonly cause: string | null
  readonly confidence: InvestigationConfidence
  readonly claims: readonly InvestigationClaim[]
  readonly nextStep: string | null
  readonly fixes: readonly ProposedCall[]
}

export interface InvestigationResult {
  readonly state: InvestigationState
  readonly startedAt: string
  readonly startedBy: string | null
  readonly diagnosis: DiagnosisResult | null
  readonly earlierIncidents: readonly EarlierIncident[]
  readonly steps: readonly InvestigationStep[]
  readonly report: InvestigationReport | null
  readonly provider: string | null
  readonly costMicros: number | null
  readonly note: string | null
}

export interface InvestigationResponse {
  readonly investigation: InvestigationResult | null
}
