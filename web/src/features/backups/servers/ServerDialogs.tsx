import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { PbsProbeResponse, PbsServerSettings } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { PBS_QUERY_KEY, probeServer, saveServer, serverSettingsQuery } from './api.ts'

interface Props {
  readonly onClose: () => void
}

const ADDRESS_HINT = 'A host name or IP address. The default port is 8007.'
const FINGERPRINT_HINT = 'Compare it with Dashboard → Show Fingerprint on the backup server.'

/** Asks for the address, then shows the certificate and asks for the token. */
export function AddServerDialog({ onClose }: Props) {
  const [address, setAddress] = useState('')
  const probe = useMutation({ mutationFn: () => probeServer(address) })
  return (
    <TitledDialog title="Add backup server" wide onClose={onClose}>
      {probe.data ? (
        <AddForm probe={probe.data} onBack={() => probe.reset()} onClose={onClose} />
      ) : (
        <Form
          submitLabel="Continue"
          busyLabel="Connecting…"
          busy={probe.isPending}
          canSubmit={address.trim() !== ''}
          error={probe.error}
          onSubmit={() => probe.mutate()}
          onCancel={onClose}
        >
          <Field
            label="Address"
            hint={ADDRESS_HINT}
            autoFocus
            value={address}
            onChange={(event) => setAddress(event.target.value)}
          />
        </Form>
      )}
    </TitledDialog>
  )
}

export function EditServerDialog({ serverKey, onClose }: Props & { readonly serverKey: string }) {
  return (
    <TitledDialog title="Edit connection" wide onClose={onClose}>
      <QueryBoundary query={useQuery(serverSettingsQuery(serverKey))} subject="the connection">
        {(settings) => <EditForm serverKey={serverKey} settings={settings} onClose={onClose} />}
      </QueryBoundary>
    </TitledDialog>
  )
}

interface Draft {
  readonly name: string
  readonly address: string
  readonly fingerprint: string
  readonly token: string
  readonly mayBeOffline: boolean
}

function useRefreshAndClose(onClose: () => void) {
  const client = useQueryClient()
  return async () => {
    await client.invalidateQueries({ queryKey: PBS_QUERY_KEY })
    onClose()
  }
}

interface AddFormProps extends Props {
  readonly probe: PbsProbeResponse
  readonly onBack: () => void
}

function AddForm({ probe, onBack, onClose }: AddFormProps) {
  // A certificate from a public CA is not pinned, so that renewals keep working.
  const fingerprint = probe.publiclyTrusted ? '' : probe.fingerprint
  const initial = { name: '', address: probe.address, fingerprint, token: '', mayBeOffline: false }
  const [draft, setDraft] = useState<Draft>(initial)
  const change = (values: Partial<Draft>) => setDraft((current) => ({ ...current, ...values }))
  const save = useMutation({
    mutationFn: () => saveServer(undefined, draft, undefined),
    onSuccess: useRefreshAndClose(onClose),
  })
  const [isTrusted, setTrusted] = useState(probe.publiclyTrusted)
  return (
    <Form
      submitLabel="Add server"
      busyLabel="Adding…"
      busy={save.isPending}
      canSubmit={isTrusted && draft.token.trim() !== ''}
      error={save.error}
      onSubmit={() => save.mutate()}
      onBack={onBack}
      onCancel={onClose}
    >
      {!probe.publiclyTrusted && (
        <>
          <p>
            {probe.address} presents a certificate for {probe.subject} with this SHA-256 fingerprint:
          </p>
          <p className="mono" style={{ overflowWrap: 'anywhere' }}>
            {probe.fingerprint}
          </p>
          <Checkbox
            label="Trust this certificate"
            hint={FINGERPRINT_HINT}
            checked={isTrusted}
            onChange={setTrusted}
          />
        </>
      )}
      <p>To create a read-only API token, run this on the backup server:</p>
      <CommandSnippet commands={probe.setupCommands} />
      <SharedFields
        draft={draft}
        onChange={change}
        tokenHint="USER@REALM!TOKENID:SECRET, or the output of generate-token."
      />
    </Form>
  )
}

interface EditFormProps extends Props {
  readonly serverKey: string
  readonly settings: Versioned<PbsServerSettings>
}

function EditForm({ serverKey, settings, onClose }: EditFormProps) {
  const form = useSettingsForm({
    stored: settings,
    toValues: ({ name, address, fingerprint, mayBeOffline }): Draft => ({
      name,
      address,
      fingerprint: fingerprint ?? '',
      token: '',
      mayBeOffline,
    }),
    save: async (values, { version }) => {
      await saveServer(serverKey, values, version)
    },
    reload: () => refetchQuery(serverSettingsQuery(serverKey)),
    onSaved: useRefreshAndClose(onClose),
    keep: ({ token, address, fingerprint }) => (token ? { address, fingerprint } : {}),
    labels: { token: 'API token', mayBeOffline: 'Sometimes powered off' },
  })
  const { values: draft, update: change } = form
  const { tokenId } = form.loaded
  return (
    <Form
      submitLabel="Save connection"
      busyLabel="Saving…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onClose}
    >
      <Field
        label="Address"
        hint={ADDRESS_HINT}
        value={draft.address}
        onChange={(event) => change({ address: event.target.value })}
      />
      <Field
        label="Fingerprint"
        hint={`${FINGERPRINT_HINT} Leave it empty for a certificate from a public CA.`}
        value={draft.fingerprint}
        onChange={(event) => change({ fingerprint: event.target.value })}
      />
      <SharedFields
        draft={draft}
        onChange={change}
        tokenHint={
          tokenId === null
            ? 'USER@REALM!TOKENID:SECRET'
            : `Leave it empty to keep ${tokenId}. A new address needs the token again.`
        }
      />
    </Form>
  )
}

interface SharedFieldsProps {
  readonly draft: Draft
  readonly tokenHint: string
  readonly onChange: (values: Partial<Draft>) => void
}

function SharedFields({ draft, tokenHint, onChange }: SharedFieldsProps) {
  return (
    <>
      <Field
        label="API token"
        type="password"
        autoComplete="off"
        hint={tokenHint}
        value={draft.token}
        onChange={(event) => onChange({ token: event.target.value })}
      />
      <Field
        label="Name"
        hint="Defaults to the host name."
        maxLength={60}
        value={draft.name}
        onChange={(event) => onChange({ name: event.target.value })}
      />
      <Checkbox
        label="This server is sometimes powered off"
        hint="While it is unreachable, no alert is raised for it or for the storages that use it."
        checked={draft.mayBeOffline}
        onChange={(mayBeOffline) => onChange({ mayBeOffline })}
      />
    </>
  )
}
