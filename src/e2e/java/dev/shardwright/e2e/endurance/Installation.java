package dev.shardwright.e2e.endurance;

import dev.shardwright.checker.Ledger;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;

/** The parts of a run that actions and checks share. */
record Installation(
        Git git,
        Api api,
        Bucket bucket,
        Operator operator,
        Https https,
        Observer observer,
        Ledger ledger,
        History history) {

    static Installation in(
            TestNamespace namespace, Bucket bucket, Operator operator, Https https, History history, String release) {
        Api api = new Api(namespace.client(), namespace.name());
        return new Installation(
                new Git(namespace, bucket.server(), release),
                api,
                bucket,
                operator,
                https,
                new Observer(api, https, history),
                new Ledger(),
                history);
    }
}
