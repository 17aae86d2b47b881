import { getDeliveries, getNotifications, deleteChannel } from './api.ts'
import type { ChannelView, NotificationsView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { useHasRole } from '../../auth/store.ts'
import { TitledDialog, ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { ChannelForm } from './ChannelForm.tsx'
import { ChannelRow } from './ChannelRow.tsx'
import { DeliveryLog } from './DeliveryLog.tsx'
import { HeartbeatForm } from './HeartbeatForm.tsx'
import { RouteList } from './RouteList.tsx'
import { ScheduleForm } from './ScheduleForm.tsx'
import './notification-settings.css'

export default function NotificationSettings() {
  const asked = useAnswer('notifications', getNotifications)
  const sent = useAnswer('deliveries', getDeliveries)
  const admin = useHasRole('admin')
  const reload = () => {
    asked.reload()
    sent.reload()
  }
  return (
    <QueryBoundary subject="the notifications" query={asked}>
      {(view) => (
        <>
          <Channels view={view} admin={admin} onChange={reload} />
          {admin && (
            <>
              <RouteList view={view} onChange={asked.reload} />
              <ScheduleForm key={JSON.stringify(view.settings)} settings={view.settings} onChange={asked.reload} />
              <HeartbeatForm heartbeat={view.heartbeat} settings={view.settings} onChange={asked.reload} />
            </>
          )}
          <section className="settings-block">
            <h2>What was sent</h2>
            <QueryBoundary subject="what was sent" query={sent}>
              {(rows) => <DeliveryLog rows={rows} onReload={sent.reload} />}
            </QueryBoundary>
          </section>
        </>
      )}
    </QueryBoundary>
  )
}

type Asking = { readonly what: 'edit' | 'remove'; readonly channel: ChannelView } | { readonly what: 'add' }

interface Props {
  readonly view: NotificationsView
  readonly admin: boolean
  readonly onChange: () => void
}

function Channels({ view, admin, onChange }: Props) {
  const [asking, setAsking] = useDraft<Asking | null>('channels', null)
  const { busy, refusal, run, clear } = useOrder()
  const close = () => {
    clear()
    setAsking(null)
  }
  const done = () => {
    close()
    onChange()
  }
  return (
    <section className="settings-block">
      <p>
        Jarvis tells you what goes wrong, what waits for your word and how the day was, by mail, chat or on
        your phone. “Sent” means that the other side has said so.
      </p>
      {view.channels.length === 0 && (
        <Notice title="Nobody is told yet">
          <p>{admin ? 'Add a channel, and press its test button.' : 'An administrator adds channels.'}</p>
        </Notice>
      )}
      <ul className="rows" aria-label="Channels">
        {view.channels.map((channel) => (
          <ChannelRow
            key={channel.id}
            channel={channel}
            title={view.kinds.find(({ kind }) => kind === channel.kind)?.title ?? channel.kind}
            admin={admin}
            onEdit={() => setAsking({ what: 'edit', channel })}
            onRemove={() => setAsking({ what: 'remove', channel })}
            onTried={onChange}
          />
        ))}
      </ul>
      {admin && (
        <div className="form-buttons">
          <button type="button" className="btn btn-strong" onClick={() => setAsking({ what: 'add' })}>
            Add a channel
          </button>
        </div>
      )}
      {(asking?.what === 'add' || asking?.what === 'edit') && (
        <TitledDialog title={asking.what === 'edit' ? asking.channel.name : 'Add a channel'} onClose={close}>
          <ChannelForm
            view={view}
            before={asking.what === 'edit' ? asking.channel : null}
            onDone={done}
            onCancel={close}
          />
        </TitledDialog>
      )}
      {asking?.what === 'remove' && (
        <ConfirmDialog
          title={`Remove ${asking.channel.name}?`}
          action="Remove"
          busy={busy}
          onClose={close}
          onConfirm={() =>
            void run(async () => void (await deleteChannel(asking.channel.id))).then((ok) => ok && done())
          }
        >
          <p>Nothing is told by it any more, and its secrets are deleted here.</p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </section>
  )
}
