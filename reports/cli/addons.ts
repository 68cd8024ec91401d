/** The add-ons of the command line. */
import { deployments } from '../addons/deployments/addon.ts';
import { java } from '../addons/java/addon.ts';
import { logs } from '../addons/logs/addon.ts';
import { serve } from '../addons/serve/addon.ts';
import type { Addon } from './addon.ts';

export const ADDONS: readonly Addon[] = [deployments, java, logs, serve];
