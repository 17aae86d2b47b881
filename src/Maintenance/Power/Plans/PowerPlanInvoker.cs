using System.Text;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Sends the steps of a power plan through the safety gate.</summary>
internal sealed class PowerPlanInvoker(SafetyKernel kernel, DemoSimulator demo)
{
    private const string Channel = "power";

    /// <summary>Returns why the gate would refuse the step now, or null. A dry run keeps the retries out of the audit log.</summary>
    public async Task<string?> FindRefusalAsync(
        string cluster,
        StoredPowerPlan plan,
        PowerPlanStep step,
        CancellationToken cancellationToken
    )
    {
        if (plan.DisabledReason is { } reason)
        {
            return reason;
        }

        var (verdict, _, _) = await kernel.Invoker.PreviewAsync(
            PowerPlanArguments.Tool,
            GetArguments(plan, step),
            plan.CreateCaller(cluster),
            new(Channel, cluster),
            cancellationToken
        );
        if (!verdict.Allows)
        {
            return verdict.Why;
        }

        // A dry run assumes that the passphrase is set.
        return kernel.Keyword.IsSet || demo.Simulates(cluster)
            ? null
            : "The approval passphrase was removed, which turns off the power plan.";
    }

    /// <summary>Starts the step. Returns the run's audit ID, or the refusal.</summary>
    public async Task<Result<string, string>> StartAsync(
        string cluster,
        StoredPowerPlan plan,
        PowerPlanStep step,
        CancellationToken cancellationToken
    )
    {
        if (await FindRefusalAsync(cluster, plan, step, cancellationToken) is { } refusal)
        {
            return new(error: refusal);
        }

        var outcome = await kernel.Invoker.InvokeAsync(
            PowerPlanArguments.Tool,
            GetArguments(plan, step),
            plan.CreateCaller(cluster),
            new(Channel, cluster) { AnswerAtOnce = true },
            cancellationToken
        );
        return outcome is ToolOutcome.Refused ? new(error: outcome.Verdict.Why) : new(value: outcome.AuditId);
    }

    public ToolOutcome? FindOutcome(string auditId) => kernel.Invoker.Find(auditId);

    private static byte[] GetArguments(StoredPowerPlan plan, PowerPlanStep step) =>
        Encoding.UTF8.GetBytes((plan.GetArguments() with { Step = step }).ToJson());
}
