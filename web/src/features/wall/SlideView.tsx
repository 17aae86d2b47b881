import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { Slide } from './slides.ts'

export const SlideView = ({ slide: { title, rows } }: { slide: Slide }) => (
  <section className="wall-slide" aria-label={title}>
    <h2>{title}</h2>
    <ul>
      {rows.map((row) => (
        <li key={row.id}>
          <StatusIcon {...statusAppearance(row.state)} label={row.state} />
          <span className="wall-title">{row.title}</span>
          {row.value && <span className="wall-value">{row.value}</span>}
          {row.usage && (
            <UsageBar label={`${row.title}, ${row.usage.metric}`} fraction={row.usage.fraction} />
          )}
        </li>
      ))}
    </ul>
  </section>
)
