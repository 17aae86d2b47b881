import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { MessengerLinkCode, MessengerLinkView } from '../../contract/rest.gen.ts'
import { formatShortTime, formatTimestamp } from '../../lib/format.ts'
import { createLinkCode, getOwnLink, MESSENGER_KEY, unlinkOwnAccount } from './api.ts'
import { PrivacyStatement } from './PrivacyStatement.tsx'

const LINK_POLL_INTERVAL_MS = 2_000

/** Links and unlinks the signed-in user's account. Renders nothing while the chat is off and there is no link. */
export function OwnLinkPanel() {
  const create = useMutation({ mutationFn: createLinkCode })
  const { data } = useQuery({
    queryKey: [MESSENGER_KEY, 'ownLink'],
    queryFn: getOwnLink,
    refetchInterval: ({ state }) => (create.data && !state.data?.link ? LINK_POLL_INTERVAL_MS : false),
  })
  if (!data?.botName && !data?.link) {
    return null
  }
  return (
    <Panel title="Your Telegram account">
      {data.link ? (
        <LinkedAccount link={data.link} botName={data.botName} onUnlinked={create.reset} />
      ) : (
        <Form
          submitLabel={create.data ? 'Create new code' : 'Link Telegram'}
          busyLabel="Creating code…"
          busy={create.isPending}
          error={create.error}
          onSubmit={() => create.mutate()}
        >
          <p className="dim">Chat with Jarvis in Telegram, with the role and scope of your account.</p>
          <PrivacyStatement />
          {create.data && <LinkCode code={create.data} botName={data.botName} />}
        </Form>
      )}
    </Panel>
  )
}

function LinkCode({ code, botName }: { readonly code: MessengerLinkCode; readonly botName: string | null }) {
  return (
    <>
      <p role="status">
        <a className="link" href={code.url} target="_blank" rel="noreferrer">
          Open @{botName} in Telegram
        </a>{' '}
        and press Start, or send it this message. The code works once, until {formatShortTime(code.expiresAt)}
        . Do not share it: it gives access to your account.
      </p>
      <CommandSnippet commands={[`/start ${code.code}`]} />
    </>
  )
}

interface LinkedAccountProps {
  readonly link: MessengerLinkView
  readonly botName: string | null
  readonly onUnlinked: () => void
}

function LinkedAccount({ link, botName, onUnlinked }: LinkedAccountProps) {
  const queryClient = useQueryClient()
  const unlink = useMutation({
    mutationFn: () => unlinkOwnAccount(),
    onSuccess: () => {
      onUnlinked()
      return queryClient.invalidateQueries({ queryKey: [MESSENGER_KEY] })
    },
  })
  return (
    <Form
      submitLabel="Unlink Telegram"
      busyLabel="Unlinking…"
      danger
      busy={unlink.isPending}
      error={unlink.error}
      onSubmit={() => unlink.mutate()}
    >
      <p role="status">
        <StatusIcon shape="disc" tone="good" /> Linked to {link.chatName} since{' '}
        {formatTimestamp(link.linkedAt)}.
      </p>
      {!botName && <p className="dim">An administrator has turned the chat off.</p>}
      {botName && !link.getsNotifications && (
        <p className="dim">
          Problems are not sent to this chat. Send /problems to @{botName}, or have an administrator add a
          notification channel with this bot and the chat ID {link.chatId}.
        </p>
      )}
    </Form>
  )
}
