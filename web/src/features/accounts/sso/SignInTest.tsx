import { useState } from 'react'
import { describeScope } from '../../../components/forms/ScopeFields.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { OidcSignInTest } from '../../../contract/rest.gen.ts'
import { useSsoPopup } from '../../../hooks/useSsoPopup.ts'
import { signInTestFlow } from './api.ts'

function describeGroups({ groups, listClaims = [] }: OidcSignInTest): string {
  if (groups.length > 0) {
    return groups.join(', ')
  }
  const candidates = listClaims.length > 0 ? ` These claims contain lists: ${listClaims.join(', ')}.` : ''
  return `None. Check the OAuth scopes and the groups claim.${candidates}`
}

export function SignInTest() {
  const [result, setResult] = useState<OidcSignInTest | null>(null)
  const popup = useSsoPopup(signInTestFlow, setResult)
  return (
    <Panel title="Sign-in test">
      <div className="stack">
        <p className="dim">
          Shows the groups and role of a user with the saved settings. No account is created.
        </p>
        <div className="inline">
          <button
            type="button"
            className="btn"
            onClick={() => {
              setResult(null)
              void popup.start()
            }}
          >
            Test sign-in
          </button>
          {popup.waiting && <span role="status">Waiting for the sign-in window…</span>}
        </div>
        <ErrorMessage error={popup.error} />
        {result && (
          <div className="settings-facts" role="status">
            <DescriptionList
              rows={[
                ['User name', result.userName],
                ['Subject', result.subject],
                ['Groups', describeGroups(result)],
                ['Role', result.mapping?.role ?? 'None. This user cannot sign in.'],
                ['Scope', result.mapping ? describeScope(result.mapping.scope) : 'Nothing'],
                [
                  'Identity confirmation',
                  result.canReauthenticate
                    ? 'Works'
                    : 'Does not work. The provider must support prompt=login and send the auth_time claim.',
                ],
              ]}
            />
          </div>
        )}
      </div>
    </Panel>
  )
}
