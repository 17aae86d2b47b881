using System.ComponentModel;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Tools whose plans a test supplies.</summary>
internal sealed class PlannedTools
{
    public Func<int, Plan> PlanFor { get; set; } = vmid => new() { Summary = $"Restart {vmid}." };

    public List<Plan> Runs { get; } = [];

    [Tool(Tier.Red, Outside = false, Plan = nameof(PlanCall)), Description("Restarts a guest.")]
    public string Restart([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest, ToolRun run) =>
        Record(guest, run);

    [Tool(Tier.Red, Outside = false, Plan = nameof(PlanCall)), Description("Erases a guest.")]
    public string Shred([Target(Kind.Guest, Effect = Effect.Removes)] GuestRef guest, ToolRun run) =>
        Record(guest, run);

    private Plan PlanCall(GuestRef guest) => PlanFor(guest.Id.Value);

    private string Record(GuestRef guest, ToolRun run)
    {
        Runs.Add(run.Plan!);
        return $"changed {guest.Id}";
    }
}
