import { Link } from '@tanstack/react-router'
import type { ChatChoice, ChatDetails, ChatProposal } from '../../../contract/rest.gen.ts'

interface Props {
  readonly details: ChatDetails
  /** Sends a message. Only the latest answer has it. */
  readonly onReply: ((text: string) => void) | undefined
  readonly onOpen: ((proposal: ChatProposal) => void) | undefined
}

/** The built-in assistant's offers and closest matches. A change opens its dialog, and never runs from here. */
export function Choices({ details, onReply, onOpen }: Props) {
  const offers = details.proposals.flatMap((proposal): ChatChoice[] =>
    proposal.dialogTitle ? [{ label: proposal.dialogTitle, link: null, proposal }] : [],
  )
  const choices = [...offers, ...(details.choices ?? [])].filter(
    ({ link, proposal }) => link || proposal || onReply,
  )
  if (choices.length === 0) {
    return null
  }
  return (
    <fieldset className="chat-choices" aria-label="Suggestions">
      {choices.map(({ label, link, proposal }, index) =>
        link ? (
          <Link key={link} className="btn" to={link} href={link}>
            {label}
          </Link>
        ) : (
          <button
            key={`${label} ${JSON.stringify(proposal?.args)}`}
            type="button"
            className={index < offers.length ? 'btn btn-strong' : 'btn'}
            onClick={() => (proposal ? onOpen?.(proposal) : onReply?.(label))}
          >
            {proposal ? `${label}…` : label}
          </button>
        ),
      )}
    </fieldset>
  )
}
