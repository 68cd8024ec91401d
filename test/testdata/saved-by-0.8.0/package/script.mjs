import { check } from 'zabsim';
import { options, writer } from './writer.mjs';

await check({ ann: writer }, options);
