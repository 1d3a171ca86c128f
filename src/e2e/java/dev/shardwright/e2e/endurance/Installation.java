package dev.shardwright.e2e.endurance;

import dev.shardwright.checker.Ledger;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Operator;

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

    static Installation in(Git git, Bucket bucket, Operator operator, Https https, History history) {
        Api api = new Api(git.namespace().client(), git.namespace().name());
        return new Installation(
                git, api, bucket, operator, https, new Observer(api, https, history), new Ledger(), history);
    }
}
