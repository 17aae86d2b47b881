using System.Data.Common;

namespace Jarvis.Platform.Core;

/// <summary>Finds, checks and releases the references in the settings of all features.</summary>
internal sealed partial class ReferenceService(IServiceProvider services, ILogger<ReferenceService> log)
{
    // Created on first use, because the sources depend on the services that call this one.
    private IReadOnlyList<IReferenceSource> Sources => field ??= ServerTypes.CreateAll<IReferenceSource>(services);
    private IReadOnlyList<IReferenceLookup> Lookups => field ??= ServerTypes.CreateAll<IReferenceLookup>(services);

    /// <exception cref="DbException">The settings cannot be read.</exception>
    public async Task<List<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        List<Reference> references = [];
        foreach (var source in Sources)
        {
            references.AddRange(await source.ListAsync(cancellationToken));
        }

        return references;
    }

    public Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken) =>
        Lookups.Single(lookup => lookup.Kinds.Contains(target.Kind)).IsMissingAsync(target, cancellationToken);

    /// <summary>Returns the error for the first unknown object that a request refers to, or null.</summary>
    /// <typeparam name="TSource">The settings that the request changes.</typeparam>
    /// <typeparam name="TRequest">The body of the route.</typeparam>
    /// <param name="request">The request.</param>
    /// <param name="isUpdate">Whether it can repeat stored references, which must not block its other changes.</param>
    /// <param name="cancellationToken">Cancels the check.</param>
    public async Task<ApiError?> CheckAsync<TSource, TRequest>(
        TRequest request,
        bool isUpdate,
        CancellationToken cancellationToken
    )
        where TSource : IReferenceSource<TRequest>
    {
        var source = Sources.OfType<TSource>().Single();
        List<Reference> stored = isUpdate ? [.. await source.ListAsync(cancellationToken)] : [];
        foreach (var target in source.Read(request))
        {
            if (
                !stored.Exists(reference => reference.Target.IsSame(target))
                && await IsMissingAsync(target, cancellationToken)
            )
            {
                return ApiError.BadRequest(
                    "REFERENCE_UNKNOWN",
                    $"There is no {target.Describe()}. Nothing was changed. Check its spelling and case."
                );
            }
        }

        return null;
    }

    /// <summary>Updates the settings that referred to a removed object. The health check reports what is left.</summary>
    public async Task ReleaseAsync(ReferenceKind kind, string id)
    {
        foreach (var source in Sources)
        {
            try
            {
                await source.ReleaseAsync(new(kind, id));
            }
            catch (Exception e) when (e is DbException or IOException or UnauthorizedAccessException)
            {
                LogNotReleased(id, e.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not update all settings that refer to {Id}: {Reason}")]
    private partial void LogNotReleased(string id, string reason);
}
