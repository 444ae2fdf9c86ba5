/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §8.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab('7c', 'service', () => {
  section('§8', 'your first function', () => {
    firstCall('KvStore.read returns null for an absent key', {
      calls: 'kv-store.read',
      situation: 'In a new store',
      expected: {'read("k")': null},
    });

    firstCall('KvStore.apply appends to a value, and returns its length', {
      calls: 'kv-store.apply',
      situation: 'When two commands without a session append "ab" to a new key',
      expected: {'the second outcome': 4},
    });
  });
});
