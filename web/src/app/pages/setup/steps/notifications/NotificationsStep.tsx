import { useMutation, useQuery } from '@tanstack/react-query'
import { ErrorMessage } from '../../../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import type { ChannelView } from '../../../../../contract/rest.gen.ts'
import { useDraft } from '../../../../../features/auth/useDraft.ts'
import { notificationsQuery, testChannel } from '../../../../../features/notifications/api.ts'
import { ChannelForm } from '../../../../../features/notifications/ChannelForm.tsx'
import { OptionButton } from '../../OptionButton.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Optionally adds and tests notification channels. */
export default function NotificationsStep({ onDone, onBack }: StepProps) {
  const query = useQuery(notificationsQuery)
  const [adding, setAdding] = useDraft('setup notifications', false)
  const hasChannels = (query.data?.channels.length ?? 0) > 0
  if (adding && query.data) {
    return (
      <ChannelForm
        view={query.data}
        before={null}
        onDone={() => {
          setAdding(false)
          void query.refetch()
        }}
        onCancel={() => setAdding(false)}
      />
    )
  }
  return (
    <div className="stack">
      <p>Add a channel to receive alerts and approval requests while the dashboard is closed.</p>
      <QueryBoundary subject="notification channels" query={query} lines={3}>
        {({ channels, kinds }) => (
          <>
            {hasChannels && (
              <ul className="stack" aria-label="Channels">
                {channels.map((channel) => (
                  <ChannelItem key={channel.id} channel={channel} />
                ))}
              </ul>
            )}
            <OptionButton
              title="Add channel"
              description={kinds.map(({ title }) => title).join(', ')}
              onClick={() => setAdding(true)}
            />
          </>
        )}
      </QueryBoundary>
      <StepButtons onBack={onBack}>
        <button type="button" className={hasChannels ? 'btn btn-strong' : 'btn'} onClick={onDone}>
          {hasChannels ? 'Next' : 'Skip notifications'}
        </button>
      </StepButtons>
    </div>
  )
}

function ChannelItem({ channel }: { channel: ChannelView }) {
  const test = useMutation({ mutationFn: () => testChannel(channel.id) })
  return (
    <li>
      <div className="inline">
        <b className="grow">{channel.name}</b>
        <span role="status">{test.isSuccess && 'Test message sent'}</span>
        <button type="button" className="btn" disabled={test.isPending} onClick={() => test.mutate()}>
          {test.isPending ? 'Sending…' : 'Send test'} <span className="sr-only">to {channel.name}</span>
        </button>
      </div>
      <ErrorMessage error={test.error} />
    </li>
  )
}
