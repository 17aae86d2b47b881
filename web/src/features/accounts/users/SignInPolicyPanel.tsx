import { useQuery } from '@tanstack/react-query'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge } from '../../../components/status/Badge.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { useSettingsChange } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery, setQueryData } from '../../../lib/api/queryClient.ts'
import { setSignInPolicy, signInPolicyQuery } from '../../auth/api.ts'

export function SignInPolicyPanel() {
  const policy = useQuery(signInPolicyQuery)
  const save = useSettingsChange({
    stored: policy.data,
    save: async (loaded, requireRecentSignIn: boolean) =>
      setQueryData(signInPolicyQuery, await setSignInPolicy({ requireRecentSignIn }, loaded?.version)),
    reload: () => refetchQuery(signInPolicyQuery),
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
              disabled={save.isSaving}
              onChange={save.submit}
            />
            <ErrorMessage error={save.error} />
          </div>
        )}
      </QueryBoundary>
    </Panel>
  )
}
