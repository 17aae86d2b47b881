import { IntegrationRow } from '../../components/IntegrationRow.tsx'
import type { ChannelView } from '../../contract/rest.gen.ts'
import { formatMilliseconds, formatTimestamp } from '../../lib/format.ts'
import { testChannel } from './api.ts'

interface Props {
  readonly channel: ChannelView
  readonly title: string
  readonly isAdmin: boolean
  readonly onEdit: () => void
  readonly onRemove: () => void
  readonly onTested: () => void
}

const getStatusIcon = ({ last }: ChannelView) => {
  if (last === null) {
    return { shape: 'ring', tone: 'off', label: 'Not used yet' } as const
  }
  return last.accepted
    ? ({ shape: 'disc', tone: 'good', label: 'Working' } as const)
    : ({ shape: 'triangle', tone: 'warn', label: 'Failing' } as const)
}

async function sendTest(id: number): Promise<string> {
  const result = await testChannel(id)
  return `Sent in ${formatMilliseconds(result.milliseconds)}. Response: ${result.response}`
}

export function ChannelRow({ channel, title, isAdmin, onEdit, onRemove, onTested }: Props) {
  const { id, name, values, last } = channel
  return (
    <IntegrationRow
      name={name}
      icon={getStatusIcon(channel)}
      tag={title}
      description={[values.to ?? values.topic ?? values.chat, values.host ?? values.url]
        .filter(Boolean)
        .join(' · ')}
      lastError={last && !last.accepted ? `${formatTimestamp(last.at)}: ${last.response}` : null}
      busyLabel="Sending…"
      onTest={isAdmin ? async () => ({ text: await sendTest(id), hasWarnings: false }) : undefined}
      onEdit={isAdmin ? onEdit : undefined}
      onRemove={isAdmin ? onRemove : undefined}
      onTested={onTested}
    />
  )
}
