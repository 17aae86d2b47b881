import { testChannel } from './api.ts'
import type { ChannelView } from '../../../contract/rest.gen.ts'
import { formatMilliseconds, formatTimestamp } from '../../../lib/format.ts'
import { IntegrationRow } from '../IntegrationRow.tsx'

interface Props {
  readonly channel: ChannelView
  readonly title: string
  readonly admin: boolean
  readonly onEdit: () => void
  readonly onRemove: () => void
  readonly onTried: () => void
}

const faceOf = ({ last }: ChannelView) => {
  if (last === null) {
    return { shape: 'ring', tone: 'off', label: 'not used yet' } as const
  }
  return last.taken
    ? ({ shape: 'disc', tone: 'good', label: 'works' } as const)
    : ({ shape: 'triangle', tone: 'warn', label: 'does not work' } as const)
}

async function test(id: number): Promise<string> {
  const answer = await testChannel(id)
  return `Sent in ${formatMilliseconds(answer.milliseconds)}. The other side said: ${answer.said}`
}

export function ChannelRow({ channel, title, admin, onEdit, onRemove, onTried }: Props) {
  const { id, name, values, last } = channel
  return (
    <IntegrationRow
      name={name}
      icon={faceOf(channel)}
      tag={title}
      description={[values.to ?? values.topic ?? values.chat, values.host ?? values.url]
        .filter(Boolean)
        .join(' · ')}
      lastError={last && !last.taken ? `${formatTimestamp(last.at)}: ${last.said}` : null}
      busyLabel="Sending…"
      onTest={admin ? async () => ({ text: await test(id), hasWarnings: false }) : undefined}
      onEdit={admin ? onEdit : undefined}
      onRemove={admin ? onRemove : undefined}
      onTested={onTried}
    />
  )
}
