/** Tests of real clusters are small, because each start of a server costs half a CPU second. */
import {bySize} from '../../full-size';

/** The servers of a cluster or a group, in tests whose claim does not depend on replication. */
export const FEW_SERVERS = bySize({usual: 1, full: 3});

/** The servers of a cluster, in tests that harm one server and look at another. */
export const SEVERAL_SERVERS = bySize({usual: 2, full: 3});
