using System.Collections.Concurrent;
using System.ComponentModel;
using System.Text.Json;

namespace Jarvis.Safety.Tests;

internal enum PowerStep
{
    StopEarly,
    ShutDown,
    Start,
}

/// <summary>Tools that shut down pve1, which runs the protected guest 100, and the power plans that they created.</summary>
internal sealed class PowerPlanTools
{
    public const string Included = """{"include_protected":["guest/100"]}""";

    public ConcurrentQueue<Caller.PowerPlan> Created { get; } = new();

    public ConcurrentQueue<string> Runs { get; } = new();

    public static Turn CreateRestTurn() => new(Turn.RestChannel, "c1");

    [Tool(Tier.Orange, Outside = false, CanIncludeProtected = true), ClusterWide]
    [Description("Shuts the cluster down.")]
    public Planned<string> ShutdownCluster(IReadOnlyList<string>? includeProtected = null) =>
        new(PlanShutdown(), async (run, cancellationToken) =>
        {
            Runs.Enqueue($"shutdown with {includeProtected?.Count ?? 0}");
            return await run.FindRefusalAsync(cancellationToken) ?? "not refused";
        });

    [Tool(Tier.Orange, Outside = false), ClusterWide]
    [Description("Has the argument without the declaration.")]
    public Planned<string> RebootCluster(IReadOnlyList<string>? includeProtected = null) =>
        new(PlanShutdown(), (_, _) => Task.FromResult(Record($"reboot with {includeProtected?.Count ?? 0}")));

    [Tool(Tier.Orange, Outside = false, CanIncludeProtected = true), Description("Removes a guest.")]
    public string PurgeGuest([Target(Kind.Guest)] GuestRef guest, IReadOnlyList<string>? includeProtected = null) =>
        Record($"purge {guest.Id} with {includeProtected?.Count ?? 0}");

    [Tool(Tier.Orange, Outside = false, MinRole = Role.Admin, UserOnly = true, CanIncludeProtected = true), ClusterWide]
    [Description("Sets up a power plan.")]
    public Planned<string> SetPowerPlan(IReadOnlyList<string>? includeProtected = null)
    {
        var arguments = JsonSerializer.Serialize(new { step = "shut_down", include_protected = includeProtected });
        return new(new() { Summary = "In a power cut:", Schedules = new("run_power_plan", arguments) }, (run, _) =>
        {
            Created.Enqueue(
                new()
                {
                    Id = "lab",
                    Owner = run.Caller.Person!,
                    Role = Role.Admin,
                    Approval = run.ScheduleApproval!,
                }
            );
            return Task.FromResult($"set with {includeProtected?.Count ?? 0}");
        });
    }

    [Tool(Tier.Orange, Outside = false, MinRole = Role.Admin, CanIncludeProtected = true), ClusterWide]
    [Description("Runs a step of a power plan.")]
    public Planned<string> RunPowerPlan(
        PowerStep step,
        int charge = 50,
        IReadOnlyList<string>? includeProtected = null
    ) =>
        new(PlanShutdown(), (_, _) =>
            Task.FromResult(Record($"{step} at {charge} with {includeProtected?.Count ?? 0}"))
        );

    private string Record(string text)
    {
        Runs.Enqueue(text);
        return text;
    }

    private static Plan PlanShutdown() =>
        new() { Summary = "Shut down.", Touches = [new(new(Kind.Node, "pve1", "lab"), Effect.Interrupts)] };
}
