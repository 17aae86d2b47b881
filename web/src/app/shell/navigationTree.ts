import {
  Activity,
  AppWindow,
  Archive,
  Boxes,
  Cctv,
  ChartLine,
  HardDrive,
  House,
  LayoutDashboard,
  type LucideIcon,
  Network,
  PackageCheck,
  Plug,
  Server,
  Settings,
  ShieldCheck,
  TriangleAlert,
  Workflow,
  Wrench,
} from 'lucide-react'
import type { destinations } from '../routing/destinations.ts'

export type SectionId = keyof typeof destinations

export interface NavigationGroup {
  readonly title: string
  readonly icon: LucideIcon
}

const datacenter: NavigationGroup = { title: 'Datacenter', icon: Network }
const maintenance: NavigationGroup = { title: 'Maintenance', icon: Wrench }
const smartHome: NavigationGroup = { title: 'Smart home', icon: House }

/** The pages of the sidebar, in order. The pages of a group share one entry until one of them is open. */
export const SECTIONS: readonly (readonly [SectionId, LucideIcon, NavigationGroup?])[] = [
  ['overview', LayoutDashboard],
  ['problems', TriangleAlert],
  ['guests', Boxes],
  ['apps', AppWindow],
  ['nodes', Server, datacenter],
  ['storage', HardDrive, datacenter],
  ['power', Plug, datacenter],
  ['ha', ShieldCheck, datacenter],
  ['capacity', ChartLine, datacenter],
  ['backups', Archive],
  ['updates', PackageCheck, maintenance],
  ['automation', Workflow, maintenance],
  ['activity', Activity],
  ['home', House, smartHome],
  ['cameras', Cctv, smartHome],
  ['settings', Settings],
]
