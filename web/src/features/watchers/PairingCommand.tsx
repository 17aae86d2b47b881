import { useState } from 'react'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { SegmentedControl } from '../../components/forms/SegmentedControl.tsx'
import type { NewWatcherPairing } from '../../contract/rest.gen.ts'
import { formatShortTime } from '../../lib/format.ts'

const COMPOSE = 'docker compose --file compose.watcher.yaml'

const installations = ['Package', 'Container', 'Archive'] as const

type Installation = (typeof installations)[number]

const commands: Readonly<Record<Installation, (pairingArguments: string) => string>> = {
  Package: (pairingArguments) => `jarvis-watch-setup ${pairingArguments}`,
  Container: (pairingArguments) =>
    `${COMPOSE} stop && ${COMPOSE} run --rm watcher watch pair ${pairingArguments} && ${COMPOSE} up --detach`,
  Archive: (pairingArguments) => `./jarvis watch pair ${pairingArguments} && ./jarvis watch`,
}

interface Props {
  readonly pairing: NewWatcherPairing
  readonly isPaired: boolean
  readonly onDone: () => void
}

export function PairingCommand({ pairing, isPaired, onDone }: Props) {
  const [installation, setInstallation] = useState<Installation>('Package')
  return (
    <div className="form form-wide">
      <p role="status">
        {isPaired
          ? `Paired ${pairing.name}.`
          : `Install Jarvis on ${pairing.name}, and run this command there${installation === 'Package' ? ' as root' : ''}. It works once, until ${formatShortTime(pairing.expiresAt)}. The watcher gets the secrets of your notification channels.`}
      </p>
      {!isPaired && (
        <>
          <SegmentedControl
            label="Installed as"
            options={installations}
            value={installation}
            onChange={setInstallation}
          />
          <CommandSnippet commands={[commands[installation](pairing.arguments)]} />
        </>
      )}
      <div className="inline">
        <button type="button" className="btn" onClick={onDone}>
          Done
        </button>
      </div>
    </div>
  )
}
