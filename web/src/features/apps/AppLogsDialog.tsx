import { useQuery } from '@tanstack/react-query'
import { useLayoutEffect, useRef } from 'react'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { AppItem } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { getAppLog } from './api.ts'
import { formatAppGuest } from './appDisplay.ts'

const MAX_LINES = 200

export function AppLogsDialog({ app, onClose }: { readonly app: AppItem; readonly onClose: () => void }) {
  // Each request runs a command in the guest, so only the user repeats it.
  const log = useQuery({
    queryKey: ['app-log', app.cluster, app.id],
    queryFn: () => getAppLog(app, MAX_LINES),
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
    meta: { keepAfterAction: true },
  })
  return (
    <TitledDialog title={`Logs of ${app.name} in ${formatAppGuest(app)}`} wide onClose={onClose}>
      <QueryBoundary subject="the logs" query={log}>
        {({ lines }) => (
          <div className="stack">
            {lines.length === 0 ? <EmptyState title="No log lines" /> : <LogText text={lines.join('\n')} />}
            <div className="inline">
              <span className="dim grow">
                {lines.length > 0 &&
                  `The last ${formatCount(lines.length, 'line')}. Recognized secrets are redacted.`}
              </span>
              <button
                type="button"
                className="btn"
                disabled={log.isFetching}
                onClick={() => void log.refetch()}
              >
                {log.isFetching ? 'Refreshing…' : 'Refresh logs'}
              </button>
            </div>
          </div>
        )}
      </QueryBoundary>
    </TitledDialog>
  )
}

function LogText({ text }: { readonly text: string }) {
  const box = useRef<HTMLTextAreaElement>(null)
  useLayoutEffect(() => {
    if (text && box.current) {
      box.current.scrollTop = box.current.scrollHeight
    }
  }, [text])
  return <textarea ref={box} className="app-log" readOnly aria-label="Log lines" value={text} />
}
