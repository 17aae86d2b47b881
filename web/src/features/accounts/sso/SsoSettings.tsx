import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { getSsoSettings, removeSsoSettings, SSO_QUERY_KEY } from './api.ts'
import { ProviderForm } from './ProviderForm.tsx'
import { SignInTest } from './SignInTest.tsx'

export default function SsoSettings() {
  const queryClient = useQueryClient()
  const query = useQuery({ queryKey: SSO_QUERY_KEY, queryFn: getSsoSettings })
  const [removing, setRemoving] = useState(false)
  return (
    <>
      <Panel
        title="OpenID Connect provider"
        actions={
          query.data?.settings && (
            <button type="button" className="btn btn-small" onClick={() => setRemoving(true)}>
              Remove provider
            </button>
          )
        }
      >
        <QueryBoundary query={query} subject="single sign-on settings">
          {(view) => <ProviderForm view={view} />}
        </QueryBoundary>
      </Panel>
      {query.data?.settings && <SignInTest />}
      {removing && (
        <RemoveDialog
          title="Remove the provider?"
          confirmLabel="Remove provider"
          remove={removeSsoSettings}
          onClose={() => setRemoving(false)}
          onDone={() => {
            setRemoving(false)
            // A reset also unmounts the form, which clears its fields.
            void queryClient.resetQueries({ queryKey: SSO_QUERY_KEY })
          }}
        >
          <p>
            Its users are signed out, and their accounts and API keys lose all access. Local accounts keep
            working.
          </p>
        </RemoveDialog>
      )}
    </>
  )
}
