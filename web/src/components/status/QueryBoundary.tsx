import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { describeError } from '../../lib/api/errors.ts'
import { CommandSnippet } from '../CommandSnippet.tsx'
import { Loading, Notice } from './Notice.tsx'

interface Props<T> {
  /** What is loaded, as it reads in "Cannot load backups". */
  readonly subject: string
  readonly query: UseQueryResult<T, unknown>
  /** The number of lines in the loading skeleton. */
  readonly lines?: number | undefined
  /** Shown below an error, such as a link to the setting that fixes it. */
  readonly errorAction?: ReactNode
  readonly children: (data: T) => ReactNode
}

/** Renders a query's loading state, error or data. Cached data stays visible when a refetch fails. */
export function QueryBoundary<T>({ subject, query, lines = 4, errorAction, children }: Props<T>) {
  const { data, isFetching, refetch } = query
  const error = query.error ? describeError(query.error) : null
  const retryButton = (
    <button type="button" className="btn btn-small" disabled={isFetching} onClick={() => void refetch()}>
      {isFetching ? 'Retrying…' : 'Retry'}
    </button>
  )
  if (data !== undefined) {
    return (
      <>
        {error && (
          <p className="stale-notice" role="status">
            Showing cached data. {error.message} {retryButton}
          </p>
        )}
        {children(data)}
      </>
    )
  }
  if (!error) {
    return <Loading subject={subject} lines={lines} />
  }
  const forbidden = error.code === 'PROXMOX_FORBIDDEN'
  return (
    <Notice
      title={forbidden ? `No permission to view ${subject}` : `Cannot load ${subject}`}
      tone={forbidden ? 'warn' : 'bad'}
    >
      <p>{error.message}</p>
      <CommandSnippet commands={error.commands} />
      {errorAction}
      {retryButton}
    </Notice>
  )
}
