using System.Collections.Concurrent;
using System.Data.Common;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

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
internal sealed class PowerSettingsStore(AppDb db) : IClusterData, IDelegatedAccess, IGuestData
{
    private ConcurrentDictionary<string, PowerSettings>? _cache;

    public event Action? Changed;

    public string Description => "The power plan and the shutdown order";

    /// <summary>A standing approval must not pass to another cluster with the same key.</summary>
    public bool IsDeletedOnAdd => true;

    /// <summary>False until the settings have been read.</summary>
    public bool HasNoPlans => Volatile.Read(ref _cache)?.Values.All(settings => settings.Plan is null) is true;

    public async Task<List<PowerSettings>> ListAsync(CancellationToken cancellationToken) =>
        [.. (await LoadAsync(cancellationToken)).Values];

    public async Task<PowerSettings> GetAsync(string cluster, CancellationToken cancellationToken) =>
        Get(await LoadAsync(cancellationToken), cluster);

    /// <summary>Returns null without a plan, and until the settings have been read.</summary>
    public StoredPowerPlan? FindCachedPlan(string cluster) =>
        Volatile.Read(ref _cache)?.GetValueOrDefault(cluster)?.Plan;

    /// <summary>Returns null without a power cut, and until the settings have been read.</summary>
    public PowerOutage? FindCachedOutage(string cluster) =>
        Volatile.Read(ref _cache)?.GetValueOrDefault(cluster)?.Outage;

    /// <summary>Applies a change, which can be evaluated twice. Writes nothing if the settings stay the same.</summary>
    public async Task<PowerSettings> UpdateAsync(string cluster, Func<PowerSettings, PowerSettings> change)
    {
        var cache = await LoadAsync(CancellationToken.None);
        var current = Get(cache, cluster);
        if (change(current) == current)
        {
            return current;
        }

        var saved = await db.WriteAsync(
            context =>
            {
                var changed = change(Get(cache, cluster));
                var document = JsonSerializer.Serialize(changed, PowerSettingsJson.Default.PowerSettings);
                context.Upsert(new PowerSettingsEntity { Cluster = cluster, Document = document });
                return cache[cluster] = changed;
            },
            CancellationToken.None
        );
        Changed?.Invoke();
        return saved;
    }

    void IClusterData.DeleteRows(AppDbContext context, string key) =>
        context.Set<PowerSettingsEntity>().Where(e => e.Cluster == key).ExecuteDelete();

    async Task IClusterData.OnDeletedAsync(string key) =>
        (await LoadAsync(CancellationToken.None)).TryRemove(key, out _);

    async Task<IReadOnlyList<GuestDataItem>> IGuestData.DescribeAsync(
        GuestKey guest,
        CancellationToken cancellationToken
    ) =>
        Names((await GetAsync(guest.Cluster, cancellationToken)).Shutdown, guest.Vmid)
            ? [new("Its place in the shutdown order")]
            : [];

    Task IGuestData.DeleteAsync(GuestKey guest, CancellationToken cancellationToken) =>
        UpdateAsync(guest.Cluster, settings =>
            Names(settings.Shutdown, guest.Vmid)
                ? settings with
                {
                    Shutdown = Without(settings.Shutdown, guest.Vmid),
                }
                : settings
        );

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

    private async Task DisablePlansAsync(Func<StoredPowerPlan, bool> isAffected, string reason)
    {
        foreach (var cluster in (await LoadAsync(CancellationToken.None)).Keys)
        {
            await UpdateAsync(cluster, settings =>
                settings.Plan is { DisabledReason: null } plan && isAffected(plan)
                    ? settings with
                    {
                        Plan = plan with { DisabledReason = $"{reason} Set up the power plan again." },
                    }
                    : settings
            );
        }
    }

    private static bool Names(ShutdownSettings shutdown, int vmid) =>
        shutdown.Stages?.Any(stage => stage.Contains(vmid)) is true;

    private static ShutdownSettings Without(ShutdownSettings shutdown, int vmid)
    {
        List<int[]> stages =
        [
            .. shutdown.Stages!.Select(stage => stage.Except([vmid]).ToArray()).Where(stage => stage.Length > 0),
        ];
        return shutdown with { Stages = stages.Count == 0 ? null : stages };
    }

    private static PowerSettings Get(ConcurrentDictionary<string, PowerSettings> cache, string cluster) =>
        cache.GetValueOrDefault(cluster) ?? new(cluster, new());

    private async Task<ConcurrentDictionary<string, PowerSettings>> LoadAsync(CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _cache) is { } cache)
        {
            return cache;
        }

        var documents = await db.ReadAsync(
            context => context.Set<PowerSettingsEntity>().Select(e => e.Document).ToList(),
            cancellationToken
        );
        var loaded = new ConcurrentDictionary<string, PowerSettings>(
            documents
                .Select(document => JsonSerializer.Deserialize(document, PowerSettingsJson.Default.PowerSettings)!)
                .ToDictionary(settings => settings.Cluster),
            StringComparer.Ordinal
        );
        return Interlocked.CompareExchange(ref _cache, loaded, null) ?? loaded;
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(PowerSettings))]
internal sealed partial class PowerSettingsJson : JsonSerializerContext;
