import { test } from 'node:test';
import { check } from 'zabsim';
import { options, writer } from './writer.mjs';

test('writes', () => check({ ann: writer }, options));
