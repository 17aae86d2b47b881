using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>What the removal of a cluster does with its data.</summary>
/// <param name="Deleted">What is always deleted.</param>
/// <param name="Optional">What is kept unless the request for the removal has its option.</param>
/// <param name="Kept">What is never deleted with a cluster.</param>
public sealed record ClusterRemoval(
    IReadOnlyList<string> Deleted,
    IReadOnlyList<RemovalOption> Optional,
    IReadOnlyList<string> Kept
);

/// <summary><c>Id</c> is a value of the parameter <c>alsoDelete</c>.</summary>
public sealed record RemovalOption(string Id, string Description);

/// <summary>Deletes the data that the features hold about a cluster.</summary>
internal sealed partial class ClusterCleanup(
    Lazy<IEnumerable<IClusterData>> data,
    AppDb db,
    ILogger<ClusterCleanup> log
)
{
    private static readonly string[] Kept = ["Events, alerts, incidents, recommendations and the audit log"];

    public ClusterRemoval Describe() =>
        new(
            ["Stored API token", .. Select([]).Select(item => item.Description).OfType<string>()],
            [
                .. data
                    .Value.Where(item => item.Option is not null)
                    .Select(item => new RemovalOption(item.Option!, item.Description!)),
            ],
            Kept
        );

    /// <summary>Returns the error for an unknown option, or null.</summary>
    public ApiError? Validate(IReadOnlyList<string> options)
    {
        var known = data.Value.Select(item => item.Option).OfType<string>().ToList();
        return options.All(known.Contains)
            ? null
            : ApiError.BadRequest(
                "REMOVAL_OPTION_UNKNOWN",
                $"alsoDelete must be one of: {string.Join(", ", known)}. Nothing was removed."
            );
    }

    /// <summary>Returns the data that a removal with these options deletes.</summary>
    public IReadOnlyList<IClusterData> Select(IReadOnlyList<string> options) =>
        [.. data.Value.Where(item => item.Option is null || options.Contains(item.Option))];

    /// <summary>Deletes what an earlier cluster with this key may have left behind.</summary>
    public Task PrepareForAddAsync(string key) => DeleteAsync(key, [.. data.Value.Where(item => item.IsDeletedOnAdd)]);

    /// <summary>Deletes what describes the demo's previous simulator.</summary>
    public Task ResetDemoAsync(string key) =>
        DeleteAsync(key, [.. data.Value.Where(item => item.IsDeletedOnDemoStart)]);

    /// <summary>
    /// Deletes the data of a cluster that is not monitored. After a removal, this includes the rows that were written
    /// between its transaction and the end of the monitoring.
    /// </summary>
    public async Task DeleteAsync(string key, IReadOnlyList<IClusterData> items)
    {
        foreach (var item in items)
        {
            await TryAsync(() => db.WriteAsync(connection => item.DeleteRows(connection, key), CancellationToken.None));
            await TryAsync(() => item.OnDeletedAsync(key));
        }

        async Task TryAsync(Func<Task> delete)
        {
            try
            {
                await delete();
            }
            catch (Exception e) when (ClusterRepository.IsStorageException(e) || e is StoreUnavailableException)
            {
                LogNotDeleted(key, e.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not delete all data of cluster {Cluster}: {Reason}")]
    private partial void LogNotDeleted(string cluster, string reason);
}
