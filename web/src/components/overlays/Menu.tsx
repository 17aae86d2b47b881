import { Menu as BaseMenu } from '@base-ui/react/menu'
import { Link } from '@tanstack/react-router'
import { Ellipsis } from 'lucide-react'
import { type ReactNode, useId, useRef } from 'react'

export interface MenuItem {
  readonly label: string
  readonly icon?: ReactNode
  readonly onSelect?: (() => void) | undefined
  /** A route of this application. */
  readonly to?: string | undefined
  /** A URL that opens in a new tab. */
  readonly href?: string | undefined
  readonly danger?: boolean | undefined
  readonly disabled?: boolean | undefined
  /** Disables the item and is shown below its label. */
  readonly disabledReason?: string | null | undefined
}

export type MenuEntry = MenuItem | 'separator' | false | null | undefined

interface Props {
  readonly label: string
  readonly trigger?: ReactNode
  readonly className?: string | undefined
  /** A function is called only while the menu is open. */
  readonly items: readonly MenuEntry[] | (() => readonly MenuEntry[])
}

export function Menu({ label, trigger, className, items }: Props) {
  // The menu opens inside its button's landmark, so that landmark navigation reaches it.
  const landmark = useRef<HTMLElement | null>(null)
  return (
    <BaseMenu.Root>
      <BaseMenu.Trigger
        ref={(button: HTMLElement | null) => {
          landmark.current = button?.closest('main') ?? null
        }}
        className={className ?? (trigger ? 'btn' : 'btn btn-bare btn-icon')}
        aria-label={label}
      >
        {trigger ?? <Ellipsis size={16} />}
      </BaseMenu.Trigger>
      <BaseMenu.Portal container={landmark}>
        <BaseMenu.Positioner className="floating" align="end" sideOffset={4} collisionPadding={12}>
          <BaseMenu.Popup className="dropdown" tabIndex={0}>
            <MenuEntries items={items} />
          </BaseMenu.Popup>
        </BaseMenu.Positioner>
      </BaseMenu.Portal>
    </BaseMenu.Root>
  )
}

/** Renders the items, with a separator only between two of them. */
function MenuEntries({ items }: Pick<Props, 'items'>) {
  const elements: ReactNode[] = []
  let needsSeparator = false
  for (const entry of typeof items === 'function' ? items() : items) {
    if (entry === 'separator') {
      needsSeparator = elements.length > 0
    } else if (entry) {
      if (needsSeparator) {
        elements.push(<BaseMenu.Separator key={`before ${entry.label}`} className="dropdown-separator" />)
      }
      needsSeparator = false
      elements.push(<MenuRow key={entry.label} item={entry} />)
    }
  }
  return elements
}

function MenuRow({ item }: { readonly item: MenuItem }) {
  const id = useId()
  const { label, icon, onSelect, to, href, danger, disabledReason } = item
  const disabled = Boolean(item.disabled || disabledReason)
  const props = {
    className: danger ? 'dropdown-item dropdown-danger' : 'dropdown-item',
    label,
    'aria-label': label,
    'aria-describedby': disabledReason ? id : undefined,
    onClick: () => onSelect?.(),
    children: (
      <>
        {icon}
        <span>
          {label}
          {disabledReason && <small id={id}>{disabledReason}</small>}
        </span>
      </>
    ),
  }
  if (to && !disabled) {
    return <BaseMenu.LinkItem {...props} closeOnClick render={<Link to={to} href={to} />} />
  }
  if (href && !disabled) {
    return <BaseMenu.LinkItem {...props} closeOnClick href={href} target="_blank" rel="noreferrer" />
  }
  return <BaseMenu.Item {...props} disabled={disabled} />
}
