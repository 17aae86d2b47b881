using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The protections and two-person rules. Only an administrator lifts one, so they outlive their targets.</summary>
internal sealed class PolicyReferences(SafetyKernel kernel) : IReferenceSource<Policy>
{
    private const string Effect = "It is kept, and would apply to a later cluster with this ID.";

    /// <summary>Returns the cluster of a target, and the target itself if it is a storage.</summary>
    public static IEnumerable<ReferenceTarget> ListTargets(Kind kind, string? cluster, string? id) =>
        [
            .. ReferenceTarget.From(ReferenceKind.Cluster, [cluster]),
            // The ID of a storage that is not shared is NODE/NAME.
            .. kind is Kind.Storage ? ReferenceTarget.From(ReferenceKind.Storage, [id?.Split('/')[^1]], [cluster]) : [],
        ];

    public Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            Read(kernel.Policy.Current)
                .Select(target => new Reference(target, "A rule under Settings → Safety", Effect))
        );

    public IEnumerable<ReferenceTarget> Read(Policy request) =>
        (request.Protected ?? [])
            .Concat(request.TwoPersons ?? [])
            .OfType<TargetRule>()
            .SelectMany(rule =>
                ListTargets(rule.Kind, rule.Cluster, rule.Id)
                    .Concat(ReferenceTarget.From(ReferenceKind.Pool, [rule.Pool], [rule.Cluster]))
            );
}
