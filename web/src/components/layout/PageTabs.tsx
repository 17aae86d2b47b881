import { Link } from '@tanstack/react-router'
import { useEffect, useRef } from 'react'

interface Props {
  readonly label: string
  readonly tabs: readonly { readonly title: string; readonly href: string; readonly current: boolean }[]
}

/** The sections of a page, each with its own URL. */
export function PageTabs({ label, tabs }: Props) {
  const nav = useRef<HTMLElement>(null)
  const currentIndex = tabs.findIndex(({ current }) => current)
  // In a row that scrolls, the current tab can be out of view.
  useEffect(() => {
    const row = nav.current
    const tab = row?.children[currentIndex]
    if (row && tab) {
      const { left, width } = tab.getBoundingClientRect()
      row.scrollLeft += left - row.getBoundingClientRect().left - (row.clientWidth - width) / 2
    }
  }, [currentIndex])
  return (
    <nav ref={nav} className="page-tabs" aria-label={label}>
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
