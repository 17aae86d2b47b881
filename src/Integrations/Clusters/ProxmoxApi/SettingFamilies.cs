using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>An administrator's choice for one family of settings in one cluster.</summary>
internal sealed record SettingFamilyChoice(string Cluster, SettingFamily Family, bool IsEnabled);

/// <summary>Stores which families of settings Jarvis may change. All start off, except in the demo.</summary>
internal sealed class SettingFamilies(Documents<SettingFamilyChoice> choices)
{
    public static readonly DocumentKind<SettingFamilyChoice> Kind = new(
        "setting-family",
        SettingFamilyJson.Default.SettingFamilyChoice
    )
    {
        Id = choice => GetId(choice.Cluster, choice.Family),
        Cluster = choice => choice.Cluster,
        // Consent for one cluster must not pass to another with the same key.
        IsDeletedOnAdd = true,
    };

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
    public async Task<bool> IsEnabledAsync(
        LiveCluster cluster,
        SettingFamily family,
        CancellationToken cancellationToken
    ) => (await choices.FindAsync(GetId(cluster.Key, family), cancellationToken))?.IsEnabled ?? cluster.Entry.IsDemo;

    /// <summary>Only for an administrator's request. No tool may call it.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task SaveAsync(string cluster, SettingFamily family, bool isEnabled, CancellationToken cancellationToken) =>
        choices.SaveAsync(new(cluster, family, isEnabled), cancellationToken);

    private static string GetId(string cluster, SettingFamily family) => $"{cluster}/{family}";
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(SettingFamilyChoice))]
internal sealed partial class SettingFamilyJson : JsonSerializerContext;
