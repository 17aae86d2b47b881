import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type ChangeEvent, useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { OidcSettings, OidcSettingsRequest, OidcSettingsView } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { SSO_QUERY_KEY, saveSsoSettings, testSsoConnection } from './api.ts'
import { GroupMappings } from './GroupMappings.tsx'

const DEFAULT_SETTINGS: OidcSettings = {
  enabled: false,
  name: '',
  issuer: '',
  clientId: '',
  clientAuthentication: null,
  scopes: 'openid profile',
  groupsClaim: 'groups',
  sessionHours: 12,
  mappings: [],
}

const CLIENT_AUTHENTICATION_OPTIONS = [
  ['', 'Automatic'],
  ['client_secret_basic', 'HTTP Basic (client_secret_basic)'],
  ['client_secret_post', 'Request body (client_secret_post)'],
] as const

type TextSetting = 'name' | 'issuer' | 'clientId' | 'scopes' | 'groupsClaim'

const trimSettings = (settings: OidcSettings): OidcSettings => ({
  ...settings,
  name: settings.name.trim(),
  issuer: settings.issuer.trim(),
  clientId: settings.clientId.trim(),
  scopes: settings.scopes.trim(),
  groupsClaim: settings.groupsClaim.trim(),
  mappings: settings.mappings.map((mapping) => ({ ...mapping, group: mapping.group.trim() })),
})

export function ProviderForm({ view }: { readonly view: OidcSettingsView }) {
  const queryClient = useQueryClient()
  const [settings, setSettings] = useState(view.settings ?? DEFAULT_SETTINGS)
  const [secret, setSecret] = useState('')
  // The server never sends a stored secret to another issuer.
  const keepsSecret = view.hasClientSecret && view.settings?.issuer === settings.issuer.trim()
  const buildRequest = (): OidcSettingsRequest => ({
    settings: trimSettings(settings),
    clientSecret: secret || null,
  })
  const test = useMutation({ mutationFn: () => testSsoConnection(buildRequest()) })
  const save = useMutation({
    mutationFn: () => saveSsoSettings(buildRequest()),
    onSuccess: (saved) => {
      setSecret('')
      queryClient.setQueryData(SSO_QUERY_KEY, saved)
      void queryClient.invalidateQueries({ queryKey: ['users'] })
    },
  })

  function update(change: Partial<OidcSettings>) {
    setSettings({ ...settings, ...change })
    test.reset()
    save.reset()
  }

  const bindText = (name: TextSetting) => ({
    value: settings[name],
    onChange: (event: ChangeEvent<HTMLInputElement>) => update({ [name]: event.target.value }),
    required: true,
    autoComplete: 'off',
    spellCheck: false,
  })

  return (
    <Form
      submitLabel="Save settings"
      busyLabel="Saving…"
      busy={save.isPending}
      error={save.error ?? test.error}
      onSubmit={() => {
        test.reset()
        save.mutate()
      }}
      extraActions={
        <button
          type="button"
          className="btn"
          disabled={test.isPending || save.isPending}
          onClick={() => {
            save.reset()
            test.mutate()
          }}
        >
          {test.isPending ? 'Testing…' : 'Test connection'}
        </button>
      }
    >
      <Field
        label="Redirect URI"
        hint="Register this URI at the provider, once for each address at which you open Jarvis."
        value={location.origin + new URL(view.redirectUri).pathname}
        readOnly
      />
      <Field label="Provider name" hint="Shown on the sign-in page." maxLength={40} {...bindText('name')} />
      <Field
        label="Issuer URL"
        type="url"
        placeholder="https://auth.example.com/realms/lab"
        {...bindText('issuer')}
      />
      <Field label="Client ID" {...bindText('clientId')} />
      <Field
        label="Client secret"
        type="password"
        autoComplete="new-password"
        hint={keepsSecret ? 'Leave empty to keep the stored secret.' : undefined}
        required={view.hasClientSecret && !keepsSecret}
        value={secret}
        onChange={(event) => {
          setSecret(event.target.value)
          update({})
        }}
      />
      <Select
        label="Client authentication"
        hint="Must match the client at the provider. If the secret contains + / or =, try the request body."
        value={settings.clientAuthentication ?? ''}
        options={CLIENT_AUTHENTICATION_OPTIONS}
        onChange={(method) => update({ clientAuthentication: method || null })}
      />
      <Field label="OAuth scopes" hint="For Authelia and Pocket ID, add groups." {...bindText('scopes')} />
      <Field
        label="Groups claim"
        hint="Use dots for a nested claim, such as realm_access.roles. For Entra ID app roles, enter roles."
        {...bindText('groupsClaim')}
      />
      <Field
        label="Session length (hours)"
        hint="A group change at the provider takes effect within this time."
        type="number"
        min={1}
        max={720}
        required
        value={settings.sessionHours || ''}
        onChange={(event) => update({ sessionHours: Number(event.target.value) })}
      />
      <GroupMappings mappings={settings.mappings} onChange={(mappings) => update({ mappings })} />
      <Checkbox
        label="Enable single sign-on"
        hint="While it is off, its users and their API keys have no access. Local accounts always work."
        checked={settings.enabled}
        onChange={(enabled) => update({ enabled })}
      />
      {test.data && (
        <p role="status">
          <StatusIcon shape="disc" tone={test.data.warnings.length > 0 ? 'warn' : 'good'} /> Connected. The
          provider publishes {formatCount(test.data.signingKeys, 'signing key')} and did not reject the
          client. <span className="text-warn">{test.data.warnings.join(' ')}</span>
        </p>
      )}
      {save.isSuccess && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Settings saved
        </p>
      )}
    </Form>
  )
}
