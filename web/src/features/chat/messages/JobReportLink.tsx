import { Link } from '@tanstack/react-router'
import { jobPath } from '../../../lib/routing/paths.ts'
import { useApprovalStatus } from './useApprovalStatus.ts'

/** Leads to the report of the job that an approval has started. */
export function JobReportLink({ approvalId }: { readonly approvalId: string }) {
  const { run } = useApprovalStatus(approvalId)
  return (
    run && (
      <p className="chat-tool-row">
        <Link className="link" to={jobPath(run)}>
          View report
        </Link>
      </p>
    )
  )
}
