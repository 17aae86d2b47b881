import { useQuery } from '@tanstack/react-query'
import { Download } from 'lucide-react'
import { Page } from '../../components/layout/Page.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { api } from '../../lib/api/request.ts'
import { saveTextFile } from '../../lib/browser/saveFile.ts'
import Markdown from '../chat/messages/Markdown.tsx'
import './manual.css'

const PENDING_REFRESH_MS = 5_000

/** The first request after a start reads the configurations of the guests. */
const TIMEOUT_MS = 30_000

export default function LabRecordPage() {
  const query = useQuery({
    queryKey: ['labRecord', ''],
    queryFn: () => api.get('/api/lab-record', { timeoutMs: TIMEOUT_MS }),
    refetchInterval: ({ state }) => (state.data?.pending ? PENDING_REFRESH_MS : false),
  })
  const record = query.data
  return (
    <Page
      title="Lab record"
      status={record?.pending && <span className="dim">Reading guests…</span>}
      actions={
        record && (
          <button
            type="button"
            className="btn"
            onClick={() => saveTextFile('lab-record.md', record.markdown, 'text/markdown')}
          >
            <Download size={14} /> Download Markdown
          </button>
        )
      }
    >
      <QueryBoundary subject="the lab record" query={query} lines={8}>
        {({ markdown }) => (
          <article className="chat-text manual-article lab-record">
            {/* The page's header shows the title. */}
            <Markdown text={markdown.replace(/^# .*/, '')} />
          </article>
        )}
      </QueryBoundary>
    </Page>
  )
}
