/** RFC 9457; `code` is stable. */
export interface ProblemDetails {
  readonly title?: string
  readonly detail?: string
  readonly status?: number
  readonly code?: string
  readonly traceId?: string
  /** Validation errors by field. */
  readonly errors?: Readonly<Record<string, readonly string[]>>
  /** The tool argument that the error concerns. */
  readonly argument?: string
  /** Commands that fix the error when run on a node. */
  readonly cure?: readonly string[]
}
