import { useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import type { ThermostatView } from '../../contract/rest.gen.ts'
import { ActionButtons } from '../actions/buttons/ActionButtons.tsx'
import { useHasRole } from '../auth/store.ts'
import { formatTemperature } from './stateDisplay.ts'

interface Props {
  readonly thermostats: readonly ThermostatView[]
  readonly unit: string
  readonly live: boolean
}

export const Thermostats = ({ thermostats, unit, live }: Props) => (
  <Panel title="Heating">
    <ul className="home-rows">
      {thermostats.map((item) => (
        <Thermostat key={item.id} thermostat={item} unit={unit} live={live} />
      ))}
    </ul>
  </Panel>
)

const describeActivity = ({ mode, action, target }: ThermostatView, unit: string): string => {
  if (mode === 'off') {
    return 'off'
  }
  return `${action === 'heating' ? 'heating to' : 'set to'} ${formatTemperature(target, unit)}`
}

function Thermostat({ thermostat, unit, live }: { thermostat: ThermostatView; unit: string; live: boolean }) {
  const { id, name, current, target, min, max, mode, modes } = thermostat
  const canOperate = useHasRole('operator')
  const [input, setInput] = useState<string | null>(null)
  const temperature = Number(input ?? target ?? '')
  const isValidChange =
    input !== null && input !== '' && temperature >= min && temperature <= max && temperature !== target
  const createAction = (label: string, args: Readonly<Record<string, unknown>>) => ({
    label,
    title: `${name}: ${label}`,
    tool: 'set_thermostat',
    args: { thermostat: id, ...args },
    danger: false,
  })
  return (
    <li>
      <span className="home-name">{name}</span>
      <span>
        <b className="home-temperature">{formatTemperature(current, unit)}</b>{' '}
        <span className="dim">{describeActivity(thermostat, unit)}</span>
      </span>
      {live && canOperate && (
        <div className="home-heat">
          <Field
            label="Temperature"
            aria-label={`Temperature of ${name}`}
            type="number"
            min={min}
            max={max}
            step={0.5}
            value={input ?? target ?? ''}
            onChange={(event) => setInput(event.target.value)}
            hint={`${formatTemperature(min, unit)} to ${formatTemperature(max, unit)}`}
          />
          <ActionButtons
            label={`Actions for ${name}`}
            actions={[
              ...(isValidChange
                ? [createAction(`Set to ${formatTemperature(temperature, unit)}`, { temperature })]
                : []),
              ...(mode !== 'off' && modes.includes('off') ? [createAction('Turn off', { mode: 'off' })] : []),
              ...(mode === 'off' && modes.includes('heat')
                ? [createAction('Turn on', { mode: 'heat' })]
                : []),
            ]}
          />
        </div>
      )}
    </li>
  )
}
