// Adds the runs of a schedule to the lists that the page reads. Thousands of real resources would slow down all tests on the API server.
// The run at the place `shrunken`, counted from the newest, has few documents, and those in `failed` have failed.
globalThis.addRuns = ({namespace, schedule, repository, count, hours, drillEvery, documents, shrunken, failed}) => {
    const snapshots = [];
    const restores = [];
    for (let i = 0; i < count; i++) {
        const startedAt = new Date(Date.parse('2026-03-12T09:00:00Z') - i * hours * 3_600_000).toISOString();
        const stamp = startedAt.slice(0, 16).replace(/[-:]/g, '').replace('T', '-');
        const size = Math.round(documents * (i === shrunken ? 0.1 : 1 - 0.45 * i / count - 0.02 * Math.sin(20 * i / count) ** 2));
        const run = (name, status, reason, message, facts) => ({
            metadata: {name, namespace, generation: 1, labels: {'shardwright.dev/schedule': schedule}},
            spec: {repositoryRef: {name: repository}},
            status: {startedAt, finishedAt: startedAt, ...facts, conditions: [{type: 'Succeeded', status, reason, message, lastTransitionTime: startedAt}]},
        });
        snapshots.push(failed.includes(i)
            ? run(`${schedule}-${stamp}`, 'False', 'Failed', 'the bucket did not answer')
            : run(`${schedule}-${stamp}`, 'True', 'Completed', '12 indices', {documents: size}));
        if (i % drillEvery !== 25 % drillEvery) continue;
        restores.push(failed.includes(i)
            ? run(`${schedule}-drill-${stamp}`, 'False', 'CountMismatch', '1 of 12 indices differ')
            : run(`${schedule}-drill-${stamp}`, 'True', 'Verified', 'as expected', {verification: {documents: size}}));
    }
    const read = globalThis.fetch;
    globalThis.fetch = async (address, options) => {
        const answer = await read(address, options);
        const added = {snapshots, restores}[new RegExp(`^data/(\\w+)\\?namespace=${namespace}$`).exec(address)?.[1]];
        if (!added) return answer;
        const {items} = await answer.json();
        return Response.json({items: [...items, ...added.filter(({metadata}) => !items.some(item => item.metadata.name === metadata.name))]});
    };
};
