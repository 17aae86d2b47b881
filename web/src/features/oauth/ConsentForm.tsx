import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { OptionList } from '../../components/forms/OptionList.tsx'
import { ScopeFields } from '../../components/forms/ScopeFields.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { AccessScope, OAuthConsentView } from '../../contract/rest.gen.ts'
import { ceilingOptions, expiryOptions, roleOptions } from '../api-keys/keyOptions.ts'
import { useHasRole, useSessionStore } from '../auth/store.ts'
import { approveConsent } from './api.ts'

interface Props {
  readonly search: string
  readonly request: OAuthConsentView
}

export function ConsentForm({ search, request }: Props) {
  const user = useSessionStore((session) => session.user)
  const canOperate = useHasRole('operator')
  const [role, setRole] = useState<'viewer' | 'operator'>('viewer')
  const [ceiling, setCeiling] = useState('green')
  const [scope, setScope] = useState<AccessScope | null>(null)
  const [days, setDays] = useState('90')
  const approval = useMutation({
    mutationFn: () =>
      approveConsent(search, {
        role,
        ceiling: role === 'operator' && ceiling === 'yellow' ? 'yellow' : 'green',
        scope,
        days: days === '' ? null : Number(days),
      }),
    onSuccess: ({ url }) => window.location.replace(url),
  })
  const busy = approval.isPending || approval.isSuccess
  return (
    <>
      <p>
        <b>
          <bdi>{request.clientName}</bdi>
        </b>{' '}
        requests access to Jarvis’s MCP tools on behalf of <b>{user}</b>.
      </p>
      <p>
        Access goes to <b className="mono">{request.redirectHost}</b>
        {request.loopback && ', which can be any program on this computer'}.
      </p>
      {request.selfRegistered && (
        <p className="text-warn">
          The app chose this name itself. Allow access only if you have just started connecting it.
        </p>
      )}
      <Form
        submitLabel="Allow access"
        busyLabel="Connecting…"
        busy={busy}
        error={approval.error}
        onSubmit={() => approval.mutate()}
        extraActions={
          <button
            type="button"
            className="btn"
            disabled={busy}
            onClick={() => window.location.replace(request.denyUrl)}
          >
            Deny access
          </button>
        }
      >
        <OptionList
          label="Role"
          value={role}
          options={roleOptions.filter(({ value }) => canOperate || value === 'viewer')}
          onChange={setRole}
        />
        {role === 'operator' && (
          <Select
            label="Ceiling"
            hint="The highest tier that runs without approval."
            value={ceiling}
            options={ceilingOptions}
            onChange={setCeiling}
          />
        )}
        <ScopeFields value={scope} onChange={setScope} />
        <Select label="Expires" value={days} options={expiryOptions} onChange={setDays} />
        <p className="entry-hint">
          The app never has more access than you, and cannot approve requests. You can revoke it in Settings →
          Connected apps.
        </p>
      </Form>
    </>
  )
}
