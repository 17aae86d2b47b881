using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Validates and describes the resource pool that an argument names.</summary>
internal static class GuestPools
{
    public const int MaxNameLength = 128;

    /// <exception cref="WrongStateException">The pool is specified, and does not exist.</exception>
    public static async Task RequirePoolAsync(
        this ReferenceService references,
        LiveCluster cluster,
        string? pool,
        CancellationToken cancellationToken
    )
    {
        if (
            pool is not null
            && await references.IsMissingAsync(
                new(ReferenceKind.Pool, pool) { Clusters = [cluster.Key] },
                cancellationToken
            )
        )
        {
            throw new WrongStateException(
                $"{cluster.Entry.Name} has no pool {pool}. Check its spelling and case, or create it first.",
                "pool"
            );
        }
    }

    public static Change[] Describe(string? pool) => pool is null ? [] : [new("Pool", null, pool)];
}
