import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { getSsoSettings, removeSsoSettings, SSO_QUERY_KEY } from './api.ts'
import { ProviderForm } from './ProviderForm.tsx'
import { SignInTest } from './SignInTest.tsx'

export default function SsoSettings() {
  const queryClient = useQueryClient()
  const query = useQuery({ queryKey: SSO_QUERY_KEY, queryFn: getSsoSettings })
  const [removing, setRemoving] = useState(false)
  const [isAdding, setAdding] = useState(false)
  const addButton = (
    <button type="button" className="btn btn-strong" onClick={() => setAdding(true)}>
      Set up single sign-on
    </button>
  )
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
          {(view) =>
            view.settings || isAdding ? (
              <ProviderForm view={view} />
            ) : (
              <EmptyState title="No provider" action={addButton}>
                Let users sign in with Authentik, Keycloak, Authelia or another OpenID Connect provider.
              </EmptyState>
            )
          }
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
            setAdding(false)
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
