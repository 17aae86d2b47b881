import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Switch } from '../../components/forms/Switch.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { MessengerSettingsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import type { Versioned } from '../../lib/api/versions.ts'
import { notificationsQuery } from '../notifications/api.ts'
import { ChannelList } from '../notifications/ChannelList.tsx'
import { getSettings, MESSENGER_KEY, saveSettings } from './api.ts'
import { LinkList } from './LinkList.tsx'
import { OwnLinkPanel } from './OwnLinkPanel.tsx'
import { PrivacyStatement } from './PrivacyStatement.tsx'

const STATUS_INTERVAL_MS = 10_000

const TELEGRAM_CHANNELS = {
  kind: 'telegram',
  title: 'Telegram bot',
  emptyTitle: 'Telegram is not connected',
  purpose: 'Get alerts in Telegram, act on them with buttons, and chat with the assistant.',
  addLabel: 'Connect Telegram',
}

/** The whole setup: the bot, which is a notification channel, and the two-way chat that uses it. */
export default function MessengerSettings() {
  const notifications = useQuery(notificationsQuery)
  return (
    <QueryBoundary subject="Telegram settings" query={notifications}>
      {(view) => (
        <>
          <ChannelList view={view} isAdmin only={TELEGRAM_CHANNELS} />
          <TwoWayChat
            channelIds={view.channels
              .filter(({ kind }) => kind === TELEGRAM_CHANNELS.kind)
              .map(({ id }) => id)}
          />
        </>
      )}
    </QueryBoundary>
  )
}

function TwoWayChat({ channelIds }: { readonly channelIds: readonly number[] }) {
  const query = {
    // The settings list the bots, so they are loaded again when one is added or removed.
    queryKey: [MESSENGER_KEY, 'settings', channelIds],
    queryFn: getSettings,
  }
  const settings = useQuery({
    ...query,
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.enabled ? STATUS_INTERVAL_MS : false),
  })
  return (
    <QueryBoundary subject="the two-way chat" query={settings} lines={1}>
      {(view) => (
        <>
          {(view.channels.length > 0 || view.enabled) && (
            <Panel title="Two-way chat">
              <div className="stack">
                <PrivacyStatement />
                <Status view={view} />
                <SettingsForm view={view} reload={() => refetchQuery(query)} />
              </div>
            </Panel>
          )}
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

interface FormProps {
  readonly view: Versioned<MessengerSettingsView>
  readonly reload: () => Promise<Versioned<MessengerSettingsView>>
}

const LABELS = {
  enabled: 'Chat with linked users',
  channelId: 'Bot',
  allowRedApprovals: 'Approve changes in Telegram',
}

function SettingsForm({ view, reload }: FormProps) {
  const queryClient = useQueryClient()
  const form = useSettingsForm({
    stored: view,
    toValues: ({ enabled, channels, channelId, allowRedApprovals }) => ({
      enabled,
      channelId: (channels.find(({ id }) => id === channelId) ?? channels[0])?.id ?? null,
      allowRedApprovals,
    }),
    save: (values, { version }) =>
      saveSettings({ ...values, allowRedApprovals: values.enabled && values.allowRedApprovals }, version),
    reload,
    onSaved: () => queryClient.invalidateQueries({ queryKey: [MESSENGER_KEY] }),
    labels: LABELS,
  })
  const { enabled, channelId, allowRedApprovals } = form.values
  return (
    <Form
      submitLabel="Save settings"
      busyLabel="Saving…"
      busy={form.isSaving}
      canSubmit={enabled || view.enabled}
      error={form.error}
      onSubmit={() => form.submit()}
    >
      <Switch
        label="Chat with linked users in Telegram"
        description="No other program may use the bot."
        checked={enabled}
        onChange={(checked) => form.update({ enabled: checked })}
      />
      {view.channels.length > 1 && (
        <Select
          label="Bot"
          hint="Another bot ends all links."
          value={String(channelId ?? '')}
          options={view.channels.map(({ id, name }) => ({ value: String(id), label: name }))}
          disabled={!enabled}
          onChange={(value) => form.update({ channelId: Number(value) })}
        />
      )}
      <Switch
        label="Approve changes in Telegram"
        description="Anyone with access to a linked operator’s Telegram account can then stop, change and restore guests. Deleting a guest and actions that need the passphrase stay in the dashboard."
        checked={enabled && allowRedApprovals}
        disabled={!enabled}
        onChange={(checked) => form.update({ allowRedApprovals: checked })}
      />
    </Form>
  )
}
