using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Setup;

/// <summary>Reports the progress of the first-run setup wizard and records its completion.</summary>
internal sealed class SetupWizard(
    SetupLink link,
    Documents<SetupCompletion> completions,
    TimeProvider time,
    IEnumerable<SetupStep> steps,
    AdminPasswordFile adminPassword,
    IReadOnlyList<ClusterOptions> configuredClusters,
    IOptions<SetupOptions> options,
    RecoveryKeyService recoveryKey,
    EventLog events
)
{
    private const string DemoClusterKey = "demo";

    public async Task<SetupState> GetStateAsync(CurrentUser? user, CancellationToken cancellationToken)
    {
        var needsAdmin = await link.IsNeededAsync(cancellationToken);
        if (user is not { Role: AccountRole.Admin })
        {
            return new(needsAdmin, false, []);
        }

        try
        {
            var views = new List<SetupStepView>();
            foreach (var step in steps.OrderBy(s => s.Order))
            {
                views.Add(new(step.Id, step.Title, await step.IsDoneAsync(cancellationToken), step.Required));
            }

            return new(needsAdmin, ShouldOffer && await completions.FindAsync("", cancellationToken) is null, views);
        }
        catch (DbException)
        {
            return new(needsAdmin, false, []);
        }
    }

    public async Task FinishAsync(CurrentUser user, CancellationToken cancellationToken)
    {
        await completions.Db.WriteAsync(
            connection =>
                completions.Save(connection, completions.Find(connection) ?? new(time.GetUtcNow(), user.Name)),
            cancellationToken
        );
        recoveryKey.StartReminder();
        events.PostUserEvent("setup.finished", Severity.Info, user.Name, $"{user.Name} finished setup");
    }

    // An administrator who configured both the account and a cluster in files does not need the wizard.
    private bool ShouldOffer =>
        options.Value.Offer
        && !(adminPassword.File is not null && configuredClusters.Any(c => c.Key != DemoClusterKey));
}

/// <summary>The state of the setup wizard.</summary>
/// <param name="NeedsAdmin">
/// Whether no account exists, so that the first one must be created with the one-time link.
/// </param>
/// <param name="Offered">Whether the wizard should be shown to the requesting administrator.</param>
/// <param name="Steps">The steps in order. Empty unless the caller is an administrator.</param>
public sealed record SetupState(bool NeedsAdmin, bool Offered, IReadOnlyList<SetupStepView> Steps);

public sealed record SetupStepView(string Id, string Title, bool Done, bool Required);
