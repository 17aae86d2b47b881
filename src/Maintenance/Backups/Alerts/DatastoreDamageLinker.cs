using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// A connected backup server reports the same damaged snapshots as the cluster. The datastore's alert becomes the cause
/// of the cluster's, so that they are one problem.
/// </summary>
internal sealed class DatastoreDamageLinker(AlertStore alerts, IPbsStateSource backupServers)
{
    public List<Alert> ListDatastoreAlerts() =>
        [.. alerts.Active.Where(alert => alert.Kind is PbsAlertConditions.SnapshotsDamagedKind)];

    public async Task<IReadOnlyList<AlertCondition>> LinkAsync(
        IReadOnlyList<AlertCondition> conditions,
        BackupStatus status,
        CancellationToken cancellationToken
    )
    {
        var datastoreAlerts = ListDatastoreAlerts();
        if (datastoreAlerts.Count == 0)
        {
            return conditions;
        }

        var locations = BackupLocation.FromStorages(status.Storages);
        var servers = await backupServers.GetAllAsync(cancellationToken);
        return
        [
            .. conditions.Select(condition =>
                condition is { Kind: BackupDamageCheck.VerificationKind, Parent: null }
                    ? condition with
                    {
                        ExternalCause = FindCause(condition.GetFacts<BackupStorageFacts>()?.Storage),
                    }
                    : condition
            ),
        ];

        string? FindCause(string? storage)
        {
            if (
                locations.GetValueOrDefault(storage ?? "") is not { } location
                || location.FindServer(servers) is not { } server
            )
            {
                return null;
            }

            var target = PbsAlertConditions.GetDatastoreTarget(server, location.Datastore);
            return datastoreAlerts.Find(alert => alert.Target == target)?.Id;
        }
    }
}
