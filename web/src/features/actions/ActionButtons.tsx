import { runTool } from './runTool.ts'
import { toolPath } from '../tools/formatTool.ts'
import { useKillSwitchActive } from '../approvals/store.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { useHasRole } from '../auth/store.ts'
import type { ResourceAction } from './resourceActions.ts'
import './actions.css'

interface Props {
  readonly label: string
  readonly actions: readonly ResourceAction[]
  /** What it is done to, where that is not plain from the page. */
  readonly targetName?: string
  /** Called before it is done, such as to close a menu. */
  readonly onSelect?: () => void
}

/** Buttons that do something to the cluster; those who may only look do not see them. */
export function ActionButtons({ label, actions: offers, targetName: whose, onSelect: onChoose }: Props) {
  const may = useHasRole('operator')
  const killed = useKillSwitchActive()
  const connected = useConnectionStore((link) => link.status === 'connected')
  if (!may || offers.length === 0) {
    return null
  }
  return (
    <fieldset className="offers" disabled={killed || !connected}>
      <legend className="sr-only">{label}</legend>
      {whose && (
        <span className="offers-whose" aria-hidden="true">
          {whose}
        </span>
      )}
      {offers.map((offer) =>
        offer.opensForm ? (
          <a key={offer.label} className="btn" href={toolPath(offer.tool, offer.args)} onClick={onChoose}>
            {offer.label}
          </a>
        ) : (
          <button
            key={offer.label}
            type="button"
            className={offer.danger ? 'btn btn-danger' : 'btn'}
            title={killed ? 'The kill switch is on: nothing may be changed.' : undefined}
            onClick={() => {
              onChoose?.()
              void runTool(offer)
            }}
          >
            {offer.label}
          </button>
        ),
      )}
    </fieldset>
  )
}
