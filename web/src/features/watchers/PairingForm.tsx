import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { NewWatcherPairing } from '../../contract/rest.gen.ts'
import { useDraft } from '../auth/useDraft.ts'
import { createPairing, getWatcherSetup } from './api.ts'
import { LoopbackWarning } from './LoopbackWarning.tsx'

interface Props {
  readonly onCreated: (pairing: NewWatcherPairing) => void
  readonly onCancel: () => void
}

export function PairingForm({ onCreated, onCancel }: Props) {
  // Each response names another token, so the commands must not change while the form is open.
  const setup = useQuery({
    queryKey: ['watcherSetup'],
    queryFn: getWatcherSetup,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  })
  const [name, setName] = useDraft('watcher name', '')
  const [address, setAddress] = useDraft('watcher address', location.origin)
  const [tokens, setTokens] = useState<Readonly<Record<string, string>>>({})
  const create = useMutation({
    mutationFn: () => createPairing({ name: name.trim(), address: address.trim(), tokens }),
    onSuccess: onCreated,
  })
  return (
    <QueryBoundary subject="watcher setup" query={setup}>
      {({ clusters, tokenCommands, hasChannels }) => (
        <Form
          wide
          submitLabel="Create pairing command"
          busyLabel="Testing tokens…"
          busy={create.isPending}
          error={create.error}
          onSubmit={() => create.mutate()}
          onCancel={onCancel}
        >
          {!hasChannels && (
            <Notice title="No notification channel" tone="warn" banner>
              <p>A watcher sends through your channels. Add one under Settings → Notifications.</p>
            </Notice>
          )}
          <Field
            label="Name"
            hint="Pairing under an existing name replaces that watcher."
            value={name}
            onChange={(event) => setName(event.target.value)}
            placeholder="Raspberry Pi"
            maxLength={40}
            required
          />
          <Field
            label="Address of Jarvis"
            hint="As the watcher reaches it. An IP address also works while your DNS server is down."
            value={address}
            onChange={(event) => setAddress(event.target.value)}
            maxLength={300}
            required
          />
          <LoopbackWarning address={address} />
          {clusters.length > 0 && (
            <>
              <p>
                To poll a cluster, the watcher needs its own Monitor-only token. Run this as root on one node
                of each cluster, and paste the output below.
              </p>
              <CommandSnippet commands={tokenCommands} />
            </>
          )}
          {clusters.map((cluster) => (
            <Field
              key={cluster.key}
              label={`API token for ${cluster.name}`}
              type="password"
              autoComplete="off"
              value={tokens[cluster.key] ?? ''}
              onChange={(event) => setTokens({ ...tokens, [cluster.key]: event.target.value })}
              placeholder="USER@REALM!TOKENID=SECRET"
            />
          ))}
        </Form>
      )}
    </QueryBoundary>
  )
}
