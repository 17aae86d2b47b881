export type DiffLineKind = 'unchanged' | 'added' | 'removed'

export interface DiffLine {
  readonly kind: DiffLineKind
  readonly oldNumber: number | null
  readonly newNumber: number | null
  readonly text: string
}

export interface DiffHunk {
  readonly lines: readonly DiffLine[]
}

export interface TextDiff {
  readonly hunks: readonly DiffHunk[]
  readonly added: number
  readonly removed: number
  readonly tooLarge: boolean
}
