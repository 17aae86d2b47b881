import { useState } from 'react'
import type { ThermostatView } from '../../contract/rest.gen.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import { formatTemperature } from './stateDisplay.ts'
import { useHasRole } from '../auth/store.ts'
import { Field } from '../../components/Field.tsx'

interface Props {
  readonly thermostats: readonly ThermostatView[]
  readonly unit: string
  readonly live: boolean
}

export const Thermostats = ({ thermostats, unit, live }: Props) => (
  <section className="panel detail-facts" aria-labelledby="home-heating">
    <h2 id="home-heating">Heating</h2>
    <ul className="house-rows">
      {thermostats.map((each) => (
        <Thermostat key={each.id} of={each} unit={unit} live={live} />
      ))}
    </ul>
  </section>
)

/** What it does, in words. */
const doing = ({ mode, action, target }: ThermostatView, unit: string): string => {
  if (mode === 'off') {
    return 'switched off'
  }
  return `${action === 'heating' ? 'heats to' : 'set to'} ${formatTemperature(target, unit)}`
}

function Thermostat({ of, unit, live }: { of: ThermostatView; unit: string; live: boolean }) {
  const { id, name, current, target, least, most, mode, modes } = of
  const may = useHasRole('operator')
  const [typed, setTyped] = useState<string | null>(null)
  const wanted = Number(typed ?? target ?? '')
  const fits = typed !== null && typed !== '' && wanted >= least && wanted <= most && wanted !== target
  const wish = (word: string, args: Readonly<Record<string, unknown>>) => ({
    word,
    title: `${name}: ${word}`,
    tool: 'set_thermostat',
    args: { thermostat: id, ...args },
    danger: false,
  })
  return (
    <li>
      <span className="house-name">{name}</span>
      <span>
        <b className="house-warmth">{formatTemperature(current, unit)}</b> <span className="dim">{doing(of, unit)}</span>
      </span>
      {live && may && (
        <div className="house-heat">
          <Field
            label="Temperature"
            aria-label={`Temperature of ${name}`}
            type="number"
            min={least}
            max={most}
            step={0.5}
            value={typed ?? target ?? ''}
            onChange={(event) => setTyped(event.target.value)}
            hint={`${formatTemperature(least, unit)} to ${formatTemperature(most, unit)}`}
          />
          <ActionButtons
            label={`What can be done to ${name}`}
            actions={[
              ...(fits ? [wish(`Set to ${formatTemperature(wanted, unit)}`, { temperature: wanted })] : []),
              ...(mode !== 'off' && modes.includes('off') ? [wish('Switch off', { mode: 'off' })] : []),
              ...(mode === 'off' && modes.includes('heat') ? [wish('Switch on', { mode: 'heat' })] : []),
            ]}
          />
        </div>
      )}
    </li>
  )
}
