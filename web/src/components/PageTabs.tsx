import { Link } from '@tanstack/react-router'

interface Props {
  readonly label: string
  readonly tabs: readonly { readonly title: string; readonly href: string; readonly current: boolean }[]
}

/** The sections of a page, each with its own URL. */
export function PageTabs({ label, tabs }: Props) {
  return (
    <nav className="page-tabs" aria-label={label}>
      {tabs.map(({ title, href, current }) => (
        <Link
          key={href}
          to={href}
          href={href}
          resetScroll={false}
          activeOptions={{ exact: true }}
          aria-current={current ? 'page' : undefined}
        >
          {title}
        </Link>
      ))}
    </nav>
  )
}
