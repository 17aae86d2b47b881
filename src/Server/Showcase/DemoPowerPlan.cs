using Jarvis.Maintenance.Power;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>
/// The demo's armed power plan. No user has approved it, so its approval is marked as simulated, and the gate refuses it
/// for anything but the embedded simulator.
/// </summary>
internal sealed class DemoPowerPlan(PowerSettingsStore store, AccountStore accounts, TimeProvider time)
{
    /// <summary>The demo's battery lasts a few seconds longer than this threshold.</summary>
    private static readonly PowerPlanSettings Settings = new(
        UpsConnection.DemoKey,
        ShutdownRuntimeMinutes: 6,
        StartAfterMinutes: 1
    );

    /// <summary>Returns the stored plan, after adding it if there is none. Returns null until an administrator exists.</summary>
    public async Task<StoredPowerPlan?> EnsureStoredAsync(CancellationToken cancellationToken)
    {
        var admins = (await accounts.ListAccountsAsync(cancellationToken)).Where(account =>
            account is { Role: AccountRole.Admin, Scope: null }
        );
        if (admins.MinBy(account => account.CreatedAt) is not { } owner)
        {
            return null;
        }

        var approval = new ScheduleApproval
        {
            Tool = PowerPlanArguments.Tool,
            Arguments = new PowerPlanArguments(PowerPlanStep.ShutDown, Settings, null, DemoSimulator.Key).ToJson(),
            Tier = Tier.Orange,
            Guests = [],
            IsSimulated = true,
            ApprovedBy = owner.Name,
        };
        var plan = new StoredPowerPlan(approval, owner.Name, owner.Id, time.GetUtcNow(), PowerPlanMode.Armed);
        var saved = await store.UpdateAsync(DemoSimulator.Key, settings =>
            settings.Plan is null ? settings with { Plan = plan } : settings
        );
        return saved.Plan;
    }
}
