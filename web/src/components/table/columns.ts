import type { ReactNode } from 'react'

export interface Column<T> {
  readonly id: string
  readonly header: string
  /** The sort key, and the cell's text if there is no `cell`. A missing value sorts last. */
  readonly value?: ((row: T) => string | number | null | undefined) | undefined
  readonly cell?: ((row: T) => ReactNode) | undefined
  readonly sortable?: boolean | undefined
  /** The first click sorts in descending order. */
  readonly descFirst?: boolean | undefined
  readonly align?: 'right' | undefined
  /** In pixels. */
  readonly width?: number | undefined
  readonly wrap?: boolean | undefined
  /** The cell names its row for screen readers. */
  readonly rowHeader?: boolean | undefined
  readonly hideHeader?: boolean | undefined
  /** Hides the column on a page that is narrower than this entry of `PAGE_BREAKPOINTS`. */
  readonly hideBelow?: 'sm' | 'md' | 'lg' | undefined
  readonly defaultHidden?: boolean | undefined
  /** The column chooser does not offer the column. */
  readonly alwaysVisible?: boolean | undefined
}

export interface Sort {
  readonly id: string
  readonly desc: boolean
}

export type RowTone = 'warn' | 'bad' | 'muted' | undefined
