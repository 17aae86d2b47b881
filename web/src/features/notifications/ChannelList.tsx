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

export function ChannelList({
  view,
  isAdmin,
}: {
  readonly view: NotificationsView
  readonly isAdmin: boolean
}) {
  const client = useQueryClient()
  const [dialog, setDialog] = useDraft<ChannelDialog | null>('channels', null)
  const refresh = () => {
    void client.invalidateQueries({ queryKey: ['notifications'] })
    void client.invalidateQueries({ queryKey: ['deliveries'] })
  }
  const close = () => setDialog(null)
  const finish = () => {
    close()
    refresh()
  }
  const addButton = (
    <button
      type="button"
      className="btn btn-small btn-strong"
      onClick={() => setDialog({ kind: 'form', channel: null })}
    >
      Add channel
    </button>
  )
  return (
    <Panel title="Channels" actions={isAdmin && addButton}>
      <p className="dim">
        Jarvis sends problems, approval requests and the daily digest by e-mail, chat or push notification.
      </p>
      {view.channels.length === 0 && (
        <EmptyState title="No channels">
          {isAdmin ? 'Add a channel, then test it.' : 'An administrator can add channels.'}
        </EmptyState>
      )}
      <ul className="rows" aria-label="Channels">
        {view.channels.map((channel) => (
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
        <TitledDialog title={dialog.channel ? `Edit ${dialog.channel.name}` : 'Add channel'} onClose={close}>
          <ChannelForm view={view} before={dialog.channel} onDone={finish} onCancel={close} />
        </TitledDialog>
      )}
      {dialog?.kind === 'remove' && (
        <RemoveDialog
          title={`Remove ${dialog.channel.name}?`}
          confirmLabel="Remove channel"
          remove={() => deleteChannel(dialog.channel.id)}
          onDone={finish}
          onClose={close}
        >
          <p>Jarvis will stop sending notifications to this channel and delete its stored secrets.</p>
        </RemoveDialog>
      )}
    </Panel>
  )
}
