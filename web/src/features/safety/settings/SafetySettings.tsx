import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { formatTimestamp } from '../../../lib/format.ts'
import { policyQuery } from '../api.ts'
import { ApprovalPassphrase } from './ApprovalPassphrase.tsx'
import { PolicyLimitsForm } from './PolicyLimitsForm.tsx'
import { TargetRuleList } from './TargetRuleList.tsx'

/** The safety gate's policy. Administrators can edit it, and operators can view it. */
export default function SafetySettings() {
  const query = useQuery(policyQuery)
  const refresh = () => void query.refetch()
  return (
    <>
      <Panel title="Approval passphrase">
        <ApprovalPassphrase />
      </Panel>
      <QueryBoundary subject="the safety policy" query={query} lines={6}>
        {(view) => (
          <>
            <TargetRuleList
              list="protected"
              title="Protected targets"
              description="Protected targets can be viewed and started, but not changed or deleted. Only the power plan, or a node action in which an administrator includes them, stops them. Guests with the tag jarvis-protected are also protected."
              view={view}
              onChanged={refresh}
            />
            <TargetRuleList
              list="twoPersons"
              title="Two-person approval"
              description="An action on these targets must be approved by a user other than the requester."
              view={view}
              onChanged={refresh}
            />
            <Panel title="Limits">
              <PolicyLimitsForm view={view} />
            </Panel>
            <p className="dim">
              {view.by === null || view.at === null
                ? 'The policy is unchanged from the server configuration.'
                : `Last changed by ${view.by}, ${formatTimestamp(view.at)}.`}
            </p>
          </>
        )}
      </QueryBoundary>
    </>
  )
}
