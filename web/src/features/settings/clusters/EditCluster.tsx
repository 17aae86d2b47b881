import { useState } from 'react'
import { updateCluster, getClusterSettings } from '../../clusters/api.ts'
import type { ClusterListing, ClusterSettings } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { extractToken } from '../../setup/connect/connectionDraft.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { DescriptionList } from '../../../components/DescriptionList.tsx'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

interface Props {
  readonly cluster: ClusterListing
  readonly onClose: () => void
  readonly onDone: () => void
}

export function EditCluster({ cluster, ...props }: Props) {
  const asked = useAnswer(`cluster ${cluster.key}`, () => getClusterSettings(cluster.key))
  return (
    <TitledDialog title={cluster.name} onClose={props.onClose}>
      <QueryBoundary subject="settings" query={asked}>
        {(settings) => (
          <Edit
            settings={settings}
            onClose={props.onClose}
            onDone={() => {
              asked.reload()
              props.onDone()
            }}
          />
        )}
      </QueryBoundary>
    </TitledDialog>
  )
}

function Edit({ settings, onClose, onDone }: Omit<Props, 'cluster'> & { settings: ClusterSettings }) {
  const { busy, refusal, run } = useOrder()
  const [name, setName] = useState<string | null>(null)
  const [token, setToken] = useState('')
  const [address, setAddress] = useState('')
  const [fingerprint, setFingerprint] = useState('')
  const [same, setSame] = useState(false)
  const submit = () => {
    const change = {
      ...(name === null || name.trim() === settings.name ? {} : { name: name.trim() }),
      ...(token ? { token: extractToken(token, settings.tokenId) } : {}),
      ...(address.trim() ? { address: address.trim() } : {}),
      ...(fingerprint.trim() ? { fingerprint: fingerprint.trim() } : {}),
      ...(same ? { sameCluster: true } : {}),
    }
    void run(async () => void (await updateCluster(settings.key, change))).then((ok) => ok && onDone())
  }
  return (
    <Form submitLabel="Save" busyLabel="Saving…" busy={busy} error={refusal} onSubmit={submit} onCancel={onClose}>
      <DescriptionList
        rows={[
          ['Endpoints', settings.endpoints.join(', ')],
          ['Token', settings.tokenId ?? null],
          ['Read every', `${settings.cadenceSeconds} s`],
        ]}
      />
      <Field
        label="Name"
        value={name ?? settings.name}
        onChange={(event) => setName(event.target.value)}
        maxLength={64}
        required
      />
      <Field
        label="New token"
        type="password"
        value={token}
        onChange={(event) => setToken(event.target.value)}
        className="mono-field"
        hint="Empty keeps the one that is there."
        placeholder="USER@REALM!NAME=SECRET"
        autoComplete="off"
        spellCheck={false}
      />
      <Field
        label="New address"
        value={address}
        onChange={(event) => setAddress(event.target.value)}
        hint="Only when its nodes have moved; empty keeps those above."
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Field
        label="New fingerprint"
        value={fingerprint}
        onChange={(event) => setFingerprint(event.target.value)}
        className="mono-field"
        hint={
          <>
            Only when its certificate was replaced; as <code>pvenode cert info</code> prints it.
          </>
        }
        autoComplete="off"
        spellCheck={false}
      />
      {(same || refusal?.code === 'CLUSTER_OTHER') && (
        <label className="tick">
          <input type="checkbox" checked={same} onChange={(event) => setSame(event.target.checked)} />
          <span>It is the same cluster with new certificates.</span>
        </label>
      )}
    </Form>
  )
}
