import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { ChangeEvent } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { SecretField, type SecretInput, toSecretRequest } from '../../../components/forms/SecretField.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { OidcSettings, OidcSettingsRequest, OidcSettingsView } from '../../../contract/rest.gen.ts'
import { useSettingsForm } from '../../../hooks/useSettingsForm.ts'
import { refetchQuery, setQueryData } from '../../../lib/api/queryClient.ts'
import type { Versioned } from '../../../lib/api/versions.ts'
import { formatCount } from '../../../lib/format.ts'
import { saveSsoSettings, ssoQuery, testSsoConnection } from './api.ts'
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

const LABELS = {
  name: 'Provider name',
  issuer: 'Issuer URL',
  clientId: 'Client ID',
  'client-secret': 'Client secret',
  scopes: 'OAuth scopes',
  sessionHours: 'Session length',
  mappings: 'Group mappings',
}

type Values = OidcSettings & { readonly secret: SecretInput }

const toRequest = ({ secret, ...settings }: Values): OidcSettingsRequest => ({
  settings: trimSettings(settings),
  clientSecret: toSecretRequest(secret),
})

export function ProviderForm({ view }: { readonly view: Versioned<OidcSettingsView> }) {
  const queryClient = useQueryClient()
  const form = useSettingsForm({
    stored: view,
    toValues: (stored): Values => ({ ...(stored.settings ?? DEFAULT_SETTINGS), secret: '' }),
    save: async (values, { version }) =>
      setQueryData(ssoQuery, await saveSsoSettings(toRequest(values), version)),
    reload: () => refetchQuery(ssoQuery),
    onSaved: () => void queryClient.invalidateQueries({ queryKey: ['users'] }),
    keep: ({ secret, issuer }) => (secret ? { issuer } : {}),
    labels: LABELS,
  })
  const { values: settings, loaded } = form
  // The server never sends a stored secret to another issuer.
  const keepsSecret = loaded.hasClientSecret && loaded.settings?.issuer === settings.issuer.trim()
  const test = useMutation({ mutationFn: () => testSsoConnection(toRequest(settings)) })

  function update(change: Partial<Values>) {
    form.update(change)
    test.reset()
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
      busy={form.isSaving}
      error={form.error ?? test.error}
      onSubmit={() => {
        test.reset()
        form.submit()
      }}
      extraActions={
        <button
          type="button"
          className="btn"
          disabled={test.isPending || form.isSaving}
          onClick={() => {
            form.clearError()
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
      <SecretField
        label="Client secret"
        noun="secret"
        autoComplete="new-password"
        isSaved={loaded.hasClientSecret}
        isOutdated={!keepsSecret}
        value={settings.secret}
        onChange={(secret) => update({ secret })}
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
      {form.isSaved && (
        <p role="status">
          <StatusIcon shape="disc" tone="good" /> Settings saved
        </p>
      )}
    </Form>
  )
}
