import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { getSignInPolicy, setSignInPolicy } from '../../auth/api.ts'

const QUERY_KEY = ['sign-in-policy']

export function SignInPolicyPanel() {
  const queryClient = useQueryClient()
  const policy = useQuery({ queryKey: QUERY_KEY, queryFn: getSignInPolicy })
  const save = useMutation({
    mutationFn: setSignInPolicy,
    onSuccess: (saved) => queryClient.setQueryData(QUERY_KEY, saved),
  })
  return (
    <Panel title="Recent sign-in">
      <QueryBoundary subject="the sign-in policy" query={policy}>
        {({ requireRecentSignIn }) => (
          <div className="stack">
            {!requireRecentSignIn && (
              <p>
                <Badge tone="warn">Recommended</Badge> Turn this on. Otherwise an open session is enough to
                create access that outlives it.
              </p>
            )}
            <Switch
              label="Require a recent sign-in to change access"
              description="Applies to users, passwords, API keys, wall links, connected apps and single sign-on. A confirmation is valid for 10 minutes. Scripts that sign in first keep working."
              checked={requireRecentSignIn}
              disabled={save.isPending}
              onChange={(checked) => save.mutate({ requireRecentSignIn: checked })}
            />
            <ErrorMessage error={save.error} />
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
