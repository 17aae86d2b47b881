using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Restarts a failed service on a node. The gate raises the tier for cluster-critical services, so those need approval.
/// </summary>
internal sealed class RestartFailedService : Runbook
{
    public override string Name => "restart-failed-service";

    public override string Summary => "Restarts a failed service on a node. Cluster-critical services need approval.";

    public override string AlertKind => AlertKinds.ServiceFailed;

    public override bool HandlesWarnings => true;

    public override string Tool => "restart_service";

    public override Kind TargetKind => Kind.Service;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Act;

    public override bool FixesOneItem => true;

    public override TimeSpan CoolDown => TimeSpan.FromMinutes(5);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromSeconds(30);

    public override bool AppliesTo(RunbookContext context) => context.TargetNode is not null;

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var node = context.TargetNode!;
        if (node is not { Status: NodeStatus.Online, Missing: false })
        {
            return new RemediationPlan.Blocked($"{node.Name} is not online.");
        }

        var (failed, reason) = await GetFailedServicesAsync(context, cancellationToken);
        return failed switch
        {
            null => new RemediationPlan.Blocked($"Cannot read the services of {node.Name}: {reason}"),
            [] => new RemediationPlan.Blocked($"No service on {node.Name} has failed."),
            [var first, ..] => new RemediationPlan.Call(
                new() { ["node"] = node.Name, ["service"] = $"{first}.service" },
                $"Restart {first} on {node.Name}"
            ),
        };
    }

    public override async ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        (await GetFailedServicesAsync(context, cancellationToken)).Value is { } failed ? failed.Count == 0 : null;

    private static async Task<Result<IReadOnlyList<string>, string>> GetFailedServicesAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var result = await context.ReadAsync(
            "get_services",
            new() { ["node"] = context.TargetNode!.Name },
            cancellationToken
        );
        if (result.Value.ReadElement("items") is not { } services)
        {
            return new(error: result.Error ?? "The list was missing.");
        }

        // A manual run has no alert, and takes any service.
        var alerted = context.GetAlertFacts<ItemFacts>()?.Items;
        var failed = services.EnumerateArray().Where(HasFailed).Select(s => s.GetProperty("name").GetString()!);
        return new(value: [.. failed.Where(name => alerted?.Any(item => item.Name == name) is not false)]);
    }

    private static bool HasFailed(JsonElement service) =>
        IsFailedState(service, "activeState") || IsFailedState(service, "state");

    private static bool IsFailedState(JsonElement service, string name) =>
        service.TryGetProperty(name, out var state)
        && state.ValueKind is JsonValueKind.String
        && state.GetString() == "failed";
}
