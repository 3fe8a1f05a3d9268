package io.lockstep.clusternode.access;

import io.lockstep.codecs.Principals;

record FixedPolicy(Principals principals, long cellIdentity) implements AccessPolicy {}
