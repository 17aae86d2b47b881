import { memo, useLayoutEffect, useRef } from 'react'
import type { JournalLine } from '../../../contract/rest.gen.ts'
import type { Journal } from './useJournal.ts'

/** Within this distance from the end, the view keeps showing the newest line. */
const END_TOLERANCE_PX = 40
const TIME_AND_HOST = /^([A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d) \S+ /

function highlight(text: string, search: string) {
  const words = search.split(' ').filter(Boolean)
  if (words.length === 0) {
    return text
  }
  const pattern = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')
  let offset = 0
  return text.split(new RegExp(`(${pattern})`, 'i')).map((part, index) => {
    offset += part.length
    return index % 2 === 1 ? <mark key={offset}>{part}</mark> : part
  })
}

const Line = memo(function Line({ text, priority, search }: JournalLine & { readonly search: string }) {
  const [prefix = '', time] = TIME_AND_HOST.exec(text) ?? []
  return (
    <li data-priority={priority ?? undefined}>
      <span className="dim">{time} </span>
      <span>
        {priority && <b className="log-priority">{priority} </b>}
        {highlight(text.slice(prefix.length), search)}
      </span>
    </li>
  )
})

export function LogLines({ lines, search }: Pick<Journal, 'lines'> & { readonly search: string }) {
  const view = useRef<HTMLElement>(null)
  const isAtEnd = useRef(true)
  useLayoutEffect(() => {
    if (view.current && isAtEnd.current && lines.length > 0) {
      view.current.scrollTop = view.current.scrollHeight
    }
  }, [lines])
  return (
    <section
      ref={view}
      className="log-lines"
      aria-label="Log lines"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the region
      tabIndex={0}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        isAtEnd.current = scrollHeight - scrollTop - clientHeight < END_TOLERANCE_PX
      }}
    >
      <ol>
        {lines.map(({ id, text, priority }) => (
          <Line key={id} text={text} priority={priority} search={search} />
        ))}
      </ol>
    </section>
  )
}
