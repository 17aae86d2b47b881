import { useHasRole } from '../auth/store.ts'
import { focusOrOpenTerminal } from './store.ts'

interface Props {
  readonly cluster: string
  readonly target: string
  readonly title: string
  /** What it is called: a console is that of Proxmox, where a guest may ask who one is. */
  readonly label?: 'Terminal' | 'Console'
}

/** The way into a node or a guest, for who may have one. */
export function OpenTerminalButton({ cluster, target, title, label: as = 'Terminal' }: Props) {
  const may = useHasRole('operator')
  return (
    may && (
      <button type="button" className="btn open-terminal" onClick={() => focusOrOpenTerminal(cluster, target, title)}>
        {as}
        <span className="sr-only"> on {title}</span>
      </button>
    )
  )
}
