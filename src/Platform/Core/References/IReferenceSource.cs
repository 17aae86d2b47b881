namespace Jarvis.Platform.Core;

/// <summary>
/// A feature's settings that refer to other objects. Every implementation is found by type, and created with its
/// constructor's arguments from dependency injection.
/// </summary>
internal interface IReferenceSource
{
    Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Does what <see cref="Reference.Effect"/> has announced, after the target was removed.</summary>
    Task ReleaseAsync(ReferenceTarget removed) => Task.CompletedTask;
}

/// <summary>Settings that a route changes with a request of this type.</summary>
internal interface IReferenceSource<in TRequest> : IReferenceSource
{
    /// <summary>Returns what a request would refer to. The request has not been validated yet.</summary>
    IEnumerable<ReferenceTarget> Read(TRequest request);
}

/// <summary>Finds a feature's objects that settings can refer to. It is created like an <see cref="IReferenceSource"/>.</summary>
internal interface IReferenceLookup
{
    IReadOnlyList<ReferenceKind> Kinds { get; }

    /// <summary>Returns true only if the target is known not to exist.</summary>
    Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken);
}
