using System.ComponentModel;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Tools whose plans a test supplies.</summary>
internal sealed class PlannedTools
{
    public Func<int, Plan> PlanFor { get; set; } = vmid => new() { Summary = $"Restart {vmid}." };

    public List<Plan> Runs { get; } = [];

    [Tool(Tier.Red, Outside = false), Description("Restarts a guest.")]
    public Planned<string> Restart([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest) => PlanCall(guest);

    [Tool(Tier.Red, Outside = false), Description("Erases a guest.")]
    public Planned<string> Shred([Target(Kind.Guest)] GuestRef guest) => PlanCall(guest);

    private Planned<string> PlanCall(GuestRef guest) => new(PlanFor(guest.Id.Value), (run, _) =>
        {
            Runs.Add(run.Plan!);
            return Task.FromResult($"changed {guest.Id}");
        });
}
