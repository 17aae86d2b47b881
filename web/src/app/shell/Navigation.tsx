import { Link } from '@tanstack/react-router'
import { ChevronRight, Ellipsis } from 'lucide-react'
import { Popover } from '../../components/overlays/Popover.tsx'
import { SpendingChip } from '../../features/spending/SpendingChip.tsx'
import { useIsPhone } from '../../hooks/useIsPhone.ts'
import { type NavigationBadge, type NavigationItem, useNavigationItems } from './useNavigationItems.ts'

/** The sections that fit in the bottom bar on a phone. The others are under "More". */
const PRIMARY_SECTIONS = new Set(['overview', 'problems', 'guests', 'nodes'])

interface ListProps {
  readonly items: readonly NavigationItem[]
}

/** The sidebar, or the bottom bar on a phone. */
export function Navigation() {
  const items = useNavigationItems()
  const isPhone = useIsPhone()
  return (
    <nav className="rail" aria-label="Main">
      {isPhone ? <BottomBar items={items} /> : <Sidebar items={items} />}
    </nav>
  )
}

function Sidebar({ items }: ListProps) {
  const getEntryTitle = ({ group, title }: NavigationItem) => group?.title ?? title
  return (
    <>
      <ul className="rail-list">
        {[...new Set(items.map(getEntryTitle))].map((title) => (
          <li key={title}>
            <Entry items={items.filter((item) => getEntryTitle(item) === title)} />
          </li>
        ))}
      </ul>
      <div className="rail-footer">
        <SpendingChip />
      </div>
    </>
  )
}

/** A page, or a group. A group links to its first page, and lists its pages while one of them is open. */
function Entry({ items }: ListProps) {
  const [first] = items
  if (!first?.group || items.length === 1) {
    return first && <NavigationLink item={first} />
  }
  const { title, icon: Icon } = first.group
  if (items.some(({ current }) => current)) {
    return (
      <>
        <p className="rail-link rail-heading">
          <Icon size={18} />
          <span>{title}</span>
        </p>
        <div className="rail-pages">
          <Links items={items} />
        </div>
      </>
    )
  }
  const problem = items.find(({ badge }) => badge?.problem !== undefined && badge.count > 0)
  return (
    <Link
      className="rail-link"
      to={(problem ?? first).href}
      title={items.map((item) => item.title).join(', ')}
    >
      <Icon size={18} />
      <span>{title}</span> <Count badge={problem?.badge} />
      <ChevronRight className="rail-chevron" size={14} />
    </Link>
  )
}

function BottomBar({ items }: ListProps) {
  const secondaryItems = items.filter(({ id }) => !PRIMARY_SECTIONS.has(id))
  return (
    <ul className="rail-list">
      {items
        .filter(({ id }) => PRIMARY_SECTIONS.has(id))
        .map((item) => (
          <li key={item.id}>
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
          <Links items={secondaryItems} />
          <SpendingChip />
        </Popover>
      </li>
    </ul>
  )
}

const Links = ({ items }: ListProps) => (
  <ul>
    {items.map((item) => (
      <li key={item.id}>
        <NavigationLink item={item} />
      </li>
    ))}
  </ul>
)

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
      <span>{title}</span> <Count badge={badge} />
    </Link>
  )
}

function Count({ badge }: { readonly badge: NavigationBadge | undefined }) {
  if (!badge || badge.count === 0) {
    return null
  }
  return (
    <span
      className="rail-badge"
      data-problem={badge.problem !== undefined}
      data-warning={badge.warningOnly}
      title={badge.problem && `${badge.count} ${badge.problem}`}
    >
      {badge.count.toLocaleString('en')}
      {badge.problem && <span className="sr-only"> {badge.problem}</span>}
    </span>
  )
}
