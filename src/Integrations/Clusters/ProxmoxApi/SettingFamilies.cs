using System.Data.Common;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Clusters;

/// <summary>Stores which families of settings Jarvis may change. All start off, except in the demo.</summary>
internal sealed class SettingFamilies(AppDb db) : IClusterData
{
    string? IClusterData.Description => null;

    // Consent for one cluster must not pass to another with the same key.
    bool IClusterData.IsDeletedOnAdd => true;

    public static string GetTitle(SettingFamily family) =>
        family switch
        {
            SettingFamily.GuestOptions => "Guest options",
            SettingFamily.Pools => "Pools",
            SettingFamily.Mappings => "Resource mappings",
            SettingFamily.Storages => "Storages",
            SettingFamily.Firewalls => "Guest firewalls",
            SettingFamily.Jobs => "Backup and replication jobs",
            _ => throw new ArgumentOutOfRangeException(nameof(family)),
        };

    /// <exception cref="WrongStateException">The family is off, or the database cannot be read.</exception>
    public async Task RequireEnabledAsync(
        LiveCluster cluster,
        SettingFamily family,
        CancellationToken cancellationToken
    )
    {
        var title = GetTitle(family);
        bool isEnabled;
        try
        {
            isEnabled = await IsEnabledAsync(cluster, family, cancellationToken);
        }
        catch (DbException exception)
        {
            throw new WrongStateException($"Cannot read whether \"{title}\" is turned on: {exception.Message}")
            {
                Cause = CauseCode.StoreUnavailable,
                Kind = StateErrorKind.Permanent,
            };
        }

        if (!isEnabled)
        {
            var obstacle = $"Jarvis is not allowed to change {title.ToLowerInvariant()} in {cluster.Entry.Name}.";
            throw new WrongStateException(
                $"{obstacle} An administrator can turn on \"{title}\" in the dashboard, under Settings → Allowed changes."
            )
            {
                Cause = CauseCode.SettingFamilyOff,
                Obstacle = obstacle,
                Kind = StateErrorKind.Permanent,
            };
        }
    }

    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<bool> IsEnabledAsync(LiveCluster cluster, SettingFamily family, CancellationToken cancellationToken)
    {
        var (key, name) = (cluster.Key, family.ToString());
        return db.ReadAsync(
            context =>
                context
                    .Set<SettingFamilyEntity>()
                    .FirstOrDefault(row => row.Cluster == key && row.Family == name)
                    ?.IsEnabled
                ?? cluster.Entry.IsDemo,
            cancellationToken
        );
    }

    /// <summary>Only for an administrator's request. No tool may call it.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task SaveAsync(string cluster, SettingFamily family, bool isEnabled, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new SettingFamilyEntity
                    {
                        Cluster = cluster,
                        Family = family.ToString(),
                        IsEnabled = isEnabled,
                    }
                ),
            cancellationToken
        );

    void IClusterData.DeleteRows(AppDbContext context, string key) =>
        context.Set<SettingFamilyEntity>().Where(row => row.Cluster == key).ExecuteDelete();
}
