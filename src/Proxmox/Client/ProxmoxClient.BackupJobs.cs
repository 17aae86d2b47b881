using System.Text.Json;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Proxmox;

// The datacenter's backup jobs.
public sealed partial class ProxmoxClient
{
    /// <summary>The settings of a job that are not vzdump options.</summary>
    private static readonly string[] JobOnlySettings =
    [
        "comment",
        "dow",
        "enabled",
        "id",
        "next-run",
        "node",
        "repeat-missed",
        "schedule",
        "starttime",
        "type",
    ];

    /// <summary>Returns the backup jobs, bypassing the cache and requests in flight.</summary>
    public Task<IReadOnlyList<BackupJob>> GetBackupJobsNowAsync(CancellationToken cancellationToken) =>
        ReadUncachedAsync<IReadOnlyList<BackupJob>>(ApiPath.Create("/cluster/backup"), cancellationToken);

    /// <summary>Returns the guests of a job, and whether each of their volumes is backed up.</summary>
    /// <remarks>
    /// A VM disk has the reason <c>backup=no</c> whenever it has a <c>backup</c> option, even if it is included.
    /// </remarks>
    public Task<BackupJobContent> GetBackupJobContentAsync(string id, CancellationToken cancellationToken) =>
        ReadUncachedAsync<BackupJobContent>(
            ApiPath.Create("/cluster/backup/{id}/included_volumes", id),
            cancellationToken
        );

    /// <summary>Returns a job's vzdump options as request parameters. A list option appears once per value.</summary>
    /// <remarks>
    /// Proxmox returns <c>prune-backups</c>, <c>performance</c> and <c>fleecing</c> as objects, but accepts them only
    /// as property strings.
    /// </remarks>
    public async Task<IReadOnlyList<KeyValuePair<string, string>>> GetBackupJobOptionsAsync(
        string id,
        CancellationToken cancellationToken
    )
    {
        var settings = await ReadUncachedAsync<IReadOnlyDictionary<string, JsonElement>>(
            ApiPath.Create("/cluster/backup/{id}", id),
            cancellationToken
        );
        return
        [
            .. settings
                .Where(setting => !JobOnlySettings.Contains(setting.Key, StringComparer.Ordinal))
                .OrderBy(setting => setting.Key, StringComparer.Ordinal)
                .SelectMany(setting =>
                    JobParameter.GetValues(setting.Value).Select(value => KeyValuePair.Create(setting.Key, value))
                ),
        ];
    }

    /// <summary>Runs vzdump on one node with a job's options. Returns null if the node has none of its guests.</summary>
    public Task<Upid?> RunBackupJobAsync(
        string node,
        IReadOnlyList<KeyValuePair<string, string>> jobOptions,
        CancellationToken cancellationToken
    ) =>
        StartOptionalTaskAsync(
            HttpMethod.Post,
            ApiPath.Create("/nodes/{node}/vzdump", node),
            CreateForm(jobOptions),
            cancellationToken
        );
}
