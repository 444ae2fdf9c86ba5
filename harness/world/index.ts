/**
 * The simulator: boxes that run programs, and a world of virtual time, links and disks around them.
 *
 * Programs import it as `flotilla/simulator`. It knows nothing of Raft, and needs no lab.
 * Read next: world.ts; ../host/guest.ts, for the program in a box; docs/imports.md, an example.
 */
export type {
  BoxId, BoxSpec, Effect, Fault, Host, Input, ModuleSource, WireText,
} from '../host/box';
export type {Guest, GuestContext, Program} from '../host/guest';
export {InProcessHost} from '../host/in-process-host';
export {acrossBox} from '../host/json';
export type {Json, Plain} from '../host/json';
export {ProcessHost} from '../host/process/process-host';
export type {ProcessHostOptions} from '../host/process/process-host';
export type {Call} from './calls';
export type {Unsynced} from './disk';
export type {ClockSetting} from './drifting-clock';
export {LabFailure} from './lab-failure';
export {CALM, LONG_REORDERING, UNRELIABLE} from './network';
export type {Conditions} from './network';
export type {Observer} from './observer';
export type {Step} from './trace';
export {World} from './world';
export type {WorldOptions} from './world';
