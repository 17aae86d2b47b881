import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { DescriptionList } from '../../../components/layout/DescriptionList.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { ClusterListing, ClusterSettings } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { describeError } from '../../../lib/api/errors.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { clusterSettingsQuery, updateCluster } from '../api.ts'
import { extractToken } from '../connect/connectionDraft.ts'

interface Props {
  readonly cluster: ClusterListing
  readonly onClose: () => void
  readonly onDone: () => void
}

export function EditCluster({ cluster, onClose, onDone }: Props) {
  const query = useQuery(clusterSettingsQuery(cluster.key))
  return (
    <TitledDialog title={`Edit ${cluster.name}`} onClose={onClose}>
      <QueryBoundary subject="cluster settings" query={query}>
        {(settings) => <ClusterForm settings={settings} onClose={onClose} onDone={onDone} />}
      </QueryBoundary>
    </TitledDialog>
  )
}

function ClusterForm({
  settings,
  onClose,
  onDone,
}: Omit<Props, 'cluster'> & { settings: Versioned<ClusterSettings> }) {
  const queryClient = useQueryClient()
  const [sameCluster, setSameCluster] = useState(false)
  const query = clusterSettingsQuery(settings.key)
  const form = useSettingsForm({
    stored: settings,
    // The endpoints are not edited, but a conflict shows where an entered token would go.
    toValues: ({ name, endpoints }) => ({ name, endpoints, token: '', address: '', fingerprint: '' }),
    save: async ({ name, token, address, fingerprint }, loaded) => {
      const change = {
        ...(name.trim() === loaded.name ? {} : { name: name.trim() }),
        ...(token ? { token: extractToken(token, loaded.tokenId) } : {}),
        ...(address.trim() ? { address: address.trim() } : {}),
        ...(fingerprint.trim() ? { fingerprint: fingerprint.trim() } : {}),
        ...(sameCluster ? { sameCluster } : {}),
      }
      await updateCluster(loaded.key, change, loaded.version)
    },
    reload: () => refetchQuery(query),
    onSaved: () => {
      void queryClient.invalidateQueries(query)
      onDone()
    },
  })
  const { name, token, address, fingerprint } = form.values
  // At the unchanged address, a confirmed fingerprint replaces entering the token again.
  const needsConfirmation = fingerprint.trim() !== '' && address.trim() === '' && token === ''
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onClose}
    >
      <DescriptionList
        rows={[
          ['Endpoints', settings.endpoints.join(', ')],
          ['Token ID', settings.tokenId ?? null],
          ['Polling interval', `${settings.cadenceSeconds} s`],
        ]}
      />
      <Field
        label="Name"
        value={name}
        onChange={(event) => form.update({ name: event.target.value })}
        maxLength={64}
        required
      />
      <Field
        label="New token"
        type="password"
        value={token}
        onChange={(event) => form.update({ token: event.target.value })}
        className="mono"
        hint="Leave empty to keep the current token."
        placeholder="USER@REALM!NAME=SECRET"
        autoComplete="off"
        spellCheck={false}
      />
      <Field
        label="New address"
        value={address}
        onChange={(event) => form.update({ address: event.target.value })}
        hint="Needed only if the nodes' addresses have changed."
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Field
        label="New fingerprint"
        value={fingerprint}
        onChange={(event) => form.update({ fingerprint: event.target.value })}
        className="mono"
        hint={
          <>
            Needed only if the certificate was replaced. Run <code>pvenode cert info</code> on the node to see
            it.
          </>
        }
        autoComplete="off"
        spellCheck={false}
      />
      {(sameCluster || needsConfirmation || describeError(form.error).code === 'CLUSTER_OTHER') && (
        <Checkbox
          label="This is the same cluster with new certificates"
          checked={sameCluster}
          onChange={setSameCluster}
        />
      )}
    </Form>
  )
}
