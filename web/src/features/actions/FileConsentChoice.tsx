import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ApprovalView, DecisionRequest } from '../../contract/rest.gen.ts'
import { useHasRole, useIsScopedUser, useSessionStore } from '../auth/store.ts'
import { ActionError } from './ActionError.tsx'
import { submitApprovalDecision } from './runs/runTool.ts'

/** The lists that show who may always read files. */
const CONSENT_QUERIES = ['apiKeys', 'oauthGrants', 'models']

/** Whether the request is a read that waits only for the consent to read files. */
export const isFileConsent = ({ plan }: ApprovalView): boolean =>
  plan.asksForFileConsent?.isOnlyReason === true

/** Asks whether a hosted model or an API key may read files. Each button decides with one click. */
export function FileConsentChoice({ approval }: { readonly approval: ApprovalView }) {
  const queryClient = useQueryClient()
  const decide = useMutation({
    mutationFn: (decision: DecisionRequest) => submitApprovalDecision(approval, decision),
    onSuccess: () => {
      for (const name of CONSENT_QUERIES) {
        void queryClient.invalidateQueries({ queryKey: [name] })
      }
    },
  })
  const isAdmin = useHasRole('admin')
  const isScoped = useIsScopedUser()
  const isOwner = useSessionStore((session) => session.user === approval.person)
  const isKey = approval.plan.asksForFileConsent?.recipient.isKey === true
  const canAllowAlways = (isAdmin && !isScoped) || (isKey && isOwner)
  const allow = { decision: 'approve', seen: approval.seen }
  // Deny comes first, so that no consent has the initial focus.
  const choices: readonly (readonly [label: string, decision: DecisionRequest])[] = [
    ['Deny', { decision: 'deny' }],
    [isKey ? 'Allow for one hour' : 'Allow for this conversation', allow],
    ...(canAllowAlways ? [['Always allow', { ...allow, always: true }] as const] : []),
  ]
  return (
    <div className="stack">
      <p>{approval.plan.summary.replace(/\.$/, '?')}</p>
      <ActionError error={decide.error} />
      <div className="inline">
        {choices.map(([label, decision]) => (
          <button
            key={label}
            type="button"
            className={decision === allow ? 'btn btn-strong' : 'btn'}
            disabled={decide.isPending}
            onClick={() => decide.mutate(decision)}
          >
            {label}
          </button>
        ))}
      </div>
    </div>
  )
}
