using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Investigation;

/// <summary>The tool that investigates a why-question.</summary>
internal sealed class InvestigationTools(
    Lazy<InvestigationEvidenceReader> evidenceReader,
    Lazy<ModelInvestigator> modelInvestigator,
    TargetResolver resolver,
    TimeProvider time
)
{
    public const string Name = "investigate";

    [
        Tool(Tier.Green, MinRole = Role.Operator, TimeoutSeconds = 300),
        Description(
            "Investigates why a guest, node, storage or the cluster failed or is slow. A model reads logs, metrics "
                + "and changes, and reports a cause, a confidence and claims whose quotes the server has checked. "
                + "Can take minutes and counts as model spending. Fixes in the report have not been run."
        )
    ]
    [Examples(
        "investigate {guest}",
        "dig deeper into this problem",
        "do a root cause analysis of the outage",
        "look into what is going on with {node}",
        "run a thorough investigation",
        "research why this keeps happening"
    )]
    [OfferedTo(Audiences.SmallChat)]
    [Headline(
        "{?state=running}The investigation is running.",
        "{?state=failed}The investigation failed.",
        "{report.cause:sentence} Confidence: {report.confidence}.",
        "{diagnosis.summary}",
        "No cause found."
    )]
    [ShowText("{note}")]
    [ShowList("report.claims", "{text}[{?status!=verified} (not verified)]", Title = "Evidence")]
    [ShowText("Next step: {report.nextStep}")]
    [ShowText("{?!report}[{?state!=completed}{diagnosis.summary} ][Next step: {diagnosis.nextStep}]")]
    [ReturnsFileContent(IsOptional = true)]
    public async Task<InvestigationResult> InvestigateAsync(
        ToolRun run,
        [Length(1, 500), Description("the user's question")] string? question = null,
        [Target(Kind.Guest, NoSelector = true)] GuestRef? guest = null,
        NodeName? node = null,
        StorageId? storage = null,
        Symptom symptom = Symptom.Unspecified,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var (clusterKey, target) = ResolveTarget(guest, node, storage, cluster);
        var investigation = new InvestigationRun(
            run.AuditId,
            new(clusterKey, target, symptom) { IsComplaint = true, ReaderRole = run.Caller.Role },
            ToModelCaller(run.Caller),
            time.GetUtcNow()
        )
        {
            Question = question is null ? null : SecretRedactor.Default.Redact(question),
            UserText = run.Caller is Caller.Operator ? question : run.Turn.Said,
            RequestingProvider = run.Turn.Provider,
            WithholdsFilesFrom = run.WithholdsFilesFrom,
            IsRequestedByUser = run.Caller is Caller.Operator,
        };
        investigation.Update(r => r with { StartedBy = run.Caller.Person });
        await evidenceReader.Value.ReadAsync(investigation, cancellationToken);
        if (await modelInvestigator.Value.SelectProviderAsync(investigation, cancellationToken) is { } provider)
        {
            await modelInvestigator.Value.InvestigateAsync(investigation, provider, cancellationToken);
        }

        investigation.Finish(InvestigationState.Completed);
        return investigation.Result;
    }

    // A user's own calls may send data out after untrusted text was read. A model's may not.
    private static Caller ToModelCaller(Caller caller) =>
        caller is Caller.Operator user
            ? new Caller.Model
            {
                User = user.User,
                Role = user.Role,
                Scope = user.Scope,
                Access = user.Access,
                AccountId = user.AccountId,
            }
            : caller;

    private (string Cluster, string Target) ResolveTarget(
        GuestRef? guest,
        NodeName? node,
        StorageId? storage,
        ClusterKey? cluster
    )
    {
        if (guest is { } guestRef)
        {
            var handle = resolver.GetGuest(guestRef, cluster);
            return (handle.Cluster.Key, ResourceRef.Guest(handle.Vmid));
        }

        if (storage is { } storageId)
        {
            return ResolveStorage(storageId.Value, node?.Value, cluster);
        }

        if (node is { } nodeName)
        {
            var found = resolver.GetNode(nodeName, cluster);
            return (found.Cluster.Key, ResourceRef.Node(found.Node.Name));
        }

        return resolver.GetClusters(cluster) is [var only]
            ? (only.Key, "cluster")
            : throw new InvalidOperationException("Specify the cluster to investigate.");
    }

    private (string Cluster, string Target) ResolveStorage(string name, string? node, ClusterKey? cluster)
    {
        var matches = (
            from live in resolver.GetClusters(cluster)
            from view in live.Current.View.Storages
            where view.Name == name && (node is null || view.Node is null || view.Node == node)
            select (live.Key, ResourceRef.Storage(view.Id))
        ).ToList();
        return matches switch
        {
            [var match] => match,
            [] => throw new InvalidOperationException($"There is no storage named {name}."),
            _ => throw new InvalidOperationException(
                $"Several storages are named {name}. Specify the node and the cluster."
            ),
        };
    }
}
