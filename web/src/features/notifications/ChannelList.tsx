import { useQueryClient } from '@tanstack/react-query'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import type { ChannelView, NotificationsView } from '../../contract/rest.gen.ts'
import { useDraft } from '../auth/useDraft.ts'
import { deleteChannel } from './api.ts'
import { ChannelForm } from './ChannelForm.tsx'
import { ChannelRow } from './ChannelRow.tsx'

type ChannelDialog =
  | { readonly kind: 'form'; readonly channel: ChannelView | null }
  | { readonly kind: 'remove'; readonly channel: ChannelView }

const ALL_CHANNELS = {
  title: 'Channels',
  emptyTitle: 'No channels',
  purpose: 'A channel sends problems and approval requests by e-mail, chat or push notification.',
  addLabel: 'Add channel',
}

interface Props {
  readonly view: NotificationsView
  readonly isAdmin: boolean

  /** Lists and adds only the channels of one type, with its own texts. */
  readonly only?: typeof ALL_CHANNELS & { readonly kind: string }
}

export function ChannelList({ view, isAdmin, only }: Props) {
  const { title, emptyTitle, purpose, addLabel } = only ?? ALL_CHANNELS
  const channels = view.channels.filter(({ kind }) => !only || kind === only.kind)
  const client = useQueryClient()
  const [dialog, setDialog] = useDraft<ChannelDialog | null>(
    only ? `channels ${only.kind}` : 'channels',
    null,
  )
  const refresh = () => {
    void client.invalidateQueries({ queryKey: ['notifications'] })
    void client.invalidateQueries({ queryKey: ['deliveries'] })
  }
  const close = () => setDialog(null)
  const finish = () => {
    close()
    refresh()
  }
  const addButton = isAdmin && (
    <button
      type="button"
      className={channels.length === 0 ? 'btn btn-strong' : 'btn btn-small'}
      onClick={() => setDialog({ kind: 'form', channel: null })}
    >
      {addLabel}
    </button>
  )
  return (
    <Panel title={title} actions={channels.length > 0 && !only && addButton}>
      {channels.length === 0 && (
        <EmptyState title={emptyTitle} action={addButton}>
          {purpose}
          {!isAdmin && ' An administrator can add one.'}
        </EmptyState>
      )}
      <ul className="rows" aria-label={title}>
        {channels.map((channel) => (
          <ChannelRow
            key={channel.id}
            channel={channel}
            title={view.kinds.find(({ kind }) => kind === channel.kind)?.title ?? channel.kind}
            isAdmin={isAdmin}
            onEdit={() => setDialog({ kind: 'form', channel })}
            onRemove={() => setDialog({ kind: 'remove', channel })}
            onTested={refresh}
          />
        ))}
      </ul>
      {dialog?.kind === 'form' && (
        <TitledDialog title={dialog.channel ? `Edit ${dialog.channel.name}` : addLabel} onClose={close}>
          <ChannelForm
            view={view}
            before={dialog.channel}
            onlyKind={only?.kind}
            onDone={finish}
            onCancel={close}
          />
        </TitledDialog>
      )}
      {dialog?.kind === 'remove' && (
        <RemoveDialog
          title={`Remove ${dialog.channel.name}?`}
          confirmLabel="Remove channel"
          target={{ kind: 'channel', id: dialog.channel.name }}
          version={dialog.channel.version}
          remove={(version) => deleteChannel(dialog.channel.id, version)}
          onDone={finish}
          onClose={close}
        >
          <p>Jarvis will stop sending notifications to this channel and delete its stored secrets.</p>
        </RemoveDialog>
      )}
    </Panel>
  )
}
