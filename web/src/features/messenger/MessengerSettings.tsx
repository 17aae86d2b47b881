import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Switch } from '../../components/forms/Switch.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { MessengerSettingsView } from '../../contract/rest.gen.ts'
import { getSettings, MESSENGER_KEY, saveSettings } from './api.ts'
import { LinkList } from './LinkList.tsx'
import { OwnLinkPanel } from './OwnLinkPanel.tsx'
import { PrivacyStatement } from './PrivacyStatement.tsx'

const STATUS_INTERVAL_MS = 10_000

export default function MessengerSettings() {
  const settings = useQuery({
    queryKey: [MESSENGER_KEY, 'settings'],
    queryFn: getSettings,
    // A channel may just have been added in the notification settings.
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.enabled ? STATUS_INTERVAL_MS : false),
  })
  return (
    <QueryBoundary subject="Telegram settings" query={settings}>
      {(view) => (
        <>
          <Panel
            title="Two-way chat"
            link={{ label: 'Notification channels', to: '/settings/notifications' }}
          >
            <div className="stack">
              <p className="dim">
                Linked users chat with the assistant in Telegram, and act on problems with buttons. Jarvis
                opens no port.
              </p>
              <PrivacyStatement />
              <Status view={view} />
              {view.channels.length === 0 && !view.enabled ? (
                <p>Add a Telegram notification channel first. The chat uses its bot.</p>
              ) : (
                <SettingsForm
                  key={`${view.enabled} ${view.channelId} ${view.allowRedApprovals}`}
                  view={view}
                />
              )}
            </div>
          </Panel>
          <OwnLinkPanel />
          {view.enabled && <LinkList />}
        </>
      )}
    </QueryBoundary>
  )
}

function Status({ view }: { readonly view: MessengerSettingsView }) {
  if (!view.enabled) {
    return null
  }
  return view.error ? (
    <p role="status">
      <StatusIcon shape="triangle" tone="warn" /> {view.error}
    </p>
  ) : (
    <p role="status">
      <StatusIcon shape="disc" tone="good" /> The chat with @{view.botName} is on.
    </p>
  )
}

function SettingsForm({ view }: { readonly view: MessengerSettingsView }) {
  const queryClient = useQueryClient()
  const initialChannel = view.channels.find(({ id }) => id === view.channelId) ?? view.channels[0]
  const [enabled, setEnabled] = useState(view.enabled)
  const [channelId, setChannelId] = useState(initialChannel?.id ?? null)
  const [allowRedApprovals, setAllowRedApprovals] = useState(view.allowRedApprovals)
  const save = useMutation({
    mutationFn: () => saveSettings({ enabled, channelId, allowRedApprovals: enabled && allowRedApprovals }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: [MESSENGER_KEY] }),
  })
  return (
    <Form
      submitLabel="Save settings"
      busyLabel="Saving…"
      busy={save.isPending}
      canSubmit={enabled || view.enabled}
      error={save.error}
      onSubmit={() => save.mutate()}
    >
      <Switch label="Chat with linked users in Telegram" checked={enabled} onChange={setEnabled} />
      <Select
        label="Bot"
        hint="The notification channel whose bot is used. No other program may use this bot. Another bot ends all links."
        value={String(channelId ?? '')}
        options={view.channels.map(({ id, name }) => ({ value: String(id), label: name }))}
        disabled={!enabled}
        onChange={(value) => setChannelId(Number(value))}
      />
      <Switch
        label="Approve RED actions in Telegram"
        description="Anyone with access to a linked operator’s Telegram account can then stop, change and restore guests. ORANGE actions and the deletion of a guest can never be approved there."
        checked={enabled && allowRedApprovals}
        disabled={!enabled}
        onChange={setAllowRedApprovals}
      />
    </Form>
  )
}
