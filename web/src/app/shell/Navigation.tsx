import { Link } from '@tanstack/react-router'
import { Ellipsis } from 'lucide-react'
import { Popover } from '../../components/overlays/Popover.tsx'
import { SpendingChip } from '../../features/spending/SpendingChip.tsx'
import { type NavigationItem, useNavigationItems } from './useNavigationItems.ts'

/** The sections that fit in the bottom bar on a phone. The others are under "More". */
const PRIMARY_SECTIONS = new Set(['overview', 'guests', 'nodes', 'problems'])

/** The left rail. On a phone, CSS turns it into a bottom bar. */
export function Navigation() {
  const items = useNavigationItems()
  const secondaryItems = items.filter(({ id }) => !PRIMARY_SECTIONS.has(id))
  return (
    <nav className="rail" aria-label="Main">
      <ul className="rail-list">
        {items.map((item) => (
          <li key={item.id} data-secondary={!PRIMARY_SECTIONS.has(item.id)}>
            <NavigationLink item={item} />
          </li>
        ))}
        <li className="rail-more" data-current={secondaryItems.some(({ current }) => current)}>
          <Popover
            label="More"
            className="rail-link"
            trigger={
              <>
                <Ellipsis size={18} />
                <span>More</span>
              </>
            }
          >
            <ul>
              {secondaryItems.map((item) => (
                <li key={item.id}>
                  <NavigationLink item={item} />
                </li>
              ))}
            </ul>
            <SpendingChip />
          </Popover>
        </li>
      </ul>
      <div className="rail-footer">
        <SpendingChip />
      </div>
    </nav>
  )
}

function NavigationLink({ item }: { readonly item: NavigationItem }) {
  const { title, icon: Icon, href, current, badge } = item
  return (
    <Link
      className="rail-link"
      to={href}
      activeOptions={{ exact: true }}
      aria-current={current ? 'page' : undefined}
    >
      <Icon size={18} />
      <span>{title}</span>{' '}
      {badge && badge.count > 0 && (
        <span
          className="rail-badge"
          data-problem={badge.problem !== undefined}
          data-warning={badge.warningOnly}
          title={badge.problem && `${badge.count} ${badge.problem}`}
        >
          {badge.count.toLocaleString('en')}
          {badge.problem && <span className="sr-only"> {badge.problem}</span>}
        </span>
      )}
    </Link>
  )
}
