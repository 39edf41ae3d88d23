// The views, by the name that they have in the URL and in the API.

import { blocking } from './view-blocking.js';
import { clients } from './view-clients.js';
import { elections } from './view-elections.js';
import { jobs } from './view-jobs.js';
import { lock } from './view-lock.js';
import { locks } from './view-locks.js';
import { nodes } from './view-nodes.js';
import { shards } from './view-shards.js';
import { timeline } from './view-timeline.js';

/** @type {Map<string, import('./types.js').View<any>>} */
export const VIEWS = new Map(
    Object.entries({ locks, lock, blocking, clients, elections, shards, jobs, timeline, nodes }));
