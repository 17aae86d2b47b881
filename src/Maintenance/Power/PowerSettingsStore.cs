using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>A cluster's shutdown order, its power plan, and the power cut that the plan is following.</summary>
internal sealed record PowerSettings(
    string Cluster,
    ShutdownSettings Shutdown,
    StoredPowerPlan? Plan = null,
    PowerOutage? Outage = null
);

/// <summary>
/// Stores and caches the <see cref="PowerSettings"/> of each cluster. A method that needs the database throws
/// <see cref="DbException"/> while it is unavailable.
/// </summary>
internal sealed class PowerSettingsStore(Documents<PowerSettings> documents) : IDelegatedAccess
{
    public static readonly DocumentKind<PowerSettings> Kind = new(
        "power-settings",
        PowerSettingsJson.Default.PowerSettings
    )
    {
        Id = settings => settings.Cluster,
        Default = cluster => new(cluster, new()),
        Validate = settings => settings.Shutdown.Validate(),
        IsEditable = true,
        Cluster = settings => settings.Cluster,
        ClusterLabel = "The power plan and the shutdown order",
        // A standing approval must not pass to another cluster with the same key.
        IsDeletedOnAdd = true,
        WithoutGuest = (settings, guest) => settings with { Shutdown = Without(settings.Shutdown, guest.Vmid) },
        GuestLabel = _ => "Its place in the shutdown order",
    };

    public event Action<DocumentChange<PowerSettings>>? Changed
    {
        add => documents.Changed += value;
        remove => documents.Changed -= value;
    }

    /// <summary>False while the settings cannot be read.</summary>
    public bool HasNoPlans => documents.ListCached()?.All(settings => settings.Plan is null) is true;

    public async Task<List<PowerSettings>> ListAsync(CancellationToken cancellationToken) =>
        [.. await documents.ListAsync(cancellationToken)];

    public Task<PowerSettings> GetAsync(string cluster, CancellationToken cancellationToken) =>
        documents.GetAsync(cluster, cancellationToken);

    /// <summary>Returns null without a plan, and while the settings cannot be read.</summary>
    public StoredPowerPlan? FindCachedPlan(string cluster) => documents.FindCached(cluster)?.Plan;

    /// <summary>Returns null without a power cut, and while the settings cannot be read.</summary>
    public PowerOutage? FindCachedOutage(string cluster) => documents.FindCached(cluster)?.Outage;

    /// <summary>
    /// Applies a change, which can be evaluated twice. If the settings stay the same, it needs no writable database.
    /// </summary>
    public async Task<PowerSettings> UpdateAsync(string cluster, Func<PowerSettings, PowerSettings> change)
    {
        var current = await GetAsync(cluster, CancellationToken.None);
        return change(current) == current
            ? current
            : (await documents.UpdateAsync(cluster, change, CancellationToken.None))!;
    }

    /// <summary>A later account with the same name must not revive the approval.</summary>
    Task IAccountData.OnDeletedAsync(string userName) =>
        DisablePlansAsync(
            plan => plan.Owner == userName || plan.Approval.ApprovedBy == userName,
            $"The account of {userName} was deleted."
        );

    /// <summary>Neither must a later promotion.</summary>
    Task IDelegatedAccess.OnAccessChangedAsync(AccessChange change) =>
        DisablePlansAsync(
            plan =>
                (plan.Owner == change.User && change.Role < AccountRole.Admin)
                || (
                    plan.Approval.ApprovedBy == change.User
                    && (change.Role < AccountRole.Operator || change.Scope is not null)
                ),
            $"The role or scope of {change.User} was changed."
        );

    private Task DisablePlansAsync(Func<StoredPowerPlan, bool> isAffected, string reason) =>
        documents.UpdateAllAsync(
            settings =>
                settings.Plan is { DisabledReason: null } plan && isAffected(plan)
                    ? settings with
                    {
                        Plan = plan with { DisabledReason = $"{reason} Set up the power plan again." },
                    }
                    : settings,
            CancellationToken.None
        );

    private static ShutdownSettings Without(ShutdownSettings shutdown, int vmid)
    {
        if (shutdown.Stages?.Any(stage => stage.Contains(vmid)) is not true)
        {
            return shutdown;
        }

        List<int[]> stages =
        [
            .. shutdown.Stages.Select(stage => stage.Except([vmid]).ToArray()).Where(stage => stage.Length > 0),
        ];
        return shutdown with { Stages = stages.Count == 0 ? null : stages };
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(PowerSettings))]
internal sealed partial class PowerSettingsJson : JsonSerializerContext;
