namespace Jarvis.Integrations.Clusters;

/// <summary>Lists named things inside guests, such as apps, for the resource search and for name hiding.</summary>
internal interface IGuestContentSource
{
    /// <summary>Makes no calls, and obeys the caller's scope.</summary>
    Task<IReadOnlyList<GuestContent>> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        CancellationToken cancellationToken
    );
}

/// <summary>Something inside a guest. <c>Title</c> is a trusted product name, and <c>Names</c> are untrusted text.</summary>
internal sealed record GuestContent(
    string Kind,
    string Cluster,
    GuestView Guest,
    string? Title,
    IReadOnlyList<string> Names
);
