import { useQueryClient } from '@tanstack/react-query'
import { type ChangeEvent, useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import type { ServiceCheckItem, ServiceCheckKind } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import { compareText } from '../../lib/compareText.ts'
import { useClusterStore } from '../clusters/store.ts'
import { createServiceCheck, SERVICE_CHECKS_KEY, serviceChecksQuery, updateServiceCheck } from './api.ts'
import { CHECK_KINDS, type CheckForm, toForm, toSettings } from './checkForm.ts'

const KIND_OPTIONS = Object.entries(CHECK_KINDS).map(([value, { title }]) => ({ value, label: title }))
const RECORD_TYPES = ['A', 'AAAA', 'CNAME', 'MX', 'NS', 'TXT'].map((value) => ({ value, label: value }))

const LABELS = {
  settings: '',
  kind: 'Type',
  dnsName: 'Name to look up',
  dnsRecordType: 'Record type',
  certificateWarningDays: 'Warn before expiry',
  intervalSeconds: 'Interval',
  timeoutSeconds: 'Timeout',
  failureThreshold: 'Failures before alert',
}

type TextField = Exclude<keyof CheckForm, 'kind' | 'enabled' | 'followRedirects' | 'verifyCertificate'>

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  /** Null lets the user choose the guest. */
  readonly vmid: number | null
  /** Null for a new check. */
  readonly check: ServiceCheckItem | null
  readonly onClose: () => void
}

/** Each value is `CLUSTER/VMID`. */
function getGuestOptions(scope: string) {
  return Object.entries(useClusterStore.getState().clusters)
    .filter(([key]) => scope === '' || key === scope)
    .flatMap(([key, { guests, header }]) =>
      [...guests.values()]
        .filter((guest) => !guest.template)
        .map((guest) => ({
          value: `${key}/${guest.vmid}`,
          label: `${guest.name} (${guest.vmid})${scope === '' ? ` in ${header.name}` : ''}`,
        })),
    )
    .sort((a, b) => compareText(a.label, b.label))
}

export function CheckDialog({ cluster, vmid, check, onClose }: Props) {
  const queryClient = useQueryClient()
  const needsGuest = check === null && vmid === null
  const [guestOptions] = useState(() => (needsGuest ? getGuestOptions(cluster) : []))
  const [guest, setGuest] = useState(needsGuest ? '' : `${cluster}/${vmid}`)
  const {
    values: form,
    update,
    ...editor
  } = useSettingsForm({
    stored: check,
    toValues: (stored) => toForm(stored?.settings ?? null),
    save: async (values, loaded) => {
      const [key = '', id] = guest.split('/')
      const settings = toSettings(values)
      await (loaded
        ? updateServiceCheck(loaded.id, settings, loaded.version)
        : createServiceCheck({ cluster: key, vmid: Number(id), settings }))
    },
    reload: async () =>
      (await refetchQuery(serviceChecksQuery(cluster, vmid))).items.find(({ id }) => id === check?.id),
    onSaved: async () => {
      await queryClient.invalidateQueries({ queryKey: [SERVICE_CHECKS_KEY] })
      onClose()
    },
    labels: LABELS,
  })

  const text = (field: TextField) => ({
    value: form[field],
    onChange: (event: ChangeEvent<HTMLInputElement>) => update({ [field]: event.target.value }),
  })
  const number = (field: TextField, min: number, max: number) => ({
    ...text(field),
    type: 'number',
    min,
    max,
  })
  const kind = CHECK_KINDS[form.kind]

  return (
    <TitledDialog title={check ? `Edit ${check.name}` : 'Add service check'} onClose={onClose}>
      <Form
        submitLabel="Save check"
        busyLabel="Saving…"
        busy={editor.isSaving}
        canSubmit={guest !== '' && form.name.trim() !== '' && form.target.trim() !== ''}
        error={editor.error}
        onSubmit={() => editor.submit()}
        onCancel={onClose}
      >
        {needsGuest && (
          <Select
            label="Guest"
            placeholder="Choose a guest"
            value={guest}
            options={guestOptions}
            onChange={setGuest}
          />
        )}
        <div className="field-row">
          <Field label="Name" required maxLength={60} {...text('name')} />
          <Select
            label="Type"
            value={form.kind}
            options={KIND_OPTIONS}
            onChange={(value) => update({ kind: value as ServiceCheckKind })}
          />
        </div>
        <Field label={kind.targetLabel} hint={kind.hint} required spellCheck={false} {...text('target')} />
        {form.kind === 'tcp' && <Field label="Port" required {...number('port', 1, 65_535)} />}
        {form.kind === 'http' && (
          <div className="field-row">
            <Field label="Expected status" placeholder="200 to 399" {...number('expectedStatus', 200, 599)} />
            <Field label="Expected text" placeholder="Optional" maxLength={200} {...text('expectedText')} />
          </div>
        )}
        {form.kind === 'http' && (
          <Checkbox
            label="Follow redirects"
            hint="Checks the page that the service redirects to, after up to 5 redirects."
            checked={form.followRedirects}
            onChange={(followRedirects) => update({ followRedirects })}
          />
        )}
        {form.kind === 'http' && /^\s*https:/i.test(form.target) && (
          <>
            <Checkbox
              label="Verify the certificate"
              hint="Turn this off for a self-signed certificate. Its expiry is still checked."
              checked={form.verifyCertificate}
              onChange={(verifyCertificate) => update({ verifyCertificate })}
            />
            <Field
              label="Warn before expiry (days)"
              hint="0 turns the warning off."
              required
              {...number('certificateWarningDays', 0, 365)}
            />
          </>
        )}
        {form.kind === 'dns' && (
          <>
            <div className="field-row">
              <Field label="Name to look up" required spellCheck={false} {...text('dnsName')} />
              <Select
                label="Record type"
                value={form.dnsRecordType}
                options={RECORD_TYPES}
                onChange={(dnsRecordType) => update({ dnsRecordType })}
              />
            </div>
            <div className="field-row">
              <Field
                label="Expected value"
                placeholder="Optional"
                maxLength={200}
                {...text('expectedText')}
              />
              <Field label="Port" placeholder="53" {...number('port', 1, 65_535)} />
            </div>
          </>
        )}
        <div className="field-row">
          <Field label="Interval (s)" required {...number('intervalSeconds', 10, 86_400)} />
          <Field label="Timeout (s)" required {...number('timeoutSeconds', 1, 30)} />
          <Field label="Failures before alert" required {...number('failureThreshold', 1, 20)} />
        </div>
      </Form>
    </TitledDialog>
  )
}
