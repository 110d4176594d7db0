/* Which class draws which kind of picture, beside that of groups. */
import { BALANCE_SANDBOX } from './balance-sandbox.js';
import { BalanceHall } from './balance.js';
import { FREE_GROUPS } from './free-play.js';

/** @type {Record<string, new (host: {perform: (command: string) => Promise<boolean>}) => Hall>} */
export const OTHER_HALLS = { services: BalanceHall };

/** Scripts without a story that the first screen offers. */
export const SANDBOXES = [...FREE_GROUPS, { title: 'Load balancing', script: BALANCE_SANDBOX }];
