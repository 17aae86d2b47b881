using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The selectors and arguments of custom runbooks. Only their authors change their text.</summary>
internal sealed class RunbookReferences(CustomRunbookRegistry registry) : IReferenceSource<RunbookDefinition>
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        await registry.RefreshAsync(cancellationToken);
        return from runbook in registry.Runbooks
            from target in Read(runbook.Definition)
            let effect = target.Kind is ReferenceKind.Cluster
                ? "It is kept, and would apply to a later cluster with this ID."
                : "Its step will fail until you edit the runbook."
            select new Reference(target, $"Runbook {runbook.Name}", effect);
    }

    public IEnumerable<ReferenceTarget> Read(RunbookDefinition request)
    {
        var selector = request.Trigger.Selector;
        var clusters = selector?.Clusters ?? [];
        return
        [
            .. ReferenceTarget.From(ReferenceKind.Cluster, clusters),
            .. ReferenceTarget.From(ReferenceKind.Pool, selector?.Pools, clusters),
            .. ReferenceTarget.From(ReferenceKind.Storage, selector?.Storages, clusters),
            .. request.Steps.SelectMany(step => ArgumentReferences.Read(step.Args?.ToJsonString() ?? "{}", clusters)),
        ];
    }
}
