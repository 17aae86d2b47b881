using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>Lists the datastores that a token may see, with their usage and state but without their namespaces.</summary>
internal sealed class PbsDatastoreLister(PbsClient client, PbsPrivileges privileges)
{
    /// <summary>Returns what the configuration tells about a datastore.</summary>
    public static PbsDatastoreState FromConfig(PbsDatastoreRow row) =>
        new(row.Store)
        {
            IsUnmounted = row.MountStatus is "notmounted",
            IsCache = row.BackendType is "s3",
            Maintenance = PbsMaintenance.Parse(row.Maintenance),
        };

    /// <exception cref="ProxmoxException">The server returns neither of its two lists of datastores.</exception>
    public async Task<List<PbsDatastoreState>> ListAsync(CancellationToken cancellationToken)
    {
        var usage = await client.TryAsync(client.GetDatastoresAsync(cancellationToken), cancellationToken);
        var configs = await client.TryAsync(client.GetDatastoreListAsync(cancellationToken), cancellationToken);
        var rows = usage.Value ?? await ReadEachUsageAsync(configs.Value ?? throw usage.Error!, cancellationToken);
        return
        [
            .. rows
            // The server lists an unmounted datastore before it checks the token's privileges.
            .Where(row => row.MountStatus is not "notmounted" || privileges.CanSee(row.Store))
                .OrderBy(row => row.Store, StringComparer.Ordinal)
                .Select(row => Create(row, configs.Value?.FirstOrDefault(config => config.Store == row.Store))),
        ];
    }

    private static DateTimeOffset? GetCreationTime(PbsUsageRow row)
    {
        var missingSamples = row.History?.TakeWhile(sample => sample is null).Count();
        return missingSamples > 0 ? PbsJobs.ToTime(row.HistoryStart + (missingSamples * row.HistoryDelta)) : null;
    }

    /// <summary>One file system that cannot be read fails the whole usage list, so each datastore is asked alone.</summary>
    private async Task<IReadOnlyList<PbsUsageRow>> ReadEachUsageAsync(
        IReadOnlyList<PbsDatastoreRow> configs,
        CancellationToken cancellationToken
    )
    {
        List<PbsUsageRow> rows = [];
        foreach (var config in configs)
        {
            var result = FromConfig(config).IsClosed
                ? null
                : await client.TryAsync(
                    client.GetDatastoreStatusAsync(config.Store, cancellationToken),
                    cancellationToken
                );
            var (status, failure) = (result?.Value, result?.Error);
            rows.Add(
                new()
                {
                    Store = config.Store,
                    MountStatus = config.MountStatus,
                    BackendType = config.BackendType,
                    Total = status?.Total,
                    Used = status?.Used,
                    Avail = status?.Avail,
                    Error = failure is null or { Kind: ProxmoxFailure.Forbidden }
                        ? null
                        : PbsStateReader.GetReason(failure),
                }
            );
        }

        return rows;
    }

    private static PbsDatastoreState Create(PbsUsageRow row, PbsDatastoreRow? config)
    {
        var store = new PbsDatastoreState(row.Store)
        {
            IsUnmounted = row.MountStatus is "notmounted",
            IsCache = (row.BackendType ?? config?.BackendType) is "s3",
            Maintenance = PbsMaintenance.Parse(config?.Maintenance) ?? PbsMaintenance.FromError(row.Error),
        };
        if (store.IsClosed)
        {
            return store with { Error = $"Datastore {store.Name} is {store.PauseReason}." };
        }

        if (row.Error is not null)
        {
            return store with { Fault = row.Error, Error = $"Datastore {store.Name} is unavailable: {row.Error}" };
        }

        // Sizes that the token may not see are missing, 0 or -1, depending on the call and the version.
        if (row.Total is not > 0)
        {
            return store;
        }

        return store with
        {
            TotalBytes = row.Total,
            UsedBytes = row.Used >= 0 ? row.Used : null,
            AvailableBytes = row.Avail >= 0 ? row.Avail : null,
            EstimatedFullAt = store.IsCache ? null : PbsJobs.ToTime(row.EstimatedFullDate),
            DeduplicationFactor = row.GcStatus is { DiskBytes: > 0 } gc
                ? (double?)gc.IndexDataBytes / gc.DiskBytes
                : null,
            CreatedAt = GetCreationTime(row),
        };
    }
}
