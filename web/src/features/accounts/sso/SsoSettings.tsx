import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../../components/overlays/RemoveDialog.tsx'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { removeSsoSettings, ssoQuery } from './api.ts'
import { ProviderForm } from './ProviderForm.tsx'
import { SignInTest } from './SignInTest.tsx'

export default function SsoSettings() {
  const queryClient = useQueryClient()
  const query = useQuery(ssoQuery)
  const [removing, setRemoving] = useState(false)
  const [isFormOpen, setFormOpen] = useState(false)
  // The form keeps its input if the provider is removed elsewhere.
  if (query.data?.settings && !isFormOpen) {
    setFormOpen(true)
  }
  const addButton = (
    <button type="button" className="btn btn-strong" onClick={() => setFormOpen(true)}>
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
            view.settings || isFormOpen ? (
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
          version={query.data?.version}
          remove={removeSsoSettings}
          onClose={() => setRemoving(false)}
          onDone={() => {
            // A reset also unmounts the form, which clears its fields.
            void queryClient.resetQueries(ssoQuery)
            setRemoving(false)
            setFormOpen(false)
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
