import { useEffect } from 'react'
import { getConversations } from '../chat/api.ts'
import { getSpending } from '../settings/models/api.ts'
import type { SpendLine, SpendView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatCount, safeRatio, formatUsd } from '../../lib/format.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { useHasRole } from '../auth/store.ts'
import { getSpendLevel, useSpendStore } from './store.ts'
import { Notice } from '../../components/Notice.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DailySpendingChart } from './DailySpendingChart.tsx'
import { sumByDay, type SpendingTotal, sumBy } from './totals.ts'
import './spending.css'

const DAYS = 30
const SHOWN = 20

export default function SpendingPage() {
  useDocumentTitle('Spend')
  const asked = useAnswer('spend', getSpending)
  const newest = useSpendStore((state) => state.spend)
  return (
    <div className="spend">
      <h1>What models cost</h1>
      <QueryBoundary subject="what was spent" query={{ ...asked, value: newest ?? asked.value }} lines={8}>
        {(view) => <Ledger view={view} />}
      </QueryBoundary>
    </div>
  )
}

function Ledger({ view }: { view: SpendView }) {
  const admin = useHasRole('admin')
  const level = getSpendLevel(view)
  const set = admin && (
    <a className="btn" href="/settings/models">
      Models and caps
    </a>
  )
  if (view.lines.length === 0) {
    return (
      <Notice title="Nothing was spent">
        <p>
          {view.priced
            ? `No model was asked in the last ${DAYS} days.`
            : 'No model that costs anything is set up; the built-in understanding answers for nothing.'}
        </p>
        {set}
      </Notice>
    )
  }
  return (
    <>
      <div className="caps">
        <Cap name="Today" spent={view.today} cap={view.dailyCap} />
        <Cap name="This month" spent={view.thisMonth} cap={view.monthlyCap} />
        <div className="cap">
          <span>Left now</span>
          <b data-tone={level === 'over' ? 'bad' : undefined}>{formatUsd(view.left)}</b>
          <span className="dim">
            {level === 'over'
              ? 'Until the next day or month only what costs nothing answers.'
              : 'Days and months are those of UTC.'}
          </span>
          {set}
        </div>
      </div>
      <section>
        <h2>The last {DAYS} days</h2>
        <DailySpendingChart days={sumByDay(view.lines, DAYS, Date.now())} />
      </section>
      <section>
        <h2>By model</h2>
        <Sums
          head="Model"
          rows={sumBy(view.lines, ({ provider, model }) => `${provider}\n${model}`)}
          name={({ key }) => {
            const [provider, model] = key.split('\n')
            return (
              <>
                {provider} <span className="dim mono">{model}</span>
              </>
            )
          }}
        />
      </section>
      <Conversations lines={view.lines} />
    </>
  )
}

const Cap = ({ name, spent, cap }: { name: string; spent: number; cap: number }) => {
  const part = Math.min(1, safeRatio(spent, cap) ?? 1)
  return (
    <div className="cap">
      <span>{name}</span>
      <b>{formatUsd(spent)}</b>
      <span className="cap-bar" data-tone={part >= 1 ? 'bad' : part >= 0.8 ? 'warn' : undefined}>
        <i style={{ width: `${part * 100}%` }} />
      </span>
      <span className="dim">of {formatUsd(cap)} that may be spent</span>
    </div>
  )
}

function Conversations({ lines }: { lines: readonly SpendLine[] }) {
  const asked = useAnswer('spend conversations', () => getConversations(''))
  const { reload } = asked
  // A conversation that is not known yet was begun since they were read.
  const told = lines.length
  useEffect(() => {
    if (told > 0) {
      reload()
    }
  }, [told, reload])
  const titles = new Map((asked.value ?? []).map(({ id, title }) => [id, title]))
  const rows = sumBy(lines, ({ session }) => {
    if (session === '' || session === 'voice' || titles.has(session)) {
      return session
    }
    return /^(?:round|incident) /.test(session) ? 'monitor' : 'others'
  })
  return (
    <section>
      <h2>By conversation</h2>
      <QueryBoundary subject="your conversations" query={asked} lines={4}>
        {() => (
          <Sums
            head="Conversation"
            rows={rows.slice(0, SHOWN)}
            name={({ key }) => {
              if (key === '') {
                return 'Trials of models in the settings'
              }
              if (key === 'voice') {
                return 'Speech, heard and spoken'
              }
              if (key === 'monitor') {
                return 'Rounds, and causes of incidents'
              }
              if (key === 'others') {
                return 'Of other people, or deleted'
              }
              return <a href={`/chat/${key}`}>{titles.get(key)}</a>
            }}
          />
        )}
      </QueryBoundary>
      {rows.length > SHOWN && <p className="dim">{formatCount(rows.length - SHOWN, 'more')} that cost less.</p>}
    </section>
  )
}

interface SumsProps {
  readonly head: string
  readonly rows: readonly SpendingTotal[]
  readonly name: (sum: SpendingTotal) => React.ReactNode
}

const Sums = ({ head, rows, name }: SumsProps) => (
  <table className="sums">
    <thead>
      <tr>
        <th scope="col">{head}</th>
        <th scope="col">Calls</th>
        <th scope="col" className="sums-wide">
          Tokens in
        </th>
        <th scope="col" className="sums-wide">
          Tokens out
        </th>
        <th scope="col">Cost</th>
      </tr>
    </thead>
    <tbody>
      {rows.map((sum) => (
        <tr key={sum.key}>
          <th scope="row">{name(sum)}</th>
          <td>{sum.calls.toLocaleString('en')}</td>
          <td className="sums-wide">{sum.input.toLocaleString('en')}</td>
          <td className="sums-wide">{sum.output.toLocaleString('en')}</td>
          <td>{sum.micros === 0 ? 'free' : formatUsd(sum.micros)}</td>
        </tr>
      ))}
    </tbody>
  </table>
)
